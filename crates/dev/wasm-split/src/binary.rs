//! Parses the parts of a wasm module that splitting needs: functions, the call graph and the
//! function table.

use std::collections::{BTreeMap, BTreeSet};

use anyhow::{Context, Result, anyhow, bail, ensure};
use wasm_encoder::Module;
use wasm_encoder::reencode::{Error, Reencode, utils};
use wasmparser::{
    Data, DataKind, ElementItems, ElementKind, ExternalKind, FunctionBody, GlobalType, MemArg,
    MemoryType, Operator, Parser, Payload, TableType, TypeRef,
};

/// The size of a page of memory.
pub const PAGE_BYTES: usize = 64 << 10;

/// For each function, its callees with their numbers of call sites.
pub type CallGraph = [BTreeMap<u32, usize>];

/// The result type of the re-encoding callbacks.
pub type Outcome = std::result::Result<(), Error<anyhow::Error>>;

/// Re-encodes a module with `reencode`.
pub fn encoded(
    reencode: &mut impl Reencode<Error = anyhow::Error>,
    wasm: &[u8],
) -> Result<Vec<u8>> {
    let mut module = Module::new();
    let outcome = reencode.parse_core_module(&mut module, Parser::new(0), wasm);
    outcome.map_err(|error| anyhow!("re-encoding the module: {error:?}"))?;
    Ok(module.finish())
}

/// Returns the memory address of a data segment.
pub fn address(segment: &Data) -> Result<u32> {
    let DataKind::Active { offset_expr, .. } = &segment.kind else {
        bail!("only active data segments are supported");
    };
    match offset_expr.get_operators_reader().read()? {
        Operator::I32Const { value } => Ok(value as u32),
        _ => bail!("data segments must have a constant offset"),
    }
}

/// Collects the offsets of loads and stores.
struct Offsets<'a>(&'a mut BTreeSet<u32>);

impl Reencode for Offsets<'_> {
    type Error = anyhow::Error;

    fn mem_arg(
        &mut self,
        arg: MemArg,
    ) -> std::result::Result<wasm_encoder::MemArg, Error<Self::Error>> {
        self.0.insert(arg.offset as u32);
        utils::mem_arg(self, arg)
    }
}

/// A wasm module, parsed as far as splitting requires. Functions are identified by index, imports
/// first.
pub struct Binary<'a> {
    /// The number of imported functions.
    pub imported: u32,
    /// Whether the module defines its memory, tables and globals itself.
    pub imports_only_functions: bool,
    /// The encoding of each function type.
    pub signatures: Vec<&'a [u8]>,
    /// The type index of each function.
    pub types: Vec<u32>,
    /// The bodies of the functions that the module defines.
    pub bodies: Vec<FunctionBody<'a>>,
    /// The exported functions.
    pub exported: BTreeSet<u32>,
    pub memory: MemoryType,
    pub tables: Vec<TableType>,
    pub globals: Vec<GlobalType>,
    /// The index of the function table.
    pub pointers: u32,
    /// The function table's entries, as (slot, function index).
    pub places: Vec<(u32, u32)>,
    /// The data segments, as (address, bytes).
    pub data: Vec<(u32, &'a [u8])>,
}

impl<'a> Binary<'a> {
    /// Parses a module. Fails if it uses a feature that splitting doesn't support.
    pub fn read(wasm: &'a [u8]) -> Result<Self> {
        let memory = MemoryType {
            memory64: false,
            shared: false,
            initial: 0,
            maximum: None,
            page_size_log2: None,
        };
        let mut binary = Self {
            imported: 0,
            imports_only_functions: true,
            signatures: Vec::new(),
            types: Vec::new(),
            bodies: Vec::new(),
            exported: BTreeSet::new(),
            memory,
            tables: Vec::new(),
            globals: Vec::new(),
            pointers: 0,
            places: Vec::new(),
            data: Vec::new(),
        };
        for payload in Parser::new(0).parse_all(wasm) {
            match payload? {
                Payload::TypeSection(section) => {
                    let end = section.range().end;
                    let starts = section.into_iter_with_offsets().map(|entry| Ok(entry?.0));
                    let bounds = starts.chain([Ok(end)]).collect::<Result<Vec<_>>>()?;
                    binary.signatures = bounds.windows(2).map(|at| &wasm[at[0]..at[1]]).collect();
                }
                Payload::ImportSection(section) => {
                    for import in section.into_imports() {
                        if let TypeRef::Func(kind) = import?.ty {
                            binary.types.push(kind);
                            binary.imported += 1;
                        } else {
                            binary.imports_only_functions = false;
                        }
                    }
                }
                Payload::FunctionSection(section) => {
                    for kind in section {
                        binary.types.push(kind?);
                    }
                }
                Payload::TableSection(section) => {
                    for table in section {
                        binary.tables.push(table?.ty);
                    }
                }
                Payload::MemorySection(section) => {
                    for memory in section {
                        binary.memory = memory?;
                    }
                }
                Payload::GlobalSection(section) => {
                    for global in section {
                        binary.globals.push(global?.ty);
                    }
                }
                Payload::ExportSection(section) => {
                    for export in section {
                        let export = export?;
                        if export.kind == ExternalKind::Func {
                            binary.exported.insert(export.index);
                        }
                    }
                }
                Payload::StartSection { .. } => {
                    bail!("modules with a start section are not supported")
                }
                Payload::ElementSection(section) => {
                    for element in section {
                        let element = element?;
                        binary.pointers(&element.kind, element.items)?;
                    }
                }
                Payload::DataSection(section) => {
                    for segment in section {
                        let segment = segment?;
                        binary.data.push((address(&segment)?, segment.data));
                    }
                }
                Payload::CodeSectionEntry(body) => binary.bodies.push(body),
                _ => {}
            }
        }
        Ok(binary)
    }

