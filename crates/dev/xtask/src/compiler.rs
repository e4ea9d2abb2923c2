//! xtask as Cargo's `RUSTC_WRAPPER`, for settings that a profile can't express. Release builds don't use it.
//!
//! - Cargo compiles a crate once as a library and again for its unit tests. Tests spend most of their
//!   time in the libraries, so the wrapper turns optimization off for tests and examples.
//! - Where a development profile asks for level `z`, it wants the cheapest optimization that makes
//!   the code fast enough. The wrapper runs only the [`ESSENTIAL_PASSES`] there.
//! - Incremental compilation makes a crate's first build slower, and later ones about ten
//!   times as fast. Turning it on in Cargo would compile the whole workspace again, so the wrapper
//!   turns it on for single crates, and all commands share the compiled code.

use std::env;
use std::ffi::{OsStr, OsString};
use std::path::{Path, PathBuf};
use std::process::{Command, ExitCode};

use anyhow::{Context, Result};

use crate::process;

/// The packages whose tests stay optimized. `cel` tests its stack use, and `raft` runs 10,000 seeds.
const OPTIMIZED_TESTS: &[&str] = &["cel", "raft"];

/// The LLVM passes that inline small functions and clean up after that. They compile a crate about a
/// third faster than the whole pipeline.
const ESSENTIAL_PASSES: &str = "cgscc(inline,function(sroa,early-cse,simplifycfg)),globaldce";

/// Passes `1` to the wrapper to compile every workspace crate incrementally, and `0` for none.
const INCREMENTAL: &str = "ORRERY_INCREMENTAL";

/// Passes on the user's own wrapper, such as sccache.
const INNER_WRAPPER: &str = "ORRERY_RUSTC_WRAPPER";

/// Which workspace crates a build compiles incrementally. `CARGO_INCREMENTAL` overrides it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Incremental {
    /// Those that have been compiled before, which keeps the first build of a clone short.
    OnRebuild,
    /// All that it has to compile, because edits will follow.
    Always,
}

/// Creates a `cargo` command that compiles through the wrapper.
pub fn cargo<S: AsRef<OsStr>>(
    incremental: Incremental,
    args: impl IntoIterator<Item = S>,
) -> Command {
    let mut cargo = process::cargo(args);

    // Each codegen unit compiles its own copy of every inline function that it calls.
    cargo.env("CARGO_INCREMENTAL", "0").env("CARGO_PROFILE_DEV_CODEGEN_UNITS", "1");
    if let Some(setting) = env::var_os("CARGO_INCREMENTAL") {
        cargo.env(INCREMENTAL, setting);
    } else if incremental == Incremental::Always {
        cargo.env(INCREMENTAL, "1");
    }

    // On Linux, `current_exe` names a deleted file once Cargo has rebuilt xtask.
    if let Some(xtask) = env::args_os().next().and_then(|path| Path::new(&path).canonicalize().ok())
    {
        cargo.env(INNER_WRAPPER, env::var_os("RUSTC_WRAPPER").unwrap_or_default());
        cargo.env("RUSTC_WRAPPER", xtask);
    }
    cargo
}

/// Returns whether `program`, xtask's first argument, shows that Cargo started it as a wrapper.
pub fn is_compiler(program: &OsStr) -> bool {
    Path::new(program).file_stem().is_some_and(|name| name == "rustc" || name == "clippy-driver")
}

/// Runs the compiler for Cargo, and returns its exit code.
pub fn wrap(compiler: &OsStr, args: &[OsString]) -> Result<ExitCode> {
    let inner_wrapper = env::var_os(INNER_WRAPPER).filter(|wrapper| !wrapper.is_empty());
    let mut command = Command::new(inner_wrapper.as_deref().unwrap_or(compiler));
    if inner_wrapper.is_some() {
        command.arg(compiler);
    }
    command.args(args);

    // If an option is repeated, the last value applies.
    let package = env::var("CARGO_PKG_NAME").unwrap_or_default();
    if is_test_or_example(args) && !OPTIMIZED_TESTS.contains(&package.as_str()) {
        command.arg("-Copt-level=0");
    } else if args.iter().any(|arg| arg == "opt-level=z") {
        command.arg("-Cno-prepopulate-passes").arg(format!("-Cpasses={ESSENTIAL_PASSES}"));
    }
    if let Some(dir) = incremental_dir(args, &env::var(INCREMENTAL).unwrap_or_default()) {
        let mut option = OsString::from("-Cincremental=");
        option.push(dir);
        command.arg(option).arg("-Ccodegen-units=256");
    }

    let status = command.status().with_context(|| format!("starting {}", compiler.display()))?;
    let code = status.code().with_context(|| format!("the compiler ended with {status}"))?;
    Ok(u8::try_from(code).map_or(ExitCode::FAILURE, ExitCode::from))
}

fn is_test_or_example(args: &[OsString]) -> bool {
    // Cargo names only our own source files by relative paths.
    let is_example = |path: &Path| {
        path.is_relative()
            && path.extension().is_some_and(|extension| extension == "rs")
            && path.iter().any(|folder| folder == "examples")
    };
    args.iter().any(|arg| arg == "--test" || is_example(Path::new(arg)))
}

/// Returns the directory of the incremental cache, if this compilation should use it. `setting` is
/// the value of [`INCREMENTAL`].
fn incremental_dir(args: &[OsString], setting: &str) -> Option<PathBuf> {
    let out_dir = Path::new(value_of("--out-dir", args)?);
    let name = value_of("--crate-name", args)?.display();
    let suffix = args.iter().find_map(|arg| arg.to_str()?.strip_prefix("extra-filename="));

    // Cargo caps the lints of every crate that isn't ours.
    let is_third_party = value_of("--cap-lints", args).is_some();
    let is_wanted = match setting {
        "0" => false,
        "1" => true,
        _ => out_dir.join(format!("{name}{}.d", suffix.unwrap_or_default())).exists(),
    };
    (is_wanted && !is_third_party).then(|| out_dir.with_file_name("incremental"))
}

fn value_of<'a>(option: &str, args: &'a [OsString]) -> Option<&'a OsString> {
    args.iter().skip_while(|arg| *arg != option).nth(1)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn split(line: &str) -> Vec<OsString> {
        line.split(' ').map(OsString::from).collect()
    }

    #[test]
    fn only_tests_and_examples_lose_their_optimization() {
        let check =
            |line, expected| assert_eq!(is_test_or_example(&split(line)), expected, "{line}");

        check("web/src/main.rs --test", true);
        check("crates/page/session/examples/scene.rs --crate-type bin", true);
        check("/examples/.cargo/serde/src/lib.rs --crate-type lib", false);
        check("-vV", false);
    }

    #[test]
    fn our_crates_compile_incrementally_on_request_or_from_their_second_build() {
        let out_dir = env::temp_dir().join(format!("orrery-compiler-{}", std::process::id()));
        std::fs::create_dir_all(&out_dir).unwrap();
        std::fs::write(out_dir.join("api-1.d"), "").unwrap();

        let is_incremental = |options: &str, setting| {
            let mut args = split(&format!("--crate-name api -C {options} --out-dir"));
            args.push(out_dir.clone().into());
            incremental_dir(&args, setting).is_some()
        };

        assert!(is_incremental("extra-filename=-1", ""));
        assert!(!is_incremental("extra-filename=-1", "0"));
        assert!(!is_incremental("extra-filename=-2", ""));
        assert!(is_incremental("extra-filename=-2", "1"));
        assert!(!is_incremental("extra-filename=-1 --cap-lints allow", "1"));
        std::fs::remove_dir_all(out_dir).unwrap();
    }
}
