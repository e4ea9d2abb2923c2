//! Downloads a run as the user's own backup, which ends the warning about its unsaved changes.

use std::cell::RefCell;

use js_sys::Function;
use protocol::{Command, Export, LinkCommand, StoredFiles};
use wasm_bindgen::closure::Closure;
use wasm_bindgen::{JsCast, JsValue};
use yew::Callback;

use crate::gate;
use crate::gate::save::save_text;
use crate::page::{Action, Bus, DialogAction};
use crate::platform::deferred;
use crate::runs::saved_runs::call;

const FILE_NAME: &str = "orrery-run.txt";

thread_local! {
    /// Tells the storage that the user has the file that the worker was last asked for.
    static ON_DOWNLOADED: RefCell<Option<Function>> = const { RefCell::new(None) };
}

/// Asks the worker for a file of its run, which has this ID among the saved runs.
pub fn download_live(bus: &Bus, id: &str) {
    ON_DOWNLOADED.set(begin(id));
    bus.send.emit(Command::Link(LinkCommand::Save));
}

/// Asks the worker to make a file of any run that this tab has, whether or not its write succeeded.
pub fn download_stored(bus: &Bus, id: &str) {
    let Some(run) = call("get", &[id.into()]) else { return };

    let text = run.text("text");
    let on_downloaded = begin(id);
    let bus = bus.clone();
    let on_loaded = Closure::once_into_js(move |value: JsValue| {
        let files: StoredFiles = serde_wasm_bindgen::from_value(value).unwrap_or_default();
        if !files.folders.is_empty() {
            // A dialog would cover the notice about unused files.
            bus.act.emit(Action::Dialog(DialogAction::Close));
        }
        ON_DOWNLOADED.set(on_downloaded);
        bus.send.emit(Command::Link(LinkCommand::Export(text, Box::new(files))));
    });
    call("readFiles", &[run.0, on_loaded]);
}

fn begin(id: &str) -> Option<Function> {
    call("beginDownload", &[id.into()])?.0.dyn_into().ok()
}

/// Downloads the file that the worker has made, once the gate has passed it.
pub fn deliver(send: &Callback<Command>, export: Export) {
    let on_downloaded = ON_DOWNLOADED.take();
    deferred::SCENE.run(|| {
        gate::pass(send, export, move |text| {
            if save_text(FILE_NAME, "text/plain", &text).is_ok()
                && let Some(on_downloaded) = &on_downloaded
            {
                // The function throws nothing.
                let _ = on_downloaded.call0(&JsValue::NULL);
            }
        });
    });
}
