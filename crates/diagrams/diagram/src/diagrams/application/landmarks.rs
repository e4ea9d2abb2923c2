//! Decides which part of a map to show first, and finds the problems that are out of view.

use std::cmp::Reverse;

use super::cards::CardView;
use crate::diagrams::TOP;
use crate::scene::{Scene, Size};

/// A rectangle in the scene's coordinates.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct Rect {
    /// The left edge.
    pub x: f64,
    /// The top edge.
    pub y: f64,
    /// The width.
    pub w: f64,
    /// The height.
    pub h: f64,
}

impl Rect {
    /// Returns whether as much of `card` is inside as can be.
    fn shows(&self, card: &Rect) -> bool {
        let w = (self.x + self.w).min(card.x + card.w) - self.x.max(card.x);
        let h = (self.y + self.h).min(card.y + card.h) - self.y.max(card.y);
        w + 1.0 >= card.w.min(self.w) && h + 1.0 >= card.h.min(self.h)
    }
}

/// The places of a map that a view should lead to.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Landmarks {
    /// The cards that have a problem of their own, worst first.
    problems: Vec<Rect>,
    /// The card at which a healthy map starts.
    entry: Rect,
    /// The scene's size.
    scene_w: f64,
    scene_h: f64,
}

impl Landmarks {
    pub(super) fn new(scene: &Scene, cards: &[CardView<'_>], entry: Option<&str>) -> Landmarks {
        let rect = |key: &str| {
            let figure = scene.figure(key)?;
            Some(Rect { x: figure.x, y: figure.y, w: figure.w, h: figure.h })
        };

        let failing = cards.iter().filter(|view| view.card.is_failing());
        let mut problems: Vec<(u8, Rect)> =
            failing.filter_map(|view| Some((view.severity(), rect(&view.item.key)?))).collect();
        base::sort::by_key(&mut problems, |(severity, card)| (Reverse(*severity), card.y as i64));

        Landmarks {
            problems: problems.into_iter().map(|(_, card)| card).collect(),
            entry: entry.and_then(rect).unwrap_or_default(),
            scene_w: scene.w,
            scene_h: scene.h,
        }
    }

    /// Returns the view to start with: the worst problem with as many others as fit, or else the
    /// entry point.
    pub fn first_view(&self, size: Size) -> Rect {
        self.view_of(self.problems.first().unwrap_or(&self.entry), size)
    }

    /// Counts the problems that are out of `view`.
    pub fn hidden(&self, view: Rect) -> usize {
        self.problems.iter().filter(|card| !view.shows(card)).count()
    }

    /// Returns the index of the next problem out of `view`, and a view of it. The search starts
    /// after the index `last` and wraps around, so that repeating it visits every problem.
    pub fn next_view(&self, view: Rect, last: usize) -> Option<(usize, Rect)> {
        let count = self.problems.len();
        let mut indexes = (1..=count).map(|step| (last + step) % count);
        let next = indexes.find(|index| !view.shows(&self.problems[*index]))?;
        Some((next, self.view_of(&self.problems[next], Size { w: view.w, h: view.h })))
    }

    /// Returns the view of `card` that has the most problems, centered on them.
    fn view_of(&self, card: &Rect, Size { w, h }: Size) -> Rect {
        let x = (card.x + (card.w - w) / 2.0).min(self.scene_w - w).max(0.0);
        let view_at = |y: f64| Rect { x, y: y.min(self.scene_h - h).max(TOP), w, h };
        let views = self.problems.iter().map(|problem| view_at(problem.y));
        let fullest = views.filter(|view| view.shows(card)).min_by_key(|view| self.hidden(*view));

        let shown =
            self.problems.iter().filter(|problem| fullest.is_some_and(|view| view.shows(problem)));
        let (top, bottom) = shown.fold((card.y, card.y + card.h), |(top, bottom), problem| {
            (top.min(problem.y), bottom.max(problem.y + problem.h))
        });
        // The top of the map has the entry points, so don't scroll without need.
        view_at(if bottom <= TOP + h { TOP } else { (top + bottom - h) / 2.0 })
    }
}
