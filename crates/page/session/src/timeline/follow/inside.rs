//! Finds the decision behind a step of Follow.

use std::sync::Arc;

use base::Duration;
use cluster::decisions::{Decision, Position, Query, Report};
use protocol::{StopInside, View};

use crate::observe::decisions::topic_of;
use crate::run::Run;

/// How long after one of its writes a reconcile may end.
const RECONCILE_MAX: Duration = Duration::secs(30);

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
                stored.result.as_ref().is_ok_and(|it| it.revision == revision)
            }
            Report::Reconciliation(reconciliation) => {
                write.cause.actor == reconciliation.controller
                    && reconciliation
                        .writes()
                        .any(|it| it.kind == write.kind && it.key == write.key)
            }
            Report::Scheduling(cycle) => {
                cycle.pod.metadata.name == write.key.name
                    && cycle.pod.metadata.namespace == write.key.namespace
            }
            Report::PodStep(_, step) => {
                step.pod.metadata.name == write.key.name
                    && step.pod.metadata.namespace == write.key.namespace
            }
            Report::NetworkRequest(_) => false,
        }
    });

    let search =
        |query: &Query| run.past().latest_decision(run.cluster(), run.past().live(), query);
    let coming = |span| history::coming_decision(run.cluster(), run.replay(), &query, span);
    match view {
        View::Controllers | View::Cloud => coming(RECONCILE_MAX),
        View::ApiServer | View::Etcd => search(&query.clone().after(written)),
        // A kubelet reports a new Pod's status before it takes its first step.
        View::Kubelet => search(&query).or_else(|| coming(Duration::secs(1))),
        _ => search(&query),
    }
}
