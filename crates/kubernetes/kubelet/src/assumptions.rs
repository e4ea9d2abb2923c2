//! Reports what the simulator guesses or ignores about a Pod or a node.

use api::core::v1::Pod;
use base::Str;
use client::EventSpec;
use runtime::kernel;
use software::assumption::Assumption;

use crate::kubelet::Kubelet;

/// The maximum number of assumptions reported per Pod.
const PER_POD_MAX: usize = 32;

/// Prefixes of annotations that ask an add-on to change the Pod, and the add-on's name.
const INJECTORS: [(&str, &str); 6] = [
    ("sidecar.istio.io/inject", "Istio"),
    ("linkerd.io/inject", "Linkerd"),
    ("vault.hashicorp.com/agent-inject", "the Vault Agent Injector"),
    ("consul.hashicorp.com/connect-inject", "Consul"),
    ("dapr.io/enabled", "Dapr"),
    ("k8s.v1.cni.cncf.io/networks", "Multus"),
];

impl Kubelet {
    /// Reports an assumption about a Pod, unless that was done before.
    pub(crate) fn assume(&mut self, uid: &str, message: String) {
        let Some(worker) = self.agent.workers.get_mut(uid) else { return };
        let id = base::fnv::fnv64a(message.as_bytes());
        if worker.assumed.len() < PER_POD_MAX && !worker.assumed.contains(&id) {
            worker.assumed.push(id);
            self.pod_event(uid, None, "Normal", EventSpec::ASSUMPTION, message);
        }
    }

    /// Reports an assumption about a container. Its unread inputs join those of the Pod.
    pub(crate) fn assume_of_container(&mut self, uid: &str, assumption: Assumption) {
        match assumption.unread {
            Some(inputs) => self.note_unread(uid, inputs),
            None => self.assume(uid, assumption.into()),
        }
    }

    /// Reports the assumptions that running containers have made.
    pub(crate) fn report_runtime_assumptions(&mut self) {
        for (uid, assumption) in std::mem::take(&mut self.machine.assumed) {
            self.assume_of_container(&uid, assumption);
            self.report_unread(&uid);
        }
    }

    fn note_unread(&mut self, uid: &str, inputs: String) {
        let Some(worker) = self.agent.workers.get_mut(uid) else { return };
        let known = worker.unread.as_deref().unwrap_or_default();
        if known.len() < PER_POD_MAX && !known.iter().any(|list| list.ends_with(&inputs)) {
            worker.unread = Some(known.iter().cloned().chain([inputs]).collect());
        }
    }

    /// Reports a Pod's unread inputs. That waits for its last container, so that one Event has all.
    pub(crate) fn report_unread(&mut self, uid: &str) {
        let Some(worker) = self.agent.workers.get(uid) else { return };
        let Some(inputs) = &worker.unread else { return };

        let last = (worker.init_count() + worker.pod.spec.containers.len()).saturating_sub(1);
        if self.machine.container(uid, last).is_some()
            && let Some(message) = api::unread::message(inputs)
        {
            self.assume(uid, message);
        }
    }

    /// Reports the settings of the kernel, the kubelet and control plane components that have no effect.
    ///
    /// This is repeated, because a changed flag restarts the API server, and an edit of the Node
    /// drops its assumptions. The API server ignores repeats.
    pub(crate) fn report_ignored_settings(&mut self) {
        let static_pods = self.static_pod_assumptions();
        let mut events: Vec<EventSpec> =
            static_pods.map(|(pod, message)| EventSpec::assumption(pod, message.clone())).collect();
        if let Some(node) = &self.agent.node.node {
            let unread: Vec<String> =
                self.config.ignored_settings.iter().chain(self.unread_files()).cloned().collect();
            let of_kubelet = api::unread::message(&unread);
            let of_kernel = kernel::assumption(self.machine.kernel_changes());
            for message in of_kubelet.into_iter().chain(of_kernel) {
                events.push(EventSpec::assumption(&**node, message));
            }
        }

        events.into_iter().for_each(|event| self.note(event));
    }

    /// Reports the annotations of a Pod that have no effect.
    pub(crate) fn report_ignored(&mut self, uid: &Str) {
        let Some(worker) = self.agent.workers.get(uid) else { return };
        for message in ignored_annotations(&worker.pod) {
            self.assume(uid, message);
        }
    }
}

/// Returns the assumptions about the annotations of a Pod that ask an absent add-on to change it.
pub fn ignored_annotations(pod: &Pod) -> Vec<String> {
    let annotations = pod.metadata.annotations.iter().filter_map(|(name, value)| {
        let (_, addon) = INJECTORS.iter().find(|(prefix, _)| name.starts_with(prefix))?;
        (!matches!(value.as_str(), "false" | "disabled")).then(|| {
            format!(
                "The annotation {name} has no effect, because the simulator doesn't run {addon}. \
                 To see its effect, add what it would inject to the Pod template."
            )
        })
    });
    annotations.collect()
}
