//! Gives a component's diagram its decisions, and steps through them.
//!
//! The displayed cluster tracks the queries that the diagram asks. A new query is answered from the
//! run's history, by replaying the stretch that has its match.

use std::cell::RefCell;
use std::collections::VecDeque;
use std::sync::Arc;

use base::{BTreeMap, Duration, Instant};
use cluster::Cluster;
use cluster::decisions::{Decision, Position, Query, Topic};
use history::{BranchId, RunHistory};
use i18n::t;
use protocol::{DecisionCommand, DecisionId, LogLine, Subscription, View, ViewFrame};
use viewmodel::{DecisionSource, Views};

use crate::Host;
use crate::feed::{ClusterFacts, Feed, instant};

/// How far Next runs the clock ahead of the present to reach a decision.
const AHEAD_MAX: Duration = Duration::secs(120);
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
    /// Whether Previous, Next, a question or the end of a scene's step has paused a clock that was running.
    has_paused: bool,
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
pub struct Displayed<'a> {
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
    displayed: &'a Displayed<'a>,
    decisions: &'a Decisions,
    /// The queries that had to be answered from history, with their results.
    searched: RefCell<Vec<(Query, Option<Arc<Decision>>)>>,
}

impl DecisionSource for Source<'_> {
    fn cluster(&self) -> &Cluster {
        self.decisions.preview.as_ref().map_or(self.displayed.cluster, |preview| &preview.cluster)
    }

    fn latest(&self, query: &Query) -> Option<Arc<Decision>> {
        let Displayed { cluster, past, branch, .. } = self.displayed;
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
        let now = self.displayed.cluster.now();
        let pinned = self.decisions.pinned.as_ref().filter(|_| self.decisions.preview.is_none())?;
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
        displayed: Displayed<'_>,
    ) -> (Vec<ViewFrame>, Vec<LogLine>) {
        if self.drawn != matches(views, displayed.cluster) {
            views.refresh_components();
        }

        let source =
            Source { displayed: &displayed, decisions: self, searched: RefCell::default() };
        let frame =
            views.frame_with(&ClusterFacts(displayed.feed, displayed.cluster), Some(&source));
        let searched = source.searched.into_inner();

        let asked = views.cursors().flat_map(|cursor| &cursor.queries).cloned();
        let asked: Vec<Query> = asked.chain([user_requests()]).collect();
        displayed.cluster.track_only(&asked);
        for (query, found) in searched {
            displayed.cluster.track(query, found);
        }
        if !displayed.cluster.is_tracking(&user_requests()) {
            displayed.cluster.track(user_requests(), None);
        }
        self.drawn = matches(views, displayed.cluster);
        frame
    }

    /// Shows a decision in a diagram, until the user acts or opens another one.
    pub fn pin(&mut self, views: &mut Views, view: View, decision: Arc<Decision>) {
        self.pinned = Some(Pinned { view, decision, at: None });
        views.refresh(view);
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
        let find =
            |all: &[Subscription]| all.iter().find(|it| it.view == view).map(|it| it.focus.clone());
        if find(old).is_some_and(|old| Some(old) != find(new)) {
            self.release(views);
        }
    }
}

/// Returns the query for the user's network requests, which the displayed cluster always tracks.
///
/// It has no match from before that began. Its bound keeps it apart from a diagram's query, which must.
pub fn user_requests() -> Query {
    Query::all(Topic::Network).by_user().after(Position::start_of(Instant::START))
}

