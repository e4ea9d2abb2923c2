//! Draws the text of a slide so that it fits the screen, and its speaker notes.

use std::collections::BTreeMap;
use std::rc::Rc;

use protocol::{LinkTarget, TextElement, TextNode};
use wasm_bindgen::JsCast;
use web_sys::Element;
use yew::prelude::*;

use crate::page::{Deck, Slide};
use crate::platform::dom;
use crate::platform::window_events::use_window_event;
use crate::widgets::{missing_image, prose};

/// The smallest scale, in percent. The style sheet also has a smallest type size.
const SCALE_MIN: u32 = 30;
/// Below this scale, long lines of code wrap, and two columns are tried.
const SCALE_SMALL: u32 = 80;
/// Below this scale, a block of code or a table may continue in the second column.
const SCALE_TINY: u32 = 55;
/// How much larger two columns must make the type.
const COLUMNS_GAIN: u32 = 10;
const COLUMNS_WIDTH_MIN: i32 = 768;

/// Renders a slide's text, scaled to fit the element around it.
pub fn slide_text(slide: &Slide, deck: &Deck) -> Html {
    html! { <FittedText nodes={slide.text.clone()} images={deck.images.clone()} is_slide={slide.is_slide} /> }
}

/// Renders a slide's speaker notes where the room can't see them, and otherwise its text.
pub fn slide_notes(slide: &Slide, deck: &Deck, is_private: bool) -> Html {
    let nodes = match slide.text.as_slice() {
        _ if is_private && !slide.speaker_notes.is_empty() => slide.speaker_notes.as_slice(),
        // The title is above the notes already.
        [TextNode::Heading { .. }, text @ ..] => text,
        text => text,
    };
    let renderer = SlideText { images: &deck.images, onload: Callback::noop() };
    html! { <div class="notes-text">{ prose::render(nodes, &renderer) }</div> }
}

#[derive(PartialEq, Properties)]
struct FittedTextProps {
    nodes: Vec<TextNode>,
    images: Rc<BTreeMap<String, AttrValue>>,
    /// Whether the text is a deck's slide, which includes its title.
    is_slide: bool,
}

#[component]
fn FittedText(props: &FittedTextProps) -> Html {
    use_window_event("resize", |_| fit());
    use_effect(fit);

    let is_title = props.nodes.iter().all(|node| matches!(node, TextNode::Heading { .. }));
    let class = classes!(
        "notes-text",
        props.is_slide.then_some("deck-slide"),
        is_title.then_some("title-slide")
    );
    let renderer = SlideText { images: &props.images, onload: Callback::from(|_| fit()) };
    html! { <div {class}>{ prose::render(&props.nodes, &renderer) }</div> }
}

/// Gives the slide on screen the largest scale at which nothing of it has to be scrolled to.
fn fit() {
    let Some(frame) = dom::found(".text-slide") else { return };
    let Some(text) = frame.first_element_child() else { return };
    let Ok(blocks) = text.query_selector_all("pre, .wide-table") else { return };
    let scroll_top = frame.scroll_top();

    let fits = |scale: u32, layout: &str| {
        let _ = text.set_attribute("style", &format!("--fit: calc({scale} / 100)"));
        let _ = text.set_attribute("data-layout", layout);
        let mut blocks =
            (0..blocks.length()).filter_map(|index| blocks.get(index)?.dyn_into::<Element>().ok());
        frame.scroll_height() <= frame.client_height()
            && blocks.all(|block| block.scroll_width() <= block.client_width())
    };

    let is_wide = frame.client_width() >= COLUMNS_WIDTH_MIN;
    for scale in (SCALE_MIN..=100).rev().step_by(5) {
        let is_small = scale < SCALE_SMALL;
        if is_small && is_wide && fits(scale + COLUMNS_GAIN, "columns")
            || scale < SCALE_TINY && is_wide && fits(scale + 2 * COLUMNS_GAIN, "flowing")
            || fits(scale, if is_small { "wrapped" } else { "plain" })
        {
            return;
        }
    }

    // The slide scrolls anyway, so it needn't have the smallest scale.
    fits(SCALE_TINY, "wrapped");
    frame.set_scroll_top(scroll_top);
}

/// Renders text without the reader's buttons.
struct SlideText<'a> {
    images: &'a BTreeMap<String, AttrValue>,
    /// Called when an image's size is known.
    onload: Callback<Event>,
}

impl prose::Renderer for SlideText<'_> {
    fn special_node(&self, node: &TextNode) -> Option<Html> {
        Some(match node {
            TextNode::Heading { level, children, .. } => html! {
                <h2 class="slide-heading" data-level={level.to_string()}>{ prose::render(children, self) }</h2>
            },
            TextNode::Element(TextElement::Paragraph, children)
                if TextNode::plain_text(children).trim().is_empty() =>
            {
                html! { <p class="pictures">{ prose::render(children, self) }</p> }
            }
            TextNode::Image(
                LinkTarget::File(address) | LinkTarget::External(address),
                description,
            ) => {
                let src = self.images.get(address)?.clone();
                html! { <img referrerpolicy="no-referrer" {src} alt={description.clone()} onload={self.onload.clone()} /> }
            }
            TextNode::MissingImage { name, description } => {
                missing_image::missing_image(name, description, None)
            }
            TextNode::Commands(block) => html! { <pre tabindex="0">{ &block.source }</pre> },
            _ => return None,
        })
    }
}
