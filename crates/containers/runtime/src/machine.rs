//! The state of a node that outlives its kubelet process: sandboxes, containers, images and disks.

mod cpu;
mod derived_files;
mod disks;
mod effects;
mod ports;
mod processes;
mod sandboxes;
mod serve;
mod sockets;
mod usage;

use std::sync::Arc;

use api::object::Key;
use base::{BTreeMap, BTreeSet, Duration, HashMap, Instant, Rng, Str, UidMap};
use network::{Call, Cidr, IpAddr, PodPool, Protocol, To, Trace, Transfer};
use nodejs::{Quota, Sockets};
use software::assumption::Assumption;
use software::server::Server;

use shell::Env;
use shell::files::{Files, Tree};

use super::container::{Container, ExecIo, Host, Sandbox, Settings, Slot, Surroundings};
use super::node_tools::ContainerCall;
use super::program::Program;
use super::rootfs::RootFs;
use super::streams::Streams;
use super::tokens::Issuer;
use crate::kernel::Kernel;
use crate::log::ComponentRun;
use crate::probe::Probed;
use crate::registry::ImageRegistry;
use disks::exchange;

pub use derived_files::is_derived;
pub use disks::{Disks, HOST, disk_of, share_of};
pub use processes::{ContainerProcess, Listener, NodeProcess, SYSTEMD_PID, Signal};
pub use usage::{NodeUsage, system_memory};

/// The allocation or release of a Pod IP address.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct PodIpChange {
    /// The IP address.
    pub ip: IpAddr,
    /// The namespace and name of the Pod that now has the address, or `None` if it was released.
    pub pod: Option<(Str, Str)>,
}

/// A timestamped Pod lifecycle event that no API object records. Used by the UI's timelines.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct PodEvent {
    /// The time of the event.
    pub at: Instant,
    /// The Pod's namespace and name.
    pub pod: (Str, Str),
    /// The event.
    pub what: LifecycleEvent,
}

/// A step in a Pod's termination, or a probe result.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum LifecycleEvent {
    /// A container was sent SIGTERM.
    Asked,
    /// A container stopped listening.
    Closed,
    /// The sandbox stopped and released its IP address.
    Gone,
    /// A probe completed.
    Probed(Probed),
}

/// An image on the node.
#[derive(Clone, Debug, PartialEq)]
pub struct StoredImage {
    /// The image reference with its digest.
    pub id: Str,
    /// The size in bytes.
    pub size: i64,
    /// The time the image was pulled.
    pub since: Instant,
}

/// The container runtime of one node, with its sandboxes, containers, images and Pod IP addresses.
#[derive(Clone, Debug)]
pub struct Machine {
    /// The images that can be pulled.
    pub image_registry: Arc<ImageRegistry>,
    /// Images on the node by full name.
    pub images: BTreeMap<Str, StoredImage>,
    pods: UidMap<Sandbox>,
    by_ip: HashMap<IpAddr, Str>,
    host_pods: BTreeSet<Str>,
    /// The node's host filesystem and attached disks.
    disks: Disks,
    /// The number of times that a disk was replaced.
    disk_replacements: u64,
    /// When the node last booted, or `None` before its first start.
    booted: Option<Instant>,
    /// The number of sandboxes and containers that have been given PIDs.
    pid_reservations: u32,
    /// The kernel settings in the host filesystem that differ from the defaults.
    kernel_changes: Tree,
    /// The attached cluster disks, each with its contents at the last sync (`None` before the first
    /// sync).
    cluster_disks: Vec<(Str, Option<Arc<Tree>>)>,
    /// Whether a Pod that used a disk was removed since the last sync.
    unmounted: bool,
    /// The ServiceAccounts of new Pods, whose UIDs have yet to be looked up.
    pub missing_accounts: Vec<Key>,
    /// The streams of `exec` commands.
    pub streams: Streams,
    /// Free disk space for containers, in bytes.
    pub free: u64,
    /// The size of the disk, if a kubelet measures it.
    pub disk_bytes: Option<u64>,
    /// The issuer of ServiceAccount tokens for the node's Pods.
    pub issuer: Issuer,
    /// The changes that apply to the run's latest command.
    pub compat: compat::Compat,
    timers: BTreeSet<(Instant, Str, usize)>,
    pool: Option<PodPool>,
    calls: HashMap<u64, (Str, usize, Str)>,
    next_call: u64,
    /// The queue of outgoing network calls.
    pub outgoing: Vec<(u64, Call)>,
    /// The sockets for pending replies and chunks.
    pub sockets: Sockets,
    /// The container at this end of each open socket.
    socket_owners: BTreeMap<u64, sockets::Owner>,
    /// The node's copy of the cluster's limits on guest code.
    pub quota: Quota,
    /// Whether any container has run guest code. Other nodes skip the work that only it needs.
    has_run_code: bool,
    /// The containers' calls to the node's tools. Drained by the cluster.
    pub tool_calls: Vec<ContainerCall>,
    /// The Pod UID and time of each container exit. Drained by the kubelet.
    pub ended: Vec<(Str, Instant)>,
    /// The Pod UID and message of each assumption about a program. Drained by the kubelet.
    pub assumed: Vec<(Str, Assumption)>,
    changes: Vec<PodIpChange>,
    moments: Vec<PodEvent>,
    rng: Rng,
    /// The millicores per unit of weight that a container gets while the CPUs are contended.
    cpu_level: Option<f64>,
    /// Set while no container has used CPU since the last measurement.
    cpu_idle: Option<cpu::Idle>,
    node_ip: IpAddr,
    shared: Shared,
}

