//! Draws attention to some parts of any finished diagram, for one stage of a lecture.
//!
//! It works on keys, fields, text and geometry alone, so a layout needs no code for it, and nothing
//! moves from one stage to the next.

mod fading;
mod geometry;
mod marks;
mod parts;
#[cfg(test)]
mod tests;

use std::rc::Rc;

use protocol::{Item, PartSelector, StageOutline};

use super::{Part, PlacedKnob, Scene};
use crate::area::Area;
use crate::board::Board;
use crate::card::Card;
use crate::diagrams::TOP;
use crate::shapes::{ASKED, is_system};
use geometry::shared_surface;
use marks::{Mark, RING_GAP};
use parts::Found;

/// The share of a part that must be in view, for it to count as visible.
const VISIBLE_SHARE_MIN: f64 = 0.8;

/// A stage, and how far it has played.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Emphasis {
    /// The stage.
    pub stage: StageOutline,
    /// The output of the last command.
    pub output: String,
    /// Whether the stage has ended, so that its results can be shown.
    pub is_finished: bool,
}

impl Emphasis {
    /// Returns whether the stage is about a system Pod or Service, which needs [`Board::shows_system`].
    pub fn names_system_object(&self, board: &Board) -> bool {
        let names = |selector: &PartSelector, item: &Item| match selector {
            PartSelector::All => false,
            PartSelector::Item(pattern) => base::glob::matches(pattern, &item.key),
            PartSelector::Field(field) => base::glob::matches(&field.object, &item.key),
            PartSelector::Text { within, .. } if base::glob::matches(within, &item.key) => true,
            PartSelector::Text { words, .. } | PartSelector::BoxAround(words) => {
                item.label.contains(words)
            }
        };

        let mut selectors = self.stage.named_parts();
        selectors.any(|selector| board.items().any(|item| is_system(item) && names(selector, item)))
    }

    /// Returns what the stage shows beside the diagram.
    pub fn card(&self) -> Option<Card> {
        Card::of_stage(&self.stage, &self.output)
    }
}

/// A diagram as a stage shows it.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Emphasized {
    /// The diagram.
    pub scene: Scene,
    /// How far to scroll a tall diagram, so that the named parts are in view.
    pub scroll_top: f64,
    /// What the stage asks for, but the audience can't see.
    pub missing: Vec<Missing>,
}

/// Something that a stage refers to, but that isn't visible.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Missing {
    /// The part that these words name isn't drawn.
    NotDrawn(String),
    /// The part that these words name is out of view.
    Covered(String),
    /// The text of the point isn't drawn.
    Point,
}

impl Scene {
    /// Returns the diagram as a stage shows it, in a pane that is `visible_h` high.
    pub fn emphasize(&self, emphasis: &Emphasis, visible_h: f64) -> Emphasized {
        let stage = &emphasis.stage;
        let mut scene = self.clone();
        scene.h = scene.h.max(TOP + visible_h.floor());
        scene.hide(&self.find_parts(&stage.hide), stage.decision);

        let mentions: Vec<_> = stage
            .colored_phrases()
            .filter_map(|(phrase, color)| Some((phrase, color?, scene.find_parts(&phrase.parts))))
            .collect();
        let mut named: Vec<Found> = mentions.iter().flat_map(|(.., parts)| parts.clone()).collect();
        let point = scene.find_parts(&stage.point).into_iter().find(|it| it.text.is_some());
        named.extend(point.clone());

        let shown = [named.clone(), scene.find_parts(&stage.show)].concat();
        scene.show_controls(&shown);
        let view = scene.view_around([&shown, &named], visible_h);

        // An earlier stage's card marks no lines.
        let card = if stage.card.is_some() { emphasis.card() } else { None };
        let is_on_card = |parts: &[PartSelector]| {
            card.as_ref().is_some_and(|card| parts.iter().any(|part| card.has_part(part)))
        };

        // A translated caption doesn't match its selector. Skip fading then, so that it stays readable.
        let has_lost_part = emphasis.is_finished
            && mentions
                .iter()
                .any(|(phrase, _, parts)| parts.is_empty() && !is_on_card(&phrase.parts));
        if !shown.is_empty() && !has_lost_part {
            scene.fade_all_but(&shown);
        }

        let mut missing = Vec::new();
        if !stage.point.is_empty() && point.is_none() {
            missing.push(Missing::Point);
        }

        let mut marks = Vec::new();
        for (phrase, color, parts) in mentions {
            let is_in_view = parts.iter().all(|part| is_visible(part.area, view));
            if parts.is_empty() && !is_on_card(&phrase.parts) {
                missing.push(Missing::NotDrawn(phrase.text.clone()));
            } else if !is_in_view && !is_on_card(&phrase.parts) {
                missing.push(Missing::Covered(phrase.text.clone()));
            }
            let mark = |part| Mark { part, color: Some(color), grows: false };
            marks.extend(parts.into_iter().map(mark));
        }
        if emphasis.is_finished {
            marks.extend(point.map(|part| Mark { part, color: None, grows: true }));
        }

        scene.mark(marks);
        scene.flush();
        Emphasized { scene, scroll_top: view.y - TOP, missing }
    }

    /// Returns whether a selector matches anything.
    pub fn has_part(&self, selector: &PartSelector) -> bool {
        !self.find_parts(std::slice::from_ref(selector)).is_empty()
    }

    /// Makes the on-demand controls visible that are among these parts.
    fn show_controls(&mut self, parts: &[Found]) {
        let is_named = |control: Area| parts.iter().any(|it| control.grown(1.0).contains(it.area));

        for PlacedKnob { item, knob } in self.knobs() {
            if !knob.is_on_demand || !is_named(knob.body.unwrap_or(knob.area)) {
                continue;
            }
            if let Some(Part::Figure(figure)) =
                self.index.get(&*item).map(|at| &mut self.parts[*at])
            {
                let figure = Rc::make_mut(figure);
                figure.class = format!("{} {ASKED}", figure.class).into();
            }
        }
    }

    /// Returns what a pane shows after scrolling to each group of parts in turn, no further than needed.
    fn view_around(&self, groups: [&[Found]; 2], visible_h: f64) -> Area {
        let span = |parts: &[Found]| {
            parts.iter().map(|it| it.area.grown(2.0 * RING_GAP)).reduce(Area::union)
        };
        let spans = groups.into_iter().filter_map(span);
        let y = spans.fold(TOP, |y, span| y.max(span.bottom() - visible_h).min(span.y));
        Area { x: 0.0, y: y.min(self.h - visible_h).max(TOP), w: self.w, h: visible_h }
    }
}

fn is_visible(area: Area, view: Area) -> bool {
    shared_surface(area, view) >= area.w * area.h * VISIBLE_SHARE_MIN
}
