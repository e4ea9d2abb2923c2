//! `orrery bench api`: benchmarks the API server alone, in process and over loopback HTTP.

use std::io::{BufRead as _, BufReader, Read as _, Write as _};
use std::net::TcpStream;
use std::process::{Child, Command, Stdio};
use std::sync::Arc;

use anyhow::{Context as _, Result};
use api::core::v1::{Container, ContainerPort, Node, Pod, PodSpec, ServiceAccount};
use api::meta::v1::ObjectMeta;
use api::wire::Request;
use api::{PlacedSpec, Quantity};
use apiserver::ApiServer;
use base::{Instant, Str, list, lit};

use super::{median, round, stopwatch, timed};

/// Arguments of `orrery bench api`.
#[derive(clap::Args)]
pub struct Args {
    /// Number of Pods to create in process.
    #[arg(long, default_value_t = 100_000)]
    creates: usize,
    /// Number of Pods to create and list over HTTP.
    #[arg(long, default_value_t = 10_000)]
    pods: usize,
    /// Number of GET requests for a single Pod.
    #[arg(long, default_value_t = 40_000)]
    gets: usize,
    /// Print only one line of JSON.
    #[arg(long)]
    json: bool,
}

/// The number of concurrent GET requests.
const CONNECTIONS: usize = 8;
/// The number of LIST requests. The median time is reported.
const LISTS: usize = 5;
/// The kubelet's default `maxPods`.
const PODS_PER_NODE: usize = 110;

/// Runs the benchmark and prints the results.
pub fn main(args: &Args) -> Result<()> {
    let creates_per_s = typed_creates(args.creates)?;
    let server = Server::start()?;
    let posts_per_s = server.fill(args.pods)?;
    let gets = server.gets(args.gets)?;
    let (list_ms, list_bytes) = server.list(args.pods)?;
    if !args.json {
        eprintln!(
            "{creates_per_s:.0} typed creates/s; over HTTP {posts_per_s:.0} POSTs/s, {:.0} GETs/s ({:.1} µs \
             of server CPU each), LIST of {} pods {list_ms:.0} ms, {:.1} MB",
            gets.per_s,
            gets.cpu_us,
            args.pods,
            list_bytes as f64 / 1e6
        );
    }
    let line = serde_json::json!({
        "bench": "api",
        "creates_per_s": creates_per_s.round(),
        "posts_per_s": posts_per_s.round(),
        "gets_per_s": gets.per_s.round(),
        "get_cpu_us": round(gets.cpu_us, 1),
        "list_pods": args.pods,
        "list_ms": round(list_ms, 1),
        "list_bytes": list_bytes,
    });
    println!("{line}");
    Ok(())
}

/// Returns a typical Pod. Its spec isn't shared with other Pods.
fn pod(number: usize) -> Pod {
    let labels = [("app", lit!("web")), ("tier", lit!("front"))].into_iter().collect();
    let requests = [("cpu", Quantity::millis(100)), ("memory", Quantity::bytes(64 << 20))];
    let mut container = Container {
        name: lit!("nginx"),
        image: lit!("nginx:1.27"),
        ports: list![ContainerPort { container_port: 80, ..ContainerPort::default() }],
        ..Container::default()
    };
    container.resources.requests = requests.into_iter().collect();
    let spec = PodSpec { containers: list![container], ..PodSpec::default() };
    let metadata = ObjectMeta {
        name: Str::from(format!("web-{number}")),
        namespace: lit!("default"),
        labels,
        ..ObjectMeta::default()
    };
    Pod { metadata: Arc::new(metadata), spec: PlacedSpec::new(Arc::new(spec)), ..Pod::default() }
}

/// Returns enough Nodes for `pods` Pods, because the API server limits Pods by the cluster's size.
fn nodes_for(pods: usize) -> impl Iterator<Item = api::Object> {
    (0..pods.div_ceil(PODS_PER_NODE)).map(|number| {
        let name = Str::from(format!("bench-{number}"));
        let metadata = Arc::new(ObjectMeta { name, ..ObjectMeta::default() });
        Node { metadata, ..Node::default() }.into()
    })
}

fn encode(object: &api::Object) -> Vec<u8> {
    let mut body = Vec::new();
    object.to_json().write(&mut body);
    body
}

/// Measures creates per second through the typed in-process API that cluster components use.
fn typed_creates(count: usize) -> Result<f64> {
    let mut server = ApiServer::new(1);
    server.bootstrap(Instant::START);
    let name =
        ObjectMeta { name: lit!("default"), namespace: lit!("default"), ..ObjectMeta::default() };
    let account = ServiceAccount { metadata: Arc::new(name), ..ServiceAccount::default() };
    let mut ask = |request| match server.handle(Instant::START, request) {
        Ok(_) => Ok(()),
        Err(status) => Err(anyhow::anyhow!("{}", status.message)),
    };
    ask(Request::create(account.into()))?;
    for node in nodes_for(count) {
        ask(Request::create(node))?;
    }

    let pods: Vec<Pod> = (0..count).map(pod).collect();
    let clock = stopwatch();
    for pod in pods {
        ask(Request::create(pod.into()))?;
    }
    Ok(count as f64 / clock())
}

/// The results of the GET benchmark.
struct Gets {
    per_s: f64,
    /// Server CPU time per request, in microseconds.
    cpu_us: f64,
}

/// A child process running `orrery serve --only apiserver`.
struct Server {
    process: Child,
    address: String,
}

impl Drop for Server {
    fn drop(&mut self) {
        let _ = self.process.kill();
        let _ = self.process.wait();
    }
}

