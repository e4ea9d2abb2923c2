//! Plays a demo's actions on a new cluster, and compares each step's end with its bookmark.

use base::{Duration, Instant};
use cluster::{Cluster, Command, Entry};
use i18n::t;
use scenario::{Event, Names, Scenario, Skip, TimelineEvent};

use super::demo::{Demo, DemoStep};
use super::state::{self, State};
use crate::commands::{label, written_file};

/// The time before a step's first action.
const LEAD_IN: Duration = Duration::secs(1);
/// The time that the audience gets for a command, or for the last change before a pause.
const READING_TIME: Duration = Duration::secs(2);
/// The age at which a new cluster has metrics, and its nodes have reported their images.
const WARM_UP: Duration = Duration::mins(1);

/// How closely a scene follows the author's timing.
#[derive(Clone, Copy, PartialEq)]
pub(super) enum Pace {
    /// The next action follows soon after the last change.
    WithoutPauses,
    /// The original intervals, in tenths of a second.
    Rounded,
    /// The original times.
    Exact,
}

/// A demo as it played at one pace.
pub(super) struct Rehearsal {
    pub opens: Duration,
    pub steps: Vec<Step>,
    /// A sentence for each result that differs from the author's.
    pub differences: Vec<String>,
}

/// A step, with the generated names of the rehearsal and times that count from its start.
#[derive(Default)]
pub(super) struct Step {
    pub text: String,
    pub focus: Option<String>,
    pub timeline: Vec<Event>,
    pub skips: Vec<Skip>,
    pub duration: Duration,
    pub has_failure: bool,
    pub shows_output: bool,
}

impl Rehearsal {
    pub fn play(scenario: &Scenario, demo: &Demo, pace: Pace) -> Result<Rehearsal, String> {
        let first = &demo.steps[0];
        let begin = first.actions.first().map_or(first.end, |action| action.at - LEAD_IN);
        let end = demo.steps[demo.steps.len() - 1].end;
        let scheduled = scenario.timeline.iter().map(|event| Instant::START + event.at);

        let mut player = Player {
            demo,
            pace,
            cluster: super::start(scenario, Default::default())?,
            names: demo.names.clone(),
            position: Instant::START,
            busy_until: scheduled.filter(|at| *at <= end).max().unwrap_or(Instant::START),
            differences: Vec::new(),
        };

        let latest =
            whole_seconds(begin.max(Instant::START) - Instant::START).min(Scenario::OPENS_MAX);
        let opens =
            player.interval(Instant::START + latest, scenario.opens.max(WARM_UP)).min(latest);
        player.cluster.run_until(Instant::START + opens);
        player.position = Instant::START + latest;

        let steps =
            (1..).zip(&demo.steps).map(|(number, step)| player.play(number, step)).collect();
        Ok(Rehearsal { opens, steps, differences: player.differences })
    }
}

struct Player<'a> {
    demo: &'a Demo,
    pace: Pace,
    cluster: Cluster,
    names: Names,
    /// The time of the author's run that `cluster` has reached.
    position: Instant,
    /// Until this time of the author's run, something is scheduled, so there are no pauses.
    busy_until: Instant,
    differences: Vec<String>,
}

impl Player<'_> {
    fn play(&mut self, number: usize, recorded: &DemoStep) -> Step {
        let start = self.cluster.now();
        let mut step = Step::default();
        let mut compared = Vec::new();

        let mut shortest = LEAD_IN;
        for action in &recorded.actions {
            let Some(command) = action.what.command() else { continue };
            let interval = self.interval(action.at, shortest);
            if step.timeline.is_empty() {
                // Whatever happened while the author was still talking isn't the step's subject.
                self.cluster.run_for(interval);
                step.skips.extend(Skip::between(&[Duration::ZERO, whole_seconds(interval)]));
            } else {
                self.wait(interval, start, &mut step);
            }
            self.position = action.at;
            self.busy_until = self.busy_until.max(action.interrupted.unwrap_or(action.at));

            let command = self.rename(command);
            let at = self.cluster.now() - start;
            step.timeline.extend(TimelineEvent::of(&command).map(|what| Event { at, what }));
            compared.push((self.cluster.log().len(), action));
            self.cluster.command(command);

            let is_file = written_file(&action.what.words()).is_some();
            shortest = if is_file { Duration::ZERO } else { READING_TIME };
        }

        // A step's actions must come before its end, even if the author's clock was paused.
        let tick = Duration::micros(i64::from(!step.timeline.is_empty()));
        let interval = self.interval(recorded.end, Duration::ZERO).max(tick);
        self.wait(interval, start, &mut step);
        self.position = recorded.end;
        step.duration = self.cluster.now() - start;

        let outcomes = self.cluster.outcomes();
        for (index, action) in compared {
            let expected = action.original.and_then(|index| recorded.outcomes[index].status);
            if expected.is_some() && expected != outcomes[index].status {
                let command = label(&action.what.words());
                self.differences.push(t!("record-other-exit", step = number, command));
            }
        }
        if let Some(object) = recorded.state.difference(&State::of(&self.cluster)) {
            self.differences.push(t!("record-other-state", step = number, object));
        }

        let printed = self.cluster.take_printed();
        step.has_failure = printed.iter().any(|output| output.done.is_some_and(|code| code != 0));
        step.shows_output = step.timeline.last().is_some_and(
            |event| matches!(&event.what, TimelineEvent::Run(line) if scenario::is_query(line)),
        );
        step.text = self.rename_text(&recorded.text);
        step.focus = recorded.focus.as_ref().map(|focus| self.rename_text(focus));
        step
    }

    /// Returns how long to wait for a time of the author's run. `shortest` replaces a pause in which
    /// nothing happened.
    fn interval(&self, to: Instant, shortest: Duration) -> Duration {
        let original = to - self.position;
        let rounded = if original < Duration::secs(1) {
            Duration::millis(original.as_millis())
        } else {
            Duration::millis((original.as_millis() + 50) / 100 * 100)
        };

        match self.pace {
            Pace::Exact => (to - self.cluster.now()).max(Duration::ZERO),
            Pace::Rounded => rounded,
            Pace::WithoutPauses => {
                let last_change = self.demo.changes.iter().copied().rfind(|at| *at <= to);
                let last = last_change.unwrap_or(Instant::START).max(self.busy_until);
                let needed = if last > self.position {
                    whole_seconds(last - self.position) + READING_TIME
                } else {
                    LEAD_IN
                };
                needed.min(rounded).max(shortest)
            }
        }
    }

    /// Lets time pass in a step that began at `start`, and skips the part that isn't worth watching.
    fn wait(&mut self, interval: Duration, start: Instant, step: &mut Step) {
        let begin = self.cluster.now();
        let end = begin + interval;
        let changes = state::run_until(&mut self.cluster, end);

        let times = [begin].into_iter().chain(changes).chain([end]);
        let times: Vec<_> = times.map(|time| whole_seconds(time - start)).collect();
        step.skips.extend(Skip::between(&times));
    }

    /// Replaces the generated names of the author's run by those of this one.
    fn rename(&mut self, command: Command) -> Command {
        let mut entry = Entry { at: self.cluster.now(), command };
        self.names.put(&mut entry, &self.cluster);
        entry.command
    }

    fn rename_text(&mut self, text: &str) -> String {
        match self.rename(Command::Terminal(text.into())) {
            Command::Terminal(renamed) => renamed.to_string(),
            _ => text.into(),
        }
    }
}

fn whole_seconds(duration: Duration) -> Duration {
    Duration::secs(duration.as_secs())
}
