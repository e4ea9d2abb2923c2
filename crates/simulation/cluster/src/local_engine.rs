//! Connects the container engine on the user's machine to the network and the nodes.
//!
//! The network knows its containers as the Pods of a node that isn't in the cluster.

use std::sync::Arc;

use base::Str;
use docker::{Engine, GATEWAY};
use network::{Fabric, IpAddr, PodLocation};
use runtime::Reference;
use terminal::Workstation;

use crate::{Cluster, Pid};

/// The name of the user's machine in the network. No node can have it.
pub(crate) const NODE: &str = "Docker";
/// What takes the place of a kubelet's process ID in the calls and sockets of local containers.
pub(crate) const PID: Pid = Pid::MAX;

/// Returns whether an address is in the network of the local containers.
pub(crate) fn is_local(fabric: &Fabric, ip: IpAddr) -> bool {
    fabric.pod_at(ip).is_some_and(|site| site.node == NODE)
}

/// Gives the network the current addresses of the local containers.
pub(crate) fn connect(workstation: &mut Workstation, fabric: &mut Fabric) {
    let Some(engine) = &mut workstation.docker else { return };
    let machine = &mut engine.containers.machine;
    machine.take_changes().iter().for_each(|change| fabric.remove_pod(change.ip));

    let containers =
        machine.pods().filter_map(|(_, sandbox)| Some((sandbox.ip?, sandbox.name.clone())));
    for (ip, name) in containers.chain([(GATEWAY, base::lit!("localhost"))]) {
        fabric.set_pod(ip, PodLocation { node: NODE.into(), namespace: Str::new(), name });
    }
}

/// Lets the nodes see what the engine has pushed.
pub(crate) fn publish_images(cluster: &mut Cluster, engine: &mut Engine) {
    if Arc::ptr_eq(engine.pushed(), &cluster.image_registry.pushed) {
        return;
    }

    // What the cluster already runs under an assumed name must stay available.
    let kubelets = cluster.nodes.names().filter_map(|node| cluster.kubelet(node));
    for name in kubelets.flat_map(|kubelet| kubelet.runtime().images.keys()) {
        if let Ok(reference) = Reference::parse(name)
            && engine.pushed().owns(&reference)
            && !cluster.pushed_images().owns(&reference)
        {
            engine.note_published(name);
        }
    }

    let pushed = engine.pushed();
    Arc::make_mut(&mut cluster.image_registry).pushed = pushed.clone();
    for (_, pid) in cluster.nodes.iter() {
        cluster.processes.with_kubelet(pid, |kubelet| kubelet.set_pushed_images(pushed.clone()));
    }
}
