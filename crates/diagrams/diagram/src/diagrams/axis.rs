//! The time axis shared by several diagrams.

use protocol::TimeRange;

/// Virtual time is in microseconds.
pub const MICROS_PER_SECOND: f64 = 1e6;

/// Maps a range of virtual time to x coordinates.
#[derive(Clone, Copy, Debug)]
pub struct Axis {
    /// The left end, as microseconds and pixels.
    pub from: (f64, f64),
    /// The right end, as microseconds and pixels.
    pub to: (f64, f64),
    /// The current time, in microseconds.
    pub now: f64,
}

impl Axis {
    /// Creates the axis that shows a window between `left` and `right`, unless the window is empty.
    pub fn over(window: protocol::model::pod::Window, left: f64, right: f64) -> Option<Axis> {
        let from = (window.from as f64, left);
        let to = (window.to as f64, right);
        (window.from < window.to).then_some(Axis { from, to, now: window.now as f64 })
    }

    /// Returns the x coordinate of a time, clamped to the axis.
    pub fn x(&self, at: f64) -> f64 {
        let (start, left) = self.from;
        let (end, right) = self.to;
        let share = (at - start) / (end - start);
        left + share.clamp(0.0, 1.0) * (right - left)
    }

    /// Returns the x coordinates of a span. An ongoing span ends at the current time.
    pub fn ends(&self, span: &TimeRange) -> (f64, f64) {
        (self.x(span.from as f64), self.x(span.to.map_or(self.now, |to| to as f64)))
    }

    /// Returns the tick times: multiples of a round interval, at least `pitch_min` pixels apart.
    pub fn ticks(&self, pitch_min: f64) -> Vec<f64> {
        const INTERVALS_SECS: [f64; 14] =
            [1., 2., 5., 10., 20., 30., 60., 120., 300., 600., 1_800., 3_600., 21_600., 86_400.];
        const WEEK_SECS: f64 = 604_800.0;

        let (start, left) = self.from;
        let (end, right) = self.to;
        let pixels_per_second = (right - left) / (end - start) * MICROS_PER_SECOND;
        let fitting = INTERVALS_SECS.into_iter().find(|secs| secs * pixels_per_second >= pitch_min);
        let step = fitting.unwrap_or(WEEK_SECS) * MICROS_PER_SECOND;

        let first = (start / step).ceil() as i64;
        let last = (end / step).floor() as i64;
        (first..=last).map(|i| i as f64 * step).collect()
    }

    /// Returns ticks counted from the left end, each as its time and its offset from that end.
    pub fn steps(&self, pitch_min: f64) -> Vec<(f64, f64)> {
        let (start, _) = self.from;
        let offsets = self.relative_to(start).ticks(pitch_min);
        offsets.into_iter().map(|offset| (start + offset, offset)).collect()
    }

    /// Returns ticks counted back from the current time, each as its time and its age.
    pub fn ago(&self, pitch_min: f64) -> Vec<(f64, f64)> {
        let offsets = self.relative_to(self.now).ticks(pitch_min);
        let past = offsets.into_iter().filter(|offset| *offset < 0.0);
        past.map(|offset| (self.now + offset, -offset)).collect()
    }

    /// Returns the same axis with its times counted from `origin`.
    fn relative_to(&self, origin: f64) -> Axis {
        let shifted = |(time, x): (f64, f64)| (time - origin, x);
        Axis { from: shifted(self.from), to: shifted(self.to), now: self.now - origin }
    }
}
