//! Keeps the list of problems, the summaries and the picker's marks up to date with what
//! `diagnosis` finds.
//!
//! Ready Pods cost nothing, because only the others are tracked. Large scans are spaced out, and
//! only the listed problems are explained.

mod assumptions;
mod index;
mod object;
mod summary;

use std::cell::{OnceCell, RefCell};

use api::Object;
use api::core::v1::Pod;
use api::object::Key;
use base::{BTreeMap, BTreeSet, Duration, Instant};
use diagnosis::FieldRef;
use diagnosis::problems::{Call, Group, Problem, Report, Symptom, Target, Watchlist, is_suspect};
use i18n::t;
use protocol::{ClusterProblem, Impact, ProblemList, StatusIcon, View};

use crate::changes::micros;
use crate::diagrams::{Dependencies, DependencyTracker, DiagramContext, Subject};
use crate::item::{component_key, key_of};
use crate::unexposed;
use crate::world::{ChangedObject, World};
use index::Rank;
pub use index::{Involvement, ProblemIndex, pod_key};
pub use object::ObjectProblem;
use summary::Details;

/// The maximum number of problems listed.
const LISTED_MAX: usize = 50;
/// The maximum number of impacts listed per problem.
const IMPACTS_MAX: usize = 4;
/// The interval between scans while no object changes.
const SCAN_EVERY: Duration = Duration::secs(1);
/// How long an explanation is reused while its object doesn't change.
const EXPLANATION_LASTS: Duration = Duration::secs(5);
/// After a scan, the next one waits a millisecond for this many objects visited. This keeps scans
/// to a few percent of the worker's time.
const VISITS_PER_MS: f64 = 25.0;
/// The number of visits that the explanations of one scan may cost.
const EXPLANATION_VISITS_MAX: usize = 30_000;
/// The estimated cost of an explanation: a fixed part, and one for each Pod in its namespace.
const EXPLANATION_VISITS: usize = 50;
const VISITS_PER_POD: usize = 2;
/// The cost of one card or edge of the call graph, in visits.
const GRAPH_VISITS: usize = 4;

/// Keeps the list of problems up to date.
#[derive(Default)]
pub struct Problems {
    watchlist: Watchlist,
    /// The objects other than Pods that are being deleted.
    deleting: BTreeSet<Subject>,
    dependencies: DependencyTracker,
    /// Whether the last scan covered the current objects.
    is_current: bool,
    scanned: Instant,
    /// The wall-clock time. Without it, scans aren't spaced out.
    pub wall_ms: Option<f64>,
    next_scan_ms: f64,
    /// What is known about each listed problem, by its ID.
    known: BTreeMap<String, Known>,
    /// The objects whose problems are only counted.
    withheld: Vec<protocol::Key>,
    /// For each problem of those objects, by its ID and title, whether the learner caused it.
    is_learners: BTreeMap<String, bool>,
    list: ProblemList,
    index: ProblemIndex,
    /// What the summaries have looked up since the last scan.
    details: RefCell<BTreeMap<Rank, Details>>,
    is_unsent: bool,
}

/// The start and the cached explanation of a listed problem.
#[derive(Clone, Default)]
struct Known {
    since: Instant,
    cause: String,
    /// When `cause` was computed, and from which version of the evidence.
    explained: Option<(Instant, base::Str)>,
    /// The object that is missing. An empty diagram looks it up, at most once for each explanation.
    missing: OnceCell<Option<FieldRef>>,
}

impl Problems {
    /// Notes a changed object, after the change was applied to `world`.
    pub fn touched(&mut self, world: &World, changed: &ChangedObject) {
        self.is_current = false;
        self.dependencies.touched(changed);

        let object = world.object(changed.kind, &changed.key);
        if changed.kind == "Pod" {
            if object.and_then(Object::get::<Pod>).is_some_and(is_suspect) {
                self.watchlist.pods.insert(changed.key.clone());
            } else {
                self.watchlist.pods.remove(&changed.key);
            }
            return;
        }

        let subject = Subject { kind: changed.kind, key: changed.key.clone() };
        if object.is_some_and(|object| object.meta().deletion_timestamp.is_some()) {
            self.deleting.insert(subject);
        } else {
            self.deleting.remove(&subject);
        }
    }

    /// Requests a scan with new explanations, after a fault, a jump in time or a change of language.
    pub fn invalidate(&mut self, keeps_ages: bool) {
        self.is_current = false;
        self.known.retain(|_, known| {
            known.explained = None;
            keeps_ages
        });
    }

    /// Keeps the problems of these objects out of the list, the badges and the summaries, unless the
    /// learner caused them.
    pub fn withhold(&mut self, objects: &[protocol::Key]) {
        if self.withheld != objects {
            self.withheld = objects.to_vec();
            self.is_current = false;
        }
    }

