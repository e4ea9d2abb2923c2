//! The button of one handle, for the mouse, a finger and the keyboard.

use diagram::Knob;
use protocol::{Command, Effect, HandleKind};
use web_sys::HtmlElement;
use yew::prelude::*;

use super::drag::DraggableChip;
use super::shown::Change;
use super::{PREVIEW_ID, keep_activation_keys};
use crate::kit::svg::position;
use crate::page::Bus;
use crate::platform::focus::focus;

/// Properties of [`HandleButton`].
#[derive(PartialEq, Properties)]
pub struct HandleButtonProps {
    /// Identifies the handle from frame to frame.
    pub id: AttrValue,
    /// The key of the item that the knob is drawn on.
    pub item: AttrValue,
    /// The knob, in pixels of the layer.
    pub knob: Knob,
    /// Whether the handle's preview is shown.
    pub is_shown: bool,
    /// Whether it has no preview, so that the first tap runs its command.
    pub acts_at_once: bool,
    /// Called to show or hide the preview.
    pub change: Callback<Change>,
    /// The terminal's default namespace.
    pub namespace: AttrValue,
}

/// A finger's part in running a handle's command.
enum Tap {
    Preview,
    Run,
}

/// Renders a transparent button over a knob, which turns solid while its preview is shown.
#[component]
pub fn HandleButton(props: &HandleButtonProps) -> Html {
    let bus = use_context::<Bus>().expect("the app provides the bus");
    let button = use_node_ref();
    // Decided when the finger lands, because focusing the button shows the preview before the click.
    let tap = use_mut_ref(|| None::<Tap>);
    let knob = &props.knob;
    let is_shown = props.is_shown;

    let emitting = |change: fn(AttrValue) -> Change| {
        let id = props.id.clone();
        props.change.reform(move |()| change(id.clone()))
    };
    let enter = emitting(Change::Enter);
    let leave = emitting(Change::Leave);
    let edit = emitting(Change::Edit);

    let activate = {
        let handle = knob.handle.clone();
        let namespace = props.namespace.clone();
        let enter = enter.clone();
        Callback::from(move |()| match (&handle.effect, handle.command("", &namespace)) {
            (Effect::Edit { .. }, _) => edit.emit(()),
            (Effect::Fault(fault), _) => bus.send.emit(Command::Fault(fault.clone())),
            (_, Ok(line)) => {
                // The button is about to disappear, and the focus would be lost with it.
                if handle.kind == HandleKind::Delete {
                    focus(".stage .canvas");
                }
                bus.run.emit(line);
            }
            (_, Err(_)) => enter.emit(()),
        })
    };

    let onpointerdown = {
        let tap = tap.clone();
        let takes_two_taps = matches!(knob.handle.effect, Effect::Run | Effect::Fault(_));
        let is_armed = is_shown || props.acts_at_once;
        Callback::from(move |event: PointerEvent| {
            let next = if is_armed { Tap::Run } else { Tap::Preview };
            tap.replace((takes_two_taps && is_touch(&event)).then_some(next));
        })
    };

    let onclick = {
        let enter = enter.clone();
        let activate = activate.clone();
        let button = button.clone();
        let leave = leave.clone();
        Callback::from(move |_: MouseEvent| {
            // Safari doesn't focus a clicked button, and only losing the focus ends a tap's preview.
            if let Some(button) = button.cast::<HtmlElement>() {
                let _ = button.focus();
            }

            match tap.take() {
                Some(Tap::Preview) => enter.emit(()),
                Some(Tap::Run) => {
                    activate.emit(());
                    // The preview of the next command would cover this one's result.
                    leave.emit(());
                }
                None => activate.emit(()),
            }
        })
    };

    let onkeydown = {
        let leave = leave.clone();
        Callback::from(move |event: KeyboardEvent| {
            if is_shown && event.key() == "Escape" {
                event.stop_propagation();
                leave.emit(());
            }
            keep_activation_keys(event);
        })
    };

    let target = knob.body.unwrap_or(knob.area);
    let is_disabled = matches!(knob.handle.effect, Effect::Disabled(_));
    html! {
        <>
            if let Some((area, text)) = &knob.chip {
                <DraggableChip area={*area} text={text.clone()} preview={&enter} cancel={&leave} remove={activate} />
            }
            <button ref={button} type="button" class={classes!("handle", is_shown.then_some("hot"))} style={position(target)}
                data-of={&props.item}
                aria-label={knob.handle.label.clone()} aria-disabled={is_disabled.then_some("true")}
                aria-describedby={(is_shown && !props.acts_at_once).then_some(PREVIEW_ID)}
                onpointerenter={on_hover(&enter)} onpointerleave={on_hover(&leave)}
                onfocus={enter.reform(|_| ())} onblur={leave.reform(|_| ())} {onpointerdown} {onclick} {onkeydown}>
                if is_shown && !is_disabled {
                    <svg aria-hidden="true" style={position(knob.area.moved(-target.x, -target.y))}>
                        <use href={format!("#{}", knob.icon)} />
                    </svg>
                }
            </button>
        </>
    }
}

fn is_touch(event: &PointerEvent) -> bool {
    event.pointer_type() == "touch"
}

/// Calls `callback` for a mouse or a pen. A finger doesn't hover.
fn on_hover(callback: &Callback<()>) -> Callback<PointerEvent> {
    let callback = callback.clone();
    Callback::from(move |event: PointerEvent| {
        if !is_touch(&event) {
            callback.emit(());
        }
    })
}
