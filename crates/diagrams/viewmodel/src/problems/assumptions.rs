//! Lists the simulator's assumptions as notes below the problems.

use protocol::AssumptionNote;

use crate::facts::Facts;
use crate::item::key_of;

/// The maximum number of assumptions listed.
const LISTED_MAX: usize = 30;

/// Returns the first assumptions, and the number of the others.
pub(super) fn notes(facts: &dyn Facts) -> (Vec<AssumptionNote>, u32) {
    let all = facts.assumptions();
    let notes = all.iter().take(LISTED_MAX).map(|assumption| AssumptionNote {
        key: key_of(assumption.kind, &assumption.key),
        object: match assumption.key.namespace.as_str() {
            "default" => format!("{} {}", assumption.kind.kind, assumption.key.name),
            _ => format!("{} {}", assumption.kind.kind, assumption.key),
        },
        text: assumption.message.to_string(),
    });
    (notes.collect(), all.len().saturating_sub(LISTED_MAX) as u32)
}
