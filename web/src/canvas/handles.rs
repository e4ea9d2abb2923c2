//! The buttons over a diagram's knobs. Each previews its kubectl command, and runs it in the
//! terminal.
//!
//! Hover, focus or a first tap shows the preview. A click, Enter or a second tap runs the command,
//! and Escape cancels. The diagram itself draws the knobs, so the buttons are transparent.

mod drag;
mod preview;

use std::collections::BTreeSet;
use std::rc::Rc;

use diagram::diagrams::TOP;
use diagram::{Area, Knob, PlacedKnob, Scene};
use i18n::t;
use protocol::{Effect, HandleKind};
use web_sys::HtmlElement;
use yew::prelude::*;

use super::{focus, px};
use crate::page::{Action, Bus, Dialog, DialogAction};
use drag::DraggableChip;
use preview::Preview;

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
    /// Whether the subject's name opens Find.
    pub has_find: bool,
}

/// The handle whose preview is shown.
#[derive(Clone, PartialEq)]
struct Shown {
    id: AttrValue,
    is_editing: bool,
}

/// Renders the buttons, and the preview of one of them.
#[component]
pub fn Handles(props: &HandlesProps) -> Html {
    let bus = use_context::<Bus>().expect("the app provides the bus");
    let shown = use_state_eq(|| None::<Shown>);
    let knobs =
        use_memo((props.scene.clone(), props.zoom), |(scene, zoom)| in_pixels(scene, *zoom));
    let (w, h) = (props.scene.w * props.zoom, (props.scene.h - TOP).max(0.0) * props.zoom);

    let show = use_callback(shown.setter(), |new: Option<Shown>, shown| shown.set(new));
    let button = |(id, knob): &(AttrValue, Knob)| {
        // While a field is open, the other handles stay quiet until they are clicked.
        let state = match &*shown {
            Some(shown) if shown.id == *id && shown.is_editing => ButtonState::Editing,
            Some(shown) if shown.id == *id => ButtonState::Previewed,
            Some(shown) if shown.is_editing => ButtonState::Quiet,
            _ => ButtonState::Idle,
        };
        html! {
            <HandleButton key={id.as_str()} {id} knob={knob.clone()} {state} show={&show}
                namespace={&props.namespace} />
        }
    };

    let preview = shown.as_ref().and_then(|Shown { id, is_editing }| {
        let (_, knob) = knobs.iter().find(|(other, _)| other == id)?;
        let key = format!("{id} {is_editing}");
        Some(html! {
            <Preview {key} knob={knob.clone()} is_editing={*is_editing} room={Area { w, h, x: 0.0, y: 0.0 }}
                namespace={&props.namespace} close={show.reform(|()| None)} />
        })
    });

    // A field must not outlive its object, or it would keep the other handles quiet.
    let is_stale = shown.is_some() && preview.is_none();
    use_effect_with((is_stale, show.clone()), |(is_stale, show)| {
        if *is_stale {
            show.emit(None);
        }
    });

    let name = props.scene.name_area().filter(|_| props.has_find).map(|area| {
        let onclick = bus.act.reform(|_| Action::Dialog(DialogAction::Open(Dialog::Find)));
        html! {
            <button type="button" class="subject" style={position(to_pixels(area, props.zoom))}
                aria-label={t!("web-handle-choose")} title={t!("web-handle-choose")} {onclick} onkeydown={keep_activation_keys} />
        }
    });

    html! {
        <div class="handles" style={format!("width: {}px; height: {}px", px(w), px(h))}>
            <div>{ name.unwrap_or_default() }</div>
            <div>{ for knobs.iter().map(button) }</div>
            <div>{ preview.unwrap_or_default() }</div>
        </div>
    }
}

#[derive(Clone, Copy, PartialEq)]
enum ButtonState {
    Idle,
    Previewed,
    Editing,
    /// Another handle's field is open.
    Quiet,
}

#[derive(PartialEq, Properties)]
struct HandleButtonProps {
    id: AttrValue,
    /// The knob, in pixels of the layer.
    knob: Knob,
    state: ButtonState,
    show: Callback<Option<Shown>>,
    namespace: AttrValue,
}

