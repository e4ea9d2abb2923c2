//! Keeps the subscribed diagrams up to date and produces their frames.

mod open;

use std::ops::Range;

use api::Object;
use api::core::v1::{Event, Pod, Service};
use api::object::Key;
use api::wire::{Change, WatchEvent};
use base::{BTreeSet, Instant};
use network::proxied::Proxied;
use network::{Outcome, Trace};
use protocol::{Answer, Choice, Found, GridOptions, LogLine, Subscription, Tone, View, ViewFrame};

use self::open::Open;
use crate::activity_log::ActivityLog;
use crate::aftermath::{Audience, Losses};
use crate::diagrams::inside::{Cursor, DecisionSource};
use crate::diagrams::lost_node::mark_last_reports;
use crate::diagrams::{
    CLIENTS, DiagramContext, Extent, Subject, client_key, is_referenced, is_sent_from_outside,
    request_pulse,
};
use crate::facts::Facts;
use crate::infra::Infra;
use crate::inspect::Write;
use crate::item::{key_of_subject, subject_of};
use crate::memory::Memory;
use crate::pod_lifecycles::{LifecycleEvent, PodLifecycles};
use crate::probes::Probed;
use crate::problems::{ObjectProblem, ProblemIndex, Problems};
use crate::resources::{Resources, TableSource};
use crate::scale_up::ScaleUp;
use crate::traffic::Traffic;
use crate::world::{ChangedObject, World};
use crate::{changes, examples, external, subject, write_markers};

/// The maximum number of API writes animated per frame.
const WRITES_MAX: usize = 512;

/// The view models of all diagrams for one cluster.
#[derive(Default)]
pub struct Views {
    world: World,
    traffic: Traffic,
    pod_lifecycles: PodLifecycles,
    problems: Problems,
    losses: Losses,
    /// The time of the user's latest action, as of the last frame.
    last_action: Option<Instant>,
    resources: Resources,
    /// The subscribed diagrams, sorted by [`View`].
    open: Vec<Open>,
    choices_changed: bool,
    /// The page's subject, and the owners that it had when it last existed.
    lineage: Vec<Subject>,
    activity: ActivityLog,
    /// The number of API writes since the last frame.
    writes: usize,
    /// The number of requests that the cluster has counted, including those without a record.
    request_count: u64,
    scale_up: ScaleUp,
    now: Instant,
}

/// A snapshot of the history that diagrams show but API objects no longer contain.
#[derive(Clone, Debug, Default)]
pub struct HistorySnapshot {
    memory: Memory,
    pod_lifecycles: PodLifecycles,
    losses: Losses,
}

impl Views {
    /// Applies a watch event.
    pub fn change(&mut self, now: Instant, event: &WatchEvent) {
        self.now = now;
        let Some((touched, before)) = self.world.apply(now, event) else { return };
        self.problems.touched(&self.world, &touched);
        let after = self.world.object(touched.kind, &touched.key);
        self.pod_lifecycles.note(now, event.revision, before.as_ref(), after);

        let is_created = before.is_none();
        let is_deleted = after.is_none();
        let is_loss = before.as_ref().is_some_and(|before| self.losses.note(now, before, after));
        match touched.kind {
            "Pod" => self.activity.add_pod(now, before, after.cloned()),
            "Node" => {
                let node = before.as_ref().and_then(|object| object.get());
                self.activity.add(changes::of_nodes(now, node, after.and_then(Object::get)));
            }
            _ => self.activity.add(changes::of_others(now, before.as_ref(), after)),
        }

        for open in &mut self.open {
            open.touched(&touched);
            open.dirty |= is_loss || open.entry.hears(&open.about, &touched);
            open.dirty |= open.absence.is_some() && touched.kind == "Namespace";
            // An object in any namespace can end the offer of an example.
            let has_offer = open.answer.as_ref().is_some_and(|answer| answer.example.is_some());
            open.dirty |= is_created && has_offer;
            self.choices_changed |=
                (is_created || is_deleted) && open.entry.about.contains(&touched.kind);
        }
    }

    /// Handles the first occurrence of a Kubernetes Event.
    pub fn event(&mut self, now: Instant, event: &Event) {
        self.pod_lifecycles.starts.event(now, event);
        self.activity.add(changes::of_events(now, event));
    }

