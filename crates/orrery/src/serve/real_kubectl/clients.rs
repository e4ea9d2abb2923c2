//! Runs a command line on a fork of a cluster, with the terminal's kubectl or the real one.

use std::fs::{self, File};
use std::net::Ipv4Addr;
use std::path::PathBuf;
use std::process::{Child, Command, Stdio};
use std::time::{Duration as Wall, Instant as WallInstant};

use api::Json;
use api::json::text_at;
use apiserver::http::HttpRequest;
use base::{Duration, Str};
use cluster::Cluster;
use scenario::RunningCommand;
use tokio::net::TcpListener;
use tokio::runtime::Runtime;
use tokio::task::{LocalSet, spawn_local};

use crate::protobuf;
use crate::serve::certificates::Certificates;
use crate::serve::host::{self, Host, Shared};
use crate::serve::{http, streams};

/// The limit for a command, in virtual time for the terminal and in wall time for the real kubectl.
const COMMAND_SECONDS_MAX: u32 = 300;
/// The speed of the clock while the real kubectl waits.
const SPEED: f64 = 50.0;
/// How often kubectl has to read the same object to count as waiting for it.
const POLLS_MIN: usize = 3;

/// What a command line did.
pub struct Run {
    pub requests: Vec<HttpRequest>,
    /// Both stdout and stderr.
    pub output: String,
    pub exit_code: i32,
}

pub fn run_in_terminal(cluster: &Cluster, line: &str) -> Run {
    let mut fork = cluster.clone();
    fork.record_http_requests();
    let deadline = fork.now() + Duration::secs(COMMAND_SECONDS_MAX.into());

    let mut command = RunningCommand::start(&mut fork, cluster::Command::Terminal(line.into()));
    loop {
        if let Some(exit_code) = command.poll(&mut fork) {
            let requests = fork.recorded_http_requests().to_vec();
            return Run { requests, output: command.own_text, exit_code };
        }
        assert!(fork.step_before(deadline), "this doesn't end in the terminal: {line}");
    }
}

/// The kubectl on the `PATH`, with a kubeconfig for a port on loopback.
pub struct RealKubectl {
    /// The 34 of v1.34.3.
    pub minor_version: u32,
    /// The home and working directory, which is removed on drop.
    directory: PathBuf,
    listener: TcpListener,
    certificates: Certificates,
    runtime: Runtime,
}

impl RealKubectl {
    pub fn new() -> RealKubectl {
        let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build().unwrap();
        let listener = runtime.block_on(TcpListener::bind((Ipv4Addr::LOCALHOST, 0))).unwrap();
        let certificates = Certificates::make().unwrap();

        let directory = std::env::temp_dir().join(format!("orrery-tour-{}", std::process::id()));
        let kubeconfig = certificates.kubeconfig(listener.local_addr().unwrap());
        fs::create_dir_all(&directory).unwrap();
        fs::write(directory.join("kubeconfig"), kubeconfig).unwrap();

        let mut real = RealKubectl { minor_version: 0, directory, listener, certificates, runtime };
        let cluster = Cluster::new(cluster::Config::default());
        let output = real.run(&cluster, "kubectl version --client -o json").output;
        let version = Json::parse(output.as_bytes()).expect(&output);
        let minor = text_at(&version, &["clientVersion", "minor"]).trim_end_matches('+');
        real.minor_version = minor.parse().expect(&output);
        real
    }

    pub fn write_files(&self, files: &[(Str, Str)]) {
        for (name, text) in files {
            let path = self.directory.join(name.as_str());
            fs::create_dir_all(path.parent().unwrap()).unwrap();
            fs::write(path, text.as_bytes()).unwrap();
        }
    }

    /// Runs a line in `sh`, while a fork of the cluster answers on the port.
    pub fn run(&self, cluster: &Cluster, line: &str) -> Run {
        let mut fork = cluster.clone();
        fork.set_field_order(protobuf::order::declared);
        fork.record_http_requests();
        let host = Host::new(fork, 0.0);

        let output_path = self.directory.join("output");
        let output = File::create(&output_path).unwrap();
        let mut shell = Command::new("sh")
            .args(["-c", line])
            .current_dir(&self.directory)
            .env_clear()
            .env("PATH", std::env::var_os("PATH").unwrap_or_default())
            .env("HOME", &self.directory)
            .env("TMPDIR", &self.directory)
            .env("KUBECONFIG", self.directory.join("kubeconfig"))
            .stdin(Stdio::null())
            .stderr(output.try_clone().unwrap())
            .stdout(output)
            .spawn()
            .expect("sh starts");

        let exit_code = LocalSet::new().block_on(&self.runtime, self.serve(&host, &mut shell));
        let exit_code = exit_code.unwrap_or_else(|| panic!("this doesn't end in sh: {line}"));

        let requests = host.borrow().cluster.recorded_http_requests().to_vec();
        Run { requests, output: fs::read_to_string(output_path).unwrap(), exit_code }
    }

    /// Serves until the shell exits, and returns its exit code. The clock stands still until kubectl
    /// waits for something, so that the time it takes to start has no effect.
    async fn serve(&self, host: &Shared, shell: &mut Child) -> Option<i32> {
        spawn_local(host::pace(host.clone()));
        let deadline = WallInstant::now() + Wall::from_secs(COMMAND_SECONDS_MAX.into());

        while shell.try_wait().unwrap().is_none() && WallInstant::now() < deadline {
            let accepted = tokio::time::timeout(Wall::from_millis(5), self.listener.accept()).await;
            if let Ok(Ok((stream, _))) = accepted {
                stream.set_nodelay(true).unwrap();
                spawn_local(http::connection(host.clone(), self.certificates.clone(), stream));
            }

            let mut host = host.borrow_mut();
            if host.speed < SPEED && is_waiting(host.cluster.recorded_http_requests()) {
                host.set_speed(SPEED);
            }
        }

        // Killing a shell that has exited changes nothing.
        let _ = shell.kill();
        shell.wait().unwrap().code()
    }
}

impl Drop for RealKubectl {
    fn drop(&mut self) {
        let _ = fs::remove_dir_all(&self.directory);
    }
}

/// Returns whether a client has opened a watch or a stream, or polls an object.
fn is_waiting(requests: &[HttpRequest]) -> bool {
    requests.iter().any(|request| {
        let reads =
            requests.iter().filter(|other| other.method == "GET" && other.path == request.path);
        request.parameter("watch") == "true"
            || streams::is_stream(&request.path)
            || request.path.contains("/namespaces/") && reads.count() >= POLLS_MIN
    })
}
