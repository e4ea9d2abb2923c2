//! The CPU, memory and disk space that a container uses.

use base::{Duration, Instant};
use shell::files::size;

use super::{Container, Process, Settings};
use crate::cpu::{CpuUsage, share};

/// The CPU usage of an idle process, in millicores.
const IDLE_MILLICORES: i64 = 1;

impl Container {
    /// Returns the millicores that the container asks for without any request or script.
    pub fn steady_rate(&self) -> i64 {
        (self.load() + IDLE_MILLICORES).min(self.set.cpu)
    }

    /// Returns all CPU time that the container has used since its start.
    pub fn cpu_time(&self, now: Instant) -> Duration {
        let steady = Duration(now.since(self.started).0 * self.steady_rate() / 1_000);
        self.used(now) + steady - self.denied(now)
    }

    /// Returns what the container's cgroup counts of its CPU usage.
    pub(crate) fn cpu_usage(&self, now: Instant) -> CpuUsage {
        CpuUsage {
            age: now.since(self.started),
            used: self.cpu_time(now),
            load: self.any_server().map_or(0, |server| server.load),
            busy_periods: self.cpu.as_ref().map_or(0, |cpu| cpu.busy_periods(now, self.set.cpu)),
        }
    }

    /// Returns the millicores that the container has used in the last seconds.
    pub(crate) fn recent_cpu(&self, now: Instant, level: Option<f64>) -> i64 {
        let measured = self.cpu.as_ref().map_or(0, |cpu| cpu.since_sample(now, self.started));
        (self.steady_rate() + measured).min(share(&self.set, level))
    }

    /// Returns the size of the files that the container has written to its own layer, in bytes.
    pub fn layer_bytes(&self) -> u64 {
        // The layer starts with the files of a built image, which aren't the container's.
        let built = self.set.image_context.image.built.as_ref();
        size(&self.files).saturating_sub(built.map_or(0, |built| size(&built.files)))
    }

    /// Returns the CPU time used so far by requests and scripts.
    pub fn used(&self, now: Instant) -> Duration {
        self.cpu.as_ref().map_or(Duration::ZERO, |cpu| cpu.used(now))
    }

    /// Returns the constant CPU load that the container's server asks for, in millicores.
    pub fn load(&self) -> i64 {
        self.any_server().map_or(0, |server| server.load.min(self.set.cpu))
    }

    /// Returns the CPU time that the constant load has lost to other containers.
    pub fn denied(&self, now: Instant) -> Duration {
        self.cpu.as_ref().map_or(Duration::ZERO, |cpu| cpu.denied(now))
    }

    /// Returns whether requests are delayed by CPU throttling.
    pub fn is_throttled(&self, now: Instant) -> bool {
        self.cpu.as_ref().is_some_and(|cpu| cpu.wait(now) > Duration::ZERO)
    }

    /// Returns how many millicores the container would use, judging by its usage since the last call.
    pub(crate) fn cpu_demand(&mut self, now: Instant, level: Option<f64>) -> i64 {
        let measured = self.cpu.as_mut().map_or(0, |cpu| cpu.sample(now, self.started));
        // A container that used up its share may want more.
        let is_starved = level.is_some() && measured * 10 >= share(&self.set, level) * 9;
        (self.load() + if is_starved { measured * 2 } else { measured }).min(self.set.cpu)
    }

    /// Returns the container's CPU account, if it has used any CPU.
    pub(crate) fn cpu_account(&mut self) -> Option<&mut crate::cpu::CpuAccount> {
        self.cpu.as_deref_mut()
    }

    /// Cuts the constant load to the container's share.
    pub(crate) fn limit_load(&mut self, now: Instant, level: Option<f64>) {
        let excess = (self.load() - share(&self.set, level)).max(0);
        if excess > 0 || self.cpu.is_some() {
            self.cpu.get_or_insert_default().deny(now, excess);
        }
    }

    pub(crate) fn charge_cpu(&mut self, cost: Duration) {
        self.cpu.get_or_insert_default().charge(cost);
    }

    /// Returns the current memory usage in bytes, including script variables and pipes.
    pub fn memory_used(&self) -> i64 {
        let Some(table) = &self.process_table else { return self.memory };
        let described = self.memory.max(table.server_memory());
        let with_code = self.programs().map_or(0, |programs| {
            beside_code(described, &self.process, &self.set) + programs.memory()
        });
        described.max(with_code) + table.processes.memory() as i64
    }
}

/// Returns how much of a container's `memory` is used in addition to that of its Node.js processes.
/// The figure for a script is an allowance for its commands, so those take its place.
pub(super) fn beside_code(memory: i64, main: &Process, settings: &Settings) -> i64 {
    match main {
        Process::Script => (memory - settings.script_memory()).max(0),
        _ => memory,
    }
}
