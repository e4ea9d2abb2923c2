//! Applies, deletes and watches over the objects of a release.
//!
//! Readiness follows the `kstatus` library, which Helm 4 uses for `--wait`.

use api::core::v1::Namespace;
use api::{Decode, Json, Kind as _, Object};
use compat::Change;
use helm::release::Release;
use kubectl::custom;
use kubectl::cx::{APPLY, Cx};
use kubectl::failure::{Failure, Result, fail, fail_with};
use kubectl::json_ext::{JsonExt, object};
use kubectl::load::Loaded;
use kubectl::report::ErrorKind;
use kubectl::resource;

/// The metadata by which Helm recognizes the objects of a release: each key, and where it is.
const OWNERSHIP: [(&str, &str); 3] = [
    ("label", "app.kubernetes.io/managed-by"),
    ("annotation", "meta.helm.sh/release-name"),
    ("annotation", "meta.helm.sh/release-namespace"),
];

fn ownership(release: &Release) -> impl Iterator<Item = ((&str, &str), &str)> {
    OWNERSHIP.into_iter().zip(["Helm", release.name(), release.namespace()])
}

/// Fails if a field of an object's metadata has the wrong type, as a number in a label does. Helm
/// decodes the metadata itself, and leaves the other fields to the API server.
pub fn check_metadata(cx: &Cx<'_>, manifest: &Json) -> Result<()> {
    if !cx.server.compat().has(Change::HelmMetadata) {
        return Ok(());
    }

    // Every kind has the same metadata.
    let metadata = object([("metadata", manifest.look("metadata").clone())]);
    let mut decode = Decode::new();
    Object::decode(Namespace::INFO, metadata, &mut decode);
    match decode.error {
        Some(error) => fail(format!("unable to decode \"\": {error}")),
        None => Ok(()),
    }
}

/// Finds an object's kind, and puts it in the current namespace unless it names another.
pub fn resolve(cx: &mut Cx<'_>, object: Json) -> Result<Loaded> {
    let (version, name) = (object.text("apiVersion"), object.text("metadata.name").to_string());
    let (kind, declared) = (object.text("kind"), object.text("metadata.namespace"));
    let Some(kind) = custom::of_object(cx, version, kind) else {
        let cause = ErrorKind::UnknownKind { api_version: version.into(), kind: kind.into() };
        return fail_with(
            cause,
            format!(
                "resource mapping not found for name: {name:?} namespace: {declared:?} from \"\": no \
             matches for kind {kind:?} in version {version:?}\nensure CRDs are installed first"
            ),
        );
    };
    if name.is_empty() {
        return fail(format!("a {} has no metadata.name", kind.kind));
    }
    let namespace = match declared {
        _ if !kind.namespaced => "",
        "" => &cx.place.namespace,
        declared => declared,
    };
    Ok(Loaded { kind, namespace: namespace.into(), name, source: String::new(), object })
}

/// Returns the objects of a release whose kinds the cluster still has.
pub fn of_release(cx: &mut Cx<'_>, release: &Release) -> Vec<Loaded> {
    release.objects().into_iter().filter_map(|object| resolve(cx, object).ok()).collect()
}

/// Returns whether two manifests describe the same object, possibly in different API versions.
pub fn is_same(a: &Loaded, b: &Loaded) -> bool {
    (a.kind.group, a.kind.kind, &a.namespace, &a.name)
        == (b.kind.group, b.kind.kind, &b.namespace, &b.name)
}

/// Returns the object as it is in the cluster, if it exists.
pub fn live(cx: &mut Cx<'_>, loaded: &Loaded) -> Result<Option<Json>> {
    match cx.get(&loaded.path()?) {
        Err(failure) if failure.is_not_found() => Ok(None),
        other => other.map(Some),
    }
}

/// Fails if the object exists and doesn't belong to the release.
pub fn check_owner(cx: &mut Cx<'_>, loaded: &Loaded, release: &Release) -> Result<()> {
    let Some(live) = live(cx, loaded)? else { return Ok(()) };
    let problem = |((place, key), wanted): ((&str, &str), &str)| {
        let problem = match live.at(&["metadata", &format!("{place}s"), key]).and_then(Json::as_str)
        {
            None => format!("missing key {key:?}: must be set to {wanted:?}"),
            Some(found) if found == wanted => return None,
            Some(found) => format!("key {key:?} must equal {wanted:?}: current value is {found:?}"),
        };
        Some(format!("; {place} validation error: {problem}"))
    };
    match ownership(release).filter_map(problem).collect::<String>() {
        problems if problems.is_empty() => Ok(()),
        problems => fail(format!(
            "{} {:?} in namespace {:?} exists and cannot be imported into the current release: \
             invalid ownership metadata{problems}",
            loaded.kind.kind, loaded.name, loaded.namespace
        )),
    }
}

/// Applies an object on the server side, marked as belonging to `owner`.
pub fn apply(
    cx: &mut Cx<'_>,
    loaded: &Loaded,
    owner: Option<&Release>,
    forces: bool,
) -> Result<()> {
    let mut object = loaded.object.clone();
    for ((place, key), value) in owner.into_iter().flat_map(ownership) {
        object.entry("metadata").entry(&format!("{place}s")).set(key, value);
    }
    let query = [
        ("fieldManager", "helm"),
        ("fieldValidation", "Strict"),
        ("force", if forces { "true" } else { "" }),
    ];
    let describe = |failure: Failure| {
        let Loaded { kind, namespace, name, .. } = loaded;
        let problem = match failure.is("Conflict") {
            true => "conflict occurred while applying",
            false => "server-side apply failed for",
        };
        failure.with_prefix(&format!(
            "{problem} object {namespace}/{name} {}/{}, Kind={}",
            kind.group, kind.version, kind.kind
        ))
    };
    cx.patch(&resource::with_query(&loaded.path()?, &query), APPLY, &object)
        .map(drop)
        .map_err(describe)
}

