//! The controller manager: one reconcile of one controller, and then the pass that finds its
//! result.

mod comparison;
pub(super) mod handles;
mod later_pass;
mod list;
mod objects;
pub(super) mod trigger;
mod writes;

use api::apps::v1::Deployment;
use cluster::decisions::{Comparison, Decision, Query, Reconciliation, Report, Topic};
use i18n::t;
use protocol::model::inside::controllers::{DIRECTORY, Part, Stage};
use protocol::{Answer, Fact, Item, Kind, Model, State, StatusIcon, View};

use super::{CONTROLLER, Inside, Picture, no_decision};
use crate::diagrams::cronjob::wording::time_label;
use crate::diagrams::deployment::mention_pause;
use crate::diagrams::{Subject, marked, says};
use crate::item::{component_key, fact, plain, state};
use crate::status::running;
use comparison::Finding;
use list::REPLICA_SET;
use trigger::Change;
use writes::Writes;

const COMPONENT: &str = "kube-controller-manager";

/// The controller to draw, and the workload to which its decisions are restricted.
struct Selection {
    controller: &'static str,
    workload: Option<Subject>,
}

/// A reconcile, with what the diagram derives from its report.
struct Reconcile<'a> {
    report: &'a Reconciliation,
    change: Change,
    writes: Writes<'a>,
    finding: Option<Finding>,
    /// Whether it follows the reconcile that acted.
    is_later: bool,
}

/// Builds the diagram.
pub fn draw(inside: &Inside<'_>) -> Picture {
    let names = list::names(inside.cluster);
    let focus = inside.focus(CONTROLLER).map(|key| key.name.as_str());
    let named = names.iter().copied().find(|name| Some(*name) == focus);
    let directory_from = focus.and_then(|name| name.strip_prefix(DIRECTORY)?.parse().ok());

    let selection = select(inside, named);
    let latest = inside.decision(queries(&selection));
    let last_report = latest.as_deref().and_then(reconciliation_of);
    let controller = last_report.map_or(selection.controller, |report| report.controller);

    // A stopped process has no loop to show, unless the user has asked for one of its decisions.
    let is_running = inside.cx.world.infra.runs(Kind::ControllerManager);
    let is_stopped = !is_running && inside.pinned.is_none();
    let decision = if is_stopped { None } else { latest.clone() };
    let report = decision.as_deref().and_then(reconciliation_of);
    let reconcile = report.map(|report| Reconcile::new(inside, report));

    let later_pass = decision.as_deref().and_then(|acted| later_pass::after(inside, acted));
    let later = later_pass.as_deref().and_then(reconciliation_of);
    let later = later.map(|report| Reconcile { is_later: true, ..Reconcile::new(inside, report) });
    let in_loop = later.as_ref().or(reconcile.as_ref());

    let subject = match &reconcile {
        Some(reconcile) => objects::subject_of(inside, reconcile),
        None => objects::idle_subject(inside, &selection, last_report),
    };
    let mut answer = match &reconcile {
        _ if is_stopped => stopped_summary(inside, subject.as_ref()),
        _ if directory_from.is_some() => {
            says(t!("summary-controller-directory", count = names.len()))
        }
        Some(reconcile) => reconcile.summary(inside),
        None => no_decision(View::Controllers),
    };
    // A pause causes no decision of its own, and may have begun after one that the user asked for.
    if inside.pinned.is_none()
        && let Some(workload) = selection.workload.as_ref().or(subject.as_ref())
        && let Some(deployment) = deployment_of(inside, workload)
    {
        answer = mention_pause(deployment, answer);
    }

    let mut items = vec![Item {
        state: running(is_running),
        model: model(Part::Component { directory_from }),
        ..plain(&component_key(COMPONENT, ""), Kind::ControllerManager, COMPONENT)
    }];
    items.extend(list::items(inside, &names, controller, directory_from.is_some()));
    if directory_from.is_none() {
        items.extend(stages(in_loop));
        if !is_stopped {
            let needs_starter = subject.is_none() && reconcile.is_none();
            let starter = if needs_starter { handles::starter(inside, controller) } else { None };
            let handles = Vec::from_iter(starter);
            items.push(Item { handles, ..comparison::item(in_loop) });
        }
        items.extend(objects::items(inside, subject.as_ref(), reconcile.as_ref(), later.is_some()));
    }

    let picture = Picture::new(answer, steps(inside, named));
    Picture { items, decision: decision.clone(), later_pass, ..picture }
}

