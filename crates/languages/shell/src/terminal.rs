//! A terminal's line discipline, which buffers and edits a line until a program reads it. Also
//! serves as a plain stream.

/// An input source: a TTY or a plain stream.
#[derive(Clone, Debug, Default)]
pub struct Terminal {
    /// Whether this is a TTY, which echoes input and handles control keys.
    pub is_tty: bool,
    /// Whether more input can arrive. If not, EOF follows the buffered input.
    pub open: bool,
    /// Input that is ready to be read.
    pub(crate) ready: String,
    /// Whether Ctrl-D was typed on an empty line, which gives one EOF.
    pub(crate) ended: bool,
    line: String,
    past: Vec<String>,
    /// The history entry being shown, counted from the newest.
    back: usize,
    /// An incomplete escape sequence.
    escape: String,
}

/// The maximum number of unread input bytes.
pub const INPUT_MAX: usize = 16 << 20;
const PAST_MAX: usize = 50;

/// A control key that does more than edit the line.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) enum Key {
    Interrupt,
    Clear,
}

impl Terminal {
    /// Creates a terminal or plain stream. See the fields of the same names.
    pub fn new(is_tty: bool, open: bool) -> Terminal {
        Terminal { is_tty, open, ..Terminal::default() }
    }

    /// Processes typed input. Returns the text to echo and any control keys.
    pub(crate) fn input(&mut self, text: &str) -> (String, Vec<Key>) {
        let (mut shows, mut keys) = (String::new(), Vec::new());
        if !self.open || self.ready.len() + text.len() > INPUT_MAX {
            return (shows, keys);
        }
        if !self.is_tty {
            self.ready.push_str(text);
            return (shows, keys);
        }
        for c in text.chars() {
            if !self.escape.is_empty() || c == '\x1b' {
                self.escape.push(c);
                if c.is_ascii_alphabetic() || c == '~' {
                    let way = std::mem::take(&mut self.escape);
                    self.recall(way.ends_with('A'), way.ends_with('B'), &mut shows);
                }
                continue;
            }
            match c {
                '\r' | '\n' => {
                    shows.push_str("\r\n");
                    let line = std::mem::take(&mut self.line);
                    if !line.trim().is_empty() && self.past.last() != Some(&line) {
                        self.past.push(line.clone());
                        self.past.drain(..self.past.len().saturating_sub(PAST_MAX));
                    }
                    self.back = 0;
                    self.ready.push_str(&line);
                    self.ready.push('\n');
                }
                '\x03' => {
                    shows.push_str("^C\r\n");
                    self.line.clear();
                    keys.push(Key::Interrupt);
                }
                '\x04' if self.line.is_empty() => self.ended = true,
                '\x04' => self.ready.push_str(&std::mem::take(&mut self.line)),
                '\x7f' | '\x08' => {
                    let gone = self.line.pop();
                    shows.push_str(gone.map_or("", |_| "\x08 \x08"));
                }
                '\x15' => self.replace(String::new(), &mut shows),
                '\x0c' => {
                    shows.push_str("\x1b[H\x1b[J");
                    keys.push(Key::Clear);
                }
                c if c >= ' ' => {
                    self.line.push(c);
                    shows.push(c);
                }
                _ => {}
            }
        }
        (shows, keys)
    }

    /// Replaces the line with the previous or next history entry.
    fn recall(&mut self, up: bool, down: bool, shows: &mut String) {
        let back = match (up, down) {
            (true, _) => (self.back + 1).min(self.past.len()),
            (_, true) => self.back.saturating_sub(1),
            _ => return,
        };
        self.back = back;
        let line = self.past.len().checked_sub(back).and_then(|at| self.past.get(at)).cloned();
        self.replace(line.unwrap_or_default(), shows);
    }

    fn replace(&mut self, line: String, shows: &mut String) {
        shows.push_str(&"\x08 \x08".repeat(self.line.chars().count()));
        shows.push_str(&line);
        self.line = line;
    }

    /// Returns the line being edited.
    pub(crate) fn line(&self) -> &str {
        &self.line
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Types `keys`, then checks the readable input and the echo.
    fn check(keys: &str, ready: &str, shown: &str) {
        let mut terminal = Terminal::new(true, true);
        let (shows, _) = terminal.input(keys);
        assert_eq!((terminal.ready.as_str(), shows.as_str()), (ready, shown));
    }

    #[test]
    fn a_line_is_read_once_it_is_ended() {
        check("ls", "", "ls");
        check("ls\r", "ls\n", "ls\r\n");
        check("lx\x7fs\n", "ls\n", "lx\x08 \x08s\r\n");
    }

    #[test]
    fn recalls_history() {
        check("ls\r\x1b[A\r", "ls\nls\n", "ls\r\nls\r\n");
        check("ls\r\x1b[A\x1b[Bpwd\r", "ls\npwd\n", "ls\r\nls\x08 \x08\x08 \x08pwd\r\n");
    }

    #[test]
    fn plain_stream_does_not_echo() {
        let mut terminal = Terminal::new(false, true);
        assert_eq!(terminal.input("a\x03b"), (String::new(), Vec::new()));
        assert_eq!(terminal.ready, "a\x03b");
    }
}
