//! Finds everything that is currently wrong in the cluster, for the Problems panel, the status line
//! and the sidebar's badges.
//!
//! A scan reports causes. A symptom, such as a Service without endpoints whose Pods crash, is an
//! impact of its cause. Whether an object is still starting is decided from its own timestamps, so
//! the list is also right after a jump in time.
//!
//! Ready Pods cost nothing, because only the others are tracked. Large scans are spaced out, and
//! only the listed problems are explained.

mod assumptions;
mod dependencies;
mod infrastructure;
mod network;
mod pods;
mod scan;
mod workloads;

use api::core::v1::Pod;
use api::object::Key;
use base::{BTreeMap, BTreeSet, Duration, Instant};
use i18n::t;
use protocol::{Answer, ClusterProblem, ProblemList, StatusIcon, View};

use crate::changes::micros;
use crate::diagrams::{DependencyTracker, DiagramContext, Subject};
use crate::item::key_of;
use crate::world::{ChangedObject, World};
use scan::{Finding, Scan};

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

/// Keeps the list of problems up to date.
#[derive(Default)]
pub struct Problems {
    /// The Pods that may have a problem.
    suspects: BTreeSet<Key>,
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
    list: ProblemList,
    worst: Option<Answer>,
    is_unsent: bool,
}

/// The start and the cached explanation of a listed problem.
#[derive(Clone)]
struct Known {
    since: Instant,
    cause: String,
    /// When `cause` was computed, and from which version of the evidence.
    explained: Option<(Instant, base::Str)>,
}

impl Problems {
    /// Notes a changed object, after the change was applied to `world`.
    pub fn touched(&mut self, world: &World, changed: &ChangedObject) {
        self.is_current = false;
        self.dependencies.touched(changed);
        let object = world.object(changed.kind, &changed.key);
        if changed.kind == "Pod" {
            match object.and_then(|object| object.get::<Pod>()).is_some_and(pods::is_suspect) {
                true => self.suspects.insert(changed.key.clone()),
                false => self.suspects.remove(&changed.key),
            };
            return;
        }
        let subject = Subject { kind: changed.kind, key: changed.key.clone() };
        match object.is_some_and(|object| object.meta().deletion_timestamp.is_some()) {
            true => self.deleting.insert(subject),
            false => self.deleting.remove(&subject),
        };
    }

    /// Requests a scan with new explanations, after a fault, a jump in time or a change of language.
    pub fn invalidate(&mut self, keeps_ages: bool) {
        self.is_current = false;
        self.known.retain(|_, known| {
            known.explained = None;
            keeps_ages
        });
    }

    /// Returns whether a change is waiting for the next scan.
    pub fn is_pending(&self) -> bool {
        !self.is_current
    }

    /// Returns the list if it changed since the last call.
    pub fn take(&mut self) -> Option<ProblemList> {
        std::mem::take(&mut self.is_unsent).then(|| self.list.clone())
    }

    /// Returns the status line for the most serious problem.
    pub fn worst(&self) -> &Option<Answer> {
        &self.worst
    }

    /// Scans the cluster if a scan is due.
    pub fn refresh(&mut self, cx: &DiagramContext<'_>) {
        let DiagramContext { world, facts, now, .. } = *cx;
        let is_due = !self.is_current || now.since(self.scanned) >= SCAN_EVERY;
        if !is_due || self.wall_ms.is_some_and(|wall| wall < self.next_scan_ms) {
            return;
        }
        (self.is_current, self.scanned) = (true, now);
        let mut scan = Scan::new(world, facts, now);
        // Causes come before their symptoms.
        infrastructure::components(&mut scan);
        infrastructure::nodes(&mut scan);
        infrastructure::claims(&mut scan);
        pods::scan(&mut scan, &self.suspects);
        workloads::scan(&mut scan);
        network::scan(&mut scan);
        dependencies::scan(&mut scan, cx, &self.dependencies.find(cx));
        infrastructure::deletions(&mut scan, &self.deleting);

        let mut findings = std::mem::take(&mut scan.findings);
        let mut by_view: BTreeMap<View, u32> = BTreeMap::new();
        findings.iter().for_each(|finding| *by_view.entry(finding.view).or_default() += 1);
        let total = findings.len() as u32;
        base::sort::by_key(&mut findings, Finding::order);
        findings.truncate(LISTED_MAX);
        self.explain(&mut scan, &findings);
        self.next_scan_ms = self.wall_ms.unwrap_or(0.0) + scan.visits as f64 / VISITS_PER_MS;

        self.worst = findings.first().map(summary);
        let problems = findings.into_iter().map(|finding| self.describe(finding)).collect();
        let (assumptions, more_assumptions) = assumptions::notes(facts);
        let by_view = by_view.into_iter().collect();
        let list = ProblemList { total, by_view, problems, assumptions, more_assumptions };
        self.is_unsent |= list != self.list;
        self.list = list;
    }

