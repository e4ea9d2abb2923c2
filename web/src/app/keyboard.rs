//! Fits the page above an on-screen keyboard, which covers the window without resizing it.

use js_sys::Reflect;
use wasm_bindgen::closure::Closure;
use yew::prelude::*;

use crate::platform::dom::found;
use crate::platform::js::{global, property};

/// A keyboard takes more pixels of height than this, and a browser's own bars take fewer.
const KEYBOARD_HEIGHT_MIN: f64 = 140.0;

/// Returns the visible part of the window as CSS custom properties, while a keyboard is open for
/// the terminal or the editor. The style sheet uses them only on a touch screen.
#[hook]
pub fn use_keyboard() -> Option<String> {
    let style = use_state_eq(|| None);
    let set_style = style.setter();

    use_effect_with((), move |()| {
        let viewport = global("visualViewport");
        let measured = viewport.clone();
        let mut full = FullViewport::default();
        let mut measure = move || {
            let [width, height, top, scale] = ["width", "height", "offsetTop", "scale"]
                .map(|name| property(&measured, name).as_f64().unwrap_or_default());
            // Zooming in shrinks the viewport too.
            let is_open = full.is_covered(width * scale, height * scale)
                && found(":is(#dock-terminal, #dock-editor):focus-within").is_some();
            set_style.set(
                is_open.then(|| format!("--visible-top:{top}px;--visible-height:{height}px;")),
            );
        };
        measure();

        let listener = Closure::<dyn FnMut()>::new(measure).into_js_value();
        for event in ["onresize", "onscroll"] {
            // This fails only in a browser without a visual viewport, which scrolls to the field.
            let _ = Reflect::set(&viewport, &event.into(), &listener);
        }
    });
    (*style).clone()
}

/// The largest viewport since the device was last turned.
#[derive(Default)]
struct FullViewport {
    width: f64,
    height: f64,
}

impl FullViewport {
    /// Records the viewport's size, and returns whether it lacks the height of a keyboard.
    fn is_covered(&mut self, width: f64, height: f64) -> bool {
        if (width - self.width).abs() > 1.0 || height > self.height {
            *self = FullViewport { width, height };
        }
        self.height - height > KEYBOARD_HEIGHT_MIN
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn neither_an_address_bar_nor_turning_the_phone_is_a_keyboard() {
        let mut full = FullViewport::default();
        assert!(!full.is_covered(390.0, 750.0));
        assert!(!full.is_covered(390.0, 664.0));
        assert!(full.is_covered(390.0, 364.0));
        assert!(!full.is_covered(750.0, 340.0));
    }
}
