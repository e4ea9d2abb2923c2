//! `ps` and `top` on a node, in the formats of procps.
//!
//! Known deviations:
//! - Kernel threads aren't listed. Every process sleeps, has no TTY, and has a VSZ equal to its RSS.
//! - `top` prints one frame and exits.

use base::{Duration, Instant, Str};
use runtime::machine::{NodeProcess, NodeUsage};
use runtime::node_tools::options::Options;
use runtime::node_tools::{ToolCall, ToolOutput};

use super::node_tools::{ToolResult, arguments, not_simulated, processes, running_node};
use super::usage::{measure, uptime};
use crate::ClusterAccess;

const OPTIONS: &str = "e|A|a|x|all f|full w o|format= p|q|pid= ppid= C|command= u|U|user= sort= \
    H|forest no-heading|no-header|no-headers user-format";

const SHORT_FORMAT: &str = "pid,tty,time,comm=CMD";
const FULL_FORMAT: &str = "user=UID,pid,ppid,c,stime,tty,time,cmd";
const BSD_FORMAT: &str = "pid,tty,stat,bsdtime,args";
const USER_FORMAT: &str = "user,pid,%cpu,%mem,vsz,rss,tty,stat,start,bsdtime,args";

/// The names of each column, its title, and its width, which is negative for one that is left-aligned.
const COLUMNS: [(&[&str], &str, i8); 19] = [
    (&["pid"], "PID", 7),
    (&["ppid"], "PPID", 7),
    (&["user", "euser", "uname"], "USER", -8),
    (&["%cpu", "pcpu"], "%CPU", 4),
    (&["c"], "C", 2),
    (&["%mem", "pmem"], "%MEM", 4),
    (&["rss"], "RSS", 7),
    (&["vsz"], "VSZ", 7),
    (&["tty", "tt"], "TTY", -8),
    (&["stat", "state"], "STAT", -4),
    (&["stime"], "STIME", -5),
    (&["start"], "START", -5),
    (&["etime"], "ELAPSED", 11),
    (&["etimes"], "ELAPSED", 7),
    (&["time", "cputime"], "TIME", 8),
    (&["bsdtime"], "TIME", 6),
    (&["comm"], "COMMAND", -15),
    (&["cmd"], "CMD", -27),
    (&["args", "command"], "COMMAND", -27),
];

/// A column of the output.
struct Column<'a> {
    /// The first of its names.
    name: &'static str,
    title: &'a str,
    width: i8,
}

/// What the cells of a listing are relative to.
struct Snapshot {
    usage: NodeUsage,
    now: Instant,
}

/// Runs `ps`.
pub(super) fn run(
    cluster: &mut dyn ClusterAccess,
    node: Option<&Str>,
    call: &ToolCall,
) -> ToolResult {
    let (args, is_bsd) = without_bsd_options(call)?;
    let options = Options::parse("ps", OPTIONS, &args)?;
    let columns = columns(call, &options, is_bsd)?;
    let snapshot = Snapshot { usage: measure(cluster, node, call)?, now: cluster.now() };

    let mut listed = processes(cluster, &running_node(cluster, node, call)?, call);
    listed.retain(|process| is_selected(process, call, &options));
    if let Some(key) = options.get("sort") {
        sort(&mut listed, key, &snapshot)
            .ok_or_else(|| not_simulated(call, &format!("sorting by {key}")))?;
    }
    let rows = if options.has("forest") {
        forest(&listed)
    } else {
        listed.iter().map(|process| (process, 0)).collect()
    };

    let mut text = String::new();
    if !options.has("no-headers") && columns.iter().any(|column| !column.title.is_empty()) {
        text += &line(&columns, |column| column.title.to_owned());
    }
    for (process, depth) in rows {
        text += &line(&columns, |column| {
            let cell = snapshot.cell(column.name, process);
            if depth > 0 && matches!(column.name, "comm" | "cmd" | "args") {
                return format!("{} \\_ {cell}", "    ".repeat(depth - 1));
            }
            cell
        });
    }
    Ok(ToolOutput { status: i32::from(listed.is_empty()), ..ToolOutput::of(text) })
}

