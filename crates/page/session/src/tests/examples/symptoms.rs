//! Checks Why? against each example: at most three queries lead from the symptom to its cause, and
//! replaying without that cause changes the diagram's summary.
//!
//! ```text
//! # symptom: OBJECT FIELD [at 2m]   the value to explain; the time defaults to `# after:`
//! # act: WORDS                      identifies the cause: words from its command or fault, or its object and field
//! # gap: WHY                        a known failure to find the cause; the test fails once it is found
//! ```
//!
//! Objects are named as for `orrery why`. `pod/app=web` is the first Pod with that label, and
//! `pod/web-*` the first with that prefix. `# act:` is optional if `# cause:` is the command itself
//! or ends like the fault. `--nocapture` prints each result and how long a query took.

use std::collections::VecDeque;
use std::time::{Duration as Wall, Instant as Clock};

use api::Json;
use api::selector::Selector;
use api::wire::WatchSpec;
use base::{Duration, Instant};
use cluster::{Cluster, Entry};
use history::{CauseKind, FieldRef, Link, RunHistory, Seek, Step};
use protocol::{Answer, StatusIcon};
use scenario::{History, Scenario, parse_span};
use viewmodel::Views;

use super::{Header, STEP, each, fits};
use crate::observe::decisions::{Decisions, DisplayedBranch};
use crate::observe::feed::{ClusterFacts, Feed};

/// Maximum number of "Why?" queries allowed to reach the root cause.
const CLICKS_MAX: usize = 3;

/// The observed value that an example asks about.
struct Symptom<'a> {
    object: &'a str,
    field: &'a str,
    at: Duration,
}

impl<'a> Symptom<'a> {
    fn read(head: &Header<'a>) -> Symptom<'a> {
        let symptom = head.get("symptom");
        let (symptom, at) = symptom.split_once(" at ").unwrap_or((symptom, head.get("after")));
        let (object, field) = symptom.split_once(' ').unwrap_or((symptom, ""));
        Symptom { object, field, at: parse_span(at).expect("a length of time") }
    }

    fn place(&self, cluster: &Cluster) -> Option<FieldRef> {
        let place =
            FieldRef::read(cluster, self.object, self.field).unwrap_or_else(|e| panic!("{e}"));
        let name = place.key.name.as_str();
        let (begins, labels) = name.strip_suffix('*').map_or(("", name), |begins| (begins, ""));
        if !name.contains(['=', '*']) {
            return Some(place);
        }
        let interest = WatchSpec {
            namespace: place.key.namespace.clone(),
            labels: Selector::parse(labels).expect("a label and its value"),
            ..WatchSpec::all(place.kind)
        };
        let found = cluster.server().list(&interest).expect("a kind that can be listed").items;
        let key =
            api::Key::of(found.iter().find(|object| object.name().starts_with(begins))?.meta());
        Some(FieldRef { key, ..place })
    }
}

/// A run with its history and diagram state.
struct Watched {
    cluster: Cluster,
    past: RunHistory,
    feed: Feed,
    views: Views,
}

impl Watched {
    /// Runs a scenario until `end`, issuing its timeline entries as user commands. Fails if the
    /// scenario can't start.
    fn play(scenario: &Scenario, end: Instant) -> Result<Watched, String> {
        let mut config = scenario.config();
        let (mut timeline, start) = (std::mem::take(&mut config.timeline), config.start);
        timeline.sort_by_key(|entry| entry.at);
        let mut cluster = Cluster::new(config);
        cluster.apply_start(&scenario.manifests)?;
        let (feed, past) = (Feed::open(&mut cluster), RunHistory::new(&cluster, "main"));
        let mut run = Watched { cluster, past, feed, views: Views::default() };
        for entry in timeline {
            let at = start + (entry.at - Instant::START);
            if at <= end {
                run.come(at, VecDeque::new());
                run.cluster.command(entry.command);
            }
        }
        run.come(end, VecDeque::new());
        Ok(run)
    }

