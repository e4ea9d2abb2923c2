//! kube-proxy: the iptables rules that one connection passed.

use protocol::View;

use super::Frame;
use crate::board::Board;
use crate::scene::{Scene, Size};

/// Lays out the diagram.
pub fn layout(board: &Board, size: Size) -> Scene {
    let mut scene = Scene::default();
    let frame = Frame::new(&mut scene, View::KubeProxy, board, size);

    frame.beam(&mut scene, frame.body);
    scene.painter().component_body(frame.body, frame.is_running);
    frame.finish(scene)
}
