//! The marker of deferred code. `protocol` compiles this file too, so it must have no dependencies.

/// A function that contains this constant is an entry point to the secondary module.
pub const ENTRY_MARKER: u32 = 0x4465_6672;
