//! Lets the user drag a chip off its object, which does the same as the chip's cross.

use diagram::Area;
use web_sys::Element;
use yew::prelude::*;

use crate::kit::svg::position;

/// How far a chip must be dragged for releasing it to remove it, in pixels.
const REMOVE_FROM: f64 = 40.0;

/// Properties of [`DraggableChip`].
#[derive(PartialEq, Properties)]
pub struct DraggableChipProps {
    /// The chip, in pixels of the layer.
    pub area: Area,
    /// The chip's text.
    pub text: AttrValue,
    /// Called when the chip is picked up.
    pub preview: Callback<()>,
    /// Called when the chip is released, near or far.
    pub cancel: Callback<()>,
    /// Called when the chip is released far from its place.
    pub remove: Callback<()>,
}

/// Renders a transparent element over a chip, which becomes a copy of it while it's dragged.
#[component]
pub fn DraggableChip(props: &DraggableChipProps) -> Html {
    let start = use_mut_ref(|| None::<(i32, i32)>);
    let offset = use_state_eq(|| None::<(f64, f64)>);
    let offset_of = {
        let start = start.clone();
        move |event: &PointerEvent| {
            let (x, y) = (*start.borrow())?;
            Some((f64::from(event.client_x() - x), f64::from(event.client_y() - y)))
        }
    };

    let onpointerdown = {
        let start = start.clone();
        let preview = props.preview.clone();
        Callback::from(move |event: PointerEvent| {
            if event.button() != 0 {
                return;
            }
            start.replace(Some((event.client_x(), event.client_y())));
            // Fails only if the pointer is already gone.
            let _ =
                event.target_unchecked_into::<Element>().set_pointer_capture(event.pointer_id());
            preview.emit(());
        })
    };

    let onpointermove = {
        let offset = offset.setter();
        let offset_of = offset_of.clone();
        Callback::from(move |event: PointerEvent| {
            // The canvas would pan.
            event.stop_propagation();
            offset.set(offset_of(&event));
        })
    };

    let release = {
        let offset = offset.setter();
        let cancel = props.cancel.clone();
        let remove = props.remove.clone();
        Callback::from(move |event: PointerEvent| {
            let Some((dx, dy)) = offset_of(&event) else { return };
            start.take();
            offset.set(None);

            cancel.emit(());
            if event.type_() == "pointerup" && dx.hypot(dy) >= REMOVE_FROM {
                remove.emit(());
            }
        })
    };

    let (dx, dy) = offset.unwrap_or_default();
    let class = classes!(
        "handle-chip",
        offset.map(|_| "dragged"),
        (dx.hypot(dy) >= REMOVE_FROM).then_some("off")
    );

    html! {
        <div {class} aria-hidden="true" style={position(props.area.moved(dx, dy))} {onpointerdown} {onpointermove}
            onpointerup={&release} onpointercancel={release}>
            { &props.text }
        </div>
    }
}
