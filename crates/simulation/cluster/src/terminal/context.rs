//! Connects kubectl commands in the terminal to the cluster.

use apiserver::{Needs, WatchId};
use kubectl::{Headers, Response};
use shell::files::{NOT_DOWNLOADED, WITHHELD};

use super::*;
use crate::journal::{Awaited, Journal, Journaled, kubectl_response};
use crate::quorum::no_answer;
use crate::streams::refused_late;
use crate::traffic::HOSTS_FILE;

/// The watches that a command has open.
#[derive(Clone, Default)]
pub(super) struct Watches {
    open: BTreeMap<u64, WatchId>,
    opened: u64,
}

impl Watches {
    /// Returns the number of watches opened so far.
    pub fn opened(&self) -> u64 {
        self.opened
    }

    /// Adds a watch, and returns the command's ID for it.
    fn add(&mut self, watch: WatchId) -> u64 {
        self.opened += 1;
        self.open.insert(self.opened, watch);
        self.opened
    }

    /// Closes the watches opened after the first `opened`.
    pub fn close_from(&mut self, opened: u64, cluster: &mut Cluster) {
        let late: Vec<u64> = self.open.keys().copied().filter(|id| *id > opened).collect();
        let late = late.iter().filter_map(|id| self.open.remove(id));
        late.for_each(|watch| cluster.close_external_watch(watch));
    }

    /// Closes all open watches.
    pub fn close(&mut self, cluster: &mut Cluster) {
        std::mem::take(&mut self.open)
            .into_values()
            .for_each(|watch| cluster.close_external_watch(watch));
    }
}

/// A command's access to the cluster, the terminal's files and its watches.
pub(super) struct KubectlContext<'a, 'b> {
    pub cluster: &'a mut Cluster,
    pub files: Files<'b>,
    pub downloads: &'a mut Downloads,
    pub folder: &'a Str,
    /// The session that the command belongs to.
    pub line: usize,
    /// The number of the log entry that its writes are attributed to.
    pub command: u32,
    pub watches: &'a mut Watches,
    /// The etcd result for the current step.
    pub etcd_result: EtcdResult,
    /// Set if the current step has to wait for etcd, in which case it is rolled back.
    pub waits: Option<Needs>,
    /// What the current step has done, in case it has to wait for guest code.
    pub journal: Journal,
}

/// The etcd result for one step of a command.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(super) enum EtcdResult {
    /// Nothing has been submitted to etcd.
    #[default]
    Not,
    /// The result is pending.
    Asked,
    /// The step may proceed.
    Yes,
    /// etcd is unavailable.
    No(NoAnswer),
}

impl EtcdResult {
    /// Returns the result for a step that cannot wait: success if etcd has a leader.
    pub fn at_once(cluster: &Cluster) -> EtcdResult {
        if cluster.store_answers() { EtcdResult::Yes } else { EtcdResult::No(NoAnswer::TimedOut) }
    }
}

impl KubectlContext<'_, '_> {
    /// Returns a substitute response if the request cannot run because etcd is unavailable or has
    /// not responded yet.
    fn withheld(&mut self, request: &HttpRequest) -> Option<Response> {
        if self.waits.is_some() || self.journal.is_waiting() {
            return Some(Response::default());
        }
        let needs = self.cluster.must_wait(|| Needs::of_http(request))?;
        match self.etcd_result {
            EtcdResult::Yes => None,
            EtcdResult::No(why) => Some(kubectl_response(no_answer(request, needs, why))),
            EtcdResult::Not | EtcdResult::Asked => {
                self.waits = Some(needs);
                Some(Response::default())
            }
        }
    }

    /// Calls `act` with the files that a path is in. Shells on nodes share the terminal's kubeconfig.
    fn with_files<R>(&mut self, path: &str, act: impl FnOnce(&mut Files<'_>, &str) -> R) -> R {
        let path = join(self.folder, path);
        let root = self.files.root.clone();
        if path == kubectl::kubeconfig::DEFAULT_PATH.as_str() {
            self.files.root = None;
        }

        let result = act(&mut self.files, &path);
        self.files.root = root;
        result
    }

    fn request(&self, method: &str, path: &str, headers: Headers<'_>, body: &[u8]) -> HttpRequest {
        let mut request = HttpRequest::local(method, path).header("user-agent", "kubectl/v1.36.2");
        for (name, value) in headers {
            request = request.header(name, value);
        }
        if !body.is_empty() {
            request = request.body(body);
        }
        request.command = self.command;
        request
    }
}

impl Journaled for KubectlContext<'_, '_> {
    fn journal(&mut self) -> &mut Journal {
        &mut self.journal
    }

    fn cluster(&mut self) -> &mut Cluster {
        self.cluster
    }
}

impl kubectl::Server for KubectlContext<'_, '_> {
    fn http(&mut self, method: &str, path: &str, headers: Headers<'_>, body: &[u8]) -> Response {
        if !self.cluster.server_running {
            return Response::default();
        }
        let request = self.request(method, path, headers, body);
        if let Some(response) = self.withheld(&request) {
            return response;
        }
        self.request_once(&request)
    }

    fn watch(&mut self, path: &str, headers: Headers<'_>) -> Result<u64, Response> {
        let request = self.request("GET", path, headers, &[]);
        if let Some(response) = self.withheld(&request) {
            return Err(response);
        }
        let opened = self.once(["watch", path], &mut |context| {
            Some(
                context
                    .cluster
                    .open_kubectl_watch(&request)
                    .map(|watch| context.watches.add(watch)),
            )
        });
        opened.unwrap_or_else(|| Err(Response::default()))
    }

