//! Reads a deck for Marp, reveal.js, remark or Slidev as slides in CommonMark, with their notes apart.
//!
//! Known deviations:
//! - Themes, styles, headers and footers are left out, and components aren't run.
//! - A slide that appears in increments is shown complete.
//! - A background image follows the slide's text, unless several slides share it.

mod markup;
mod properties;
mod recognize;
mod remark;
mod rows;
mod separators;
mod slidev;
mod syntax;
mod unread;

use base::{BTreeMap, BTreeSet};
use i18n::t;

use super::code::dedent;
use super::html::Arguments;
use super::without_image_data;
use crate::files::{FileIndex, is_among};
use crate::sections::scene_comment;
use markup::Markup;
pub(super) use markup::class_opening;
use properties::{Properties, REMARK_PROPERTIES, directives, property, split_head};
use recognize::{Recognition, recognize};
use remark::split_properties;
use rows::{Row, is_hidden};
use separators::Separators;
use slidev::{is_magic_move, slide_head, snippet_arguments, split_yaml_head};
use syntax::{Syntax, Tool};

const SLIDES_MAX: usize = 2_000;
/// The most text of all slides and imported files, because templates and imports multiply it.
const BYTES_MAX: usize = 2 << 20;
/// A background on more slides is a decoration.
const BACKGROUND_USES_MAX: usize = 2;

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
    let separators = Separators::of_file(&head, path, index);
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
