//! Runs the containers of `docker run`, and connects them to the clock, the network and the shells.

use std::sync::Arc;

use base::{Instant, Shared};
use docker::{Containers, Engine, Output};
use runtime::{Image, Machine};

use super::sessions::{advance_sessions, with_sessions};
use crate::access::{LocalSender, Timer};
use crate::{ClusterAccess, Workstation};

impl Workstation {
    /// Returns the local image with this name.
    pub fn local_image(&self, name: &str) -> Option<Arc<Image>> {
        self.docker.as_ref()?.image(name)
    }
}

/// Takes the engine out of the workstation, or starts it on first use.
pub(crate) fn take_engine(cluster: &mut dyn ClusterAccess) -> Shared<Engine> {
    let engine = cluster.workstation_mut().docker.take();
    engine.unwrap_or_else(|| {
        Shared::new(Engine::new(cluster.image_registry().clone(), cluster.seed()))
    })
}

/// Makes sure that the containers run no later than `at`.
pub fn wake_containers(cluster: &mut dyn ClusterAccess, at: Instant) {
    let workstation = cluster.workstation();
    if workstation.docker.is_none() || workstation.docker_wake.is_some_and(|(due, _)| due <= at) {
        return;
    }

    let ticket = cluster.set_timer(at, Timer::Containers);
    if let Some((_, later)) = cluster.workstation_mut().docker_wake.replace((at, ticket)) {
        cluster.cancel_timer(later);
    }
}

/// Wakes the containers after the event queue was replaced, which has lost their timer.
pub fn restart_container_timer(cluster: &mut dyn ClusterAccess) {
    let now = cluster.now();
    cluster.workstation_mut().docker_wake = None;
    wake_containers(cluster, now);
}

/// Runs the containers when their timer has expired.
pub fn resume_containers(cluster: &mut dyn ClusterAccess) {
    cluster.workstation_mut().docker_wake = None;
    run_containers(cluster, &|_| {});
}

/// Calls `act` with the containers' runtime, runs them, and passes on what they send and print.
pub fn run_containers(cluster: &mut dyn ClusterAccess, act: &dyn Fn(&mut Machine)) {
    let now = cluster.now();
    let Some(engine) = &mut cluster.workstation_mut().docker else { return };
    let containers = &mut engine.containers;
    act(&mut containers.machine);
    containers.advance(now);

    let has_run_code = containers.machine.has_run_code();
    let calls = std::mem::take(&mut containers.machine.outgoing);
    let segments = containers.machine.sockets.take_sent();
    let outputs = containers.take_output(now);
    let next_wake = containers.next_wake(now);

    if has_run_code {
        cluster.note_code_run();
    }
    for (id, call) in calls {
        cluster.send_local_call(LocalSender::Containers, id, call);
    }
    if let Some(next) = next_wake {
        wake_containers(cluster, next.max(now));
    }

    cluster.send_local_segments(LocalSender::Containers, segments);
    print_outputs(cluster, &outputs);
}

/// Passes the output of waiting commands to their shells.
fn print_outputs(cluster: &mut dyn ClusterAccess, outputs: &[Output]) {
    if outputs.is_empty() {
        return;
    }

    with_sessions(cluster, |sessions, cluster| {
        sessions.with_shells(cluster, &mut |processes, world| {
            for Output { ask, out, err, status } in outputs {
                processes.answer(*ask, "", err, None, world);
                processes.answer(*ask, out, "", *status, world);
            }
        });
    });
    advance_sessions(cluster);
}

/// Calls `act` with the containers if a command waits for one of them.
pub(super) fn with_attached(
    cluster: &mut dyn ClusterAccess,
    act: &dyn Fn(&mut Containers, Instant),
) {
    let now = cluster.now();
    let engine = cluster.workstation_mut().docker.as_mut();
    if let Some(engine) = engine.filter(|engine| engine.containers.has_sessions()) {
        act(&mut engine.containers, now);
        wake_containers(cluster, now);
    }
}
