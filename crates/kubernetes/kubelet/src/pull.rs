//! Simulates the kubelet's image manager: pull policies, pulls and pull backoff.
//!
//! Upstream: `pkg/kubelet/images/image_manager.go`.
//!
//! Known deviations:
//! - An unknown image is assumed to be private if its name contains "private" or its Pod lists a
//!   pull secret.

use api::Bytes;
use api::core::v1::{ConfigMap, Pod, Secret};
use api::evidence::PullError;
use api::meta::v1::ObjectMeta;
use api::object::{Key, Object};
use api::wire::Request;
use base::{Duration, Str};
use client::decision::StepDetail;

use crate::kubelet::{Kubelet, PendingRequest};
use crate::progress::StepReport;
use crate::refs::{Known, Name};
use crate::volumes::mounted_images;
use crate::worker::{Backoff, Job};
use images::fill::{self, fill};
use runtime::registry::{Reference, hex};

/// An image that has to be on the node before a container can start.
pub(crate) struct NeededImage {
    pub name: Str,
    policy: Str,
    /// The name of the image volume, or `None` for the container's own image.
    pub volume: Option<Str>,
}

impl NeededImage {
    /// Returns the container that the image manager's Events are about. A volume's are about the Pod.
    fn subject(&self, index: usize) -> Option<usize> {
        self.volume.is_none().then_some(index)
    }
}

/// Returns a Pod's `imagePullSecrets`.
pub(crate) fn secrets(pod: &Pod) -> impl Iterator<Item = Name> {
    let named = pod.spec.image_pull_secrets.iter().filter(|secret| !secret.name.is_empty());
    named.map(|secret| Name::Secret(Key::new(pod.metadata.namespace.clone(), secret.name.clone())))
}

/// Returns whether a Secret has credentials for a registry.
fn has_credentials(secret: &Secret, registry: &str) -> bool {
    [".dockerconfigjson", ".dockercfg"]
        .into_iter()
        .filter_map(|key| secret.data.get(key))
        .any(|bytes| String::from_utf8_lossy(&bytes.0).contains(registry))
}

impl Kubelet {
    /// Returns the next image that a container needs: those of its image volumes, and then its own.
    pub(crate) fn needed_image(&self, uid: &Str, index: usize) -> NeededImage {
        let worker = &self.agent.workers[uid];
        let pulled = worker.containers[index].pulled_volumes;

        if self.machine.compat.has(compat::Change::VolumeFields)
            && let Some((position, image)) = mounted_images(&worker.pod, index).nth(pulled)
        {
            let volume = Some(worker.pod.spec.volumes[position].name.clone());
            let (name, policy) = (image.reference.clone(), image.pull_policy.clone());
            return NeededImage { name, policy, volume };
        }

        let spec = worker.spec(index);
        NeededImage {
            name: spec.image.clone(),
            policy: spec.image_pull_policy.clone(),
            volume: None,
        }
    }

    /// Continues a container's start once an image is on the node. Returns `false` if it failed.
    fn image_present(
        &mut self,
        uid: &Str,
        index: usize,
        needed: &NeededImage,
        reference: &Reference,
    ) -> bool {
        if needed.volume.is_none() {
            return self.prepared(uid, index, reference);
        }

        if let Some(worker) = self.agent.workers.get_mut(uid) {
            worker.containers[index].pulled_volumes += 1;
        }
        self.ensure_image(uid, index)
    }

