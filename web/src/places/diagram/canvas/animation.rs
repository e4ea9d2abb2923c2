//! Animates API writes and requests as labels and dots that move along the diagram's edges.
//!
//! They bypass the virtual DOM, and each gets its whole path as one Web Animation, so no code runs
//! per frame. With `prefers-reduced-motion`, they appear at the end of the path instead of moving.

use std::rc::Rc;

use diagram::diagrams::TOP;
use diagram::{BATCH_FROM, PulseStyle, Scene, along};
use gloo_timers::callback::Timeout;
use js_sys::{Array, Function, Object, Reflect};
use protocol::{Key, Pulse, Tone};
use wasm_bindgen::{JsCast, JsValue};
use web_sys::Element;
use yew::prelude::*;

use super::highlight::{MARKER_HEIGHT, half_width, middle};
use crate::platform::dom::{matches_media, now_ms};

/// The maximum number of simultaneous animations. More would blur together, and each needs a
/// compositor layer.
const DOTS_MAX: usize = 24;
/// How long a dot takes from one item to the next.
const LEG_MS: f64 = 420.0;
/// How long a calm dot takes for its whole path.
const CALM_MS: f64 = 1400.0;
/// The duration of a label's animation, long enough for the label to be read.
const MARKER_MS: f64 = 1300.0;
/// How long a label or a dot stays if it doesn't move.
const STILL_MS: f64 = 1200.0;
/// The distance between checks of whether a path is behind another shape.
const STRIDE: f64 = 8.0;
/// The least space between two labels that stand side by side.
const MARKER_GAP: f64 = 4.0;
/// The size of a label's text, which is its `em`, at a zoom of 1.
const MARKER_FONT_SIZE: f64 = 12.0;

/// Properties of [`Animations`].
#[derive(Clone, PartialEq, Properties)]
pub struct AnimationsProps {
    /// The scene that provides the paths.
    pub scene: Rc<Scene>,
    /// The diagram's display scale.
    pub zoom: f64,
    /// Changes whenever `pulses` does.
    pub beat: u32,
    /// The animations to start.
    pub pulses: Rc<Vec<Pulse>>,
}

/// Renders the animation layer.
#[component]
pub fn Animations(props: &AnimationsProps) -> Html {
    let layer = use_node_ref();
    let running = use_mut_ref(Vec::new);

    {
        // After a resize, the paths of the running animations no longer match the diagram.
        let layer = layer.clone();
        let size = (props.scene.w as u32, props.scene.h as u32, (props.zoom * 100.0) as u32);
        use_effect_with(size, move |_| {
            move || {
                if let Some(layer) = layer.cast::<Element>() {
                    layer.set_inner_html("");
                }
            }
        });
    }

    {
        let running = running.clone();
        let scene = props.scene.clone();
        use_effect_with(Rc::as_ptr(&scene), move |_| {
            remove_stranded(&mut running.borrow_mut(), &scene);
        });
    }

    {
        let layer = layer.clone();
        let props = props.clone();
        use_effect_with(props.beat, move |_| {
            if let Some(layer) = layer.cast::<Element>() {
                start(&mut running.borrow_mut(), &layer, &props);
            }
        });
    }

    // Children are sized in `em`, because a layer scaled by a transform would be repainted on every
    // frame.
    let (w, h) = (props.scene.w * props.zoom, (props.scene.h - TOP).max(0.0) * props.zoom);
    let style = format!("width: {w:.0}px; height: {h:.0}px; font-size: {:.1}px", 10.0 * props.zoom);
    let class = classes!("travel", (props.scene.pulse_style == PulseStyle::Calm).then_some("calm"));
    html! { <div {class} aria-hidden="true" {style} ref={layer}></div> }
}

/// A label or a dot on its way.
struct Animation {
    ends_at_ms: f64,
    /// The label's position, or `None` for a dot.
    marker: Option<WriteMarker>,
    element: Element,
    /// The items that it passes, and the point at which their route ended when it started.
    items: Vec<Key>,
    destination: Option<(f64, f64)>,
}

/// Removes the animations whose destination has moved or left. A request would otherwise seem to reach
/// whatever is there now.
fn remove_stranded(running: &mut Vec<Animation>, scene: &Scene) {
    // A crowded diagram changes with every frame, and its dots are too small to mislead.
    if scene.parts.len() >= BATCH_FROM {
        return;
    }

    let now = now_ms();
    running.retain(|animation| {
        let has_route = || scene.route(&animation.items).last() == animation.destination.as_ref();
        let is_valid = animation.ends_at_ms > now && has_route();
        if !is_valid {
            animation.element.remove();
        }
        is_valid
    });
}

