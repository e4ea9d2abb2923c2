//! The discrete-event loop, which delivers requests, responses and watch events in virtual time.

use api::wire::{Reply, Request, Verb, WatchEvent, WatchSpec, failure};
use apiserver::{Needs, Probed};
use base::{Duration, Instant, meter};
use client::{CloudReply, CloudRequest};
use client::{Input, Outbox};
use network::{Call, Journey, Segment, Trace};
use terminal::workstation;

use crate::decisions::Topic;
use crate::parked::ApiRequest;
use crate::process::{Activity, Body, Pid};
use crate::quorum::Waits;
use crate::traffic::{Client, ExchangeEvent, ExchangeId, Socket, SystemPod};
use crate::watches::Route;
use crate::webhooks::Admission;
use crate::{Cluster, ComponentKind, boot};

/// A scheduled simulation event.
#[derive(Clone, Debug)]
pub(crate) enum Event {
    /// A request reaches the API server.
    Request { from: Pid, epoch: u32, id: u64, request: Box<Request> },
    /// An API response reaches the component that made the request.
    Reply { to: Pid, epoch: u32, id: u64, reply: Reply },
    /// A kubelet's skipped renewal reaches the API server.
    Renewal(Pid),
    /// The response to a skipped renewal reaches the kubelet.
    Renewed(Pid),
    /// A process receives its queued watch events.
    Deliver { to: Pid, epoch: u32 },
    /// A component's timer fires.
    Wake { pid: Pid, epoch: u32 },
    /// A network call starts, or reaches its next server.
    Call { client: Client, journey: Box<Journey> },
    /// The result of a network call reaches the caller.
    Called { client: Client, trace: Box<Trace> },
    /// A request that waits for a pending reply, or receives chunks, makes progress.
    Exchange(ExchangeId, Box<ExchangeEvent>),
    /// A segment reaches a container.
    Segment(Socket, Box<Segment>),
    /// A container's watch may be due for a bookmark or its timeout.
    PodWatch(ExchangeId),
    /// The API server has watch events for conversion webhooks.
    ConvertWatchEvents,
    /// A request reaches the cloud provider.
    Cloud { from: Pid, epoch: u32, id: u64, request: Box<CloudRequest> },
    /// A cloud provider response reaches the component that made the request.
    CloudReply { to: Pid, epoch: u32, id: u64, reply: Box<CloudReply> },
    /// A cloud provider timer fires.
    CloudTick,
    /// A process retries connecting to the API server.
    Connect { pid: Pid, epoch: u32 },
    /// Components that watch all kinds discover new custom resources.
    Discover,
    /// A process that exited is restarted.
    Restart { pid: Pid, epoch: u32 },
    /// A node runs a tool for one of its containers.
    Tool { pid: Pid, call: Box<runtime::node_tools::ContainerCall> },
    /// A kubectl command in a container resumes.
    PodKubectl(Box<crate::node::PodKubectl>),
    /// Terminal sessions resume.
    Sessions,
    /// The containers of `docker run` are due.
    LocalContainers,
    /// metrics-server scrapes all kubelets.
    Measure,
    /// The API server removes expired objects.
    ServerTick,
    /// An etcd timer or message is due.
    Members,
    /// A cluster tool replaces the cluster with a new one.
    Replace(Box<crate::Config>),
    /// The scenario timeline's command at this index runs.
    Timeline(usize),
}

/// The client timeout for a lost API request or response.
const REQUEST_TIMEOUT: Duration = Duration::secs(10);
/// The delay before restarting a process that exited.
const RESTART: Duration = Duration::secs(1);
/// The retry interval for connecting to the API server, and for the API server to reach etcd.
const CONNECT_AGAIN: Duration = Duration::secs(1);
/// The delay before components discover a new custom resource.
const DISCOVER: Duration = Duration::millis(100);
/// The number of watch events queued for an unreachable process above which it has to relist.
const BACKLOG_MAX: usize = 20_000;

impl Cluster {
    /// Processes all events up to `until` and advances the clock to it.
    pub fn run_until(&mut self, until: Instant) {
        while self.skip_before(until) {}
        self.now = self.now.max(until);
    }

