//! Full screen and the screen wake lock.
//!
//! Both are looked up by name, because plain HTTP has no wake lock and an iPhone has no full screen.

use std::cell::RefCell;
use std::rc::Rc;

use i18n::t;
use js_sys::Function;
use wasm_bindgen::prelude::{Closure, JsCast, JsValue};
use yew::prelude::*;

use crate::page::{Action, Bus, Notice};
use crate::platform::js::property;
use crate::platform::window_events::use_window_event;

/// Returns whether the browser lets the page fill the screen.
pub fn has_full_screen() -> bool {
    global("document", "fullscreenEnabled").is_truthy()
}

/// Fills the screen. Browsers allow that only during a click or a key press in the same window.
pub fn enter_full_screen(bus: &Bus) {
    if !has_full_screen() || global("document", "fullscreenElement").is_truthy() {
        return;
    }

    let act = bus.act.clone();
    let root = global("document", "documentElement");
    let request = call(&root, "requestFullscreen", &JsValue::UNDEFINED);
    on_settled(&request, "catch", move |_| {
        act.emit(Action::toast(Notice::of(t!("present-full-screen-blocked"))));
    });
}

/// Keeps the display on while the component is mounted.
#[hook]
pub fn use_wake_lock() {
    let lock: Rc<RefCell<Option<WakeLock>>> = use_mut_ref(|| None);
    {
        let lock = lock.clone();
        use_effect_with((), move |()| {
            lock.replace(WakeLock::request());
            move || drop(lock.take())
        });
    }

    // The browser releases the lock whenever the page is hidden.
    use_window_event("visibilitychange", move |_| drop(lock.replace(WakeLock::request())));
}

/// The promise of a wake lock, which is released when this is dropped.
struct WakeLock(JsValue);

impl WakeLock {
    fn request() -> Option<WakeLock> {
        if global("document", "hidden").is_truthy() {
            return None;
        }

        // A browser may reject the request, for example to save its battery.
        let request = call(&global("navigator", "wakeLock"), "request", &"screen".into());
        request.is_object().then(|| WakeLock(on_settled(&request, "catch", drop)))
    }
}

impl Drop for WakeLock {
    fn drop(&mut self) {
        on_settled(&self.0, "then", |sentinel| {
            call(&sentinel, "release", &JsValue::UNDEFINED);
        });
    }
}

/// Calls a promise's `then` or `catch`.
fn on_settled(promise: &JsValue, method: &str, handler: impl FnOnce(JsValue) + 'static) -> JsValue {
    call(promise, method, &Closure::once_into_js(handler))
}

/// Calls a method. Returns `undefined` if it's missing or throws.
fn call(target: &JsValue, method: &str, argument: &JsValue) -> JsValue {
    let method = property(target, method).dyn_into::<Function>();
    method.and_then(|method| method.call1(target, argument)).unwrap_or(JsValue::UNDEFINED)
}

fn global(object: &str, name: &str) -> JsValue {
    property(&property(&js_sys::global(), object), name)
}
