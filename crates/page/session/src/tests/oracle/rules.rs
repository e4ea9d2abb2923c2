//! The rule of each summary, with the operations that lead to the less common ones.
//!
//! A rule reads the API server and the simulated machines. It never calls `diagnosis`, `viewmodel` or
//! the predicates of `api`.

mod components;
mod network;
mod overview;
pub mod shop;
mod workloads;

use super::claim::Rule;
use super::messages::ENGLISH;
use super::operations::Operation;

/// Returns the rules of all summaries.
pub fn summaries() -> impl Iterator<Item = &'static Rule> {
    [overview::RULES, workloads::RULES, network::RULES, shop::RULES]
        .into_iter()
        .chain(components::RULES)
        .flatten()
}

/// Returns the operations that were written for particular summaries.
pub fn operations() -> impl Iterator<Item = &'static Operation> {
    [overview::OPERATIONS, workloads::OPERATIONS, network::OPERATIONS, components::OPERATIONS]
        .into_iter()
        .flatten()
}

#[test]
fn every_summary_has_exactly_one_rule() {
    let mut errors = Vec::new();
    for id in ENGLISH.keys().filter(|id| id.starts_with("summary-")) {
        let count = summaries().filter(|(known, _)| known == id).count();
        if count != 1 {
            errors.push(format!("{id} has {count} rules"));
        }
    }
    for (id, _) in summaries() {
        if !id.starts_with("summary-") || !ENGLISH.contains_key(*id) {
            errors.push(format!("{id} has a rule, but is no summary"));
        }
    }
    assert!(errors.is_empty(), "\n{}", errors.join("\n"));
}