    /// Runs for a span of virtual time.
    pub fn run_for(&mut self, span: Duration) {
        self.run_until(self.now + span);
    }

    /// Processes the remaining events of the current time, between which a time slice can end.
    ///
    /// A replay processes them before an input of that time, and before it ends, so a live run has to as well.
    pub fn finish_instant(&mut self) {
        self.run_until(self.now);
    }

    /// Like [`Cluster::run_until`], but the [`meter`] can't stop it, because the caller waits for a
    /// response. The request's timeout bounds the work.
    pub(crate) fn wait_until(&mut self, until: Instant) {
        while self.skip_next(until) {}
        self.now = self.now.max(until);
    }

    /// Processes the next event if it is due by `until`. Returns `false` if there is none, or if the
    /// [`meter`] has stopped the simulation.
    pub fn step_before(&mut self, until: Instant) -> bool {
        self.finish_skipping();
        if meter::must_stop() {
            return false;
        }
        let Some(event) = self.take_event(until) else { return false };
        self.dispatch(event);
        true
    }

    /// Like [`Cluster::step_before`], with the same result, but skips the requests that renew the
    /// Leases of idle nodes. [`Cluster::server`] has their earlier versions until this returns
    /// `false`, or until [`Cluster::finish_skipping`]. Commands and API requests are never affected.
    pub fn skip_before(&mut self, until: Instant) -> bool {
        if meter::must_stop() {
            self.finish_skipping();
            return false;
        }
        self.skip_next(until)
    }

    fn skip_next(&mut self, until: Instant) -> bool {
        match self.take_event(until) {
            Some(Event::Wake { pid, epoch }) if self.skip_renewal(pid, epoch, until) => {}
            Some(event) => self.dispatch(event),
            None => {
                self.finish_skipping();
                return false;
            }
        }
        true
    }

    fn take_event(&mut self, until: Instant) -> Option<Event> {
        let (at, event) = self.queue.pop_until(until)?;
        self.now = self.now.max(at);
        self.events_done += 1;
        meter::count(|usage| usage.events += 1);
        Some(event)
    }

    /// Returns the time of the next event.
    pub fn next_event(&self) -> Option<Instant> {
        self.queue.peek_time()
    }

    fn dispatch(&mut self, event: Event) {
        if self.may_involve_node_leases(&event) {
            self.pause_skipping();
        }

        match event {
            Event::Renewal(pid) => self.accept_renewal(pid),
            Event::Renewed(pid) => self.confirm_renewal(pid),
            Event::Request { from, epoch, id, request } => self.serve(from, epoch, id, *request),
            Event::Reply { to, epoch, id, reply } => self.input(to, epoch, Input::Reply(id, reply)),
            Event::Deliver { to, epoch } => self.deliver(to, epoch),
            Event::Wake { pid, epoch } => {
                // Guest code keeps its timer across a restart of the kubelet.
                if self.processes[pid].epoch == epoch || self.hosts_code(pid) {
                    self.processes[pid].timer.clear();
                }
                self.input(pid, epoch, Input::Wake);
            }
            Event::Call { client, journey } => self.advance_call(client, journey),
            Event::Called { client, trace } => self.called(client, trace),
            Event::Exchange(id, event) => self.advance_exchange(id, *event),
            Event::Segment(socket, segment) => self.deliver_segment(socket, &segment),
            Event::PodWatch(exchange) => self.tick_pod_watch(exchange),
            Event::ConvertWatchEvents => self.convert_watch_events(),
            Event::Cloud { from, epoch, id, request } => {
                self.ask_cloud(from, epoch, id, *request);
            }
            Event::CloudReply { to, epoch, id, reply } => {
                self.input(to, epoch, Input::Cloud(id, *reply));
            }
            Event::CloudTick => self.tick_cloud(),
            Event::Connect { pid, epoch } => self.connect(pid, epoch),
            Event::Discover => (0..self.processes.len()).for_each(|pid| self.discover(pid)),
            Event::Restart { pid, epoch } => {
                if self.processes[pid].epoch == epoch {
                    self.start(pid);
                }
            }
            Event::PodKubectl(command) => command.advance(self),
            Event::Tool { pid, call } => self.answer_tool_call(pid, &call),
            Event::Measure => self.scrape_metrics(),
            Event::Sessions => workstation::advance_sessions(self),
            Event::LocalContainers => workstation::resume_containers(self),
            Event::ServerTick => self.tick_server(),
            Event::Members => self.advance_members(),
            Event::Replace(config) => self.replace_cluster(*config),
            Event::Timeline(index) => self.run_timeline_entry(index),
        }
    }

