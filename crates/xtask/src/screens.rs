//! Pictures of the built page: `cargo xtask screens`, to be laid beside the design, and `cargo xtask pictures`, for the
//! manual.

use std::path::Path;

use anyhow::{Result, bail, ensure};
use lexopt::prelude::*;

use crate::server::Server;
use crate::{process, tools};

/// Writes a picture of each diagram in its situation, and of every screen in each palette and size.
pub fn run(mut args: lexopt::Parser) -> Result<()> {
    let mut dir = None;
    while let Some(arg) = args.next()? {
        match arg {
            Value(value) if dir.is_none() => dir = Some(std::path::absolute(value)?),
            other => return Err(other.unexpected().into()),
        }
    }
    let Some(dir) = dir else { bail!("name the folder for the pictures") };
    needs_page()?;
    // The test that plays the situations can write what it sees; what it finds wrong does not stop the pictures.
    let mut situations = process::cargo(["test", "--quiet", "--package", "session", "--lib"]);
    situations.args(["--", "every_example"]).env("DRAWINGS", dir.join("diagrams"));
    if let Err(error) = process::run(&mut situations) {
        println!("{error:#}");
    }
    taken("tests/browser/screens.mjs", &dir)
}

/// Writes the pictures that the manual shows.
pub fn for_manual(mut args: lexopt::Parser) -> Result<()> {
    if let Some(arg) = args.next()? {
        return Err(arg.unexpected().into());
    }
    taken("tests/browser/pictures.mjs", &process::root().join("docs/pictures"))
}

fn needs_page() -> Result<()> {
    let there = process::root().join("dist/index.html").is_file();
    ensure!(there, "there is no dist/; `cargo xtask build --quick` makes it");
    Ok(())
}

/// Lets a script take its pictures of `dist/`.
fn taken(script: &str, dir: &Path) -> Result<()> {
    needs_page()?;
    tools::node_packages()?;
    let chromium = tools::chromium()?;
    let mut node = process::command("node");
    let server = Server::for_tests(false)?;
    node.arg(script).arg(dir);
    process::run(node.env("CHROME", chromium).env("ORRERY_URL", &server.url))
}
