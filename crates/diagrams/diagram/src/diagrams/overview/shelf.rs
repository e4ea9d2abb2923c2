//! Arranges the cards that requests don't pass through at the bottom, each near what uses it.

use super::{GAP_Y, Overview};
use crate::area::Area;

const GAP: f64 = 12.0;
/// The most that spare space adds to a card's width.
const GROWTH_MAX: f64 = 30.0;

/// Wraps cards into rows. Those with wires come first, so that they are next to the workloads.
pub fn rows(overview: &Overview<'_>, cards: &[usize], width: f64) -> Vec<Vec<usize>> {
    let mut cards = cards.to_vec();
    base::sort::by_key(&mut cards, |card| peers(overview, *card).next().unwrap_or(usize::MAX));

    let mut rows: Vec<Vec<usize>> = Vec::new();
    let mut used = 0.0;
    for card in cards {
        used += GAP + overview.widths[card];
        match rows.last_mut() {
            Some(row) if used <= width => row.push(card),
            _ => {
                rows.push(vec![card]);
                used = overview.widths[card];
            }
        }
    }
    rows
}

/// Adds the cards to those that are `placed` above them.
pub fn place(
    overview: &Overview<'_>,
    cards: &[usize],
    space: Area,
    h: f64,
    placed: &mut Vec<(usize, Area)>,
) {
    let rows = rows(overview, cards, space.w);
    let mut y = space.bottom() + GAP_Y - rows.len() as f64 * (h + GAP_Y);
    for row in rows {
        let used: f64 = row.iter().map(|card| overview.widths[*card] + GAP).sum();
        let growth = ((space.w + GAP - used) / row.len() as f64).min(GROWTH_MAX);

        let wanted = |card: usize| {
            let users =
                placed.iter().filter(|(user, _)| peers(overview, card).any(|peer| peer == *user));
            let center = users.map(|(_, area)| area.center_x()).reduce(f64::min);
            let w = overview.widths[card] + growth;
            (card, Area { x: center.unwrap_or(space.x) - w / 2.0, y, w, h })
        };
        let mut row: Vec<(usize, Area)> = row.into_iter().map(wanted).collect();
        base::sort::by_key(&mut row, |(_, area)| area.center_x().round() as i64);
        separate(&mut row, space);

        placed.extend(row);
        y += h + GAP_Y;
    }
}

/// Returns the cards at the other ends of a card's wires.
fn peers(overview: &Overview<'_>, card: usize) -> impl Iterator<Item = usize> {
    let links = overview.links.iter().filter(move |link| link.from == card || link.to == card);
    links.map(move |link| if link.from == card { link.to } else { link.from })
}

/// Moves sorted cards apart and into the space. Two that overlap give way equally.
fn separate(row: &mut [(usize, Area)], space: Area) {
    for at in (1..row.len()).rev() {
        let overlap = row[at - 1].1.right() + GAP - row[at].1.x;
        row[at - 1].1.x -= overlap.max(0.0) / 2.0;
    }

    let mut left = space.x;
    for (_, area) in row.iter_mut() {
        area.x = area.x.max(left);
        left = area.right() + GAP;
    }
    let mut right = space.right();
    for (_, area) in row.iter_mut().rev() {
        area.x = area.x.min(right - area.w);
        right = area.x - GAP;
    }
}
