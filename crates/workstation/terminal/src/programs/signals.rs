//! `kill`, `killall`, `pgrep`, `pidof` and `pkill` on a node.
//!
//! Known deviations:
//! - Only SIGTERM and SIGKILL can be sent, and only to the kubelet, containerd and the containers.

use base::Str;
use base::posix_regex::Regex;
use runtime::machine::{NodeProcess, Signal};
use runtime::node_tools::options::Options;
use runtime::node_tools::{ToolCall, ToolOutput};
use shell::signal_name;

use super::node_tools::{ToolResult, arguments, not_simulated, processes, running_node};
use crate::ClusterAccess;

const PGREP_OPTIONS: &str =
    "f|full l|list-name a|list-full x|exact c|count n|newest o|oldest P|parent= d|delimiter=";
const PKILL_OPTIONS: &str = "f|full x|exact n|newest o|oldest P|parent=";

/// Runs `kill`.
pub(super) fn run_kill(
    cluster: &mut dyn ClusterAccess,
    node: Option<&Str>,
    call: &ToolCall,
) -> ToolResult {
    let node = running_node(cluster, node, call)?;
    let (signal, operands) = take_signal(call)?;
    let all = processes(cluster, &node, call);

    let mut targets = Vec::new();
    let mut errors = String::new();
    for operand in operands {
        let Ok(pid) = operand.parse::<u32>() else {
            return Err(not_simulated(call, &format!("the target {operand} among these")));
        };
        match all.iter().find(|process| process.pid == pid) {
            Some(process) => targets.push(process),
            None => errors += &format!("kill: ({pid}) - No such process\n"),
        }
    }

    let mut output = send(cluster, &node, call, &targets, &signal);
    output.status |= i32::from(!errors.is_empty());
    output.err += &errors;
    Ok(output)
}

/// Runs `killall`, `pgrep`, `pidof` or `pkill`.
pub(super) fn run_by_name(
    cluster: &mut dyn ClusterAccess,
    node: Option<&Str>,
    call: &ToolCall,
) -> ToolResult {
    let node = running_node(cluster, node, call)?;
    let name = call.name.as_str();
    let (signal, args) = match name {
        "killall" | "pkill" => take_signal(call)?,
        _ => (Str::new(), arguments(call)),
    };
    let spec = match name {
        "pgrep" => PGREP_OPTIONS,
        "pkill" => PKILL_OPTIONS,
        "pidof" => "s|newest",
        _ => "q|quiet",
    };
    let options = Options::parse(name, spec, &args)?;
    if options.words.is_empty() && !options.has("parent") {
        return Err(ToolOutput::error(format!("{name}: no matching criteria specified"), 2));
    }

    let all = processes(cluster, &node, call);
    let selected = select(&all, call, &options)?;
    let mut output = match name {
        "pgrep" if options.has("count") => ToolOutput::of(format!("{}\n", selected.len())),
        "pgrep" => list(&selected, options.get("delimiter").unwrap_or("\n"), &options),
        "pidof" => list(&selected, " ", &options),
        "killall" if selected.is_empty() && !options.has("quiet") => {
            ToolOutput::error(format!("{}: no process found", options.words[0]), 1)
        }
        _ => send(cluster, &node, call, &selected, &signal),
    };
    output.status |= i32::from(selected.is_empty());
    Ok(output)
}

/// Splits the arguments into the signal's name and the others.
fn take_signal(call: &ToolCall) -> Result<(Str, Vec<&str>), ToolOutput> {
    let mut args = arguments(call);
    let mut signal = base::lit!("TERM");

    // For `pkill`, `-s` selects a session.
    let is_option = |arg: &&str| *arg == "--signal" || *arg == "-s" && call.name != "pkill";
    let attached =
        |arg: &str| signal_name(arg.strip_prefix("--signal=").or(arg.strip_prefix('-'))?);
    if let Some(at) = args.iter().position(is_option) {
        let text = args.get(at + 1).copied().unwrap_or_default();
        signal = signal_name(text).ok_or_else(|| not_simulated(call, &format!("signal {text}")))?;
        args.drain(at..at + 2);
    } else if let Some(at) = args.iter().position(|arg| attached(arg).is_some()) {
        signal = attached(args.remove(at)).unwrap_or(signal);
    }
    Ok((signal, args))
}

