//! Tracks where the events of each API server watch go, and buffers those of external clients.

use api::wire::WatchEvent;
use apiserver::http::Stream;
use apiserver::{ApiServer, WatchId};
use base::{BTreeMap, BTreeSet, HashMap, Instant, lit};

use crate::HttpWatch;
use crate::process::Pid;
use crate::traffic::ExchangeId;

/// All open watches.
#[derive(Clone, Default)]
pub(crate) struct Watches {
    routes: HashMap<WatchId, Route>,
    /// The events that external clients haven't read yet.
    unread: BTreeMap<WatchId, Vec<WatchEvent>>,
    /// The response streams of the external watches that use HTTP.
    http_streams: BTreeMap<WatchId, Stream>,
}

/// The destination of a watch's events.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Route {
    /// A process, and the index of the watch in that process.
    Process(Pid, usize),
    /// An external client, which polls for the events.
    External,
    /// Guest code, which gets the events as the chunks of a response.
    Pod(ExchangeId),
}

impl Watches {
    pub fn route(&self, id: WatchId) -> Option<Route> {
        self.routes.get(&id).copied()
    }

    pub fn insert(&mut self, id: WatchId, route: Route) {
        self.routes.insert(id, route);
    }

    /// Registers the watch of an external HTTP client.
    pub fn insert_http(&mut self, mut stream: Stream) -> HttpWatch {
        let id = stream.id;
        let first = std::mem::take(&mut stream.first);
        let timeout = stream.timeout.map(|timeout| timeout.as_secs());

        self.routes.insert(id, Route::External);
        self.http_streams.insert(id, stream);
        HttpWatch { id, content_type: lit!("application/json"), first, timeout }
    }

    /// Hands a new HTTP watch over to guest code. Returns its stream and its unread events.
    pub fn redirect_to_pod(
        &mut self,
        id: WatchId,
        exchange: ExchangeId,
    ) -> (Stream, Vec<WatchEvent>) {
        let stream = self.http_streams.remove(&id).expect("the watch was just opened");
        self.routes.insert(id, Route::Pod(exchange));
        (stream, self.unread.remove(&id).unwrap_or_default())
    }

    /// Closes a watch here and in the API server.
    pub fn close(&mut self, id: WatchId, server: &mut ApiServer) {
        self.routes.remove(&id);
        self.unread.remove(&id);
        self.http_streams.remove(&id);
        server.unwatch(id);
    }

    /// Keeps an event until its external client reads it.
    pub fn buffer(&mut self, id: WatchId, event: WatchEvent) {
        self.unread.entry(id).or_default().push(event);
    }

    /// Drains the events of an external watch.
    pub fn take_events(&mut self, id: WatchId) -> Vec<WatchEvent> {
        self.unread.get_mut(&id).map(std::mem::take).unwrap_or_default()
    }

    /// Drains the events of an HTTP watch, and returns them with the stream that encodes them.
    pub fn take_http_events(&mut self, id: WatchId) -> Option<(&Stream, Vec<WatchEvent>)> {
        let stream = self.http_streams.get(&id)?;
        Some((stream, self.unread.get_mut(&id).map(std::mem::take).unwrap_or_default()))
    }

    /// Drains and encodes the events of all HTTP watches, followed by the bookmarks that are due.
    pub fn take_http_frames(
        &mut self,
        now: Instant,
        server: &mut ApiServer,
    ) -> Vec<(WatchId, Vec<u8>)> {
        let mut frames = Vec::new();
        for (id, events) in &mut self.unread {
            let Some(stream) = self.http_streams.get(id) else { continue };
            if events.is_empty() {
                continue;
            }

            let mut bytes = Vec::new();
            for event in std::mem::take(events) {
                bytes.extend_from_slice(&server.frame(now, stream, &event));
            }
            frames.push((*id, bytes));
        }

        for (id, stream) in &mut self.http_streams {
            frames.extend(server.bookmark(now, stream).map(|bookmark| (*id, bookmark)));
        }
        frames
    }

    /// Returns the processes for which the API server has a pending event of a revision.
    pub fn notified_processes(&self, server: &ApiServer, revision: Option<i64>) -> BTreeSet<Pid> {
        let events = server.pending_events().iter();
        events
            .filter(|(_, event)| Some(event.revision) == revision)
            .filter_map(|(watch, _)| match self.route(*watch)? {
                Route::Process(pid, _) => Some(pid),
                Route::External | Route::Pod(_) => None,
            })
            .collect()
    }
}
