//! The session's main loop: handles commands, advances virtual time and queues messages for the
//! page.

use std::collections::VecDeque;

use base::{Duration, Instant};
use cluster::{Command as Input, Fault};
use i18n::t;
use protocol::{
    Clock, ClockState, Command, FollowCommand, Frame, Inspection, LessonCommand, LessonState,
    LogLine, Message, Recording, Start, Subscription, Talk,
};
use scenario::{Grader, Share, ViewSpec, catalogue};
use viewmodel::inspect;

use crate::browser::Browser;
use crate::comparison::{self, Comparison};
use crate::editor::Drafts;
use crate::follow::Following;
use crate::history_view::HistoryView;
use crate::milestones::TimerLookahead;
use crate::playback::Playback;
use crate::requests::RecentRequests;
use crate::run::{OutputTarget, Run};
use crate::saving::SaveReports;
use crate::source::ClusterSource;
use crate::{actions, apply, bench, faults, feed, terminal};

/// Milliseconds of simulation between checks for new commands.
pub(crate) const SLICE_MS: f64 = 8.0;
/// Minimum milliseconds between refreshes of the lesson checks and the inspector.
const REFRESH_MS: f64 = 120.0;
/// Minimum milliseconds between frames that only advance the clock.
const CLOCK_MS: f64 = 80.0;
/// Minimum milliseconds between time slices while the clock is running.
const PAUSE_MS: f64 = 12.0;
/// Maximum milliseconds to sleep while the cluster is idle. Any command wakes the host earlier.
const IDLE_MS_MAX: f64 = 200.0;
/// Simulator events between reads of the wall clock.
const EVENTS_PER_CLOCK_READ: u32 = 16;
/// The Step button runs until the next write, but for at most this much virtual time.
const STEP_MAX: Duration = Duration::secs(60);

/// Owns a simulated cluster and serves the page's commands.
pub struct Host {
    /// The version of the running binary, written into submissions and saved runs.
    pub(crate) version: &'static str,
    pub(crate) run: Option<Run>,
    /// The default cluster, started early because the page will probably ask for it.
    expected: Option<Run>,
    pub(crate) playback: Playback,
    pub(crate) out: Vec<Message>,
    views: Vec<Subscription>,
    seq: u32,
    in_flight: bool,
    /// Whether a frame is needed even if no diagram changed.
    frame_needed: bool,
    /// When the last frame was sent, in wall-clock milliseconds.
    sent: f64,
    announced: Vec<LogLine>,
    refreshed_ms: f64,
    refreshed_revision: i64,
    pub(crate) inspection: Option<Inspection>,
    /// The Resources table, while the page shows it.
    pub(crate) resources: Option<crate::resources::OpenTable>,
    /// The lesson state last sent to the page, and when to evaluate it next.
    pub(crate) lesson: Option<LessonState>,
    pub(crate) lesson_due: Option<Instant>,
    /// Incremented whenever a cluster boots or another branch becomes live.
    pub(crate) boots: u32,
    /// The change being followed. The live cluster is paused meanwhile.
    pub(crate) following: Option<Following>,
    /// The historical view, if one is open. The live cluster is paused meanwhile.
    pub(crate) history_view: Option<HistoryView>,
    /// The search for the next timer, while one is in progress.
    pub(crate) timer_lookahead: Option<TimerLookahead>,
    /// The branch being compared with the displayed one.
    pub(crate) comparison: Option<Comparison>,
    /// Traces of recent requests.
    pub(crate) requests: RecentRequests,
    /// The Browser tab's URL and client.
    pub(crate) browser: Browser,
    /// When seek progress was last sent, in wall-clock milliseconds.
    pub(crate) progress_sent_ms: f64,
    /// The question or answer last sent to the page.
    pub(crate) sent_talk: Option<Talk>,
    /// The recording state last sent to the page.
    pub(crate) recorded: Option<Recording>,
    /// The grading job, while one is in progress.
    pub(crate) grader: Option<Grader>,
    /// The editor's files.
    pub(crate) drafts: Drafts,
    /// Commands that wait for the run to open, oldest first.
    pub(crate) waiting: VecDeque<Command>,
    pub(crate) save_reports: SaveReports,
    /// The resilience test, which outlives the run so that its links can be replayed.
    pub(crate) resilience: crate::resilience::Resilience,
}

