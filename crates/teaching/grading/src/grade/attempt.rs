//! Grades one student's run of one lesson.

use std::rc::Rc;

use compat::{Change, Compat};
use i18n::t;
use protocol::{ActionSource, Graded, GradedRow as Row, StepResult};
use scenario::{Origin, Scenario, Share, catalog};

use crate::Submission;
use crate::assessment::Assessment;
use crate::final_state::{self, FinalState};
use crate::identity::{lesson_id, name_in};
use crate::replay::Replay;

/// The version that all early releases reported. It doesn't identify a build.
const UNVERSIONED: &str = "dev";
/// Maximum length of a submission's version when a note quotes it.
const VERSION_CHARS_MAX: usize = 40;

/// One lesson of a submission.
pub(super) struct Attempt {
    submission: Rc<Submission>,
    /// Whether the submission is older than [`Change::GradingRules`].
    has_early_rules: bool,
    pub run: Share,
    pub lesson: Rc<Scenario>,
    /// Whether the replay may differ from the student's run, because they worked on another text of
    /// the lesson or their pauses were shortened.
    pub may_differ: bool,
    /// What is known before the replay.
    pub row: Row,
}

/// The replay of an [`Attempt`].
pub(super) struct Grading {
    assessment: Assessment,
    /// For an exam task, the run after the submission.
    final_state: Option<FinalState>,
}

impl Grading {
    /// Does one unit of work. Returns true while there is more to do.
    pub fn work(&mut self) -> Result<bool, String> {
        if let Some(final_state) = &mut self.final_state {
            return final_state.work();
        }

        let is_running = self.assessment.work()?;
        if !is_running && !self.assessment.exact.evaluates_checks {
            self.final_state = Some(FinalState::new(self.assessment.exact.clone()));
            return Ok(true);
        }
        Ok(is_running)
    }
}

impl Attempt {
    pub fn new(
        submission: Rc<Submission>,
        run: Share,
        mut lesson: Scenario,
        compat: Compat,
    ) -> Attempt {
        let release = submission.format.release(&run);
        let has_early_rules = !compat.in_release(release).has(Change::GradingRules);
        let mut help = Vec::new();
        if has_early_rules {
            lesson.compare_literally();
        } else {
            help.extend(run.standing.iter().flat_map(|progress| &progress.help));
            help.resize(lesson.steps.len(), Default::default());
        }

        let graded = Graded {
            name: submission.name.clone(),
            lesson: lesson.title.to_string(),
            lesson_id: lesson_id(&run.origin),
            steps: lesson.steps.len() as u32,
            deeds: run.log.lines().count() as u32,
            help,
            points_max: catalog::task(&lesson.name).map_or(0, |task| task.weight),
            ..Graded::default()
        };
        let row = Row {
            key: name_in(&graded.lesson_id).to_string(),
            lesson_name: lesson.name.to_string(),
            origin: origin_id(&run.origin),
            locks: submission.locks,
            graded,
            ..Row::default()
        };
        Attempt {
            submission,
            has_early_rules,
            run,
            lesson: Rc::new(lesson),
            may_differ: false,
            row,
        }
    }

    /// Gives the lesson its weight among several: a task's points, or else the number of steps.
    pub fn count_toward_total(&mut self) {
        self.row.weight =
            catalog::task(&self.lesson.name).map_or(self.row.graded.steps, |task| task.weight);
    }

    /// Returns false for a lesson that is only listed in the submission.
    pub fn is_started(&self) -> bool {
        self.has_early_rules || self.run.moment.is_some() || !self.run.log.is_empty()
    }

    /// Returns the quiz option chosen in the open step.
    pub fn answer(&self) -> Option<usize> {
        let saved = self.run.standing.as_ref().filter(|_| !self.has_early_rules);
        self.submission.answer.or(saved.and_then(|progress| progress.answer))
    }

    /// Starts grading with a replay that hasn't run yet.
    pub fn grading(&self, mut replay: Replay, version: &str) -> Grading {
        let is_task = catalog::task(&self.lesson.name).is_some() && self.lesson.steps.len() == 1;
        let grades_final_state = is_task && !self.has_early_rules;
        replay.evaluates_checks = !grades_final_state;

        // A cluster that gets time to settle needs no retries.
        let needs_no_retries = grades_final_state || is_made_with(&self.submission, version);
        Grading { assessment: Assessment::new(replay, needs_no_retries), final_state: None }
    }

    pub fn rejected(self, why: String) -> Row {
        let graded = Graded { name: self.row.graded.name, notes: vec![why], ..Graded::default() };
        Row { graded, ..self.row }
    }

