//! Commands that list and signal processes.

use base::posix_regex::Regex;
use base::{Duration, Str};

use super::{Cx, Step};
use crate::process::{Running, Wait};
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

    /// Like [`Processes::rows`], with the command that the process at `at` is starting.
    pub(super) fn rows_with_command(
        &mut self,
        at: usize,
        words: &[String],
        running: &mut Running,
    ) -> Vec<Row> {
        let mut rows = self.rows();
        let process = &self.list[at];
        let name = Str::from(words.join(" "));

        // A shell replaces itself with its only command, and so does its fork in a pipeline.
        let is_fork = rows.iter().any(|row| row.pid == process.parent && row.name == process.name);
        if is_fork || process.is_alone() {
            rows.iter_mut()
                .filter(|row| row.pid == process.pid)
                .for_each(|row| row.name = name.clone());
            return rows;
        }

        if running.pid == 0 {
            self.last += 1;
            running.pid = self.last;
        }
        rows.push(Row { pid: running.pid, parent: process.pid, name, time: Duration::ZERO });
        rows
    }

    /// Sends a signal to a process, or to a command that a shell is waiting for.
    pub fn deliver(&mut self, pid: u32, signal: &str, world: &mut World<'_>) -> bool {
        let runs = |running: &Running| running.pid == pid;
        let place =
            self.list.iter().position(|p| p.lives() && p.running.as_deref().is_some_and(runs));
        let Some(at) = place.filter(|at| !self.list[*at].is_alone()) else {
            return self.signal(pid, signal, false, world);
        };
        if signal != "KILL" && self.signal_program(at, signal, false) {
            return true;
        }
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
    let spec = match cx.name {
        // Every process is always listed, in BusyBox's format.
        "ps" => "e A a x u f l w o:=format p:=pid --no-headers",
        "top" => "b n: d: c",
        "jobs" => "p l r",
        "kill" => return kill(rows, cx),
        "pgrep" => "f=full l=list-name a=list-full x=exact c=count n=newest o=oldest P:=parent",
        "pkill" => "! f=full x=exact n=newest o=oldest P:=parent --signal:",
        "killall" => "! q=quiet s:=signal",
        _ => "s",
    };
    cx.with_options(spec, |cx| run_parsed(rows, cx))
}

fn run_parsed(rows: &[Row], cx: &mut Cx<'_, '_>) -> Step {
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
            let once = cx.has('b') && cx.value('n').is_some_and(|count| count == "1");
            if once { Step::Done(0) } else { Step::Again(Duration::secs(5)) }
        }
        "jobs" => {
            let children =
                rows.iter().filter(|row| row.parent == cx.process.pid && row.pid != cx.process.pid);
            for (i, row) in children.filter(|row| !row.name.starts_with("jobs")).enumerate() {
                cx.out += &match cx.has('p') {
                    true => format!("{}\n", row.pid),
                    false => format!("[{}]+  Running                    {}\n", i + 1, row.name),
                };
            }
            Step::Done(0)
        }
        _ => by_name(rows, cx),
    }
}

impl Row {
    /// Returns the name of the executable.
    fn program(&self) -> &str {
        let program = self.name.split([' ', ':']).next().unwrap_or_default();
        program.rsplit('/').next().unwrap_or_default()
    }
}

