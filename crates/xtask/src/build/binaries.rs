//! The two wasm binaries and the scripts around them: compiled by cargo, bound by the crate `bind`.

use std::path::{Path, PathBuf};
use std::process::Command;

use anyhow::{Context, Result};

use super::halves::{self, Whole};
use super::{Files, order};
use crate::{process, tools};

/// How a quick build differs from a debug build, which it shares its macros and build scripts with. Not optimised
/// at all, the code would be so large that it takes longer to bind and to load than it saves.
const QUICK_FLAGS: &str = "-Copt-level=1 -Clto=off -Cdebuginfo=0 -Cdebug-assertions=off";
/// In a published build a function that needs much of the stack stays one, even if it has a single caller: most are not
/// needed at once, and would else be a part of one that is.
const PUBLISHED_FLAGS: &str = "-Cllvm-args=-inline-max-stacksize=128";
const FLAGS: &str = "CARGO_TARGET_WASM32_UNKNOWN_UNKNOWN_RUSTFLAGS";

/// A binary that the page loads.
pub struct Binary<'a> {
    /// What cargo calls it.
    pub name: &'a str,
    /// The profile of the published build.
    pub profile: &'a str,
    /// What wasm-opt is told, for the published build.
    pub wasm_opt: Vec<String>,
}

/// `NAME.js` and `NAME_bg.wasm` for each, `NAME_rest.wasm` where that holds only a half, and the `snippets/` that they import.
pub fn build(binaries: &[Binary], quick: bool) -> Result<Files> {
    let profile = if quick { "dev" } else { binaries[0].profile };
    let mut cargo = process::cargo(["build", "--locked", "--target", tools::WASM_TARGET]);
    cargo.args(["--profile", profile, "--features", "worker/external-assets"]);
    cargo.env(FLAGS, if quick { QUICK_FLAGS } else { PUBLISHED_FLAGS });
    for binary in binaries {
        cargo.args(["--package", binary.name]);
    }
    println!("compiling the page and the cluster for the browser");
    let bind = compile(&mut cargo)?;

    let folder = if quick { "debug" } else { profile };
    let compiled = process::target_dir().join(tools::WASM_TARGET).join(folder);
    let bound = process::target_dir().join("bound").join(folder);
    let file = |binary: &Binary| compiled.join(binary.name).with_extension("wasm");
    let script = |binary: &Binary| bound.join(binary.name).with_extension("js");
    let changed: Vec<_> =
        binaries.iter().filter(|one| !process::is_newer(&script(one), &file(one))).collect();
    if !changed.is_empty() {
        let mut scripts = process::command(&bind);
        process::run(scripts.arg("scripts").arg(&bound).args(changed.into_iter().map(file)))?;
    }
    let mut files = Files::new();
    super::read_into(&mut files, &bound, "")?;
    if quick {
        return Ok(files);
    }
    let whole = at_once(binaries, |binary| {
        let wasm = optimize(&bound.join(format!("{}_bg.wasm", binary.name)), &binary.wasm_opt)?;
        Ok(Whole { name: binary.name, script: script(binary), wasm })
    })?;
    let halves =
        binaries.iter().zip(halves::split(&whole, &bind)?).flat_map(|(binary, [first, rest])| {
            [
                (format!("{}_bg.wasm", binary.name), first),
                (format!("{}_rest.wasm", binary.name), rest),
            ]
        });
    let halves: Vec<_> = halves.collect();
    files
        .extend(at_once(&halves, |(name, half)| Ok((name.clone(), order::for_gzip(name, half)?)))?);
    Ok(files)
}

/// Compiles, and gets the tools for what comes behind that meanwhile; returns the one that binds.
fn compile(cargo: &mut Command) -> Result<PathBuf> {
    std::thread::scope(|scope| {
        let (bind, packages) = (scope.spawn(tools::bind), scope.spawn(tools::node_packages));
        process::run(cargo)?;
        packages.join().expect("installing packages panicked")?;
        bind.join().expect("building a tool panicked")
    })
}

/// Does the same with each, with all at the same time.
fn at_once<T: Sync, R: Send>(all: &[T], does: impl Fn(&T) -> Result<R> + Sync) -> Result<Vec<R>> {
    std::thread::scope(|scope| {
        let started: Vec<_> = all.iter().map(|one| scope.spawn(|| does(one))).collect();
        let done = started.into_iter().map(|one| one.join().expect("a step of the build panicked"));
        done.collect()
    })
}

fn optimize(file: &Path, options: &[String]) -> Result<Vec<u8>> {
    println!("optimizing {}", file.display());
    let out = file.with_extension("optimized");
    process::run(process::command("wasm-opt").arg(file).arg("-o").arg(&out).args(options))?;
    let optimized = std::fs::read(&out).with_context(|| format!("reading {}", out.display()))?;
    std::fs::remove_file(&out)?;
    Ok(optimized)
}
