//! Converts faults between the page's representation and the cluster's, and describes them.

use base::Str;
use cluster::faults::is_member;
use cluster::{ComponentKind, Fault};
use i18n::t;

/// The exit code after SIGKILL.
const KILLED: i32 = 137;

/// Converts a fault from the page. Returns `None` if its target can't have that fault.
pub fn of_page(fault: &protocol::Fault) -> Option<Fault> {
    use protocol::Fault as Page;
    Some(match fault {
        Page::NodeOff(key) => Fault::NodeOff(node(key)?),
        Page::NodeOn(key) => Fault::NodeOn(node(key)?),
        Page::CutLink(a, b) => Fault::CutLink(partition_target(a, b)?),
        Page::HealLink(a, b) => Fault::MendLink(partition_target(a, b)?),
        Page::Unplug(key) if is_provider(key) => Fault::CutCloud,
        Page::Plug(key) if is_provider(key) => Fault::MendCloud,
        Page::Unplug(key) => component(key).map(|(kind, node)| Fault::Unplug(kind, node))?,
        Page::Plug(key) => component(key).map(|(kind, node)| Fault::Plug(kind, node))?,
        Page::KillPod(pod) => crash(pod, "", KILLED)?,
        Page::EndProcess { pod, container, exit_code } => crash(pod, container, *exit_code)?,
    })
}

fn crash(key: &str, container: &str, code: i32) -> Option<Fault> {
    let (namespace, pod) = key.strip_prefix("pod/")?.split_once('/')?;
    let container = container.into();
    Some(Fault::Crash { namespace: namespace.into(), pod: pod.into(), container, code })
}

fn node(key: &str) -> Option<Str> {
    key.strip_prefix("node/").map(Str::from)
}

/// Returns the node or etcd member that is partitioned when the link between `a` and `b` is cut.
fn partition_target(a: &str, b: &str) -> Option<Str> {
    let member = |key| {
        viewmodel::parse_component_key(key).map(|(name, _)| name).filter(|name| is_member(name))
    };
    node(a).or_else(|| node(b)).or_else(|| member(a).or_else(|| member(b)).map(Str::from))
}

fn component(key: &str) -> Option<(ComponentKind, Str)> {
    let (name, node) = viewmodel::parse_component_key(key)?;
    Some((ComponentKind::parse(name)?, node.into()))
}

/// Returns whether `key` identifies the cloud provider.
fn is_provider(key: &str) -> bool {
    viewmodel::parse_component_key(key)
        .is_some_and(|(name, _)| cluster::Provider::parse(name).is_some())
}

/// Returns the diagram key of a fault's target.
pub fn target(fault: &Fault) -> protocol::Key {
    match fault {
        Fault::CutLink(name) | Fault::MendLink(name) if is_member(name) => {
            viewmodel::component_key(name, "")
        }
        Fault::NodeOff(node)
        | Fault::NodeOn(node)
        | Fault::CutLink(node)
        | Fault::MendLink(node)
        | Fault::StopMachine(node)
        | Fault::StartMachine(node)
        | Fault::TerminateMachine(node) => format!("node/{node}"),
        Fault::Unplug(component, node)
        | Fault::ShutDown(component, node)
        | Fault::Plug(component, node) => viewmodel::component_key(component.as_str(), node),
        Fault::CutCloud | Fault::MendCloud => {
            viewmodel::component_key("cloud-controller-manager", "")
        }
        Fault::Crash { namespace, pod, .. } => format!("pod/{namespace}/{pod}"),
    }
}

/// Describes a fault as a sentence in the interface language.
pub fn describe(fault: &Fault) -> String {
    let name = |component: &ComponentKind, node: &str| match node {
        "" => component.as_str().to_owned(),
        _ => t!("injected-component-on-node", component = component.as_str(), node),
    };
    match fault {
        Fault::NodeOff(node) => t!("injected-node-off", node),
        Fault::NodeOn(node) => t!("injected-node-on", node),
        Fault::CutLink(member) if is_member(member) => t!("injected-member-partitioned", member),
        Fault::MendLink(member) if is_member(member) => t!("injected-member-reconnected", member),
        Fault::CutLink(node) => t!("injected-node-partitioned", node),
        Fault::MendLink(node) => t!("injected-node-reconnected", node),
        Fault::Unplug(kind, node) => {
            t!("injected-component-unplugged", component = name(kind, node))
        }
        Fault::ShutDown(kind, node) => {
            t!("injected-component-shut-down", component = name(kind, node))
        }
        Fault::Plug(kind, node) => {
            t!("injected-component-plugged-in", component = name(kind, node))
        }
        Fault::StopMachine(node) => t!("injected-vm-stopped", node),
        Fault::StartMachine(node) => t!("injected-vm-started", node),
        Fault::TerminateMachine(node) => t!("injected-vm-terminated", node),
        Fault::CutCloud => t!("injected-cloud-unreachable").into(),
        Fault::MendCloud => t!("injected-cloud-reachable").into(),
        Fault::Crash { namespace, pod, .. } => t!("injected-process-killed", namespace, pod),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use protocol::Fault as Page;

    fn check(fault: Page, want: &str) {
        assert_eq!(of_page(&fault).map(|fault| describe(&fault)).unwrap_or_default(), want);
    }

    #[test]
    fn fault_descriptions_name_their_target() {
        check(Page::NodeOff("node/node-1".into()), "node-1 lost power.");
        check(Page::Unplug("part/kube-scheduler".into()), "kube-scheduler was unplugged.");
        check(Page::Plug("part/kubelet/node-2".into()), "kubelet on node-2 was plugged in.");
        check(Page::Unplug("part/aws".into()), "The cloud provider API is unreachable.");
        check(Page::KillPod("pod/shop/web-1".into()), "The process in shop/web-1 was killed.");
        let link = Page::CutLink("part/kube-apiserver".into(), "node/node-3".into());
        check(link, "node-3 was partitioned from the control plane.");
    }

    #[test]
    fn a_solution_s_button_injects_the_solution_s_own_fault() {
        let crash = |container: &str, code| crash("pod/shop/web", container, code).unwrap();
        for fault in [
            crash("", KILLED),
            crash("sidecar", KILLED),
            crash("", 1),
            Fault::NodeOff("node-1".into()),
            Fault::NodeOn("node-1".into()),
            Fault::CutLink("etcd-2".into()),
            Fault::MendLink("node-1".into()),
            Fault::Unplug(ComponentKind::Scheduler, Str::new()),
            Fault::Plug(ComponentKind::Kubelet, "node-2".into()),
        ] {
            let action = scenario::TimelineEvent::of(&cluster::Command::Fault(fault.clone()));
            let deed = scenario::remedy(&action.unwrap()).deed;
            let Some(protocol::UserAction::Fault(sent)) = deed else { panic!("{fault:?}") };
            assert_eq!(of_page(&sent), Some(fault));
        }
    }

    #[test]
    fn invalid_fault_targets_are_rejected() {
        check(Page::Unplug("part/etcd".into()), "");
        check(Page::Unplug("part/etcd-2".into()), "etcd-2 was unplugged.");
        let link = Page::CutLink("part/kube-apiserver".into(), "part/etcd-2".into());
        check(link, "etcd-2 was partitioned from the other etcd members.");
        check(Page::NodeOff("pod/default/web".into()), "");
    }
}
