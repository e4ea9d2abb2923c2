//! Gives the user's machine its access to the clock, the API server, etcd, the network and the nodes.

use std::sync::Arc;

use api::wire::{Trigger, WatchSpec};
use api::{KindInfo, Object};
use apiserver::Needs;
use apiserver::http::{HttpRequest, warning_header};
use base::{Instant, Str};
use etcd::Etcd;
use etcd::members::{MemberState, NoAnswer};
use kubectl::Response;
use kubectl::secrets::SecretEntry;
use network::{Call, IpAddr, Journey, Segment, Trace};
use runtime::etcd_files::Summary;
use runtime::log::Log;
use runtime::machine::{NodeProcess, NodeUsage, Signal};
use runtime::{Image, ImageRegistry, Machine, Reference};
use shell::Files;
use shell::files::Tree;
use sim::Ticket;
use terminal::access::{
    ApiAccess, ApiRequest, ApiResult, EtcdAccess, EtcdOperation, LocalSender, NetworkAccess,
    NodeAccess, ParkedId, RequestId, Timer, WatchId,
};
use terminal::programs::UserKeys;
use terminal::{ClusterAccess, Workstation};

use crate::engine::Event;
use crate::parked::{self, Recipient};
use crate::quorum::{Waits, no_answer};
use crate::traffic::Client;
use crate::{ApiServerState, Cluster, ComponentKind, Pid, boot, local_engine, refused_late};

/// Stands for the terminal where a socket or a call names a node's kubelet.
pub(crate) const TERMINAL_PID: Pid = Pid::MAX - 1;

impl ClusterAccess for Cluster {
    fn workstation(&self) -> &Workstation {
        &self.workstation
    }

    fn workstation_mut(&mut self) -> &mut Workstation {
        &mut self.workstation
    }

    fn now(&self) -> Instant {
        self.now
    }

    fn seed(&self) -> u64 {
        self.config.seed
    }

    fn set_timer(&mut self, at: Instant, timer: Timer) -> Ticket {
        let event = match timer {
            Timer::Sessions => Event::Sessions,
            Timer::Containers => Event::LocalContainers,
        };
        self.queue.schedule(at, event)
    }

    fn cancel_timer(&mut self, ticket: Ticket) {
        self.queue.cancel(ticket);
    }

    fn step_before(&mut self, deadline: Instant) -> bool {
        Cluster::step_before(self, deadline)
    }

    fn run_until(&mut self, until: Instant) {
        Cluster::run_until(self, until);
    }

    fn command_number(&self) -> u32 {
        self.inputs.current
    }

    fn note_session_end(&mut self, session: usize, status: i32) {
        self.inputs.outcomes.end_session(session, status);
        self.note_command_result(session, status);
    }

    fn has_run_code(&self) -> bool {
        self.has_run_code
    }

    fn note_code_run(&mut self) {
        self.has_run_code = true;
    }

    fn compat(&self) -> crate::Compat {
        self.config.compat
    }
}

/// The warning that explains a timeout to the terminal's user.
const WITHOUT_ETCD_WARNING: &str = "The API server can't reach etcd. The simulator reports that \
    at once. A real API server fails only after a long wait, and later crashes.";

impl ApiAccess for Cluster {
    fn is_api_server_running(&self) -> bool {
        self.api_server_state().is_listening()
    }

    fn is_api_server_without_etcd(&self) -> bool {
        self.api_server_state() == ApiServerState::WithoutEtcd
    }

