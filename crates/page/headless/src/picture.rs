//! Draws a diagram as the page would, by opening a share link in a session.

use diagram::{Board, STYLE, Size, svg, whole};
use protocol::{ROWS, SCENE, SCENES, SceneAddress, Start, View};

use crate::Picture;

/// Draws the diagram with this name at the time of a link.
pub fn draw(fragment: String, diagram: &str, size: Size) -> Result<Picture, String> {
    let Some(row) = ROWS.iter().find(|row| row.name == diagram) else {
        let names: Vec<_> = ROWS.iter().map(|row| row.name).collect();
        return Err(format!("there is no diagram {diagram:?}; use one of {}", names.join(", ")));
    };
    let mut board = Board::default();
    session::still::play(Start::Share(fragment), Some(row.view), 0.5, &mut |it| board.apply(it))?;
    Ok(picture(row.view, &board, size))
}

/// Draws the scene with this number, name or file text, at the end of its first step.
pub fn draw_scene(scene: &str, size: Size) -> Result<Picture, String> {
    let mut board = Board::default();
    if scenario::is_scene(scene) {
        let view = session::still::scene_file(scene, &mut |it| board.apply(it))?;
        return Ok(picture(view, &board, size));
    }

    let Some(mut address) = SceneAddress::parse(&format!("{SCENE}{scene}")) else {
        let (count, names) = (SCENES.len(), SCENES.join(", "));
        return Err(format!(
            "there is no scene {scene:?}; use a number from 1 to {count}, or one of {names}"
        ));
    };

    // A step ends with its last stage, which the session opens in place of any later one.
    let names_stage = scene.split_terminator('/').count() > 2;
    if !names_stage {
        address.stage = usize::MAX;
    }

    let view = session::still::scene(address, &mut |it| board.apply(it))?;
    Ok(picture(view, &board, size))
}

fn picture(view: View, board: &Board, size: Size) -> Picture {
    let scene = whole(view, board, size).0.still(&board.pulses);
    Picture { svg: svg(&scene, &board.answer, STYLE), summary: board.answer.text.clone() }
}
