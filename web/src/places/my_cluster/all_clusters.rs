//! The All clusters dialog: the runs saved in this browser, to name, reopen, download or delete.

use i18n::t;
use protocol::Address;
use wasm_bindgen::JsValue;
use yew::prelude::*;

use crate::operations::{backup, open_run};
use crate::page::{Action, Bus, DialogAction, use_saving_state};
use crate::platform::dom::input_value;
use crate::platform::focus::focus;
use crate::platform::js::property;
use crate::platform::language;
use crate::runs::saved_runs::{self, JsRecord, call};
use crate::runs::saving_state::{SavingState, WriteStatus};
use crate::runs::{location, run_address};

/// Properties of [`MyClusters`].
#[derive(Clone, PartialEq, Properties)]
pub struct MyClustersProps {
    /// Whether to list only the runs of the lesson editor.
    #[prop_or_default]
    pub only_drafts: bool,
}

/// Renders the list, newest first.
#[component]
pub fn MyClusters(props: &MyClustersProps) -> Html {
    let bus = use_context::<Bus>().expect("the app provides the bus");
    // The ID of the run whose deletion waits for confirmation.
    let deleting = use_state(String::new);

    let mut runs = saved_runs::list(&run_address::key());
    runs.retain(|run| !props.only_drafts || run.text("key").starts_with(location::DRAFT));
    let open = saved_runs::current().map(|run| run.text("id"));

    let saving = use_saving_state();
    let introduction = if !saving.is_working() {
        t!("web-clusters-unavailable")
    } else if props.only_drafts {
        t!("web-author-drafts-note")
    } else if runs.is_empty() {
        t!("web-clusters-empty")
    } else {
        t!("web-clusters-intro")
    };
    let item = |run: &JsRecord| {
        let id = run.text("id");
        row(run, open.as_ref() == Some(&id), &saving, &deleting, &bus)
    };

    html! {
        <>
            // Otherwise the dialog would focus the first name, which opens a phone's keyboard.
            <p class={classes!((!saving.is_working()).then_some("problem"))} tabindex="-1" autofocus={!props.only_drafts}>{ introduction }</p>
            <ul class="saved-runs">
                { for runs.iter().map(item) }
            </ul>
        </>
    }
}

fn row(
    run: &JsRecord,
    is_open: bool,
    saving: &SavingState,
    deleting: &UseStateHandle<String>,
    bus: &Bus,
) -> Html {
    let id = run.text("id");
    let is_deleting = **deleting == id;

    // Every button but Delete also ends a pending confirmation.
    let button = |class: &'static str, label: &'static str, act: fn(&Bus, &str)| {
        let id = id.clone();
        let deleting = deleting.setter();
        let onclick = bus.callback(move |bus, _: MouseEvent| {
            act(bus, &id);
            deleting.set(String::new());
        });
        html! { <button type="button" class={classes!("button", class)} {onclick}>{ label }</button> }
    };

    // Both rows have three children, so that the focus stays on the last button when they swap.
    let [first, second, third] = if is_deleting {
        let cancel = button("", t!("web-clusters-cancel"), |_, _| ());
        [button("harm", t!("web-clusters-confirm"), delete), Html::default(), cancel]
    } else {
        let download = button("", t!("web-clusters-download"), backup::download_stored);
        [button("soft", t!("web-clusters-open"), open), download, delete_button(&id, deleting)]
    };

    let oninput = {
        let id = id.clone();
        Callback::from(move |event: InputEvent| {
            let name = input_value(&event);
            call("rename", &[id.as_str().into(), name.into()]);
        })
    };

    let saved = match (status_text(saving, &id), run.number("savedAt")) {
        (Some(status), _) => status.into(),
        _ if is_open => t!("web-clusters-open-now").into(),
        (None, at) if at > 0.0 => local_time(at, &bus.language),
        _ => t!("web-clusters-earlier").into(),
    };

    html! {
        <li key={id.clone()} class={classes!(is_open.then_some("open"))}>
            <input type="text" maxlength="80" aria-label={t!("web-clusters-name")} value={run.text("name")} {oninput}
                placeholder={default_name(run)} />
            <p class="note quiet">{ saved }<code>{ run.text("detail") }</code></p>
            <p>{ first }{ second }{ third }</p>
        </li>
    }
}

/// Renders the button that asks for the confirmation of a deletion.
fn delete_button(id: &str, deleting: &UseStateHandle<String>) -> Html {
    let id = id.to_owned();
    let deleting = deleting.setter();
    html! { <button type="button" class="button plain" onclick={move |_| deleting.set(id.clone())}>{ t!("web-clusters-delete") }</button> }
}

/// Says why the run with this ID isn't saved. Returns `None` if it has no unsaved changes.
pub fn status_text(saving: &SavingState, id: &str) -> Option<&'static str> {
    Some(match saving.status_of(id)? {
        WriteStatus::Pending => t!("web-clusters-saving"),
        _ if saving.is_downloaded(id) => t!("web-clusters-downloaded"),
        _ => t!("web-clusters-unsaved"),
    })
}

/// Returns the name that the user gave a run, or else one that describes it.
pub fn name_of(run: &JsRecord) -> String {
    let name = run.text("name");
    if name.trim().is_empty() { default_name(run) } else { name }
}

fn default_name(run: &JsRecord) -> String {
    let names = [run.text("title"), run.text("key").replace(location::LESSON, ""), first_file(run)];
    let name = names.into_iter().find(|name| !name.is_empty() && !name.starts_with('#'));
    name.unwrap_or_else(|| t!("web-clusters-untitled").into())
}

/// Returns the name of the file in the editor's first tab, or of its folder. It's empty if there is
/// none, or if that file is outside the home directory.
fn first_file(run: &JsRecord) -> String {
    let tabs = property(&property(&run.0, "editor"), "tabs");
    let path = JsRecord(property(&tabs, "0")).text("path");
    let name = path.split('/').next().filter(|name| !name.ends_with(':'));
    name.unwrap_or_default().into()
}

fn open(bus: &Bus, id: &str) {
    bus.act.emit(Action::Dialog(DialogAction::Close));
    if saved_runs::current().is_none_or(|run| run.text("id") != id) {
        open_run::reopen(bus, id);
    } else {
        // A page may cover it.
        location::push(&Address::of_run(location::hash()));
    }
}

fn delete(_: &Bus, id: &str) {
    call("remove", &[id.into()]);
    focus("dialog .end button");
}

fn local_time(unix_ms: f64, language: &str) -> String {
    js_sys::Date::new(&unix_ms.into())
        .to_locale_string(language::tag(language), &JsValue::UNDEFINED)
        .into()
}