/// Interned values that identical containers share, to save memory.
#[derive(Clone, Debug, Default)]
struct Shared {
    servers: Vec<Arc<Server>>,
    settings: Vec<Arc<Settings>>,
    volumes: Vec<Arc<Tree>>,
}

/// The maximum number of interned values of each type.
const SHARED_MAX: usize = 16;

/// Interns `value`, returning an existing equal value if there is one.
fn share<T: PartialEq>(known: &mut Vec<Arc<T>>, value: Arc<T>) -> Arc<T> {
    if let Some(known) = known.iter().rfind(|known| Arc::ptr_eq(known, &value) || **known == value)
    {
        return known.clone();
    }
    if known.len() >= SHARED_MAX {
        known.remove(0);
    }
    known.push(value.clone());
    value
}

impl Machine {
    /// Creates the runtime of a freshly booted node.
    pub fn new(image_registry: Arc<ImageRegistry>, node_ip: IpAddr, rng: Rng) -> Machine {
        Machine {
            image_registry,
            images: BTreeMap::new(),
            pods: UidMap::default(),
            by_ip: HashMap::default(),
            host_pods: BTreeSet::new(),
            disks: BTreeMap::new(),
            disk_replacements: 0,
            booted: None,
            pid_reservations: 0,
            kernel_changes: Tree::new(),
            cluster_disks: Vec::new(),
            unmounted: false,
            missing_accounts: Vec::new(),
            streams: Streams::default(),
            free: 80 << 30,
            disk_bytes: None,
            issuer: Issuer::default(),
            compat: compat::Compat::CURRENT,
            timers: BTreeSet::new(),
            pool: None,
            calls: HashMap::default(),
            next_call: 1,
            outgoing: Vec::new(),
            sockets: Sockets::default(),
            socket_owners: BTreeMap::new(),
            quota: Quota::default(),
            has_run_code: false,
            tool_calls: Vec::new(),
            ended: Vec::new(),
            assumed: Vec::new(),
            changes: Vec::new(),
            moments: Vec::new(),
            rng,
            cpu_level: None,
            cpu_idle: None,
            node_ip,
            shared: Shared::default(),
        }
    }

    /// Returns whether the node has a Pod CIDR.
    pub fn has_network(&self) -> bool {
        self.pool.is_some()
    }

    /// Returns the node's Pod CIDR.
    pub fn pod_cidr(&self) -> Option<Cidr> {
        self.pool.as_ref().map(PodPool::block)
    }

    /// Sets the node's Pod CIDR, unless it already has one.
    pub fn set_pod_cidr(&mut self, block: Cidr) {
        if self.pool.is_none() {
            self.pool = Some(PodPool::new(block));
        }
    }

    /// Returns a Pod's sandbox.
    pub fn pod(&self, uid: &str) -> Option<&Sandbox> {
        self.pods.get(uid)
    }

