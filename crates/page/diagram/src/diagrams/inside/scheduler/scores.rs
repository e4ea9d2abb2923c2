//! The bars of the weighted scores, and their legend.

use protocol::model::inside::scheduler::{Lane, Score, Scorer, Verdict};

use super::{Drawing, STEP_SCORE, STEP_TOTAL};
use crate::area::Area;
use crate::painter::{Painter, n};
use crate::text::width_of;

/// The classes that color the segments, from the last one back.
const COLORS: [&str; 4] = ["steel-working", "steel-pale", "steel-passed", "steel-active"];
const GAP: f64 = 1.5;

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
        let equal_w = match scorers.iter().any(|scorer| scorer.is_equal) {
            true if is_roomy => 70.0,
            true if area.w >= 170.0 => 58.0,
            true => 36.0,
            false => 0.0,
        };

        let points = |lane: &Lane| {
            let scores = lane.scores.iter().zip(scorers).filter(|(_, scorer)| !scorer.is_equal);
            scores.map(|(score, _)| score.value * score.weight).sum::<u32>()
        };
        let most = drawing.lanes.iter().map(|(_, lane)| points(lane)).max().unwrap_or(0);
        let total_w = if is_roomy { 68.0 } else { 38.0 };
        let unit = (area.w - equal_w - total_w).max(0.0) / f64::from(most.max(POINTS_MIN));
        Bars { scorers, equal_w, unit, is_roomy }
    }

    fn color(&self, index: usize) -> &'static str {
        COLORS[(self.scorers.len() - 1 - index) % COLORS.len()]
    }

    /// Draws a lane's bar and total. Returns the x where they end.
    pub fn draw(&self, painter: &mut Painter, lane: &Lane, row: Area) -> f64 {
        let row = row.centered(row.w, if self.is_roomy { 40.0 } else { 30.0 });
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
                    painter.rounded(
                        segment,
                        2.5,
                        &format!("steel-fill grows {}", self.color(index)),
                    );
                    let size = if self.is_roomy && segment.w >= 24.0 { "t15" } else { "t12" };
                    draw_score(painter, segment, *score, &format!("{size} b m text-on-lamp"));
                });
            }
        }

        let class = match (lane.verdict == Verdict::Chosen, self.is_roomy && row.h >= 24.0) {
            (true, true) => "t20 b text-on-steel",
            (true, false) => "t15 b text-on-steel",
            (false, true) => "t20 text-on-steel-quiet",
            (false, false) => "t15 text-on-steel-quiet",
        };
        let total = lane.total.unwrap_or(0).to_string();
        painter.at_step(STEP_TOTAL, |painter| {
            painter.label((x + 4.0, row.center_y()), f64::MAX, &total, class);
        });
        x + width_of(&total, class) + 10.0
    }

    /// Draws a segment with a break in it, because it's shorter than its score.
    fn draw_equal(&self, painter: &mut Painter, area: Area, score: Score) {
        painter.rounded(area, 2.5, "steel-part grows");
        let third = n(area.h / 3.0);
        let x = area.x + if self.is_roomy { 11.0 } else { 6.0 };
        let zigzag = format!("M{} {}l-3 {third}l4 {third}l-3 {third}", n(x), n(area.y));
        painter.path(zigzag, "score-break");

        let text = area.split_left(x - area.x + 2.0, 0.0).1;
        let class = if self.is_roomy { "t13 m text-on-steel" } else { "t12 m text-on-steel" };
        draw_score(painter, text, score, class);
    }
}

/// Writes a score with its weight, or else their product, or else nothing.
fn draw_score(painter: &mut Painter, area: Area, score: Score, class: &str) {
    let product = (score.value * score.weight).to_string();
    let factors = format!("{} × {}", score.value, score.weight);
    let texts = if score.weight > 1 { [&*factors, &product] } else { [&*product, ""] };
    painter.first_label((area.center_x(), area.center_y()), area.w + 1.0, &texts, class);
}

/// Names the segments in their colors. If even the short names don't fit, the first are left out.
pub fn draw_legend(painter: &mut Painter, bars: &Bars<'_>, area: Area) {
    const SPACING: f64 = 10.0;
    let row_w = |names: &[&str]| {
        names.iter().map(|name| width_of(name, "t12 b") + SPACING).sum::<f64>() - SPACING
    };

    let mut names: Vec<&str> = bars.scorers.iter().map(|scorer| scorer.name.as_str()).collect();
    if row_w(&names) > area.w {
        names = bars.scorers.iter().map(|scorer| scorer.short_name.as_str()).collect();
    }
    let first = (0..names.len()).find(|first| row_w(&names[*first..]) <= area.w);

    let mut x = area.x;
    for (index, name) in names.iter().enumerate().skip(first.unwrap_or(names.len())) {
        let class = match bars.scorers[index].is_equal {
            true => "t12 text-on-steel-quiet".into(),
            false => format!("t12 b steel-text {}", bars.color(index)),
        };
        painter.label((x, area.center_y()), area.w, name, &class);
        x += width_of(name, "t12 b") + SPACING;
    }
}
