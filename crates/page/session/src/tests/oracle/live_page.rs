//! A run whose diagrams are all open, and get their frames as the page does.

use std::collections::BTreeMap;
use std::sync::Arc;

use base::{Duration, Instant, Rng};
use cluster::decisions::Decision;
use diagram::Board;
use protocol::{Inspection, ProblemList, Start, Subscription, View};
use viewmodel::Infra;

use super::api_objects::Api;
use super::generator::pick;
use super::messages::mark_messages;
use crate::observe::feed::infra;
use crate::run::Run;
use crate::view::inspector::Inspector;

/// The longest time between two states while nothing but the clock changes.
const QUIET_MAX: Duration = Duration::secs(15);

/// The kinds whose state the inspector describes.
const INSPECTED: &[&str] = &[
    "pod",
    "deployment",
    "replicaset",
    "statefulset",
    "daemonset",
    "job",
    "cronjob",
    "horizontalpodautoscaler",
    "service",
    "node",
    "persistentvolumeclaim",
    "persistentvolume",
    "configmap",
    "secret",
];

/// A run, its objects, and what the page shows of it.
pub struct LivePage {
    inspector: Inspector,
    pub run: Run,
    pub api: Api,
    pub shown: Shown,
    subscriptions: Vec<Subscription>,
    machines: Machines,
    drawn_at: Instant,
}

/// Everything that the oracle judges.
#[derive(Clone, Default)]
pub struct Shown {
    pub boards: BTreeMap<View, Board>,
    pub problems: ProblemList,
    /// The decision that each component's diagram shows.
    pub decisions: BTreeMap<View, Arc<Decision>>,
    /// What the inspector shows, unless its object is gone.
    pub inspected: Option<Inspection>,
}

/// What can change without a write to the API server.
#[derive(Default, PartialEq)]
struct Machines {
    infra: Infra,
    running_pods: usize,
    requests: (u64, u64),
}

impl LivePage {
    pub fn open(scenario: String, views: &[View]) -> LivePage {
        mark_messages();
        let mut run = Run::new(&Start::File(scenario)).unwrap_or_else(|error| panic!("{error}"));
        run.feed_mut().skips_trials = true;

        let subscriptions: Vec<_> = views.iter().map(|it| Subscription::new(*it, None)).collect();
        run.views_mut().subscribe(&subscriptions);
        LivePage {
            api: Api::read(run.cluster()),
            shown: Shown::default(),
            subscriptions,
            machines: Machines::default(),
            drawn_at: run.now(),
            inspector: Inspector::default(),
            run,
        }
    }

    /// Runs for a time, without looking at the states on the way.
    pub fn skip(&mut self, span: Duration) {
        self.run.cluster_mut().run_for(span);
        self.api.update(self.run.cluster());
        self.draw();
    }

    /// Runs until an event has changed an object or a machine, or has sent a request, and draws that
    /// state. Stops at `until` at the latest, and returns whether there is time left.
    pub fn advance(&mut self, until: Instant) -> bool {
        let stop = until.min(self.drawn_at + QUIET_MAX);
        while !self.has_changed() {
            if !self.run.cluster_mut().step_before(stop) {
                self.run.cluster_mut().run_until(stop);
                self.draw();
                return stop < until;
            }
        }
        self.draw();
        true
    }

    fn has_changed(&mut self) -> bool {
        let cluster = self.run.cluster();
        let machines = Machines {
            infra: infra(cluster),
            running_pods: cluster.pods_running(),
            requests: cluster.asked(),
        };
        let has_changed = self.api.update(cluster) || machines != self.machines;
        self.machines = machines;
        has_changed
    }

    /// Draws what a paused page shows. While the clock runs, whatever no object records may be as old
    /// as the diagram's interval between redraws.
    pub fn pause(&mut self) {
        self.run.views_mut().catch_up();
        // A large diagram's changes are spread over several frames.
        while self.draw() {}
    }

    /// Returns whether any item has changed.
    fn draw(&mut self) -> bool {
        let LivePage { run, api, shown, inspector, .. } = self;
        api.keep_records(run.cluster());
        run.take_checkpoint_as_if_open();
        run.drain();

        let (frames, _) = run.frame(run.past().live());
        let has_changed = frames.iter().any(|frame| !frame.ops.is_empty());
        for frame in frames {
            shown.boards.entry(frame.view).or_default().apply(&frame);
        }
        if let Some(problems) = run.views_mut().take_problems() {
            shown.problems = problems;
        }
        let cursors = run.views().cursors();
        shown.decisions = cursors.filter_map(|it| Some((it.view, it.shown.clone()?))).collect();

        shown.inspected =
            inspector.inspect(inspector.problem(run).as_ref(), run).filter(|it| !it.gone);
        self.drawn_at = run.now();
        has_changed
    }

    /// Turns the diagrams for which `turns` holds to an object, or to a relative of it.
    pub fn focus(&mut self, key: &str, mut turns: impl FnMut(View) -> bool) {
        for subscription in self.subscriptions.iter_mut().filter(|it| turns(it.view)) {
            subscription.focus = Some(key.into());
        }
        self.run.views_mut().subscribe(&self.subscriptions);
    }

    /// Selects a random object for the inspector.
    pub fn inspect(&mut self, rng: &mut Rng) {
        let objects = INSPECTED.iter().flat_map(|kind| self.api.all(kind));
        let objects: Vec<_> = objects.filter(|object| !object.is_system()).collect();
        self.inspector.select(pick(rng, &objects).map(|object| object.key.clone()));
    }

    /// Turns a diagram to another of its objects, or to its default. A system object is rarely chosen.
    pub fn rotate(&mut self, view: View, rng: &mut Rng) {
        let Some(subscription) = self.subscriptions.iter_mut().find(|it| it.view == view) else {
            return;
        };
        let choices = self.shown.boards.get(&view).into_iter().flat_map(|it| it.choices.iter());
        let mut keys: Vec<&String> = choices.map(|choice| &choice.key).collect();
        if rng.below(8) > 0 {
            keys.retain(|key| self.api.get(key).is_some_and(|object| !object.is_system()));
        }
        subscription.focus = pick(rng, &keys).map(|key| key.to_string());
        self.run.views_mut().subscribe(&self.subscriptions);
    }
}

#[test]
fn a_paused_page_lists_the_problems_of_that_moment() {
    let mut page = LivePage::open(super::Generator::new(0).scenario(), &[]);
    page.skip(super::START_UP);
    let line = "kubectl set selector service web app=other";
    page.run.cluster_mut().command(cluster::Command::Terminal(line.into()));

    // The Service becomes a problem after three seconds, which is between two scans.
    page.skip(Duration::millis(2_600));
    page.skip(Duration::millis(800));
    assert_eq!(page.shown.problems.total, 0);

    page.pause();
    assert_eq!(page.shown.problems.problems[0].key, "service/default/web");
}
