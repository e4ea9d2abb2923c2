//! Downloads for the terminal through the system's curl, under the same rules as in the page.

use std::io::Read as _;
use std::process::{Command, Stdio};

use anyhow::{Context as _, Result};
use base::Url;
use cluster::Cluster;
use cluster::download::{DownloadError, Preparation, Request, Resolver, Unresolved};

/// How long a request may receive nothing.
const STALL_SECONDS_MAX: &str = "20";
/// curl's exit code when that time has passed.
const TIMED_OUT: i32 = 28;
/// The digits of the status, which curl writes after the body.
const STATUS_BYTES: usize = 3;

/// Gives terminal commands what they ask for from the real internet.
pub struct Downloader {
    resolver: Resolver,
}

impl Downloader {
    /// Fails if curl isn't installed.
    pub fn new() -> Result<Downloader> {
        let version = Command::new("curl").arg("--version").output();
        version.context("--allow-downloads needs curl; install it and add it to your PATH")?;
        Ok(Downloader { resolver: Resolver::default() })
    }

    /// Logs the downloads that `line` needs. Call it just before the line runs.
    pub fn prepare(&mut self, cluster: &mut Cluster, line: &str) {
        if !cluster.may_download(line) {
            return;
        }

        self.resolver.expire();
        let mut preparation = Preparation::default();
        preparation.advance(cluster, line, &[], &mut |name| Some(self.fetch(name)));

        if let Some((name, error)) = preparation.failed_file() {
            eprintln!("can't download {}: {error}", cluster::download::Resource::parse(name).url());
        }
        preparation.inputs(cluster).into_iter().for_each(|input| cluster.command(input));
    }

    fn fetch(&mut self, name: &str) -> Result<base::Str, DownloadError> {
        loop {
            match self.resolver.resolve(name) {
                Ok(text) => return Ok(text),
                Err(Unresolved::Failed(error)) => return Err(error),
                Err(Unresolved::Needs(request)) => {
                    let body = send(&request);
                    self.resolver.receive(request, body);
                }
            }
        }
    }
}

/// Sends one request, and returns the body.
pub fn send(request: &Request) -> Result<Vec<u8>, DownloadError> {
    let url = Url::parse(&request.url);
    let is_preview = url.scheme == Some("http") && matches!(url.host, "localhost" | "127.0.0.1");
    if url.scheme != Some("https") && !is_preview || url.userinfo.is_some() {
        return Err(DownloadError::Address);
    }

    // `--disable` skips `~/.curlrc`, which may add credentials.
    let mut curl = Command::new("curl")
        .args(["--disable", "--silent", "--globoff", "--location", "--proto-redir", "=https"])
        .args(["--connect-timeout", STALL_SECONDS_MAX])
        .args(["--speed-limit", "1", "--speed-time", STALL_SECONDS_MAX])
        .args(["--write-out", "%{http_code}", "--url", &request.url])
        .stdin(Stdio::null())
        .stdout(Stdio::piped())
        .spawn()
        .map_err(|_| DownloadError::Unreachable)?;

    // Closing the pipe ends a transfer that is over the limit.
    let output_max = request.bytes_max as usize + STATUS_BYTES;
    let mut body = Vec::new();
    let read =
        curl.stdout.take().map(|pipe| pipe.take(output_max as u64 + 1).read_to_end(&mut body));
    let exit_code = curl.wait().ok().and_then(|status| status.code());
    match (read, exit_code) {
        _ if body.len() > output_max => return Err(DownloadError::TooLarge),
        (Some(Ok(_)), Some(0)) => {}
        (_, Some(TIMED_OUT)) => return Err(DownloadError::Slow),
        _ => return Err(DownloadError::Unreachable),
    }

    let status = body.split_off(body.len().saturating_sub(STATUS_BYTES));
    match String::from_utf8_lossy(&status).parse() {
        Ok(200..300) => Ok(body),
        Ok(status) => Err(DownloadError::Status(status)),
        Err(_) => Err(DownloadError::Unreachable),
    }
}
