//! The steps of a lesson.

use base::{Duration, Str};

use crate::check::Check;
use crate::read::{Entry, Fields};
use crate::world::ChangeKind;

use super::checks::{self, CHANGES};
use super::timeline::{TimelineEvent, happening};

/// One step of a lesson.
#[derive(Clone, Debug, PartialEq)]
pub struct Step {
    /// Its name in links.
    pub name: Str,
    /// The prose, in Markdown.
    pub text: Str,
    /// What must come true.
    pub checks: Vec<Check>,
    /// Help for those who wait, or who went astray.
    pub hints: Vec<Hint>,
    /// What to foretell, on the stage.
    pub predict: Option<Predict>,
    /// How one sees that the step cannot be won any more.
    pub failed: Option<Failed>,
    /// What makes the checks true, in order.
    pub solution: Vec<TimelineEvent>,
    /// What people do instead, and what the lesson has to say then.
    pub wrong: Vec<Wrong>,
    /// A question.
    pub quiz: Option<Quiz>,
}

/// Help that appears after some time, or while something is the case.
#[derive(Clone, Debug, PartialEq)]
pub struct Hint {
    /// Not before the step was open for so long.
    pub after: Duration,
    /// Only while this is true.
    pub when: Option<Check>,
    /// What it says, in Markdown.
    pub text: Str,
}

/// A question that is answered on the stage before the cluster answers it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Predict {
    /// The question.
    pub ask: Str,
    /// What to tap: `node`, `pod` or another kind in lower case, or `part`.
    pub pick: Str,
    /// What is right.
    pub truth: Truth,
}

/// Where the answer to a prediction comes from.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Truth {
    /// It is this one, by name.
    Given(Str),
    /// The first object to which this happens since the step was opened; asked for a node, that on which it runs.
    First {
        /// What happens.
        event: ChangeKind,
        /// To which kind of object.
        kind: Str,
        /// With which labels; empty for any.
        selector: Str,
        /// In which namespace.
        namespace: Str,
    },
}

impl Truth {
    /// Whether the run has to answer.
    pub fn is_of_run(&self) -> bool {
        matches!(self, Truth::First { .. })
    }
}

/// The end of a step that went wrong for good.
#[derive(Clone, Debug, PartialEq)]
pub struct Failed {
    /// True once it cannot be won any more.
    pub when: Check,
    /// Why, in Markdown.
    pub text: Str,
}

/// A way that people take and that leads nowhere.
#[derive(Clone, Debug, PartialEq)]
pub struct Wrong {
    /// What they do.
    pub what: TimelineEvent,
    /// What they are told.
    pub leads: Leads,
}

/// Where a wrong way leads.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Leads {
    /// To this hint of the step, counted from 0.
    Hint(usize),
    /// To the end of the step.
    Failed,
}

/// A question with one right answer.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Quiz {
    /// The question.
    pub ask: Str,
    /// The answers to choose from.
    pub options: Vec<Str>,
    /// Which is right, counted from 0.
    pub answer: usize,
}

pub(super) fn step(fields: Fields<'_>) -> Option<Step> {
    let name = fields.required_text("name");
    let text = fields.required_text("text");
    let checks = fields.objects("checks").into_iter().filter_map(checks::check).collect();
    let hints: Vec<Hint> = fields.objects("hints").into_iter().filter_map(hint).collect();
    let predict = fields.object("predict").and_then(predict);
    let failed = fields.object("failed").and_then(failed);
    let solution = fields.entries("solution").into_iter().filter_map(deed).collect();
    let wrong = fields.objects("wrong").into_iter();
    let wrong = wrong.filter_map(|fields| wrong_way(fields, &hints, failed.is_some())).collect();
    let quiz = fields.object("quiz").and_then(quiz);
    fields.finish();
    Some(Step { name: name?, text: text?, checks, hints, predict, failed, solution, wrong, quiz })
}

