//! Lays out the HPA diagram: a CPU utilization dial, the scaling formula, and a chart of current
//! and recommended replicas.

use std::rc::Rc;

use i18n::t;
use protocol::{Item, Kind};

use super::axis::Axis;
use super::{MARGIN, TOP, fact};
use crate::board::Board;
use crate::painter::Painter;
use crate::scene::{Scene, Size};
use crate::text::{fit, width_of};

const RADIUS: f64 = 96.0;
const DIAL_W: f64 = 270.0;
const CEILING: f64 = TOP + 56.0;
/// The minimum and maximum y of the chart's bottom edge.
const FLOOR: (f64, f64) = (TOP + 366.0, TOP + 470.0);

/// Lays out the HPA diagram for a wide canvas.
pub fn layout(board: &Board, size: Size) -> Scene {
    let mut scene = Scene::default();
    let Some(hpa) = board.root(Kind::Autoscaler).map(|seat| seat.item.clone()) else {
        return scene;
    };
    let h = 380.0;
    scene.item(&hpa, [MARGIN, TOP + 8.0, DIAL_W, h, 8.0], "workload", |painter| {
        painter.rect(0.0, 0.0, DIAL_W, h, 8.0, "hit");
        dial(painter, &hpa);
    });
    let (left, right) = (MARGIN + 306.0, size.w - MARGIN - 20.0);
    let Some(axis) = Axis::of(&hpa, left, right) else { return scene };
    let helped = if board.answer.help.is_empty() { 62.0 } else { 92.0 };
    let floor = (size.h - helped).clamp(FLOOR.0, FLOOR.1);
    let foot = Chart::draw(&mut scene, board, &hpa, axis, (CEILING, floor));
    scene.help(&board.answer, right, foot + 26.0);
    scene.h = foot + if board.answer.help.is_empty() { 10.0 } else { 40.0 };
    scene
}

fn number(item: &Item, name: &str) -> f64 {
    count(fact(item, name)).unwrap_or(0.0)
}

/// Parses a whole number. Parsing floats would add about 10 KB to the download.
fn count(word: &str) -> Option<f64> {
    word.parse::<u32>().ok().map(f64::from)
}

/// The chart of replica counts over the last few minutes.
pub struct Chart {
    axis: Axis,
    left: f64,
    right: f64,
    /// The y of the top edge. `floor` is the bottom edge.
    ceiling: f64,
    floor: f64,
    /// The replica count at the top edge. It grows by doubling, so that the scale rarely changes.
    top: f64,
}

impl Chart {
    /// Draws the chart between the top and bottom y in `heights`. Returns the y below its time
    /// labels.
    pub fn draw(
        scene: &mut Scene,
        board: &Board,
        hpa: &Item,
        axis: Axis,
        heights: (f64, f64),
    ) -> f64 {
        let lines: Vec<Rc<Item>> =
            board.children(Some(&hpa.key), Kind::Cell).map(|seat| seat.item.clone()).collect();
        let chart = Chart::of(hpa, &lines, axis, heights);
        chart.grid(scene.painter(), hpa, &lines);
        // Draw current replicas on top of recommended replicas.
        for item in lines.iter().rev() {
            chart.line(scene, item);
        }
        axis.now(scene.painter(), chart.ceiling, chart.floor, t!("shared-label-now"));
        let peak = chart.peak(scene.painter(), hpa, &lines);
        let window = axis.x(axis.now - number(hpa, "stabilizationWindowSeconds") * 1e6);
        chart.words(scene.painter(), &lines, (peak, window));
        chart.floor + 36.0
    }

    fn of(hpa: &Item, lines: &[Rc<Item>], axis: Axis, (ceiling, floor): (f64, f64)) -> Chart {
        let (left, right) = (axis.from.1, axis.to.1);
        let seen = lines.iter().flat_map(|line| &line.spans);
        let seen = seen.filter_map(|span| count(&span.word));
        let highest = seen.fold(number(hpa, "currentReplicas"), f64::max);
        let mut top = 4.0;
        while top < highest {
            top *= 2.0;
        }
        Chart { axis, left, right, ceiling, floor, top }
    }

