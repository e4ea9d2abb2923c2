//! Sends the worker what is pasted or dropped onto the page. The worker decodes and classifies it.

use gloo_timers::callback::Timeout;
use i18n::t;
use js_sys::{Array, Uint8Array};
use protocol::{Command, FileCommand};
use wasm_bindgen::closure::Closure;
use wasm_bindgen::{JsCast, JsValue};
use web_sys::{Element, Event, File, FileList, FileReader, HtmlInputElement};
use yew::prelude::*;

use crate::page::{Action, Bus, LayoutAction, Notice, Tab};
use crate::platform::dom::{self, matches_selector};
use crate::platform::js::{global_function, method, property};
use crate::platform::keys::is_typing;
use crate::platform::window_events::use_window_event;

/// The largest file that is read into memory. The worker has a lower limit for all but run files.
const FILE_BYTES_MAX: f64 = 256.0 * 1024.0 * 1024.0;

/// Opens text or files that are pasted or dropped outside a text field.
#[hook]
pub fn use_import(bus: &Bus) {
    let handler_bus = bus.clone();
    use_window_event("paste", move |event: Event| {
        if !is_typing(&event) {
            open_text(&handler_bus, &event, "clipboardData");
        }
    });

    // Browsers allow a drop only if `dragover` is canceled.
    use_window_event("dragover", |event: Event| {
        if !is_dragged_into_field(&event) {
            event.prevent_default();
        }
    });

    let handler_bus = bus.clone();
    use_window_event("drop", move |event: Event| {
        if is_dragged_into_field(&event) {
            return;
        }
        event.prevent_default();
        match &dropped_files(&event)[..] {
            [] => open_text(&handler_bus, &event, "dataTransfer"),
            [file] => open_file(&handler_bus, file),
            files => open_files(&handler_bus, files.to_vec(), Vec::new()),
        }
    });
}

fn dropped_files(event: &Event) -> Vec<File> {
    let files = property(&property(event, "dataTransfer"), "files");
    let Some(files) = files.dyn_ref::<FileList>() else { return Vec::new() };
    (0..files.length()).filter_map(|index| files.get(index)).collect()
}

/// Returns whether a drag is for the text field below it. A prompt takes text, but no files.
fn is_dragged_into_field(event: &Event) -> bool {
    let types = property(&property(event, "dataTransfer"), "types");
    let has_files =
        types.dyn_ref::<Array>().is_some_and(|types| types.includes(&"Files".into(), 0));
    let is_on_prompt = event
        .target_dyn_into::<Element>()
        .is_some_and(|target| matches_selector(&target, ".prompt *"));

    is_typing(event) && !(has_files && is_on_prompt)
}

/// Reads a file and has the worker open it.
pub fn open_file(bus: &Bus, file: &File) {
    send_file(bus, file, |name, bytes| Command::Import { name, bytes });

    // An archive opens as a folder, for which the worker doesn't ask for the editor.
    if base::path::is_archive(&file.name()) {
        bus.act.emit(Action::Layout(LayoutAction::Reveal(Tab::Files)));
    }
}

/// Reads the `unread` files in turn, and then opens them in the editor with those that were `read`.
fn open_files(bus: &Bus, mut unread: Vec<File>, mut read: Vec<(String, String)>) {
    let Some(file) = unread.pop() else {
        read.reverse();
        bus.send.emit(Command::Files(FileCommand::UploadAll(read)));
        return bus.act.emit(Action::Layout(LayoutAction::Reveal(Tab::Files)));
    };

    let next_bus = bus.clone();
    let name = file.name();
    read_file(bus, &file, move |bytes| {
        read.extend(bytes.map(|bytes| (name, base::bytes::text(&bytes))));
        open_files(&next_bus, unread, read);
    });
}

/// Returns a click handler that asks for a file of the `accepted` types.
pub fn choose_file(accepted: &'static str, onfile: Callback<File>) -> Callback<MouseEvent> {
    Callback::from(move |_| {
        let onfile = onfile.clone();
        choose(("accept", accepted), move |files| {
            if let Some(file) = files.get(0) {
                onfile.emit(file);
            }
        });
    })
}

/// Returns a click handler that asks for a folder.
pub fn choose_folder(onfiles: Callback<FileList>) -> Callback<MouseEvent> {
    Callback::from(move |_| {
        let onfiles = onfiles.clone();
        choose(("webkitdirectory", ""), move |files| onfiles.emit(files));
    })
}

/// Opens the browser's file chooser, whose `<input>` has this attribute.
fn choose((name, value): (&str, &str), onchosen: impl FnOnce(FileList) + 'static) -> Option<()> {
    let input = dom::document()?.create_element("input").ok()?;
    let input: HtmlInputElement = input.unchecked_into();
    input.set_type("file");
    input.set_attribute(name, value).ok()?;

    let chooser = input.clone();
    let onchange = Closure::once_into_js(move || {
        if let Some(files) = chooser.files() {
            onchosen(files);
        }
    });
    input.set_onchange(Some(onchange.unchecked_ref()));
    input.click();
    Some(())
}

/// Opens the files of a folder through `orreryOpenFolder`, which `web/loader/start.js` defines.
pub fn open_folder(files: &FileList) {
    if let Some(open) = global_function("orreryOpenFolder") {
        // The function reports its failures itself.
        let _ = open.call1(&JsValue::NULL, &js_sys::Array::from(files));
    }
}

/// Reads a file, and sends the command for its name and contents.
pub fn send_file(bus: &Bus, file: &File, command: fn(String, Vec<u8>) -> Command) {
    let send = bus.send.clone();
    let name = file.name();
    read_file(bus, file, move |bytes| {
        if let Some(bytes) = bytes {
            send.emit(command(name, bytes));
        }
    });
}

/// Passes a file's contents to `onread`. If it can't be read, shows why and passes `None`.
fn read_file(bus: &Bus, file: &File, onread: impl FnOnce(Option<Vec<u8>>) + 'static) {
    let name = file.name();
    let notify =
        bus.act.reform(move |reason| Action::toast(Notice::bad(format!("{name}: {reason}"))));
    if file.size() > FILE_BYTES_MAX {
        notify.emit(t!("web-cluster-file-too-large"));
        return onread(None);
    }
    let Ok(reader) = FileReader::new() else { return onread(None) };

    let send = {
        let reader = reader.clone();
        move || {
            let buffer = reader.result().ok().filter(JsValue::is_object);
            if buffer.is_none() {
                notify.emit(t!("web-notice-bad-file"));
            }
            onread(buffer.map(|buffer| Uint8Array::new(&buffer).to_vec()));
        }
    };

    // Defer until the browser has finished dispatching the event.
    let done = Closure::once_into_js(move || {
        Timeout::new(0, send).forget();
    });
    reader.set_onloadend(Some(done.unchecked_ref()));

    // This fails only for a reader that is already in use.
    let _ = reader.read_as_array_buffer(file);
}

/// Opens the text in the event's `DataTransfer` property of this name.
pub fn open_text(bus: &Bus, event: &Event, name: &str) {
    if let Some(text) = text_of(event, name) {
        bus.send.emit(Command::Import { name: String::new(), bytes: text.into_bytes() });
    }
}

/// Returns the plain text in the event's `DataTransfer` property called `name`.
pub fn text_of(event: &Event, name: &str) -> Option<String> {
    let data = property(event, name);
    method(&data, "getData")?.call1(&data, &"text/plain".into()).ok()?.as_string()
}