    fn api_server_address(&self) -> &'static str {
        apiserver::bootstrap::ADDRESS
    }

    fn get_object(&self, kind: &'static KindInfo, namespace: &str, name: &str) -> Option<Object> {
        self.server.get(kind, namespace, name)
    }

    fn list_objects(&self, kind: &'static KindInfo, namespace: &str) -> Vec<Object> {
        let spec = WatchSpec { namespace: namespace.into(), ..WatchSpec::all(kind) };
        self.server.list(&spec).unwrap_or_default().items
    }

    fn has_just_written_workload(&self, command: u32) -> bool {
        let mut writes = self.server.writes().take_while(|write| write.time == self.now);
        writes.any(|write| {
            write.cause.trigger == Trigger::Command(command)
                && matches!(write.kind.kind, "Deployment" | "StatefulSet" | "DaemonSet")
        })
    }

    fn send_api_request(&mut self, request: &ApiRequest<'_>) -> Result<Response, ParkedId> {
        if self.api_server_state() == ApiServerState::WithoutEtcd
            && let Some(timeout) = self.outage_response()
        {
            let mut response = kubectl_response(timeout);
            response.headers.push(("warning".into(), warning_header(WITHOUT_ETCD_WARNING).into()));
            return Ok(response);
        }
        send_for_kubectl(self, &http_request(request))
    }

    fn note_secret(&mut self, entries: Vec<SecretEntry>) {
        self.secret_values.writes.add(entries);
    }

    fn note_assumption(&mut self, object: &Object, message: &str) {
        self.assume(object, message);
    }

    fn take_api_result(&mut self, id: ParkedId) -> Option<ApiResult> {
        let result = self.parked.take_result(parked::ParkedId(id.0))?;
        Some(result.map_err(kubectl_response))
    }

    fn cancel_api_request(&mut self, id: ParkedId) {
        self.cancel_parked(parked::ParkedId(id.0));
    }

    fn detach_api_request(&mut self, id: ParkedId) {
        self.parked.set_recipient(parked::ParkedId(id.0), Recipient::Nobody);
    }

    fn open_watch(&mut self, request: &ApiRequest<'_>) -> Result<WatchId, Response> {
        self.open_kubectl_watch(&http_request(request)).map(|id| WatchId(id.0))
    }

    fn poll_watch(&mut self, id: WatchId) -> Vec<Vec<u8>> {
        let Some((stream, events)) = self.watches.take_http_events(apiserver::WatchId(id.0)) else {
            return Vec::new();
        };
        events.iter().map(|event| self.server.frame(self.now, stream, event)).collect()
    }

    fn close_watch(&mut self, id: WatchId) {
        self.close_external_watch(apiserver::WatchId(id.0));
    }

    fn connect_stream(&mut self, request: &ApiRequest<'_>) -> Result<ApiResult, ParkedId> {
        connect_for_kubectl(self, &http_request(request))
    }

    fn stream_error(&self, refusal: Response) -> Response {
        let Response { code, headers, body } = refusal;
        let mut refusal = apiserver::http::Response { code, headers, body };
        if let Some(status) = refused_late(&refusal) {
            refusal.body = status;
        }
        kubectl_response(refusal)
    }

    fn write_to_stream(&mut self, stream: u32, channel: u8, bytes: &[u8]) {
        self.write_stream(stream, channel, bytes);
    }

    fn drain_stream(&mut self, stream: u32) -> Vec<(u8, Vec<u8>)> {
        self.take_stream(stream)
    }

    fn disconnect_stream(&mut self, stream: u32) {
        self.end_stream(stream);
    }
}

/// Converts a request of the user's machine, whose client is trusted.
fn http_request(request: &ApiRequest<'_>) -> HttpRequest {
    let local = HttpRequest::local(request.method, request.target);
    let http = with_kubectl_headers(local, request.headers).body(request.body);
    HttpRequest { command: request.command, ..http }
}

/// Adds kubectl's `user-agent`, and then `headers`.
pub(crate) fn with_kubectl_headers(
    request: HttpRequest,
    headers: kubectl::Headers<'_>,
) -> HttpRequest {
    let request = request.header("user-agent", &format!("kubectl/{}", api::version::FULL));
    headers.iter().fold(request, |request, (name, value)| request.header(name, value))
}

/// Sends a request of kubectl. Fails with an ID if the response has to wait for guest code.
pub(crate) fn send_for_kubectl(
    cluster: &mut Cluster,
    request: &HttpRequest,
) -> Result<Response, ParkedId> {
    let answer = cluster.http_now(request).map_err(|id| ParkedId(id.0))?;
    cluster.pump();
    Ok(kubectl_response(cluster.without_watch(answer)))
}

/// Opens a stream for kubectl. Fails with an ID if that has to wait for guest code.
pub(crate) fn connect_for_kubectl(
    cluster: &mut Cluster,
    request: &HttpRequest,
) -> Result<ApiResult, ParkedId> {
    let result = cluster.begin_stream(request).map_err(|id| ParkedId(id.0))?;
    Ok(result.map_err(kubectl_response))
}

/// Converts the API server's response for kubectl.
pub(crate) fn kubectl_response(response: apiserver::http::Response) -> Response {
    Response { code: response.code, headers: response.headers, body: response.body }
}

impl EtcdAccess for Cluster {
    fn has_etcd_members(&self) -> bool {
        self.quorum.is_some()
    }

    fn is_etcd_available(&self) -> bool {
        self.store_answers()
    }