    pub fn not_started(mut self) -> Row {
        self.row.graded.results = vec![StepResult::Unreached; self.lesson.steps.len()];
        self.row.graded.missing = t!("grade-not-started").into();
        Row { log: Some(self.run.log.to_string()), ..self.row }
    }

    /// Returns the result of a finished replay.
    pub fn graded(mut self, grading: Grading, version: &str) -> Row {
        let Grading { assessment, final_state } = grading;
        let progress = self.run.standing.clone().unwrap_or_default();
        let inherited =
            if self.has_early_rules { 0 } else { progress.inherited.max(progress.first) };

        let graded = &mut self.row.graded;
        graded.results = assessment.results(inherited);
        graded.skipped = assessment.skipped();
        graded.missing = assessment.missing();
        graded.done =
            graded.results.iter().filter(|result| **result == StepResult::Done).count() as u32;
        graded.percent = (graded.done * 100 + graded.steps / 2) / graded.steps;
        if let Some(final_state) = final_state.filter(|_| graded.results == [StepResult::Stuck]) {
            score_task(graded, &final_state);
        }

        if !self.may_differ {
            graded.notes.extend(mismatch(&assessment, &self.submission, version));
        }
        if (1..self.lesson.steps.len()).contains(&progress.rebuilt) {
            graded.notes.push(t!("grade-rebuilt", step = progress.rebuilt + 1));
        }
        if inherited > 0 {
            graded.notes.push(t!("grade-inherited", step = inherited));
        }

        graded.took = assessment.took().as_micros().max(0) as u64;
        graded.link = self.run.to_fragment();
        graded.transcript = assessment.exact.transcript.unwrap_or_default().entries;

        // The log has the commands that Skip ran, and lacks those that it replaced.
        let count =
            |source| graded.transcript.iter().filter(|entry| entry.source == source).count();
        let [replaced, solution] = [ActionSource::Replaced, ActionSource::Solution].map(count);
        graded.deeds = (graded.deeds + replaced as u32).saturating_sub(solution as u32);
        Row { log: Some(self.run.log.to_string()), ..self.row }
    }
}

/// Returns a short text that differs between lessons, and between their variants.
fn origin_id(origin: &Origin) -> String {
    match origin {
        Origin::Lesson(text) | Origin::File(text) => {
            base::fnv::extend(base::fnv::OFFSET_64, text.as_bytes()).to_string()
        }
        Origin::Bare { .. } => String::new(),
    }
}

fn score_task(graded: &mut Graded, final_state: &FinalState) {
    let failed = final_state.checks.iter().filter(|check| !check.passed);
    let missing: Vec<String> = failed
        .map(|check| {
            t!(
                "grade-check-failed",
                check = check.text,
                expected = check.expected.replace('\n', "; "),
                actual = check.actual.replace('\n', "; ")
            )
        })
        .collect();

    graded.percent = final_state::percent(&final_state.checks);
    graded.missing = missing.join(" ");
    if missing.is_empty() {
        graded.done = 1;
        graded.results = vec![StepResult::Done];
    }
}

/// Returns whether a submission is known to come from this version. The runs of several lessons
/// may have been saved by an earlier version than the one that submitted them.
fn is_made_with(submission: &Submission, version: &str) -> bool {
    submission.build == version && version != UNVERSIONED && submission.other_links.is_empty()
}

/// Explains why a replay doesn't match its submission, or returns `None` if it does.
///
/// The same commands can lead to a different state in another version, so a mismatch is evidence of
/// editing only when both versions are known to be equal.
fn mismatch(assessment: &Assessment, submission: &Submission, version: &str) -> Option<String> {
    let replay = &assessment.exact;
    let edited = match replay.matches_trace() {
        Some(false) => t!("grade-edited-state"),
        _ if replay.claims_later_step() || assessment.needed_more_time() => {
            t!("grade-edited-step")
        }
        _ => return None,
    };
    if is_made_with(submission, version) {
        return Some(edited.into());
    }

    // Another version has its own trace hashes, so the outcomes and the steps decide.
    let verification = replay.verify();
    let has_all_steps =
        !replay.evaluates_checks || replay.steps_checked() >= replay.steps_claimed();
    if verification.has_outcomes && verification.differences.is_empty() && has_all_steps {
        return None;
    }

    let printable = submission.build.chars().filter(char::is_ascii_graphic);
    let made_with: String = printable.take(VERSION_CHARS_MAX).collect();
    let mut note = match submission.other_links.is_empty() {
        true => t!("grade-other-version", version = made_with),
        false => t!("grade-unverified").into(),
    };
    if verification.has_outcomes {
        for difference in &verification.differences {
            note.extend([" ", &difference.describe(cluster::Command::words)]);
        }
    }
    Some(note)
}
