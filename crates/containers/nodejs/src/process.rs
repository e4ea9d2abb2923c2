//! Schedules the events of one process, and charges their CPU time and memory.

use base::{Duration, Instant, Str};
use guest::{Budget, Stop};
use shell::{Processes, ProgramSignal, World};

use super::ending::Exit;
use super::limits::{self, TokenBucket, Usage};
use super::message::Message;
use super::sockets::{EventQueue, SocketTable};
use super::system::System;
use super::{Launch, Report, Resources};

/// The CPU time that Node.js takes before it runs a program.
const STARTUP_CPU: Duration = Duration::millis(40);
/// The fuel that stands for the real work of copying a template.
const STARTUP_FUEL: u64 = 500_000;
/// The fuel that stands for the simulator's own work on an event.
const EVENT_FUEL: u64 = 2_000;
/// The fuel that an event from outside grants to the timers and the calls that it may lead to.
const FOLLOW_UP_FUEL: u64 = 500_000;
/// An event that runs out of fuel allocates without end if it kept a byte for this much fuel.
const FUEL_PER_LEAKED_BYTE: u64 = 10;
/// The longest that a process waits for the end of a piped stdin before it starts.
const INPUT_WAIT: Duration = Duration::secs(2);
/// CPU time below this delays nothing, which saves most requests a second step.
const NEGLIGIBLE: Duration = Duration::millis(2);
/// The interval at which a process that hangs, or waits for fuel, is charged for a core.
const BUSY_INTERVAL: Duration = Duration::secs(1);
/// The number of different notices that a process prints.
const NOTICES_MAX: usize = 24;

const SLOWED: &str = "the programs need more CPU time than the simulator has, so this one \
    runs slower than it would";
const LATE_TIMERS: &str = "the program's timers need more CPU time than the simulator has, so \
    they fire late";
const LEAKING: &str = "the program kept allocating for longer than the simulator allows \
    without a pause, so it's killed as if it had reached its memory limit";
const HUNG: &str = "the program computed for longer than the simulator allows without a \
    pause, so it's treated as an endless loop and hangs";
const TOO_DEEP: &str = "the program reached the simulator's limit of about 270 nested calls, and \
    Node.js allows about 10,000. Unless the recursion is endless, that is Orrery's limit, not an \
    error in the program";
const SMALL_LIMIT: &str = "the simulator assumes that Node.js fits a memory limit below 64Mi. A real \
    process may be OOMKilled";
const TOO_LARGE: &str = "the program needs more memory than the simulator has, so it's killed \
    as if it had reached its limit";

#[derive(Clone, Debug)]
pub struct NodeProcess {
    pub launch: std::sync::Arc<Launch>,
    pub state: State,
    pub sockets: SocketTable,
    /// The time at which the latest event has had its CPU time.
    pub busy_until: Instant,
    /// The latest time that the program has seen.
    pub clock: Instant,
    pub cpu_used: Duration,
    /// The simulated resident memory in bytes.
    pub memory: i64,
    /// The time of the program's earliest timer.
    pub timer: Option<Instant>,
    /// The signals that have a handler, by their short names.
    pub handled_signals: Vec<Str>,
    pub input: Input,
    pub output: TokenBucket,
    /// The latest thing that the program used and the simulator lacks.
    pub missing_feature: Option<Str>,
    /// The same, for the latest HTTP request. It doesn't excuse a failure in a later request.
    pub missing_in_request: Option<Str>,
    /// How often a supervisor has restarted the program right after its start.
    pub quick_restarts: u32,
    /// Whether a signal has told the process to end, so that its supervisor ends too.
    pub is_terminating: bool,
    pub launched: Instant,
    fuel: TokenBucket,
    timer_fuel: TokenBucket,
    client_fuel: TokenBucket,
    /// Whether the latest event was a timer, so that it's the other events' turn.
    has_run_timer: bool,
    /// The hashes of the notices printed so far.
    notices: Vec<u32>,
}

#[derive(Clone, Debug)]
pub enum State {
    New,
    /// Node.js itself is starting.
    Loading,
    Running(Box<guest::Process>),
    /// In an endless loop. The guest's memory is already freed.
    Hung,
    Exiting(Exit),
    /// The program has ended, and its supervisor hasn't.
    Stopped,
}