    /// Animates an API write in the cluster diagram.
    pub fn write(&mut self, write: &Write) {
        // No watch reports these kinds.
        if crate::diagrams::is_extension(write.kind) {
            self.refresh(View::Namespace);
        }

        self.writes = self.writes.saturating_add(1);
        if self.writes <= WRITES_MAX
            && let Some(open) = find(&mut self.open, View::Cluster)
        {
            for pulse in write_markers::of_write(&self.world, write) {
                open.canvas.pulse(pulse);
            }
        }
    }

    /// Records a network request sent by a Pod.
    pub fn request(&mut self, now: Instant, from: &Key, trace: &Trace) {
        let Some(proxied) = trace.split_at_proxies() else {
            return self.call(now, from, trace);
        };
        self.call(now, from, &proxied.own);
        self.forwarded_requests(now, &proxied);
    }

    /// Records a request that the user sent through a Pod, whose workload doesn't make that call.
    pub fn request_of_user(&mut self, now: Instant, from: &Key, trace: &Trace) {
        let proxied = trace.split_at_proxies();
        let own = proxied.as_ref().map_or(trace, |proxied| &proxied.own);

        self.direct_request(now, from, self.service_asked(own), own);
        if let Some(proxied) = &proxied {
            self.forwarded_requests(now, proxied);
        }
    }

    /// Records each request that a Pod has forwarded as one of that Pod's own.
    fn forwarded_requests(&mut self, now: Instant, proxied: &Proxied) {
        for (proxy, trace) in &proxied.forwarded {
            if let Some((namespace, name)) = proxy.pod.clone() {
                self.call(now, &Key::new(namespace, name), trace);
            }
        }
    }

    /// Like [`Self::direct_request`], for a request that the Application map draws as a call.
    fn call(&mut self, now: Instant, from: &Key, trace: &Trace) {
        let service = self.service_asked(trace);
        self.traffic.calls.note(&self.world, now, from, service.as_ref(), trace);
        self.direct_request(now, from, service, trace);
    }

    /// Records a Pod's request that no other Pod has forwarded. `service` is the one that it was sent to.
    fn direct_request(&mut self, now: Instant, from: &Key, service: Option<Key>, trace: &Trace) {
        self.now = now;
        self.traffic.note_refusal(now, Some(from), trace);
        let Some(service) = service else { return };

        let is_answered = matches!(trace.outcome, Outcome::Answered(_));
        let is_new_client = self.traffic.note(now, from, &service, is_answered);
        let is_new_second = self.traffic.service_requests.note(now, from, &service, trace);
        let pod = self.world.get::<Pod>(from);
        let node = pod.map(|pod| pod.spec.node_name.clone()).unwrap_or_default();
        self.pod_lifecycles.note_request(now, node, service.clone(), trace, is_answered);

        for open in &mut self.open {
            if open.about.kind != "Service" || open.about.key != service {
                continue;
            }
            let client = match open.entry.view {
                View::Service => client_key(from),
                View::Labels => CLIENTS.into(),
                _ => continue,
            };
            open.dirty |= is_new_client || is_new_second;
            open.canvas.pulse(request_pulse(&self.world, client, &service, trace));
        }
    }

    /// Records a network request sent by an external client.
    pub fn external_request(&mut self, now: Instant, trace: &Trace) {
        self.now = now;
        let proxied = trace.split_at_proxies();
        let own = proxied.as_ref().map_or(trace, |proxied| &proxied.own);

        self.traffic.note_refusal(now, None, own);
        if let Some(open) = find(&mut self.open, View::Service)
            && is_sent_from_outside(&self.world, &open.about.key, own)
        {
            let client = external::VISITORS.into();
            open.canvas.pulse(request_pulse(&self.world, client, &open.about.key, own));
        }
        if let Some(proxied) = &proxied {
            self.forwarded_requests(now, proxied);
        }

        let Some(pulse) = external::pulse(trace) else { return };
        self.traffic.note_external(now, pulse.tone == Tone::Request);
        if let Some(open) = find(&mut self.open, View::Cluster) {
            open.canvas.pulse(pulse);
        }
    }

    /// Notes how many requests the cluster has counted, which the Shop diagram shows.
    pub fn set_request_count(&mut self, count: u64) {
        if std::mem::replace(&mut self.request_count, count) != count {
            self.refresh(View::Shop);
        }
    }

    /// Records a probe result.
    pub fn probed(&mut self, at: Instant, pod: &Key, result: &Probed) {
        self.world.memory.probed(at, pod, result);
    }

