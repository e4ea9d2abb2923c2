//! Counts the signs of Markdown and of code in a text.
//!
//! No parser can tell them apart: any text is valid Markdown, and a deck of headings and lists is
//! valid YAML. Indented lines don't count, because a YAML string may hold a whole README.

use super::TextKind;
use crate::files::is_among;

/// The most lines that are read.
const LINES_MAX: usize = 2000;
/// The keys that can start a slide in remark and Slidev.
const SLIDE_KEYS: &str = "class name layout template count exclude background background-image \
    transition title theme image src level clicks hideInToc";

/// The number of lines of each kind, outside code fences.
#[derive(Default)]
pub(super) struct Evidence {
    /// Headings, which may also be comments.
    headings: usize,
    subheadings: usize,
    /// `---`, which may also separate YAML documents.
    rules: usize,
    /// List items that aren't YAML mappings.
    bullets: usize,
    /// Fences, tables, HTML, links and bold text.
    markup: usize,
    /// Paragraphs and list items that start like a sentence.
    sentences: usize,
    /// Paragraphs that start with a YAML key.
    keys: usize,
    /// Other paragraphs.
    code: usize,
    has_api_version: bool,
    /// Whether a list item would be the value of a YAML key.
    is_below_key: bool,
}

impl Evidence {
    pub fn of(text: &str) -> Evidence {
        let text = text.trim_start_matches('\u{feff}').trim_start();
        let mut evidence = Evidence::default();
        let is_json = text.starts_with('{') && text.trim_end().ends_with('}');
        if text.starts_with("#!") || is_json && !text[1..].starts_with(['{', '%']) {
            evidence.has_api_version = is_json && text.contains("apiVersion");
            return evidence;
        }

        let mut fence: Option<&str> = None;
        let mut previous = "";
        for line in text.lines().take(LINES_MAX).map(str::trim_end) {
            if let Some(marker) = fence {
                if line.trim_start().starts_with(marker) {
                    fence = None;
                }
            } else if line.starts_with("```") || line.starts_with("~~~") {
                let info = line.trim_start_matches(['`', '~']);
                fence = Some(&line[..line.len() - info.len()]);
                evidence.markup += 1;
                previous = "";
            } else {
                let is_front_matter = text.starts_with("---") && evidence.rules == 1;
                evidence.add(line, previous, is_front_matter);
                previous = line;
            }
        }
        evidence
    }

    fn add(&mut self, line: &str, previous: &str, is_front_matter: bool) {
        if line.is_empty() || line.starts_with([' ', '\t']) {
            return;
        }
        self.has_api_version |= line.starts_with("apiVersion:");
        let starts_paragraph =
            previous.is_empty() || previous.starts_with('#') || previous.starts_with("---");
        let is_row_of = |mark: char| line.len() >= 2 && line.chars().all(|c| c == mark);

        if line.starts_with('#') {
            let is_heading = line.trim_start_matches('#').starts_with(char::is_whitespace);
            self.headings += usize::from(is_heading);
            self.subheadings += usize::from(is_heading && line.starts_with("##"));
        } else if line == "---" {
            self.rules += 1;
            self.is_below_key = false;
        } else if is_row_of('=') || is_row_of('-') {
            self.headings += usize::from(!starts_paragraph);
        } else if let Some(key) = yaml_key(line) {
            // A capitalized one, such as `Note:`, is common in both.
            let is_neutral = is_front_matter
                || is_among(key, SLIDE_KEYS)
                || !key.starts_with(char::is_lowercase);
            self.keys += usize::from(starts_paragraph && !is_neutral);
            self.is_below_key = key.starts_with(char::is_lowercase) && line.ends_with(':');
        } else if let Some(item) = list_item(line) {
            if yaml_key(item).is_some_and(|key| key.starts_with(char::is_lowercase)) {
                self.keys += usize::from(starts_paragraph);
            } else if !self.is_below_key && item.contains(' ') && is_sentence(item) {
                self.sentences += 1;
            } else {
                self.bullets += 1;
            }
        } else if is_markup(line) {
            self.markup += 1;
        } else if starts_paragraph && is_sentence(line) {
            self.sentences += 1;
        } else if starts_paragraph
            && !line.starts_with(['<', '?', ':', '(', ']'])
            && !is_class(line)
        {
            self.code += 1;
        }
    }

    /// Returns whether the text is Kubernetes objects or a scenario, with nothing but comments around.
    pub fn is_only_objects(&self) -> bool {
        self.has_api_version && self.markup + self.sentences == 0
    }

    pub fn kind(&self) -> TextKind {
        let prose = self.markup + self.sentences;
        let has_structure = self.headings > 0 || self.markup >= 2 || self.rules >= 2;
        let against = self.keys + self.code + usize::from(self.has_api_version);
        let is_document = has_structure && prose > against;
        let is_outline = self.headings >= 2
            && self.subheadings + self.rules > 0
            && (against == 0 || self.bullets + prose > 4 * against && self.subheadings > against);

        if self.is_only_objects() {
            TextKind::Other
        } else if is_document || is_outline {
            TextKind::Markdown
        } else if prose > 0 || self.headings > self.keys {
            TextKind::Unclear
        } else {
            TextKind::Other
        }
    }
}

fn yaml_key(line: &str) -> Option<&str> {
    line.split(' ').next()?.strip_suffix(':')
}

/// Returns the text after a bullet or a number.
fn list_item(line: &str) -> Option<&str> {
    let (marker, item) = line.split_once(' ')?;
    let is_number = marker.strip_suffix(['.', ')']).is_some_and(|it| it.parse::<u8>().is_ok());
    (is_number || matches!(marker, "-" | "*" | "+")).then_some(item)
}

/// Returns whether a line starts with one of remark's content classes, such as `.center[`.
fn is_class(line: &str) -> bool {
    line.starts_with('.') && line.contains('[')
}

fn is_markup(line: &str) -> bool {
    let is_bold = line.matches("**").count() >= 2 && !line.contains("**/");
    is_bold || line.contains("](") || ["| ", "> ", "<!--"].iter().any(|it| line.starts_with(it))
}

/// Returns whether a line starts with a word, and is capitalized or punctuated like a sentence.
fn is_sentence(line: &str) -> bool {
    let word = line.split(' ').next().unwrap_or_default();
    let is_keyword = word.len() > 2 && word.chars().all(|c| c.is_ascii_uppercase() || c == '_');
    let is_capitalized = !word.starts_with(char::is_lowercase) && !is_keyword;
    let is_punctuated =
        line.strip_suffix(['.', '?', '!']).is_some_and(|rest| rest.ends_with(char::is_alphabetic));

    let is_word = word.starts_with(|c: char| c.is_alphabetic() || "`*_¿¡".contains(c));
    is_word && !word.contains(['=', '(', '/']) && (is_capitalized || is_punctuated)
}
