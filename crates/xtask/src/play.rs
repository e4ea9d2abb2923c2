//! `cargo xtask play`: the page, built and served, with nothing to install by hand; or as one file.

use std::path::{Path, PathBuf};
use std::time::Instant;

use anyhow::Result;
use lexopt::prelude::*;

use crate::build::Mode;
use crate::server::{Server, Site};
use crate::{build, process};

const PORT: u16 = 8080;

/// Builds the page and serves it until it is ended.
pub fn run(mut args: lexopt::Parser) -> Result<()> {
    let (mut port, mut mode, mut file) = (PORT, Mode::Quick, None);
    while let Some(arg) = args.next()? {
        match arg {
            Long("port") => port = args.value()?.parse()?,
            Long("release") => mode = Mode::Release,
            Long("single-file") => file = Some(PathBuf::from(args.value()?)),
            other => return Err(other.unexpected().into()),
        }
    }
    if let Some(file) = file {
        return single_file(&file, mode);
    }
    // Bound before the build: a busy port is told at once, not after minutes.
    let dir = process::root().join("dist");
    let server =
        Server::start(&Site { dir, prefix: String::new(), csp: false, compress: false }, port)?;
    if !process::target_dir().join("bound").exists() {
        println!("The first build takes a few minutes; later builds are quicker.");
    }
    let start = Instant::now();
    build::page(mode)?;
    let took = start.elapsed().as_secs();
    println!("\nBuilt in {took} s. Orrery is at {}  (press Ctrl-C to stop)", server.url);
    server.wait()
}

/// Builds the page into one file.
fn single_file(file: &Path, mode: Mode) -> Result<()> {
    build::page(mode)?;
    build::single_file::pack(&process::root().join("dist"), file)?;
    let size = std::fs::metadata(file)?.len() / 1_000_000;
    println!(
        "{} holds the whole page, {size} MB: open it in a browser, no server needed",
        file.display()
    );
    Ok(())
}