    /// Records a Pod termination step reported by the container runtime.
    pub fn termination_step(&mut self, at: Instant, pod: &Key, what: LifecycleEvent) {
        self.pod_lifecycles.note_event(at, pod, what);
    }

    /// Returns the Service whose cluster IP the request was sent to.
    pub fn service_asked(&self, trace: &Trace) -> Option<Key> {
        let to = trace.sent_to()?.ip().to_string();

        // Check the Service being shown first, to avoid scanning all Services.
        if let Some(key) = self.service_shown()
            && self.world.get::<Service>(key).is_some_and(|service| service.spec.cluster_ip == to)
        {
            return Some(key.clone());
        }
        let (key, _) =
            self.world.all::<Service>().find(|(_, service)| service.spec.cluster_ip == to)?;
        Some(key.clone())
    }

    /// Advances the virtual time.
    pub fn advance_to(&mut self, now: Instant) {
        self.now = self.now.max(now);
    }

    /// Sets the time range of the Pod timeline. It applies until the cluster is shown at another
    /// time.
    pub fn set_stretch(&mut self, stretch: Option<Range<Instant>>) {
        self.pod_lifecycles.stretch = stretch;
        self.refresh(View::PodTimeline);
    }

    /// Returns a snapshot of the recorded history, to be passed to [`Views::jump_to`].
    pub fn memory(&self) -> HistorySnapshot {
        HistorySnapshot {
            memory: self.world.memory.clone(),
            pod_lifecycles: self.pod_lifecycles.clone(),
            losses: self.losses.clone(),
        }
    }

