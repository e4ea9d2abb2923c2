//! The placeholder of an image that a chapter or a slide lacks.

use i18n::t;
use yew::prelude::*;

use crate::kit::icon::{self, icon};

/// The scene that stands in for a missing image.
pub struct LiveImage {
    /// The icon of the scene's diagram.
    pub scene_icon: &'static str,
    /// Opens the scene.
    pub onclick: Callback<MouseEvent>,
}

/// Renders the placeholder of a missing image, as a button if its section has a scene.
pub fn missing_image(name: &str, description: &str, live: Option<LiveImage>) -> Html {
    let caption = (!description.trim().is_empty()).then(|| html! { <b>{ description }</b> });

    match live {
        Some(LiveImage { scene_icon, onclick }) => html! {
            <button type="button" class="missing-image" {onclick}>
                { icon(scene_icon) }
                <span>{ caption }<small>{ t!("web-notes-image-live", name) }</small></span>
                { icon(icon::RIGHT) }
            </button>
        },
        None => html! {
            <span class="missing-image">
                { icon(icon::IMAGE) }<span>{ caption }<small>{ t!("web-notes-image-missing", name) }</small></span>
            </span>
        },
    }
}