    fn awaited_etcd_operation(&self, request: &ApiRequest<'_>) -> Option<EtcdOperation> {
        match self.must_wait(|| Needs::of_http(&http_request(request)))? {
            Needs::Nothing => None,
            Needs::Read => Some(EtcdOperation::Read),
            Needs::Write => Some(EtcdOperation::Write),
        }
    }

    fn wait_for_etcd(&mut self, operation: EtcdOperation, command: u64) {
        self.wait_for_members(needs(operation), Waits::Command(command));
    }

    fn etcd_failure(
        &self,
        request: &ApiRequest<'_>,
        operation: EtcdOperation,
        error: NoAnswer,
    ) -> Response {
        kubectl_response(no_answer(&http_request(request), needs(operation), error))
    }

    fn etcd_member_states(&self) -> Vec<MemberState> {
        self.etcd_members()
    }

    fn etcd_member_name(&self, member: &MemberState) -> &'static str {
        ComponentKind::Etcd(member.id).as_str()
    }

    fn is_etcd_pod_broken(&self) -> bool {
        self.static_pod_is_broken("etcd") || self.etcd_data.is_closed()
    }

    fn registry_keys(&self) -> &Etcd<Object> {
        self.server.etcd()
    }

    fn save_snapshot(&mut self) -> Summary {
        self.save_etcd()
    }

    fn has_snapshot(&self, summary: Summary) -> bool {
        self.etcd_data.has(summary)
    }

    fn user_keys(&self) -> &UserKeys {
        &self.user_keys
    }

    fn note_key_change(&mut self) {
        self.note_direct_effect();
    }

    fn user_keys_mut(&mut self) -> &mut UserKeys {
        &mut self.user_keys
    }
}

fn needs(operation: EtcdOperation) -> Needs {
    match operation {
        EtcdOperation::Read => Needs::Read,
        EtcdOperation::Write => Needs::Write,
    }
}

impl NetworkAccess for Cluster {
    fn internet(&self) -> &network::Outside {
        &self.config.outside
    }

    fn is_terminal_on_node(&self) -> bool {
        self.has_terminal_on_node()
    }

    fn resolve_host(&self, name: &str, hosts_file: &str) -> Option<IpAddr> {
        self.look_up_host(name, hosts_file)
    }

    fn address_call(&self, from: &str, call: Call) -> Option<Call> {
        self.call_from(from, call)
    }

    fn address_shell_call(&self, call: Call, files: &Files<'_>) -> Call {
        self.call_from_shell(call, files)
    }

    fn preview_call(&self, call: Call) -> Option<Trace> {
        self.try_requests(&[call], true).pop()
    }

    fn begin_call(&mut self, call: &Call) -> Result<Trace, RequestId> {
        self.begin_request(call).map_err(|id| RequestId(id.0))
    }

    fn take_call_result(&mut self, id: RequestId) -> Option<Trace> {
        self.take_response(crate::RequestId(id.0))
    }

    fn cancel_call(&mut self, id: RequestId) {
        self.cancel_request(crate::RequestId(id.0));
    }

    fn complete_call(&mut self, call: &Call) -> Trace {
        self.begin_unattended_request(call, None).unwrap_or_else(|id| self.forecast_response(id))
    }

    fn record_call(&mut self, call: &Call, trace: &Trace) {
        self.record_request(trace, &call.from);
        self.note_user_request(call, trace);
    }

    fn send_local_call(&mut self, sender: LocalSender, id: u64, call: Call) {
        let client = Client::Process { pid: pid_of(sender), epoch: 0, id };
        let journey = Box::new(Journey::new(call, self.now));
        self.queue.schedule(self.now, Event::Call { client, journey });
    }

    fn send_local_segments(&mut self, sender: LocalSender, segments: Vec<(u64, Segment)>) {
        self.send_segments(pid_of(sender), segments);
    }

    fn connect_local_containers(&mut self) {
        local_engine::connect(&mut self.workstation, &mut self.fabric);
    }
}

fn pid_of(sender: LocalSender) -> Pid {
    match sender {
        LocalSender::Programs => TERMINAL_PID,
        LocalSender::Containers => local_engine::PID,
    }
}

impl NodeAccess for Cluster {
    fn node_names(&self) -> Vec<Str> {
        self.nodes.names().cloned().collect()
    }

    fn has_node(&self, node: &str) -> bool {
        self.nodes.contains(node)
    }

    fn control_plane_host(&self) -> &Str {
        self.control_plane()
    }

    fn has_static_control_plane(&self) -> bool {
        self.config.control_plane_node
    }

