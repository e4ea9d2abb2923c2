//! Reads a deck for Marp, reveal.js, remark or Slidev as slides in CommonMark, with their notes apart.
//!
//! Known deviations:
//! - Themes, styles, headers and footers are left out, and components aren't run.
//! - A slide that appears in increments is shown complete.
//! - A background image follows the slide's text, unless several slides share it.

mod markup;
mod properties;
mod recognize;
mod rows;
mod separators;
mod syntax;
mod unread;

use api::Json;
use base::{BTreeMap, BTreeSet};
use i18n::t;

use super::code::dedent;
use super::html::Arguments;
use super::links::find_file;
use super::without_image_data;
use crate::files::{FileIndex, ancestors, is_among, join};
use crate::sections::scene_comment;
use markup::Markup;
pub(super) use markup::class_opening;
use properties::{Properties, REMARK_PROPERTIES, directives, property, split_head};
use recognize::{Recognition, recognize};
use rows::{Row, is_hidden};
use separators::Separators;
use syntax::{Syntax, Tool};

const SLIDES_MAX: usize = 2_000;
/// The most text of all slides and imported files, because templates and imports multiply it.
const BYTES_MAX: usize = 2 << 20;
const IMPORT_DEPTH_MAX: usize = 3;
/// A background on more slides is a decoration.
const BACKGROUND_USES_MAX: usize = 2;
/// The file in which reveal-md looks for the settings that the front matter lacks.
const REVEAL_MD_FILE: &str = "reveal-md.json";
/// Where a template of remark puts a slide's own text.
const CONTENT: &str = "{{content}}";

/// The slides of a file.
pub(super) struct Deck {
    pub slides: Vec<Slide>,
    /// Whether the file may also be ordinary text, in which `Note:` addresses the reader.
    pub is_guess: bool,
    /// A message for each setting that may hide something, and isn't understood.
    pub warnings: Vec<String>,
    /// The paths of the files that it takes slides or code from.
    imports: BTreeSet<String>,
}

/// The Markdown of one slide.
#[derive(Default)]
pub(super) struct Slide {
    pub text: String,
    /// The speaker notes that follow a marker such as `Note:`.
    pub notes: String,
    /// The speaker notes from comments and elements.
    pub comments: String,
    backgrounds: Vec<String>,
}

/// Returns whether a text is a slide deck for Marp, reveal.js, remark or Slidev.
pub fn is_deck(text: &str) -> bool {
    let text = text.trim_start_matches('\u{feff}').replace("\r\n", "\n");
    let (head, body) = split_head(&text);
    let separators = Separators::read(&head);
    recognize(&head, &separators.rows(body), separators, "").is_some()
}

/// Returns the other files that the deck at `path` takes slides or code from, if it has been downloaded.
pub(crate) fn imports(path: &str, index: &FileIndex<'_>) -> BTreeSet<String> {
    // Most pages can be ruled out without being parsed.
    let text = index.peek(path).filter(|text| text.contains("\nsrc:") || text.contains("<<<"));
    let deck = text.and_then(|text| read(&without_image_data(&text), path, index));

    let mut imports = deck.map(|deck| deck.imports).unwrap_or_default();
    imports.remove(path);
    imports
}

/// Rewrites the shortcodes for speaker notes in a deck that Hugo builds. Elsewhere, they're admonitions.
pub(crate) fn with_hugo_notes(head: &str, mut body: String) -> String {
    let name = if head.contains("\"Reveal\"") { "note" } else { "speaker_note" };
    for (opening, closing) in [("{{% ", " %}}"), ("{{%", "%}}"), ("{{< ", " >}}")] {
        body = body.replace(&format!("{opening}{name}{closing}"), "<aside class=\"notes\">");
        body = body.replace(&format!("{opening}/{name}{closing}"), "</aside>");
    }
    body
}

