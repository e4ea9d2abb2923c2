//! The bars of the weighted scores, and their legend.

use protocol::model::inside::scheduler::{Lane, Score, Scorer, Verdict};

use super::{Drawing, STEP_SCORE, STEP_TOTAL};
use crate::area::Area;
use crate::painter::{Painter, n};
use crate::style::{Ink, T12, T13, T15, T20, TextStyle};
use crate::text::width_of;

/// The colors of the segments, from the last one back.
const COLORS: [Ink; 4] = [Ink::SteelWorking, Ink::SteelPale, Ink::SteelPassed, Ink::SteelActive];
const GAP: f64 = 1.5;
const RADIUS: f64 = 2.5;
/// The width for a bar's total, and a bar's greatest height, in a roomy pane and in a small one.
const ROOMY_TOTAL_W: f64 = 68.0;
const ROOMY_BAR_H: f64 = 40.0;
const TOTAL_W: f64 = 38.0;
const BAR_H: f64 = 30.0;
/// The size of a segment or a bar from which its number is larger.
const LARGE_TEXT_FROM: f64 = 24.0;

/// The scale that all bars share.
pub struct Bars<'a> {
    scorers: &'a [Scorer],
    /// The width of the shortened segment.
    equal_w: f64,
    /// The width of one point.
    unit: f64,
    is_roomy: bool,
}

impl<'a> Bars<'a> {
    /// Chooses the scale at which the longest bar and its total fill the area.
    pub fn new(drawing: &Drawing<'a>, area: Area) -> Bars<'a> {
        /// Shorter bars share one scale, so that they visibly shrink as the request grows.
        const POINTS_MIN: u32 = 130;

        let scorers = &drawing.cycle.scorers[..];
        let is_roomy = drawing.is_roomy;
        let equal_w = match area.w {
            _ if !scorers.iter().any(|scorer| scorer.is_equal) => 0.0,
            _ if is_roomy => 70.0,
            170.0.. => 58.0,
            _ => 36.0,
        };

        let points = |lane: &Lane| {
            let scores = lane.scores.iter().zip(scorers).filter(|(_, scorer)| !scorer.is_equal);
            scores.map(|(score, _)| score.value * score.weight).sum::<u32>()
        };
        let most = drawing.lanes.iter().map(|(_, lane)| points(lane)).max().unwrap_or(0);
        let total_w = if is_roomy { ROOMY_TOTAL_W } else { TOTAL_W };
        let unit = (area.w - equal_w - total_w).max(0.0) / f64::from(most.max(POINTS_MIN));
        Bars { scorers, equal_w, unit, is_roomy }
    }

    fn color(&self, index: usize) -> Ink {
        COLORS[(self.scorers.len() - 1 - index) % COLORS.len()]
    }

    /// Draws a lane's bar and total. Returns the x where they end.
    pub fn draw(&self, painter: &mut Painter, lane: &Lane, row: Area) -> f64 {
        let row = row.centered(row.w, if self.is_roomy { ROOMY_BAR_H } else { BAR_H });
        let mut x = row.x;
        for (index, (score, scorer)) in lane.scores.iter().zip(self.scorers).enumerate() {
            let points = f64::from(score.value * score.weight);
            let w = if scorer.is_equal { self.equal_w } else { points * self.unit };
            let segment = Area { x, w: w - GAP, ..row };
            x += w;

            if scorer.is_equal {
                painter.at_step(STEP_SCORE, |painter| self.draw_equal(painter, segment, *score));
            } else if segment.w > 0.0 {
                painter.at_step(STEP_SCORE + 1, |painter| {
                    let class = format!("steel-fill grows {}", self.color(index).class());
                    painter.rounded(segment, RADIUS, &class);
                    let size =
                        if self.is_roomy && segment.w >= LARGE_TEXT_FROM { T15 } else { T12 };
                    draw_score(painter, segment, *score, size.bold().centered().ink(Ink::OnLamp));
                });
            }
        }

        let size = if self.is_roomy && row.h >= LARGE_TEXT_FROM { T20 } else { T15 };
        let style = if lane.verdict == Verdict::Chosen {
            size.bold().ink(Ink::OnSteel)
        } else {
            size.ink(Ink::OnSteelQuiet)
        };
        let total = lane.total.unwrap_or(0).to_string();
        painter.at_step(STEP_TOTAL, |painter| {
            painter.label((x + 4.0, row.center_y()), f64::MAX, &total, style);
        });
        x + width_of(&total, style) + 10.0
    }

    /// Draws a segment with a break in it, because it's shorter than its score.
    fn draw_equal(&self, painter: &mut Painter, area: Area, score: Score) {
        painter.rounded(area, RADIUS, "steel-part grows");
        let third = n(area.h / 3.0);
        let x = area.x + if self.is_roomy { 11.0 } else { 6.0 };
        let zigzag = format!("M{} {}l-3 {third}l4 {third}l-3 {third}", n(x), n(area.y));
        painter.path(zigzag, "score-break");

        let text = area.split_left(x - area.x + 2.0, 0.0).1;
        let size = if self.is_roomy { T13 } else { T12 };
        draw_score(painter, text, score, size.centered().ink(Ink::OnSteel));
    }
}

/// Writes a score with its weight, or else their product, or else nothing.
fn draw_score(painter: &mut Painter, area: Area, score: Score, style: TextStyle) {
    let product = (score.value * score.weight).to_string();
    let factors = format!("{} × {}", score.value, score.weight);
    let texts = if score.weight > 1 { [&*factors, &product] } else { [&*product, ""] };
    painter.first_label(area.center(), area.w + 1.0, &texts, style);
}

/// Names the segments in their colors. If even the short names don't fit, the first are left out.
pub fn draw_legend(painter: &mut Painter, bars: &Bars<'_>, area: Area) {
    const SPACING: f64 = 10.0;
    let row_w = |names: &[&str]| {
        names.iter().map(|name| width_of(name, T12.bold()) + SPACING).sum::<f64>() - SPACING
    };

    let mut names: Vec<&str> = bars.scorers.iter().map(|scorer| scorer.name.as_str()).collect();
    if row_w(&names) > area.w {
        names = bars.scorers.iter().map(|scorer| scorer.short_name.as_str()).collect();
    }
    let first = (0..names.len()).find(|first| row_w(&names[*first..]) <= area.w);

    let mut x = area.x;
    for (index, name) in names.iter().enumerate().skip(first.unwrap_or(names.len())) {
        let style = if bars.scorers[index].is_equal {
            T12.ink(Ink::OnSteelQuiet)
        } else {
            T12.bold().ink(bars.color(index))
        };
        painter.label((x, area.center_y()), area.w, name, style);
        x += width_of(name, T12.bold()) + SPACING;
    }
}
