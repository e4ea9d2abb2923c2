//! Plays a decision in order: each part of the drawing belongs to a step, and lights up at its turn.
//!
//! The steps are only CSS classes, so a still image and reduced motion show the finished drawing.

use std::rc::Rc;

use super::{Part, Scene};
use crate::painter::{Class, Painter, Shape};

/// The last step that `inside.css` has a class for.
const STEP_MAX: usize = 9;

impl Scene {
    /// Draws parts that light up at a step from 0 to 9. Later steps count as the last.
    pub fn at_step(&mut self, step: usize, draw: impl FnOnce(&mut Scene)) {
        self.flush();
        let first = self.parts.len();
        draw(self);
        self.flush();

        for part in &mut self.parts[first..] {
            match part {
                Part::Loose(shapes) => mark_shapes(Rc::make_mut(shapes).as_mut_slice(), step),
                Part::Figure(figure) => mark(&mut Rc::make_mut(figure).class, step),
            }
        }
    }
}

impl Painter {
    /// Like [`Scene::at_step`], for shapes. A rectangle with the class `grows` widens at its step.
    pub fn at_step(&mut self, step: usize, draw: impl FnOnce(&mut Painter)) {
        let first = self.shapes.len();
        draw(self);
        mark_shapes(&mut self.shapes[first..], step);
    }
}

fn mark_shapes(shapes: &mut [Shape], step: usize) {
    for shape in shapes {
        match shape {
            Shape::Rect { class, .. }
            | Shape::Circle { class, .. }
            | Shape::Path { class, .. }
            | Shape::Text { class, .. }
            | Shape::Glyph { class, .. } => mark(class, step),
            Shape::Knob(_) => {}
        }
    }
}

/// Adds a step's classes, unless an inner call has added its own.
fn mark(class: &mut Class, step: usize) {
    if !class.contains("revealed") {
        *class = format!("{class} revealed at-{}", step.min(STEP_MAX)).into();
    }
}
