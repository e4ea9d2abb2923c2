//! Validates a lesson by playing it: the solutions must work at every clock speed, no step may pass
//! without action, and each wrong solution must trigger its hint.

mod learner;
mod rehearsal;
mod skip;
#[cfg(test)]
mod tests;

use std::fmt;
use std::rc::Rc;

use base::{BTreeSet, Duration, Str};

use crate::check::Verdict;
use crate::file::{Feedback, Scenario, Step};
use crate::markdown;
use crate::read::Invalid;
use crate::session::LessonSession;
use base::span::format_span;
use learner::{Learner, Speed};

pub use rehearsal::Rehearsal;
pub use skip::{Way, way_to};

/// How long to wait to confirm that a step doesn't pass without action.
const WAIT: Duration = Duration::secs(300);
/// The longest allowed hint delay. Learners won't see later hints.
const HINT_MAX: Duration = Duration::secs(900);
/// How long to let the cluster settle after a step.
const SETTLE: Duration = Duration::secs(60);
/// How long a wrong solution may take to trigger its hint.
const FEEDBACK_MAX: Duration = Duration::secs(180);
/// How many variants to test. More are tested if that's needed to cover every value once.
const VARIANTS: u64 = 6;
/// How many variants to check the symptom in. This is much cheaper than playing them.
const SYMPTOM_VARIANTS: u64 = 64;

/// The result of validating a lesson.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Validation {
    /// The number of steps.
    pub steps: usize,
    /// The number of hints.
    pub hints: usize,
    /// The number of wrong solutions tested.
    pub wrong: usize,
    /// The number of variants tested, or 0 if the lesson has none.
    pub variants: u64,
    /// The problems found. Empty if the lesson is valid.
    pub findings: Vec<Finding>,
}

/// A problem found by validation.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Finding {
    /// The step name, or empty for the lesson as a whole.
    pub step: Str,
    /// A description of the problem.
    pub what: String,
}

impl fmt::Display for Finding {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        if !self.step.is_empty() {
            write!(f, "step {}: ", self.step)?;
        }
        f.write_str(&self.what)
    }
}

/// Validates a lesson file. Fails if the file can't be parsed.
pub fn validate(text: &str) -> Result<Validation, Invalid> {
    validate_with(text, Coverage::FULL)
}

/// Like [`validate`], but only for the first variant at normal speed, which is several times faster.
pub fn validate_first_variant(text: &str) -> Result<Validation, Invalid> {
    validate_with(text, Coverage::FIRST_VARIANT)
}

/// How many ways of playing a lesson to test.
#[derive(Clone, Copy)]
struct Coverage {
    variants_max: usize,
    other_speeds: &'static [Speed],
}

impl Coverage {
    const FULL: Self = Self { variants_max: usize::MAX, other_speeds: &[Speed::SLOW, Speed::FAST] };
    const FIRST_VARIANT: Self = Self { variants_max: 1, other_speeds: &[] };
}

fn validate_with(text: &str, coverage: Coverage) -> Result<Validation, Invalid> {
    let lesson = Rc::new(Scenario::parse(text)?);
    let mut variants = lesson.variant.sample(VARIANTS);
    variants.truncate(coverage.variants_max);

    let mut findings: Vec<Finding> = lesson.steps.iter().flat_map(static_findings).collect();
    findings.extend(check_symptom(text, &lesson, coverage)?);
    findings.extend(play(&lesson, Speed::NORMAL, true));

    // Only try other speeds and variants if the lesson works at normal speed.
    if findings.is_empty() {
        for speed in coverage.other_speeds {
            findings.extend(play(&lesson, *speed, false));
        }
        for number in variants.iter().skip(1) {
            let variant = Rc::new(Scenario::parse_variant(text, *number)?);
            for finding in play(&variant, Speed::NORMAL, true) {
                let what = format!("in variant {number}, {}", finding.what);
                findings.push(Finding { what, ..finding });
            }
        }
    }

    let count = |of: fn(&Step) -> usize| lesson.steps.iter().map(of).sum();
    Ok(Validation {
        steps: lesson.steps.len(),
        hints: count(|step| step.hints.len()),
        wrong: count(|step| step.wrong.len()),
        variants: variants.len() as u64,
        findings,
    })
}