    /// Returns whether a Pod has credentials for a registry, or `None` if it has no pull secrets.
    /// If `report` is set, missing Secrets produce an Event.
    fn credentials(&mut self, uid: &Str, registry: &str, report: bool) -> Option<bool> {
        let pod = self.agent.workers[uid].pod.clone();
        let mut missing = Vec::new();
        let mut found = None;
        for name in secrets(&pod) {
            let grants_access = match self.agent.refs.get(&name) {
                Some(Known::Found(objects)) => objects
                    .iter()
                    .filter_map(Object::get::<Secret>)
                    .any(|secret| has_credentials(secret, registry)),
                Some(Known::Missing) => {
                    if let Name::Secret(key) = name {
                        missing.push(key.name.to_string());
                    }
                    false
                }
                _ => true,
            };
            found = Some(grants_access || found == Some(true));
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
        let pod = worker.pod.clone();
        let spec = worker.spec(index);
        let arguments: Vec<String> =
            spec.command.iter().chain(&spec.args).map(Str::to_string).collect();

        for (name, keys) in &image.installs {
            let option = |name: &str| {
                let value = arguments
                    .iter()
                    .find_map(|argument| argument.strip_prefix(name)?.strip_prefix('='));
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
        let config_map_name = key.name.strip_prefix("configmap/").map(Str::from);
        if let Some(name) = &config_map_name {
            key.name.clone_from(name);
        }

        let value = |name: &Str| hex(&format!("{key} {name}"));
        let meta = ObjectMeta {
            name: key.name.clone(),
            namespace: key.namespace.clone(),
            ..ObjectMeta::default()
        };
        let metadata = meta.into();
        let object = if config_map_name.is_some() {
            let data = keys.iter().map(|name| (name.clone(), value(name).into())).collect();
            Object::from(ConfigMap { data, metadata, ..ConfigMap::default() })
        } else {
            let bytes = |name: &Str| Bytes(value(name).bytes().collect());
            let data = keys.iter().map(|name| (name.clone(), bytes(name))).collect();
            let type_ = base::lit!("Opaque");
            Object::from(Secret { data, metadata, type_, ..Secret::default() })
        };

        self.send_request(PendingRequest::Lease, Request::create(object));
        // Ignore the response.
        if let Some((id, _)) = self.agent.requests.last() {
            self.agent.pending_requests.remove(id);
        }
    }

    /// Ensures that a container's next image is on the node, pulling it if needed. Returns `false`
    /// if the container failed to start.
    pub(crate) fn ensure_image(&mut self, uid: &Str, index: usize) -> bool {
        let needed = self.needed_image(uid, index);
        let image = &needed.name;
        let subject = needed.subject(index);

        let parsed = if self.machine.compat.has(compat::Change::ImageNames) {
            Reference::parse(image)
        } else {
            Reference::parse_with_any_digest(image)
        };
        let reference = match parsed {
            Ok(reference) => reference,
            Err(why) => {
                let text = format!(
                    "Failed to apply default image tag \"{image}\": couldn't parse image name \"{image}\": {why}"
                );
                self.pod_event(uid, subject, "Warning", "InspectFailed", text.clone());
                self.pull_event(uid, Some(index), ("Warning", "Failed"), "Error: InvalidImageName");
                self.pull_failed(uid, index, PullError::InvalidName, text);
                return false;
            }
        };

        self.credentials(uid, &reference.registry, true);
        let present = self.has_image(&reference);
        let must_pull = match needed.policy.as_str() {
            "Always" => true,
            "Never" => false,
            _ => !present,
        };

        if !must_pull && present {
            let text = format!(
                "Container image \"{image}\" already present on machine and can be accessed by the pod"
            );
            let detail = StepDetail::ImagePresent;
            let report = StepReport::normal("Pulled", text.into(), detail);
            self.detailed_event(uid, subject, report);
            return self.image_present(uid, index, &needed, &reference);
        }
        if !must_pull {
            let text =
                format!("Container image \"{image}\" is not present with pull policy of Never");
            self.pod_event(uid, subject, "Warning", "ErrImageNeverPull", text.clone());
            self.pull_event(uid, Some(index), ("Warning", "Failed"), "Error: ErrImageNeverPull");
            self.pull_failed(uid, index, PullError::NeverPull, text);
            return false;
        }

        self.begin_pull(uid, index, &needed, &reference, present)
    }

    /// Records an Event about an image that can't be pulled.
    fn pull_event(
        &mut self,
        uid: &str,
        index: Option<usize>,
        (type_, reason): (&'static str, &'static str),
        message: &str,
    ) {
        let detail = StepDetail::ImageUnavailable;
        let report = StepReport { type_, reason, message: message.into(), detail };
        self.detailed_event(uid, index, report);
    }

    /// Leaves a container waiting because its image isn't available.
    fn pull_failed(&mut self, uid: &Str, index: usize, error: PullError, message: String) {
        let reason = match error {
            PullError::InvalidName => base::lit!("InvalidImageName"),
            PullError::NeverPull => base::lit!("ErrImageNeverPull"),
            PullError::Denied | PullError::NoSuchTag => base::lit!("ErrImagePull"),
        };
        self.record_pull(uid, index, (&reason, &message), error);
        self.set_waiting(uid, index, reason, message.into());
    }

    fn begin_pull(
        &mut self,
        uid: &Str,
        index: usize,
        needed: &NeededImage,
        reference: &Reference,
        present: bool,
    ) -> bool {
        let now = self.now;
        let image = &needed.name;
        let subject = needed.subject(index);

        // A failed pull shows as ErrImagePull, and a sync during the following delay as
        // ImagePullBackOff. That is why the two alternate.
        let record = &self.agent.workers[uid].containers[index];
        if let Some((backoff, last_error)) = record.pull.as_deref()
            && now.since(backoff.since) < backoff.wait
        {
            let text = format!("Back-off pulling image \"{image}\"");
            let message = format!("{text}: ErrImagePull: {last_error}");
            self.pull_event(uid, subject, ("Normal", "BackOff"), &text);
            self.pull_event(uid, Some(index), ("Warning", "Failed"), "Error: ImagePullBackOff");
            self.set_waiting(uid, index, base::lit!("ImagePullBackOff"), message.into());
            return false;
        }

        self.pod_event(
            uid,
            subject,
            "Normal",
            "Pulling",
            base::intern(&format!("Pulling image \"{image}\"")),
        );

        let registry = &self.machine.image_registry;
        let (_, duration) = registry
            .pull(registry.pushed.get(reference).unwrap_or_else(|| registry.find(reference)));
        let has_access = self.credentials(uid, &reference.registry, false);
        let refused = self
            .machine
            .image_registry
            .refusal_with(image, reference, has_access, self.machine.compat)
            .is_some();
        let duration = match (refused, present) {
            (true, _) => Duration::millis(self.rng.between(700, 1_400)).min(duration * 4),
            // The image is cached, so only its manifest is fetched.
            (false, true) => Duration(duration.0 / 4).min(Duration::millis(420)),
            // Another container is already pulling these layers.
            (false, false) if self.agent.pulls.contains(&reference.full()) => {
                Duration(duration.0 / 40)
            }
            (false, false) => duration,
        };
        if !refused {
            self.agent.pulls.insert(reference.full());
        }

        // Pulls are serialized, as with the default `serializeImagePulls: true`.
        let start = self.agent.pulling_until.max(now);
        let end = start + duration;
        self.agent.pulling_until = end;
        self.agent.pull_times.insert((uid.clone(), index), (duration, end - now));
        self.set_job(uid, Job::Pulling(index), Some(end - now));
        true
    }

    /// Handles a completed or failed pull.
    pub(crate) fn pulled(&mut self, uid: &Str, index: usize) {
        let now = self.now;
        let needed = self.needed_image(uid, index);
        let image = needed.name.clone();
        let subject = needed.subject(index);
        let Ok(reference) = Reference::parse_with_any_digest(&image) else {
            return self.start_next(uid);
        };
        let times = self.agent.pull_times.remove(&(uid.clone(), index));
        let (duration, waited) = times.unwrap_or((Duration::ZERO, Duration::ZERO));

        let has_access = self.credentials(uid, &reference.registry, false);
        if let Some((error, why)) = self.machine.image_registry.refusal_with(
            &image,
            &reference,
            has_access,
            self.machine.compat,
        ) {
            let text = format!("Failed to pull image \"{image}\": {why}");
            self.pull_event(uid, subject, ("Warning", "Failed"), &text);
            self.pull_event(uid, Some(index), ("Warning", "Failed"), "Error: ErrImagePull");
            if let Some(worker) = self.agent.workers.get_mut(uid) {
                let old = worker.containers[index].pull.as_deref().map(|(backoff, _)| *backoff);
                let next = Backoff::next(old, now, now);
                worker.containers[index].pull = Some(Box::new((next, why.clone().into())));
            }
            self.pull_failed(uid, index, error, why);
            return self.start_next(uid);
        }

        let pushed = self.machine.image_registry.pushed.get(&reference).cloned();
        let stored = self.unpack_image(&reference, pushed.as_ref());
        let size = stored.size;
        self.agent.pulls.remove(&reference.full());

        if self.machine.images.insert(reference.full(), stored).is_none() || pushed.is_some() {
            self.images_changed();
        }

        let duration = duration.go();
        let waited = waited.go();
        let text = format!(
            "Successfully pulled image \"{image}\" in {duration} ({waited} including waiting). Image size: {size} bytes."
        );
        self.pod_event(uid, subject, "Normal", "Pulled", text);

        if let Some(worker) = self.agent.workers.get_mut(uid) {
            worker.containers[index].pull = None;
        }
        if !self.image_present(uid, index, &needed, &reference) {
            self.start_next(uid);
        }
    }
}
