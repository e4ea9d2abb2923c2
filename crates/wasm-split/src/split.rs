//! Splits a wasm module into a primary module, needed at startup, and a secondary one that loads
//! later.
//!
//! The two share their memory, globals and function table. The primary module calls secondary
//! functions indirectly through that table. Until the secondary module is loaded, those slots hold
//! host stubs that load it and repeat the call, so results don't depend on when it arrives.
//! Read-only data that only secondary functions can reach loads with them.

use std::borrow::Cow;
use std::collections::{BTreeMap, BTreeSet};
use std::ops::Range;

use anyhow::{Result, ensure};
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
use crate::statics::{Deferred, Statics};

/// The import module for the primary module's stubs, which are named after their table slots.
const LATE: &str = "late";
/// The import module through which the secondary module accesses the primary one.
const FIRST: &str = "first";
/// The approximate extra bytes for an indirect call, and for its table slot.
const CALL_BYTES: usize = 4;
const PLACE_BYTES: usize = 8;

/// Returns the primary and secondary modules. `called` lists the functions needed at startup.
pub fn split(wasm: &[u8], called: &BTreeSet<u32>, statics: &Statics) -> Result<[Vec<u8>; 2]> {
    let binary = Binary::read(wasm)?;
    ensure!(binary.imports_only_functions, "only function imports are supported");
    let cut = Cut::new(&binary, called, statics)?;
    let half = |is_first| encoded(&mut Half { cut: &cut, is_first }, wasm);
    Ok([half(true)?, half(false)?])
}

/// The split plan: which module each function goes in, and how calls cross between them.
struct Cut<'a> {
    binary: &'a Binary<'a>,
    /// For each function, whether it is in the primary module.
    first: Vec<bool>,
    /// The table slot of each secondary function that the primary module references.
    places: BTreeMap<u32, u32>,
    /// The keys of `places`, in slot order.
    late: Vec<u32>,
    /// The secondary functions that need a new table slot, in order.
    placed: Vec<u32>,
    /// The primary functions that the secondary module calls.
    shared: Vec<u32>,
    /// For each of the two modules, a map from original function indices to new ones.
    numbers: [BTreeMap<u32, u32>; 2],
    /// The data and the table slots that the primary module leaves empty.
    deferred: Deferred,
}

impl<'a> Cut<'a> {
    fn new(binary: &'a Binary<'a>, called: &BTreeSet<u32>, statics: &Statics) -> Result<Self> {
        let all = 0..binary.types.len() as u32;
        let calls = all.clone().map(|one| binary.calls(one)).collect::<Result<Vec<_>>>()?;
        let first = first(binary, &calls, called);
        let constants = binary.constants(binary.defined().filter(|one| first[*one as usize]))?;
        let deferred = statics.deferred(&constants);
        let mut places = BTreeMap::new();
        for (place, function) in &binary.places {
            if !first[*function as usize] && !deferred.slots.contains(place) {
                places.entry(*function).or_insert(*place);
            }
        }
        let (mut placed, mut shared) = (BTreeSet::new(), BTreeSet::new());
        for caller in all.clone() {
            for other in calls[caller as usize].keys() {
                match (first[caller as usize], first[*other as usize]) {
                    (true, false) if !places.contains_key(other) => drop(placed.insert(*other)),
                    (false, true) => drop(shared.insert(*other)),
                    _ => {}
                }
            }
        }
        let table = &binary.tables[binary.pointers as usize];
        let grows = table.maximum.is_some_and(|most| most != table.initial);
        ensure!(!grows, "a growable function table is not supported");
        places.extend(placed.iter().copied().zip(table.initial as u32..));

        let defined_in =
            |half| binary.defined().filter(|one| first[*one as usize] == half).collect::<Vec<_>>();
        // In slot order, so that names and indices ascend together, which compresses well.
        let mut late: Vec<u32> = places.keys().copied().collect();
        late.sort_unstable_by_key(|function| places[function]);
        let in_first = (0..binary.imported).chain(late.iter().copied()).chain(defined_in(true));
        let in_rest = shared.iter().copied().chain(defined_in(false));
        let numbers = [in_first.zip(0..).collect(), in_rest.zip(0..).collect()];
        let (placed, shared) = (placed.into_iter().collect(), shared.into_iter().collect());
        Ok(Self { binary, places, late, placed, shared, numbers, first, deferred })
    }

