//! Keeps a second cluster at the displayed time: a compared branch, or the other of two futures.

use base::Duration;
use history::BranchId;
use i18n::t;
use protocol::FuturesCommand;

use super::{Timeline, TimelineContext};
use crate::run::{Comparison, Run};

impl Timeline {
    /// Returns whether the displayed moment has two futures, which one before the fork doesn't.
    pub fn shows_futures(&self, run: &Run) -> bool {
        self.shown_branch(run) == run.past().live()
            && run.futures().is_some_and(|futures| run.now() >= futures.forked())
    }

    /// Returns whether the other future has yet to reach the displayed time.
    pub fn is_other_side_behind(&self, run: &Run) -> bool {
        self.shows_futures(run)
            && run.futures().is_some_and(|futures| futures.other_cluster().now() < run.now())
    }

    /// Returns whether a frame would show the futures at different times, without saying so.
    pub fn are_futures_out_of_step(&self, run: &Run) -> bool {
        self.is_other_side_behind(run)
            && run.futures().is_some_and(|futures| !futures.is_replaying())
    }
}

impl TimelineContext<'_> {
    pub(super) fn control_futures(&mut self, command: FuturesCommand) {
        match command {
            FuturesCommand::Open => self.open_futures(),
            FuturesCommand::Close => self.run.close_beside(self.out),
            FuturesCommand::Toggle(position) => {
                self.return_to_present();
                if self.run.toggle_change(position, self.out) {
                    self.enter_new_branch();
                }
            }
            FuturesCommand::Use(position) => {
                if let Some(futures) = self.run.futures_mut() {
                    futures.use_side(position);
                }
            }
        }
        self.run.send_branches(self.out);
        self.run.send_futures(self.timeline.shows_futures(self.run), self.out);
        self.out.request_refresh();
    }

    /// Forks the displayed moment.
    fn open_futures(&mut self) {
        self.run.close_beside(self.out);
        self.end_follow();
        self.finish_seek();
        if let Some(branch) = self.timeline.past_branch() {
            self.fork(branch, t!("futures-branch"));
        }
        self.run.open_futures(None, self.out);
    }

    /// Starts comparing with a branch, at a time that both have reached. `None` ends the comparison.
    pub(super) fn compare(&mut self, branch: Option<BranchId>) {
        self.run.close_beside(self.out);
        let shown = self.timeline.shown_branch(self.run);
        let Some(branch) = branch.filter(|branch| *branch != shown) else { return };
        let Some(newest) = self.run.newest(branch) else { return };

        // Pause at the latest time that both branches have, just before the present.
        let end = newest.now().min(self.run.live().now()) - Duration::micros(1);
        let comparison = Comparison::open(self.run, shown, branch);
        self.seek_to(Some(shown), self.run.now().min(end));
        if let Some(comparison) = comparison
            && self.timeline.past().is_some()
        {
            self.run.show_comparison(comparison);
        }
    }

    /// Takes the next step with an answer link, whose replay has just finished. After the first replay,
    /// the same period is replayed without the answer. After the second, the two are compared.
    pub fn compare_answer(&mut self) {
        let Some(thread) = self.run.question_mut() else { return };
        let Some(answer_start) = thread.answer_start() else { return };
        if !thread.compares_next() {
            if let Some(answer_branch) = thread.take_due_comparison() {
                self.compare(Some(answer_branch));
            }
            return;
        }

        let number = answer_start as u32 + 1;
        let end = self.run.now();
        let answer_branch = self.run.past().live();
        let Some(seek) = self.run.seek_before(number) else { return };

        self.run.rename_branch(answer_branch, t!("branch-name-with-answer"));
        self.show_just_before(number, seek.finish());
        if let Some(thread) = self.run.question_mut() {
            thread.set_answer_branch(answer_branch);
        }
        self.fork(answer_branch, t!("branch-name-without-answer"));
        self.run.fast_forward_to(end);
    }
}