/// Reports the `symptom` checks that fail when the lesson opens, for each variant.
fn check_symptom(
    text: &str,
    lesson: &Scenario,
    coverage: Coverage,
) -> Result<Vec<Finding>, Invalid> {
    let mut findings = Vec::new();
    if lesson.symptom.is_empty() {
        return Ok(findings);
    }

    let mut variants = lesson.variant.sample(SYMPTOM_VARIANTS);
    variants.truncate(coverage.variants_max);
    for number in if variants.is_empty() { vec![0] } else { variants } {
        let variant = Rc::new(Scenario::parse_variant(text, number)?);
        // `play` reports a lesson that can't start.
        let Ok(learner) = Learner::start(&variant, Speed::NORMAL) else { continue };
        let prefix = match lesson.variant.count() {
            0 => String::new(),
            _ => format!("in variant {number}, "),
        };
        for check in &variant.symptom {
            if learner.verdict_since_start(check) != Verdict::True {
                let check = check.describe();
                let what = format!("{prefix}the symptom is missing when the lesson opens: {check}");
                findings.push(Finding { step: Str::new(), what });
            }
        }
    }
    Ok(findings)
}

/// Returns the problems in a step that can be found without running it.
fn static_findings(step: &Step) -> Vec<Finding> {
    let late = step.hints.iter().any(|hint| hint.after > HINT_MAX);
    let fails = step.wrong.iter().any(|wrong| wrong.feedback == Feedback::Failed);
    let lacks = [
        (step.checks.is_empty() && !step.unchecked, "no checks are defined".to_owned()),
        (step.solution.is_empty() && !step.unchecked, "no solution is defined".to_owned()),
        (late, format!("a hint's \"after\" is longer than {}", format_span(HINT_MAX))),
        (
            !markdown::has_valid_actions(&step.text),
            "the text has a {do} with an unknown action".to_owned(),
        ),
        (
            step.failed.is_some() && !fails,
            "the \"failed\" condition is untested: add a \"wrong\" entry with \"failed: true\""
                .to_owned(),
        ),
    ];
    let lacks = lacks.into_iter().filter(|(is_so, _)| *is_so);
    lacks.map(|(_, what)| Finding { step: step.name.clone(), what }).collect()
}

/// Plays the lesson's solutions. With `thorough`, also tests waiting, hints, and the alternative and
/// wrong solutions.
fn play(lesson: &Rc<Scenario>, pace: Speed, thorough: bool) -> Vec<Finding> {
    let mut learner = match Learner::start(lesson, pace) {
        Ok(learner) => learner,
        Err(error) => {
            let what = format!("the manifests were rejected: {error}");
            return vec![Finding { step: Str::new(), what }];
        }
    };
    let is_exam_task = crate::catalog::task_names().any(|name| lesson.name == name);

    let mut findings = Vec::new();
    for step in &lesson.steps {
        let mut note = |what: String| findings.push(Finding { step: step.name.clone(), what });
        let mut seen = BTreeSet::new();
        if thorough && !step.unchecked {
            check_initial_state(&learner, step).into_iter().for_each(&mut note);
            wait(&learner, step, is_exam_task, &mut seen).into_iter().for_each(&mut note);
            check_wrong_solutions(&learner, step, &mut seen).into_iter().for_each(&mut note);
            check_rejected_solutions(&learner, step).into_iter().for_each(&mut note);
            check_alternatives(&learner, step).into_iter().for_each(&mut note);
        }

        let printed = learner.solve(step);
        if !learner.session.is_step_done() {
            let missing = learner.session.missing().join(" ");
            note(format!(
                "at {}, the solution doesn't pass the checks. {missing} Output:\n{printed}",
                pace.name
            ));
            return findings;
        }

        if thorough {
            learner.rest(SETTLE);
            seen.extend(&learner.seen);
            check_unused_parts(&learner, step, &seen).into_iter().for_each(&mut note);
        }
        learner.next();
    }
    findings
}

/// Reports the hints of a solved step that aren't among those `seen`, and a prediction without an
/// outcome.
fn check_unused_parts(learner: &Learner, step: &Step, seen: &BTreeSet<usize>) -> Vec<String> {
    let unseen = step.hints.iter().enumerate().filter(|(index, _)| !seen.contains(index));
    let mut problems: Vec<String> =
        unseen.map(|(_, hint)| format!("nothing triggers the hint {:?}", &*hint.text)).collect();

    let needs_outcome =
        step.predict.as_ref().is_some_and(|predict| predict.answer.depends_on_run());
    if needs_outcome && !learner.session.has_outcome() {
        problems.push("the event that the prediction asks about never happens".into());
    }
    problems
}

