//! Keeps a run's lesson: its steps, the help that was used, its lock, and its progress across a replay.

use std::rc::Rc;

use base::{Duration, Instant};
use history::BranchId;
use i18n::t;
use protocol::{
    AuthorCommand, Command, DraftSource, FileCommand, HelpUsed, LessonState, TutorialCommand,
};
use scenario::{
    CheckContext, LessonProgress, LessonSession, Origin, Rehearsal, Scenario, SkipRecord, catalog,
};

use super::Run;
use crate::observe::conceal::hides_diagnosis;
use crate::observe::goal_markers;

impl Run {
    /// Returns the active lesson.
    pub fn lesson(&self) -> Option<&LessonSession> {
        self.branch_state.session.as_ref()
    }

    pub fn lesson_mut(&mut self) -> Option<&mut LessonSession> {
        self.branch_state.session.as_mut()
    }

    /// Returns the active lesson, or else the one that the user last left.
    pub(crate) fn last_lesson(&self) -> Option<&LessonSession> {
        self.branch_state.session.as_ref().or_else(|| self.branch_state.lesson(self.live().now()))
    }

    /// Starts a lesson at `step`, as of time `opened`, which may be in the future. A scenario
    /// without steps starts no lesson.
    pub(super) fn begin_lesson(&mut self, lesson: Scenario, step: usize, opened: Instant) {
        self.branch_state.session = LessonSession::start(Rc::new(lesson), opened);
        if let Some(session) = &mut self.branch_state.session
            && step > 0
        {
            session.open(step, opened);
            session.set_begun(step, opened);
        }
    }

    /// Ends the lesson, and unlocks its file.
    pub fn leave_lesson(&mut self) {
        self.branch_state.session = None;
        self.locked_lesson = None;
    }

    /// Resumes the lesson that the user left.
    pub(crate) fn return_to_lesson(&mut self) {
        self.branch_state.session = self.last_lesson().cloned();
    }

    /// Replaces the running lesson with `text`, keeping the cluster. Returns `None` if `text` is
    /// invalid or starts a different cluster.
    pub fn revise_lesson(&mut self, text: &str) -> Option<()> {
        let new = Scenario::parse(text).ok()?;
        let session = self.branch_state.session.as_mut()?;
        let old = session.scenario();
        if old.name != new.name || !starts_same_cluster(old, &new) || !session.revise(Rc::new(new))
        {
            return None;
        }

        self.origin = Origin::File(text.into());
        Some(())
    }

