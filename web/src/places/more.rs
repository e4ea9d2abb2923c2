//! The More menu, and its dialogs: Find, Settings and Help.

pub mod find;
pub mod help;
pub mod settings;

use i18n::t;
use yew::prelude::*;

use crate::kit::icon::{self, icon};
use crate::page::{Bus, Dialog, DialogAction};
use crate::widgets::buttons::open_dialog;

/// Renders the More menu.
pub fn more_menu(bus: &Bus) -> Html {
    let item = |label, shortcut: &str, dialog| {
        let onclick = open_dialog("#more > summary", DialogAction::Open(dialog), bus);
        html! { <li><button type="button" {onclick}><span>{ label }</span><kbd class="for-keyboard">{ shortcut }</kbd></button></li> }
    };

    html! {
        <details class="menu" id="more">
            <summary class="button icon" aria-label={t!("web-header-more")}>{ icon(icon::MORE) }</summary>
            <div class="popup">
                <ul>
                    { item(t!("web-find"), "Ctrl-K", Dialog::Find) }
                    { item(t!("web-settings"), "", Dialog::Settings) }
                    { item(t!("web-help"), "", Dialog::Help) }
                </ul>
            </div>
        </details>
    }
}
