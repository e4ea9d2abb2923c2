//! Shows a node's actions while it's pointed at, focused or selected.
//!
//! CSS alone can't, because the node's Pods and the buttons of its handles aren't inside its element.

use std::rc::Rc;

use diagram::Scene;
use protocol::Key;
use wasm_bindgen::JsCast;
use web_sys::{Element, EventTarget};
use yew::prelude::*;

use crate::platform::dom::descendants;

/// The attribute with which `shapes.css` shows a figure's on-demand controls.
const ASKED: &str = "data-asked";

/// The canvas's listeners.
pub struct OnDemand {
    pub onpointerover: Callback<PointerEvent>,
    pub onpointerleave: Callback<PointerEvent>,
    pub onfocusin: Callback<FocusEvent>,
    pub onfocusout: Callback<FocusEvent>,
}

/// Marks the figures in `frame` whose controls are asked for.
#[hook]
pub fn use_on_demand(frame: NodeRef, scene: Rc<Scene>, selected: Option<Key>) -> OnDemand {
    let pointed = use_state_eq(|| None);
    let focused = use_state_eq(|| None);

    let asked = [(*pointed).clone(), (*focused).clone(), selected];
    use_effect_with(asked, move |asked| {
        let Some(frame) = frame.cast::<Element>() else { return };
        for figure in descendants(&frame, ".node") {
            let key = figure.get_attribute("data-key");
            // Fails only for an invalid attribute name.
            let _ =
                figure.toggle_attribute_with_force(ASKED, key.is_some() && asked.contains(&key));
        }
    });

    let set_pointed = pointed.setter();
    let set_focused = focused.setter();
    let pointed_scene = scene.clone();
    OnDemand {
        onpointerover: Callback::from(move |event: PointerEvent| {
            set_pointed.set(node_of(&pointed_scene, event.target()));
        }),
        onpointerleave: Callback::from(move |_| pointed.set(None)),
        onfocusin: Callback::from(move |event: FocusEvent| {
            set_focused.set(node_of(&scene, event.target()));
        }),
        onfocusout: Callback::from(move |_| focused.set(None)),
    }
}

/// Returns the node that a figure or a button belongs to, or that its object is on.
fn node_of(scene: &Scene, target: Option<EventTarget>) -> Option<Key> {
    let element = target?.dyn_into::<Element>().ok()?.closest("[data-key], [data-of]").ok()??;
    let key = element.get_attribute("data-key").or_else(|| element.get_attribute("data-of"))?;
    let item = scene.figure(&key)?.item.as_ref()?;

    let mut keys = [Some(&item.key), item.parent.as_ref()].into_iter().flatten();
    keys.find(|key| key.starts_with("node/")).cloned()
}