/// Starts an animation for each pulse, as far as [`DOTS_MAX`] allows.
fn start(running: &mut Vec<Animation>, layer: &Element, props: &AnimationsProps) {
    let now = now_ms();
    let is_still = matches_media("(prefers-reduced-motion: reduce)");
    running.retain(|animation| animation.ends_at_ms > now);

    for pulse in props.pulses.iter() {
        if running.len() >= DOTS_MAX {
            break;
        }
        let route = props.scene.route(&pulse.path);
        if route.len() < 2 {
            continue;
        }
        let destination = route.last().copied();

        // A label travels only the first leg of the route, in a vertical line.
        let leg = props.scene.route(&pulse.path[..2]);
        let marker = place_marker(&pulse.word, &leg, &props.scene, running);
        let path = match &marker {
            Some(marker) => leg.iter().map(|(_, y)| (marker.x, *y)).collect(),
            None => route,
        };
        let duration_ms = match &marker {
            _ if is_still => STILL_MS,
            Some(_) => MARKER_MS,
            None if props.scene.pulse_style == PulseStyle::Calm => CALM_MS,
            None => LEG_MS * (pulse.path.len() - 1) as f64,
        };

        let keyframes = keyframes(&path, |at| props.scene.is_covered(at));
        let transforms: Vec<_> =
            keyframes.iter().map(|keyframe| transform(keyframe.at, props.zoom)).collect();
        let end = transforms.last().map_or("none", String::as_str);
        let Ok(element) = create_element(layer, pulse, marker.as_ref(), end) else { continue };
        if !is_still {
            // If animating fails, the element just appears at the end of its path.
            let _ = animate(&element, &keyframes, &transforms, duration_ms);
        }

        running.push(Animation {
            ends_at_ms: now + duration_ms,
            marker,
            element: element.clone(),
            items: pulse.path.clone(),
            destination,
        });
        Timeout::new(duration_ms as u32, move || element.remove()).forget();
    }
}

/// Returns where a pulse's label goes. Without a word, or if the label would overlap another, the
/// pulse is a dot.
fn place_marker(
    word: &str,
    leg: &[(f64, f64)],
    scene: &Scene,
    running: &[Animation],
) -> Option<WriteMarker> {
    if word.is_empty() || leg.len() < 2 {
        return None;
    }

    let half = half_width(word);
    let (x, y) = middle(leg);
    let marker = WriteMarker { half, x: scene.beside(x, half), y };

    let mut others = running.iter().filter_map(|animation| animation.marker.as_ref());
    if others.any(|other| other.covers(&marker)) { None } else { Some(marker) }
}

/// A moving label's position at the middle of its path, and half its width.
struct WriteMarker {
    half: f64,
    x: f64,
    y: f64,
}

impl WriteMarker {
    fn covers(&self, other: &WriteMarker) -> bool {
        (self.x - other.x).abs() < self.half + other.half + MARKER_GAP
            && (self.y - other.y).abs() < 2.0 * MARKER_HEIGHT
    }
}

/// Creates the element for a label or dot, positioned at the end of its path.
fn create_element(
    layer: &Element,
    pulse: &Pulse,
    marker: Option<&WriteMarker>,
    end: &str,
) -> Result<Element, JsValue> {
    let document = layer.owner_document().ok_or("no document")?;
    let element = document.create_element("span")?;

    let class = match (marker, pulse.tone) {
        (Some(_), _) => "ticket",
        (None, Tone::Write) => "tone-write",
        (None, Tone::Watch) => "tone-watch",
        (None, Tone::Request) => "tone-request",
        (None, Tone::Failed) => "tone-failed",
    };
    let many = if marker.is_none() && pulse.count > 1 { " many" } else { "" };
    element.set_attribute("class", &format!("{class}{many}"))?;

    let mut style = format!("transform: {end}");
    if let Some(WriteMarker { half, .. }) = marker {
        let half_em = half / MARKER_FONT_SIZE;
        style.push_str(&format!("; left: {:.2}em; width: {:.2}em", -half_em, 2.0 * half_em));
        element.set_text_content(Some(&pulse.word));
    }
    element.set_attribute("style", &style)?;
    layer.append_child(&element)?;
    Ok(element)
}

