//! The Resilience test view. The worker renders it, so this only shows its HTML and reports clicks.

use std::rc::Rc;

use i18n::t;
use protocol::{Command, Export, ResilienceCommand, Start};
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlInputElement};
use yew::prelude::*;

use crate::gate::{self, Cleared, clipboard};
use crate::kit::icon::{self, icon};
use crate::page::{Action, Bus, DiagramAreaAction};
use crate::platform::dom::{find_all, found};
use crate::platform::focus::focus;
use crate::runs::location::url;

/// Properties of [`Resilience`].
#[derive(Clone, PartialEq, Properties)]
pub struct ResilienceProps {
    /// The HTML of the header, the progress bar, the results and the details.
    pub parts: Rc<Vec<String>>,
}

/// Renders the view. Each part is replaced only when it changes.
#[component]
pub fn Resilience(props: &ResilienceProps) -> Html {
    let bus = use_context::<Bus>().expect("the app provides the bus");
    let send = bus.send.clone();
    use_effect_with(bus.language.clone(), move |_| {
        send.emit(Command::Resilience(ResilienceCommand::default()));
    });

    // Replacing a part removes the focused button, so focus the one that takes its place.
    let focused = found(".resilience [id]:focus").map(|element| element.id());
    use_effect(move || {
        if found(".resilience :focus").is_none()
            && let Some(button) = focused.and_then(|id| found(&format!("#{id}")))
        {
            // Focusing fails only for an element that can't have the focus.
            let _ = button.focus();
        }
    });

    let close = bus.act.reform(|_: MouseEvent| {
        focus(".tab-bar .tab.open");
        Action::DiagramArea(DiagramAreaAction::Resources(None))
    });
    let onclick = Callback::from(move |event: MouseEvent| {
        let target = event.target_dyn_into::<Element>();
        if let Some(button) = target.and_then(|target| target.closest("button").ok()?) {
            press(&button, &bus);
        }
    });

    let [header, progress, results, details] = std::array::from_fn(|index| {
        Html::from_html_unchecked(props.parts.get(index).cloned().unwrap_or_default().into())
    });
    html! {
        <section class="stage resilience" aria-label={t!("web-resilience")} {onclick}>
            <button type="button" class="button outlined close-resilience" onclick={close}>{ icon(icon::CLOSE) }{ t!("web-close") }</button>
            { header }{ progress }
            <div class="panes">{ results }{ details }</div>
        </section>
    }
}

/// Does what the attributes of one of the worker's buttons say.
fn press(button: &Element, bus: &Bus) {
    let Some(action) = button.get_attribute("value") else { return };

    match (button.get_attribute("data-copy"), button.get_attribute("data-link")) {
        (Some(text), _) => {
            clipboard::copy(&Cleared::on_screen(text));
        }
        (None, Some(link)) if action == "replay" => {
            bus.send.emit(Command::Boot { start: Start::Share(link) });
        }
        (None, Some(link)) => gate::pass(&bus.send, Export::Link(link), |fragment| {
            clipboard::copy(&url(&fragment));
        }),
        (None, None) => {
            bus.send.emit(Command::Resilience(ResilienceCommand { action, fields: form_fields() }));
        }
    }
}

/// Returns the name and the value of each of the view's fields.
fn form_fields() -> Vec<(String, String)> {
    let inputs =
        find_all(".resilience input").into_iter().map(JsCast::unchecked_into::<HtmlInputElement>);
    inputs.map(|input| (input.name(), input.value())).collect()
}