/// When to call [`Host::slice`] next.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Next {
    /// Immediately, because work remains.
    Now,
    /// After this many milliseconds.
    In(i32),
    /// Only after the next command.
    Never,
}

impl Default for Host {
    fn default() -> Host {
        Host {
            version: "dev",
            run: None,
            expected: None,
            playback: Playback::new(0.0, Instant::START),
            out: Vec::new(),
            views: Vec::new(),
            seq: 0,
            in_flight: false,
            frame_needed: false,
            sent: 0.0,
            announced: Vec::new(),
            refreshed_ms: 0.0,
            refreshed_revision: 0,
            inspection: None,
            resources: None,
            lesson: None,
            lesson_due: None,
            boots: 0,
            following: None,
            history_view: None,
            timer_lookahead: None,
            comparison: None,
            requests: RecentRequests::default(),
            browser: Browser::default(),
            progress_sent_ms: 0.0,
            sent_talk: None,
            recorded: None,
            grader: None,
            drafts: Drafts::default(),
            waiting: VecDeque::new(),
            save_reports: SaveReports::default(),
            resilience: Default::default(),
        }
    }
}

impl Host {
    /// Creates a host without a cluster. `version` is the version of the running binary.
    pub fn new(version: &'static str) -> Host {
        Host { version, ..Host::default() }
    }

    /// Takes the queued messages for the page, in order.
    pub fn take(&mut self) -> Vec<Message> {
        std::mem::take(&mut self.out)
    }

    /// Returns the current run, or `None` before the first boot.
    pub(crate) fn run(&self) -> Option<&Run> {
        self.run.as_ref()
    }

    /// Returns a counter that changes whenever the command log is replaced.
    pub(crate) fn boots(&self) -> u32 {
        self.boots
    }

    /// Starts building the default cluster while the page is still loading.
    pub fn expect(&mut self) {
        self.expected = Some(Run::default_cluster());
    }

    /// Advances the preloaded cluster to just before its opening time.
    fn prepare(&mut self, clock: &dyn Fn() -> f64) -> Next {
        let Some(run) = &mut self.expected else { return Next::Never };
        let nearly = run.fast_forward_to - Duration::micros(1);
        if work(run, nearly, clock(), clock) { Next::Now } else { Next::Never }
    }

    /// Executes a command at once. See [`Host::handle`].
    pub(crate) fn execute(
        &mut self,
        command: Command,
        clock: &dyn Fn() -> f64,
        memory: &dyn Fn() -> f64,
    ) {
        let wall = clock();
        match command {
            Command::Boot { start: Start::Bench { nodes, pods } } => {
                self.out.push(Message::Bench { json: bench::run(nodes, pods, clock, memory) });
            }
            Command::Boot { start } => self.boot(&start, wall),
            Command::Open(file) => self.open_remote(file, wall),
            Command::Ack { seq } => self.in_flight &= seq != self.seq,
            Command::Subscribe(views) => {
                if let Some(run) = &mut self.run {
                    run.views.subscribe(&views);
                }
                self.views = views;
                self.subscribe_comparison();
                self.frame_needed = true;
            }
            Command::Clock(clock) => self.clock(clock, wall),
            Command::Lesson(LessonCommand::Start(name)) => self.boot(&Start::Lesson(name), wall),
            Command::Lesson(LessonCommand::Again) => self.restart_step(wall),
            Command::Lesson(LessonCommand::Anew) => self.restart_lesson(wall),
            Command::Apply { yaml } if apply::of_scenario(&yaml).is_some_and(|p| p.is_empty()) => {
                self.boot(&Start::File(yaml), wall);
            }
            Command::Find(text) => {
                self.out.extend(self.run.as_ref().map(|run| Message::Found(run.views.find(&text))));
            }
            Command::Resources(query) => self.query_resources(query),
            Command::DrawExam { mix, minutes, began } => {
                let exam = scenario::exam::draw(&mix, minutes, began);
                self.out.push(Message::ExamDrawn(exam.to_string()));
            }
            Command::ScoreExam(text) => {
                let results =
                    protocol::Exam::parse(&text).map(|exam| scenario::exam::results(&exam));
                self.out.push(Message::ExamResults(results.unwrap_or_default()));
            }
            Command::Resilience(command) => self.resilience(&command),
            Command::Grade(text) => self.grade(&text),
            Command::Translation(catalogs) => self.set_translation(&catalogs),
            Command::Browser(command) => self.browse(command),
            Command::Follow(command) => self.follow(command, wall),
            Command::Time(command) => self.time(command, wall),
            Command::Link(command) => self.link(command),
            Command::Record(command) => self.record(command, wall),
            other => {
                if input(&other).is_some() || matches!(other, Command::Lesson(_)) {
                    self.end_follow(wall);
                    self.timer_lookahead = None;
                    if self.history_view.is_some() && self.try_read_only(&other, wall) {
                        return;
                    }
                }
                self.act(other);
            }
        }
    }

