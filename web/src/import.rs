//! Opens text that is pasted or dropped onto the page: a link, an Orrery file, a cluster export or
//! a manifest.

use i18n::t;
use js_sys::{Function, Reflect};
use protocol::{Command, Start};
use wasm_bindgen::{JsCast, JsValue};
use web_sys::{Event, FileList};
use yew::Callback;
use yew::prelude::hook;

use crate::app::use_window_event;
use crate::keys::is_typing;
use crate::page::{Action, Bus, Notice};
use crate::panel::new_cluster;

/// Substrings that occur in Orrery files and cluster exports, but not in handwritten manifests.
const CLUSTER_MARKERS: [&str; 6] = [
    "apiVersion: orrery.dev/",
    "\"orrery.dev/v1\"",
    "resourceVersion",
    " uid: ",
    "kind: List",
    "\"List\"",
];

/// The kind of text that was pasted or dropped.
#[derive(Debug, PartialEq, Eq)]
enum Import<'a> {
    /// The fragment of an Orrery link.
    Link(&'a str),
    /// An Orrery file, or the output of `kubectl get -o yaml`. Starts a new cluster.
    File,
    /// A handwritten manifest, which opens in the editor.
    Manifest,
}

/// Classifies pasted or dropped text. Returns `None` if Orrery can't open it.
fn classify(text: &str) -> Option<Import<'_>> {
    let text = text.trim();
    let is_address = text.starts_with("http") || text.starts_with('#');
    if is_address && !text.contains(char::is_whitespace) {
        let (_, fragment) = text.split_once('#')?;
        let is_orrery_link = fragment.starts_with("lesson/")
            || fragment.starts_with("from/")
            || fragment.starts_with(|c: char| c.is_ascii_digit());
        return is_orrery_link.then_some(Import::Link(fragment));
    }
    let is_cluster = CLUSTER_MARKERS.iter().any(|word| text.contains(word));
    text.contains("apiVersion").then_some(if is_cluster { Import::File } else { Import::Manifest })
}

/// Opens text or files that are pasted or dropped outside a text field.
#[hook]
pub fn use_import(bus: &Bus) {
    let handler_bus = bus.clone();
    use_window_event("paste", move |event: Event| {
        if !is_typing(&event)
            && text_of(&event, "clipboardData").is_some_and(|text| open(&handler_bus, text))
        {
            event.prevent_default();
        }
    });
    // Browsers allow a drop only if `dragover` is canceled.
    use_window_event("dragover", |event: Event| {
        if !is_typing(&event) {
            event.prevent_default();
        }
    });
    let handler_bus = bus.clone();
    use_window_event("drop", move |event: Event| {
        if is_typing(&event) {
            return;
        }
        event.prevent_default();
        let files = data_transfer(&event, "dataTransfer")
            .and_then(|data| Reflect::get(&data, &"files".into()).ok());
        let file = files.and_then(|files| files.dyn_into::<FileList>().ok()?.get(0));
        match file {
            Some(file) => {
                let bus = handler_bus.clone();
                let taken = Callback::from(move |text: String| {
                    if !open(&bus, text) {
                        let text = t!("web-notice-bad-file");
                        bus.act.emit(Action::Notify(Notice::bad(text)));
                    }
                });
                new_cluster::read(&handler_bus, &file, taken);
            }
            None => {
                let text = text_of(&event, "dataTransfer");
                text.into_iter().for_each(|text| {
                    open(&handler_bus, text);
                });
            }
        }
    });
}

/// Opens `text`. Returns false if it isn't recognized.
fn open(bus: &Bus, text: String) -> bool {
    match classify(&text) {
        Some(Import::Link(fragment)) => {
            let location = web_sys::window().map(|window| window.location());
            // The `hashchange` handler opens the link. Setting the fragment can't fail.
            let _ = location.map(|location| location.set_hash(fragment));
        }
        Some(Import::File) => bus.send.emit(Command::Boot { start: Start::File(text) }),
        Some(Import::Manifest) => bus.act.emit(Action::Edit(text)),
        None => return false,
    }
    true
}

/// Returns the event's `DataTransfer` property called `name`.
fn data_transfer(event: &Event, name: &str) -> Option<JsValue> {
    Reflect::get(event, &name.into()).ok().filter(|data| data.is_object())
}

/// Returns the plain text in the event's `DataTransfer` property called `name`.
fn text_of(event: &Event, name: &str) -> Option<String> {
    let data = data_transfer(event, name)?;
    let get: Function = Reflect::get(&data, &"getData".into()).ok()?.dyn_into().ok()?;
    get.call1(&data, &"text/plain".into()).ok()?.as_string()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn classifies_links_files_and_manifests() {
        assert_eq!(classify("#lesson/labels/2"), Some(Import::Link("lesson/labels/2")));
        assert_eq!(classify(" https://a.example/orrery/#112.x.y\n"), Some(Import::Link("112.x.y")));
        assert_eq!(classify("https://a.example/#top"), None);
        assert_eq!(classify("https://a.example/"), None);
        assert_eq!(classify("apiVersion: v1\nkind: Pod\n"), Some(Import::Manifest));
        assert_eq!(classify("apiVersion: v1\nmetadata:\n  uid: 7\n"), Some(Import::File));
        assert_eq!(
            classify("# A run of Orrery.\n#| apiVersion: orrery.dev/v1"),
            Some(Import::File)
        );
        assert_eq!(classify("hello"), None);
    }
}
