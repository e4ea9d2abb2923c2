//! Matches patterns with backreferences, which `regex-lite` lacks, by trying every way to match.
//!
//! The pattern is translated as usual, with a placeholder for each backreference. This module follows
//! its groups and repetitions, and leaves single characters and anchors to `regex-lite`.
//!
//! Known deviations:
//! - The longest match wins, even with `-P`, and flags such as `(?i)` aren't supported.

use std::cell::Cell;

use base::ToolError;
use base::posix_regex::{Found, Regex};

/// The characters from the private use area that stand for `\1` to `\9`.
const PLACEHOLDERS: [char; 9] = [
    '\u{e001}', '\u{e002}', '\u{e003}', '\u{e004}', '\u{e005}', '\u{e006}', '\u{e007}', '\u{e008}',
    '\u{e009}',
];
/// The maximum work for all lines of one command. A step counts once for each group.
const STEPS_MAX: usize = 5_000_000;
/// The maximum number of groups in a list of partial matches, which bounds the memory.
const SPANS_MAX: usize = 20_000;

/// A compiled pattern, and the work that it has done.
pub(super) struct Matcher {
    root: Node,
    /// The number of groups, counting the whole match.
    groups: usize,
    ignore_case: bool,
    steps: Cell<usize>,
}

enum Node {
    /// One character or an anchor.
    Atom(Regex),
    /// The text of the group with this index.
    Reference(usize),
    /// Alternative sequences, and the index of their group if it captures.
    Group(Vec<Vec<Node>>, Option<usize>),
    Repeat {
        node: Box<Node>,
        min: usize,
        max: usize,
    },
}

/// Replaces each backreference with a character that the translation leaves as it is.
pub(super) fn with_placeholders(pattern: &str) -> String {
    // Splitting at `\\` keeps an escaped backslash from being read as the start of a backreference.
    let parts = pattern.split("\\\\").map(|part| {
        let mut part = part.to_string();
        for (number, placeholder) in (1..).zip(PLACEHOLDERS) {
            part = part.replace(&format!("\\{number}"), &placeholder.to_string());
        }
        part
    });
    parts.collect::<Vec<_>>().join("\\\\")
}

impl Matcher {
    /// Compiles a pattern that [`Regex::build`] has accepted, and whose nesting is therefore limited.
    pub fn new(source: &str, ignore_case: bool) -> Result<Matcher, ToolError> {
        let mut parser = Parser { rest: source, ignore_case, groups: 1, numbered: Vec::new() };
        let root = Node::Group(parser.alternatives()?, None);
        Ok(Matcher { root, groups: parser.groups, ignore_case, steps: Cell::new(0) })
    }

    /// Returns the longest of the leftmost matches from byte `from` on.
    pub fn find_from(&self, line: &str, from: usize) -> Option<Found> {
        (from..=line.len()).filter(|start| line.is_char_boundary(*start)).find_map(|start| {
            let mut empty = vec![None; self.groups];
            empty[0] = Some((start, start));
            self.advance(&self.root, line, &empty).into_iter().max_by_key(end)
        })
    }

    /// Fails if a search was cut short, so that its results may be wrong.
    pub fn check_limits(&self) -> Result<(), ToolError> {
        if self.steps.get() <= STEPS_MAX {
            return Ok(());
        }
        Err(ToolError::not_simulated("the backreferences need more work than the simulator allows"))
    }

    /// Returns every way in which a node continues a partial match.
    fn advance(&self, node: &Node, line: &str, found: &Found) -> Vec<Found> {
        if self.steps.get() > STEPS_MAX {
            return Vec::new();
        }
        self.steps.set(self.steps.get() + self.groups);
        base::meter::count(|usage| usage.steps += self.groups as u64);

        let at = end(found);
        let new_end = match node {
            Node::Atom(regex) => atom_end(regex, line, at),
            Node::Reference(index) => self.reference_end(found[*index], line, at),
            Node::Group(alternatives, index) => {
                return self.group(alternatives, *index, line, found);
            }
            Node::Repeat { node, min, max } => return self.repeat(node, *min, *max, line, found),
        };

        let Some(new_end) = new_end else { return Vec::new() };
        let mut longer = found.clone();
        longer[0] = found[0].map(|(start, _)| (start, new_end));
        vec![longer]
    }

    fn reference_end(&self, span: Option<(usize, usize)>, line: &str, at: usize) -> Option<usize> {
        let wanted = &line[span?.0..span?.1];
        let text = line.get(at..at + wanted.len())?;
        let is_same = text == wanted || self.ignore_case && text.eq_ignore_ascii_case(wanted);
        is_same.then_some(at + wanted.len())
    }

    fn group(
        &self,
        alternatives: &[Vec<Node>],
        index: Option<usize>,
        line: &str,
        found: &Found,
    ) -> Vec<Found> {
        let mut all = Vec::new();
        for sequence in alternatives {
            let mut partial = vec![found.clone()];
            for node in sequence {
                for earlier in std::mem::take(&mut partial) {
                    self.collect(&mut partial, self.advance(node, line, &earlier));
                }
            }
            self.collect(&mut all, partial);
        }

        if let Some(index) = index {
            for longer in &mut all {
                longer[index] = Some((end(found), end(longer)));
            }
        }
        all
    }

