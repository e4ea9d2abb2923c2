//! Mutation testing for the checks of a lesson, as in `orrery lesson check --mutate`.
//!
//! A mutant is a step's solution with one change. It runs on a fork of the cluster, and must fail
//! the checks if it contradicts the step's text, or pass them if it's only spelled differently.
//! Whether the text states a value is decided by matching words, so a step can list exceptions
//! under `accepted`.

mod command;
mod document;
mod respell;
mod shortcuts;
mod statement;
mod tree;
mod trial;
mod values;
mod widen;

use api::Json;
use base::BTreeSet;
use base::glob::{self, Wildcards};
use scenario::{Finding, Invalid, Scenario, Step, TimelineEvent, catalog};

use statement::Statement;
use trial::{Baseline, Fork, Grading, Outcome};

/// The most mutants that run for one step.
const MUTANTS_MAX: usize = 2_000;

/// How many variants to test. More are tested if that's needed to cover every value once.
const VARIANTS: u64 = 2;

/// Which variants of a lesson to test.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Variants {
    /// The one that the file selects.
    First,
    /// Enough to cover every value of every variable.
    Covering,
}

/// Which mutants to run.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Scope {
    /// Those that can lead to a finding.
    Stated,
    /// Also the changes that the text seems to leave free, for the author to review.
    All,
}

/// The result of mutating a lesson's solutions.
#[derive(Clone, Debug, Default)]
pub struct Report {
    /// The number of changed solutions that ran.
    pub changes: usize,
    /// The number of equivalent spellings that ran.
    pub respellings: usize,
    /// The number of results that an `accepted` entry excuses.
    pub accepted: usize,
    /// Wrong solutions that pass, equivalent ones that fail, and stale `accepted` entries.
    pub findings: Vec<Finding>,
    /// Changes that pass and that the text doesn't mention. Empty without [`Scope::All`].
    pub free: Vec<Finding>,
    /// The step name and index of each `accepted` entry that has matched.
    matched: BTreeSet<(base::Str, usize)>,
}

/// Runs the mutants of every step's solution in a lesson file, and stops after the first variant
/// with findings. Fails if the file can't be parsed.
pub fn mutate(text: &str, scope: Scope, variants: Variants) -> Result<Report, Invalid> {
    let lesson = Scenario::parse(text)?;
    let mut report = Report::default();
    mutate_variant(&lesson, scope, &mut report);

    for number in lesson.variant.sample(VARIANTS) {
        if variants == Variants::First || !report.findings.is_empty() {
            // An `accepted` entry may be for a variant that didn't run, so none counts as stale.
            return Ok(report);
        }

        let other = Scenario::parse_variant(text, number)?;
        if other.variant != lesson.variant {
            mutate_variant(&other, Scope::Stated, &mut report);
        }
        for finding in &mut report.findings {
            finding.what.insert_str(0, &format!("in variant {number}, "));
        }
    }

    for step in &lesson.steps {
        for (index, entry) in step.accepted.iter().enumerate() {
            if !report.matched.contains(&(step.name.clone(), index)) {
                let what = format!(
                    "the accepted change \"{}\" matches no finding: remove it",
                    entry.change
                );
                report.findings.push(Finding { step: step.name.clone(), what });
            }
        }
    }
    Ok(report)
}

fn mutate_variant(lesson: &Scenario, scope: Scope, report: &mut Report) {
    let is_exam_task = catalog::task_names().any(|name| lesson.name == name);
    let grading = if is_exam_task { Grading::FinalState } else { Grading::FirstPass };
    let mut start = match Fork::start(lesson) {
        Ok(start) => start,
        Err(why) => {
            let what = format!("the manifests were rejected: {why}");
            report.findings.push(Finding { step: "".into(), what });
            return;
        }
    };

    let documents =
        lesson.files.iter().flat_map(|(_, text)| manifest::parse(text).unwrap_or_default());
    let starters: Vec<Json> = documents.map(|document| document.value).collect();
    for step in &lesson.steps {
        match Baseline::play(start, step, grading) {
            Ok(baseline) => {
                report.test_step(step, &baseline, &starters, scope);
                start = baseline.into_next_step();
            }
            Err(why) => {
                let what = format!("the solution doesn't pass, so it can't be mutated: {why}");
                report.findings.push(Finding { step: step.name.clone(), what });
                break;
            }
        }
    }
}

