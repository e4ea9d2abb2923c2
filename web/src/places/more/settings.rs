//! The Settings dialog: the theme and the language.

use i18n::t;
use yew::prelude::*;

use crate::page::Bus;
use crate::platform::language::LANGUAGES;
use crate::platform::theme::{self, Theme};
use crate::widgets::buttons;

/// Renders the settings, which apply at once.
#[component]
pub fn Settings() -> Html {
    let bus = use_context::<Bus>().expect("the app provides the bus");
    let chosen = use_state(theme::current);
    let theme_button = |(theme, _, label): (Theme, &str, i18n::Message)| {
        let is_chosen = *chosen == theme;
        let chosen = chosen.setter();
        let onclick = move |_| {
            theme::set(theme);
            chosen.set(theme);
        };
        html! {
            <button type="button" class={classes!(is_chosen.then_some("open"))} aria-pressed={is_chosen.to_string()} {onclick}>{ label.text() }</button>
        }
    };

    html! {
        <div class="settings">
            <h3 id="theme-title">{ t!("web-settings-theme") }</h3>
            <div class="choice" role="group" aria-labelledby="theme-title">{ for Theme::ALL.into_iter().map(theme_button) }</div>
            <h3 id="language-title">{ t!("web-settings-language") }</h3>
            <div class="choice" role="group" aria-labelledby="language-title">
                { for LANGUAGES.into_iter().map(|(code, name)| buttons::language_button(code, name, &bus)) }
            </div>
        </div>
    }
}
