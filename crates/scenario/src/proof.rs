//! Proves a lesson: that it can be done as it says, at each speed, that nothing is done by itself, and that those who go
//! astray are told so.

mod learner;
mod way;

use std::fmt;
use std::rc::Rc;

use base::{BTreeSet, Duration, Str};

use crate::check::Verdict;
use crate::file::{Leads, Scenario, Step};
use crate::prose;
use crate::read::Invalid;
use crate::session::Session;
use crate::span::format_span;
use learner::{Learner, Pace};

pub use way::{Way, way_to};

/// Nobody solves a step by waiting for so long.
const WAIT: Duration = Duration::secs(300);
/// Hints that come later are never read.
const HINT_MAX: Duration = Duration::secs(900);
/// Until what a step left behind has come to rest.
const SETTLE: Duration = Duration::secs(60);
/// Within so much time a wrong way has led to its hint.
const ASTRAY: Duration = Duration::secs(180);
/// Of a lesson with more variants so many are tried, or as many as it takes to see each value once.
const VARIANTS: u64 = 6;

/// What was found out about a lesson.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Proof {
    /// How many steps it has.
    pub steps: usize,
    /// How many hints.
    pub hints: usize,
    /// How many wrong ways were tried.
    pub wrong: usize,
    /// How many variants were tried; 0 for a lesson without.
    pub variants: u64,
    /// What is wrong with it; nothing where it is proven.
    pub flaws: Vec<Flaw>,
}

/// Something wrong with a lesson.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Flaw {
    /// The step; empty for the lesson as a whole.
    pub step: Str,
    /// What is wrong.
    pub what: String,
}

impl fmt::Display for Flaw {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        if !self.step.is_empty() {
            write!(f, "step {}: ", self.step)?;
        }
        f.write_str(&self.what)
    }
}

/// Proves the lesson of a file. The error says why it cannot be read.
pub fn prove(text: &str) -> Result<Proof, Invalid> {
    let lesson = Rc::new(Scenario::parse(text)?);
    let variants = lesson.variant.sample(VARIANTS);
    let count = |of: fn(&Step) -> usize| lesson.steps.iter().map(of).sum();
    let mut flaws: Vec<Flaw> = lesson.steps.iter().flat_map(unfinished).collect();
    flaws.extend(walk(&lesson, Pace::USUAL, true));
    // A lesson that cannot be done at one speed is not looked at with others.
    if flaws.is_empty() {
        flaws.extend([Pace::SLOW, Pace::FAST].into_iter().flat_map(|p| walk(&lesson, p, false)));
        for number in variants.iter().skip(1) {
            let other = Rc::new(Scenario::parse_variant(text, *number)?);
            let found = walk(&other, Pace::USUAL, true).into_iter();
            let told =
                |flaw: Flaw| Flaw { what: format!("in variant {number}, {}", flaw.what), ..flaw };
            flaws.extend(found.map(told));
        }
    }
    Ok(Proof {
        steps: lesson.steps.len(),
        hints: count(|step| step.hints.len()),
        wrong: count(|step| step.wrong.len()),
        variants: variants.len() as u64,
        flaws,
    })
}

/// What a step lacks, without a look at the cluster.
fn unfinished(step: &Step) -> Vec<Flaw> {
    let late = step.hints.iter().any(|hint| hint.after > HINT_MAX);
    let fails = step.wrong.iter().any(|wrong| wrong.leads == Leads::Failed);
    let lacks = [
        (step.checks.is_empty(), "no checks are defined".to_owned()),
        (step.solution.is_empty(), "no solution is defined".to_owned()),
        (late, format!("a hint's \"after\" is longer than {}", format_span(HINT_MAX))),
        (!prose::can_be_done(&step.text), "the text has a {do} with an unknown action".to_owned()),
        (
            step.failed.is_some() && !fails,
            "the \"failed\" condition is untested: add a \"wrong\" entry with \"failed: true\""
                .to_owned(),
        ),
    ];
    let lacks = lacks.into_iter().filter(|(is_so, _)| *is_so);
    lacks.map(|(_, what)| Flaw { step: step.name.clone(), what }).collect()
}

