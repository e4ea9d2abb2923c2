//! The still pictures of figures: what an article shows of a cluster before somebody touches it.
//!
//! `cargo run --package worker --example stills -- DIR` writes one for each built-in lesson, `lesson-NAME.svg`, and one for
//! each diagram that has something to show of the cluster that the page opens on. `list.txt` has a line for each: its name,
//! its diagram and what it says, parted by tabs.

use std::error::Error;
use std::fmt::Write as _;
use std::path::PathBuf;

use diagram::{Board, Size, svg, whole};
use protocol::{Command, Message, ROWS, Start, Subscription, View};
use scenario::catalogue;
use session::{Host, Next};

/// What an article has room for, without the plinth and the line above the drawing.
const SIZE: Size = Size { w: 720.0, h: 324.0 };
/// The first cluster is drawn when all of it runs, a lesson soon after it opens.
const FIRST_S: u32 = 40;
const LESSON_S: u32 = 3;
const LOOKS_A_SECOND: u32 = 4;

const STYLE: &str = concat!(
    include_str!("../../../web/styles/tokens.css"),
    include_str!("../../../web/styles/stage.css")
);

fn main() -> Result<(), Box<dyn Error>> {
    let dir = PathBuf::from(std::env::args().nth(1).ok_or("name the folder for the pictures")?);
    std::fs::create_dir_all(&dir)?;
    // The address of a picture chooses its palette: `cluster.svg#dark`.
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

/// What a page has of a diagram so many seconds after a cluster opened; of the one that is wanted, or that the cluster names.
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
        // Until it has come to where it opens, it does not rest.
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
