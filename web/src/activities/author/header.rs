//! The page's header while a lesson is written: the breadcrumb, Export, Preview and Assign.

use i18n::t;
use protocol::{AuthorCommand, AuthorMessage, Export};
use yew::prelude::*;

use super::background::BackgroundJob;
use super::{menu, send};
use crate::gate::link_contents::link_contents;
use crate::gate::save::save_bytes;
use crate::gate::{self, Cleared};
use crate::kit::icon::{self, icon};
use crate::operations::{open_run, remote};
use crate::page::{
    Action, AuthorState, Bus, DialogAction, Guest, Notice, use_language, use_saving_state,
};
use crate::runs::saving_state::WriteStatus;

const PLAY: &str = "M7 5l12 7-12 7z";

/// Renders the header's middle part.
pub fn header(state: &AuthorState, bus: &Bus) -> Html {
    let draft = &state.draft;
    let action = |act: fn(&AuthorState, &Bus)| {
        let (state, bus) = (state.clone(), bus.clone());
        Callback::from(move |_: MouseEvent| act(&state, &bus))
    };
    let exports = vec![
        (t!("web-author-export-yaml"), action(export_yaml)),
        (t!("web-author-export-scorm"), action(export_scorm)),
    ];
    let assign = action(|state, bus| {
        bus.act.emit(Action::Dialog(DialogAction::Assign(state.draft.link.clone())))
    });

    html! {
        <>
            <nav class="breadcrumb" aria-label={t!("web-header-breadcrumb")}>
                <button type="button" onclick={action(|_, bus| open_run::leave_draft(bus))}>{ t!("web-header-teach") }</button>
                <h2 aria-current="page">
                    <button type="button" class="link" title={t!("web-author-rename")} onclick={send(bus, AuthorCommand::Select(None))}>{ &draft.title }</button>
                </h2>
                <DraftStatus />
            </nav>
            { menu(t!("web-author-export"), t!("web-author-export"), exports, link_contents(&draft.contents)) }
            <button type="button" class="button outlined" disabled={draft.link.is_empty()} onclick={action(preview)}>
                { icon(PLAY) }{ t!("web-author-preview") }
            </button>
            <button type="button" class="button primary" disabled={!state.is_valid()} onclick={assign}
                title={(!state.is_valid()).then(|| t!("web-author-not-valid"))}>{ icon(icon::LINK) }{ t!("web-author-assign") }</button>
        </>
    }
}

/// Says whether the draft is saved.
#[component]
fn DraftStatus() -> Html {
    use_language();
    let saving = use_saving_state();
    let text = match saving.status_of_open_run() {
        None => t!("web-author-saved"),
        Some(WriteStatus::Pending) => t!("web-clusters-saving"),
        Some(WriteStatus::Stalled | WriteStatus::Failed) => t!("web-author-unsaved"),
    };
    html! { <span class="quiet wide source">{ text }</span> }
}

fn preview(state: &AuthorState, bus: &Bus) {
    bus.visit.emit(Some((Guest::Preview, state.draft.link.clone())));
}

fn export_yaml(state: &AuthorState, bus: &Bus) {
    let name = format!("{}.yaml", state.draft.name);
    gate::download(&bus.send, Export::Lesson(state.draft.yaml.clone()), name, "application/yaml");
}

fn export_scorm(state: &AuthorState, bus: &Bus) {
    let notify = bus.act.reform(Action::toast);
    if !state.is_valid() {
        return notify.emit(Notice::bad(t!("web-author-not-valid")));
    }
    gate::pass(&bus.send, Export::Lesson(state.draft.yaml.clone()), move |lesson| {
        package(lesson, notify.clone())
    });
}

fn package(lesson: Cleared, notify: Callback<Notice>) {
    notify.emit(Notice::of(t!("web-author-packaging")));

    let file = lesson.to_string();
    remote::call("siteFiles", &[], move |site| {
        let Ok(site) = serde_wasm_bindgen::from_value(site.0) else {
            return notify.emit(Notice::bad(t!("web-author-no-site")));
        };
        let ondone = Callback::from(move |result: Result<AuthorMessage, String>| match result {
            Ok(AuthorMessage::Packaged(zip)) => drop(save_bytes(&zip.name, &zip.bytes, &lesson)),
            other => notify.emit(Notice::bad(other.err().unwrap_or_default())),
        });
        BackgroundJob::default().start(AuthorCommand::Package(file, site), ondone);
    });
}
