//! A slider's handle. Moving it previews the result on a fork, and releasing it runs the command.
//!
//! With the keyboard, the arrow keys preview, Enter runs and Escape cancels.

use diagram::Knob;
use protocol::{Command, DecisionCommand, Effect, Handle};
use web_sys::HtmlInputElement;
use yew::prelude::*;

use crate::kit::svg::position;
use crate::page::Bus;

/// Properties of [`Slider`].
#[derive(PartialEq, Properties)]
pub struct SliderProps {
    /// The knob, in pixels of the layer.
    pub knob: Knob,
    /// The terminal's default namespace.
    pub namespace: AttrValue,
}

/// A slider that has been moved but not released.
#[derive(Clone)]
struct Moved {
    /// The slider as it was. The preview may lay the diagram out differently, under the pointer.
    knob: Knob,
    to: usize,
}

/// Renders a transparent range input over the drawn slider.
#[component]
pub fn Slider(props: &SliderProps) -> Html {
    let bus = use_context::<Bus>().expect("the app provides the bus");
    let moved = use_mut_ref(|| None::<Moved>);
    let redraw = use_force_update();

    let preview = bus.send.reform(|line| Command::Decision(DecisionCommand::Preview(line)));

    {
        // A preview must not outlive its slider.
        let moved = moved.clone();
        let preview = preview.clone();
        use_effect_with((), move |()| {
            move || {
                if moved.take().is_some() {
                    preview.emit(None);
                }
            }
        });
    }

    let current = moved.borrow().clone();
    let knob = current.as_ref().map_or(&props.knob, |moved| &moved.knob).clone();
    let Effect::Slide { notches, at } = &knob.handle.effect else { return Html::default() };
    let at = current.map_or(*at, |moved| moved.to);

    let oninput = {
        let moved = moved.clone();
        let preview = preview.clone();
        let redraw = redraw.clone();
        let knob = knob.clone();
        let namespace = props.namespace.clone();
        Callback::from(move |event: InputEvent| {
            let to = event.target_unchecked_into::<HtmlInputElement>().value_as_number() as usize;
            moved.replace(Some(Moved { knob: knob.clone(), to }));
            preview.emit(command(&knob.handle, to, &namespace));
            redraw.force_update();
        })
    };

    let finish = {
        let namespace = props.namespace.clone();
        Callback::from(move |should_run: bool| {
            let Some(Moved { knob, to }) = moved.take() else { return };
            preview.emit(None);
            if should_run && let Some(line) = command(&knob.handle, to, &namespace) {
                bus.run.emit(line);
            }
            redraw.force_update();
        })
    };

    let onkeydown = {
        let finish = finish.clone();
        Callback::from(move |event: KeyboardEvent| {
            // The canvas would step to another decision, or leave the component.
            event.stop_propagation();
            match event.key().as_str() {
                "Enter" => finish.emit(true),
                "Escape" => finish.emit(false),
                _ => {}
            }
        })
    };

    html! {
        <input type="range" class="handle-slider" style={position(knob.body.unwrap_or(knob.area))}
            min="0" max={notches.len().saturating_sub(1).to_string()} value={at.to_string()}
            aria-label={knob.handle.label.clone()} title={knob.handle.label.clone()}
            aria-valuetext={notches.get(at).map(|notch| notch.label.clone())}
            {oninput} {onkeydown} onpointerup={finish.reform(|_| true)} onpointercancel={finish.reform(|_| false)}
            onblur={finish.reform(|_| false)} />
    }
}

/// Returns the command for a notch, or `None` if that is where the slider already is.
fn command(handle: &Handle, to: usize, namespace: &str) -> Option<String> {
    let Effect::Slide { notches, at } = &handle.effect else { return None };
    if to == *at {
        return None;
    }
    handle.command(&notches.get(to)?.value, namespace).ok()
}
