//! The diagram area: the canvas, the views that can take its place, and the controls that choose one.

pub mod bar;
pub mod canvas;
pub mod compare;
pub mod count;
pub mod futures;
pub mod object_tree;
pub mod picker;
pub mod resilience;
pub mod resources;
