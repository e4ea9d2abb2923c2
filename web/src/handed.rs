//! Opens text that is pasted or dropped onto the page: a link, an Orrery file, a cluster export or
//! a manifest.

use i18n::t;
use js_sys::{Function, Reflect};
use protocol::{Command, Start};
use wasm_bindgen::{JsCast, JsValue};
use web_sys::{Event, FileList};
use yew::Callback;
use yew::prelude::hook;

use crate::app::use_heard;
use crate::keys::is_typing;
use crate::page::{Act, Bus, Notice};
use crate::panel::settings;

/// Substrings that occur in Orrery files and cluster exports, but not in handwritten manifests.
const OF_A_CLUSTER: [&str; 6] = [
    "apiVersion: orrery.dev/",
    "\"orrery.dev/v1\"",
    "resourceVersion",
    " uid: ",
    "kind: List",
    "\"List\"",
];

/// The kind of text that was pasted or dropped.
#[derive(Debug, PartialEq, Eq)]
enum Handed<'a> {
    /// The fragment of an Orrery link.
    Link(&'a str),
    /// An Orrery file, or the output of `kubectl get -o yaml`. Starts a new cluster.
    File,
    /// A handwritten manifest, which opens in the editor.
    Manifest,
}

/// Classifies pasted or dropped text. Returns `None` if Orrery can't open it.
fn meaning(text: &str) -> Option<Handed<'_>> {
    let text = text.trim();
    let is_address = text.starts_with("http") || text.starts_with('#');
    if is_address && !text.contains(char::is_whitespace) {
        let (_, fragment) = text.split_once('#')?;
        let is_own =
            fragment.starts_with("lesson/") || fragment.starts_with(|c: char| c.is_ascii_digit());
        return is_own.then_some(Handed::Link(fragment));
    }
    let is_cluster = OF_A_CLUSTER.iter().any(|word| text.contains(word));
    text.contains("apiVersion").then_some(if is_cluster { Handed::File } else { Handed::Manifest })
}

/// Opens text or files that are pasted or dropped outside a text field.
#[hook]
pub fn use_handed(bus: &Bus) {
    let own = bus.clone();
    use_heard("paste", move |event: Event| {
        if !is_typing(&event)
            && text_of(&event, "clipboardData").is_some_and(|text| open(&own, text))
        {
            event.prevent_default();
        }
    });
    // Browsers allow a drop only if `dragover` is canceled.
    use_heard("dragover", |event: Event| {
        if !is_typing(&event) {
            event.prevent_default();
        }
    });
    let own = bus.clone();
    use_heard("drop", move |event: Event| {
        if is_typing(&event) {
            return;
        }
        event.prevent_default();
        let files = given(&event, "dataTransfer")
            .and_then(|data| Reflect::get(&data, &"files".into()).ok());
        let file = files.and_then(|files| files.dyn_into::<FileList>().ok()?.get(0));
        match file {
            Some(file) => {
                let bus = own.clone();
                let taken = Callback::from(move |text: String| {
                    if !open(&bus, text) {
                        let text = t!("web-notice-bad-file");
                        bus.act.emit(Act::Tell(Notice::bad(text)));
                    }
                });
                settings::read(&own, &file, taken);
            }
            None => {
                let text = text_of(&event, "dataTransfer");
                text.into_iter().for_each(|text| {
                    open(&own, text);
                });
            }
        }
    });
}

/// Opens `text`. Returns false if it isn't recognized.
fn open(bus: &Bus, text: String) -> bool {
    match meaning(&text) {
        Some(Handed::Link(fragment)) => {
            let location = web_sys::window().map(|window| window.location());
            // The `hashchange` handler opens the link. Setting the fragment can't fail.
            let _ = location.map(|location| location.set_hash(fragment));
        }
        Some(Handed::File) => bus.send.emit(Command::Boot { start: Start::File(text) }),
        Some(Handed::Manifest) => bus.act.emit(Act::Edit(text)),
        None => return false,
    }
    true
}

/// Returns the event's `DataTransfer` property called `name`.
fn given(event: &Event, name: &str) -> Option<JsValue> {
    Reflect::get(event, &name.into()).ok().filter(|data| data.is_object())
}

/// Returns the plain text in the event's `DataTransfer` property called `name`.
fn text_of(event: &Event, name: &str) -> Option<String> {
    let data = given(event, name)?;
    let get: Function = Reflect::get(&data, &"getData".into()).ok()?.dyn_into().ok()?;
    get.call1(&data, &"text/plain".into()).ok()?.as_string()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn links_and_files_are_told_from_other_texts() {
        assert_eq!(meaning("#lesson/labels/2"), Some(Handed::Link("lesson/labels/2")));
        assert_eq!(meaning(" https://a.example/orrery/#112.x.y\n"), Some(Handed::Link("112.x.y")));
        assert_eq!(meaning("https://a.example/#top"), None);
        assert_eq!(meaning("https://a.example/"), None);
        assert_eq!(meaning("apiVersion: v1\nkind: Pod\n"), Some(Handed::Manifest));
        assert_eq!(meaning("apiVersion: v1\nmetadata:\n  uid: 7\n"), Some(Handed::File));
        assert_eq!(meaning("# A run of Orrery.\n#| apiVersion: orrery.dev/v1"), Some(Handed::File));
        assert_eq!(meaning("hello"), None);
    }
}
