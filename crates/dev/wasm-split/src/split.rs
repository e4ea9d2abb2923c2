//! Writes the modules of a [`Plan`].
//!
//! They share their memory, globals and function table. A module imports functions from those that
//! it needs, and calls all others through the table. Each module fills the slots of its own functions.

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

use crate::binary::{Outcome, encoded};
use crate::plan::Plan;

/// The import module for the exports of all earlier modules.
const EARLIER: &str = "first";

/// Returns the modules that `plan` makes of `wasm`.
pub fn split(wasm: &[u8], plan: &Plan) -> Result<Vec<Vec<u8>>> {
    let shared: BTreeSet<u32> = plan.imports.iter().flatten().copied().collect();
    let mut shared = Vec::from_iter(shared);
    shared.sort_by_key(|function| plan.module_of[*function as usize]);
    let export_names = shared.into_iter().zip((0..).map(|number| name("", number))).collect();

    (0..plan.parts.len())
        .map(|module| encoded(&mut Writer::new(plan, module, &export_names), wasm))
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
    /// A map from original function indices to new ones.
    indices: BTreeMap<u32, u32>,
}

impl<'a> Writer<'a> {
    fn new(plan: &'a Plan<'a>, module: usize, export_names: &'a BTreeMap<u32, String>) -> Self {
        let host_imports = if module == 0 { plan.binary.imported } else { 0 };
        let functions = (0..host_imports)
            .chain(plan.imports[module].iter().copied())
            .chain(plan.functions[module].iter().copied());
        let indices = functions.zip(0..).collect();
        Writer { plan, module, export_names, indices }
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
        for &function in &self.plan.functions[self.module] {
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
        _: MemorySectionReader<'_>,
    ) -> Outcome {
        if self.is_primary() {
            memories.memory(self.memory_type(self.plan.binary.memory)?);
        }
        Ok(())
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
        let mut slots = self.plan.slots.clone();
        slots.retain(|(_, function)| self.owner(*function) == self.module);
        for run in slots.chunk_by(|(slot, _), (next, _)| slot + 1 == *next) {
            let start = ConstExpr::i32_const(run[0].0 as i32);
            let functions = run.iter().map(|(_, function)| self.indices[function]).collect();
            elements.active(table, &start, Elements::Functions(functions));
        }
        Ok(())
    }

    fn data_count(&mut self, _: u32) -> std::result::Result<u32, Error<Self::Error>> {
        Ok(self.plan.data[self.module].len() as u32)
    }

    fn parse_data_section(&mut self, data: &mut DataSection, _: DataSectionReader<'_>) -> Outcome {
        for (address, bytes) in &self.plan.data[self.module] {
            data.active(0, &ConstExpr::i32_const(*address as i32), bytes.iter().copied());
        }
        Ok(())
    }

    fn parse_code_section(&mut self, code: &mut CodeSection, _: CodeSectionReader<'_>) -> Outcome {
        let binary = self.plan.binary;
        for caller in &self.plan.functions[self.module] {
            let body = &binary.bodies[(caller - binary.imported) as usize];
            let mut function = self.new_function_with_parsed_locals(body)?;
            for operator in body.get_operators_reader()? {
                match operator? {
                    Operator::Call { function_index: far } if !self.indices.contains_key(&far) => {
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
    use crate::binary::Binary;
    use crate::plan::{Part, Snapshot};
    use crate::statics::tests::statics;

    /// The function indices in [`program`].
    const LOG: u32 = 0;
    const MAIN: u32 = 1;
    const LARGE: u32 = 2;
    const POINTED: u32 = 3;
    const SMALL: u32 = 4;

    /// Builds a module whose `main` calls a large and a small function. A third function is in the
    /// table. The large one and the third call the host's `log`. `main` refers to the second static,
    /// and those two to the first.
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
            if calls.contains(&LOG) {
                function.instructions().i32_const(1000).drop();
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

    /// Returns a part with `main`, one with `second`, and one with the rest.
    fn parts(second: &[u32], last_needs: &[usize]) -> [Part; 3] {
        [(&[MAIN][..], &[][..]), (second, &[0]), (&[], last_needs)].map(|(functions, needs)| Part {
            name: String::new(),
            functions: functions.iter().copied().collect(),
            needs: needs.to_vec(),
        })
    }

    /// Splits the program, and checks that the modules are valid and partition its functions.
    fn modules(parts: &[Part], snapshot: Option<Snapshot<'_>>) -> Vec<Vec<u8>> {
        let wasm = program();
        let binary = Binary::read(&wasm).unwrap();
        let plan = Plan::new(&binary, parts, &statics(), snapshot).unwrap();
        let modules = split(&wasm, &plan).unwrap();

        let mut bodies = 0;
        for module in &modules {
            Validator::new().validate_all(module).unwrap();
            bodies += Binary::read(module).unwrap().bodies.len();
        }
        assert_eq!(bodies, 4);
        modules
    }

    /// Checks the last module's number of imported functions, and the addresses of its data.
    fn check_last(needs: &[usize], imported: u32, addresses: &[u32]) {
        let modules = modules(&parts(&[POINTED], needs), None);
        let last = Binary::read(&modules[2]).unwrap();
        assert_eq!(last.imported, imported);
        assert_eq!(Vec::from_iter(last.data.iter().map(|(address, _)| *address)), addresses);
    }

    #[test]
    fn a_module_uses_the_functions_and_data_of_one_that_it_needs() {
        check_last(&[0, 1], 2, &[]);
    }

    #[test]
    fn an_independent_module_calls_through_the_table_and_has_its_own_data() {
        check_last(&[0], 1, &[1000, 1200]);
    }

    #[test]
    fn each_slot_is_filled_once() {
        let slots = modules(&parts(&[LARGE], &[0]), None).into_iter().map(|module| {
            Vec::from_iter(Binary::read(&module).unwrap().places.iter().map(|(slot, _)| *slot))
        });
        assert_eq!(Vec::from_iter(slots), [vec![], vec![2], vec![1]]);
    }

    #[test]
    fn startup_and_tiny_functions_stay_in_the_primary_module_and_the_others_get_stubs() {
        let program = program();
        let binary = Binary::read(&program).unwrap();
        let parts = parts(&[LARGE], &[0]);
        let plan = Plan::new(&binary, &parts, &statics(), None).unwrap();
        assert_eq!(plan.module_of, [0, 0, 1, 2, 0]);
        assert_eq!(plan.call_slots, [(LARGE, 2), (POINTED, 1)].into());
        assert_eq!(plan.imports[1], [LOG].into());

        let mut list = Vec::new();
        crate::on_demand::append_stub_list(&plan, &mut list);
        assert!(list.ends_with(br#"{"signatures":[[96,0,0]],"types":[0,0,0],"modules":[0,2,1]}"#));
    }

    #[test]
    fn the_primary_module_has_the_data_that_it_reaches_and_that_none_does() {
        let modules = modules(&parts(&[], &[0]), None);
        let expected = [[7; 100], [0; 100], [7; 100]].concat();
        assert_eq!(Binary::read(&modules[0]).unwrap().data, [(1100, &expected[..])]);
    }

    #[test]
    fn a_snapshot_comes_with_the_data_that_its_heap_points_to() {
        let mut memory = vec![0; 1 << 16];
        memory[7000..7004].copy_from_slice(&1250_u32.to_le_bytes());
        let modules = modules(&parts(&[], &[0]), Some(Snapshot { module: 1, memory: &memory }));

        let expected = [(1200, &[7; 100][..]), (1400, &memory[1400..])];
        assert_eq!(Binary::read(&modules[1]).unwrap().data, expected);
    }

    #[test]
    fn a_module_can_start_with_a_snapshot() {
        let memory = vec![9; 2 << 16];
        let wasm = crate::snapshot::with_memory(&program(), &memory).unwrap();
        assert_eq!(Binary::read(&wasm).unwrap().initial_memory()[1000..], memory[1000..]);
    }

    #[test]
    fn an_instrumented_module_is_valid_and_has_a_flag_per_function() {
        let marked = crate::instrument::instrument(&program()).unwrap();
        Validator::new().validate_all(&marked).unwrap();
        assert_eq!(Binary::read(&marked).unwrap().globals.len(), 1 + 4);
    }
}
