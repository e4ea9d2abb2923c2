//! Runs the terminal's kubectl for a process in a container, with the Pod's ServiceAccount token.
//!
//! Known deviations:
//! - It can't write files, read a kubeconfig or read from a terminal.
//! - The network path to the API server is checked once, when the command starts.

use apiserver::WatchId;
use apiserver::http::HttpRequest;
use base::{Duration, Str};
use kubectl::{Headers, Home, Response, Session};
use network::{Origin, Payload, To};
use runtime::node_tools::{ContainerCall, KUBECTL, SERVICE_ACCOUNT, ToolOutput};
use shell::files::{Kind, Node, join};

use crate::Cluster;
use crate::engine::Event;
use crate::journal::{Journal, Journaled, kubectl_response};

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
}

impl Cluster {
    /// Starts kubectl for a container on a node.
    pub(super) fn start_pod_kubectl(&mut self, node: Str, call: &ContainerCall) {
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
        let took = self.connect_to_api(&node, &mut client);
        let command = PodKubectl { node, session, home, client };
        self.queue.schedule(self.now + took, Event::PodKubectl(Box::new(command)));
    }

    /// Checks that the Pod has a token and reaches the `kubernetes` Service. Returns how long that took.
    fn connect_to_api(&mut self, node: &str, client: &mut Client) -> Duration {
        let ip = self
            .kubelet(node)
            .and_then(|kubelet| kubelet.runtime().pod(&client.call.container.0)?.ip);
        let Some(ip) = ip.filter(|_| client.credential("token").is_some()) else {
            client.unreachable = Some(REFUSED.replace("kubernetes.default:6443", "localhost:8080"));
            return Duration::ZERO;
        };
        let service = self.server.options().service_range.api_server();
        let call =
            network::Call::new(Origin::Pod(ip), To::Ip(service.into()), 443, Payload::Connect);
        let trace = self.request(&network::Call { detail: false, ..call });
        client.unreachable =
            trace.outcome.error().map(|why| format!("Unable to connect to the server: {why}"));
        trace.latency
    }

    /// Attempts a command's current step. Returns `None` while that waits for guest code.
    fn step_pod_kubectl(
        &mut self,
        session: &mut Session,
        home: &mut Home,
        client: &mut Client,
    ) -> Option<kubectl::Progress> {
        client.journal.poll(self);
        if client.journal.is_waiting() {
            return None;
        }

        let step_began = client.journal.begin(self);
        let before = step_began.map(|_| (session.clone(), home.clone()));
        let now = step_began.unwrap_or(self.now);
        let progress = session.advance(now, &mut Connection { cluster: self, client }, home);
        if let Some(before) = before.filter(|_| client.journal.is_waiting()) {
            (*session, *home) = before;
            return None;
        }

        client.journal.end(self);
        Some(progress)
    }

    /// Runs one step of a command, and delivers its output to the container.
    pub(crate) fn advance_pod_kubectl(&mut self, mut command: Box<PodKubectl>) {
        let PodKubectl { node, session, home, client } = &mut *command;
        let is_wanted = self.kubelet(node).is_some_and(|kubelet| kubelet.awaits_tool(&client.call));
        let now = self.now;
        let progress = if is_wanted {
            self.step_pod_kubectl(session, home, client)
        } else {
            client.journal.end(self);
            Some(session.interrupt(now, &mut Connection { cluster: self, client }, home))
        };
        let Some(progress) = progress else {
            self.queue.schedule(now + STEP_MIN, Event::PodKubectl(command));
            return;
        };

        let text = |wanted: u8| -> String {
            let chunks = progress.printed.iter().filter(|(stream, _)| *stream == wanted);
            chunks.map(|(_, text)| text.as_str()).collect()
        };
        let err = client
            .unreachable
            .as_ref()
            .map_or_else(|| text(2), |why| text(2).replace(REFUSED, why));
        let (status, continues) = (progress.done.unwrap_or(0), progress.done.is_none());
        if is_wanted && !(continues && progress.printed.is_empty()) {
            let output =
                ToolOutput { out: text(1), err, status, continues, ..ToolOutput::default() };
            self.change_kubelet(node, |kubelet| kubelet.answer_tool(&client.call, &output, now));
        }
        if continues {
            let next = progress.next.unwrap_or(now).max(now + STEP_MIN);
            self.queue.schedule(next, Event::PodKubectl(command));
        } else {
            client.watches.iter().flatten().for_each(|watch| self.close_external_watch(*watch));
        }
    }
}

struct Connection<'a> {
    cluster: &'a mut Cluster,
    client: &'a mut Client,
}

impl Connection<'_> {
    /// Builds a request with the Pod's token. Fails with no response if the server can't be reached,
    /// and with its error if etcd has no leader.
    fn request(
        &self,
        method: &str,
        path: &str,
        headers: Headers<'_>,
    ) -> Result<HttpRequest, Response> {
        let is_up = self.cluster.server_running && self.client.unreachable.is_none();
        let token =
            self.client.credential("token").filter(|_| is_up).ok_or_else(Response::default)?;
        let mut request = HttpRequest::new(method, path).header("user-agent", "kubectl/v1.36.2");
        for (name, value) in headers {
            request = request.header(name, value);
        }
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

    fn cluster(&mut self) -> &mut Cluster {
        self.cluster
    }
}

impl kubectl::Server for Connection<'_> {
    fn http(&mut self, method: &str, path: &str, headers: Headers<'_>, body: &[u8]) -> Response {
        match self.request(method, path, headers) {
            Ok(request) => self.request_once(&request.body(body)),
            Err(response) => response,
        }
    }

    fn watch(&mut self, path: &str, headers: Headers<'_>) -> Result<u64, Response> {
        let request = self.request("GET", path, headers)?;
        let opened = self.once(["watch", path], &mut |context| {
            Some(context.cluster.open_kubectl_watch(&request).map(|watch| {
                context.client.watches.push(Some(watch));
                context.client.watches.len() as u64 - 1
            }))
        });
        opened.unwrap_or_else(|| Err(Response::default()))
    }

    fn poll_watch(&mut self, id: u64) -> Vec<Vec<u8>> {
        let watch = self.client.watches.get(id as usize).copied().flatten();
        self.once(["poll", "watch"], &mut |context| {
            watch.map(|watch| context.cluster.take_lines(watch)).unwrap_or_default()
        })
    }

    fn close_watch(&mut self, id: u64) {
        if !self.client.journal.is_waiting()
            && let Some(watch) = self.client.watches.get_mut(id as usize).and_then(Option::take)
        {
            self.cluster.close_external_watch(watch);
        }
    }

    fn open(&mut self, path: &str, headers: Headers<'_>) -> Result<u32, Response> {
        let request = self.request("POST", path, headers)?;
        self.open_once(&request).ok_or_else(Response::default)?.map_err(kubectl_response)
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
