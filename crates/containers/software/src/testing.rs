//! What the unit tests of servers and clients share.

use base::{Duration, Instant, Rng, Str};
use shell::Env;
use shell::files::{Anything, Files, Tree};

use crate::invocation;
use crate::server::{AccessLog, BatchCache, RequestContext, Turns};
use crate::stand_in::Subject;

/// Calls `act` with a request context that has the given files.
pub fn with_request_context<R>(
    layer: &mut Tree,
    act: impl FnOnce(&mut RequestContext<'_>) -> R,
) -> R {
    with_log(layer, &mut Lines::default(), act)
}

/// Calls `act` with a request context that has no files, and returns what it has logged.
pub fn log_of(act: impl FnOnce(&mut RequestContext<'_>)) -> String {
    let mut log = Lines::default();
    with_log(&mut Tree::new(), &mut log, act);
    log.0.join("\n")
}

fn with_log<R>(
    layer: &mut Tree,
    log: &mut Lines,
    act: impl FnOnce(&mut RequestContext<'_>) -> R,
) -> R {
    act(&mut RequestContext {
        now: Instant::START + Duration::secs(5),
        started: Instant::START,
        client: "10.244.0.9".parse().expect("an address"),
        port: 80,
        rng: &mut Rng::stream(1, "desk"),
        files: Files { below: &Anything, ..Files::of(layer, Instant::START) },
        log,
        hostname: "web-0",
        ip: "10.244.1.2".parse().ok(),
        subject: Subject {
            pod: "web-0",
            ip: None,
            image: "example.com/app:1",
            config: None,
            env: &Env::new(),
        },
        turns: &mut Turns::new(),
        cache: BatchCache::default(),
        gap_note: None,
        unenforced: &mut Vec::new(),
        refusal: None,
        compat: compat::Compat::CURRENT,
    })
}

/// A log without times.
#[derive(Default)]
struct Lines(Vec<String>);

impl AccessLog for Lines {
    fn line(&mut self, _: Instant, line: Str) {
        self.0.push(line.to_string());
    }
}

/// An empty filesystem.
pub struct EmptyTree;

impl invocation::Tree for EmptyTree {
    fn read(&self, _: &str) -> Option<Str> {
        None
    }

    fn list(&self, _: &str) -> Vec<String> {
        Vec::new()
    }
}