/// The state of stdin.
#[derive(Clone, Debug, Default)]
pub struct Input {
    pub unread: String,
    /// Whether the program waits for events.
    pub is_flowing: bool,
    has_ended: bool,
    /// Whether the shell has to run again, because a pipe's writer may have been blocked.
    has_drained: bool,
}

/// Everything outside a process that it can reach.
pub struct Context<'a, 'w, 'r> {
    pub shell: &'a mut Processes,
    pub world: &'a mut World<'w>,
    pub resources: &'a mut Resources<'r>,
    /// The other processes of the same shell.
    pub others: &'a [NodeProcess],
    pub report: &'a mut Report,
}

impl Context<'_, '_, '_> {
    /// Returns the millicores that a single thread can use.
    fn core_share(&self) -> i64 {
        self.resources.cpu_share.min(1_000)
    }

    /// Charges the CPU time of running without a pause for `span`.
    fn keep_core_busy(&mut self, span: Duration) {
        let share = self.core_share();
        self.resources.cpu.compute(self.world.now, Duration(span.0 * share / 1_000), share);
    }

    /// Returns the bytes that the memory limit leaves to this process.
    fn memory_limit(&self) -> i64 {
        self.resources.memory - self.others.iter().map(|other| other.memory).sum::<i64>()
    }

    /// Returns the real bytes that the simulator has for this process.
    fn real_memory_limit(&self) -> i64 {
        let used = self.resources.quota.usage().memory + usage(self.others).memory;
        (limits::CLUSTER_MEMORY_MAX - used).clamp(0, limits::PROCESS_MEMORY_MAX)
    }
}

pub fn usage(processes: &[NodeProcess]) -> Usage {
    let mut usage = Usage::default();
    for process in processes {
        usage.processes +=
            i64::from(!matches!(process.state, State::New | State::Exiting(_) | State::Stopped));
        if let State::Running(guest) = &process.state {
            usage.memory += guest.memory_bytes() as i64 + process.sockets.buffered_bytes() as i64;
        }
    }
    usage
}

/// Returns a hash that is the same whenever a program gets the same request, or else the same type of event.
fn event_fingerprint(program: u32, event: &str) -> u32 {
    let event = Message(api::json::Json::parse(event.as_bytes()).unwrap_or_default());
    let fields = ["type", "method", "url", "data"].map(|name| event.text(name).unwrap_or_default());
    program ^ base::fnv::fnv32a(fields.join(" ").as_bytes())
}

impl NodeProcess {
    pub fn new(launch: Launch, now: Instant) -> NodeProcess {
        NodeProcess {
            launch: launch.into(),
            state: State::New,
            sockets: SocketTable::default(),
            busy_until: now,
            clock: now,
            cpu_used: Duration::ZERO,
            memory: 0,
            timer: None,
            handled_signals: Vec::new(),
            input: Input::default(),
            output: TokenBucket::default(),
            missing_feature: None,
            missing_in_request: None,
            quick_restarts: 0,
            is_terminating: false,
            launched: now,
            fuel: TokenBucket::default(),
            timer_fuel: TokenBucket::default(),
            client_fuel: TokenBucket::default(),
            has_run_timer: false,
            notices: Vec::new(),
        }
    }

    /// Returns when the process has something to do.
    pub fn next_wake(&self, now: Instant) -> Option<Instant> {
        if self.input.has_drained {
            return Some(now + Duration::millis(1));
        }
        if self.busy_until > now {
            return Some(self.busy_until);
        }
        self.due().map(|due| due.max(now))
    }

    fn due(&self) -> Option<Instant> {
        match self.state {
            State::Loading if self.launch.has_piped_input && !self.input.has_ended => {
                Some(self.launched + INPUT_WAIT)
            }
            State::Running(_) if self.sockets.events.is_empty() => self.timer_due(),
            State::Stopped => self.timer,
            _ => Some(self.busy_until),
        }
    }

    fn timer_due(&self) -> Option<Instant> {
        self.timer.map(|at| at.max(self.timer_fuel.ready_at(limits::TIMER_FUEL)))
    }