    /// Jumps to the cluster's state at another time. Changed items are updated in place, without
    /// activity log entries. `lists` holds all objects of each watched kind.
    pub fn jump_to(
        &mut self,
        now: Instant,
        lists: Vec<(&'static str, Vec<Object>)>,
        then: HistorySnapshot,
    ) {
        let mut events = Vec::new();
        for (kind, list) in lists {
            let listed: BTreeSet<Key> = list.iter().map(|object| Key::of(object.meta())).collect();
            let gone = self.world.keys(kind).filter(|key| !listed.contains(key));
            let gone = gone.filter_map(|key| self.world.object(kind, key)).cloned();
            events.extend(gone.map(|object| (Change::Deleted, object)));

            let is_unchanged = |object: &Object| {
                self.world
                    .object(kind, &Key::of(object.meta()))
                    .is_some_and(|known| known == object)
            };
            let changed =
                list.into_iter().filter(|object| !is_unchanged(object)).collect::<Vec<_>>();
            events.extend(changed.into_iter().map(|object| (Change::Modified, object)));
        }

        for (change, object) in events {
            let event = WatchEvent { change, object, revision: 0 };
            if let Some((touched, _)) = self.world.apply(now, &event) {
                self.problems.touched(&self.world, &touched);
                for open in &mut self.open {
                    open.touched(&touched);
                }
            }
        }

        self.world.memory = then.memory.until(now);
        self.pod_lifecycles = then.pod_lifecycles.until(now);
        self.losses = then.losses.until(now);
        self.traffic.rewind(now);
        self.problems.invalidate(false);
        self.close_resources();
        self.now = now;
        self.choices_changed = true;

        for open in &mut self.open {
            open.canvas.send_all_changes();
            open.dirty = true;
            open.drawn = Instant::START;
        }
    }

    /// Discards the activity log entries and pulses queued since the last frame.
    pub fn discard_pending(&mut self) {
        self.activity = ActivityLog::default();
        self.still();
    }

    /// Discards the pulses queued since the last frame.
    pub fn still(&mut self) {
        for open in &mut self.open {
            open.canvas.discard_pulses();
        }
    }

    /// Updates the state of nodes and components after a fault is injected or repaired.
    pub fn set_infra(&mut self, infra: Infra) {
        if self.world.infra != infra {
            self.world.infra = infra;
            self.problems.invalidate(true);
            for open in &mut self.open {
                open.diagram.infra();
                open.dirty = true;
            }
        }
    }

    /// Marks a diagram for redrawing, after a change that no API object reflects.
    pub fn refresh(&mut self, view: View) {
        if let Some(open) = find(&mut self.open, view) {
            open.dirty = true;
        }
    }

    /// Marks the problems and the diagrams that are updated at intervals of virtual time, if they show
    /// an earlier state. Call this while the clock is paused, because their interval won't end.
    pub fn catch_up(&mut self) {
        self.problems.outdate_before(self.now);
        for open in &mut self.open {
            open.dirty |= open.entry.ticks.is_some() && (open.drawn != self.now || open.is_behind);
        }
    }

    /// Returns the Service that the Service diagram shows.
    pub fn service_shown(&self) -> Option<&Key> {
        let open = self.open.iter().find(|open| open.entry.view == View::Service)?;
        (!open.about.kind.is_empty()).then_some(&open.about.key)
    }

    /// Returns the object that the user is working on, which need not exist.
    pub fn subject(&self) -> Option<&protocol::Key> {
        self.world.subject.key.as_ref()
    }

    /// Returns the object that an open diagram was about in the last frame.
    pub fn shown(&self, view: View) -> Option<protocol::Key> {
        let open = self.open.iter().find(|open| open.entry.view == view)?;
        open.canvas.focus().cloned().or_else(|| key_of_subject(open.wanted.as_ref()?))
    }

    /// Iterates over the items of an open diagram, in the order of their keys.
    pub fn drawn(&self, view: View) -> impl Iterator<Item = &protocol::Item> {
        let open = self.open.iter().filter(move |open| open.entry.view == view);
        open.flat_map(|open| open.canvas.items())
    }

    /// Returns the object that one of the URLs or hosts is meant for, from a client in `namespace`.
    pub fn addressed(&self, urls: &[String], namespace: &str) -> Option<protocol::Key> {
        key_of_subject(&subject::addressed(&self.world, urls, namespace)?)
    }

    /// Returns the diagrams of the kinds that the cluster has no object of, apart from the system's.
    pub fn lacking(&self) -> Vec<View> {
        examples::lacking(&self.world)
    }

    /// Searches for objects that match a query.
    pub fn find(&self, text: &str) -> Found {
        crate::find::find(&self.world, text, self.now)
    }

    /// Returns the cluster's problems, if [`Views::frame`] found that they changed.
    pub fn take_problems(&mut self) -> Option<protocol::ProblemList> {
        self.problems.take()
    }

    /// Returns the object or component with the most serious problem, which the Cluster diagram's
    /// summary names.
    pub fn worst_problem_key(&self) -> Option<&protocol::Key> {
        self.problems.worst_key()
    }

    /// Returns the problem of an item's object, as of the last scan.
    pub fn problem_of(&self, key: &str, facts: &dyn Facts) -> Option<ObjectProblem> {
        self.problems.of_object(&self.world, facts, &crate::inspect::object_key_of(key))
    }

    /// Leaves out the problems of these objects, which a later step of a lesson is about.
    pub fn withhold_problems(&mut self, objects: &[protocol::Key]) {
        self.problems.withhold(objects);
    }

    /// Returns the ready and desired Pods of all workloads, while thousands of Pods are starting.
    pub fn starting_pods(&mut self) -> Option<(u64, u64)> {
        self.scale_up.progress(&self.world, self.now)
    }

    /// Returns whether the problems need another frame to catch up with the cluster.
    pub fn has_pending_problems(&self) -> bool {
        self.problems.is_pending()
    }

    /// Sets the wall-clock time, by which costly scans for problems are spaced out.
    pub fn set_wall_clock(&mut self, wall_ms: f64) {
        self.problems.wall_ms = Some(wall_ms);
    }

    /// Describes the problems again, after a change of language.
    pub fn retranslate_problems(&mut self) {
        self.problems.invalidate(true);
    }

    /// Returns a window of the Resources table.
    pub fn resources(
        &mut self,
        query: &protocol::ResourceQuery,
        source: &dyn TableSource,
    ) -> protocol::ResourceTable {
        self.resources.window(query, source, &self.world, self.now)
    }

    /// Discards the index of the Resources table.
    pub fn close_resources(&mut self) {
        self.resources = Resources::default();
    }

    /// Replaces the subscriptions. A newly subscribed diagram is sent in full in the next frame.
    pub fn subscribe(&mut self, wanted: &[Subscription]) {
        self.open.retain(|open| wanted.iter().any(|wanted| wanted.view == open.entry.view));
        for Subscription { view, focus, grid_options, .. } in wanted {
            let asked = focus.as_deref().and_then(subject_of);
            match find(&mut self.open, *view) {
                Some(open) if open.focus == asked && open.grid_options == *grid_options => {}
                // A cluster-wide diagram keeps its state.
                Some(open) if open.entry.about.is_empty() => {
                    open.focus = asked;
                    open.grid_options = *grid_options;
                    open.return_to_focus();
                }
                Some(open) => *open = Open::new(*view, asked, *grid_options),
                None => self.open.push(Open::new(*view, asked, *grid_options)),
            }
        }
        base::sort::by_key(&mut self.open, |open| open.entry.view);
        self.choices_changed = true;

        if let Some(visible) = wanted.last()
            && visible.subject != self.world.subject
        {
            self.set_subject(&visible.subject);
        }
    }

    fn set_subject(&mut self, subject: &protocol::Subject) {
        self.world.subject = subject.clone();
        self.lineage = subject.key.as_deref().and_then(subject_of).into_iter().collect();

        for open in &mut self.open {
            open.subject_changed(&self.world, self.lineage.first());
        }
    }

    /// Points the diagrams at the subject. The first screen has none, so this code can load later.
    fn resolve_subject(&mut self) {
        let world = &self.world;
        if let Some(subject) = self.lineage.first().filter(|subject| world.contains(subject)) {
            self.lineage = subject::lineage(world, subject);
        }

        for open in self.open.iter_mut().filter(|open| open.is_due(self.now)) {
            self.choices_changed |= open.follow_subject(world, &self.lineage);
        }
    }

    /// Keeps the records that [`Views::frame`] keeps, but draws nothing and looks for no problems.
    /// Returns the new activity log entries.
    pub fn skip_frame(&mut self, facts: &dyn Facts) -> Vec<LogLine> {
        if self.traffic.forget(self.now) {
            self.refresh(View::Service);
        }
        self.pod_lifecycles.poll(self.now, &self.world, facts);
        self.activity.take()
    }

    /// Returns the diagram changes and activity log entries since the last frame.
    pub fn frame(&mut self, facts: &dyn Facts) -> (Vec<ViewFrame>, Vec<LogLine>) {
        self.frame_with(facts, None)
    }

    /// Returns what each open diagram of a component has drawn last. The page opens one at a time.
    pub fn cursors(&self) -> impl Iterator<Item = &Cursor> {
        self.open.iter().filter_map(|open| open.diagram.cursor())
    }

    /// Marks the diagrams that show a decision or a slider's preview for redrawing.
    pub fn refresh_components(&mut self) {
        for open in &mut self.open {
            open.dirty |= open.entry.view.is_inside();
        }
        self.refresh(View::Autoscaler);
    }

    /// Returns the cluster's problems as of now, without waiting for the next scan to be due.
    pub fn list_problems(&mut self, facts: &dyn Facts) -> protocol::ProblemList {
        let wall_ms = self.problems.wall_ms.take();
        self.problems.outdate_before(self.now);

        // In a large cluster, one scan explains only some of the problems.
        while self.problems.is_pending() {
            self.refresh_problems(facts);
        }
        self.problems.wall_ms = wall_ms;
        self.problems.list().clone()
    }

    /// Scans for problems if that is due, and marks the diagrams whose summary may have changed.
    fn refresh_problems(&mut self, facts: &dyn Facts) {
        let have_problems_changed = self.problems.refresh(&DiagramContext {
            world: &self.world,
            problems: &ProblemIndex::default(),
            now: self.now,
            facts,
            traffic: &self.traffic,
            pod_lifecycles: &self.pod_lifecycles,
            about: &Subject::default(),
            wanted: None,
            grid_options: GridOptions::default(),
            decisions: None,
        });
        let has_acted =
            std::mem::replace(&mut self.last_action, facts.last_action()) != self.last_action;
        for open in self.open.iter_mut().filter(|open| !open.entry.view.is_inside()) {
            open.dirty |= have_problems_changed || has_acted;
        }
    }

    /// Like [`Views::frame`], with the decisions that a component's diagram needs.
    pub fn frame_with(
        &mut self,
        facts: &dyn Facts,
        decisions: Option<&dyn DecisionSource>,
    ) -> (Vec<ViewFrame>, Vec<LogLine>) {
        let has_less_traffic = self.traffic.forget(self.now);
        self.pod_lifecycles.poll(self.now, &self.world, facts);

        self.refresh_problems(facts);

        if !self.lineage.is_empty() {
            self.resolve_subject();
        }

        let choices_changed = std::mem::take(&mut self.choices_changed);
        let mut frames = Vec::new();
        for open in &mut self.open {
            let view = open.entry.view;
            open.dirty |= has_less_traffic && view == View::Service;
            let list = (choices_changed && !open.entry.about.is_empty())
                .then(|| open.entry.choices(&self.world));
            if let Some(list) = &list {
                open.choose(&self.world, list, self.now);
            }

            let mut answer = None;
            if open.is_due(self.now) {
                open.dirty = false;
                open.is_behind = false;
                open.drawn = self.now;

                let cx = DiagramContext {
                    world: &self.world,
                    problems: self.problems.index(),
                    now: self.now,
                    facts,
                    traffic: &self.traffic,
                    pod_lifecycles: &self.pod_lifecycles,
                    about: &open.about,
                    wanted: open.wanted.as_ref(),
                    grid_options: open.grid_options,
                    decisions,
                };

                // A missing ConfigMap or Secret is drawn with the Pods that refer to it.
                let mut summary = match open.absence {
                    Some(absence) if !is_referenced(&self.world, &open.about) => {
                        absence.draw(cx.world, cx.about, &mut open.canvas)
                    }
                    _ => open.diagram.draw(&cx, &mut open.canvas),
                };

                // A component's diagram shows what that component knows.
                if !view.is_inside() {
                    mark_last_reports(&self.world, &mut open.canvas);
                    let covers = |extent: Extent<'_>| open.diagram.covers(cx.about, extent);
                    let hears = |object: &ChangedObject| open.entry.hears(cx.about, object);
                    let audience = Audience { covers: &covers, hears: &hears };

                    let problem = self.problems.summary(&cx, &open.canvas, &covers, &summary);
                    let loss =
                        self.last_action.and_then(|at| self.losses.summary(&cx, at, &audience));
                    summary = most_important(loss, problem, summary);
                }
                if let Some(key) = &self.world.subject.key {
                    open.mark_subject(&self.world, key, &self.lineage);
                }

                summary.text = with_short_names(&summary.text);
                summary.example = examples::offer(view, &self.world).map(Box::new);
                if open.answer.as_ref() != Some(&summary) {
                    answer = Some(summary.clone());
                    open.answer = Some(summary);
                }
            }

            let frame = open.canvas.take();
            if frame.is_none() && answer.is_none() && list.is_none() {
                continue;
            }
            let frame = frame.unwrap_or_else(|| empty(view));
            // A diagram that resets its own canvas also clears the page's summary.
            let answer = answer.or_else(|| frame.reset.as_ref().and(open.answer.clone()));
            let choices = list.map(|list| list.iter().filter_map(choice).collect());
            frames.push(ViewFrame { answer, choices: choices.or(frame.choices), ..frame });
        }

        self.writes = 0;
        (frames, self.activity.take())
    }
}

/// Chooses a diagram's summary. A loss leads, because no other place shows it, and a problem then
/// becomes the second sentence.
fn most_important(loss: Option<Answer>, problem: Option<Answer>, own: Answer) -> Answer {
    match (loss, problem) {
        (Some(loss), Some(problem)) => Answer { text: loss.text, why: problem.text, ..problem },
        (Some(loss), None) => Answer { counts: own.counts, ..loss },
        (None, Some(problem)) => problem,
        (None, None) => own,
    }
}

/// Returns the diagram for `view`, if it is subscribed.
fn find(open: &mut [Open], view: View) -> Option<&mut Open> {
    open.iter_mut().find(|open| open.entry.view == view)
}

/// Shortens very long words in the middle, so that no word fills a whole line.
fn with_short_names(text: &str) -> String {
    const WORD_MAX: usize = 64;
    const KEPT_START: usize = 16;
    const KEPT_END: usize = 8;

    let short = |word: &str| {
        let letters: Vec<char> = word.chars().collect();
        if letters.len() <= WORD_MAX {
            return word.to_owned();
        }
        let end = &letters[letters.len() - KEPT_END..];
        letters[..KEPT_START].iter().chain(&['…']).chain(end).collect()
    };
    text.split(' ').map(short).collect::<Vec<_>>().join(" ")
}

fn empty(view: View) -> ViewFrame {
    ViewFrame { view, reset: None, answer: None, grid: None, choices: None, ops: Vec::new() }
}

fn choice(subject: &Subject) -> Option<Choice> {
    Some(Choice { key: key_of_subject(subject)?, label: subject.key.to_string() })
}
