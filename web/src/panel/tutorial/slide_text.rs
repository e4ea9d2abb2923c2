//! Draws the text of a slide, and its speaker notes.

use std::collections::BTreeMap;

use protocol::TextNode;
use yew::prelude::*;

use super::text;
use crate::page::{Deck, Slide};
use crate::panel::learn::prose;

/// Renders a section's text without the reader's buttons, for a slide or the speaker notes.
pub fn slide_text(slide: &Slide, deck: &Deck) -> Html {
    /// The longest text that fits on a slide at the full font size.
    const BYTES_MAX: usize = 500;

    let is_long = TextNode::plain_text(&slide.text).len() > BYTES_MAX;
    let text = prose::render(&slide.text, &SlideText { images: &deck.images });
    html! { <div class={classes!("notes-text", is_long.then_some("long"))}>{ text }</div> }
}

struct SlideText<'a> {
    images: &'a BTreeMap<String, AttrValue>,
}

impl prose::Renderer for SlideText<'_> {
    fn special_node(&self, node: &TextNode) -> Option<Html> {
        match node {
            TextNode::Heading { children, .. } => {
                Some(html! { <p><b>{ prose::render(children, self) }</b></p> })
            }
            TextNode::Image(source, description) => {
                text::downloaded_image(source, description, self.images)
            }
            TextNode::MissingImage { name, description } => {
                Some(text::missing_image(name, description, None))
            }
            _ => None,
        }
    }
}