    /// Takes one step, if one is due.
    pub fn run(&mut self, context: &mut Context<'_, '_, '_>) {
        let now = context.world.now;
        if matches!(self.state, State::Hung) {
            self.sockets.events = EventQueue::default();
        }
        if self.busy_until > now || !context.shell.waits_for(self.launch.id) {
            return;
        }
        // The previous event's traffic leaves before the next event can delay it.
        if self.sockets.is_held {
            return;
        }
        if self.due().is_none_or(|due| due > now) {
            return;
        }

        let is_modest = self.fuel.ready_at(limits::MODEST_FUEL) <= now;
        let ready_at = context.resources.quota.ready_at(is_modest);
        let fuel_wait = ready_at.max(self.client_fuel.ready_at(limits::CLIENT_FUEL)) - now;
        match &self.state {
            State::New => self.load(context),
            State::Exiting(exit) => self.end(&exit.clone(), context),
            State::Stopped => self.restart(now),
            State::Hung => self.spin(BUSY_INTERVAL, context),
            _ if fuel_wait > Duration::ZERO => {
                self.notice(SLOWED, context);
                self.spin(fuel_wait.min(BUSY_INTERVAL), context);
            }
            State::Loading => self.start(context),
            State::Running(_) => self.handle_next_event(context),
        }
    }

    fn restart(&mut self, now: Instant) {
        self.state = State::New;
        self.timer = None;
        self.launched = now;
    }

    fn spin(&mut self, span: Duration, context: &mut Context<'_, '_, '_>) {
        context.keep_core_busy(span);
        self.busy_until = context.world.now + span;
    }

    fn load(&mut self, context: &mut Context<'_, '_, '_>) {
        let running = context.resources.quota.usage().processes + usage(context.others).processes;
        let reserved =
            if self.launch.installation.is_exec { limits::EXEC_PROCESSES_MAX } else { 0 };
        if running >= limits::PROCESSES_MAX + reserved {
            let why =
                format!("the simulator runs at most {} Node.js processes", limits::PROCESSES_MAX);
            return self.give_up(&why, context);
        }

        self.state = State::Loading;
        self.memory = limits::idle_memory(context.resources.memory);
        if self.memory > context.resources.memory {
            return self.kill_for_memory(context);
        }
        if self.memory < limits::BASE_MEMORY {
            context.report.limits.push(SMALL_LIMIT.into());
        }
        self.charge(STARTUP_CPU, context);
    }

    fn start(&mut self, context: &mut Context<'_, '_, '_>) {
        if self.memory > context.memory_limit() {
            return self.kill_for_memory(context);
        }

        let packages: Vec<&str> = self.launch.preloads.iter().map(Str::as_str).collect();
        match guest::Process::start(&packages) {
            Err(why) => {
                // An engine that can't be loaded is a fault of the installation, and no gap.
                let text = format!("this program isn't run: {why}");
                self.print_notice(text.trim_end_matches('.'), context);
                self.end_without_running();
            }
            Ok(guest) if guest.memory_bytes() as i64 > context.real_memory_limit() => {
                self.give_up("the other programs use all of the simulator's memory", context);
            }
            Ok(guest) => {
                self.state = State::Running(Box::new(guest));
                context.resources.quota.spend(STARTUP_FUEL, context.world.now);
                let event = self.launch.start_event(context).0.to_string();
                self.dispatch(&event, context);
            }
        }
    }

    fn handle_next_event(&mut self, context: &mut Context<'_, '_, '_>) {
        let now = context.world.now;
        let is_timers_turn = !self.has_run_timer && self.timer_due().is_some_and(|due| due <= now);
        let event = if is_timers_turn { None } else { self.sockets.events.pop() };
        self.has_run_timer = event.is_none();
        let Some(event) = event else { return self.handle_timer(context) };

        let fuel = if event.starts_with(r#"{"type":"request""#) {
            let earlier = self.missing_feature.take();
            let fuel = self.dispatch(&event, context);
            self.missing_in_request = std::mem::replace(&mut self.missing_feature, earlier);
            fuel
        } else {
            self.dispatch(&event, context)
        };
        if self.sockets.queued_results > 0 {
            self.sockets.queued_results -= 1;
            self.client_fuel.spend(limits::CLIENT_FUEL, fuel, now);
            self.timer_fuel.refund(limits::TIMER_FUEL, fuel, now);
        } else {
            self.client_fuel.refund(limits::CLIENT_FUEL, FOLLOW_UP_FUEL, now);
            self.timer_fuel.refund(limits::TIMER_FUEL, FOLLOW_UP_FUEL, now);
        }
    }

