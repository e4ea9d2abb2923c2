//! Recent history that API objects don't keep: earlier container runs, probe results, ConfigMap
//! and Secret changes, and HPA decisions. A Pod's status holds only a container's last run, but diagrams show
//! several.

use std::collections::VecDeque;

use api::core::v1::{ConfigMap, ContainerStatus, PersistentVolume, Pod, Secret, Service};
use api::object::Key;
use api::{Object, time::Time};
use base::{BTreeMap, Duration, Instant, Str};
use diagnosis::verdict::Autoscaler;
use i18n::t;

use crate::diagrams::Subject;
use crate::messages;
use crate::probes::{Answers, Probe, Probed};
use crate::words::replicas;

/// The maximum number of Pods with recorded history.
const PODS_MAX: usize = 300;
/// The maximum number of runs recorded per container.
const RUNS_MAX: usize = 6;
/// The maximum number of ConfigMaps and Secrets with recorded changes, and of changes per key.
const CONFIG_MAPS_MAX: usize = 200;
const CHANGES_MAX: usize = 4;
/// The maximum length of a value preview, in characters.
const VALUE_MAX: usize = 60;
/// The maximum number of recorded replica changes. A write marker reads them soon afterward.
const SCALED_MAX: usize = 32;
/// The maximum number of HPAs with recorded history, and of samples per HPA.
const SCALERS_MAX: usize = 128;
const SAMPLES_MAX: usize = 240;

/// The maximum number of recorded changes to the labels of Pods.
const RELABELED_MAX: usize = 64;
/// The maximum number of recorded deletions.
const DELETED_MAX: usize = 128;
/// How long a diagram usually shows a Pod after its deletion.
pub const DELETED_POD_SHOWN: Duration = Duration::secs(5);

/// A finished run of a container.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Run {
    /// The start time.
    pub from: Instant,
    /// The end time.
    pub to: Instant,
    /// The exit code.
    pub code: i32,
    /// The termination reason, such as `Error`, `OOMKilled` or `Completed`.
    pub reason: Str,
    /// The restart back-off that the kubelet reported after this run.
    pub back_off: Option<Duration>,
}

/// The history of one container.
#[derive(Clone, Debug, Default)]
struct ContainerHistory {
    runs: VecDeque<Run>,
    answers: BTreeMap<Probe, Answers>,
}

/// A sample of the verdict on an HPA.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Point {
    /// The time of the sample.
    pub at: Instant,
    /// The live Pods of its target.
    pub replicas: u32,
    /// The replicas that the load called for, once the HPA has measured it.
    pub recommended: Option<u32>,
}

/// A change to the value of a key of a ConfigMap or Secret.
#[derive(Clone, Debug)]
pub struct Change {
    /// The time of the change.
    pub at: Instant,
    /// A preview of the previous value. Empty if it's secret, had several lines or didn't exist.
    pub was: String,
}

/// Returns the start of a value, or its line count if it has several lines.
pub fn preview(value: &str) -> String {
    let text = value.trim_end();
    match text.lines().count() {
        0 => "\"\"".into(),
        1 => base::words::excerpt(text, VALUE_MAX),
        lines => t!("value-line-count", lines),
    }
}