    /// Returns `false` for the events of a steady cluster. If one of those leads to an HTTP request,
    /// a fault or a new watch, skipping pauses there.
    fn may_involve_node_leases(&self, event: &Event) -> bool {
        match event {
            Event::Request { from, request, .. } => match request.kind.kind {
                // A kubelet resumes before it sends a request for its own Lease.
                "Lease" => {
                    self.processes[*from].component != ComponentKind::Kubelet
                        && request.namespace != "kube-system"
                }
                // Registering a Node renews its Lease at once.
                "Node" => !matches!(request.verb, Verb::Update(_)),
                _ => false,
            },
            Event::Renewal(_)
            | Event::Renewed(_)
            | Event::Reply { .. }
            | Event::Deliver { .. }
            | Event::Wake { .. }
            | Event::Call { .. }
            | Event::Called { .. }
            | Event::Cloud { .. }
            | Event::CloudReply { .. }
            | Event::CloudTick
            | Event::Measure
            | Event::ServerTick => false,
            _ => true,
        }
    }

    /// Handles a request that has arrived at the API server.
    fn serve(&mut self, from: Pid, epoch: u32, id: u64, request: Request) {
        if !self.server_running || self.processes[from].is_misdirected {
            let refused = Err(failure(503, "ServiceUnavailable", "connect: connection refused"));
            self.reply(from, epoch, id, refused);
            return;
        }

        if let Some(needs) = self.must_wait(|| Needs::of(&request)) {
            let request = Box::new(request);
            self.wait_for_members(needs, Waits::Component { from, epoch, id, request });
            return;
        }
        self.execute_request(from, epoch, id, request);
    }

    /// Executes a component's API request and sends the response.
    pub(crate) fn execute_request(&mut self, from: Pid, epoch: u32, id: u64, request: Request) {
        let (reply, waited) = if self.server.has_webhooks(request.kind) {
            let mut admission = self.parked.begin_admission();
            let Some(reply) = self.submit_typed(&mut admission, &request) else {
                let request = Box::new(request);
                self.park(ApiRequest::Typed { from, epoch, id, request }, admission);
                return;
            };
            (reply, admission.latency)
        } else {
            let reply = self.server.handle(self.now, request);
            self.note_api_request();
            (reply, Duration::ZERO)
        };

        // The request's watch events are scheduled before its response.
        self.pump();
        self.reply_after(waited, from, epoch, id, reply);
    }

    /// Submits a component's request. Returns `None` if it waits for guest code.
    pub(crate) fn submit_typed(
        &mut self,
        admission: &mut Admission,
        request: &Request,
    ) -> Option<Reply> {
        let now = self.now;
        self.with_webhooks(admission, &mut |server| server.handle(now, request.clone()))
    }

    /// Lets the API server remove expired objects, or retries later if etcd is unavailable.
    fn tick_server(&mut self) {
        self.server_timer.clear();
        if self.store_answers() {
            self.server.tick(self.now);
            self.pump();
        } else {
            let retry_time = self.now + CONNECT_AGAIN;
            self.server_timer.set(&mut self.queue, Some(retry_time), Event::ServerTick);
        }
    }

    /// Runs a scrape of metrics-server, which stops once none of its Pods is left.
    fn scrape_metrics(&mut self) {
        if !self.traffic.system_pods.has_any(SystemPod::Metrics) {
            self.metrics_server.stop();
        }

        let denials = self.check_metrics_connections();
        let Cluster { now, nodes, processes, server, queue, .. } = self;
        self.metrics_server.tick(*now, nodes, &denials.nodes, processes, server, queue);

        for pid in 0..self.processes.first_kubelet() {
            let process = &mut self.processes[pid];
            if let Body::ControllerManager(runner) = &mut process.body
                && runner.set_denied_backends(self.now, &denials.backends)
                && process.running
            {
                let epoch = process.epoch;
                self.input(pid, epoch, Input::Wake);
            }
        }
    }

