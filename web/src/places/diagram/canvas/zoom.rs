//! Zooming and panning of the diagram. Panning uses native scrolling, so touch and scroll bars work
//! too.

use diagram::Size;
use i18n::t;
use protocol::View;
use web_sys::Element;
use yew::prelude::*;

use crate::kit::icon::{PLUS, icon};

const ZOOM_MIN: f64 = 0.25;
const ZOOM_MAX: f64 = 8.0;
/// The zoom factor per key press or click.
const STEP: f64 = std::f64::consts::SQRT_2;

/// How far the mouse has to move between two events, in pixels, for a press to count as a drag.
const DRAG_MIN: i32 = 3;

const MINUS: &str = "M5 12h14";
const FIT: &str = "M4 9V4h5M15 4h5v5M20 15v5h-5M9 20H4v-5";

/// The user's zoom level for the diagram.
#[derive(Clone, PartialEq)]
pub struct Zoom {
    /// The zoom factor, where 1 is the size that the diagram was laid out for.
    pub times: f64,
    view: View,
    frame: NodeRef,
    set: UseStateSetter<Option<ZoomRequest>>,
}

/// A requested zoom level, and the scroll position to apply after rendering.
#[derive(Clone, Copy, PartialEq)]
struct ZoomRequest {
    view: View,
    times: f64,
    scroll: (f64, f64),
}

/// Tracks the zoom of the diagram in `frame`. Any other diagram opens at 100%.
#[hook]
pub fn use_zoom(frame: NodeRef, view: View) -> Zoom {
    let last = use_state(|| None::<ZoomRequest>);
    let request = last.filter(|request| request.view == view);
    use_effect_with((frame.clone(), request), |(frame, request)| {
        if let (Some(frame), Some(ZoomRequest { scroll: (x, y), .. })) =
            (frame.cast::<Element>(), request)
        {
            frame.scroll_to_with_x_and_y(*x, *y);
        }
    });
    Zoom { times: request.map_or(1.0, |request| request.times), view, frame, set: last.setter() }
}

impl Zoom {
    /// Zooms in (1), out (-1) or to 100% (0), anchored on the selected item or else the center.
    pub fn step(&self, by: i32) {
        let Some(frame) = self.frame.cast::<Element>() else { return };
        let ring = frame.query_selector(".ring").ok().flatten();
        let anchor = ring.unwrap_or(frame).get_bounding_client_rect();
        let middle = (anchor.left() + anchor.width() / 2.0, anchor.top() + anchor.height() / 2.0);
        self.to(if by == 0 { 1.0 } else { self.times * STEP.powi(by) }, middle);
    }

    /// Zooms out until content of this size, at 100%, is entirely visible.
    pub fn fit(&self, content: Size) {
        let Some(frame) = self.frame.cast::<Element>() else { return };
        let bounds = frame.get_bounding_client_rect();

        // The extra pixel tolerates rounding in the content's size.
        let fits = ((bounds.width() + 1.0) / content.w).min((bounds.height() + 1.0) / content.h);
        self.to((fits.min(1.0) * 100.0).floor() / 100.0, (bounds.left(), bounds.top()));
    }

    /// Sets the zoom, keeping the content at the given viewport point in place.
    fn to(&self, times: f64, (x, y): (f64, f64)) {
        let Some(frame) = self.frame.cast::<Element>() else { return };

        // Rounding lets a step in and a step out return to exactly the same factor.
        let times = (times.clamp(ZOOM_MIN, ZOOM_MAX) * 1e6).round() / 1e6;

        let bounds = frame.get_bounding_client_rect();
        let moved = |scroll: i32, at: f64| (f64::from(scroll) + at) * times / self.times - at;
        let scroll = (
            moved(frame.scroll_left(), x - bounds.left()),
            moved(frame.scroll_top(), y - bounds.top()),
        );
        self.set.set(Some(ZoomRequest { view: self.view, times, scroll }));
    }

    /// Returns the handler for Ctrl+wheel, which browsers also send for a trackpad pinch.
    pub fn wheel(&self) -> Callback<WheelEvent> {
        let zoom = self.clone();
        Callback::from(move |event: WheelEvent| {
            if event.ctrl_key() || event.meta_key() {
                event.prevent_default();
                // A mouse wheel reports far larger steps than a trackpad. These limits undo each other.
                let by = 1.0 - (event.delta_y() / 100.0).clamp(-0.25, 0.2);
                zoom.to(zoom.times * by, (event.client_x().into(), event.client_y().into()));
            }
        })
    }

    /// Returns the handler for panning by mouse drag.
    pub fn pan(&self) -> Option<Callback<PointerEvent>> {
        let frame = self.frame.cast::<Element>()?;
        Some(Callback::from(move |event: PointerEvent| {
            if event.buttons() != 1 || event.pointer_type() != "mouse" {
                return;
            }
            let (dx, dy) = (event.movement_x(), event.movement_y());
            frame.scroll_by_with_x_and_y((-dx).into(), (-dy).into());
            // Capture the pointer after a real drag, so that releasing it isn't a click. Fails only
            // if the pointer is gone.
            if dx.abs() + dy.abs() >= DRAG_MIN {
                let _ = frame.set_pointer_capture(event.pointer_id());
            }
        }))
    }

    /// Renders the buttons that zoom out, reset the zoom, zoom in and call `fit`.
    pub fn buttons(&self, fit: Callback<MouseEvent>) -> Html {
        let step = |by: i32| {
            let zoom = self.clone();
            Callback::from(move |_: MouseEvent| zoom.step(by))
        };
        let button = |label: &'static str, path: &'static str, onclick: Callback<MouseEvent>| {
            html! { <button type="button" title={label} aria-label={label} {onclick}>{ icon(path) }</button> }
        };

        html! {
            <div class="zoom" role="group" aria-label={t!("web-canvas-zoom")}>
                { button(t!("web-canvas-zoom-out"), MINUS, step(-1)) }
                <span>{ format!("{}%", (self.times * 100.0).round() as u32) }</span>
                { button(t!("web-canvas-zoom-in"), PLUS, step(1)) }
                { button(t!("web-canvas-zoom-fit"), FIT, fit) }
            </div>
        }
    }
}
