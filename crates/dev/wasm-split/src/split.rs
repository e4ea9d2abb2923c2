//! Splits a wasm module into a primary module, needed at startup, and others that load later, in
//! order.
//!
//! They share their memory, globals and function table. A module imports functions from earlier
//! ones, and calls those of later ones through the table. Until a function has loaded, its slot
//! holds a host stub that loads the next module and repeats the call, so results don't depend on
//! when it arrives. Read-only data loads with the first module that can reach it.

use std::collections::{BTreeMap, BTreeSet};

use anyhow::Result;
use wasm_encoder::reencode::{Error, Reencode, utils};
use wasm_encoder::{
    CodeSection, ConstExpr, CustomSection, DataSection, ElementSection, Elements, EntityType,
    ExportKind, ExportSection, FunctionSection, GlobalSection, ImportSection, Instruction,
    MemorySection, Module, TableSection, TableType,
};
use wasmparser::{
    CodeSectionReader, CustomSectionReader, DataSectionReader, ElementSectionReader,
    ExportSectionReader, FunctionSectionReader, GlobalSectionReader, ImportSectionReader,
    MemorySectionReader, Operator, TableSectionReader,
};

use crate::binary::{Binary, Outcome, encoded};
use crate::plan::{Plan, Slot};
use crate::statics::Statics;

/// The import module for stubs, which are named after their table slots.
const LATE: &str = "late";
/// The import module for the exports of all earlier modules.
const EARLIER: &str = "first";

/// What the table slot of a function holds until that has loaded.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Placeholder {
    /// A stub that the host provides.
    Stub,
    /// Nothing, for a program that never calls such a function.
    Null,
}

/// Returns one module for each set of functions in `profiles`, and one for the rest.
pub fn split(
    wasm: &[u8],
    profiles: &[BTreeSet<u32>],
    statics: &Statics,
    placeholder: Placeholder,
) -> Result<Vec<Vec<u8>>> {
    let binary = Binary::read(wasm)?;
    let plan = Plan::new(&binary, profiles, statics)?;

    let shared: BTreeSet<u32> = plan.imports.iter().flatten().copied().collect();
    let mut shared = Vec::from_iter(shared);
    shared.sort_by_key(|function| plan.module_of[*function as usize]);
    let export_names = shared.into_iter().zip((0..).map(|number| name("", number))).collect();

    (0..=profiles.len())
        .map(|module| encoded(&mut Writer::new(&plan, module, placeholder, &export_names), wasm))
        .collect()
}

/// Returns the export name for an item shared with a later module. The number is in base 36,
/// so it doesn't collide with the module's existing exports.
fn name(kind: &str, mut number: u32) -> String {
    let mut digits = Vec::new();
    loop {
        digits.extend(char::from_digit(number % 36, 36));
        number /= 36;
        if number == 0 {
            return kind.chars().chain(digits.into_iter().rev()).collect();
        }
    }
}

/// Re-encodes the binary as one of its modules.
struct Writer<'a> {
    plan: &'a Plan<'a>,
    module: usize,
    /// The name of each function that a later module imports.
    export_names: &'a BTreeMap<u32, String>,
    /// The table slots that this module fills.
    slots: Vec<&'a Slot>,
    /// One of those slots for each function that needs a stub.
    stubs: Vec<&'a Slot>,
    /// A map from original function indices to new ones.
    indices: BTreeMap<u32, u32>,
}

