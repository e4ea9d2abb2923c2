//! Connects kubectl commands in the terminal to the cluster.

use base::{BTreeMap, Str};
use etcd::members::NoAnswer;
use kubectl::secrets::SecretEntry;
use kubectl::{Headers, Response};
use shell::Files;
use shell::files::{NOT_DOWNLOADED, Node, WITHHELD, is_placeholder, join};

use super::Asked;
use super::downloads::Downloads;
use super::journal::{Awaited, Journal, Journaled};
use super::node_mounts::login_node;
use crate::ClusterAccess;
use crate::access::{ApiRequest, EtcdOperation, HOSTS_FILE, WatchId};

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
    pub fn close_from(&mut self, opened: u64, cluster: &mut dyn ClusterAccess) {
        let late: Vec<u64> = self.open.keys().copied().filter(|id| *id > opened).collect();
        let late = late.iter().filter_map(|id| self.open.remove(id));
        late.for_each(|watch| cluster.close_watch(watch));
    }

    /// Closes all open watches.
    pub fn close(&mut self, cluster: &mut dyn ClusterAccess) {
        std::mem::take(&mut self.open).into_values().for_each(|watch| cluster.close_watch(watch));
    }
}

/// A command's access to the cluster, the terminal's files and its watches.
pub(super) struct KubectlContext<'a, 'b> {
    pub cluster: &'a mut dyn ClusterAccess,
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
    pub waits: Option<EtcdOperation>,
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
    pub fn at_once(cluster: &dyn ClusterAccess) -> EtcdResult {
        if cluster.is_etcd_available() {
            EtcdResult::Yes
        } else {
            EtcdResult::No(NoAnswer::TimedOut)
        }
    }
}

impl KubectlContext<'_, '_> {
    /// Returns a substitute response if the request cannot run because etcd is unavailable or has
    /// not responded yet.
    fn withheld(&mut self, request: &ApiRequest<'_>) -> Option<Response> {
        if self.waits.is_some() || self.journal.is_waiting() {
            return Some(Response::default());
        }

        let operation = self.cluster.awaited_etcd_operation(request)?;
        match self.etcd_result {
            EtcdResult::Yes => None,
            EtcdResult::No(error) => Some(self.cluster.etcd_failure(request, operation, error)),
            EtcdResult::Not | EtcdResult::Asked => {
                self.waits = Some(operation);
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

    /// Returns a request without a body.
    fn request<'r>(
        &self,
        method: &'r str,
        target: &'r str,
        headers: Headers<'r>,
    ) -> ApiRequest<'r> {
        ApiRequest { method, target, headers, body: &[], command: self.command }
    }
}

impl Journaled for KubectlContext<'_, '_> {
    fn journal(&mut self) -> &mut Journal {
        &mut self.journal
    }

    fn cluster(&mut self) -> &mut dyn ClusterAccess {
        self.cluster
    }
}

impl kubectl::Server for KubectlContext<'_, '_> {
    fn http(&mut self, method: &str, path: &str, headers: Headers<'_>, body: &[u8]) -> Response {
        if !self.cluster.is_api_server_running() {
            return Response::default();
        }

        let request = ApiRequest { body, ..self.request(method, path, headers) };
        if let Some(response) = self.withheld(&request) {
            return response;
        }
        self.request_once(method, request.path(), &|context| {
            context.cluster.send_api_request(&request)
        })
    }

    fn note_secret(&mut self, entries: Vec<SecretEntry>) {
        self.cluster.note_secret(entries);
    }

    fn assume(&mut self, kind: &'static api::KindInfo, key: &api::Key, message: &str) {
        if let Some(object) = self.cluster.get_object(kind, &key.namespace, &key.name) {
            self.cluster.note_assumption(&object, message);
        }
    }

    fn watch(&mut self, path: &str, headers: Headers<'_>) -> Result<u64, Response> {
        let request = self.request("GET", path, headers);
        if let Some(response) = self.withheld(&request) {
            return Err(response);
        }

        let opened = self.once(["watch", path], &mut |context| {
            let watch = context.cluster.open_watch(&request);
            Some(watch.map(|watch| context.watches.add(watch)))
        });
        opened.unwrap_or_else(|| Err(Response::default()))
    }

    fn poll_watch(&mut self, id: u64) -> Vec<Vec<u8>> {
        let watch = self.watches.open.get(&id).copied();
        self.once(["poll", "watch"], &mut |context| {
            watch.map(|watch| context.cluster.poll_watch(watch)).unwrap_or_default()
        })
    }

    fn close_watch(&mut self, id: u64) {
        if !self.journal.is_waiting()
            && let Some(watch) = self.watches.open.remove(&id)
        {
            self.cluster.close_watch(watch);
        }
    }

    fn open(&mut self, path: &str, headers: Headers<'_>) -> Result<u32, Response> {
        let request = self.request("POST", path, headers);
        if let Some(response) = self.withheld(&request) {
            return Err(response);
        }

        let opened =
            self.open_once(request.path(), &|context| context.cluster.connect_stream(&request));
        if let Some(Ok(stream)) = &opened {
            self.cluster.workstation_mut().note_stream(self.line, *stream);
        }
        opened.ok_or_else(Response::default)?.map_err(|refusal| self.cluster.stream_error(refusal))
    }

    fn feed(&mut self, stream: u32, channel: u8, bytes: &[u8]) {
        self.once(["feed", "stream"], &mut |context| {
            context.cluster.write_to_stream(stream, channel, bytes)
        });
    }

    fn take(&mut self, stream: u32) -> Vec<(u8, Vec<u8>)> {
        self.once(["take", "stream"], &mut |context| context.cluster.drain_stream(stream))
    }

    fn close(&mut self, stream: u32) {
        self.once(["close", "stream"], &mut |context| context.cluster.disconnect_stream(stream));
    }

    fn node(&self) -> Option<Str> {
        let own = || self.cluster.is_terminal_on_node().then(|| self.cluster.control_plane_host());
        login_node(&self.files).or_else(own).cloned()
    }

    fn published_url(&self) -> Option<Str> {
        Some(self.cluster.current_cluster().access.server)
    }

    fn compat(&self) -> compat::Compat {
        self.cluster.compat()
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
                context.cluster.workstation_mut().print(context.line, &format!("{path}: {why}\n"));
            }
            contents.ok().map(|text| text.to_string())
        })
    }

    fn optional_file(&mut self, path: &str) -> Option<String> {
        const READ_BY_ALL: u16 = 0o444;

        let node = self.files.node(&join(self.folder, path))?;
        if node.remote().is_some() || node.mode & READ_BY_ALL != READ_BY_ALL {
            return self.file(path);
        }
        node.text().filter(|text| !is_placeholder(text)).map(Str::to_string)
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
        self.cluster.resolve_host(name, &self.files.read(HOSTS_FILE).unwrap_or_default())
    }

    fn send(&mut self, from: &str, url: &str, call: network::Call) -> Option<network::Trace> {
        let call = match from {
            "" => Some(self.cluster.address_shell_call(call, &self.files)),
            pod => self.cluster.address_call(pod, call),
        };
        let sent = self.awaitable(["send", url], &mut |context| {
            let begun = call.as_ref().map(|call| context.cluster.begin_call(call));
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
                context.cluster.record_call(call, &trace);
            }
            let at = context.cluster.now();
            let asked = Asked { at, from: from.into(), url: url.into(), trace: trace.clone() };
            context.cluster.workstation_mut().note_asked(context.line, asked);
        });
        Some(trace)
    }
}
