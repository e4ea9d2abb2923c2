//! Parses the steps of a lesson.

use base::{Duration, Str};

use crate::check::Check;
use crate::read::{Entry, Fields};
use crate::world::ChangeKind;

use super::checks::{self, CHANGES};
use super::environment::{self, ViewSpec};
use super::timeline::{TimelineEvent, action};

/// One step of a lesson.
#[derive(Clone, Debug, PartialEq)]
pub struct Step {
    /// The step's identifier, which translations refer to.
    pub name: Str,
    /// The instructions, in Markdown.
    pub text: Str,
    /// The diagram to show, in place of the one that follows from the checks.
    pub view: Option<ViewSpec>,
    /// The file to open in the editor, in place of the one that the text names. Empty for none.
    pub file: Option<Str>,
    /// The conditions for completing the step.
    pub checks: Vec<Check>,
    /// Hints for learners who are stuck or made a mistake.
    pub hints: Vec<Hint>,
    /// A prediction that the learner makes by selecting an item in the diagram.
    pub predict: Option<Predict>,
    /// The condition under which the step can no longer be completed.
    pub failed: Option<Failed>,
    /// The actions that complete the step, in order.
    pub solution: Vec<TimelineEvent>,
    /// Other correct solutions, used to validate that the checks accept them.
    pub alternatives: Vec<Vec<TimelineEvent>>,
    /// Common mistakes, each with the feedback that it must trigger.
    pub wrong: Vec<WrongSolution>,
    /// The findings of `orrery lesson check --mutate` that the author accepts.
    pub accepted: Vec<AcceptedChange>,
    /// A multiple-choice question.
    pub quiz: Option<Quiz>,
    /// Whether to hide the summary under the diagram, which would name the fault.
    pub hide_diagnosis: bool,
    /// Whether the diagrams offer handles, in place of the lesson's choice.
    pub handles: Option<bool>,
    /// Whether the step deliberately has no checks, so that the learner can continue at any time.
    pub unchecked: bool,
}

/// A hint that appears after a delay, or while a condition holds.
#[derive(Clone, Debug, PartialEq)]
pub struct Hint {
    /// How long the step must be open before the hint appears.
    pub after: Duration,
    /// A condition that must hold for the hint to be shown.
    pub when: Option<Check>,
    /// The hint, in Markdown.
    pub text: Str,
}

/// A question that the learner answers in the diagram before seeing what the cluster does.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Predict {
    /// The question text.
    pub ask: Str,
    /// What to select: a kind in lowercase, such as `node` or `pod`, or `part` for a cluster
    /// component.
    pub pick: Str,
    /// The correct answer.
    pub answer: PredictionAnswer,
}

/// The source of a prediction's correct answer.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum PredictionAnswer {
    /// A fixed name.
    Given(Str),
    /// The first object with a matching change since the step opened. If the question asks for a
    /// node, the node that this Pod runs on.
    First {
        /// The type of change.
        event: ChangeKind,
        /// The kind of the object.
        kind: Str,
        /// A label selector. Empty matches every object.
        selector: Str,
        /// The namespace of the object.
        namespace: Str,
    },
}

impl PredictionAnswer {
    /// Returns whether the answer depends on what happens in the run.
    pub fn depends_on_run(&self) -> bool {
        matches!(self, PredictionAnswer::First { .. })
    }
}

/// A state from which the step can't be completed.
#[derive(Clone, Debug, PartialEq)]
pub struct Failed {
    /// The condition that detects the state.
    pub when: Check,
    /// The explanation, in Markdown.
    pub text: Str,
}

/// A common wrong solution, used to validate the lesson's feedback.
#[derive(Clone, Debug, PartialEq)]
pub struct WrongSolution {
    /// The mistaken action.
    pub what: TimelineEvent,
    /// Whether the action follows the step's solution, and spoils it.
    pub after_solution: bool,
    /// The feedback that it must trigger.
    pub feedback: Feedback,
}

/// A change to the solution that mutation testing shouldn't report.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct AcceptedChange {
    /// The name of the change, in which `*` stands for any text.
    pub change: Str,
    /// Why the checks are right as they are.
    pub reason: Str,
}

/// The feedback that a wrong solution triggers.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Feedback {
    /// The step's hint with this index.
    Hint(usize),
    /// The step's `failed` condition.
    Failed,
    /// Only a check that fails once the cluster has settled.
    Rejected,
}

/// A multiple-choice question with one correct answer.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Quiz {
    /// The question text.
    pub ask: Str,
    /// The answers to choose from.
    pub options: Vec<Str>,
    /// The index of the correct option.
    pub answer: usize,
    /// For each option, why it is right or wrong, in Markdown. Empty if the file gives none.
    pub explain: Vec<Str>,
}

