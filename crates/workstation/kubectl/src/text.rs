//! Output formatting: aligned columns, human-readable times, server-side tables and the `-o`
//! formats.

pub(crate) mod columns;
pub(crate) mod gotemplate;
pub mod human;
pub(crate) mod kyaml;
pub(crate) mod output;
pub(crate) mod sort;
pub mod tab;
pub mod table;
pub(crate) mod verbose;