    fn come(&mut self, to: Instant, mut left: VecDeque<Entry>) {
        while self.cluster.now() < to {
            let next = to.min(self.cluster.now() + STEP);
            while history::step(&mut self.cluster, &mut left, next) {
                self.past.keep(&self.cluster);
            }
            self.cluster.run_until(next);
            self.feed.drain(&mut self.cluster, &mut self.views, &mut History::default());
            self.views.frame(&ClusterFacts { feed: &self.feed, cluster: &self.cluster });
        }
    }

    /// Returns the cluster at time `at`, or the initial cluster if `at` precedes the start.
    fn at(&self, at: Instant) -> Cluster {
        let (past, live) = (&self.past, self.past.live());
        let start = || past.kept_at(live, at + Duration::micros(1)).cloned();
        past.seek(&self.cluster, live, at).map(Seek::finish).or_else(start).expect("it is kept")
    }

    /// Replays the run without command `number`, up to the same time.
    fn fork(&self, number: u32) -> Watched {
        let (log, place) = (self.cluster.log(), number as usize - 1);
        let mut cluster = self.at(log[place].at - Duration::micros(1));
        let mut left: VecDeque<_> = log[cluster.log().len()..].iter().cloned().collect();
        left.remove(place - cluster.log().len());
        let (mut feed, mut views) = (self.feed.of_copy(), Views::default());
        feed.reset(&mut cluster, &mut views, self.views.memory());
        let mut fork = Watched { past: RunHistory::new(&cluster, "fork"), cluster, feed, views };
        fork.come(self.cluster.now(), left);
        fork
    }

