//! A kubelet: the steps that start a Pod, and its probes.

use protocol::View;

use super::Frame;
use crate::board::Board;
use crate::scene::{Scene, Size};

/// Lays out the diagram.
pub fn layout(board: &Board, size: Size) -> Scene {
    let mut scene = Scene::default();
    let frame = Frame::new(&mut scene, View::Kubelet, board, size);

    frame.beam(&mut scene, frame.body);
    scene.painter().component_body(frame.body, frame.is_running);
    frame.finish(scene)
}
