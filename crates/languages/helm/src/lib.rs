//! Loads and renders Helm charts, following Helm 4.2. Nothing here does I/O.
//!
//! [`Chart::load`] reads a chart from its [`Files`], and [`render()`] renders it with [`Values`].
//!
//! Known deviations:
//! - Dependencies are never downloaded, and neither are schemas that `$ref` names by URL.
//! - Errors give the file and line, but no column.
//! - Each module in `functions` lists its own deviations.

pub mod archive;
mod capabilities;
mod chart;
mod coalesce;
mod functions;
mod ignore;
pub mod index;
mod manifests;
mod pattern;
pub mod release;
mod render;
pub mod repository;
mod schema;
pub mod semver;
pub mod stand_in;
#[cfg(test)]
mod tests;
mod values;

use std::fmt;

use base::{BTreeMap, Str, ToolError};

pub use capabilities::{Capabilities, HELM_VERSION};
pub use chart::Chart;
pub use ignore::Ignore;
pub use manifests::{Manifest, split};
pub use render::{Lookup, Options, Rendered, check_release_name, computed_values, crds, render};
pub use values::{SetKind, Values};

/// File contents by relative path, such as `templates/service.yaml`. Binary contents are encoded
/// with [`base::bytes::text`].
pub type Files = BTreeMap<Str, Str>;

/// Why a chart can't be loaded or rendered.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Error {
    /// The complete message, which Helm prints after `Error: `.
    pub message: String,
    /// The file at fault, relative to the chart's folder. Empty if unknown.
    pub file: Str,
    /// The line in that file, starting at 1, or 0 if unknown.
    pub line: u32,
    /// Whether the cause is one of the simulator's limits.
    pub is_gap: bool,
}

impl From<String> for Error {
    fn from(message: String) -> Error {
        ToolError::from(message).into()
    }
}

impl From<ToolError> for Error {
    fn from(error: ToolError) -> Error {
        Error { message: error.message, file: Str::new(), line: 0, is_gap: error.is_gap }
    }
}

impl fmt::Display for Error {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.message)
    }
}

impl std::error::Error for Error {}

/// Returns a string field of a JSON object, or an empty string.
fn text<'a>(object: &'a api::Json, key: &str) -> &'a str {
    object.get(key).and_then(api::Json::as_str).unwrap_or_default()
}

/// Returns the elements of a list field of a JSON object.
fn items<'a>(object: &'a api::Json, key: &str) -> &'a [api::Json] {
    object.get(key).map(api::Json::items).unwrap_or_default()
}
