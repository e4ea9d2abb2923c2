//! The Share and Answer dialogs: the link, and the text that the user adds to it.

pub mod embed_code;
mod folds;
mod local_address;
mod qr;

use std::rc::Rc;

use i18n::t;
use protocol::{Command, Export, Item, LinkCommand, View};
use yew::prelude::*;

use crate::gate::clipboard::copy;
use crate::gate::{Cleared, use_gate};
use crate::kit::display::kind_and_name;
use crate::operations::sharing::open_share_dialog;
use crate::page::{Action, Bus, DialogAction, ShareState, use_language};
use crate::platform::dom::input_value;
use crate::runs::location::url;
use folds::Folds;
pub use local_address::LocalAddress;
pub use qr::{QrPath, qr_code};

/// Some chat programs cut off a longer link.
const CHAT_LENGTH_MAX: usize = 1_900;

/// Properties of [`ShareForm`].
#[derive(Clone, PartialEq, Properties)]
pub struct ShareProps {
    /// The state of the requested share link.
    pub share: ShareState,
    /// The selected item.
    pub about: Option<Rc<Item>>,
    /// The current diagram.
    pub view: View,
    /// Whether the run has a lesson.
    pub has_lesson: bool,
}

/// Renders the content of the Share dialog.
#[component]
pub fn ShareForm(props: &ShareProps) -> Html {
    use_language();
    let question = use_state(String::new);
    let from_start = props.share.from_start;

    // A question is about the cluster as it is now.
    let asks = question.trim().to_owned();
    let about = props.about.as_ref().map(|item| item.key.clone());
    let message = (!asks.is_empty() && !from_start).then_some(LinkCommand::Ask { asks, about });

    html! {
        <>
            <p>{ if from_start { t!("web-share-intro-start") } else { t!("web-share-intro") } }</p>
            <Link share={props.share.clone()} {message} view={props.view} has_lesson={props.has_lesson}>
                <label>
                    <span>{ t!("web-share-question") }</span>
                    <input type="text" maxlength="400" autocomplete="off" disabled={from_start}
                        placeholder={t!("web-share-question-example")} oninput={store_in(&question)} />
                </label>
                if !from_start && let Some(item) = props.about.as_ref() {
                    <p class="note quiet">{ t!("web-share-about", subject = kind_and_name(item)) }</p>
                }
            </Link>
        </>
    }
}

/// Properties of [`AnswerForm`].
#[derive(Clone, PartialEq, Properties)]
pub struct AnswerProps {
    /// The state of the requested share link.
    pub share: ShareState,
}

/// Renders the content of the Answer dialog.
#[component]
pub fn AnswerForm(props: &AnswerProps) -> Html {
    use_language();
    let comment = use_state(String::new);
    let name = use_state(String::new);
    let message = LinkCommand::Answer { says: comment.trim().into(), by: name.trim().into() };

    html! {
        <>
            <p>{ t!("web-share-answer-intro") }</p>
            <Link share={props.share.clone()} {message}>
                <label>
                    <span>{ t!("web-share-comment") }</span>
                    <input type="text" maxlength="400" autocomplete="off" oninput={store_in(&comment)} />
                </label>
                <label>
                    <span>{ t!("web-share-name") }</span>
                    <input type="text" maxlength="60" autocomplete="name" oninput={store_in(&name)} />
                </label>
            </Link>
        </>
    }
}

fn store_in(text: &UseStateHandle<String>) -> Callback<InputEvent> {
    let text = text.setter();
    Callback::from(move |event: InputEvent| text.set(input_value(&event)))
}

#[derive(Clone, PartialEq, Properties)]
struct LinkProps {
    share: ShareState,
    /// The question or answer that the link should have.
    message: Option<LinkCommand>,
    /// The diagram for the embed code. `None` for an answer, which is meant for one person.
    #[prop_or_default]
    view: Option<View>,
    #[prop_or_default]
    has_lesson: bool,
    /// The fields for that message.
    children: Html,
}

