//! The teacher's dialog, which creates class links and grades submission codes.

mod invite;
mod results;

use std::cell::{Cell, RefCell};
use std::rc::Rc;

use gloo_timers::callback::Timeout;
use i18n::t;
use protocol::{ClassCommand, ClassMessage, ClassReport, Command, LessonCard, Message};
use web_sys::{HtmlInputElement, HtmlTextAreaElement};
use yew::prelude::*;

use crate::page::ShareState;
use crate::panel::remote;
use crate::worker_handle::WorkerHandle;
use invite::ClassLinkForm;
use results::ClassResults;

/// Properties of [`Teach`].
#[derive(Clone, PartialEq, Properties)]
pub struct TeachProps {
    /// Whether the dialog is visible. Its state is preserved while it's hidden.
    pub open: bool,
    /// The available lessons.
    pub lessons: Rc<Vec<LessonCard>>,
    /// The current cluster's share link, if the user came from the Share dialog.
    pub share: ShareState,
}

/// The progress of grading.
#[derive(Clone, Debug, Default, PartialEq)]
enum Grading {
    #[default]
    Nothing,
    /// The number of submissions graded so far, and the total.
    Runs(u32, u32),
    /// Grading failed. Holds the reason.
    Failed(String),
    Done(Rc<ClassReport>),
}

/// Renders the content of the teacher's dialog.
#[component]
pub fn Teach(props: &TeachProps) -> Html {
    crate::language::use_language();
    let grading = use_state(Grading::default);
    let assigned = use_state_eq(String::new);
    let worker = use_mut_ref(|| None);
    let text = use_node_ref();
    let codes = use_mut_ref(String::new);

    let check = {
        let (grading, text, codes) = (grading.setter(), text.clone(), codes.clone());
        let link = assigned.trim().to_owned();
        Callback::from(move |_: MouseEvent| {
            let Some(field) = text.cast::<HtmlTextAreaElement>() else { return };
            codes.replace(field.value());
            grading.set(Grading::Runs(0, 0));

            let command = match link.is_empty() {
                true => Command::Grade(field.value()),
                false => {
                    Command::Class(ClassCommand::Grade { link: link.clone(), text: field.value() })
                }
            };
            let grading = grading.clone();
            let known = Cell::new((0, 0));
            let hear = Callback::from(move |message| {
                let Some(next) = on_message(message, &known) else { return false };
                let is_over = !matches!(next, Grading::Runs(..));
                grading.set(next);
                is_over
            });
            run_job(&worker, command, hear);
        })
    };
    let onassign = {
        let assigned = assigned.setter();
        Callback::from(move |link: String| assigned.set(link))
    };
    let oninput = onassign.reform(input_value);

    if !props.open {
        return Html::default();
    }
    let running = matches!(*grading, Grading::Runs(..));
    html! {
        <>
            <ClassLinkForm lessons={props.lessons.clone()} share={props.share.clone()} {onassign} />
            <section class="handins">
                <h3>{ t!("web-teach-submissions") }</h3>
                <label for="codes">{ t!("web-teach-paste") }</label>
                <textarea ref={text} id="codes" class="field" rows="4" spellcheck="false" defaultvalue={codes.borrow().clone()} />
                <label for="assigned">{ t!("web-teach-assigned") }</label>
                <input id="assigned" type="text" class="field" spellcheck="false" autocomplete="off"
                    placeholder={t!("web-teach-assigned-empty")} value={(*assigned).clone()} {oninput} />
                <p class="row">
                    <button type="button" class="button primary" onclick={check} disabled={running}>{ t!("web-teach-grade") }</button>
                    <span role="status">{ status_text(&grading) }</span>
                </p>
                if let Grading::Done(report) = &*grading {
                    <ClassResults report={report.clone()} />
                }
            </section>
        </>
    }
}

fn input_value(event: InputEvent) -> String {
    event.target_unchecked_into::<HtmlInputElement>().value()
}

