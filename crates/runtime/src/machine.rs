//! The machine of a node: everything that is there while its kubelet is not.

mod disks;
mod ports;
mod serve;

use std::sync::Arc;

use api::object::Key;
use base::{BTreeMap, BTreeSet, Duration, HashMap, Instant, Rng, Str};
use network::{Call, Cidr, IpAddr, PodPool, Protocol, Trace};

use shell::Env;
use shell::files::{Files, Tree};

use super::container::{Container, Host, Sandbox, Settings, Slot};
use super::ground::RootFs;
use super::image::Catalogue;
use super::program::Program;
use super::server::Server;
use super::streams::Streams;
use super::tokens::Issuer;
use crate::probe::Probed;
use disks::exchange;

pub use disks::Disks;

/// A pod took or gave back an address of its own.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SiteChange {
    /// The address.
    pub ip: IpAddr,
    /// The pod that has it now, by namespace and name; `None` if it is free.
    pub pod: Option<(Str, Str)>,
}

/// Something that happened to a pod and that no object tells, for whoever tells the story.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Moment {
    /// When.
    pub at: Instant,
    /// The pod, by namespace and name.
    pub pod: (Str, Str),
    /// What.
    pub what: LifecycleEvent,
}

/// What happened to a pod: a step on the way to its end, or an answer to a probe.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum LifecycleEvent {
    /// A container is asked to end.
    Asked,
    /// A container that listened does so no longer.
    Closed,
    /// The pod has given its address back.
    Gone,
    /// A container has answered a probe.
    Probed(Probed),
}

/// An image on the node.
#[derive(Clone, Debug, PartialEq)]
pub struct Stored {
    /// With its digest.
    pub id: Str,
    /// Bytes.
    pub size: i64,
    /// When it came.
    pub since: Instant,
}

/// Sandboxes, containers, images and addresses of a node.
#[derive(Clone, Debug)]
pub struct Machine {
    /// What images do.
    pub catalogue: Arc<Catalogue>,
    /// Images on the node by full name.
    pub images: BTreeMap<Str, Stored>,
    pods: BTreeMap<Str, Sandbox>,
    by_ip: HashMap<IpAddr, Str>,
    host_pods: BTreeSet<Str>,
    /// What lies on the node itself: directories of the host and disks that are attached.
    disks: Disks,
    /// The disks of the cluster among those, each as the cluster had it last; none before it was asked.
    borrowed: Vec<(Str, Option<Arc<Tree>>)>,
    /// A pod with such a disk has gone since.
    unmounted: bool,
    /// Accounts that new pods have.
    pub missing_accounts: Vec<Key>,
    /// Commands that run beside the processes of containers.
    pub streams: Streams,
    /// Bytes of the disk for containers.
    pub free: u64,
    /// Signs the tokens of its pods.
    pub issuer: Issuer,
    timers: BTreeSet<(Instant, Str, usize)>,
    pool: Option<PodPool>,
    calls: HashMap<u64, (Str, usize, Str)>,
    next_call: u64,
    /// Calls to be made.
    pub outgoing: Vec<(u64, Call)>,
    /// Pods in which a container has ended since this was last emptied.
    pub ended: Vec<(Str, Instant)>,
    changes: Vec<SiteChange>,
    moments: Vec<Moment>,
    rng: Rng,
    node_ip: IpAddr,
    shared: Shared,
}

/// What equal containers of the node hold in common.
#[derive(Clone, Debug, Default)]
struct Shared {
    servers: Vec<Arc<Server>>,
    settings: Vec<Arc<Settings>>,
    volumes: Vec<Arc<Tree>>,
}

/// So many different values of each sort are kept to be shared.
const SHARED_MAX: usize = 16;

/// The value, or one like it that is there already.
fn share<T: PartialEq>(known: &mut Vec<Arc<T>>, value: Arc<T>) -> Arc<T> {
    if let Some(known) = known.iter().find(|known| **known == value) {
        return known.clone();
    }
    if known.len() >= SHARED_MAX {
        known.remove(0);
    }
    known.push(value.clone());
    value
}

