//! Shared primitives: virtual time, seeded random streams, string interning, ordered maps,
//! copy-on-write values, and text formats that several crates need.

pub mod bytes;
pub mod diff;
pub mod fnv;
pub mod glob;
pub mod go_regex;
pub mod inode;
pub mod intern;
mod list;
pub mod meter;
pub mod ordered;
pub mod path;
pub mod posix_regex;
pub mod rng;
mod sharded;
pub mod shared;
pub mod shell_lines;
pub mod sort;
pub mod span;
pub mod text;
pub mod time;
mod tool_error;
mod uid_map;
pub mod url;
pub mod words;
pub mod xml;

pub use arcstr::{ArcStr as Str, literal as lit};
pub use intern::intern;
pub use list::List;
pub use ordered::{BTreeMap, BTreeSet};
pub use rng::Rng;
pub use rustc_hash::{FxHashMap as HashMap, FxHashSet as HashSet};
pub use sharded::ShardedMap;
pub use shared::Shared;
pub use time::{Duration, Instant};
pub use tool_error::ToolError;
pub use uid_map::UidMap;
pub use url::Url;