/// Returns whether an object is annotated to outlive its release.
pub fn is_kept(object: &Json) -> bool {
    object.at(&["metadata", "annotations", "helm.sh/resource-policy"]) == Some(&"keep".into())
}

pub fn delete(cx: &mut Cx<'_>, loaded: &Loaded) -> Result<()> {
    match cx.delete(&loaded.path()?, &object([("propagationPolicy", "Background".into())])) {
        Err(failure) if !failure.is_not_found() => Err(failure),
        _ => Ok(()),
    }
}

/// What is being waited for.
#[derive(Clone, Copy, PartialEq)]
pub enum Goal {
    /// Workloads are available. A Job only has to exist.
    Ready,
    /// Jobs have completed too.
    JobsComplete,
    /// A hook's Job or Pod has succeeded. Other kinds only have to exist.
    HookDone,
    Gone,
}

/// Returns why an object hasn't reached a goal yet, or `None` if it has. Fails if it never will.
pub fn pending(cx: &mut Cx<'_>, loaded: &Loaded, goal: Goal) -> Result<Option<String>> {
    let describe = |status: &str, message: &str| {
        let Loaded { kind, namespace, name, .. } = loaded;
        let problem = if goal == Goal::Gone { "still exists" } else { "not ready" };
        format!(
            "resource {}/{namespace}/{name} {problem}. status: {status}, message: {message}",
            kind.kind
        )
    };
    let live = match (live(cx, loaded)?, goal) {
        (None, Goal::Gone) => return Ok(None),
        (None, _) => return Ok(Some(describe("NotFound", "Resource not found"))),
        (_, Goal::Gone) => {
            return Ok(Some(describe("Terminating", "Resource scheduled for deletion")));
        }
        (Some(live), _) => live,
    };
    match progress(loaded.kind.kind, &live, goal) {
        Ok(message) => Ok(message.map(|message| describe("InProgress", &message))),
        Err(message) => fail(describe("Failed", message)),
    }
}

fn progress(
    kind: &str,
    live: &Json,
    goal: Goal,
) -> std::result::Result<Option<String>, &'static str> {
    let condition = |name: &str| {
        let mut conditions = live.list("status.conditions").iter();
        conditions
            .find(|entry| entry.text("type") == name)
            .map(|entry| entry.text("status") == "True")
    };
    let unless = |is_done: bool, message: &str| Ok((!is_done).then(|| message.into()));
    let phase = live.text("status.phase");

    // A workload is ready when each of these status fields equals its desired count.
    let (desired_field, counts): (_, &[_]) = match kind {
        "Job" if goal == Goal::Ready => return Ok(None),
        "Job" if condition("Failed") == Some(true) => return Err("Job Failed"),
        "Job" => return unless(condition("Complete") == Some(true), "Job in progress"),
        "Pod" if phase == "Failed" => return Err("Pod has failed"),
        "Pod" => {
            let is_ready = goal != Goal::HookDone && condition("Ready") == Some(true);
            return unless(is_ready || phase == "Succeeded", &format!("Pod is {phase}"));
        }
        _ if goal == Goal::HookDone => return Ok(None),
        "PersistentVolumeClaim" => return unless(phase == "Bound", "PVC is not Bound"),
        "CustomResourceDefinition" => {
            return unless(condition("Established") == Some(true), "Install in progress");
        }
        "Deployment" if condition("Progressing") == Some(false) && is_observed(live) => {
            return Err("Progress deadline exceeded");
        }
        "Deployment" => (
            "spec.replicas",
            &[
                ("Updated", "updatedReplicas"),
                ("Available", "availableReplicas"),
                ("Replicas", "replicas"),
            ],
        ),
        "StatefulSet" if live.text("spec.updateStrategy.type") == "OnDelete" => return Ok(None),
        "StatefulSet" if live.int("spec.updateStrategy.rollingUpdate.partition") == 0 => (
            "spec.replicas",
            &[("Ready", "readyReplicas"), ("Updated", "updatedReplicas"), ("Replicas", "replicas")],
        ),
        "StatefulSet" | "ReplicaSet" => ("spec.replicas", &[("Ready", "readyReplicas")]),
        "DaemonSet" => (
            "status.desiredNumberScheduled",
            &[("Updated", "updatedNumberScheduled"), ("Available", "numberAvailable")],
        ),
        _ => return unless(condition("Ready") != Some(false), "Ready: False"),
    };

    if !is_observed(live) {
        return unless(false, "The latest generation hasn't been observed");
    }

    let desired = live.int(desired_field);
    Ok(counts.iter().find_map(|(label, field)| {
        let actual = live.look("status").int(field);
        (actual != desired).then(|| format!("{label}: {actual}/{desired}"))
    }))
}

fn is_observed(live: &Json) -> bool {
    api::predicates::is_observed(
        live.int("metadata.generation"),
        live.int("status.observedGeneration"),
    )
}