/// Reports checks that already pass when the step opens, and `keep` checks that don't.
fn check_initial_state(learner: &Learner, step: &Step) -> Vec<String> {
    let failures = step.checks.iter().filter_map(|check| {
        let is_true = learner.verdict(check) == Verdict::True;
        let what = check.describe();
        match (is_true, check.keep) {
            (true, false) => Some(format!(
                "check already passes when the step opens: {what}. Set \"keep: true\" if it must stay true"
            )),
            (false, true) => Some(format!("check has \"keep: true\" but fails when the step opens: {what}")),
            _ => None,
        }
    });
    failures.collect()
}

/// Reports a step that passes or fails when the learner only answers the quiz and waits. An exam
/// task has partial credit, so none of its checks may pass, even for a moment.
fn wait(
    learner: &Learner,
    step: &Step,
    is_exam_task: bool,
    seen: &mut BTreeSet<usize>,
) -> Vec<String> {
    let mut learner = learner.clone();
    learner.answer(step);
    let longest = step.hints.iter().map(|hint| hint.after).max().unwrap_or_default();
    let most = WAIT.max(longest.min(HINT_MAX) + Duration::secs(1));
    let earns = |session: &LessonSession| is_exam_task && session.has_progress();
    let solved = learner.until(most, |it| it.is_step_done() || it.has_failed() || earns(it));
    seen.extend(&learner.seen);
    let how = match (learner.session.has_failed(), learner.session.is_step_done()) {
        (true, _) => "fails",
        (false, true) => "passes",
        (false, false) => "earns partial credit",
    };
    solved
        .map(|after| format!("the step {how} without any action after {}", format_span(after)))
        .into_iter()
        .collect()
}

/// Runs each alternative solution, and reports those that don't complete the step.
fn check_alternatives(learner: &Learner, step: &Step) -> Vec<String> {
    let mut findings = Vec::new();
    for (number, actions) in (1..).zip(&step.alternatives) {
        let mut learner = learner.clone();
        let printed = learner.solve_with(step, actions);
        if !learner.session.is_step_done() {
            let missing = learner.session.missing().join(" ");
            findings.push(format!(
                "alternative {number} doesn't pass the checks. {missing} Output:\n{printed}"
            ));
        }
    }
    findings
}

/// Reports the wrong solutions with `rejected: true` that pass every check in the settled cluster.
fn check_rejected_solutions(learner: &Learner, step: &Step) -> Vec<String> {
    let opened = learner.cluster().now();
    let mut solved = learner.clone();
    if step.wrong.iter().any(|wrong| wrong.after_solution) {
        solved.solve(step);
    }

    let mut findings = Vec::new();
    for wrong in step.wrong.iter().filter(|wrong| wrong.feedback == Feedback::Rejected) {
        let mut learner = if wrong.after_solution { &solved } else { learner }.clone();
        let printed = learner.act(&wrong.what);
        learner.leap(SETTLE);
        if step.checks.iter().all(|check| check.failure(&learner.world(), opened).is_none()) {
            let way = wrong.what.words();
            findings.push(format!(
                "`{way}` is listed under \"wrong\" but passes the checks. Output:\n{printed}"
            ));
        }
    }
    findings
}

/// Runs each wrong solution, and reports those that don't trigger their hint or failure, or that
/// complete the step once the cluster has settled.
fn check_wrong_solutions(
    learner: &Learner,
    step: &Step,
    seen: &mut BTreeSet<usize>,
) -> Vec<String> {
    let mut findings = Vec::new();
    for wrong in step.wrong.iter().filter(|wrong| wrong.feedback != Feedback::Rejected) {
        let mut learner = learner.clone();
        learner.answer(step);
        let printed = learner.act(&wrong.what);
        let way = wrong.what.words();
        let has_feedback = match wrong.feedback {
            Feedback::Hint(number) => learner.until_hint(FEEDBACK_MAX, number),
            _ => learner.until(FEEDBACK_MAX, LessonSession::has_failed).is_some(),
        };
        if !has_feedback {
            let aim = match wrong.feedback {
                Feedback::Hint(number) => format!("the hint {:?}", &*step.hints[number].text),
                _ => "the \"failed\" condition".into(),
            };
            findings.push(format!("`{way}` doesn't trigger {aim}. Output:\n{printed}"));
        } else if learner.until(SETTLE, LessonSession::is_step_done).is_some() {
            findings.push(format!("`{way}` is listed under \"wrong\" but completes the step"));
        }
        seen.extend(&learner.seen);
    }
    findings
}
