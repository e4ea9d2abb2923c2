//! The folded parts of the Share dialog: the embed code, the QR code, the file and the link's contents.

use std::rc::Rc;

use i18n::t;
use protocol::{Export, View};
use yew::prelude::*;

use super::embed_code::{EmbedCode, EmbedOptions};
use super::qr::qr_section;
use crate::gate::save::save_text;
use crate::gate::{Cleared, Decisions, Gate};
use crate::kit::icon::{self, icon};
use crate::operations::sharing::open_share_dialog;
use crate::page::{Action, Bus, DialogAction, ShareState};

/// Properties of [`Folds`].
#[derive(Clone, PartialEq, Properties)]
pub struct FoldsProps {
    /// The state of the requested share link.
    pub share: ShareState,
    /// The link, once it may leave.
    pub link: Option<Cleared>,
    /// Whether the run can only be shared as a file.
    pub is_too_long: bool,
    /// Whether the file has the user's latest question or answer.
    pub is_current: bool,
    /// The review of the link.
    pub gate: Gate,
    /// The diagram for the embed code, or `None` for an answer.
    pub view: Option<View>,
    /// Whether the run has a lesson.
    pub has_lesson: bool,
}

#[derive(Clone, Copy, PartialEq)]
enum Fold {
    Embed,
    QrCode,
    File,
    Contents,
}

/// Renders a row of buttons, each of which unfolds its part below.
#[component]
pub fn Folds(props: &FoldsProps) -> Html {
    let bus = use_context::<Bus>().expect("the app provides the bus");
    let FoldsProps { share, link, gate, .. } = props;
    let open = use_state_eq(|| None::<Fold>);

    // The options are kept here, because the embed code disappears while another link is created.
    let options = use_state(|| EmbedOptions::new(props.has_lesson));

    let set_open = open.setter();
    use_effect_with(
        (gate.needs_attention, props.is_too_long),
        move |&(needs_attention, is_too_long)| {
            if needs_attention {
                set_open.set(Some(Fold::Contents));
            } else if is_too_long {
                set_open.set(Some(Fold::File));
            }
        },
    );

    let button = |fold: Fold, label: &'static str, is_available: bool| {
        let is_open = *open == Some(fold);
        let set_open = open.setter();
        html! {
            <button type="button" class="button plain" aria-expanded={is_open.to_string()} disabled={!is_available}
                onclick={move |_| set_open.set((!is_open).then_some(fold))}>
                { label }{ icon(icon::UP) }
            </button>
        }
    };

    // A figure or a class link has to open on its own.
    let view = if gate.lacks_lesson { None } else { props.view };
    let part = match (*open, link.clone(), view) {
        (Some(Fold::Embed), Some(link), Some(view)) => {
            let board = (!share.from_start).then(|| share.board.clone());
            let set_options = options.setter();
            html! {
                <>
                    <EmbedCode {link} {view} {board} has_lesson={props.has_lesson} options={*options}
                        onchange={move |options| set_options.set(options)} />
                    { start_checkbox(share, &bus) }
                </>
            }
        }
        (Some(Fold::QrCode), Some(link), _) => qr_section(&link),
        (Some(Fold::File), ..) => {
            let decisions = if props.is_current { gate.decisions.clone() } else { None };
            share.file.clone().map(|file| file_section(file, decisions, &bus)).unwrap_or_default()
        }
        (Some(Fold::Contents), ..) => html! {
            <>
                { gate.view.clone() }
                if props.view.is_some() {
                    { start_checkbox(share, &bus) }
                }
            </>
        },
        _ => Html::default(),
    };

    let teach = bus.act.reform(|_| Action::Dialog(DialogAction::AssignShared));
    html! {
        <>
            <div class="folds" role="group" aria-label={t!("web-share-other")}>
                if view.is_some() {
                    { button(Fold::Embed, t!("web-share-embed"), link.is_some()) }
                }
                { button(Fold::QrCode, t!("web-share-qr"), link.is_some()) }
                { button(Fold::File, t!("web-share-file"), share.file.is_some()) }
                { button(Fold::Contents, t!("web-share-options"), true) }
                if view.is_some() && props.has_lesson {
                    <button type="button" class="button plain" onclick={teach}>{ t!("web-class-link") }</button>
                }
            </div>
            <div class="fold">{ part }</div>
        </>
    }
}

fn start_checkbox(share: &ShareState, bus: &Bus) -> Html {
    let bus = bus.clone();
    let from_start = share.from_start;
    html! {
        <label class="check">
            <input type="checkbox" checked={from_start} onchange={move |_| open_share_dialog(&bus, !from_start)} />
            { t!("web-share-from-start") }
        </label>
    }
}

/// Renders the button that saves the link's file, with what the user has decided in the dialog.
fn file_section(file: Rc<str>, decisions: Option<Decisions>, bus: &Bus) -> Html {
    let send = bus.send.clone();
    let disabled = decisions.is_none();
    let onclick = move |_| {
        let Some(decisions) = decisions.clone() else { return };
        // The browser reports a blocked download itself.
        let save = |text: Cleared| drop(save_text("orrery-shared-run.txt", "text/plain", &text));
        decisions.pass(&send, Export::SharedFile(file.to_string()), save.into());
    };

    html! {
        <>
            <p>{ t!("web-share-file-note") }</p>
            <p><button type="button" class="button outlined" {disabled} {onclick}>{ t!("web-share-save") }</button></p>
        </>
    }
}
