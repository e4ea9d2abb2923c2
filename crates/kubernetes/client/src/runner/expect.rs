//! Controller expectations: holds back a key until the caches reflect the writes made for it.
//!
//! Upstream: `pkg/controller/controller_utils.go`.

use api::object::{Key, KindInfo};
use base::{BTreeMap, Duration, HashMap, Instant, Str};

use crate::cache::{Caches, Delta};

/// Expectations expire after this long, in case a watch event was lost.
const EXPECTATIONS_TIMEOUT: Duration = Duration::mins(5);

/// A state that the caches must reach.
#[derive(Clone, Debug)]
pub(super) enum Expectation {
    /// The kind's cache has reached this revision.
    Revision(&'static KindInfo, i64),
    /// The object (with this UID, if known) is deleted or terminating.
    Gone(&'static KindInfo, Key, Option<Str>),
}

impl Expectation {
    pub fn is_met(&self, caches: &Caches) -> bool {
        match self {
            Expectation::Revision(kind, revision) => {
                !caches.synced(kind) || caches.revision(kind) >= *revision
            }
            Expectation::Gone(kind, key, uid) => caches.object(kind, key).is_none_or(|object| {
                let meta = object.meta();
                meta.deletion_timestamp.is_some()
                    || uid.as_ref().is_some_and(|uid| *uid != meta.uid)
            }),
        }
    }
}

#[derive(Clone, Debug)]
struct Waiting {
    slot: usize,
    key: Key,
    left: usize,
    since: Instant,
}

type Tokens = Vec<u64>;

/// The waiting keys, indexed by expectation.
#[derive(Clone, Debug, Default)]
pub(super) struct Expectations {
    next: u64,
    waiting: BTreeMap<u64, Waiting>,
    revisions: HashMap<&'static KindInfo, BTreeMap<i64, Tokens>>,
    gone: HashMap<(&'static KindInfo, Key), Tokens>,
}

impl Expectations {
    pub fn is_empty(&self) -> bool {
        self.waiting.is_empty()
    }

    /// Holds a key until all its expectations are met.
    pub fn wait(&mut self, now: Instant, slot: usize, key: Key, expectations: Vec<Expectation>) {
        self.next += 1;
        let token = self.next;

        // Only the highest revision of each kind matters.
        let mut highest: Vec<(&'static KindInfo, i64)> = Vec::new();
        let mut unmet = 0;
        for expectation in expectations {
            match expectation {
                Expectation::Revision(kind, revision) => {
                    match highest.iter_mut().find(|(known, _)| *known == kind) {
                        Some((_, known)) => *known = revision.max(*known),
                        None => highest.push((kind, revision)),
                    }
                }
                Expectation::Gone(kind, key, _) => {
                    self.gone.entry((kind, key)).or_default().push(token);
                    unmet += 1;
                }
            }
        }

        for (kind, revision) in highest {
            self.revisions.entry(kind).or_default().entry(revision).or_default().push(token);
            unmet += 1;
        }
        self.waiting.insert(token, Waiting { slot, key, left: unmet, since: now });
    }

    /// Returns the keys released by a kind's cache reaching revision `seen`.
    pub fn reached(&mut self, kind: &'static KindInfo, seen: i64) -> Vec<(usize, Key)> {
        let mut ready = Vec::new();
        let Some(mut by_revision) = self.revisions.remove(kind) else { return ready };
        while let Some(first) = by_revision.first_entry()
            && *first.key() <= seen
        {
            ready.extend(first.remove().into_iter().filter_map(|token| self.met(token)));
        }
        if !by_revision.is_empty() {
            self.revisions.insert(kind, by_revision);
        }
        ready
    }

    /// Returns the keys released by this change.
    pub fn on_change(&mut self, delta: &Delta) -> Vec<(usize, Key)> {
        let is_going_away = delta.deleted() || delta.meta().deletion_timestamp.is_some();
        if self.gone.is_empty() || !is_going_away {
            return Vec::new();
        }
        let tokens = self.gone.remove(&(delta.kind, delta.key())).unwrap_or_default();
        tokens.into_iter().filter_map(|token| self.met(token)).collect()
    }

    /// Returns the keys whose expectations have expired.
    pub fn expired(&mut self, now: Instant) -> Vec<(usize, Key)> {
        let mut ready = Vec::new();
        while self.deadline().is_some_and(|at| at <= now) {
            let (_, waiting) = self.waiting.pop_first().expect("it has a deadline");
            ready.push((waiting.slot, waiting.key));
        }
        ready
    }

    /// Returns the earliest expiry time.
    pub fn deadline(&self) -> Option<Instant> {
        self.waiting.first_key_value().map(|(_, first)| first.since + EXPECTATIONS_TIMEOUT)
    }

    fn met(&mut self, token: u64) -> Option<(usize, Key)> {
        let waiting = self.waiting.get_mut(&token)?;
        waiting.left -= 1;
        if waiting.left > 0 {
            return None;
        }
        self.waiting.remove(&token).map(|waiting| (waiting.slot, waiting.key))
    }
}
