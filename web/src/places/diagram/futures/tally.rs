//! The requests of one future: "N failed of M", and a chart with a square for each request and a
//! column for each second.

use std::fmt::Write as _;

use i18n::t;
use protocol::{Futures, Requests};
use yew::prelude::*;

use crate::page::use_language;

/// The chart has between this many rows and [`ROWS_MAX`], and keeps its shape by adding columns.
const ROWS_MIN: u64 = 3;
const ROWS_MAX: u64 = 6;
const COLUMNS_PER_ROW: u64 = 5;
/// The distance between squares, and their size, in the chart's units.
const PITCH: f64 = 27.0;
const SQUARE: f64 = 24.0;
/// After this many seconds without a request, the tally says why its count has stopped.
const STALLED_SECONDS: usize = 5;

/// The size of both sides' charts, so that they can be compared.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ChartScale {
    /// The most requests in one second.
    busiest: u64,
}

impl ChartScale {
    pub fn of(futures: &Futures) -> ChartScale {
        let seconds = futures.sides.iter().flat_map(|side| &side.seconds);
        ChartScale { busiest: seconds.map(|second| second.all).max().unwrap_or(0) }
    }

    fn rows(self) -> u64 {
        self.busiest.clamp(ROWS_MIN, ROWS_MAX)
    }

    fn columns(self) -> usize {
        (self.rows() * COLUMNS_PER_ROW) as usize
    }
}

/// Properties of [`Tally`].
#[derive(Clone, PartialEq, Properties)]
pub struct TallyProps {
    /// The requests since the fork.
    pub requests: Requests,
    /// The requests of each of the latest seconds, oldest first.
    pub seconds: Vec<Requests>,
    pub scale: ChartScale,
}

/// Renders the counts and the chart.
#[component]
pub fn Tally(TallyProps { requests, seconds, scale }: &TallyProps) -> Html {
    use_language();
    if requests.all == 0 {
        return html! { <div class="tally"><p class="quiet">{ t!("futures-no-requests") }</p></div> };
    }

    let shown = &seconds[seconds.len().saturating_sub(scale.columns())..];
    let chart = Chart::of(shown, *scale);
    let view_box = format!("0 0 {} {}", length(scale.columns() as u64), length(scale.rows()));
    let legend = if scale.busiest > ROWS_MAX {
        t!("futures-legend-bars")
    } else {
        t!("futures-legend-squares")
    };

    html! {
        <div class={classes!("tally", (requests.lost > 0).then_some("fails"))}>
            <p class="tally-count">
                <strong>{ requests.lost }</strong>{ " " }
                <b>{ t!("futures-failed") }</b>{ " " }
                <span>{ t!("web-compare-total", total = requests.all) }</span>
            </p>
            <svg viewBox={view_box} preserveAspectRatio="xMaxYMid" role="img" aria-label={legend}>
                <title>{ legend }</title>
                <path class="answered" d={chart.answered} />
                <path class="unanswered" d={chart.lost} />
                <path class="cross" d={chart.crosses} />
            </svg>
            if has_stalled(*requests, seconds) {
                <p class="quiet stalled">{ t!("futures-stalled") }</p>
            }
        </div>
    }
}

/// Returns whether the requests stopped with a failure. A client without a timeout waits two
/// minutes for a Pod that is gone, so a whole outage can count as one failed request.
fn has_stalled(requests: Requests, seconds: &[Requests]) -> bool {
    let Some(last) = seconds.iter().rposition(|second| second.all > 0) else {
        return requests.lost > 0;
    };
    seconds[last].lost > 0 && seconds.len() - last > STALLED_SECONDS
}

/// Returns the length of a row or column of squares.
fn length(squares: u64) -> f64 {
    squares as f64 * PITCH - (PITCH - SQUARE)
}

/// The path data of a chart. Failed requests are at the bottom of their column.
#[derive(Default)]
struct Chart {
    answered: String,
    lost: String,
    crosses: String,
}

impl Chart {
    fn of(seconds: &[Requests], scale: ChartScale) -> Chart {
        let mut chart = Chart::default();
        for (column, second) in seconds.iter().enumerate() {
            let x = column as f64 * PITCH;
            if scale.busiest > ROWS_MAX {
                chart.add_bar(x, *second, scale)
            } else {
                chart.add_squares(x, *second, scale)
            }
        }
        chart
    }

    fn add_squares(&mut self, x: f64, second: Requests, scale: ChartScale) {
        for request in 0..second.all {
            let y = (scale.rows() - 1 - request) as f64 * PITCH;
            if request >= second.lost {
                add_box(&mut self.answered, x, y, SQUARE);
                continue;
            }

            add_box(&mut self.lost, x, y, SQUARE);
            // Writing to a string can't fail.
            let _ = write!(self.crosses, "M{} {}l10 10m0-10-10 10", x + 7.0, y + 7.0);
        }
    }

    fn add_bar(&mut self, x: f64, second: Requests, scale: ChartScale) {
        let bottom = length(scale.rows());
        let height = |count: u64| bottom * count as f64 / scale.busiest as f64;

        if second.all > second.lost {
            let top = bottom - height(second.all);
            add_box(&mut self.answered, x, top, height(second.all - second.lost));
        }
        if second.lost > 0 {
            add_box(&mut self.lost, x, bottom - height(second.lost), height(second.lost));
        }
    }
}

/// Adds a box that is as wide as a square. The path's stroke rounds its corners.
fn add_box(path: &mut String, x: f64, y: f64, height: f64) {
    /// Half of `stroke-width` in futures.css.
    const STROKE: f64 = 4.0;
    let width = SQUARE - 2.0 * STROKE;
    let height = (height - 2.0 * STROKE).max(0.0);
    let _ = write!(path, "M{} {:.1}h{width}v{height:.1}h-{width}z", x + STROKE, y + STROKE);
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Checks the numbers of answered boxes, failed boxes and crosses for seconds of `(all, lost)`.
    #[track_caller]
    fn check(seconds: &[(u64, u64)], expected: [usize; 3]) {
        let scale = ChartScale { busiest: seconds.iter().map(|(all, _)| *all).max().unwrap() };
        let seconds: Vec<Requests> =
            seconds.iter().map(|&(all, lost)| Requests { all, lost }).collect();

        let Chart { answered, lost, crosses } = Chart::of(&seconds, scale);
        assert_eq!([answered, lost, crosses].map(|path| path.matches('M').count()), expected);
    }

    #[test]
    fn only_a_long_pause_after_a_failure_is_explained() {
        let [answered, failed] = [0, 1].map(|lost| Requests { all: 1, lost });
        let stalls = |sent: &[Requests], idle_seconds| {
            has_stalled(failed, &[sent, &vec![Requests::default(); idle_seconds]].concat())
        };

        assert!(stalls(&[answered, failed], 5));
        assert!(stalls(&[], 30));
        assert!(!stalls(&[answered, failed], 4));
        assert!(!stalls(&[failed, answered], 5));
    }

    #[test]
    fn each_request_is_a_square() {
        check(&[(3, 0), (0, 0), (6, 2)], [7, 2, 2]);
    }

    #[test]
    fn busy_seconds_are_bars() {
        check(&[(300, 0), (7, 7), (40, 1)], [2, 2, 0]);
    }
}