    pub(crate) fn reply(&mut self, to: Pid, epoch: u32, id: u64, reply: Reply) {
        self.reply_after(Duration::ZERO, to, epoch, id, reply);
    }

    fn reply_after(&mut self, delay: Duration, to: Pid, epoch: u32, id: u64, reply: Reply) {
        let now = self.now;
        match self.processes[to].arrival(now) {
            Some(at) => {
                self.queue.schedule(at + delay, Event::Reply { to, epoch, id, reply });
            }
            None => self.time_out(to, epoch, id),
        }
    }

    fn time_out(&mut self, to: Pid, epoch: u32, id: u64) {
        let lost = Err(failure(504, "Timeout", "context deadline exceeded"));
        self.queue
            .schedule(self.now + REQUEST_TIMEOUT, Event::Reply { to, epoch, id, reply: lost });
    }

    /// Delivers an input to a process, unless it has restarted since `epoch`, and schedules its
    /// output.
    pub(crate) fn input(&mut self, pid: Pid, epoch: u32, input: Input) {
        self.resume_before_input(pid);

        let now = self.now;
        let is_reporting = self.decisions.is_recording(Topic::Scheduler);
        let process = &mut self.processes[pid];
        if process.epoch != epoch || !process.running {
            return self.input_without_kubelet(pid, &input);
        }

        if let Body::Kubelet(kubelet) = &mut process.body {
            kubelet.share_disks(&mut self.disks);
            kubelet.share_quota(&mut self.quota);
        }
        let mut out = Outbox { is_reporting, ..Outbox::default() };
        process.body.part().handle(now, input, &mut out);
        self.schedule_output(pid, out);

        if let Body::Kubelet(kubelet) = &mut self.processes[pid].body {
            kubelet.activity = Activity::Settled;
        }
    }

    pub(crate) fn schedule_output(&mut self, pid: Pid, out: Outbox) {
        let now = self.now;
        let epoch = self.processes[pid].epoch;
        self.evidence.forget_outcomes(&out.restarted);
        self.evidence.keep(now, &self.server, out.evidence);
        self.decisions.note_process(now, &self.processes[pid], out.decisions);

        for (id, request) in out.requests {
            match self.processes[pid].arrival(now) {
                Some(at) => {
                    let request = Box::new(request);
                    self.queue.schedule(at, Event::Request { from: pid, epoch, id, request });
                }
                None => self.time_out(pid, epoch, id),
            }
        }

        self.schedule_calls(pid, out.calls);

        for (id, request) in out.cloud {
            let provider = self.cloud.as_mut();
            let delay = provider.map_or(Duration::ZERO, |provider| provider.cloud.call_delay());
            let request = Box::new(request);
            self.queue.schedule(now + delay, Event::Cloud { from: pid, epoch, id, request });
        }

        // Handling the input may have changed state that the cluster keeps outside the process.
        self.sync_disks(pid);
        self.network_changed(pid);
        self.follow_static_pods(pid);
        if self.config.control_plane_node {
            self.component_pods.follow_proxy_pod(now, &mut self.processes, pid);
        }
        self.schedule_tool_calls(pid);

        if out.exits {
            return self.exit(pid);
        }
        self.set_wake(pid);
    }

    /// Starts a process's network calls, and sends the segments of its containers.
    pub(crate) fn schedule_calls(&mut self, pid: Pid, calls: Vec<(u64, Call)>) {
        let epoch = self.processes[pid].epoch;
        for (id, call) in calls {
            let client = Client::Process { pid, epoch, id };
            let journey = Box::new(Journey::new(call, self.now));
            self.queue.schedule(self.now, Event::Call { client, journey });
        }
        self.collect_segments(pid);
    }

    fn set_wake(&mut self, pid: Pid) {
        let wake_time = self.processes[pid].body.part().next_wake().map(|at| at.max(self.now));
        self.wake_at(pid, wake_time);
    }

