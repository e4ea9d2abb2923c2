//! One object in the manifest: its heading, its actions and its lines.

use std::rc::Rc;

use diagram::glyph_of;
use protocol::{
    Command, Export, Field, FileCommand, Fit, Key, LineChange, Manifest, ManifestDocument,
    ManifestLine,
};
use yew::prelude::*;

use super::TIP_ID;
use super::note::ask_who_set;
use crate::gate::clipboard::copy;
use crate::gate::{self, Cleared};
use crate::kit::icon::{self, icon};
use crate::kit::roving_tabindex::move_focus;
use crate::page::{Action, Bus, LayoutAction, Tab};
use crate::platform::focus::{EDITOR, focus};
use crate::widgets::prose::yaml_token;

/// Properties of [`Document`].
#[derive(PartialEq, Properties)]
pub struct DocumentProps {
    /// The contents of the pane.
    pub manifest: Rc<Manifest>,
    /// The index of the object. The first is the subject.
    pub index: usize,
    /// The paths of the highlighted lines.
    pub linked: Vec<String>,
    /// Unfolds or folds the defaults and the status.
    pub set_defaults: UseStateSetter<bool>,
    /// Shows the values of a Secret, or hides them.
    pub set_revealed: UseStateSetter<Option<Key>>,
    /// Reports that Edit was pressed. `None` if there is no editor.
    pub set_editing: Option<UseStateSetter<bool>>,
    /// Whether Enter on a line asks who set its field.
    pub can_ask: bool,
}

/// Renders an object.
#[component]
pub fn Document(props: &DocumentProps) -> Html {
    let bus = use_context::<Bus>().expect("the app provides the bus");
    let copied = use_state_eq(|| None::<String>);
    let document = &props.manifest.documents[props.index];
    let query = &props.manifest.query;

    let is_preview =
        query.preview.is_some() && document.lines.iter().any(|line| line.change.is_some());
    let is_revealed = query.revealed.as_ref() == Some(&document.key);
    let toggle_values = {
        let revealed = props.set_revealed.clone();
        let key = document.key.clone();
        move |_| revealed.set((!is_revealed).then(|| key.clone()))
    };
    let toggle_defaults = {
        let defaults = props.set_defaults.clone();
        let is_unfolded = query.shows_defaults;
        move |_| defaults.set(!is_unfolded)
    };

    let onkeydown = props.can_ask.then(|| {
        let bus = bus.clone();
        let key = document.key.clone();
        move |event: KeyboardEvent| {
            let line = event.target_dyn_into::<web_sys::Element>();
            if event.key() == "Enter"
                && let Some(path) = line.and_then(|line| line.get_attribute("data-path"))
            {
                ask_who_set(&Field::new(&key, &path), &bus);
            }
        }
    });

    html! {
        <div role="group" aria-label={document.title.clone()} data-object={document.key.clone()} {onkeydown}>
            <div class="manifest-heading">
                <svg aria-hidden="true"><use href={format!("#{}", glyph_of(document.kind))} /></svg>
                <strong>{ &document.title }</strong>
                if let Some(file) = &document.file {
                    <small>{ file }</small>
                }
                <div>
                    if is_preview {
                        <em>{ t!("web-manifest-preview") }</em>
                    } else if let Some(text) = &document.text {
                        { actions(props, text, &copied, &bus) }
                    }
                    if document.has_hidden_values || is_revealed {
                        <button type="button" onclick={toggle_values}>
                            { if is_revealed { i18n::t!("web-hide-values") } else { i18n::t!("web-show-values") } }
                        </button>
                    }
                </div>
            </div>
            { lines(&document.lines, &props.linked) }
            if props.index == 0 {
                <button type="button" class="manifest-defaults" aria-expanded={query.shows_defaults.to_string()} onclick={toggle_defaults}>
                    { icon(icon::RIGHT) }{ t!("web-manifest-defaults") }
                </button>
                { lines(&document.defaults, &props.linked) }
            }
        </div>
    }
}

