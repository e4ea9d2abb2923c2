//! The session's main loop: handles commands, advances virtual time and queues messages for the
//! page.

use base::{Duration, Instant};
use cluster::{Command as Input, Fault};
use i18n::t;
use protocol::{
    Clock, ClockState, Command, FollowCommand, Frame, Inspection, LessonCommand, LessonState,
    LogLine, Message, Recording, Start, Subscription, Talk,
};
use scenario::{Grader, Share, ViewSpec, catalogue};
use viewmodel::inspect;

use crate::beside::{self, Beside};
use crate::editor::Drafts;
use crate::follow::Following;
use crate::milestones::TimerLookahead;
use crate::pace::Pace;
use crate::requests::Ways;
use crate::run::{Run, Typed};
use crate::source::Reading;
use crate::trip::HistoryView;
use crate::{apply, bench, deeds, faults, feed, terminal};

/// Milliseconds of simulation between checks for new commands.
pub(crate) const SLICE_MS: f64 = 8.0;
/// Minimum milliseconds between refreshes of the lesson checks and the inspector.
const LOOK_MS: f64 = 120.0;
/// Minimum milliseconds between frames that only advance the clock.
const CLOCK_MS: f64 = 80.0;
/// Minimum milliseconds between time slices while the clock is running.
const PAUSE_MS: f64 = 12.0;
/// Maximum milliseconds to sleep while the cluster is idle. Any command wakes the host earlier.
const REST_MS: f64 = 200.0;
/// Simulator events between reads of the wall clock.
const EVENTS_BETWEEN: u32 = 16;
/// The Step button runs until the next write, but for at most this much virtual time.
const STEP_MAX: Duration = Duration::secs(60);

