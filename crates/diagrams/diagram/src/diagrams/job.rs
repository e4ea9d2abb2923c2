//! Lays out the Job diagram: the Job above one region with its completions.

pub mod completions;

use std::rc::Rc;

use i18n::t;
use protocol::model::job::{Job, Phase};
use protocol::{HandleKind, Item, Kind};

use super::area::{children, model};
use super::header::{ARROW_CAPTION_GAP, ARROW_W, ARROW_X, Field, Header, LONG_ARROW_FROM_H};
use crate::area::Area;
use crate::board::Board;
use crate::scene::{Scene, Size};
use crate::shapes::{Control, Look};
use crate::style::T14;
use completions::Completions;

const BODY_H_MIN: f64 = 48.0;
const PADDING: f64 = 12.0;
/// The top padding of a region that is lower than `ROOMY_FROM_H`.
const LOW_PADDING: f64 = 7.0;
const ROOMY_FROM_H: f64 = 200.0;
/// The length of the arrow to the region, with and without space to spare.
const LONG_ARROW_H: f64 = 36.0;
const ARROW_H: f64 = 24.0;

/// Lays out the Job diagram.
pub fn layout(board: &Board, size: Size) -> Scene {
    let mut scene = Scene::default();
    let Some(item) = children(board, None, Kind::Job).next() else { return scene };
    let job = model!(item, Job);
    let area = Area::of(board, size);

    let card = header(item, &job).draw(&mut scene, board, area);
    let arrow_h =
        if area.bottom() - card.bottom() >= LONG_ARROW_FROM_H { LONG_ARROW_H } else { ARROW_H };
    let body = area.below(card.bottom() + arrow_h).at_least(BODY_H_MIN);
    draw_pace(&mut scene, &job, Area { y: card.bottom(), h: arrow_h, ..area });

    scene.painter().region(body, look(&job));
    let padding = if body.h >= ROOMY_FROM_H { PADDING } else { LOW_PADDING };
    let inner = body.inset(PADDING).below(body.y + padding);
    Completions::of(board, item, &job).draw(&mut scene, inner);
    area.finish(scene, board, body.bottom())
}

/// Returns the look of a Job's region.
pub fn look(job: &Job) -> Look {
    match job.phase {
        Phase::Running => Look::Active,
        Phase::Failed => Look::Failed,
        Phase::Suspended | Phase::Complete => Look::Normal,
    }
}

/// Returns `1 of 3 completions`, or for a work queue, the number of Pods that have succeeded.
pub fn progress_text(job: &Job) -> String {
    match job.completions {
        Some(all) => t!("job-label-done", done = job.succeeded, all),
        None => t!("job-label-succeeded", done = job.succeeded),
    }
}

fn header<'a>(item: &'a Rc<Item>, job: &Job) -> Header<'a> {
    let stepper = Control::stepper(item, HandleKind::Parallelism, job.parallelism.to_string());
    Header {
        fields: vec![Field {
            label: t!("job-label-parallelism"),
            control: stepper,
            path: "spec.parallelism",
        }],
        status: progress_text(job),
        progress: job.completions.map(|all| (job.succeeded, all)),
        status_path: "spec.completions",
        ..Header::new(item, "Job")
    }
}

/// Draws the arrow from the Job to its Pods, with how many it runs at once or why it runs none.
fn draw_pace(scene: &mut Scene, job: &Job, between: Area) {
    let pace = match job.phase {
        Phase::Running => t!("job-label-at-a-time", count = job.parallelism),
        Phase::Suspended => t!("job-label-suspended").into(),
        Phase::Complete => t!("job-label-complete").into(),
        Phase::Failed => t!("job-label-failed").into(),
    };
    let with_mode = match job.completions {
        None => format!("{pace} · {}", t!("job-label-work-queue")),
        Some(_) if job.is_indexed => format!("{pace} · {}", t!("job-label-indexed")),
        Some(_) => pace.clone(),
    };

    let painter = scene.painter();
    let x = between.x + ARROW_X;
    let is_running = job.phase == Phase::Running;
    let arrow_look = if is_running { Look::Active } else { Look::Normal };
    painter.arrow(&[(x, between.y), (x, between.bottom())], arrow_look);

    let style = T14.bold().ink(look(job).ink());
    let at = (x + ARROW_CAPTION_GAP, between.center_y());
    painter.first_label(at, between.w - ARROW_W, &[&with_mode, &pace], style);
}
