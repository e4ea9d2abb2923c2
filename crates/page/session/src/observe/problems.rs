//! Prints the Problems list, for the terminal's `problems` and for `orrery problems`.
//!
//! Both take it from the view model, as the page does.

use api::Json;
use base::{Duration, Instant};
use cluster::{Cluster, ProblemsFormat};
use i18n::t;
use kubectl::json_ext::object;
use protocol::output::strip_sequences;
use protocol::{AssumptionNote, ClusterProblem, Impact, ProblemList};
use scenario::History;
use viewmodel::Views;

use crate::observe::feed::{ClusterFacts, Feed, micros};

/// How often a [`ProblemWatcher`] collects the cluster's changes and requests.
const DRAIN_EVERY: Duration = Duration::secs(1);

/// Follows a cluster that has no page. Some problems show only in what happened earlier, such as a
/// Pod's calls or the deletion of a Service.
pub struct ProblemWatcher {
    feed: Feed,
    views: Views,
    drained: Instant,
}

impl ProblemWatcher {
    /// Starts to follow a cluster, which should be at its start.
    pub fn new(cluster: &mut Cluster) -> ProblemWatcher {
        ProblemWatcher {
            feed: Feed::open(cluster),
            views: Views::default(),
            drained: cluster.now(),
        }
    }

    /// Catches up with the cluster if that is due. Call this after each event.
    pub fn observe(&mut self, cluster: &mut Cluster) {
        if cluster.now().since(self.drained) >= DRAIN_EVERY {
            self.drain(cluster);
        }
    }

    /// Returns the cluster's current problems.
    pub fn print(&mut self, cluster: &mut Cluster, format: ProblemsFormat) -> String {
        self.drain(cluster);
        let list = self.views.list_problems(&ClusterFacts { feed: &self.feed, cluster });
        print(&list, cluster.now(), format)
    }

    fn drain(&mut self, cluster: &mut Cluster) {
        self.drained = cluster.now();
        self.feed.drain(cluster, &mut self.views, &mut History::default());
        self.views.skip_frame(&ClusterFacts { feed: &self.feed, cluster });
    }
}

/// Returns the list as the command prints it.
pub(crate) fn print(list: &ProblemList, now: Instant, format: ProblemsFormat) -> String {
    match format {
        // A cause can quote a container's log.
        ProblemsFormat::Text => strip_sequences(&paragraphs(list, now).join("\n\n")) + "\n",
        ProblemsFormat::Json => json(list, now).pretty() + "\n",
    }
}

fn paragraphs(list: &ProblemList, now: Instant) -> Vec<String> {
    let mut paragraphs: Vec<String> =
        list.problems.iter().map(|problem| describe(problem, now)).collect();
    let more = list.total - list.problems.len() as u32;
    if more > 0 {
        paragraphs.push(t!("problems-more", more));
    }

    if list.is_all_clear() {
        paragraphs.push(t!("problems-none").into());
    }
    if !list.unsettled.is_empty() {
        let symptoms = list.unsettled.iter().map(|symptom| symptom.text.clone());
        paragraphs.push(with_items(t!("problems-unsettled").into(), symptoms.collect()));
    }
    if !list.failing_calls.is_empty() {
        let calls = list.failing_calls.iter().map(|call| call.text.clone());
        paragraphs.push(with_items(t!("problems-failing-calls").into(), calls.collect()));
    }
    if list.withheld > 0 {
        paragraphs.push(t!("problems-withheld", count = list.withheld));
    }

    if !list.assumptions.is_empty() {
        let notes = list.assumptions.iter().map(|note| format!("{}: {}", note.object, note.text));
        let notes = notes.chain(and_more(list.more_assumptions));
        paragraphs.push(with_items(t!("problems-assumptions").into(), notes.collect()));
    }
    paragraphs
}

fn describe(problem: &ClusterProblem, now: Instant) -> String {
    let ClusterProblem { object, title, cause, .. } = problem;
    let age = scenario::format_span(Duration::secs(age_seconds(problem, now)));
    let impacts = problem.impacts.iter().map(|impact| impact.text.clone());
    let impacts = impacts.chain(and_more(problem.more_impacts));
    with_items(format!("{object}: {title} ({age})\n  {cause}"), impacts.collect())
}

fn with_items(mut text: String, items: Vec<String>) -> String {
    for item in items {
        text += &format!("\n  - {item}");
    }
    text
}

fn and_more(more: u32) -> Option<String> {
    (more > 0).then(|| t!("problems-more-items", more))
}

fn age_seconds(problem: &ClusterProblem, now: Instant) -> i64 {
    const MICROS_PER_SECOND: u64 = 1_000_000;
    (micros(now) / MICROS_PER_SECOND).saturating_sub(problem.since / MICROS_PER_SECOND) as i64
}

fn json(list: &ProblemList, now: Instant) -> Json {
    let problems = list.problems.iter().map(|problem| problem_json(problem, now));
    object([
        ("total", i64::from(list.total).into()),
        ("problems", Json::Array(problems.collect())),
        ("unsettled", Json::Array(list.unsettled.iter().map(impact_json).collect())),
        ("failingCalls", Json::Array(list.failing_calls.iter().map(impact_json).collect())),
        ("withheld", i64::from(list.withheld).into()),
        ("assumptions", Json::Array(list.assumptions.iter().map(assumption_json).collect())),
        ("moreAssumptions", i64::from(list.more_assumptions).into()),
    ])
}

fn problem_json(problem: &ClusterProblem, now: Instant) -> Json {
    object([
        ("object", problem.key.as_str().into()),
        ("title", problem.title.as_str().into()),
        ("ageSeconds", age_seconds(problem, now).into()),
        ("cause", problem.cause.as_str().into()),
        ("impacts", Json::Array(problem.impacts.iter().map(impact_json).collect())),
        ("moreImpacts", i64::from(problem.more_impacts).into()),
    ])
}

fn impact_json(impact: &Impact) -> Json {
    object([("object", impact.key.as_str().into()), ("text", impact.text.as_str().into())])
}

fn assumption_json(note: &AssumptionNote) -> Json {
    object([("object", note.key.as_str().into()), ("text", note.text.as_str().into())])
}
