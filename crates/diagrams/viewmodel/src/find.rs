//! Object search. Scans all objects once and keeps only the best matches.
//!
//! A query consists of terms separated by whitespace, and an object must match all of them:
//!
//! - `app=web` matches objects with that label, and `app=` those with any value for it. Case
//!   matters.
//! - Any other term is a word, in any case. It matches part of a name, a whole namespace or kind
//!   (`service`, `services` or `svc`), or the start of a status.
//! - `/` and `…` also separate words, so `pod/web` and a shortened name such as `web-…4rzjf` work.
//!
//! An empty query matches the unhealthy objects.

use api::object::Key;
use api::{KindInfo, Object};
use base::{BTreeMap, Instant};
use protocol::{Found, Hit, Listing};

use crate::inspect::{place, state_of};
use crate::item::key_of;
use crate::status::is_calm;
use crate::world::World;

/// The maximum number of results.
const HITS_MAX: usize = 8;
/// The maximum number of a query's terms, and of its words. Further ones are ignored.
const WORDS_MAX: usize = 8;

/// Returns the objects that match every word, shortest names first. An empty query returns
/// unhealthy objects.
pub fn find(world: &World, text: &str, now: Instant) -> Found {
    let query = Query::parse(text);
    let is_match = |(key, object): &(&Key, &Object)| query.matches(world, key, object, now);

    let mut best: Vec<(&Key, &Object)> = Vec::new();
    let mut count = 0;
    let mut by_kind: BTreeMap<&'static KindInfo, u32> = BTreeMap::new();
    for (key, object) in world.kinds().flat_map(|kind| world.all_of(kind)).filter(is_match) {
        count += 1;
        *by_kind.entry(object.info()).or_default() += 1;

        // `best` stays sorted by the length of the name. A match goes after those of equal length,
        // so the earlier one wins a tie, and whichever is then last drops out of a full list.
        let rank = best.partition_point(|(other, _)| other.name.len() <= key.name.len());
        best.insert(rank, (key, object));
        best.truncate(HITS_MAX);
    }

    let hit = |(key, object): &(&Key, &Object)| Hit {
        key: key_of(object.info(), key),
        name: key.name.to_string(),
        place: place(object.info().kind, &key.namespace, ""),
        state: state_of(object, world, &world.infra, now),
    };
    let largest = by_kind.into_iter().max_by_key(|(_, count)| *count);
    Found {
        listing: largest.map(|(kind, _)| listing(kind, &query)).unwrap_or_default(),
        text: text.into(),
        more: count - best.len() as u32,
        hits: best.iter().map(hit).collect(),
    }
}

/// A parsed search text.
struct Query<'a> {
    /// The required labels, as names and values. An empty value matches any value.
    labels: Vec<(&'a str, &'a str)>,
    /// The other terms, split into lowercase words.
    words: Vec<String>,
}

impl<'a> Query<'a> {
    fn parse(text: &'a str) -> Query<'a> {
        let terms = text.split_whitespace().take(WORDS_MAX);
        let labels = terms.clone().filter_map(|term| term.split_once('=')).collect();

        let words =
            terms.filter(|term| !term.contains('=')).flat_map(|term| term.split(['/', '…']));
        let words = words.take(WORDS_MAX).map(str::to_ascii_lowercase).collect();
        Query { labels, words }
    }

    /// Returns whether an object matches every term or, if there is none, whether it's unhealthy.
    fn matches(&self, world: &World, key: &Key, object: &Object, now: Instant) -> bool {
        if self.words.is_empty() && self.labels.is_empty() {
            let mark = state_of(object, world, &world.infra, now).mark;
            return !is_calm(mark);
        }

        let has_label = |(name, value): &(&str, &str)| {
            object.meta().labels.get(name).is_some_and(|actual| value.is_empty() || actual == value)
        };
        self.labels.iter().all(has_label)
            && self.words.iter().all(|word| matches_word(world, key, object, word, now))
    }
}

/// Converts a search to the table of its matches of one kind.
fn listing(kind: &KindInfo, query: &Query<'_>) -> Listing {
    let Query { labels, words } = query;
    let requirement = |(name, value): &(&str, &str)| {
        if value.is_empty() { name.to_string() } else { format!("{name}={value}") }
    };
    let is_kind =
        |word: &&str| [kind.singular, kind.plural].contains(word) || kind.short.contains(word);
    let words: Vec<&str> = words.iter().map(String::as_str).filter(|word| !is_kind(word)).collect();
    Listing {
        kind: kind.kind.into(),
        namespace: String::new(),
        selector: labels.iter().map(requirement).collect::<Vec<_>>().join(","),
        filter: words.join(" "),
    }
}

/// Returns whether a word is a substring of an object's name, equals its namespace or kind, or is a
/// prefix of its status.
fn matches_word(world: &World, key: &Key, object: &Object, word: &str, now: Instant) -> bool {
    let info = object.info();
    key.name.contains(word)
        || [key.namespace.as_str(), info.singular, info.plural].contains(&word)
        || info.short.contains(&word)
        || state_of(object, world, &world.infra, now)
            .word
            .get(..word.len())
            .is_some_and(|start| start.eq_ignore_ascii_case(word))
}
