//! Splits a deck into lines of prose and blocks of code, and takes the comments, notes and styles out
//! of them, so that a separator inside any of these doesn't count.

use crate::markdown::fence::{Fences, Line, indentation};
use crate::markdown::html::Arguments;

/// The longest tag or inline code.
const SPAN_BYTES_MAX: usize = 1_000;
/// How far the end of a code block is looked for, before a separator ends it.
const CODE_LINES_MAX: usize = 1_000;
/// The delimiters of what a slide doesn't show.
const HIDDEN: [(&str, &str); 6] = [
    ("<!--", "-->"),
    ("<aside", "</aside>"),
    ("<Notes", "</Notes>"),
    ("<style", "</style>"),
    ("<script", "</script>"),
    ("<svg", "</svg>"),
];

/// A line of prose, or a whole block of code.
#[derive(Default)]
pub(super) struct Row<'a> {
    /// What a slide shows of it.
    pub text: String,
    pub is_code: bool,
    /// The comments that start in it, without their delimiters.
    pub comments: Vec<&'a str>,
    /// The content of the elements for speaker notes that start in it.
    pub notes: Vec<&'a str>,
    /// What it stands for, besides its text.
    pub marker: Option<Marker>,
}

/// Something in the source that divides a deck for reveal.js.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Marker {
    /// A declared separator of slides.
    Separator,
    /// The declared separator of speaker notes.
    Notes,
    /// A `<section>` that is hidden, with the slides inside it.
    HiddenSection,
}

impl Row<'_> {
    pub fn is_blank(&self) -> bool {
        self.text.trim().is_empty()
    }

    /// Returns the line, or nothing for code.
    pub fn prose(&self) -> &str {
        if self.is_code { "" } else { self.text.trim_end() }
    }

    pub fn heading_level(&self) -> Option<usize> {
        let title = self.prose().trim_start_matches('#');
        let level = self.prose().len() - title.len();
        ((1..=6).contains(&level) && (title.is_empty() || title.starts_with(' '))).then_some(level)
    }
}

pub(super) fn rows(source: &str) -> Vec<Row<'_>> {
    let mut rows = Vec::new();
    let mut rest = source;
    while !rest.is_empty() {
        let (row, after) =
            hidden_section(rest).or_else(|| block(rest)).unwrap_or_else(|| prose(rest));
        rows.push(row);
        rest = after;
    }
    rows
}

/// Returns whether the attributes of a slide of reveal.js hide it.
pub(super) fn is_hidden(attributes: &str) -> bool {
    Arguments::parse(attributes).get(&["data-visibility"]) == Some("hidden")
}

/// Splits a hidden `<section>` off the start of a text. Without an end tag, it has the rest of the text.
fn hidden_section(text: &str) -> Option<(Row<'_>, &str)> {
    let text = &text[indentation(text).len()..];
    if !is_hidden(tag(text)?.strip_prefix("<section")?.trim_end_matches('>')) {
        return None;
    }

    let row = Row { marker: Some(Marker::HiddenSection), ..Row::default() };
    let mut depth = 0;
    for (position, _) in text.match_indices('<') {
        if text[position..].starts_with("<section") {
            depth += 1;
        } else if let Some(after) = text[position..].strip_prefix("</section>") {
            depth -= 1;
            if depth == 0 {
                return Some((row, after));
            }
        }
    }
    Some((row, ""))
}

/// Splits a block of code, or Pandoc's `::: notes`, off the start of a text.
fn block(text: &str) -> Option<(Row<'_>, &str)> {
    let (line, following) = text.split_once('\n')?;
    if line.starts_with(":::") && line.trim_matches([':', ' ', '{', '.', '}']) == "notes" {
        let (notes, after) = following.split_once("\n:::").unwrap_or_else(|| slide_end(following));
        return Some((Row { notes: vec![notes], ..Row::default() }, after.trim_start_matches(':')));
    }

    let (code, after) = if let Some(element) = line.trim_start().strip_prefix("<pre") {
        let content = &text[line.len() - element.len()..];
        let (code, _) = content.split("<pre").next()?.split_once("</pre>")?;
        (format!("\n<pre{code}</pre>"), &content[code.len() + "</pre>".len()..])
    } else {
        fenced_code(line, following)?
    };
    Some((Row { text: code, is_code: true, ..Row::default() }, after))
}

