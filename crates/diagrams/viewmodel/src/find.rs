//! Object search. Scans all objects once and keeps only the best matches.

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
/// The maximum number of query words.
const WORDS_MAX: usize = 8;

/// Returns the objects that match every word, shortest names first. An empty query returns
/// unhealthy objects.
pub fn find(world: &World, text: &str, now: Instant) -> Found {
    let terms = text.split_whitespace().take(WORDS_MAX);
    let labels: Vec<(&str, &str)> = terms.clone().filter_map(|word| word.split_once('=')).collect();
    let words = terms.filter(|word| !word.contains('=')).flat_map(|word| word.split(['/', '…']));
    let words: Vec<String> = words.take(WORDS_MAX).map(str::to_ascii_lowercase).collect();

    let is_match = |(key, object): &(&Key, &Object)| {
        if words.is_empty() && labels.is_empty() {
            let mark = state_of(object, world, &world.infra, now).mark;
            return !is_calm(mark);
        }
        let has_label = |(name, value): &(&str, &str)| {
            object.meta().labels.get(name).is_some_and(|actual| value.is_empty() || actual == value)
        };
        labels.iter().all(has_label)
            && words.iter().all(|word| matches_word(world, key, object, word, now))
    };

    let mut best: Vec<(&Key, &Object)> = Vec::new();
    let mut count = 0;
    let mut by_kind: BTreeMap<&'static KindInfo, u32> = BTreeMap::new();
    for (key, object) in world.kinds().flat_map(|kind| world.all_of(kind)).filter(is_match) {
        count += 1;
        *by_kind.entry(object.info()).or_default() += 1;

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
        listing: largest.map(|(kind, _)| listing(kind, &labels, &words)).unwrap_or_default(),
        text: text.into(),
        more: count - best.len() as u32,
        hits: best.iter().map(hit).collect(),
    }
}

/// Converts a search to the table of its matches of one kind.
fn listing(kind: &KindInfo, labels: &[(&str, &str)], words: &[String]) -> Listing {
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