    /// Returns whether a change is waiting for the next scan.
    pub fn is_pending(&self) -> bool {
        !self.is_current
    }

    /// Requests a scan, unless the last one was at `now`.
    pub fn outdate_before(&mut self, now: Instant) {
        if self.scanned != now {
            self.is_current = false;
        }
    }

    /// Returns the list of the last scan.
    pub fn list(&self) -> &ProblemList {
        &self.list
    }

    /// Returns the list if it changed since the last call.
    pub fn take(&mut self) -> Option<ProblemList> {
        std::mem::take(&mut self.is_unsent).then(|| self.list.clone())
    }

    /// Returns the problems that the last scan found.
    pub fn index(&self) -> &ProblemIndex {
        &self.index
    }

    /// Returns the object or component that has the most serious problem.
    pub fn worst_key(&self) -> Option<&protocol::Key> {
        self.list.problems.first().map(|problem| &problem.key)
    }

    /// Scans the cluster if a scan is due. Returns whether the problems have changed.
    pub fn refresh(&mut self, cx: &DiagramContext<'_>) -> bool {
        let is_due = !self.is_current || cx.now.since(self.scanned) >= SCAN_EVERY;
        if !is_due || self.wall_ms.is_some_and(|wall| wall < self.next_scan_ms) {
            return false;
        }
        self.is_current = true;
        self.scanned = cx.now;

        let Dependencies { calls, failing, graph_size } = self.dependencies.find(cx);
        let Report { mut problems, unsettled, blocked_drains, mut visits } = self.scan(cx, calls);
        visits += GRAPH_VISITS * graph_size;

        let mut count_with_withheld = None;
        if !self.withheld.is_empty() {
            count_with_withheld = Some(Group::all(&problems).len() as u32);
            problems.retain(|problem| !self.withholds(cx, problem));
        }

        // Components and nodes come first, then outages, then other failures, and minor problems last.
        base::sort::by_key(&mut problems, |problem| {
            (
                view(problem) != View::Cluster,
                !problem.is_outage,
                problem.mark != StatusIcon::CrashLoop,
                problem.is_minor,
            )
        });
        let groups = Group::all(&problems);
        let total = groups.len() as u32;
        let mut by_view: BTreeMap<View, u32> = BTreeMap::new();
        for group in &groups {
            for view in group.problems().map(view).collect::<BTreeSet<View>>().iter() {
                *by_view.entry(*view).or_default() += 1;
            }
        }

        let listed = &groups[..groups.len().min(LISTED_MAX)];
        visits += self.explain(cx, listed);
        visits += self.details.take().values().map(|details| details.visits).sum::<usize>();
        self.next_scan_ms = self.wall_ms.unwrap_or(0.0) + visits as f64 / VISITS_PER_MS;

        let listed = listed.iter().map(|group| self.describe(group)).collect();
        let (assumptions, more_assumptions) = assumptions::notes(cx.facts);
        let by_view = by_view.into_iter().collect();
        let withheld = count_with_withheld.map_or(0, |count| count - total);
        let unsettled =
            if total == 0 { unsettled.iter().map(impact).collect() } else { Vec::new() };
        // A failing call could give away a problem that is withheld.
        let failing_calls = if total + withheld == 0 { failing } else { Vec::new() };
        let list = ProblemList {
            total,
            by_view,
            problems: listed,
            withheld,
            unsettled,
            failing_calls,
            assumptions,
            more_assumptions,
        };

        let mut index = ProblemIndex::new(problems);
        index.withheld = withheld;
        index.blocked_drains = blocked_drains;
        index.unsettled = list.unsettled.first().map(|symptom| symptom.text.clone());

        let has_list_changed = list != self.list;
        let has_changed = has_list_changed || !index.has_links_of(&self.index);
        self.is_unsent |= has_list_changed;
        self.list = list;
        self.index = index;
        has_changed
    }

    /// Returns whether a problem is one that a later step asks the learner to find. That is decided
    /// when it first appears, so that a harmless edit doesn't give it away.
    fn withholds(&mut self, cx: &DiagramContext<'_>, problem: &Problem) -> bool {
        let follows_edit = || {
            let Target::Object(object) = &problem.target else { return false };
            // The timestamps of objects have whole seconds.
            cx.facts
                .written_by_user(object)
                .is_some_and(|at| at < problem.since + Duration::secs(1))
        };
        self.withheld.contains(&target_key(&problem.target))
            && !*self.is_learners.entry(problem.id() + &problem.title).or_insert_with(follows_edit)
    }