    fn node_ip(&self, node: &str) -> Option<IpAddr> {
        self.node_address(node)
    }

    fn node_with_ip(&self, ip: IpAddr) -> Option<Str> {
        let ip = self.fabric.private_ip(ip).unwrap_or(ip);
        self.fabric.node_at(ip).filter(|node| self.nodes.contains(node)).cloned()
    }

    fn has_power(&self, node: &str) -> bool {
        self.nodes.has_power(node)
    }

    fn is_partitioned(&self, node: &str) -> bool {
        self.nodes.pid(node).is_some_and(|pid| self.processes[pid].link.is_partitioned())
    }

    fn start_machine(&mut self, node: &Str) {
        self.note_direct_effect();
        if node == self.control_plane() {
            self.server_running = true;
        }
        self.power_on(node);
    }

    fn stop_machine(&mut self, node: &Str) {
        self.note_direct_effect();
        if node == self.control_plane() {
            self.server_running = false;
        }
        self.power_off(node);
    }

    fn next_node_name(&self) -> Str {
        self.config.node_name(next_node_number(&self.fabric))
    }

    fn add_machine(&mut self, node: Str) {
        self.note_direct_effect();
        self.start_node(next_node_number(&self.fabric), node, Str::new());
    }

    fn remove_machine(&mut self, node: &Str) {
        self.note_direct_effect();
        self.machine_gone(node);
    }

    fn node_files(&self, node: &str) -> Option<Arc<Tree>> {
        Some(self.kubelet(node)?.host_files())
    }

    fn set_node_files(&mut self, node: &str, files: Arc<Tree>) {
        if self.node_files(node).is_some_and(|before| before != files) {
            self.note_direct_effect();
        }
        self.change_kubelet(node, |kubelet| kubelet.set_host_files(files));
    }

    fn add_derived_files(&self, node: &str, files: &mut Arc<Tree>) {
        self.write_derived_files(node, files);
    }

    fn node_disk_room(&self, node: &str) -> Option<u64> {
        Some(self.kubelet(node)?.usable_disk() as u64)
    }

    fn node_usage(&self, node: &str) -> Option<NodeUsage> {
        Some(self.kubelet(node)?.usage(self.now))
    }

    fn node_processes(&self, node: &str) -> Vec<NodeProcess> {
        self.processes_of(node)
    }

    fn signal_process(&mut self, node: &Str, process: &NodeProcess, signal: Signal) -> bool {
        self.signal_node_process(node, process, signal)
    }

    fn catch_up_containers(&mut self, node: &str) {
        self.advance_containers(node);
    }

    fn complete_log(&self, log: &Log) -> Log {
        self.with_component_lines(log)
    }

    fn iptables_rules(&self, node: &str) -> Option<String> {
        let proxy = self.processes().iter().find_map(|process| match &process.body {
            crate::Body::Proxy(proxy) => Some(proxy),
            _ => None,
        })?;
        Some(proxy.view_at(node, self.now)?.save(network::Family::V4))
    }

    fn container_runtime(&self, node: &str) -> Option<&Machine> {
        Some(self.kubelet(node)?.runtime())
    }

    fn container_runtime_version(&self, node: &str) -> Option<&str> {
        Some(&self.kubelet(node)?.config().runtime_version)
    }

    fn stop_container(&mut self, node: &str, pod: &api::Key, container: &str, exit_code: i32) {
        self.note_direct_effect();
        let now = self.now;
        self.change_kubelet(node, |kubelet| {
            kubelet.crash(now, &pod.namespace, &pod.name, container, exit_code);
        });
        self.advance_containers(node);
    }

    fn load_image(&mut self, node: &str, name: &Reference, image: Option<&Arc<Image>>) {
        self.note_direct_effect();
        let now = self.now;
        self.change_kubelet(node, |kubelet| kubelet.load_image(name, image, now));
    }

    fn remove_image(&mut self, node: &str, name: &Reference) {
        self.note_direct_effect();
        let now = self.now;
        self.change_kubelet(node, |kubelet| kubelet.remove_image(name, now));
    }

    fn image_registry(&self) -> &Arc<ImageRegistry> {
        &self.image_registry
    }

    fn publish_images(&mut self, engine: &mut docker::Engine) {
        local_engine::publish_images(self, engine);
    }
}

/// Returns the lowest worker number whose IP address is free.
fn next_node_number(fabric: &network::Fabric) -> usize {
    (1..)
        .find(|number| fabric.node_at(boot::node_ip(*number)).is_none())
        .expect("an address is free")
}