pub(super) fn step(fields: Fields<'_>) -> Option<Step> {
    let name = fields.required_text("name");
    let text = fields.required_text("text");
    let view = step_view(&fields);
    let file = fields.text("file");

    let checks = fields.objects("checks").into_iter().filter_map(checks::check).collect();
    let hints: Vec<Hint> = fields.objects("hints").into_iter().filter_map(hint).collect();
    let predict = fields.object("predict").and_then(predict);
    let failed = fields.object("failed").and_then(failed);

    let solution = solution_actions(fields.entries("solution"));
    let alternatives =
        fields.entry_lists("alternatives").into_iter().map(solution_actions).collect();
    let wrong = fields.objects("wrong").into_iter();
    let wrong =
        wrong.filter_map(|fields| wrong_solution(fields, &hints, failed.is_some())).collect();
    let accepted = fields.objects("accepted").into_iter().filter_map(accepted_change).collect();

    let quiz = fields.object("quiz").and_then(quiz);
    let hide_diagnosis = fields.flag("hideDiagnosis");
    let handles = fields.boolean("handles");
    let unchecked = fields.flag("unchecked");
    if unchecked && fields.has("checks") {
        fields.report_error("unchecked", "a step with \"unchecked: true\" can't have checks");
    }
    fields.finish();

    Some(Step {
        name: name?,
        text: text?,
        view,
        file,
        checks,
        hints,
        predict,
        failed,
        solution,
        alternatives,
        wrong,
        accepted,
        quiz,
        hide_diagnosis,
        handles,
        unchecked,
    })
}

pub(crate) fn step_view(step: &Fields<'_>) -> Option<ViewSpec> {
    let view = step.object("view").and_then(environment::view)?;
    if protocol::View::named(&view.diagram).is_none() {
        let names: Vec<_> = protocol::ROWS.iter().map(|row| row.name).collect();
        let why = format!("{:?} is not a diagram: use one of {}", &*view.diagram, names.join(", "));
        step.report_error("view", why);
    }
    Some(view)
}

pub(crate) fn solution_actions(entries: Vec<Entry<'_>>) -> Vec<TimelineEvent> {
    entries.into_iter().filter_map(solution_action).collect()
}

/// Parses a solution entry: a command line, or an object for any other action.
fn solution_action(entry: Entry<'_>) -> Option<TimelineEvent> {
    match entry {
        Entry::Text(line) => Some(TimelineEvent::Run(line)),
        Entry::Object(fields) => {
            let what = action(&fields);
            fields.finish();
            what
        }
    }
}

fn hint(fields: Fields<'_>) -> Option<Hint> {
    let after = fields.span("after");
    let when = fields.object("when").map(checks::check);
    let text = fields.required_text("text");
    if !fields.has("after") && !fields.has("when") {
        fields.report_error("", "a hint needs \"after\", a duration, or \"when\", a check");
    }
    fields.finish();
    let when = match when {
        Some(check) => Some(check?),
        None => None,
    };
    Some(Hint { after: after.unwrap_or_default(), when, text: text? })
}

/// The `pick` value for cluster components, as in diagram keys. Files may also spell it
/// `component`.
const COMPONENT: &str = "part";

fn predict(fields: Fields<'_>) -> Option<Predict> {
    let ask = fields.required_text("ask");
    let pick = fields.required_text("pick");
    let pick = pick.map(|pick| if pick == "component" { Str::from(COMPONENT) } else { pick });
    let kind = pick.as_ref().and_then(|pick| kind_of(pick));
    if let Some(pick) = pick.as_ref().filter(|pick| **pick != COMPONENT && kind.is_none()) {
        let why = format!(
            "{:?} is not a valid \"pick\": use component, or a kind in lowercase such as node or pod",
            &**pick
        );
        fields.report_error("pick", why);
    }
    let answer = fields.text("answer").map(PredictionAnswer::Given);
    let first = fields.object("first").map(|first| happens_first(first, kind));
    if answer.is_some() && first.is_some() {
        fields.report_error("first", "set either \"answer\" or \"first\", not both");
    }
    if pick.as_ref().is_some_and(|pick| *pick == COMPONENT) && answer.is_none() {
        fields.report_error("", "\"pick: component\" needs the component's name in \"answer\"");
    }
    fields.finish();
    let default_answer = || kind.map(first_of);
    let answer = answer.or(first.flatten()).or_else(default_answer)?;
    Some(Predict { ask: ask?, pick: pick?, answer })
}

