//! Scrolls the text to a heading, and reports which section is being read.

use std::cell::Cell;

use wasm_bindgen::JsCast;
use web_sys::Element;
use yew::prelude::*;

use super::ChapterLink;
use crate::page::{Action, Bus, TutorialAction, TutorialState};

/// The space above a heading that was scrolled to, in pixels.
const MARGIN: f64 = 12.0;
/// The offset above which a heading is the first thing on screen, in pixels.
const TOP_LINE: f64 = 48.0;
/// A section is being read once its heading is above this share of the text's height.
const READING_SHARE: f64 = 0.35;

/// Scrolls `body` whenever the numbered `target` changes, and returns its scroll handler.
#[hook]
pub fn use_scroll(
    body: &NodeRef,
    target: &(u32, ChapterLink),
    state: &TutorialState,
    bus: &Bus,
) -> Callback<Event> {
    let read =
        bus.act.reform(|anchor: String| Action::Tutorial(TutorialAction::Read(anchor.into())));
    // A jump chooses its section, even if a later heading is above the reading line.
    let jump_position = use_memo((), |()| Cell::new(None));

    {
        let (body, read, jump_position) = (body.clone(), read.clone(), jump_position.clone());
        let (text, current) = (state.text.clone(), state.anchor.clone());
        let shown = (text.path.clone(), text.nodes.is_some(), state.check.is_some());
        use_effect_with((target.clone(), shown), move |((_, (path, anchor)), _)| {
            let Some(body) = body.cast::<Element>() else { return };
            let anchor = if *path == text.path { anchor.as_str() } else { current.as_str() };

            scroll_to(&body, anchor);
            jump_position.set(Some(body.scroll_top()));
            // The saved section has to outlast the chapter's download.
            if text.nodes.is_none() {
                return;
            }

            let is_section =
                anchor.is_empty() || text.sections.iter().any(|it| it.anchor == anchor);
            read.emit(if is_section { anchor.into() } else { section_above(&body, TOP_LINE) });
        });
    }

    let current = state.anchor.clone();
    Callback::from(move |event: Event| {
        let body: Element = event.target_unchecked_into();
        if jump_position.take() == Some(body.scroll_top()) {
            return;
        }

        // The line starts at the top, so that short sections there get their turn.
        let line = f64::from(body.client_height()) * READING_SHARE;
        let anchor = section_above(&body, line.min(TOP_LINE + f64::from(body.scroll_top())));
        if current != anchor {
            read.emit(anchor);
        }
    })
}

/// Returns the headings that match a selector. Anchors aren't IDs, so that they can't clash with the
/// page's.
fn headings(body: &Element, selector: &str) -> impl Iterator<Item = (String, Element)> + use<> {
    let list = body.query_selector_all(selector).ok();
    let nodes = (0..).map_while(move |index| list.as_ref()?.get(index));
    let elements = nodes.filter_map(|node| node.dyn_into::<Element>().ok());
    elements.filter_map(|element| Some((element.get_attribute("data-anchor")?, element)))
}

fn offset_in(body: &Element, element: &Element) -> f64 {
    element.get_bounding_client_rect().top() - body.get_bounding_client_rect().top()
}

fn scroll_to(body: &Element, anchor: &str) {
    let mut all = headings(body, "[data-anchor]");
    let heading = all.find(|(candidate, _)| candidate.eq_ignore_ascii_case(anchor));
    let offset = heading.map(|(_, heading)| (offset_in(body, &heading) - MARGIN) as i32);
    body.set_scroll_top(offset.map_or(0, |offset| body.scroll_top() + offset));
}

/// Returns the anchor of the last section that starts above an offset.
fn section_above(body: &Element, line: f64) -> String {
    let sections = headings(body, "article > [data-anchor]:not(.subheading)");
    let passed = sections.take_while(|(_, heading)| offset_in(body, heading) < line);
    passed.last().map(|(anchor, _)| anchor).unwrap_or_default()
}