impl Machine {
    /// A machine that has just been switched on.
    pub fn new(catalogue: Arc<Catalogue>, node_ip: IpAddr, rng: Rng) -> Machine {
        Machine {
            catalogue,
            images: BTreeMap::new(),
            pods: BTreeMap::new(),
            by_ip: HashMap::default(),
            host_pods: BTreeSet::new(),
            disks: BTreeMap::new(),
            borrowed: Vec::new(),
            unmounted: false,
            missing_accounts: Vec::new(),
            streams: Streams::default(),
            free: 80 << 30,
            issuer: Issuer::default(),
            timers: BTreeSet::new(),
            pool: None,
            calls: HashMap::default(),
            next_call: 1,
            outgoing: Vec::new(),
            ended: Vec::new(),
            changes: Vec::new(),
            moments: Vec::new(),
            rng,
            node_ip,
            shared: Shared::default(),
        }
    }

    /// Whether pods can get addresses.
    pub fn has_network(&self) -> bool {
        self.pool.is_some()
    }

    /// Gives the node its block of pod addresses. Ignored if it has one.
    pub fn set_block(&mut self, block: Cidr) {
        if self.pool.is_none() {
            self.pool = Some(PodPool::new(block));
        }
    }

    /// A pod's sandbox.
    pub fn pod(&self, uid: &str) -> Option<&Sandbox> {
        self.pods.get(uid)
    }

    /// A pod's sandbox, to change it.
    pub fn pod_mut(&mut self, uid: &str) -> Option<&mut Sandbox> {
        self.pods.get_mut(uid)
    }

    /// All sandboxes by pod uid.
    pub fn pods(&self) -> impl Iterator<Item = (&Str, &Sandbox)> {
        self.pods.iter()
    }

    /// The sandboxes in the node's own network.
    pub fn host_pods(&self) -> impl Iterator<Item = &Sandbox> {
        self.host_pods.iter().filter_map(|uid| self.pods.get(uid))
    }

    /// The pod at an address.
    pub fn uid_at(&self, ip: IpAddr) -> Option<&Str> {
        self.by_ip.get(&ip)
    }

    /// A container that exists, running or not.
    pub fn container(&self, uid: &str, index: usize) -> Option<&Container> {
        self.pods.get(uid)?.slots.get(index)?.current.as_deref()
    }

    /// Address changes since this was last asked.
    pub fn take_changes(&mut self) -> Vec<SiteChange> {
        std::mem::take(&mut self.changes)
    }

    /// What happened to pods since this was last asked.
    pub fn take_moments(&mut self) -> Vec<Moment> {
        std::mem::take(&mut self.moments)
    }

    /// Makes a sandbox, or a new one for a pod whose first was stopped. False without an address.
    pub fn create_sandbox(&mut self, uid: &Str, mut sandbox: Sandbox, now: Instant) -> bool {
        if sandbox.host_network {
            sandbox.ip = Some(self.node_ip);
            self.host_pods.insert(uid.clone());
        } else {
            let Some(ip) = self.pool.as_mut().and_then(|pool| pool.allocate(now)) else {
                return false;
            };
            sandbox.ip = Some(ip);
            self.by_ip.insert(ip, uid.clone());
            let pod = Some((sandbox.namespace.clone(), sandbox.name.clone()));
            self.changes.push(SiteChange { ip, pod });
        }
        for (disk, volume) in sandbox.disks.iter().zip(&mut sandbox.volumes) {
            // What lies on a disk is there for every pod that uses it, and comes with it from elsewhere.
            let new = std::mem::take(volume);
            if disk.is_empty() {
                *volume = share(&mut self.shared.volumes, new);
            } else {
                self.disks.entry(disk.clone()).or_insert(new);
                if !disk.starts_with("host:") && self.borrowed.iter().all(|(own, _)| own != disk) {
                    self.borrowed.push((disk.clone(), None));
                }
            }
        }
        sandbox.ready = true;
        sandbox.created = now;
        if let Some(old) = self.pods.remove(uid) {
            sandbox.slots = old.slots;
            sandbox.volumes = old.volumes;
            sandbox.tokens = old.tokens;
            sandbox.attempt = old.attempt + 1;
        }
        self.pods.insert(uid.clone(), sandbox);
        true
    }

