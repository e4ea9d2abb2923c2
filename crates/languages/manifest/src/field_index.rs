//! Finds the positions of all of a document's fields in one pass, for callers that look up many.
//!
//! The YAML library reveals a position only in an error. So every scalar is rejected, and parsing
//! continues with the next node.

#[cfg(test)]
mod tests;

use std::cell::Cell;
use std::fmt;

use base::Str;
use serde::de::{
    DeserializeSeed, Deserializer, EnumAccess, Error, IgnoredAny, MapAccess, SeqAccess, Unexpected,
    VariantAccess, Visitor,
};

use crate::Document;
use crate::locate::{self, Position, Step};

/// What the error for a rejected scalar says was expected. The scalar's position follows it.
const EXPECTED: &str = "a collection";

/// A document with the positions of its fields.
pub struct FieldIndex {
    document: Document,
    root: Node,
}

impl FieldIndex {
    /// Parses the document's text once more, to record the positions.
    pub fn new(document: Document) -> FieldIndex {
        let walk = Walk { text: &Cell::default() };
        let parser = serde_yaml::Deserializer::from_str(document.text()).next();
        let root = parser.and_then(|parser| walk.deserialize(parser).ok()).unwrap_or_default();
        FieldIndex { document, root }
    }

    /// Returns the document.
    pub fn document(&self) -> &Document {
        &self.document
    }

    /// Returns the position of a field's key, or of a list element's first scalar. The path is that
    /// of [`Document::locate`].
    ///
    /// Returns `None` if the field is missing or merged in, or if its key isn't a string.
    pub fn position(&self, path: &str) -> Option<Position> {
        let (steps, exists) = locate::steps(&self.document.value, path);
        if !exists {
            return None;
        }

        let node = steps.iter().try_fold(&self.root, Node::child)?;
        match node.place {
            Some(place) => Some(self.document.absolute(place)),
            // An element such as `{}` has no scalar.
            None => self.document.locate(path).map(|located| located.mark()),
        }
    }
}

/// A field, a list element or the whole document.
#[derive(Default)]
struct Node {
    /// The key, if this is a field and that is a string.
    key: Option<Str>,
    /// The line and column of the key, or else of the first scalar.
    place: Option<(usize, usize)>,
    children: Vec<Node>,
}

impl Node {
    fn collection(children: Vec<Node>) -> Node {
        Node { key: None, place: children.first().and_then(|first| first.place), children }
    }

    fn child(&self, step: &Step) -> Option<&Node> {
        match step {
            // Of duplicate keys, the last one wins.
            Step::Key(key) => self.children.iter().rfind(|child| child.key.as_ref() == Some(key)),
            Step::Index(index) => self.children.get(*index),
        }
    }
}

/// A deserializer seed for one [`Node`]. The visitor's default methods reject the scalars.
#[derive(Clone, Copy)]
struct Walk<'a> {
    /// The last scalar, if it was a string.
    text: &'a Cell<Option<Str>>,
}

impl<'de> DeserializeSeed<'de> for Walk<'_> {
    type Value = Node;

    fn deserialize<D: Deserializer<'de>>(self, deserializer: D) -> Result<Node, D::Error> {
        self.text.set(None);
        deserializer.deserialize_any(self).or_else(|error| {
            let place = place_of_scalar(&error.to_string()).ok_or(error)?;
            Ok(Node { place: Some(place), ..Node::default() })
        })
    }
}

/// Returns the line and column in the error for a rejected scalar, or `None` for any other error.
fn place_of_scalar(error: &str) -> Option<(usize, usize)> {
    let (_, place) = error.rsplit_once(EXPECTED)?;
    // The library leaves out the position of the text's first character.
    if place.is_empty() {
        return Some((1, 1));
    }

    let (line, column) = place.strip_prefix(" at line ")?.split_once(" column ")?;
    line.parse().ok().zip(column.parse().ok())
}

impl<'de> Visitor<'de> for Walk<'_> {
    type Value = Node;

    fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(EXPECTED)
    }

    fn visit_str<E: Error>(self, text: &str) -> Result<Node, E> {
        self.text.set(Some(text.into()));
        Err(E::invalid_type(Unexpected::Other("string"), &self))
    }

    fn visit_seq<A: SeqAccess<'de>>(self, mut seq: A) -> Result<Node, A::Error> {
        let mut elements = Vec::new();
        while let Some(element) = seq.next_element_seed(self)? {
            elements.push(element);
        }
        Ok(Node::collection(elements))
    }

    fn visit_map<A: MapAccess<'de>>(self, mut map: A) -> Result<Node, A::Error> {
        let mut fields = Vec::new();
        while let Some(Node { place, .. }) = map.next_key_seed(self)? {
            let key = self.text.take();
            let Node { children, .. } = map.next_value_seed(self)?;
            fields.push(Node { key, place, children });
        }
        Ok(Node::collection(fields))
    }

    fn visit_enum<A: EnumAccess<'de>>(self, data: A) -> Result<Node, A::Error> {
        let (_, variant) = data.variant::<IgnoredAny>()?;
        variant.newtype_variant_seed(self)
    }
}
