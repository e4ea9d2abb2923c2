//! Finds the lines of a chapter's file that its code came from.
//!
//! The parser's own positions are of no use, because templates, includes and the syntax of site generators
//! are rewritten before it runs. Code that the file doesn't spell out, such as that of an include, has no line.

/// A search through a file for its pieces of code, in reading order. Lines are numbered from 1.
pub(super) struct SourceLines<'a> {
    /// Each line without its margin. A line that belongs to an earlier result, or to an HTML comment, is empty.
    lines: Vec<&'a str>,
    /// The index of the line at which the last result starts.
    position: usize,
}

impl<'a> SourceLines<'a> {
    pub fn new(source: &'a str) -> SourceLines<'a> {
        let mut lines: Vec<&str> = source.lines().map(without_margin).collect();

        let mut comment_start = None;
        for index in 0..lines.len() {
            if lines[index].starts_with("<!--") {
                comment_start = Some(index);
            }
            if lines[index].contains("-->")
                && let Some(start) = comment_start.take()
            {
                lines[start..index].fill("");
            }
        }
        SourceLines { lines, position: 0 }
    }

    /// Returns the first line of a code block, or the line that inline code has to itself.
    pub fn find_block(&mut self, code: &str) -> Option<u32> {
        let wanted: Vec<&str> = code.lines().map(without_margin).collect();

        // Many manifests start alike, and a template may have changed any line, so the longest match counts.
        let mut best: Option<(usize, usize)> = None;
        for start in self.search_order() {
            let pairs = self.lines[start..].iter().zip(&wanted);
            let length = pairs.take_while(|(line, code)| shows_only(line, code)).count();
            if length > best.map_or(0, |(_, length)| length) {
                best = Some((start, length));
            }
            if length == wanted.len() {
                break;
            }
        }

        let (start, length) = best?;
        self.lines[start..start + length].fill("");
        Some(self.move_to(start))
    }

    /// Returns the line of inline code in a sentence.
    pub fn find_inline(&mut self, code: &str) -> Option<u32> {
        let index = self.search_order().find(|index| has_inline(self.lines[*index], code))?;
        Some(self.move_to(index))
    }

    /// Returns the first line of a paragraph of plain text.
    pub fn find_paragraph(&mut self, text: &str) -> Option<u32> {
        let is_start = |line: &str| line.contains(' ') && text.trim_start().starts_with(line);
        let index = self.search_order().find(|index| is_start(self.lines[*index]))?;
        Some(self.move_to(index))
    }

    /// Returns the indexes from the last result on, and then the earlier ones, because tabs change places.
    fn search_order(&self) -> impl Iterator<Item = usize> + use<> {
        (self.position..self.lines.len()).chain(0..self.position)
    }

    fn move_to(&mut self, index: usize) -> u32 {
        self.position = index;
        index as u32 + 1
    }
}

/// Removes indentation and the marks of a quotation.
fn without_margin(line: &str) -> &str {
    line.trim_start_matches(|c: char| c.is_whitespace() || c == '>' || c == '\u{feff}').trim_end()
}

/// Returns whether a line has this code and no words of its own, or marks it for Killercoda.
fn shows_only(line: &str, code: &str) -> bool {
    if line == code {
        return true;
    }

    let Some((before, after)) = line.split_once(code).filter(|_| !code.is_empty()) else {
        return false;
    };
    let is_opened = before.ends_with('>') || before.trim_end().ends_with('`');
    let is_alone =
        !before.contains(char::is_alphabetic) && after.trim_matches(['`', ' ']).is_empty();
    is_opened && (is_alone || after.starts_with("`{{") || before.starts_with('<'))
        || before.is_empty() && after.starts_with("</")
}

fn has_inline(line: &str, code: &str) -> bool {
    line.match_indices(code).any(|(start, _)| {
        let before = line[..start].trim_end();
        let after = line[start + code.len()..].trim_start();
        before.ends_with(['`', '>']) && after.starts_with(['`', '<'])
    })
}
