//! Input from terminals, and output to terminals, pipes and files.

use super::*;
use crate::report::ErrorKind;
use crate::terminal::{CANCEL_LINE, IN_TIME, Question, USER_PRESENT};

/// The exit status of a process that SIGPIPE killed.
const BROKEN_PIPE_STATUS: i32 = 141;
/// Copying this much of a file counts as one step for the [`meter`].
const COPIED_BYTES_PER_STEP: u64 = 256;

impl Processes {
    /// Delivers input to a terminal.
    pub fn input(&mut self, id: u32, text: &str, world: &mut World<'_>) {
        // Any other input shows that the confirmation won't come.
        let was_awaited = self.stop_awaiting_user(id);
        if was_awaited && text == USER_PRESENT {
            self.terminals.entry(id).or_default().has_user = true;
            return;
        }

        // A host command in the foreground gets everything but Ctrl-C, without line editing.
        let foreground =
            self.list.iter().rfind(|process| process.reads_terminal(id) && process.lives());
        if let Some(process) = foreground
            && let Wait::Host(command) = process.wait
            && process.program_id().is_none()
            && (text == CANCEL_LINE || !text.contains('\x03'))
        {
            return world.host.input(command, text);
        }

        if text == USER_PRESENT {
            return;
        }
        if text.ends_with(IN_TIME) && self.is_tty(id) {
            let readers = self.list.iter_mut().filter(|process| process.reads_terminal(id));
            for running in readers.filter_map(|process| process.running.as_mut()) {
                running.has_timeout = false;
            }
        }

        let is_hidden = self.question(id).is_some_and(|question| question.is_hidden);
        let Some(terminal) = self.terminals.get_mut(&id) else { return };
        terminal.is_hidden = is_hidden;
        let (echo, keys) = terminal.input(text);
        if !echo.is_empty() {
            world.host.print(id, 1, &echo);
        }

        for key in keys {
            match key {
                Key::Interrupt => self.interrupt(id, world),
                Key::Clear => self.redraw_line(id, world),
            }
        }
    }

    /// Resumes the commands that wait for [`USER_PRESENT`] on a terminal. Returns whether there were any.
    pub fn stop_awaiting_user(&mut self, id: u32) -> bool {
        let mut was_awaited = false;
        for process in self.list.iter_mut().filter(|process| process.awaits_user(id)) {
            process.wait = Wait::Ready;
            was_awaited = true;
        }
        was_awaited
    }

    /// Returns what a command waits to read from a terminal, if one does.
    pub fn question(&self, id: u32) -> Option<Question> {
        self.list.iter().rev().find_map(|process| {
            let running = process.running.as_ref()?;
            if process.awaits_user(id) {
                return Some(Question { awaits_user: true, ..Question::default() });
            }

            let stream = match process.wait {
                Wait::Input(stream) | Wait::Record(stream, _) => stream,
                Wait::Host(_) if running.is_listening => 0,
                _ => return None,
            };

            let question = Question {
                is_hidden: running.hides_input,
                key_count: running.key_count,
                has_timeout: running.has_timeout && self.is_tty(id),
                awaits_user: false,
            };
            matches!(process.stream(stream), Handle::Terminal(terminal, _) if terminal == id)
                .then_some(question)
        })
    }

    /// Prints the prompt and the line being edited again, after the screen was cleared.
    fn redraw_line(&mut self, id: u32, world: &mut World<'_>) {
        let line = self.terminals.get(&id).map(|terminal| terminal.line().to_string());
        if let Some(at) = self.reader(id) {
            self.prompt(at, world);
        }
        world.host.print(id, 1, &line.unwrap_or_default());
    }

    /// Closes a terminal's input.
    pub fn close_input(&mut self, id: u32) {
        if let Some(terminal) = self.terminals.get_mut(&id) {
            terminal.open = false;
        }
    }

    /// Returns whether the shell that reads commands from a terminal is at its prompt, or `None` if
    /// there is no such shell.
    pub fn is_at_prompt(&self, id: u32) -> Option<bool> {
        let shell = &self.list[self.reader(id)?];
        Some(shell.wait == Wait::Input(0) && shell.running.is_none())
    }

    /// Returns the innermost shell that reads commands from a terminal.
    pub fn interactive_shell(&self, id: u32) -> Option<&Process> {
        Some(&self.list[self.reader(id)?])
    }

    /// Returns the index of the innermost shell that reads commands from a terminal.
    pub(super) fn reader(&self, id: u32) -> Option<usize> {
        self.list
            .iter()
            .rposition(|process| process.reads && process.lives() && process.reads_terminal(id))
    }

    /// Returns whether a terminal is a TTY instead of a plain stream.
    pub(super) fn is_tty(&self, id: u32) -> bool {
        self.terminals.get(&id).is_some_and(|terminal| terminal.is_tty)
    }

    /// Returns whether a process's file descriptor is a TTY.
    pub(crate) fn stream_is_tty(&self, at: usize, stream: u8) -> bool {
        matches!(self.list[at].stream(stream), Handle::Terminal(id, _) if self.is_tty(id))
    }

    /// Writes to a process's file descriptor.
    pub(crate) fn print(&mut self, at: usize, stream: u8, text: &str, world: &mut World<'_>) {
        if text.is_empty() {
            return;
        }

        self.work += text.len() / BYTES_PER_INSTRUCTION;
        meter::count(|usage| usage.text_bytes += text.len() as u64);
        match self.list[at].stream(stream) {
            Handle::Null | Handle::From(_) | Handle::Text(..) => {}
            Handle::Terminal(id, stream) if self.is_tty(id) => {
                world.host.print(id, stream, &text.replace('\n', "\r\n"));
            }
            Handle::Terminal(id, stream) => world.host.print(id, stream, text),
            Handle::Into(pipe) if !self.has_reader(pipe) => self.end(at, BROKEN_PIPE_STATUS, world),
            Handle::Into(pipe) => {
                self.pipes.entry(pipe).or_default().push_str(text);
                self.account_memory(text.len(), world);
            }
            Handle::File(path, root) => {
                let own_root = std::mem::replace(&mut world.files.root, root);
                self.append(at, stream, &path, text, world);
                world.files.root = own_root;
            }
        }
    }

    /// Appends a process's output to a file. A failure makes the current command fail.
    fn append(&mut self, at: usize, stream: u8, path: &str, text: &str, world: &mut World<'_>) {
        // An append copies the file.
        let old_bytes =
            world.files.node(path).map_or(0, |node| node.text().map_or(0, |old| old.len()));
        self.work += old_bytes / LARGE;
        meter::count(|usage| usage.steps += old_bytes as u64 / COPIED_BYTES_PER_STEP);

        let overflows = old_bytes + text.len() > FILE_BYTES_MAX;
        let message = match world.files.write(path, text, true) {
            Err(error) => {
                let process = &mut self.list[at];
                process.write_failed |= stream != 2;
                process.causes.note(world.files.take_failure());
                process.guesses.note(Basis::Fact);
                format!("sh: write error: {error}\n")
            }
            Ok(()) if overflows && !world.files.below.keeps_whole_files() => {
                let note = "dropped the oldest lines; the simulator stores 1 MiB of a file";
                self.list[at].report(ErrorKind::GapNote, note, world);
                format!("sh: {path}: {note}\n")
            }
            Ok(()) => return,
        };

        if stream != 2 {
            self.print_error(at, &message, world);
        }
    }
}
