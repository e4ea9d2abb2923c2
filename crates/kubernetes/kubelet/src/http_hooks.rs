//! HTTP lifecycle hooks. The request goes over the simulated network, and any status code counts as
//! success.
//!
//! Upstream: `pkg/kubelet/lifecycle/handlers.go`.
//!
//! Known deviations:
//! - A `postStart` hook fails if there is no response within 30 seconds.

use api::core::v1::{HTTPGetAction, Probe};
use base::{Duration, Str};
use network::Trace;

use crate::exec::Purpose;
use crate::kubelet::Kubelet;
use crate::start::Hook;
use crate::worker::Job;

/// The hook timeout. A `preStop` hook uses the Pod's grace period if that is longer.
const HOOK_TIMEOUT_SECONDS: i64 = 30;

/// An in-flight HTTP hook request.
#[derive(Clone, Debug)]
pub(crate) struct HookRequest {
    uid: Str,
    index: usize,
    /// The ID of the container instance.
    container: Str,
    purpose: Purpose,
}

impl Kubelet {
    /// Sends the request of a hook.
    pub(crate) fn send_hook(
        &mut self,
        uid: &Str,
        index: usize,
        http: &HTTPGetAction,
        purpose: Purpose,
    ) -> Hook {
        let worker = &self.agent.workers[uid];
        let mut http = http.clone();
        if let Some(ip) =
            self.machine.pod(uid).and_then(|pod| pod.ip).filter(|_| http.host.is_empty())
        {
            http.host = ip.to_string().into();
        }

        let probe = Probe { http_get: Some(http.into()), ..Probe::default() };
        let call = self.remote_call(worker.spec(index), &probe);
        let (Some(mut call), Some(container)) = (call, self.machine.container(uid, index)) else {
            return Hook::Failed("the pod has no IP address".into());
        };

        let grace = if purpose == Purpose::PreStop { worker.grace } else { 0 };
        call.timeout = Duration::secs(grace.max(HOOK_TIMEOUT_SECONDS));
        let request =
            HookRequest { uid: uid.clone(), index, container: container.id.clone(), purpose };
        let id = self.machine.call_number();
        self.agent.hook_calls.push((id, request));
        self.machine.outgoing.push((id, call));
        Hook::Runs(None)
    }

    /// Handles the result of a hook request.
    pub(crate) fn hook_called(&mut self, request: HookRequest, trace: &Trace) {
        let HookRequest { uid, index, container, purpose } = request;
        if self.machine.container(&uid, index).is_none_or(|current| current.id != container) {
            return;
        }

        let is_awaited = self
            .agent
            .workers
            .get(&uid)
            .is_some_and(|current| current.job == Job::PostStart(index));
        match (purpose, trace.outcome.error()) {
            (Purpose::PreStop, why) => self.pre_stop_ended(&uid, index, i32::from(why.is_some())),
            (_, Some(why)) if is_awaited => self.post_start_failed(&uid, index, why),
            _ => self.post_start_ended(&uid, index, 0),
        }
    }
}
