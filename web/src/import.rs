//! Sends the worker what is pasted or dropped onto the page. The worker decodes and classifies it.

use gloo_timers::callback::Timeout;
use i18n::t;
use js_sys::{Function, Reflect, Uint8Array};
use protocol::Command;
use wasm_bindgen::closure::Closure;
use wasm_bindgen::{JsCast, JsValue};
use web_sys::{Event, File, FileList, FileReader};
use yew::prelude::*;

use crate::app::use_window_event;
use crate::keys::is_typing;
use crate::page::{Action, Bus, Notice};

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
            Some(file) => open_file(&handler_bus, &file),
            None => open_text(&handler_bus, &event, "dataTransfer"),
        }
    });
}

/// Reads a file and has the worker open it.
pub fn open_file(bus: &Bus, file: &File) {
    send_file(bus, file, |name, bytes| Command::Import { name, bytes });
}

/// Returns a click handler that asks for a file of the `accepted` types.
pub fn choose_file(accepted: &'static str, onfile: Callback<File>) -> Callback<MouseEvent> {
    Callback::from(move |_| {
        let input =
            web_sys::window().and_then(|window| window.document()?.create_element("input").ok());
        let Some(input) = input.map(JsCast::unchecked_into::<web_sys::HtmlInputElement>) else {
            return;
        };

        let (onfile, chooser) = (onfile.clone(), input.clone());
        let onchange = Closure::once_into_js(move || {
            if let Some(file) = chooser.files().and_then(|files| files.get(0)) {
                onfile.emit(file);
            }
        });
        input.set_type("file");
        input.set_accept(accepted);
        input.set_onchange(Some(onchange.unchecked_ref()));
        input.click();
    })
}

/// Reads a file, and sends the command for its name and contents.
pub fn send_file(bus: &Bus, file: &File, command: fn(String, Vec<u8>) -> Command) {
    if file.size() > FILE_BYTES_MAX {
        return bus.act.emit(Action::Notify(Notice::bad(t!("web-cluster-file-too-large"))));
    }
    let Ok(reader) = FileReader::new() else { return };

    let send = {
        let bus = bus.clone();
        let reader = reader.clone();
        let name = file.name();
        move || match reader.result().ok().filter(JsValue::is_object) {
            Some(buffer) => bus.send.emit(command(name, Uint8Array::new(&buffer).to_vec())),
            None => bus.act.emit(Action::Notify(Notice::bad(t!("web-notice-bad-file")))),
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

/// Goes to a link that the worker has recognized. The `hashchange` handler opens it.
pub fn open_link(fragment: &str) {
    // Setting the fragment can't fail.
    let _ = web_sys::window().map(|window| window.location().set_hash(fragment));
}

fn open_text(bus: &Bus, event: &Event, property: &str) {
    if let Some(text) = text_of(event, property) {
        bus.send.emit(Command::Import { name: String::new(), bytes: text.into_bytes() });
    }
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
