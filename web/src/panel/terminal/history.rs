//! The terminal's command history, saved in local storage.

/// The maximum number of commands saved.
const LINES_MAX: usize = 500;
const STORAGE_KEY: &str = "orrery.history";
/// Separates saved commands, which can contain newlines.
const SEPARATOR: char = '\u{1e}';

/// The command history and the current position in it.
#[derive(Default)]
pub struct History {
    lines: Vec<String>,
    at: usize,
    unfinished: String,
}

impl History {
    /// Loads the history from local storage.
    pub fn load() -> History {
        let text = storage().and_then(|storage| storage.get_item(STORAGE_KEY).ok().flatten());
        let text = text.unwrap_or_default();
        let lines: Vec<String> =
            text.split(SEPARATOR).filter(|line| !line.is_empty()).map(String::from).collect();
        History { at: lines.len(), lines, unfinished: String::new() }
    }

    /// Saves the history. If storage is unavailable, it lasts only until the page is closed.
    pub fn save(&self) {
        if let Some(storage) = storage() {
            let _ = storage.set_item(STORAGE_KEY, &self.lines.join(&SEPARATOR.to_string()));
        }
    }

    /// Appends a command, removing any earlier duplicate.
    pub fn push(&mut self, line: &str) {
        if !line.is_empty() {
            self.lines.retain(|known| known != line);
            self.lines.push(line.into());
            let surplus = self.lines.len().saturating_sub(LINES_MAX);
            self.lines.drain(..surplus);
        }
        self.at = self.lines.len();
        self.unfinished.clear();
    }

    /// Returns the previous command. `now` is the unsent input, which is restored at the end of the
    /// history.
    pub fn older(&mut self, now: &str) -> String {
        if self.at == self.lines.len() {
            self.unfinished = now.into();
        }
        self.at = self.at.saturating_sub(1);
        self.here()
    }

    /// Returns the next command.
    pub fn newer(&mut self) -> String {
        self.at = (self.at + 1).min(self.lines.len());
        self.here()
    }

    /// Returns up to 50 commands that contain every word of `text`, newest first.
    pub fn search(&self, text: &str) -> Vec<String> {
        let words: Vec<String> = text.split_whitespace().map(str::to_lowercase).collect();
        let has = |line: &&String| words.iter().all(|word| line.to_lowercase().contains(word));
        self.lines.iter().rev().filter(has).take(50).cloned().collect()
    }

    fn here(&self) -> String {
        self.lines.get(self.at).cloned().unwrap_or_else(|| self.unfinished.clone())
    }
}

fn storage() -> Option<web_sys::Storage> {
    crate::storage::storage(false)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn past(lines: &[&str]) -> History {
        let mut past = History::default();
        lines.iter().for_each(|line| past.push(line));
        past
    }

    #[test]
    fn arrows_walk_the_history_and_return_to_what_was_typed() {
        let mut past = past(&["a", "b", "b"]);
        assert_eq!(past.older("dra"), "b");
        assert_eq!(past.older("b"), "a");
        assert_eq!(past.older("a"), "a");
        assert_eq!(past.newer(), "b");
        assert_eq!(past.newer(), "dra");
        assert_eq!(past.newer(), "dra");
    }

    #[test]
    fn a_search_finds_lines_with_all_words_newest_first() {
        let past = past(&["kubectl get pods", "kubectl get svc", "kubectl describe pod web"]);
        assert_eq!(past.search("POD"), ["kubectl describe pod web", "kubectl get pods"]);
        assert_eq!(past.search("get s"), ["kubectl get svc", "kubectl get pods"]);
    }
}