/// Reads the file at `path`, whose `text` includes its front matter. Returns `None` if it isn't a deck.
pub(super) fn read(text: &str, path: &str, index: &FileIndex<'_>) -> Option<Deck> {
    let (head, body) = split_head(text);
    let configuration = reveal_md_configuration(path, index);
    let fields = configuration.iter().flat_map(Json::fields);
    let defaults = fields.filter_map(|(key, value)| Some((key.as_str(), value.as_str()?)));
    let separators = Separators::read(&Properties(defaults.chain(head.0.clone()).collect()));
    let Recognition { syntax, is_guess } =
        recognize(&head, &separators.rows(body), separators, path)?;

    let mut reader = Reader {
        index,
        syntax,
        slides: Vec::new(),
        layout: String::new(),
        templates: BTreeMap::new(),
        imports: BTreeSet::new(),
        unread: unread::in_head(&text[..text.len() - body.len()]),
        bytes: 0,
    };
    reader.read_file(text, path, 0);
    if reader.is_full() {
        reader.slides.truncate(SLIDES_MAX);
        index.omit(t!("course-deck-truncated", path, slides = SLIDES_MAX, max = BYTES_MAX >> 20));
    }

    let invalid = reader.syntax.declared.invalid.iter();
    let invalid = invalid.map(|setting| t!("course-deck-invalid-separator", path, setting));
    let unread =
        reader.unread.iter().map(|setting| t!("course-deck-unread-setting", path, setting));
    let warnings: Vec<String> = invalid.chain(unread).collect();
    for warning in &warnings {
        index.omit(warning.clone());
    }

    show_backgrounds(&mut reader.slides);
    Some(Deck { slides: reader.slides, is_guess, warnings, imports: reader.imports })
}

/// Reads reveal-md's file of settings, from the deck's folder or one above it.
fn reveal_md_configuration(path: &str, index: &FileIndex<'_>) -> Option<Json> {
    let mut paths = ancestors(path).filter_map(|folder| join(folder, REVEAL_MD_FILE));
    let file = paths.find(|file| index.has_file(file))?;
    crate::front_matter::parse_yaml(&index.require(&file)?)
}

struct Reader<'a> {
    index: &'a FileIndex<'a>,
    syntax: Syntax,
    slides: Vec<Slide>,
    /// The text of remark's current layout slide.
    layout: String,
    /// The text of remark's named slides.
    templates: BTreeMap<String, String>,
    imports: BTreeSet<String>,
    /// The names of the settings that may hide something, and aren't understood.
    unread: BTreeSet<String>,
    /// How much of [`BYTES_MAX`] is used.
    bytes: usize,
}

/// What the slides of a file share.
struct File<'a> {
    path: &'a str,
    end_tags: BTreeSet<&'a str>,
    /// The lines that define links, by their label in lowercase.
    links: BTreeMap<String, &'a str>,
}

