//! Converts the commands of a scene, a script or a recorded run into entries of a timeline.

use std::collections::BTreeMap;

use anyhow::Result;
use base::words::shell_quote;
use base::{Duration, Instant};
use cluster::{Command, Entry};
use scenario::{Event, TimelineEvent};

use crate::start::Start;

/// Plays a start, and returns its log as timeline entries. Warns about what a shell script can't do.
pub fn timeline(start: &Start) -> Result<Vec<Event>> {
    // The terminal session that each entry opens, if it's a command line.
    let mut sessions = BTreeMap::new();
    let cluster = start.play(start.log.is_empty().then_some(Duration::ZERO), &mut |cluster| {
        sessions.insert(cluster.log().len(), cluster.sessions());
    })?;
    let log = cluster.log();

    let mut events = Vec::new();
    for (index, (entry, outcome)) in log.iter().zip(cluster.outcomes()).enumerate() {
        let what = match &entry.command {
            // Real commands make their own downloads.
            Command::Download { .. } | Command::Interrupt(_) => continue,
            Command::Terminal(line) => {
                let interrupt = Command::Interrupt(sessions[&index]);
                let end = log[index..].iter().find(|later| later.command == interrupt);
                run(match end {
                    Some(end) => in_background(line, Some(end.at - entry.at)),
                    None if outcome.status.is_none() => in_background(line, None),
                    None => line.to_string(),
                })
            }
            Command::File { name, text } if scenario::is_relative_path(name) => {
                run(write_file(name, text))
            }
            command => TimelineEvent::of(command).unwrap_or_else(|| manual_step(index, entry)),
        };
        events.push(Event { at: entry.at - Instant::START, what });
    }
    Ok(events)
}

fn run(line: String) -> TimelineEvent {
    TimelineEvent::Run(line.into())
}

/// Keeps a command that doesn't end by itself from blocking the script.
fn in_background(line: &str, limit: Option<Duration>) -> String {
    let timeout = limit.map(|limit| format!("timeout {} ", limit.as_secs().max(1)));
    format!("{}bash -c {} &", timeout.unwrap_or_default(), shell_quote(line))
}

fn write_file(name: &str, text: &str) -> String {
    let write = format!("printf %s {} > {}", shell_quote(text), shell_quote(name));
    match name.rsplit_once('/') {
        Some((folder, _)) => format!("mkdir -p -- {} && {write}", shell_quote(folder)),
        None => write,
    }
}

fn manual_step(index: usize, entry: &Entry) -> TimelineEvent {
    let words = entry.command.words();
    eprintln!("note: a script can't repeat command {} ({words}), so it's a manual step", index + 1);
    run(format!("echo {}", shell_quote(&format!("Manual step: {words}"))))
}
