//! The bubble that shows a handle's command before it runs, with the text field of a pencil.

use diagram::{Area, Knob};
use i18n::t;
use protocol::Effect;
use web_sys::HtmlInputElement;
use yew::prelude::*;

use super::PREVIEW_ID;
use crate::page::{Action, Bus};
use crate::platform::dom::{found, input_value, press};

/// The width of a character of the command, and of the bubble around it, as in handles.css.
const CHARACTER_W: f64 = 8.5;
const PADDING_W: f64 = 30.0;
const WIDTH_MAX: f64 = 720.0;
/// The width of a bubble with a field, which doesn't change during typing.
const FIELD_W: f64 = 520.0;
/// The distance from the knob, and from the edges of the diagram.
const GAP: f64 = 12.0;
const MARGIN: f64 = 8.0;

/// Properties of [`Preview`].
#[derive(PartialEq, Properties)]
pub struct PreviewProps {
    /// The knob, in pixels of the layer.
    pub knob: Knob,
    /// Whether the text field is open.
    pub is_editing: bool,
    /// The part of the layer that the bubble may cover. It has the whole height.
    pub room: Area,
    /// The terminal's default namespace.
    pub namespace: AttrValue,
    /// Called when the bubble is tapped, or its field is submitted or canceled.
    pub close: Callback<()>,
}

/// Renders the command, or the reason why there is none.
#[component]
pub fn Preview(props: &PreviewProps) -> Html {
    let bus = use_context::<Bus>().expect("the app provides the bus");
    let handle = &props.knob.handle;
    let field = use_node_ref();
    let typed = use_state(|| None::<String>);
    let text = match (&*typed, &handle.effect) {
        (Some(text), _) | (None, Effect::Edit { value: text, .. }) => text.clone(),
        _ => String::new(),
    };
    use_effect_with(field.clone(), |field| {
        if let Some(field) = field.cast::<HtmlInputElement>() {
            // If focusing fails, the user can still click the field.
            let _ = field.focus();
            field.select();
        }
    });

    let command = handle.command(&text, &props.namespace);
    use_manifest_preview(&handle.effect, command.clone().ok(), &bus);

    let (content, length) = match &command {
        Ok(line) => (html! { <code>{ line }</code> }, line.chars().count()),
        // An empty field is no mistake before it has been opened.
        Err(_) if !props.is_editing && matches!(handle.effect, Effect::Edit { .. }) => {
            (html! { <p>{ &handle.label }</p> }, handle.label.chars().count())
        }
        Err(reason) => (html! { <p>{ reason }</p> }, reason.chars().count()),
    };

    let side = if is_below(props.knob.area, props.room) { "below" } else { "above" };

    if !props.is_editing {
        let style = placement(props.knob.area, length as f64 * CHARACTER_W + PADDING_W, props.room);
        let is_disabled = matches!(handle.effect, Effect::Disabled(_));
        let needs_second_tap = matches!(handle.effect, Effect::Run | Effect::Fault(_));
        let class = classes!(
            "handle-preview",
            side,
            is_disabled.then_some("disabled"),
            needs_second_tap.then_some("tappable")
        );

        // The handle keeps the focus, because losing it would close the bubble before the click.
        let onmousedown = |event: MouseEvent| event.prevent_default();
        let onclick = props.close.reform(|_| press(".handle.hot"));
        return html! {
            <div id={PREVIEW_ID} role="tooltip" {class} {style} {onmousedown} {onclick}>
                { content }
                if needs_second_tap {
                    <small class="for-touch" data-text={t!("web-handle-tap-again")}></small>
                }
            </div>
        };
    }

    let finish = {
        let close = props.close.clone();
        move || {
            // If focusing fails, the focus moves to the page.
            if let Some(button) = found(".handle.hot") {
                let _ = button.focus();
            }
            close.emit(());
        }
    };

    let onsubmit = {
        let handle = handle.clone();
        let namespace = props.namespace.clone();
        let field = field.clone();
        let finish = finish.clone();
        Callback::from(move |event: SubmitEvent| {
            event.prevent_default();
            // The last key may not have been rendered yet, so read the field itself.
            let text = field.cast::<HtmlInputElement>().map(|field| field.value());
            if let Ok(line) = handle.command(&text.unwrap_or_default(), &namespace) {
                finish();
                bus.run.emit(line);
            }
        })
    };

    let onkeydown = {
        let finish = finish.clone();
        Callback::from(move |event: KeyboardEvent| {
            // Typed letters aren't the canvas's shortcuts.
            event.stop_propagation();
            if event.key() == "Escape" {
                finish();
            }
        })
    };
    let oninput = {
        let typed = typed.setter();
        Callback::from(move |event: InputEvent| typed.set(Some(input_value(&event))))
    };

    let style = placement(props.knob.area, FIELD_W, props.room);
    html! {
        <>
            <div class="handle-backdrop" onclick={props.close.reform(|_| ())} />
            <form class={classes!("handle-preview", "editing", side)} {style} {onsubmit} {onkeydown}>
                <div>
                    <input ref={field} value={text} aria-label={handle.label.clone()} aria-describedby={PREVIEW_ID}
                        autocomplete="off" autocapitalize="off" spellcheck="false" {oninput} />
                    <button type="submit" disabled={command.is_err()}>{ t!("web-handle-run") }</button>
                    <button type="button" onclick={move |_| finish()}>{ t!("web-handle-cancel") }</button>
                </div>
                <div id={PREVIEW_ID}>{ content }</div>
            </form>
        </>
    }
}

