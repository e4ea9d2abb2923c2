//! Draws the still images of embedded figures, from frames that `web/tools/stills.js` records.
//!
//! This binary must not use the simulator's crates: linking them takes minutes in a release build,
//! and the worker already has them.

use diagram::{Board, STYLE, Size, svg, whole};
use protocol::{ROWS, SCENES, View, ViewFrame};
use serde_wasm_bindgen::{Error, from_value, to_value};
use wasm_bindgen::prelude::{JsValue, wasm_bindgen};

/// The size of an embedded diagram, without the timeline bar and the summary line.
const SIZE: Size = Size { w: 720.0, h: 324.0 };

fn main() {}

/// A still image of a diagram.
#[wasm_bindgen(getter_with_clone)]
pub struct Still {
    /// The image. The URL fragment selects its color theme: `cluster.svg#dark`.
    pub svg: String,
    /// The diagram's name.
    pub diagram: String,
    /// The diagram's summary.
    pub summary: String,
}

/// Draws a [`View`] after an array of [`ViewFrame`]s. Returns `None` if the diagram is empty.
#[wasm_bindgen]
pub fn draw(view: JsValue, frames: JsValue) -> Result<Option<Still>, Error> {
    let view: View = from_value(view)?;
    let mut board = Board::default();
    for frame in from_value::<Vec<ViewFrame>>(frames)? {
        board.apply(&frame);
    }
    if board.is_empty() && board.grid.blocks.is_empty() {
        return Ok(None);
    }

    let scene = whole(view, &board, SIZE).0.still(&board.pulses);
    let style = STYLE.replace(":root[data-theme=\"dark\"]", ":root:target");
    Ok(Some(Still {
        svg: svg(&scene, &board.answer, &style).replacen("<svg ", "<svg id=\"dark\" ", 1),
        diagram: view.row().name.into(),
        summary: board.answer.text.clone(),
    }))
}

/// Returns the name and the [`View`] of each diagram.
#[wasm_bindgen]
pub fn diagrams() -> Result<JsValue, Error> {
    to_value(&ROWS.iter().map(|row| (row.name, row.view)).collect::<Vec<_>>())
}

/// Returns the names of the lecture's scenes, in order.
#[wasm_bindgen]
pub fn scenes() -> Vec<String> {
    SCENES.iter().map(ToString::to_string).collect()
}