/// Goes through a lesson as it says; `closely` also looks at what happens to those who do not.
fn walk(lesson: &Rc<Scenario>, pace: Pace, closely: bool) -> Vec<Flaw> {
    let mut flaws = Vec::new();
    let mut learner = match Learner::sit_down(lesson, pace) {
        Ok(learner) => learner,
        Err(why) => {
            return vec![Flaw {
                step: Str::new(),
                what: format!("the manifests were rejected: {why}"),
            }];
        }
    };
    for step in &lesson.steps {
        let mut note = |what: String| flaws.push(Flaw { step: step.name.clone(), what });
        let mut seen = BTreeSet::new();
        if closely {
            already(&learner, step).into_iter().for_each(&mut note);
            wait(&learner, step, &mut seen).into_iter().for_each(&mut note);
            stray(&learner, step, &mut seen).into_iter().for_each(&mut note);
        }
        let printed = learner.solve(step);
        if !learner.session.is_step_done() {
            let missing = learner.session.missing().join(" ");
            note(format!(
                "at {}, the solution doesn't pass the checks. {missing} Output:\n{printed}",
                pace.name
            ));
            return flaws;
        }
        if closely {
            learner.rest(SETTLE);
            seen.extend(&learner.seen);
            let unseen = (0..step.hints.len()).filter(|number| !seen.contains(number));
            unseen
                .map(|number| format!("nothing triggers the hint {:?}", &*step.hints[number].text))
                .for_each(&mut note);
            if matches!(&step.predict, Some(p) if p.truth.is_of_run())
                && !learner.session.has_come()
            {
                note("the event that the prediction asks about never happens".into());
            }
        }
        learner.next();
    }
    flaws
}

/// The checks that are true when the step opens, though they should not be; and the other way round.
fn already(learner: &Learner, step: &Step) -> Vec<String> {
    let told = step.checks.iter().filter_map(|check| {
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
    told.collect()
}

/// What happens to somebody who does nothing but answer the question.
fn wait(learner: &Learner, step: &Step, seen: &mut BTreeSet<usize>) -> Vec<String> {
    let mut learner = learner.clone();
    learner.answer(step);
    let longest = step.hints.iter().map(|hint| hint.after).max().unwrap_or_default();
    let most = WAIT.max(longest.min(HINT_MAX) + Duration::secs(1));
    let solved = learner.until(most, |session| session.is_step_done() || session.has_failed());
    seen.extend(&learner.seen);
    let how = if learner.session.has_failed() { "fails" } else { "passes" };
    solved
        .map(|after| format!("the step {how} without any action after {}", format_span(after)))
        .into_iter()
        .collect()
}

/// What happens to those who take the wrong ways.
fn stray(learner: &Learner, step: &Step, seen: &mut BTreeSet<usize>) -> Vec<String> {
    let mut flaws = Vec::new();
    for wrong in &step.wrong {
        let mut learner = learner.clone();
        learner.answer(step);
        let printed = learner.act(&wrong.what);
        let way = wrong.what.words();
        let told = match wrong.leads {
            Leads::Hint(number) => learner.until_hint(ASTRAY, number),
            Leads::Failed => learner.until(ASTRAY, Session::has_failed).is_some(),
        };
        if !told {
            let aim = match wrong.leads {
                Leads::Hint(number) => format!("the hint {:?}", &*step.hints[number].text),
                Leads::Failed => "the \"failed\" condition".into(),
            };
            flaws.push(format!("`{way}` doesn't trigger {aim}. Output:\n{printed}"));
        } else if learner.session.is_step_done() {
            flaws.push(format!("`{way}` is listed under \"wrong\" but completes the step"));
        }
        seen.extend(&learner.seen);
    }
    flaws
}