    fn scan(&mut self, cx: &DiagramContext<'_>, calls: Vec<Call>) -> Report {
        let has_callers = |service: &Key| calls.iter().any(|call| call.service == *service);
        let deleting =
            self.deleting.iter().filter_map(|object| cx.world.object(object.kind, &object.key));

        self.watchlist.unexposed = unexposed::find(cx.world, &has_callers);
        self.watchlist.deleting =
            deleting.filter(|object| object.custom().is_none()).cloned().collect();
        self.watchlist.calls = calls;

        cx.facts.problems(&self.watchlist)
    }

    /// Updates the explanations, oldest first, as far as the budget allows. Returns their cost.
    fn explain(&mut self, cx: &DiagramContext<'_>, groups: &[Group<'_>]) -> usize {
        let mut previous = std::mem::take(&mut self.known);
        let mut stale = Vec::new();
        for problem in groups.iter().map(|group| group.first) {
            let id = problem.id();
            let new = Known { since: problem.since, ..Known::default() };
            let known = previous.remove(&id).unwrap_or(new);

            if problem.cause.is_none()
                && let Some(evidence) = &problem.evidence
            {
                let is_fresh = known.explained.as_ref().is_some_and(|(at, version)| {
                    *version == evidence.meta().resource_version
                        && cx.now.since(*at) < EXPLANATION_LASTS
                });
                if !is_fresh {
                    stale.push((known.explained.as_ref().map(|(at, _)| *at), problem, evidence));
                }
            }
            self.known.insert(id, known);
        }

        base::sort::by_key(&mut stale, |(at, ..)| *at);
        let mut visits = 0;
        for (_, problem, evidence) in stale {
            if visits >= EXPLANATION_VISITS_MAX {
                self.is_current = false;
                break;
            }
            let Some(known) = self.known.get_mut(&problem.id()) else { continue };

            // Between two crashes, a Pod may show nothing, and the last cause still holds.
            match cx.facts.cause_of(problem) {
                Some(cause) => known.cause = cause,
                None if known.cause.is_empty() => known.cause = t!("problem-cause-unknown").into(),
                None => {}
            }
            known.explained = Some((cx.now, evidence.meta().resource_version.clone()));

            let lookups = 1 + usize::from(known.missing.take().is_some());
            visits += lookups * explanation_cost(cx.world, evidence.namespace());
        }
        visits
    }

    fn describe(&self, group: &Group<'_>) -> ClusterProblem {
        let problem = group.first;
        let id = problem.id();
        let known = self.known.get(&id);
        let impacts = group.impacts();

        ClusterProblem {
            key: target_key(&problem.target),
            object: problem.target.label(),
            view: view(problem),
            evidence: problem.evidence.as_ref().map(object_key),
            since: micros(known.map_or(problem.since, |known| known.since)),
            impacts: impacts.iter().take(IMPACTS_MAX).map(impact).collect(),
            more_impacts: impacts.len().saturating_sub(IMPACTS_MAX) as u32,
            cause: problem
                .cause
                .clone()
                .or(known.map(|known| known.cause.clone()))
                .unwrap_or_default(),
            mark: problem.mark,
            title: problem.title.clone(),
            id,
        }
    }
}

fn impact((object, text): &(Object, String)) -> Impact {
    Impact { text: text.clone(), key: object_key(object) }
}

fn object_key(object: &Object) -> protocol::Key {
    key_of(object.info(), &Key::of(object.meta()))
}

/// Returns the item key of a problem's target.
pub fn target_key(target: &Target) -> protocol::Key {
    match target {
        Target::Object(object) => object_key(object),
        Target::Component(name, node) => component_key(name, node),
    }
}

/// Returns the diagram that shows a problem best.
fn view(problem: &Problem) -> View {
    let Target::Object(object) = &problem.target else { return View::Cluster };
    match (problem.symptom, object.info().kind) {
        (Symptom::CallDenied, _) => View::NetworkPolicies,
        (
            Symptom::CallToMissingService
            | Symptom::CallToWrongPort
            | Symptom::MissingReference
            | Symptom::ServiceDeleted,
            _,
        ) => View::Application,
        (_, "Node") => View::Cluster,
        (_, "HTTPRoute" | "Gateway") => View::Ingress,
        _ => View::fitting(&object_key(object)).unwrap_or(View::Namespace),
    }
}

/// Estimates the visits that explaining an object in `namespace` takes. The Events of cluster-scoped
/// objects are in `default`.
fn explanation_cost(world: &World, namespace: &str) -> usize {
    let namespace = if namespace.is_empty() { "default" } else { namespace };
    let nodes = if namespace == "default" { world.count("Node") } else { 0 };
    EXPLANATION_VISITS + VISITS_PER_POD * world.within::<Pod>(namespace).count() + nodes
}