impl Server {
    fn start() -> Result<Server> {
        let mut process = Command::new(std::env::current_exe()?)
            .args(["serve", "--port", "0", "--only", "apiserver"])
            .stdout(Stdio::piped())
            .spawn()?;
        let mut line = String::new();
        let out = process.stdout.take().context("the server's stdout isn't piped")?;
        BufReader::new(out).read_line(&mut line)?;
        let address = line.trim().rsplit("http://").next().unwrap_or_default().to_owned();
        let server = Server { process, address };
        let account = "/api/v1/namespaces/default/serviceaccounts/default";
        let clock = stopwatch();
        while server.connect()?.ask("GET", account, b"")?.0 != 200 {
            anyhow::ensure!(clock() < 10.0, "timed out waiting for the default ServiceAccount");
            std::thread::sleep(std::time::Duration::from_millis(20));
        }
        Ok(server)
    }

    fn connect(&self) -> Result<Connection> {
        let stream = TcpStream::connect(&self.address)?;
        stream.set_nodelay(true)?;
        Ok(Connection { reader: BufReader::with_capacity(1 << 16, stream), body: Vec::new() })
    }

    /// Creates Pods over HTTP and returns the rate per second.
    fn fill(&self, count: usize) -> Result<f64> {
        let mut connection = self.connect()?;
        for node in nodes_for(count) {
            connection.create("/api/v1/nodes", &encode(&node))?;
        }

        let bodies: Vec<_> = (0..count).map(|number| encode(&pod(number).into())).collect();
        let clock = stopwatch();
        for body in &bodies {
            connection.create("/api/v1/namespaces/default/pods", body)?;
        }
        Ok(count as f64 / clock())
    }

    fn gets(&self, count: usize) -> Result<Gets> {
        let mut connections =
            (0..CONNECTIONS).map(|_| self.connect()).collect::<Result<Vec<_>>>()?;
        let path = "/api/v1/namespaces/default/pods/web-7";

        let clock = stopwatch();
        let cpu_before_s = self.cpu_s();
        for _ in 0..count / CONNECTIONS {
            for connection in &mut connections {
                connection.send("GET", path, b"")?;
            }
            for connection in &mut connections {
                let (code, _) = connection.receive()?;
                anyhow::ensure!(code == 200, "GET {path}: {code}");
            }
        }

        let done = (count / CONNECTIONS * CONNECTIONS) as f64;
        Ok(Gets { per_s: done / clock(), cpu_us: (self.cpu_s() - cpu_before_s) / done * 1e6 })
    }

    /// Lists all Pods, and returns the median time in milliseconds and the response size in bytes.
    fn list(&self, count: usize) -> Result<(f64, usize)> {
        let mut connection = self.connect()?;
        let mut times = Vec::new();
        let mut bytes = 0;
        for _ in 0..LISTS {
            let (response, seconds) = timed(|| connection.ask("GET", "/api/v1/pods", b""));
            let (code, length) = response.context("the list of pods")?;
            times.push(seconds * 1e3);
            let items = connection.body.windows(10).filter(|w| *w == b"\"metadata\"").count();
            anyhow::ensure!(code == 200 && items > count, "{items} items for {count} pods");
            bytes = length;
        }
        Ok((median(&mut times), bytes))
    }

    /// Returns the server's CPU time in seconds, or 0 if the OS doesn't report it.
    fn cpu_s(&self) -> f64 {
        let path = format!("/proc/{}/stat", self.process.id());
        let stat = std::fs::read_to_string(path).unwrap_or_default();
        let fields: Vec<&str> = stat.rsplit(')').next().unwrap_or_default().split(' ').collect();
        let ticks = |at: usize| fields.get(at).and_then(|n| n.parse::<f64>().ok()).unwrap_or(0.0);
        // User and system time, in hundredths of a second.
        (ticks(12) + ticks(13)) / 100.0
    }
}

/// An HTTP keep-alive connection.
struct Connection {
    reader: BufReader<TcpStream>,
    /// The body of the last response.
    body: Vec<u8>,
}

impl Connection {
    fn ask(&mut self, method: &str, path: &str, body: &[u8]) -> Result<(u16, usize)> {
        self.send(method, path, body)?;
        self.receive()
    }

    fn create(&mut self, path: &str, body: &[u8]) -> Result<()> {
        let (code, _) = self.ask("POST", path, body)?;
        anyhow::ensure!(code == 201, "{}", String::from_utf8_lossy(&self.body));
        Ok(())
    }

    fn send(&mut self, method: &str, path: &str, body: &[u8]) -> Result<()> {
        let mut text = format!(
            "{method} {path} HTTP/1.1\r\nhost: localhost\r\naccept: application/json\r\n\
             content-type: application/json\r\ncontent-length: {}\r\n\r\n",
            body.len()
        )
        .into_bytes();
        text.extend_from_slice(body);
        Ok(self.reader.get_mut().write_all(&text)?)
    }

    /// Reads a response and returns its status code and body length.
    fn receive(&mut self) -> Result<(u16, usize)> {
        let mut line = String::new();
        self.reader.read_line(&mut line)?;
        let code = line.split(' ').nth(1).and_then(|word| word.parse().ok());
        let code = code.context("the response has no status code")?;
        let mut length = 0;
        loop {
            line.clear();
            self.reader.read_line(&mut line)?;
            let Some((name, value)) = line.trim_end().split_once(':') else { break };
            if name.eq_ignore_ascii_case("content-length") {
                length = value.trim().parse()?;
            }
        }
        self.body.resize(length, 0);
        self.reader.read_exact(&mut self.body)?;
        Ok((code, length))
    }
}
