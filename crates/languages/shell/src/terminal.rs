//! A terminal's line discipline, which buffers and edits a line until a program reads it. Also
//! serves as a plain stream.

use base::Duration;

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
    /// Whether typed text is kept off the screen and out of the history.
    pub(crate) is_hidden: bool,
    /// Whether [`USER_PRESENT`] has arrived.
    pub(crate) has_user: bool,
    line: String,
    past: Vec<String>,
    /// The history entry being shown, counted from the newest.
    back: usize,
    /// An incomplete escape sequence.
    escape: String,
}

/// What a command waits for when it's blocked on reading a terminal. A shell at its prompt asks none.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Question {
    /// Whether the answer must not be displayed, as for `read -s`.
    pub is_hidden: bool,
    /// The number of characters that answer it without Enter, as for `read -n`.
    pub key_count: Option<usize>,
    /// Whether the command has a timeout, as for `read -t`.
    pub has_timeout: bool,
    /// Whether the command waits for [`USER_PRESENT`], and hasn't asked anything yet.
    pub awaits_user: bool,
}

impl Question {
    /// Returns the keys that send a line as the answer.
    pub fn keys(self, line: &str) -> String {
        let mut keys: String = match line.strip_suffix('\n') {
            // The command wouldn't read the line break, which would then answer the next question.
            Some(keys) if Some(keys.chars().count()) == self.key_count => format!("{keys}{CTRL_D}"),
            _ => line.into(),
        };
        if self.has_timeout {
            keys.push(IN_TIME);
        }
        keys
    }
}

/// The input with which the host application reports that a user watches a terminal.
///
/// Editors, password prompts and `rm -i` wait for it. Scripts never send it, and neither do the logs
/// of the releases in which those commands didn't wait.
pub const USER_PRESENT: &str = "\u{1}opened";
/// Ctrl-U and Ctrl-C, which cancel the command being entered at a prompt, even in a container.
///
/// Ctrl-C alone ends an idle `kubectl exec`, and saved runs depend on that.
pub const CANCEL_LINE: &str = "\x15\x03";
/// How long a command waits for [`USER_PRESENT`].
pub const USER_TIMEOUT: Duration = Duration::secs(2);

/// Who can type into a process's controlling terminal.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Keyboard {
    /// No input can arrive.
    Closed,
    /// A user or a script.
    Open,
    /// A user.
    Attended,
}

/// The maximum number of unread input bytes.
pub const INPUT_MAX: usize = 16 << 20;
const PAST_MAX: usize = 50;

/// Ends an answer that cancels its question's timeout. The logs of earlier releases lack it, and so
/// `read -t` still times out when they are replayed. The line discipline ignores this character.
pub(crate) const IN_TIME: char = '\x06';

const CTRL_C: char = '\x03';
const CTRL_D: char = '\x04';
const BACKSPACE: char = '\x08';
const CTRL_L: char = '\x0c';
const CTRL_U: char = '\x15';
const ESCAPE: char = '\x1b';
const DELETE: char = '\x7f';

/// The output that removes the character before the cursor.
const ERASE: &str = "\x08 \x08";
const CLEAR_SCREEN: &str = "\x1b[H\x1b[J";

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

    pub(crate) fn keyboard(&self) -> Keyboard {
        match (self.open, self.has_user) {
            (false, _) => Keyboard::Closed,
            (true, false) => Keyboard::Open,
            (true, true) => Keyboard::Attended,
        }
    }

    /// Processes typed input. Returns the text to echo and any control keys.
    pub(crate) fn input(&mut self, text: &str) -> (String, Vec<Key>) {
        let mut echo = String::new();
        let mut keys = Vec::new();
        if !self.open || self.ready.len() + text.len() > INPUT_MAX {
            return (echo, keys);
        }
        if !self.is_tty {
            self.ready.push_str(text);
            return (echo, keys);
        }

        for c in text.chars() {
            if c == ESCAPE || !self.escape.is_empty() {
                self.continue_escape(c, &mut echo);
            } else {
                keys.extend(self.press(c, &mut echo));
            }
        }
        if self.is_hidden {
            echo.retain(|c| matches!(c, '\r' | '\n'));
        }
        (echo, keys)
    }

    /// Handles one key. Returns it if the caller has to act on it too.
    fn press(&mut self, c: char, echo: &mut String) -> Option<Key> {
        match c {
            '\r' | '\n' => {
                echo.push_str("\r\n");
                self.submit_line();
            }
            CTRL_C => {
                echo.push_str("^C\r\n");
                self.line.clear();
                return Some(Key::Interrupt);
            }
            CTRL_D if self.line.is_empty() => self.ended = true,
            CTRL_D => self.ready.push_str(&std::mem::take(&mut self.line)),
            DELETE | BACKSPACE => echo.extend(self.line.pop().map(|_| ERASE)),
            CTRL_U => self.replace(String::new(), echo),
            CTRL_L => {
                echo.push_str(CLEAR_SCREEN);
                return Some(Key::Clear);
            }
            ' '.. => {
                self.line.push(c);
                echo.push(c);
            }
            _ => {}
        }
        None
    }

    /// Makes the line readable, and adds it to the history.
    fn submit_line(&mut self) {
        let line = std::mem::take(&mut self.line);
        self.ready.push_str(&line);
        self.ready.push('\n');

        self.back = 0;
        if !self.is_hidden && !line.trim().is_empty() && self.past.last() != Some(&line) {
            self.past.push(line);
            self.past.drain(..self.past.len().saturating_sub(PAST_MAX));
        }
    }

    /// Adds a character to an escape sequence. Only the up and down arrows have an effect.
    fn continue_escape(&mut self, c: char, echo: &mut String) {
        if !c.is_ascii_alphabetic() && c != '~' {
            return self.escape.push(c);
        }

        self.escape.clear();
        match c {
            'A' => self.recall((self.back + 1).min(self.past.len()), echo),
            'B' => self.recall(self.back.saturating_sub(1), echo),
            _ => {}
        }
    }

    /// Replaces the line with a history entry, counted from the newest. Entry 0 is an empty line.
    fn recall(&mut self, back: usize, echo: &mut String) {
        self.back = back;
        let line = self.past.len().checked_sub(back).and_then(|at| self.past.get(at)).cloned();
        self.replace(line.unwrap_or_default(), echo);
    }

    fn replace(&mut self, line: String, echo: &mut String) {
        echo.push_str(&ERASE.repeat(self.line.chars().count()));
        echo.push_str(&line);
        self.line = line;
    }

    /// Returns what the screen shows of the line being edited.
    pub(crate) fn line(&self) -> &str {
        if self.is_hidden { "" } else { &self.line }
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