/// Runs `top`.
pub(super) fn run_top(
    cluster: &mut dyn ClusterAccess,
    node: Option<&Str>,
    call: &ToolCall,
) -> ToolResult {
    let options = Options::parse("top", "b c n= d= o=", &arguments(call))?;
    let snapshot = Snapshot { usage: measure(cluster, node, call)?, now: cluster.now() };
    let mut listed = processes(cluster, &running_node(cluster, node, call)?, call);
    match options.get("o").unwrap_or("%CPU").trim_start_matches('+') {
        "%CPU" => base::sort::by_key(&mut listed, |process| -process.millicores),
        "%MEM" | "RES" => base::sort::by_key(&mut listed, |process| -process.memory_bytes),
        field => return Err(not_simulated(call, &format!("sorting by {field}"))),
    }

    let usage = &snapshot.usage;
    let busy = (usage.millicores_used as f64 * 100.0 / usage.millicores as f64).min(100.0);
    let [total, used] =
        [usage.memory_bytes, usage.memory_bytes_used].map(|it| it as f64 / 1_048_576.0);
    let mut text = format!("top - {}\n", uptime(usage, snapshot.now));
    text += &format!("Tasks: {} total\n", listed.len());
    text += &format!("%Cpu(s): {busy:4.1} us, {:5.1} id\n", 100.0 - busy);
    text += &format!(
        "MiB Mem : {total:8.1} total, {:8.1} free, {used:8.1} used\n\n",
        (total - used).max(0.0)
    );

    text += "    PID USER         RES  %CPU  %MEM     TIME COMMAND\n";
    for process in &listed {
        let command = if options.has("c") { "args" } else { "comm" };
        let [pid, user, rss, memory, time, command] =
            ["pid", "user", "rss", "%mem", "bsdtime", command]
                .map(|name| snapshot.cell(name, process));
        let cpu = process.millicores as f64 / 10.0;
        text += &format!("{pid:>7} {user:8} {rss:>7} {cpu:>5.1} {memory:>5} {time:>8} {command}\n");
    }

    let mut output = ToolOutput::of(text);
    if options.get("n") != Some("1") {
        output.err = "top: refreshing isn't simulated on a node; use `watch top -n 1`\n".into();
        output.gap_note_line = Some(0);
    }
    Ok(output)
}

/// Replaces a first argument such as `aux` with options that have dashes. Also returns whether there was one.
fn without_bsd_options(call: &ToolCall) -> Result<(Vec<&str>, bool), ToolOutput> {
    let args = arguments(call);
    let Some((first, rest)) = args.split_first() else { return Ok((args, false)) };

    // procps takes `-aux` for `aux`.
    let letters = if first.starts_with("-aux") { &first[1..] } else { *first };
    if !letters.starts_with(|c: char| c.is_ascii_alphabetic()) {
        return Ok((args, false));
    }

    let mut options = Vec::new();
    for letter in letters.chars() {
        options.push(match letter {
            'a' | 'x' => "--all",
            'u' => "--user-format",
            'f' => "--forest",
            'h' => "--no-headers",
            'w' => "-w",
            'o' => "--format",
            _ => return Err(not_simulated(call, &format!("the option {letter}"))),
        });
    }
    options.extend(rest);
    Ok((options, true))
}

fn columns<'a>(
    call: &ToolCall,
    options: &Options<'a>,
    is_bsd: bool,
) -> Result<Vec<Column<'a>>, ToolOutput> {
    let mut formats = options.all("format");
    if formats.is_empty() {
        formats.push(if options.has("user-format") {
            USER_FORMAT
        } else if options.has("full") {
            FULL_FORMAT
        } else if is_bsd || !options.words.is_empty() {
            BSD_FORMAT
        } else {
            SHORT_FORMAT
        });
    }

    let mut columns = Vec::new();
    for spec in formats.into_iter().flat_map(|format| format.split([',', ' '])) {
        let (name, title) =
            spec.split_once('=').map_or((spec, None), |(name, title)| (name, Some(title)));
        let known = COLUMNS.iter().find(|(names, ..)| names.contains(&name));
        let (names, usual_title, width) =
            known.ok_or_else(|| not_simulated(call, &format!("the column {name}")))?;
        columns.push(Column { name: names[0], title: title.unwrap_or(usual_title), width: *width });
    }
    Ok(columns)
}

/// Returns whether any option selects a process. Without such options, those of the shell are selected.
fn is_selected(process: &NodeProcess, call: &ToolCall, options: &Options<'_>) -> bool {
    let lists = |option: &str, value: &str| {
        options.all(option).iter().flat_map(|list| list.split([',', ' '])).any(|item| item == value)
    };
    let has_selection = ["all", "pid", "ppid", "command", "user"].iter().any(|it| options.has(it));
    if !has_selection && options.words.is_empty() {
        return call.shell_processes.iter().any(|row| row.pid == process.pid);
    }

    let pid = process.pid.to_string();
    options.has("all")
        || options.words.contains(&pid.as_str())
        || lists("pid", &pid)
        || lists("ppid", &process.parent.to_string())
        || lists("user", &process.user)
        || lists("command", process.program())
        || lists("command", process.short_name())
}