#[component]
fn HandleButton(props: &HandleButtonProps) -> Html {
    let bus = use_context::<Bus>().expect("the app provides the bus");
    let button = use_node_ref();
    // Decided when the finger lands, because focusing the button shows the preview before the click.
    let is_first_tap = use_mut_ref(|| false);
    let HandleButtonProps { id, knob, state, show, namespace } = props;
    let (handle, state) = (knob.handle.clone(), *state);

    let preview = show.reform({
        let id = id.clone();
        move |is_editing: bool| Some(Shown { id: id.clone(), is_editing })
    });
    let activate = {
        let (handle, preview, namespace) = (handle.clone(), preview.clone(), namespace.clone());
        Callback::from(move |()| match (&handle.effect, handle.command("", &namespace)) {
            (Effect::Run, Ok(line)) => {
                // The button is about to disappear, and the focus would be lost with it.
                if handle.kind == HandleKind::Delete {
                    focus(".stage .canvas");
                }
                bus.run.emit(line);
            }
            (effect, _) => preview.emit(matches!(effect, Effect::Edit { .. })),
        })
    };

    let onpointerdown = {
        let is_first_tap = is_first_tap.clone();
        let runs_at_once = handle.effect == Effect::Run;
        Callback::from(move |event: PointerEvent| {
            let is_touch = event.pointer_type() == "touch";
            is_first_tap.replace(is_touch && runs_at_once && state != ButtonState::Previewed);
        })
    };
    let onclick = {
        let (preview, activate, button) = (preview.clone(), activate.clone(), button.clone());
        let is_delete = handle.kind == HandleKind::Delete;
        Callback::from(move |_: MouseEvent| {
            // Safari doesn't focus a button on a click, and only losing the focus ends a tap's preview.
            if let Some(button) =
                button.cast::<HtmlElement>().filter(|_| !is_delete || *is_first_tap.borrow())
            {
                let _ = button.focus();
            }
            if is_first_tap.take() { preview.emit(false) } else { activate.emit(()) }
        })
    };

    let enter = (state == ButtonState::Idle).then(|| preview.reform(|()| false));
    let leave = (state == ButtonState::Previewed).then(|| show.reform(|()| None));
    let onkeydown = {
        let leave = leave.clone();
        Callback::from(move |event: KeyboardEvent| match leave.as_ref() {
            Some(leave) if event.key() == "Escape" => {
                event.stop_propagation();
                leave.emit(());
            }
            _ => keep_activation_keys(event),
        })
    };

    let target = knob.body.unwrap_or(knob.area);
    let is_hot = matches!(state, ButtonState::Previewed | ButtonState::Editing);
    let is_disabled = matches!(handle.effect, Effect::Disabled(_));
    html! {
        <>
            if let Some((area, text)) = &knob.chip {
                <DraggableChip area={*area} text={text.clone()} preview={preview.reform(|()| false)}
                    cancel={show.reform(|()| None)} remove={activate} />
            }
            <button ref={button} type="button" class={classes!("handle", is_hot.then_some("hot"))} style={position(target)}
                aria-label={handle.label.clone()} aria-disabled={is_disabled.then_some("true")}
                aria-describedby={is_hot.then_some(PREVIEW_ID)}
                onpointerenter={enter.as_ref().map(unless_touch)} onpointerleave={leave.as_ref().map(unless_touch)}
                onfocus={enter.map(|enter| enter.reform(|_| ()))} onblur={leave.map(|leave| leave.reform(|_| ()))}
                {onpointerdown} {onclick} {onkeydown}>
                if is_hot && !is_disabled {
                    <svg aria-hidden="true" style={position(knob.area.moved(-target.x, -target.y))}>
                        <use href={format!("#{}", knob.icon)} />
                    </svg>
                }
            </button>
        </>
    }
}

/// Calls `callback` for a mouse or a pen. A finger doesn't hover.
fn unless_touch(callback: &Callback<()>) -> Callback<PointerEvent> {
    let callback = callback.clone();
    Callback::from(move |event: PointerEvent| {
        if event.pointer_type() != "touch" {
            callback.emit(());
        }
    })
}

/// Keeps the canvas from reading Enter and Space as its own shortcuts.
fn keep_activation_keys(event: KeyboardEvent) {
    if matches!(event.key().as_str(), "Enter" | " ") {
        event.stop_propagation();
    }
}

/// Returns a scene's knobs in pixels of the layer, each with an ID that lasts from frame to frame.
fn in_pixels(scene: &Scene, zoom: f64) -> Vec<(AttrValue, Knob)> {
    let mut used = BTreeSet::new();
    let convert = |PlacedKnob { item, knob }| {
        // A chip's plus turns into a cross, and must keep the focus.
        let kind = match knob.handle.kind {
            HandleKind::AddLabel => HandleKind::RemoveLabel,
            HandleKind::AddPeer => HandleKind::RemovePeer,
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
        (id.into(), knob)
    };
    scene.knobs().into_iter().map(convert).collect()
}

fn to_pixels(area: Area, zoom: f64) -> Area {
    Area { x: area.x * zoom, y: (area.y - TOP) * zoom, w: area.w * zoom, h: area.h * zoom }
}

/// Returns the style that places an element over an area.
fn position(Area { x, y, w, h }: Area) -> String {
    format!("left: {x:.1}px; top: {y:.1}px; width: {w:.1}px; height: {h:.1}px")
}
