//! The editor's language service: diagnostics, completions and differences from the live cluster.
//! For the Manifest pane, it lists live objects as manifests, and finds the fields that connect them.
//!
//! It uses the API schemas and validation directly instead of sending requests, so typing neither
//! changes the run nor waits for it. Errors that need a request, such as an exceeded quota or a
//! name conflict, appear on apply.

mod authored;
mod check;
mod clean;
mod compare;
mod completion;
mod fields;
mod lines;
mod listing;
mod pairs;
mod paths;
mod scene_parts;
mod structure;
mod support;
mod syntax;
mod templates;

pub use authored::Authored;
pub use check::{problems, scenario_problems};
pub use clean::clean;
pub use compare::{immutable_field, immutable_field as immutable_pod_field, live_differences};
pub use completion::complete;
pub use lines::{Line, excerpt, fields_of_file};
pub use listing::{Listing, ListingSource, MASK, is_masked, masked_yaml};
pub use pairs::{Pair, is_from_template, link_copies, pairs};
pub use scene_parts::insert_part;
pub use structure::{Level, levels};
pub use support::assumed_fields;
pub use syntax::syntax_problems;
pub use templates::templates;

/// Maximum number of diagnostics per file.
const DIAGNOSTICS_MAX: usize = 100;

i18n::catalog!("../../..", "editor");