impl Reader<'_> {
    fn is_full(&self) -> bool {
        self.bytes > BYTES_MAX || self.slides.len() > SLIDES_MAX
    }

    fn read_file(&mut self, text: &str, path: &str, depth: usize) {
        let (head, body) = split_head(text);
        let rows = self.syntax.declared.rows(body);
        let file = File {
            path,
            end_tags: body.split("</").skip(1).filter_map(|rest| rest.split('>').next()).collect(),
            links: rows.iter().filter_map(|row| link_definition(row.prose())).collect(),
        };

        // Slidev's front matter is also that of the first slide.
        let tool = self.syntax.tool;
        let mut pending = (tool == Tool::Slidev && !head.0.is_empty()).then_some(head);
        let mut parts = self.syntax.split(&rows).into_iter().peekable();
        while !self.is_full()
            && let Some(part) = parts.next()
        {
            if tool == Tool::Slidev && pending.is_none() && parts.peek().is_some() {
                pending = slide_head(part);
                if pending.is_some() {
                    continue;
                }
            }

            let (properties, part) = match (tool, pending.take()) {
                (Tool::Remark, _) => split_properties(part),
                (Tool::Slidev, None) => split_yaml_head(part),
                (_, head) => (head.unwrap_or_default(), part),
            };
            if is_slide_hidden(tool, &properties, part) {
                continue;
            }

            self.unread.extend(unread::on_slide(&properties, part));
            match properties.get("src") {
                Some(address) => self.import(address, path, depth),
                None => self.add_slide(part, &properties, &file),
            }
        }
    }

    /// Adds the slides of another file, or some of them, as in `more.md#2,5-7`.
    fn import(&mut self, address: &str, from: &str, depth: usize) {
        let (name, selection) = address.split_once('#').unwrap_or((address, ""));
        if depth >= IMPORT_DEPTH_MAX {
            return self.index.omit(t!(
                "course-includes-too-deep",
                file = name,
                max = IMPORT_DEPTH_MAX
            ));
        }
        let Some((path, text)) = self.load(name, from) else {
            return self.slides.push(Slide { text: missing(name), ..Slide::default() });
        };

        let start = self.slides.len();
        self.read_file(&text, &path, depth + 1);
        for (number, slide) in (1_usize..).zip(self.slides.split_off(start)) {
            let contains = |range: &str| {
                let (first, last) = range.split_once('-').unwrap_or((range, range));
                (first.parse().unwrap_or(1)..=last.parse().unwrap_or(usize::MAX)).contains(&number)
            };
            if selection.split(',').any(contains) {
                self.slides.push(slide);
            }
        }
    }

    /// Returns the path and the text of a file that a slide imports.
    fn load(&mut self, name: &str, from: &str) -> Option<(String, String)> {
        if self.is_full() {
            return None;
        }
        let path = find_file(self.index, from, name.trim_start_matches("@/"))?;
        self.imports.insert(path.clone());
        let text = without_image_data(&self.index.require(&path)?);
        self.bytes += text.len();
        (!self.is_full()).then_some((path, text))
    }

    /// Returns the code block for Slidev's `<<< @/pod.yaml#region yaml[title]{1-3}`.
    fn snippet(&mut self, arguments: &str, from: &str) -> String {
        let address = arguments.split([' ', '{']).next().unwrap_or_default();
        let (name, region) = address.split_once('#').unwrap_or((address, ""));
        let Some((_, text)) = self.load(name, from) else { return missing(name) };

        let code = text.split_once(&format!("#region {region}\n")).map_or(&*text, |(_, code)| code);
        let is_inside = |line: &&str| region.is_empty() || !line.contains("#endregion");
        let lines: Vec<&str> = code.lines().take_while(is_inside).collect();

        let language = name.rsplit('.').next().unwrap_or_default();
        let title = snippet_title(&arguments[address.len()..]);
        let title = title.map(|title| format!(" title=\"{title}\"")).unwrap_or_default();
        format!("````{language}{title}\n{}\n````\n", lines.join("\n"))
    }

    /// Returns a `magic-move` block of Slidev with the code that its lines import.
    fn with_snippets(&mut self, block: &str, from: &str) -> Row<'static> {
        let mut text = String::new();
        for line in block.split_inclusive('\n') {
            match snippet_arguments(line) {
                Some(arguments) => text += &self.snippet(arguments, from),
                None => text += line,
            }
        }
        Row { text, is_code: true, ..Row::default() }
    }

    fn add_slide(&mut self, rows: &[Row<'_>], properties: &Properties<'_>, file: &File<'_>) {
        let mut slide = self.read_slide(rows, file);
        slide
            .backgrounds
            .extend(properties.get("image background background-image").map(String::from));
        if self.syntax.tool == Tool::Remark {
            self.apply_template(&mut slide.text, properties);
        } else if slide.text.trim().is_empty() {
            slide.text = properties.get("url title").unwrap_or_default().into();
        }

        // Each slide is parsed alone, but links are defined for the whole file.
        let labels: BTreeSet<String> =
            slide.text.split(['[', ']']).map(str::to_lowercase).collect();
        for definition in labels.iter().filter_map(|label| file.links.get(label)) {
            slide.text.extend(["\n\n", *definition]);
        }
        for row in rows {
            slide.read_comments(row, self.syntax.tool);
        }

        self.bytes += slide.text.len();
        let is_empty = slide.backgrounds.is_empty()
            && [&slide.text, &slide.notes, &slide.comments]
                .iter()
                .all(|text| text.trim().is_empty());
        if !is_empty && !properties.is_true("layout") {
            self.slides.push(slide);
        }
    }

    /// Separates a slide's text from the notes below it.
    fn read_slide(&mut self, rows: &[Row<'_>], file: &File<'_>) -> Slide {
        let tool = self.syntax.tool;
        let mut text = Markup::new(tool, &file.end_tags);
        let mut notes = Markup::new(tool, &file.end_tags);
        let mut is_in_notes = false;

        for row in rows {
            let line = row.prose();
            let is_property =
                property(line).is_some_and(|(key, _)| is_among(key, REMARK_PROPERTIES));
            if let Some(first_line) = self.syntax.notes_start(row) {
                is_in_notes = true;
                notes.push_line(first_line);
            } else if tool == Tool::Remark && (line == "--" || is_property) {
                // Each increment has its own properties and notes.
                is_in_notes &= is_property;
                text.push_line("");
                notes.push_line("");
            } else if is_in_notes {
                notes.push(row);
            } else if tool == Tool::Slidev
                && let Some(arguments) = snippet_arguments(line)
            {
                text.text += &self.snippet(arguments, file.path);
            } else if tool == Tool::Slidev && is_magic_move(row) {
                text.push(&self.with_snippets(&row.text, file.path));
            } else {
                text.push(row);
            }
        }
        Slide {
            text: text.text,
            notes: notes.text,
            comments: String::new(),
            backgrounds: text.backgrounds,
        }
    }

    /// Puts a slide of remark into its template, and keeps it as a template for later ones.
    fn apply_template(&mut self, text: &mut String, properties: &Properties<'_>) {
        if properties.has("layout") {
            self.layout.clear();
        }
        let named = properties.get("template").and_then(|name| self.templates.get(name));
        let template = named.unwrap_or(&self.layout).as_str();
        let (above, below) = template.split_once(CONTENT).unwrap_or((template, ""));
        let whole = format!("{above}\n{text}\n{below}");
        self.bytes += template.len();

        *text = whole.replace(CONTENT, "");
        if let Some(name) = properties.get("name") {
            *text = text.replacen("{{name}}", name, 1);
            self.templates.insert(name.into(), whole.clone());
        }
        if properties.is_true("layout") {
            self.layout = whole;
        }
    }
}

impl Slide {
    /// Sorts a row's comments into scene comments, directives and speaker notes.
    fn read_comments(&mut self, row: &Row<'_>, tool: Tool) {
        let mut notes = row.notes.clone();
        for &comment in &row.comments {
            let content = comment.trim();
            let written = format!("\n\n<!-- {content} -->\n");
            let directives = directives(comment);

            if !content.contains('\n') && scene_comment(&written).is_some() {
                self.text += &written;
            } else if let Some(attributes) = content.strip_prefix(".slide:").map(Arguments::parse) {
                self.backgrounds.extend(
                    attributes.get(&["data-background-image", "data-background"]).map(String::from),
                );
                notes.extend(attributes.get(&["data-notes"]));
            } else if !directives.0.is_empty() {
                self.backgrounds.extend(directives.get("_backgroundImage").map(String::from));
            } else if tool != Tool::Remark
                && content != "fit"
                && ![".element", "markdownlint-", "prettier-"]
                    .iter()
                    .any(|it| content.starts_with(it))
            {
                notes.push(comment);
            }
        }

        for note in notes {
            self.comments += &(dedent(note) + "\n\n");
        }
    }
}

/// Reads the rows between two separators as the front matter of Slidev's next slide.
fn slide_head<'r>(part: &'r [Row<'_>]) -> Option<Properties<'r>> {
    if part.first()?.is_blank() {
        return None;
    }
    Properties::parse(part.iter().map(|row| row.text.as_str()))
}

/// Splits a `yaml` block off the top of a slide. Slidev reads that as front matter, whatever it has.
fn split_yaml_head<'r, 'a>(part: &'r [Row<'a>]) -> (Properties<'r>, &'r [Row<'a>]) {
    let blank_count =
        part.iter().take_while(|row| row.is_blank() && row.comments.is_empty()).count();
    match &part[blank_count..] {
        [block, rest @ ..] if ["```yaml", "```yml"].iter().any(|it| block.text.starts_with(it)) => {
            (Properties(block.text.lines().filter_map(property).collect()), rest)
        }
        _ => (Properties::default(), part),
    }
}

/// Splits the properties off the top of a slide of remark.
fn split_properties<'r, 'a>(part: &'r [Row<'a>]) -> (Properties<'r>, &'r [Row<'a>]) {
    let is_property = |row: &&Row<'a>| {
        row.comments.is_empty() && (row.is_blank() || property(row.prose()).is_some())
    };
    let (top, rest) = part.split_at(part.iter().take_while(is_property).count());
    (Properties(top.iter().filter_map(|row| property(row.prose())).collect()), rest)
}

/// Returns what follows the `<<<` of a line that imports code.
fn snippet_arguments(line: &str) -> Option<&str> {
    let arguments = line.strip_prefix("<<<")?.trim();
    (!arguments.is_empty() && !arguments.starts_with('<')).then_some(arguments)
}

/// Returns the title in a snippet's options, such as `yaml[values.yaml]{1-3}`.
fn snippet_title(options: &str) -> Option<&str> {
    let (_, rest) = options.split('{').next()?.split_once('[')?;
    let (title, _) = rest.split_once(']')?;
    (!title.contains(['"', '`'])).then_some(title)
}

fn is_magic_move(row: &Row<'_>) -> bool {
    let opening = row.text.lines().next().unwrap_or_default();
    row.is_code && opening.starts_with("````") && opening.contains("magic-move")
}

/// Returns whether a slide's tool leaves it out. Marp has no setting for that.
fn is_slide_hidden(tool: Tool, properties: &Properties<'_>, rows: &[Row<'_>]) -> bool {
    match tool {
        Tool::Marp => false,
        Tool::Remark => properties.is_true("exclude"),
        Tool::Slidev => properties.is_truthy("hide") || properties.is_truthy("disabled"),
        Tool::Reveal => {
            let comments = rows.iter().flat_map(|row| &row.comments);
            comments.filter_map(|comment| comment.trim().strip_prefix(".slide:")).any(is_hidden)
        }
    }
}

