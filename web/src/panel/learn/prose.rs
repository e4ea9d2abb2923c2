//! Renders lesson text, including buttons for the commands and faults in it.

use i18n::t;
use protocol::{Block, Remedy, Span, UserAction};
use yew::prelude::*;

use crate::clipboard::copy;
use crate::page::Bus;

/// Renders a heading, paragraph, list or code block.
pub fn block(block: &Block) -> Html {
    match block {
        Block::Heading(text) => html! { <h3>{ text }</h3> },
        Block::Paragraph(spans) => html! { <p>{ line(spans) }</p> },
        Block::List(items) => {
            // A list item that is only a button needs no bullet.
            let alone =
                |item: &[Span]| matches!(item, [Span::Run(_) | Span::Do(..)]).then_some("alone");
            html! { <ul>{ for items.iter().map(|item| html! { <li class={alone(item)}>{ line(item) }</li> }) }</ul> }
        }
        Block::Numbered(from, items) => html! {
            <ol start={from.to_string()}>{ for items.iter().map(|item| html! { <li>{ line(item) }</li> }) }</ol>
        },
        Block::Code(text) => html! { <pre>{ text }</pre> },
    }
}

/// Renders inline spans.
pub fn line(spans: &[Span]) -> Html {
    spans.iter().map(span).collect()
}

fn span(span: &Span) -> Html {
    match span {
        Span::Text(text) => html! { text },
        Span::Strong(text) => html! { <strong>{ text }</strong> },
        Span::Emphasis(text) => html! { <em>{ text }</em> },
        Span::Link(text, address) => html! {
            <a href={address.clone()} title={address.clone()} target="_blank" rel="noopener noreferrer">{ text }</a>
        },
        Span::Code(text) => html! { <code>{ text }</code> },
        Span::Run(line) => does(line, UserAction::Run(line.clone())),
        Span::Do(words, fault) => does(words, UserAction::Fault(fault.clone())),
        Span::Copy(text) => {
            let copied = text.clone();
            let onclick = Callback::from(move |_: MouseEvent| {
                copy(&copied);
            });
            html! { <button type="button" class="run copy" title={t!("web-lesson-copy-hint")} {onclick}>{ text }</button> }
        }
    }
}

/// Renders one step of a solution as a button, or as text if the page can't perform it.
pub fn remedy(remedy: &Remedy) -> Html {
    match &remedy.deed {
        Some(deed) => does(&remedy.text, deed.clone()),
        None => html! { &remedy.text },
    }
}

fn does(words: &str, deed: UserAction) -> Html {
    html! { <ActionButton words={words.to_owned()} {deed} /> }
}

#[derive(Clone, PartialEq, Properties)]
struct ActionButtonProps {
    words: AttrValue,
    deed: UserAction,
}

/// Renders a button that performs an action, and shows a check mark afterward.
#[component]
fn ActionButton(props: &ActionButtonProps) -> Html {
    let bus = use_context::<Bus>().expect("the app provides the bus");
    let did = use_state(|| None::<UserAction>);
    let title = match props.deed {
        UserAction::Run(_) => t!("web-run-hint"),
        UserAction::Fault(_) => t!("web-lesson-fault-hint"),
    };
    let ran = did.as_ref() == Some(&props.deed);
    let onclick = {
        let deed = props.deed.clone();
        Callback::from(move |_: MouseEvent| {
            bus.perform(&deed);
            did.set(Some(deed.clone()));
        })
    };
    html! {
        <button type="button" class={classes!("run", ran.then_some("ran"))} {title} {onclick}>{ &props.words }</button>
    }
}
