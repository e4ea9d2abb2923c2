//! Parses multi-document YAML or JSON.
//!
//! Follows the decoder of `k8s.io/apimachinery/pkg/util/yaml`.
//!
//! Known deviations:
//! - Invalid JSON is parsed as YAML, and reports the YAML error.
//! - A duplicate key is reported at the key's line, whereas upstream reports the value's line.

use crate::chunk::{self, Chunk, Cut};
use crate::decode::readable;
use crate::error::{self, Error, Message};
use crate::locate::{self, Located, Position};
use crate::mistake::{Mistake, MistakeKind, bad_whitespace};
use crate::tree::{Cx, Duplicate, Node};
use crate::{TEXT_BYTES_MAX, guard};
use api::json::Json;
use base::{HashSet, Str};
use serde::de::DeserializeSeed;

/// A parsed YAML or JSON document.
#[derive(Clone, Debug)]
pub struct Document {
    /// The parsed value, which is never `null`.
    pub value: Json,
    /// Duplicate mapping keys. Empty for JSON documents, whose value keeps both entries.
    pub duplicates: Vec<Duplicate>,
    source: Str,
    chunk: Chunk,
}

impl Document {
    /// Returns the document's source text.
    pub fn text(&self) -> &str {
        &self.source[self.chunk.start..self.chunk.end]
    }

    /// Returns the 1-based line of the document's first content in the whole input.
    pub fn line(&self) -> usize {
        self.locate_value().map_or(self.chunk.lines_before + 1, |p| p.line)
    }

    /// Returns the position of an API field path, such as
    /// `spec.containers[0].ports[0].containerPort` or `metadata.labels[app.kubernetes.io/name]`. If
    /// the field is missing, returns its nearest ancestor.
    pub fn locate(&self, path: &str) -> Option<Located> {
        let (mut steps, mut exact) = locate::steps(&self.value, path);
        loop {
            if let Some(value) = locate::find(self.text(), &steps, false) {
                let ends_in_key = matches!(steps.last(), Some(locate::Step::Key(_)));
                let key = ends_in_key.then(|| locate::find(self.text(), &steps, true)).flatten();
                return Some(Located {
                    key: key.map(|place| self.absolute(place)),
                    value: self.absolute(value),
                    exact,
                });
            }
            exact = false;
            steps.pop()?;
        }
    }

    /// Finds the first key that is indented with a no-break space or another Unicode space.
    ///
    /// YAML reads such a space as part of the key, so the document parses but has the wrong structure. Text in
    /// quotes or in a block scalar isn't reported.
    pub fn unicode_indentation(&self) -> Option<Mistake> {
        if self.text().is_ascii() {
            return None;
        }

        let mut indented_keys = HashSet::<&str>::default();
        let mut pending = vec![&self.value];
        while let Some(value) = pending.pop() {
            pending.extend(value.items());
            for (key, child) in value.fields() {
                if bad_whitespace(key) == Some((1, MistakeKind::UnicodeSpace)) {
                    indented_keys.insert(key.as_str());
                }
                pending.push(child);
            }
        }

        let index = self.text().lines().position(|line| {
            let entry = line.trim_start_matches([' ', '-']);
            entry.split_once(':').is_some_and(|(key, _)| indented_keys.contains(key))
        })?;
        Some(Mistake { line: self.chunk.lines_before + index + 1, kind: MistakeKind::UnicodeSpace })
    }

    fn locate_value(&self) -> Option<Position> {
        locate::find(self.text(), &[], false).map(|place| self.absolute(place))
    }

    pub(crate) fn absolute(&self, place: (usize, usize)) -> Position {
        absolute(self.chunk, place)
    }
}

fn absolute(chunk: Chunk, (line, column): (usize, usize)) -> Position {
    Position { line: chunk.lines_before + line, column }
}

/// Iterates over the documents in `text`. Comment-only documents are skipped. An invalid document
/// yields an error, and iteration continues after it.
pub fn documents(text: &str) -> Documents {
    Documents { source: Str::from(&*readable(text)), at: 0, lines: 0, strict: false }
}

/// Parses all documents, or returns the first error. For duplicate keys, the last value wins, as in
/// `kubectl`.
pub fn parse(text: &str) -> Result<Vec<Document>, Error> {
    documents(text).collect()
}

/// Like [`parse`], but rejects duplicate keys, as the API server does.
pub fn parse_strict(text: &str) -> Result<Vec<Document>, Error> {
    Documents { strict: true, ..documents(text) }.collect()
}

/// The iterator returned by [`documents`].
#[derive(Clone, Debug)]
pub struct Documents {
    source: Str,
    at: usize,
    lines: usize,
    strict: bool,
}

impl Iterator for Documents {
    type Item = Result<Document, Error>;

