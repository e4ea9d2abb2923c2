//! Closes the menus, which are `details` elements.

use wasm_bindgen::JsCast;
use yew::prelude::*;

use crate::platform::dom;
use crate::platform::focus::focus_now;

/// Closes every menu.
pub fn close_menus() {
    close_all_menus(None);
}

/// Closes every menu except the one that was clicked.
pub fn close_other_menus(event: MouseEvent) {
    close_all_menus(event.target().and_then(|target| target.dyn_into().ok()).as_ref());
}

/// Closes every menu except those that contain `except`. Returns whether any menu was open.
pub fn close_all_menus(except: Option<&web_sys::Element>) -> bool {
    let open =
        dom::document().and_then(|document| document.query_selector_all("details.menu[open]").ok());
    let Some(open) = open else { return false };
    for i in 0..open.length() {
        let menu = open.get(i).and_then(|node| node.dyn_into::<web_sys::Element>().ok());
        if let Some(menu) = menu.filter(|menu| !menu.contains(except.map(|element| &**element))) {
            // Fails only for an invalid attribute name.
            let _ = menu.remove_attribute("open");
        }
    }
    open.length() > 0
}

/// Closes a menu. Its focused item disappears, so the focus goes to `summary`, where a dialog returns it.
pub fn close_menu(summary: &str) {
    close_menus();
    focus_now(summary);
}
