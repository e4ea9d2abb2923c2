//! The bar below the header that shows the question or answer from a link.

use std::rc::Rc;

use i18n::t;
use protocol::{Command, LinkCommand, Look, Question, Reply, TimeCommand};
use yew::prelude::*;

use crate::app::close_menus;
use crate::display::moment;
use crate::page::{Action, Bus};
use crate::panel::learn::remedy;
use crate::panel::share::answer;
use crate::track::Track;

/// Properties of [`QuestionBar`].
#[derive(Clone, PartialEq, Properties)]
pub struct QuestionBarProps {
    /// The question, the answer and the actions taken.
    pub question: Rc<Question>,
    /// The point in history being viewed, or `None` for the present.
    pub look: Option<Look>,
    /// The run's branches.
    pub track: Rc<Track>,
    /// Whether two branches are being compared.
    pub is_comparing: bool,
}

/// Renders the question or answer bar.
#[component]
pub fn QuestionBar(props: &QuestionBarProps) -> Html {
    let bus = use_context::<Bus>().expect("the app provides the bus");
    let question = &props.question;
    let close = {
        let bus = bus.clone();
        Callback::from(move |_: MouseEvent| bus.send.emit(Command::Link(LinkCommand::Close)))
    };
    let about = question.about.clone().map(|key| {
        let act = bus.act.clone();
        let name = key.rsplit('/').next().unwrap_or_default().to_owned();
        let onclick = Callback::from(move |_: MouseEvent| act.emit(Action::Select(Some(key.clone()))));
        html! { <button type="button" class="button soft about" {onclick} title={t!("web-question-select")}>{ name }</button> }
    });
    let reply = {
        let bus = bus.clone();
        Callback::from(move |_: MouseEvent| answer(&bus, String::new(), String::new()))
    };
    let asked = t!("web-question-asked", time = moment(question.at));
    html! {
        <section class="talk" aria-label={if question.answer.is_some() { t!("web-question-answer-label") } else { t!("web-question-label") }}>
            if let Some(reply) = &question.answer {
                <p>
                    <strong>{ reply_text(reply) }</strong>{ " " }
                    <span class="quiet">{ t!("web-question-in-reply", question = question.asks) }</span>
                </p>
            } else {
                <p><strong>{ &question.asks }</strong>{ " " }<span class="quiet">{ asked }</span></p>
            }
            { about.unwrap_or_default() }
            { done(question) }
            if let Some(reply) = &question.answer {
                { sides(reply, props, &bus) }
            } else {
                <button type="button" class="button primary" onclick={reply}>{ t!("web-question-answer") }</button>
            }
            <button type="button" class="button" onclick={close}>{ t!("web-close") }</button>
        </section>
    }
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

/// Renders the menu of actions taken since the question. Each can be run again.
fn done(question: &Question) -> Html {
    let words = match question.done.len() {
        0 => return Html::default(),
        count => t!("web-question-commands", count),
    };
    html! {
        <details class="menu done-since">
            <summary class="button more">{ words }</summary>
            <div class="popup">
                <ol class="did">{ for question.done.iter().map(|done| html! { <li>{ remedy(done) }</li> }) }</ol>
            </div>
        </details>
    }
}

/// Renders the Before, After and Both switch, and the button that accepts the answer.
fn sides(reply: &Reply, props: &QuestionBarProps, bus: &Bus) -> Html {
    let Some(branch) = reply.branch else { return Html::default() };
    let end = props.track.branch(branch).map_or(0, |branch| branch.end);
    let shown = props.look.as_ref().map(|look| look.branch);
    let choice = |words: &'static str, class: &'static str, open: bool, command: TimeCommand| {
        let (send, alone) = (bus.send.clone(), props.is_comparing && class.is_empty());
        let onclick = Callback::from(move |_: MouseEvent| {
            if alone {
                send.emit(Command::Time(TimeCommand::Compare(None)));
            }
            send.emit(Command::Time(command.clone()));
        });
        html! {
            <button type="button" class={classes!(class, open.then_some("open"))} aria-pressed={open.to_string()} {onclick}>
                { words }
            </button>
        }
    };
    let take = {
        let send = bus.send.clone();
        Callback::from(move |_: MouseEvent| {
            close_menus();
            send.emit(Command::Time(TimeCommand::Switch(branch)));
            send.emit(Command::Link(LinkCommand::Close));
        })
    };
    let with = !props.is_comparing && shown == Some(branch);
    html! {
        <>
            <p class="choice" role="group" aria-label={t!("web-question-state")}>
                { choice(t!("web-question-before"), "", !props.is_comparing && !with, TimeCommand::Now) }
                { choice(t!("web-question-after"), "", with, TimeCommand::Go { branch: Some(branch), at: end }) }
                { choice(t!("web-question-both"), "wide", props.is_comparing, TimeCommand::Compare(Some(branch))) }
            </p>
            <button type="button" class="button primary" onclick={take} title={t!("web-question-accept-hint")}>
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
