//! What the halves of a binary are made from: its functions, who calls whom, and where pointers to them lie.

use std::collections::{BTreeMap, BTreeSet};

use anyhow::{Context, Result, anyhow, bail, ensure};
use wasm_encoder::Module;
use wasm_encoder::reencode::{Error, Reencode};
use wasmparser::{
    ElementItems, ElementKind, ExternalKind, FunctionBody, GlobalType, MemoryType, Operator,
    Parser, Payload, TableType, TypeRef,
};

/// What the steps of writing a binary return.
pub type Outcome = std::result::Result<(), Error<anyhow::Error>>;

/// The binary as `reencode` writes it.
pub fn encoded(
    reencode: &mut impl Reencode<Error = anyhow::Error>,
    wasm: &[u8],
) -> Result<Vec<u8>> {
    let mut module = Module::new();
    let outcome = reencode.parse_core_module(&mut module, Parser::new(0), wasm);
    outcome.map_err(|error| anyhow!("writing a binary anew: {error:?}"))?;
    Ok(module.finish())
}

/// A wasm binary, read as far as it takes to cut it. Functions are named by their number, imported ones first.
pub struct Binary<'a> {
    /// How many functions are imported.
    pub imported: u32,
    /// The number of the type of each function.
    pub types: Vec<u32>,
    /// The functions that are not imported.
    pub bodies: Vec<FunctionBody<'a>>,
    /// The functions that the host calls by name.
    pub exported: BTreeSet<u32>,
    pub memory: MemoryType,
    pub tables: Vec<TableType>,
    pub globals: Vec<GlobalType>,
    /// The table that holds pointers to functions.
    pub pointers: u32,
    /// The places of that table, and the functions in them.
    pub places: Vec<(u32, u32)>,
}

impl<'a> Binary<'a> {
    /// Reads it, and refuses what could not be cut.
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
            types: Vec::new(),
            bodies: Vec::new(),
            exported: BTreeSet::new(),
            memory,
            tables: Vec::new(),
            globals: Vec::new(),
            pointers: 0,
            places: Vec::new(),
        };
        for payload in Parser::new(0).parse_all(wasm) {
            match payload? {
                Payload::ImportSection(section) => {
                    for import in section.into_imports() {
                        let TypeRef::Func(kind) = import?.ty else {
                            bail!("something else than a function is imported");
                        };
                        binary.types.push(kind);
                        binary.imported += 1;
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
                Payload::StartSection { .. } => bail!("the binary starts by itself"),
                Payload::ElementSection(section) => {
                    for element in section {
                        let element = element?;
                        binary.pointers(&element.kind, element.items)?;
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
            bail!("pointers to functions are not laid out at the start");
        };
        let Operator::I32Const { value } = offset_expr.get_operators_reader().read()? else {
            bail!("pointers to functions lie where nobody knows yet");
        };
        let table = table_index.unwrap_or(0);
        ensure!(self.places.is_empty() || self.pointers == table, "two tables hold functions");
        self.pointers = table;
        for (place, function) in (value as u32..).zip(functions) {
            self.places.push((place, function?));
        }
        Ok(())
    }

    /// The functions with a body, in order.
    pub fn own(&self) -> std::ops::Range<u32> {
        self.imported..self.types.len() as u32
    }

    /// The functions that one calls, and how often it says so.
    pub fn calls(&self, function: u32) -> Result<BTreeMap<u32, usize>> {
        let mut calls = BTreeMap::new();
        let Some(at) = function.checked_sub(self.imported) else { return Ok(calls) };
        let body = self.bodies.get(at as usize).context("a function without a body")?;
        for operator in body.get_operators_reader()? {
            match operator? {
                Operator::Call { function_index } => *calls.entry(function_index).or_default() += 1,
                Operator::RefFunc { .. } | Operator::ReturnCall { .. } => {
                    bail!("a function is referred to in a way that no cut keeps")
                }
                _ => {}
            }
        }
        Ok(calls)
    }
}
