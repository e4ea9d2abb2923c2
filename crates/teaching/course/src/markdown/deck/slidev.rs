//! Reads what only Slidev has: the front matter of each slide, and imports of slides and code.

use i18n::t;

use super::properties::{Properties, property};
use super::rows::Row;
use super::{Reader, Slide};
use crate::markdown::links::find_file;
use crate::markdown::without_image_data;

const IMPORT_DEPTH_MAX: usize = 3;

impl Reader<'_> {
    /// Adds the slides of another file, or some of them, as in `more.md#2,5-7`.
    pub(super) fn import(&mut self, address: &str, from: &str, depth: usize) {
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
        let Some(path) = find_file(self.index, from, name.trim_start_matches("@/")) else {
            self.index.note_missing_include(name);
            return None;
        };
        self.imports.insert(path.clone());
        let text = without_image_data(&self.index.require(&path)?);
        self.bytes += text.len();
        (!self.is_full()).then_some((path, text))
    }

    /// Returns the code block for Slidev's `<<< @/pod.yaml#region yaml[title]{1-3}`.
    pub(super) fn snippet(&mut self, arguments: &str, from: &str) -> String {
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
    pub(super) fn with_snippets(&mut self, block: &str, from: &str) -> Row<'static> {
        let mut text = String::new();
        for line in block.split_inclusive('\n') {
            match snippet_arguments(line) {
                Some(arguments) => text += &self.snippet(arguments, from),
                None => text += line,
            }
        }
        Row { text, is_code: true, ..Row::default() }
    }
}

/// Reads the rows between two separators as the front matter of Slidev's next slide.
pub(super) fn slide_head<'r>(part: &'r [Row<'_>]) -> Option<Properties<'r>> {
    if part.first()?.is_blank() {
        return None;
    }
    Properties::parse(part.iter().map(|row| row.text.as_str()))
}

/// Splits a `yaml` block off the top of a slide. Slidev reads that as front matter, whatever it has.
pub(super) fn split_yaml_head<'r, 'a>(part: &'r [Row<'a>]) -> (Properties<'r>, &'r [Row<'a>]) {
    let blank_count =
        part.iter().take_while(|row| row.is_blank() && row.comments.is_empty()).count();
    match &part[blank_count..] {
        [block, rest @ ..] if ["```yaml", "```yml"].iter().any(|it| block.text.starts_with(it)) => {
            (Properties(block.text.lines().filter_map(property).collect()), rest)
        }
        _ => (Properties::default(), part),
    }
}

/// Returns what follows the `<<<` of a line that imports code.
pub(super) fn snippet_arguments(line: &str) -> Option<&str> {
    let arguments = line.strip_prefix("<<<")?.trim();
    (!arguments.is_empty() && !arguments.starts_with('<')).then_some(arguments)
}

/// Returns the title in a snippet's options, such as `yaml[values.yaml]{1-3}`.
fn snippet_title(options: &str) -> Option<&str> {
    let (_, rest) = options.split('{').next()?.split_once('[')?;
    let (title, _) = rest.split_once(']')?;
    (!title.contains(['"', '`'])).then_some(title)
}

pub(super) fn is_magic_move(row: &Row<'_>) -> bool {
    let opening = row.text.lines().next().unwrap_or_default();
    row.is_code && opening.starts_with("````") && opening.contains("magic-move")
}

fn missing(name: &str) -> String {
    format!("\n> {}\n\n", t!("course-deck-missing-file", name))
}
