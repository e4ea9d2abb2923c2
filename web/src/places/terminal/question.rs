//! The card above the terminal that shows the question or answer from a link.

use std::rc::Rc;

use i18n::t;
use protocol::{Command, LinkCommand, Look, Question, Reply, TimeCommand};
use yew::prelude::*;

use crate::kit::icon::{self, icon};
use crate::kit::object_key::name_of;
use crate::operations::sharing::open_answer_dialog;
use crate::page::{
    Action, Bus, LayoutAction, Tab, Track, WindowSize, is_window_narrow, window_size,
};
use crate::platform::focus::focus;

/// Properties of [`QuestionCard`].
#[derive(Clone, PartialEq, Properties)]
pub struct QuestionCardProps {
    /// The question, and its answer if it has one.
    pub question: Rc<Question>,
    /// The point in history being viewed, or `None` for the present.
    pub look: Option<Look>,
    /// The run's branches.
    pub track: Rc<Track>,
    /// Whether two branches are being compared.
    pub is_comparing: bool,
}

/// Renders the question or the answer, with its buttons.
#[component]
pub fn QuestionCard(props: &QuestionCardProps) -> Html {
    let bus = use_context::<Bus>().expect("the app provides the bus");
    let question = &props.question;

    let (label, message, note) = match &question.answer {
        Some(reply) => (
            t!("web-question-answer-label"),
            reply_text(reply),
            t!("web-question-in-reply", question = question.asks),
        ),
        None => (t!("web-question-label"), question.asks.clone(), t!("web-question-label").into()),
    };
    let about = question.about.clone().map(|key| {
        let name = name_of(&key).to_owned();
        let onclick = bus.act.reform(move |_| Action::Select(Some(key.clone())));
        html! {
            <>{ " · " }<button type="button" class="link" {onclick} title={t!("web-question-select")}>{ name }</button></>
        }
    });

    let send = bus.send.clone();
    let close = move |_: MouseEvent| close_card(&send);
    let answering = bus.clone();
    html! {
        <section class="link-question" aria-label={label}>
            <div class="text">
                <p class="note quiet">
                    { note }{ for about }
                    if !question.done.is_empty() && question.answer.is_some() {
                        { " · " }{ t!("web-question-commands", count = question.done.len()) }
                    }
                </p>
                <p class="message">{ message }</p>
            </div>
            <div class="buttons">
                if let Some(reply) = &question.answer {
                    { sides(reply, props, &bus) }
                } else {
                    <button type="button" class="button primary" onclick={move |_| open_answer_dialog(&answering)}>{ t!("web-question-answer") }</button>
                }
                <button type="button" class="button icon" aria-label={t!("web-close")} title={t!("web-close")} onclick={close}>
                    { icon(icon::CLOSE) }
                </button>
            </div>
        </section>
    }
}

/// Closes the card, and passes its focus to the terminal below it.
fn close_card(send: &Callback<Command>) {
    send.emit(Command::Link(LinkCommand::Close));
    // On a phone, the prompt would open the keyboard.
    focus(if window_size() == WindowSize::Phone { ".shell.open > .scroll" } else { "#command" });
}

/// Formats an answer's comment and author.
fn reply_text(reply: &Reply) -> String {
    match (&*reply.says, &*reply.by) {
        ("", "") => t!("web-question-anonymous").into(),
        ("", by) => t!("web-question-by", name = by),
        (says, "") => says.into(),
        (says, by) => format!("{by}: {says}"),
    }
}

/// Renders the Before, After and Both switch, and the button that accepts the answer.
fn sides(reply: &Reply, props: &QuestionCardProps, bus: &Bus) -> Html {
    let Some(branch) = reply.branch else { return Html::default() };
    let end = props.track.branch(branch).map_or(0, |branch| branch.end);
    let shown = props.look.as_ref().map(|look| look.branch);

    let side_button = |label: &'static str, is_open: bool, command: TimeCommand| {
        let is_both = matches!(command, TimeCommand::Compare(_));
        let ends_comparison = props.is_comparing && !is_both;
        let onclick = bus.callback(move |bus, _: MouseEvent| {
            if ends_comparison {
                bus.send.emit(Command::Time(TimeCommand::Compare(None)));
            }
            bus.send.emit(Command::Time(command.clone()));
            bus.act.emit(Action::Layout(LayoutAction::Reveal(Tab::Diagram)));
        });
        html! {
            <button type="button" class={classes!(is_both.then_some("wide"), is_open.then_some("open"))}
                aria-pressed={is_open.to_string()} {onclick}>{ label }</button>
        }
    };

    let accept = {
        let send = bus.send.clone();
        Callback::from(move |_: MouseEvent| {
            send.emit(Command::Time(TimeCommand::Switch(branch)));
            close_card(&send);
        })
    };

    let shows_after = !props.is_comparing && shown == Some(branch);
    // A narrow window has room for only the first side of a comparison.
    let shows_both = props.is_comparing && !is_window_narrow();
    html! {
        <>
            <p class="choice" role="group" aria-label={t!("web-question-state")}>
                { side_button(t!("web-question-before"), !shows_both && !shows_after, TimeCommand::Now) }
                { side_button(t!("web-question-after"), shows_after, TimeCommand::Go { branch: Some(branch), at: end }) }
                { side_button(t!("web-question-both"), shows_both, TimeCommand::Compare(Some(branch))) }
            </p>
            <button type="button" class="button primary" onclick={accept} title={t!("web-question-accept-hint")}>
                { t!("web-question-accept") }
            </button>
        </>
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn formats_answers_with_and_without_a_comment() {
        let text_of = |says: &str, by: &str| {
            reply_text(&Reply { says: says.into(), by: by.into(), branch: None })
        };
        assert_eq!(text_of("", ""), "Here is a suggested fix.");
        assert_eq!(text_of("", "Ada"), "Here is what Ada did.");
        assert_eq!(text_of("A typo.", "Ada"), "Ada: A typo.");
    }
}
