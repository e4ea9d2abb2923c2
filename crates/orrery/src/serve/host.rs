//! The cluster with its clock's relation to the wall, and what it has to say to the open connections.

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

/// How long the model may work before waiting connections are looked at.
const SLICE: Wall = Wall::from_millis(10);
/// So many streams into containers may be open; the next one is refused.
const STREAMS_MAX: usize = 1_000;
/// So many pieces wait for a client that does not read. What comes after them waits in the cluster.
const WAITING_MAX: usize = 16;

/// Shared by all connections of the one thread.
pub struct Host {
    /// The model.
    pub cluster: Cluster,
    /// Where it has been.
    pub past: RunHistory,
    pub watches: HashMap<WatchId, mpsc::UnboundedSender<Bytes>>,
    streams: BTreeMap<StreamId, mpsc::Sender<Said>>,
    /// Virtual seconds for each second on the wall.
    pub speed: f64,
    wall_start: WallInstant,
    virtual_start: Instant,
}

pub type Shared = Rc<RefCell<Host>>;

/// What came out of a stream: pieces with their channels.
pub type Said = (StreamId, Vec<(u8, Vec<u8>)>);

/// Where the streams of one connection say what they have to say.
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

    /// The virtual time that it is by the wall clock.
    fn due(&self) -> Instant {
        let micros = self.wall_start.elapsed().as_secs_f64() * 1e6 * self.speed;
        self.virtual_start + Duration::micros(micros as i64)
    }

    /// Lets the model catch up with the wall clock, for one slice at most; true if it did.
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
            // The model cannot keep up: virtual time falls behind instead of jumping later.
            self.virtual_start = self.cluster.now();
            self.wall_start = WallInstant::now();
        }
        self.past.keep(&self.cluster);
        self.flush();
        caught_up
    }

    /// Sends what the watches have seen.
    pub fn flush(&mut self) {
        for (watch, lines) in self.cluster.take_outside() {
            let open =
                self.watches.get(&watch).is_some_and(|sender| sender.send(lines.into()).is_ok());
            if !open {
                self.watches.remove(&watch);
                self.cluster.close_outside(watch);
            }
        }
    }

    /// Sends what has come out of the streams to those clients that read.
    fn flush_streams(&mut self) {
        for (id, outlet) in &self.streams {
            if let Ok(place) = outlet.try_reserve() {
                let said = self.cluster.take_stream(*id);
                if !said.is_empty() {
                    place.send((*id, said));
                }
            }
        }
    }
}

/// Keeps the model in step with the wall clock for ever.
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

/// A stream into a container, which is closed when this goes.
pub struct Open {
    host: Shared,
    pub id: StreamId,
}

impl Open {
    /// Opens what a request asks for; the error is the answer for the client.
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

    /// Passes on what the client sent in a channel.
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
