//! Splits a binary into a primary module and small ones that link in any order, on their first call.
//!
//! Until a function has loaded, its table slot holds a stub from `web/loader/stubs.js`, which loads
//! its module and repeats the call. So results don't depend on when a module arrives.

use std::collections::BTreeSet;

use anyhow::Result;
use wasm_encoder::{CustomSection, Section};

use crate::binary::{Binary, CallGraph};
use crate::plan::{Part, Plan};

/// The position of the module that has the snapshot and no code.
pub const SNAPSHOT_MODULE: usize = 1;
/// The amount of code in each module of unprofiled functions.
const REST_BYTES: usize = 160_000;
/// A function with this many callers belongs to no single feature.
const HELPER_CALLERS_MIN: usize = 4;

/// Returns a part for each group of functions, followed by parts for the functions in none.
pub fn parts(binary: &Binary, mut groups: Vec<BTreeSet<u32>>) -> Result<Vec<Part>> {
    let profiled_count = groups.len();
    let profiled: BTreeSet<u32> = groups.iter().flatten().copied().collect();
    let roots = binary.places.iter().map(|(_, function)| *function).chain(binary.defined());

    let mut bytes = REST_BYTES;
    for function in by_feature(&binary.call_graph()?, roots) {
        if function < binary.imported || profiled.contains(&function) {
            continue;
        }
        if bytes >= REST_BYTES {
            groups.push(BTreeSet::new());
            bytes = 0;
        }
        bytes += binary.size(function);
        groups.last_mut().expect("a group was added").insert(function);
    }

    let part = |(index, functions)| {
        let name = match index {
            0 => "bg".to_owned(),
            SNAPSHOT_MODULE => "snapshot".to_owned(),
            _ if index < profiled_count => format!("part{index}"),
            _ => format!("rest{index}"),
        };
        Part { name, functions, needs: if index == 0 { vec![] } else { vec![0] } }
    };
    Ok(groups.into_iter().enumerate().map(part).collect())
}

/// Orders functions depth first, which keeps a feature together. Shared helpers come last.
fn by_feature(calls: &CallGraph, roots: impl DoubleEndedIterator<Item = u32>) -> Vec<u32> {
    let mut callers = vec![0; calls.len()];
    for callee in calls.iter().flat_map(|callees| callees.keys()) {
        callers[*callee as usize] += 1;
    }

    let mut order = Vec::new();
    let mut is_seen = vec![false; calls.len()];
    let mut stack: Vec<u32> = roots.rev().collect();
    while let Some(function) = stack.pop() {
        if !std::mem::replace(&mut is_seen[function as usize], true) {
            order.push(function);
            stack.extend(calls[function as usize].keys());
        }
    }

    order.sort_by_key(|function| callers[*function as usize] >= HELPER_CALLERS_MIN);
    order
}

/// Appends the custom section from which the loader generates its stubs. It's JSON with the encoded
/// function types, and each slot's type and module. Both are 0 for a slot that needs no stub.
pub fn append_stub_list(plan: &Plan, primary: &mut Vec<u8>) {
    let size = plan.table(plan.binary.pointers).initial as usize;
    let mut types = vec![0; size];
    let mut modules = vec![0; size];
    for &(slot, function) in &plan.slots {
        let module = plan.module_of[function as usize];
        if module > 0 {
            types[slot as usize] = plan.binary.types[function as usize];
            modules[slot as usize] = module;
        }
    }

    let signatures = &plan.binary.signatures;
    let json =
        format!(r#"{{"signatures":{signatures:?},"types":{types:?},"modules":{modules:?}}}"#);
    append_section("stubs", json.replace(' ', "").as_bytes(), primary);
}

/// Appends a custom section to a module.
pub fn append_section(name: &str, data: &[u8], module: &mut Vec<u8>) {
    CustomSection { name: name.into(), data: data.into() }.append_to(module);
}

#[cfg(test)]
mod tests {
    use super::*;

    fn check(callees: &[&[u32]], expected: &[u32]) {
        let once_each = |callees: &&[u32]| callees.iter().map(|callee| (*callee, 1)).collect();
        let calls: Vec<_> = callees.iter().map(once_each).collect();
        assert_eq!(by_feature(&calls, 0..calls.len() as u32), expected);
    }

    #[test]
    fn a_function_is_followed_by_its_callees() {
        check(&[&[2], &[3], &[4], &[], &[0]], &[0, 2, 4, 1, 3]);
    }

    #[test]
    fn a_shared_helper_comes_last() {
        check(&[&[1], &[], &[1], &[1], &[1]], &[0, 2, 3, 4, 1]);
    }
}
