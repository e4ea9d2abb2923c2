//! The integration tests of the description format.

mod catalog;
mod mistakes;
mod schema;

use images::{Error, ScenarioImage};

/// Parses one description, and returns its error as a sentence.
fn parse(yaml: &str) -> Result<ScenarioImage, String> {
    let json = manifest::parse(yaml).expect("valid YAML").remove(0).value;
    ScenarioImage::parse(&json, "").map_err(|Error { path, message }| format!("{path} {message}"))
}
