//! Draws attention to some parts of any finished diagram, for one stage of a lecture.
//!
//! It works on keys, fields, text and geometry alone, so a layout needs no code for it, and nothing
//! moves from one stage to the next.

mod card;
mod fading;
mod geometry;
mod parts;
mod point;
#[cfg(test)]
mod tests;

use std::rc::Rc;

use protocol::{Item, LineChange, PartSelector, StageCard, StageOutline};

use super::{Part, PlacedKnob, Scene};
use crate::area::Area;
use crate::board::Board;
use crate::diagrams::TOP;
use crate::shapes::{ASKED, is_system};
use card::Card;
use geometry::{Obstacles, bounds, is_arrowhead, shared_surface};
use parts::Found;
use point::Callout;

/// The gap between a part and its outline.
const RING_GAP: f64 = 3.5;
/// The share of a part that must be in view and uncovered, for it to count as visible.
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

        let stage = &self.stage;
        let mentioned = stage.sentence.iter().flat_map(|phrase| &phrase.parts);
        let mut selectors = mentioned.chain(&stage.show).chain(&stage.point);
        selectors.any(|selector| board.items().any(|item| is_system(item) && names(selector, item)))
    }

    /// Returns the text of the stage's card, for those who can't see the drawing.
    pub fn card_text(&self) -> Option<String> {
        let StageCard::Manifest { file, lines, .. } = self.stage.card.as_ref()? else {
            return Some(self.output.clone());
        };

        let mut text = file.clone();
        for (change, line) in lines {
            text.push_str(match change {
                Some(LineChange::Added) => "\n+ ",
                Some(LineChange::Removed) => "\n- ",
                None => "\n  ",
            });
            text.push_str(line);
        }
        Some(text)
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
    /// The part that these words name is covered, or out of view.
    Covered(String),
    /// The text of the point isn't drawn.
    Point,
    /// The card is empty, or has no space for some lines.
    CardLines,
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
        let mut obstacles = Obstacles::new(&scene, &named, &shown);
        let wanted_card = stage.card.as_ref();
        let wanted_card =
            wanted_card.filter(|it| emphasis.is_finished || **it != StageCard::Output);
        let card = wanted_card.and_then(|it| Card::new(it, &emphasis.output, view, &obstacles));

        // A translated caption doesn't match its selector. Skip fading then, so that it stays readable.
        let is_on_card = |parts: &[PartSelector]| card.as_ref().is_some_and(|it| it.has_any(parts));
        let has_lost_part = emphasis.is_finished
            && mentions
                .iter()
                .any(|(phrase, _, parts)| parts.is_empty() && !is_on_card(&phrase.parts));
        if (!shown.is_empty() || card.is_some()) && !has_lost_part {
            scene.fade_all_but(&shown);
        }

        let mut missing = Vec::new();
        if wanted_card.is_some() && card.as_ref().is_none_or(|card| card.is_cut) {
            missing.push(Missing::CardLines);
        }
        missing.extend((!stage.point.is_empty() && point.is_none()).then_some(Missing::Point));

        let mut covers = Vec::from_iter(card.as_ref().map(|card| card.area));
        covers.iter().for_each(|area| obstacles.keep_clear(*area));
        let point = point.filter(|_| emphasis.is_finished);
        let callout =
            point.as_ref().and_then(|point| Callout::new(&scene, point, view, &obstacles));
        covers.extend(callout.as_ref().map(|callout| callout.area));

        for (phrase, color, parts) in mentions {
            parts.iter().for_each(|part| scene.outline(part, color));

            if is_on_card(&phrase.parts) {
                continue;
            }
            if parts.is_empty() {
                missing.push(Missing::NotDrawn(phrase.text.clone()));
            } else if !parts.iter().all(|part| is_visible(part.area, view, &covers)) {
                missing.push(Missing::Covered(phrase.text.clone()));
            }
        }

        covers.iter().for_each(|area| scene.clear_controls(*area));
        point.iter().for_each(|point| Callout::mark(point, scene.painter()));
        callout.iter().for_each(|callout| callout.draw(scene.painter()));
        card.iter().for_each(|card| card.draw(scene.painter(), stage));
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

    fn outline(&mut self, part: &Found, color: usize) {
        // The outline of a row would otherwise cross the text of the next one.
        let is_row = part.text.is_none() && part.area.h < 32.0;
        let gap = if is_row { 1.0 } else { RING_GAP };
        let (area, radius) = (part.area.grown(gap), part.radius + gap);
        // The halo keeps the outline visible on a component's dark background.
        self.painter().rounded(area, radius, "part-halo");
        self.painter().rounded(area, radius, &format!("part-ring part-{color}"));

        // Without its tip, an arrow would look like a blocked line.
        let crosses = |it: Area| area.grown(RING_GAP).overlaps(it) && !part.area.contains(it);
        for layer in &self.parts {
            let Part::Loose(shapes) = layer else { continue };
            let heads = shapes.iter().filter(|it| is_arrowhead(it) && crosses(bounds(it)));
            self.painter.shapes.extend(heads.cloned());
        }
    }
}

fn is_visible(area: Area, view: Area, covers: &[Area]) -> bool {
    let covered: f64 = covers.iter().map(|cover| shared_surface(area, *cover)).sum();
    shared_surface(area, view) - covered >= area.w * area.h * VISIBLE_SHARE_MIN
}
