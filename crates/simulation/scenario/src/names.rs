//! Maps generated object names, such as `web-7d876db474-x5tc4`, from a recorded run to its replay.
//!
//! Another version of the simulator may give the same Pod a different name. So a link stores each
//! name's position in creation order ("the third Pod of `web`"), and a replay substitutes the
//! object at that position. For older links without positions, names are assigned to objects in
//! creation order.

use api::apps::v1::ReplicaSet;
use api::core::v1::Pod;
use api::{Key, Kind as _};
use base::{BTreeMap, BTreeSet, Duration, Instant, Str};
use cluster::{Cluster, Entry, read_log, write_log};

/// The alphabet that Kubernetes uses for generated names.
const LETTERS: &str = "bcdfghjklmnpqrstvwxz2456789";
/// Length of the random suffix of a Pod name.
const SUFFIX: usize = 5;
/// Possible lengths of the template hash in a ReplicaSet name.
const HASH: std::ops::RangeInclusive<usize> = 6..=10;

/// A new cluster writes its first objects within this time.
const BEGINNING: Duration = Duration::secs(1);

/// The kind and the owner's name that a generated name implies.
pub(crate) type Role<'a> = (&'static str, &'a str);

/// Derives the kind and owner from a generated name: `web` owns the Pod `web-7d876db474-x5tc4` and
/// the ReplicaSet `web-7d876db474`. Returns `None` for names that don't look generated.
pub(crate) fn role(name: &str) -> Option<Role<'_>> {
    let (rest, end) = name.rsplit_once('-')?;
    if end.len() == SUFFIX && is_generated(end) {
        return Some((Pod::INFO.kind, without_hash(rest).unwrap_or(rest)));
    }
    without_hash(name).map(|owner| (ReplicaSet::INFO.kind, owner))
}

fn is_generated(end: &str) -> bool {
    end.chars().all(|letter| LETTERS.contains(letter))
}

fn without_hash(name: &str) -> Option<&str> {
    let (rest, hash) = name.rsplit_once('-')?;
    (HASH.contains(&hash.len()) && is_generated(hash)).then_some(rest)
}

/// Returns the distinct generated names in `text`, in order of appearance.
pub fn generated_names(text: &str) -> Vec<&str> {
    let mut found = Vec::new();
    for word in text.split(|c: char| !c.is_ascii_alphanumeric() && c != '-' && c != '.') {
        if role(word).is_some() && !found.contains(&word) {
            found.push(word);
        }
    }
    found
}

/// Replaces `old` with `new` wherever it is a whole word.
fn with_word(text: &str, old: &str, new: &str) -> String {
    let goes_on = |c: char| c.is_ascii_alphanumeric() || c == '-';
    let (mut out, mut rest) = (String::new(), text);
    while let Some((before, after)) = rest.split_once(old) {
        let is_whole = !before.ends_with(goes_on) && !after.starts_with(goes_on);
        out.push_str(before);
        out.push_str(if is_whole { new } else { old });
        rest = after;
    }
    out + rest
}

/// Every object with a generated name in a run, grouped by kind and owner, in creation order.
struct NameMap<'a>(BTreeMap<(&'static str, Str), Vec<&'a Key>>);

