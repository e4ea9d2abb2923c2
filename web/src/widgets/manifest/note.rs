//! The sentence about the field that the user points at, with the way to whoever set it.

use protocol::{Field, Value};
use yew::prelude::*;

use super::TIP_ID;
use super::highlights::{Highlights, Origin};
use crate::page::{Bus, ManifestPlace};
use crate::platform::dom::found;

/// Renders the sentence. Its place is always reserved, so that it covers and moves nothing.
pub fn note(
    highlights: &Highlights<'_>,
    pointed: Option<&(Origin, Field)>,
    place: ManifestPlace,
    bus: &Bus,
) -> Html {
    let who = match pointed {
        Some((Origin::Pane, field)) if can_ask(place, bus) => {
            let bus = bus.clone();
            let field = field.clone();
            // The keyboard has Enter on the line itself.
            html! {
                <button type="button" class="button" tabindex="-1" onclick={move |_| ask_who_set(&field, &bus)}>
                    { t!("web-manifest-who") }
                </button>
            }
        }
        _ => Html::default(),
    };
    let note = html! { <div class="field-note">{ sentence(highlights) }{ who }</div> };

    // While the editor stands in for the lines, the sentence is below it.
    match found("#dock-editor") {
        Some(editor) if place == ManifestPlace::HiddenDetails => create_portal(note, editor.into()),
        _ => note,
    }
}

fn sentence(highlights: &Highlights<'_>) -> Html {
    let (name, about) = match (highlights.described, highlights.unwritten) {
        (Some(line), _) => (line.name.as_str(), line.about.clone()),
        (None, Some(path)) => (path, t!("web-manifest-unwritten")),
        (None, None) => return html! { <p>{ t!("web-manifest-point") }</p> },
    };
    html! { <p id={TIP_ID} role="tooltip"><code>{ name }</code>{ " " }{ about }</p> }
}

/// Returns whether the page may say who set a field, and has a place for the answer.
pub fn can_ask(place: ManifestPlace, bus: &Bus) -> bool {
    place == ManifestPlace::Details && !bus.diagnosis.is_off()
}

/// Asks the worker who set a field.
pub fn ask_who_set(field: &Field, bus: &Bus) {
    bus.who(&field.object, &Value::Field(field.path_by_index()));
}
