//! Plays a decision in order: each part of the drawing belongs to a step, and lights up at its
//! turn. Only the lines and results of a decision are pale until then. An object never is.
//!
//! The steps are only CSS classes, so a still image and reduced motion show the finished drawing.

use std::rc::Rc;

use super::{Part, Scene};
use crate::area::Point;
use crate::painter::{Class, Painter, Shape};

/// The last step that `inside.css` has a class for.
const STEP_MAX: usize = 9;
/// The class of what is pale before its step.
const REVEALED: &str = "revealed";
/// The class of what gets its outline at its step.
const REACHED: &str = "reached";

impl Scene {
    /// Draws parts that light up at a step from 0 to 9. Later steps count as the last. Of a figure,
    /// only the outline does.
    pub fn at_step(&mut self, step: usize, draw: impl FnOnce(&mut Scene)) {
        self.mark_parts(step, REACHED, draw);
    }

    /// Like [`Scene::at_step`], for figures that are the step's result and don't exist before it.
    pub fn result_at_step(&mut self, step: usize, draw: impl FnOnce(&mut Scene)) {
        self.mark_parts(step, REVEALED, draw);
    }

    fn mark_parts(&mut self, step: usize, figure_effect: &str, draw: impl FnOnce(&mut Scene)) {
        self.flush();
        let first = self.parts.len();
        draw(self);
        self.flush();

        for part in &mut self.parts[first..] {
            match part {
                Part::Loose(shapes) => {
                    mark_shapes(Rc::make_mut(shapes).as_mut_slice(), step, REVEALED)
                }
                Part::Figure(figure) => mark(&mut Rc::make_mut(figure).class, step, figure_effect),
            }
        }
    }
}

impl Painter {
    /// Like [`Scene::at_step`], for shapes. A rectangle with the class `grows` widens at its step.
    pub fn at_step(&mut self, step: usize, draw: impl FnOnce(&mut Painter)) {
        let first = self.shapes.len();
        draw(self);
        mark_shapes(&mut self.shapes[first..], step, REVEALED);
    }

    /// Draws shapes that are always visible, and whose outline lights up at a step.
    pub fn outline_at_step(&mut self, step: usize, draw: impl FnOnce(&mut Painter)) {
        let first = self.shapes.len();
        draw(self);
        mark_shapes(&mut self.shapes[first..], step, REACHED);
    }

    /// Draws a dot that travels along a line during the step that it's drawn in, and is otherwise
    /// hidden.
    pub fn traveler(&mut self, points: &[Point], class: &str) {
        self.line(points, format!("traveler {class}"));
    }
}

fn mark_shapes(shapes: &mut [Shape], step: usize, effect: &str) {
    for class in shapes.iter_mut().filter_map(Shape::class_mut) {
        mark(class, step, effect);
    }
}

/// Returns whether these classes are those of a line or a result of a step after `step`.
pub(super) fn is_revealed_after(class: &str, step: u8) -> bool {
    let own = class.split_once(REVEALED).and_then(|(_, rest)| rest.strip_prefix(" at-")?.get(..1));
    own.and_then(|digit| digit.parse::<u8>().ok()).is_some_and(|own| own > step)
}

/// Adds a step's classes, unless an inner call has added its own.
fn mark(class: &mut Class, step: usize, effect: &str) {
    if !class.contains(" at-") {
        *class = format!("{class} {effect} at-{}", step.min(STEP_MAX)).into();
    }
}