impl<'a> NameMap<'a> {
    fn of(cluster: &'a Cluster) -> NameMap<'a> {
        let kinds = [Pod::INFO.kind, ReplicaSet::INFO.kind];
        let made = cluster.server().writes().filter(|write| write.verb == "create");
        let made = made.filter(|write| kinds.contains(&write.kind.kind));
        let mut all: BTreeMap<(&'static str, Str), Vec<&'a Key>> = BTreeMap::new();
        for write in made {
            if let Some((kind, owner)) = role(&write.key.name) {
                all.entry((kind, owner.into())).or_default().push(&write.key);
            }
        }
        all.values_mut().for_each(|names| names.reverse());
        NameMap(all)
    }

    /// Returns the objects with the same kind and owner as `name`.
    fn like(&self, name: &str) -> &[&'a Key] {
        let known = role(name).and_then(|(kind, owner)| self.0.get(&(kind, owner.into())));
        known.map(Vec::as_slice).unwrap_or_default()
    }
}

/// Returns the one-based creation position of each generated name in `log`, in order of appearance,
/// or 0 for a name that never existed. The result is empty if there are no such names or positions
/// can't be determined.
pub fn places(log: &[Entry], cluster: &Cluster) -> Vec<u32> {
    let text = write_log(log);
    let names = generated_names(&text);
    if names.is_empty() || !has_all_writes(cluster) {
        return Vec::new();
    }
    let by_owner = NameMap::of(cluster);
    let place =
        |name: &str| by_owner.like(name).iter().position(|candidate| candidate.name == *name);
    names.into_iter().map(|name| place(name).map_or(0, |at| at as u32 + 1)).collect()
}

/// A long run drops its oldest writes, and positions can't be counted without them.
fn has_all_writes(cluster: &Cluster) -> bool {
    let first = cluster.server().writes().last();
    first.is_some_and(|write| write.time <= Instant::START + BEGINNING)
}

/// Resolves the generated names in a log during replay.
#[derive(Clone, Debug, Default)]
pub struct Names {
    /// The creation position of each name, if the link stores it.
    places: BTreeMap<Str, u32>,
    /// The names resolved so far, from recorded name to current name.
    found: BTreeMap<Str, Str>,
    /// Every name in the log. An object that has one of them can't stand in for another.
    recorded: BTreeSet<Str>,
    /// The names without a position that fit more than one object.
    ambiguous: BTreeSet<Str>,
}

impl Names {
    /// Creates a resolver from a log and the positions stored with it.
    pub fn new(log: &str, places: &[u32]) -> Names {
        let names = generated_names(log).into_iter().map(Str::from);
        Names {
            places: names.clone().zip(places.iter().copied()).collect(),
            recorded: names.collect(),
            ..Names::default()
        }
    }

    /// Rewrites the generated names in a command before it is replayed. A name without a stored
    /// position stays unchanged if it also occurs in this run. Returns a recorded name whose object
    /// had to be guessed, if there is one.
    pub fn put(&mut self, entry: &mut Entry, cluster: &Cluster) -> Option<Str> {
        let text = write_log(std::slice::from_ref(entry));
        let names = generated_names(&text);
        if names.is_empty() {
            return None;
        }
        let by_owner = NameMap::of(cluster);
        let mut changed = text.clone();
        for name in &names {
            if let Some(now) = self.now(name, by_owner.like(name), cluster) {
                changed = with_word(&changed, name, &now);
            }
        }
        if changed != text
            && let Some(other) = read_log(&changed).ok().and_then(|log| log.into_iter().next())
        {
            *entry = other;
        }
        names.into_iter().find_map(|name| self.ambiguous.get(name)).cloned()
    }

    /// Returns the current name for `name` among the candidates in `all`, or `None` if it should
    /// stay unchanged.
    fn now(&mut self, name: &str, all: &[&Key], cluster: &Cluster) -> Option<Str> {
        if let Some(found) = self.found.get(name) {
            return Some(found.clone());
        }
        if !has_all_writes(cluster) {
            return None;
        }

        let found = match self.places.get(name) {
            Some(place) => all.get((*place as usize).checked_sub(1)?)?,
            None if all.iter().any(|candidate| candidate.name == *name) => return None,
            None => {
                let kind =
                    if role(name)?.0 == Pod::INFO.kind { Pod::INFO } else { ReplicaSet::INFO };
                let is_free =
                    |object_key: &&&Key| self.found.values().all(|taken| *taken != object_key.name);
                let is_there = |object_key: &&&Key| {
                    cluster.server().get(kind, &object_key.namespace, &object_key.name).is_some()
                };
                let unnamed = all.iter().filter(|key| !self.recorded.contains(&key.name));
                let mut candidates = unnamed.filter(is_free).filter(is_there);

                let first = candidates.next()?;
                if candidates.next().is_some() {
                    self.ambiguous.insert(name.into());
                }
                first
            }
        };
        self.found.insert(name.into(), found.name.clone());
        Some(found.name.clone())
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use cluster::{Command, Config};

    fn check(name: &str, want: Option<(&str, &str)>) {
        assert_eq!(role(name), want, "{name}");
    }

    #[test]
    fn a_generated_name_implies_its_owner() {
        check("web-7d876db474-x5tc4", Some(("Pod", "web")));
        check("web-7d876db474", Some(("ReplicaSet", "web")));
        check("node-logs-h5k26", Some(("Pod", "node-logs")));
        for chosen in ["web", "db-0", "node-1", "web-green", "nginx-1.27", "data-db-0", "x-"] {
            check(chosen, None);
        }
    }

    #[test]
    fn a_word_is_changed_where_it_stands_alone() {
        assert_eq!(with_word("a pod/web-a,web-a-b web-a", "web-a", "x"), "a pod/x,web-a-b x");
    }

    /// Returns a cluster with three `web` Pods, and their names.
    fn web(seed: u64) -> (Cluster, Vec<Str>) {
        let mut cluster = Cluster::new(Config { seed, ..Config::default() });
        let line = "kubectl create deployment web --image=nginx --replicas=3";
        cluster.command(Command::Terminal(line.into()));
        cluster.run_for(Duration::secs(5));
        let pods: Vec<Str> =
            NameMap::of(&cluster).like("web-bcdfg").iter().map(|key| key.name.clone()).collect();
        assert_eq!(pods.len(), 3);
        (cluster, pods)
    }

    fn delete(cluster: &Cluster, pod: &str) -> Entry {
        let line = format!("kubectl delete pod {pod} --wait=false");
        Entry { at: cluster.now(), command: Command::Terminal(line.into()) }
    }

    #[test]
    fn names_map_to_the_same_position_in_another_run() {
        let (original, names) = web(1);
        let (other, now) = web(2);
        assert_ne!(names, now);
        for at in 0..3 {
            let log = [delete(&original, &names[at])];
            let places = places(&log, &original);
            assert_eq!(places, [at as u32 + 1]);
            let mut known = Names::new(&write_log(&log), &places);
            let mut entry = log[0].clone();
            known.put(&mut entry, &other);
            assert_eq!(entry.command, delete(&other, &now[at]).command);
        }
    }

    #[test]
    fn names_without_positions_map_in_creation_order() {
        let (cluster, now) = web(2);
        let mut known = Names::default();
        for (now, name) in now.iter().zip(["web-b2c4d6f8-bbbbb", "web-ccccc", "web-ddddd"]) {
            for _ in 0..2 {
                let mut entry = delete(&cluster, name);
                known.put(&mut entry, &cluster);
                assert_eq!(entry.command, delete(&cluster, now).command);
            }
        }
    }

    #[test]
    fn names_of_the_same_run_stay_even_once_they_are_gone() {
        let (mut original, names) = web(1);
        original.command(delete(&original, &names[0]).command);
        original.run_for(Duration::secs(60));
        let entry = delete(&original, &names[0]);
        let mut same = entry.clone();
        Names::default().put(&mut same, &original);
        assert_eq!(same, entry);
    }

    #[test]
    fn an_unknown_name_is_unchanged() {
        let (original, _) = web(1);
        let entry = delete(&original, "web-7d876db474-zzzzz");
        let places = places(std::slice::from_ref(&entry), &original);
        assert_eq!(places, [0]);
        let mut same = entry.clone();
        Names::new(&write_log(std::slice::from_ref(&entry)), &places).put(&mut same, &original);
        assert_eq!(same, entry);
    }
}