/// Returns the Deployment that a workload is or belongs to.
fn deployment_of<'a>(inside: &'a Inside<'_>, workload: &Subject) -> Option<&'a Deployment> {
    let world = inside.cx.world;
    let owner = world.controller(workload);
    let top = owner.as_ref().unwrap_or(workload);
    world.object(top.kind, &top.key)?.get()
}

/// Returns the report of a controller's decision.
pub(super) fn reconciliation_of(decision: &Decision) -> Option<&Reconciliation> {
    match &decision.report {
        Report::Reconciliation(reconciliation) => Some(reconciliation),
        _ => None,
    }
}

/// Returns whether a namespace holds the cluster's own components.
pub(super) fn is_system(namespace: &str) -> bool {
    namespace.starts_with("kube-") || namespace == "ingress-nginx"
}

/// Returns the item of the API server, which holds the objects.
pub(super) fn api_server_item(inside: &Inside<'_>) -> Item {
    Item {
        state: running(inside.cx.world.infra.runs(Kind::ApiServer)),
        ..plain(&component_key("kube-apiserver", ""), Kind::ApiServer, "kube-apiserver")
    }
}

/// Returns the controller in focus or that of the workload in focus. Without either, it's the first
/// of a fixed order that has acted, so that the diagram doesn't jump between controllers.
fn select(inside: &Inside<'_>, named: Option<&'static str>) -> Selection {
    if let Some(controller) = named {
        return Selection { controller, workload: None };
    }

    let workload = inside.cx.wanted.and_then(|wanted| match wanted.kind {
        "Pod" => inside.cx.world.controller(wanted),
        _ => Some(wanted.clone()),
    });
    if let Some(controller) = workload.as_ref().and_then(|it| list::controller_of(it.kind)) {
        return Selection { controller, workload };
    }

    let has_acted = |controller: &&'static str| {
        inside.cluster.last_decided(&of_controller(controller).notable()).is_some()
    };
    let workloads = ["ReplicaSet", "StatefulSet", "DaemonSet", "Job", "Deployment"];
    let controller = workloads.into_iter().filter_map(list::controller_of).find(has_acted);
    Selection { controller: controller.unwrap_or(REPLICA_SET), workload: None }
}

fn of_controller(controller: &'static str) -> Query {
    Query::all(Topic::Controllers).of_controller(controller)
}

/// Returns the queries for the decision to draw, the most instructive first.
fn queries(selection: &Selection) -> Vec<Query> {
    let all = of_controller(selection.controller);
    let Some(Subject { key, .. }) = &selection.workload else {
        // What these do for the system's Pods would stand in the way of the user's first workload.
        let is_workload = list::kind_of(selection.controller).is_some();
        return if is_workload { vec![all.notable()] } else { vec![all.clone().notable(), all] };
    };

    // Every decision in a system namespace counts as routine.
    let all = if is_system(&key.namespace) { all } else { all.notable() };
    let key = key.clone();
    vec![all.filter(format!("acts on {key}"), move |decision| {
        reconciliation_of(decision).is_some_and(|it| it.key == key && !it.is_routine())
    })]
}

/// Returns what Previous and Next go through: one controller's decisions if the user has chosen it,
/// and otherwise the chain from one controller to the next.
fn steps(inside: &Inside<'_>, named: Option<&'static str>) -> Query {
    let Some(controller) = named else { return Query::all(Topic::Controllers).notable() };
    let notable = of_controller(controller).notable();
    if inside.cluster.last_decided(&notable).is_some() {
        notable
    } else {
        of_controller(controller)
    }
}