/// Shows a command's change in the manifest, for as long as the bubble is there.
#[hook]
fn use_manifest_preview(effect: &Effect, line: Option<String>, bus: &Bus) {
    let first = use_memo((), |()| line.clone());
    let is_previewed = match effect {
        // A field's initial text changes nothing.
        Effect::Edit { .. } => line != *first,
        // A stepper that has been pressed offers its next command, which would hide what it just changed.
        _ => line == *first,
    };

    let preview = bus.act.reform(Action::Preview);
    use_effect_with(if is_previewed { line } else { None }, move |line| {
        preview.emit(line.clone().map(AttrValue::from));
        move || preview.emit(None)
    });
}

/// Returns whether the bubble goes below its knob, because that side has more space.
fn is_below(knob: Area, room: Area) -> bool {
    knob.center_y() <= room.h / 2.0
}

/// Returns the style that centers a bubble on its knob, as far as the diagram's edges allow.
fn placement(knob: Area, wanted_w: f64, room: Area) -> String {
    let w = wanted_w.min(WIDTH_MAX).min(room.w - 2.0 * MARGIN);
    let left = (knob.center_x() - w / 2.0).min(room.x + room.w - MARGIN - w).max(room.x + MARGIN);
    let tip = knob.center_x() - left;

    let (edge, distance) = if is_below(knob, room) {
        ("top", knob.bottom() + GAP)
    } else {
        ("bottom", room.h - knob.y + GAP)
    };
    format!("left: {left:.0}px; width: {w:.0}px; {edge}: {distance:.0}px; --tip: {tip:.0}px")
}

#[cfg(test)]
mod tests {
    use super::*;

    fn check((x, y): (f64, f64), wanted_w: f64, want: &str) {
        let room = Area { x: 0.0, y: 0.0, w: 400.0, h: 300.0 };
        assert_eq!(placement(Area { x, y, w: 20.0, h: 20.0 }, wanted_w, room), want);
    }

    #[test]
    fn a_bubble_stays_inside_the_diagram() {
        check((190.0, 20.0), 100.0, "left: 150px; width: 100px; top: 52px; --tip: 50px");
        check((370.0, 260.0), 100.0, "left: 292px; width: 100px; bottom: 52px; --tip: 88px");
        check((10.0, 20.0), 900.0, "left: 8px; width: 384px; top: 52px; --tip: 12px");
    }

    #[test]
    fn a_bubble_stays_in_view_of_a_scrolled_diagram() {
        let room = Area { x: 100.0, y: 0.0, w: 300.0, h: 300.0 };
        let style = placement(Area { x: 110.0, y: 20.0, w: 20.0, h: 20.0 }, FIELD_W, room);
        assert_eq!(style, "left: 108px; width: 284px; top: 52px; --tip: 12px");
    }
}
