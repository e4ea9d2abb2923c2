//! Lays out the CronJob diagram: the CronJob, a time axis, and a region for each run. Time goes
//! from left to right, or in a narrow pane from top to bottom.

mod timeline;

use std::rc::Rc;

use i18n::t;
use protocol::model::cronjob::{self as model, CronJob, Outcome};
use protocol::model::job::{Job, Phase};
use protocol::{HandleKind, Item, Kind, Listing, Model, StatusIcon};

use super::area::{children, model};
use super::header::{Field, Header};
use super::job::completions::Completions;
use super::job::{look, progress_text};
use super::overflow::{hide, listing, unsent};
use crate::area::Area;
use crate::board::Board;
use crate::painter::Painter;
use crate::scene::{Scene, Size};
use crate::shapes::{Control, Heading, Look, REGION_RADIUS};
use crate::style::{Ink, T12, T13, T15, T20, T28};
use crate::text::{fit, width_of};
use timeline::Timeline;

/// From this height below the header, the runs of a narrow diagram are stacked.
const STACKED_FROM_H: f64 = 200.0;
const GAP: f64 = 10.0;
const PADDING: f64 = 9.0;
const JOB_H_MIN: f64 = 72.0;
const JOB_W_MAX: f64 = 420.0;
/// The heights of stacked runs, with and without a Job.
const STACKED_JOB_H: f64 = 100.0;
const STACKED_NO_JOB_H: f64 = 52.0;
/// The most of the width that one Job may demand.
const JOB_W_SHARE_MAX: f64 = 0.66;
/// The width of a Job's title apart from its text.
const TITLE_ICONS_W: f64 = 56.0;
const NO_JOB_W: f64 = 120.0;
/// The next run's share of the width, and its limits.
const UPCOMING_W_SHARE: f64 = 0.16;
const UPCOMING_W_MIN: f64 = 100.0;
const UPCOMING_W_MAX: f64 = 170.0;
/// From this height, a run without a Job has an icon.
const ICON_FROM_H: f64 = 130.0;

const HEADER_GAP: f64 = 8.0;
const ROOMY_TITLE_H: f64 = 52.0;
const TITLE_H: f64 = 42.0;

/// A Job, or a scheduled time without one.
#[derive(Clone, Copy)]
struct Run<'a> {
    item: &'a Rc<Item>,
    model: &'a model::Run,
}

impl<'a> Run<'a> {
    fn job(self) -> Option<&'a Job> {
        match &self.model.outcome {
            Outcome::Scheduled(job) | Outcome::Manual(job) => Some(job),
            Outcome::NoJob | Outcome::Upcoming => None,
        }
    }

    fn is_upcoming(self) -> bool {
        self.model.outcome == Outcome::Upcoming
    }

    /// Returns the minimum width of the run's region, or its height when stacked.
    fn length(self, board: &Board, body: Area, is_stacked: bool) -> f64 {
        match (self.job(), is_stacked) {
            (Some(_), true) => STACKED_JOB_H,
            (None, true) => STACKED_NO_JOB_H,
            (Some(job), false) => {
                let title_w = width_of(&progress_text(job), T13.bold()) + TITLE_ICONS_W;
                let pods_w = Completions::of(board, self.item, job).named_w();
                (title_w.max(pods_w) + 2.0 * PADDING).min(body.w * JOB_W_SHARE_MAX)
            }
            (None, false) if self.is_upcoming() => {
                (body.w * UPCOMING_W_SHARE).clamp(UPCOMING_W_MIN, UPCOMING_W_MAX)
            }
            (None, false) => NO_JOB_W,
        }
    }
}