/// Owns a simulated cluster and serves the page's commands.
pub struct Host {
    /// The version of the running binary, written into submissions and saved runs.
    pub(crate) version: &'static str,
    pub(crate) run: Option<Run>,
    /// The default cluster, started early because the page will probably ask for it.
    expected: Option<Run>,
    pub(crate) pace: Pace,
    pub(crate) out: Vec<Message>,
    views: Vec<Subscription>,
    seq: u32,
    in_flight: bool,
    /// Whether a frame is needed even if no diagram changed.
    restless: bool,
    /// When the last frame was sent, in wall-clock milliseconds.
    sent: f64,
    announced: Vec<LogLine>,
    looked: f64,
    looked_revision: i64,
    pub(crate) inspection: Option<Inspection>,
    /// The lesson state last sent to the page, and when to evaluate it next.
    pub(crate) lesson: Option<LessonState>,
    pub(crate) lesson_due: Option<Instant>,
    /// Incremented whenever a cluster boots or another branch becomes live.
    pub(crate) boots: u32,
    /// The change being followed. The live cluster is paused meanwhile.
    pub(crate) following: Option<Following>,
    /// The historical view, if one is open. The live cluster is paused meanwhile.
    pub(crate) looking: Option<HistoryView>,
    /// The search for the next timer, while one is in progress.
    pub(crate) scout: Option<TimerLookahead>,
    /// The branch being compared with the displayed one.
    pub(crate) beside: Option<Beside>,
    /// Traces of recent requests.
    pub(crate) requests: Ways,
    /// When seek progress was last sent, in wall-clock milliseconds.
    pub(crate) told_way: f64,
    /// The question or answer last sent to the page.
    pub(crate) told: Option<Talk>,
    /// The recording state last sent to the page.
    pub(crate) recorded: Option<Recording>,
    /// The grading job, while one is in progress.
    pub(crate) grader: Option<Grader>,
    /// The editor's files.
    pub(crate) drafts: Drafts,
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
            pace: Pace::new(0.0, Instant::START),
            out: Vec::new(),
            views: Vec::new(),
            seq: 0,
            in_flight: false,
            restless: false,
            sent: 0.0,
            announced: Vec::new(),
            looked: 0.0,
            looked_revision: 0,
            inspection: None,
            lesson: None,
            lesson_due: None,
            boots: 0,
            following: None,
            looking: None,
            scout: None,
            beside: None,
            requests: Ways::default(),
            told_way: 0.0,
            told: None,
            recorded: None,
            grader: None,
            drafts: Drafts::default(),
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
        self.expected = Some(Run::default_one());
    }

    /// Advances the preloaded cluster to just before its opening time.
    fn prepare(&mut self, clock: &dyn Fn() -> f64) -> Next {
        let Some(run) = &mut self.expected else { return Next::Never };
        let nearly = run.ahead_until - Duration::micros(1);
        if work(run, nearly, clock(), clock) { Next::Now } else { Next::Never }
    }

    /// Handles a command. `clock` returns wall-clock milliseconds, and `memory` the bytes in use.
    pub fn handle(&mut self, command: Command, clock: &dyn Fn() -> f64, memory: &dyn Fn() -> f64) {
        let wall = clock();
        match command {
            Command::Boot { start: Start::Bench { nodes, pods } } => {
                self.out.push(Message::Bench { json: bench::run(nodes, pods, clock, memory) });
            }
            Command::Boot { start } => self.boot(&start, wall),
            Command::Ack { seq } => self.in_flight &= seq != self.seq,
            Command::Subscribe(views) => {
                if let Some(run) = &mut self.run {
                    run.views.subscribe(&views);
                }
                self.views = views;
                self.subscribe_beside();
                self.restless = true;
            }
            Command::Clock(clock) => self.clock(clock, wall),
            Command::Lesson(LessonCommand::Start(name)) => self.boot(&Start::Lesson(name), wall),
            Command::Lesson(LessonCommand::Again) => self.again(wall),
            Command::Lesson(LessonCommand::Anew) => self.anew(wall),
            Command::Apply { yaml } if apply::of_scenario(&yaml).is_some_and(|p| p.is_empty()) => {
                self.boot(&Start::File(yaml), wall);
            }
            Command::Find(text) => {
                self.out.extend(self.run.as_ref().map(|run| Message::Found(run.views.find(&text))));
            }
            Command::Grade(text) => self.grade(&text),
            Command::Translation(catalogs) => self.set_translation(&catalogs),
            Command::Follow(command) => self.follow(command, wall),
            Command::Time(command) => self.time(command, wall),
            Command::Link(command) => self.link(command),
            Command::Record(command) => self.record(command, wall),
            other => {
                if input(&other).is_some() || matches!(other, Command::Lesson(_)) {
                    self.end_follow(wall);
                    self.scout = None;
                    if self.looking.is_some() && self.is_answered(&other, wall) {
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
        let deeds = run.own.deeds.len();
        // Run simulator events with the same timestamp first, as a replay of the log will.
        run.cluster.run_until(run.cluster.now());
        let input = input(&command);
        if input.is_some() {
            run.leave_link();
        }
        let Some(mut desk) = self.desk() else { return };
        match (command, input) {
            (Command::Apply { yaml }, Some(input)) => desk.apply(&yaml, input),
            (Command::Terminal(command), _) => desk.terminal(command),
            (_, Some(Input::Fault(fault))) => desk.fault(fault),
            (Command::Request { from, url }, _) => desk.request(from, url),
            (Command::Share { from_start }, _) => desk.share(from_start, view),
            (Command::Inspect(key), _) => {
                desk.run.inspected = key;
                self.inspection = None;
            }
            (Command::Lesson(command), _) => {
                desk.lesson(&command);
                self.lesson = None;
            }
            _ => {}
        }
        if self.run.as_ref().is_some_and(|run| run.own.deeds.len() > deeds) {
            self.tell_branches();
        }
        self.tell_talk();
        self.tell_recording();
        self.show_anew();
    }

    /// Returns the context for executing a command, or `None` before the first boot.
    pub(crate) fn desk(&mut self) -> Option<Desk<'_>> {
        let run = self.run.as_mut()?;
        Some(Desk {
            version: self.version,
            run,
            out: &mut self.out,
            announced: &mut self.announced,
            requests: &mut self.requests,
            drafts: &mut self.drafts,
        })
    }

    /// Forces the next time slice to refresh the inspector and the lesson, and to send a frame.
    pub(crate) fn show_anew(&mut self) {
        self.looked = f64::NEG_INFINITY;
        self.looked_revision = -1;
        self.restless = true;
    }

    /// Switches the interface language and resends everything that contains text.
    fn set_translation(&mut self, catalogs: &str) {
        i18n::set_translation(catalogs);
        let Some(run) = &mut self.run else { return };
        // A view that is reopened is sent in full.
        run.views.subscribe(&[]);
        run.views.subscribe(&self.views);
        self.reopen_comparison_views();
        (self.inspection, self.lesson) = (None, None);
        self.tell_branches();
        self.tell_look();
        self.tell_talk();
        self.tell_recording();
        self.show_anew();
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
                Run::default_one()
            }
        };
        self.pace = Pace::new(wall, run.cluster.now());
        self.following = None;
        self.requests.clear();
        (self.looking, self.scout, self.beside) = (None, None, None);
        self.boots += 1;
        self.drafts.forget_opened();
        self.out.push(Message::Ready {
            version: "v1.36".into(),
            seed: run.seed.to_string(),
            lessons: catalogue::cards(),
            show: run.show.clone(),
        });
        self.out.extend(run.notice.clone().map(|text| Message::Notice { text }));
        let lesson =
            run.own.session.as_ref().map(|session| Box::new(session.state(run.cluster.now())));
        self.out.push(Message::Lesson(lesson));
        self.inspection = None;
        (self.lesson, self.lesson_due) = (None, None);
        self.run = Some(run);
        if let Some(run) = &mut self.run {
            run.views.subscribe(&self.views);
        }
        self.desk().iter_mut().for_each(Desk::place);
        self.tell_branches();
        self.tell_talk();
        self.tell_recording();
        self.restless = true;
    }

    /// Restarts the current lesson step from the time it was opened.
    fn again(&mut self, wall: f64) {
        if let Some(link) = self.run.as_ref().and_then(Run::start_of_step) {
            let talk = self.run.as_mut().and_then(|run| run.talk.take());
            self.boot(&Start::Share(link), wall);
            let Some(run) = &mut self.run else { return };
            // The link is internal, so don't report whether its replay matched.
            run.leave_link();
            run.talk = talk;
            self.tell_talk();
        }
    }

    pub(crate) fn clock(&mut self, clock: Clock, wall: f64) {
        if let Some(at) = self.following.as_ref().map(Following::at) {
            match clock {
                Clock::Step => return self.follow(FollowCommand::Go(at + 1), wall),
                Clock::Play => return self.end_follow(wall),
                Clock::Pause => return,
                Clock::Speed(_) => {}
            }
        }
        if clock == Clock::Step && self.looking.is_some() {
            return self.go_to_event(false, None, wall);
        }
        let Some(run) = &mut self.run else { return };
        let now = run.cluster.now();
        match clock {
            Clock::Play => self.pace.play(true, wall, now),
            Clock::Pause => self.pace.play(false, wall, now),
            Clock::Speed(speed) => self.pace.set_speed(speed, wall, now),
            Clock::Step => {
                let (until, before) = (now + STEP_MAX, run.cluster.server().revision());
                while run.step_before(until) && run.cluster.server().revision() == before {}
                self.pace.play(false, wall, run.cluster.now());
            }
        }
        self.restless = true;
    }

    /// Runs the simulation for one time slice and queues the resulting messages.
    pub fn slice(&mut self, clock: &dyn Fn() -> f64) -> Next {
        if self.grades(clock) {
            return Next::Now;
        }
        if self.run.is_none() {
            return self.prepare(clock);
        }
        let on_way = self.walk(clock) || self.scouts(clock);
        if self.is_coming() {
            return Next::Now;
        }
        let Some(run) = &mut self.run else { return Next::Never };
        let begun = clock();
        let (ahead, end) = (run.is_ahead(), run.copy_ends().unwrap_or(Instant(i64::MAX)));
        let due = match () {
            () if on_way || self.following.is_some() => None,
            () if ahead => Some(run.ahead_until),
            () if !self.pace.playing() => None,
            () => Some(self.pace.due(begun).unwrap_or(end).min(end)),
        };
        let (mut behind, holds) = (false, self.following.is_some());
        if let Some(due) = due {
            behind = work(run, due, begun, clock);
            let wall = clock();
            if !behind && due.0 < i64::MAX {
                run.cluster.run_until(due);
            }
            if ahead || behind {
                self.pace.anchor(wall, run.cluster.now());
            }
            self.pace.measure(wall, run.cluster.now());
            if ahead && !behind {
                self.out.extend(run.arrived());
                if std::mem::take(&mut run.held) {
                    self.pace.play(false, wall, run.cluster.now());
                }
                // Don't reopen files that replayed commands opened in the editor.
                run.cluster.take_edits();
                self.desk().iter_mut().for_each(Desk::place);
                self.tell_branches();
                self.resume();
                self.hear_answer(wall);
            } else if run.cluster.now() >= end {
                self.caught_up(wall);
            }
            self.come_beside();
        }
        if let Some(mut desk) = self.desk().filter(|_| !holds) {
            desk.run.drain();
            if ahead {
                // Don't animate writes from the fast-forward to the opening time.
                desk.run.views.still();
            }
            desk.printed();
            desk.run.keep();
        }
        let wall = clock();
        if wall - self.looked >= LOOK_MS {
            self.looked = wall;
            self.look();
        }
        self.frame(wall);
        match (behind || on_way, due) {
            (true, _) => Next::Now,
            (_, Some(_)) => Next::In(self.rest_ms(wall)),
            (_, None) if self.restless || self.in_flight => Next::In(PAUSE_MS as i32),
            _ => Next::Never,
        }
    }

    /// Returns the milliseconds to sleep until the next simulator event.
    fn rest_ms(&self, wall: f64) -> i32 {
        let next = self.run.as_ref().and_then(|run| run.cluster.next_event());
        let ms = next.map_or(REST_MS, |next| self.pace.until(next, wall));
        ms.ceil().clamp(PAUSE_MS, REST_MS) as i32
    }

    /// Refreshes the lesson and the inspector if they may have changed.
    fn look(&mut self) {
        let Some(run) = &mut self.run else { return };
        let (now, revision) = (run.cluster.now(), run.cluster.server().revision());
        let changed = revision != self.looked_revision;
        if self.following.is_none() && (changed || self.lesson_due.is_some_and(|at| at <= now)) {
            self.look_at_lesson();
        }
        let Some(run) = &mut self.run else { return };
        if changed
            && let Some(key) = &run.inspected
            && let Some(seen) = inspect(&Reading(&run.cluster), key)
        {
            let change = deeds::behind(&run.cluster, key);
            let seen = Inspection { key: key.clone(), change, ..seen };
            if self.inspection.as_ref() != Some(&seen) {
                self.out.push(Message::Inspection(Box::new(seen.clone())));
                self.inspection = Some(seen);
            }
        }
        self.looked_revision = revision;
        if changed {
            self.tell_difference();
        }
    }

    /// Returns the subscription of the visible diagram, if any.
    pub(crate) fn on_stage(&self) -> Vec<Subscription> {
        self.views.last().cloned().into_iter().collect()
    }

    /// Returns the visible diagram in the form that share links store.
    pub(crate) fn shown(&self) -> Option<ViewSpec> {
        let shown = self.views.last()?;
        let focus = shown.focus.as_deref().map(Into::into);
        Some(ViewSpec { diagram: shown.view.row().name.into(), focus })
    }

    fn look_at_lesson(&mut self) {
        let looked_at = self.looking.as_ref().map(HistoryView::of);
        let Some(run) = &mut self.run else { return };
        let Some((state, due)) = run.lesson_state(looked_at) else { return };
        self.lesson_due = due;
        if self.lesson.as_ref() == Some(&state) {
            return;
        }
        let step = self.lesson.as_ref().map(|lesson| lesson.at);
        self.out.push(Message::Lesson(Some(Box::new(state.clone()))));
        if looked_at.is_none() {
            run.own.note_lesson(run.cluster.now());
            if step != Some(state.at) {
                self.tell_branches();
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
        let (views, mut log) = run.frame();
        if run.copy_ends().is_some() {
            // The page already has the log lines of replayed history.
            log.clear();
        }
        let at = feed::micros(run.cluster.now());
        let clock = self.pace.state();
        let clock = ClockState { playing: clock.playing && self.following.is_none(), ..clock };
        log.append(&mut self.announced);
        let requests = beside::requests(&run.cluster);
        let beside = self.frame_beside();
        let quiet = views.is_empty() && beside.is_empty() && log.is_empty() && !self.restless;
        // Throttle frames that only advance the clock.
        if quiet && (!clock.playing || wall - self.sent < CLOCK_MS) {
            return;
        }
        self.sent = wall;
        self.seq = self.seq.wrapping_add(1);
        self.in_flight = true;
        self.restless = false;
        let frame = Frame { seq: self.seq, at, clock, views, log, requests, beside };
        self.out.push(Message::Frame(Box::new(frame)));
    }
}

/// Runs events up to `due` for one time slice. Returns true if the slice ended first.
fn work(run: &mut Run, due: Instant, begun: f64, clock: &dyn Fn() -> f64) -> bool {
    let mut count = 0;
    while run.step_before(due) {
        count += 1;
        if count % EVENTS_BETWEEN == 0 && clock() - begun >= SLICE_MS {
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
pub(crate) struct Desk<'a> {
    version: &'static str,
    pub(crate) run: &'a mut Run,
    pub(crate) out: &'a mut Vec<Message>,
    announced: &'a mut Vec<LogLine>,
    pub(crate) requests: &'a mut Ways,
    pub(crate) drafts: &'a mut Drafts,
}

impl Desk<'_> {
    fn apply(&mut self, yaml: &str, input: Input) {
        let problems = apply::of_scenario(yaml).unwrap_or_else(|| apply::problems(yaml));
        if !problems.is_empty() {
            self.out.push(Message::Applied { lines: Vec::new(), problems });
            return;
        }
        let session = self.run.cluster.sessions();
        self.run.typed.insert(session, Typed::Editor(yaml.into(), String::new()));
        self.change(input, None);
        self.printed();
    }

    /// Executes a cluster input, and notifies the page if it made a change that Follow can trace.
    pub(crate) fn change(&mut self, input: Input, line: Option<u32>) {
        let revision = self.run.cluster.server().revision();
        self.run.cluster.command(input);
        let number = self.run.note_deed(revision);
        if let Some(deed) = self.run.own.deeds.last().filter(|_| number.is_some()) {
            let (at, text) =
                (feed::micros(deed.at), t!("user-action-log-line", action = deed.text()));
            self.announced.push(LogLine { at, text, about: None, warning: false });
        }
        self.out.extend(number.map(|number| Message::Changed { line, number }));
    }

    /// Routes the output of shell sessions to the terminal or the editor.
    pub(crate) fn printed(&mut self) {
        for output in self.run.cluster.take_printed() {
            match self.run.typed.get_mut(&output.session) {
                Some(Typed::Line(id)) => {
                    let id = *id;
                    self.out.push(terminal::printed(&self.run.cluster, id, &output));
                    output.asked.into_iter().for_each(|asked| self.asked(id, *asked));
                }
                Some(Typed::Editor(yaml, text)) => {
                    text.push_str(&output.text);
                    if output.done.is_some() {
                        let (lines, problems) = apply::outcome(yaml, text);
                        self.out.push(Message::Applied { lines, problems });
                    }
                }
                None => {}
            }
            if output.done.is_some() {
                self.run.typed.remove(&output.session);
            }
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
            false => Share { view, ..self.run.share_at(&self.run.cluster) }.to_fragment(),
        };
        let moment = (!from_start).then(|| self.run.moment());
        self.out.push(Message::Share { fragment, moment });
    }

    fn lesson(&mut self, command: &LessonCommand) {
        let now = self.run.cluster.now();
        match command {
            LessonCommand::Start(_) | LessonCommand::Again | LessonCommand::Anew => {}
            LessonCommand::Predict(key) => {
                if let Some(session) = &mut self.run.own.session {
                    session.predict(key);
                }
            }
            LessonCommand::HandIn { name, locks } => {
                let code = self.run.hand_in(name, *locks, self.version);
                self.out.push(Message::HandIn { code });
            }
            LessonCommand::Leave => self.run.own.session = None,
            LessonCommand::Return => self.run.return_to_lesson(),
            LessonCommand::Next => {
                if let Some(session) = &mut self.run.own.session {
                    session.next(now);
                }
            }
            LessonCommand::Answer(option) => {
                if let Some(session) = &mut self.run.own.session {
                    session.answer(*option as usize);
                }
            }
        }
        let state = self.run.own.session.as_ref().map(|session| Box::new(session.state(now)));
        self.out.push(Message::Lesson(state));
    }
}
