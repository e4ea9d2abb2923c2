//! The link from an embedded figure to the full application.

use i18n::t;
use yew::prelude::*;

/// Renders the link to the full application. On click, `frame.js` updates it to the current state.
pub fn full_app_link(name: &str) -> Html {
    let hash = web_sys::window().and_then(|window| window.location().hash().ok());
    link_to(format!("./?show={name}{}", hash.unwrap_or_default()))
}

/// Like [`full_app_link`], for a given URL.
pub fn link_to(href: String) -> Html {
    html! {
        <a class="button full" {href} target="_blank" aria-label={t!("web-figure-open")} title={t!("web-figure-open")}>
            <span>{ t!("web-figure-open") }</span>
            <svg viewBox="0 0 16 16" width="14" height="14" aria-hidden="true"><path d="M6 3H3v10h10v-3M9 3h4v4M13 3 7.5 8.5" /></svg>
        </a>
    }
}