    /// Returns the deferred data, as the index of an original segment and a range of its bytes.
    fn deferred_segments(&self) -> impl Iterator<Item = (usize, Range<usize>)> {
        self.binary.data.iter().enumerate().flat_map(|(index, (start, bytes))| {
            let within = |address: u32| (address.saturating_sub(*start) as usize).min(bytes.len());
            let ranges = self.deferred.data.iter();
            let ranges = ranges.map(move |range| within(range.start)..within(range.end));
            ranges.filter(|range| !range.is_empty()).map(move |range| (index, range))
        })
    }

    /// Returns the export name of a primary function, which is derived from its new index.
    fn shared_name(&self, function: u32) -> String {
        name("", self.numbers[0][&function])
    }

    /// Returns a table's type, enlarged for the new slots if it is the function table.
    fn table(&self, table: u32) -> wasmparser::TableType {
        let mut kind = self.binary.tables[table as usize];
        if table == self.binary.pointers {
            kind.initial += self.placed.len() as u64;
            kind.maximum = kind.maximum.map(|_| kind.initial);
        }
        kind
    }
}

/// Selects the primary module's functions: imports, exports, those called at startup, and those
/// smaller than the overhead of calling them indirectly.
fn first(binary: &Binary, calls: &[BTreeMap<u32, usize>], called: &BTreeSet<u32>) -> Vec<bool> {
    let all = 0..binary.types.len() as u32;
    let at_once =
        |one: u32| one < binary.imported || called.contains(&one) || binary.exported.contains(&one);
    let mut first: Vec<bool> = all.map(at_once).collect();
    let mut times = vec![0; first.len()];
    for (_, calls) in first.iter().zip(calls).filter(|(first, _)| **first) {
        calls.iter().for_each(|(other, said)| times[*other as usize] += said);
    }
    for (function, body) in binary.defined().zip(&binary.bodies) {
        let times = times[function as usize];
        let far = times * CALL_BYTES + PLACE_BYTES;
        first[function as usize] |= times > 0 && body.range().len() <= far;
    }
    first
}

/// Returns the export name for an item shared with the secondary module. The number is in base 36,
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

struct Half<'a> {
    cut: &'a Cut<'a>,
    is_first: bool,
}

impl Half<'_> {
    fn has(&self, function: u32) -> bool {
        self.cut.first[function as usize] == self.is_first
    }

    /// Lists the tables, memory and globals that the primary module exports and the secondary one
    /// imports.
    fn common(&self) -> Vec<(String, ExportKind, u32)> {
        let binary = self.cut.binary;
        let table = |at| if at == binary.pointers { "table".to_owned() } else { name("T", at) };
        let tables = (0..binary.tables.len() as u32).map(|at| (table(at), ExportKind::Table, at));
        let memories = [(name("M", 0), ExportKind::Memory, 0)];
        let globals =
            (0..binary.globals.len() as u32).map(|at| (name("G", at), ExportKind::Global, at));
        tables.chain(memories).chain(globals).collect()
    }
}

