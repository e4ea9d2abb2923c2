//! What objects said before and say no longer, or never said: earlier runs of containers, answers to probes, changes of
//! settings, the course of an autoscaler. Objects hold the last run only; the diagrams show a few more.

use std::collections::VecDeque;

use api::autoscaling::v2::HorizontalPodAutoscaler;
use api::core::v1::{ConfigMap, ContainerStatus, Pod};
use api::object::Key;
use api::{Object, time::Time};
use base::{BTreeMap, Duration, Instant, Str};

use crate::probes::{Answers, Probe, Probed};
use crate::words::replicas;

/// Pods whose runs are remembered: those that changed last.
const PODS_MAX: usize = 300;
/// Runs of a container that are remembered.
const RUNS_MAX: usize = 6;
/// ConfigMaps whose changes are remembered, and changes of one key.
const SETTINGS_MAX: usize = 200;
const CHANGES_MAX: usize = 4;
/// What is kept of a value.
const VALUE_MAX: usize = 24;
/// Changes of a number of pods that are remembered: a ticket tells them soon after.
const SCALED_MAX: usize = 32;
/// Autoscalers whose course is remembered, and points of one.
const SCALERS_MAX: usize = 128;
const COURSE_MAX: usize = 240;

/// A run of a container that has ended.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Run {
    /// When it began.
    pub from: Instant,
    /// When it ended.
    pub to: Instant,
    /// Its exit code.
    pub code: i32,
    /// `Error`, `OOMKilled`, `Completed`.
    pub reason: Str,
    /// How long the kubelet said it would wait after it.
    pub back_off: Option<Duration>,
}

/// What a container did before.
#[derive(Clone, Debug, Default)]
struct Past {
    runs: VecDeque<Run>,
    answers: BTreeMap<Probe, Answers>,
}

/// What an autoscaler said at a moment.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Point {
    /// When.
    pub at: Instant,
    /// How many pods there were.
    pub pods: u32,
    /// How many it wants.
    pub wanted: u32,
    /// The use in percent of what is asked for, where that is what it follows.
    pub percent: Option<u32>,
}

/// A key of a ConfigMap that was given another value.
#[derive(Clone, Debug)]
struct Change {
    at: Instant,
    /// The value before, shortened.
    was: String,
}

/// The first line of a value, or how many there are.
pub fn preview(value: &str) -> String {
    let lines = value.lines().count();
    if lines > 1 {
        return format!("{lines} lines");
    }
    let short: String = value.trim_end().chars().take(VALUE_MAX).collect();
    let more = if value.trim_end().chars().nth(VALUE_MAX).is_some() { "…" } else { "" };
    format!("\"{short}{more}\"")
}

/// The memory of all diagrams.
#[derive(Clone, Debug, Default)]
pub struct Memory {
    runs: BTreeMap<Key, BTreeMap<Str, Past>>,
    order: VecDeque<Key>,
    changed: BTreeMap<Key, BTreeMap<Str, VecDeque<Change>>>,
    courses: BTreeMap<Key, VecDeque<Point>>,
    /// The last changes of how many pods a workload keeps: by revision, the number before.
    scaled: VecDeque<(Str, usize)>,
}

impl Memory {
    /// Looks at an object that changed.
    pub fn note(&mut self, now: Instant, key: &Key, before: Option<&Object>, after: &Object) {
        if let Some(pod) = after.get::<Pod>() {
            self.pod(key, pod);
        } else if let (Some(was), Some(is)) = (before.and_then(replicas), replicas(after)) {
            if was != is {
                if self.scaled.len() == SCALED_MAX {
                    self.scaled.pop_front();
                }
                self.scaled.push_back((after.meta().resource_version.clone(), was));
            }
        } else if let (Some(old), Some(new)) =
            (before.and_then(|object| object.get::<ConfigMap>()), after.get::<ConfigMap>())
        {
            self.settings(now, key, old, new);
        } else if let Some(scaler) = after.get::<HorizontalPodAutoscaler>() {
            self.course(now, key, scaler);
        }
    }

    /// A container has answered a probe.
    pub fn probed(&mut self, at: Instant, pod: &Key, told: &Probed) {
        let past = self.containers(pod).entry(told.container.clone()).or_default();
        past.answers.entry(told.probe).or_default().add(at, told);
    }

    fn pod(&mut self, key: &Key, pod: &Pod) {
        let status = &pod.status;
        let all = || status.init_container_statuses.iter().chain(&status.container_statuses);
        if !all().any(|c| c.restart_count > 0 || c.state.terminated.is_some()) {
            return;
        }
        let containers = self.containers(key);
        for status in all() {
            let runs = &mut containers.entry(status.name.clone()).or_default().runs;
            for run in ended(status) {
                if runs.back().is_none_or(|last| last.from < run.from) {
                    runs.push_back(run);
                }
            }
            if let (Some(last), Some(waits)) = (runs.back_mut(), &status.state.waiting) {
                last.back_off = last.back_off.or_else(|| back_off(&waits.message));
            }
            let excess = runs.len().saturating_sub(RUNS_MAX);
            runs.drain(..excess);
        }
    }

    /// The containers of a pod; the pod that was heard of first makes room for a new one.
    fn containers(&mut self, key: &Key) -> &mut BTreeMap<Str, Past> {
        if !self.runs.contains_key(key) {
            if self.order.len() == PODS_MAX
                && let Some(oldest) = self.order.pop_front()
            {
                self.runs.remove(&oldest);
            }
            self.order.push_back(key.clone());
        }
        self.runs.entry(key.clone()).or_default()
    }

