//! Updates the volumes of running Pods when their ConfigMaps, Secrets or labels change.
//!
//! Upstream: `pkg/kubelet/volumemanager/populator/desired_state_of_world_populator.go`.

use base::{Duration, Str};

use crate::kubelet::Kubelet;
use crate::timers::Timer;
use crate::volumes;
use crate::worker::Stage;

/// The refresh interval, plus up to 50% jitter.
const EVERY: Duration = Duration::secs(60);

impl Kubelet {
    /// Schedules the next refresh if the Pod has volumes that can change.
    pub(crate) fn plan_refresh(&mut self, uid: &Str) {
        let Some(worker) = self.agent.workers.get(uid) else { return };
        if worker.pod.spec.volumes.iter().any(volumes::needs_refresh) {
            let wait = EVERY + Duration(self.rng.between(0, EVERY.0 / 2));
            self.later(wait, Timer::Refresh(uid.clone()));
        }
    }

    pub(crate) fn refresh_due(&mut self, uid: &Str) {
        let Some(worker) = self.agent.workers.get_mut(uid) else { return };
        if worker.stage != Stage::Syncing || worker.mounted.is_none() {
            return;
        }
        worker.refreshing = true;
        let names = volumes::references(&worker.pod);
        if self.fetch(uid, names) {
            self.refresh(uid);
        }
    }

    /// Updates the Pod's volumes once their source objects have been fetched again.
    pub(crate) fn refresh(&mut self, uid: &Str) {
        let Some(worker) = self.agent.workers.get_mut(uid) else { return };
        if !std::mem::replace(&mut worker.refreshing, false) || worker.stage != Stage::Syncing {
            return;
        }

        let pod = worker.pod.clone();
        if let Ok((new, _)) = volumes::contents(&self.source(uid))
            && let Some(sandbox) = self.machine.pod_mut(uid)
        {
            let mut changed = false;
            let volumes = pod.spec.volumes.iter().zip(&mut sandbox.volumes);
            for (index, ((spec, old), mut new)) in volumes.zip(new).enumerate() {
                if let Some(tokens) = &sandbox.tokens {
                    tokens.keep(index, old, &mut new);
                }
                if volumes::needs_refresh(spec) && *old != new {
                    *old = new;
                    changed = true;
                }
            }

            // A suspended probe may depend on one of these files.
            if changed {
                self.wake_probes(uid);
            }
        }

        self.plan_refresh(uid);
    }
}