    /// Returns what a lesson's or a task's checks are evaluated against.
    pub fn check_context(&self) -> CheckContext<'_> {
        CheckContext { cluster: &self.cluster, history: &self.branch_state.history }
    }

    /// Evaluates the lesson, and returns its state and when to evaluate it next. With a `past_branch`,
    /// returns that branch's snapshot at the displayed time instead.
    pub fn lesson_state(
        &mut self,
        past_branch: Option<BranchId>,
    ) -> Option<(LessonState, Option<Instant>)> {
        let now = self.cluster.now();
        if let Some(branch) = past_branch {
            return Some((self.branch_state(branch)?.lesson(now)?.state(now), None));
        }

        let is_replaying = self.is_fast_forwarding();
        let session = self.branch_state.session.as_mut()?;
        let context = CheckContext { cluster: &self.cluster, history: &self.branch_state.history };

        // An exam task is judged by its final state, not by one that the replay passes through.
        let is_replayed_exam =
            is_replaying && catalog::task_names().any(|name| session.scenario().name == name);
        if !is_replayed_exam {
            session.look(&context);
        }

        let aims = goal_markers::of(&session.lacks(&context));
        let actions = self.branch_state.actions.iter();
        let action_count = actions.filter(|action| action.at >= session.begun()).count();
        let effort = (action_count as u32, session.solution_action_count() as u32);
        Some((LessonState { aims, effort, ..session.state(now) }, session.next_look(now)))
    }

    /// Takes a snapshot of the lesson, for rewinding.
    pub fn note_lesson(&mut self) {
        self.branch_state.note_lesson(self.cluster.now());
    }

    /// Returns a copy of the lesson as it is now.
    pub(crate) fn rehearse(&self, session: &LessonSession) -> Rehearsal {
        Rehearsal::new(self.live().clone(), self.branch_state.history.clone(), session.clone())
    }

    /// Returns a copy of the lesson as it was when the current step opened, if that is in reach.
    pub fn rehearse_from_step_start(&self, session: &LessonSession) -> Option<Rehearsal> {
        let opened = session.opened();
        let seek = self.past.seek(self.live(), self.past.live(), opened - Duration::micros(1))?;
        let mut cluster = seek.finish();
        cluster.run_until(opened);

        let mut restarted = LessonSession::start(session.scenario().clone(), opened)?;
        restarted.open(session.at(), opened);
        Some(Rehearsal::new(cluster, self.branch_state.history.until(opened), restarted))
    }

    /// Returns the help that was used in each step.
    pub fn help(&self) -> &[HelpUsed] {
        &self.help
    }

    /// Returns what Skip has run and replaced.
    pub fn skip_record(&self) -> &SkipRecord {
        &self.skip_record
    }

    /// Returns the record of the help used in the current step.
    pub(crate) fn help_used(&mut self) -> Option<&mut HelpUsed> {
        let step = self.branch_state.session.as_ref()?.at();
        self.help.resize(self.help.len().max(step + 1), HelpUsed::default());
        self.help.get_mut(step)
    }

    /// Shows the next hint, and counts those on screen as asked for.
    pub(crate) fn reveal_hint(&mut self) {
        let now = self.cluster.now();
        let Some(session) = &mut self.branch_state.session else { return };
        session.reveal_hint(now);

        let shown = session.hints(now).len() as u16;
        if let Some(help) = self.help_used() {
            help.hints = help.hints.max(shown);
        }
    }

    /// Answers the quiz, and counts the attempt unless it repeats or follows a correct one.
    pub(crate) fn answer_quiz(&mut self, option: usize) {
        let Some(session) = &mut self.branch_state.session else { return };
        let Some(quiz) = &session.scenario().steps[session.at()].quiz else { return };
        let is_attempt =
            session.progress().answer.is_none_or(|last| last != option && last != quiz.answer);
        session.answer(option);

        if is_attempt && let Some(help) = self.help_used() {
            help.quiz_attempts = help.quiz_attempts.saturating_add(1);
        }
    }

    /// Returns the lesson progress, including progress that is waiting to be restored.
    pub(crate) fn lesson_progress(&self) -> Option<LessonProgress> {
        let pending = self.opening.progress.clone();
        let progress = pending.or_else(|| self.last_lesson().map(LessonSession::progress))?;
        let skip_record = self.skip_record.clone();
        Some(LessonProgress {
            help: self.help.clone(),
            skip_record,
            ..progress.in_cluster(self.live())
        })
    }

    /// Stores the progress to restore after the replay. Until then, every action since the lesson
    /// opened is attributed to the current user.
    pub(super) fn expect_progress(&mut self, progress: Option<LessonProgress>) {
        self.opening.progress = progress;
        if let Some(session) = &mut self.branch_state.session {
            let opens = Instant::START + session.scenario().opens;
            session.set_begun(0, opens.min(session.opened()));
            if let Some(progress) = &self.opening.progress {
                session.mark_skipped(&progress.skipped);
                session.mark_rebuilt(progress.rebuilt);
                session.mark_inherited(progress.inherited);
            }
        }
    }

    /// Restores that progress. Called when the replay reaches the opening time.
    pub(crate) fn restore_progress(&mut self) {
        if let Some(progress) = self.opening.progress.take()
            && let Some(session) = &mut self.branch_state.session
        {
            session.resume(&progress);
        }
    }

    /// Returns the lesson's name, while an exam or a class link locks it.
    pub fn locked_lesson(&self) -> Option<&str> {
        self.locked_lesson.as_deref()
    }

    /// Locks the lesson if it's called `name`. The page may have meant an earlier run.
    pub(crate) fn lock(&mut self, name: &str) {
        if self.last_lesson().is_some_and(|lesson| lesson.scenario().name == name) {
            self.locked_lesson = Some(name.into());
        }
    }

    /// Returns whether a command would show the user a copy of a locked lesson's file.
    pub(crate) fn refuses(&self, command: &Command) -> bool {
        let copies_file = matches!(
            command,
            Command::Author(AuthorCommand::Open(
                DraftSource::Lesson | DraftSource::Cluster | DraftSource::Chapter
            )) | Command::Files(FileCommand::RecordScene(_))
                | Command::Tutorial(TutorialCommand::CommandScene)
        );
        copies_file && self.locked_lesson.is_some()
    }

    /// Returns why the problems must not be shown, if that is so.
    pub(crate) fn reason_to_hide_problems(&self) -> Option<&'static str> {
        let now = self.cluster.now();
        // After a rewind, the lesson's step of that time counts as well as the current one.
        let past = self.suspended.as_ref().and(self.branch_state.lesson(now));
        let mut lessons = self.branch_state.session.iter().chain(past);

        // An exam can have any lesson as a task, and the worker knows only that it's locked.
        if self.locked_lesson.is_some() {
            Some(t!("problems-off-while-locked"))
        } else if lessons.any(|lesson| hides_diagnosis(&lesson.state(now))) {
            Some(t!("problems-off-in-step"))
        } else {
            None
        }
    }
}

fn starts_same_cluster(old: &Scenario, new: &Scenario) -> bool {
    old.cluster == new.cluster
        && old.seed == new.seed
        && old.images == new.images
        && old.outside == new.outside
        && old.manifests == new.manifests
        && old.files == new.files
        && old.timeline == new.timeline
}