    /// Executes a command against the displayed cluster.
    pub(crate) fn act(&mut self, command: Command) {
        let view = self.shown();
        let Some(run) = &mut self.run else { return };
        let actions = run.branch_state.actions.len();
        // Run simulator events with the same timestamp first, as a replay of the log will.
        run.cluster.run_until(run.cluster.now());
        let input = input(&command);
        if input.is_some() {
            run.skip_link_check();
        }
        let Some(mut context) = self.context() else { return };
        match (command, input) {
            (Command::Apply { yaml }, Some(input)) => context.apply(&yaml, input),
            (Command::Terminal(command), _) => context.terminal(command),
            (_, Some(Input::Fault(fault))) => context.fault(fault),
            (Command::Request { from, url }, _) => drop(context.request(from, url)),
            (Command::Share { from_start }, _) => context.share(from_start, view),
            (Command::Inspect(key), _) => {
                context.run.inspected = key;
                self.inspection = None;
            }
            (Command::Lesson(command), _) => {
                context.lesson(&command);
                self.lesson = None;
            }
            _ => {}
        }
        if self.run.as_ref().is_some_and(|run| run.branch_state.actions.len() > actions) {
            self.send_branches();
        }
        self.send_question();
        self.send_recording();
        self.request_refresh();
    }

