//! What the simulator guessed or ignored: notes below the problems, and on an object's page with a form
//! that describes the image.

use i18n::t;
use protocol::{ImageDescription, Inspection, ProblemList};
use wasm_bindgen::JsValue;
use web_sys::HtmlTextAreaElement;
use yew::prelude::*;

use super::problems::open_link;
use crate::page::Bus;

/// Renders the cluster's assumptions, if there are any.
pub fn notes(list: &ProblemList, bus: &Bus) -> Html {
    let more = list.more_assumptions;
    let notes = list.assumptions.iter().map(|note| {
        html! { <p>{ open_link("", &note.object, &note.key, bus) }{ &note.text }</p> }
    });
    let rest = (more > 0).then(|| html! { <p>{ t!("web-assumptions-more", more) }</p> });
    section(notes.chain(rest).collect())
}

/// Renders an object's assumptions and the description of its images.
pub fn details(inspection: &Inspection, bus: &Bus) -> Html {
    html! {
        <>
            { section(inspection.assumptions.iter().map(|text| html! { <p>{ text }</p> }).collect()) }
            { for inspection.image_description.iter().map(|description| form(description, bus)) }
        </>
    }
}

fn section(items: Vec<Html>) -> Html {
    if items.is_empty() {
        return Html::default();
    }
    html! {
        <section class="assumptions">
            <h3>{ t!("web-assumptions") }</h3>
            <p class="quiet">{ t!("web-assumptions-note") }</p>
            { for items }
        </section>
    }
}

/// Renders the form that describes an image. Its text area is uncontrolled, so that updates of the
/// cluster don't undo the user's typing.
fn form(description: &ImageDescription, bus: &Bus) -> Html {
    let ImageDescription { text, help, command_start, command_end } = description.clone();
    let key = format!("{command_start}{text}");
    let field = NodeRef::default();

    let typed = field.clone();
    let onclick = bus.run.reform(move |_: MouseEvent| {
        let text = typed.cast::<HtmlTextAreaElement>().map(|field| field.value());
        format!("{command_start}{}{command_end}", json_string(&text.unwrap_or_default()))
    });

    html! {
        <section {key} class="assumptions">
            <label>{ t!("web-assumptions-description") }<textarea ref={field} rows="6" spellcheck="false" defaultvalue={text} /></label>
            <p class="quiet">{ help }</p>
            <button type="button" class="button soft" {onclick}>{ t!("web-assumptions-save") }</button>
        </section>
    }
}

/// Encodes text as a JSON string without apostrophes, because the command has it in single quotes.
fn json_string(text: &str) -> String {
    let json = js_sys::JSON::stringify(&JsValue::from(text)).map(String::from);
    json.unwrap_or_default().replace('\'', "\\u0027")
}
