//! Compiles the page and the worker to wasm, generates their JavaScript bindings, and optimizes them.

use std::io::{BufRead, BufReader};
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};
use std::sync::mpsc::{self, Receiver, Sender};

use anyhow::{Context, Result, ensure};

use super::{Files, Mode, join, split};
use crate::compiler::{self, Incremental};
use crate::native::{self, WASM_SPLIT};
use crate::{process, tools};

/// `--low-memory-unused` is safe because the stack ends at address 0 and would trap first. Functions
/// with one caller aren't inlined, because small functions compress and split better.
const WASM_OPT_FLAGS: &[&str] = &[
    "-Oz",
    "--enable-bulk-memory",
    "--enable-reference-types",
    "--enable-sign-ext",
    "--enable-mutable-globals",
    "--enable-nontrapping-float-to-int",
    "--enable-multivalue",
    "--low-memory-unused",
    "--one-caller-inline-max-function-size=0",
    "--reorder-functions",
];

/// Every build selects the same packages, so that their dependencies get the same features each time.
const SELECTION_ARGS: [&str; 5] = [
    "--package=web",
    "--package=worker",
    "--package=selftest",
    "--package=headless",
    "--features=worker/external-assets",
];

/// Returns `NAME.js` and `NAME_bg.wasm` for `web` and `worker`. A release has compressed modules
/// (`.bin`) and `worker.json` instead of the latter. `prebuilt` is a directory in which Trunk
/// has already put the files for `web`.
pub fn build(mode: Mode, prebuilt: Option<&Path>) -> Result<Files> {
    let mut names = if prebuilt.is_some() { vec!["worker"] } else { vec!["web", "worker"] };
    // The renderer of stills is needed later, and can use a core that the last crate leaves idle.
    if mode != Mode::Quick {
        names.push("stills");
    }

    let mut files = std::thread::scope(|scope| {
        let scripts = scope.spawn(run_node_steps);
        let files = compile(mode, &names);
        join(scripts).and(files)
    })?;
    files.retain(|name, _| !name.starts_with("stills"));
    if let Some(dir) = prebuilt {
        files.extend(read_bindings(dir, "web")?);
    }

    if mode == Mode::Release {
        let (compiled, _) = output_dirs(mode);
        shrink(&mut files, &compiled, &split::Splitter::new(&native::binary(WASM_SPLIT)))?;
    }
    Ok(files)
}

/// Does the part of the build that can run during the compilation.
fn run_node_steps() -> Result<()> {
    // Both results are cached for the steps that follow.
    tools::node_packages()?;
    super::nodejs::files()?;

    // On a fresh clone, the script's parser exists only after those packages are installed.
    process::run(process::command("node").args(["web/tools/check-yaml.js", "content"]))
}

/// Returns whether the page has been built in this mode before.
pub fn has_compiled(mode: Mode) -> bool {
    let (_, bound) = output_dirs(mode);
    bound.exists()
}

/// Returns the files of a binary for Node.js: `NAME.js`, `NAME_bg.wasm` and the data files in `data/`.
/// It is linked from the same libraries as the worker.
pub fn for_node(mode: Mode, name: &str) -> Result<Files> {
    tools::for_page()?;
    let mut files = compile(mode, &[name])?;

    files.insert("data/startup.txt".to_owned(), super::startup_data()?.into_bytes());
    for (name, text) in super::late_data(&super::nodejs::files()?) {
        files.insert(format!("data/{name}"), text.into());
    }
    Ok(files)
}

