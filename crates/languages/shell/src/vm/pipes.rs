//! Pipes: their readers, writers and buffered data.

use super::*;

impl Processes {
    pub(super) fn has_reader(&self, pipe: u32) -> bool {
        self.all().any(|process| {
            process.pipe == Some(pipe)
                || process.captures(pipe)
                || process.handles().any(|handle| *handle == Handle::From(pipe))
        })
    }

    pub(super) fn has_writer(&self, pipe: u32) -> bool {
        self.all().any(|process| process.handles().any(|handle| *handle == Handle::Into(pipe)))
    }

    /// Returns whether a pipe's writers have to wait. A command substitution takes any amount.
    pub(super) fn is_pipe_full(&self, pipe: u32) -> bool {
        self.pipes.get(&pipe).is_some_and(|text| text.len() > PIPE_MAX)
            && !self.list.iter().any(|process| process.captures(pipe))
    }

    /// Returns whether a line or EOF can be read from a file descriptor.
    pub(super) fn readable(&self, at: usize, stream: u8) -> bool {
        let line = |text: &str| text.contains('\n') || text.len() > PIPE_MAX;
        match self.list[at].stream(stream) {
            Handle::From(pipe) => {
                self.pipes.get(&pipe).is_some_and(|text| line(text)) || !self.has_writer(pipe)
            }
            Handle::Terminal(id, _) => self
                .terminals
                .get(&id)
                .is_none_or(|terminal| line(&terminal.ready) || terminal.ended || !terminal.open),
            _ => true,
        }
    }

    /// Describes the unread input of a file descriptor.
    pub(crate) fn buffered(&self, at: usize, stream: u8) -> Buffered {
        match self.list[at].stream(stream) {
            Handle::From(pipe) => {
                let bytes = self.pipes.get(&pipe).map_or(0, String::len);
                Buffered { bytes, at_end: !self.has_writer(pipe) }
            }
            Handle::Terminal(id, _) if let Some(terminal) = self.terminals.get(&id) => {
                Buffered { bytes: terminal.ready.len(), at_end: terminal.ended || !terminal.open }
            }
            _ => Buffered { bytes: 0, at_end: true },
        }
    }

    /// Reads one record, or without `until` everything that is available.
    pub(crate) fn read(&mut self, at: usize, stream: u8, until: Option<Until>) -> ReadResult {
        match self.list[at].stream(stream) {
            Handle::Text(text, offset) => {
                let end = offset + readable_bytes(&text[offset..], until, true);
                let record = text[offset..end].to_string();
                self.list[at].redirect(stream, Handle::Text(text, end));
                ReadResult::new(record, true)
            }
            Handle::From(pipe) => {
                let at_end = !self.has_writer(pipe);
                let buffer = self.pipes.entry(pipe).or_default();
                let length = readable_bytes(buffer, until, at_end);
                ReadResult::new(buffer.drain(..length).collect(), at_end)
            }
            Handle::Terminal(id, _) if let Some(terminal) = self.terminals.get_mut(&id) => {
                let at_end = terminal.ended || !terminal.open;
                let length = readable_bytes(&terminal.ready, until, at_end);

                // Ctrl-D gives one EOF, after the input before it has been read.
                terminal.ended &= length > 0;
                ReadResult::new(terminal.ready.drain(..length).collect(), at_end)
            }
            _ => ReadResult::End,
        }
    }

    pub(crate) fn new_pipe(&mut self) -> u32 {
        self.last += 1;
        self.pipes.insert(self.last, String::new());
        self.last
    }
}

impl ReadResult {
    fn new(text: String, at_end: bool) -> ReadResult {
        match (text.is_empty(), at_end) {
            (false, _) => ReadResult::Text { text, at_end },
            (true, true) => ReadResult::End,
            (true, false) => ReadResult::Later,
        }
    }
}

/// Returns how much of a buffer a read takes. An incomplete record is only taken at the end of the input.
fn readable_bytes(buffer: &str, until: Option<Until>, at_end: bool) -> usize {
    let Some(until) = until else { return buffer.len() };
    until.end_in(buffer).unwrap_or(if at_end { buffer.len() } else { 0 })
}
