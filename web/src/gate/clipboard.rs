//! Copies text to the clipboard, including on pages served over plain HTTP.

use wasm_bindgen::{JsCast, JsValue};
use web_sys::{HtmlDocument, HtmlElement, HtmlTextAreaElement, Window};

use super::Cleared;

/// Copies `text` to the clipboard. Returns false if the browser is known to have refused.
pub fn copy(text: &Cleared) -> bool {
    let Some(window) = web_sys::window() else { return false };
    let clipboard = window.navigator().clipboard();
    // `navigator.clipboard` exists only in secure contexts.
    if clipboard.is_undefined() {
        return copy_by_selection(&window, text).unwrap_or(false);
    }

    // A frame without the `clipboard-write` permission can still copy its selection.
    let written = clipboard.write_text(text);
    let text = text.to_owned();
    yew::platform::spawn_local(async move {
        if written.await.is_err() {
            let _ = copy_by_selection(&window, &text);
        }
    });
    true
}

/// Selects the text in a temporary field and runs `document.execCommand("copy")`.
fn copy_by_selection(window: &Window, text: &str) -> Result<bool, JsValue> {
    let document: HtmlDocument = window.document().ok_or("no document")?.unchecked_into();
    let focused =
        document.active_element().and_then(|element| element.dyn_into::<HtmlElement>().ok());

    // Everything outside an open modal dialog is inert and can't be selected.
    let parent = document.query_selector("dialog[open]")?.or(document.body().map(Into::into));

    let field: HtmlTextAreaElement = document.create_element("textarea")?.unchecked_into();
    field.set_class_name("unseen");
    field.set_read_only(true);
    field.set_value(text);
    parent.ok_or("no body")?.append_child(&field)?;

    field.select();
    let copied = document.exec_command("copy");
    field.remove();

    if let Some(focused) = focused {
        focused.focus()?;
    }
    copied
}