fn list(rows: &[Row], cx: &mut Cx<'_, '_>) -> Step {
    let user = cx.name_of("/etc/passwd", cx.world.files.user.uid);
    let time = |row: &Row| format!("{}:{:02}", row.time.as_secs() / 60, row.time.as_secs() % 60);
    let is_chosen = |row: &&Row| {
        cx.options
            .value('p')
            .is_none_or(|pids| pids.split(',').any(|pid| pid == row.pid.to_string()))
    };
    let rows: Vec<&Row> = rows.iter().filter(is_chosen).collect();
    let names: Vec<&str> = cx.options.values('o').flat_map(|list| list.split([',', ' '])).collect();
    let (mut header, mut lines) = (String::new(), vec![String::new(); rows.len()]);
    if names.is_empty() {
        header += "PID   USER     TIME  COMMAND";
        lines = rows
            .iter()
            .map(|row| format!("{:>5} {user:<8} {:>5} {}", row.pid, time(row), row.name))
            .collect();
    }
    for column in names {
        let (name, title) =
            column.split_once('=').map_or((column, None), |(name, title)| (name, Some(title)));
        let (default, width, cell): (_, _, &dyn Fn(&Row) -> String) = match name {
            "pid" => ("PID", 5, &|row| format!("{:>5}", row.pid)),
            "ppid" => ("PPID", 5, &|row| format!("{:>5}", row.parent)),
            "user" => ("USER", 8, &|_| user.clone()),
            "time" => ("TIME", 5, &time),
            "comm" => ("COMMAND", 16, &|row| row.program().into()),
            "args" | "cmd" | "command" => ("COMMAND", 0, &|row| row.name.to_string()),
            _ => {
                cx.err = format!(
                    "ps: bad -o argument '{name}', supported arguments: user,pid,ppid,time,comm,args\n"
                );
                return Step::Done(1);
            }
        };
        header += &format!("{:width$} ", title.unwrap_or(default));
        lines
            .iter_mut()
            .zip(&rows)
            .for_each(|(line, row)| *line += &format!("{:width$} ", cell(row)));
    }
    let has_header = !header.trim().is_empty() && cx.options.long("no-headers").next().is_none();
    for line in has_header.then_some(header).into_iter().chain(lines) {
        cx.out.extend([line.trim_end(), "\n"]);
    }
    Step::Done(i32::from(rows.is_empty()))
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
    let (flags, names): (Vec<String>, Vec<String>) =
        cx.plain().into_iter().partition(|word| word.starts_with('-'));
    let named = flags.first().map(|flag| &flag[1..]).or(cx.options.long("signal").last());
    let named = named.or(cx.options.value('s').filter(|_| cx.name == "killall")).unwrap_or("TERM");
    let Some(signal) = signal_name(named) else {
        cx.err = format!("{}: unrecognized option or signal: {named}\n", cx.name);
        return Step::Done(2);
    };
    let looks = matches!(cx.name, "pgrep" | "pidof");
    let patterns = names.iter().map(|name| {
        Regex::new(&if cx.has('x') { format!("^({name})$") } else { name.clone() }, false)
    });
    let patterns: Vec<Regex> = patterns.flatten().collect();
    let is_hit = |row: &&Row| {
        let text = if cx.has('f') { &row.name } else { row.program() };
        let is_named = match cx.name {
            "killall" | "pidof" => names.iter().any(|name| name == text),
            _ => {
                names.is_empty() && cx.has('P')
                    || patterns.iter().any(|pattern| pattern.is_match(text))
            }
        };
        is_named
            && row.pid != cx.process.pid
            && cx.value('P').is_none_or(|parent| parent == row.parent.to_string())
    };
    let mut hits: Vec<&Row> = rows.iter().filter(is_hit).collect();
    if cx.has('n') {
        hits.drain(..hits.len().saturating_sub(1));
    } else if cx.has('o') || cx.name == "pidof" && cx.has('s') {
        hits.truncate(1);
    }
    let found = !hits.is_empty();
    if cx.has('c') {
        cx.out = format!("{}\n", std::mem::take(&mut hits).len());
    }
    for row in hits {
        if looks {
            let more =
                if cx.has('l') || cx.has('a') { format!(" {}", row.name) } else { String::new() };
            let glue = if cx.name == "pidof" { ' ' } else { '\n' };
            cx.out += &format!("{}{more}{glue}", row.pid);
        } else {
            cx.process.sends.push((row.pid, signal.clone()));
        }
    }
    if cx.name == "pidof" && found {
        cx.out = format!("{}\n", cx.out.trim_end());
    }
    if !found && cx.name == "killall" && !cx.has('q') {
        let name = names.first().cloned().unwrap_or_default();
        cx.err = format!("killall: {name}: no process killed\n");
    }
    Step::Done(i32::from(!found))
}
