//! Simulates a node's systemd journal and `journalctl`.
//!
//! Known deviations:
//! - The journal has the starts, stops and startup errors of the services. Of the kubelet's other
//!   messages it has only the errors that still apply, dated now.
//! - `--follow` prints the last lines and exits.

use std::collections::VecDeque;

use base::{Duration, Instant, Str};
use runtime::components::klog;
use runtime::node_files::SERVER;
use runtime::node_tools::ToolOutput;
use shell::regex::Regex;

use super::ToolResult;
use super::options::Options;
use super::systemd::Unit;
use crate::Cluster;

/// The number of lines that a node keeps.
const LINES_MAX: usize = 200;

/// The recent lines of a node's journal.
#[derive(Clone, Debug, Default)]
pub(super) struct Journal(VecDeque<Line>);

/// A journal entry.
#[derive(Clone, Debug)]
pub(super) struct Line {
    at: Instant,
    unit: Unit,
    /// Whether systemd wrote the line about the unit, instead of the unit's own program.
    by_systemd: bool,
    text: Str,
}

impl Journal {
    /// Appends a line from systemd about a unit.
    pub fn systemd(&mut self, at: Instant, unit: Unit, text: String) {
        self.push(Line { at, unit, by_systemd: true, text: text.into() });
    }

    /// Appends a line from a unit's program.
    pub fn program(&mut self, at: Instant, unit: Unit, text: String) {
        self.push(Line { at, unit, by_systemd: false, text: text.into() });
    }

    fn push(&mut self, line: Line) {
        if self.0.len() == LINES_MAX {
            self.0.pop_front();
        }
        self.0.push_back(line);
    }
}

impl Line {
    /// Formats the line as `journalctl` does by default.
    pub fn render(&self, node: &str) -> String {
        let time = shell::commands::date(self.at, "%b %d %H:%M:%S");
        let (name, pid) = match self.by_systemd {
            true => ("systemd", 1),
            false => (self.unit.name(), 612 + 200 * self.unit as u32),
        };
        format!("{time} {node} {name}[{pid}]: {}\n", self.text)
    }
}

impl Cluster {
    /// Returns the journal of some of a node's units, oldest first.
    pub(super) fn journal_lines(&self, node: &str, units: &[Unit]) -> Vec<Line> {
        let services = self.services.get(node);
        let (mut boot, mut current) = (Journal::default(), Journal::default());
        for unit in Unit::ALL {
            boot.systemd(self.config.start, unit, format!("Started {}.", unit.title()));
        }
        if let Some(kubelet) = self.kubelet(node).filter(|_| self.is_active(node, Unit::Kubelet)) {
            let mut errors = kubelet.current_errors();
            if let Some(why) = services.and_then(|services| services.server_error.as_ref()) {
                let message = format!("\"Unable to register node with API server\" err={why:?}");
                errors.push(("kubelet_node_status.go:106", message));
            } else if !self.server_running {
                let address = SERVER.trim_start_matches("https://");
                let why = format!("dial tcp {address}: connect: connection refused");
                let message = format!("\"Failed to ensure lease exists, will retry\" err={why:?}");
                errors.push(("controller.go:145", message));
            }
            for (source, message) in errors {
                current.program(self.now, Unit::Kubelet, klog('E', self.now, source, &message));
            }
        }
        let stored = services.iter().flat_map(|services| services.journal.0.iter().cloned());
        let all = boot.0.into_iter().chain(stored).chain(current.0);
        all.filter(|line| units.contains(&line.unit)).collect()
    }

    /// Runs `journalctl`.
    pub(super) fn journalctl(&self, node: &str, args: &[&str]) -> ToolResult {
        let spec = "u|unit= n|lines= S|since= g|grep= o|output= r|reverse f|follow e|pager-end \
                    x|catalog b|boot l|full q|quiet no-pager";
        let options = Options::parse("journalctl", spec, args)?;
        let invalid = |why: String| ToolOutput::error(why, 1);
        if let Some(word) = options.words.first() {
            return Err(invalid(format!("Failed to add match '{word}': Invalid argument")));
        }
        let units: Vec<Unit> = match options.all("unit") {
            names if names.is_empty() => Unit::ALL.into(),
            names => names.into_iter().filter_map(Unit::parse).collect(),
        };
        let mut lines = self.journal_lines(node, &units);
        if let Some(text) = options.get("since") {
            let age =
                age(text).ok_or_else(|| invalid(format!("Failed to parse timestamp: {text}")))?;
            lines.retain(|line| self.now.since(line.at) <= age);
        }
        if let Some(pattern) = options.get("grep") {
            let ignores_case = !pattern.contains(char::is_uppercase);
            let regex = Regex::new(pattern, ignores_case).map_err(invalid)?;
            lines.retain(|line| regex.find(&line.text).is_some());
        }
        let count = options.number("lines")?.or(options.has("follow").then_some(10));
        lines.drain(..count.map_or(0, |count| lines.len().saturating_sub(count)));
        if options.has("reverse") {
            lines.reverse();
        }
        let mut output = ToolOutput::of(match options.get("output").unwrap_or("short") {
            _ if lines.is_empty() => "-- No entries --\n".to_string(),
            "short" => lines.iter().map(|line| line.render(node)).collect(),
            "cat" => lines.iter().map(|line| format!("{}\n", line.text)).collect(),
            other => {
                return Err(invalid(format!("journalctl: the format {other} is not simulated")));
            }
        });
        if options.has("follow") {
            output.err =
                "journalctl: --follow is not simulated; repeat the command with `watch`\n".into();
        }
        Ok(output)
    }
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
