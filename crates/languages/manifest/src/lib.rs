//! Reads and writes multi-document YAML like `kubectl`, with source positions. This is the only
//! crate that uses serde_yaml.
//!
//! [`documents`] parses documents in order, like `kubectl apply -f`, so an invalid document doesn't
//! affect earlier ones. Each [`Document`] keeps its source text, so that the field path in a later
//! API error can be mapped to a position. [`to_yaml`] serializes an object.
//!
//! Invariants: no input makes this crate panic, and the work for `n` bytes of input is bounded by a
//! small multiple of `n`, regardless of alias expansion.

mod chunk;
mod decode;
mod document;
mod emit;
mod error;
mod field_index;
mod guard;
pub mod jsonpath;
mod locate;
mod mistake;
mod scalar;
mod tree;

pub use decode::{DecodeError, decode, read_text};
pub use document::{Document, Documents, documents, parse, parse_strict};
pub use emit::to_yaml;
pub use error::Error;
pub use field_index::FieldIndex;
pub use locate::{Located, Position};
pub use mistake::{Mistake, MistakeKind, bad_whitespace, explain};
pub use tree::Duplicate;

/// The maximum input size in bytes, equal to the API server's request body limit.
pub const TEXT_BYTES_MAX: usize = 3 * 1024 * 1024;
