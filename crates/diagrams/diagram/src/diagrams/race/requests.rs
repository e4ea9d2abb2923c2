//! The lane of requests: a dot for those that succeeded, and a cross for each that failed.

use protocol::{Item, StatusIcon, TimeRange};

use super::Lanes;
use crate::painter::{Painter, n};

/// The minimum distance between marks, and their radius.
const PITCH: f64 = 17.0;
const RADIUS: f64 = 5.0;
/// The same when there are many, and they are drawn in several rows.
const CROWDED_PITCH: f64 = 9.0;
const CROWDED_RADIUS: f64 = 3.0;
const ROWS_MAX: f64 = 5.0;

/// Draws the requests, and a note on where later ones went.
pub fn draw(painter: &mut Painter, lanes: &Lanes, lane: usize, item: &Item) {
    let x = |span: &TimeRange| lanes.axis.x(span.from as f64);
    let (notes, mut marks): (Vec<&TimeRange>, Vec<&TimeRange>) =
        item.spans.iter().partition(|span| span.mark == StatusIcon::Plain);
    base::sort::by_key(&mut marks, |span| span.from);

    let count = marks.len() as f64;
    let width = lanes.right() - lanes.left();
    let (pitch, radius) =
        if count * PITCH <= width { (PITCH, RADIUS) } else { (CROWDED_PITCH, CROWDED_RADIUS) };
    let rows = (count * pitch / width)
        .ceil()
        .clamp(1.0, ROWS_MAX.min((lanes.pitch / CROWDED_PITCH).floor()));
    let columns = marks.chunks(rows as usize);
    let places = spaced(columns.clone().map(|column| x(column[0])).collect(), pitch, lanes.right());

    // There may be thousands of crosses, so they are one path.
    let mut crosses = String::new();
    for (column, x) in columns.zip(&places) {
        for (row, span) in column.iter().enumerate() {
            let y = lanes.y(lane) + (row as f64 - (rows - 1.0) / 2.0) * CROWDED_PITCH;
            if span.mark != StatusIcon::Failed {
                painter.circle(*x, y, radius, "time-served");
                continue;
            }
            let [left, right] = [x - radius, x + radius].map(n);
            let [top, bottom] = [y - radius, y + radius].map(n);
            crosses += &format!("M{left} {top}L{right} {bottom}M{right} {top}L{left} {bottom}");
        }
    }
    if !crosses.is_empty() {
        painter.path(crosses, "time-lost");
    }

    if let Some(note) = notes.first() {
        let left = places.last().map_or(x(note), |last| x(note).max(last + 8.0)) + 10.0;
        lanes.caption(painter, (left, lanes.y(lane)), lanes.right(), &[&note.word]);
    }
}

/// Spreads out overlapping marks, keeping their order and staying left of `right`.
fn spaced(mut places: Vec<f64>, pitch: f64, right: f64) -> Vec<f64> {
    let Some(first) = places.first() else { return places };
    let pitch = pitch.min((right - first).max(0.0) / places.len() as f64);

    // Push the marks to the right, and then back from the end.
    for i in 1..places.len() {
        places[i] = places[i].max(places[i - 1] + pitch);
    }
    let mut limit = right;
    for place in places.iter_mut().rev() {
        *place = place.min(limit);
        limit = *place - pitch;
    }
    places
}

#[cfg(test)]
mod tests {
    use super::*;

    fn check(places: &[f64], want: &[f64]) {
        assert_eq!(spaced(places.to_vec(), PITCH, 100.0), want);
    }

    #[test]
    fn marks_do_not_hide_each_other() {
        check(&[], &[]);
        check(&[10.0, 40.0], &[10.0, 40.0]);
        check(&[10.0, 12.0, 13.0, 80.0], &[10.0, 27.0, 44.0, 80.0]);
        check(&[60.0, 98.0, 99.0], &[60.0, 100.0 - 40.0 / 3.0, 100.0]);
    }
}