    /// Returns the context for executing a command, or `None` before the first boot.
    pub(crate) fn context(&mut self) -> Option<CommandContext<'_>> {
        let run = self.run.as_mut()?;
        Some(CommandContext {
            version: self.version,
            run,
            out: &mut self.out,
            announced: &mut self.announced,
            requests: &mut self.requests,
            drafts: &mut self.drafts,
        })
    }

    /// Forces the next time slice to refresh the inspector and the lesson, and to send a frame.
    pub(crate) fn request_refresh(&mut self) {
        self.refreshed_ms = f64::NEG_INFINITY;
        self.refreshed_revision = -1;
        self.frame_needed = true;
    }

    /// Switches the interface language and resends everything that contains text.
    fn set_translation(&mut self, catalogs: &str) {
        i18n::set_translation(catalogs);
        let Some(run) = &mut self.run else { return };
        // A view that is reopened is sent in full.
        run.views.subscribe(&[]);
        run.views.subscribe(&self.views);
        run.views.retranslate_problems();
        self.reopen_comparison_views();
        (self.inspection, self.lesson) = (None, None);
        self.send_branches();
        self.send_history_view();
        self.send_question();
        self.send_recording();
        self.request_refresh();
    }

    pub(crate) fn boot(&mut self, start: &Start, wall: f64) {
        let expected = self.expected.take().filter(|_| *start == Start::Default);
        let run = match expected.map_or_else(|| Run::new(start), Ok) {
            Ok(run) => run,
            Err(reason) => {
                self.out.push(Message::Refused { reason });
                // Keep the current cluster if there is one.
                if self.run.is_some() {
                    return;
                }
                Run::default_cluster()
            }
        };
        self.playback = Playback::new(wall, run.cluster.now());
        self.following = None;
        self.requests.clear();
        self.browser = Browser::default();
        (self.history_view, self.timer_lookahead, self.comparison) = (None, None, None);
        self.boots += 1;
        self.save_reports = SaveReports::default();
        self.drafts.forget_opened();
        self.out.push(Message::Ready {
            version: "v1.36".into(),
            seed: run.seed.to_string(),
            lessons: catalogue::cards(),
            show: run.show.clone(),
        });
        self.out.extend(run.notice.clone().map(|text| Message::Notice { text }));
        let lesson = run
            .branch_state
            .session
            .as_ref()
            .map(|session| Box::new(session.state(run.cluster.now())));
        self.out.push(Message::Lesson(lesson));
        self.inspection = None;
        (self.lesson, self.lesson_due) = (None, None);
        self.run = Some(run);
        if let Some(run) = &mut self.run {
            run.views.subscribe(&self.views);
        }
        self.context().iter_mut().for_each(CommandContext::send_prompt);
        self.send_branches();
        self.send_question();
        self.send_recording();
        self.frame_needed = true;
    }

    /// Restarts the current lesson step from the time it was opened.
    fn restart_step(&mut self, wall: f64) {
        if let Some(link) = self.run.as_ref().and_then(Run::start_of_step) {
            let talk = self.run.as_mut().and_then(|run| run.talk.take());
            self.boot(&Start::Share(link), wall);
            let Some(run) = &mut self.run else { return };
            // The link is internal, so don't report whether its replay matched.
            run.skip_link_check();
            run.talk = talk;
            self.send_question();
        }
    }

    pub(crate) fn clock(&mut self, clock: Clock, wall: f64) {
        if let Some(at) = self.following.as_ref().map(Following::at) {
            match clock {
                Clock::Step => return self.follow(FollowCommand::Go(at + 1), wall),
                Clock::Play => return self.end_follow(wall),
                Clock::Pause => return,
                Clock::Speed(_) | Clock::SpeedFor(..) => {}
            }
        }
        if clock == Clock::Step && self.history_view.is_some() {
            return self.go_to_event(false, None, wall);
        }
        let Some(run) = &mut self.run else { return };
        let now = run.cluster.now();
        match clock {
            Clock::Play => self.playback.play(true, wall, now),
            Clock::Pause => self.playback.play(false, wall, now),
            Clock::Speed(speed) => self.playback.set_speed(speed, wall, now),
            Clock::SpeedFor(speed, span) => self.playback.set_speed_for(speed, span, wall, now),
            Clock::Step => {
                let (until, before) = (now + STEP_MAX, run.cluster.server().revision());
                while run.step_before(until) && run.cluster.server().revision() == before {}
                self.playback.play(false, wall, run.cluster.now());
            }
        }
        self.frame_needed = true;
    }

    /// Advances the simulation. See [`Host::slice`].
    pub(crate) fn simulate(&mut self, clock: &dyn Fn() -> f64) -> Next {
        if self.advance_grading(clock) {
            return Next::Now;
        }
        if self.run.is_none() {
            return self.prepare(clock);
        }
        let seeking = self.advance_seek(clock) || self.advance_timer_lookahead(clock);
        if self.is_replaying_lead_in() {
            return Next::Now;
        }
        let Some(run) = &mut self.run else { return Next::Never };
        let begun = clock();
        let (ahead, end) = (run.is_fast_forwarding(), run.copy_ends().unwrap_or(Instant(i64::MAX)));
        let due = match () {
            () if seeking || self.following.is_some() => None,
            () if ahead => Some(run.fast_forward_to),
            () if !self.playback.playing() => None,
            () => Some(self.playback.due(begun).unwrap_or(end).min(end)),
        };
        let (mut behind, holds) = (false, self.following.is_some());
        if let Some(due) = due {
            behind = work(run, due, begun, clock);
            let wall = clock();
            if !behind && due.0 < i64::MAX {
                run.cluster.run_until(due);
            }
            if ahead || behind {
                self.playback.anchor(wall, run.cluster.now());
            }
            self.playback.measure(wall, run.cluster.now());
            if ahead && !behind {
                self.out.extend(run.finish_opening());
                if std::mem::take(&mut run.pause_on_open) {
                    self.playback.play(false, wall, run.cluster.now());
                }
                // Don't reopen files that replayed commands opened in the editor.
                run.cluster.take_edits();
                self.context().iter_mut().for_each(CommandContext::send_prompt);
                self.send_branches();
                self.resume();
                self.compare_answer(wall);
            } else if run.cluster.now() >= end {
                self.caught_up(wall);
            }
            self.advance_comparison();
        }
        if let Some(mut context) = self.context().filter(|_| !holds) {
            context.run.drain();
            if ahead {
                // Don't animate writes from the fast-forward to the opening time.
                context.run.views.still();
            }
            context.printed();
            context.run.keep();
        }
        let wall = clock();
        if wall - self.refreshed_ms >= REFRESH_MS {
            self.refreshed_ms = wall;
            self.refresh();
            self.send_resources();
        }
        self.frame(wall);
        let is_scanning = self.run.as_ref().is_some_and(|run| run.views.has_pending_problems());
        match (behind || seeking, due) {
            (true, _) => Next::Now,
            (_, Some(_)) => Next::In(self.idle_ms(wall)),
            (_, None) if self.frame_needed || self.in_flight => Next::In(PAUSE_MS as i32),
            _ if is_scanning && !self.views.is_empty() => Next::In(REFRESH_MS as i32),
            _ => Next::Never,
        }
    }

    /// Returns the milliseconds to sleep until the next simulator event.
    fn idle_ms(&self, wall: f64) -> i32 {
        let next = self.run.as_ref().and_then(|run| run.cluster.next_event());
        let ms = next.map_or(IDLE_MS_MAX, |next| self.playback.until(next, wall));
        ms.ceil().clamp(PAUSE_MS, IDLE_MS_MAX) as i32
    }

    /// Refreshes the lesson and the inspector if they may have changed.
    fn refresh(&mut self) {
        let Some(run) = &mut self.run else { return };
        let (now, revision) = (run.cluster.now(), run.cluster.server().revision());
        let changed = revision != self.refreshed_revision;
        if self.following.is_none() && (changed || self.lesson_due.is_some_and(|at| at <= now)) {
            self.refresh_lesson();
        }
        let Some(run) = &mut self.run else { return };
        if changed
            && let Some(key) = &run.inspected
            && let Some(seen) = inspect(&ClusterSource(&run.cluster), key)
        {
            let change = actions::cause_of(&run.cluster, key);
            let seen = Inspection { key: key.clone(), change, ..seen };
            if self.inspection.as_ref() != Some(&seen) {
                self.out.push(Message::Inspection(Box::new(seen.clone())));
                self.inspection = Some(seen);
            }
        }
        self.refreshed_revision = revision;
        if changed {
            self.send_differences();
        }
    }

    /// Returns the subscription of the visible diagram, if any.
    pub(crate) fn visible_views(&self) -> Vec<Subscription> {
        self.views.last().cloned().into_iter().collect()
    }

    /// Returns the visible diagram in the form that share links store.
    pub(crate) fn shown(&self) -> Option<ViewSpec> {
        let shown = self.views.last()?;
        let focus = shown.focus.as_deref().map(Into::into);
        Some(ViewSpec { diagram: shown.view.row().name.into(), focus })
    }

    fn refresh_lesson(&mut self) {
        let looked_at = self.history_view.as_ref().map(HistoryView::of);
        let Some(run) = &mut self.run else { return };
        let Some((state, due)) = run.lesson_state(looked_at) else { return };
        self.lesson_due = due;
        if self.lesson.as_ref() == Some(&state) {
            return;
        }
        let step = self.lesson.as_ref().map(|lesson| lesson.at);
        self.out.push(Message::Lesson(Some(Box::new(state.clone()))));
        if looked_at.is_none() {
            run.branch_state.note_lesson(run.cluster.now());
            if step != Some(state.at) {
                self.send_branches();
            }
        }
        self.lesson = Some(state);
    }

    /// Queues a frame, unless the previous one is unacknowledged or nothing changed.
    fn frame(&mut self, wall: f64) {
        let Some(run) = &mut self.run else { return };
        if self.in_flight || self.views.is_empty() {
            return;
        }
        run.views.set_wall_clock(wall);
        let (views, mut log) = run.frame();
        self.out.extend(run.views.take_problems().map(Message::Problems));
        if run.copy_ends().is_some() {
            // The page already has the log lines of replayed history.
            log.clear();
        }
        let at = feed::micros(run.cluster.now());
        let clock = self.playback.state();
        let clock = ClockState { playing: clock.playing && self.following.is_none(), ..clock };
        log.append(&mut self.announced);
        base::sort::by_key(&mut log, |line| line.at);
        let requests = comparison::requests(&run.cluster);
        let comparison = self.comparison_frame();
        let quiet =
            views.is_empty() && comparison.is_empty() && log.is_empty() && !self.frame_needed;
        // Throttle frames that only advance the clock.
        if quiet && (!clock.playing || wall - self.sent < CLOCK_MS) {
            return;
        }
        self.sent = wall;
        self.seq = self.seq.wrapping_add(1);
        self.in_flight = true;
        self.frame_needed = false;
        let frame = Frame { seq: self.seq, at, clock, views, log, requests, beside: comparison };
        self.out.push(Message::Frame(Box::new(frame)));
    }
}

