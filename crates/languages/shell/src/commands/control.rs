//! Commands that list and signal processes.

use base::path::base_name;
use base::posix_regex::Regex;
use base::{Duration, Instant, Str};

use super::{Cx, Step};
use crate::process::{Running, Wait};
use crate::text::split_value;
use crate::vm::{Processes, World, signal_name};

pub(super) const NAMES: &[&str] = &["kill", "killall", "pgrep", "pidof", "pkill", "ps", "top"];

/// A process as `ps` lists it.
#[derive(Clone, Debug)]
pub struct Row {
    /// The process ID.
    pub pid: u32,
    /// The parent's process ID.
    pub parent: u32,
    /// The command line.
    pub name: Str,
    /// The start time, which orders the processes of different tables.
    pub started: Instant,
    /// The CPU time.
    pub time: Duration,
    /// The user's name or ID, unless that is the user of the shell's own processes.
    pub user: Option<Str>,
}

impl Processes {
    /// Returns all running processes, sorted by PID.
    pub fn rows(&self) -> Vec<Row> {
        let mut rows = Vec::new();
        for process in self.all() {
            let command_line = |running: &Running| Str::from(running.words.join(" "));
            let is_alone = process.is_alone();

            let name = match &process.running {
                Some(running) if is_alone => command_line(running),
                _ => process.name.clone(),
            };
            let time = if process.pid == 1 { self.busy } else { Duration::ZERO };
            rows.push(Row {
                time,
                started: process.started,
                ..Row::new(process.pid, process.parent, name)
            });

            // A command that has blocked appears as a child of its shell.
            if let Some(running) =
                process.running.as_ref().filter(|running| running.pid > 0 && !is_alone)
            {
                rows.push(Row::new(running.pid, process.pid, command_line(running)));
            }
        }

        // A blocked command has no start time, but it began after those with lower PIDs.
        base::sort::by_key(&mut rows, |row| row.pid);
        let mut latest = Instant::START;
        for row in &mut rows {
            latest = latest.max(row.started);
            row.started = latest;
        }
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

        let parent = process.pid;
        self.assign_pid(running);
        rows.push(Row::new(running.pid, parent, name));
        rows
    }

