//! Explains YAML syntax errors in plain words.
//!
//! The parser reports a mistake in terms of its own tokens, and often on a later line. To find the
//! line to fix, this module tries the usual corrections and keeps the one that gets the parser furthest.

mod corrections;
#[cfg(test)]
mod tests;

use std::fmt;

use crate::Error;
use corrections::Correction;

/// The largest document in which corrections are tried, because each one parses it again.
const DOCUMENT_BYTES_MAX: usize = 64 * 1024;

/// The likely cause of a syntax error.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Mistake {
    /// The 1-based line to fix, in the whole input.
    pub line: usize,
    /// What is wrong with it.
    pub kind: MistakeKind,
}

/// A common mistake in YAML.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum MistakeKind {
    /// A Markdown code fence.
    Fence,
    /// A tab in the indentation.
    Tab,
    /// A Unicode space where YAML needs a plain one.
    UnicodeSpace,
    /// `replicas:2`.
    SpaceAfterColon,
    /// `-name: web`.
    SpaceAfterDash,
    /// `replicas 2`.
    MissingColon,
    /// Too little indentation.
    IndentMore,
    /// Too much indentation.
    IndentLess,
    /// `command: echo a: b`.
    NeedsQuotes,
    /// A quote without its closing quote.
    UnclosedQuote,
    /// A bracket or brace without its closing one.
    UnclosedBracket,
    /// A Helm template that wasn't rendered.
    Template,
    /// A `//` or `/*` comment.
    Comment,
}

impl MistakeKind {
    /// Returns a stable name, for looking up a translation.
    pub fn id(self) -> &'static str {
        match self {
            Self::Fence => "fence",
            Self::Tab => "tab",
            Self::UnicodeSpace => "unicode-space",
            Self::SpaceAfterColon => "space-after-colon",
            Self::SpaceAfterDash => "space-after-dash",
            Self::MissingColon => "missing-colon",
            Self::IndentMore => "indent-more",
            Self::IndentLess => "indent-less",
            Self::NeedsQuotes => "needs-quotes",
            Self::UnclosedQuote => "unclosed-quote",
            Self::UnclosedBracket => "unclosed-bracket",
            Self::Template => "template",
            Self::Comment => "comment",
        }
    }

    /// Says in English how to fix the line.
    pub fn sentence(self) -> &'static str {
        match self {
            Self::Fence => "This is a Markdown code fence. Remove the ``` lines around the YAML.",
            Self::Tab => "This line is indented with a tab. Indent YAML with spaces.",
            Self::UnicodeSpace => {
                "This line has a no-break space or another Unicode space. Replace it with a plain space."
            }
            Self::SpaceAfterColon => "Add a space after the colon.",
            Self::SpaceAfterDash => "Add a space after the dash.",
            Self::MissingColon => "Add a colon after the key.",
            Self::IndentMore => {
                "Indent this line further, so that it lines up with the other entries of its block."
            }
            Self::IndentLess => {
                "Indent this line less, so that it lines up with the other entries of its block."
            }
            Self::NeedsQuotes => {
                "This value has a character with a special meaning in YAML. Put the value in single quotes."
            }
            Self::UnclosedQuote => {
                "A quote on this line is never closed. Close it, or check whether the file is truncated."
            }
            Self::UnclosedBracket => {
                "A bracket on this line is never closed. Close it, or check whether the file is truncated."
            }
            Self::Comment => "JSON and YAML don't allow // or /* comments. Remove this comment.",
            Self::Template => {
                "This line has a template expression. Render the chart with Helm first, or put the value in quotes."
            }
        }
    }
}

impl fmt::Display for Mistake {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "Line {}: {}", self.line, self.kind.sentence())
    }
}

/// Finds the mistake behind an error from parsing `text`. Returns `None` if it isn't a common one.
pub fn explain(text: &str, error: &Error) -> Option<Mistake> {
    let text = crate::decode::readable(text);
    let lines: Vec<&str> = text.lines().collect();
    if let Some(index) = lines.iter().position(|line| line.starts_with("```")) {
        return Some(Mistake { line: index + 1, kind: MistakeKind::Fence });
    }

    // An error at the end of a document is reported on the line after it.
    let is_separator = |line: &&str| line.starts_with("---");
    let reported = error.position().map_or(1, |position| position.line).min(lines.len());
    let failed =
        lines[..reported].iter().rposition(|line| has_content(line) && !is_separator(line))?;
    let start = lines[..failed].iter().rposition(is_separator).map_or(0, |index| index + 1);
    let document = lines[start..].split(is_separator).next()?;

    let (index, kind) = explain_document(document, failed - start, error.reason())?;
    Some(Mistake { line: start + index + 1, kind })
}