/// Runs events up to `due` for one time slice. Returns true if the slice ended first.
fn work(run: &mut Run, due: Instant, begun: f64, clock: &dyn Fn() -> f64) -> bool {
    let mut count = 0;
    while run.step_before(due) {
        count += 1;
        if count % EVENTS_PER_CLOCK_READ == 0 && clock() - begun >= SLICE_MS {
            return true;
        }
    }
    false
}

/// Converts a page command to a cluster input. Returns `None` for commands that aren't one.
pub(crate) fn input(command: &Command) -> Option<Input> {
    Some(match command {
        Command::Apply { yaml } => Input::Apply(yaml.as_str().into()),
        Command::Terminal(command) => return terminal::input(command),
        Command::Fault(fault) => Input::Fault(faults::of_page(fault)?),
        Command::Request { from, url } => {
            Input::Request { from: sender(from).into(), url: url.as_str().into() }
        }
        _ => return None,
    })
}

/// Converts a diagram key to the network's sender name: `namespace/pod`, a node, or empty for an
/// external client.
pub(crate) fn sender(from: &str) -> &str {
    match from.split_once('/') {
        Some(("pod" | "client", pod)) if pod.contains('/') => pod,
        Some(("node", node)) => node,
        _ => "",
    }
}

/// The parts of a [`Host`] that executing a command needs: the run and the outgoing messages.
pub(crate) struct CommandContext<'a> {
    version: &'static str,
    pub(crate) run: &'a mut Run,
    pub(crate) out: &'a mut Vec<Message>,
    announced: &'a mut Vec<LogLine>,
    pub(crate) requests: &'a mut RecentRequests,
    pub(crate) drafts: &'a mut Drafts,
}

