//! Compiles the native tests and tools, so that the simulator is optimized only once.
//!
//! Cargo compiles a crate once as a library and again for its unit tests, and a profile can't give
//! the two different settings. Tests spend most of their time in the libraries, so xtask acts as
//! Cargo's `RUSTC_WRAPPER` and turns optimization off for tests and examples.

use std::ffi::{OsStr, OsString};
use std::path::{Path, PathBuf};
use std::process::{Command, ExitCode};

use anyhow::{Context, Result};

use crate::process;

/// Selects the same packages for every command, which gives their dependencies the same features.
/// The page's build compiles `wasm-split` alone, so its tests do too.
pub const WORKSPACE: &[&str] = &["--workspace", "--exclude=wasm-split"];

/// The packages whose tests stay optimized. `cel` tests its stack use, and `raft` runs 10,000 seeds.
const OPTIMIZED_TESTS: &[&str] = &["cel", "raft"];

/// Creates a `cargo` command for a build from scratch. `CARGO_INCREMENTAL=1` makes it incremental.
pub fn cargo<S: AsRef<OsStr>>(args: impl IntoIterator<Item = S>) -> Command {
    let mut cargo = incremental_cargo(args);
    if !std::env::var("CARGO_INCREMENTAL").is_ok_and(|value| value == "1") {
        // Each codegen unit compiles its own copy of every inline function that it calls.
        cargo.env("CARGO_INCREMENTAL", "0").env("CARGO_PROFILE_DEV_CODEGEN_UNITS", "1");
    }
    cargo
}

/// Like [`cargo`], with a slower first build and quicker builds after an edit.
pub fn incremental_cargo<S: AsRef<OsStr>>(args: impl IntoIterator<Item = S>) -> Command {
    let mut cargo = process::cargo(args);

    // Leave the user's own wrapper, such as sccache, in place.
    if std::env::var_os("RUSTC_WRAPPER").is_none()
        && let Some(xtask) = std::env::current_exe().ok().filter(|path| path.is_file())
    {
        cargo.env("RUSTC_WRAPPER", xtask);
    }
    cargo
}

/// Builds targets such as `--bin=orrery` from the libraries that the tests use.
pub fn build(targets: &[&str]) -> Result<()> {
    // Selecting an example turns on the dev-dependencies' features, as the tests do.
    let mut cargo = cargo(["build", "--quiet", "--locked", "--example=cases"]);
    process::run(cargo.args(WORKSPACE).args(targets))
}

/// Returns the path of a binary that [`build`] built.
pub fn binary(name: &str) -> PathBuf {
    process::target_dir().join(format!("debug/{name}{}", std::env::consts::EXE_SUFFIX))
}

/// Returns whether `program`, xtask's first argument, shows that Cargo started it as a wrapper.
pub fn is_compiler(program: &OsStr) -> bool {
    Path::new(program).file_stem().is_some_and(|name| name == "rustc" || name == "clippy-driver")
}

/// Runs the compiler for Cargo, and returns its exit code.
pub fn wrap_compiler(compiler: &OsStr, args: &[OsString]) -> Result<ExitCode> {
    let mut command = Command::new(compiler);
    command.args(args);

    let package = std::env::var("CARGO_PKG_NAME").unwrap_or_default();
    if is_test_or_example(args) && !OPTIMIZED_TESTS.contains(&package.as_str()) {
        // The last level on the command line applies.
        command.arg("-Copt-level=0");
    }

    let status = command.status().with_context(|| format!("starting {}", compiler.display()))?;
    let code = status.code().with_context(|| format!("the compiler ended with {status}"))?;
    Ok(u8::try_from(code).map_or(ExitCode::FAILURE, ExitCode::from))
}

fn is_test_or_example(args: &[OsString]) -> bool {
    let out_dir = args.iter().skip_while(|arg| *arg != "--out-dir").nth(1);
    args.iter().any(|arg| arg == "--test")
        || out_dir.is_some_and(|dir| Path::new(dir).ends_with("examples"))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn check(line: &str, expected: bool) {
        let args: Vec<OsString> = line.split(' ').map(OsString::from).collect();
        assert_eq!(is_test_or_example(&args), expected, "{line}");
    }

    #[test]
    fn only_tests_and_examples_lose_their_optimization() {
        check("src/lib.rs --test --out-dir target/debug/deps", true);
        check("examples/stills.rs --crate-type bin --out-dir target/debug/examples", true);
        check("src/lib.rs --crate-type lib --out-dir examples/orrery/target/debug/deps", false);
        check("-vV", false);
    }
}
