//! Instruments a module to count the calls of its functions.

use anyhow::Result;
use wasm_encoder::reencode::{Reencode, utils};
use wasm_encoder::{
    CodeSection, ConstExpr, ExportKind, ExportSection, GlobalSection, GlobalType, ValType,
};
use wasmparser::{ExportSectionReader, FunctionBody, GlobalSectionReader};

use crate::binary::{Binary, Outcome, encoded};

/// Adds an exported global `called INDEX` for each function, which counts its calls.
pub fn instrument(wasm: &[u8]) -> Result<Vec<u8>> {
    let binary = Binary::read(wasm)?;
    encoded(&mut Marked { binary: &binary, done: 0 }, wasm)
}

struct Marked<'a> {
    binary: &'a Binary<'a>,
    /// The number of function bodies written so far.
    done: u32,
}

impl Marked<'_> {
    fn mark(&self, function: u32) -> u32 {
        self.binary.globals.len() as u32 + function - self.binary.imported
    }
}

impl Reencode for Marked<'_> {
    type Error = anyhow::Error;

    fn parse_global_section(
        &mut self,
        globals: &mut GlobalSection,
        section: GlobalSectionReader<'_>,
    ) -> Outcome {
        utils::parse_global_section(self, globals, section)?;
        let kind = GlobalType { val_type: ValType::I32, mutable: true, shared: false };
        for _ in &self.binary.bodies {
            globals.global(kind, &ConstExpr::i32_const(0));
        }
        Ok(())
    }

    fn parse_export_section(
        &mut self,
        exports: &mut ExportSection,
        section: ExportSectionReader<'_>,
    ) -> Outcome {
        utils::parse_export_section(self, exports, section)?;
        for function in self.binary.defined() {
            exports.export(&format!("called {function}"), ExportKind::Global, self.mark(function));
        }
        Ok(())
    }

    fn parse_function_body(&mut self, code: &mut CodeSection, body: FunctionBody<'_>) -> Outcome {
        let mark = self.mark(self.binary.imported + self.done);
        self.done += 1;
        let mut function = self.new_function_with_parsed_locals(&body)?;
        function.instructions().global_get(mark).i32_const(1).i32_add().global_set(mark);
        for operator in body.get_operators_reader()? {
            function.instruction(&self.instruction(operator?)?);
        }
        code.function(&function);
        Ok(())
    }
}
