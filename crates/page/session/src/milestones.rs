//! Timeline markers for each branch (user actions, faults and lesson steps), and skipping to the
//! next timer.

use api::wire::Trigger;
use apiserver::ledger::WriteRecord;
use base::{Duration, Instant};
use cluster::{Cluster, Command as Input};
use history::BranchId;
use i18n::t;
use protocol::{Branch, Message, Milestone, Sort, TimeMessage};

use crate::Host;
use crate::actions::describe;
use crate::branch::BranchState;
use crate::feed::micros;
use crate::host::SLICE_MS;
use crate::run::Run;

/// Maximum characters in a timeline label.
const SHORT_MAX: usize = 32;
/// Maximum number of markers per branch. The most recent are kept.
const MILESTONES_MAX: usize = 200;
/// How far ahead to search for a timer.
const TIMER_MAX: Duration = Duration::secs(24 * 3600);
/// Simulator events between reads of the wall clock.
const EVENTS_PER_CLOCK_READ: u32 = 64;

/// A copy of the cluster that runs ahead to find when the next timer fires.
pub struct TimerLookahead {
    copy: Cluster,
    until: Instant,
    seen: i64,
}

impl TimerLookahead {
    /// Runs one event. Returns whether a timer caused a non-routine write, or `None` at the search
    /// limit.
    fn step(&mut self) -> Option<bool> {
        self.copy.step_before(self.until).then(|| {
            let server = self.copy.server();
            let mut fresh = server.writes().take_while(|write| write.revision > self.seen);
            let fires = fresh.any(|w| w.cause.trigger == Trigger::Timer && !is_routine(w));
            self.seen = server.revision();
            fires
        })
    }
}

impl Host {
    /// Starts searching for the next timer.
    pub(crate) fn skip_to_timer(&mut self, wall: f64) {
        self.end_follow(wall);
        self.return_to_present(wall);
        let Some(run) = self.run.as_ref().filter(|run| !run.is_fast_forwarding()) else { return };
        let copy = run.cluster.clone();
        let (until, seen) = (copy.now() + TIMER_MAX, copy.server().revision());
        self.timer_lookahead = Some(TimerLookahead { copy, until, seen });
    }

    /// Continues the search for one time slice, and returns true while it is unfinished. On
    /// success, the live cluster fast-forwards to the timer.
    pub(crate) fn advance_timer_lookahead(&mut self, clock: &dyn Fn() -> f64) -> bool {
        let (Some(run), Some(timer_lookahead)) = (&mut self.run, &mut self.timer_lookahead) else {
            return false;
        };
        let begun = clock();
        loop {
            let fired = (0..EVENTS_PER_CLOCK_READ)
                .map(|_| timer_lookahead.step())
                .find(|fired| *fired != Some(false));
            match fired {
                None if clock() - begun >= SLICE_MS => return true,
                None => continue,
                Some(Some(_)) => run.fast_forward_to = timer_lookahead.copy.now(),
                Some(None) => {
                    let text = t!("notice-no-timer").into();
                    self.out.push(Message::Notice { text });
                }
            }
            self.timer_lookahead = None;
            self.playback.anchor(clock(), run.cluster.now());
            return false;
        }
    }

    /// Sends all branches and their timeline markers to the page.
    pub(crate) fn send_branches(&mut self) {
        let Some(run) = &self.run else { return };
        // The other of two futures has no fixed end yet.
        let running = run.futures.as_ref().map(|futures| futures.other.branch);
        let listed = run.past.branches().filter(|(id, _)| Some(*id) != running);
        let all = listed.filter_map(|(id, branch)| {
            Some(Branch {
                id: id.0,
                name: match branch.name().as_str() {
                    "" => t!("branch-name-original").into(),
                    name => name.into(),
                },
                from: branch.from().map(|(of, at)| (of.0, micros(at))),
                end: micros(run.newest(id)?.now()),
                milestones: milestones(run, id)?,
            })
        });
        let (runs, all) = (run.past.live().0, all.collect());
        let last = |branch_state: &BranchState| {
            branch_state.actions.last().map(|action| short(&action.text()))
        };
        let undone = run.undone.last().and_then(|left| run.branch_state(*left));
        let undo = [last(&run.branch_state), undone.and_then(last)];
        self.out.push(Message::Time(TimeMessage::Branches { runs, all, undo }));
    }
}

/// Returns a branch's timeline markers, oldest first.
fn milestones(run: &Run, of: BranchId) -> Option<Vec<Milestone>> {
    let (branch_state, newest) = (run.branch_state(of)?, run.newest(of)?);
    let actions = branch_state.actions.iter().map(|action| action.milestone());
    let actions = actions.map(|long| Milestone { text: short(&long.text), ..long });
    let planned = newest.config().timeline.iter();
    let faults =
        planned.filter(|entry| matches!(entry.command, Input::Fault(_))).map(|entry| Milestone {
            at: micros(entry.at),
            text: short(&describe(&entry.command)),
            sort: Sort::Fault,
        });
    let mut all: Vec<Milestone> = actions.chain(faults).chain(steps(branch_state)).collect();
    base::sort::by_key(&mut all, |milestone| milestone.at);
    all.drain(..all.len().saturating_sub(MILESTONES_MAX));
    Some(all)
}

/// Returns a marker for the start of each lesson step.
fn steps(branch_state: &BranchState) -> impl Iterator<Item = Milestone> {
    let mut last = None;
    branch_state.lessons.iter().filter_map(move |(_, session)| {
        let new = last.replace(session.at()) != Some(session.at());
        let text = t!("milestone-lesson-step", number = session.at() + 1);
        new.then(|| Milestone { at: micros(session.opened()), text, sort: Sort::Step })
    })
}

/// Shortens `text` to a timeline label, cutting at a word boundary.
pub fn short(text: &str) -> String {
    let text = text.trim().trim_end_matches('.');
    let text = text.strip_prefix("kubectl ").map_or(text, without_leading_namespace);
    if text.chars().count() <= SHORT_MAX {
        return text.to_owned();
    }
    let cut: String = text.chars().take(SHORT_MAX).collect();
    cut.rsplit_once(' ').map_or(cut.as_str(), |(whole, _)| whole).to_owned()
}

/// Drops a namespace flag from the start of kubectl's arguments, so that the verb comes first.
fn without_leading_namespace(arguments: &str) -> &str {
    match arguments.split_once(' ') {
        Some(("-n" | "--namespace", rest)) => rest.split_once(' ').map_or(arguments, |it| it.1),
        Some((flag, rest)) if flag.starts_with("-n") || flag.starts_with("--namespace=") => rest,
        _ => arguments,
    }
}

/// Returns whether a write is background activity: a Lease, Node or Event update.
pub fn is_routine(write: &WriteRecord) -> bool {
    matches!(write.kind.kind, "Lease" | "Node" | "Event")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_long_text_is_cut_between_two_words() {
        assert_eq!(short("kubectl scale deployment web --replicas=4"), "scale deployment web");
        assert_eq!(short("node-2 lost power."), "node-2 lost power");
        assert_eq!(short("ä".repeat(80).as_str()).chars().count(), SHORT_MAX);
    }

    #[test]
    fn a_kubectl_label_starts_with_the_verb() {
        for flag in ["-n shop", "-nshop", "--namespace shop", "--namespace=shop"] {
            assert_eq!(short(&format!("kubectl {flag} delete svc db")), "delete svc db");
        }
    }
}