/// Lays out the CronJob diagram.
pub fn layout(board: &Board, size: Size) -> Scene {
    let mut scene = Scene::default();
    let Some(item) = children(board, None, Kind::CronJob).next() else { return scene };
    let cron = model!(item, CronJob);
    let area = Area::of(board, size);

    let card = header(item, &cron, area).draw(&mut scene, board, area);
    let below = area.below(card.bottom() + HEADER_GAP);
    let is_stacked = area.is_narrow() && below.h >= STACKED_FROM_H;
    let (timeline, body) = Timeline::split(below, is_stacked);
    let body = body.at_least(JOB_H_MIN);

    let all = runs(board, item);
    if all.is_empty() {
        let region = below.at_least(JOB_H_MIN);
        scene.painter().region(region, Look::Absent);
        scene.painter().paragraph(region, t!("cronjob-label-no-jobs"), T15.quiet());
        return area.finish(scene, board, body.bottom());
    }
    let placed = place(board, &all, body, is_stacked);

    let table = Listing { filter: item.name.clone(), ..listing("Job", &item.namespace, "") };
    let mut hidden = unsent(board, Some(&item.key), table);
    let is_placed = |run: &Run<'_>| placed.iter().any(|(shown, _)| shown.item.key == run.item.key);
    for run in all.iter().filter(|run| run.job().is_some() && !is_placed(run)) {
        hide(&mut hidden, run.item);
    }
    timeline.draw(&mut scene, &cron, &placed, hidden);

    for (run, area) in placed {
        if run.job().is_some() {
            scene.painter().shows_of(area, &item.key, "spec.jobTemplate");
        } else if run.is_upcoming() {
            scene.painter().shows_of(area, &item.key, "spec.schedule");
        }

        match run.job() {
            Some(job) => draw_job(&mut scene, board, run.item, job, area),
            None => scene.object(run.item, area, REGION_RADIUS, &mut |painter, area| {
                painter.region(area, Look::Absent);
                if run.is_upcoming() {
                    draw_upcoming(painter, &cron, area)
                } else {
                    draw_no_job(painter, run.item, area)
                }
            }),
        }
    }
    area.finish(scene, board, body.bottom())
}

fn header<'a>(item: &'a Rc<Item>, cron: &'a CronJob, area: Area) -> Header<'a> {
    /// From this width, the schedule's description follows its chip instead of labeling it.
    const CAPTION_FROM_W: f64 = 840.0;
    const LONG_LABEL_FROM_W: f64 = 400.0;

    let schedule = Control::chip(&cron.schedule, item.handle(HandleKind::Schedule));
    let schedule = |label| Field { label, control: schedule, path: "spec.schedule" };
    let mut fields = match cron.description.as_str() {
        "" => vec![schedule(t!("cronjob-label-schedule"))],
        words if area.w < CAPTION_FROM_W => vec![schedule(words)],
        words => {
            vec![schedule(""), Field { label: "", control: Control::Caption(words), path: "" }]
        }
    };

    let suspend =
        Control::Switch { is_on: cron.is_suspended, handle: item.handle(HandleKind::Suspend) };
    // On a phone, the short label keeps the controls in one row.
    let label = if area.w < LONG_LABEL_FROM_W {
        t!("cronjob-label-run")
    } else {
        t!("cronjob-label-run-now")
    };
    let run_now = Control::Button { label, handle: item.handle(HandleKind::RunNow) };
    fields.push(Field {
        label: t!("cronjob-label-suspend"),
        control: suspend,
        path: "spec.suspend",
    });
    fields.push(Field { label: "", control: run_now, path: "" });
    Header { fields, ..Header::new(item, "CronJob") }
}

/// Returns the runs, newest first.
fn runs<'a>(board: &'a Board, cron: &Item) -> Vec<Run<'a>> {
    let of_kind = |kind| children(board, Some(&cron.key), kind);
    let run = |item: &'a Rc<Item>| match &item.model {
        Model::CronRun(model) => Some(Run { item, model }),
        _ => None,
    };
    let mut runs: Vec<Run<'a>> =
        of_kind(Kind::Job).chain(of_kind(Kind::Cell)).filter_map(run).collect();
    base::sort::by_key(&mut runs, |run| std::cmp::Reverse(run.model.at));
    runs
}

