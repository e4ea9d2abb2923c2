//! Finds the crates that a binary links, and their license texts.

use std::collections::BTreeSet;
use std::path::PathBuf;

use anyhow::{Context, Result, bail};

use super::{Component, Toolchain, license_files};
use crate::process;

/// The copyright holders of the MIT-licensed crates that are published without a license file, as
/// their sources or manifests name them.
const MIT_HOLDERS: [(&str, &str); 4] = [
    ("jaq-core", "Michael Färber"),
    ("jaq-std", "Michael Färber"),
    ("mimalloc", "Microsoft Research, Daan Leijen"),
    ("qrcodegen", "Project Nayuki"),
];

/// A crate from the registry.
#[derive(Debug, PartialEq, Eq, PartialOrd, Ord)]
struct Crate<'a> {
    name: &'a str,
    version: &'a str,
    license: &'a str,
}

/// Returns the third-party crates that `packages` link on `target`. Procedural macros and the
/// dependencies of build scripts and tests aren't linked.
pub fn linked(packages: &[&str], target: &str, toolchain: &Toolchain) -> Result<Vec<Component>> {
    let mut cargo = process::cargo(["tree", "--locked", "--color=never", "--target", target]);
    cargo.args(["--edges=normal,no-proc-macro", "--prefix=none", "--format={p}|{l}|"]);
    cargo.args(packages.iter().map(|name| format!("--package={name}")));
    let tree = process::output(&mut cargo)?;

    let mut components = Vec::new();
    for dependency in parse_tree(&tree) {
        let mut texts = license_files(&source_dir(&dependency)?)?;
        if texts.is_empty() {
            texts.push(standard_text(&dependency, toolchain)?);
        }

        let Crate { name, version, license } = dependency;
        let name = format!("{name} {version}");
        components.push(Component { name, license: license.into(), texts });
    }
    Ok(components)
}

/// Reads lines of the form `NAME vVERSION|LICENSE|`. Workspace members also have their path, and
/// are left out.
fn parse_tree<'a>(tree: &'a str) -> BTreeSet<Crate<'a>> {
    let parse_line = |line: &'a str| {
        let mut fields = line.split('|');
        let (name, version) = fields.next()?.split_once(" v")?;
        let license = fields.next()?;
        (!version.contains(' ')).then_some(Crate { name, version, license })
    };
    tree.lines().filter_map(parse_line).collect()
}

/// Returns where Cargo has unpacked a crate. `cargo metadata` would say so too, but it downloads
/// the dependencies of every test.
fn source_dir(Crate { name, version, .. }: &Crate<'_>) -> Result<PathBuf> {
    let cargo_home = std::env::var_os("CARGO_HOME").map(PathBuf::from);
    let cargo_home = cargo_home.or_else(|| Some(std::env::home_dir()?.join(".cargo")));
    let sources = cargo_home.context("CARGO_HOME isn't set")?.join("registry/src");

    let registries = std::fs::read_dir(&sources).into_iter().flatten().flatten();
    let mut dirs = registries.map(|registry| registry.path().join(format!("{name}-{version}")));
    dirs.find(|dir| dir.is_dir())
        .with_context(|| format!("the source of {name} {version} isn't in {}", sources.display()))
}

/// Returns the text for a crate that has no license file.
fn standard_text(dependency: &Crate<'_>, toolchain: &Toolchain) -> Result<String> {
    let Crate { name, version, license } = *dependency;
    let offers = |id| {
        let mut choices = license.split('/').flat_map(|part| part.split(" OR "));
        !license.contains(" AND ") && choices.any(|choice| choice.trim() == id)
    };

    // Unlike the MIT License, this one is complete without the name of a copyright holder.
    if offers("Apache-2.0") {
        return toolchain.license_text("Apache-2.0", "");
    }
    match MIT_HOLDERS.iter().find(|(known, _)| *known == name) {
        Some((_, holders)) if offers("MIT") => toolchain.license_text("MIT", holders),
        _ => bail!(
            "{name} {version} ({license}) has no license file. If it's under the MIT License, add \
             its copyright holder to MIT_HOLDERS in {}",
            file!()
        ),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Checks that the text or the error for a crate without a license file contains `expected`.
    fn check(name: &str, license: &str, expected: Result<&str, &str>) {
        let dependency = Crate { name, version: "1.0.0", license };
        match (standard_text(&dependency, &Toolchain::find().unwrap()), expected) {
            (Ok(text), Ok(part)) => assert!(text.contains(part), "{text}"),
            (Err(error), Err(part)) => assert!(error.to_string().contains(part), "{error}"),
            (result, _) => panic!("{name}: {result:?}"),
        }
    }

    #[test]
    fn a_crate_without_a_file_gets_a_standard_text_or_an_error() {
        check("yew", "MIT OR Apache-2.0", Ok("Version 2.0, January 2004"));
        check("wasmi", "MIT/Apache-2.0", Ok("Version 2.0, January 2004"));
        check("qrcodegen", "MIT", Ok("Copyright (c) Project Nayuki\n"));
        check("qrcodegen", "ISC", Err("qrcodegen 1.0.0 (ISC) has no license file"));
        check("other", "MIT", Err("other 1.0.0 (MIT) has no license file"));
        check("other", "Zlib AND (MIT OR Apache-2.0 OR ISC)", Err("has no license file"));
    }

    #[test]
    fn the_tree_lists_each_registry_crate_once() {
        let tree = "web v0.1.0 (/src/web)|Apache-2.0|\nyew v0.23.0|MIT|\n\nyew v0.23.0|MIT| (*)\n";
        let yew = Crate { name: "yew", version: "0.23.0", license: "MIT" };
        assert_eq!(parse_tree(tree), BTreeSet::from([yew]));
    }
}
