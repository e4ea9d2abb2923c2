//! Draws a Job's completions as pills, above its count of failures. A failure that has been retried
//! shrinks to its mark, before the Pod that replaced it.

use std::rc::Rc;

use i18n::t;
use protocol::model::job::{Job, Phase};
use protocol::{Item, Kind, Model, Overflow, StatusIcon};

use crate::area::{Area, count_fitting};
use crate::board::Board;
use crate::diagrams::area::{children, model};
use crate::diagrams::fitting::TileSpec;
use crate::diagrams::overflow::{hide, listing, unsent};
use crate::diagrams::pods::PodGrid;
use crate::goals::is_outline;
use crate::scene::{Folding, Scene};
use crate::shapes::{Look, PillStyle, STATUS_PILL_H, pill_width};
use crate::style::{Ink, T12, T13, T14, T15};
use crate::text::width_of;

/// The preferred ratio of a pill's width to its height.
const PILL_ASPECT: f64 = 4.5;
const PILL_W_STEP: f64 = 16.0;
/// The width that must be left over for the arrows to show the backoff.
const ROOMY_SPARE_W: f64 = 40.0;
const BUTTON_H: f64 = 28.0;
/// From this height, the count of failures has a higher row.
const ROOMY_FROM_H: f64 = 170.0;
const ROOMY_FOOTER_H: f64 = 30.0;
const FOOTER_H: f64 = 24.0;
const LARGE_FOOTER_FROM_W: f64 = 400.0;

/// A range of pill heights.
struct Level {
    h_min: f64,
    h_max: f64,
    gap: f64,
}

const LARGE: Level = Level { h_min: 48.0, h_max: 68.0, gap: 8.0 };
const LOW: Level = Level { h_min: STATUS_PILL_H, h_max: LARGE.h_min, gap: 5.0 };
/// These pills have neither a status line nor a knob.
const NAME_ONLY: Level = Level { h_min: 24.0, h_max: STATUS_PILL_H - 1.0, gap: 4.0 };
/// The levels of detail, largest first.
const LEVELS: [Level; 3] = [LARGE, LOW, NAME_ONLY];

const PILL_W_MAX: f64 = 300.0;
/// A longer name is shortened rather than given a wider pill.
const NAMED_W_MAX: f64 = 230.0;
/// The width of the arrow between two attempts, without and with the backoff above it.
const ARROW_W: f64 = 18.0;
const LABELED_ARROW_W: f64 = 52.0;
const RETRY_W: f64 = 170.0;

/// A Job's completions.
pub struct Completions<'a> {
    /// The key of the Job.
    key: String,
    job: &'a Job,
    /// Whether the Job is terminating, and so creates no Pod.
    is_terminating: bool,
    rows: Vec<Row<'a>>,
    /// The Pods that the worker didn't send, and the table that lists all of them.
    unsent: Overflow,
}

/// One completion, and the Pods that attempted it, oldest first.
struct Row<'a> {
    completion: &'a Rc<Item>,
    attempts: Vec<&'a Rc<Item>>,
}

impl Row<'_> {
    /// Returns how many of the oldest attempts are only counted, in the first of `positions` marks.
    fn counted(&self, positions: usize) -> usize {
        let earlier = self.attempts.len() - 1;
        if earlier > positions { earlier - positions + 1 } else { 0 }
    }

    /// Returns whether the subject would only be counted if the row were drawn in an area.
    fn hides_subject(&self, area: Area) -> bool {
        let Some(last) = self.attempts.last() else { return false };
        let marks_w = area.w - last_pill_w(last, area.h);
        let positions = count_fitting(marks_w, area.h + ARROW_W, 0.0).max(1);
        self.attempts[..self.counted(positions)].iter().any(|pod| pod.is_subject)
    }
}