    /// Stops a sandbox: its address is free again; what is left of its containers stays.
    pub fn stop_sandbox(&mut self, uid: &str, now: Instant) {
        let Some(sandbox) = self.pods.get_mut(uid) else { return };
        if !sandbox.ready {
            return;
        }
        sandbox.ready = false;
        let pod = (sandbox.namespace.clone(), sandbox.name.clone());
        self.moments.push(Moment { at: now, pod, what: LifecycleEvent::Gone });
        self.host_pods.remove(uid);
        if let Some(ip) = sandbox.ip.take()
            && !sandbox.host_network
        {
            self.by_ip.remove(&ip);
            self.changes.push(SiteChange { ip, pod: None });
            if let Some(pool) = &mut self.pool {
                pool.release(ip, now);
            }
        }
    }

    /// Removes a pod with all that is left of it.
    pub fn remove_pod(&mut self, uid: &str, now: Instant) {
        self.stop_sandbox(uid, now);
        let Some(sandbox) = self.pods.remove(uid) else { return };
        self.unmounted |= sandbox.disks.iter().any(|disk| !disk.is_empty());
        for (index, slot) in sandbox.slots.iter().enumerate() {
            if let Some(at) = slot.current.as_ref().and_then(|c| c.wake) {
                self.timers.remove(&(at, uid.into(), index));
            }
        }
    }

