//! Finds the decision behind an entry of a causal chain, so that its component's diagram can show it.

use base::Duration;
use cluster::decisions::{Decision, Position, Query, Report};
use history::{BranchId, Link};
use protocol::{DecisionId, View};

use crate::observe::decisions::topic_of;
use crate::observe::feed::micros;
use crate::run::Run;

/// How long before an entry its decision is looked for. The search replays that part of the run.
const LOOK_BACK: Duration = Duration::secs(60);

/// Returns the latest decision of an entry's component that failed or waited for its object.
pub(super) fn behind(run: &Run, branch: BranchId, link: &Link) -> Option<DecisionId> {
    // A diagram can be opened only at a decision of the live branch.
    if branch != run.past().live() {
        return None;
    }
    let evidence = link.evidence.as_ref()?;
    let view = if evidence.reason.as_str() == "FailedScheduling" {
        View::Scheduler
    } else if evidence.is_wait() {
        View::Controllers
    } else if evidence.by.as_str() == "kubelet" {
        View::Kubelet
    } else {
        return None;
    };

    let key = link.place.key.clone();
    let actor = evidence.by.clone();
    let query = Query::all(topic_of(view)).after(Position::start_of(link.at - LOOK_BACK));
    let query = if view == View::Controllers { query } else { query.failed() };
    let query = query.filter(format!("{actor} about {key}"), move |decision: &Decision| {
        match &decision.report {
            Report::Scheduling(cycle) => api::Key::of(&cycle.pod.metadata) == key,
            Report::PodStep(_, step) => api::Key::of(&step.pod.metadata) == key,
            Report::Reconciliation(reconciliation) => {
                reconciliation.key == key
                    && actor == reconciliation.controller
                    && !reconciliation.wait.is_empty()
            }
            _ => false,
        }
    });

    let position = run.past().latest_decision(run.cluster(), branch, &query)?.position;
    Some(DecisionId { view, at: micros(position.at), number: position.number })
}
