//! Pipes: their readers, writers and buffered data.

use super::*;

impl Processes {
    pub(super) fn has_reader(&self, pipe: u32) -> bool {
        self.all().any(|process| {
            process.pipe == Some(pipe)
                || matches!(process.wait, Wait::Child(_, Some((captured, _))) if captured == pipe)
                || process.handles().any(|handle| *handle == Handle::From(pipe))
        })
    }

    pub(super) fn has_writer(&self, pipe: u32) -> bool {
        self.all().any(|process| process.handles().any(|handle| *handle == Handle::Into(pipe)))
    }

    pub(super) fn crowded(&self, pipe: u32) -> bool {
        let captured =
            |p: &Process| matches!(p.wait, Wait::Child(_, Some((captured, _))) if captured == pipe);
        self.pipes.get(&pipe).is_some_and(|text| text.len() > PIPE_MAX)
            && !self.list.iter().any(captured)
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

    /// Returns the number of unread bytes of a file descriptor, and whether no more can follow.
    pub(crate) fn buffered(&self, at: usize, stream: u8) -> (usize, bool) {
        match self.list[at].stream(stream) {
            Handle::From(pipe) => {
                (self.pipes.get(&pipe).map_or(0, String::len), !self.has_writer(pipe))
            }
            Handle::Terminal(id, _) if let Some(terminal) = self.terminals.get(&id) => {
                (terminal.ready.len(), terminal.ended || !terminal.open)
            }
            _ => (0, true),
        }
    }

    /// Reads one record, or everything available. Also returns whether EOF was reached.
    pub(crate) fn take(
        &mut self,
        at: usize,
        stream: u8,
        until: Option<Until>,
    ) -> (ReadResult, bool) {
        let end_in = |text: &str| until.map_or(Some(text.len()), |until| until.end_in(text));
        // An incomplete record is only taken at the end of the input.
        let cut = |text: &mut String, ends: bool| -> String {
            let end = end_in(text).unwrap_or(if ends { text.len() } else { 0 });
            text.drain(..end).collect()
        };
        let (text, ends) = match self.list[at].stream(stream) {
            Handle::Text(text, from) => {
                let rest = &text[from..];
                let end = end_in(rest).unwrap_or(rest.len());
                let taken = rest[..end].to_string();
                self.list[at].redirect(stream, Handle::Text(text.clone(), from + end));
                (taken, true)
            }
            Handle::From(pipe) => {
                let ends = !self.has_writer(pipe);
                (cut(self.pipes.entry(pipe).or_default(), ends), ends)
            }
            Handle::Terminal(id, _) => match self.terminals.get_mut(&id) {
                Some(terminal) => {
                    let ends = terminal.ended || !terminal.open;
                    let text = cut(&mut terminal.ready, ends);
                    terminal.ended &= !text.is_empty();
                    (text, ends)
                }
                None => (String::new(), true),
            },
            _ => (String::new(), true),
        };
        match (text.is_empty(), ends) {
            (false, _) => (ReadResult::Text(text), ends),
            (true, true) => (ReadResult::End, true),
            (true, false) => (ReadResult::Later, false),
        }
    }

    pub(crate) fn new_pipe(&mut self) -> u32 {
        self.last += 1;
        self.pipes.insert(self.last, String::new());
        self.last
    }
}