    /// Drops the processes of other machines, if the process at `at` belongs to a remote login.
    pub(super) fn keep_rows_of_login(&self, at: usize, rows: &mut Vec<Row>) {
        let Some(login) = self.list[at].root.as_ref().filter(|root| root.is_login) else { return };

        let find = |pid: u32| self.all().find(|process| process.pid == pid);
        rows.retain(|row| {
            // A command that has blocked has no entry of its own.
            let process = find(row.pid).or_else(|| find(row.parent));
            let root = process.and_then(|process| process.root.as_ref());
            root.is_some_and(|root| root.hostname == login.hostname)
        });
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

/// Returns whether a command needs no processes but `rows`: a bare `ps`, or a `kill` of only those.
pub(super) fn is_about_own_processes(rows: &[Row], cx: &Cx<'_, '_>) -> bool {
    let is_other = |target: &&str| {
        target.parse::<u32>().is_ok_and(|pid| rows.iter().all(|row| row.pid != pid))
    };
    match (cx.name, cx.args.as_slice()) {
        ("ps", []) => true,
        ("kill", ["-s", _, targets @ ..] | targets) => !targets.iter().any(is_other),
        _ => false,
    }
}

pub(super) fn run(rows: &[Row], cx: &mut Cx<'_, '_>) -> Step {
    let spec = match cx.name {
        // Every process is always listed, in BusyBox's format.
        "ps" => "e A a x u f l w o:=format p:=pid --no-headers",
        "top" => "b n: d: c",
        "kill" => return kill(rows, cx),
        "pgrep" => "f=full l=list-name a=list-full x=exact c=count n=newest o=oldest P:=parent",
        "pkill" => "! f=full x=exact n=newest o=oldest P:=parent --signal:",
        "killall" => "! q=quiet s:=signal",
        _ => "s",
    };

    cx.with_options(spec, |cx| match cx.name {
        "ps" => ps(rows, cx),
        "top" => top(rows, cx),
        _ => by_name(rows, cx),
    })
}

fn top(rows: &[Row], cx: &mut Cx<'_, '_>) -> Step {
    let meminfo = cx.world.files.read("/proc/meminfo").unwrap_or_default();
    let kibibytes = |field: &str| {
        let line = meminfo.lines().find(|line| line.starts_with(field)).unwrap_or_default();
        line.split_whitespace().nth(1).unwrap_or("0")
    };

    cx.out = format!("Mem: {}K total, {}K free\n", kibibytes("MemTotal:"), kibibytes("MemFree:"));
    cx.out += "CPU:   0% usr   0% sys 100% idle\n";
    ps(rows, cx);

    cx.running.state += 1;
    let number = |letter| cx.options.value(letter)?.parse::<u32>().ok().map(i64::from);
    if number('n') == Some(cx.running.state) {
        return Step::Done(0);
    }
    Step::Again(Duration::secs(number('d').unwrap_or(5).max(1)))
}

impl Row {
    /// Creates the row of an idle process that runs as the shell's user.
    pub fn new(pid: u32, parent: u32, name: Str) -> Row {
        Row { pid, parent, name, started: Instant::START, time: Duration::ZERO, user: None }
    }

    /// Returns the name of the process's user, as the caller's `/etc/passwd` has it.
    fn user_name(&self, cx: &Cx<'_, '_>) -> String {
        let Some(user) = &self.user else {
            return cx.name_of("/etc/passwd", cx.world.files.user.uid);
        };
        user.parse::<u32>().map_or_else(|_| user.to_string(), |uid| cx.name_of("/etc/passwd", uid))
    }

    /// Sends the process a signal, unless it belongs to another user and the caller isn't root.
    fn send(&self, signal: &Str, cx: &mut Cx<'_, '_>) {
        let uid = cx.world.files.user.uid;
        if uid == 0 || self.user.as_ref().is_none_or(|user| user.parse::<u32>() == Ok(uid)) {
            cx.process.sends.push((self.pid, signal.clone()));
        } else {
            cx.fail(&format!("can't kill pid {}", self.pid), "Operation not permitted");
        }
    }

    /// Returns the name of the executable.
    fn program(&self) -> &str {
        base_name(self.name.split([' ', ':']).next().unwrap_or_default())
    }

    /// Returns the CPU time as minutes and seconds.
    fn cpu_time(&self) -> String {
        format!("{}:{:02}", self.time.as_secs() / 60, self.time.as_secs() % 60)
    }
}

/// A column that `ps -o` can select.
struct Column<'a> {
    title: &'a str,
    width: usize,
    /// Formats a cell, given the user's name.
    cell: fn(&Row, &str) -> String,
}

impl<'a> Column<'a> {
    /// Parses `name` or `name=title`. The error is the unknown name.
    fn parse(spec: &'a str) -> Result<Column<'a>, &'a str> {
        let (name, title) = split_value(spec);
        let column = match name {
            "pid" => Column { title: "PID", width: 5, cell: |row, _| format!("{:>5}", row.pid) },
            "ppid" => {
                Column { title: "PPID", width: 5, cell: |row, _| format!("{:>5}", row.parent) }
            }
            "user" => Column { title: "USER", width: 8, cell: |_, user| user.into() },
            "time" => Column { title: "TIME", width: 5, cell: |row, _| row.cpu_time() },
            "comm" => Column { title: "COMMAND", width: 16, cell: |row, _| row.program().into() },
            "args" | "cmd" | "command" => {
                Column { title: "COMMAND", width: 0, cell: |row, _| row.name.to_string() }
            }
            _ => return Err(name),
        };
        Ok(Column { title: title.unwrap_or(column.title), ..column })
    }

    fn pad(&self, text: &str) -> String {
        format!("{text:width$} ", width = self.width)
    }
}

fn ps(rows: &[Row], cx: &mut Cx<'_, '_>) -> Step {
    let pids = cx.options.value('p');
    let is_selected =
        |row: &&Row| pids.is_none_or(|pids| pids.split(',').any(|pid| pid == row.pid.to_string()));
    let rows: Vec<&Row> = rows.iter().filter(is_selected).collect();

    let specs = cx.options.values('o').flat_map(|list| list.split([',', ' ']));
    let columns: Vec<Column<'_>> = match specs.map(Column::parse).collect() {
        Ok(columns) => columns,
        Err(name) => {
            cx.err = format!(
                "ps: bad -o argument '{name}', supported arguments: user,pid,ppid,time,comm,args\n"
            );
            return Step::Done(1);
        }
    };