/// Sorts by a column's name, which may begin with `-` or `+`. Returns `None` for another key.
fn sort(processes: &mut [NodeProcess], key: &str, snapshot: &Snapshot) -> Option<()> {
    let value: &dyn Fn(&NodeProcess) -> i64 = match key.trim_start_matches(['-', '+']) {
        "pid" => &|process| process.pid.into(),
        "%cpu" | "pcpu" => &|process| snapshot.average_millicores(process),
        "%mem" | "pmem" | "rss" | "vsz" => &|process| process.memory_bytes,
        "time" | "cputime" => &|process| process.cpu_time.0,
        "start" | "start_time" => &|process| process.started.0,
        _ => return None,
    };
    let sign = if key.starts_with('-') { -1 } else { 1 };
    base::sort::by_key(processes, |process| sign * value(process));
    Some(())
}

/// Puts each process after its parent, with its depth. The children of PID 1 count as roots.
fn forest(processes: &[NodeProcess]) -> Vec<(&NodeProcess, usize)> {
    let has_parent = |process: &NodeProcess| {
        process.parent > 1 && processes.iter().any(|other| other.pid == process.parent)
    };
    let roots = processes.iter().rev().filter(|process| !has_parent(process));
    let mut pending: Vec<(&NodeProcess, usize)> = roots.map(|process| (process, 0)).collect();

    let mut ordered = Vec::new();
    // A container can reuse a PID, so the number of rows bounds the walk.
    while ordered.len() < processes.len()
        && let Some((process, depth)) = pending.pop()
    {
        ordered.push((process, depth));
        let children =
            processes.iter().rev().filter(|it| it.parent == process.pid && has_parent(it));
        pending.extend(children.map(|child| (child, depth + 1)));
    }
    ordered
}

fn line(columns: &[Column<'_>], cell: impl Fn(&Column<'_>) -> String) -> String {
    let mut cells = Vec::new();
    for column in columns {
        let text = cell(column);
        let width = usize::from(column.width.unsigned_abs());
        cells.push(if column.width < 0 {
            format!("{text:width$}")
        } else {
            format!("{text:>width$}")
        });
    }
    format!("{}\n", cells.join(" ").trim_end())
}

impl Snapshot {
    /// Formats a process's value in the column with this name.
    fn cell(&self, column: &str, process: &NodeProcess) -> String {
        let age = self.now.since(process.started);
        let cpu_seconds = process.cpu_time.as_secs();
        match column {
            "pid" => process.pid.to_string(),
            "ppid" => process.parent.to_string(),
            "user" => process.user.to_string(),
            "%cpu" => format!("{:.1}", self.average_millicores(process) as f64 / 10.0),
            "c" => (self.average_millicores(process) / 10).min(99).to_string(),
            "%mem" => {
                format!(
                    "{:.1}",
                    process.memory_bytes as f64 * 100.0 / self.usage.memory_bytes as f64
                )
            }
            "rss" | "vsz" => (process.memory_bytes / 1_024).to_string(),
            "tty" => "?".into(),
            "stat" => "S".into(),
            "stime" | "start" if age.as_secs() < 86_400 => {
                shell::commands::date(process.started, "%H:%M")
            }
            "stime" | "start" => shell::commands::date(process.started, "%b%d"),
            "etime" if age.as_secs() < 3_600 => clock(age).split_off("00:".len()),
            "etime" => clock(age),
            "etimes" => age.as_secs().to_string(),
            "time" => clock(process.cpu_time),
            "bsdtime" => format!("{}:{:02}", cpu_seconds / 60, cpu_seconds % 60),
            "comm" => process.short_name().to_owned(),
            // A script's command line can have several lines.
            _ => process.command.replace('\n', " "),
        }
    }

    /// Returns a process's CPU usage over its whole life, which is what `ps` reports.
    fn average_millicores(&self, process: &NodeProcess) -> i64 {
        process.cpu_time.0 / self.now.since(process.started).as_millis().max(1)
    }
}

/// Formats a duration as `HH:MM:SS`.
fn clock(duration: Duration) -> String {
    let seconds = duration.as_secs();
    format!("{:02}:{:02}:{:02}", seconds / 3_600, seconds / 60 % 60, seconds % 60)
}