/// Sends a command to a worker of its own, so that a crash can't take the teacher's cluster along.
/// The worker ends when `hear` returns true. Its loss is reported as [`ClassMessage::Failed`].
pub fn run_job(
    slot: &Rc<RefCell<Option<WorkerHandle>>>,
    command: Command,
    hear: Callback<Message, bool>,
) {
    let worker = slot.clone();
    let heard = Callback::from(move |message: Message| {
        let worker = worker.clone();
        if let Message::Fetch(request) = &message {
            let reply = move |result| {
                if let Some(worker) = &*worker.borrow() {
                    worker.send(Command::Fetched(result));
                }
            };
            remote::fetch(request, Callback::noop(), reply.into());
        } else if hear.emit(message) {
            // The handle owns this message handler, which has to return first.
            let finished = worker.take();
            Timeout::new(0, move || drop(finished)).forget();
        }
    });

    let lost = heard.reform(|why| Message::Class(ClassMessage::Failed(why)));
    match WorkerHandle::start(heard, lost.clone(), true) {
        Ok(worker) => {
            worker.send(command);
            slot.replace(Some(worker));
        }
        Err(why) => lost.emit(why),
    }
}

/// Converts a message from the grading worker to a new state. `known` holds the last progress, to
/// identify a submission that crashes.
fn on_message(message: Message, known: &Cell<(u32, u32)>) -> Option<Grading> {
    Some(match message {
        Message::Graded { report: Some(report), .. } => Grading::Done(Rc::new(*report)),
        Message::Graded { done, of, .. } => {
            known.set((done, of));
            Grading::Runs(done, of)
        }
        Message::Crashed { message, .. } => {
            Grading::Failed(t!("web-teach-crashed", number = known.get().0 + 1, message))
        }
        Message::Class(ClassMessage::Failed(why)) => Grading::Failed(why),
        _ => return None,
    })
}

fn status_text(grading: &Grading) -> String {
    match grading {
        Grading::Nothing => String::new(),
        Grading::Runs(_, 0) => t!("web-teach-starting").into(),
        Grading::Runs(done, of) => t!("web-teach-grading", done, total = of),
        Grading::Failed(why) => why.clone(),
        Grading::Done(report) if report.all.is_empty() => t!("web-teach-no-codes").into(),
        Grading::Done(report) if !report.totals.is_empty() => {
            let solved = report.totals.iter().filter(|total| total.solved == total.count).count();
            t!("web-teach-solved-all", solved, total = report.totals.len())
        }
        Grading::Done(report) if report.by_lesson().len() > 1 => {
            t!("web-teach-different", count = report.by_lesson().len())
        }
        Grading::Done(report) => {
            let solved = report.all.iter().filter(|submission| submission.is_solved()).count();
            t!("web-teach-solved", solved, total = report.all.len())
        }
    }
}

#[cfg(test)]
mod tests {
    use protocol::Graded;

    use super::*;

    #[test]
    fn names_the_submission_that_crashed() {
        let known = std::cell::Cell::default();
        assert_eq!(
            on_message(Message::Graded { done: 2, of: 9, report: None }, &known),
            Some(Grading::Runs(2, 9))
        );
        let crashed =
            Message::Crashed { message: "x".into(), seed: String::new(), log: String::new() };
        let Some(Grading::Failed(why)) = on_message(crashed, &known) else { panic!() };
        assert!(why.starts_with("Submission 3 crashed the simulator."), "{why}");
    }

    #[test]
    fn counts_completed_submissions() {
        let graded = |done| Graded { steps: 2, done, ..Graded::default() };
        let all = vec![graded(2), graded(1), Graded::default()];
        let report = ClassReport { all, ..ClassReport::default() };
        assert_eq!(status_text(&Grading::Done(Rc::new(report))), "1 of 3 completed the lesson.");
    }
}
