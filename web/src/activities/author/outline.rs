//! The editor's sidebar, with the steps and the files. Where it doesn't fit, it's a menu.

use i18n::t;
use protocol::{AuthorCommand, DraftFile, FileCommand};
use yew::prelude::*;

use super::{send, toggle, validation};
use crate::kit::icon::{self, icon};
use crate::page::{AuthorState, Bus};
use crate::places::files;

/// Properties of [`Outline`].
#[derive(Clone, PartialEq, Properties)]
pub struct OutlineProps {
    /// The open draft.
    pub state: AuthorState,
    /// Whether the menu is open.
    pub is_open: bool,
    /// Called when the menu should close.
    pub onclose: Callback<()>,
}

/// Renders the sidebar.
#[component]
pub fn Outline(OutlineProps { state, is_open, onclose }: &OutlineProps) -> Html {
    let bus = use_context::<Bus>().expect("the app provides the bus");
    let shows_files = use_state_eq(|| false);
    let draft = &state.draft;

    let tab = |is_files: bool, label: Html| {
        let is_open = *shows_files == is_files;
        html! {
            <button type="button" class={classes!("tab", is_open.then_some("open"))} aria-pressed={is_open.to_string()}
                onclick={(!is_open).then(|| toggle(&shows_files))}>{ label }</button>
        }
    };
    let onescape =
        onclose.filter_reform(|event: KeyboardEvent| (event.key() == "Escape").then_some(()));

    html! {
        <nav id="contents" class={classes!(is_open.then_some("open"))} aria-label={t!("web-author-steps")}
            onkeydown={move |event| { onescape.emit(event); }}>
            <div class="tabs">
                { tab(false, html! { t!("web-author-steps") }) }
                { tab(true, html! { <>{ t!("web-tutorial-files") }<small>{ draft.file_count }</small></> }) }
            </div>
            <div class="list" onclick={onclose.reform(|_| ())}>
                if *shows_files {
                    <ul class="draft-files">{ for draft.files.iter().map(|file| file_entry(file, &bus)) }</ul>
                    if draft.file_count > draft.files.len() {
                        <p class="quiet">{ t!("web-author-more-files", count = draft.file_count - draft.files.len()) }</p>
                    }
                } else {
                    <ol>{ for (0..draft.outline.len()).map(|number| entry(number, state, &bus)) }</ol>
                    <button type="button" class="chapter add" onclick={send(&bus, AuthorCommand::AddStep)}>
                        <i aria-hidden="true">{ "+" }</i>{ t!("web-author-add-step") }
                    </button>
                }
            </div>
            <p class="about">{ if *shows_files { t!("web-author-files-note") } else { t!("web-author-fresh") } }</p>
        </nav>
    }
}

/// Renders a file, with the checkbox that makes the lesson start with it.
fn file_entry(DraftFile { path, is_included }: &DraftFile, bus: &Bus) -> Html {
    let toggle = send(bus, AuthorCommand::IncludeFile(path.clone(), !is_included));
    let onclick = toggle.reform(|event: MouseEvent| {
        // The menu stays open, and the worker decides whether the box is checked.
        event.stop_propagation();
        event.prevent_default();
        event
    });

    html! {
        <li class="check" key={path.as_str()}>
            <input type="checkbox" checked={*is_included} aria-label={t!("web-author-include-file", path)} {onclick} />
            { super::button(path, files::edit_file(bus, FileCommand::Open(path.clone()))) }
        </li>
    }
}

/// Renders the step with this number, or the starting cluster for 0.
fn entry(number: usize, state: &AuthorState, bus: &Bus) -> Html {
    let (title, summary) = &state.draft.outline[number];
    let step = number.checked_sub(1);
    let worst = state
        .problems()
        .filter(|problem| problem.step == step)
        .min_by_key(|problem| problem.is_warning);
    // Validation ends at the first step that fails.
    let was_played =
        state.errors.as_ref().is_some_and(|errors| errors.iter().all(|error| error.step > step));

    html! {
        <li>
            <button type="button" class="chapter" aria-current={(step == state.draft.selected).then_some("step")}
                onclick={send(bus, AuthorCommand::Select(step))}>
                <i aria-hidden="true">{ if number == 0 { icon(icon::NODE) } else { html! { number } } }</i>
                <span>{ title }<small>{ summary }</small></span>
                if let Some(problem) = worst {
                    { validation::mark(problem) }
                } else if was_played && step.is_some() {
                    <i class="finished" role="img" aria-label={t!("web-author-valid")}></i>
                }
            </button>
        </li>
    }
}
