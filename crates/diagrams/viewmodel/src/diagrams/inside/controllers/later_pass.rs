//! Finds the pass in which a controller compared again after it had acted.

use std::sync::Arc;

use base::Duration;
use cluster::decisions::Decision;

use super::{Inside, of_controller, reconciliation_of};

/// How long the loop shows the pass that acted. The next one follows within milliseconds.
const ACTION_SHOWN: Duration = Duration::millis(2_500);

/// Returns the controller's latest pass over the object of `acted`, if that only reported a status.
/// A decision that the user has stepped to or is previewing stays as it is.
pub fn after(inside: &Inside<'_>, acted: &Decision) -> Option<Arc<Decision>> {
    let report = reconciliation_of(acted).filter(|report| !report.comparisons.is_empty())?;
    if inside.pinned.is_some() {
        return None;
    }

    // This query stays tracked, and usually has the answer, while one for the key costs a replay.
    let passes = of_controller(report.controller).succeeded();
    let latest = inside.latest(passes.clone()).filter(|it| it.position > acted.position)?;
    let is_preview = inside.source.previewed_command().is_some();
    if is_preview || inside.cx.now < acted.position.at + ACTION_SHOWN {
        return None;
    }

    let key = report.key.clone();
    let has_key = move |pass: &Decision| reconciliation_of(pass).is_some_and(|it| it.key == key);
    let pass = if has_key(&latest) {
        latest
    } else {
        inside.latest(passes.after(acted.position).filter(report.key.to_string(), has_key))?
    };
    let later = reconciliation_of(&pass)?;
    (later.is_routine() && !later.comparisons.is_empty()).then_some(pass)
}
