//! Recent probe results. API objects show only their consequences.

use std::collections::VecDeque;

use base::{Duration, Instant, Str};

/// The maximum number of streaks recorded per probe.
const ROWS_MAX: usize = 16;

/// An interval belongs to a streak if it differs from the streak's by at most one in this many parts.
const JITTER_PARTS: i64 = 4;

/// The type of a probe.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Probe {
    /// A startup probe.
    Started,
    /// A liveness probe.
    Alive,
    /// A readiness probe.
    Ready,
}

/// One probe result.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Probed {
    /// The container name.
    pub container: Str,
    /// The type of probe.
    pub probe: Probe,
    /// Whether the probe succeeded.
    pub good: bool,
    /// Whether the kubelet kills the container because of this result.
    pub fatal: bool,
    /// If set, the result repeats at this interval without being reported, until the next reported
    /// result.
    pub every: Option<Duration>,
}

/// A streak of identical probe results at roughly equal intervals.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Row {
    /// Whether the probes succeeded.
    pub good: bool,
    /// Whether the last result caused the container to be killed.
    pub fatal: bool,
    first: Instant,
    last: Instant,
    /// The interval between results, or 0 if there is only one.
    every: Duration,
    /// Whether the streak continues with unreported results.
    is_ongoing: bool,
}

impl Row {
    /// Returns the times of the results, up to `until`.
    pub fn times(&self, until: Instant) -> impl Iterator<Item = Instant> + use<> {
        let (first, last, every) = self.span(until);
        let more = match every.0 {
            0 => 0,
            // Round to the nearest interval, because each probe takes a varying time.
            every => (last.since(first).0 + every / 2) / every,
        };
        (0..=more.max(0)).map(move |n| first + every * n).filter(move |at| *at <= until)
    }

    /// Returns the times of the first and last result up to `until`, and the interval (0 for a
    /// single result).
    pub fn span(&self, until: Instant) -> (Instant, Instant, Duration) {
        let last = if self.is_ongoing { until } else { self.last.min(until) };
        (self.first, last, self.every)
    }

    /// Ends an ongoing streak before `at`.
    fn end_before(&mut self, at: Instant) {
        if self.is_ongoing {
            self.last = self.times(at).take_while(|tick| *tick < at).last().unwrap_or(self.first);
            self.is_ongoing = false;
        }
    }
}

/// The results of one probe, oldest first.
#[derive(Clone, Debug, Default)]
pub struct Answers(VecDeque<Row>);

impl Answers {
    /// Adds a result.
    pub fn add(&mut self, at: Instant, result: &Probed) {
        if let Some(row) = self.0.back_mut() {
            row.end_before(at);
            let gap = at.since(row.last);
            let every = result.every.unwrap_or(gap);
            let is_near = |other: Duration| (gap.0 - other.0).abs() <= other.0 / JITTER_PARTS;
            let is_regular = is_near(every) && (row.every == Duration::ZERO || is_near(row.every));

            if row.good == result.good && !row.fatal && is_regular {
                row.every = every;
                row.last = at;
                row.fatal = result.fatal;
                row.is_ongoing = result.every.is_some();
                return;
            }
        }

        if self.0.len() == ROWS_MAX {
            self.0.pop_front();
        }
        self.0.push_back(Row {
            good: result.good,
            fatal: result.fatal,
            first: at,
            last: at,
            every: result.every.unwrap_or(Duration::ZERO),
            is_ongoing: result.every.is_some(),
        });
    }

    /// Returns the streaks, oldest first.
    pub fn rows(&self) -> impl Iterator<Item = &Row> {
        self.0.iter()
    }

    /// Discards the results after `now`.
    pub fn until(&mut self, now: Instant) {
        self.0.retain(|row| row.first <= now);
        if let Some(row) = self.0.back_mut() {
            row.last = row.last.min(now);
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Adds results and checks the times in each streak, up to second 20. `2+` is a success at
    /// second 2, `3-` a failure, `!` a fatal failure, and `8+2` repeats every two seconds.
    fn check(script: &str, want: &str) {
        let mut answers = Answers::default();
        for word in script.split(' ') {
            let at = word.find(['+', '-', '!']).unwrap();
            let every = word[at + 1..].parse().ok().map(Duration::secs);
            let result = Probed {
                container: "web".into(),
                probe: Probe::Alive,
                good: word[at..].starts_with('+'),
                fatal: word[at..].starts_with('!'),
                every,
            };
            answers.add(Instant::START + Duration::secs(word[..at].parse().unwrap()), &result);
        }
        let row = |row: &Row| {
            let times = row.times(Instant::START + Duration::secs(20));
            let times: Vec<_> = times.map(|at| at.since(Instant::START).as_secs()).collect();
            let sign = if row.fatal { '!' } else { ['-', '+'][usize::from(row.good)] };
            format!("{sign}{times:?}")
        };
        assert_eq!(answers.rows().map(row).collect::<Vec<_>>().join(" "), want);
    }

    #[test]
    fn equal_results_form_one_streak() {
        check("1+ 3+ 5+ 7- 9- 11!", "+[1, 3, 5] ![7, 9, 11]");
        check("1+ 3+ 9+", "+[1, 3] +[9]");
    }
    #[test]
    fn a_fatal_failure_ends_the_streak() {
        check("1- 2! 3- 4!", "![1, 2] ![3, 4]");
    }
    #[test]
    fn unreported_results_repeat_until_the_next_report() {
        check("8+4", "+[8, 12, 16, 20]");
        check("8+4 18-", "+[8, 12, 16] -[18]");
        check("4+ 8+4 18-", "+[4, 8, 12, 16] -[18]");
    }
    #[test]
    fn rewinding_discards_later_results() {
        let mut answers = Answers::default();
        let result = Probed {
            container: "web".into(),
            probe: Probe::Ready,
            good: true,
            fatal: false,
            every: None,
        };
        let at = |second| Instant::START + Duration::secs(second);
        (1..9).for_each(|second| answers.add(at(second), &result));
        answers.until(at(4));
        assert_eq!(answers.rows().flat_map(|row| row.times(at(9))).last(), Some(at(4)));
    }
}
