//! Takes screenshots of the built page: `cargo xtask screens` for design review, and `cargo xtask
//! pictures` for the docs.

use std::path::Path;

use anyhow::{Result, bail, ensure};
use lexopt::prelude::*;

use crate::server::Server;
use crate::{process, tools};

/// Saves an image of each diagram in its example scenario, and a screenshot of every screen in each
/// theme and size.
pub fn run(mut args: lexopt::Parser) -> Result<()> {
    let mut dir = None;
    while let Some(arg) = args.next()? {
        match arg {
            Value(value) if dir.is_none() => dir = Some(std::path::absolute(value)?),
            other => return Err(other.unexpected().into()),
        }
    }
    let Some(dir) = dir else { bail!("missing the output directory") };
    needs_page()?;
    // The test that runs the examples can save its diagrams. Continue even if it fails.
    let mut situations = process::cargo(["test", "--quiet", "--package", "session", "--lib"]);
    situations.args(["--", "every_example"]).env("DRAWINGS", dir.join("diagrams"));
    if let Err(error) = process::run(&mut situations) {
        println!("{error:#}");
    }
    taken("tests/browser/screens.mjs", &dir)
}

/// Saves the screenshots for the docs.
pub fn for_manual(mut args: lexopt::Parser) -> Result<()> {
    if let Some(arg) = args.next()? {
        return Err(arg.unexpected().into());
    }
    taken("tests/browser/pictures.mjs", &process::root().join("docs/pictures"))
}

fn needs_page() -> Result<()> {
    let there = process::root().join("dist/index.html").is_file();
    ensure!(there, "dist/ is missing; run `cargo xtask build --quick` first");
    Ok(())
}

/// Runs a screenshot script against `dist/`.
fn taken(script: &str, dir: &Path) -> Result<()> {
    needs_page()?;
    tools::node_packages()?;
    let chromium = tools::chromium()?;
    let mut node = process::command("node");
    let server = Server::for_tests(false)?;
    node.arg(script).arg(dir);
    process::run(node.env("CHROME", chromium).env("ORRERY_URL", &server.url))
}
