//! Runs subprocesses in the repository root, with the pinned tools first on PATH.

use std::ffi::{OsStr, OsString};
use std::io::{BufRead, BufReader, Read, Write};
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};

use anyhow::{Context, Result, bail};

/// Returns the repository root.
pub fn root() -> PathBuf {
    let manifest_dir = std::env::var_os("CARGO_MANIFEST_DIR")
        .map_or_else(|| PathBuf::from(env!("CARGO_MANIFEST_DIR")), PathBuf::from);
    manifest_dir.ancestors().nth(3).map_or_else(|| PathBuf::from("."), Path::to_path_buf)
}

/// Returns Cargo's target directory.
pub fn target_dir() -> PathBuf {
    root().join(std::env::var_os("CARGO_TARGET_DIR").unwrap_or_else(|| "target".into()))
}

/// Returns the directory where missing pinned tools are installed.
pub fn tools_dir() -> PathBuf {
    root().join("target/tools")
}

/// Creates a command that runs in the repository root. Its PATH starts with the tools installed in
/// `target/` and the npm packages, because distributions ship a `wasm-opt` that is too old.
pub fn command(program: &(impl AsRef<OsStr> + ?Sized)) -> Command {
    let mut command = Command::new(program);
    command.current_dir(root()).env("PATH", search_path());
    command
}

/// Creates a `cargo` command with the given arguments.
pub fn cargo<S: AsRef<OsStr>>(args: impl IntoIterator<Item = S>) -> Command {
    let mut command = command("cargo");
    command.args(args);

    // Lets the compiler's allocator, jemalloc, use huge pages, which saves most of its page faults.
    let has_huge_pages = Path::new("/sys/kernel/mm/transparent_hugepage").exists();
    if has_huge_pages && std::env::var_os("MALLOC_CONF").is_none() {
        command.env("MALLOC_CONF", "thp:always,metadata_thp:always");
    }
    command
}

/// Runs a command with inherited output, and fails if it exits unsuccessfully.
pub fn run(command: &mut Command) -> Result<()> {
    let status = command.status().with_context(|| format!("starting {}", words(command)))?;
    if !status.success() {
        bail!("`{}` failed: {status}", words(command));
    }
    Ok(())
}

/// Runs a command and returns its stdout. Its stderr is inherited.
pub fn output(command: &mut Command) -> Result<String> {
    let output = command
        .stderr(Stdio::inherit())
        .output()
        .with_context(|| format!("starting {}", words(command)))?;
    if !output.status.success() {
        bail!("`{}` failed: {}", words(command), output.status);
    }
    Ok(String::from_utf8_lossy(&output.stdout).into_owned())
}

/// Calls `work` on one thread for each core, up to a limit, with its index and the number of threads.
pub fn in_shards(work: impl Fn(usize, usize) -> Result<()> + Copy + Send) -> Result<()> {
    /// Each shard can start a process that needs hundreds of megabytes.
    const SHARDS_MAX: usize = 8;

    let shards = std::thread::available_parallelism().map_or(1, usize::from).min(SHARDS_MAX);
    std::thread::scope(|scope| {
        let threads = Vec::from_iter((0..shards).map(|at| scope.spawn(move || work(at, shards))));
        threads.into_iter().try_for_each(|thread| thread.join().expect("a shard panicked"))
    })
}

/// Runs a command and streams its output. Returns the lines that match `keep`, and the result.
pub fn run_keeping(command: &mut Command, keep: fn(&str) -> bool) -> (Vec<String>, Result<()>) {
    let mut child = match command.stdout(Stdio::piped()).stderr(Stdio::piped()).spawn() {
        Ok(child) => child,
        Err(error) => {
            return (
                Vec::new(),
                Err(error).with_context(|| format!("starting {}", words(command))),
            );
        }
    };
    let stderr = child.stderr.take();
    let errors = std::thread::spawn(move || {
        stderr.map_or_else(Vec::new, |pipe| copy_keeping(pipe, &mut std::io::stderr(), keep))
    });
    let mut kept = child
        .stdout
        .take()
        .map_or_else(Vec::new, |pipe| copy_keeping(pipe, &mut std::io::stdout(), keep));
    kept.extend(errors.join().unwrap_or_default());
    let outcome = match child.wait() {
        Ok(status) if status.success() => Ok(()),
        Ok(status) => Err(anyhow::anyhow!("`{}` failed: {status}", words(command))),
        Err(error) => Err(error.into()),
    };
    (kept, outcome)
}

fn copy_keeping(pipe: impl Read, to: &mut impl Write, keep: fn(&str) -> bool) -> Vec<String> {
    let mut kept = Vec::new();
    let mut lines = BufReader::new(pipe);
    let mut line = Vec::new();
    while matches!(lines.read_until(b'\n', &mut line), Ok(n) if n > 0) {
        // A closed terminal must not stop the tests; the outcome is in the exit code.
        let _ = to.write_all(&line);
        let text = String::from_utf8_lossy(&line);
        if keep(text.trim_end()) {
            kept.push(text.trim_end().to_owned());
        }
        line.clear();
    }
    kept
}

/// Returns the first of `names` found on PATH, including npm packages and installed tools.
pub fn find(names: &[&str]) -> Option<PathBuf> {
    let path = search_path();
    let candidates = names.iter().flat_map(|name| {
        std::env::split_paths(&path).map(move |dir| dir.join(name)).collect::<Vec<_>>()
    });
    candidates.into_iter().find(|file| file.is_file())
}

/// Returns PATH, with the installed tools and the npm packages first.
pub fn search_path() -> OsString {
    let tool_dirs =
        [tools_dir().join("bin"), tools_dir().join("conda/bin"), root().join("node_modules/.bin")];
    let inherited = std::env::var_os("PATH").unwrap_or_default();
    let all = tool_dirs.into_iter().chain(std::env::split_paths(&inherited));
    std::env::join_paths(all).unwrap_or(inherited)
}

fn words(command: &Command) -> String {
    let program = Path::new(command.get_program());
    let mut text = program.file_name().unwrap_or_default().to_string_lossy().into_owned();
    for arg in command.get_args() {
        text += " ";
        text += &arg.to_string_lossy();
    }
    text
}