/// Chooses the runs that fit, and returns them with their regions, oldest first.
fn place<'a>(board: &Board, all: &[Run<'a>], body: Area, is_stacked: bool) -> Vec<(Run<'a>, Area)> {
    let length = |run: &Run<'_>| run.length(board, body, is_stacked);
    let mut spare = GAP + if is_stacked { body.h } else { body.w };
    let mut shown: Vec<Run<'a>> = Vec::new();
    let mut is_full = false;
    for run in by_importance(all) {
        // An older Job never takes the place that a newer one didn't get.
        let fits = length(&run) + GAP <= spare && !(is_full && run.job().is_some());
        is_full |= !fits && run.job().is_some();
        if fits {
            spare -= length(&run) + GAP;
            shown.push(run);
        }
    }
    base::sort::by_key(&mut shown, |run| run.model.at);

    // The Jobs share the spare space, and the last run takes what they can't use.
    let jobs = shown.iter().filter(|run| run.job().is_some()).count().max(1);
    let grown = |run: &Run<'_>| match run.job() {
        Some(_) => (length(run) + spare / jobs as f64).min(JOB_W_MAX),
        None => length(run),
    };
    let mut lengths: Vec<f64> = shown.iter().map(grown).collect();
    let unused = spare + shown.iter().map(length).sum::<f64>() - lengths.iter().sum::<f64>();
    if let Some(last) = lengths.last_mut() {
        *last += unused;
    }

    let areas = if is_stacked { body.rows(&lengths, GAP) } else { body.columns(&lengths, GAP) };
    shown.into_iter().zip(areas).collect()
}

/// How much a run deserves space, from most to least.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Rank {
    Upcoming,
    LatestJob,
    LatestWithoutJob,
    RunningOrFailed,
    OtherJob,
    OlderWithoutJob,
}

/// Orders runs by their [`Rank`], after the subject. Those of one rank stay newest first.
fn by_importance<'a>(all: &[Run<'a>]) -> Vec<Run<'a>> {
    let mut ranked = Vec::new();
    let mut jobs = 0;
    let mut skipped = 0;
    for &run in all {
        let rank = match run.job() {
            None if run.is_upcoming() => Rank::Upcoming,
            None => {
                skipped += 1;
                match skipped {
                    1 => Rank::LatestWithoutJob,
                    2 => Rank::OlderWithoutJob,
                    // More than two would only repeat the same reason.
                    _ => continue,
                }
            }
            Some(job) => {
                jobs += 1;
                match job.phase {
                    _ if jobs == 1 => Rank::LatestJob,
                    Phase::Running | Phase::Failed => Rank::RunningOrFailed,
                    Phase::Suspended | Phase::Complete => Rank::OtherJob,
                }
            }
        };
        ranked.push((rank, run));
    }

    base::sort::by_key(&mut ranked, |(rank, run)| (!run.item.is_subject, *rank));
    ranked.into_iter().map(|(_, run)| run).collect()
}

fn draw_job(scene: &mut Scene, board: &Board, item: &Rc<Item>, job: &Job, area: Area) {
    const HEADING_H: f64 = 36.0;
    const HEADING_ICON_W: f64 = 32.0;
    const MARK: f64 = 20.0;
    const ROOMY_FROM_H: f64 = 190.0;

    let title_h = if area.h >= ROOMY_FROM_H { ROOMY_TITLE_H } else { TITLE_H };
    scene.object(item, area, REGION_RADIUS, &mut |painter, area| {
        painter.region(area, look(job));

        let (title, _) = area.inset(PADDING + 1.0).split_top(title_h, 0.0);
        let (mark, text) = title.split_right(MARK, 4.0);
        if matches!(job.phase, Phase::Complete | Phase::Failed) {
            painter.mark(item.state.mark, mark.x, mark.center_y() - mark.w / 2.0, mark.w);
        }

        let caption_w = text.w - HEADING_ICON_W;
        let mut caption = format!("Job {}", item.name);
        if width_of(&caption, T12) > caption_w {
            caption = fit(&item.name, caption_w, T12);
        }
        let heading = Heading { glyph: "k-job", caption: &caption, name: &progress_text(job) };
        painter.heading(text.centered(text.w, HEADING_H), heading);
    });

    let (_, pods) = area.inset(PADDING).split_top(title_h, 0.0);
    Completions::of(board, item, job).draw(scene, pods);
}

