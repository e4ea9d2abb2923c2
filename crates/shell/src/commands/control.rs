//! Commands that list and signal processes.

use base::{Duration, Str};

use super::{Cx, Step};
use crate::process::Wait;
use crate::vm::{Processes, World, signal_name};

pub(super) const NAMES: &[&str] =
    &["jobs", "kill", "killall", "pgrep", "pidof", "pkill", "ps", "top"];

/// A process as `ps` lists it.
pub(super) struct Row {
    pid: u32,
    parent: u32,
    name: Str,
    time: Duration,
}

impl Processes {
    /// Returns all running processes, sorted by PID.
    pub(super) fn rows(&self) -> Vec<Row> {
        let mut rows = Vec::new();
        for process in self.all() {
            let words =
                process.running.as_ref().map(|running| (running.pid, running.words.join(" ")));
            let alone = process.is_alone();
            let name = match &words {
                Some((_, words)) if alone => words.as_str().into(),
                _ => process.name.clone(),
            };
            let time = if process.pid == 1 { self.busy } else { Duration::ZERO };
            rows.push(Row { pid: process.pid, parent: process.parent, name, time });
            if let Some((pid, words)) = words.filter(|(pid, _)| *pid > 0 && !alone) {
                let (name, parent) = (words.into(), process.pid);
                rows.push(Row { pid, parent, name, time: Duration::ZERO });
            }
        }
        base::sort::by_key(&mut rows, |row| row.pid);
        rows
    }

    /// Sends a signal to a process, or to a command that a shell is waiting for.
    pub(super) fn deliver(&mut self, pid: u32, signal: &str, world: &mut World<'_>) -> bool {
        let runs = |running: &crate::process::Running| running.pid == pid;
        let place =
            self.list.iter().position(|p| p.lives() && p.running.as_deref().is_some_and(runs));
        let Some(at) = place.filter(|at| !self.list[*at].is_alone()) else {
            return self.signal(pid, signal, false, world);
        };
        if signal != "0" {
            match self.list[at].wait {
                Wait::Host(id) => world.host.end(id),
                Wait::Signal => world.host.signal(self.list[at].pid, signal),
                _ => {}
            }
            self.finish(at, 128 + crate::vm::number(signal));
        }
        true
    }
}

pub(super) fn run(rows: &[Row], cx: &mut Cx<'_, '_>) -> Step {
    match cx.name {
        "ps" => list(rows, cx),
        "top" => {
            let memory = cx.world.files.read("/proc/meminfo").unwrap_or_default();
            let of = |name: &str| {
                let line = memory.lines().find(|line| line.starts_with(name)).unwrap_or_default();
                line.split_whitespace().nth(1).unwrap_or("0").to_string()
            };
            let free = of("MemFree:");
            cx.out = format!(
                "Mem: {}K total, {free}K free\nCPU:   0% usr   0% sys 100% idle\n",
                of("MemTotal:")
            );
            list(rows, cx);
            let once = cx.has('b') && cx.value("-n").is_some_and(|count| count == "1");
            if once { Step::Done(0) } else { Step::Again(Duration::secs(5)) }
        }
        "jobs" => {
            let children =
                rows.iter().filter(|row| row.parent == cx.process.pid && row.pid != cx.process.pid);
            for (i, row) in children.filter(|row| !row.name.starts_with("jobs")).enumerate() {
                cx.out += &format!("[{}]+  Running                    {}\n", i + 1, row.name);
            }
            Step::Done(0)
        }
        "kill" => kill(rows, cx),
        _ => by_name(rows, cx),
    }
}

fn list(rows: &[Row], cx: &mut Cx<'_, '_>) -> Step {
    let user = cx.name_of("/etc/passwd", cx.world.files.user.uid);
    cx.out += "PID   USER     TIME  COMMAND\n";
    for row in rows {
        let seconds = row.time.as_secs();
        let time = format!("{}:{:02}", seconds / 60, seconds % 60);
        cx.out += &format!("{:>5} {user:<8} {time:>5} {}\n", row.pid, row.name);
    }
    Step::Done(0)
}

fn kill(rows: &[Row], cx: &mut Cx<'_, '_>) -> Step {
    let mut signal = base::lit!("TERM");
    let mut args = cx.args.iter().copied().peekable();
    if args.peek() == Some(&"-l") {
        cx.out = "HUP INT QUIT KILL USR1 SEGV USR2 PIPE ALRM TERM CHLD CONT STOP WINCH\n".into();
        return Step::Done(0);
    }
    if let Some(flag) = args.next_if(|arg| arg.starts_with('-') && arg.len() > 1) {
        let name = if flag == "-s" { args.next().unwrap_or_default() } else { &flag[1..] };
        match signal_name(name) {
            Some(known) => signal = known,
            None => {
                cx.fail(name, "bad signal name");
                return Step::Done(1);
            }
        }
    }
    for arg in args {
        let pid = match arg.strip_prefix('%') {
            Some(_) => Some(cx.process.job),
            None => arg.parse::<u32>().ok(),
        };
        match pid.filter(|pid| rows.iter().any(|row| row.pid == *pid)) {
            Some(pid) => cx.process.sends.push((pid, signal.clone())),
            None => cx.err += &format!("sh: can't kill pid {arg}: No such process\n"),
        }
    }
    cx.ended()
}

/// Implements `killall`, `pkill`, `pgrep` and `pidof`.
fn by_name(rows: &[Row], cx: &mut Cx<'_, '_>) -> Step {
    let signal = cx.args.iter().find_map(|arg| signal_name(arg.strip_prefix('-')?));
    let (looks, whole) = (matches!(cx.name, "pgrep" | "pidof"), cx.has('f'));
    let names = cx.plain();
    let mut found = false;
    for row in rows.iter().filter(|row| row.pid != cx.process.pid) {
        let program = row.name.split([' ', ':']).next().unwrap_or_default();
        let program = program.rsplit('/').next().unwrap_or_default();
        let hit = |name: &String| match cx.name {
            "killall" | "pidof" => program == name,
            _ if whole => row.name.contains(name.as_str()),
            _ => program.contains(name.as_str()),
        };
        if !names.iter().any(hit) {
            continue;
        }
        found = true;
        if looks {
            let more =
                if cx.has('l') || cx.has('a') { format!(" {}", row.name) } else { String::new() };
            let glue = if cx.name == "pidof" { ' ' } else { '\n' };
            cx.out += &format!("{}{more}{glue}", row.pid);
        } else {
            cx.process.sends.push((row.pid, signal.clone().unwrap_or(base::lit!("TERM"))));
        }
    }
    if cx.name == "pidof" && found {
        cx.out = format!("{}\n", cx.out.trim_end());
    }
    if !found && cx.name == "killall" {
        let name = names.first().cloned().unwrap_or_default();
        cx.err = format!("killall: {name}: no process killed\n");
    }
    Step::Done(i32::from(!found))
}
