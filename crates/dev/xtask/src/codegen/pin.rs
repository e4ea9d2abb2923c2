//! The pinned input of the generator: the part of Kubernetes' OpenAPI document that it reads.

use std::collections::BTreeSet;
use std::path::{Path, PathBuf};

use anyhow::{Context, Result};
use serde_json::{Value, json};
use sha2::{Digest as _, Sha256};

use super::{Definitions, roots, target};
use crate::{kubernetes, process};

/// Returns the path of the pinned document.
pub fn path() -> PathBuf {
    process::root().join("crates/dev/xtask/openapi/swagger.json")
}

/// Replaces the pinned document with an extract of `upstream`, which must be that of the simulated
/// release. Kubernetes' own file doesn't say which release it's from.
pub fn replace(upstream: &Path) -> Result<()> {
    let bytes =
        std::fs::read(upstream).with_context(|| format!("reading {}", upstream.display()))?;
    Ok(std::fs::write(path(), extract(&bytes)?)?)
}

/// Returns the text of the extract, with a line per field, so that a diff lists the new fields.
pub(super) fn extract(upstream: &[u8]) -> Result<String> {
    let document: Value = serde_json::from_slice(upstream)?;
    let definitions = document["definitions"].as_object().context("no definitions")?;
    let info = json!({
        "license": {"name": "Apache-2.0"},
        "title": "An extract of Kubernetes' api/openapi-spec/swagger.json, by The Kubernetes Authors",
        "version": kubernetes::FULL,
        "x-original-sha256": base::bytes::hex(&Sha256::digest(upstream)),
    });

    let mut entries = Vec::new();
    for name in reachable(definitions, roots(definitions)?) {
        entries.push(format!("\"{name}\": {}", definition_text(&definitions[&name])));
    }
    Ok(format!("{{\n\"info\": {info:#},\n\"definitions\": {{\n{}\n}}\n}}\n", entries.join(",\n")))
}

/// Returns these definitions and all that they refer to.
pub(super) fn reachable(definitions: &Definitions, mut pending: Vec<String>) -> BTreeSet<String> {
    let mut names = BTreeSet::new();
    while let Some(name) = pending.pop() {
        let properties = definitions[&name]["properties"].as_object();
        if names.insert(name) {
            pending.extend(properties.into_iter().flatten().filter_map(|(_, it)| target(it)));
        }
    }
    names
}

fn definition_text(definition: &Value) -> String {
    let mut members = Vec::new();
    for (key, value) in definition.as_object().into_iter().flatten() {
        match key.as_str() {
            "description" => {}
            "properties" => members.push(format!("  \"{key}\": {}", properties_text(value))),
            _ => members.push(format!("  \"{key}\": {value}")),
        }
    }
    format!("{{\n{}\n}}", members.join(",\n"))
}

fn properties_text(properties: &Value) -> String {
    let mut lines = Vec::new();
    for (name, property) in properties.as_object().into_iter().flatten() {
        let mut property = property.as_object().cloned().unwrap_or_default();
        property.remove("description");
        lines.push(format!("    \"{name}\": {}", Value::Object(property)));
    }
    format!("{{\n{}\n  }}", lines.join(",\n"))
}
