//! Makes the browser ask before Ctrl-W closes the tab, where the user meant to delete a word.
//!
//! A page never sees that key on Windows and Linux. It does see Ctrl go down, so it objects to
//! being unloaded only while Ctrl is held in the terminal or the editor.

use std::cell::Cell;

use i18n::t;
use wasm_bindgen::JsCast;
use yew::prelude::*;

use super::field::is_apple;
use crate::page::{Action, Bus, Notice};
use crate::platform::dom::found;
use crate::platform::window_events::{use_window_capture, use_window_event};

const GUARDED: &str = ":is(.terminal, .editor, #present-command):focus-within";
/// A busy page can learn of Ctrl's release before it's asked to unload.
const RELEASE_GRACE_MS: f64 = 300.0;

/// Installs the guard.
#[hook]
pub fn use_close_guard(bus: &Bus) {
    let armed_until_ms = use_memo((), |()| Cell::new(0.0));

    {
        let armed_until_ms = armed_until_ms.clone();
        use_window_capture("keydown", move |event| {
            let Some(key) = event.dyn_ref::<KeyboardEvent>() else { return };
            // Ctrl-Shift-R and Ctrl-F5 reload on purpose.
            let is_held = key.ctrl_key() && !key.shift_key() && key.key() != "F5";
            let is_armed = is_held && key.is_trusted() && !is_apple() && found(GUARDED).is_some();
            armed_until_ms.set(if is_armed { f64::INFINITY } else { 0.0 });
        });
    }

    let release = {
        let armed_until_ms = armed_until_ms.clone();
        move |event: Event| {
            if !event.dyn_ref().is_some_and(KeyboardEvent::ctrl_key) {
                armed_until_ms
                    .set(armed_until_ms.get().min(js_sys::Date::now() + RELEASE_GRACE_MS));
            }
        }
    };

    // The browser's question, or another tab, can swallow the `keyup`.
    use_window_capture("keyup", release.clone());
    use_window_capture("pointerdown", release.clone());
    use_window_event("blur", release);

    let act = bus.act.clone();
    use_window_event("beforeunload", move |event| {
        if js_sys::Date::now() < armed_until_ms.get() {
            event.prevent_default();
            act.emit(Action::toast(Notice::of(t!("web-terminal-ctrl-w"))));
        }
    });
}
