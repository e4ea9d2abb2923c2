//! Applies a scene's stage to a diagram: its omissions before the layout, and its emphasis after it.

use std::rc::Rc;

use diagram::{Board, Emphasis, Scene};
use protocol::Model;
use protocol::model::inside::FRAME;
use web_sys::Element;
use yew::prelude::*;

use super::CanvasProps;
use crate::platform::deferred;

/// Returns the items and handles that the stage leaves of a board.
#[hook]
pub fn use_stage_board(board: Rc<Board>, emphasis: Option<Rc<Emphasis>>) -> Rc<Board> {
    let shown = use_memo((board.clone(), emphasis), |(board, emphasis)| {
        let stage = &emphasis.as_ref()?.stage;
        deferred::SCENE.run(|| Rc::new(board.for_stage(stage)))
    });
    (*shown).clone().unwrap_or(board)
}

/// Returns the scene to draw, and scrolls `frame` to the stage's parts. `visible_h` is in layout units.
/// `pane_scale` is the factor of `zoom` that changes when a fixed layout is resized.
#[hook]
pub fn use_emphasis(
    scene: Rc<Scene>,
    emphasis: Option<Rc<Emphasis>>,
    visible_h: f64,
    zoom: f64,
    pane_scale: f64,
    frame: NodeRef,
) -> Rc<Scene> {
    let emphasized =
        use_memo((scene.clone(), emphasis.clone(), visible_h), |(scene, emphasis, visible_h)| {
            let emphasis = emphasis.as_ref()?;
            let emphasized = deferred::SCENE.run(|| scene.emphasize(emphasis, *visible_h))?;
            Some((Rc::new(emphasized.scene), emphasized.scroll_top))
        });
    let (emphasized, scroll_top) = (*emphasized).clone().unzip();

    let stage = emphasis.map(|emphasis| emphasis.stage.clone());
    use_effect_with((scroll_top, stage, pane_scale), move |(scroll_top, ..)| {
        if let (Some(frame), Some(top)) = (frame.cast::<Element>(), *scroll_top) {
            frame.scroll_to_with_x_and_y(f64::from(frame.scroll_left()), top * zoom);
        }
    });
    emphasized.unwrap_or(scene)
}

/// Returns whether a scene's stage is about a system Pod or Service, so that it has to be drawn.
pub fn names_system_object(props: &CanvasProps) -> bool {
    let Some(emphasis) = &props.emphasis else { return false };
    deferred::SCENE.run(|| emphasis.names_system_object(&props.board)).unwrap_or_default()
}

/// Returns whether a board shows a slider's preview, which no stage describes.
pub fn is_preview(board: &Board) -> bool {
    board
        .item(FRAME)
        .is_some_and(|item| matches!(&item.model, Model::Frame(frame) if frame.is_preview))
}
