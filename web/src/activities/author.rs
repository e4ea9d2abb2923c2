//! The lesson editor: the list of steps, the selected step's fields, and the result of validation.

mod background;
mod drafts;
mod form;
mod header;
mod image;
mod outline;
mod scene_preview;
mod step;
mod validation;

use i18n::t;
use protocol::{AuthorCommand, Command, DraftEdit};
use yew::prelude::*;

use crate::page::{AuthorState, Bus};
use crate::platform::focus::focus;
use crate::platform::menus;
pub use drafts::{MyLessons, open};
use form::StepForm;
pub use header::header;
use outline::Outline;
pub use scene_preview::ScenePreview;
pub use validation::LinkValidation;

/// Properties of [`Author`].
#[derive(Clone, PartialEq, Properties)]
pub struct AuthorProps {
    /// The open draft.
    pub state: AuthorState,
}

/// Renders the editor.
#[component]
pub fn Author(AuthorProps { state }: &AuthorProps) -> Html {
    let bus = use_context::<Bus>().expect("the app provides the bus");
    let draft = &*state.draft;
    let is_menu_open = use_state_eq(|| false);
    let is_formatted = use_state_eq(|| false);
    validation::use_validation(state, &bus);
    drafts::use_old_recorder_fields(draft, &bus);

    let is_new_step = draft.is_recording && draft.rendered.is_empty();
    use_effect_with(draft.selected, move |_| {
        if is_new_step {
            focus(".draft-text input");
        }
    });

    let form = StepForm { draft, bus: &bus };
    let position = match draft.selected {
        Some(index) => {
            t!("web-lesson-position", number = index + 1, count = draft.outline.len() - 1)
        }
        None => t!("web-author-lesson").into(),
    };
    let onclose = {
        let is_menu_open = is_menu_open.setter();
        Callback::from(move |()| is_menu_open.set(false))
    };

    html! {
        <>
            <Outline state={state.clone()} is_open={*is_menu_open} {onclose} />
            <div class="head">
                <b class="position">{ &position }</b>
                <button type="button" class="more position" aria-expanded={is_menu_open.to_string()} aria-controls="contents"
                    onclick={toggle(&is_menu_open)}>{ &position }</button>
                <span class="space"></span>
                if draft.can_undo && !draft.is_recording {
                    { button(t!("web-author-undo"), send(&bus, AuthorCommand::Undo)) }
                }
                <button type="button" class="button plain" title={t!("web-author-formatted-hint")} onclick={toggle(&is_formatted)}>
                    { if *is_formatted { t!("web-author-formatted") } else { "Markdown" } }
                </button>
                { for draft.selected.map(|index| step_menu(index, form)) }
            </div>
            <div class="body" key={draft.selected.map_or(0, |index| index + 1)}>{ step::fields(form, *is_formatted) }</div>
            { validation::results(state, &bus) }
        </>
    }
}

/// Renders the mark in the terminal's header that says that commands are recorded.
pub fn recording_mark(state: &AuthorState, bus: &Bus) -> Html {
    let label = match state.draft.selected {
        _ if !state.draft.is_recording => return Html::default(),
        Some(index) => t!("web-author-recording", number = index + 1),
        None => t!("web-author-recording-start").into(),
    };
    html! { <span class="recording">{ label }{ button(t!("web-author-stop"), send(bus, AuthorCommand::Stop)) }</span> }
}

fn step_menu(index: usize, form: StepForm<'_>) -> Html {
    let mut entries = vec![
        (t!("web-author-add-step"), send(form.bus, AuthorCommand::AddStep)),
        (t!("web-author-add-image"), image::choose(form)),
    ];
    if index > 0 {
        entries.push((t!("web-author-move-up"), form.edit(DraftEdit::MoveStep(index - 1))));
    }
    if index + 2 < form.draft.outline.len() {
        entries.push((t!("web-author-move-down"), form.edit(DraftEdit::MoveStep(index + 1))));
    }
    entries.push((t!("web-author-delete-step"), form.edit(DraftEdit::DeleteStep)));
    menu(t!("web-author-step-menu"), "⋯", entries, Html::default())
}

/// Renders a menu. `name` is its accessible name, `label` what it shows, and `note` follows the entries.
fn menu(
    name: &'static str,
    label: &'static str,
    entries: Vec<(&'static str, Callback<MouseEvent>)>,
    note: Html,
) -> Html {
    html! {
        <details class="menu">
            <summary class="button" aria-label={name}>{ label }</summary>
            <div class="popup">
                <ul onclick={|_| menus::close_menus()}>
                    { for entries.into_iter().map(|(label, onclick)| html! { <li>{ button(label, onclick) }</li> }) }
                </ul>
                { note }
            </div>
        </details>
    }
}

fn button(label: &str, onclick: Callback<MouseEvent>) -> Html {
    html! { <button type="button" class="button" {onclick}>{ label }</button> }
}

fn toggle(flag: &UseStateHandle<bool>) -> Callback<MouseEvent> {
    let flag = flag.clone();
    Callback::from(move |_| flag.set(!*flag))
}

/// Returns a click handler that sends a command.
fn send(bus: &Bus, command: AuthorCommand) -> Callback<MouseEvent> {
    bus.send.reform(move |_| Command::Author(command.clone()))
}