    let header: String = match columns.as_slice() {
        [] => "PID   USER     TIME  COMMAND".into(),
        columns => columns.iter().map(|column| column.pad(column.title)).collect(),
    };
    if !header.trim().is_empty() && !cx.options.has_long("no-headers") {
        cx.out.extend([header.trim_end(), "\n"]);
    }

    for row in &rows {
        let user = row.user_name(cx);
        let line: String = match columns.as_slice() {
            [] => format!("{:>5} {user:<8} {:>5} {}", row.pid, row.cpu_time(), row.name),
            columns => {
                columns.iter().map(|column| column.pad(&(column.cell)(row, &user))).collect()
            }
        };
        cx.out.extend([line.trim_end(), "\n"]);
    }
    Step::Done(i32::from(rows.is_empty()))
}

fn kill(rows: &[Row], cx: &mut Cx<'_, '_>) -> Step {
    let mut signal = base::lit!("TERM");
    let mut args = cx.args.clone().into_iter().peekable();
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

    let targets: Vec<&str> = args.collect();
    for arg in targets {
        let pid = if arg.starts_with('%') {
            let Some(job) = super::jobs::find(cx, arg) else { continue };
            Some(job.pid)
        } else {
            arg.parse::<u32>().ok()
        };
        match rows.iter().find(|row| Some(row.pid) == pid) {
            Some(row) => row.send(&signal, cx),
            None => cx.err += &format!("sh: can't kill pid {arg}: No such process\n"),
        }
    }
    cx.ended()
}

/// Implements `killall`, `pkill`, `pgrep` and `pidof`.
fn by_name(rows: &[Row], cx: &mut Cx<'_, '_>) -> Step {
    let (flags, names): (Vec<String>, Vec<String>) =
        cx.plain().into_iter().partition(|word| word.starts_with('-'));

    // The signal is given as `-TERM`, as `--signal TERM`, or to `killall` as `-s TERM`.
    let requested = flags.first().map(|flag| &flag[1..]);
    let requested = requested
        .or(cx.options.long("signal").last())
        .or(cx.options.value('s').filter(|_| cx.name == "killall"))
        .unwrap_or("TERM");
    let Some(signal) = signal_name(requested) else {
        cx.err = format!("{}: unrecognized option or signal: {requested}\n", cx.name);
        return Step::Done(2);
    };

    let selected = select(rows, &names, cx);
    match cx.name {
        "pgrep" if cx.has('c') => cx.out = format!("{}\n", selected.len()),
        "pgrep" if cx.has('l') || cx.has('a') => {
            cx.out = selected.iter().map(|row| format!("{} {}\n", row.pid, row.name)).collect();
        }
        "pgrep" => cx.out = selected.iter().map(|row| format!("{}\n", row.pid)).collect(),
        "pidof" if !selected.is_empty() => {
            let pids: Vec<String> = selected.iter().map(|row| row.pid.to_string()).collect();
            cx.out = pids.join(" ") + "\n";
        }
        "killall" if selected.is_empty() && !cx.has('q') => {
            let name = names.first().map_or("", String::as_str);
            cx.err = format!("killall: {name}: no process killed\n");
        }
        _ => selected.iter().for_each(|row| row.send(&signal, cx)),
    }
    Step::Done(i32::from(selected.is_empty()))
}

/// Returns the other processes that match the names or patterns, and the options.
fn select<'a>(rows: &'a [Row], names: &[String], cx: &Cx<'_, '_>) -> Vec<&'a Row> {
    let anchored = |name: &String| if cx.has('x') { format!("^({name})$") } else { name.clone() };
    let patterns: Vec<Regex> =
        names.iter().filter_map(|name| Regex::new(&anchored(name), false).ok()).collect();
    let parent = cx.options.value('P');

    let mut selected = Vec::new();
    for row in rows {
        let text = if cx.has('f') { &row.name } else { row.program() };
        let is_named = match cx.name {
            "killall" | "pidof" => names.iter().any(|name| name == text),
            _ if names.is_empty() => parent.is_some(),
            _ => patterns.iter().any(|pattern| pattern.is_match(text)),
        };
        let has_parent = parent.is_none_or(|parent| parent == row.parent.to_string());
        if is_named && has_parent && row.pid != cx.process.pid {
            selected.push(row);
        }
    }

    base::sort::by_key(&mut selected, |row| (row.started, row.pid));
    if cx.has('n') {
        selected.drain(..selected.len().saturating_sub(1));
    } else if cx.has('o') || cx.name == "pidof" && cx.has('s') {
        selected.truncate(1);
    }
    selected
}
