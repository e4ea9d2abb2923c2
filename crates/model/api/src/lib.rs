//! Every API kind as a compact Rust type, with quantities, selectors, schema tables and the JSON codec.
//!
//! `cargo xtask codegen` generates the types from the OpenAPI document. Components exchange them behind
//! `Arc`, without serializing them, and they are designed to save memory:
//!
//! - `metadata`, `spec` and `status` are each behind an `Arc`, so a status update shares the spec.
//! - A Pod's node name is stored next to its spec (`PlacedSpec`), so replicas share one `PodSpec`. For
//!   the same reason, the suffix of the token volume's name is a hash of the spec instead of random.
//! - Lists and maps are copy-on-write, so versions of an object, and replicas, share their labels and
//!   owner references.
//! - Rarely used fields share one pointer (`Rare`), and are reached through `Deref`.
//! - Parsed strings are interned.
//!
//! The `selftest` crate checks the resulting size of a Pod on wasm32.

pub mod autoscaler;
pub mod classes;
pub mod codec;
pub mod cron;
pub mod custom;
pub mod daemon_fit;
pub mod evidence;
pub mod expansion;
pub mod generated;
mod go_types;
pub mod hash;
pub mod int_or_string;
pub mod json;
pub mod names;
pub mod node_fit;
pub mod object;
pub mod operator;
pub mod patch;
pub mod placed;
pub mod predicates;
pub mod qos;
pub mod quantity;
pub mod quota;
pub mod schema;
pub mod selector;
mod service;
pub mod time;
pub mod unread;
pub mod usage;
pub mod version;
pub mod volume_fit;
pub mod well_known;
pub mod wire;

pub use codec::{Bytes, Decode, Map, Record, Shaped, Value};
pub use custom::Custom;
pub use generated::*;
pub use json::Json;
pub use object::{Key, Kind, KindInfo, Object, Resource};
pub use placed::PlacedSpec;
pub use quantity::Quantity;