fn kind_of(pick: &str) -> Option<&'static str> {
    let known = api::KINDS.iter().map(|info| info.kind);
    known.into_iter().find(|kind| kind.to_ascii_lowercase() == pick)
}

/// Returns the default answer: the node of the next new Pod, or for other kinds the first object
/// deleted.
fn first_of(kind: &str) -> PredictionAnswer {
    let (event, kind) = match kind {
        "Node" => (ChangeKind::Added, "Pod"),
        kind => (ChangeKind::Deleted, kind),
    };
    PredictionAnswer::First {
        event,
        kind: Str::from(kind),
        selector: Str::new(),
        namespace: Str::from("default"),
    }
}

fn happens_first(fields: Fields<'_>, pick: Option<&str>) -> Option<PredictionAnswer> {
    let event = fields.required_word("event", CHANGES);
    let kind = fields.text("kind").or_else(|| pick.map(Str::from));
    if let (Some(kind), Some(pick)) = (&kind, pick)
        && **kind != *pick
        && !(**kind == *"Pod" && pick == "Node")
    {
        fields.report_error(
            "kind",
            format!("\"pick\" asks for a {pick}, so the answer can't be a {kind}"),
        );
    }
    let selector = checks::selector(&fields);
    let namespace = fields.text("namespace").unwrap_or_else(|| Str::from("default"));
    fields.finish();
    Some(PredictionAnswer::First { event: event?, kind: kind?, selector, namespace })
}

fn failed(fields: Fields<'_>) -> Option<Failed> {
    let when = fields.required_object("when").and_then(checks::check);
    let text = fields.required_text("text");
    fields.finish();
    Some(Failed { when: when?, text: text? })
}

fn wrong_solution(fields: Fields<'_>, hints: &[Hint], can_fail: bool) -> Option<WrongSolution> {
    let what = action(&fields);
    let hint = fields.text("hint").map(|start| hint_starting_with(&fields, hints, &start));
    let fails = fields.flag("failed");
    let rejected = fields.flag("rejected");
    let after_solution = fields.flag("afterSolution");

    if after_solution && !rejected {
        fields.report_error("afterSolution", "\"afterSolution\" needs \"rejected: true\"");
    }
    match (hint.is_some(), fails) {
        (false, false) if rejected => {}
        (true, true) | (false, false) => {
            let message = "a \"wrong\" entry needs either \"hint\" (the first words of a hint), \"failed: true\" or \"rejected: true\"";
            fields.report_error("", message);
        }
        (false, true) if !can_fail => {
            fields.report_error(
                "failed",
                "\"failed: true\" needs a \"failed\" condition on the step",
            );
        }
        _ => {}
    }
    fields.finish();

    let feedback = match hint {
        Some(index) => Feedback::Hint(index?),
        None if fails => Feedback::Failed,
        None => Feedback::Rejected,
    };
    Some(WrongSolution { what: what?, after_solution, feedback })
}

/// Returns the index of the only hint that begins with `start`, or reports an error.
fn hint_starting_with(fields: &Fields<'_>, hints: &[Hint], start: &str) -> Option<usize> {
    let indexes: Vec<usize> =
        (0..hints.len()).filter(|index| hints[*index].text.starts_with(start)).collect();
    if let [index] = indexes[..] {
        return Some(index);
    }

    let message = format!("{} hints of this step begin with {start:?}", indexes.len());
    fields.report_error("hint", message);
    None
}

fn accepted_change(fields: Fields<'_>) -> Option<AcceptedChange> {
    let change = fields.required_text("change");
    let reason = fields.required_text("reason");
    fields.finish();
    Some(AcceptedChange { change: change?, reason: reason? })
}

fn quiz(fields: Fields<'_>) -> Option<Quiz> {
    let ask = fields.required_text("ask");
    let options = fields.texts("options");
    let last = options.len().saturating_sub(1) as i64;
    if options.len() < 2 {
        fields.report_error("options", "a quiz needs at least two options");
    }
    if !fields.has("answer") {
        fields.report_error(
            "",
            "\"answer\" is missing: set it to the zero-based index of the correct option",
        );
    }
    let answer = fields.integer("answer", 0, last);
    let explain = explanations(&fields, options.len());
    fields.finish();
    Some(Quiz { ask: ask?, options, answer: answer? as usize, explain })
}

/// Reads the `explain` field of a quiz that has this many options.
pub(super) fn explanations(quiz: &Fields<'_>, options: usize) -> Vec<Str> {
    let explain = quiz.texts("explain");
    if quiz.has("explain") && explain.len() != options {
        let found = explain.len();
        let why =
            format!("\"explain\" needs one entry per option: expected {options}, found {found}");
        quiz.report_error("explain", why);
    }
    explain
}
