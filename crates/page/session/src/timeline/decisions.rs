//! Steps through the decisions that a component's diagram shows.

use std::collections::VecDeque;
use std::sync::Arc;

use base::Duration;
use cluster::decisions::{Decision, Position, Query};
use history::BranchId;
use i18n::t;
use protocol::{DecisionCommand, DecisionId, View};

use super::TimelineContext;
use crate::observe::decisions::topic_of;
use crate::observe::feed::instant;

/// How far Next runs the clock ahead of the present to reach a decision.
const AHEAD_MAX: Duration = Duration::secs(120);

impl TimelineContext<'_> {
    /// Handles a command for the open component's diagram.
    pub fn control_decision(&mut self, command: DecisionCommand) {
        match command {
            DecisionCommand::Preview(Some(line)) => self.run.preview_decision(line),
            DecisionCommand::Preview(None) => self.run.release_decision(),
            DecisionCommand::Previous | DecisionCommand::Next => {
                self.finish_seek();
                self.step_to_decision(command == DecisionCommand::Next);
            }
        }
        self.out.request_refresh();
    }

    /// Shows a decision of the live branch, without moving the timeline.
    pub(super) fn show_decision(&mut self, id: DecisionId) {
        // A query's bounds are exclusive.
        let position = |number| Position { at: instant(id.at), number };
        let query = Query::all(topic_of(id.view))
            .after(position(id.number.saturating_sub(1)))
            .before(position(id.number.saturating_add(1)));

        let past = self.run.past();
        match past.latest_decision(self.run.live(), past.live(), &query) {
            Some(decision) => self.run.pin_decision(id.view, decision, None),
            None => self.out.notice(t!("notice-decision-out-of-reach")),
        }
        self.out.request_refresh();
    }

    fn step_to_decision(&mut self, is_forward: bool) {
        let branch = self.timeline.shown_branch(self.run);
        let Some(cursor) = self.run.views().cursors().next() else { return };
        let view = cursor.view;
        let steps = cursor.steps.clone();

        // The diagram may not have been drawn since the last step.
        let now = self.run.now();
        let shown = self.run.decisions().pinned_at(now).or(cursor.shown.as_ref());
        let from = shown.map_or(Position::end_of(now), |decision| decision.position);

        // Follow can show a time that the live cluster hasn't reached.
        self.end_follow();
        let past = self.run.past();
        let Some(newest) = self.run.newest(branch) else { return };
        let found = if is_forward {
            let later = steps.after(from);
            match past.first_decision(newest, branch, &later) {
                None if branch == past.live() => {
                    history::coming_decision(newest, &VecDeque::new(), &later, AHEAD_MAX)
                }
                found => found,
            }
        } else {
            past.latest_decision(newest, branch, &steps.before(from))
        };

        match found {
            Some(decision) => self.go_to_decision(view, decision, branch),
            None if is_forward => self.out.notice(t!("notice-no-next-decision")),
            None => self.out.notice(t!("notice-no-previous-decision")),
        }
    }

    fn go_to_decision(&mut self, view: View, decision: Arc<Decision>, branch: BranchId) {
        let at = decision.position.at;
        self.pause_until_input();
        self.seek_to(Some(branch), at);
        self.finish_seek();

        if self.timeline.past().is_none() {
            self.run.cluster_mut().run_until(at);
            self.timeline.cancel_timer_lookahead();
        }
        self.play(false);

        // A large cluster's seek can stop short of the target.
        self.run.pin_decision(view, decision, Some(self.run.now()));
    }
}
