//! Installs the pinned tools on a machine that has only rustup, a C compiler, git and Node.js.

use std::path::{Path, PathBuf};
use std::process::Command;

use anyhow::{Context, Result, ensure};

use crate::{native, process};

/// A command-line tool from crates.io. Its build on conda-forge saves minutes of compiling.
struct Tool {
    package: &'static str,
    version: &'static str,
}

const CARGO_DENY: Tool = Tool { package: "cargo-deny", version: "0.19.0" };

const TRUNK: Tool = Tool { package: "trunk", version: "0.22.1" };

/// The major version that `engines` in `package.json` asks for.
const NODE_MIN: u32 = 26;
const NPM_LOCK: &str = "package-lock.json";
/// A copy of the lock file that the installed packages came from.
const INSTALLED_NPM_LOCK: &str = "node_modules/.installed-lock.json";
/// The compilation target of the page and the worker.
pub const WASM_TARGET: &str = "wasm32-unknown-unknown";

/// Checks the prerequisites for building the page. [`node_packages`] runs later, in parallel with
/// the compilation.
pub fn for_page() -> Result<()> {
    wasm_target()?;
    node()
}

/// Installs cargo-deny, which checks licenses, bans and sources.
pub fn cargo_deny() -> Result<()> {
    install(&CARGO_DENY)
}

/// Installs Trunk, and `wasm-split` as the wasm-bindgen CLI that Trunk calls. That CLI's own lock file
/// names a yanked crate, whereas ours pins the library that does its work.
pub fn for_trunk() -> Result<()> {
    for_page()?;
    let folder = process::tools_dir().join("bin");
    std::fs::create_dir_all(&folder)?;
    std::fs::copy(native::wasm_split()?, folder.join("wasm-bindgen"))?;
    install(&TRUNK)
}

/// Installs a native `wasm-opt` if micromamba is available. Otherwise the build uses the JavaScript
/// port from npm, which is several times slower.
pub fn wasm_opt() -> Result<()> {
    if !process::tools_dir().join("conda/bin/wasm-opt").is_file() {
        install_from_conda_forge("binaryen=121");
    }
    node_packages()
}

/// Returns whether actionlint is available, installing it from conda-forge if possible.
pub fn actionlint() -> bool {
    process::find(&["actionlint"]).is_some() || install_from_conda_forge("actionlint=1.7.12")
}

/// Tries to install a package from conda-forge, and returns whether it succeeded.
fn install_from_conda_forge(package: &str) -> bool {
    let Some(micromamba) = process::find(&["micromamba"]) else { return false };
    let prefix = process::tools_dir().join("conda");
    let verb = if prefix.join("conda-meta").is_dir() { "install" } else { "create" };
    let mut install = process::command(&micromamba);
    install.args([verb, "--yes", "--quiet", "--channel=conda-forge", package, "--prefix"]);
    process::run(install.arg(prefix)).is_ok()
}

/// Installs a tool in `target/` unless this exact version is on PATH, leaving other installed
/// versions alone. Uses light optimization, because the tools run for seconds but take minutes to
/// compile.
fn install(tool: &Tool) -> Result<()> {
    let Tool { package, version } = *tool;
    if version_of(process::command(package).arg("--version")).as_deref() == Some(version) {
        return Ok(());
    }
    if install_from_conda_forge(&format!("{package}={version}")) {
        return Ok(());
    }
    println!("installing {package} {version} (once; a few minutes)");
    let root = process::tools_dir();
    let mut install = process::cargo(["install", package, "--version", version, "--root"]);
    install.arg(root).arg("--locked");
    for (key, value) in [("LTO", "off"), ("OPT_LEVEL", "1"), ("CODEGEN_UNITS", "16")] {
        install.env(format!("CARGO_PROFILE_RELEASE_{key}"), value);
    }
    process::run(&mut install)
}

/// Returns the version from output such as `cargo-deny 0.20.2`.
fn version_of(command: &mut Command) -> Option<String> {
    let output = command.output().ok().filter(|output| output.status.success())?;
    let text = String::from_utf8(output.stdout).ok()?;
    Some(text.split_whitespace().nth(1)?.to_owned())
}

/// Returns whether Rust's standard library for [`WASM_TARGET`] is installed.
pub fn has_wasm_target() -> bool {
    let sysroot = process::output(process::command("rustc").args(["--print", "sysroot"]));
    sysroot.is_ok_and(|path| Path::new(path.trim()).join("lib/rustlib").join(WASM_TARGET).is_dir())
}

/// Installs that library if it's missing.
pub fn wasm_target() -> Result<()> {
    if has_wasm_target() {
        return Ok(());
    }
    process::run(process::command("rustup").args(["target", "add", WASM_TARGET]))
        .context("Rust's wasm target is missing; install it with rustup")
}

/// Checks that Node.js and npm are installed.
pub fn node() -> Result<()> {
    ensure!(
        !cfg!(windows),
        "building and testing the page needs Linux or macOS; on Windows, use WSL: \
         https://learn.microsoft.com/windows/wsl/install"
    );

    let advice = format!("Node.js {NODE_MIN} or later is needed; see https://nodejs.org");
    let version = process::output(process::command("node").arg("--version"));
    let version = version.with_context(|| advice.clone())?;
    ensure!(is_supported_node(&version), "{advice} (found {})", version.trim());

    // Debian and Ubuntu package npm separately.
    ensure!(process::find(&["npm"]).is_some(), "npm is needed; see https://nodejs.org");
    Ok(())
}

