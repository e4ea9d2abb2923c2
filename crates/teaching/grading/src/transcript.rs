//! Collects a student's commands and their output during a replay.

use base::{BTreeMap, Instant};
use cluster::{Cluster, Command, Entry, TerminalOutput};
use protocol::{ActionSource, TranscriptEntry};
use scenario::SkipRecord;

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
    /// The number of replaced commands that are listed.
    replaced: usize,
}

impl Transcript {
    /// Adds a command that is about to run on `cluster`. The lesson opened at `opened`.
    pub fn begin(
        &mut self,
        entry: &Entry,
        cluster: &Cluster,
        opened: Instant,
        record: &SkipRecord,
    ) {
        let index = cluster.log().len();
        self.add_replaced(index, opened, record);
        if entry.command.is_name_only() {
            return;
        }

        let session = match &entry.command {
            Command::Terminal(_) | Command::Apply(_) => Some(cluster.sessions()),
            Command::Input { session, .. } | Command::HiddenInput { session, .. } => Some(*session),
            _ => None,
        };
        if let Some(session) = session {
            if cluster.presence_report(session).as_ref() == Some(&entry.command) {
                return;
            }
            self.sessions.insert(session, self.entries.len());
        }

        let is_solution = record.is_solution(index, entry);
        let source = if is_solution { ActionSource::Solution } else { ActionSource::Student };

        // The logs of earlier releases don't mark hidden input.
        let command = match &entry.command {
            Command::Input { session, text } => cluster.typed(*session, text),
            other => other.clone(),
        };
        self.add(&Entry { at: entry.at, command }, opened, source);
    }

    /// Adds the commands that Skip took back, as far as they come before the log's entry `index`.
    pub fn add_replaced(&mut self, index: usize, opened: Instant, record: &SkipRecord) {
        for command in
            record.replaced[self.replaced..].iter().take_while(|command| command.before <= index)
        {
            self.replaced += 1;
            if let Some(entry) = command.entry() {
                self.add(&entry, opened, ActionSource::Replaced);
            }
        }
    }

    fn add(&mut self, Entry { at, command }: &Entry, opened: Instant, source: ActionSource) {
        let index = self.entries.len();
        let line = match command {
            Command::Terminal(line) => line.to_string(),
            Command::Input { text, .. } if text != cluster::EDITOR_CLOSED => {
                text.trim_end_matches(char::is_control).trim_end().into()
            }
            other => format!("# {}", other.words()),
        };
        let at = (*at).max(opened).since(opened).as_micros() as u64;
        let mut entry = TranscriptEntry {
            at,
            command: String::new(),
            output: String::new(),
            status: 0,
            source,
        };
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

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn hidden_input_is_left_out_even_if_the_log_has_no_mark() {
        let mut cluster = Cluster::new(cluster::Config::default());
        let session = cluster.sessions();
        let mut transcript = Transcript::default();
        for command in [
            Command::Terminal("read A; read -s B; read -s C".into()),
            Command::Input { session, text: "ann\n".into() },
            Command::Input { session, text: "swordfish\n".into() },
            Command::HiddenInput { session, text: "swordfish\n".into() },
        ] {
            let entry = Entry { at: cluster.now(), command };
            transcript.begin(&entry, &cluster, Instant::START, &SkipRecord::default());
            cluster.command(entry.command);
        }

        assert_eq!(transcript.entries[1].command, "ann");
        assert!(transcript.entries.iter().all(|entry| !entry.command.contains("swordfish")));
    }
}
