//! Decides which module gets each function, table slot and range of data.

use std::collections::{BTreeMap, BTreeSet};
use std::ops::Range;

use anyhow::{Result, ensure};

use crate::binary::Binary;
use crate::statics::{Deferred, Statics};

/// The approximate extra bytes for an indirect call, and for its table slot.
const CALL_BYTES: usize = 4;
const SLOT_BYTES: usize = 8;

/// For each function, its callees with their numbers of call sites.
type CallGraph = [BTreeMap<u32, usize>];

/// The layout of a split binary. Modules are numbered in the order in which they load.
pub struct Plan<'a> {
    pub binary: &'a Binary<'a>,
    /// The module of each function.
    pub module_of: Vec<usize>,
    /// The table slot through which earlier modules call a function.
    pub call_slots: BTreeMap<u32, u32>,
    /// For each module, the functions of earlier modules that it calls.
    pub imports: Vec<BTreeSet<u32>>,
    /// The function table, in ascending order.
    pub slots: Vec<Slot>,
    /// For each module but the last, what neither it nor an earlier one can reach.
    deferred: Vec<Deferred>,
}

/// An entry of the function table.
pub struct Slot {
    pub index: u32,
    pub function: u32,
    /// The earliest module that can call through this slot.
    pub first_user: usize,
}

impl<'a> Plan<'a> {
    /// Plans one module for each set of functions in `profiles`, and one for the rest.
    pub fn new(
        binary: &'a Binary<'a>,
        profiles: &[BTreeSet<u32>],
        statics: &Statics,
    ) -> Result<Self> {
        let table = &binary.tables[binary.pointers as usize];
        let grows = table.maximum.is_some_and(|maximum| maximum != table.initial);
        ensure!(!grows, "a growable function table is not supported");
        ensure!(binary.imports_only_functions, "only function imports are supported");

        let functions = 0..binary.types.len() as u32;
        let calls = functions.map(|function| binary.calls(function)).collect::<Result<Vec<_>>>()?;
        let mut plan = Plan {
            binary,
            module_of: assign_modules(binary, &calls, profiles),
            call_slots: BTreeMap::new(),
            imports: vec![BTreeSet::new(); profiles.len() + 1],
            slots: Vec::new(),
            deferred: Vec::new(),
        };

        let mut constants = statics.mutable_words(&binary.data);
        for module in 0..profiles.len() {
            constants.extend(binary.constants(plan.functions_in(module))?);
            plan.deferred.push(statics.deferred(&constants));
        }

        plan.route_calls(&calls, table.initial as u32);
        Ok(plan)
    }

    /// Returns the functions that a module defines.
    pub fn functions_in(&self, module: usize) -> impl Iterator<Item = u32> {
        self.binary.defined().filter(move |function| self.module_of[*function as usize] == module)
    }

    /// Returns a table's type, enlarged for the new slots if it is the function table.
    pub fn table(&self, index: u32) -> wasmparser::TableType {
        let mut table = self.binary.tables[index as usize];
        if index == self.binary.pointers {
            table.initial += (self.slots.len() - self.binary.places.len()) as u64;
            table.maximum = table.maximum.map(|_| table.initial);
        }
        table
    }

    /// Returns a module's data segments, as (address, bytes). They cover what the earlier modules
    /// left out, with zeros where a later one writes.
    pub fn data(&self, module: usize) -> Vec<(u32, Vec<u8>)> {
        let later_ranges = self.deferred.get(module).map_or(&[][..], |deferred| &deferred.data);
        let mut segments = Vec::new();

        for (start, bytes) in &self.binary.data {
            let offset = |address: u32| (address.saturating_sub(*start) as usize).min(bytes.len());
            let offsets = |range: &Range<u32>| offset(range.start)..offset(range.end);
            let mut bytes = bytes.to_vec();
            later_ranges.iter().for_each(|range| bytes[offsets(range)].fill(0));

            if module == 0 {
                segments.push((*start, bytes));
                continue;
            }
            for range in self.deferred[module - 1].data.iter().map(offsets) {
                if bytes[range.clone()].iter().any(|byte| *byte != 0) {
                    segments.push((start + range.start as u32, bytes[range].to_vec()));
                }
            }
        }
        segments
    }

    /// Turns calls to earlier modules into imports, and gives those to later ones a table slot.
    fn route_calls(&mut self, calls: &CallGraph, table_size: u32) {
        let mut first_callers = BTreeMap::new();
        for (&caller_module, callees) in self.module_of.iter().zip(calls) {
            for &callee in callees.keys() {
                let callee_module = self.module_of[callee as usize];
                if callee_module < caller_module {
                    self.imports[caller_module].insert(callee);
                } else if callee_module > caller_module {
                    let first_caller = first_callers.entry(callee).or_insert(caller_module);
                    *first_caller = caller_module.min(*first_caller);
                }
            }
        }

        for &(index, function) in &self.binary.places {
            let is_unreachable = |deferred: &&Deferred| deferred.slots.contains(&index);
            let first_user = self.deferred.iter().take_while(is_unreachable).count();
            self.slots.push(Slot { index, function, first_user });

            if first_callers.get(&function).is_some_and(|caller| first_user <= *caller) {
                first_callers.remove(&function);
                self.call_slots.insert(function, index);
            }
        }

        // Keep the slots that each module fills together, so that it needs few element segments.
        let mut callees = Vec::from_iter(first_callers);
        callees.sort_by_key(|(function, caller)| (*caller, self.module_of[*function as usize]));
        for (index, (function, first_user)) in (table_size..).zip(callees) {
            self.slots.push(Slot { index, function, first_user });
            self.call_slots.insert(function, index);
        }
    }
}

/// Puts each function in the first module whose profile has it. A function that is smaller than the
/// overhead of calling it indirectly joins its callers.
fn assign_modules(binary: &Binary, calls: &CallGraph, profiles: &[BTreeSet<u32>]) -> Vec<usize> {
    let profiled_module = |function: u32| {
        if function < binary.imported || binary.exported.contains(&function) {
            return 0;
        }
        profiles.iter().take_while(|profile| !profile.contains(&function)).count()
    };
    let mut module_of: Vec<usize> = (0..calls.len() as u32).map(profiled_module).collect();

    for module in 0..profiles.len() {
        let mut call_sites = vec![0; calls.len()];
        for (_, callees) in module_of.iter().zip(calls).filter(|(caller, _)| **caller == module) {
            callees.iter().for_each(|(callee, count)| call_sites[*callee as usize] += count);
        }

        for (function, body) in (binary.imported as usize..).zip(&binary.bodies) {
            let count = call_sites[function];
            if count > 0 && body.range().len() <= count * CALL_BYTES + SLOT_BYTES {
                module_of[function] = module_of[function].min(module);
            }
        }
    }
    module_of
}
