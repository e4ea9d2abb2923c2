//! The cluster's external interface: HTTP requests to the API server, user commands and faults.

use api::object::Key;
use apiserver::WatchId;
use apiserver::http::{Forward, HttpRequest, Response};
use base::{Instant, Str, meter};
use runtime::LogOptions;
use terminal::workstation;

use crate::parked::{ApiRequest, ParkedId, Recipient};
use crate::streams::SEND_FAILED;
use crate::traffic::Client;
use crate::webhooks::Admission;
use crate::{Body, Cluster, Command, ComponentKind, Entry, Fault, Pid, RequestId, proxy};

/// The result of an HTTP request to the API server.
#[derive(Debug)]
pub enum HttpAnswer {
    /// A complete response.
    Response(Response),
    /// An open watch. Read its events with [`Cluster::take_http_watch_events`].
    Watch(HttpWatch),
}

/// A watch over HTTP.
#[derive(Debug)]
pub struct HttpWatch {
    /// The watch ID.
    pub id: WatchId,
    /// The `Content-Type` of the stream.
    pub content_type: Str,
    /// The initial bytes of the response body.
    pub first: Vec<u8>,
    /// The watch timeout in seconds.
    pub timeout: Option<i64>,
}

impl Cluster {
    /// Handles an external HTTP request, recording writes in the input log. Advances virtual time
    /// if the request has to wait for etcd or guest code; [`Cluster::ask_http`] leaves that to the caller.
    pub fn http(&mut self, request: HttpRequest) -> HttpAnswer {
        let mut answer = self.ask_http(request);
        loop {
            match answer {
                Ok(answer) => return answer,
                Err(later) => {
                    let next = self.next_event().unwrap_or(self.now + base::Duration::secs(1));
                    self.wait_until(next);
                    answer = self.answer_later(later);
                }
            }
        }
    }

    /// Starts to keep the HTTP requests that reach the API server, from the terminal and from outside.
    pub fn record_http_requests(&mut self) {
        self.inputs.http_requests = Some(Vec::new());
    }

    /// Returns the requests since [`Cluster::record_http_requests`].
    pub fn recorded_http_requests(&self) -> &[HttpRequest] {
        self.inputs.http_requests.as_deref().unwrap_or_default()
    }

    /// Handles a request without logging it or waiting for etcd.
    pub(crate) fn http_unlogged(&mut self, request: &HttpRequest) -> Result<HttpAnswer, ParkedId> {
        match self.refused_by_store(request) {
            Some(response) => Ok(HttpAnswer::Response(response)),
            None => self.http_now(request),
        }
    }

    /// Passes a request directly to the API server, and parks it if it waits for guest code.
    pub(crate) fn http_now(&mut self, request: &HttpRequest) -> Result<HttpAnswer, ParkedId> {
        self.inputs.note_http_request(request);
        let mut admission = self.parked.begin_admission();
        let answer = self.submit_http(&mut admission, request);
        answer.ok_or_else(|| self.park(ApiRequest::Http(Box::new(request.clone())), admission))
    }

    /// Submits an HTTP request. Returns `None` if it waits for guest code.
    pub(crate) fn submit_http(
        &mut self,
        admission: &mut Admission,
        request: &HttpRequest,
    ) -> Option<HttpAnswer> {
        let now = self.now;
        meter::count(|usage| {
            usage.requests += 1;
            usage.request_bytes += request.body.len() as u64;
            usage.stored_bytes += request.body.len() as u64;
        });

        Some(match self.with_webhooks(admission, &mut |server| server.http(now, request))? {
            apiserver::http::HttpAnswer::Response(response) => {
                meter::count(|usage| usage.request_bytes += response.body.len() as u64);
                self.pump();
                HttpAnswer::Response(response)
            }
            apiserver::http::HttpAnswer::Watch(stream) => {
                let watch = self.watches.insert_http(stream);
                self.pump();
                HttpAnswer::Watch(watch)
            }
            apiserver::http::HttpAnswer::Kubelet(forward) if forward.what == "proxy" => {
                HttpAnswer::Response(self.proxied(admission.id, request, &forward)?)
            }
            apiserver::http::HttpAnswer::Kubelet(forward) => {
                HttpAnswer::Response(self.ask_kubelet(request, &forward))
            }
        })
    }