    fn repeat(&self, node: &Node, min: usize, max: usize, line: &str, found: &Found) -> Vec<Found> {
        let mut all = Vec::new();
        let mut partial = vec![found.clone()];
        let mut count = 0;
        while !partial.is_empty() {
            if count >= min {
                self.collect(&mut all, partial.clone());
            }
            if count == max {
                break;
            }

            // Optional repetitions of nothing would never end. The first one can still set a group.
            let may_be_empty = count < min.max(1);
            for earlier in std::mem::take(&mut partial) {
                let mut longer = self.advance(node, line, &earlier);
                longer.retain(|longer| may_be_empty || end(longer) > end(&earlier));
                self.collect(&mut partial, longer);
            }
            count += 1;
        }
        all
    }

    /// Adds partial matches to a list, or ends the search if it gets too long.
    fn collect(&self, list: &mut Vec<Found>, more: Vec<Found>) {
        if (list.len() + more.len()) * self.groups > SPANS_MAX {
            return self.steps.set(STEPS_MAX + 1);
        }
        list.extend(more);
    }
}

/// Returns the offset that a partial match has reached.
fn end(found: &Found) -> usize {
    found[0].map_or(0, |(_, end)| end)
}

/// Returns where a character or an anchor ends, if it matches at byte `at`.
fn atom_end(regex: &Regex, line: &str, at: usize) -> Option<usize> {
    // Ending the text after one character keeps the search from running ahead.
    let next = at + line[at..].chars().next().map_or(0, char::len_utf8);
    let (start, end) = regex.find_from(&line[..next], at)?[0]?;
    (start == at).then_some(end)
}

/// Reads a valid pattern in the syntax of `regex-lite`.
struct Parser<'a> {
    rest: &'a str,
    ignore_case: bool,
    groups: usize,
    /// The indexes of the groups that backreferences count, which leave out grep's own marks.
    numbered: Vec<usize>,
}

impl<'a> Parser<'a> {
    /// Reads up to the end of the current group.
    fn alternatives(&mut self) -> Result<Vec<Vec<Node>>, ToolError> {
        let mut alternatives = Vec::new();
        let mut sequence = Vec::new();
        while !self.rest.is_empty() && !self.take(")") {
            if self.take("|") {
                alternatives.push(std::mem::take(&mut sequence));
                continue;
            }

            let mut node = if self.take("(") { self.group()? } else { self.atom()? };
            while let Some((min, max)) = self.repetition() {
                node = Node::Repeat { node: Box::new(node), min, max };
            }
            sequence.push(node);
        }

        alternatives.push(sequence);
        Ok(alternatives)
    }

    fn group(&mut self) -> Result<Node, ToolError> {
        if self.take("?:") {
            return Ok(Node::Group(self.alternatives()?, None));
        }

        let name = if self.take("?<") || self.take("?P<") { self.until('>') } else { "" };
        if self.rest.starts_with('?') {
            return Err(ToolError::not_simulated(
                "flags in a pattern with backreferences are not supported in the simulator",
            ));
        }

        let index = self.groups;
        self.groups += 1;
        if ![super::START, super::END].contains(&name) {
            self.numbered.push(index);
        }
        Ok(Node::Group(self.alternatives()?, Some(index)))
    }

    fn atom(&mut self) -> Result<Node, ToolError> {
        let start = self.rest;
        if self.take("[") {
            while !self.rest.is_empty() && !self.take("]") {
                if self.take("[:") {
                    self.until(']');
                } else {
                    self.skip_character();
                }
            }
        } else {
            self.skip_character();
        }
        let source = &start[..start.len() - self.rest.len()];

        // For `-i`, the translation has put the placeholder in brackets.
        match PLACEHOLDERS.iter().position(|placeholder| source.contains(*placeholder)) {
            Some(number) => {
                Ok(Node::Reference(*self.numbered.get(number).ok_or("Invalid back reference")?))
            }
            None => Regex::build(source, self.ignore_case).map(Node::Atom),
        }
    }

    /// Reads a repetition operator, and returns its least and greatest count.
    fn repetition(&mut self) -> Option<(usize, usize)> {
        if self.take("*") {
            Some((0, usize::MAX))
        } else if self.take("+") {
            Some((1, usize::MAX))
        } else if self.take("?") {
            Some((0, 1))
        } else if self.take("{") {
            let counts = self.until('}');
            let (min, max) = counts.split_once(',').unwrap_or((counts, counts));
            Some((min.parse().unwrap_or(0), max.parse().unwrap_or(usize::MAX)))
        } else {
            None
        }
    }

    /// Skips one character, which may be escaped.
    fn skip_character(&mut self) {
        let length =
            if self.take("\\x") { 2 } else { 1 + usize::from(self.rest.starts_with('\\')) };
        let mut chars = self.rest.chars();
        chars.nth(length - 1);
        self.rest = chars.as_str();
    }

    fn take(&mut self, prefix: &str) -> bool {
        let Some(rest) = self.rest.strip_prefix(prefix) else { return false };
        self.rest = rest;
        true
    }

    /// Returns the text before a delimiter, and skips both.
    fn until(&mut self, delimiter: char) -> &'a str {
        let (text, rest) = self.rest.split_once(delimiter).unwrap_or((self.rest, ""));
        self.rest = rest;
        text
    }
}