    fn handle_timer(&mut self, context: &mut Context<'_, '_, '_>) {
        let now = context.world.now;
        self.timer = None;
        let cpu_before = self.cpu_used;
        let earlier = self.missing_feature.take();
        let fuel = self.dispatch(r#"{"type":"timer"}"#, context);

        // A server that retries its start would reach the same limit forever.
        let is_retrying = earlier.is_some() && earlier == self.missing_feature;
        if is_retrying && matches!(self.state, State::Running(_)) && self.is_stuck_at_limit() {
            self.end_without_running();
        }
        self.missing_feature = self.missing_feature.take().or(earlier);
        self.timer_fuel.spend(limits::TIMER_FUEL, fuel, now);

        if let (State::Running(_), Some(wanted), Some(due)) =
            (&self.state, self.timer, self.timer_due())
            && due > wanted
        {
            self.notice(LATE_TIMERS, context);
            // The metrics still show the load that punctual timers would cause.
            let cost = (self.cpu_used - cpu_before).0;
            let period = (wanted - now).0.max(cost).max(1);
            context.keep_core_busy(Duration((due - wanted).0.saturating_mul(cost) / period));
        }
    }

    /// Runs an event in the guest, and returns the fuel that it took.
    fn dispatch(&mut self, event: &str, context: &mut Context<'_, '_, '_>) -> u64 {
        let now = context.world.now;
        let State::Running(mut guest) = std::mem::replace(&mut self.state, State::Hung) else {
            return 0;
        };

        let allowed_memory =
            (guest.memory_bytes() as i64).saturating_add(context.memory_limit() - self.memory);
        let real_memory = context.real_memory_limit();
        let program = self.launch.fingerprint;
        let fingerprint = || event_fingerprint(program, event);
        let quota = &context.resources.quota;
        let budget = Budget {
            fuel: if quota.has_hangs() {
                quota.event_fuel(fingerprint())
            } else {
                limits::EVENT_FUEL_MAX
            },
            memory_bytes: allowed_memory.clamp(0, real_memory) as u64,
        };

        let heap_before = guest.heap_growth_bytes();
        let mut system = System::new(self, context, budget.fuel);
        let turn = guest.dispatch(event, budget, &mut system);
        let cost = system.elapsed(turn.fuel);
        let fuel = turn.fuel + system.own_fuel + EVENT_FUEL;
        let exit = system.exit.take();
        let growth = guest.heap_growth_bytes().saturating_sub(heap_before);
        let is_leaking = growth > (fuel / FUEL_PER_LEAKED_BYTE).max(1 << 20);

        self.clock = self.clock.max(now) + cost;
        self.fuel.spend(limits::MODEST_FUEL, fuel, now);
        context.resources.quota.spend(fuel, now);
        self.charge(cost, context);

        if guest.has_filled_stack() || turn.stop == Some(Stop::StackOverflow) {
            self.notice(TOO_DEEP, context);
        }
        if turn.stop.is_none() {
            context.resources.quota.note_end(fuel, &fingerprint);
        }

        match (turn.stop, exit) {
            (_, Some(exit)) => self.state = State::Exiting(exit),
            (None, _) => {
                self.memory = limits::idle_memory(context.resources.memory)
                    + guest.heap_growth_bytes() as i64;
                self.state = State::Running(guest);
                if self.memory > context.memory_limit() {
                    self.kill_for_memory(context);
                }
            }
            (Some(Stop::OutOfFuel), _) if is_leaking => {
                // A smaller budget than the second wouldn't show the growth.
                if budget.fuel == limits::EVENT_FUEL_MAX {
                    context.resources.quota.note_hang(fingerprint());
                }
                self.notice(LEAKING, context);
                self.kill_for_memory(context);
            }
            (Some(Stop::OutOfFuel | Stop::Halted), _) => {
                context.resources.quota.note_hang(fingerprint());
                self.notice(HUNG, context);
            }
            (Some(Stop::OutOfMemory), _) => {
                if real_memory < allowed_memory {
                    self.notice(TOO_LARGE, context);
                }
                self.kill_for_memory(context);
            }
            (Some(Stop::StackOverflow), _) => self.overflow_stack(context),
            (Some(Stop::Fault(why)), _) => {
                self.give_up(
                    &format!("the simulator's Node.js failed ({})", super::excerpt(&why)),
                    context,
                );
            }
        }
        fuel
    }

    fn charge(&mut self, cost: Duration, context: &mut Context<'_, '_, '_>) {
        let now = context.world.now;
        let share = context.core_share();
        let throttled_until = now + context.resources.cpu.serve(now, cost, share);
        self.cpu_used = self.cpu_used + cost;

        let done = throttled_until.max(self.clock).max(now + cost);
        if done - now > NEGLIGIBLE {
            self.busy_until = done;
            self.sockets.is_held = true;
        }
    }

    /// Tells the user about a limit of the simulator, once.
    pub fn notice(&mut self, text: &str, context: &mut Context<'_, '_, '_>) {
        let printed_count = self.notices.len();
        self.print_notice(text, context);
        if self.notices.len() > printed_count {
            context.shell.report_gap_note(self.launch.id, text, context.world);
        }
    }

    /// Like [`NodeProcess::notice`], for a limit that may not matter. It leaves room for those that do.
    pub fn early_notice(&mut self, text: &str, context: &mut Context<'_, '_, '_>) {
        if self.notices.len() < NOTICES_MAX / 2 {
            self.notice(text, context);
        }
    }

    /// Like [`NodeProcess::notice`], for a remark that isn't reported as a gap.
    pub fn print_notice(&mut self, text: &str, context: &mut Context<'_, '_, '_>) {
        let hash = base::fnv::fnv32a(text.as_bytes());
        if self.notices.contains(&hash) || self.notices.len() >= NOTICES_MAX {
            return;
        }

        self.notices.push(hash);
        context.shell.answer(
            self.launch.id,
            "",
            &format!("orrery: {text}.\n"),
            None,
            context.world,
        );
        context.report.limits.push(text.into());
    }

    /// Queues a signal for its handler, or takes its default action.
    pub fn signal(&mut self, signal: &ProgramSignal, now: Instant) {
        let name = signal.name.as_str();
        self.is_terminating |= matches!(name, "TERM" | "INT" | "QUIT");
        if self.handled_signals.contains(&signal.name) {
            if !self.sockets.events.is_full() {
                self.sockets
                    .events
                    .push(Message::event("signal").with("signal", format!("SIG{name}")));
            }
            return;
        }

        let is_init = signal.is_init
            && !self.launch.installation.has_init
            && self.launch.supervisor.is_none();
        let is_ignored = matches!(name, "0" | "CHLD" | "CONT" | "PIPE" | "STOP" | "USR1" | "WINCH");
        if !is_init && !is_ignored {
            self.state = State::Exiting(Exit::with_code(128 + shell::signal_number(name)));
            if self.busy_until > now {
                self.sockets.discard_unsent();
                self.busy_until = now;
            }
        }
    }

    /// Moves what has arrived on stdin toward the program.
    pub fn read_input(&mut self, shell: &mut Processes) {
        let input = &mut self.input;
        let is_awaited = self.launch.has_piped_input && matches!(self.state, State::Loading);
        input.has_drained = false;
        if (input.is_flowing || is_awaited)
            && !input.has_ended
            && input.unread.len() < limits::QUEUED_BYTES_MAX
        {
            let (text, has_ended) = shell.read_input(self.launch.id);
            input.unread += &text;
            input.has_ended = has_ended;
            input.has_drained = !text.is_empty();
        }

        let has_news = input.has_ended || !input.unread.is_empty();
        if input.is_flowing
            && has_news
            && self.sockets.events.is_empty()
            && matches!(self.state, State::Running(_))
        {
            let event = Message::event("stdin").with_data(&std::mem::take(&mut input.unread));
            self.sockets.events.push(event.with("end", input.has_ended));
            input.is_flowing = !input.has_ended;
        }
    }
}
