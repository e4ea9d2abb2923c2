//! Fills the placeholders of a goal's replies and actions with what has happened in the run.

use base::{Instant, Str};
use cluster::Cluster;

use crate::{CheckContext, Fault, TimelineEvent, World, template};

const BUILT_IN: [&str; 6] = ["requests", "served", "failed", "percent", "seconds", "minutes"];
/// The most characters of a script's output that a placeholder shows.
const VALUE_CHARS_MAX: usize = 200;
/// Stands for a value that the run doesn't have.
const UNKNOWN: &str = "?";

/// The scene's own placeholders, each with the script that prints its value.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct ScriptValues(Vec<(Str, Str)>);

/// The moment from which the built-in placeholders count.
#[derive(Clone, Copy, Debug)]
pub(super) struct Baseline {
    pub at: Instant,
    requests: u64,
    failed: u64,
}

pub(super) fn is_built_in(name: &str) -> bool {
    BUILT_IN.contains(&name)
}

impl Baseline {
    pub fn of(cluster: &Cluster) -> Baseline {
        let (requests, failed) = cluster.asked();
        Baseline { at: cluster.now(), requests, failed }
    }

    /// Returns the value of a built-in placeholder.
    fn count(&self, name: &str, cluster: &Cluster) -> Option<u64> {
        let now = Baseline::of(cluster);
        let requests = now.requests.saturating_sub(self.requests);
        let failed = now.failed.saturating_sub(self.failed);
        let served = requests.saturating_sub(failed);
        let seconds = now.at.since(self.at).as_micros().unsigned_abs() / 1_000_000;

        match name {
            "requests" => Some(requests),
            "served" => Some(served),
            "failed" => Some(failed),
            // Rounding down keeps 100 for a run without any failure.
            "percent" => (served * 100).checked_div(requests),
            "seconds" => Some(seconds),
            "minutes" => Some((seconds + 30) / 60),
            _ => None,
        }
    }
}

impl ScriptValues {
    pub(super) fn new(scripts: Vec<(Str, Str)>) -> ScriptValues {
        ScriptValues(scripts)
    }

    /// Returns the placeholders of a text without their braces, such as `failed|customer|customers`.
    pub fn placeholders<'t>(&self, text: &'t str) -> Vec<&'t str> {
        let contents = text.split('{').skip(1).filter_map(|rest| Some(rest.split_once('}')?.0));
        let is_known = |placeholder: &&str| {
            let name = placeholder.split('|').next().unwrap_or_default();
            is_built_in(name) || self.script(name).is_some()
        };
        contents.filter(is_known).collect()
    }

    /// Returns each placeholder of a reply with its text.
    pub(super) fn of_reply(
        &self,
        text: &str,
        baseline: &Baseline,
        world: &CheckContext<'_>,
    ) -> Vec<(String, String)> {
        let fill = |placeholder: &str| {
            let mut parts = placeholder.split('|');
            let name = parts.next().unwrap_or_default();
            let count = baseline.count(name, world.cluster).map(|count| count.to_string());
            let value = count.or_else(|| self.run(name, world)).unwrap_or_else(|| UNKNOWN.into());

            let noun = if value == "1" { parts.next() } else { parts.next_back() };
            let text = match noun {
                Some(noun) => format!("{value} {noun}"),
                None => value,
            };
            (placeholder.to_owned(), text)
        };
        self.placeholders(text).into_iter().map(fill).collect()
    }

    /// Returns an action with the scripts' values in its command, or in the name of its node or Pod.
    /// Returns `None` if one of them is empty, because the action then has nothing to act on.
    pub(crate) fn fill_action(
        &self,
        action: &TimelineEvent,
        world: &CheckContext<'_>,
    ) -> Option<TimelineEvent> {
        let mut action = action.clone();
        let text = match &mut action {
            TimelineEvent::Run(text) | TimelineEvent::Apply(text) => text,
            TimelineEvent::Fail(fault) | TimelineEvent::Fix(fault) => match fault {
                Fault::Node(name) | Fault::Link(name) | Fault::Pod { name, .. } => name,
                _ => return Some(action),
            },
        };

        let mut values = Vec::new();
        for name in self.placeholders(text).into_iter().filter(|name| !is_built_in(name)) {
            values.push((name.to_owned(), self.run(name, world)?));
        }
        let value = |name: &str| Some(values.iter().find(|(known, _)| known == name)?.1.clone());
        *text = template::fill(text, value).into();
        Some(action)
    }

    fn script(&self, name: &str) -> Option<&str> {
        self.0.iter().find(|(known, _)| known.as_str() == name).map(|(_, script)| script.as_str())
    }

    /// Returns the first line that a script prints on a copy of the cluster, unless it fails.
    fn run(&self, name: &str, world: &CheckContext<'_>) -> Option<String> {
        let output = world.script(self.script(name)?).ok()?;
        let line = output.lines().map(str::trim).find(|line| !line.is_empty())?;
        Some(line.chars().take(VALUE_CHARS_MAX).collect())
    }
}