/// Returns the processes that match the names or the pattern, and the options.
fn select<'a>(
    all: &'a [NodeProcess],
    call: &ToolCall,
    options: &Options<'_>,
) -> Result<Vec<&'a NodeProcess>, ToolOutput> {
    let mut selected: Vec<&NodeProcess> = all.iter().collect();
    if matches!(call.name.as_str(), "killall" | "pidof") {
        selected.retain(|process| options.words.contains(&process.program()));
    } else if let Some(pattern) = options.words.first() {
        let pattern =
            if options.has("exact") { format!("^({pattern})$") } else { pattern.to_string() };
        let regex = Regex::new(&pattern, false).map_err(|error| {
            ToolOutput::error(format!("{}: {error}", call.name), 2).caused_by(&error)
        })?;
        selected.retain(|process| {
            regex.is_match(if options.has("full") {
                &process.command
            } else {
                process.short_name()
            })
        });
    }
    if let Some(parent) = options.number("parent")? {
        selected.retain(|process| process.parent as usize == parent);
    }

    // After `chroot`, the caller is among the containers' processes.
    let own_command = format!("{} {}", call.name, call.args.join(" "));
    selected.retain(|process| !process.command.ends_with(&own_command));

    let age = |process: &&NodeProcess| (process.started, process.pid);
    Ok(if options.has("newest") {
        selected.into_iter().max_by_key(age).into_iter().collect()
    } else if options.has("oldest") {
        selected.into_iter().min_by_key(age).into_iter().collect()
    } else {
        selected
    })
}

fn list(processes: &[&NodeProcess], separator: &str, options: &Options<'_>) -> ToolOutput {
    let mut items = Vec::new();
    for process in processes {
        items.push(if options.has("list-full") {
            format!("{} {}", process.pid, process.command)
        } else if options.has("list-name") {
            format!("{} {}", process.pid, process.short_name())
        } else {
            process.pid.to_string()
        });
    }
    ToolOutput::of(if items.is_empty() { String::new() } else { items.join(separator) + "\n" })
}

/// Sends a signal to the node's processes, and leaves those of the calling shell to that shell.
fn send(
    cluster: &mut dyn ClusterAccess,
    node: &Str,
    call: &ToolCall,
    targets: &[&NodeProcess],
    signal_name: &str,
) -> ToolOutput {
    let signal = match signal_name {
        "TERM" => Some(Signal::Term),
        "KILL" => Some(Signal::Kill),
        "0" => return ToolOutput::default(),
        _ => None,
    };

    let mut shell_pids = Vec::new();
    let mut unreached = Vec::new();
    for process in targets {
        let is_in_shell = call
            .shell_processes
            .iter()
            .any(|row| row.pid == process.pid && row.name == process.command);
        // A server's worker ends with its master.
        let follows_parent = process.container.is_none()
            && targets.iter().any(|it| it.pid == process.parent && it.container.is_some());

        if is_in_shell {
            shell_pids.push(process.pid.to_string());
        } else if !follows_parent
            && !signal.is_some_and(|signal| cluster.signal_process(node, process, signal))
            && !unreached.contains(&process.program())
        {
            unreached.push(process.program());
        }
    }

    let mut output = match unreached.as_slice() {
        [] => ToolOutput::default(),
        names => not_simulated(call, &format!("sending SIG{signal_name} to {}", names.join(", "))),
    };
    if !shell_pids.is_empty() {
        output.shell_kill = [vec!["kill".into(), format!("-{signal_name}")], shell_pids].concat();
    }
    output
}
