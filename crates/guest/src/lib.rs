//! JavaScript processes as plain data, run by a metered WebAssembly build of QuickJS.