    /// Returns the summary of the scenario's diagram.
    fn says(&mut self, scenario: &Scenario) -> Answer {
        let shown =
            crate::run::subscription_of(scenario.view.as_ref().expect("the file has a view"));
        self.views.subscribe(&[shown.expect("there is such a diagram")]);
        let (feed, past, branch) = (&self.feed, &self.past, self.past.live());
        let displayed = DisplayedBranch { cluster: &mut self.cluster, feed, past, branch };
        let (mut frames, _) = Decisions::default().frame(&mut self.views, displayed);
        frames.remove(0).answer.expect("the first frame has one")
    }
}

/// Returns whether a chain ends at the cause that the file's header names.
fn is_cause(head: &Header<'_>, link: &Link) -> bool {
    let Some(end) = &link.end else { return false };
    let last = |text: &str| text.trim_end_matches('.').rsplit(' ').next().map(str::to_owned);
    match (head.0.get("act"), end.act) {
        (_, CauseKind::Timer | CauseKind::Unknown) => false,
        (Some(act), _) => fits(&format!("{} {}", link.place, end.said), &format!("…{act}…")),
        (None, CauseKind::Fault(_)) => last(&end.said) == last(head.get("cause")),
        (None, _) => fits(&end.said, &format!("{}…", head.get("cause").replace("POD", "…"))),
    }
}

/// Reruns the scenario without the root cause in `link`, until the diagram's summary differs from
/// `says`. Returns what was removed and the new summary. For a cause in the initial manifests,
/// removes the field first, then each enclosing field in turn.
fn without(scenario: &Scenario, run: &Watched, link: &Link, says: &str) -> Option<String> {
    let gone = |what: &str, mut other: Watched, is_fork: bool| {
        let Answer { text: summary, mark, .. } = other.says(scenario);
        // A manifest that fails differently without the field proves nothing.
        (!fits(&summary, says) && (mark != StatusIcon::Failed || is_fork))
            .then(|| format!("without {what}: {summary:?}"))
    };
    let end = link.end.as_ref()?;
    if let CauseKind::Command(number) | CauseKind::Fault(number) = end.act {
        return gone(&end.said, run.fork(number), true);
    }
    std::iter::successors(Some(link.place.path.clone()), |path| path.parent()).find_map(|path| {
        let manifests = cut(&scenario.manifests, &link.place, path.steps())?;
        let other = Scenario { manifests: manifests.into(), ..scenario.clone() };
        // A manifest that is rejected without the field proves nothing.
        let other = Watched::play(&other, run.cluster.now()).ok()?;
        gone(&FieldRef { path, ..link.place.clone() }.to_string(), other, false)
    })
}

/// Removes a field or a whole object from `manifests`. Returns `None` if it isn't there.
fn cut(manifests: &str, place: &FieldRef, steps: &[Step]) -> Option<String> {
    let mut found = false;
    let mut documents = Vec::new();
    for document in manifest::parse(manifests).expect("good manifests") {
        let mut json = document.value;
        let text = |path: &[&str]| json.at(path).and_then(Json::as_str).unwrap_or_default();
        let namespace = match text(&["metadata", "namespace"]) {
            "" if place.kind.namespaced => "default",
            other => other,
        };
        let is_it = text(&["kind"]) == place.kind.kind
            && text(&["metadata", "name"]) == place.key.name
            && namespace == place.key.namespace;
        if is_it {
            found = steps.is_empty() || remove(&mut json, steps);
        }
        if !is_it || !steps.is_empty() {
            documents.push(manifest::to_yaml(&json));
        }
    }
    found.then(|| documents.join("---\n"))
}

fn remove(value: &mut Json, steps: &[Step]) -> bool {
    let Some((step, rest)) = steps.split_first() else { return false };
    let name = step.name().as_str();
    if let Json::Array(items) = value {
        let named = |item: &Json| {
            ["name", "type", "key"]
                .iter()
                .any(|key| item.get(key).and_then(Json::as_str) == Some(name))
        };
        let at = items.iter().position(named).or_else(|| name.parse().ok());
        let Some(at) = at.filter(|at| *at < items.len()) else { return false };
        return match rest.is_empty() {
            true => {
                items.remove(at);
                true
            }
            false => remove(&mut items[at], rest),
        };
    }
    match rest.is_empty() {
        true => value.remove(name).is_some(),
        false => value.get_mut(name).is_some_and(|value| remove(value, rest)),
    }
}

/// Repeats "Why?" queries from the symptom until they reach the root cause, then verifies that
/// cause. Returns a description of the result.
fn trace(text: &str, head: &Header<'_>) -> Result<String, String> {
    let scenario = Scenario::parse(text).unwrap_or_else(|error| panic!("{error}"));
    let (symptom, says) = (Symptom::read(head), head.get("says"));
    let after = parse_span(head.get("after")).expect("a length of time");
    let mut run = Watched::play(&scenario, Instant::START + after).expect("it begins");
    let seen = run.says(&scenario).text;
    assert!(fits(&seen, says), "{seen:?} is not {says:?}");

    let then = run.at(Instant::START + symptom.at);
    let first = symptom.place(&then).expect("there is such an object");
    let (mut places, mut slowest, mut trail) = (vec![first.clone()], Wall::ZERO, String::new());
    for clicks in 1..=CLICKS_MAX {
        for place in std::mem::take(&mut places) {
            let begun = Clock::now();
            let links = run.past.why(&then, run.past.live(), &place);
            slowest = slowest.max(begun.elapsed());
            if let Some(cause) = links.last().filter(|link| is_cause(head, link)) {
                let proof = without(&scenario, &run, cause, says);
                let proof = proof.ok_or(format!("it is the same without {}", cause.place))?;
                let from = if cause.place == first && !first.path.is_status() {
                    "the cause itself"
                } else {
                    "an effect"
                };
                return Ok(format!("from {from} in {clicks}, {slowest:.0?} each; {proof}"));
            }

            if clicks == 1 {
                trail.extend(
                    links.iter().map(|link| format!("\n    {} by {}", link.place, link.who)),
                );
            }
            places.extend(links.into_iter().skip(1).map(|link| link.place));
        }
    }
    Err(format!("{CLICKS_MAX} questions do not lead to the cause; the first to{trail}"))
}

#[test]
fn every_symptom_leads_to_its_cause() {
    each(|name, text| {
        let head = Header::of(text);
        match (trace(text, &head), head.0.get("gap")) {
            (Ok(how), None) => println!("{name}: {how}"),
            (Err(_), Some(gap)) => println!("{name}: not reached: {gap}"),
            (Ok(how), Some(_)) => return vec![format!("has no gap any more: {how}")],
            (Err(why), None) => return vec![why],
        }
        Vec::new()
    });
}
