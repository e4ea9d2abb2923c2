//! Runs the terminal's kubectl for a process in a container, with the Pod's ServiceAccount token.
//!
//! Known deviations:
//! - It can't write files, read a kubeconfig or read from a terminal.
//! - The network path to the API server is checked once, when the command starts. A real kubectl keeps
//!   that one connection too, but would notice a partition.

use apiserver::http::HttpRequest;
use base::{Duration, Str};
use kubectl::report::Report;
use kubectl::secrets::SecretEntry;
use kubectl::{Headers, Home, Progress, Response, Session};
use network::{Origin, Payload, To};
use runtime::node_tools::{ContainerCall, KUBECTL, SERVICE_ACCOUNT, ToolOutput};
use shell::files::{Kind, Node, join};
use terminal::ClusterAccess;
use terminal::access::{ApiAccess as _, WatchId};
use terminal::workstation::journal::{Journal, Journaled};

use crate::Cluster;
use crate::engine::Event;
use crate::workstation::access::{
    connect_for_kubectl, kubectl_response, send_for_kubectl, with_kubectl_headers,
};

/// The minimum interval between the steps of a command that waits.
const STEP_MIN: Duration = Duration::millis(100);
/// How kubectl reports an API server that it can't reach.
const REFUSED: &str = "The connection to the server kubernetes.default:6443 was refused - did you specify the right host or port?";

/// A running kubectl command in a container.
#[derive(Clone, Debug)]
pub(crate) struct PodKubectl {
    node: Str,
    session: Session,
    home: Home,
    client: Client,
}

/// The command's view of the API server and of the container's files.
#[derive(Clone, Debug)]
struct Client {
    call: ContainerCall,
    /// The error for every request, if the API server can't be reached.
    unreachable: Option<String>,
    /// The watches that were opened, numbered by their position.
    watches: Vec<Option<WatchId>>,
    journal: Journal,
}

impl Client {
    fn credential(&self, name: &str) -> Option<&Str> {
        self.call.call.files.get(&format!("{SERVICE_ACCOUNT}/{name}"))
    }

    /// Checks that the Pod has a token and reaches the `kubernetes` Service. Returns how long that took.
    fn connect(&mut self, cluster: &mut Cluster, node: &str) -> Duration {
        let (uid, _) = &self.call.container;
        let ip = cluster.kubelet(node).and_then(|kubelet| kubelet.runtime().pod(uid)?.ip);
        let Some(ip) = ip.filter(|_| self.credential("token").is_some()) else {
            self.unreachable = Some(REFUSED.replace("kubernetes.default:6443", "localhost:8080"));
            return Duration::ZERO;
        };

        let service = cluster.server.options().service_range.api_server();
        let call =
            network::Call::new(Origin::Pod(ip), To::Ip(service.into()), 443, Payload::Connect);
        let trace = cluster.request(&network::Call { detail: false, ..call });
        self.unreachable =
            trace.outcome.error().map(|error| format!("Unable to connect to the server: {error}"));
        trace.latency
    }

    /// Returns a step's output as the container gets it.
    fn output(&self, progress: &Progress) -> ToolOutput {
        let mut output = ToolOutput {
            status: progress.done.unwrap_or(0),
            continues: progress.done.is_none(),
            ..ToolOutput::default()
        };
        for (stream, text) in &progress.printed {
            match stream {
                1 => output.out += text,
                _ => output.err += text,
            }
        }

        if let Some(error) = &self.unreachable {
            output.err = output.err.replace(REFUSED, error);
        }
        output
    }
}

impl PodKubectl {
    /// Starts kubectl for a container on a node.
    pub(super) fn start(cluster: &mut Cluster, node: Str, call: &ContainerCall) {
        let tool = &call.call;
        let words = [KUBECTL.to_string()].into_iter().chain(tool.args.iter().cloned()).collect();
        let env = tool.env.iter().map(|(name, value)| (name.clone(), value.clone())).collect();
        let stdin = Some(tool.stdin.clone().unwrap_or_default());
        let session =
            Session::start(kubectl::Call { words, stdin, env, ..kubectl::Call::default() });

        let mut client = Client {
            call: call.clone(),
            unreachable: None,
            watches: Vec::new(),
            journal: Journal::default(),
        };
        let home =
            Home::in_namespace(client.credential("namespace").map_or("default", Str::as_str));
        let latency = client.connect(cluster, &node);

        let command = PodKubectl { node, session, home, client };
        cluster.queue.schedule(cluster.now + latency, Event::PodKubectl(Box::new(command)));
    }

    /// Runs one step, and delivers its output to the container.
    pub fn advance(mut self: Box<Self>, cluster: &mut Cluster) {
        let now = cluster.now;
        let kubelet = cluster.kubelet(&self.node);
        let is_wanted = kubelet.is_some_and(|kubelet| kubelet.awaits_tool(&self.client.call));
        let progress = if is_wanted { self.step(cluster) } else { Some(self.interrupt(cluster)) };
        let Some(progress) = progress else {
            cluster.queue.schedule(now + STEP_MIN, Event::PodKubectl(self));
            return;
        };

        let continues = progress.done.is_none();
        if is_wanted && !(continues && progress.printed.is_empty()) {
            let output = self.client.output(&progress);
            let call = &self.client.call;
            cluster.change_kubelet(&self.node, |kubelet| {
                for error in progress.reports.iter().filter_map(Report::error_or_note) {
                    kubelet.note_tool_error(error.clone());
                }
                kubelet.answer_tool(call, &output, now);
            });
        }

        if continues {
            let next = progress.next.unwrap_or(now).max(now + STEP_MIN);
            cluster.queue.schedule(next, Event::PodKubectl(self));
        } else {
            self.client.watches.iter().flatten().for_each(|watch| cluster.close_watch(*watch));
        }
    }