impl Reencode for Half<'_> {
    type Error = anyhow::Error;

    fn function_index(&mut self, function: u32) -> std::result::Result<u32, Error<Self::Error>> {
        let numbers = &self.cut.numbers[usize::from(!self.is_first)];
        let unknown = || {
            Error::UserError(anyhow::anyhow!("function {function} is not available in this module"))
        };
        numbers.get(&function).copied().ok_or_else(unknown)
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
        let Cut { binary, places, late, shared, .. } = self.cut;
        let kind = |function: &u32| EntityType::Function(binary.types[*function as usize]);
        if self.is_first {
            utils::parse_import_section(self, imports, section)?;
            for function in late {
                imports.import(LATE, &name("", places[function]), kind(function));
            }
            return Ok(());
        }
        for function in shared {
            imports.import(FIRST, &self.cut.shared_name(*function), kind(function));
        }
        for (name, what, at) in self.common() {
            let kind = match what {
                ExportKind::Table => EntityType::Table(self.table_type(self.cut.table(at))?),
                ExportKind::Memory => EntityType::Memory(self.memory_type(binary.memory)?),
                _ => EntityType::Global(self.global_type(binary.globals[at as usize])?),
            };
            imports.import(FIRST, &name, kind);
        }
        Ok(())
    }

    fn parse_function_section(
        &mut self,
        functions: &mut FunctionSection,
        _: FunctionSectionReader<'_>,
    ) -> Outcome {
        for function in self.cut.binary.defined().filter(|function| self.has(*function)) {
            functions.function(self.cut.binary.types[function as usize]);
        }
        Ok(())
    }

    fn parse_table_section(
        &mut self,
        tables: &mut TableSection,
        _: TableSectionReader<'_>,
    ) -> Outcome {
        let count = if self.is_first { self.cut.binary.tables.len() } else { 0 };
        for table in 0..count as u32 {
            let kind: TableType = self.table_type(self.cut.table(table))?;
            tables.table(kind);
        }
        Ok(())
    }

    fn parse_memory_section(
        &mut self,
        memories: &mut MemorySection,
        section: MemorySectionReader<'_>,
    ) -> Outcome {
        if self.is_first { utils::parse_memory_section(self, memories, section) } else { Ok(()) }
    }

    fn parse_global_section(
        &mut self,
        globals: &mut GlobalSection,
        section: GlobalSectionReader<'_>,
    ) -> Outcome {
        if self.is_first { utils::parse_global_section(self, globals, section) } else { Ok(()) }
    }

    fn parse_export_section(
        &mut self,
        exports: &mut ExportSection,
        section: ExportSectionReader<'_>,
    ) -> Outcome {
        if !self.is_first {
            return Ok(());
        }
        utils::parse_export_section(self, exports, section)?;
        for function in &self.cut.shared {
            let name = self.cut.shared_name(*function);
            exports.export(&name, ExportKind::Func, self.function_index(*function)?);
        }
        for (name, kind, at) in self.common() {
            exports.export(&name, kind, at);
        }
        Ok(())
    }

    /// The primary module fills the slots of its own functions, and those that it can reach with
    /// stubs. The secondary one fills the slots of its functions.
    fn parse_element_section(
        &mut self,
        elements: &mut ElementSection,
        _: ElementSectionReader<'_>,
    ) -> Outcome {
        let Cut { binary, places, placed, deferred, .. } = self.cut;
        let new = placed.iter().map(|function| (places[function], *function));
        let mut run: Vec<u32> = Vec::new();
        let mut next = None;
        let mut write = |run: &mut Vec<u32>, end: u32| {
            if !run.is_empty() {
                let start = ConstExpr::i32_const((end - run.len() as u32) as i32);
                let table = (binary.pointers > 0).then_some(binary.pointers);
                elements.active(
                    table,
                    &start,
                    Elements::Functions(Cow::Owned(std::mem::take(run))),
                );
            }
        };
        for (place, function) in binary.places.iter().copied().chain(new) {
            let has_stub = self.is_first && !deferred.slots.contains(&place);
            if !self.has(function) && !has_stub {
                continue;
            }
            if let Some(end) = next.filter(|next| *next != place) {
                write(&mut run, end);
            }
            run.push(self.function_index(function)?);
            next = Some(place + 1);
        }
        write(&mut run, next.unwrap_or_default());
        Ok(())
    }

    fn data_count(&mut self, count: u32) -> std::result::Result<u32, Error<Self::Error>> {
        Ok(if self.is_first { count } else { self.cut.deferred_segments().count() as u32 })
    }

    /// The primary module has zeros in place of the deferred data, which the secondary one writes.
    fn parse_data_section(&mut self, data: &mut DataSection, _: DataSectionReader<'_>) -> Outcome {
        let mut segments =
            self.cut.binary.data.iter().map(|(_, bytes)| bytes.to_vec()).collect::<Vec<_>>();
        let offset = |address: u32| ConstExpr::i32_const(address as i32);
        for (index, range) in self.cut.deferred_segments() {
            let bytes = &mut segments[index][range.clone()];
            if !self.is_first {
                let start = self.cut.binary.data[index].0 + range.start as u32;
                data.active(0, &offset(start), bytes.iter().copied());
            }
            bytes.fill(0);
        }
        if self.is_first {
            for ((start, _), bytes) in self.cut.binary.data.iter().zip(segments) {
                data.active(0, &offset(*start), bytes);
            }
        }
        Ok(())
    }

    fn parse_code_section(&mut self, code: &mut CodeSection, _: CodeSectionReader<'_>) -> Outcome {
        let binary = self.cut.binary;
        for (caller, body) in binary.defined().zip(&binary.bodies) {
            if !self.has(caller) {
                continue;
            }
            let mut function = self.new_function_with_parsed_locals(body)?;
            for operator in body.get_operators_reader()? {
                match operator? {
                    Operator::Call { function_index: far } if self.is_first && !self.has(far) => {
                        function.instruction(&Instruction::I32Const(self.cut.places[&far] as i32));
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

    #[test]
    fn both_modules_are_valid_and_partition_the_functions() {
        for called in [
            vec![],
            vec![MAIN],
            vec![MAIN, LARGE],
            vec![POINTED],
            vec![MAIN, LARGE, POINTED, SMALL],
        ] {
            let halves = split(&program(), &called.iter().copied().collect(), &statics()).unwrap();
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
        let cut = Cut::new(&binary, &[MAIN].into(), &Statics::default()).unwrap();
        assert_eq!(cut.first, [true, true, false, false, true]);
        assert_eq!(cut.places, [(LARGE, 2), (POINTED, 1)].into());
        assert_eq!(cut.shared, [LOG]);
        assert_eq!(cut.table(0).initial, 3);
    }

    #[test]
    fn secondary_functions_are_imported_as_stubs() {
        let [first, rest] = split(&program(), &[MAIN].into(), &Statics::default()).unwrap();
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
            names(&split(&program(), &[MAIN].into(), &Statics::default()).unwrap()[0]),
            ["host.log", "late.1", "late.2"]
        );
        assert_eq!(names(&rest), ["first.0", "first.table", "first.M0", "first.G0"]);
    }

    #[test]
    fn data_and_slots_that_startup_cannot_reach_load_with_the_secondary_module() {
        let [first, rest] = split(&program(), &[MAIN].into(), &statics()).unwrap();
        let (first, rest) = (Binary::read(&first).unwrap(), Binary::read(&rest).unwrap());
        assert_eq!(first.data, [(1000, &[[0; 100], [7; 100], [0; 100], [0; 100]].concat()[..])]);
        assert_eq!(rest.data, [(1000, &[7; 100][..]), (1200, &[7; 200])]);
        let slots =
            |binary: &Binary| binary.places.iter().map(|(slot, _)| *slot).collect::<Vec<_>>();
        assert_eq!((slots(&first), slots(&rest)), (vec![2], vec![1, 2]));
    }

    #[test]
    fn an_instrumented_module_is_valid_and_has_a_flag_per_function() {
        let marked = crate::instrument::instrument(&program()).unwrap();
        Validator::new().validate_all(&marked).unwrap();
        assert_eq!(Binary::read(&marked).unwrap().globals.len(), 1 + 4);
    }
}
