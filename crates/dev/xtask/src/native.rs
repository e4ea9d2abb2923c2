//! Selects the native targets for Cargo, so that all commands share one build of the libraries.
//!
//! Cargo gives a dependency the features that the selected packages ask for. A plain `--package`
//! would change those of `serde`, and so compile everything again.

use std::path::PathBuf;

use anyhow::Result;

use crate::compiler::{self, Incremental};
use crate::process;
use crate::workspace::{Package, Target, TargetKind};

/// The page's build compiles this tool alone, so its tests do too.
pub const WASM_SPLIT: &str = "wasm-split";

/// Selects all other packages.
pub const WORKSPACE: &[&str] = &["--workspace", "--exclude", WASM_SPLIT];

/// Builds targets such as `--bin=orrery` from the libraries that the tests use.
pub fn build(targets: &[&str]) -> Result<()> {
    // Selecting an example turns on the dev-dependencies' features, as the tests do.
    let args = ["build", "--quiet", "--locked", "--example=cases"];
    process::run(compiler::cargo(Incremental::OnRebuild, args).args(WORKSPACE).args(targets))
}

/// Builds [`WASM_SPLIT`], and returns its path.
pub fn wasm_split() -> Result<PathBuf> {
    let args = ["build", "--quiet", "--locked", "--package", WASM_SPLIT];
    process::run(&mut compiler::cargo(Incremental::OnRebuild, args))?;
    Ok(binary(WASM_SPLIT))
}

/// Returns the path of a binary that [`build`] built.
pub fn binary(name: &str) -> PathBuf {
    process::target_dir().join(format!("debug/{name}{}", std::env::consts::EXE_SUFFIX))
}

/// Returns the arguments that select the wanted targets with the features of [`WORKSPACE`], or `None`
/// if no target is wanted.
///
/// They also select every package without a library. Together, those ask for every feature. None of
/// them is compiled, because `--lib` doesn't match them and their targets have unique names.
pub fn select(
    packages: &[Package],
    is_wanted: impl Fn(&Package, &Target) -> bool,
) -> Option<Vec<String>> {
    let mut package_args = Vec::new();
    let mut target_args = Vec::new();

    for package in packages.iter().filter(|package| package.name != WASM_SPLIT) {
        let wanted: Vec<_> =
            package.targets.iter().filter(|target| is_wanted(package, target)).collect();
        if !wanted.is_empty() || !has_library(package) {
            package_args.push(format!("--package={}", package.name));
        }
        target_args.extend(wanted.into_iter().map(target_arg));
    }

    target_args.sort();
    target_args.dedup();
    (!target_args.is_empty()).then(|| [package_args, target_args].concat())
}

fn has_library(package: &Package) -> bool {
    package.targets.iter().any(|target| target.kind == TargetKind::Library)
}

fn target_arg(Target { kind, name }: &Target) -> String {
    match kind {
        TargetKind::Library => "--lib".to_owned(),
        TargetKind::Binary => format!("--bin={name}"),
        TargetKind::Test => format!("--test={name}"),
        TargetKind::Example => format!("--example={name}"),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::workspace::{self, features};

    #[test]
    fn one_package_is_built_with_the_features_of_the_workspace() {
        let packages = workspace::packages().unwrap();
        let args = select(&packages, |package, _| package.name == "compat").unwrap();
        let (package_args, target_args): (Vec<_>, Vec<_>) =
            args.iter().map(String::as_str).partition(|arg| arg.starts_with("--package"));
        assert_eq!(target_args, ["--lib"]);

        let different = &features(&package_args) - &features(WORKSPACE);
        assert!(different.is_empty(), "ask for the missing features in `cases`: {different:#?}");
    }

    #[test]
    fn the_targets_of_packages_without_a_library_have_unique_names() {
        let packages = workspace::packages().unwrap();
        let all: Vec<_> =
            packages.iter().flat_map(|package| &package.targets).map(target_arg).collect();

        for package in packages.iter().filter(|package| !has_library(package)) {
            for arg in package.targets.iter().map(target_arg) {
                assert_eq!(all.iter().filter(|other| **other == arg).count(), 1, "{arg}");
            }
        }
    }
}
