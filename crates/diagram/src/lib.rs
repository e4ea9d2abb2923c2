//! Items of a diagram to a scene: where things are and how they are drawn.
//!
//! Everything here is a pure function, tested natively; the page and the export only put a [`Scene`] on
//! the screen or into a file. [`Board`] holds the items, each in a slot that it keeps for life.
//! [`layout`] places them: one module of [`diagrams`] a diagram. [`Painter`] draws: primitives, and the
//! silhouettes of all kinds as one family.
//!
//! Lengths are CSS pixels; text has 12 of them or more. Classes are those of `web/styles/stage.css`.

mod board;
mod cells;
mod crowd;
pub mod diagrams;
mod goals;
mod marks;
mod pen;
pub mod sample;
mod scene;
mod shapes;
mod svg;
mod text;

pub use board::{Board, Slot};
pub use cells::{Cell, Cells};
pub use crowd::{CHIPS, CROWD_FROM};
pub use diagrams::{layout, legend, whole};
pub use marks::{DEFS, glyph_of, mark_name};
pub use pen::{Class, Painter, Run, Shape};
pub use scene::{Figure, Part, Scene, Size, Way, along};
pub use svg::{markup, svg};
pub use text::{fit, width_of};

i18n::catalog!("../..", "diagram-labels", "diagram-cluster");
