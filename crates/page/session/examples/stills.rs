//! Renders the static previews that an embedded figure shows until the reader activates it.
//!
//! `cargo run --package session --example stills -- DIR` writes `lesson-NAME.svg` for each built-in
//! lesson, `scene-NUMBER-NAME.svg` for each scene of the lecture, and one SVG for each diagram that
//! has content in the default cluster. `list.txt` has one tab-separated line per image: name, diagram
//! and summary.

use std::error::Error;
use std::fmt::Write as _;
use std::path::PathBuf;

use diagram::{Board, STYLE, Size, svg, whole};
use protocol::{ROWS, SCENES, SceneAddress, Start, View};
use scenario::catalog;
use session::still;

/// The size of an embedded diagram, without the timeline bar and the summary line.
const SIZE: Size = Size { w: 720.0, h: 324.0 };
/// Seconds to run before rendering: until the default cluster is fully up, and briefly for a
/// lesson.
const FIRST_S: f64 = 40.0;
const LESSON_S: f64 = 3.0;

fn main() -> Result<(), Box<dyn Error>> {
    guest_native::install();
    let dir = PathBuf::from(std::env::args().nth(1).ok_or("name the folder for the pictures")?);
    std::fs::create_dir_all(&dir)?;

    // The URL fragment selects the color theme: `cluster.svg#dark`.
    let style = STYLE.replace(":root[data-theme=\"dark\"]", ":root:target");
    let mut list = String::new();
    let mut write = |name: &str, record: &dyn Fn(&mut Board) -> Result<View, String>| {
        let mut board = Board::default();
        let view = record(&mut board).map_err(|error| format!("{name}: {error}"))?;
        if board.is_empty() && board.grid.blocks.is_empty() {
            return Ok::<_, Box<dyn Error>>(());
        }
        let scene = whole(view, &board, SIZE).0.still(&board.pulses);
        let picture = svg(&scene, &board.answer, &style).replacen("<svg ", "<svg id=\"dark\" ", 1);
        std::fs::write(dir.join(format!("{}.svg", name.replace('/', "-"))), picture)?;
        writeln!(list, "{name}\t{}\t{}", view.row().name, board.answer.text)?;
        Ok(())
    };

    for row in &ROWS {
        write(row.name, &|board| {
            still::play(Start::Default, Some(row.view), FIRST_S, &mut |frame| board.apply(frame))
        })?;
    }
    for name in catalog::names() {
        write(&format!("lesson/{name}"), &|board| {
            still::play(Start::Lesson(name.into()), None, LESSON_S, &mut |frame| board.apply(frame))
        })?;
    }
    for (index, name) in SCENES.iter().enumerate() {
        write(&format!("scene/{}-{name}", index + 1), &|board| {
            still::scene(SceneAddress::start_of(index), &mut |frame| board.apply(frame))
        })?;
    }

    Ok(std::fs::write(dir.join("list.txt"), list)?)
}