    fn pointers(&mut self, kind: &ElementKind, items: ElementItems) -> Result<()> {
        let (ElementKind::Active { table_index, offset_expr }, ElementItems::Functions(functions)) =
            (kind, items)
        else {
            bail!("only active element segments of function indices are supported");
        };
        let Operator::I32Const { value } = offset_expr.get_operators_reader().read()? else {
            bail!("element segments must have a constant offset");
        };
        let table = table_index.unwrap_or(0);
        ensure!(
            self.places.is_empty() || self.pointers == table,
            "only one function table is supported"
        );
        self.pointers = table;
        for (place, function) in (value as u32..).zip(functions) {
            self.places.push((place, function?));
        }
        Ok(())
    }

    /// Returns the indices of the functions that are defined rather than imported.
    pub fn defined(&self) -> std::ops::Range<u32> {
        self.imported..self.types.len() as u32
    }

    /// Returns the length of a function's body, which is 0 for an import.
    pub fn size(&self, function: u32) -> usize {
        function.checked_sub(self.imported).map_or(0, |at| self.bodies[at as usize].range().len())
    }

    /// Returns the contents of a new instance's memory.
    pub fn initial_memory(&self) -> Vec<u8> {
        let mut memory = vec![0; self.memory.initial as usize * PAGE_BYTES];
        for (start, bytes) in &self.data {
            memory[*start as usize..][..bytes.len()].copy_from_slice(bytes);
        }
        memory
    }

    /// Returns the [`CallGraph`].
    pub fn call_graph(&self) -> Result<Vec<BTreeMap<u32, usize>>> {
        (0..self.types.len() as u32).map(|function| self.calls(function)).collect()
    }

    /// Returns every number in these functions that could be an address or a table slot.
    pub fn constants(&self, functions: impl Iterator<Item = u32>) -> Result<BTreeSet<u32>> {
        let mut constants = BTreeSet::new();
        for function in functions {
            let body = &self.bodies[(function - self.imported) as usize];
            for operator in body.get_operators_reader()? {
                match operator? {
                    // wasm-opt can turn an addition into a subtraction, and join two words.
                    Operator::I32Const { value } => constants.extend([value.unsigned_abs()]),
                    Operator::I64Const { value } => {
                        constants.extend([value as u32, (value >> 32) as u32]);
                    }
                    other => {
                        let encoded = Offsets(&mut constants).instruction(other);
                        encoded.map_err(|error| anyhow!("reading an instruction: {error:?}"))?;
                    }
                }
            }
        }
        Ok(constants)
    }

    /// Returns the callees of `function`, each with its number of call sites.
    pub fn calls(&self, function: u32) -> Result<BTreeMap<u32, usize>> {
        let mut calls = BTreeMap::new();
        let Some(at) = function.checked_sub(self.imported) else { return Ok(calls) };
        let body = self.bodies.get(at as usize).context("a function without a body")?;
        for operator in body.get_operators_reader()? {
            match operator? {
                Operator::Call { function_index } => *calls.entry(function_index).or_default() += 1,
                Operator::RefFunc { .. } | Operator::ReturnCall { .. } => {
                    bail!("`ref.func` and `return_call` are not supported")
                }
                _ => {}
            }
        }
        Ok(calls)
    }
}
