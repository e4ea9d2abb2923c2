//! Fills the terminal with the commands of a link or a shared file, and with what their replay printed.
//!
//! Only the log's commands are listed. Those of a scenario's timeline would give an incident away.
//!
//! A link doesn't store output, which would make it many times longer and keep the contents of a file
//! that the sender took out.

#[cfg(test)]
mod tests;

use cluster::{Command as Input, Entry};
use i18n::t;
use protocol::{Message, ReplayedCommand, ReplayedEntry, TerminalMessage};

use super::TerminalContext;
use crate::browser;
use crate::observe::feed::micros;
use crate::observe::mentions::mentions;
use crate::observe::outputs::{COMMAND_BYTES_MAX, Output};
use crate::observe::{actions, faults};
use crate::run::ReplayRecord;

/// Maximum number of commands and notes. The page's scrollback has room for as many again.
const ENTRIES_MAX: usize = 100;
/// Maximum size of the commands and their output. The page saves that much whole, with its links.
const BYTES_MAX: usize = 64 << 10;

impl TerminalContext<'_> {
    /// Sends the transcript of the replay that has just finished.
    pub(crate) fn send_transcript(&mut self, record: &ReplayRecord) {
        // An answer link leaves this cluster before its output would be routed.
        for mut output in self.run.cluster_mut().take_printed() {
            self.answer_problems(&mut output);
            self.run.outputs_mut().add(&output);
            self.terminals.attaching.keep(&output, self.run.cluster());
        }

        let log = self.run.cluster().log();
        let listed: Vec<usize> = (0..log.len()).filter(|index| is_listed(&log[*index])).collect();
        if listed.is_empty() {
            return;
        }

        let latest = self.latest_entries(&listed, record);
        let mut entries = vec![ReplayedEntry::Note(t!("transcript-start").into())];
        if latest.len() < listed.len() {
            let count = listed.len() - latest.len();
            entries.push(ReplayedEntry::Note(t!("transcript-commands-left-out", count)));
        }

        let mut answer_start = self.run.question().and_then(|question| question.answer_start());
        for (index, entry) in latest {
            if answer_start.take_if(|start| index >= *start).is_some() {
                entries.push(ReplayedEntry::Note(t!("transcript-answer").into()));
            }
            entries.push(entry);
        }

        // Nothing may come between a running command and its prompt.
        if !matches!(entries.last(), Some(ReplayedEntry::Command(last)) if last.code.is_none()) {
            entries.push(ReplayedEntry::Note(t!("transcript-end").into()));
        }
        self.out.push(Message::Terminal(TerminalMessage::Replayed(entries)));
    }

    /// Returns the latest of the `listed` entries that fit, oldest first, with their indexes in the log.
    fn latest_entries(
        &self,
        listed: &[usize],
        record: &ReplayRecord,
    ) -> Vec<(usize, ReplayedEntry)> {
        let mut entries = Vec::new();
        let mut bytes = 0;

        for &index in listed.iter().rev().take(ENTRIES_MAX) {
            if let Some(note) = note_about(&self.run.cluster().log()[index].command) {
                entries.push((index, ReplayedEntry::Note(note)));
                continue;
            }

            let session = record.sessions.get(&index);
            let output = session.and_then(|session| self.run.outputs().of(*session));
            let Some(command) = output.map(|output| self.replayed_command(index, &output)) else {
                break;
            };
            bytes += command.line.len() + command.text.len();
            if bytes > BYTES_MAX {
                break;
            }
            entries.push((index, ReplayedEntry::Command(command)));
        }

        entries.reverse();
        entries
    }

    fn replayed_command(&self, index: usize, output: &Output) -> ReplayedCommand {
        let Entry { at, command } = &self.run.cluster().log()[index];
        let (line, is_echo) = match command {
            Input::Terminal(line) => (shortened(line), false),
            _ => ("kubectl apply -f -".into(), true),
        };

        let mut text = output.text.clone();
        if output.dropped_lines > 0 {
            let note = t!("transcript-lines-left-out", count = output.dropped_lines);
            text = format!("[{note}]\n{text}");
        }
        // A value may have changed since, so only names are links.
        let mut mentions = mentions(self.run.cluster(), &text);
        mentions.retain(|mention| mention.field.is_empty());

        let number = index as u32 + 1;
        let change = actions::has_written(self.run.cluster(), number).then_some(number);
        ReplayedCommand {
            line,
            is_echo,
            text,
            mentions,
            code: output.code,
            at: micros(*at),
            change,
        }
    }
}

fn is_listed(entry: &Entry) -> bool {
    matches!(
        entry.command,
        Input::Terminal(_) | Input::Apply(_) | Input::Fault(_) | Input::Request { .. }
    )
}

/// Describes an input that has no command line.
fn note_about(input: &Input) -> Option<String> {
    match input {
        Input::Fault(fault) => Some(faults::describe(fault)),
        Input::Request { from, url } => Some(browser::describe_request(from, url)),
        _ => None,
    }
}

/// Cuts off the end of a command that has a long here-document.
fn shortened(line: &str) -> String {
    if line.len() <= COMMAND_BYTES_MAX {
        return line.into();
    }

    let start = &line[..line.floor_char_boundary(COMMAND_BYTES_MAX)];
    format!("{start}\n[{}]", t!("transcript-command-cut"))
}
