//! The commands that the history keys recall.

/// The maximum number of commands kept.
const LINES_MAX: usize = 500;
/// Separates saved commands, which can contain newlines.
const SEPARATOR: &str = "\u{1e}";

/// A list of entered commands.
#[derive(Default)]
pub struct History {
    lines: Vec<String>,
}

impl History {
    /// Reads what [`History::encode`] returned.
    pub fn decode(text: &str) -> History {
        let lines = text.split(SEPARATOR).filter(|line| !line.is_empty());
        History { lines: lines.map(String::from).collect() }
    }

    /// Returns the text to save.
    pub fn encode(&self) -> String {
        self.lines.join(SEPARATOR)
    }

    /// Returns the commands, oldest first.
    pub fn lines(&self) -> &[String] {
        &self.lines
    }

    /// Appends a command, removing any earlier duplicate. As in bash, a leading space keeps it out.
    pub fn push(&mut self, line: &str) {
        let is_private = line.starts_with(' ');
        let line = line.trim();
        if !is_private && !line.is_empty() {
            self.lines.retain(|known| known != line);
            self.lines.push(line.into());
            let surplus = self.lines.len().saturating_sub(LINES_MAX);
            self.lines.drain(..surplus);
        }
    }
}
