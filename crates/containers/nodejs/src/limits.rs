//! The limits that keep a program from using up the real CPU and memory.
//!
//! CPU is counted in the guest's fuel. `docs/reference/limits.md` states these numbers.

use base::{Duration, Instant};

/// The fuel that stands for a microsecond of one core.
pub const FUEL_PER_MICROSECOND: u64 = 200;
/// The fuel after which an event counts as an endless loop.
pub const EVENT_FUEL_MAX: u64 = 100_000_000;
/// The same, for an event that has hung once, and more often. Otherwise, every replica and every
/// restart would take seconds of real time.
const REPEATED_EVENT_FUEL_MAX: [u64; 2] = [20_000_000, 2_000_000];
/// The number of hangs, and of long events that ended, that a cluster remembers.
const HANGS_MAX: usize = 128;

/// The fuel of all of a cluster's processes.
const CLUSTER_FUEL: Rate = Rate { per_second: 4_000_000, burst: 500_000_000 };
/// The part of it for processes that exceed [`MODEST_FUEL`], so that they can't starve the others.
const DEMANDING_FUEL: Rate = Rate { burst: 300_000_000, ..CLUSTER_FUEL };
/// The fuel of a process that answers a few requests.
pub(super) const MODEST_FUEL: Rate = Rate { per_second: 200_000, burst: 10_000_000 };
/// The fuel of a process's timers, apart from those that follow a request.
pub(super) const TIMER_FUEL: Rate = Rate { per_second: 150_000, burst: 20_000_000 };
/// The fuel for the results of a process's own calls, apart from those that follow a request.
pub(super) const CLIENT_FUEL: Rate = Rate { per_second: 400_000, burst: 30_000_000 };
/// The bytes that a process prints.
pub(super) const OUTPUT: Rate = Rate { per_second: 8 << 10, burst: 2 << 20 };

/// The resident memory of an idle Node.js process, in bytes.
pub const BASE_MEMORY: i64 = 40 << 20;
/// The part of it that the kernel can't reclaim. The rest is mapped from the `node` binary.
const ANONYMOUS_MEMORY: i64 = 10 << 20;
/// The memory that the kernel frees for a process's heap under a small memory limit, in bytes.
const HEAP_ROOM: i64 = 24 << 20;
/// The real memory of one process, in bytes.
pub const PROCESS_MEMORY_MAX: i64 = 256 << 20;
/// The real memory of all of a cluster's processes, in bytes.
pub const CLUSTER_MEMORY_MAX: i64 = 640 << 20;
/// The number of processes above which no container starts another.
pub const PROCESSES_MAX: i64 = 50;
/// The number of further processes for `kubectl exec`, probes and hooks.
pub const EXEC_PROCESSES_MAX: i64 = 10;

/// The size of one write, body or chunk, in bytes.
pub const MESSAGE_BYTES_MAX: usize = 1 << 20;
/// The size of a process's unhandled events, and of its unread stdin, in bytes.
pub const QUEUED_BYTES_MAX: usize = 4 << 20;
/// The number of a process's connections, requests and listeners.
pub const SOCKETS_MAX: usize = 256;
/// The size of a writable layer or volume above which a process can't add to it, in bytes.
pub const STORED_BYTES_MAX: usize = 32 << 20;

/// Returns the resident memory of an idle process under a memory limit, in bytes.
pub(super) fn idle_memory(limit: i64) -> i64 {
    limit.saturating_sub(HEAP_ROOM).clamp(ANONYMOUS_MEMORY, BASE_MEMORY)
}

/// The parameters of a [`TokenBucket`].
#[derive(Clone, Copy)]
pub(super) struct Rate {
    per_second: u64,
    burst: u64,
}

impl Rate {
    fn time_for(self, amount: u64) -> Duration {
        Duration::micros((amount * 1_000_000 / self.per_second) as i64)
    }
}

/// A token bucket that can go into debt, because the cost of an event is known only afterward.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct TokenBucket {
    full_at: Instant,
}

impl TokenBucket {
    pub fn spend(&mut self, rate: Rate, amount: u64, now: Instant) {
        self.full_at = self.full_at.max(now) + rate.time_for(amount);
    }

    pub fn refund(&mut self, rate: Rate, amount: u64, now: Instant) {
        self.full_at = now.max(self.full_at - rate.time_for(amount));
    }

