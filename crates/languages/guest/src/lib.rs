//! JavaScript processes as plain data, run by a metered WebAssembly build of QuickJS.
//!
//! A [`Process`] handles one event at a time, to completion, so its whole state is the guest's
//! linear memory. Cloning it takes a snapshot. The limits on CPU, stack and memory are compiled
//! into the guest (`web/nodejs/instrument.mjs`), so every [`Engine`] gives the same results.
//! Updating the guest or a bundled package changes the use of fuel, and so the timing of old links.
//!
//! The guest reaches nothing but the [`System`] that its caller passes in. The Node.js API on top
//! of that is JavaScript, in `web/nodejs/`.

mod engine;
mod files;
mod imports;
mod memory;
mod pool;
mod process;
mod quickjs;

pub use engine::{Engine, Export, Global, Import, ImportHandler, Instance, Trap, install};
pub use files::file;
use memory::WASM_PAGE_BYTES;
pub use process::Process;

/// The operating system of a process.
pub trait System {
    /// Answers a call of `__host`. `fuel` is what the current event has used so far. `None` stops
    /// the process at once, with [`Stop::Halted`].
    fn call(&mut self, request: &str, fuel: u64) -> Option<String>;

    /// Returns the Unix time in nanoseconds.
    fn now_ns(&mut self, fuel: u64) -> u64;
}

/// The limits for handling one event.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Budget {
    /// The CPU limit. One unit is a call or a loop iteration in QuickJS's own code.
    pub fuel: u64,
    /// The size up to which the guest's linear memory may grow.
    pub memory_bytes: u64,
}

/// The result of handling one event.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Turn {
    /// The fuel used.
    pub fuel: u64,
    /// Why the process can't continue, if it can't.
    pub stop: Option<Stop>,
}

/// Why a process stopped in the middle of an event.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Stop {
    /// The [`System`] stopped it.
    Halted,
    /// The event used all of its fuel.
    OutOfFuel,
    /// The memory would have grown past its limit.
    OutOfMemory,
    /// The stack overflowed where QuickJS can't throw a `RangeError`.
    StackOverflow,
    /// QuickJS or our Node.js API failed. This isn't an error in the user's program.
    Fault(String),
}

/// The reason why this build or host can't run JavaScript.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Unavailable(pub String);

impl std::fmt::Display for Unavailable {
    fn fmt(&self, formatter: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        formatter.write_str(&self.0)
    }
}

impl std::error::Error for Unavailable {}

/// Locks a mutex even if another thread panicked, so that one failed test doesn't fail the others.
fn lock<T>(mutex: &std::sync::Mutex<T>) -> std::sync::MutexGuard<'_, T> {
    mutex.lock().unwrap_or_else(std::sync::PoisonError::into_inner)
}
