//! Gives a component's diagram its decisions.
//!
//! The displayed cluster tracks the queries that the diagram asks. A new query is answered from the
//! run's history, by replaying the stretch that has its match.

use std::cell::RefCell;
use std::sync::Arc;

use base::{BTreeMap, Duration, Instant};
use cluster::Cluster;
use cluster::decisions::{Decision, Position, Query, Topic};
use history::{BranchId, RunHistory};
use protocol::{LogLine, Subscription, View, ViewFrame};
use viewmodel::{DecisionSource, Views};

use crate::observe::feed::{ClusterFacts, Feed};

/// How long a previewed command may take to lead to a decision.
const PREVIEW_MAX: Duration = Duration::secs(5);
/// How long a preview runs on after its first decision, for the ones that directly follow.
const PREVIEW_SETTLES: Duration = Duration::millis(40);
/// The number of simulator events after which a preview gives up, in a large cluster.
const PREVIEW_EVENTS_MAX: u64 = 20_000;

/// The diagrams that a terminal command can link to.
pub const LINKED_VIEWS: [View; 2] = [View::RequestPath, View::ApiServer];

/// What a component's diagram shows besides the displayed cluster's latest decision.
#[derive(Default)]
pub struct Decisions {
    pinned: Option<Pinned>,
    preview: Option<Box<Preview>>,
    /// The latest match of each of the diagram's queries, when it was drawn last.
    drawn: Vec<Option<Position>>,
    /// For each of [`LINKED_VIEWS`], the last decision that no new command may link to.
    linked: BTreeMap<View, Position>,
}

/// A decision that is shown instead of the latest one.
struct Pinned {
    view: View,
    decision: Arc<Decision>,
    /// The time that Previous or Next has moved the timeline to. The pin holds only there.
    at: Option<Instant>,
}

/// A fork on which a slider's command has run.
struct Preview {
    cluster: Cluster,
    command: String,
}

/// One branch of a run, as it's displayed.
pub struct DisplayedBranch<'a> {
    /// The cluster at the displayed time.
    pub cluster: &'a mut Cluster,
    /// Its watches.
    pub feed: &'a Feed,
    /// The run's checkpoints.
    pub past: &'a RunHistory,
    /// The branch.
    pub branch: BranchId,
}

/// Answers the queries of one frame.
struct Source<'a> {
    displayed: &'a DisplayedBranch<'a>,
    decisions: &'a Decisions,
    /// The queries that had to be answered from history, with their results.
    searched: RefCell<Vec<(Query, Option<Arc<Decision>>)>>,
}

impl DecisionSource for Source<'_> {
    fn cluster(&self) -> &Cluster {
        self.decisions.preview.as_ref().map_or(self.displayed.cluster, |preview| &preview.cluster)
    }

    fn latest(&self, query: &Query) -> Option<Arc<Decision>> {
        let DisplayedBranch { cluster, past, branch, .. } = self.displayed;
        let mut clusters = [self.cluster(), cluster].into_iter();
        if let Some(tracking) = clusters.find(|cluster| cluster.is_tracking(query)) {
            return tracking.latest_decision(query).cloned();
        }

        let mut searched = self.searched.borrow_mut();
        if let Some((_, found)) = searched.iter().find(|(known, _)| known == query) {
            return found.clone();
        }
        let found = past.latest_decision(cluster, *branch, query);
        searched.push((query.clone(), found.clone()));
        found
    }

    fn pinned(&self, view: View) -> Option<Arc<Decision>> {
        if self.decisions.preview.is_some() {
            return None;
        }

        let now = self.displayed.cluster.now();
        let pinned = self.decisions.pinned.as_ref()?;
        let holds = pinned.view == view && pinned.at.is_none_or(|at| at == now);
        holds.then(|| pinned.decision.clone())
    }

    fn previewed_command(&self) -> Option<&str> {
        self.decisions.preview.as_ref().map(|preview| preview.command.as_str())
    }
}

impl Decisions {
    /// Returns the pending diagram updates and event log lines, and makes the cluster track what an
    /// open component's diagram asks for.
    pub fn frame(
        &mut self,
        views: &mut Views,
        displayed: DisplayedBranch<'_>,
    ) -> (Vec<ViewFrame>, Vec<LogLine>) {
        if self.drawn != latest_matches(views, displayed.cluster) {
            views.refresh_components();
        }

        let source =
            Source { displayed: &displayed, decisions: self, searched: RefCell::default() };
        let frame = views.frame_with(
            &ClusterFacts { feed: displayed.feed, cluster: displayed.cluster },
            Some(&source),
        );
        let searched = source.searched.into_inner();

        // From now on, the cluster answers those queries itself.
        let asked = views.cursors().flat_map(|cursor| &cursor.queries).cloned();
        let asked: Vec<Query> = asked.chain([user_requests()]).collect();
        displayed.cluster.track_only(&asked);
        for (query, found) in searched {
            displayed.cluster.track(query, found);
        }
        if !displayed.cluster.is_tracking(&user_requests()) {
            displayed.cluster.track(user_requests(), None);
        }
        self.drawn = latest_matches(views, displayed.cluster);
        frame
    }

