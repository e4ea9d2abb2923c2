//! Starts the static file server, `web/tools/serve.js`, which listens on loopback by default.

use std::io::{BufRead, BufReader, Write};
use std::net::IpAddr;
use std::path::PathBuf;
use std::process::{Child, Stdio};

use anyhow::{Context, Result};

use crate::build::CONTENT_SECURITY_POLICY;
use crate::{process, tools};

/// What to serve, and how.
#[derive(Debug, Clone, Default)]
pub struct Site {
    /// The directory to serve.
    pub dir: PathBuf,
    /// The address to listen on, instead of 127.0.0.1.
    pub host: Option<IpAddr>,
    /// The URL path to serve it under, such as `/sub/path`, or empty.
    pub prefix: String,
    /// Whether to send the Content-Security-Policy as a header, in addition to the page's `<meta>`.
    pub csp: bool,
    /// Whether to serve Brotli and gzip, as a production server would.
    pub compress: bool,
    /// Whether to add the script that [`Server::reload_pages`] needs.
    pub live_reload: bool,
}

/// A running server. Dropping it closes the server's standard input, which stops it.
pub struct Server {
    child: Child,
    /// The URL of the page, with a trailing slash.
    pub url: String,
    /// Tells the user who can open the URL, and which other addresses there are.
    pub advice: String,
}

impl Server {
    /// Starts a server on `port`, or on any free port for 0.
    pub fn start(site: &Site, port: u16) -> Result<Server> {
        tools::node_packages()?;
        let mut node = process::command("node");
        node.arg("web/tools/serve.js").arg(std::path::absolute(&site.dir)?);
        node.args(["--port", &port.to_string(), "--prefix", &site.prefix]);
        if let Some(host) = site.host {
            node.arg("--host").arg(host.to_string());
        }
        if site.csp {
            // The guide frames the playground, whose own tag still forbids frames.
            node.arg("--csp").arg(format!("{CONTENT_SECURITY_POLICY}; frame-src 'self'"));
        }
        if site.live_reload {
            node.arg("--live-reload");
        }
        if site.compress {
            let compressed = process::target_dir().join("compressed");
            let mut pack = process::command("node");
            process::run(
                pack.arg("web/tools/pack.js").arg(std::path::absolute(&site.dir)?).arg(&compressed),
            )?;
            node.arg("--compressed").arg(compressed);
        }
        let mut child = node.stdin(Stdio::piped()).stdout(Stdio::piped()).spawn()?;

        let output = BufReader::new(child.stdout.take().context("the server has no output")?);
        let mut lines = output.lines().map_while(Result::ok);
        let url = lines.next().context("the server didn't start; its message is above")?;
        let advice: Vec<String> = lines.take_while(|line| !line.is_empty()).collect();
        Ok(Server { child, url, advice: advice.join("\n") })
    }

    /// Serves `dist/` as tests and benchmarks use it: under a subpath, with the policy header.
    pub fn for_tests(compress: bool) -> Result<Server> {
        let dir = process::root().join("dist");
        let prefix = "/sub/path".to_owned();
        Server::start(&Site { dir, prefix, csp: true, compress, ..Site::default() }, 0)
    }

    /// Makes the open pages reload.
    pub fn reload_pages(&mut self) -> Result<()> {
        let stdin = self.child.stdin.as_mut().context("the server has no input")?;
        writeln!(stdin).context("the server has stopped")
    }

    /// Blocks until the server is interrupted.
    pub fn wait(mut self) -> Result<()> {
        // `Child::wait` would close the pipe that keeps the server running.
        let _stdin = self.child.stdin.take();
        self.child.wait()?;
        Ok(())
    }
}