    /// Replaces a process's scheduled wake-up time.
    pub(crate) fn wake_at(&mut self, pid: Pid, wake_time: Option<Instant>) {
        let process = &mut self.processes[pid];
        process.timer.set(&mut self.queue, wake_time, Event::Wake { pid, epoch: process.epoch });
    }

    /// Routes the API server's pending watch events to their watchers.
    pub(crate) fn pump(&mut self) {
        let events = self.server.take_events();
        meter::count(|usage| {
            usage.events += events.len() as u64;
            usage.objects = usage.objects.max(self.server.etcd().store().len() as u64);
        });

        for (watch, event) in events {
            match self.watches.route(watch) {
                Some(Route::Process(pid, watch_index)) => {
                    self.update_volume_on_nodes(&event);
                    self.post(pid, watch_index, event);
                }
                Some(Route::External) => self.watches.buffer(watch, event),
                Some(Route::Pod(exchange)) => self.send_watch_event(exchange, &event),
                None => {}
            }
        }

        if self.server.has_unconverted_events() {
            self.schedule_watch_conversion(Duration::ZERO);
        }
        if self.server.definition_changes() != self.discovered_crd_changes {
            self.discovered_crd_changes = self.server.definition_changes();
            self.queue.schedule(self.now + DISCOVER, Event::Discover);
        }

        let refusals = self.server.take_evidence();
        self.evidence.keep(self.now, &self.server, refusals);

        let mut is_config_map_written = false;
        let mut is_rbac_written = false;
        for write in self.trace.new_writes(&self.server) {
            is_config_map_written |= write.kind.kind == "ConfigMap";
            is_rbac_written |= matches!(write.kind.kind, "ClusterRole" | "ClusterRoleBinding");
        }
        self.note_writes();
        self.set_server_wake();

        if is_config_map_written {
            self.reconfigure_ingress();
        }
        if is_rbac_written {
            self.check_addons();
        }
    }

    fn set_server_wake(&mut self) {
        let Some(wake_time) = self.server.next_wake().map(|at| at.max(self.now)) else { return };

        // Keep an earlier timer: waking early is cheaper than rescheduling on every write.
        if self.server_timer.due().is_none_or(|at| wake_time < at) {
            self.server_timer.set(&mut self.queue, Some(wake_time), Event::ServerTick);
        }
    }

    fn post(&mut self, pid: Pid, watch_index: usize, event: WatchEvent) {
        let now = self.now;
        let process = &mut self.processes[pid];
        if !process.running {
            return;
        }
        process.receive(watch_index, event);
        process.schedule_delivery(pid, now, &mut self.queue);
    }

    fn deliver(&mut self, to: Pid, epoch: u32) {
        let process = &mut self.processes[to];
        if process.epoch != epoch {
            return;
        }
        process.delivery = None;

        self.deliver_heartbeats(to);
        for (watch, events) in std::mem::take(&mut self.processes[to].inbox) {
            self.input(to, epoch, Input::Watch { watch, events });
        }
    }

    /// Delivers a process's queued events after its link is restored, or relists if there are too
    /// many.
    pub(crate) fn reconnect(&mut self, pid: Pid) {
        self.discover(pid);
        let backlog: usize = self.processes[pid].inbox.iter().map(|(_, events)| events.len()).sum();
        if backlog > BACKLOG_MAX {
            self.processes[pid].inbox.clear();
            self.list_all(pid);
            return;
        }

        let now = self.now;
        let process = &mut self.processes[pid];
        if backlog > 0 && process.running {
            process.schedule_delivery(pid, now, &mut self.queue);
        }
    }

    /// Starts a process with empty state, then lists and watches its resources.
    pub(crate) fn start(&mut self, pid: Pid) {
        let process = &self.processes[pid];
        let reads_files = process.component == ComponentKind::Kubelet && process.lives > 0;
        if process.running || reads_files && !self.configure_kubelet(pid) {
            return;
        }

        let process = &mut self.processes[pid];
        process.running = true;
        let component = process.component;
        process.epoch += 1;
        process.lives += 1;

        let epoch = process.epoch;
        let life = process.lives;
        if life > 1
            && let Some(body) =
                boot::fresh(&self.config, process.component, &process.node, process.lives)
        {
            process.body = body;
        }

        self.report_health(component);
        self.input(pid, epoch, Input::Start);
        self.connect(pid, epoch);
    }