impl CommandContext<'_> {
    fn apply(&mut self, yaml: &str, input: Input) {
        let problems = apply::of_scenario(yaml).unwrap_or_else(|| apply::problems(yaml));
        if !problems.is_empty() {
            self.out.push(Message::Applied { lines: Vec::new(), problems });
            return;
        }
        let session = self.run.cluster.sessions();
        self.run.running_commands.insert(session, OutputTarget::Editor(yaml.into(), String::new()));
        self.change(input, None);
        self.printed();
    }

    /// Executes a cluster input, and notifies the page if it made a change that can be traced in
    /// Follow mode.
    pub(crate) fn change(&mut self, input: Input, line: Option<u32>) {
        let revision = self.run.cluster.server().revision();
        self.run.cluster.command(input);
        let number = self.run.record_action(revision);
        if let Some(action) = self.run.branch_state.actions.last().filter(|_| number.is_some()) {
            let (at, text) =
                (feed::micros(action.at), t!("user-action-log-line", action = action.text()));
            self.announced.push(LogLine { at, text, about: None, warning: false });
        }
        self.out.extend(number.map(|number| Message::Changed { line, number }));
    }

    /// Routes the output of shell sessions to the terminal or the editor.
    pub(crate) fn printed(&mut self) {
        self.send_edits();
        for output in self.run.cluster.take_printed() {
            self.count_workloads(output.session, &output.text, output.done.is_some());
            match self.run.running_commands.get_mut(&output.session) {
                Some(OutputTarget::Line(id)) => {
                    let id = *id;
                    self.out.push(terminal::printed(&self.run.cluster, id, &output));
                    self.out.extend(terminal::paged(&output));
                    output.asked.into_iter().for_each(|asked| self.asked(id, *asked));
                }
                Some(OutputTarget::Editor(yaml, text)) => {
                    text.push_str(&output.text);
                    if output.done.is_some() {
                        let (lines, problems) = apply::outcome(yaml, text);
                        self.out.push(Message::Applied { lines, problems });
                    }
                }
                None => {}
            }
            if output.done.is_some() {
                self.run.running_commands.remove(&output.session);
            }
        }
    }

    /// Tells the page when one of its commands ends after creating several workloads.
    fn count_workloads(&mut self, session: usize, printed: &str, is_done: bool) {
        let before = self.run.created_workloads.remove(&session).unwrap_or(0);
        let created = before + apply::created_workloads(printed);
        if created == 0 || !self.run.running_commands.contains_key(&session) {
            return;
        }
        if !is_done {
            self.run.created_workloads.insert(session, created);
        } else if created > 1 {
            self.out.push(Message::WorkloadsCreated);
        }
    }

    fn fault(&mut self, fault: Fault) {
        let text = faults::describe(&fault);
        let at = feed::micros(self.run.cluster.now());
        self.announced.push(LogLine { at, text, about: None, warning: true });
        self.change(Input::Fault(fault), None);
    }

    fn share(&mut self, from_start: bool, view: Option<ViewSpec>) {
        let fragment = match from_start {
            true => self.run.link_to_start(),
            false => {
                Share { view, ..self.run.share_at(&self.run.cluster) }.to_link().unwrap_or_default()
            }
        };
        let moment = (!from_start).then(|| self.run.moment());
        self.out.push(Message::Share { fragment, moment });
    }

    fn lesson(&mut self, command: &LessonCommand) {
        let now = self.run.cluster.now();
        match command {
            LessonCommand::Start(_) | LessonCommand::Again | LessonCommand::Anew => {}
            LessonCommand::Predict(key) => {
                if let Some(session) = &mut self.run.branch_state.session {
                    session.predict(key);
                }
            }
            LessonCommand::HandIn { name, locks } => {
                let code = self.run.hand_in(name, *locks, self.version);
                self.out.push(Message::HandIn { code });
            }
            LessonCommand::Leave => self.run.branch_state.session = None,
            LessonCommand::Return => self.run.return_to_lesson(),
            LessonCommand::Next => {
                if let Some(session) = &mut self.run.branch_state.session {
                    session.next(now);
                }
            }
            LessonCommand::Answer(option) => {
                if let Some(session) = &mut self.run.branch_state.session {
                    session.answer(*option as usize);
                }
            }
        }
        let state =
            self.run.branch_state.session.as_ref().map(|session| Box::new(session.state(now)));
        self.out.push(Message::Lesson(state));
    }
}
