//! Leads to the problems of an Application map that is larger than the canvas.

use diagram::Size;
use diagram::diagrams::TOP;
use diagram::diagrams::application::{Landmarks, Rect};
use i18n::t;
use web_sys::HtmlElement;
use yew::prelude::*;

use crate::platform::dom::ScrollListener;

/// Properties of [`MapGuide`].
#[derive(PartialEq, Properties)]
pub struct MapGuideProps {
    /// The element that scrolls.
    pub frame: NodeRef,
    /// The size of that element.
    pub size: Size,
    /// The places to lead to.
    pub landmarks: Landmarks,
    /// The number of full layouts so far.
    pub layouts: u32,
    /// The display scale.
    pub zoom: f64,
}

/// Scrolls to the worst problems after each full layout, and renders a pill that counts those out
/// of view and scrolls to the next one.
#[component]
pub fn MapGuide(props: &MapGuideProps) -> Html {
    let hidden = use_state_eq(|| 0);
    let last_visited = use_mut_ref(|| 0);
    let zoom = props.zoom;

    {
        let frame = props.frame.clone();
        let landmarks = props.landmarks.clone();
        use_effect_with(props.layouts, move |_| {
            if let Some(frame) = frame.cast::<HtmlElement>() {
                let Rect { w, h, .. } = view_of(&frame, zoom);
                scroll_to(&frame, landmarks.first_view(Size { w, h }), zoom);
            }
        });
    }

    {
        let frame = props.frame.clone();
        let hidden = hidden.setter();
        use_effect_with((props.landmarks.clone(), zoom, props.size), move |(landmarks, ..)| {
            let listener = frame.cast::<HtmlElement>().map(|frame| {
                let landmarks = landmarks.clone();
                let scrolled = frame.clone();
                let count = move || hidden.set(landmarks.hidden(view_of(&scrolled, zoom)));
                count();
                ScrollListener::new(frame, count)
            });
            move || drop(listener)
        });
    }

    let onclick = {
        let frame = props.frame.clone();
        let landmarks = props.landmarks.clone();
        Callback::from(move |_: MouseEvent| {
            let Some(frame) = frame.cast::<HtmlElement>() else { return };
            let next = landmarks.next_view(view_of(&frame, zoom), *last_visited.borrow());
            let Some((index, view)) = next else { return };
            *last_visited.borrow_mut() = index;
            scroll_to(&frame, view, zoom);
            if landmarks.hidden(view) == 0 {
                // The pill is about to go, and the focus mustn't go with it.
                let _ = frame.focus();
            }
        })
    };

    html! {
        if *hidden > 0 {
            <div class="out-of-view">
                <button type="button" {onclick}>{ t!("web-map-out-of-view", problems = *hidden) }</button>
            </div>
        }
    }
}

/// Returns the part of the scene that is visible.
fn view_of(frame: &HtmlElement, zoom: f64) -> Rect {
    let length = |pixels: i32| f64::from(pixels) / zoom;
    Rect {
        x: length(frame.scroll_left()),
        y: length(frame.scroll_top()) + TOP,
        w: length(frame.client_width()),
        h: length(frame.client_height()),
    }
}

fn scroll_to(frame: &HtmlElement, view: Rect, zoom: f64) {
    frame.scroll_to_with_x_and_y(view.x * zoom, (view.y - TOP) * zoom);
}
