//! A step that shows two futures: the cluster with the step's first action, and without it.

use base::Str;
use cluster::{Command, Entry};

use crate::check::Check;
use crate::file;
use crate::read::Fields;

/// The two sides of a step. The next step continues from the changed one.
#[derive(Clone, Debug, PartialEq)]
pub struct StepFutures {
    /// Whether the change removes what the switches stand for, so that the changed side is "Off".
    pub removes: bool,
    /// The number of requests that each side must get during the step, if the sentence names it.
    pub requests: Option<u64>,
    /// The side with the change.
    pub changed: StepFuture,
    /// The side without it.
    pub unchanged: StepFuture,
}

/// One side of a step.
#[derive(Clone, Debug, PartialEq)]
pub struct StepFuture {
    /// The title.
    pub title: Str,
    /// Whether some of its requests must fail. Otherwise, none may.
    pub fails: bool,
    /// What is true of this side only. The step's own checks apply to both.
    pub checks: Vec<Check>,
}

/// Returns what the side without a change logs in its place. A command is replaced by one that does
/// nothing, because later entries refer to shell sessions by number.
pub fn without_change(change: &Entry) -> Option<Entry> {
    let opens_session = matches!(change.command, Command::Terminal(_) | Command::Apply(_));
    opens_session.then(|| Entry { at: change.at, command: Command::Terminal("true".into()) })
}

pub(super) fn read(fields: Fields<'_>) -> Option<StepFutures> {
    let removes = fields.flag("removes");
    let requests = fields.integer("requests", 0, i64::MAX).map(i64::unsigned_abs);
    let changed = fields.required_object("changed").and_then(read_side);
    let unchanged = fields.required_object("unchanged").and_then(read_side);
    fields.finish();

    Some(StepFutures { removes, requests, changed: changed?, unchanged: unchanged? })
}

fn read_side(fields: Fields<'_>) -> Option<StepFuture> {
    let title = fields.required_text("title");
    let fails = fields.flag("fails");
    let checks = fields.objects("checks").into_iter().filter_map(file::check).collect();
    fields.finish();

    Some(StepFuture { title: title?, fails, checks })
}