    /// Returns the response for a client that can't read a watch.
    pub(crate) fn without_watch(&mut self, answer: HttpAnswer) -> Response {
        match answer {
            HttpAnswer::Response(response) => response,
            HttpAnswer::Watch(watch) => {
                self.close_external_watch(watch.id);
                Response { code: 500, headers: Vec::new(), body: Vec::new() }
            }
        }
    }

    /// Opens a watch for kubectl. The error is the response that it gets instead.
    pub(crate) fn open_kubectl_watch(
        &mut self,
        request: &HttpRequest,
    ) -> Result<WatchId, kubectl::Response> {
        match self.http_now(request) {
            Ok(HttpAnswer::Watch(watch)) => Ok(watch.id),
            Ok(HttpAnswer::Response(response)) => {
                Err(crate::workstation::access::kubectl_response(response))
            }
            Err(parked) => {
                // Only a `proxy` path makes a GET request wait, and that can't be watched.
                self.cancel_parked(parked);
                Err(kubectl::Response { code: 400, ..kubectl::Response::default() })
            }
        }
    }

    /// Drains the encoded events of all open HTTP watches.
    pub fn take_http_watch_events(&mut self) -> Vec<(WatchId, Vec<u8>)> {
        self.watches.take_http_frames(self.now, &mut self.server)
    }

    /// Closes an external watch.
    pub fn close_external_watch(&mut self, id: WatchId) {
        self.watches.close(id, &mut self.server);
    }

    /// Forwards an authorized `proxy` request to its target. Returns `None` if it waits for guest
    /// code, in which case it must be parked as `id`.
    fn proxied(
        &mut self,
        id: ParkedId,
        request: &HttpRequest,
        forward: &Forward,
    ) -> Option<Response> {
        let mut call = match proxy::call_to_target(request, forward) {
            Ok(call) => call,
            Err(response) => return Some(response),
        };

        if let Some(pid) = self.nodes.pid(&forward.node)
            && let Some(response) = proxy::kubelet_response(self.now, &self.processes[pid], &call)
        {
            return Some(response);
        }

        // The target's own node is exempt from NetworkPolicies, but the API server may not be.
        if let network::To::Ip(ip) = call.to
            && let Some(host) = self.api_server_denied((ip, call.port).into())
        {
            call.from = host;
        }
        let trace = self.send_request(Client::Proxy(id), &call)?;
        self.failures.note_api_server_request(self.now, &trace);
        Some(proxy::response_of(request, &trace))
    }

    fn ask_kubelet(&mut self, request: &HttpRequest, forward: &Forward) -> Response {
        let pid = match self.kubelet_of(forward) {
            Ok(pid) => pid,
            Err(response) => return response,
        };

        let now = self.now;
        match &self.processes[pid].body {
            Body::Kubelet(kubelet) if forward.what == "log" => {
                let (container, options) = LogOptions::read(&forward.query, now);
                match kubelet.log(&forward.pod.namespace, &forward.pod.name, &container, &options) {
                    Ok(log) => plain(200, self.log_text(log, &options)),
                    // The API server wraps the kubelet's error in a `Status`.
                    Err(error) => {
                        let status = api::wire::failure(400, "BadRequest", error);
                        apiserver::http::refusal(request, &status)
                    }
                }
            }
            _ => plain(400, "Upgrade request required".into()),
        }
    }

    /// Returns the kubelet that a request is forwarded to, or the error response if it is
    /// unreachable.
    pub(crate) fn kubelet_of(&self, forward: &Forward) -> Result<Pid, Response> {
        let Some(pid) = self.nodes.pid(&forward.node) else {
            return Err(plain(404, format!("node {:?} not found", forward.node)));
        };

        if !self.processes[pid].is_reachable() {
            let ip = self.fabric.node(&forward.node).and_then(|site| site.ips.first());
            let host = ip.map_or(forward.node.to_string(), |ip| ip.to_string());
            let container = forward.query.iter().find(|(key, _)| key == "container");
            let container = container.map(|(_, name)| format!("/{name}")).unwrap_or_default();

            let (operation, endpoint) = match forward.what.as_str() {
                "log" => ("Get".to_owned(), "containerLogs"),
                endpoint => (format!("{SEND_FAILED}: Post"), endpoint),
            };
            let address = format!("{host}:10250/{endpoint}/{}{container}", forward.pod);
            let reason = format!("dial tcp {host}:10250: connect: connection refused");
            return Err(plain(500, format!("{operation} \"https://{address}\": {reason}")));
        }
        Ok(pid)
    }