    fn y(&self, pods: f64) -> f64 {
        self.floor - pods / self.top * (self.floor - self.ceiling)
    }

    fn grid(&self, painter: &mut Painter, hpa: &Item, lines: &[Rc<Item>]) {
        let Chart { axis, left, right, ceiling, floor, .. } = *self;
        let (window, now) = (number(hpa, "stabilizationWindowSeconds"), axis.x(axis.now));
        let from = axis.x(axis.now - window * 1e6);
        painter.rect(from, ceiling, now - from, floor - ceiling, 0.0, "times");
        painter.text(left, ceiling - 14.0, "Pods", "t13 b");
        self.window_label(painter, window, lines);
        let mut named: Vec<f64> = Vec::new();
        let mut name = |pods: f64, text: String| {
            let y = self.y(pods);
            if named.contains(&y) {
                return;
            }
            painter.across(left, right, y, "edge hair");
            if named.iter().all(|other| (other - y).abs() >= 15.0) {
                painter.text(left - 8.0, y + 4.5, text, "t12 q e");
                named.push(y);
            }
        };
        for (limit, word) in [("maxReplicas", "max"), ("minReplicas", "min")] {
            let pods = number(hpa, limit);
            if pods > 0.0 && pods <= self.top {
                name(pods, format!("{word} {pods}"));
            }
        }
        for i in 0..=4 {
            let pods = self.top * f64::from(i) / 4.0;
            name(pods, format!("{pods}"));
        }
        painter.across(left, right, floor, "timel");
        for (at, ago) in axis.ago(80.0) {
            let (x, seconds) = (axis.x(at), (ago / 1e6) as u64);
            let text = match seconds % 60 {
                0 => t!("hpa-label-minutes-ago", count = seconds / 60),
                _ => t!("hpa-label-seconds-ago", count = seconds),
            };
            painter.down(x, floor, floor + 5.0, "timel hair");
            if now - x > 52.0 {
                painter.text(x, floor + 20.0, text, "t12 time m");
            }
        }
    }

    /// Labels the shaded stabilization window: inside it if the lines leave space, otherwise above
    /// the chart.
    fn window_label(&self, painter: &mut Painter, window: f64, lines: &[Rc<Item>]) {
        const LINE: f64 = 17.0;
        if window == 0.0 {
            return;
        }
        let now = self.axis.x(self.axis.now);
        let from = self.axis.x(self.axis.now - window * 1e6);
        let two = [t!("hpa-label-window").to_owned(), format!("({})", duration(window))];
        let seen = lines.iter().flat_map(|line| &line.spans);
        let seen = seen.filter(|span| self.axis.ends(span).1 > from);
        let heights = seen.filter_map(|span| count(&span.word)).map(|pods| self.y(pods));
        let (high, low) =
            heights.fold((self.floor, self.ceiling), |(high, low), y| (high.min(y), low.max(y)));
        let wide = width_of(&two[0], "t12 b").max(width_of(&two[1], "t12 b")) + 12.0;
        let top = match () {
            () if wide > now - from => None,
            // Leave space for the value label next to a line.
            () if high - self.ceiling > 72.0 => Some(self.ceiling + 25.0),
            () if self.floor - low > 72.0 => Some(self.floor - 14.0 - LINE),
            () => None,
        };
        let middle = (from + now) / 2.0;
        let Some(top) = top else {
            let text = two.join(" ");
            let half = width_of(&text, "t12 b") / 2.0;
            let middle = middle.max(self.left + 48.0 + half).min(self.right - half);
            return painter.text(middle, self.ceiling - 14.0, text, "t12 b time m");
        };
        for (i, line) in two.into_iter().enumerate() {
            painter.text(middle, top + i as f64 * LINE, line, "t12 b time m");
        }
    }

