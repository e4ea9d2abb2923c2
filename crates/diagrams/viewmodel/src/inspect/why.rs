//! Describes an object's state for Details, and adds what `diagnosis` found.

mod states;
mod workloads;

use api::core::v1::{Pod, Service};
use api::{Kind as _, Object};
use diagnosis::{Explanation, Severity};
use protocol::{Answer, StatusIcon};

use super::Source;
use crate::item::short_name;
use crate::status::is_calm;

/// Explains the state of an object of any kind.
pub fn of(object: &Object, source: &dyn Source) -> Answer {
    describe(object, source, source.diagnose(object))
}

/// Like [`of`], but never leaves out the object's problem. A healthy object gets a note about its
/// most likely risk.
pub fn with_problem(object: &Object, source: &dyn Source, problem: Option<&Answer>) -> Answer {
    let explanation = source.diagnose(object);
    let is_failure =
        explanation.as_ref().is_some_and(|explanation| explanation.severity == Severity::Failure);
    let answer = describe(object, source, explanation);

    match problem {
        // The object's own failure is more specific than a problem that it shares with others.
        Some(_) if is_failure && !is_calm(answer.mark) => answer,
        Some(problem) => Answer { help: answer.help, ..problem.clone() },
        None => with_risk(answer, object, source),
    }
}

fn describe(object: &Object, source: &dyn Source, explanation: Option<Explanation>) -> Answer {
    let state = workloads::of(object, source).unwrap_or_else(|| states::of(object, source));
    let Some(explanation) = explanation else { return state };

    let is_own = explanation.subject.is_of(object.info(), &api::Key::of(object.meta()));
    let is_running = object.get::<Pod>().is_some() && state.mark == StatusIcon::Ready;
    let is_stale = || {
        let machine = object.get::<Pod>().map(|pod| source.infra().machine(&pod.spec.node_name));
        machine.is_some_and(|machine| !machine.has_connected_kubelet())
    };

    match explanation.severity {
        // A Pod's status is stale if its node is down, and only then does the diagnosis replace it.
        Severity::Failure if is_running && !is_stale() => {
            Answer { why: explanation.sentences(), ..state }
        }
        Severity::Note | Severity::Expected if state.mark != StatusIcon::NotReady => {
            Answer { why: explanation.sentences(), ..state }
        }
        _ if is_own || is_unnamed(&explanation) => {
            let mark = mark(object, state.mark, explanation.severity);
            Answer { mark, text: explanation.text, why: explanation.why, ..state }
        }
        _ => about_dependent(state, &explanation, source),
    }
}

fn with_risk(answer: Answer, object: &Object, source: &dyn Source) -> Answer {
    let is_healthy = matches!(answer.mark, StatusIcon::Ready | StatusIcon::Plain);
    if is_healthy
        && answer.why.is_empty()
        && let Some(risk) = source.assess_risks(object)
    {
        return Answer { why: risk.sentences(), ..answer };
    }
    answer
}

/// Returns whether an explanation is about an object that was never created.
fn is_unnamed(explanation: &Explanation) -> bool {
    explanation.subject.key.name.is_empty()
}

/// Returns the icon of an object with a finding, which never looks healthy.
fn mark(object: &Object, state: StatusIcon, severity: Severity) -> StatusIcon {
    if object.meta().deletion_timestamp.is_some() {
        return StatusIcon::Terminating;
    }
    if severity != Severity::Failure {
        return StatusIcon::Pending;
    }

    match state {
        StatusIcon::Ready if object.get::<Pod>().is_some() => StatusIcon::Unknown,
        StatusIcon::Ready | StatusIcon::Plain | StatusIcon::Creating | StatusIcon::Succeeded => {
            if object.get::<Service>().is_some() {
                StatusIcon::NotReady
            } else {
                StatusIcon::Failed
            }
        }
        mark => mark,
    }
}

/// Describes an object that suffers from the problem of another, such as one of its Pods.
fn about_dependent(state: Answer, explanation: &Explanation, source: &dyn Source) -> Answer {
    let subject = &explanation.subject;
    let pod = if subject.kind == Pod::INFO { source.object(Pod::INFO, &subject.key) } else { None };
    let name = match pod.as_ref().and_then(Object::get::<Pod>) {
        Some(pod) => short_name(pod),
        None => format!("{} {}", subject.kind.kind, subject.key.name),
    };

    let why = format!("{name}: {}", explanation.sentences());
    let mark = if state.mark == StatusIcon::Failed { state.mark } else { StatusIcon::NotReady };
    if state.text.is_empty() {
        return says(mark, why);
    }
    Answer { why, ..says(mark, state.text) }
}

/// Creates a description without a second sentence.
fn says(mark: StatusIcon, text: impl Into<String>) -> Answer {
    Answer { mark, text: text.into(), ..Answer::default() }
}

/// Adds a command that a user may want to run next. It repairs nothing.
fn suggests(answer: Answer, label: &str, line: String) -> Answer {
    Answer { help: vec![crate::diagrams::help(label, line)], ..answer }
}
