//! Gives each step a column, and folds the containers that don't fit.

use std::rc::Rc;

use protocol::model::inside::kubelet::{Creates, Part, Progress, Step};
use protocol::{Item, Kind};

use super::{Drawing, part_of};
use crate::area::{Area, count_fitting};
use crate::diagrams::area::children;

/// The number of steps that aren't containers.
pub const FIXED: usize = 2;
/// One column for a container, and one for those that are folded.
const CONTAINER_COLUMNS_MIN: usize = 2;
/// The widths of such a step and of a container, in a roomy pane and in a small one.
const ROOMY_WIDTHS: (f64, f64) = (76.0, 88.0);
const WIDTHS: (f64, f64) = (56.0, 66.0);

/// A step above what it creates, or several folded containers.
pub struct Column<'a> {
    /// The column's part of the Pod.
    pub area: Area,
    /// The step's item, unless the column is folded.
    pub item: Option<&'a Rc<Item>>,
    /// The item of what the step creates.
    pub created: Option<&'a Rc<Item>>,
    /// The step, or the sum of the folded ones.
    pub step: Step,
    /// The number of folded containers.
    pub folded: usize,
}

/// Divides an area among the steps.
pub fn arrange<'a>(drawing: &Drawing<'a>, area: Area) -> Vec<Column<'a>> {
    let column = |item: &'a Rc<Item>| {
        let Part::Step(step) = part_of(item)? else { return None };
        let child = |kind| children(drawing.board, Some(&item.key), kind).next();
        let created = child(Kind::Container).or_else(|| child(Kind::Object));
        Some(Column { area, item: Some(item), created, step: *step, folded: 0 })
    };
    let steps = children(drawing.board, Some(&drawing.item.key), Kind::Object);
    let mut columns: Vec<Column<'a>> = steps.filter_map(column).collect();
    base::sort::by_key(&mut columns, |column| column.item.map(|item| item.rank));

    let (fixed_w, container_w) = if drawing.is_roomy { ROOMY_WIDTHS } else { WIDTHS };
    let capacity =
        count_fitting(area.w - FIXED as f64 * fixed_w, container_w, 0.0).max(CONTAINER_COLUMNS_MIN);
    if columns.len() > FIXED + capacity {
        let containers = columns.split_off(FIXED);
        columns.extend(fold(containers, capacity - 1));
    }

    let weight = |column: &Column<'_>| match column.step.creates {
        Creates::Volumes => fixed_w - 2.0,
        Creates::Sandbox => fixed_w + 4.0,
        Creates::Container(_) => container_w,
    };
    let weights: Vec<f64> = columns.iter().map(weight).collect();
    for (column, area) in columns.iter_mut().zip(area.columns(&weights, 0.0)) {
        column.area = area;
    }
    columns
}

fn has(step: &Step, test: fn(Progress) -> bool) -> bool {
    test(step.progress) || step.pull.is_some_and(test)
}

fn has_failed(step: &Step) -> bool {
    has(step, |progress| progress == Progress::Failed)
}

fn is_working(step: &Step) -> bool {
    has(step, |progress| matches!(progress, Progress::Working(_)))
}

/// Keeps the `count` most important containers, failing ones first. One column stands for the
/// others, and fails if any of them does.
fn fold(containers: Vec<Column<'_>>, count: usize) -> Vec<Column<'_>> {
    let mut order: Vec<usize> = (0..containers.len()).collect();
    base::sort::by_key(&mut order, |index| {
        let Column { step, created, .. } = &containers[*index];
        let has_handle = created.is_some_and(|item| !item.handles.is_empty());
        (!has_failed(step), !step.is_current, !is_working(step), !has_handle)
    });
    let (kept, hidden) = order.split_at(count);

    let steps = || hidden.iter().map(|index| &containers[*index].step);
    let progress = if steps().any(has_failed) {
        Progress::Failed
    } else if steps().any(is_working) {
        Progress::Working(None)
    } else {
        let mut all = steps().map(|step| step.progress);
        all.find(|progress| *progress != Progress::Done).unwrap_or(Progress::Done)
    };

    // Containers that still wait come after those that are drawn, and all others before them.
    let place = match progress {
        Progress::Waiting => hidden.iter().max().copied(),
        _ => hidden.iter().min().copied(),
    };
    let mut columns = Vec::new();
    for (index, column) in containers.into_iter().enumerate() {
        if kept.contains(&index) {
            columns.push(column);
        } else if Some(index) == place {
            let step = Step { pull: None, progress, is_current: false, ..column.step };
            columns.push(Column {
                item: None,
                created: None,
                step,
                folded: hidden.len(),
                ..column
            });
        }
    }
    columns
}