    fn line(&self, scene: &mut Scene, item: &Rc<Item>) {
        let (left, need) = (self.left, is_line(item, "recommended"));
        let at = [left, self.ceiling, self.right - left, self.floor - self.ceiling, 0.0];
        scene.item(item, at, "line", |painter| {
            let mut d = String::new();
            for span in &item.spans {
                let Some(pods) = count(&span.word) else { continue };
                // Skip steps that ended before the chart's time range.
                if span.to.is_some_and(|to| to as f64 <= self.axis.from.0) {
                    continue;
                }
                let ((from, to), y) = (self.axis.ends(span), self.y(pods) - self.ceiling);
                let step = if d.is_empty() { 'M' } else { 'L' };
                d.push_str(&format!("{step}{:.1} {y:.1}H{:.1}", from - left, to - left));
            }
            painter.path(d, if need { "curve2" } else { "curve" });
        });
    }

    /// Marks the last time that more replicas were recommended, and returns its x.
    fn peak(&self, painter: &mut Painter, hpa: &Item, lines: &[Rc<Item>]) -> Option<f64> {
        let span = hpa.spans.get(2)?;
        let pods = count(&span.word).filter(|pods| *pods <= self.top)?;
        let (x, y) = (self.axis.x(span.from as f64), self.y(pods));
        painter.circle(x, y, 6.0, "timef");
        let text = t!("hpa-label-peak", pods);
        let w = width_of(&text, "t12 b");
        if x + 10.0 + w < self.axis.x(self.axis.now) - 4.0 {
            painter.text(x + 10.0, y + 18.0, text, "t12 b time");
        } else if x - 10.0 - w > lines.iter().map(|line| self.step(line, x)).fold(0.0, f64::max) {
            painter.text(x - 10.0, y + 18.0, text, "t12 b time e");
        }
        Some(x)
    }

    /// Returns the x of a line's last step to the left of `before`.
    fn step(&self, line: &Item, before: f64) -> f64 {
        let steps = line.spans.iter().map(|span| self.axis.ends(span).0);
        steps.filter(|step| *step < before - 1.0).fold(self.left, f64::max)
    }

    /// Labels each line with its latest value, on the side away from the other line. `peak` is the
    /// x of the peak marker, and `window` is the x where the stabilization window starts.
    fn words(&self, painter: &mut Painter, lines: &[Rc<Item>], (peak, window): (Option<f64>, f64)) {
        let last = |name: &str| {
            let span = lines.iter().find(|line| is_line(line, name))?.spans.last()?;
            Some((count(&span.word)?, self.axis.ends(span).0))
        };
        let Some((pods, ran)) = last("current") else { return };
        let (x, need) = (self.axis.x(self.axis.now) - 8.0, last("recommended"));
        let above = need.is_none_or(|(need, _)| need <= pods);
        let at = |pods: f64, above: bool| self.y(pods) + if above { -9.0 } else { 20.0 };
        let runs = t!("hpa-label-running", pods);
        let wide = width_of(&runs, "t15 b") + 4.0;
        // Put the label left of the shaded window if the count was already the same there.
        let end = if ran + wide + 8.0 < window { window - 8.0 } else { x };
        if end - wide > self.left {
            painter.text(end, at(pods, above), runs, "t15 b e");
        }
        let Some((need, since)) = need.filter(|(need, _)| *need != pods) else { return };
        let then = peak.is_some_and(|peak| (peak - since).abs() < 1.0);
        let text =
            if then { t!("hpa-label-needed-since", need) } else { t!("hpa-label-needed", need) };
        // Skip the label if it would overlap the time labels or the other line's label.
        let apart = (self.y(need) - self.y(pods)).abs() >= 24.0;
        let y = at(need, !above);
        if apart && y < self.floor && x - since > width_of(&text, "t13") {
            painter.text(x, y, text, "t13 q e");
        }
    }
}

/// Returns whether `item` is the chart line with this ID, `current` or `recommended`.
fn is_line(item: &Item, id: &str) -> bool {
    item.key.split('/').nth(1) == Some(id)
}

