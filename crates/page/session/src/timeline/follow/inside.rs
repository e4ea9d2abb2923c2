//! Finds the decision behind a step of Follow.

use std::sync::Arc;

use base::Duration;
use cluster::decisions::{Decision, Position, Query, Report};
use protocol::{StopInside, View};

use crate::observe::decisions::topic_of;
use crate::run::Run;

/// How long after one of its writes a reconcile may end.
const RECONCILE_MAX: Duration = Duration::secs(30);
/// How long after reporting a new Pod's status a kubelet may take its first step.
const FIRST_STEP_MAX: Duration = Duration::secs(1);

/// Returns the decision that made a step's write. The run must display the time of that write.
pub fn decision(run: &Run, inside: StopInside) -> Option<Arc<Decision>> {
    let StopInside { view, revision } = inside;
    let write = run.cluster().server().cause_of(revision)?.clone();
    let written = Position::start_of(write.time);

    let query = Query::all(topic_of(view)).filter(format!("wrote {revision}"), move |decision| {
        match &decision.report {
            // A request can write twice, as when a Pod is deleted at once.
            Report::ApiRequest(request) => {
                request.stages.revision.is_some() && request.stages.key == write.key
            }
            Report::EtcdWrite(stored) => {
                stored.result.as_ref().is_ok_and(|result| result.revision == revision)
            }
            Report::Reconciliation(reconciliation) => {
                write.cause.actor == reconciliation.controller
                    && reconciliation
                        .writes()
                        .any(|own| own.kind == write.kind && own.key == write.key)
            }
            Report::Scheduling(cycle) => api::Key::of(&cycle.pod.metadata) == write.key,
            Report::PodStep(_, step) => api::Key::of(&step.pod.metadata) == write.key,
            Report::NetworkRequest(_) => false,
        }
    });

    let search =
        |query: &Query| run.past().latest_decision(run.cluster(), run.past().live(), query);
    let coming = |span| history::coming_decision(run.cluster(), run.replay(), &query, span);
    match view {
        View::Controllers | View::Cloud => coming(RECONCILE_MAX),
        View::ApiServer | View::Etcd => search(&query.clone().after(written)),
        View::Kubelet => search(&query).or_else(|| coming(FIRST_STEP_MAX)),
        _ => search(&query),
    }
}