    /// Returns the time from which the bucket has tokens.
    pub fn ready_at(&self, rate: Rate) -> Instant {
        self.full_at - rate.time_for(rate.burst)
    }
}

/// The real resources that processes hold.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Usage {
    /// The number of processes.
    pub processes: i64,
    /// The size of their linear memories, in bytes.
    pub memory: i64,
}

impl Usage {
    fn add(&mut self, other: Usage) {
        self.processes += other.processes;
        self.memory += other.memory;
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum LongEvent {
    Hung,
    Ended,
}

/// What a cluster's processes have used of their common limits. Each node works on a copy.
#[derive(Clone, Debug, Default)]
pub struct Quota {
    usage: Usage,
    /// The change of `usage` that the cluster doesn't know yet.
    unreported: Usage,
    fuel: TokenBucket,
    /// The fingerprint of each event that hung, or that ended although a reduced budget wouldn't have
    /// let it.
    long_events: Vec<(u32, LongEvent)>,
}

impl Quota {
    /// Merges a node's copy with the cluster's. Call it before and after running anything on the node.
    pub fn sync(&mut self, cluster: &mut Quota) {
        cluster.usage.add(std::mem::take(&mut self.unreported));
        cluster.fuel.full_at = cluster.fuel.full_at.max(self.fuel.full_at);
        if self.long_events.len() > cluster.long_events.len() {
            cluster.long_events.clone_from(&self.long_events);
        }

        self.usage = cluster.usage;
        self.fuel = cluster.fuel;
        if self.long_events.len() < cluster.long_events.len() {
            self.long_events.clone_from(&cluster.long_events);
        }
    }

    /// Returns what all processes hold.
    pub fn usage(&self) -> Usage {
        self.usage
    }

    /// Starts counting processes.
    pub fn claim(&mut self, usage: Usage) {
        self.usage.add(usage);
        self.unreported.add(usage);
    }

    /// Stops counting processes that have ended.
    pub fn release(&mut self, usage: Usage) {
        self.claim(Usage { processes: -usage.processes, memory: -usage.memory });
    }

    pub(super) fn spend(&mut self, fuel: u64, now: Instant) {
        self.fuel.spend(CLUSTER_FUEL, fuel, now);
        base::meter::count(|usage| usage.fuel += fuel);
    }

    /// Returns the time from which a process may handle another event.
    pub(super) fn ready_at(&self, is_modest: bool) -> Instant {
        self.fuel.ready_at(if is_modest { CLUSTER_FUEL } else { DEMANDING_FUEL })
    }

    /// Returns whether any event may have a reduced budget.
    pub(super) fn has_hangs(&self) -> bool {
        self.long_events.iter().any(|(_, outcome)| *outcome == LongEvent::Hung)
    }

    pub(super) fn event_fuel(&self, fingerprint: u32) -> u64 {
        // An event that is known to end must end again after a restart.
        if self.long_events.contains(&(fingerprint, LongEvent::Ended)) {
            return EVENT_FUEL_MAX;
        }
        match self.long_events.iter().filter(|(known, _)| *known == fingerprint).count() {
            0 => EVENT_FUEL_MAX,
            1 => REPEATED_EVENT_FUEL_MAX[0],
            _ => REPEATED_EVENT_FUEL_MAX[1],
        }
    }

    pub(super) fn note_hang(&mut self, fingerprint: u32) {
        if self.event_fuel(fingerprint) > REPEATED_EVENT_FUEL_MAX[1] {
            self.remember(fingerprint, LongEvent::Hung);
        }
    }

    /// Records an event that ended after using `fuel`.
    pub(super) fn note_end(&mut self, fuel: u64, fingerprint: &dyn Fn() -> u32) {
        if fuel > REPEATED_EVENT_FUEL_MAX[1] {
            self.remember(fingerprint(), LongEvent::Ended);
        }
    }

    fn remember(&mut self, fingerprint: u32, outcome: LongEvent) {
        let is_known = self.long_events.contains(&(fingerprint, LongEvent::Ended));
        let count = self.long_events.iter().filter(|(_, known)| *known == outcome).count();
        if !is_known && count < HANGS_MAX {
            self.long_events.push((fingerprint, outcome));
        }
    }
}