fn is_supported_node(version: &str) -> bool {
    let major = version.trim_start_matches('v').split('.').next().unwrap_or_default();
    major.parse().is_ok_and(|major: u32| major >= NODE_MIN)
}

/// Installs the npm packages, unless `package-lock.json` is unchanged since the last install.
pub fn node_packages() -> Result<()> {
    node()?;
    if has_node_packages(".") {
        return Ok(());
    }
    process::run(process::command("npm").args([
        "ci",
        "--no-audit",
        "--no-fund",
        "--loglevel=error",
    ]))?;

    let root = process::root();
    std::fs::copy(root.join(NPM_LOCK), root.join(INSTALLED_NPM_LOCK))?;
    Ok(())
}

/// Returns whether the npm packages of a folder in the repository match its lock file.
pub fn has_node_packages(folder: &str) -> bool {
    let read = |name| std::fs::read(process::root().join(folder).join(name)).ok();
    read(INSTALLED_NPM_LOCK) == read(NPM_LOCK)
}

/// Returns the browser for the browser tests: `$CHROME`, or Chromium or Chrome on PATH. As a last
/// resort, installs Chromium with apt when running as root.
pub fn chromium() -> Result<PathBuf> {
    let advice = "Install Chromium or Chrome (on Debian, `sudo apt-get install chromium-headless-shell`; \
                  elsewhere, see https://www.google.com/chrome), or set CHROME to its executable";

    if will_install_chromium() {
        // Only Debian has a package of the headless shell. One test needs the full browser.
        let packages =
            ["chromium-headless-shell", "chromium", "fonts-dejavu-core", "fonts-liberation"];
        if let Err(error) =
            install_with_apt(&packages).or_else(|_| install_with_apt(&packages[1..]))
        {
            println!("{error:#}");
        }
    }

    let path = chosen_chromium().or_else(installed_chromium);
    let path = path.with_context(|| format!("no browser was found. {advice}"))?;

    // Ubuntu's `chromium-browser` can be a script that only asks to install a snap.
    let starts = version_of(process::command(&path).arg("--version")).is_some();
    ensure!(starts, "the browser {} doesn't start. {advice}", path.display());
    Ok(path)
}

/// Returns the browser that the user chose with `$CHROME`.
pub fn chosen_chromium() -> Option<PathBuf> {
    std::env::var_os("CHROME").filter(|path| !path.is_empty()).map(PathBuf::from)
}

/// Returns whether [`chromium`] has to install a browser, and may do so.
pub fn will_install_chromium() -> bool {
    chosen_chromium().is_none() && installed_chromium().is_none() && can_use_apt()
}

/// Tries to install each browser engine that is missing, with its WebDriver server.
pub fn web_drivers() {
    let is_missing = |program| process::find(&[program]).is_none();
    let packages: [(&str, &[&str]); 4] = [
        ("chromedriver", &["chromium", "chromium-driver"]),
        ("firefox", &["firefox-esr"]),
        ("WebKitWebDriver", &["webkit2gtk-driver"]),
        ("xvfb-run", &["xvfb", "xauth"]),
    ];
    for (_, packages) in packages.iter().filter(|(program, _)| is_missing(program)) {
        if can_use_apt()
            && let Err(error) = install_with_apt(packages)
        {
            println!("{error:#}");
        }
    }
    if is_missing("geckodriver") && !is_missing("firefox") {
        install_from_conda_forge("geckodriver=0.37.1");
    }
}

fn can_use_apt() -> bool {
    process::find(&["apt-get"]).is_some() && is_root()
}

fn install_with_apt(packages: &[&str]) -> Result<()> {
    println!("installing {} with apt-get", packages.join(", "));
    let apt = |args: &[&str]| {
        let mut command = process::command("apt-get");
        process::run(command.args(args).env("DEBIAN_FRONTEND", "noninteractive"))
    };
    apt(&["update", "-qq"])?;
    apt(&[&["install", "-y", "-qq", "--no-install-recommends"], packages].concat())
}

fn installed_chromium() -> Option<PathBuf> {
    // The headless shell has no browser interface to draw, so tests take much less CPU time in it.
    let names = [
        "chromium-headless-shell",
        "chrome-headless-shell",
        "chromium",
        "chromium-browser",
        "google-chrome",
        "google-chrome-stable",
        "chrome",
    ];
    let mac = PathBuf::from("/Applications/Google Chrome.app/Contents/MacOS/Google Chrome");
    process::find(&names).or_else(|| Some(mac).filter(|path| path.is_file()))
}

fn is_root() -> bool {
    process::command("id").arg("-u").output().is_ok_and(|output| output.stdout.trim_ascii() == b"0")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn compares_node_versions_by_number() {
        let versions = ["v8.17.0\n", "v26.0.0\n", "v100.0.1\n", "unknown"];
        assert_eq!(versions.map(is_supported_node), [false, true, true, false]);
    }
}
