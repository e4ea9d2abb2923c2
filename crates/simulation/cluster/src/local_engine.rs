//! Connects the container engine on the user's machine to the clock, the network and the nodes.
//!
//! The network knows its containers as the Pods of a node that isn't in the cluster.

use std::sync::Arc;

use base::{Instant, Shared, Str};
use docker::{Engine, GATEWAY};
use network::{Fabric, IpAddr, Journey, PodLocation};
use runtime::image::pushed::Pushed;
use runtime::{Image, Machine, Reference};

use crate::engine::Event;
use crate::traffic::Client;
use crate::{Cluster, Pid};

/// The name of the user's machine in the network. No node can have it.
pub(crate) const NODE: &str = "Docker";
/// What takes the place of a kubelet's process ID in the calls and sockets of local containers.
pub(crate) const PID: Pid = Pid::MAX;

/// Returns whether an address is in the network of the local containers.
pub(crate) fn is_local(fabric: &Fabric, ip: IpAddr) -> bool {
    fabric.pod_at(ip).is_some_and(|site| site.node == NODE)
}

impl Cluster {
    /// Returns what the user has pushed to registries.
    pub fn pushed_images(&self) -> &Pushed {
        &self.image_registry.pushed
    }

    /// Returns the image with this name on the user's machine.
    pub fn local_image(&self, name: &str) -> Option<Arc<Image>> {
        self.docker.as_ref()?.image(name)
    }

    /// Returns the built image that a node has under a name.
    pub fn stored_image(&self, node: &str, name: &Reference) -> Option<&Arc<Image>> {
        let runtime = self.kubelet(node)?.runtime();
        runtime.image_registry.stored(name).filter(|_| runtime.images.contains_key(&name.full()))
    }

    /// Takes the engine out of the cluster, or starts it on first use.
    pub(crate) fn take_local_engine(&mut self) -> Shared<Engine> {
        self.docker.take().unwrap_or_else(|| {
            Shared::new(Engine::new(self.image_registry.clone(), self.config.seed))
        })
    }

    /// Lets the nodes see what the engine has pushed.
    pub(crate) fn publish_images(&mut self, engine: &mut Engine) {
        if Arc::ptr_eq(engine.pushed(), &self.image_registry.pushed) {
            return;
        }

        // What the cluster already runs under an assumed name must stay available.
        let kubelets = self.nodes.names().filter_map(|node| self.kubelet(node));
        for name in kubelets.flat_map(|kubelet| kubelet.runtime().images.keys()) {
            if Reference::parse(name)
                .is_ok_and(|it| engine.pushed().owns(&it) && !self.pushed_images().owns(&it))
            {
                engine.note_published(name);
            }
        }

        Arc::make_mut(&mut self.image_registry).pushed = engine.pushed().clone();
        for (_, pid) in self.nodes.clone().iter() {
            self.processes
                .with_kubelet(pid, |kubelet| kubelet.set_pushed_images(engine.pushed().clone()));
        }
    }

    /// Gives the network the current addresses of the local containers.
    pub(crate) fn connect_local_containers(&mut self) {
        let Some(engine) = &mut self.docker else { return };
        let machine = &mut engine.containers.machine;
        machine.take_changes().iter().for_each(|change| self.fabric.remove_pod(change.ip));

        let containers =
            machine.pods().filter_map(|(_, sandbox)| Some((sandbox.ip?, sandbox.name.clone())));
        for (ip, name) in containers.chain([(GATEWAY, base::lit!("localhost"))]) {
            self.fabric.set_pod(ip, PodLocation { node: NODE.into(), namespace: Str::new(), name });
        }
    }

    /// Makes sure that the local containers run no later than `at`.
    pub(crate) fn wake_local_containers(&mut self, at: Instant) {
        if self.docker.is_none() || self.docker_wake.is_some_and(|(due, _)| due <= at) {
            return;
        }
        let ticket = self.queue.schedule(at, Event::LocalContainers);
        if let Some((_, later)) = self.docker_wake.replace((at, ticket)) {
            self.queue.cancel(later);
        }
    }

    /// Runs the local containers, calls `act` with their runtime, and passes on what they send and print.
    pub(crate) fn run_local_containers(&mut self, act: &dyn Fn(&mut Machine)) {
        let now = self.now;
        let Some(engine) = &mut self.docker else { return };
        let containers = &mut engine.containers;
        act(&mut containers.machine);
        containers.advance(now);
        self.has_run_code |= containers.machine.has_run_code();

        for (id, call) in std::mem::take(&mut containers.machine.outgoing) {
            let client = Client::Process { pid: PID, epoch: 0, id };
            self.queue
                .schedule(now, Event::Call { client, journey: Box::new(Journey::new(call, now)) });
        }
        let segments = containers.machine.sockets.take_sent();
        let outputs = containers.take_output(now);
        if let Some(next) = containers.next_wake(now) {
            self.wake_local_containers(next.max(now));
        }

        self.send_segments(PID, segments);
        self.print_docker_output(&outputs);
    }
}