impl<'a> Reconcile<'a> {
    fn new(inside: &Inside<'_>, report: &'a Reconciliation) -> Reconcile<'a> {
        let writes = Writes::of(inside.cluster, report);
        let finding = Finding::choose(&report.comparisons, &writes, inside.cx.now);
        let change = Change::of(inside.cluster, report.trigger);
        Reconcile { report, change, writes, finding, is_later: false }
    }

    fn summary(&self, inside: &Inside<'_>) -> Answer {
        if self.report.is_routine() && !self.report.has_failed() && !self.report.wait.is_empty() {
            return says(t!("summary-controller-waited", reason = self.report.wait));
        }
        let Some(main) = self.writes.main() else {
            return says(t!("summary-controller-no-writes"));
        };
        let verb = main.verb_name();

        if let Some(reason) = &main.error {
            let count = main.failed;
            let objects = main.noun(main.failed);
            let text = t!("summary-controller-failed", verb, count, objects, reason);
            return marked(StatusIcon::Failed, text);
        }

        let count = main.succeeded;
        let objects = main.noun(main.succeeded);
        let cause = self.finding.as_ref().filter(|it| it.is_cause && main.is_of_workload());
        says(match cause.map(|finding| finding.reported) {
            Some(Comparison::Count { of, desired, current }) => {
                let of = comparison::name_of(of);
                t!("summary-controller-counted", of, desired, current, verb, count, objects)
            }
            Some(Comparison::Schedule { due, .. }) => {
                let time = time_label(due, inside.cx.now);
                t!("summary-controller-due", time, verb, count, objects)
            }
            Some(Comparison::Heartbeat { age, .. }) => {
                t!("summary-controller-late", seconds = age.as_secs(), verb, count, objects)
            }
            None => t!("summary-controller-acted", verb, count, objects),
        })
    }

    /// Returns what happened at a stage, and the details.
    fn at_stage(&self, stage: Stage) -> (State, Vec<Fact>) {
        let Reconciliation { key, queued, retries, comparisons, .. } = self.report;
        let plain = |word: &str| state(StatusIcon::Plain, word);

        match stage {
            Stage::Watch => {
                let state = State { note: self.change.event.into(), ..plain(&self.change.brief) };
                (state, self.change.facts())
            }
            Stage::Queue => {
                let mut facts = vec![
                    fact(t!("controllers-fact-key"), key.to_string()),
                    fact(t!("controllers-fact-queued"), queued.to_string()),
                ];
                if *retries {
                    facts.push(fact(t!("controllers-fact-retry"), t!("controllers-with-backoff")));
                }

                // The garbage collector's keys start with the object's kind.
                let name = key.name.rsplit('/').next().unwrap_or_default();
                let note = objects::without_hash(name).unwrap_or_default();
                (State { note, ..plain(name) }, facts)
            }
            Stage::Compare => {
                let verdict = self.finding.as_ref().map(|finding| finding.verdict.as_str());
                let facts = comparisons.iter().map(comparison::fact_of).collect();
                (plain(verdict.unwrap_or(t!("controllers-not-reported"))), facts)
            }
            Stage::Act if self.is_later => {
                let word = if comparison::are_equal(comparisons) && self.report.wait.is_empty() {
                    t!("controllers-act-nothing")
                } else {
                    t!("controllers-act-waits")
                };
                (plain(word), self.writes.facts())
            }
            Stage::Act => (self.writes.state(), self.writes.facts()),
        }
    }
}

fn stages(reconcile: Option<&Reconcile<'_>>) -> [Item; 4] {
    let stages = [
        (Stage::Watch, "watch", t!("controllers-stage-watch")),
        (Stage::Queue, "queue", t!("controllers-stage-queue")),
        (Stage::Compare, "compare", t!("controllers-stage-compare")),
        (Stage::Act, "act", t!("controllers-stage-act")),
    ];
    stages.map(|(stage, id, name)| {
        let item = part_item(id, name, Part::Stage(stage));
        let Some(reconcile) = reconcile else { return item };
        let (state, facts) = reconcile.at_stage(stage);
        Item { state, facts, ..item }
    })
}

fn stopped_summary(inside: &Inside<'_>, subject: Option<&Subject>) -> Answer {
    let text = match subject.and_then(|subject| objects::unmet_replicas(inside, subject)) {
        Some(objects::Replicas { desired, current }) => {
            t!("summary-controller-unmet", desired, current)
        }
        None => t!("summary-controller-stopped").into(),
    };
    marked(StatusIcon::Off, text)
}

fn model(part: Part) -> Model {
    Model::Controllers(Box::new(part))
}

/// Creates the item of something inside the component.
fn part_item(id: &str, name: &str, part: Part) -> Item {
    let component = component_key(COMPONENT, "");
    let item = plain(&format!("{component}#{id}"), Kind::Object, name);
    Item { parent: Some(component), model: model(part), ..item }
}
