//! The packages of the workspace, as `cargo metadata` reports them, and their Rust files.

use std::path::Path;

use anyhow::Result;
use serde_json::Value;

use crate::{process, tidy};

/// A member of the workspace.
pub struct Package {
    pub name: String,
    /// The folder of its manifest, relative to the repository root.
    pub folder: String,
    /// Its direct dependencies, including third-party crates.
    pub dependencies: Vec<Dependency>,
    /// Its targets, except the build script.
    pub targets: Vec<Target>,
}

/// A crate of a package.
pub struct Target {
    pub kind: TargetKind,
    pub name: String,
}

#[derive(Clone, Copy, PartialEq)]
pub enum TargetKind {
    Library,
    Binary,
    /// An integration test.
    Test,
    Example,
}

/// An entry in one of a manifest's dependency tables.
pub struct Dependency {
    pub name: String,
    /// Whether only the package's tests and examples use it.
    pub is_dev: bool,
}

/// A Rust file.
pub struct Source {
    /// The path, relative to the repository root.
    pub path: String,
    pub text: String,
}

impl Package {
    /// Returns whether `path`, relative to the repository root, is in the package's folder.
    pub fn contains(&self, path: &str) -> bool {
        Path::new(path).starts_with(&self.folder)
    }
}

/// Lists the members of the workspace.
pub fn packages() -> Result<Vec<Package>> {
    let mut cargo = process::cargo(["metadata", "--format-version=1", "--no-deps", "--offline"]);
    let metadata: Value = serde_json::from_str(&process::output(&mut cargo)?)?;
    let root = text(&metadata, "workspace_root");

    let mut packages = Vec::new();
    for package in items(&metadata, "packages") {
        let manifest = Path::new(text(package, "manifest_path")).strip_prefix(root)?;
        let dependencies = items(package, "dependencies").map(|dependency| Dependency {
            name: text(dependency, "name").to_owned(),
            is_dev: text(dependency, "kind") == "dev",
        });

        packages.push(Package {
            name: text(package, "name").to_owned(),
            folder: manifest.parent().unwrap_or(manifest).to_string_lossy().into_owned(),
            dependencies: dependencies.collect(),
            targets: items(package, "targets").filter_map(target).collect(),
        });
    }
    Ok(packages)
}

fn target(metadata: &Value) -> Option<Target> {
    let kind = match metadata["kind"][0].as_str()? {
        "lib" => TargetKind::Library,
        "bin" => TargetKind::Binary,
        "test" => TargetKind::Test,
        "example" => TargetKind::Example,
        _ => return None,
    };
    Some(Target { kind, name: text(metadata, "name").to_owned() })
}

/// Reads every Rust file of the repository.
pub fn sources() -> Result<Vec<Source>> {
    let paths = tidy::tracked_files()?.into_iter().filter(|path| path.ends_with(".rs"));
    let sources = paths.map(|path| {
        // A file that was deleted is listed until the deletion is committed.
        let text = std::fs::read_to_string(process::root().join(&path)).unwrap_or_default();
        Source { path, text }
    });
    Ok(sources.collect())
}

/// Lists each crate that the selected packages use, with its features.
#[cfg(test)]
pub fn features(selection: &[&str]) -> std::collections::BTreeSet<String> {
    let mut cargo =
        process::cargo(["tree", "--locked", "--color=never", "--prefix=none", "--format={p} {f}"]);
    let tree = process::output(cargo.args(selection)).unwrap();
    tree.lines().map(|line| line.trim_end_matches(" (*)").to_owned()).collect()
}

fn text<'a>(object: &'a Value, key: &str) -> &'a str {
    object[key].as_str().unwrap_or_default()
}

fn items<'a>(object: &'a Value, key: &str) -> impl Iterator<Item = &'a Value> {
    object[key].as_array().into_iter().flatten()
}