impl Report {
    fn test_step(&mut self, step: &Step, baseline: &Baseline<'_>, starters: &[Json], scope: Scope) {
        let finding = |what| Finding { step: step.name.clone(), what };
        let mut mutants =
            if step.unchecked { Vec::new() } else { mutants(step, baseline, starters) };
        mutants.retain(|mutant| scope == Scope::All || mutant.expected != Expected::Free);
        if mutants.len() > MUTANTS_MAX {
            let what = format!("the solution has more than {MUTANTS_MAX} mutants: split the step");
            self.findings.push(finding(what));
            return;
        }

        let mut reported: Vec<&str> = Vec::new();
        for Mutant { name, detail, expected, result: actions } in &mutants {
            if reported.iter().any(|earlier| is_part_of(name, earlier)) {
                continue;
            }
            match expected {
                Expected::Pass => self.respellings += 1,
                Expected::Fail | Expected::Free => self.changes += 1,
            }

            let what = match (expected, baseline.attempt(actions, *expected)) {
                (Expected::Pass, Outcome::Failed(why)) => {
                    format!("an equivalent solution fails: \"{name}\" ({detail}). {why}")
                }
                (Expected::Fail, Outcome::Passed) => {
                    format!("a wrong solution passes: \"{name}\" ({detail})")
                }
                (Expected::Free, Outcome::Passed) => {
                    self.free.push(finding(format!("left free: \"{name}\" ({detail})")));
                    continue;
                }
                _ => continue,
            };

            reported.push(name);
            match step
                .accepted
                .iter()
                .position(|entry| glob::matches_with(Wildcards::Star, &entry.change, name))
            {
                Some(index) => {
                    self.accepted += 1;
                    self.matched.insert((step.name.clone(), index));
                }
                None => self.findings.push(finding(what)),
            }
        }
    }
}

/// What the checks should make of a mutant.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Expected {
    /// It contradicts the text.
    Fail,
    /// It means the same as the solution.
    Pass,
    /// The text doesn't seem to say.
    Free,
}

impl Expected {
    fn fail_if(is_stated: bool) -> Expected {
        if is_stated { Expected::Fail } else { Expected::Free }
    }
}

/// A document, command or whole solution with one change.
struct Mutant<T> {
    /// What `accepted` entries refer to, such as `drop Deployment/web spec.replicas`.
    name: String,
    /// The old or new value, for the report.
    detail: String,
    expected: Expected,
    result: T,
}

impl<T> Mutant<T> {
    /// Puts the changed part back into what it came from.
    fn map<U>(self, embed: impl FnOnce(T) -> U) -> Mutant<U> {
        let Mutant { name, detail, expected, result } = self;
        Mutant { name, detail, expected, result: embed(result) }
    }
}

fn mutants(
    step: &Step,
    baseline: &Baseline<'_>,
    starters: &[Json],
) -> Vec<Mutant<Vec<TimelineEvent>>> {
    let statement = Statement::parse(&step.text);
    let mut mutants = Vec::new();
    for (index, action) in step.solution.iter().enumerate() {
        let subject = format!("action {}", index + 1);
        let context =
            document::Context { statement: &statement, before: baseline.before(index), starters };
        let mut without = step.solution.clone();
        without.remove(index);

        // Solutions also show how to investigate, and a learner may skip those commands.
        let has_effect = match action {
            TimelineEvent::Run(line) => baseline.writes(index) || command::writes_file(line),
            _ => true,
        };
        if !has_effect && !matches!(baseline.attempt(&without, Expected::Free), Outcome::Failed(_))
        {
            continue;
        }
        if has_effect && !without.is_empty() {
            let name = format!("drop {subject}");
            let detail = values::abbreviate(&action.words());
            mutants.push(Mutant { name, detail, expected: Expected::Fail, result: without });
        }

        let (texts, to_action): (_, fn(base::Str) -> TimelineEvent) = match action {
            TimelineEvent::Apply(yaml) => (context.of_yaml(yaml, &subject), TimelineEvent::Apply),
            TimelineEvent::Run(line) => {
                (command::mutants(line, &subject, &context), TimelineEvent::Run)
            }
            TimelineEvent::Fail(_) | TimelineEvent::Fix(_) => continue,
        };
        let embed = |text: String| {
            let mut actions = step.solution.clone();
            actions[index] = to_action(text.into());
            actions
        };
        mutants.extend(texts.into_iter().map(|mutant| mutant.map(embed)));
    }

    mutants.extend(shortcuts::mutants(step, baseline));
    mutants
}

/// Returns whether `name` is the change `whole`, or drops a part of what that drops.
fn is_part_of(name: &str, whole: &str) -> bool {
    name.strip_prefix(whole).is_some_and(|rest| {
        rest.is_empty() || (whole.starts_with("drop ") && rest.starts_with(['.', '[', ' ']))
    })
}