/// A command line, or what else can be done.
fn deed(entry: Entry<'_>) -> Option<TimelineEvent> {
    match entry {
        Entry::Text(line) => Some(TimelineEvent::Run(line)),
        Entry::Object(fields) => {
            let what = happening(&fields);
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
        fields.complain("", "a hint needs \"after\", a duration, or \"when\", a check");
    }
    fields.finish();
    let when = match when {
        Some(check) => Some(check?),
        None => None,
    };
    Some(Hint { after: after.unwrap_or_default(), when, text: text? })
}

/// The pick of what has no kind: the processes of the cluster itself.
const PART: &str = "part";

fn predict(fields: Fields<'_>) -> Option<Predict> {
    let ask = fields.required_text("ask");
    let pick = fields.required_text("pick");
    let pick = pick.map(|pick| if pick == "component" { Str::from(PART) } else { pick });
    let kind = pick.as_ref().and_then(|pick| kind_of(pick));
    if let Some(pick) = pick.as_ref().filter(|pick| **pick != PART && kind.is_none()) {
        let why = format!("{:?} is not a valid \"pick\": use component, or a kind in lowercase such as node or pod", &**pick);
        fields.complain("pick", why);
    }
    let answer = fields.text("answer").map(Truth::Given);
    let first = fields.object("first").map(|first| happens_first(first, kind));
    if answer.is_some() && first.is_some() {
        fields.complain("first", "set either \"answer\" or \"first\", not both");
    }
    if pick.as_ref().is_some_and(|pick| *pick == PART) && answer.is_none() {
        fields.complain("", "\"pick: component\" needs the component's name in \"answer\"");
    }
    fields.finish();
    let usual = || kind.map(first_of);
    let truth = answer.or(first.flatten()).or_else(usual)?;
    Some(Predict { ask: ask?, pick: pick?, truth })
}

fn kind_of(pick: &str) -> Option<&'static str> {
    let known = api::KINDS.iter().map(|info| info.kind);
    known.into_iter().find(|kind| kind.to_ascii_lowercase() == pick)
}

/// What is meant where a file does not say it: the node of the next new pod, or what is deleted first.
fn first_of(kind: &str) -> Truth {
    let (event, kind) = match kind {
        "Node" => (ChangeKind::Added, "Pod"),
        kind => (ChangeKind::Deleted, kind),
    };
    Truth::First {
        event,
        kind: Str::from(kind),
        selector: Str::new(),
        namespace: Str::from("default"),
    }
}

fn happens_first(fields: Fields<'_>, pick: Option<&str>) -> Option<Truth> {
    let event = fields.required_word("event", CHANGES);
    let kind = fields.text("kind").or_else(|| pick.map(Str::from));
    if let (Some(kind), Some(pick)) = (&kind, pick)
        && **kind != *pick
        && !(**kind == *"Pod" && pick == "Node")
    {
        fields.complain("kind", format!("\"pick\" asks for a {pick}, so the answer can't be a {kind}"));
    }
    let selector = checks::selector(&fields);
    let namespace = fields.text("namespace").unwrap_or_else(|| Str::from("default"));
    fields.finish();
    Some(Truth::First { event: event?, kind: kind?, selector, namespace })
}

fn failed(fields: Fields<'_>) -> Option<Failed> {
    let when = fields.required_object("when").and_then(checks::check);
    let text = fields.required_text("text");
    fields.finish();
    Some(Failed { when: when?, text: text? })
}

fn wrong_way(fields: Fields<'_>, hints: &[Hint], can_fail: bool) -> Option<Wrong> {
    let what = happening(&fields);
    let hint = fields.text("hint").map(|start| {
        let fitting = hints.iter().enumerate().filter(|(_, hint)| hint.text.starts_with(&*start));
        match &fitting.map(|(at, _)| at).collect::<Vec<_>>()[..] {
            [at] => Some(Leads::Hint(*at)),
            found => {
                let why = format!("{} hints of this step begin with {:?}", found.len(), &*start);
                fields.complain("hint", why);
                None
            }
        }
    });
    let fails = fields.flag("failed");
    match (hint.is_some(), fails) {
        (true, true) | (false, false) => {
            let why = "a \"wrong\" entry needs either \"hint\" (the first words of a hint) or \"failed: true\"";
            fields.complain("", why);
        }
        (false, true) if !can_fail => {
            fields.complain("failed", "\"failed: true\" needs a \"failed\" condition on the step");
        }
        _ => {}
    }
    fields.finish();
    let leads = hint.unwrap_or(Some(Leads::Failed))?;
    Some(Wrong { what: what?, leads })
}

fn quiz(fields: Fields<'_>) -> Option<Quiz> {
    let ask = fields.required_text("ask");
    let options = fields.texts("options");
    let last = options.len().saturating_sub(1) as i64;
    if options.len() < 2 {
        fields.complain("options", "a quiz needs at least two options");
    }
    if !fields.has("answer") {
        fields.complain("", "\"answer\" is missing: set it to the zero-based index of the correct option");
    }
    let answer = fields.whole("answer", 0, last);
    fields.finish();
    Some(Quiz { ask: ask?, options, answer: answer? as usize })
}