/// Returns the label of a line such as `[docs]: https://kubernetes.io`, and that line.
fn link_definition(line: &str) -> Option<(String, &str)> {
    let (label, target) = line.strip_prefix('[')?.split_once("]:")?;
    let mut words = target.split_whitespace();
    let is_link = words.next()?.contains(['.', '/'])
        && words.next().is_none_or(|title| title.starts_with('"') && line.ends_with('"'));
    is_link.then(|| (label.to_lowercase(), line))
}

fn missing(name: &str) -> String {
    format!("\n> {}\n\n", t!("course-deck-missing-file", name))
}

/// Adds the background images to the text of their slides.
fn show_backgrounds(slides: &mut [Slide]) {
    let mut uses: BTreeMap<String, usize> = BTreeMap::new();
    for background in slides.iter().flat_map(|slide| &slide.backgrounds) {
        *uses.entry(background.clone()).or_default() += 1;
    }

    for slide in slides {
        let is_empty = slide.text.trim().is_empty();
        slide.text += "\n\n";
        for background in &slide.backgrounds {
            let is_decoration =
                uses.get(background).is_some_and(|count| *count > BACKGROUND_USES_MAX);
            if is_empty || !is_decoration {
                // A color leads to no file, and so shows nothing.
                let address =
                    background.trim_start_matches("url(").trim_matches(['"', '\'', ')', '<', '>']);
                slide.text += &format!("![](<{address}>) ");
            }
        }
    }
}
