//! `cargo xtask play`: builds and serves the page, or packs it into one file. Installs any missing
//! tools.

use std::net::{Ipv4Addr, TcpListener};
use std::path::{Path, PathBuf};
use std::time::Instant;

use anyhow::{Context, Result, bail};
use lexopt::prelude::*;

use crate::build::Mode;
use crate::server::{Server, Site};
use crate::{build, prerequisites, process, watch};

const PORT: u16 = 8080;

/// Builds the page and serves it until interrupted.
pub fn run(mut args: lexopt::Parser) -> Result<()> {
    let mut port = PORT;
    let mut mode = Mode::Play;
    let mut file = None;
    let mut watches = false;
    while let Some(arg) = args.next()? {
        match arg {
            Long("port") => port = args.value()?.parse()?,
            Long("release") => mode = Mode::Release,
            Long("single-file") => file = Some(PathBuf::from(args.value()?)),
            Long("watch") => watches = true,
            other => return Err(other.unexpected().into()),
        }
    }
    if watches && (mode == Mode::Release || file.is_some()) {
        bail!("--watch serves a development build, so leave out --release and --single-file");
    }

    prerequisites::check(prerequisites::PAGE)?;
    if let Some(file) = file {
        announce(mode);
        return single_file(&file, mode);
    }

    // Report a busy port before the long build. The server can't start yet, because its npm
    // packages aren't installed.
    TcpListener::bind((Ipv4Addr::LOCALHOST, port))
        .with_context(|| format!("cannot listen on port {port}; choose another with `--port`"))?;
    announce(mode);

    let site = Site { dir: process::root().join("dist"), live_reload: watches, ..Site::default() };
    if watches {
        return watch::run(Server::start(&site, port)?);
    }

    let start = Instant::now();
    build::page(mode)?;
    let server = Server::start(&site, port)?;
    let took = start.elapsed().as_secs();
    println!("\nBuilt in {took} s. Orrery is at {}  (press Ctrl-C to stop)", server.url);
    server.wait()
}

/// Says how long a first build takes, so that nobody takes it for stuck.
fn announce(mode: Mode) {
    if build::has_compiled(mode) {
        println!("Rebuilding what has changed.");
        return;
    }

    let minutes = if mode == Mode::Release { "5 to 15" } else { "3 to 8" };
    println!(
        "The first build takes about {minutes} minutes, depending on your machine. Later starts \
         compile only what has changed.\n"
    );
}

/// Builds the page into one file.
fn single_file(file: &Path, mode: Mode) -> Result<()> {
    build::page(mode)?;
    build::single_file::pack(&process::root().join("dist"), file)?;
    let size = std::fs::metadata(file)?.len() / 1_000_000;
    println!("Wrote {} ({size} MB). Open it in a browser; it needs no server.", file.display());
    Ok(())
}