/// Formats seconds as `5 min`, or as `90 s` if they aren't whole minutes.
fn duration(seconds: f64) -> String {
    if seconds % 60.0 == 0.0 { format!("{} min", seconds / 60.0) } else { format!("{seconds} s") }
}

/// Draws the left panel: the utilization dial, the scaling formula and the replica limits.
fn dial(painter: &mut Painter, hpa: &Item) {
    let (cx, cy) = (RADIUS + 10.0, 184.0);
    let fact = |name: &str| fact(hpa, name);
    painter.glyph("k-hpa", 0.0, 4.0, 24.0);
    painter.fitted(34.0, 21.0, DIAL_W - 34.0, &hpa.label, "t15 b");
    painter.text(0.0, 44.0, t!("hpa-label-utilization"), "t12 q");
    arcs(painter, hpa, (cx, cy, RADIUS));
    painter.text(0.0, cy + 56.0, fit(fact("formula"), DIAL_W, "t15 mono"), "t15 mono");
    painter.text(0.0, cy + 80.0, fit(fact("recommendation"), DIAL_W, "t15 b"), "t15 b");
    let (min, max) = (fact("minReplicas"), fact("maxReplicas"));
    let scales = t!("hpa-label-range", target = fact("scaleTargetRef"), min, max);
    painter.fitted(0.0, cy + 120.0, DIAL_W, &scales, "t13");
    for (i, line) in scaling_delays(hpa).iter().enumerate() {
        painter.fitted(0.0, cy + 142.0 + i as f64 * 20.0, DIAL_W, line, "t13 q");
    }
}

/// Returns two sentences that say how quickly the HPA scales up and down.
pub fn scaling_delays(hpa: &Item) -> [String; 2] {
    let down = match number(hpa, "stabilizationWindowSeconds") {
        0.0 => t!("hpa-label-down-now").into(),
        seconds => t!("hpa-label-down-after", time = duration(seconds)),
    };
    [t!("hpa-label-up-now").into(), down]
}

/// Draws the dial, with an arc for current utilization and a tick for the target.
pub fn arcs(painter: &mut Painter, hpa: &Item, (cx, cy, radius): (f64, f64, f64)) {
    // Utilization can exceed 100% of requests.
    let highest = hpa.gauges.first().map_or(0, |gauge| gauge.value.max(gauge.max));
    let end = if highest <= 100 { 100.0 } else { 200.0 };
    let at = |percent: f64, r: f64| {
        let angle = std::f64::consts::PI * (1.0 + (percent / end).clamp(0.0, 1.0));
        (cx + r * angle.cos(), cy + r * angle.sin())
    };
    let arc = |to: f64| {
        let ((x1, y1), (x2, y2)) = (at(0.0, radius), at(to, radius));
        format!("M{x1:.1} {y1:.1}A{radius} {radius} 0 0 1 {x2:.1} {y2:.1}")
    };
    painter.path(arc(end), "dial");
    painter.text(cx - radius, cy + 17.0, "0", "t12 q m");
    painter.text(cx + radius, cy + 17.0, format!("{end}%"), "t12 q m");
    let Some(gauge) = hpa.gauges.first() else { return };
    let target = gauge.max as f64;
    if gauge.value > 0 {
        painter.path(arc(gauge.value as f64), "dialv");
    }
    if target > 0.0 {
        let ((x1, y1), (x2, y2)) = (at(target, radius - 16.0), at(target, radius + 16.0));
        painter.path(format!("M{x1:.1} {y1:.1}L{x2:.1} {y2:.1}"), "curve");
        let (x, y) = at(target, radius + 30.0);
        if x >= 16.0 {
            painter.text(x, y + 4.5, format!("{target}%"), "t12 b m");
        }
    }
    let class = match gauge.text.ends_with('%') {
        true if radius < RADIUS => "t20 b m",
        true => "t28 b m",
        false => "t13 b m",
    };
    painter.text(cx, cy - 14.0, fit(&gauge.text, 1.5 * radius, class), class);
    if target > 0.0 {
        painter.text(cx, cy + 8.0, t!("hpa-label-target", percent = target), "t13 q m");
    }
}
