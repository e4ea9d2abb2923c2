//! Runs esbuild to bundle the editor (`web/editor/` and its npm packages) and the loader's scripts, and to
//! minify scripts and styles.

use std::io::Write as _;
use std::process::{Command, Stdio};

use anyhow::{Context, Result, ensure};

use crate::process;

/// The license for the bundle. All bundled packages have the same author and license.
const LICENCE: &str = "node_modules/@codemirror/state/LICENSE";

/// Returns the editor bundle.
pub fn bundle() -> Result<Vec<u8>> {
    let licence = std::fs::read_to_string(process::root().join(LICENCE))
        .with_context(|| format!("reading {LICENCE}"))?;
    let out = process::target_dir().join("bound/editor.js");
    let mut esbuild = process::command("esbuild");
    esbuild.args([
        "web/editor/editor.js",
        "--bundle",
        "--minify",
        "--format=esm",
        "--target=es2022",
    ]);
    esbuild.args(["--loader:.css=text", "--legal-comments=none", "--log-level=warning"]);
    esbuild
        .arg(format!("--banner:js=/* CodeMirror, its Vim mode and Lezer. {} */", licence.trim()));
    process::run(esbuild.arg(format!("--outfile={}", out.display())))?;
    std::fs::read(&out).with_context(|| format!("reading {}", out.display()))
}

/// Returns a script with the modules that it imports, which saves round trips. The worker's bindings
/// stay a file of their own.
pub fn with_imports(path: &str) -> Result<String> {
    let mut esbuild = process::command("esbuild");
    esbuild.args([path, "--bundle", "--format=esm", "--target=es2022", "--log-level=warning"]);
    let output = esbuild.arg("--external:./worker.js").stderr(Stdio::inherit()).output()?;
    ensure!(output.status.success(), "esbuild failed to bundle {path}");
    Ok(String::from_utf8(output.stdout)?)
}

/// Minifies a script or style sheet. `kind` is `js` or `css`.
pub fn minify(kind: &str, text: Vec<u8>) -> Result<Vec<u8>> {
    let mut esbuild = process::command("esbuild");
    esbuild
        .args(["--minify", "--target=es2022", "--log-level=warning"])
        .arg(format!("--loader={kind}"));
    if kind == "js" {
        esbuild.arg("--format=esm");
    }
    transform(esbuild, &text).with_context(|| format!("minifying a {kind} file"))
}

/// Turns a module without imports into a classic script.
pub fn as_classic_script(module: &str) -> Result<Vec<u8>> {
    let mut esbuild = process::command("esbuild");
    esbuild.args(["--format=iife", "--target=es2022", "--log-level=warning"]);
    esbuild.arg("--define:import.meta.url=document.currentScript.src");
    transform(esbuild, module.as_bytes())
}

/// Passes a text through esbuild.
fn transform(mut esbuild: Command, text: &[u8]) -> Result<Vec<u8>> {
    let mut child = esbuild.stdin(Stdio::piped()).stdout(Stdio::piped()).spawn()?;
    // This can't deadlock, because esbuild reads all its input before it writes.
    child.stdin.take().context("esbuild has no stdin")?.write_all(text)?;
    let output = child.wait_with_output()?;
    ensure!(output.status.success(), "esbuild failed");
    Ok(output.stdout)
}