    /// Attempts the current step. Returns `None` while that waits for guest code.
    fn step(&mut self, cluster: &mut Cluster) -> Option<Progress> {
        let PodKubectl { session, home, client, .. } = self;
        client.journal.poll(cluster);
        if client.journal.is_waiting() {
            return None;
        }

        let first_attempt = client.journal.begin(cluster);
        let checkpoint = first_attempt.map(|_| (session.clone(), home.clone()));
        let now = first_attempt.unwrap_or(cluster.now);
        let progress = session.advance(now, &mut Connection { cluster, client }, home);
        if let Some(checkpoint) = checkpoint.filter(|_| client.journal.is_waiting()) {
            (*session, *home) = checkpoint;
            return None;
        }

        client.journal.end(cluster);
        Some(progress)
    }

    fn interrupt(&mut self, cluster: &mut Cluster) -> Progress {
        let PodKubectl { session, home, client, .. } = self;
        client.journal.end(cluster);
        session.interrupt(cluster.now, &mut Connection { cluster, client }, home)
    }
}

struct Connection<'a> {
    cluster: &'a mut Cluster,
    client: &'a mut Client,
}

impl Connection<'_> {
    /// Builds a request with the Pod's token. Fails with no response if the server can't be reached,
    /// and with its error if etcd has stopped or has no leader.
    fn request(
        &self,
        method: &str,
        path: &str,
        headers: Headers<'_>,
    ) -> Result<HttpRequest, Response> {
        let is_up =
            self.cluster.api_server_state().is_listening() && self.client.unreachable.is_none();
        let token =
            self.client.credential("token").filter(|_| is_up).ok_or_else(Response::default)?;
        if let Some(response) = self.cluster.outage_response() {
            return Err(kubectl_response(response));
        }

        let request = with_kubectl_headers(HttpRequest::new(method, path), headers);
        // A token from `--token` comes first, and wins.
        let request = request.header("Authorization", &format!("Bearer {}", token.trim()));
        self.cluster.refused_by_store(&request).map(kubectl_response).map_or(Ok(request), Err)
    }

    fn path(&self, path: &str) -> String {
        join(&self.client.call.call.cwd, path)
    }
}

impl Journaled for Connection<'_> {
    fn journal(&mut self) -> &mut Journal {
        &mut self.client.journal
    }

    fn cluster(&mut self) -> &mut dyn ClusterAccess {
        self.cluster
    }
}

impl kubectl::Server for Connection<'_> {
    fn http(&mut self, method: &str, path: &str, headers: Headers<'_>, body: &[u8]) -> Response {
        let request = match self.request(method, path, headers) {
            Ok(request) => request.body(body),
            Err(response) => return response,
        };
        self.request_once(method, &request.path, &|context| {
            send_for_kubectl(context.cluster, &request)
        })
    }

    fn note_secret(&mut self, entries: Vec<SecretEntry>) {
        self.cluster.note_secret(entries);
    }

    fn watch(&mut self, path: &str, headers: Headers<'_>) -> Result<u64, Response> {
        let request = self.request("GET", path, headers)?;
        let opened = self.once(["watch", path], &mut |context| {
            Some(context.cluster.open_kubectl_watch(&request).map(|watch| {
                context.client.watches.push(Some(WatchId(watch.0)));
                context.client.watches.len() as u64 - 1
            }))
        });
        opened.unwrap_or_else(|| Err(Response::default()))
    }

    fn poll_watch(&mut self, id: u64) -> Vec<Vec<u8>> {
        let watch = self.client.watches.get(id as usize).copied().flatten();
        self.once(["poll", "watch"], &mut |context| {
            watch.map(|watch| context.cluster.poll_watch(watch)).unwrap_or_default()
        })
    }

    fn close_watch(&mut self, id: u64) {
        if !self.client.journal.is_waiting()
            && let Some(watch) = self.client.watches.get_mut(id as usize).and_then(Option::take)
        {
            self.cluster.close_watch(watch);
        }
    }

    fn open(&mut self, path: &str, headers: Headers<'_>) -> Result<u32, Response> {
        let request = self.request("POST", path, headers)?;
        let opened = self
            .open_once(&request.path, &|context| connect_for_kubectl(context.cluster, &request));
        opened.ok_or_else(Response::default)?
    }

    fn feed(&mut self, stream: u32, channel: u8, bytes: &[u8]) {
        self.once(["feed", "stream"], &mut |context| {
            context.cluster.write_stream(stream, channel, bytes)
        });
    }

    fn take(&mut self, stream: u32) -> Vec<(u8, Vec<u8>)> {
        self.once(["take", "stream"], &mut |context| context.cluster.take_stream(stream))
    }

    fn close(&mut self, stream: u32) {
        self.once(["close", "stream"], &mut |context| context.cluster.end_stream(stream));
    }

    fn file(&mut self, path: &str) -> Option<String> {
        self.client.call.call.files.get(&self.path(path)).map(Str::to_string)
    }

    fn entry(&mut self, path: &str) -> Option<Node> {
        let directory = (!self.folder(path).is_empty()).then(|| Node::new(Kind::Dir, 0o755));
        self.file(path).map(Node::file).or(directory)
    }

    fn folder(&mut self, path: &str) -> Vec<String> {
        let start = format!("{}/", self.path(path));
        let inside =
            self.client.call.call.files.keys().filter_map(|path| path.strip_prefix(&start));
        let mut names: Vec<String> =
            inside.filter_map(|rest| rest.split('/').next()).map(String::from).collect();
        names.dedup();
        names
    }
}