/// Returns the code block that `opening` starts, with both fences, and the text after it.
fn fenced_code<'a>(opening: &str, text: &'a str) -> Option<(String, &'a str)> {
    let mut fences = Fences::default();
    if fences.classify(opening) != Line::Opening {
        return None;
    }
    let fence = &opening[opening.find(['`', '~'])?..];
    let fence = &fence[..fence.len() - fence.trim_start_matches(['`', '~']).len()];
    let closed = |code: &str| format!("{opening}\n{code}\n{}{fence}", indentation(opening));

    let mut end = 0;
    for line in text.split_inclusive('\n').take(CODE_LINES_MAX) {
        let start = end;
        end += line.len();
        if fences.classify(line) == Line::Closing {
            return Some((format!("{opening}\n{}", text[..end].trim_end()), &text[end..]));
        }

        // remark accepts a closing fence after code, or before the bracket of a content class.
        let Some((code, after)) = line.split_once(fence) else { continue };
        if after.trim_matches([']', ' ', '\n']).is_empty() {
            return Some((closed(&text[..start + code.len()]), &text[end - after.len()..]));
        }
        if code.trim().is_empty() {
            break;
        }
    }

    // A forgotten fence must not put the notes and the following slides on screen.
    let ends = ["---", "???", "Note:", "Notes:", "<!--", "<aside"];
    let is_code = |line: &&str| !ends.iter().any(|end| line.starts_with(end));
    let length: usize = text.split_inclusive('\n').take_while(is_code).map(str::len).sum();
    Some((closed(&text[..length]), &text[length..]))
}

/// Splits a text before its first separator.
fn slide_end(text: &str) -> (&str, &str) {
    text.split_at(text.find("\n---").unwrap_or(text.len()))
}

/// Splits a line off the start of a text. A comment or a tag may continue it on the next lines.
fn prose(text: &str) -> (Row<'_>, &str) {
    let mut row = Row::default();
    let mut rest = text;
    while let Some(position) = rest.find(['\n', '`', '<']) {
        row.text += &rest[..position];
        rest = &rest[position..];

        if let Some(after) = rest.strip_prefix('\n') {
            return (row, after);
        }
        // Each slide of reveal.js starts a row, even if several share a line.
        if rest.starts_with("<section") && !row.is_blank() {
            return (row, rest);
        }
        if rest.starts_with("```") && row.text.ends_with('[') && code_span(rest) == "```" {
            return (row, rest);
        }

        if let Some(after) = take_hidden(rest, &mut row) {
            rest = if row.text.is_empty() { after.trim_start_matches(' ') } else { after };
        } else {
            let span =
                if rest.starts_with('`') { code_span(rest) } else { tag(rest).unwrap_or("<") };
            row.text += &span.replace('\n', " ");
            rest = &rest[span.len()..];
        }
    }
    row.text += rest;
    (row, "")
}

/// Reads the comment or hidden element that starts a text, and returns what follows it.
fn take_hidden<'a>(text: &'a str, row: &mut Row<'a>) -> Option<&'a str> {
    let (opening, closing) = HIDDEN.into_iter().find(|(opening, _)| text.starts_with(opening))?;
    let start = if opening == "<!--" { opening } else { tag(text)? };
    let is_slide_text = opening == "<script" && start.contains("text/template");
    if is_slide_text || opening == "<aside" && !start.contains("notes") {
        return None;
    }

    // Searching only up to the next one keeps this linear.
    let rest = &text[start.len()..];
    let nearby = rest.split(opening).next()?;
    let (content, closing) = match nearby.split_once(closing) {
        Some((content, _)) => (content, closing),
        None if opening == "<aside" || opening == "<!--" && row.is_blank() => {
            (slide_end(nearby).0, "")
        }
        None => return None,
    };

    match opening {
        "<!--" => {
            row.comments.push(content.strip_prefix('-').unwrap_or(content).trim_end_matches('-'))
        }
        "<aside" | "<Notes" => row.notes.push(content),
        "<svg" => row.text += "<Svg/>",
        _ => {}
    }
    Some(&rest[content.len() + closing.len()..])
}

/// Returns the inline code that starts a text, or only its backticks if the line doesn't close them.
pub(super) fn code_span(text: &str) -> &str {
    let (ticks, rest) = text.split_at(text.len() - text.trim_start_matches('`').len());
    let line = nearby(rest).lines().next().unwrap_or_default();
    line.find(ticks).map_or(ticks, |length| &text[..length + 2 * ticks.len()])
}

/// Returns the tag that starts a text, with its angle brackets.
pub(super) fn tag(text: &str) -> Option<&str> {
    let name = text.strip_prefix("</").or(text.strip_prefix('<'))?;
    if !name.starts_with(|c: char| c.is_ascii_alphabetic()) {
        return None;
    }

    let mut quote = None;
    let mut previous = '<';
    for (position, symbol) in nearby(text).char_indices().skip(1) {
        match symbol {
            '\n' | '-' | '?' | '#' if previous == '\n' => return None,
            _ if quote == Some(symbol) => quote = None,
            _ if quote.is_some() => {}
            '"' | '\'' if previous == '=' => quote = Some(symbol),
            '<' => return None,
            '>' => return Some(&text[..=position]),
            _ => {}
        }
        previous = symbol;
    }
    None
}

/// Returns the start of a text, as far as a tag, an image or inline code can reach.
pub(super) fn nearby(text: &str) -> &str {
    &text[..text.floor_char_boundary(SPAN_BYTES_MAX)]
}
