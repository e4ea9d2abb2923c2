//! `cargo xtask play`: builds and serves the page, or packs it into one file. Installs any missing
//! tools.

use std::io::ErrorKind;
use std::net::{IpAddr, Ipv4Addr, TcpListener};
use std::path::{Path, PathBuf};
use std::time::Instant;

use anyhow::{Context, Result, bail};
use lexopt::prelude::*;

use crate::build::Mode;
use crate::server::{Server, Site};
use crate::{build, prerequisites, process, watch};

const PORT: u16 = 8080;
const HOST_ADVICE: &str = "use `--host` alone to serve on all addresses";

/// Builds the page and serves it until interrupted.
pub fn run(mut args: lexopt::Parser) -> Result<()> {
    let mut host = None;
    let mut port = PORT;
    let mut mode = Mode::Play;
    let mut file = None;
    let mut watches = false;
    while let Some(arg) = args.next()? {
        match arg {
            Long("host") => host = Some(parse_host(&mut args)?),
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
    if host.is_some() && file.is_some() {
        bail!("--single-file starts no server, so leave out --host");
    }

    prerequisites::check(prerequisites::PAGE)?;
    if let Some(file) = file {
        announce(mode);
        return single_file(&file, mode);
    }

    // Report a wrong address or a busy port before the long build. The server can't start yet,
    // because its npm packages aren't installed.
    check_address(host.unwrap_or(IpAddr::V4(Ipv4Addr::LOCALHOST)), port)?;
    announce(mode);

    let dir = process::root().join("dist");
    let site = Site { dir, host, live_reload: watches, ..Site::default() };
    if watches {
        return watch::run(Server::start(&site, port)?);
    }

    let start = Instant::now();
    build::page(mode)?;
    let server = Server::start(&site, port)?;
    let took = start.elapsed().as_secs();
    println!("\nBuilt in {took} s. Orrery is at {}  (press Ctrl-C to stop)", server.url);
    println!("{}", server.advice);
    server.wait()
}

/// Parses the optional value of `--host`. It doesn't resolve names, which would need a DNS query.
fn parse_host(args: &mut lexopt::Parser) -> Result<IpAddr> {
    let Some(value) = args.values().ok().and_then(|mut values| values.next()) else {
        return Ok(Ipv4Addr::UNSPECIFIED.into());
    };

    let host = value.string()?;
    if host == "localhost" {
        return Ok(Ipv4Addr::LOCALHOST.into());
    }
    host.parse::<IpAddr>().ok().with_context(|| {
        format!("--host needs an IP address without a port, not {host:?}; {HOST_ADVICE}")
    })
}

/// Checks that a server could listen at this address.
fn check_address(host: IpAddr, port: u16) -> Result<()> {
    let Err(error) = TcpListener::bind((host, port)) else { return Ok(()) };
    let message = match error.kind() {
        ErrorKind::AddrInUse | ErrorKind::PermissionDenied => {
            format!("cannot listen on port {port}; choose another with `--port`")
        }
        _ => format!("{host} isn't an address of this computer; {HOST_ADVICE}"),
    };
    Err(error).context(message)
}

/// Says how long a first build takes, so that nobody takes it for stuck.
fn announce(mode: Mode) {
    if build::has_compiled(mode) {
        println!("Rebuilding what has changed.");
        return;
    }

    let minutes = if mode == Mode::Release { "10 to 25" } else { "4 to 10" };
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

#[cfg(test)]
mod tests {
    use super::*;

    fn host(line: &str) -> Result<String> {
        let mut args = lexopt::Parser::from_args(line.split(' '));
        args.next()?;
        Ok(parse_host(&mut args)?.to_string())
    }

    #[test]
    fn host_takes_an_optional_ip_address() {
        assert_eq!(host("--host").unwrap(), "0.0.0.0");
        assert_eq!(host("--host --release").unwrap(), "0.0.0.0");
        assert_eq!(host("--host 192.0.2.7").unwrap(), "192.0.2.7");
        assert_eq!(host("--host=localhost").unwrap(), "127.0.0.1");
        assert!(host("--host laptop").unwrap_err().to_string().contains("needs an IP address"));
    }
}
