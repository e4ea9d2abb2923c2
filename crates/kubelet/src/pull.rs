//! Simulates the kubelet's image manager: pull policies, pulls and pull backoff.
//!
//! Known deviations:
//! - An unknown image is assumed to be private if its name contains "private" or its Pod lists a
//!   pull secret.

use api::Bytes;
use api::core::v1::{ConfigMap, Pod, Secret};
use api::meta::v1::ObjectMeta;
use api::object::{Key, Object};
use api::wire::Request;
use base::{Duration, Str};

use crate::kubelet::{Kubelet, PendingRequest};
use crate::refs::{Known, Name};
use crate::worker::{Backoff, Job};
use runtime::image::{Reference, hex};
use runtime::images::fill::{self, fill};
use runtime::machine::StoredImage;

/// Returns a Pod's `imagePullSecrets`.
pub(crate) fn secrets(pod: &Pod) -> impl Iterator<Item = Name> {
    let named = pod.spec.image_pull_secrets.iter().filter(|secret| !secret.name.is_empty());
    named.map(|secret| Name::Secret(Key::new(pod.metadata.namespace.clone(), secret.name.clone())))
}

/// Returns whether a Secret has credentials for a registry.
fn has_credentials(secret: &Secret, registry: &str) -> bool {
    let texts =
        [".dockerconfigjson", ".dockercfg"].into_iter().filter_map(|key| secret.data.get(key));
    { texts }.any(|bytes| String::from_utf8_lossy(&bytes.0).contains(registry))
}

impl Kubelet {
    /// Returns whether a Pod has credentials for a registry, or `None` if it has no pull secrets.
    /// If `report` is set, missing Secrets produce an Event.
    fn credentials(&mut self, uid: &Str, registry: &str, report: bool) -> Option<bool> {
        let pod = self.agent.workers[uid].pod.clone();
        let (mut missing, mut found) = (Vec::new(), None);
        for name in secrets(&pod) {
            let open = match self.agent.refs.get(&name) {
                Some(Known::Found(objects)) => objects
                    .iter()
                    .filter_map(Object::get::<Secret>)
                    .any(|s| has_credentials(s, registry)),
                Some(Known::Missing) => {
                    if let Name::Secret(key) = name {
                        missing.push(key.name.to_string());
                    }
                    false
                }
                _ => true,
            };
            found = Some(open || found == Some(true));
        }
        if report && !missing.is_empty() {
            let text = format!(
                "Unable to retrieve some image pull secrets ({}); attempting to pull the image may not succeed.",
                missing.join(", ")
            );
            self.pod_event(uid, None, "Warning", "FailedToRetrieveImagePullSecret", text);
        }
        found
    }

    /// Creates the container once its image is present, after creating any objects that the image
    /// would install.
    fn prepared(&mut self, uid: &Str, index: usize, reference: &Reference) -> bool {
        let image = self.machine.image_registry.find(reference).clone();
        let worker = &self.agent.workers[uid];
        let (pod, spec) = (worker.pod.clone(), worker.spec(index));
        let words: Vec<String> =
            spec.command.iter().chain(&spec.args).map(Str::to_string).collect();
        for (name, keys) in &image.installs {
            let option = |name: &str| {
                let value =
                    words.iter().find_map(|word| word.strip_prefix(name)?.strip_prefix('='));
                fill::Known::Value(value.unwrap_or_default().into())
            };
            let name = Str::from(fill(name, &option));
            if !name.is_empty() {
                self.install_object(Key::new(pod.metadata.namespace.clone(), name), keys);
            }
        }
        self.create(uid, index)
    }

    /// Creates a Secret, or a ConfigMap for `configmap/NAME`, as an installer Job would. An
    /// existing object is left unchanged.
    fn install_object(&mut self, mut key: Key, keys: &[Str]) {
        let config = key.name.strip_prefix("configmap/").map(Str::from);
        if let Some(name) = &config {
            key.name.clone_from(name);
        }
        let value = |name: &Str| hex(&format!("{key} {name}"));
        let meta = ObjectMeta {
            name: key.name.clone(),
            namespace: key.namespace.clone(),
            ..ObjectMeta::default()
        };
        let metadata = meta.into();
        let object = if config.is_some() {
            let data = keys.iter().map(|name| (name.clone(), value(name).into())).collect();
            Object::from(ConfigMap { data, metadata, ..ConfigMap::default() })
        } else {
            let bytes = |name: &Str| Bytes(value(name).bytes().collect());
            let data = keys.iter().map(|name| (name.clone(), bytes(name))).collect();
            let type_ = base::lit!("Opaque");
            Object::from(Secret { data, metadata, type_, ..Secret::default() })
        };
        self.ask(PendingRequest::Lease, Request::create(object));
        // Ignore the response.
        if let Some((id, _)) = self.agent.requests.last() {
            self.agent.asks.remove(id);
        }
    }