    /// Returns the latest reasons for which the simulator's limits made the API server refuse a write.
    pub fn limit_refusals(&self) -> Vec<String> {
        self.server.limit_refusals()
    }

    /// Builds a GET request, or a connection for `tcp://`, from a Pod (`namespace/name`), a node or
    /// outside the cluster.
    pub fn call_for(&self, from: &str, url: &str) -> Result<network::Call, String> {
        let call = crate::traffic::call_of(url)
            .ok_or_else(|| format!("{url} is not a valid http, https, tcp or udp URL"))?;
        self.call_from(from, call)
            .ok_or_else(|| format!("no node or Pod with an IP address matches {from}"))
    }

    /// Sends the request of [`Cluster::call_for`]. The clock advances only while guest code works on
    /// the reply.
    pub fn curl(&mut self, from: &str, url: &str) -> Result<network::Trace, String> {
        let call = self.call_for(from, url)?;
        Ok(self.begin_request(&call).unwrap_or_else(|id| self.await_response(id)))
    }

    /// Like [`Cluster::curl`], but records the request in the input log, and never advances the
    /// clock. A pending reply is the one that the request will get if no other input comes first.
    pub fn ask(&mut self, from: &str, url: &str) -> Result<network::Trace, String> {
        self.inputs.record(self.now, Command::Request { from: from.into(), url: url.into() });
        Ok(self.run_request(from, url)?.unwrap_or_else(|id| self.forecast_response(id)))
    }

    fn run_request(
        &mut self,
        from: &str,
        url: &str,
    ) -> Result<Result<network::Trace, RequestId>, String> {
        let command = self.inputs.current;
        let call = self
            .call_for(from, url)
            .inspect_err(|_| self.inputs.outcomes.end_request(command, None))?;
        let sent = self.begin_unattended_request(&call, Some(command));
        Ok(sent.inspect(|trace| {
            self.inputs.outcomes.end_request(command, Some(trace));
            self.traffic.requests.count(self.now, None, trace);
            self.note_user_request(&call, trace);
        }))
    }

    /// Records a command in the input log and runs it.
    pub fn command(&mut self, command: Command) {
        let number = self.inputs.record(self.now, command.clone());
        self.begin_outcome(number, &command);
        if matches!(command, Command::Fault(_)) {
            self.inputs.effects.note(number, crate::Effect::Direct);
        }

        let compat = self.compat_of_entry(self.log().len() - 1);
        if compat != self.config.compat {
            self.set_compat(compat);
        }

        // A scenario's own commands stay out of the history, where they would give away an incident.
        if let Command::Terminal(line) = &command {
            self.workstation.add_to_history(line);
        }
        self.run(&command);
    }

    /// Starts recording the outcome of a command that is about to run.
    fn begin_outcome(&mut self, number: u32, command: &Command) {
        match command {
            Command::Apply(_) | Command::Terminal(_) => {
                let session = self.sessions();
                self.inputs.outcomes.begin_session(session, number);
            }
            Command::Input { text, .. } if text == crate::EDITOR_CLOSED => {
                self.inputs.outcomes.count_writes(number)
            }
            Command::Fault(fault) if !self.has_target(fault) => self.inputs.outcomes.fail(number),
            _ => {}
        }
    }

    fn has_target(&self, fault: &Fault) -> bool {
        match fault {
            Fault::Crash { namespace, pod, .. } => {
                self.node_of(&Key::new(namespace.clone(), pod.clone())).is_some()
            }
            Fault::NodeOff(node)
            | Fault::CutLink(node)
            | Fault::StopMachine(node)
            | Fault::TerminateMachine(node) => {
                self.nodes.contains(node) || ComponentKind::parse(node).is_some()
            }
            _ => true,
        }
    }

    /// Replays an input log on a new cluster, leaving the clock at the last entry.
    pub fn replay(&mut self, log: &[Entry]) {
        for Entry { at, command } in log {
            self.run_until(*at);
            self.command(command.clone());
            self.streams.discard_output(&mut self.processes);
        }
    }

