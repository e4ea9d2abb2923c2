//! `cargo xtask serve-dist`: serves static files under any subpath, optionally with the
//! Content-Security-Policy header.

use anyhow::{Result, bail};
use lexopt::prelude::*;

use crate::server::{Server, Site};

/// Prints the URL and serves until interrupted.
pub fn run(mut args: lexopt::Parser) -> Result<()> {
    let mut site = Site { dir: "dist".into(), ..Site::default() };
    let mut port = 0;
    while let Some(arg) = args.next()? {
        match arg {
            Long("port") => port = args.value()?.parse()?,
            Long("prefix") => site.prefix = args.value()?.string()?,
            Long("csp") => site.csp = true,
            Long("compress") => site.compress = true,
            Value(dir) => site.dir = dir.into(),
            other => return Err(other.unexpected().into()),
        }
    }
    site.prefix.truncate(site.prefix.trim_end_matches('/').len());
    if !site.prefix.is_empty() && !site.prefix.starts_with('/') {
        bail!("--prefix must start with a slash");
    }
    if !site.dir.join("index.html").is_file() {
        bail!("{} has no index.html; run `cargo xtask build` to create dist/", site.dir.display());
    }
    let server = Server::start(&site, port)?;
    println!("{}", server.url);
    server.wait()
}