/// Finds a tab in a line's indentation, or a Unicode space where YAML needs a plain one. Returns its
/// 1-based column too. Such a line can be valid YAML that means something else.
pub fn bad_whitespace(line: &str) -> Option<(usize, MistakeKind)> {
    line.char_indices().zip(1..).find_map(|((offset, c), column)| {
        let is_unicode_space = !c.is_ascii() && (c.is_whitespace() || c == '\u{200b}');
        if c != '\t' && !is_unicode_space {
            return None;
        }

        let before = line[..offset].trim_end_matches(' ');
        if c == '\t' {
            return before.is_empty().then_some((column, MistakeKind::Tab));
        }
        let is_syntax = before.is_empty() || before.ends_with(['-', ':', ',', '{']);
        is_syntax.then_some((column, MistakeKind::UnicodeSpace))
    })
}

/// Returns the index of the line to fix, given the index of the one at which the parser failed.
fn explain_document(lines: &[&str], failed: usize, reason: &str) -> Option<(usize, MistakeKind)> {
    for index in [Some(failed), previous(lines, failed)].into_iter().flatten() {
        if let Some((_, kind)) = bad_whitespace(lines[index]) {
            return Some((index, kind));
        }
        if lines[index].trim_start().starts_with("{{") || lines[index].contains(": {{") {
            return Some((index, MistakeKind::Template));
        }
    }

    if let Some(index) = failing_comment(lines) {
        return Some((index, MistakeKind::Comment));
    }
    if let Some(correction) = best_correction(lines, failed) {
        return Some((correction.index, correction.kind));
    }

    // A truncated file leaves several things open, so no single correction helps.
    if reason == "found unexpected end of stream" {
        return Some((corrections::open_quote(&lines[..=failed])?.0, MistakeKind::UnclosedQuote));
    }
    let (index, _) = corrections::open_bracket(lines)?;
    (index <= failed && reason.starts_with("did not find expected"))
        .then_some((index, MistakeKind::UnclosedBracket))
}

/// Returns the first line with JavaScript comments, if the document is JSON or parses without them.
fn failing_comment(lines: &[&str]) -> Option<usize> {
    let stripped: Vec<&str> = lines.iter().copied().map(without_comment).collect();
    let index = lines.iter().zip(&stripped).position(|(line, code)| line != code)?;

    // In YAML, a line that resembles a comment may be part of a block scalar.
    let first = stripped.iter().find(|line| has_content(line))?;
    let is_json = first.trim_start().starts_with(['{', '[']);
    (is_json || parsed_lines(&stripped) == usize::MAX).then_some(index)
}

/// Cuts a line at a `//` or `/*` that is neither quoted nor part of a word, such as a URL.
fn without_comment(line: &str) -> &str {
    let start = line.match_indices('/').map(|(offset, _)| offset).find(|&offset| {
        let before = &line[..offset];
        line[offset + 1..].starts_with(['/', '*'])
            && (before.is_empty() || before.ends_with([' ', '\t', ',', '{', '[']))
            && before.replace("\\\"", "").matches('"').count().is_multiple_of(2)
    });
    &line[..start.unwrap_or(line.len())]
}

fn best_correction(lines: &[&str], failed: usize) -> Option<Correction> {
    if lines.iter().map(|line| line.len() + 1).sum::<usize>() > DOCUMENT_BYTES_MAX {
        return None;
    }

    // Moving the error to the very next line proves nothing.
    let mut furthest = parsed_lines(lines).saturating_add(1);
    let mut best = None;
    for correction in corrections::near(lines, failed) {
        let mut corrected = lines.to_vec();
        corrected[correction.index] = &correction.text;

        let reached = parsed_lines(&corrected);
        if reached > furthest {
            furthest = reached;
            best = Some(correction);
        }
    }
    best
}

/// Returns the line of the first error, or `usize::MAX` if there is none.
fn parsed_lines(lines: &[&str]) -> usize {
    match crate::parse(&lines.join("\n")) {
        Ok(_) => usize::MAX,
        Err(error) => error.position().map_or(0, |position| position.line),
    }
}

fn has_content(line: &str) -> bool {
    let content = line.trim_matches(' ');
    !content.is_empty() && !content.starts_with('#')
}

/// Returns the index of the last line with content before `index`.
fn previous(lines: &[&str], index: usize) -> Option<usize> {
    lines[..index].iter().rposition(|line| has_content(line))
}
