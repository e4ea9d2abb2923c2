//! Lays out a diagram's items as a scene of positioned shapes.
//!
//! Everything here is a pure function and is tested natively. The page and the SVG export only
//! render a [`Scene`]. [`Board`] holds the items, each in a stable slot. [`layout`] positions them,
//! with one module per diagram in [`diagrams`]. [`Painter`] draws primitives and the shapes of
//! Kubernetes objects.
//!
//! Lengths are in CSS pixels before [`fill`] enlarges a scene, and text is at least 12 pixels high.
//! The classes are defined in `web/styles/stage.css`, `shapes.css` and `inside.css`.

mod area;
mod batch;
mod board;
mod card;
mod cells;
pub mod diagrams;
mod differences;
mod goals;
mod marks;
mod names;
mod painter;
pub mod sample;
mod scale;
mod scene;
mod shapes;
mod size_class;
pub mod still;
pub mod style;
mod svg;
mod symptoms;
mod terminating;
mod text;

pub use area::Area;
pub use batch::{BATCH_FROM, CHIPS};
pub use board::{Board, Slot};
pub use card::{Card, CardLayout, CardRow, FigureAreas};
pub use cells::{Cell, Cells};
pub use diagrams::{cluster_layout, layout, legend, whole};
pub use marks::{DEFS, glyph_of, mark_name};
pub use names::DrawnName;
pub use painter::{Class, NameBox, Painter, Run, Shape};
pub use scale::{PROJECTED_SCALE, at_scale, fill, fill_half, fill_stage, scale_for, stage_size};
pub use scene::{
    Emphasis, Emphasized, Figure, Folding, LeftOut, Link, LinkTarget, Missing, Part, PlacedKnob,
    PulseStyle, Scene, ShownField, Size, Way, along,
};
pub use shapes::{Knob, pod_status};
pub use svg::{STYLE, markup, svg, svg_text};
pub use symptoms::{explains_faults, symptoms_only};
pub use text::{fit, width_of};

i18n::catalog!(
    "../../..",
    "diagram-application",
    "diagram-labels",
    "diagram-cluster",
    "diagram-inside-api",
    "diagram-inside-controllers",
    "diagram-inside-pods",
    "diagram-inside-requests",
    "diagram-shop",
    "diagram-workloads"
);