    /// Starts a container; the instance before becomes the previous one.
    pub fn start(
        &mut self,
        uid: &Str,
        index: usize,
        mut container: Container,
        program: &Program,
        now: Instant,
    ) {
        container.id = format!("containerd://{}", self.hex()).into();
        container.set = share(&mut self.shared.settings, container.set);
        if let Some((name, stored)) = self.images.get_key_value(&container.image) {
            container.image = name.clone();
            container.image_id = stored.id.clone();
        }
        let busy = match program {
            Program::Server(server) => self.taken(uid, index, server),
            _ => None,
        };
        let program = match program {
            Program::Server(_) if busy.is_some() => in_use(&container.set.inside.name, busy),
            Program::Server(server) => {
                Program::Server(share(&mut self.shared.servers, server.clone()))
            }
            other => other.clone(),
        };
        self.shelve(uid, index);
        if let Program::Script(..) = &program {
            self.show_tokens(uid, now);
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
        container.id = format!("containerd://{}", self.hex()).into();
        container.end(now, 128, "StartError");
        if let Some(exit) = &mut container.exit {
            exit.message = why.into();
        }
        self.shelve(uid, index);
        self.with(uid, index, now, Some(container), |_, _| ());
    }

    fn shelve(&mut self, uid: &str, index: usize) {
        let Some(sandbox) = self.pods.get_mut(uid) else { return };
        if sandbox.slots.len() <= index {
            sandbox.slots.resize_with(index + 1, Slot::default);
        }
        let slot = &mut sandbox.slots[index];
        if let Some(old) = slot.current.take()
            && let Some(exit) = old.exit
        {
            let past =
                super::container::Past { id: old.id, started: old.started, exit, log: old.log };
            slot.previous = Some(Box::new(past));
        }
    }

    /// Sends the termination signal.
    pub fn terminate(&mut self, uid: &Str, index: usize, now: Instant) {
        if self.container(uid, index).is_some_and(Container::running) {
            self.passes(uid, now, LifecycleEvent::Asked);
        }
        self.with(uid, index, now, None, Container::terminate);
    }

    /// Notes what happened to a pod.
    pub fn passes(&mut self, uid: &str, at: Instant, what: LifecycleEvent) {
        if let Some(sandbox) = self.pods.get(uid) {
            let pod = (sandbox.namespace.clone(), sandbox.name.clone());
            self.moments.push(Moment { at, pod, what });
        }
    }

    /// Ends a container at once: 137 for a kill.
    pub fn kill(&mut self, uid: &Str, index: usize, now: Instant, code: i32, reason: &'static str) {
        self.with(uid, index, now, None, |container, _| container.end(now, code, reason));
    }

    /// Starts a command beside the process of a container, which can be typed to and has a terminal or not. The answer
    /// is the number of its stream; there is none where the container does not run.
    pub fn exec(
        &mut self,
        uid: &Str,
        index: usize,
        words: &[Str],
        typed: (bool, bool),
        now: Instant,
    ) -> Option<u32> {
        self.exec_with(uid, index, words, typed, Env::new(), now)
    }

    /// The same with more variables.
    pub fn exec_with(
        &mut self,
        uid: &Str,
        index: usize,
        words: &[Str],
        typed: (bool, bool),
        more: Env,
        now: Instant,
    ) -> Option<u32> {
        let id = self.container(uid, index).filter(|container| container.running())?.id.clone();
        let stream = self.streams.open(uid, index, id);
        self.show_tokens(uid, now);
        self.with(uid, index, now, None, |container, host| {
            container.exec(words, stream, typed, more, host);
        });
        Some(stream)
    }

    /// Somebody could read the tokens of a pod from now on.
    fn show_tokens(&mut self, uid: &str, now: Instant) {
        if let Some(sandbox) = self.pods.get_mut(uid).filter(|sandbox| sandbox.tokens.is_none()) {
            self.issuer.show(uid, sandbox, now);
        }
    }

    /// Does something with the container of a stream, if that still runs.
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
            self.with(&uid, index, now, None, act);
        }
    }

    /// Does something with a container that runs.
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

    /// Shows the files that a container with these settings would see.
    pub fn look<R>(
        &mut self,
        uid: &str,
        set: &Settings,
        now: Instant,
        see: impl FnOnce(&Files<'_>) -> R,
    ) -> Option<R> {
        let sandbox = self.pods.get_mut(uid)?;
        exchange(&mut self.disks, sandbox);
        let current = sandbox.slots.iter().filter_map(|slot| slot.current.as_deref());
        let mut own = { current }
            .find(|container| std::ptr::eq(&*container.set, set))
            .map(|container| container.files.clone())
            .unwrap_or_default();
        let ground = RootFs::new(set, &sandbox.hostname, now, "");
        let files = Files {
            own: &mut own,
            mounts: &set.mounts,
            volumes: &mut sandbox.volumes,
            below: &ground,
            user: &set.user,
            read_only: set.read_only,
            now,
            free: self.free,
        };
        let result = see(&files);
        exchange(&mut self.disks, sandbox);
        Some(result)
    }

    /// Changes the server that a container runs: a fault.
    pub fn alter(&mut self, uid: &str, index: usize, change: impl FnOnce(&mut Server)) -> bool {
        let slot = self.pods.get_mut(uid).and_then(|pod| pod.slots.get_mut(index));
        let server = slot.and_then(|slot| slot.current.as_mut()?.server_mut());
        server.map(change).is_some()
    }

    /// The images of all containers that there are, running or not.
    pub fn images_in_use(&self) -> BTreeSet<Str> {
        let slots = self.pods.values().flat_map(|pod| &pod.slots);
        slots.filter_map(|slot| Some(slot.current.as_ref()?.image.clone())).collect()
    }

    /// When a process wants to be run next.
    pub fn next_wake(&self) -> Option<Instant> {
        self.timers.first().map(|(at, ..)| *at)
    }

    /// Runs every process that asked to be run by now, each at its own moment.
    pub fn advance(&mut self, now: Instant) {
        while let Some((at, ..)) = self.timers.first()
            && *at <= now
        {
            let (at, uid, index) = self.timers.pop_first().expect("it was there");
            self.with(&uid, index, at, None, Container::run);
        }
    }

    /// The result of a call of some process. False if it is not one of ours.
    pub fn called(&mut self, id: u64, trace: &Trace, now: Instant) -> bool {
        let Some((uid, index, container)) = self.calls.remove(&id) else { return false };
        if self.container(&uid, index).is_some_and(|c| c.id == container) {
            self.with(&uid, index, now, None, |container, host| container.called(id, trace, host));
        }
        true
    }

    /// Takes a number for a call that the kubelet itself makes.
    pub fn call_number(&mut self) -> u64 {
        self.next_call += 1;
        self.next_call - 1
    }

    /// The power is back. What ran when it went is found ended now, as nobody knows when it did.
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

    /// The power goes: all that runs is gone, the images stay.
    pub fn power_off(&mut self, now: Instant) {
        let uids: Vec<Str> = self.pods.keys().cloned().collect();
        for uid in uids {
            let count = self.pods.get(&uid).map_or(0, |pod| pod.slots.len());
            for index in 0..count {
                self.kill(&uid, index, now, 255, "Unknown");
            }
            self.stop_sandbox(&uid, now);
        }
        self.timers.clear();
        self.calls.clear();
        self.outgoing.clear();
        self.ended.clear();
    }

    /// Gives a container what it needs to run, and keeps timers, calls and endings in step.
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
        let container = sandbox.slots[index].current.as_mut()?;
        let (before, ran) = (container.wake, container.exit.is_none());
        let listened = container.any_server().is_some();
        let first_call = self.next_call;
        let mut host = Host {
            now,
            rng: &mut self.rng,
            volumes: &mut sandbox.volumes,
            hostname: &sandbox.hostname,
            ip: sandbox.ip,
            calls: &mut self.outgoing,
            next_call: &mut self.next_call,
            streams: &mut self.streams,
            free: self.free,
            taken: &taken,
        };
        let result = act(container, &mut host);
        if before != container.wake
            && let Some(at) = before
        {
            self.timers.remove(&(at, uid.clone(), index));
        }
        if let Some(at) = container.wake {
            self.timers.insert((at, uid.clone(), index));
        }
        for (id, _) in self.outgoing.iter().rev().take_while(|(id, _)| *id >= first_call) {
            self.calls.insert(*id, (uid.clone(), index, container.id.clone()));
        }
        let closed = listened && container.any_server().is_none();
        if ran && container.exit.is_some() {
            self.ended.push((uid.clone(), now));
            self.streams.end_all(&container.id);
        }
        exchange(&mut self.disks, sandbox);
        if closed {
            self.passes(uid, now, LifecycleEvent::Closed);
        }
        Some(result)
    }

    fn hex(&mut self) -> String {
        (0..4).map(|_| format!("{:016x}", self.rng.next_u64())).collect()
    }
}

/// A server that finds its port taken tries for a while and ends.
fn in_use(name: &str, port: Option<(u16, Protocol)>) -> Program {
    let port = port.map_or(0, |(port, _)| port);
    let prints = if name == "nginx" {
        let line = format!(
            "nginx: [emerg] bind() to 0.0.0.0:{port} failed (98: Address already in use)\n"
        );
        line.repeat(5) + "nginx: [emerg] still could not bind()\n"
    } else {
        format!("listen tcp :{port}: bind: address already in use\n")
    };
    Program::Task { takes: Duration::millis(2_500), prints: prints.into(), code: 1 }
}

/// Ports on which the other containers of a pod listen, where scripts could start a server on one of them.
fn taken(sandbox: &Sandbox, index: usize) -> Vec<(u16, Protocol)> {
    let others = sandbox.slots.iter().enumerate().filter(|(at, _)| *at != index);
    let servers = others.filter_map(|(_, slot)| slot.current.as_ref()?.any_server());
    servers.flat_map(|server| server.ports.iter().copied()).collect()
}
