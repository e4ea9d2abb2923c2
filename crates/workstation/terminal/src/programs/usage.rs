//! `df`, `free`, `nproc` and `uptime` on a node, with the figures that its kubelet uses.
//!
//! Known deviations:
//! - `df` lists only the root filesystem, and no inodes.
//! - All three load averages are the containers' CPU usage in the last seconds.

use base::{Instant, Str};
use runtime::machine::NodeUsage;
use runtime::node_tools::options::Options;
use runtime::node_tools::{ToolCall, ToolOutput};
use shell::files::join;

use super::node_tools::{ToolResult, arguments, not_simulated, running_node};
use crate::ClusterAccess;

const DF_OPTIONS: &str =
    "h|human-readable k m T|print-type P|portability l|local t|type= x|exclude-type=";
const FREE_OPTIONS: &str = "h|human b|bytes k|kibi m|mebi g|gibi";
const FILESYSTEM_TYPE: &str = "ext4";
/// The directories that aren't on the root filesystem.
const VIRTUAL_DIRECTORIES: [&str; 3] = ["dev", "proc", "sys"];

/// Runs `df`.
pub(super) fn run_df(
    cluster: &mut dyn ClusterAccess,
    node: Option<&Str>,
    call: &ToolCall,
) -> ToolResult {
    let options = Options::parse("df", DF_OPTIONS, &arguments(call))?;
    let usage = measure(cluster, node, call)?;
    if options.get("type").is_some_and(|type_| type_ != FILESYSTEM_TYPE)
        || options.all("exclude-type").contains(&FILESYSTEM_TYPE)
    {
        return Err(not_simulated(call, "listing other filesystems than the root"));
    }
    for path in &options.words {
        let absolute = join(&call.cwd, path);
        if absolute.split('/').nth(1).is_some_and(|top| VIRTUAL_DIRECTORIES.contains(&top)) {
            return Err(not_simulated(call, &format!("the filesystem of {path}")));
        }
        if !call.files.contains_key(*path) {
            return Err(ToolOutput::error(format!("df: {path}: No such file or directory"), 1));
        }
    }

    let is_human = options.has("human-readable");
    let (blocks, unit) =
        if options.has("m") { ("1M-blocks", 1 << 20) } else { ("1K-blocks", 1 << 10) };
    let titles = if is_human { ["Size", "Used", "Avail"] } else { [blocks, "Used", "Available"] };

    let total = usage.disk_bytes as u64;
    let free = usage.disk_bytes_free as u64;
    let cell = |bytes: u64| if is_human { human(bytes, "") } else { (bytes / unit).to_string() };
    let cells = [total, total - free, free].map(cell);
    let percent = format!("{}%", ((total - free) * 100).div_ceil(total.max(1)));

    let width = if is_human { 5 } else { 9 };
    let line = |device: &str, type_: &str, cells: [&str; 3], percent: &str, mount_point: &str| {
        let type_ = if options.has("print-type") { format!(" {type_:4}") } else { String::new() };
        let cells = cells.map(|cell| format!(" {cell:>width$}")).concat();
        format!("{device:14}{type_}{cells} {percent:>4} {mount_point}\n")
    };
    let row =
        line("/dev/vda1", FILESYSTEM_TYPE, cells.each_ref().map(String::as_str), &percent, "/");
    let header = line("Filesystem", "Type", titles, "Use%", "Mounted on");
    Ok(ToolOutput::of(header + &row.repeat(options.words.len().max(1))))
}

/// Runs `free`.
pub(super) fn run_free(
    cluster: &mut dyn ClusterAccess,
    node: Option<&Str>,
    call: &ToolCall,
) -> ToolResult {
    let options = Options::parse("free", FREE_OPTIONS, &arguments(call))?;
    let usage = measure(cluster, node, call)?;

    let units = [("bytes", 0), ("mebi", 20), ("gibi", 30)];
    let shift = units.iter().find(|(name, _)| options.has(name)).map_or(10, |(_, shift)| *shift);
    let cell = |bytes: &i64| match *bytes as u64 {
        0 if options.has("human") => "0B".to_owned(),
        bytes if options.has("human") => human(bytes, "i"),
        bytes => (bytes >> shift).to_string(),
    };
    let line = |title: &str, cells: Vec<String>| {
        let cells: String = cells.iter().map(|cell| format!("{cell:>12}")).collect();
        format!("{title:8}{cells}\n")
    };

    let total = usage.memory_bytes;
    let used = usage.memory_bytes_used.min(total);
    let titles = ["total", "used", "free", "shared", "buff/cache", "available"];
    let mut text = line("", titles.map(String::from).into());
    text +=
        &line("Mem:", [total, used, total - used, 0, 0, total - used].iter().map(cell).collect());
    text += &line("Swap:", [0; 3].iter().map(cell).collect());
    Ok(ToolOutput::of(text))
}

/// Runs `nproc`.
pub(super) fn run_nproc(
    cluster: &mut dyn ClusterAccess,
    node: Option<&Str>,
    call: &ToolCall,
) -> ToolResult {
    Options::parse("nproc", "all", &arguments(call))?;
    let millicores = measure(cluster, node, call)?.millicores as u64;
    Ok(ToolOutput::of(format!("{}\n", millicores.div_ceil(1_000))))
}

/// Runs `uptime`.
pub(super) fn run_uptime(
    cluster: &mut dyn ClusterAccess,
    node: Option<&Str>,
    call: &ToolCall,
) -> ToolResult {
    let options = Options::parse("uptime", "s|since", &arguments(call))?;
    let usage = measure(cluster, node, call)?;
    Ok(ToolOutput::of(if options.has("since") {
        shell::commands::date(usage.booted, "%Y-%m-%d %H:%M:%S\n")
    } else {
        format!(" {}\n", uptime(&usage, cluster.now()))
    }))
}

/// Returns the usage of the node that a tool acts on.
pub(super) fn measure(
    cluster: &dyn ClusterAccess,
    node: Option<&Str>,
    call: &ToolCall,
) -> Result<NodeUsage, ToolOutput> {
    let node = running_node(cluster, node, call)?;
    Ok(cluster.node_usage(&node).expect("the node exists"))
}

/// Returns the line of `uptime`, with which `top` begins too.
pub(super) fn uptime(usage: &NodeUsage, now: Instant) -> String {
    let minutes = now.since(usage.booted).as_secs() / 60;
    let days = match minutes / (24 * 60) {
        0 => String::new(),
        1 => "1 day, ".to_owned(),
        days => format!("{days} days, "),
    };
    let rest = match minutes / 60 % 24 {
        0 => format!("{} min", minutes % 60),
        hours => format!("{hours:2}:{:02}", minutes % 60),
    };

    let time = shell::commands::date(now, "%H:%M:%S");
    let load = usage.millicores_used as f64 / 1_000.0;
    format!("{time} up {days}{rest},  load average: {load:.2}, {load:.2}, {load:.2}")
}

/// Formats a size with a binary unit, rounded up as by GNU's tools.
fn human(bytes: u64, suffix: &str) -> String {
    let mut value = bytes as f64;
    let mut units = ["K", "M", "G", "T", "P", "E"].into_iter();
    let mut unit = None;
    while value >= 1_024.0 {
        value /= 1_024.0;
        unit = units.next();
    }

    match unit {
        None => bytes.to_string(),
        Some(unit) if value <= 9.9 => format!("{:.1}{unit}{suffix}", (value * 10.0).ceil() / 10.0),
        Some(unit) => format!("{}{unit}{suffix}", value.ceil()),
    }
}