/// A keyframe on a path.
#[derive(Debug, PartialEq)]
struct Keyframe {
    /// The fraction of the path completed.
    share: f64,
    at: (f64, f64),
    /// Whether this point is behind another shape.
    covered: bool,
}

/// Returns a path's keyframes. Between two keyframes, the path is straight and its visibility
/// doesn't change.
fn keyframes(path: &[(f64, f64)], covered: impl Fn((f64, f64)) -> bool) -> Vec<Keyframe> {
    let length = |pair: &[(f64, f64)]| (pair[0].0 - pair[1].0).hypot(pair[0].1 - pair[1].1);
    let total_length: f64 = path.windows(2).map(length).sum();
    let step = |share: f64, at| Keyframe { share, at, covered: covered(at) };

    let mut keyframes: Vec<Keyframe> = path.first().map(|at| step(0.0, *at)).into_iter().collect();
    let mut distance = 0.0;
    for pair in path.windows(2).filter(|pair| length(pair) > 0.0) {
        let leg = length(pair);
        let strides = (leg / STRIDE).ceil();
        let mut last = None;
        for stride in 1..=strides as u32 {
            let part = f64::from(stride) / strides;
            let at = along(pair, part).unwrap_or(pair[1]);
            let next = step(((distance + leg * part) / total_length).min(1.0), at);

            // Add keyframes only where the visibility changes or the path turns.
            if keyframes.last().is_some_and(|last| last.covered != next.covered) {
                keyframes.extend(last.take());
                keyframes.push(next);
            } else {
                last = Some(next);
            }
        }
        keyframes.extend(last);
        distance += leg;
    }
    keyframes
}

/// Calls `Element.animate` by reflection, because web-sys has it only behind an unstable flag.
fn animate(
    element: &Element,
    keyframes: &[Keyframe],
    transforms: &[String],
    duration_ms: f64,
) -> Result<(), JsValue> {
    let list = |value: fn(&Keyframe) -> f64| -> Array {
        keyframes.iter().map(|step| JsValue::from(value(step))).collect()
    };
    let frames = Object::new();
    Reflect::set(&frames, &"offset".into(), &list(|step| step.share))?;
    let transforms: Array = transforms.iter().map(JsValue::from).collect();
    Reflect::set(&frames, &"transform".into(), &transforms)?;
    if keyframes.iter().any(|step| step.covered) {
        let opacities = list(|step| if step.covered { 0.0 } else { 1.0 });
        Reflect::set(&frames, &"opacity".into(), &opacities)?;
    }

    let animate: Function = Reflect::get(element, &"animate".into())?.dyn_into()?;
    animate.call2(element, &frames, &duration_ms.into()).map(|_| ())
}

/// Converts a diagram position to a CSS transform in the animation layer.
fn transform((x, y): (f64, f64), zoom: f64) -> String {
    format!("translate({:.1}px, {:.1}px)", x * zoom, (y - TOP) * zoom)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn check(path: &[(f64, f64)], covered: fn((f64, f64)) -> bool, want: &[(f64, f64, bool)]) {
        let keyframes = keyframes(path, covered);
        let values: Vec<_> =
            keyframes.iter().map(|step| (step.share, step.at.0, step.covered)).collect();
        assert_eq!(values, want);
    }

    #[test]
    fn adds_a_keyframe_at_each_turn() {
        let path = [(0.0, 0.0), (40.0, 0.0), (40.0, 120.0)];
        check(&path, |_| false, &[(0.0, 0.0, false), (0.25, 40.0, false), (1.0, 40.0, false)]);
    }
    #[test]
    fn adds_keyframes_where_visibility_changes() {
        let behind = |(x, _): (f64, f64)| x > 20.0 && x < 60.0;
        let want = [
            (0.0, 0.0, false),
            (0.2, 16.0, false),
            (0.3, 24.0, true),
            (0.7, 56.0, true),
            (0.8, 64.0, false),
            (1.0, 80.0, false),
        ];
        check(&[(0.0, 0.0), (80.0, 0.0)], behind, &want);
    }
    #[test]
    fn zero_length_path_has_one_keyframe() {
        check(&[(4.0, 4.0), (4.0, 4.0)], |_| false, &[(0.0, 4.0, false)]);
    }
}
