//! Tracks which version of the `coredns` ConfigMap each CoreDNS Pod has loaded.

use std::sync::Arc;

use base::{BTreeMap, Duration, Instant};
use network::IpAddr;
use network::corefile::Corefile;

/// The time until the kubelet has updated the mounted file and the `reload` plugin has noticed.
const RELOADS_IN: Duration = Duration::secs(90);

/// The Corefiles of the CoreDNS Pods.
#[derive(Clone, Debug, Default)]
pub(super) struct Replicas {
    /// The last valid Corefile.
    latest: Option<Arc<Corefile>>,
    /// Whether the ConfigMap has an invalid Corefile, with which no process can start.
    is_broken: bool,
    /// The Corefile of each Pod, or `None` while its process can't start.
    loaded: BTreeMap<IpAddr, Option<Arc<Corefile>>>,
    /// When the Pods with the `reload` plugin switch to `latest`.
    pub reload_at: Option<Instant>,
}

impl Replicas {
    /// Returns the Corefile of the Pod with this address.
    pub fn corefile(&self, pod: IpAddr) -> Option<&Corefile> {
        self.loaded.get(&pod).and_then(Option::as_deref).or(self.latest.as_deref())
    }

    pub fn pod_added(&mut self, pod: IpAddr) {
        self.loaded.insert(pod, self.latest.clone().filter(|_| !self.is_broken));
    }

    pub fn pod_removed(&mut self, pod: IpAddr) {
        self.loaded.remove(&pod);
    }

    /// Handles a new version of the Corefile. Running processes ignore an invalid one.
    pub fn changed(&mut self, now: Instant, corefile: Option<Corefile>) {
        self.is_broken = corefile.is_none();
        let Some(corefile) = corefile.map(Arc::new) else { return };
        for loaded in self.loaded.values_mut() {
            loaded.get_or_insert_with(|| corefile.clone());
        }
        if self.latest.as_ref().is_some_and(|latest| *latest != corefile) {
            self.reload_at = Some(now + RELOADS_IN);
        }
        self.latest = Some(corefile);
    }

    /// Reloads the Corefile if that is due.
    pub fn advance(&mut self, now: Instant) {
        if self.reload_at.take_if(|at| *at <= now).is_some() {
            let reloads =
                |it: &&mut Option<Arc<Corefile>>| it.as_ref().is_some_and(|it| it.has("reload"));
            self.loaded.values_mut().filter(reloads).for_each(|it| it.clone_from(&self.latest));
        }
    }
}
