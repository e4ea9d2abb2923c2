//! Memory accounting, and what happens when the processes exceed their limit.

use super::*;

/// The cap on the real memory that one process table may use, in bytes.
const MEMORY_MAX: u64 = 24 << 20;
/// Allocations below this size don't trigger a check.
pub(crate) const LARGE: usize = 16 * 1024;

impl Processes {
    /// Accounts for `added` bytes and checks the memory limit.
    pub(crate) fn account_memory(&mut self, added: usize, world: &World<'_>) {
        if added < LARGE {
            return;
        }
        let processes: usize = self.list.iter().map(Process::memory).sum();
        let pipes: usize = self.pipes.values().map(String::len).sum();
        self.full |= (processes + pipes) as u64 > world.memory.min(MEMORY_MAX);
    }

    /// Tells the [`meter`] how the memory has changed. Processes that have run out of it are about to end.
    pub(super) fn meter_memory(&mut self) {
        meter::count(|usage| {
            let pipes: usize = self.pipes.values().map(String::len).sum();
            let bytes = if self.full { 0 } else { self.memory() + pipes };
            usage.resize(std::mem::replace(&mut self.metered_bytes, bytes), bytes);
        });
    }

    /// Kills the process that ran out of memory, unless the host will end all of them.
    pub(super) fn kill_if_full(&mut self, at: usize, world: &mut World<'_>) {
        if !self.full || world.host.ends_when_full() {
            return;
        }
        if self.list[at].lives() {
            let limit = world.memory.min(MEMORY_MAX) >> 20;
            self.print_error(at, &format!("sh: out of memory (the limit is {limit} MiB)\n"), world);
        }
        if self.list[at].lives() {
            self.end(at, 137, world);
        }
        self.full = false;
    }
}