/// Draws the countdown to the next run.
fn draw_upcoming(painter: &mut Painter, cron: &CronJob, area: Area) {
    const LARGE_FROM_H: f64 = 72.0;
    const MARK: f64 = 30.0;
    const CLOCK: f64 = 38.0;
    /// How far an icon moves the text down, and how far above the text each icon starts.
    const ICON_SHIFT: f64 = 20.0;
    const MARK_RISE: f64 = 68.0;
    const CLOCK_RISE: f64 = 72.0;
    /// The distance of each line from the middle of the text.
    const LARGE_OFFSET: f64 = 15.0;
    const OFFSET: f64 = 10.0;

    let (caption, value, color) = if cron.is_suspended {
        (t!("cronjob-label-no-jobs"), t!("cronjob-label-suspended"), Ink::Quiet)
    } else {
        (t!("cronjob-label-next"), cron.countdown.as_str(), Ink::Time)
    };
    let text_w = area.w - 12.0;
    let sizes: &[_] = if area.h >= LARGE_FROM_H { &[T28, T20, T15] } else { &[T20, T15] };
    let fitting = sizes.iter().find(|size| width_of(value, size.bold()) <= text_w);
    let size = fitting.copied().unwrap_or(T12);

    let has_icon = area.h >= ICON_FROM_H;
    let (x, y) = (area.center_x(), area.center_y() + if has_icon { ICON_SHIFT } else { 0.0 });
    if has_icon && cron.is_suspended {
        painter.mark(StatusIcon::Off, x - MARK / 2.0, y - MARK_RISE, MARK);
    } else if has_icon {
        painter.glyph_as(
            "h-clock",
            x - CLOCK / 2.0,
            y - CLOCK_RISE,
            (CLOCK, CLOCK),
            "line-icon time-ink",
        );
    }

    let offset = if area.h >= LARGE_FROM_H { LARGE_OFFSET } else { OFFSET };
    painter.label_if_fits((x, y - offset - 1.0), text_w, caption, T13.quiet().centered());
    painter.label((x, y + offset - 1.0), text_w, value, size.bold().centered().ink(color));
}

/// Draws why a scheduled time has no Job.
fn draw_no_job(painter: &mut Painter, item: &Item, area: Area) {
    const WORD_H: f64 = 20.0;
    const MARK: f64 = 26.0;
    const NOTE_H_MAX: f64 = 50.0;
    const ICON_H: f64 = 34.0;
    /// The height that the note leaves to the word and the margins.
    const REST_H: f64 = 30.0;

    let state = &item.state;
    let note_h = if state.note.is_empty() { 0.0 } else { (area.h - REST_H).min(NOTE_H_MAX) };
    let icon_h = if area.h >= ICON_FROM_H { ICON_H } else { 0.0 };
    let (icon, text) =
        area.inset(7.0).centered(area.w, icon_h + WORD_H + note_h).split_top(icon_h, 0.0);
    let (word, note) = text.split_top(WORD_H, 0.0);

    if icon_h > 0.0 {
        painter.mark(state.mark, icon.center_x() - MARK / 2.0, icon.y, MARK);
    }
    let color = if state.mark == StatusIcon::Pending { Ink::Warning } else { Ink::Normal };
    let style = T15.bold().centered().ink(color);
    painter.label(word.center(), word.w, &state.word, style);

    // A note that needs several lines is left out rather than cut.
    if note_h >= NOTE_H_MAX - 1.0 || width_of(&state.note, T12) <= note.w {
        painter.paragraph(note, &state.note, T12.quiet());
    }
}
