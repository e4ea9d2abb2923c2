//! What surrounds a component's inside: the other components, Unplug, and the user's command.

use api::core::v1::{Node, Pod};
use api::wire::Trigger;
use base::{Instant, Str};
use cluster::decisions::{Decision, Report};
use cluster::{Cluster, Command};
use i18n::t;
use protocol::model::inside::{Component, FRAME, Frame};
use protocol::{DecisionId, Fault, Handle, HandleKind, Item, Kind, Model, View};

use super::etcd::has_quorum;
use super::{Inside, Picture};
use crate::changes::micros;
use crate::diagrams::cluster::is_control_plane_node;
use crate::item::{component_key, plain};

/// The number of further nodes that the frame names.
const NEXT_NODES_MAX: usize = 2;

/// Returns the frame's item.
pub fn item(inside: &Inside<'_>, view: View, node: &Str, picture: &Picture) -> Item {
    let decision = picture.decision.as_deref();
    let id_of = |Decision { position, .. }: &Decision| DecisionId {
        view,
        at: micros(position.at),
        number: position.number,
    };

    let world = inside.cx.world;
    let nodes = || world.keys("Node").map(|key| &key.name);
    let after = nodes().filter(|name| *name > node);
    let next_nodes = after.chain(nodes().take_while(|name| *name < node)).take(NEXT_NODES_MAX);

    let previewed = inside.source.previewed_command();
    // The command that writes a Secret can contain its values.
    let public = decision.filter(|decision| !is_about_secret(decision));
    let command = public.and_then(|decision| command_behind(inside.cluster, decision));
    let frame = Frame {
        components: components(inside, node),
        node: node.to_string(),
        next_nodes: next_nodes.map(|name| name.to_string()).collect(),
        other_nodes: world.count("Node").saturating_sub(1) as u32,
        decision: decision.map(id_of),
        later_pass: picture.later_pass.as_deref().map(id_of),
        command: previewed.map(str::to_owned).or(command).unwrap_or_default(),
        is_preview: previewed.is_some(),
    };

    let open = frame.components.iter().find(|component| component.view == view);
    Item {
        handles: open.and_then(|component| plug(*component, node)).into_iter().collect(),
        model: Model::Frame(Box::new(frame)),
        ..plain(FRAME, Kind::Object, view.row().title.text())
    }
}

/// Returns the node in focus, or that of the Pod in focus, or else the first worker node.
pub fn default_node(inside: &Inside<'_>) -> Str {
    let world = inside.cx.world;
    let node = inside.focus("Node").and_then(|key| world.get::<Node>(key));
    let pod = inside.focus("Pod").and_then(|key| world.get::<Pod>(key));
    let of_pod = pod.map(|pod| &pod.spec.node_name).filter(|name| !name.is_empty());

    let worker = || world.all::<Node>().find(|(_, node)| !is_control_plane_node(node));
    let first = || worker().or_else(|| world.all::<Node>().next()).map(|(key, _)| &key.name);
    node.map(|node| &node.metadata.name).or(of_pod).or_else(first).cloned().unwrap_or_default()
}

fn components(inside: &Inside<'_>, node: &str) -> Vec<Component> {
    let infra = &inside.cx.world.infra;
    let mut components =
        vec![Component { view: View::Etcd, is_running: has_quorum(inside.cluster) }];

    for (kind, view) in [
        (Kind::ApiServer, View::ApiServer),
        (Kind::ControllerManager, View::Controllers),
        (Kind::Scheduler, View::Scheduler),
        (Kind::CloudControllerManager, View::Cloud),
    ] {
        if infra.parts.iter().any(|part| part.kind == kind) {
            components.push(Component { view, is_running: infra.runs(kind) });
        }
    }

    if !node.is_empty() {
        let machine = infra.machine(node);
        let on_node =
            [(View::Kubelet, Some(machine.kubelet)), (View::KubeProxy, machine.kube_proxy)];
        components.extend(on_node.into_iter().filter_map(|(view, runs)| {
            Some(Component { view, is_running: runs? && machine.powered })
        }));
    }
    components
}

/// Returns the handle that stops a component or starts it. Each etcd member has its own switch.
fn plug(component: Component, node: &str) -> Option<Handle> {
    let (name, node) = match component.view {
        View::ApiServer => ("kube-apiserver", ""),
        View::Controllers => ("kube-controller-manager", ""),
        View::Scheduler => ("kube-scheduler", ""),
        View::Cloud => ("cloud-controller-manager", ""),
        View::Kubelet => ("kubelet", node),
        View::KubeProxy => ("kube-proxy", node),
        _ => return None,
    };

    let key = component_key(name, node);
    Some(if component.is_running {
        Handle::fault(HandleKind::Unplug, t!("handle-unplug", name), Fault::Unplug(key))
    } else {
        Handle::fault(HandleKind::Plug, t!("handle-plug", name), Fault::Plug(key))
    })
}

fn is_about_secret(decision: &Decision) -> bool {
    let kind = match &decision.report {
        Report::ApiRequest(request) if !request.stages.is_read() => request.stages.kind,
        Report::EtcdWrite(write) => write.result.as_ref().ok().map(|write| write.kind),
        _ => None,
    };
    kind.is_some_and(|kind| kind.kind == "Secret")
}

/// Returns the user's terminal command from which a decision follows.
fn command_behind(cluster: &Cluster, decision: &Decision) -> Option<String> {
    let last_write = |pod: &Pod| pod.metadata.resource_version.parse().ok().map(Trigger::Revision);
    let mut trigger = match &decision.report {
        Report::ApiRequest(request) => match request.stages.command {
            Some(number) => Trigger::Command(number),
            None => Trigger::Revision(request.stages.revision?),
        },
        Report::EtcdWrite(write) => write.result.as_ref().ok()?.cause.trigger,
        Report::Reconciliation(reconciliation) => reconciliation.trigger,
        Report::Scheduling(cycle) => last_write(&cycle.pod)?,
        Report::PodStep(_, step) => last_write(&step.pod)?,
        Report::NetworkRequest(_) if !decision.sort.is_from_user => return None,
        Report::NetworkRequest(request) => {
            return command_with_url(cluster, decision.position.at, &request.url);
        }
    };

    if let Trigger::Revision(revision) = trigger {
        trigger = cluster.chain_of_causes(revision).last()?.cause.trigger;
    }
    let Trigger::Command(number) = trigger else { return None };
    terminal_line(cluster.command_of(number)?)
}

/// Returns the last command before a request, if it names the request's host. A request doesn't
/// record its command.
fn command_with_url(cluster: &Cluster, at: Instant, url: &str) -> Option<String> {
    let earlier = cluster.commands().filter(|(_, time, _)| *time <= at);
    let (.., last) = earlier.max_by_key(|(_, time, _)| *time)?;
    terminal_line(last).filter(|line| line.contains(base::Url::parse(url).host))
}

fn terminal_line(command: &Command) -> Option<String> {
    let Command::Terminal(line) = command else { return None };
    line.lines().next().map(str::to_owned)
}