impl<'a> Completions<'a> {
    /// Collects the completions of the Job `item`.
    pub fn of(board: &'a Board, item: &Item, job: &'a Job) -> Completions<'a> {
        let mut outlines = Vec::new();
        let row = |completion: &'a Rc<Item>| {
            let mut attempts: Vec<_> = children(board, Some(&completion.key), Kind::Pod).collect();
            outlines.extend(attempts.extract_if(.., |pod| is_outline(pod)));
            base::sort::by_key(&mut attempts, |pod| pod.rank);
            Row { completion, attempts }
        };
        let mut rows: Vec<Row<'a>> =
            children(board, Some(&item.key), Kind::Cell).map(row).collect();
        base::sort::by_key(&mut rows, |row| row.completion.rank);

        // The outline of a lesson's goal belongs to a completion that has no Pod yet.
        for (row, outline) in rows.iter_mut().filter(|row| row.attempts.is_empty()).zip(outlines) {
            row.attempts.push(outline);
        }

        let unsent = unsent(board, Some(&item.key), listing("Pod", &item.namespace, &job.selector));
        Completions {
            key: item.key.clone(),
            job,
            is_terminating: item.is_terminating,
            rows,
            unsent,
        }
    }

    /// Returns the width at which one column of low pills shows every name.
    pub fn named_w(&self) -> f64 {
        self.row_w_min(LOW.h_min)
    }

    /// Draws the completions in an area that is at least 30 pixels high.
    pub fn draw(&self, scene: &mut Scene, area: Area) {
        let (footer, with_footer) =
            area.split_bottom(if area.h >= ROOMY_FROM_H { ROOMY_FOOTER_H } else { FOOTER_H }, 0.0);
        let without_footer = area.split_bottom(6.0, 0.0).1;

        // The count of failures gives way before the Pods lose their names.
        let (areas, has_footer) = if let Some(areas) = self.place(with_footer) {
            (Some(areas), true)
        } else if let Some(areas) = self.place(without_footer) {
            (Some(areas), false)
        } else {
            (None, with_footer.h >= NAME_ONLY.h_min)
        };

        match areas {
            Some(areas) => {
                for (row, area) in self.rows.iter().zip(areas) {
                    self.draw_row(scene, row, area);
                }
            }
            None => self.draw_folded(scene, if has_footer { with_footer } else { without_footer }),
        }
        if has_footer {
            self.draw_failures(scene, footer);
        }
    }

    /// Returns the largest rows that fit and show the subject.
    fn place(&self, area: Area) -> Option<Vec<Area>> {
        if self.unsent.hidden > 0 {
            return None;
        }

        LEVELS.iter().find_map(|level| {
            // A single completion has the whole width for its attempts.
            let w_max =
                if self.rows.len() == 1 { area.w } else { PILL_W_MAX + level.h_max + ARROW_W };
            let least = (self.row_w_min(level.h_min).min(area.w), level.h_min);
            let spec = TileSpec { least, aspect: PILL_ASPECT, gap: level.gap, always: 0 };
            // A narrow area has lower pills, which leave more of their width to the name.
            let h_max = (area.w / 7.0).clamp(52.0, LARGE.h_max).min(level.h_max);
            let areas = spec.areas(self.rows.len(), area, (w_max, h_max))?;

            let hides_subject =
                self.rows.iter().zip(&areas).any(|(row, at)| row.hides_subject(*at));
            (!hides_subject).then_some(areas)
        })
    }

    fn row_w_min(&self, h: f64) -> f64 {
        let pills = self.rows.iter().filter_map(|row| row.attempts.last());
        let named_w = pills.map(|pod| pill_width(pod, h)).fold(0.0, f64::max);
        // Steps keep the grid from changing with the letters of each random suffix.
        let pill_w =
            ((named_w / PILL_W_STEP).ceil() * PILL_W_STEP).clamp(3.6 * h + 24.0, NAMED_W_MAX);

        let has_retries = self.rows.iter().any(|row| row.attempts.len() > 1);
        pill_w + if has_retries { h + ARROW_W } else { 0.0 }
    }

    fn draw_row(&self, scene: &mut Scene, row: &Row<'_>, area: Area) {
        let is_alone = self.rows.len() == 1;
        let Some((last, earlier)) = row.attempts.split_last() else {
            let area = if is_alone { area.centered(PILL_W_MAX, area.h) } else { area };
            return self.draw_vacancy(scene, row.completion, area);
        };

        let pill_w = last_pill_w(last, area.h);
        let mark = area.h;
        let marks_w = |arrow_w: f64| earlier.len() as f64 * (mark + arrow_w);
        let retry = model!(row.completion, Completion).retry;
        let retry = (!retry.is_empty()).then(|| t!("job-label-retry", when = retry));

        // With space to spare, the next retry gets its own place, and the arrows show the backoff.
        let spare_w = area.w - pill_w - ROOMY_SPARE_W - marks_w(LABELED_ARROW_W);
        let is_roomy = is_alone && area.h >= LARGE.h_min && spare_w >= 0.0;
        let shows_retry = is_roomy && retry.is_some() && spare_w >= RETRY_W + LABELED_ARROW_W;
        let arrow_w = if is_roomy { LABELED_ARROW_W } else { ARROW_W };
        let retry_w = if shows_retry { RETRY_W + arrow_w } else { 0.0 };

        let used_w = if is_alone { marks_w(arrow_w) + PILL_W_MAX + retry_w } else { area.w };
        let (next, chain) = area.centered(used_w, area.h).split_right(retry_w, 0.0);
        let positions = count_fitting(chain.w - pill_w, mark + arrow_w, 0.0).max(1);
        let pill = self.draw_earlier(scene, row, chain, positions, arrow_w);

        let pill_retry = if shows_retry { None } else { retry.clone() };
        let detail = pill_retry.or_else(|| self.detail(row, last));
        scene.pod(last, pill, PillStyle { detail: detail.as_deref(), ..PillStyle::default() });
        scene.stand_in(&row.completion.key, &last.key);

        if shows_retry && let Some(retry) = retry {
            let (arrow, next) = next.split_left(arrow_w, 0.0);
            draw_arrow(scene, arrow, "");
            scene.painter().placeholder(next, "");
            let style = T15.bold().centered().ink(Ink::Time);
            scene.painter().label(next.center(), next.w, &retry, style);
        }
    }

    /// Draws the attempts before the last in at most `positions` marks, from the left of an area.
    /// Returns the rest of the area.
    fn draw_earlier(
        &self,
        scene: &mut Scene,
        row: &Row<'_>,
        mut area: Area,
        positions: usize,
        arrow_w: f64,
    ) -> Area {
        let size = area.h;
        let earlier = row.attempts.len() - 1;
        let counted = row.counted(positions);

        for position in counted.saturating_sub(1)..earlier {
            let (mark, rest) = area.split_left(size, 0.0);
            let mark = mark.centered(size, size);
            if position + 1 == counted {
                let mut oldest = self.unsent.clone();
                for pod in row.attempts[..counted].iter() {
                    hide(&mut oldest, pod);
                }
                let button = mark.centered(size, BUTTON_H);
                scene.more([button.x, button.y, button.w, button.h], oldest);
            } else {
                scene.pod_mark(row.attempts[position], mark);
            }

            let arrow;
            (arrow, area) = rest.split_left(arrow_w, 0.0);
            draw_arrow(scene, arrow, &model!(row.attempts[position + 1], Attempt).waited);
        }
        area
    }

    /// Returns the second line of a completion's latest Pod, if it isn't the usual status.
    fn detail(&self, row: &Row<'_>, pod: &Item) -> Option<String> {
        let status = &pod.state.word;
        match (pod.state.mark, model!(pod, Attempt).exit_code) {
            (StatusIcon::Succeeded, _) if row.attempts.len() > 1 => {
                Some(t!("job-label-retry-completed").into())
            }
            (StatusIcon::Failed, Some(code)) => Some(t!("job-label-exit", status, code)),
            // Readiness means nothing to a Job.
            (StatusIcon::Ready, _) => Some(status.clone()),
            _ => None,
        }
    }

    /// Draws a completion that has no Pod.
    fn draw_vacancy(&self, scene: &mut Scene, completion: &Rc<Item>, area: Area) {
        const MARK: f64 = 16.0;
        /// The width beside the centered caption from which the mark fits.
        const MARK_MARGINS: f64 = 64.0;

        let is_done = completion.state.mark == StatusIcon::Succeeded;
        let status = match self.job.phase {
            _ if is_done => t!("job-label-pod-deleted"),
            _ if self.is_terminating => t!("drawing-no-pod"),
            Phase::Running | Phase::Suspended => t!("drawing-pod-not-created"),
            // The controller deletes the running Pods of a Job that fails, so there may have been
            // one.
            Phase::Complete | Phase::Failed => t!("drawing-no-pod"),
        };
        let indexed = t!("job-label-index", index = completion.rank, status);
        let shows_index = self.job.is_indexed && width_of(&indexed, T13) <= area.w - 16.0;

        scene.object(completion, area, area.h / 2.0, &mut |painter, area| {
            let caption = if shows_index { &indexed } else { status };
            painter.placeholder(area, caption);
            if is_done && width_of(caption, T13) + MARK_MARGINS <= area.w {
                painter.mark(StatusIcon::Succeeded, 12.0, area.center_y() - MARK / 2.0, MARK);
            }
        });
    }

    /// Draws all Pods alike, most of them as dots.
    fn draw_folded(&self, scene: &mut Scene, area: Area) {
        scene.folding = scene.folding.max(Folding::Dots);

        let pods = self.rows.iter().flat_map(|row| &row.attempts);
        let slots = pods.filter(|pod| pod.model != Model::DeletedPod).map(|pod| Some(*pod));
        let is_waiting = |row: &&Row<'_>| row.completion.state.mark == StatusIcon::Plain;
        let missing = match self.job.phase {
            _ if self.is_terminating => 0,
            Phase::Running | Phase::Suspended => self.rows.iter().filter(is_waiting).count(),
            Phase::Complete | Phase::Failed => 0,
        };

        let unsent = self.unsent.clone();
        let grid = PodGrid { slots: slots.collect(), missing, unsent, ..PodGrid::default() };
        let running = |pod: &Item| PillStyle {
            detail: (pod.state.mark == StatusIcon::Ready).then_some("Running"),
            ..PillStyle::default()
        };
        grid.place(area).draw(scene, &running);
    }

    /// Draws `0 failures, 6 retries allowed`.
    fn draw_failures(&self, scene: &mut Scene, row: Area) {
        let job = self.job;
        let failures = match job.restarts {
            count @ 1.. if job.failed == 0 => t!("job-label-restarts", count),
            _ => t!("job-label-failures", count = job.failed),
        };
        let mut retries = t!("job-label-retries", failures, count = job.retries_allowed);
        if job.has_retries_per_index {
            retries = t!("job-label-per-index", retries);
        }

        let size = if row.w >= LARGE_FOOTER_FROM_W { T14 } else { T12 };
        let color = if job.phase == Phase::Failed { Ink::Failed } else { Ink::Quiet };
        let path = if job.has_retries_per_index {
            "spec.backoffLimitPerIndex"
        } else {
            "spec.backoffLimit"
        };
        scene.painter().shows_of(row, &self.key, path);
        let center = row.center();
        let style = size.ink(color).centered();
        scene.painter().first_label(center, row.w, &[&retries, &failures], style);
    }
}

/// Returns the least width of the latest attempt's pill, in a row of height `h`.
fn last_pill_w(pod: &Item, h: f64) -> f64 {
    pill_width(pod, h.min(LOW.h_min)).min(NAMED_W_MAX)
}

/// Draws the arrow from one attempt to the next, with the time between them if that fits.
fn draw_arrow(scene: &mut Scene, area: Area, waited: &str) {
    let painter = scene.painter();
    let y = area.center_y();
    painter.pointed(&[(area.x + 4.0, y), (area.right() - 2.0, y)], 8.0, Look::Normal.class());
    let style = T12.bold().centered().ink(Ink::Time);
    painter.label_if_fits((area.center_x(), y - 14.0), area.w - 6.0, waited, style);
}
