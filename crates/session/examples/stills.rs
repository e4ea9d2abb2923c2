//! Renders the static previews that an embedded figure shows until the reader activates it.
//!
//! `cargo run --package session --example stills -- DIR` writes `lesson-NAME.svg` for each built-in
//! lesson, and one SVG for each diagram that has content in the default cluster. `list.txt` has one
//! tab-separated line per image: name, diagram and summary.

use std::error::Error;
use std::fmt::Write as _;
use std::path::PathBuf;

use diagram::{Board, Size, svg, whole};
use protocol::{Command, Message, ROWS, Start, Subscription, View};
use scenario::catalogue;
use session::{Host, Next};

/// The size of an embedded diagram, without the timeline bar and the summary line.
const SIZE: Size = Size { w: 720.0, h: 324.0 };
/// Seconds to run before rendering: until the default cluster is fully up, and briefly for a
/// lesson.
const FIRST_S: u32 = 40;
const LESSON_S: u32 = 3;
const LOOKS_A_SECOND: u32 = 4;

const STYLE: &str = concat!(
    include_str!("../../../web/styles/tokens.css"),
    include_str!("../../../web/styles/stage.css"),
    include_str!("../../../web/styles/map.css")
);

fn main() -> Result<(), Box<dyn Error>> {
    let dir = PathBuf::from(std::env::args().nth(1).ok_or("name the folder for the pictures")?);
    std::fs::create_dir_all(&dir)?;
    // The URL fragment selects the color theme: `cluster.svg#dark`.
    let style = STYLE.replace(":root[data-theme=\"dark\"]", ":root:target");
    let mut list = String::new();
    let mut write = |name: &str, start: Start, view: Option<View>, seconds: u32| {
        let (view, board) = played(start, view, seconds).map_err(|why| format!("{name}: {why}"))?;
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
        write(row.name, Start::Default, Some(row.view), FIRST_S)?;
    }
    for name in catalogue::names() {
        write(&format!("lesson/{name}"), Start::Lesson(name.into()), None, LESSON_S)?;
    }
    Ok(std::fs::write(dir.join("list.txt"), list)?)
}

/// Returns a diagram's contents `seconds` after the cluster opens. Uses `view`, or else the
/// scenario's own diagram.
fn played(start: Start, view: Option<View>, seconds: u32) -> Result<(View, Board), String> {
    let (mut host, mut board, mut wall) = (Host::default(), Board::default(), 0.0);
    host.handle(Command::Boot { start }, &|| wall, &|| 0.0);
    let mut shown = Subscription::new(View::Cluster, None);
    for message in host.take() {
        match message {
            Message::Ready { show, .. } => shown = show.unwrap_or(shown),
            Message::Refused { reason } => return Err(reason),
            _ => {}
        }
    }
    if let Some(view) = view {
        shown = Subscription::new(view, None);
    }
    host.handle(Command::Subscribe(vec![shown.clone()]), &|| wall, &|| 0.0);
    let mut left = seconds * LOOKS_A_SECOND;
    while left > 0 {
        // The host returns `Next::Now` until it has fast-forwarded to the opening time.
        if host.slice(&|| wall) != Next::Now {
            wall += 1e3 / f64::from(LOOKS_A_SECOND);
            left -= 1;
        }
        for message in host.take() {
            if let Message::Frame(frame) = message {
                frame.views.iter().for_each(|view| board.apply(view));
                host.handle(Command::Ack { seq: frame.seq }, &|| wall, &|| 0.0);
            }
        }
    }
    Ok((shown.view, board))
}