/// Renders Edit, Copy and Save as file. `copied` is the text that was copied last.
fn actions(
    props: &DocumentProps,
    text: &str,
    copied: &UseStateHandle<Option<String>>,
    bus: &Bus,
) -> Html {
    let document = &props.manifest.documents[props.index];

    let (edit_label, edit_hint) = match &document.workload {
        Some((_, workload)) => (
            t!("web-manifest-edit-workload", workload),
            Some(t!("web-manifest-edit-workload-hint", workload)),
        ),
        None => (t!("web-manifest-edit"), None),
    };

    let edit = props.set_editing.clone().map(|editing| {
        let bus = bus.clone();
        let key = document.edited_key().clone();
        move |_| {
            editing.set(true);
            bus.send.emit(Command::Files(FileCommand::OpenObject(key.clone())));
            bus.act.emit(Action::Layout(LayoutAction::Reveal(Tab::Files)));
            focus(EDITOR);
        }
    });

    let copy_text = {
        let send = bus.send.clone();
        let copied = copied.setter();
        let text = text.to_owned();
        let deliver = move |text: Cleared| copied.set(copy(&text).then(|| text.to_string()));
        // The pane leaves out the end of a very long manifest.
        let is_on_screen = text.lines().count() <= document.lines.len();
        move |_| {
            if is_on_screen {
                deliver(Cleared::on_screen(text.clone()))
            } else {
                gate::pass(&send, Export::Transcript(text.clone()), deliver.clone())
            }
        }
    };

    let save = {
        let send = bus.send.clone();
        let name = file_name(document);
        let export = Export::Transcript(text.into());
        move |_| gate::download(&send, export.clone(), name.clone(), "application/yaml")
    };

    html! {
        <>
            if let Some(onclick) = edit {
                <button type="button" title={edit_hint} {onclick}>{ edit_label }</button>
            }
            <button type="button" onclick={copy_text}>
                { if copied.as_deref() == Some(text) { i18n::t!("web-copied") } else { i18n::t!("web-copy") } }
            </button>
            <button type="button" onclick={save}>{ t!("web-manifest-save") }</button>
        </>
    }
}

/// Returns `service-web.yaml`.
fn file_name(document: &ManifestDocument) -> String {
    format!("{}.yaml", document.title.to_ascii_lowercase().replace(' ', "-"))
}

/// Renders lines as one tab stop, within which the arrow keys move.
fn lines(lines: &[ManifestLine], linked: &[String]) -> Html {
    let tab_stop = lines.iter().position(|line| !line.path.is_empty());
    let rendered = lines.iter().enumerate();
    html! {
        <pre onkeydown={move_focus}>
            { for rendered.map(|(index, source)| line(source, linked.contains(&source.path), tab_stop == Some(index))) }
        </pre>
    }
}

fn line(line: &ManifestLine, is_linked: bool, is_tab_stop: bool) -> Html {
    let text = line.text();
    let (change, label) = match line.change {
        Some(LineChange::Added) => ("added", Some(t!("web-manifest-added", text))),
        Some(LineChange::Removed) => ("removed", Some(t!("web-manifest-removed", text))),
        None => ("", (line.fit == Fit::Differs).then(|| t!("web-manifest-mismatched", text))),
    };

    let class = classes!(
        "manifest-line",
        change,
        is_linked.then_some("linked"),
        (line.fit == Fit::Differs).then_some("mismatched")
    );

    // A line that wraps continues to the right of its key's start.
    let style =
        format!("--indent: {}ch", text.len() - text.trim_start_matches([' ', '-']).len() + 2);
    let tokens = line.tokens.iter().map(yaml_token);

    if line.path.is_empty() || text.trim().is_empty() {
        return html! { <span {class} {style}>{ for tokens }</span> };
    }
    html! {
        <button type="button" {class} {style} data-path={line.path.clone()} tabindex={if is_tab_stop { "0" } else { "-1" }}
            aria-label={label} aria-describedby={is_linked.then_some(TIP_ID)}>
            { for tokens }
        </button>
    }
}