/// Writes the result of [`for_node`] as a package that scripts can import, and returns its folder.
pub fn node_package(mode: Mode, name: &str) -> Result<PathBuf> {
    let mut files = for_node(mode, name)?;
    files.insert("package.json".to_owned(), br#"{"type": "module"}"#.to_vec());

    let dir = process::target_dir().join("node").join(name);
    super::write_dir(&files, &dir)?;
    Ok(dir)
}

/// Compiles the named binaries, and returns them with their JavaScript bindings.
fn compile(mode: Mode, names: &[&str]) -> Result<Files> {
    let mut cargo = cargo_for_wasm(mode);
    cargo.args(SELECTION_ARGS);
    cargo.args(names.iter().map(|name| format!("--bin={name}")));

    // The last crate leaves a core idle, so the binaries before it are bound in the meantime.
    let (_, bound) = output_dirs(mode);
    let (sender, receiver) = mpsc::channel();
    std::thread::scope(|scope| {
        let binding = scope.spawn(|| bind_each(receiver, &bound));
        run_reporting_binaries(cargo, sender).and(join(binding))
    })?;

    let mut files = Files::new();
    for name in names {
        files.extend(read_bindings(&bound, name)?);
    }
    Ok(files)
}

/// Runs `cargo build`, and sends the path of each binary as soon as it's up to date.
fn run_reporting_binaries(mut cargo: Command, binaries: Sender<PathBuf>) -> Result<()> {
    cargo.arg("--message-format=json-render-diagnostics").stdout(Stdio::piped());
    let mut child = cargo.spawn().context("starting cargo")?;

    for line in BufReader::new(child.stdout.take().context("cargo has no output")?).lines() {
        let message: serde_json::Value = serde_json::from_str(&line?).unwrap_or_default();
        if let Some(path) = message["executable"].as_str() {
            // If the receiver has failed, it reports its own error.
            let _ = binaries.send(path.into());
        }
    }

    ensure!(child.wait()?.success(), "compiling to WebAssembly failed");
    Ok(())
}

/// Builds `wasm-split`, and binds the binaries as they arrive. Cargo locks each profile separately, so
/// this can run during the build for wasm.
fn bind_each(binaries: Receiver<PathBuf>, bound: &Path) -> Result<()> {
    native::wasm_split()?;

    std::thread::scope(|scope| {
        let threads: Vec<_> =
            binaries.iter().map(|wasm| scope.spawn(move || bind(&wasm, bound))).collect();
        threads.into_iter().try_for_each(join)
    })
}

/// Writes a binary's JavaScript bindings to `bound`, unless they are up to date.
fn bind(wasm: &Path, bound: &Path) -> Result<()> {
    let stamp_file = bound.join(wasm.file_name().unwrap_or_default()).with_extension("stamp");

    // When the settings change back, Cargo restores an older binary, so "newer" isn't enough.
    let stamp = format!("{:?}", wasm.metadata()?.modified()?);
    if std::fs::read_to_string(&stamp_file).is_ok_and(|stored| stored == stamp) {
        return Ok(());
    }

    // Huge pages spare the tool most of its page faults. Only the GNU C Library reads this.
    let mut tool = process::command(&native::binary(WASM_SPLIT));
    tool.env("GLIBC_TUNABLES", "glibc.malloc.hugetlb=1");
    process::run(tool.arg("bindgen").arg(bound).arg(wasm))?;
    Ok(std::fs::write(stamp_file, stamp)?)
}

fn read_bindings(dir: &Path, name: &str) -> Result<Files> {
    let mut files = Files::new();
    for file in [format!("{name}.js"), format!("{name}_bg.wasm")] {
        let content = std::fs::read(dir.join(&file)).with_context(|| format!("reading {file}"))?;
        files.insert(file, content);
    }
    Ok(files)
}

fn cargo_for_wasm(mode: Mode) -> Command {
    let mut cargo = match mode {
        Mode::Quick => compiler::cargo(Incremental::Always, ["build", "--profile=play"]),
        Mode::Play => compiler::cargo(Incremental::OnRebuild, ["build", "--profile=play"]),
        Mode::Release => process::cargo(["build", "--profile=page"]),
    };
    cargo.args(["--locked", "--target", tools::WASM_TARGET]);
    cargo
}

/// Returns the directories of Cargo's binaries and of their bindings.
pub(super) fn output_dirs(mode: Mode) -> (PathBuf, PathBuf) {
    let profile_dir = match mode {
        Mode::Play | Mode::Quick => "play",
        Mode::Release => "page",
    };
    let dir = |name| process::target_dir().join(name).join(profile_dir);
    (dir(tools::WASM_TARGET), dir("bound"))
}

/// Optimizes, splits and compresses both binaries. `linked` is the directory with the linker's output.
fn shrink(files: &mut Files, linked: &Path, splitter: &split::Splitter) -> Result<()> {
    tools::wasm_opt()?;
    files.insert("web_bg.wasm".to_owned(), splitter.strip(&files["web_bg.wasm"])?);
    let names = ["web_bg.wasm", "worker_bg.wasm"];
    let optimized = std::thread::scope(|scope| {
        let threads = names.map(|name| {
            let wasm = files[name].as_slice();
            scope.spawn(move || cached(name, &[wasm], || optimize(name, wasm)))
        });
        threads.map(join)
    });
    for binary in optimized {
        files.extend(binary?);
    }

    let page = splitter.page(files, &linked.join("web.wasm"))?;
    let worker = splitter.worker(files, &linked.join("worker.wasm"))?;
    files.retain(|name, _| !names.contains(&name.as_str()));
    files.extend(page.into_iter().chain(worker));
    Ok(())
}

/// Returns the cached result of `compute` for `name`, recomputing it if the inputs or this code
/// changed.
pub(super) fn cached(
    name: &str,
    inputs: &[&[u8]],
    compute: impl FnOnce() -> Result<Files>,
) -> Result<Files> {
    let code = include_bytes!("binaries.rs").as_slice();
    let hash = super::content_hash(inputs.iter().copied().chain([code]));
    let dir = process::target_dir().join("optimized").join(name);
    if let Ok(output) = super::read_dir(&dir.join(&hash)) {
        return Ok(output);
    }

    // The entry replaces the earlier one, and gets its name once it's complete.
    let output = compute()?;
    super::write_dir(&Files::new(), &dir)?;
    super::write_dir(&output, &dir.join("partial"))?;
    std::fs::rename(dir.join("partial"), dir.join(hash))?;
    Ok(output)
}

fn optimize(name: &str, wasm: &[u8]) -> Result<Files> {
    println!("optimizing {name}");
    let file = process::target_dir().join(format!("optimized-{name}"));
    std::fs::write(&file, wasm)?;
    process::run(
        process::command("wasm-opt").arg(&file).arg("-o").arg(&file).args(WASM_OPT_FLAGS),
    )?;
    let optimized = std::fs::read(&file)?;
    std::fs::remove_file(&file)?;
    Ok(Files::from([(name.to_owned(), optimized)]))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::workspace;

    /// Trunk selects only `web`. If a dependency got other features, it would compile the page again.
    #[test]
    fn trunk_builds_the_page_with_the_same_features() {
        let features = |selection: &[&str]| {
            let for_wasm = ["--edges=no-dev", "--target", tools::WASM_TARGET];
            workspace::features(&[selection, &for_wasm].concat())
        };

        let different = &features(&["--package=web"]) - &features(&SELECTION_ARGS);
        assert!(different.is_empty(), "ask for the missing features in `web`: {different:#?}");
    }
}
