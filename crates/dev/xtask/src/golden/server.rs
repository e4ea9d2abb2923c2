//! Starts a fresh `orrery serve` for one run and sends it plain HTTP requests.

use std::io::{BufRead, BufReader, Read, Write};
use std::net::{Ipv4Addr, TcpStream};
use std::path::{Path, PathBuf};
use std::process::{Child, Command, Stdio};
use std::sync::{Arc, Mutex};
use std::time::{Duration, Instant};

use anyhow::{Context, Result, bail};
use serde_json::{Value, json};

/// The timeout for the nodes to become Ready, in virtual seconds.
const READY_SECONDS_MAX: f64 = 120.0;

/// Settings shared by all runs.
pub struct Settings {
    pub binary: PathBuf,
    pub kubectl: String,
    pub port: u16,
    pub speed: f64,
    pub seed: u64,
    /// The number of etcd members.
    pub etcd: u8,
    /// The cluster's start time. Defaults to the current time.
    pub start_time: Option<&'static str>,
}

/// Returns a scenario that matches the recorded cluster. Its nodes ran no real processes, so
/// databases started without a password.
fn recorded(nodes: usize) -> String {
    format!(
        "apiVersion: orrery.dev/v1\nkind: Scenario\nmetadata: {{name: recorded, title: Recorded}}\n\
         cluster: {{nodes: {nodes}}}\n\
         images: [{{name: \"postgres:16\", listens: [5432]}}, {{name: \"postgres:17\", listens: [5432]}}]\n"
    )
}

/// A running server, killed when dropped.
pub struct Server<'a> {
    pub settings: &'a Settings,
    child: Child,
    started: Instant,
    /// A temporary directory for the kubeconfig and the manifests.
    pub dir: PathBuf,
    watches: Vec<(String, Arc<Mutex<Vec<Value>>>)>,
}

