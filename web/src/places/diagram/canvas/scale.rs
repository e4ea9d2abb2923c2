//! Lays out a diagram at the scale that fills its canvas.

use std::rc::Rc;

use diagram::{
    BATCH_FROM, Board, PROJECTED_SCALE, Scene, Size, at_scale, cluster_layout, fill, fill_half,
    fill_stage, layout, scale_for,
};
use protocol::View;

use crate::platform::deferred;
use crate::platform::dom::found;

/// A laid-out diagram and how it's shown.
#[derive(Clone, Default)]
pub struct Scaled {
    /// The scene.
    pub scene: Rc<Scene>,
    /// The display scale.
    pub scale: f64,
    /// Whether objects slide to their new positions. After a resize, they jump.
    pub slides: bool,
}

/// The last layout, unless it was empty.
#[derive(Default)]
pub struct LastScale(Option<LastLayout>);

#[derive(Clone, Copy)]
struct LastLayout {
    view: View,
    size: Size,
    scale: f64,
}

impl LastScale {
    /// Lays out a diagram. While the pointer is over it, only a resize changes its scale, unless
    /// it belongs to the stage of a scene and no longer fits.
    pub fn draw(
        &mut self,
        view: View,
        board: &Board,
        size: Size,
        presenting: bool,
        is_stage: bool,
    ) -> Scaled {
        let last = self.0.filter(|last| last.view == view && last.size == size);

        // Asking the browser for `:hover` recalculates styles, and a crowded diagram has one scale anyway.
        let can_change = (1..BATCH_FROM).contains(&board.len());
        let held = if can_change && found(".stage .canvas:hover").is_some() { last } else { None };

        let lay_out = |size| scene_of(view, board, size);
        let held = held.map(|last| (at_scale(size, last.scale, &lay_out), last.scale));
        let (scene, scale) = match held {
            Some((scene, scale)) if !is_stage || scene.fits(size, scale) => (scene, scale),
            _ if board.is_half => fill_half(board, size, &lay_out),
            _ if is_stage => fill_stage(board, size, &lay_out),
            _ if is_projected(presenting) => {
                fill(board, size, scale_for(size).min(PROJECTED_SCALE), &lay_out)
            }
            _ => fill(board, size, 1.0, &lay_out),
        };
        let scene = Rc::new(scene);

        // The scale of an empty diagram says nothing about its contents.
        self.0 = scene.figures().next().is_some().then_some(LastLayout { view, size, scale });
        Scaled { scene, scale, slides: last.is_some_and(|last| last.scale == scale) }
    }
}

/// Returns whether diagrams are read from a distance.
pub fn is_projected(presenting: bool) -> bool {
    presenting || found(":root[data-theme=projector]").is_some()
}

fn scene_of(view: View, board: &Board, size: Size) -> Scene {
    match deferred::SCENE.run(|| layout(view, board, size)) {
        Some(scene) => scene,
        None if view == View::Cluster => cluster_layout(board, size),
        None => Scene::default(),
    }
}
