//! Installs the pinned tools on a machine that has only rustup, a C compiler, git and Node.js.

use std::path::PathBuf;
use std::process::Command;

use anyhow::{Context, Result, bail, ensure};

use crate::process;

/// A command-line tool from crates.io.
struct Tool {
    package: &'static str,
    binary: &'static str,
    version: &'static str,
    /// Whether conda-forge has this version, which saves minutes of compiling.
    on_conda_forge: bool,
    flags: &'static [&'static str],
}

/// The wasm-bindgen CLI, whose version must match the `wasm-bindgen` crate. It's installed without
/// `--locked`, because its lock file names a yanked crate.
const WASM_BINDGEN: Tool = Tool {
    package: "wasm-bindgen-cli",
    binary: "wasm-bindgen",
    version: "0.2.130",
    on_conda_forge: false,
    flags: &["--bin=wasm-bindgen"],
};

const CARGO_DENY: Tool = Tool {
    package: "cargo-deny",
    binary: "cargo-deny",
    version: "0.19.0",
    on_conda_forge: true,
    flags: &["--locked"],
};

const TRUNK: Tool = Tool {
    package: "trunk",
    binary: "trunk",
    version: "0.21.14",
    on_conda_forge: true,
    flags: &["--locked"],
};

/// The major and minor version that ESLint needs.
const NODE_MIN: [u32; 2] = [20, 19];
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

/// Installs Trunk and the wasm-bindgen CLI that it calls.
pub fn for_trunk() -> Result<()> {
    for_page()?;
    install(&WASM_BINDGEN)?;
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
    process::find(&["actionlint"]).is_some() || install_from_conda_forge("actionlint")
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
    let Tool { package, binary, version, on_conda_forge, flags } = *tool;
    if version_of(process::command(binary).arg("--version")).as_deref() == Some(version) {
        return Ok(());
    }
    if on_conda_forge && install_from_conda_forge(&format!("{package}={version}")) {
        return Ok(());
    }
    println!("installing {package} {version} (once; a few minutes)");
    let root = process::tools_dir();
    let mut install = process::cargo(["install", package, "--version", version, "--root"]);
    install.arg(root).args(flags);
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

fn wasm_target() -> Result<()> {
    let sysroot = process::output(process::command("rustc").args(["--print", "sysroot"]))?;
    if PathBuf::from(sysroot.trim()).join("lib/rustlib").join(WASM_TARGET).is_dir() {
        return Ok(());
    }
    process::run(process::command("rustup").args(["target", "add", WASM_TARGET]))
        .context("Rust's wasm target is missing; install it with rustup")
}

fn node() -> Result<()> {
    ensure!(
        !cfg!(windows),
        "building and testing the page needs Linux or macOS; on Windows, use WSL: \
         https://learn.microsoft.com/windows/wsl/install"
    );

    let [major, minor] = NODE_MIN;
    let advice = format!("Node.js {major}.{minor} or later is needed; see https://nodejs.org");
    let version = process::output(process::command("node").arg("--version"));
    let version = version.with_context(|| advice.clone())?;
    ensure!(is_supported_node(&version), "{advice} (found {})", version.trim());
    Ok(())
}

fn is_supported_node(version: &str) -> bool {
    let numbers = version.trim_start_matches('v').split('.');
    numbers.map_while(|number| number.parse::<u32>().ok()).ge(NODE_MIN)
}

/// Installs the npm packages, unless `package-lock.json` is unchanged since the last install.
pub fn node_packages() -> Result<()> {
    node()?;
    let root = process::root();
    let lock = std::fs::read(root.join("package-lock.json"))?;
    let stamp = root.join("node_modules/.installed-lock.json");
    if std::fs::read(&stamp).is_ok_and(|installed| installed == lock) {
        return Ok(());
    }
    process::run(process::command("npm").args([
        "ci",
        "--no-audit",
        "--no-fund",
        "--loglevel=error",
    ]))?;
    Ok(std::fs::write(stamp, lock)?)
}

/// Returns the browser for the browser tests: `$CHROME`, or Chromium or Chrome on PATH. As a last
/// resort, installs Chromium with apt when running as root.
pub fn chromium() -> Result<PathBuf> {
    if let Some(path) = std::env::var_os("CHROME").map(PathBuf::from) {
        if !path.is_file() {
            bail!("CHROME is set to {}, which is not a file", path.display());
        }
        return Ok(path);
    }
    if let Some(path) = installed_chromium() {
        return Ok(path);
    }
    let advice = "no Chromium or Chrome found: install `chromium` with the system's package manager, or set \
                  CHROME to the path of a browser";
    ensure!(can_use_apt(), advice);
    install_with_apt(&["chromium", "fonts-dejavu-core", "fonts-liberation"])?;
    installed_chromium().context(advice)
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
        install_from_conda_forge("geckodriver");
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
    let names = ["chromium", "chromium-browser", "google-chrome", "google-chrome-stable", "chrome"];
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
        let versions = ["v20.9.0\n", "v20.19.0\n", "v24.0.1\n", "unknown"];
        assert_eq!(versions.map(is_supported_node), [false, true, true, false]);
    }
}
