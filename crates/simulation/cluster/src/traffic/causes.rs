//! Infers what triggered a write by guest code, for Follow and Why?.
//!
//! A built-in controller states its trigger, but a program's requests don't. The trigger is taken to
//! be a change that the Pod has just read: preferably one from a watch, to an object that the write
//! names. Nothing in the simulation depends on it.

use std::collections::VecDeque;

use api::Json;
use api::wire::{Cause, Trigger};
use apiserver::ApiServer;
use base::{BTreeMap, Duration, Instant, Str};
use network::{HttpRequest, IpAddr};

/// The number of changes remembered for each Pod.
const OBSERVATIONS_MAX: usize = 256;
/// How long a change can trigger a write that names its object.
const NAMED_AGE_MAX: Duration = Duration::secs(10);
/// How long a watch event can trigger any other write.
const UNNAMED_AGE_MAX: Duration = Duration::secs(1);

/// The versions of objects that the guest code at each address has recently read, oldest first.
#[derive(Clone, Default)]
pub(super) struct Observations(BTreeMap<IpAddr, VecDeque<Observation>>);

/// One version of an object, when a Pod first read it.
#[derive(Clone, Debug)]
struct Observation {
    revision: i64,
    name: Str,
    at: Instant,
    is_from_watch: bool,
}

/// The Pod that sends an API request.
pub(super) struct Author {
    pub ip: IpAddr,
    /// The actor of its writes: `pod/NAMESPACE/NAME`.
    actor: Str,
}

impl Author {
    pub fn new(ip: IpAddr, namespace: &str, name: &str) -> Author {
        Author { ip, actor: format!("pod/{namespace}/{name}").into() }
    }
}

/// How clearly a request refers to an object.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Mention {
    None,
    /// The name is part of a longer text, such as the name of a dependent.
    Partial,
    /// The name is a string in the body.
    Value,
    /// The name is a segment of the path.
    Target,
}

impl Mention {
    fn of(name: &str, request: &HttpRequest) -> Mention {
        let path = request.bare_path();
        if path.rsplit('/').take(2).any(|segment| segment == name) {
            Mention::Target
        } else if request.body.contains(&format!("\"{name}\"")) {
            Mention::Value
        } else if request.body.contains(&format!("\"{name}-"))
            || path.contains(&format!("/{name}-"))
        {
            Mention::Partial
        } else {
            Mention::None
        }
    }
}

impl Observations {
    /// Forgets what was read at an address.
    pub fn remove(&mut self, reader: IpAddr) {
        self.0.remove(&reader);
    }

    /// Remembers the objects in a watch event, list or single object that a Pod receives.
    pub fn observe(&mut self, now: Instant, reader: IpAddr, body: &[u8]) {
        let Ok(document) = Json::parse(body) else { return };
        let watched = document.get("object");
        let objects = match document.get("items") {
            Some(list) => list.items(),
            None => std::slice::from_ref(watched.unwrap_or(&document)),
        };

        let observations = self.0.entry(reader).or_default();
        for object in objects {
            let field = |name| object.at(&["metadata", name]).and_then(Json::as_str);
            let revision = field("resourceVersion").and_then(|version| version.parse().ok());
            let Some((name, revision)) = field("name").zip(revision) else { continue };
            if observations.iter().any(|known| known.revision == revision) {
                continue;
            }

            if observations.len() == OBSERVATIONS_MAX {
                // A long list must not displace the event that made the Pod ask for it.
                let is_dispensable =
                    |old: &Observation| !old.is_from_watch || now - old.at > NAMED_AGE_MAX;
                observations.remove(observations.iter().position(is_dispensable).unwrap_or(0));
            }
            let is_from_watch = watched.is_some();
            observations.push_back(Observation {
                revision,
                name: name.into(),
                at: now,
                is_from_watch,
            });
        }
    }

    /// Returns the cause to record for a Pod's write.
    pub fn infer_cause(
        &self,
        now: Instant,
        server: &ApiServer,
        author: &Author,
        request: &HttpRequest,
    ) -> Cause {
        let observations = self.0.get(&author.ip).into_iter().flatten();
        let candidates = observations.filter_map(|change| {
            let age = now - change.at;
            let is_own = server.cause_of(change.revision)?.cause.actor == author.actor;
            if age > NAMED_AGE_MAX || is_own {
                return None;
            }

            let mention = Mention::of(&change.name, request);
            let is_fresh_event = change.is_from_watch && age <= UNNAMED_AGE_MAX;
            let rank = (is_fresh_event, change.is_from_watch, mention, change.revision);
            (is_fresh_event || mention != Mention::None).then_some(rank)
        });

        let trigger =
            candidates.max().map_or(Trigger::Timer, |(.., revision)| Trigger::Revision(revision));
        Cause { actor: author.actor.clone(), trigger }
    }
}
