//! What solves a step, as the page does it: command lines run in the terminal, and what is no command has words of its
//! own, such as `Unplug kube-scheduler`, which prose can use as well.

use protocol::{Fault as Broken, Key, Remedy, UserAction};

use crate::file::{Fault, TimelineEvent};

/// One thing that somebody does, as the page shows it and does it again.
pub fn remedy(what: &TimelineEvent) -> Remedy {
    let text = what.words();
    let deed = match what {
        TimelineEvent::Run(line) => Some(UserAction::Run(line.to_string())),
        TimelineEvent::Apply(yaml) => {
            Some(UserAction::Run(format!("kubectl apply -f - <<'EOF'\n{}\nEOF", yaml.trim_end())))
        }
        TimelineEvent::Fail(_) | TimelineEvent::Mend(_) => fault(&text).map(UserAction::Fault),
    };
    Remedy { text, deed }
}

impl TimelineEvent {
    /// What is done, as a person would say or type it.
    pub fn words(&self) -> String {
        let part = |name: &str, node: &str| match node {
            "" => name.to_owned(),
            node => format!("{name} of {node}"),
        };
        match self {
            TimelineEvent::Run(line) => line.to_string(),
            TimelineEvent::Apply(_) => "Apply the manifests".into(),
            TimelineEvent::Fail(fault) => match fault {
                Fault::Node(node) => format!("Switch off {node}"),
                Fault::Link(node) => format!("Cut off {node}"),
                Fault::ComponentKind(name, node) => format!("Unplug {}", part(name, node)),
                Fault::Pod { namespace, name, .. } => format!("Kill {namespace}/{name}"),
                Fault::Machine(node) => format!("Stop the machine of {node}"),
                Fault::MachineGone(node) => format!("Terminate the machine of {node}"),
                Fault::Cloud => "Silence the cloud provider".into(),
            },
            TimelineEvent::Mend(fault) => match fault {
                Fault::Node(node) => format!("Switch on {node}"),
                Fault::Link(node) => format!("Join {node}"),
                Fault::ComponentKind(name, node) => format!("Plug in {}", part(name, node)),
                Fault::Machine(node) => format!("Start the machine of {node}"),
                Fault::Cloud => "Let the cloud provider answer".into(),
                Fault::Pod { .. } | Fault::MachineGone(_) => "Wait".into(),
            },
        }
    }
}

/// What such words do; none for others.
pub(crate) fn fault(words: &str) -> Option<Broken> {
    let after = |verb: &str| words.strip_prefix(verb).filter(|rest| !rest.is_empty());
    let node = |name: &str| format!("node/{name}");
    let part = |name: &str| -> Key {
        let (name, node) = name.split_once(" of ").unwrap_or((name, ""));
        if node.is_empty() { format!("part/{name}") } else { format!("part/{name}/{node}") }
    };
    let server = || "part/kube-apiserver".to_owned();
    let done = [
        after("Unplug ").map(|name| Broken::Unplug(part(name))),
        after("Plug in ").map(|name| Broken::Plug(part(name))),
        after("Switch off ").map(|name| Broken::NodeOff(node(name))),
        after("Switch on ").map(|name| Broken::NodeOn(node(name))),
        after("Cut off ").map(|name| Broken::CutLink(server(), node(name))),
        after("Join ").map(|name| Broken::HealLink(server(), node(name))),
        after("Kill ").map(|name| Broken::KillPod(format!("pod/{name}"))),
    ];
    done.into_iter().flatten().next()
}

#[cfg(test)]
mod tests {
    use super::*;

    fn check(what: TimelineEvent, text: &str, deed: Option<UserAction>) {
        assert_eq!(remedy(&what), Remedy { text: text.into(), deed });
    }

    #[test]
    fn what_is_no_command_can_be_done_by_a_button() {
        let kubelet = Fault::ComponentKind("kubelet".into(), "node-2".into());
        let deed = UserAction::Fault(Broken::Plug("part/kubelet/node-2".into()));
        check(TimelineEvent::Mend(kubelet), "Plug in kubelet of node-2", Some(deed));
        let deed = UserAction::Fault(Broken::NodeOff("node/node-1".into()));
        check(TimelineEvent::Fail(Fault::Node("node-1".into())), "Switch off node-1", Some(deed));
        check(
            TimelineEvent::Run("kubectl get pods".into()),
            "kubectl get pods",
            Some(UserAction::Run("kubectl get pods".into())),
        );
        assert_eq!(fault("Unplugged"), None);
    }

    #[test]
    fn what_only_a_provider_does_has_words_alone() {
        check(TimelineEvent::Fail(Fault::Cloud), "Silence the cloud provider", None);
    }
}