    fn settings(&mut self, now: Instant, key: &Key, old: &ConfigMap, new: &ConfigMap) {
        let differs = |name: &&Str| old.data.get(name) != new.data.get(name);
        let changed: Vec<Str> = new.data.keys().filter(differs).cloned().collect();
        if changed.is_empty() {
            return;
        }
        if self.changed.len() == SETTINGS_MAX && !self.changed.contains_key(key) {
            self.changed.pop_first();
        }
        let all = self.changed.entry(key.clone()).or_default();
        for name in changed {
            let was = old.data.get(&name).map_or_else(String::new, |value| preview(value));
            let changes = all.entry(name).or_default();
            if changes.len() == CHANGES_MAX {
                changes.pop_front();
            }
            changes.push_back(Change { at: now, was });
        }
    }

    fn course(&mut self, now: Instant, key: &Key, scaler: &HorizontalPodAutoscaler) {
        let status = &scaler.status;
        let resource = status.current_metrics.iter().find_map(|metric| metric.resource.as_ref());
        let point = Point {
            at: now,
            pods: status.current_replicas.max(0) as u32,
            wanted: status.desired_replicas.max(0) as u32,
            percent: resource
                .and_then(|resource| resource.current.average_utilization)
                .map(|percent| percent.max(0) as u32),
        };
        if self.courses.len() == SCALERS_MAX && !self.courses.contains_key(key) {
            let quiet = self.courses.iter().min_by_key(|(_, course)| course.back().map(|p| p.at));
            if let Some(quiet) = quiet.map(|(key, _)| key.clone()) {
                self.courses.remove(&quiet);
            }
        }
        let course = self.courses.entry(key.clone()).or_default();
        if course.len() == COURSE_MAX {
            course.pop_front();
        }
        course.push_back(point);
    }

    /// How many pods a workload kept before a revision, if that changed it lately.
    pub fn pods_before(&self, revision: i64) -> Option<usize> {
        let revision = revision.to_string();
        self.scaled.iter().find(|(own, _)| own.as_str() == revision).map(|(_, was)| *was)
    }

    /// The same without what happened after a moment.
    pub fn until(mut self, now: Instant) -> Memory {
        for past in self.runs.values_mut().flat_map(|all| all.values_mut()) {
            past.runs.retain(|run| run.to <= now);
            past.answers.values_mut().for_each(|answers| answers.until(now));
        }
        for changes in self.changed.values_mut().flat_map(|all| all.values_mut()) {
            changes.retain(|change| change.at <= now);
        }
        self.courses.values_mut().for_each(|course| course.retain(|point| point.at <= now));
        self
    }

    /// The ended runs of a container, oldest first.
    pub fn runs(&self, pod: &Key, container: &str) -> impl Iterator<Item = &Run> {
        self.past(pod, container).into_iter().flat_map(|past| &past.runs)
    }

    /// What a container answered to its probes.
    pub fn answers(&self, pod: &Key, container: &str) -> impl Iterator<Item = (Probe, &Answers)> {
        let all = self.past(pod, container).into_iter().flat_map(|past| &past.answers);
        all.map(|(probe, answers)| (*probe, answers))
    }

    fn past(&self, pod: &Key, container: &str) -> Option<&Past> {
        self.runs.get(pod)?.get(container)
    }

    /// When a key of a ConfigMap was changed last; none if it is as it was made.
    pub fn changed(&self, settings: &Key, name: &str) -> Option<Instant> {
        Some(self.changed.get(settings)?.get(name)?.back()?.at)
    }

    /// The shortened value that a key of a ConfigMap had at a moment, if it was changed since.
    pub fn value_at(&self, settings: &Key, name: &str, at: Instant) -> Option<&str> {
        let changes = self.changed.get(settings)?.get(name)?;
        changes.iter().find(|change| change.at > at).map(|change| change.was.as_str())
    }

    /// What an autoscaler said, oldest first.
    pub fn course_of(&self, scaler: &Key) -> impl Iterator<Item = &Point> {
        self.courses.get(scaler).into_iter().flatten()
    }
}

/// The ended runs that a status tells of, oldest first.
fn ended(status: &ContainerStatus) -> impl Iterator<Item = Run> {
    let at = |time: Option<Time>| time.map(Time::instant);
    let states = [&status.last_state, &status.state].into_iter();
    states.filter_map(|state| state.terminated.as_ref()).filter_map(move |ended| {
        Some(Run {
            from: at(ended.started_at)?,
            to: at(ended.finished_at)?,
            code: ended.exit_code,
            reason: ended.reason.clone(),
            back_off: None,
        })
    })
}

/// How long the kubelet waits before it starts a container again, from its message: `back-off 1m20s restarting …`.
pub fn back_off(message: &str) -> Option<Duration> {
    let text = message.split_once("back-off ")?.1.split(' ').next()?;
    let (mut seconds, mut number) = (0, String::new());
    for c in text.chars() {
        match c {
            '0'..='9' => number.push(c),
            'm' => seconds += 60 * std::mem::take(&mut number).parse::<i64>().ok()?,
            's' => seconds += std::mem::take(&mut number).parse::<i64>().ok()?,
            _ => return None,
        }
    }
    Some(Duration::secs(seconds))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn check(message: &str, want: Option<i64>) {
        assert_eq!(back_off(message).map(|time| time.0 / 1_000_000), want);
    }

    #[test]
    fn the_wait_is_read_from_the_kubelets_message() {
        check("back-off 10s restarting failed container=a pod=b", Some(10));
        check("back-off 1m20s restarting failed container=a pod=b", Some(80));
        check("back-off 5m0s restarting failed container=a", Some(300));
        check("containers with incomplete status: [a]", None);
        check("back-off soon", None);
    }
}