impl Server<'_> {
    /// Starts a server with `nodes` nodes and waits until all are Ready.
    pub fn start<'a>(settings: &'a Settings, nodes: usize, name: &str) -> Result<Server<'a>> {
        let dir = std::env::temp_dir().join(format!("golden-{}-{name}", settings.port));
        std::fs::create_dir_all(&dir)?;
        let mut command = Command::new(&settings.binary);
        command.args(["serve", "--port", &settings.port.to_string()]);
        command.args(["--speed", &settings.speed.to_string()]);
        command.args(["--seed", &settings.seed.to_string()]);
        command.args(["--etcd", &settings.etcd.to_string()]);
        command.args(settings.start_time.map(|time| format!("--start-time={time}")));
        // Every image pull took this long in the recordings.
        command.args(["--pull-ms", "200"]);
        let images = dir.join("recorded.yaml");
        std::fs::write(&images, recorded(nodes))?;
        command.arg("--scenario").arg(images);
        command.arg("--kubeconfig-out").arg(dir.join("kubeconfig")).stdout(Stdio::null());
        let child = command.spawn().context("starting the server")?;
        let started = Instant::now();
        let server = Server { settings, child, started, dir, watches: Vec::new() };
        while server.ready_nodes() < nodes {
            if started.elapsed().as_secs_f64() * settings.speed > READY_SECONDS_MAX {
                bail!("the nodes did not become Ready");
            }
            std::thread::sleep(Duration::from_millis(100));
        }
        Ok(server)
    }

    /// Waits until the cluster has run for `seconds` of virtual time.
    pub fn wait_for_age(&self, seconds: f64) {
        let ahead = seconds / self.settings.speed - self.started.elapsed().as_secs_f64();
        if ahead > 0.0 {
            std::thread::sleep(Duration::from_secs_f64(ahead));
        }
    }

    fn ready_nodes(&self) -> usize {
        let Ok(answer) = self.request("GET", "/api/v1/nodes", "", "") else { return 0 };
        let nodes = answer["body"]["items"].as_array().map_or(&[][..], Vec::as_slice);
        let ready = json!("True");
        let is_ready = |node: &&Value| {
            let conditions = node["status"]["conditions"].as_array();
            conditions.into_iter().flatten().any(|c| c["type"] == "Ready" && c["status"] == ready)
        };
        nodes.iter().filter(is_ready).count()
    }

    /// Sends a request and returns `{"code": 404, "body": …}`. The body is parsed if it is JSON.
    pub fn request(&self, method: &str, path: &str, media_type: &str, body: &str) -> Result<Value> {
        let mut stream = self.send(method, path, media_type, body)?;
        let mut answer = Vec::new();
        stream.read_to_end(&mut answer)?;
        let answer = String::from_utf8_lossy(&answer);
        let (head, body) = answer.split_once("\r\n\r\n").context("the response has no headers")?;
        let code: u64 = head.split(' ').nth(1).context("no status code")?.parse()?;
        Ok(json!({"code": code, "body": super::recording::parsed(body)}))
    }

    fn send(&self, method: &str, path: &str, media_type: &str, body: &str) -> Result<TcpStream> {
        let mut stream = TcpStream::connect((Ipv4Addr::LOCALHOST, self.settings.port))?;
        // Use HTTP/1.0, so that the response isn't chunked and ends when the connection closes.
        let mut head = format!("{method} {path} HTTP/1.0\r\nUser-Agent: curl/8.5.0\r\n");
        head += "Accept: */*\r\n";
        if !body.is_empty() {
            head += &format!("Content-Type: {media_type}\r\nContent-Length: {}\r\n", body.len());
        }
        stream.write_all(format!("{head}\r\n{body}").as_bytes())?;
        Ok(stream)
    }

    /// Starts recording the watch events of a collection.
    pub fn watch(&mut self, name: &str, path: &str) -> Result<()> {
        let stream = self.send("GET", &format!("{path}?watch=true"), "", "")?;
        let changes = Arc::new(Mutex::new(Vec::new()));
        self.watches.push((name.to_owned(), Arc::clone(&changes)));
        std::thread::spawn(move || {
            for line in BufReader::new(stream).lines() {
                let Ok(line) = line else { break };
                if let (Ok(change), Ok(mut changes)) = (serde_json::from_str(&line), changes.lock())
                {
                    changes.push(change);
                }
            }
        });
        Ok(())
    }

    /// Returns the events that a watch has received so far.
    pub fn watched(&self, name: &str) -> Vec<Value> {
        let found = self.watches.iter().find(|(watch, _)| watch == name);
        found
            .and_then(|(_, changes)| changes.lock().ok().map(|changes| changes.clone()))
            .unwrap_or_default()
    }

    /// Runs a shell command that calls kubectl, with `folder` as the working directory. Returns the
    /// exit code, stdout and stderr.
    pub fn shell(&self, line: &str, folder: &Path) -> Result<(i64, String, String)> {
        let line = match line.strip_prefix("kubectl ") {
            Some(rest) => format!("{} {rest}", self.settings.kubectl),
            None => line.to_owned(),
        };
        let output = Command::new("sh")
            .args(["-c", &line])
            .current_dir(folder)
            .env("KUBECONFIG", self.dir.join("kubeconfig"))
            .env("HOME", &self.dir)
            // This is the default from kubectl 1.35 on, and in the simulated kubectl.
            .env("KUBECTL_KYAML", "true")
            .stdin(Stdio::null())
            .output()
            .context("starting sh")?;
        let text = |bytes: &[u8]| String::from_utf8_lossy(bytes).into_owned();
        let code = output.status.code().map_or(-1, i64::from);
        Ok((code, text(&output.stdout), text(&output.stderr)))
    }
}

impl Drop for Server<'_> {
    fn drop(&mut self) {
        // Ignore errors, because the server may have exited already.
        let _ = self.child.kill();
        let _ = self.child.wait();
        let _ = std::fs::remove_dir_all(&self.dir);
    }
}
