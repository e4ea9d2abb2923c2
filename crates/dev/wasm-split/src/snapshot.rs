//! Makes a module start with the memory that an earlier instance ended with.

use anyhow::{Context, Result, ensure};
use wasm_encoder::reencode::{Error, Reencode};
use wasm_encoder::{ConstExpr, DataSection, MemorySection, MemoryType};
use wasmparser::{DataSectionReader, MemorySectionReader};

use crate::binary::{Binary, Outcome, PAGE_BYTES, encoded};

/// Replaces a module's data with `memory`, a copy of an instance's whole memory.
///
/// The instance must have been idle, with its globals and tables as they were at its start.
pub fn with_memory(wasm: &[u8], memory: &[u8]) -> Result<Vec<u8>> {
    let binary = Binary::read(wasm)?;
    let is_whole = memory.len().is_multiple_of(PAGE_BYTES)
        && memory.len() / PAGE_BYTES >= binary.memory.initial as usize;
    ensure!(is_whole, "the memory snapshot is cut off");

    // Only the stack lies below the data.
    let start = binary.data.iter().map(|(address, _)| *address).min();
    let start = start.context("the module has no data")?;
    encoded(&mut Snapshot { binary: &binary, memory, start }, wasm)
}

struct Snapshot<'a> {
    binary: &'a Binary<'a>,
    memory: &'a [u8],
    /// The lowest address to keep.
    start: u32,
}

impl Reencode for Snapshot<'_> {
    type Error = anyhow::Error;

    fn parse_memory_section(
        &mut self,
        memories: &mut MemorySection,
        _: MemorySectionReader<'_>,
    ) -> Outcome {
        let minimum = (self.memory.len() / PAGE_BYTES) as u64;
        memories.memory(MemoryType { minimum, ..self.memory_type(self.binary.memory)? });
        Ok(())
    }

    fn data_count(&mut self, _: u32) -> std::result::Result<u32, Error<Self::Error>> {
        Ok(1)
    }

    fn parse_data_section(&mut self, data: &mut DataSection, _: DataSectionReader<'_>) -> Outcome {
        let bytes = self.memory[self.start as usize..].iter().copied();
        data.active(0, &ConstExpr::i32_const(self.start as i32), bytes);
        Ok(())
    }
}