    /// Shows a decision in a diagram, until the user acts or opens another one. With `at`, it's shown
    /// only at that time.
    pub fn pin(
        &mut self,
        views: &mut Views,
        view: View,
        decision: Arc<Decision>,
        at: Option<Instant>,
    ) {
        self.pinned = Some(Pinned { view, decision, at });
        views.refresh(view);
    }

    /// Returns the decision that was pinned for exactly this time.
    pub fn pinned_at(&self, at: Instant) -> Option<&Arc<Decision>> {
        self.pinned.as_ref().filter(|pinned| pinned.at == Some(at)).map(|pinned| &pinned.decision)
    }

    /// Runs a command on a fork, until the open diagram has a new decision.
    pub fn preview(&mut self, views: &mut Views, cluster: &Cluster, command: String) {
        let mut fork = cluster.clone();
        let before = latest_matches(views, &fork);
        fork.command(cluster::Command::Terminal(command.as_str().into()));

        let until = fork.now() + PREVIEW_MAX;
        let events_end = fork.events_done() + PREVIEW_EVENTS_MAX;
        while latest_matches(views, &fork) == before
            && fork.events_done() < events_end
            && fork.step_before(until)
        {}

        let until = fork.now() + PREVIEW_SETTLES;
        while fork.events_done() < events_end && fork.step_before(until) {}

        self.preview = Some(Box::new(Preview { cluster: fork, command }));
        views.refresh_components();
    }

    /// Shows the displayed cluster's latest decision again.
    pub fn release(&mut self, views: &mut Views) {
        self.pinned = None;
        self.preview = None;
        views.refresh_components();
    }

    /// Returns the position of a diagram's latest decision that a command can link to, unless this has
    /// returned it before.
    pub fn take_new(&mut self, cluster: &Cluster, view: View) -> Option<Position> {
        let query = Query::all(topic_of(view)).by_user();
        let query = if view == View::ApiServer { query.failed() } else { query };
        let latest = cluster.last_decided(&query)?;
        (self.linked.insert(view, latest) != Some(latest)).then_some(latest)
    }

    /// Returns whether the user has sent a network request that no command links to yet.
    pub fn has_new_request(&self, cluster: &Cluster) -> bool {
        let latest = cluster.last_decided(&Query::all(Topic::Network).by_user());
        latest.is_some_and(|latest| self.linked.get(&View::RequestPath) != Some(&latest))
    }

    /// Keeps the next command from being linked to the decisions so far.
    pub fn skip_earlier(&mut self, cluster: &Cluster) {
        for view in LINKED_VIEWS {
            self.take_new(cluster, view);
        }
    }

    /// Releases a pin if the page leaves its diagram, or gives that another focus.
    pub fn resubscribe(&mut self, views: &mut Views, old: &[Subscription], new: &[Subscription]) {
        let Some(view) = self.pinned.as_ref().map(|pinned| pinned.view) else {
            return self.release(views);
        };

        let is_pinned = |diagram: &&Subscription| diagram.view == view;
        if let Some(before) = old.iter().find(is_pinned)
            && new.iter().find(is_pinned).is_none_or(|after| after.focus != before.focus)
        {
            self.release(views);
        }
    }
}

/// Returns the query for the user's network requests, which the displayed cluster always tracks.
///
/// It lacks the requests from before the tracking began. A diagram's query needs those, so the bound
/// keeps the two from being equal.
pub fn user_requests() -> Query {
    Query::all(Topic::Network).by_user().after(Position::start_of(Instant::START))
}

/// Returns the position of the latest match of each of the open diagram's queries.
fn latest_matches(views: &Views, cluster: &Cluster) -> Vec<Option<Position>> {
    let queries = views.cursors().flat_map(|cursor| &cursor.queries);
    queries.map(|query| cluster.latest_decision(query).map(|found| found.position)).collect()
}

/// Returns the topic of a diagram's decisions.
pub fn topic_of(view: View) -> Topic {
    match view {
        View::ApiServer => Topic::ApiServer,
        View::Etcd => Topic::Etcd,
        View::Controllers => Topic::Controllers,
        View::Scheduler => Topic::Scheduler,
        View::Cloud => Topic::Cloud,
        View::Kubelet => Topic::Kubelet,
        _ => Topic::Network,
    }
}