    fn next(&mut self) -> Option<Self::Item> {
        if self.source.len() > TEXT_BYTES_MAX {
            self.source = Str::default();
            let message = format!("the text is too long: limit is {TEXT_BYTES_MAX} bytes");
            return Some(Err(Error::plain(message, None)));
        }
        loop {
            let (cut, at, lines) = chunk::next(&self.source, self.at, self.lines)?;
            (self.at, self.lines) = (at, lines);
            match cut {
                Cut::BadSeparator { line, rest } => {
                    let message = format!("invalid Yaml document separator: {rest}");
                    let position = Position { line: line + 1, column: 1 };
                    return Some(Err(Error::plain(message, Some(position))));
                }
                Cut::Document(chunk) if chunk::is_blank(&self.source[chunk.start..chunk.end]) => {}
                Cut::Document(chunk) => match self.read(chunk) {
                    Ok(document) if document.value.is_null() => {}
                    other => return Some(other),
                },
            }
        }
    }
}

impl Documents {
    fn read(&self, chunk: Chunk) -> Result<Document, Error> {
        let text = &self.source[chunk.start..chunk.end];
        let document =
            |value, duplicates| Document { value, duplicates, source: self.source.clone(), chunk };
        if text.trim_start().starts_with('{')
            && let Ok(value) = Json::parse(text.as_bytes())
        {
            return Ok(document(value, Vec::new()));
        }
        let (value, duplicates) = read_yaml(text).map_err(|fault| fault.in_chunk(text, chunk))?;
        let duplicates: Vec<Duplicate> = duplicates
            .into_iter()
            .map(|(key, byte)| {
                let Position { line, column } = Position::of_byte(text, byte);
                Duplicate { key, position: absolute(chunk, (line, column)) }
            })
            .collect();
        match duplicates.first() {
            Some(first) if self.strict => {
                Err(Error::converting(duplicate_words(&duplicates, chunk), Some(first.position)))
            }
            _ => Ok(document(value, duplicates)),
        }
    }
}

fn duplicate_words(duplicates: &[Duplicate], chunk: Chunk) -> Message {
    let mut words = String::from("unmarshal errors:");
    for Duplicate { key, position } in duplicates {
        let line = position.line - chunk.lines_before;
        words.push_str(&format!("\n  line {line}: key {:?} already set in map", &**key));
    }
    Message::yaml(words)
}

/// An error within one document.
struct Fault {
    words: Message,
    place: Place,
}

enum Place {
    Unknown,
    Byte(usize),
    At(usize, usize),
}

impl Fault {
    fn in_chunk(self, text: &str, chunk: Chunk) -> Error {
        let position = match self.place {
            Place::Unknown => None,
            Place::Byte(byte) => {
                let Position { line, column } = Position::of_byte(text, byte);
                Some(absolute(chunk, (line, column)))
            }
            Place::At(line, column) => Some(absolute(chunk, (line, column))),
        };
        Error::converting(self.words, position)
    }
}

type Tree = (Json, Vec<(Str, usize)>);

fn read_yaml(text: &str) -> Result<Tree, Fault> {
    guard::check(text).map_err(|(byte, words)| Fault { words, place: Place::Byte(byte) })?;
    let cx = Cx::new(text);
    let Some(document) = serde_yaml::Deserializer::from_str(text).next() else {
        return Ok((Json::Null, Vec::new()));
    };
    match (Node { cx: &cx }).deserialize(document) {
        Ok(value) => Ok((value, cx.duplicates.into_inner())),
        Err(error) => Err(fault(text, &cx, &error)),
    }
}

fn fault(text: &str, cx: &Cx<'_>, error: &serde_yaml::Error) -> Fault {
    let problem = error::parse_library_error(error);
    let place = match (problem.offset, problem.place) {
        (Some(byte), _) => Place::Byte(byte),
        (None, Some((line, column))) => Place::At(line, column),
        (None, None) => Place::Unknown,
    };
    let words = match (cx.failure.take(), problem.text.as_str()) {
        (Some(recorded), _) => recorded,
        (None, "unknown anchor") => match problem.place {
            Some(at) => {
                Message::yaml(format!("unknown anchor '{}' referenced", anchor_at(text, at)))
            }
            None => Message::yaml("unknown anchor"),
        },
        (None, "recursion limit exceeded") => guard::too_deep(),
        (None, "repetition limit exceeded") => {
            Message::yaml("document contains excessive aliasing")
        }
        _ => error::go_yaml_message(&problem),
    };
    Fault { words, place }
}

/// Returns the name of the alias at a position.
fn anchor_at(text: &str, (line, column): (usize, usize)) -> String {
    let line = text.lines().nth(line - 1).unwrap_or("");
    let name = line.chars().skip(column);
    name.take_while(|c| c.is_alphanumeric() || matches!(c, '-' | '_')).collect()
}

#[cfg(test)]
mod tests;
