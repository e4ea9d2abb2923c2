//! Assigns the page's functions to its modules, by static analysis.
//!
//! The page can't wait for a missing function as the worker does, so a profile isn't enough. Instead,
//! it calls deferred code only through marked entry points, after checking that their module has loaded.

use std::collections::{BTreeMap, BTreeSet};

use anyhow::{Result, ensure};

use crate::binary::Binary;
use crate::marker::{self, ENTRY_MARKER, MODULES, REST};
use crate::statics::Statics;

/// Returns the functions of each module but the last. With the modules that it needs, each has all that
/// its entry points can reach through direct calls, function pointers and vtables.
pub fn profiles(wasm: &[u8], linked: &[u8], statics: &Statics) -> Result<Vec<BTreeSet<u32>>> {
    let linked = Graph::read(linked)?;
    let code =
        |function: &u32| linked.binary.bodies[(function - linked.binary.imported) as usize].range();
    let slots = |functions: &BTreeSet<u32>| statics.relocated_slots(functions.iter().map(code));

    assign(wasm, statics, &|module| slots(&linked.search(module, &slots)))
}

/// In optimized code, a number can look like a pointer to deferred code. So a slot counts only if it
/// is among a module's `possible_slots`, which come from the linker's relocations.
fn assign(
    wasm: &[u8],
    statics: &Statics,
    possible_slots: &dyn Fn(usize) -> BTreeSet<u32>,
) -> Result<Vec<BTreeSet<u32>>> {
    let graph = Graph::read(wasm)?;
    let mut module_of = BTreeMap::new();

    for module in 0..REST {
        let possible = possible_slots(module);
        let slots = |functions: &BTreeSet<u32>| {
            let constants = functions.iter().flat_map(|function| &graph.nodes[function].constants);
            &statics.slots(&constants.copied().collect()) & &possible
        };

        let ancestors = marker::needs(module);
        for function in graph.search(module, &slots) {
            let owner = module_of.entry(function).or_insert(module);
            while *owner != module && !ancestors.contains(owner) {
                *owner = marker::index(MODULES[*owner].1);
            }
        }
    }

    let mut profiles = vec![BTreeSet::new(); REST];
    for (function, module) in module_of {
        profiles[module].insert(function);
    }
    Ok(profiles)
}

/// The call graph of the functions that a binary defines.
struct Graph<'a> {
    binary: Binary<'a>,
    nodes: BTreeMap<u32, Node>,
}

struct Node {
    callees: Vec<u32>,
    constants: BTreeSet<u32>,
    /// The module that this function is an entry point to. The exports are those of the first.
    entry_to: Option<usize>,
}

/// Returns the table slots that some functions can call.
type SlotFinder<'a> = dyn Fn(&BTreeSet<u32>) -> BTreeSet<u32> + 'a;

impl<'a> Graph<'a> {
    fn read(wasm: &'a [u8]) -> Result<Self> {
        let binary = Binary::read(wasm)?;
        let mut nodes = BTreeMap::new();

        for function in binary.defined() {
            let constants = binary.constants(std::iter::once(function))?;
            let markers = constants.range(ENTRY_MARKER..=ENTRY_MARKER + REST as u32);
            let mut modules = markers
                .map(|marker| (marker - ENTRY_MARKER) as usize)
                .chain(binary.exported.contains(&function).then_some(0));
            let entry_to = modules.next();
            ensure!(
                modules.next().is_none(),
                "function {function} is an entry point to two modules"
            );

            let callees = binary.calls(function)?.into_keys().collect();
            nodes.insert(function, Node { callees, constants, entry_to });
        }
        Ok(Graph { binary, nodes })
    }

    /// Returns what the entry points of a module and its ancestors reach without passing any other.
    fn search(&self, module: usize, slots: &SlotFinder<'_>) -> BTreeSet<u32> {
        let table: BTreeMap<u32, u32> = self.binary.places.iter().copied().collect();
        let is_inner =
            |function: &&u32| self.nodes.get(function).is_some_and(|node| node.entry_to.is_none());

        // The optimizer can move a pointer from a caller in an ancestor to the entry point that it calls.
        let loaded = [marker::needs(module), vec![module]].concat();
        let is_root =
            |function: &u32| self.nodes[function].entry_to.is_some_and(|it| loaded.contains(&it));
        let mut queue: Vec<u32> = self.binary.defined().filter(is_root).collect();

        let mut reached = BTreeSet::new();
        while !queue.is_empty() {
            while let Some(function) = queue.pop() {
                if reached.insert(function) {
                    queue.extend(self.nodes[&function].callees.iter().filter(is_inner));
                }
            }
            let pointed = slots(&reached).into_iter().filter_map(|slot| table.get(&slot));
            queue.extend(pointed.filter(is_inner).filter(|function| !reached.contains(*function)));
        }
        reached
    }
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
        check_module(bodies, "bg", expected);
    }

    fn check_module(bodies: &[&[Instruction]], name: &str, expected: &[u32]) {
        let mut profiles = assign(&module(bodies), &statics(), &|_| [1].into()).unwrap();
        assert_eq!(Vec::from_iter(profiles.remove(marker::index(name))), expected, "{name}");
    }

    const fn entry_to(name: &str) -> Instruction<'static> {
        I32Const(ENTRY_MARKER as i32 + marker::index(name) as i32)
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

    const MARKER: Instruction = entry_to("rest");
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
        assert_eq!(profiles(&wasm, &wasm, &statics()).unwrap()[0], [0].into());
    }

    #[test]
    fn shared_code_goes_to_the_lowest_common_ancestor() {
        let pod = [entry_to("pod"), Call(4), Call(5), Call(6)];
        let job = [entry_to("job"), Call(5)];
        let playground = [entry_to("playground"), Call(6)];
        let bodies: &[&[Instruction]] = &[&[Call(1)], &pod, &job, &playground, &[], &[], &[]];

        check_module(bodies, "bg", &[0, 6]);
        check_module(bodies, "scene", &[5]);
        check_module(bodies, "pod", &[1, 4]);
    }

    #[test]
    fn the_last_module_uses_code_where_it_is() {
        check_module(&[&[], &[entry_to("pod"), Call(3)], &[MARKER, Call(3)], &[]], "pod", &[1, 3]);
    }

    #[test]
    fn a_small_number_is_not_a_pointer_to_a_vtable_method() {
        check(&[&[I32Const(1)], &[]], &[0]);
    }
}