    /// Updates a control plane component's health status in the API server.
    fn report_health(&mut self, component: ComponentKind) {
        let probed = match component {
            ComponentKind::ControllerManager => Probed::ControllerManager,
            ComponentKind::Scheduler => Probed::Scheduler,
            _ => return,
        };
        let mut replicas = self.processes.iter().filter(|process| process.component == component);
        self.server.set_answering(probed, replicas.any(|process| process.running));
    }

    /// Starts a process's lists and watches, or retries later if the API server is unreachable.
    fn connect(&mut self, pid: Pid, epoch: u32) {
        let process = &mut self.processes[pid];
        if process.epoch != epoch || !process.running {
            return;
        }
        if !self.server_running || process.is_misdirected || process.link.is_partitioned() {
            self.queue.schedule(self.now + CONNECT_AGAIN, Event::Connect { pid, epoch });
            return;
        }

        // No virtual time passes between opening the watches and listing, so no change can fall
        // between them.
        for interest in process.body.part().interests() {
            self.open(pid, interest);
        }
        self.list_all(pid);
        self.discover(pid);
    }

    /// Opens a watch for a process.
    fn open(&mut self, pid: Pid, interest: WatchSpec) {
        self.pause_skipping();
        let revision = Some(self.server.revision());
        match self.server.watch(interest, revision) {
            Ok(watch) => {
                let watches = &mut self.processes[pid].watches;
                self.watches.insert(watch, Route::Process(pid, watches.len()));
                watches.push(watch);
            }
            Err(status) => {
                unreachable!("a component must be able to watch its kinds: {}", status.message)
            }
        }
    }

    /// Notifies a process of new custom resources, and opens the watches that it requests.
    fn discover(&mut self, pid: Pid) {
        let process = &self.processes[pid];
        if process.watches.is_empty() || !self.server_running || process.link.is_partitioned() {
            return;
        }

        for kind in self.server.custom_kinds() {
            let process = &mut self.processes[pid];
            let watch_index = process.watches.len();
            let epoch = process.epoch;
            let Some(interest) = process.body.part().served(kind) else { continue };

            let list = self.server.list(&interest).unwrap_or_default();
            self.open(pid, interest);
            let objects = list.items;
            let revision = list.revision;
            self.input(pid, epoch, Input::Listed { watch: watch_index, objects, revision });
        }
    }

    /// Stops a process, discarding its watches and in-flight messages.
    pub(crate) fn stop(&mut self, pid: Pid) {
        self.pause_skipping();

        let process = &mut self.processes[pid];
        process.epoch += 1;
        if !process.running {
            return;
        }

        process.running = false;
        let component = process.component;
        process.inbox.clear();
        process.heartbeats.clear();

        if let Some(ticket) = process.delivery.take() {
            self.queue.cancel(ticket);
        }
        process.timer.cancel(&mut self.queue);
        for watch in std::mem::take(&mut process.watches) {
            self.watches.close(watch, &mut self.server);
        }

        if self.hosts_code(pid) {
            self.wake_at(pid, Some(self.now));
        }
        self.report_health(component);
    }

    /// Handles a process exit and schedules its restart.
    fn exit(&mut self, pid: Pid) {
        self.stop(pid);
        let epoch = self.processes[pid].epoch;
        self.queue.schedule(self.now + RESTART, Event::Restart { pid, epoch });
    }

    fn list_all(&mut self, pid: Pid) {
        let epoch = self.processes[pid].epoch;
        let interests = self.processes[pid].body.part().interests();
        for (watch, interest) in interests.into_iter().enumerate() {
            if let Ok(list) = self.server.list(&interest) {
                let objects = list.items;
                let revision = list.revision;
                self.input(pid, epoch, Input::Listed { watch, objects, revision });
            }
        }
    }
}
