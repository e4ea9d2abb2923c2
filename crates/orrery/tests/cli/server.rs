//! Starts `orrery serve` for a test, and stops it on drop.

use std::io::{BufRead as _, BufReader, Read as _, Write as _};
use std::net::TcpStream;
use std::path::PathBuf;
use std::process::{Child, Command, Stdio};
use std::time::{Duration, Instant};

/// A running server.
pub struct Server {
    process: Child,
    /// The listening address, `127.0.0.1:PORT`.
    pub address: String,
    /// A temporary directory with the kubeconfig, removed on drop.
    pub dir: PathBuf,
}

impl Server {
    /// Starts a server at 20× speed and waits until it is ready.
    pub fn start(name: &str, flags: &[&str]) -> Server {
        let dir_name = format!("orrery-{name}-{}", std::process::id());
        let dir = std::env::temp_dir().join(dir_name);
        std::fs::create_dir_all(&dir).expect("a directory for the test");
        let mut process = Command::new(env!("CARGO_BIN_EXE_orrery"))
            .args(["serve", "--port", "0", "--speed", "20", "--kubeconfig-out"])
            .arg(dir.join("kubeconfig"))
            .args(flags)
            .stdout(Stdio::piped())
            .spawn()
            .expect("the server starts");
        let mut line = String::new();
        let out = process.stdout.take().expect("the server's stdout isn't piped");
        BufReader::new(out).read_line(&mut line).expect("the server prints its address");
        let address = line.trim().rsplit("http://").next().unwrap_or_default().to_owned();
        let server = Server { process, address, dir };
        server.wait_for("/readyz", "HTTP/1.1 200");
        server
    }

    /// Polls `path` until the raw response contains `fragment`. Panics after a minute.
    pub fn wait_for(&self, path: &str, fragment: &str) {
        let deadline = Instant::now() + Duration::from_secs(60);
        while !self.ask("GET", path, b"").is_ok_and(|answer| answer.contains(fragment)) {
            assert!(Instant::now() < deadline, "{path} has no {fragment} after a minute");
            std::thread::sleep(Duration::from_millis(50));
        }
    }

    /// Sends a request and returns the raw response, including headers.
    pub fn ask(&self, method: &str, path: &str, body: &[u8]) -> std::io::Result<String> {
        self.ask_in(method, path, "application/json", body)
    }

    /// Like [`Server::ask`], with a custom content type.
    pub fn ask_in(
        &self,
        method: &str,
        path: &str,
        media: &str,
        body: &[u8],
    ) -> std::io::Result<String> {
        let mut stream = TcpStream::connect(&self.address)?;
        stream.set_read_timeout(Some(Duration::from_secs(30)))?;
        let (host, length) = (&self.address, body.len());
        write!(stream, "{method} {path} HTTP/1.1\r\nhost: {host}\r\ncontent-length: {length}\r\n")?;
        write!(stream, "content-type: {media}\r\nconnection: close\r\n\r\n")?;
        stream.write_all(body)?;
        let mut answer = String::new();
        stream.read_to_string(&mut answer)?;
        Ok(answer)
    }
}

impl Drop for Server {
    fn drop(&mut self) {
        let _ = self.process.kill();
        let _ = self.process.wait();
        let _ = std::fs::remove_dir_all(&self.dir);
    }
}
