//! Saves text and bytes as files.

use wasm_bindgen::{JsCast, JsValue};
use web_sys::{Blob, BlobPropertyBag, HtmlAnchorElement, Url};

use super::Cleared;
use crate::platform::dom;

/// Downloads `text` as a file with the given media type. Errors come from the DOM.
pub fn save_text(name: &str, media: &str, text: &Cleared) -> Result<(), JsValue> {
    let options = BlobPropertyBag::new();
    options.set_type(media);
    let parts = js_sys::Array::of1(&JsValue::from_str(text));
    save_blob(name, &Blob::new_with_str_sequence_and_options(&parts, &options)?)
}

/// Downloads a binary file that packages `_source`. Errors come from the DOM.
pub fn save_bytes(name: &str, bytes: &[u8], _source: &Cleared) -> Result<(), JsValue> {
    let parts = js_sys::Array::of1(&js_sys::Uint8Array::from(bytes));
    save_blob(name, &Blob::new_with_u8_array_sequence(&parts)?)
}

/// Downloads a picture of the diagram. Text goes through [`save_text`], which requires the gate's consent.
pub fn save_blob(name: &str, blob: &Blob) -> Result<(), JsValue> {
    let document = dom::document().ok_or("no document")?;
    let data_url = Url::create_object_url_with_blob(blob)?;
    let link: HtmlAnchorElement = document.create_element("a")?.unchecked_into();
    link.set_href(&data_url);
    link.set_download(name);
    link.click();
    Url::revoke_object_url(&data_url)
}
