//! Tracks and closes the menus, which are `details` elements.

use web_sys::Element;
use yew::prelude::*;

use crate::platform::dom::find_all;
use crate::platform::focus::focus_now;

/// Returns the `ontoggle` handler that records whether a `details` element is open.
pub fn track_open(is_open: &UseStateHandle<bool>) -> Callback<Event> {
    let is_open = is_open.setter();
    Callback::from(move |event: Event| {
        is_open.set(event.target_unchecked_into::<Element>().has_attribute("open"))
    })
}

/// Closes every menu.
pub fn close_menus() {
    close_all_menus(None);
}

/// Closes every menu except the one that was clicked.
pub fn close_other_menus(event: MouseEvent) {
    close_all_menus(event.target_dyn_into::<Element>().as_ref());
}

/// Closes every menu except those that contain `except`. Returns whether any menu was open.
pub fn close_all_menus(except: Option<&Element>) -> bool {
    let menus = find_all("details.menu[open]");
    for menu in &menus {
        if !except.is_some_and(|element| menu.contains(Some(element))) {
            // Fails only for an invalid attribute name.
            let _ = menu.remove_attribute("open");
        }
    }
    !menus.is_empty()
}

/// Closes a menu. Its focused item disappears, so the focus goes to `summary`, where a dialog returns it.
pub fn close_menu(summary: &str) {
    close_menus();
    focus_now(summary);
}
