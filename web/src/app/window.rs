//! The hooks that connect the application to its window.

use i18n::t;
use protocol::{Command, Value};
use wasm_bindgen::JsCast;
use wasm_bindgen::closure::Closure;
use yew::prelude::*;

use crate::operations::import;
use crate::page::{
    Action, Bus, Dialog, DialogAction, LayoutAction, Notice, Page, Tab, window_size,
};
use crate::places::diagram::count::counted;
use crate::platform::focus::{PROMPT, focus};
use crate::platform::keys::{undoes, wants_terminal, wants_to_find};
use crate::platform::theme;
use crate::platform::window_events::use_window_event;
use crate::widgets::follow::handle_remote_key;
use crate::widgets::prompt;

/// Applies the user's theme.
#[hook]
pub fn use_theme() {
    use_effect_with((), |()| {
        let apply = || theme::show(theme::current());
        apply();

        // The system's theme can change while the page is open.
        let listener = Closure::<dyn Fn()>::new(apply);
        let query = theme::dark_query();
        if let Some(query) = &query {
            query.set_onchange(Some(listener.as_ref().unchecked_ref()));
        }
        move || {
            if let Some(query) = &query {
                query.set_onchange(None);
            }
            drop(listener);
        }
    });
}

/// Installs the window-wide handlers: shortcuts, clicks on counts, paste and drop.
#[hook]
pub fn use_global_handlers(bus: &Bus) {
    let handler_bus = bus.clone();
    use_window_event("pointerdown", move |event: Event| {
        if let Some((key, count)) = counted(&event) {
            handler_bus.who(&key, &Value::Named(count));
        }
    });

    let act = bus.act.clone();
    let send = bus.send.clone();
    use_window_event("keydown", move |event: Event| {
        let Some(key) = event.dyn_ref::<KeyboardEvent>() else { return };
        if wants_terminal(key) {
            act.emit(Action::Layout(LayoutAction::Reveal(Tab::Terminal)));
            focus(PROMPT);
        } else if wants_to_find(key) {
            act.emit(Action::Dialog(DialogAction::Open(Dialog::Find)));
        } else if let Some(command) = undoes(key) {
            send.emit(Command::Time(command));
        } else if !handle_remote_key(key) {
            return;
        }
        event.prevent_default();
    });

    let act = bus.act.clone();
    use_window_event("orrery-download-failed", move |_| {
        act.emit(Action::toast(Notice::bad(t!("web-notice-download-failed"))));
    });
    let act = bus.act.clone();
    use_window_event("orrery-offline-ready", move |_| {
        act.emit(Action::toast(Notice::of(t!("web-notice-offline-ready"))));
    });

    let act = bus.act.clone();
    use_window_event("orrery-editor-closed", move |_| {
        act.emit(Action::Layout(LayoutAction::CloseEditor));
    });
    let act = bus.act.clone();
    use_window_event("resize", move |_| {
        act.emit(Action::Layout(LayoutAction::Resized(window_size())))
    });

    import::use_import(bus);
    prompt::use_type_ahead();
}

/// Exposes the benchmark result to browser automation as `window.__bench`.
#[hook]
pub fn use_bench(page: &UseReducerHandle<Page>) {
    use_effect_with(page.simulator.bench.clone(), |bench| {
        let Some(json) = bench else { return };
        let Some(window) = web_sys::window() else { return };
        if let Ok(value) = js_sys::JSON::parse(json) {
            // Setting a window property can't fail.
            let _ = js_sys::Reflect::set(&window, &"__bench".into(), &value);
        }
    });
}