/// Returns the position of the latest match of each of the open diagram's queries.
fn matches(views: &Views, cluster: &Cluster) -> Vec<Option<Position>> {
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

impl Host {
    /// Handles a command for the open component's diagram.
    pub(crate) fn decision(&mut self, command: DecisionCommand, wall: f64) {
        match command {
            DecisionCommand::Preview(Some(line)) => self.preview(line),
            DecisionCommand::Preview(None) => self.release_decision(),
            DecisionCommand::Previous | DecisionCommand::Next => {
                self.finish_seek(wall);
                self.step_to_decision(command == DecisionCommand::Next, wall);
            }
        }
        self.request_refresh();
    }

    /// Shows the displayed cluster's latest decision again.
    pub(crate) fn release_decision(&mut self) {
        if let Some(run) = &mut self.run {
            run.decisions.release(&mut run.views);
        }
    }

    /// Pauses the clock. If it was running, the user's next action resumes it.
    pub(crate) fn pause_until_input(&mut self, wall: f64) {
        let Some(run) = &mut self.run else { return };
        run.decisions.has_paused |= self.state.playback.playing();
        self.state.playback.play(false, wall, run.cluster.now());
    }

    /// Resumes the clock if stepping has paused it. An action would otherwise seem to do nothing.
    pub(crate) fn resume_after_stepping(&mut self, wall: f64) {
        let Some(run) = &mut self.run else { return };
        if std::mem::take(&mut run.decisions.has_paused) {
            self.state.playback.play(true, wall, run.cluster.now());
        }
    }

    /// Leaves the clock to the user, who has just set it.
    pub(crate) fn forget_stepping_pause(&mut self) {
        if let Some(run) = &mut self.run {
            run.decisions.has_paused = false;
        }
    }

    /// Shows a decision of the live branch, without moving the timeline.
    pub(crate) fn show_decision(&mut self, id: DecisionId) {
        let Some(run) = &mut self.run else { return };
        let position = |number| Position { at: instant(id.at), number };
        let query = Query::all(topic_of(id.view))
            .after(position(id.number.saturating_sub(1)))
            .before(position(id.number.saturating_add(1)));

        match run.past.latest_decision(run.live(), run.past.live(), &query) {
            Some(decision) => run.decisions.pin(&mut run.views, id.view, decision),
            None => self.notice(t!("notice-decision-out-of-reach")),
        }
        self.request_refresh();
    }

    fn step_to_decision(&mut self, is_forward: bool, wall: f64) {
        let branch = self.shown_branch();
        let Some(run) = &self.run else { return };
        let Some(cursor) = run.views.cursors().next() else { return };
        let (view, steps) = (cursor.view, cursor.steps.clone());

        // The diagram may not have been drawn since the last step.
        let pinned = run.decisions.pinned.as_ref();
        let pinned = pinned.filter(|pinned| pinned.at == Some(run.cluster.now()));
        let shown = pinned.map(|pinned| &pinned.decision).or(cursor.shown.as_ref());
        let now = Position::end_of(run.cluster.now());
        let from = shown.map_or(now, |decision| decision.position);

        // Follow can show a time that the live cluster hasn't reached.
        self.end_follow(wall);
        let Some(run) = &self.run else { return };
        let Some(newest) = run.newest(branch) else { return };
        let found = match is_forward {
            false => run.past.latest_decision(newest, branch, &steps.before(from)),
            true => {
                let later = steps.after(from);
                run.past.first_decision(newest, branch, &later).or_else(|| {
                    let live = Some(newest).filter(|_| branch == run.past.live())?;
                    history::coming_decision(live, &VecDeque::new(), &later, AHEAD_MAX)
                })
            }
        };

        match (found, is_forward) {
            (Some(decision), _) => {
                self.pause_until_input(wall);
                self.go_to_decision(view, decision, branch, wall);
            }
            (None, true) => self.notice(t!("notice-no-next-decision")),
            (None, false) => self.notice(t!("notice-no-previous-decision")),
        }
    }

    fn go_to_decision(&mut self, view: View, decision: Arc<Decision>, branch: BranchId, wall: f64) {
        let at = decision.position.at;
        self.seek_to(Some(branch), at, wall);
        self.finish_seek(wall);

        let Some(run) = &mut self.run else { return };
        if self.state.displayed.past().is_none() {
            run.cluster.run_until(at);
            self.state.timer_lookahead = None;
        }
        self.state.playback.play(false, wall, run.cluster.now());

        // A large cluster's seek can stop short of the target.
        run.decisions.pinned = Some(Pinned { view, decision, at: Some(run.cluster.now()) });
        run.views.refresh(view);
    }

    /// Runs a command on a fork, until the open diagram has a new decision.
    fn preview(&mut self, command: String) {
        let Some(run) = &mut self.run else { return };

        let mut fork = run.cluster.clone();
        let before = matches(&run.views, &fork);
        fork.command(cluster::Command::Terminal(command.as_str().into()));

        let (until, events_end) =
            (fork.now() + PREVIEW_MAX, fork.events_done() + PREVIEW_EVENTS_MAX);
        while matches(&run.views, &fork) == before
            && fork.events_done() < events_end
            && fork.step_before(until)
        {}
        let until = fork.now() + PREVIEW_SETTLES;
        while fork.events_done() < events_end && fork.step_before(until) {}

        run.decisions.preview = Some(Box::new(Preview { cluster: fork, command }));
        run.views.refresh_components();
    }
}