    /// Returns a Pod's sandbox mutably.
    pub fn pod_mut(&mut self, uid: &str) -> Option<&mut Sandbox> {
        self.pods.get_mut(uid)
    }

    /// Returns all sandboxes, ordered by Pod UID.
    pub fn pods(&self) -> impl Iterator<Item = (&Str, &Sandbox)> {
        self.pods.iter()
    }

    /// Returns a number that increases whenever a sandbox, a container or the node's files may have changed.
    pub fn pods_version(&self) -> u64 {
        self.pods.version() + self.disk_replacements
    }

    /// Returns the sandboxes that use the host network.
    pub fn host_pods(&self) -> impl Iterator<Item = &Sandbox> {
        self.host_pods.iter().filter_map(|uid| self.pods.get(uid))
    }

    /// Returns the UID of the Pod with the given IP address.
    pub fn uid_at(&self, ip: IpAddr) -> Option<&Str> {
        self.by_ip.get(&ip)
    }

    /// Returns the current instance of a container, running or not.
    pub fn container(&self, uid: &str, index: usize) -> Option<&Container> {
        self.pods.get(uid)?.slots.get(index)?.current.as_deref()
    }

    /// Drains the recorded Pod IP address changes.
    pub fn take_changes(&mut self) -> Vec<PodIpChange> {
        std::mem::take(&mut self.changes)
    }

    /// Drains the recorded Pod lifecycle events.
    pub fn take_pod_events(&mut self) -> Vec<PodEvent> {
        std::mem::take(&mut self.moments)
    }

    /// Starts a container. The existing instance, if any, becomes the previous one.
    pub fn start(
        &mut self,
        uid: &Str,
        index: usize,
        mut container: Container,
        program: &Program,
        now: Instant,
    ) {
        container.id = self.container_id();
        container.node_pid = self.reserve_pids();
        container.set = share(&mut self.shared.settings, container.set);
        if let Some((name, stored)) = self.images.get_key_value(&container.image) {
            container.image = name.clone();
            container.image_id = stored.id.clone();
        }
        let mut program = program.clone();
        if let (Program::Server(server), Some(sandbox)) = (&mut program, self.pods.get(uid))
            && server.is_stand_in
            && !sandbox.slots.is_empty()
        {
            let taken = taken(sandbox, index);
            container.set.image_context.yield_guessed_ports(Arc::make_mut(server), &taken);
        }

        let program = match program {
            Program::Server(server) if let Some((port, _)) = self.taken(uid, index, &server) => {
                let prints = server.cannot_bind(port).into();
                Program::Task { takes: Duration::millis(2_500), prints, code: 1 }
            }
            Program::Server(server) => Program::Server(share(&mut self.shared.servers, server)),
            other => other,
        };
        if let Some(sandbox) = self.pods.get(uid)
            && let Some(program) =
                crate::components::served_by(sandbox, &container.set.image_context.name, &program)
        {
            let run = ComponentRun { program, started: now, ended: None };
            container.log.component = Some(Box::new(run));
        }

        self.retire_instance(uid, index);
        if let Program::Script(..) = &program {
            self.issue_tokens(uid, now);
            self.write_mounted_files(&container.set, uid, now);
        }
        self.with(uid, index, now, Some(container), |container, host| {
            container.begin(&program, host);
        });
    }

    /// Records a container that could not be started.
    pub fn start_failed(
        &mut self,
        uid: &Str,
        index: usize,
        mut container: Container,
        why: &str,
        now: Instant,
    ) {
        container.id = self.container_id();
        container.end(now, 128, "StartError");
        if let Some(exit) = &mut container.exit {
            exit.message = why.into();
        }
        self.retire_instance(uid, index);
        self.with(uid, index, now, Some(container), |_, _| ());
    }

    fn retire_instance(&mut self, uid: &str, index: usize) {
        let Some(sandbox) = self.pods.get_mut(uid) else { return };
        if sandbox.slots.len() <= index {
            sandbox.slots.resize_with(index + 1, Slot::default);
        }
        let slot = &mut sandbox.slots[index];
        if let Some(old) = slot.current.take().inspect(|old| self.quota.release(old.code_usage()))
            && let Some(exit) = old.exit
        {
            let past = super::container::PreviousInstance {
                id: old.id,
                started: old.started,
                exit,
                log: old.log,
            };
            slot.previous = Some(Box::new(past));
        }
    }

