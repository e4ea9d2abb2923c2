//! Hooks that listen for events on the window.

use wasm_bindgen::JsCast;
use wasm_bindgen::closure::Closure;
use yew::prelude::*;

/// Listens for a window event while the component is mounted.
#[hook]
pub fn use_window_event(name: &'static str, handler: impl Fn(Event) + 'static) {
    use_window_event_while(true, name, handler);
}

/// Listens for a window event while `is_active` is true.
#[hook]
pub fn use_window_event_while(
    is_active: bool,
    name: &'static str,
    handler: impl Fn(Event) + 'static,
) {
    use_effect_with(is_active, move |is_active| {
        let listener = is_active.then(|| WindowListener::new(name, EventPhase::Bubble, handler));
        move || drop(listener)
    });
}

/// Listens for an event before it reaches its target, while the component is mounted.
#[hook]
pub fn use_window_capture(name: &'static str, handler: impl Fn(Event) + 'static) {
    use_effect_with((), move |()| {
        let listener = WindowListener::new(name, EventPhase::Capture, handler);
        move || drop(listener)
    });
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum EventPhase {
    Capture,
    Bubble,
}

/// A listener that is removed when it's dropped.
struct WindowListener {
    name: &'static str,
    is_capturing: bool,
    closure: Closure<dyn Fn(Event)>,
}

impl WindowListener {
    fn new(name: &'static str, phase: EventPhase, handler: impl Fn(Event) + 'static) -> Self {
        let closure = Closure::<dyn Fn(Event)>::new(handler);
        let is_capturing = phase == EventPhase::Capture;
        if let Some(window) = web_sys::window() {
            // Adding or removing a window listener can't fail.
            let function = closure.as_ref().unchecked_ref();
            let _ = window.add_event_listener_with_callback_and_bool(name, function, is_capturing);
        }
        WindowListener { name, is_capturing, closure }
    }
}

impl Drop for WindowListener {
    fn drop(&mut self) {
        let WindowListener { name, is_capturing, closure } = self;
        if let Some(window) = web_sys::window() {
            let function = closure.as_ref().unchecked_ref();
            let _ =
                window.remove_event_listener_with_callback_and_bool(name, function, *is_capturing);
        }
    }
}
