//! Passes a run's drafts and opened folders between the worker and `web/storage/runs.js`.

use protocol::{FileCommand, FileMessage, StoredFiles};
use wasm_bindgen::JsValue;
use wasm_bindgen::closure::Closure;
use yew::Callback;

use crate::platform::query::is_figure;
use crate::runs::autosave::Autosave;
use crate::runs::saved_runs::call;

/// Loads or stores what a message from the worker asks for.
pub fn handle(message: &FileMessage, autosave: &Autosave, reply: &Callback<FileCommand>) {
    let (function, value) = match message {
        FileMessage::Load(run_number) => return load(*run_number, autosave, reply),
        FileMessage::StoreEditor(editor) => {
            // A new run can start with a draft, such as the source of its lesson.
            if !editor.drafts.is_empty() && !autosave.is_saving() {
                autosave.files_changed();
            }
            ("saveEditor", serde_wasm_bindgen::to_value(editor))
        }
        FileMessage::StoreFolders(folders) => {
            autosave.files_changed();
            ("saveFolders", serde_wasm_bindgen::to_value(folders))
        }
        FileMessage::StoreDownloads(files) => {
            autosave.files_changed();
            ("saveDownloads", serde_wasm_bindgen::to_value(files))
        }
        FileMessage::View(_) | FileMessage::SceneLink(_) => return,
    };

    if autosave.is_saving() {
        // Plain data always converts.
        call(function, &[value.unwrap_or_default()]);
    }
}

fn load(run_number: u32, autosave: &Autosave, reply: &Callback<FileCommand>) {
    let restore = reply.reform(move |stored| {
        FileCommand::Restore(run_number, StoredFiles { is_for_figure: is_figure(), ..stored })
    });
    let on_loaded = {
        let autosave = autosave.clone();
        let restore = restore.clone();
        Closure::once_into_js(move |value: JsValue| {
            let stored: StoredFiles = serde_wasm_bindgen::from_value(value).unwrap_or_default();
            if !stored.legacy_files.is_empty() {
                autosave.files_changed();
            }
            restore.emit(stored);
        })
    };

    // Another user's cluster and an embedded figure have no stored files.
    if autosave.is_suspended() || call("loadFiles", &[on_loaded]).is_none() {
        restore.emit(StoredFiles::default());
    }
}