    /// Sends SIGTERM to a container.
    pub fn terminate(&mut self, uid: &Str, index: usize, now: Instant) {
        if self.container(uid, index).is_some_and(Container::running) {
            self.record_event(uid, now, LifecycleEvent::Asked);
        }
        self.with(uid, index, now, None, Container::terminate);
    }

    /// Records a Pod lifecycle event.
    pub fn record_event(&mut self, uid: &str, at: Instant, what: LifecycleEvent) {
        if let Some(sandbox) = self.pods.get(uid) {
            let pod = (sandbox.namespace.clone(), sandbox.name.clone());
            self.moments.push(PodEvent { at, pod, what });
        }
    }

    /// Terminates a container immediately with the given exit code (137 for SIGKILL).
    pub fn kill(&mut self, uid: &Str, index: usize, now: Instant, code: i32, reason: &'static str) {
        self.with(uid, index, now, None, |container, _| container.end(now, code, reason));
    }

    /// Runs a command in a container. Returns its stream ID, or `None` if the container is not
    /// running.
    pub fn exec(
        &mut self,
        uid: &Str,
        index: usize,
        words: &[Str],
        io: ExecIo,
        now: Instant,
    ) -> Option<u32> {
        self.exec_with(uid, index, words, io, Env::new(), now)
    }

    /// Like [`Machine::exec`], with additional environment variables.
    pub fn exec_with(
        &mut self,
        uid: &Str,
        index: usize,
        words: &[Str],
        io: ExecIo,
        more: Env,
        now: Instant,
    ) -> Option<u32> {
        let id = self.container(uid, index).filter(|container| container.running())?.id.clone();
        let stream = self.streams.open(uid, index, id);
        self.issue_tokens(uid, now);
        self.update_mounted_files(uid, index, now);
        self.with(uid, index, now, None, |container, host| {
            container.exec(words, stream, io, more, host);
        });
        Some(stream)
    }

    /// Issues a Pod's ServiceAccount tokens if that has not happened yet.
    fn issue_tokens(&mut self, uid: &str, now: Instant) {
        if let Some(sandbox) = self.pods.get_mut(uid).filter(|sandbox| sandbox.tokens.is_none()) {
            self.issuer.show(uid, sandbox, now);
        }
    }

