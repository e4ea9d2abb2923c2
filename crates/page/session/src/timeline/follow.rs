//! Follow mode: steps through the effects of a command or request, pausing the clock at each step.
//!
//! Following a command restores the cluster from just before it. One copy runs ahead to find the
//! steps, and another is displayed and steps through them. The live cluster waits, then catches up
//! with the displayed copy. Runs are deterministic, so all three agree.

mod inside;

use std::collections::VecDeque;

use base::Duration;
use cluster::{Cluster, Entry};
use i18n::t;
use protocol::{FollowCommand, FollowState, Message, Stop, View};
use viewmodel::{ChangeTracker, Write};

use super::{Displayed, TimelineContext};
use crate::browser::{RecentRequests, SentRequest};
use crate::observe::actions::has_written;
use crate::observe::feed::{instant, write};
use crate::observe::source::ClusterSource;
use crate::run::Run;

/// Following ends after `QUIET` without a step, or after `LENGTH_MAX` in total.
const QUIET: Duration = Duration::secs(60);
const LENGTH_MAX: Duration = Duration::secs(600);
/// Maximum number of simulator events to search for steps.
const EVENTS_MAX: u32 = 200_000;

/// The command or request being followed.
pub(super) struct Following {
    story: FollowState,
    /// The cluster just before the command, and the log from that command on. `None` for a request,
    /// which changes nothing.
    before: Option<(Cluster, VecDeque<Entry>)>,
}

impl Following {
    /// Displays the live cluster again, at the displayed time or its own, whichever is later.
    pub fn end(&self, run: &mut Run) {
        if self.before.is_some() {
            let at = run.now();
            run.release_decision();
            run.show_live();
            let until = at.max(run.now());
            run.cluster_mut().run_until(until);
        }
    }
}

/// Finds a command's steps by running a copy of the cluster until the command has no further
/// effects.
fn find_steps(number: u32, before: &Cluster, log: &VecDeque<Entry>) -> Vec<Stop> {
    let mut tracker = ChangeTracker::new(number, &ClusterSource(before));
    let mut cluster = before.clone();
    let mut pending = log.clone();
    let mut seen = cluster.server().revision();
    let begun = cluster.now();
    let mut until = begun + QUIET;

    for _ in 0..EVENTS_MAX {
        if !history::step(&mut cluster, &mut pending, until) {
            break;
        }

        // The server lists its newest write first.
        let writes = cluster.server().writes().take_while(|write| write.revision > seen);
        let fresh: Vec<Write> = writes.map(write).collect();
        for write in fresh.iter().rev() {
            if tracker.hear(write, &ClusterSource(&cluster)) {
                until = (cluster.now() + QUIET).min(begun + LENGTH_MAX);
            }
        }
        seen = cluster.server().revision();
    }

    // Describe the outcome using the cluster's state at the last step.
    let mut cluster = before.clone();
    let mut pending = log.clone();
    while history::step(&mut cluster, &mut pending, tracker.ended()) {}
    cluster.run_until(tracker.ended());
    tracker.close(cluster.now(), &ClusterSource(&cluster))
}

impl TimelineContext<'_> {
    /// Handles a Follow command: start, go to a step, or stop.
    pub fn follow(&mut self, command: FollowCommand, requests: &RecentRequests) {
        match command {
            FollowCommand::Change(number) => self.follow_change(number),
            FollowCommand::Request(id) => {
                self.return_to_present();
                if let Some(SentRequest { story, path }) = requests.find(id).cloned() {
                    self.run.pin_decision(View::RequestPath, path, None);
                    self.start_following(Following { story, before: None });
                }
            }
            FollowCommand::Decision(id) => {
                self.end_follow();
                self.show_decision(id);
            }
            FollowCommand::Go(at) => self.go_to_step(at as usize),
            FollowCommand::End => self.end_follow(),
        }
    }

    /// Stops following, but stays in the past.
    pub(super) fn end_follow(&mut self) {
        if self.timeline.is_following() {
            self.return_to_present();
        }
    }

    /// Follows the action with this number, or else the latest one that has written something.
    pub fn follow_change(&mut self, number: Option<u32>) {
        self.return_to_present();
        // Follow replays one cluster.
        self.run.close_beside(self.out);
        let run = &mut *self.run;
        run.drain();

        let action = run.actions().iter().rfind(|action| {
            number.is_none_or(|number| number == action.number)
                && has_written(run.cluster(), action.number)
        });
        if action.is_some_and(|action| !run.can_seek_before(action)) {
            return self.out.notice(t!("notice-action-out-of-reach"));
        }

        let before = action.and_then(|action| {
            let then = run.seek_before(action.number)?.finish();
            let mut before = run.just_before(action.number, then);
            // Simulator events with the same timestamp run before the command.
            before.run_until(action.at);
            Some((action, before))
        });
        let Some((action, before)) = before else {
            return self.out.notice(t!("notice-nothing-to-follow"));
        };

        let title = action.text();
        let number = action.number;
        let log: VecDeque<Entry> =
            run.cluster().log()[number as usize - 1..].iter().cloned().collect();
        let stops = find_steps(number, &before, &log);
        if !stops.is_empty() {
            let before = Some((before, log));
            self.start_following(Following { story: FollowState { title, stops, at: 0 }, before });
        }
    }

    fn start_following(&mut self, following: Following) {
        self.display(Displayed::Following(Box::new(following)));
        self.pause_at_step(0);
    }

    pub(super) fn go_to_next_step(&mut self) {
        if let Displayed::Following(following) = &self.timeline.displayed {
            self.go_to_step(following.story.at as usize + 1);
        }
    }

    /// Pauses at a step, or stops following after the last.
    fn go_to_step(&mut self, at: usize) {
        match &self.timeline.displayed {
            Displayed::Following(following) if at < following.story.stops.len() => {
                self.pause_at_step(at)
            }
            _ => self.end_follow(),
        }
    }

    /// Pauses at step `at`. Step 0 is just before the command.
    fn pause_at_step(&mut self, at: usize) {
        let Displayed::Following(following) = &mut self.timeline.displayed else { return };
        let run = &mut *self.run;
        if let Some((before, log)) = &following.before {
            let until = instant(following.story.stops[at].at);
            if at == 0 || until < run.now() {
                run.show_copy(before.clone(), log.clone(), until);
            }
            while at > 0 && !run.advance_to(until) {}

            // Without its decision, a step stays in the Cluster diagram.
            let stop = &mut following.story.stops[at];
            run.release_decision();
            if let Some(inside) = stop.inside
                && let Some(decision) = inside::decision(run, inside)
            {
                run.pin_decision(inside.view, decision, None);
            } else {
                stop.inside = None;
            }
        }

        following.story.at = at as u32;
        self.out.push(Message::Follow(Some(Box::new(following.story.clone()))));
        self.out.request_refresh();
    }
}
