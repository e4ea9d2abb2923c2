//! Draws a diagram as the page would, by opening a share link in a session.

use diagram::{Board, STYLE, Size, svg, whole};
use protocol::{ROWS, Start};

use crate::Picture;

/// Draws the diagram with this name at the time of a link.
pub fn draw(fragment: String, diagram: &str, size: Size) -> Result<Picture, String> {
    let Some(row) = ROWS.iter().find(|row| row.name == diagram) else {
        let names: Vec<_> = ROWS.iter().map(|row| row.name).collect();
        return Err(format!("there is no diagram {diagram:?}; use one of {}", names.join(", ")));
    };
    let mut board = Board::default();
    session::still::play(Start::Share(fragment), Some(row.view), 0.5, &mut |it| board.apply(it))?;
    let scene = whole(row.view, &board, size).0.still(&board.pulses);
    Ok(Picture { svg: svg(&scene, &board.answer, STYLE), summary: board.answer.text.clone() })
}