/// The recorded history, shared by all diagrams.
#[derive(Clone, Debug, Default)]
pub struct Memory {
    /// The history of each Pod's containers, by their names.
    pods: BTreeMap<Key, BTreeMap<Str, ContainerHistory>>,
    /// The keys of `pods`, in the order in which they were added.
    pod_order: VecDeque<Key>,
    /// The changes to each key of a ConfigMap or Secret, by the object's kind and key.
    changed: BTreeMap<(&'static str, Key), BTreeMap<Str, VecDeque<Change>>>,
    hpa_samples: BTreeMap<Key, VecDeque<Point>>,
    /// Recent replica changes, as the revision and the previous replica count.
    scaled: VecDeque<(Str, usize)>,
    /// The recently deleted objects of the kinds that workloads refer to.
    deleted: VecDeque<(&'static str, Key, Instant)>,
    /// The recently deleted Services, newest first.
    deleted_services: VecDeque<(Object, Instant)>,
    /// The recently deleted Pods, newest first.
    deleted_pods: VecDeque<(Object, Instant)>,
    /// The recently deleted PersistentVolumes, newest first.
    deleted_volumes: VecDeque<(Object, Instant)>,
    /// The changes to the labels of Pods, newest first.
    relabelings: VecDeque<Relabeling>,
}

/// A change to the labels of a Pod.
#[derive(Clone, Debug)]
pub struct Relabeling {
    /// The Pod as it was before.
    pub before: Object,
    /// The time of the change.
    pub at: Instant,
    /// The Services and Deployments whose selector had only labels that the Pod had until then.
    pub selected_by: Vec<Subject>,
}

impl Memory {
    /// Records history from a changed object.
    pub fn note(&mut self, now: Instant, key: &Key, before: Option<&Object>, after: &Object) {
        if let Some(pod) = after.get::<Pod>() {
            return self.note_runs(key, pod);
        }
        let Some(before) = before else { return };

        if let (Some(previous), Some(current)) = (replicas(before), replicas(after)) {
            if previous != current {
                self.note_scaling(after, previous);
            }
        } else if let (Some(old), Some(new)) = (before.get(), after.get::<ConfigMap>()) {
            self.note_config_map(now, key, old, new);
        } else if let (Some(old), Some(new)) = (before.get(), after.get::<Secret>()) {
            self.note_secret(now, key, old, new);
        }
    }

    fn note_scaling(&mut self, workload: &Object, previous_replicas: usize) {
        if self.scaled.len() == SCALED_MAX {
            self.scaled.pop_front();
        }
        self.scaled.push_back((workload.meta().resource_version.clone(), previous_replicas));
    }

    /// Records the changed keys of a ConfigMap, with their old values if those have one line.
    fn note_config_map(&mut self, now: Instant, key: &Key, old: &ConfigMap, new: &ConfigMap) {
        let changed = new.data.iter().filter(|(name, value)| old.data.get(name) != Some(value));
        for (name, _) in changed {
            let was = old.data.get(name).filter(|value| !value.trim_end().contains('\n'));
            let was = was.map(|value| preview(value)).unwrap_or_default();
            self.record_change(("ConfigMap", key.clone()), name, Change { at: now, was });
        }
    }

    /// Records the changed keys of a Secret, without their old values.
    fn note_secret(&mut self, now: Instant, key: &Key, old: &Secret, new: &Secret) {
        let changed = new.data.iter().filter(|(name, value)| old.data.get(name) != Some(value));
        for (name, _) in changed {
            self.record_change(
                ("Secret", key.clone()),
                name,
                Change { at: now, was: String::new() },
            );
        }
    }

    /// Records a deletion, if workloads can refer to objects of this kind.
    pub fn note_deleted(&mut self, now: Instant, key: &Key, object: &Object) {
        let kind = object.info().kind;
        let objects = match kind {
            "Pod" => Some(&mut self.deleted_pods),
            "Service" => Some(&mut self.deleted_services),
            "PersistentVolume" => Some(&mut self.deleted_volumes),
            _ => None,
        };
        if let Some(objects) = objects {
            objects.truncate(DELETED_MAX - 1);
            objects.push_front((object.clone(), now));
        }

        if matches!(kind, "Service" | "ConfigMap" | "Secret" | "Namespace") {
            self.deleted.truncate(DELETED_MAX - 1);
            self.deleted.push_front((kind, key.clone(), now));
        }
    }

    /// Returns when a Service, ConfigMap, Secret or Namespace was last deleted.
    pub fn deleted_at(&self, kind: &str, key: &Key) -> Option<Instant> {
        self.deleted.iter().find(|(of, name, _)| *of == kind && name == key).map(|(.., at)| *at)
    }

    /// Returns the recently deleted Services with their deletion times, newest first.
    pub fn deleted_services(&self) -> impl Iterator<Item = (&Service, Instant)> {
        self.deleted_services.iter().filter_map(|(object, at)| Some((object.get()?, *at)))
    }

    /// Returns the recently deleted PersistentVolumes with their deletion times, newest first.
    pub fn deleted_volumes(&self) -> impl Iterator<Item = (&PersistentVolume, Instant)> {
        self.deleted_volumes.iter().filter_map(|(object, at)| Some((object.get()?, *at)))
    }

    /// Returns the Pods that were deleted within `span` before `now`, with their deletion times,
    /// newest first.
    pub fn deleted_pods(
        &self,
        now: Instant,
        span: Duration,
    ) -> impl Iterator<Item = (&Pod, Instant)> {
        let recent = self.deleted_pods.iter().take_while(move |(_, at)| now.since(*at) < span);
        recent.filter_map(|(object, at)| Some((object.get()?, *at)))
    }

    /// Records a change to the labels of a Pod.
    pub fn note_relabeling(&mut self, relabeling: Relabeling) {
        self.relabelings.truncate(RELABELED_MAX - 1);
        self.relabelings.push_front(relabeling);
    }

    /// Returns the earlier versions of a Pod that had other labels, each with the change that ended
    /// it, newest first.
    pub fn before_relabeling(&self, pod: &Pod) -> impl Iterator<Item = (&Pod, &Relabeling)> {
        let uid = pod.metadata.uid.clone();
        let changes = self.relabelings.iter().filter(move |change| change.before.meta().uid == uid);
        changes.filter_map(|change| Some((change.before.get()?, change)))
    }

    /// Records a probe result.
    pub fn probed(&mut self, at: Instant, pod: &Key, result: &Probed) {
        let past = self.containers(pod).entry(result.container.clone()).or_default();
        past.answers.entry(result.probe).or_default().add(at, result);
    }

    /// Records the finished runs that a Pod's status shows, and the back-off after the last.
    fn note_runs(&mut self, key: &Key, pod: &Pod) {
        if !pod
            .statuses()
            .any(|status| status.restart_count > 0 || status.state.terminated.is_some())
        {
            return;
        }

        let containers = self.containers(key);
        for status in pod.statuses() {
            let runs = &mut containers.entry(status.name.clone()).or_default().runs;
            for run in finished_runs(status) {
                if runs.back().is_none_or(|last| last.from < run.from) {
                    runs.push_back(run);
                }
            }
            if let (Some(last), Some(waiting)) = (runs.back_mut(), &status.state.waiting) {
                last.back_off = last.back_off.or_else(|| messages::back_off(&waiting.message));
            }
            let excess = runs.len().saturating_sub(RUNS_MAX);
            runs.drain(..excess);
        }
    }

    /// Returns the history of a Pod's containers, evicting the oldest Pod if the limit is reached.
    fn containers(&mut self, key: &Key) -> &mut BTreeMap<Str, ContainerHistory> {
        if !self.pods.contains_key(key) {
            if self.pod_order.len() == PODS_MAX
                && let Some(oldest) = self.pod_order.pop_front()
            {
                self.pods.remove(&oldest);
            }
            self.pod_order.push_back(key.clone());
        }
        self.pods.entry(key.clone()).or_default()
    }

    fn record_change(&mut self, object: (&'static str, Key), name: &Str, change: Change) {
        if self.changed.len() == CONFIG_MAPS_MAX && !self.changed.contains_key(&object) {
            self.changed.pop_first();
        }

        let changes = self.changed.entry(object).or_default().entry(name.clone()).or_default();
        if changes.len() == CHANGES_MAX {
            changes.pop_front();
        }
        changes.push_back(change);
    }

    /// Records the verdict on an HPA, unless it's the same as before.
    pub fn note_autoscaler(&mut self, now: Instant, verdict: &Autoscaler) {
        let key = &Key::of(verdict.subject.meta());
        let needed = verdict.utilization.as_ref().map(|utilization| utilization.needed);
        let recommended = needed.or((verdict.desired > 0).then_some(verdict.desired));
        let point = Point { at: now, replicas: verdict.replicas(), recommended };
        if self.course_of(key).next_back().is_some_and(|last| Point { at: now, ..*last } == point) {
            return;
        }

        if self.hpa_samples.len() == SCALERS_MAX && !self.hpa_samples.contains_key(key) {
            let quiet = self
                .hpa_samples
                .iter()
                .min_by_key(|(_, samples)| samples.back().map(|point| point.at));
            if let Some(quiet) = quiet.map(|(key, _)| key.clone()) {
                self.hpa_samples.remove(&quiet);
            }
        }

        let samples = self.hpa_samples.entry(key.clone()).or_default();
        // The objects of a first list arrive kind by kind, so an HPA may come before its Pods.
        samples.pop_back_if(|last| last.at == now);
        if samples.len() == SAMPLES_MAX {
            samples.pop_front();
        }
        samples.push_back(point);
    }

    /// Returns a workload's replica count before `revision`, if that revision recently changed it.
    pub fn pods_before(&self, revision: i64) -> Option<usize> {
        let revision = revision.to_string();
        self.scaled.iter().find(|(recorded, _)| recorded.as_str() == revision).map(|(_, was)| *was)
    }

    /// Discards everything recorded after `now`.
    pub fn until(mut self, now: Instant) -> Memory {
        for past in self.pods.values_mut().flat_map(|all| all.values_mut()) {
            past.runs.retain(|run| run.to <= now);
            for answers in past.answers.values_mut() {
                answers.until(now);
            }
        }
        for changes in self.changed.values_mut().flat_map(|all| all.values_mut()) {
            changes.retain(|change| change.at <= now);
        }

        self.deleted.retain(|(.., at)| *at <= now);
        self.deleted_services.retain(|(_, at)| *at <= now);
        self.deleted_pods.retain(|(_, at)| *at <= now);
        self.deleted_volumes.retain(|(_, at)| *at <= now);
        self.relabelings.retain(|change| change.at <= now);
        for samples in self.hpa_samples.values_mut() {
            samples.retain(|point| point.at <= now);
        }
        self
    }

    /// Returns the finished runs of a container, oldest first.
    pub fn runs(&self, pod: &Key, container: &str) -> impl Iterator<Item = &Run> {
        self.past(pod, container).into_iter().flat_map(|past| &past.runs)
    }

    /// Returns the results of each of a container's probes.
    pub fn answers(&self, pod: &Key, container: &str) -> impl Iterator<Item = (Probe, &Answers)> {
        let all = self.past(pod, container).into_iter().flat_map(|past| &past.answers);
        all.map(|(probe, answers)| (*probe, answers))
    }

    fn past(&self, pod: &Key, container: &str) -> Option<&ContainerHistory> {
        self.pods.get(pod)?.get(container)
    }

    /// Returns the last change to a key of a ConfigMap or Secret.
    pub fn last_change(&self, kind: &'static str, object: &Key, name: &str) -> Option<&Change> {
        self.changed.get(&(kind, object.clone()))?.get(name)?.back()
    }

    /// Returns an HPA's samples, oldest first.
    pub fn course_of(&self, scaler: &Key) -> impl DoubleEndedIterator<Item = &Point> {
        self.hpa_samples.get(scaler).into_iter().flatten()
    }
}

/// Returns the finished runs in a container status, oldest first.
fn finished_runs(status: &ContainerStatus) -> impl Iterator<Item = Run> {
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
