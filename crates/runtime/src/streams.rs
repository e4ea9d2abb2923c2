//! What somebody outside a container has to do with it: the streams of commands that run beside its process.

use base::{BTreeMap, Str};

/// A command in a container, with what it has to say.
#[derive(Clone, Debug, Default)]
pub struct Stream {
    /// The pod, the container's place in it, and which instance of it.
    pub uid: Str,
    /// See there.
    pub index: usize,
    /// See there.
    pub container: Str,
    /// Output (1) and errors (2) that nobody has taken.
    pub out: Vec<(u8, String)>,
    /// Its status, once it has ended.
    pub ended: Option<i32>,
    /// Output was lost because nobody took it.
    pub lost: bool,
    bytes: usize,
}

/// Streams by number. The first one is 1: 0 is that of a container itself.
#[derive(Clone, Debug, Default)]
pub struct Streams {
    all: BTreeMap<u32, Stream>,
    last: u32,
    /// Those that have ended since this was last emptied.
    pub finished: Vec<u32>,
}

/// So much waits for whoever reads a stream.
const BYTES_MAX: usize = 4 << 20;
/// So many streams are kept, those that have ended included.
const STREAMS_MAX: usize = 1_000;

impl Streams {
    /// Opens one.
    pub fn open(&mut self, uid: &Str, index: usize, container: Str) -> u32 {
        if self.all.len() >= STREAMS_MAX {
            let old = self.all.iter().find(|(_, stream)| stream.ended.is_some());
            let old = old.or(self.all.first_key_value()).map(|(id, _)| *id);
            old.map(|id| self.all.remove(&id));
        }
        self.last += 1;
        let stream = Stream { uid: uid.clone(), index, container, ..Stream::default() };
        self.all.insert(self.last, stream);
        self.last
    }

    /// One of them.
    pub fn get(&self, id: u32) -> Option<&Stream> {
        self.all.get(&id)
    }

    /// Adds output of a command. What is too much is lost.
    pub fn print(&mut self, id: u32, channel: u8, text: &str) {
        let Some(stream) = self.all.get_mut(&id) else { return };
        if stream.bytes + text.len() > BYTES_MAX {
            stream.lost = true;
            return;
        }
        stream.bytes += text.len();
        match stream.out.last_mut() {
            Some((last, open)) if *last == channel => open.push_str(text),
            _ => stream.out.push((channel, text.to_string())),
        }
    }

    /// A command has ended.
    pub fn end(&mut self, id: u32, status: i32) {
        if let Some(stream) = self.all.get_mut(&id)
            && stream.ended.is_none()
        {
            stream.ended = Some(status);
            self.finished.push(id);
        }
    }

    /// A container has ended, and all its commands with it.
    pub fn end_all(&mut self, container: &str) {
        let own = self.all.iter().filter(|(_, stream)| stream.container == container);
        let own: Vec<u32> = own.map(|(id, _)| *id).collect();
        own.into_iter().for_each(|id| self.end(id, 137));
    }

    /// Takes what was printed since.
    pub fn take(&mut self, id: u32) -> Vec<(u8, String)> {
        let Some(stream) = self.all.get_mut(&id) else { return Vec::new() };
        stream.bytes = 0;
        std::mem::take(&mut stream.out)
    }

    /// Forgets one.
    pub fn close(&mut self, id: u32) -> Option<Stream> {
        self.all.remove(&id)
    }
}