    /// Calls `act` with the container of a stream, if the stream is still open.
    pub fn with_stream(
        &mut self,
        stream: u32,
        now: Instant,
        act: impl FnOnce(&mut Container, &mut Host<'_>),
    ) {
        let Some(open) = self.streams.get(stream).filter(|stream| stream.ended.is_none()) else {
            return;
        };
        let (uid, index, id) = (open.uid.clone(), open.index, open.container.clone());
        if self.container(&uid, index).is_some_and(|container| container.id == id) {
            self.update_mounted_files(&uid, index, now);
            self.with(&uid, index, now, None, act);
        }
    }

    /// Calls `act` with a container, if it is running.
    pub fn with_container(
        &mut self,
        uid: &Str,
        index: usize,
        now: Instant,
        act: impl FnOnce(&mut Container, &mut Host<'_>),
    ) {
        if self.container(uid, index).is_some_and(Container::running) {
            self.with(uid, index, now, None, act);
        }
    }

    /// Calls `see` with the filesystem that a container with these settings would have. Only
    /// writes to volumes are kept.
    pub fn with_files<R>(
        &mut self,
        uid: &str,
        set: &Settings,
        now: Instant,
        see: impl FnOnce(&mut Files<'_>) -> R,
    ) -> Option<R> {
        let sandbox = self.pods.get_mut(uid)?;
        exchange(&mut self.disks, sandbox);

        let mut containers = sandbox.slots.iter().filter_map(|slot| slot.current.as_deref());
        let mut layer = match containers.find(|container| std::ptr::eq(&*container.set, set)) {
            Some(container) => container.files.clone(),
            None => set.image_context.image.built_files(),
        };
        let rootfs = RootFs::new(set, &sandbox.hostname, now, "");
        let mut files = Files {
            own: &mut layer,
            mounts: &set.mounts,
            volumes: &mut sandbox.volumes,
            below: &rootfs,
            user: &set.user,
            read_only: set.read_only,
            now,
            free: self.free,
            root: None,
            umask: shell::files::UMASK,
        };

        let result = see(&mut files);
        exchange(&mut self.disks, sandbox);
        Some(result)
    }

    /// Modifies a container's server, for fault injection. Returns `false` if there is no server.
    pub fn alter(&mut self, uid: &str, index: usize, change: impl FnOnce(&mut Server)) -> bool {
        let slot = self.pods.get_mut(uid).and_then(|pod| pod.slots.get_mut(index));
        let server = slot.and_then(|slot| slot.current.as_mut()?.server_mut());
        server.map(change).is_some()
    }

    /// Returns the images used by any container, running or not.
    pub fn images_in_use(&self) -> BTreeSet<Str> {
        let slots = self.pods.values().flat_map(|pod| &pod.slots);
        slots.filter_map(|slot| Some(slot.current.as_ref()?.image.clone())).collect()
    }

    /// Returns the next time a container needs to run.
    pub fn next_wake(&self) -> Option<Instant> {
        self.timers.first().map(|(at, ..)| *at)
    }

    /// Runs every container that is due by `now`, each at its scheduled time.
    pub fn advance(&mut self, now: Instant) {
        while let Some((at, ..)) = self.timers.first()
            && *at <= now
        {
            let (at, uid, index) = self.timers.pop_first().expect("a timer is due");
            self.update_mounted_files(&uid, index, at);
            self.with(&uid, index, at, None, Container::run);
        }
    }

    /// Delivers the result of a container's network call. Returns `false` if the call ID is
    /// unknown.
    pub fn called(&mut self, id: u64, trace: &Trace, now: Instant) -> bool {
        if trace.transfer == Transfer::Open {
            self.open_client_socket(id);
        }

        let Some((uid, index, container)) = self.calls.remove(&id) else { return false };
        if self.container(&uid, index).is_some_and(|c| c.id == container) {
            self.with(&uid, index, now, None, |container, host| container.called(id, trace, host));
        }
        true
    }

    /// Returns whether a network call in flight comes from a command that a user runs with `exec`.
    pub fn is_exec_call(&self, id: u64) -> bool {
        let caller = self.calls.get(&id).and_then(|(uid, index, _)| self.container(uid, *index));
        caller.is_some_and(|container| container.is_exec_call(id))
    }

    /// Allocates an ID for a network call made by the kubelet.
    pub fn call_number(&mut self) -> u64 {
        self.next_call += 1;
        self.next_call - 1
    }

    /// Records the time of a boot, unless the node has been running.
    pub fn note_boot(&mut self, now: Instant) {
        self.booted.get_or_insert(now);
    }

    /// Returns when the node booted.
    pub fn booted(&self) -> Instant {
        self.booted.unwrap_or(Instant::START)
    }

    /// Handles power-on. Containers killed by the power loss get `now` as their exit time, because
    /// the real time is unknown.
    pub fn power_on(&mut self, now: Instant) {
        let slots = self.pods.values_mut().flat_map(|pod| &mut pod.slots);
        for container in slots.filter_map(|slot| slot.current.as_mut()) {
            if let Some(exit) = &mut container.exit
                && exit.reason == "Unknown"
            {
                exit.at = now;
            }
        }
    }

    /// Handles power loss: kills all containers and stops all sandboxes. Images are kept.
    pub fn power_off(&mut self, now: Instant) {
        let uids: Vec<Str> = self.pods.keys().cloned().collect();
        for uid in uids {
            let count = self.pods.get(&uid).map_or(0, |pod| pod.slots.len());
            for index in 0..count {
                self.kill(&uid, index, now, 255, "Unknown");
            }
            self.stop_sandbox(&uid, now);
        }
        self.reset_kernel();
        self.booted = None;
        self.timers.clear();
        self.calls.clear();
        self.outgoing.clear();
        self.ended.clear();
    }

    /// Calls `act` with a container and its [`Host`], then updates the timers, pending calls and
    /// exit records.
    fn with<R>(
        &mut self,
        uid: &Str,
        index: usize,
        now: Instant,
        new: Option<Container>,
        act: impl FnOnce(&mut Container, &mut Host<'_>) -> R,
    ) -> Option<R> {
        let sandbox = self.pods.get_mut(uid)?;
        let slot = sandbox.slots.get_mut(index)?;
        if let Some(new) = new {
            slot.current = Some(Box::new(new));
        }
        slot.current.as_ref()?;

        if sandbox.tokens.as_ref().is_some_and(|shown| shown.renewed <= now) {
            self.issuer.show(uid, sandbox, now);
        }
        let taken = taken(sandbox, index);
        exchange(&mut self.disks, sandbox);

        let (before, rest) = sandbox.slots.split_at_mut(index);
        let (slot, after) = rest.split_first_mut()?;
        let container = slot.current.as_mut()?;
        let previous_wake = container.wake;
        let was_running = container.running();
        let was_listening = container.any_server().is_some();
        let first_call = self.next_call;
        let first_segment = self.sockets.sent().len();

        let mut assumed = Vec::new();
        let mut host = Host {
            assumed: &mut assumed,
            cpu_level: self.cpu_level,
            now,
            rng: &mut self.rng,
            volumes: &mut sandbox.volumes,
            pod: &sandbox.name,
            hostname: &sandbox.hostname,
            ip: sandbox.ip,
            pod_cidr: self.pool.as_ref().filter(|_| !sandbox.host_network).map(PodPool::block),
            calls: &mut self.outgoing,
            next_call: &mut self.next_call,
            compat: self.compat,
            sockets: &mut self.sockets,
            quota: &mut self.quota,
            streams: &mut self.streams,
            free: self.free,
            taken: &taken,
            surroundings: Surroundings {
                siblings: [&*before, &*after],
                kernel: Kernel {
                    node: self.kernel_changes.clone(),
                    pod: sandbox.sysctls.clone(),
                    is_host_network: sandbox.host_network,
                },
                disk_bytes: self.disk_bytes,
                effects: Vec::new(),
            },
        };
        host.quota.release(container.code_usage());
        let result = act(container, &mut host);
        host.quota.claim(container.code_usage());
        let effects = host.surroundings.effects;
        self.assumed.extend(assumed.into_iter().map(|assumption| (uid.clone(), assumption)));

        if previous_wake != container.wake
            && let Some(at) = previous_wake
        {
            self.timers.remove(&(at, uid.clone(), index));
        }
        if let Some(at) = container.wake {
            self.timers.insert((at, uid.clone(), index));
        }

        for (id, call) in self.outgoing.iter_mut().rev().take_while(|(id, _)| *id >= first_call) {
            call.host_pod = sandbox.host_network.then(|| uid.clone());
            container.calls_others |= match &call.to {
                To::Name(name) => name != "localhost",
                To::Ip(ip) => !ip.is_loopback() && Some(*ip) != sandbox.ip,
                To::Resolver => true,
            };
            self.calls.insert(*id, (uid.clone(), index, container.id.clone()));
        }
        for call in container.take_tool_calls() {
            container.calls_others = true;
            let instance = container.id.clone();
            self.tool_calls.push(ContainerCall {
                container: (uid.clone(), index),
                instance,
                ..call
            });
        }

        let has_closed = was_listening && container.any_server().is_none();
        self.has_run_code |= container.runs_code();
        let has_exited = was_running && container.exit.is_some();
        if has_exited {
            self.ended.push((uid.clone(), now));
            self.streams.end_all(&container.id);
        }
        let may_tune_node =
            container.set.is_privileged && sandbox.disks.iter().any(|disk| disk == HOST);
        exchange(&mut self.disks, sandbox);

        if may_tune_node {
            self.find_kernel_changes();
        }
        self.apply_effects(uid, effects, now);
        self.track_sockets(uid, index, first_segment);
        if has_exited {
            self.reset_sockets(uid, index);
        }
        if has_closed {
            self.record_event(uid, now, LifecycleEvent::Closed);
        }
        Some(result)
    }

    fn container_id(&mut self) -> Str {
        base::text::concat(&["containerd://", &self.rng.digest()])
    }
}

/// Returns the ports that the Pod's other containers listen on.
fn taken(sandbox: &Sandbox, index: usize) -> Vec<(u16, Protocol)> {
    let others = sandbox.slots.iter().enumerate().filter(|(at, _)| *at != index);
    let servers = others.filter_map(|(_, slot)| slot.current.as_ref()?.any_server());
    servers.flat_map(|server| server.ports.iter().copied()).collect()
}
