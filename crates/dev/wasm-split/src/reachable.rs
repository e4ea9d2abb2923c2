//! Finds the functions that can run before the secondary module loads, by static analysis.
//!
//! The page can't wait for a missing function as the worker does, so a profile isn't enough. Instead,
//! it calls deferred code only through marked entry points, after checking that the module has loaded.

use std::collections::{BTreeMap, BTreeSet};

use anyhow::Result;

use crate::binary::Binary;
use crate::marker::ENTRY_MARKER;
use crate::statics::Statics;

/// Returns the functions that the exports can reach without passing an entry point, through direct
/// calls, function pointers and vtables.
///
/// In optimized code, a number can look like a pointer to deferred code. So a slot counts only if it
/// is among the `possible_slots`.
pub fn before_entry_points(
    wasm: &[u8],
    statics: &Statics,
    possible_slots: &BTreeSet<u32>,
) -> Result<BTreeSet<u32>> {
    let binary = Binary::read(wasm)?;
    search(&binary, &|_, constants| &statics.slots(constants) & possible_slots)
}

/// Returns the table slots that can be called before an entry point, from the linker's relocations.
pub fn early_slots(linked: &[u8], statics: &Statics) -> Result<BTreeSet<u32>> {
    let binary = Binary::read(linked)?;
    let code = |function: &u32| binary.bodies[(function - binary.imported) as usize].range();
    let slots = |functions: &BTreeSet<u32>| statics.relocated_slots(functions.iter().map(code));
    Ok(slots(&search(&binary, &|functions, _| slots(functions))?))
}

/// Returns the slots that some functions can call, given those functions and their constants.
type SlotFinder<'a> = dyn Fn(&BTreeSet<u32>, &BTreeSet<u32>) -> BTreeSet<u32> + 'a;

fn search(binary: &Binary<'_>, slots: &SlotFinder<'_>) -> Result<BTreeSet<u32>> {
    let table: BTreeMap<u32, u32> = binary.places.iter().copied().collect();
    let (mut seen, mut reached, mut constants) =
        (BTreeSet::new(), BTreeSet::new(), BTreeSet::new());
    let mut queue: Vec<u32> = binary.exported.iter().copied().collect();
    while !queue.is_empty() {
        while let Some(function) = queue.pop() {
            if function < binary.imported || !seen.insert(function) {
                continue;
            }
            let own = binary.constants(std::iter::once(function))?;
            if !own.contains(&ENTRY_MARKER) {
                reached.insert(function);
                constants.extend(own);
                queue.extend(binary.calls(function)?.into_keys());
            }
        }
        let pointed = slots(&reached, &constants).into_iter().filter_map(|slot| table.get(&slot));
        queue.extend(
            pointed.filter(|function| **function >= binary.imported && !seen.contains(*function)),
        );
    }
    Ok(reached)
}

#[cfg(test)]
mod tests {
    use std::borrow::Cow;

    use wasm_encoder::Instruction::{self, Call, I32Const};
    use wasm_encoder::{
        CodeSection, ConstExpr, ElementSection, Elements, ExportKind, ExportSection, Function,
        FunctionSection, Module,
    };

    use super::*;
    use crate::statics::tests::statics;

    fn check(bodies: &[&[Instruction]], expected: &[u32]) {
        let reached = before_entry_points(&module(bodies), &statics(), &[1].into()).unwrap();
        assert_eq!(Vec::from_iter(reached), expected);
    }

    /// Builds a module that exports function 0, and has function 1 in slot 1.
    fn module(bodies: &[&[Instruction]]) -> Vec<u8> {
        let (mut functions, mut code) = (FunctionSection::new(), CodeSection::new());
        for body in bodies {
            functions.function(0);
            let mut function = Function::new([]);
            body.iter().for_each(|instruction| _ = function.instruction(instruction));
            code.function(function.instruction(&Instruction::End));
        }
        let mut module = Module::new();
        module.section(&functions).section(ExportSection::new().export(
            "main",
            ExportKind::Func,
            0,
        ));
        let slots = Elements::Functions(Cow::Borrowed(&[1]));
        module.section(ElementSection::new().active(None, &ConstExpr::i32_const(1), slots));
        module.section(&code);
        module.finish()
    }

    const MARKER: Instruction = I32Const(ENTRY_MARKER as i32);
    /// The address of a static that leads to slot 1.
    const VTABLE: Instruction = I32Const(1000);

    #[test]
    fn calls_and_vtables_are_followed() {
        check(&[&[Call(2)], &[Call(3)], &[VTABLE], &[], &[]], &[0, 1, 2, 3]);
    }

    #[test]
    fn an_entry_point_defers_what_only_it_uses() {
        check(&[&[Call(2), Call(3)], &[], &[MARKER, VTABLE, Call(3), Call(4)], &[], &[]], &[0, 3]);
    }

    #[test]
    fn a_number_without_a_relocation_is_not_an_address() {
        let wasm = module(&[&[VTABLE], &[]]);
        let slots = early_slots(&wasm, &statics()).unwrap();
        assert_eq!(before_entry_points(&wasm, &statics(), &slots).unwrap(), [0].into());
    }

    #[test]
    fn a_small_number_is_not_a_pointer_to_a_vtable_method() {
        check(&[&[I32Const(1)], &[]], &[0]);
    }
}
