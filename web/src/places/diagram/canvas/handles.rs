//! The buttons over a diagram's knobs. Each previews its kubectl command, and runs it in the
//! terminal.
//!
//! Hover, focus or a first tap shows the preview. A click, Enter or a second tap runs the command,
//! and Escape cancels. In a story's article, the first tap runs it, because the text has asked for
//! it. The diagram itself draws the knobs, so the buttons are transparent.

mod button;
mod drag;
mod preview;
mod shown;
mod slider;

use std::collections::BTreeSet;
use std::rc::Rc;

use diagram::diagrams::TOP;
use diagram::{Area, Knob, PlacedKnob, Scene};
use i18n::t;
use protocol::{Effect, HandleKind};
use web_sys::Element;
use yew::prelude::*;

use super::keyboard::keep_activation_keys;
use super::links;
use crate::kit::svg::{position, to_pixels};
use crate::page::{Action, Bus, Dialog, DialogAction};
use crate::places::diagram::picker;
use crate::platform::dom::px;
use button::HandleButton;
use preview::Preview;
use shown::{Change, ShownHandle};
use slider::Slider;

/// The ID of the preview, which describes the focused button.
const PREVIEW_ID: &str = "handle-preview";

/// Properties of [`Handles`].
#[derive(Clone, PartialEq, Properties)]
pub struct HandlesProps {
    /// The scene whose knobs get buttons.
    pub scene: Rc<Scene>,
    /// The diagram's display scale.
    pub zoom: f64,
    /// The terminal's default namespace.
    pub namespace: AttrValue,
    /// Whether the subject's name opens the picker, or Find in Present mode.
    pub has_find: bool,
    /// Called to draw the system Pods and Services, or to only count them again.
    pub toggle_system: Callback<()>,
    /// Whether commands run without a preview, and the diagram's links get no buttons.
    pub is_bare_story: bool,
    /// Whether no button works for now.
    pub is_locked: bool,
}

/// Renders the buttons, and the preview of one of them.
#[component]
pub fn Handles(props: &HandlesProps) -> Html {
    let bus = use_context::<Bus>().expect("the app provides the bus");
    let layer = use_node_ref();
    let shown = use_reducer_eq(ShownHandle::default);
    let knobs =
        use_memo((props.scene.clone(), props.zoom), |(scene, zoom)| in_pixels(scene, *zoom));
    let (w, h) = (props.scene.w * props.zoom, (props.scene.h - TOP).max(0.0) * props.zoom);

    let change = use_callback(shown.dispatcher(), |change: Change, shown| shown.dispatch(change));
    let acts_at_once = |knob: &Knob| {
        props.is_bare_story && matches!(knob.handle.effect, Effect::Run | Effect::Fault(_))
    };
    let button = |(id, PlacedKnob { item, knob }): &(AttrValue, PlacedKnob)| {
        if matches!(knob.handle.effect, Effect::Slide { .. }) {
            return html! { <Slider key={id.as_str()} knob={knob.clone()} namespace={&props.namespace} /> };
        }

        let is_shown = shown.id.as_ref() == Some(id);
        html! {
            <HandleButton key={id.as_str()} {id} item={item.clone()} knob={knob.clone()} {is_shown} change={&change}
                acts_at_once={acts_at_once(knob)} namespace={&props.namespace} />
        }
    };

    let shown_knob = knobs.iter().find(|(id, _)| shown.id.as_ref() == Some(id));
    let previewed = shown_knob.filter(|(_, placed)| !acts_at_once(&placed.knob));
    let preview = previewed.map(|(id, PlacedKnob { knob, .. })| {
        let is_editing = shown.is_editing;
        let room = visible_columns(&layer, Area { w, h, x: 0.0, y: 0.0 });
        html! {
            <Preview key={format!("{id} {is_editing}")} knob={knob.clone()} {is_editing} {room}
                namespace={&props.namespace} close={change.reform(|()| Change::Close)} />
        }
    });

    // A field must not outlive its object, or no other handle would show its preview.
    let is_stale = shown.id.is_some() && shown_knob.is_none();
    use_effect_with((is_stale, change.clone()), |(is_stale, change)| {
        if *is_stale {
            change.emit(Change::Close);
        }
    });

    let name_area = if props.has_find { props.scene.name_area() } else { None };
    let name = name_area.map(|area| {
        let act = bus.act.clone();
        let onclick = move |event: MouseEvent| {
            // A click that reaches the page closes every menu.
            event.stop_propagation();
            if !picker::choose_object() {
                act.emit(Action::Dialog(DialogAction::Open(Dialog::Find)));
            }
        };
        html! {
            <button type="button" class="subject" style={position(to_pixels(area, props.zoom))}
                aria-label={t!("web-handle-choose")} title={t!("web-handle-choose")} {onclick} onkeydown={keep_activation_keys} />
        }
    });

    let links = if props.is_bare_story { &[] } else { &props.scene.links[..] };
    html! {
        <div class="handles" ref={layer} inert={props.is_locked} style={format!("width: {}px; height: {}px", px(w), px(h))}>
            <div>{ name.unwrap_or_default() }</div>
            <div>{ for links.iter().map(|link| links::link(link, props.zoom, &props.toggle_system, &bus)) }</div>
            <div>{ for knobs.iter().map(button) }</div>
            <div>{ preview.unwrap_or_default() }</div>
        </div>
    }
}

/// Narrows the area of the layer to what its canvas shows, if that scrolls sideways.
fn visible_columns(layer: &NodeRef, all: Area) -> Area {
    match layer.cast::<Element>().and_then(|layer| layer.parent_element()) {
        Some(canvas) => {
            let x = f64::from(canvas.scroll_left());
            let w = f64::from(canvas.client_width());
            Area { x, w: w.min(all.w), ..all }
        }
        None => all,
    }
}

/// Returns a scene's knobs in pixels of the layer, each with an ID that lasts from frame to frame.
fn in_pixels(scene: &Scene, zoom: f64) -> Vec<(AttrValue, PlacedKnob)> {
    let mut used = BTreeSet::new();
    let convert = |PlacedKnob { item, knob }| {
        // A chip's plus turns into a cross, and must keep the focus.
        let kind = match knob.handle.kind {
            HandleKind::AddLabel => HandleKind::RemoveLabel,
            HandleKind::AddPeer => HandleKind::RemovePeer,
            HandleKind::Plug => HandleKind::Unplug,
            HandleKind::AddBinding => HandleKind::RemoveBinding,
            kind => kind,
        };
        let mut id = format!("{item} {kind:?} {}", knob.handle.target);
        while !used.insert(id.clone()) {
            id.push('+');
        }

        let knob = Knob {
            area: to_pixels(knob.area, zoom),
            body: knob.body.map(|body| to_pixels(body, zoom)),
            chip: knob.chip.map(|(area, text)| (to_pixels(area, zoom), text)),
            ..knob
        };
        (id.into(), PlacedKnob { item, knob })
    };
    scene.knobs().into_iter().map(convert).collect()
}