impl<'a> Writer<'a> {
    fn new(
        plan: &'a Plan<'a>,
        module: usize,
        placeholder: Placeholder,
        export_names: &'a BTreeMap<u32, String>,
    ) -> Self {
        let owner = |slot: &Slot| plan.module_of[slot.function as usize];
        let needs_stub = |slot: &Slot| {
            placeholder == Placeholder::Stub && slot.first_user == module && owner(slot) > module
        };
        let slots = plan.slots.iter().filter(|slot| owner(slot) == module || needs_stub(slot));

        // In slot order, so that names and indices ascend together, which compresses well.
        let mut seen = BTreeSet::new();
        let stubs: Vec<_> =
            slots.clone().filter(|slot| needs_stub(slot) && seen.insert(slot.function)).collect();

        let host_imports = if module == 0 { plan.binary.imported } else { 0 };
        let functions = (0..host_imports)
            .chain(plan.imports[module].iter().copied())
            .chain(stubs.iter().map(|slot| slot.function))
            .chain(plan.functions_in(module));
        let indices = functions.zip(0..).collect();
        Writer { plan, module, export_names, slots: slots.collect(), stubs, indices }
    }

    fn is_primary(&self) -> bool {
        self.module == 0
    }

    fn owner(&self, function: u32) -> usize {
        self.plan.module_of[function as usize]
    }

    /// Lists the tables, memory and globals that the primary module exports and the others import.
    fn common(&self) -> Vec<(String, ExportKind, u32)> {
        let binary = self.plan.binary;
        let table = |at| if at == binary.pointers { "table".to_owned() } else { name("T", at) };
        let tables = (0..binary.tables.len() as u32).map(|at| (table(at), ExportKind::Table, at));
        let memories = [(name("M", 0), ExportKind::Memory, 0)];
        let globals =
            (0..binary.globals.len() as u32).map(|at| (name("G", at), ExportKind::Global, at));
        tables.chain(memories).chain(globals).collect()
    }
}

