//! Checks what a command needs before it starts to compile, and says what it will install.

use anyhow::{Result, ensure};

use crate::{process, tools};

/// Something that a command or a test step needs, besides Rust and a C compiler.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Need {
    /// Git, and a clone whose files it can list.
    Git,
    /// Node.js, npm and the npm packages.
    Node,
    WasmTarget,
    /// Chromium or Chrome.
    Browser,
    /// A program that its step installs in `target/tools`.
    Tool(&'static str),
    /// A program that its step tries to install, and otherwise reports as missing.
    Optional(&'static str),
}

/// What building the page needs.
pub const PAGE: &[Need] = &[Need::Node, Need::WasmTarget];

/// Fails with everything that the user has to install. Otherwise, lists what xtask installs.
pub fn check(needs: &[Need]) -> Result<()> {
    let errors = needs.iter().filter_map(|need| need.check().err());
    let missing: Vec<_> = errors.map(|error| error.to_string()).collect();
    ensure!(missing.is_empty(), "{}", missing.join("\nerror: "));

    let installs: Vec<_> = needs.iter().filter_map(|need| need.pending_install()).collect();
    if !installs.is_empty() {
        println!("This command installs:\n  - {}\n", installs.join("\n  - "));
    }

    if needs.contains(&Need::WasmTarget) {
        tools::wasm_target()?;
    }
    Ok(())
}

impl Need {
    fn check(self) -> Result<()> {
        match self {
            Need::Git => git(),
            Need::Node => tools::node(),
            Need::WasmTarget | Need::Browser | Need::Tool(_) | Need::Optional(_) => Ok(()),
        }
    }

    /// Describes what will be installed, and where.
    fn pending_install(self) -> Option<String> {
        match self {
            Need::Node if ![".", "web/nodejs"].into_iter().all(tools::has_node_packages) => {
                Some("npm packages, in node_modules/ and web/nodejs/node_modules/".to_owned())
            }
            Need::WasmTarget if !tools::has_wasm_target() => {
                Some(format!("Rust's {} target, with rustup", tools::WASM_TARGET))
            }
            Need::Browser if tools::will_install_chromium() => {
                Some("Chromium and two fonts, with apt-get, because it runs as root".to_owned())
            }
            Need::Tool(name) if process::find(&[name]).is_none() => {
                Some(format!("{name}, in target/tools/"))
            }
            Need::Optional(name) if process::find(&[name]).is_none() => {
                Some(format!("{name}, if micromamba or apt-get can provide it"))
            }
            _ => None,
        }
    }
}

fn git() -> Result<()> {
    ensure!(process::find(&["git"]).is_some(), "git is needed; see https://git-scm.com");

    let output = process::command("git").args(["rev-parse", "--git-dir"]).output()?;
    ensure!(
        output.status.success(),
        "the tests list the source files with git, so use a clone, or run `git init` here ({})",
        String::from_utf8_lossy(&output.stderr).trim()
    );
    Ok(())
}