    fn poll_watch(&mut self, id: u64) -> Vec<Vec<u8>> {
        let watch = self.watches.open.get(&id).copied();
        self.once(["poll", "watch"], &mut |context| {
            watch.map(|watch| context.cluster.take_lines(watch)).unwrap_or_default()
        })
    }

    fn close_watch(&mut self, id: u64) {
        if !self.journal.is_waiting()
            && let Some(watch) = self.watches.open.remove(&id)
        {
            self.cluster.close_external_watch(watch);
        }
    }

    fn open(&mut self, path: &str, headers: Headers<'_>) -> Result<u32, Response> {
        let request = self.request("POST", path, headers, &[]);
        if let Some(response) = self.withheld(&request) {
            return Err(response);
        }
        self.open_once(&request).ok_or_else(Response::default)?.map_err(|refusal| {
            let late = refused_late(&refusal);
            let refusal = kubectl_response(refusal);
            Response { body: late.unwrap_or_else(|| refusal.body.clone()), ..refusal }
        })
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

    fn is_on_node(&self) -> bool {
        self.files.root.is_some() || self.cluster.has_terminal_on_node()
    }

    fn is_lenient(&self) -> bool {
        self.cluster.has_lenient_tools
    }

    fn is_internet(&mut self, call: &network::Call) -> bool {
        self.reaches_stand_in(call)
    }

    fn download(&mut self, resource: &str) -> Result<Str, kubectl::DownloadError> {
        self.use_download(resource)
    }

    fn check_out(&mut self, resource: &str, directory: &str) -> Result<(), String> {
        self.create_checkout(resource, directory)
    }

    fn file(&mut self, path: &str) -> Option<String> {
        self.once(["read", path], &mut |context| {
            let contents = context.with_files(path, |files, path| files.load(path));
            if let Err(why @ (WITHHELD | NOT_DOWNLOADED)) = contents {
                // The caller can only report that the file is missing.
                context.cluster.print(context.line, &format!("{path}: {why}\n"), None);
            }
            contents.ok().map(|text| text.to_string())
        })
    }

    fn entry(&mut self, path: &str) -> Option<Node> {
        let path = join(self.folder, path);
        let node = self.once(["stat", &path], &mut |context| {
            context.files.link(&path).filter(|node| context.files.open(node).is_ok())
        });
        node.or_else(|| kubectl::Server::file(self, &path).map(Node::file))
    }

    fn write(&mut self, path: &str, text: &str) -> Result<(), String> {
        if self.waits.is_some() {
            return Ok(());
        }
        let error = self.once(["write", path], &mut |context| {
            context
                .with_files(path, |files, path| files.write(path, text, false))
                .err()
                .map(String::from)
        });
        error.map_or(Ok(()), Err)
    }

    fn remove(&mut self, path: &str) {
        if self.waits.is_none() {
            // A file that is already gone needs no removal.
            self.once(["remove", path], &mut |context| {
                let _ = context.files.remove(&join(context.folder, path));
            });
        }
    }

    fn make_folder(&mut self, path: &str) {
        let path = join(self.folder, path);
        let ends = path.match_indices('/').skip(1).map(|(end, _)| end).chain([path.len()]);
        for end in ends.filter(|_| self.waits.is_none() && !self.journal.is_waiting()) {
            // Ignore errors here. They are reported when the file is written.
            let _ = self.files.make(&path[..end], shell::files::Kind::Dir, 0o755);
        }
    }

    fn folder(&mut self, path: &str) -> Vec<String> {
        self.files.list(&join(self.folder, path))
    }

    fn known_host(&mut self, name: &str) -> Option<network::IpAddr> {
        self.cluster.look_up_host(name, &self.files.read(HOSTS_FILE).unwrap_or_default())
    }

    fn send(&mut self, from: &str, url: &str, call: network::Call) -> Option<network::Trace> {
        let call = match from {
            "" => Some(self.cluster.call_from_shell(call, &self.files)),
            pod => self.cluster.call_from(pod, call),
        };
        let sent = self.awaitable(["send", url], &mut |context| {
            let begun = call.as_ref().map(|call| context.cluster.begin_request(call));
            begun.transpose().map_err(Awaited::Network)
        });
        let Some(trace) = sent else {
            // This attempt is discarded, and a trace that has waited makes curl end it.
            let trace =
                network::Trace::local(network::Outcome::Answered(network::Response::Connected));
            return Some(network::Trace { transfer: network::Transfer::Awaited, ..trace });
        };

        let trace = trace?;
        self.once(["record", url], &mut |context| {
            if let Some(call) = &call {
                context.cluster.record_request(&trace, &call.from);
                context.cluster.note_user_request(call, &trace);
            }
            let at = context.cluster.now;
            let asked = Asked { at, from: from.into(), url: url.into(), trace: trace.clone() };
            context.cluster.note_asked(context.line, asked);
        });
        Some(trace)
    }
}

impl Cluster {
    /// Drains an external watch's events as encoded lines.
    pub(crate) fn take_lines(&mut self, watch: WatchId) -> Vec<Vec<u8>> {
        let Some((stream, events)) = self.watches.take_http_events(watch) else {
            return Vec::new();
        };
        events.iter().map(|event| self.server.frame(self.now, stream, event)).collect()
    }
}
