//! Collects a student's commands and their output during a replay.

use base::{BTreeMap, Duration};
use cluster::{Command, TerminalOutput};
use protocol::TranscriptEntry;

/// Maximum size of one command, and of its output.
const TEXT_BYTES_MAX: usize = 8_000;
/// Maximum size of all output. Commands are listed beyond it.
const OUTPUT_BYTES_MAX: usize = 400_000;
/// Ends a text that was cut.
const CUT: &str = "[…]\n";

/// The transcript of a replay in progress.
#[derive(Clone, Default)]
pub struct Transcript {
    pub entries: Vec<TranscriptEntry>,
    /// The entry that gets the output of each terminal session.
    sessions: BTreeMap<usize, usize>,
    output_bytes: usize,
}

impl Transcript {
    /// Adds a command that is about to run. `next_session` is the terminal session that it may open.
    pub fn begin(&mut self, command: &Command, at: Duration, next_session: usize) {
        if command.is_name_only() {
            return;
        }

        let index = self.entries.len();
        let session = match command {
            Command::Terminal(_) | Command::Apply(_) => Some(next_session),
            Command::Input { session, .. } => Some(*session),
            _ => None,
        };
        if let Some(session) = session {
            self.sessions.insert(session, index);
        }

        let line = match command {
            Command::Terminal(line) => line.to_string(),
            Command::Input { text, .. } if text != cluster::EDITOR_CLOSED => text.trim_end().into(),
            other => format!("# {}", other.words()),
        };
        let at = at.as_micros().max(0) as u64;
        let mut entry =
            TranscriptEntry { at, command: String::new(), output: String::new(), status: 0 };
        append(&mut entry.command, &line, TEXT_BYTES_MAX);
        self.entries.push(entry);

        if let Command::Apply(text) | Command::File { text, .. } = command {
            self.add_output(index, &format!("{}\n", text.trim_end()));
        }
    }

    /// Adds output to the command that caused it. The lesson's own timeline has no entry.
    pub fn print(&mut self, output: &TerminalOutput) {
        let Some(&index) = self.sessions.get(&output.session) else { return };
        let entry = &mut self.entries[index];
        entry.status = output.done.unwrap_or(entry.status);
        if output.fresh {
            self.output_bytes -= std::mem::take(&mut entry.output).len();
        }
        self.add_output(index, &output.text);
    }

    fn add_output(&mut self, index: usize, text: &str) {
        let bytes_max = if self.output_bytes < OUTPUT_BYTES_MAX { TEXT_BYTES_MAX } else { 0 };
        let output = &mut self.entries[index].output;
        let before = output.len();
        append(output, text, bytes_max);
        self.output_bytes += output.len() - before;
    }
}

fn append(target: &mut String, text: &str, bytes_max: usize) {
    for character in text.chars() {
        if target.len() >= bytes_max {
            if !target.ends_with(CUT) {
                target.push_str(CUT);
            }
            return;
        }
        target.push(character);
    }
}
