//! Runs the cluster in step with the wall clock, and delivers its output to open connections.

use std::cell::RefCell;
use std::collections::{BTreeMap, HashMap};
use std::rc::Rc;
use std::time::{Duration as Wall, Instant as WallInstant};

use apiserver::WatchId;
use apiserver::http::{HttpRequest, Response};
use base::{Duration, Instant};
use bytes::Bytes;
use cluster::{Cluster, StreamId};
use history::RunHistory;
use tokio::sync::mpsc;

/// How long the simulator may run before yielding to connections.
const SLICE: Wall = Wall::from_millis(10);
/// Maximum number of open streams to containers. Further ones are rejected.
const STREAMS_MAX: usize = 1_000;
/// How many chunks to queue for a slow client. Further output stays buffered in the cluster.
const WAITING_MAX: usize = 16;

/// The server state, shared by all connections on the single thread.
pub struct Host {
    /// The simulated cluster.
    pub cluster: Cluster,
    /// The cluster's history.
    pub past: RunHistory,
    pub watches: HashMap<WatchId, mpsc::UnboundedSender<Bytes>>,
    streams: BTreeMap<StreamId, mpsc::Sender<Said>>,
    /// Virtual seconds per wall-clock second.
    pub speed: f64,
    wall_start: WallInstant,
    virtual_start: Instant,
}

pub type Shared = Rc<RefCell<Host>>;

/// Output from a stream: chunks of bytes, each with its channel number.
pub type Said = (StreamId, Vec<(u8, Vec<u8>)>);

/// Creates the queue that carries stream output to one connection.
pub fn outlet() -> (mpsc::Sender<Said>, mpsc::Receiver<Said>) {
    mpsc::channel(WAITING_MAX)
}

impl Host {
    pub fn new(cluster: Cluster, speed: f64) -> Shared {
        let virtual_start = cluster.now();
        let past = RunHistory::new(&cluster, "main");
        Rc::new(RefCell::new(Host {
            cluster,
            past,
            watches: HashMap::new(),
            streams: BTreeMap::new(),
            speed,
            wall_start: WallInstant::now(),
            virtual_start,
        }))
    }

    /// Changes the speed from now on.
    #[cfg(test)]
    pub fn set_speed(&mut self, speed: f64) {
        self.speed = speed;
        self.virtual_start = self.cluster.now();
        self.wall_start = WallInstant::now();
    }

    /// Returns the virtual time that corresponds to the current wall-clock time.
    fn due(&self) -> Instant {
        let micros = self.wall_start.elapsed().as_secs_f64() * 1e6 * self.speed;
        self.virtual_start + Duration::micros(micros as i64)
    }

    /// Runs the simulator toward the wall clock for at most one time slice. Returns whether it
    /// caught up.
    pub fn catch_up(&mut self) -> bool {
        let due = self.due();
        let begun = WallInstant::now();
        let mut caught_up = true;
        while self.cluster.step_before(due) {
            if begun.elapsed() > SLICE {
                caught_up = false;
                break;
            }
        }
        if caught_up {
            self.cluster.run_until(due);
        } else {
            // The simulator can't keep up. Let virtual time lag, rather than jump ahead later.
            self.virtual_start = self.cluster.now();
            self.wall_start = WallInstant::now();
        }
        self.past.keep(&self.cluster);
        self.flush();
        caught_up
    }

    /// Sends pending watch events to their clients.
    pub fn flush(&mut self) {
        for (watch, lines) in self.cluster.take_http_watch_events() {
            let open =
                self.watches.get(&watch).is_some_and(|sender| sender.send(lines.into()).is_ok());
            if !open {
                self.watches.remove(&watch);
                self.cluster.close_external_watch(watch);
            }
        }
    }

    /// Sends pending stream output to the clients that have capacity for it.
    fn flush_streams(&mut self) {
        for (id, outlet) in &self.streams {
            if let Ok(place) = outlet.try_reserve() {
                let pieces = self.cluster.take_stream(*id);
                if !pieces.is_empty() {
                    place.send((*id, pieces));
                }
            }
        }
    }
}

/// Keeps the simulator in step with the wall clock. Never returns.
pub async fn pace(host: Shared) {
    loop {
        let wait = {
            let mut host = host.borrow_mut();
            let caught_up = host.catch_up();
            host.flush_streams();
            if caught_up { Wall::from_millis(2) } else { Wall::ZERO }
        };
        if wait.is_zero() {
            tokio::task::yield_now().await;
        } else {
            tokio::time::sleep(wait).await;
        }
    }
}

/// An open stream to a container, closed on drop.
pub struct Open {
    host: Shared,
    pub id: StreamId,
}

impl Open {
    /// Opens the stream that a request asks for. The error is the response to send.
    pub fn new(
        host: &Shared,
        request: &HttpRequest,
        outlet: &mpsc::Sender<Said>,
    ) -> Result<Open, Response> {
        let mut shared = host.borrow_mut();
        if shared.streams.len() >= STREAMS_MAX {
            let text = format!("there are {STREAMS_MAX} open streams already");
            let status = apiserver::errors::too_many_requests(text);
            return Err(apiserver::http::refusal(request, &status));
        }
        shared.catch_up();
        let id = shared.cluster.open_stream(request)?;
        shared.streams.insert(id, outlet.clone());
        Ok(Open { host: host.clone(), id })
    }

    /// Forwards client input on a channel.
    pub fn feed(&self, channel: u8, bytes: &[u8]) {
        self.host.borrow_mut().cluster.feed_stream(self.id, channel, bytes);
    }
}

impl Drop for Open {
    fn drop(&mut self) {
        let mut host = self.host.borrow_mut();
        host.streams.remove(&self.id);
        host.cluster.close_stream(self.id);
    }
}
