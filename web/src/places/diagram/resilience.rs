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
use crate::platform::dom::{self, found};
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
        let id = if found(".resilience :focus").is_none() { focused } else { None };
        // Focusing fails only for an element that can't have the focus.
        let _ = id.and_then(|id| found(&format!("#{id}"))).map(|button| button.focus());
    });
    let close = bus.act.reform(|_: MouseEvent| {
        focus(".tab-bar .tab.open");
        Action::DiagramArea(DiagramAreaAction::Resources(None))
    });
    let onclick = Callback::from(move |event: MouseEvent| {
        press(&bus, &event);
    });
    let part = |at: usize| {
        Html::from_html_unchecked(props.parts.get(at).cloned().unwrap_or_default().into())
    };
    html! {
        <section class="stage resilience" aria-label={t!("web-resilience")} {onclick}>
            <button type="button" class="button outlined close-resilience" onclick={close}>{ icon(icon::CLOSE) }{ t!("web-close") }</button>
            { part(0) }{ part(1) }
            <div class="panes">{ part(2) }{ part(3) }</div>
        </section>
    }
}

fn press(bus: &Bus, event: &MouseEvent) -> Option<()> {
    let button = event.target_dyn_into::<Element>()?.closest("button").ok()??;
    let action = button.get_attribute("value")?;
    if let Some(text) = button.get_attribute("data-copy") {
        clipboard::copy(&Cleared::on_screen(text));
        return Some(());
    }
    if let Some(link) = button.get_attribute("data-link") {
        if action == "replay" {
            bus.send.emit(Command::Boot { start: Start::Share(link) });
        } else {
            gate::pass(&bus.send, Export::Link(link), |fragment| {
                clipboard::copy(&url(&fragment));
            });
        }
        return Some(());
    }
    let inputs = dom::document()?.query_selector_all(".resilience input").ok()?;
    let field = |at| inputs.get(at).map(JsCast::unchecked_into::<HtmlInputElement>);
    let fields = (0..inputs.length()).filter_map(field).map(|input| (input.name(), input.value()));
    bus.send.emit(Command::Resilience(ResilienceCommand { action, fields: fields.collect() }));
    Some(())
}
