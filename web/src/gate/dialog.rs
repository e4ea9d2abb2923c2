//! The dialog that asks before a download or a copy.
//!
//! It has a root of its own, so that it can open above another dialog and in an embedded figure.

use std::cell::RefCell;

use i18n::t;
use protocol::Review;
use wasm_bindgen::JsCast;
use web_sys::HtmlDialogElement;
use yew::AppHandle;
use yew::prelude::*;

use super::link_contents::review_contents;
use crate::platform::dom::{self, found};

thread_local! {
    static OPEN: RefCell<Option<AppHandle<Consent>>> = const { RefCell::new(None) };
}

/// Shows a review with a question, and calls `onagree` unless the user cancels.
pub fn ask(review: Review, question: String, onagree: Callback<()>) {
    if let Some(earlier) = OPEN.take() {
        earlier.destroy();
    }
    if let Some(root) = new_root() {
        let props = ConsentProps { review, question, onagree };
        OPEN.set(Some(yew::Renderer::<Consent>::with_root_and_props(root, props).render()));
    }
}

fn new_root() -> Option<web_sys::Element> {
    remove_root();
    let document = dom::document()?;
    let root = document.create_element("div").ok()?;
    root.set_id("consent");
    document.body()?.append_child(&root).ok()?;
    Some(root)
}

fn remove_root() {
    if let Some(root) = found("#consent") {
        root.remove();
    }
}

fn element() -> Option<HtmlDialogElement> {
    found("#consent dialog").map(JsCast::unchecked_into)
}

#[derive(PartialEq, Properties)]
struct ConsentProps {
    review: Review,
    question: String,
    onagree: Callback<()>,
}

#[component]
fn Consent(props: &ConsentProps) -> Html {
    // Opening fails only for a dialog that is open or detached.
    use_effect_with((), |()| drop(element().map(|dialog| dialog.show_modal())));

    let close = |_: MouseEvent| {
        if let Some(dialog) = element() {
            dialog.close();
        }
    };

    html! {
        <dialog class="window" aria-labelledby="consent-title" onclose={|_| remove_root()}>
            <h2 id="consent-title">{ t!("web-gate-title") }</h2>
            { review_contents(&props.review) }
            <p>{ &props.question }</p>
            <p class="end">
                <button type="button" class="button" autofocus=true onclick={close}>{ t!("web-gate-cancel") }</button>
                <button type="button" class="button outlined" onclick={props.onagree.reform(close)}>{ t!("web-gate-agree") }</button>
            </p>
        </dialog>
    }
}
