//! Draws a diagram as the page would, by opening a share link in a session.

use diagram::{Board, Size, svg, whole};
use protocol::{Command, Message, ROWS, Start, Subscription};
use session::{Host, Next};

use crate::Picture;

/// Draws the diagram with this name at the time of a link.
pub fn draw(fragment: String, diagram: &str, size: Size, style: &str) -> Result<Picture, String> {
    let Some(row) = ROWS.iter().find(|row| row.name == diagram) else {
        let names: Vec<_> = ROWS.iter().map(|row| row.name).collect();
        return Err(format!("there is no diagram {diagram:?}; use one of {}", names.join(", ")));
    };
    let (mut host, mut board, mut wall_ms) = (Host::default(), Board::default(), 0.0);
    host.handle(Command::Boot { start: Start::Share(fragment) }, &|| 0.0, &|| 0.0);
    let mut subscription = Subscription::new(row.view, None);
    for message in host.take() {
        match message {
            Message::Ready { show: Some(show), .. } if show.view == row.view => subscription = show,
            Message::Refused { reason } => return Err(reason),
            _ => {}
        }
    }
    host.handle(Command::Subscribe(vec![subscription]), &|| 0.0, &|| 0.0);
    // The host returns `Next::Now` while it replays the link, and sends a frame soon afterward.
    while wall_ms < 500.0 {
        if host.slice(&|| wall_ms) != Next::Now {
            wall_ms += 125.0;
        }
        for message in host.take() {
            if let Message::Frame(frame) = message {
                frame.views.iter().for_each(|view| board.apply(view));
                host.handle(Command::Ack { seq: frame.seq }, &|| wall_ms, &|| 0.0);
            }
        }
    }
    let scene = whole(row.view, &board, size).0.still(&board.pulses);
    Ok(Picture { svg: svg(&scene, &board.answer, style), summary: board.answer.text.clone() })
}