    /// Runs a command without logging it, as cluster startup and the timeline do.
    pub(crate) fn run(&mut self, command: &Command) {
        self.pause_skipping();
        if self.inputs.is_current_omitted() {
            // An empty session takes its place, so that later sessions keep their numbers.
            if matches!(command, Command::Apply(_) | Command::Terminal(_)) {
                workstation::open_session(self, "true");
            }
            return;
        }

        if matches!(command, Command::Apply(_) | Command::Terminal(_)) {
            self.failures.begin_session(self.sessions(), command);
        }
        let typed_into = match command {
            Command::Terminal(_) => Some(self.sessions()),
            Command::Input { session, .. } => Some(*session),
            _ => None,
        };
        if let Some(session) = typed_into {
            self.workstation.invocations.attribute(session, self.inputs.current);
        }

        match command {
            Command::Apply(yaml) => workstation::apply(self, yaml),
            Command::Terminal(line) => workstation::open_session(self, line),
            Command::File { name, text } => {
                // The editor can save a file on a node.
                self.workstation.invocations.latest_command = self.inputs.current;
                workstation::put_file(self, name, text);
            }
            Command::Download { resource, result } => {
                self.workstation.put_download(resource, result)
            }
            Command::Interrupt(session) => workstation::interrupt(self, *session),
            Command::Input { session, text } => workstation::type_into(self, *session, text),
            Command::HiddenInput { session, text } => {
                self.secret_values.note_hidden_input(text);
                workstation::type_into(self, *session, text);
            }
            Command::Panic(reason) => panic!("{reason}"),
            Command::Fault(fault) => {
                self.apply_fault(fault);
                match fault {
                    Fault::Unplug(component, _) | Fault::ShutDown(component, _) => {
                        self.hold_static_pods(*component, true);
                    }
                    Fault::Plug(component, _) => self.hold_static_pods(*component, false),
                    _ => {}
                }
            }
            Command::Request { from, url } => {
                // Only the request's side effects matter here; the original caller already has the
                // result.
                let _ = self.run_request(from, url);
            }
            Command::Open { path, who } => {
                let request = HttpRequest::local("POST", path).identified(who);
                if let Err(parked) = self.begin_stream(&request) {
                    self.parked.set_recipient(parked, Recipient::Nobody);
                }
            }
            Command::Feed { stream, channel, text } => {
                self.write_stream(*stream, *channel, &base::bytes::bytes(text));
            }
            Command::Close(stream) => self.end_stream(*stream),
            Command::Http { method, path, content_type, body, who } => {
                let request = HttpRequest::local(method, path).identified(who);
                let mut request = request.body(body.as_bytes());
                if !content_type.is_empty() {
                    request = request.header("content-type", content_type);
                }
                request.command = self.inputs.current;

                if let Ok(request) = self.begin_http(request, false) {
                    if let Err(parked) = self.http_unlogged(&request) {
                        self.parked.set_recipient(parked, Recipient::Nobody);
                    }
                    self.pump();
                }
            }
        }
    }

    pub(crate) fn apply_fault(&mut self, fault: &Fault) {
        self.pause_skipping();
        if self.apply_etcd_fault(fault) {
            return;
        }

        let now = self.now;
        match fault {
            Fault::NodeOff(node) => self.power_off(node),
            Fault::NodeOn(node) => match self.cloud() {
                Some(cloud) if cloud.is_stopped(node) => self.change_cloud(fault),
                _ => self.power_on(node),
            },
            Fault::StopMachine(_)
            | Fault::StartMachine(_)
            | Fault::TerminateMachine(_)
            | Fault::CutCloud
            | Fault::MendCloud => self.change_cloud(fault),
            Fault::CutLink(node) | Fault::MendLink(node) => {
                let cut = matches!(fault, Fault::CutLink(_));
                let Some(pid) = self.nodes.pid(node) else { return };
                self.processes[pid].link.set_partitioned(cut);
                self.fabric.links.set_isolated(node, cut);
                if !cut {
                    self.reconnect(pid);
                }
            }
            Fault::Unplug(ComponentKind::ApiServer, _) => {
                self.server_running = false;
                self.reset_api_connections();
            }
            Fault::Plug(ComponentKind::ApiServer, _) => self.server_running = true,
            Fault::Unplug(ComponentKind::KubeProxy, node) if !node.is_empty() => {
                if let Some(proxy) = self.processes.proxy_mut() {
                    proxy.stop(node, now);
                }
            }
            Fault::Plug(ComponentKind::KubeProxy, node) if !node.is_empty() => {
                if let Some(proxy) = self.processes.proxy_mut() {
                    proxy.resume(node);
                }
            }
            Fault::ShutDown(component, node) => self.shut_down_gracefully(*component, node),
            Fault::Unplug(component, node) => {
                self.pids_of(*component, node).into_iter().for_each(|pid| self.stop(pid));
            }
            Fault::Plug(component, node) => {
                if self.nodes.has_power(node) {
                    self.pids_of(*component, node).into_iter().for_each(|pid| self.start(pid));
                }
            }
            Fault::Crash { namespace, pod, container, code } => {
                let key = Key::new(namespace.clone(), pod.clone());
                if let Some(pid) = self.node_of(&key) {
                    self.processes.with_kubelet(pid, |kubelet| {
                        kubelet.crash(now, namespace, pod, container, *code);
                    });
                    self.schedule_output(pid, client::Outbox::default());
                }
            }
        }
    }

