//! Simulates `journalctl`.
//!
//! Known deviations:
//! - `--follow` prints the last lines and exits.

use base::posix_regex::Regex;
use base::{Duration, Instant, Str};
use runtime::node_tools::options::Options;
use runtime::node_tools::{ToolCall, ToolOutput};

use super::node_tools::{ToolResult, arguments, running_node};
use crate::ClusterAccess;
use crate::access::{JournalLine, Unit};

const OPTIONS: &str = "u|unit= n|lines= S|since= g|grep= o|output= r|reverse f|follow e|pager-end \
                       x|catalog b|boot l|full q|quiet no-pager";
/// The number of lines that `--follow` starts with.
const FOLLOWED_LINES: usize = 10;

/// Runs `journalctl`.
pub(super) fn run(
    cluster: &mut dyn ClusterAccess,
    node: Option<&Str>,
    call: &ToolCall,
) -> ToolResult {
    let node = running_node(cluster, node, call)?;
    let options = Options::parse("journalctl", OPTIONS, &arguments(call))?;
    if let Some(word) = options.words.first() {
        return Err(invalid(format!("Failed to add match '{word}': Invalid argument")));
    }

    let lines = select(cluster.journal(&node), &options, cluster.now())?;
    let mut output = ToolOutput::of(match options.get("output").unwrap_or("short") {
        _ if lines.is_empty() => "-- No entries --\n".to_string(),
        "short" => lines.iter().map(|line| render(line, &node)).collect(),
        "cat" => lines.iter().map(|line| format!("{}\n", line.text)).collect(),
        other => {
            return Err(
                invalid(format!("journalctl: the format {other} is not simulated")).not_simulated()
            );
        }
    });

    if options.has("follow") {
        output.err =
            "journalctl: --follow is not simulated; repeat the command with `watch`\n".into();
        output.gap_note_line = Some(0);
    }
    Ok(output)
}

/// Returns the lines that the options ask for, in the order to print them.
fn select(
    mut lines: Vec<JournalLine>,
    options: &Options<'_>,
    now: Instant,
) -> Result<Vec<JournalLine>, ToolOutput> {
    let units = options.all("unit");
    if !units.is_empty() {
        lines.retain(|line| units.iter().any(|name| Unit::parse(name) == Some(line.unit)));
    }
    if let Some(text) = options.get("since") {
        let age = age(text).ok_or_else(|| invalid(format!("Failed to parse timestamp: {text}")))?;
        lines.retain(|line| now.since(line.at) <= age);
    }
    if let Some(pattern) = options.get("grep") {
        let ignores_case = !pattern.contains(char::is_uppercase);
        let regex = Regex::new(pattern, ignores_case)
            .map_err(|error| invalid(error.to_string()).caused_by(&error))?;
        lines.retain(|line| regex.find(&line.text).is_some());
    }

    let count = options.number("lines")?.or(options.has("follow").then_some(FOLLOWED_LINES));
    lines.drain(..count.map_or(0, |count| lines.len().saturating_sub(count)));
    if options.has("reverse") {
        lines.reverse();
    }
    Ok(lines)
}

/// Formats a line as `journalctl` does by default.
pub(super) fn render(line: &JournalLine, node: &str) -> String {
    let time = shell::commands::date(line.at, "%b %d %H:%M:%S");
    let name = if line.is_from_systemd { "systemd" } else { line.unit.name() };
    format!("{time} {node} {name}[{}]: {}\n", line.pid, line.text)
}

fn invalid(message: String) -> ToolOutput {
    ToolOutput::error(message, 1)
}

/// Parses a relative time such as `5 min ago`, `-2h` or `today`.
fn age(text: &str) -> Option<Duration> {
    if matches!(text, "today" | "yesterday") {
        return Some(Duration::secs(2 * 86_400));
    }
    let span = text.strip_suffix("ago").or(text.strip_prefix('-'))?.trim();
    let (number, unit) = span.split_at(span.find(|c: char| !c.is_ascii_digit())?);
    let units = [('s', 1), ('m', 60), ('h', 3_600), ('d', 86_400)];
    let (_, size) = units.into_iter().find(|(first, _)| unit.trim().starts_with(*first))?;
    Some(Duration::secs(i64::from(number.parse::<u16>().ok()?) * size))
}
