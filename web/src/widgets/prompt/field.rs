//! Reads and writes the browser's text fields, and passes key presses to them.

use std::ops::Range;

use wasm_bindgen::prelude::*;
use web_sys::{Element, HtmlTextAreaElement, KeyboardEvent};

use crate::kit::readline::{KeyPress, Line};

/// The maximum height of a field, in rows.
const ROWS_MAX: u32 = 8;

#[wasm_bindgen]
extern "C" {
    #[wasm_bindgen(js_name = KeyboardEvent)]
    type KeyEvent;

    /// Unlike the constructor of `web_sys`, this one also takes another event as its options.
    #[wasm_bindgen(constructor, js_class = "KeyboardEvent")]
    fn new(name: &str, options: &JsValue) -> KeyEvent;

    /// Does what the browser would for a real key press. Defined by `web/loader/type-ahead.js`.
    #[wasm_bindgen(js_name = orreryApplyKey)]
    fn apply_key(event: &KeyboardEvent);

    /// Inserts text at the cursor, with an `input` event. Defined there too.
    #[wasm_bindgen(js_name = orreryInsertText)]
    pub(super) fn insert_text(text: &str);
}

/// A `textarea` or an `input`, which have the same properties for their text and selection.
pub struct Field(HtmlTextAreaElement);

impl Field {
    /// Wraps such an element.
    pub fn new(element: JsValue) -> Field {
        Field(element.unchecked_into())
    }

    /// Returns the text, with the cursor at the start of the selection.
    pub fn line(&self) -> Line {
        let text = self.0.value();
        let units = self.0.selection_start().ok().flatten().unwrap_or(u32::MAX);
        Line { cursor: up_to(&text, units).len(), text }
    }

    /// Sets the text and the cursor.
    pub fn set_line(&self, line: &Line) {
        self.0.set_value(&line.text);
        self.select(&line.text, line.cursor..line.cursor);
        self.fit_rows();
    }

    /// Takes the text and the selection of another field, and puts `prefix` before them.
    pub fn continue_from(&self, prefix: &str, other: &HtmlTextAreaElement) {
        let text = other.value();
        let [start, end] = [other.selection_start(), other.selection_end()]
            .map(|units| prefix.len() + up_to(&text, units.ok().flatten().unwrap_or(0)).len());

        let line = Line::new(&[prefix, &text].concat());
        self.set_line(&line);
        self.select(&line.text, start..end);
    }

    /// Selects a byte range of `text`, which the field holds.
    pub fn select(&self, text: &str, range: Range<usize>) {
        let units = |end: usize| text[..end].encode_utf16().count() as u32;
        // Fails only for a field without text, such as a checkbox.
        let _ = self.0.set_selection_range(units(range.start), units(range.end));
    }

    /// Returns whether any text is selected.
    pub fn has_selection(&self) -> bool {
        self.0.selection_start() != self.0.selection_end()
    }

    /// Gives a `textarea` a row for each line, for browsers that don't size it to its content.
    pub fn fit_rows(&self) {
        let rows = ROWS_MAX.min(self.0.value().split('\n').count() as u32);
        if rows != self.0.rows() {
            self.0.set_rows(rows);
        }
    }
}

/// Returns the first `units` UTF-16 code units of `text`. DOM offsets use these units.
fn up_to(text: &str, units: u32) -> &str {
    let mut count = 0;
    let end = text.find(|character: char| {
        count += character.len_utf16();
        count > units as usize
    });
    &text[..end.unwrap_or(text.len())]
}

/// Returns an event's key, or `None` if an input method is using it.
pub fn key_press(event: &KeyboardEvent) -> Option<KeyPress> {
    // In Safari, only this code marks the Enter that ends a composition.
    const INPUT_METHOD_CODE: u32 = 229;

    if event.is_composing() || event.key_code() == INPUT_METHOD_CODE {
        return None;
    }
    Some(KeyPress {
        name: event.key(),
        code: event.code(),
        ctrl: event.ctrl_key(),
        alt: event.alt_key(),
        shift: event.shift_key(),
        meta: event.meta_key(),
        alt_types: event.alt_key() && (is_apple() || event.get_modifier_state("AltGraph")),
    })
}

/// Returns whether the keyboard has Option and Cmd keys.
pub(super) fn is_apple() -> bool {
    let platform = web_sys::window().and_then(|window| window.navigator().platform().ok());
    platform.is_some_and(|name| name.starts_with("Mac") || name.starts_with("iP"))
}

/// Moves a key press to `field`, which has just got the focus. Unless the field's handler cancels
/// it, the browser then types it there.
pub fn forward(event: &KeyboardEvent, field: &Element) {
    event.stop_immediate_propagation();
    if dispatch(event, field).default_prevented() {
        event.prevent_default();
    }
}

/// Presses a key in `field`, which has the focus. `key` is an event, or the options for one.
pub(super) fn simulate(key: &JsValue, field: &Element) {
    let event = dispatch(key, field);
    if !event.default_prevented() {
        apply_key(&event);
    }
}

fn dispatch(key: &JsValue, field: &Element) -> KeyboardEvent {
    let event: KeyboardEvent = KeyEvent::new("keydown", key).unchecked_into();
    // Dispatching a new event can't fail.
    let _ = field.dispatch_event(&event);
    event
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn cursor_offsets_use_utf16() {
        assert_eq!(up_to("a😀b", 3), "a😀");
        assert_eq!(up_to("äb", 1), "ä");
        assert_eq!(up_to("ab", u32::MAX), "ab");
    }
}