    /// Lets a component's processes send their last requests, such as releasing a Lease, then stops
    /// them.
    fn shut_down_gracefully(&mut self, component: ComponentKind, node: &Str) {
        let running = |pid: &usize| self.processes[*pid].running;
        let pids: Vec<_> = self.pids_of(component, node).into_iter().filter(running).collect();
        for pid in pids {
            let mut out = client::Outbox::default();
            self.processes[pid].body.part().shut_down(self.now, &mut out);
            self.schedule_output(pid, out);
        }

        self.apply_fault(&Fault::Unplug(component, node.clone()));
    }

    /// Powers off a node.
    pub(crate) fn power_off(&mut self, node: &Str) {
        let Some(pid) = self.nodes.pid(node) else { return };
        self.stop(pid);
        self.nodes.power_off(node);
        self.processes.with_kubelet(pid, |kubelet| kubelet.power_off());
        self.sync_disks(pid);
        self.network_changed(pid);

        if node == self.control_plane() {
            self.assume_control_plane_survives();
        }
    }

    /// Records an assumption about an object, unless the API server can't store its Event.
    pub(crate) fn assume(&mut self, object: &api::Object, message: &str) {
        let is_known = self.server.assumptions_of(object).iter().any(|it| it.message == message);
        if self.server_running && self.store_answers() && !is_known {
            self.pause_skipping();
            self.server.assume_for_host(self.now, object, message.into());
            self.pump();
        }
    }

    /// Powers on a node.
    pub(crate) fn power_on(&mut self, node: &Str) {
        let Some(pid) = self.nodes.pid(node) else { return };
        let was_off = self.nodes.power_on(node);
        if !was_off || self.boot_services(node) {
            self.start(pid);
        }
    }

    /// Returns the process ID of the kubelet that runs a Pod.
    pub(crate) fn node_of(&self, pod: &Key) -> Option<usize> {
        use api::Kind as _;
        let object = self.server.get(api::core::v1::Pod::INFO, &pod.namespace, &pod.name)?;
        let node = object.get::<api::core::v1::Pod>()?.spec.node_name.clone();
        self.nodes.pid(&node)
    }

    /// Returns the virtual time elapsed since [`Instant::START`].
    pub fn since_start(&self) -> base::Duration {
        self.now - Instant::START
    }
}

/// Builds a plain text response.
pub(crate) fn plain(code: u16, body: String) -> Response {
    Response {
        code,
        headers: vec![("content-type".into(), "text/plain".into())],
        body: body.into_bytes(),
    }
}

/// Converts a mutating HTTP request into an input log command.
pub(crate) fn logged(request: &HttpRequest) -> Command {
    let path = match request.query.is_empty() {
        true => request.path.clone(),
        false => format!("{}?{}", request.path, request.query).into(),
    };
    Command::Http {
        method: request.method.clone(),
        path,
        content_type: request.value("content-type").unwrap_or("").into(),
        body: String::from_utf8_lossy(&request.body).into_owned().into(),
        who: request.identity().into(),
    }
}

pub(crate) fn refused() -> Response {
    Response {
        code: 503,
        headers: vec![("content-type".into(), "text/plain".into())],
        body: b"the API server is not running".to_vec(),
    }
}