    /// Ensures that the image is on the node, pulling it if needed. Returns `false` if the
    /// container failed to start.
    pub(crate) fn ensure_image(&mut self, uid: &Str, index: usize) -> bool {
        let spec = self.agent.workers[uid].spec(index);
        let (image, policy) = (spec.image.clone(), spec.image_pull_policy.clone());
        let reference = match Reference::parse(&image) {
            Ok(reference) => reference,
            Err(why) => {
                let text = format!(
                    "Failed to apply default image tag \"{image}\": couldn't parse image name \"{image}\": {why}"
                );
                self.pod_event(uid, Some(index), "Warning", "InspectFailed", text.clone());
                self.pod_event(uid, Some(index), "Warning", "Failed", "Error: InvalidImageName");
                self.fails(uid, index, base::lit!("InvalidImageName"), text.into());
                return false;
            }
        };
        self.credentials(uid, &reference.registry, true);
        let present = self.machine.images.contains_key(&reference.full());
        let pulls = match policy.as_str() {
            "Always" => true,
            "Never" => false,
            _ => !present,
        };
        if !pulls && present {
            let text = format!(
                "Container image \"{image}\" already present on machine and can be accessed by the pod"
            );
            self.pod_event(uid, Some(index), "Normal", "Pulled", text);
            return self.prepared(uid, index, &reference);
        }
        if !pulls {
            let text =
                format!("Container image \"{image}\" is not present with pull policy of Never");
            self.pod_event(uid, Some(index), "Warning", "ErrImageNeverPull", text.clone());
            self.pod_event(uid, Some(index), "Warning", "Failed", "Error: ErrImageNeverPull");
            self.fails(uid, index, base::lit!("ErrImageNeverPull"), text.into());
            return false;
        }
        self.begin_pull(uid, index, image, &reference, present)
    }

    fn begin_pull(
        &mut self,
        uid: &Str,
        index: usize,
        image: Str,
        reference: &Reference,
        present: bool,
    ) -> bool {
        let now = self.now;
        let unit = &self.agent.workers[uid].units[index];
        if let Some((backoff, last)) = unit.pull.as_deref()
            && now.since(backoff.since) < backoff.wait
        {
            let text = format!("Back-off pulling image \"{image}\"");
            let message = format!("{text}: ErrImagePull: {last}");
            self.pod_event(uid, Some(index), "Normal", "BackOff", text);
            self.pod_event(uid, Some(index), "Warning", "Failed", "Error: ImagePullBackOff");
            self.fails(uid, index, base::lit!("ImagePullBackOff"), message.into());
            return false;
        }
        self.pod_event(
            uid,
            Some(index),
            "Normal",
            "Pulling",
            base::intern(&format!("Pulling image \"{image}\"")),
        );
        let known = self.machine.image_registry.find(reference).clone();
        let (_, time) = self.machine.image_registry.pull(&known);
        let secrets = self.credentials(uid, &reference.registry, false);
        let refused = self.machine.image_registry.refusal(&image, reference, secrets).is_some();
        let time = match (refused, present) {
            (true, _) => Duration::millis(self.rng.between(700, 1_400)).min(time * 4),
            // The image is cached, so only its manifest is fetched.
            (false, true) => Duration(time.0 / 4).min(Duration::millis(420)),
            // Another container is already pulling these layers.
            (false, false) if self.agent.pulls.contains(&reference.full()) => Duration(time.0 / 40),
            (false, false) => time,
        };
        if !refused {
            self.agent.pulls.insert(reference.full());
        }
        // Pulls are serialized, as with the default `serializeImagePulls: true`.
        let from = self.agent.pulling_until.max(now);
        let end = from + time;
        self.agent.pulling_until = end;
        self.agent.pull_times.insert((uid.clone(), index), (time, end - now));
        self.set_job(uid, Job::Pulling(index), Some(end - now));
        true
    }

    /// Handles a completed or failed pull.
    pub(crate) fn pulled(&mut self, uid: &Str, index: usize) {
        let now = self.now;
        let image = self.agent.workers[uid].spec(index).image.clone();
        let Ok(reference) = Reference::parse(&image) else { return self.start_next(uid) };
        let times = self.agent.pull_times.remove(&(uid.clone(), index));
        let (time, waited) = times.unwrap_or((Duration::ZERO, Duration::ZERO));
        let secrets = self.credentials(uid, &reference.registry, false);
        if let Some(why) = self.machine.image_registry.refusal(&image, &reference, secrets) {
            let text = format!("Failed to pull image \"{image}\": {why}");
            self.pod_event(uid, Some(index), "Warning", "Failed", text);
            self.pod_event(uid, Some(index), "Warning", "Failed", "Error: ErrImagePull");
            if let Some(worker) = self.agent.workers.get_mut(uid) {
                let old = worker.units[index].pull.as_deref().map(|(backoff, _)| *backoff);
                let next = Backoff::next(old, now, now);
                worker.units[index].pull = Some(Box::new((next, why.clone().into())));
            }
            self.fails(uid, index, base::lit!("ErrImagePull"), why.into());
            return self.start_next(uid);
        }
        let known = self.machine.image_registry.find(&reference).clone();
        let (size, _) = self.machine.image_registry.pull(&known);
        self.agent.pulls.remove(&reference.full());
        let stored = StoredImage { id: reference.id(), size, since: self.now };
        if self.machine.images.insert(reference.full(), stored).is_none() {
            self.images_changed();
        }
        let (time, waited) = (time.go(), waited.go());
        let text = format!(
            "Successfully pulled image \"{image}\" in {time} ({waited} including waiting). Image size: {size} bytes."
        );
        self.pod_event(uid, Some(index), "Normal", "Pulled", text);
        if let Some(worker) = self.agent.workers.get_mut(uid) {
            worker.units[index].pull = None;
        }
        if !self.prepared(uid, index, &reference) {
            self.start_next(uid);
        }
    }
}