/// Renders the link with its Copy button, the message's fields and the folded ways to share.
#[component]
fn Link(props: &LinkProps) -> Html {
    let bus = use_context::<Bus>().expect("the app provides the bus");
    let share = &props.share;
    let is_current = use_renewed_link(share, &props.message, &bus);

    let is_too_long = share.fragment.as_deref() == Some("");
    let export = if is_too_long {
        share.file.as_deref().map(|file| Export::SharedFile(file.into()))
    } else {
        share.fragment.as_deref().map(|fragment| Export::Link(fragment.into()))
    };
    let gate = use_gate(&bus.send, export);
    let link = if is_current && !is_too_long { gate.cleared.as_ref().map(url) } else { None };

    // The previous link stays on screen while the user types, but is never copied.
    let shown = use_mut_ref(|| None::<Cleared>);
    if link.is_some() || gate.is_asking || is_too_long || share.fragment.is_none() {
        shown.replace(link.clone());
    }
    let shown = shown.borrow().clone();

    let awaits_copy = use_state_eq(|| false);
    let copied = use_state_eq(|| None::<Cleared>);
    let set_awaits = awaits_copy.setter();
    let set_copied = copied.setter();
    use_effect_with((link.clone(), *awaits_copy), move |(link, awaits_copy)| {
        if *awaits_copy && let Some(link) = link.as_ref() {
            set_copied.set(copy(link).then(|| link.clone()));
            set_awaits.set(false);
        }
    });
    let set_awaits = awaits_copy.setter();
    let onsubmit = move |event: SubmitEvent| {
        event.prevent_default();
        set_awaits.set(true);
    };

    let status = if gate.is_asking && *awaits_copy {
        t!("web-share-awaits-consent")
    } else if link.is_some() && *copied == link {
        t!("web-copied")
    } else {
        ""
    };
    let placeholder =
        if gate.is_asking { t!("web-share-withheld") } else { t!("web-share-creating") };

    html! {
        <div class="share">
            <form {onsubmit}>
                if is_too_long {
                    <p role="status">{ t!("web-notice-too-long") }</p>
                } else {
                    <div class="linkrow">
                        <input id={link.as_ref().map(|_| "share-link")} class="field" aria-label={t!("web-share-link")} readonly=true
                            {placeholder} value={shown.as_ref().map(Cleared::value).unwrap_or_default()} />
                        <button type="submit" class="button primary" autofocus=true>{ t!("web-copy") }</button>
                    </div>
                    <p class="note copy-status" role="status">{ status }</p>
                }
                { props.children.clone() }
                // With `for`, the number of children would change, and Yew would replace the focused one.
                if let Some(link) = &shown {
                    { warning(link) }
                }
            </form>
            <Folds share={share.clone()} link={shown} {is_too_long} {is_current} {gate} view={props.view} has_lesson={props.has_lesson} />
        </div>
    }
}

/// Requests another link whenever the message has changed, one at a time. Returns whether the
/// present link has that message.
#[hook]
fn use_renewed_link(share: &ShareState, message: &Option<LinkCommand>, bus: &Bus) -> bool {
    let has_arrived = share.fragment.is_some() && !share.is_renewing;
    let is_outdated = has_arrived && share.message != *message;

    let bus = bus.clone();
    let from_start = share.from_start;
    use_effect_with(is_outdated.then(|| message.clone()), move |message| {
        if let Some(message) = message.clone() {
            bus.act.emit(Action::Dialog(DialogAction::RenewLink(message.clone())));
            bus.send.emit(message.map_or(Command::Share { from_start }, Command::Link));
        }
    });
    has_arrived && !is_outdated
}

/// Renders the reason that a link may not open for its recipient, if there is one.
fn warning(link: &str) -> Html {
    let text = if LocalAddress::of(link).is_some() {
        t!("web-share-local").to_owned()
    } else if link.len() > CHAT_LENGTH_MAX {
        t!("web-share-long", length = link.len())
    } else {
        return Html::default();
    };
    html! { <p class="note link-warning">{ text }</p> }
}

/// Renders the button that opens the Share dialog.
pub fn share_button(bus: &Bus) -> Html {
    let bus = bus.clone();
    html! {
        <button type="button" class="button primary" onclick={move |_| open_share_dialog(&bus, false)}>{ t!("web-header-share") }</button>
    }
}