impl Reencode for Writer<'_> {
    type Error = anyhow::Error;

    fn function_index(&mut self, function: u32) -> std::result::Result<u32, Error<Self::Error>> {
        let unknown = || {
            Error::UserError(anyhow::anyhow!("function {function} is not available in this module"))
        };
        self.indices.get(&function).copied().ok_or_else(unknown)
    }

    /// Keeps only the `target_features` section, which wasm-opt reads.
    fn parse_custom_section(
        &mut self,
        module: &mut Module,
        section: CustomSectionReader<'_>,
    ) -> Outcome {
        if section.name() == "target_features" {
            module.section(&CustomSection {
                name: section.name().into(),
                data: section.data().into(),
            });
        }
        Ok(())
    }

    fn parse_import_section(
        &mut self,
        imports: &mut ImportSection,
        section: ImportSectionReader<'_>,
    ) -> Outcome {
        let binary = self.plan.binary;
        let kind = |function: u32| EntityType::Function(binary.types[function as usize]);
        if self.is_primary() {
            utils::parse_import_section(self, imports, section)?;
        }
        for function in &self.plan.imports[self.module] {
            imports.import(EARLIER, &self.export_names[function], kind(*function));
        }
        for slot in &self.stubs {
            imports.import(LATE, &name("", slot.index), kind(slot.function));
        }
        if self.is_primary() {
            return Ok(());
        }

        for (name, what, at) in self.common() {
            let kind = match what {
                ExportKind::Table => EntityType::Table(self.table_type(self.plan.table(at))?),
                ExportKind::Memory => EntityType::Memory(self.memory_type(binary.memory)?),
                _ => EntityType::Global(self.global_type(binary.globals[at as usize])?),
            };
            imports.import(EARLIER, &name, kind);
        }
        Ok(())
    }

    fn parse_function_section(
        &mut self,
        functions: &mut FunctionSection,
        _: FunctionSectionReader<'_>,
    ) -> Outcome {
        for function in self.plan.functions_in(self.module) {
            functions.function(self.plan.binary.types[function as usize]);
        }
        Ok(())
    }

    fn parse_table_section(
        &mut self,
        tables: &mut TableSection,
        _: TableSectionReader<'_>,
    ) -> Outcome {
        let count = if self.is_primary() { self.plan.binary.tables.len() } else { 0 };
        for table in 0..count as u32 {
            let kind: TableType = self.table_type(self.plan.table(table))?;
            tables.table(kind);
        }
        Ok(())
    }

    fn parse_memory_section(
        &mut self,
        memories: &mut MemorySection,
        section: MemorySectionReader<'_>,
    ) -> Outcome {
        if self.is_primary() {
            utils::parse_memory_section(self, memories, section)
        } else {
            Ok(())
        }
    }

    fn parse_global_section(
        &mut self,
        globals: &mut GlobalSection,
        section: GlobalSectionReader<'_>,
    ) -> Outcome {
        if self.is_primary() { utils::parse_global_section(self, globals, section) } else { Ok(()) }
    }

    fn parse_export_section(
        &mut self,
        exports: &mut ExportSection,
        section: ExportSectionReader<'_>,
    ) -> Outcome {
        if self.is_primary() {
            utils::parse_export_section(self, exports, section)?;
            for (name, kind, at) in self.common() {
                exports.export(&name, kind, at);
            }
        }

        for (function, name) in self.export_names {
            if self.owner(*function) == self.module {
                exports.export(name, ExportKind::Func, self.indices[function]);
            }
        }
        Ok(())
    }

    fn parse_element_section(
        &mut self,
        elements: &mut ElementSection,
        _: ElementSectionReader<'_>,
    ) -> Outcome {
        let table = Some(self.plan.binary.pointers).filter(|table| *table > 0);
        for run in self.slots.chunk_by(|slot, next| slot.index + 1 == next.index) {
            let start = ConstExpr::i32_const(run[0].index as i32);
            let functions = run.iter().map(|slot| self.indices[&slot.function]).collect();
            elements.active(table, &start, Elements::Functions(functions));
        }
        Ok(())
    }

    fn data_count(&mut self, _: u32) -> std::result::Result<u32, Error<Self::Error>> {
        Ok(self.plan.data(self.module).len() as u32)
    }

    fn parse_data_section(&mut self, data: &mut DataSection, _: DataSectionReader<'_>) -> Outcome {
        for (address, bytes) in self.plan.data(self.module) {
            data.active(0, &ConstExpr::i32_const(address as i32), bytes);
        }
        Ok(())
    }

    fn parse_code_section(&mut self, code: &mut CodeSection, _: CodeSectionReader<'_>) -> Outcome {
        let binary = self.plan.binary;
        for caller in self.plan.functions_in(self.module) {
            let body = &binary.bodies[(caller - binary.imported) as usize];
            let mut function = self.new_function_with_parsed_locals(body)?;
            for operator in body.get_operators_reader()? {
                match operator? {
                    Operator::Call { function_index: far } if self.owner(far) > self.module => {
                        function
                            .instruction(&Instruction::I32Const(self.plan.call_slots[&far] as i32));
                        function.instruction(&Instruction::CallIndirect {
                            type_index: binary.types[far as usize],
                            table_index: binary.pointers,
                        });
                    }
                    operator => drop(function.instruction(&self.instruction(operator)?)),
                }
            }
            code.function(&function);
        }
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use std::borrow::Cow;

    use wasm_encoder::{Function, MemoryType, RefType, TypeSection, ValType};
    use wasmparser::Validator;

    use super::*;
    use crate::statics::tests::statics;

    /// The function indices in [`program`].
    const LOG: u32 = 0;
    const MAIN: u32 = 1;
    const LARGE: u32 = 2;
    const POINTED: u32 = 3;
    const SMALL: u32 = 4;

    /// Builds a module whose `main` calls a large and a small function. A third function is in the
    /// table. The large one and the third call the host's `log`. `main` refers to the second static.
    fn program() -> Vec<u8> {
        let mut types = TypeSection::new();
        types.ty().function([], []);
        let mut imports = ImportSection::new();
        imports.import("host", "log", EntityType::Function(0));
        let mut functions = FunctionSection::new();
        for _ in MAIN..=SMALL {
            functions.function(0);
        }
        let mut tables = TableSection::new();
        let element_type = RefType::FUNCREF;
        let table =
            TableType { element_type, table64: false, minimum: 2, maximum: Some(2), shared: false };
        tables.table(table);
        let mut memories = MemorySection::new();
        let (minimum, page_size_log2) = (1, None);
        memories.memory(MemoryType {
            minimum,
            maximum: None,
            memory64: false,
            shared: false,
            page_size_log2,
        });
        let mut globals = GlobalSection::new();
        let kind =
            wasm_encoder::GlobalType { val_type: ValType::I32, mutable: true, shared: false };
        globals.global(kind, &ConstExpr::i32_const(7));
        let mut exports = ExportSection::new();
        exports.export("main", ExportKind::Func, MAIN);
        let mut elements = ElementSection::new();
        elements.active(
            None,
            &ConstExpr::i32_const(1),
            Elements::Functions(Cow::Borrowed(&[POINTED])),
        );
        let mut code = CodeSection::new();
        for (calls, times) in
            [(vec![LARGE, SMALL], 1), (vec![LOG, POINTED], 40), (vec![LOG], 40), (vec![], 0)]
        {
            let mut function = Function::new([]);
            if calls.contains(&LARGE) {
                function
                    .instruction(&Instruction::I64Const(1150 << 32))
                    .instruction(&Instruction::Drop);
            }
            for _ in 0..times {
                for call in &calls {
                    function.instruction(&Instruction::Call(*call));
                }
                function
                    .instruction(&Instruction::GlobalGet(0))
                    .instruction(&Instruction::GlobalSet(0));
            }
            code.function(function.instruction(&Instruction::End));
        }
        let mut module = Module::new();
        module
            .section(&types)
            .section(&imports)
            .section(&functions)
            .section(&tables)
            .section(&memories);
        module.section(&globals).section(&exports).section(&elements).section(&code);
        module.section(DataSection::new().active(0, &ConstExpr::i32_const(1000), [7; 400]));
        module.finish()
    }

    fn split_in_two(called: BTreeSet<u32>, statics: &Statics) -> [Vec<u8>; 2] {
        split(&program(), &[called], statics, Placeholder::Stub).unwrap().try_into().unwrap()
    }

    /// Splits the program in three, and checks the slots that each module fills.
    fn check_slots(second: u32, placeholder: Placeholder, expected: [&[u32]; 3]) {
        let profiles = [[MAIN].into(), [second].into()];
        let modules = split(&program(), &profiles, &statics(), placeholder).unwrap();
        let slots = modules.iter().map(|module| {
            Validator::new().validate_all(module).unwrap();
            Vec::from_iter(Binary::read(module).unwrap().places.iter().map(|(slot, _)| *slot))
        });
        assert_eq!(Vec::from_iter(slots), expected);
    }

    #[test]
    fn the_second_module_has_stubs_for_its_calls_to_the_third() {
        check_slots(LARGE, Placeholder::Stub, [&[2], &[2, 3], &[1, 3]]);
    }

    #[test]
    fn the_third_module_imports_from_the_second() {
        check_slots(POINTED, Placeholder::Stub, [&[2], &[1], &[2]]);
    }

    #[test]
    fn without_stubs_each_slot_is_filled_once() {
        check_slots(LARGE, Placeholder::Null, [&[], &[2], &[1, 3]]);
    }

    #[test]
    fn both_modules_are_valid_and_partition_the_functions() {
        for called in [
            vec![],
            vec![MAIN],
            vec![MAIN, LARGE],
            vec![POINTED],
            vec![MAIN, LARGE, POINTED, SMALL],
        ] {
            let halves = split_in_two(called.iter().copied().collect(), &statics());
            halves.iter().for_each(|half| drop(Validator::new().validate_all(half).unwrap()));
            let [first, rest] =
                halves.each_ref().map(|half| wasmparser::Parser::new(0).parse_all(half));
            let bodies = |half: &mut dyn Iterator<Item = _>| {
                half.filter(|part| matches!(part, Ok(wasmparser::Payload::CodeSectionEntry(_))))
                    .count()
            };
            assert_eq!(bodies(&mut { first }) + bodies(&mut { rest }), 4, "{called:?}");
        }
    }

    #[test]
    fn startup_and_tiny_functions_stay_in_the_primary_module() {
        let program = program();
        let binary = Binary::read(&program).unwrap();
        let plan = Plan::new(&binary, &[[MAIN].into()], &Statics::default()).unwrap();
        assert_eq!(plan.module_of, [0, 0, 1, 1, 0]);
        assert_eq!(plan.call_slots, [(LARGE, 2)].into());
        assert_eq!(plan.imports[1], [LOG].into());
        assert_eq!(plan.table(0).initial, 3);
    }

    #[test]
    fn secondary_functions_are_imported_as_stubs() {
        let [first, rest] = split_in_two([MAIN].into(), &Statics::default());
        let first = Binary::read(&first).unwrap();
        let late = |function: &u32| (1..first.imported).contains(function);
        assert!(first.places.iter().all(|(_, function)| late(function)), "{:?}", first.places);
        let names = |wasm: &[u8]| {
            let imports = wasmparser::Parser::new(0).parse_all(wasm).find_map(|part| match part {
                Ok(wasmparser::Payload::ImportSection(section)) => Some(section.into_imports()),
                _ => None,
            });
            let names = imports
                .into_iter()
                .flatten()
                .map(|import| import.map(|it| format!("{}.{}", it.module, it.name)));
            names.collect::<Result<Vec<_>, _>>().unwrap()
        };
        assert_eq!(
            names(&split_in_two([MAIN].into(), &Statics::default())[0]),
            ["host.log", "late.1", "late.2"]
        );
        assert_eq!(names(&rest), ["first.0", "first.table", "first.M0", "first.G0"]);
    }

    #[test]
    fn data_and_slots_that_startup_cannot_reach_load_with_the_secondary_module() {
        let [first, rest] = split_in_two([MAIN].into(), &statics());
        let (first, rest) = (Binary::read(&first).unwrap(), Binary::read(&rest).unwrap());
        assert_eq!(first.data, [(1000, &[[0; 100], [7; 100], [0; 100], [0; 100]].concat()[..])]);
        assert_eq!(rest.data, [(1000, &[7; 100][..]), (1200, &[7; 200])]);
        let slots =
            |binary: &Binary| binary.places.iter().map(|(slot, _)| *slot).collect::<Vec<_>>();
        assert_eq!((slots(&first), slots(&rest)), (vec![2], vec![1, 2]));
    }

    #[test]
    fn data_and_slots_that_the_heap_of_a_snapshot_points_to_load_first() {
        let mut memory = vec![0; 2 << 16];
        memory[..1400].fill(7);
        memory[70_000..70_004].copy_from_slice(&1250_u32.to_le_bytes());
        let wasm = crate::snapshot::with_memory(&program(), &memory).unwrap();

        let modules = split(&wasm, &[[MAIN].into()], &statics(), Placeholder::Stub).unwrap();
        Validator::new().validate_all(&modules[0]).unwrap();
        let first = Binary::read(&modules[0]).unwrap();

        memory[1000..1100].fill(0);
        memory[1300..1400].fill(0);
        assert_eq!(first.memory.initial, 2);
        assert_eq!(first.data, [(1000, &memory[1000..])]);
        assert_eq!(first.places[0].0, 1);
    }

    #[test]
    fn an_instrumented_module_is_valid_and_has_a_flag_per_function() {
        let marked = crate::instrument::instrument(&program()).unwrap();
        Validator::new().validate_all(&marked).unwrap();
        assert_eq!(Binary::read(&marked).unwrap().globals.len(), 1 + 4);
    }
}