    /// Updates the explanations, oldest first, as far as the budget allows. Each one searches the
    /// Events of a namespace, so its cost grows with the cluster.
    fn explain(&mut self, scan: &mut Scan<'_>, findings: &[Finding]) {
        let mut previous = std::mem::take(&mut self.known);
        let mut stale = Vec::new();
        for finding in findings {
            let id = finding.id();
            let new = Known { since: finding.since, cause: String::new(), explained: None };
            let known = previous.remove(&id).unwrap_or(new);
            if let Some(evidence) = finding.evidence.as_ref().filter(|_| finding.cause.is_none()) {
                let is_fresh = known.explained.as_ref().is_some_and(|(at, version)| {
                    *version == evidence.meta().resource_version
                        && scan.now.since(*at) < EXPLANATION_LASTS
                });
                if !is_fresh {
                    stale.push((known.explained.as_ref().map(|(at, _)| *at), id.clone(), evidence));
                }
            }
            self.known.insert(id, known);
        }
        base::sort::by_key(&mut stale, |(at, ..)| *at);
        let visits_max = scan.visits + EXPLANATION_VISITS_MAX;
        for (_, id, evidence) in stale {
            if scan.visits >= visits_max {
                self.is_current = false;
                return;
            }
            let Some(known) = self.known.get_mut(&id) else { continue };
            let answer = scan.facts.why(evidence.info(), &Key::of(evidence.meta()));
            let Answer { mark, text, why, .. } = answer.unwrap_or_default();
            if mark != StatusIcon::Ready {
                known.cause = format!("{text} {why}").trim().to_owned();
            } else if known.cause.is_empty() {
                // Between two crashes, a Pod is ready, and only its restarts tell the cause.
                known.cause = why;
            }
            known.explained = Some((scan.now, evidence.meta().resource_version.clone()));
            scan.visits += explanation_cost(scan.world, evidence.namespace());
        }
    }

    fn describe(&self, mut finding: Finding) -> ClusterProblem {
        let id = finding.id();
        let known = self.known.get(&id);
        let more_impacts = finding.impacts.len().saturating_sub(IMPACTS_MAX) as u32;
        finding.impacts.truncate(IMPACTS_MAX);
        ClusterProblem {
            mark: finding.mark,
            title: finding.title,
            key: finding.target.key,
            object: finding.target.label,
            evidence: finding.evidence.map(|object| key_of(object.info(), &Key::of(object.meta()))),
            since: micros(known.map_or(finding.since, |known| known.since)),
            cause: finding.cause.or(known.map(|known| known.cause.clone())).unwrap_or_default(),
            impacts: finding.impacts,
            more_impacts,
            view: finding.view,
            id,
        }
    }
}

/// Estimates the visits that explaining an object in `namespace` takes. The Events of cluster-scoped
/// objects are in `default`.
fn explanation_cost(world: &World, namespace: &str) -> usize {
    let namespace = if namespace.is_empty() { "default" } else { namespace };
    let nodes = if namespace == "default" { world.count("Node") } else { 0 };
    50 + 2 * world.within::<Pod>(namespace).count() + nodes
}

/// Returns the status line for a problem.
fn summary(finding: &Finding) -> Answer {
    let text = finding.summary.clone().unwrap_or_else(|| {
        t!("problem-summary", object = finding.target.label, title = finding.title)
    });
    Answer { mark: finding.mark, text, ..Answer::default() }
}
