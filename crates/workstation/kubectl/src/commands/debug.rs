//! `kubectl debug`: starts a debug container in a running Pod, in a copy of a Pod, or on a node.
//!
//! Known deviations:
//! - Piped input sets `stdinOnce`, so that the command ends with all of the container's output.
//! - The API server chooses the end of a node debugger's name, as in the runs that are saved.
//! - `--tty` is accepted without `--stdin`.

mod profile;

use api::{Json, patch};
use base::Rng;

use super::create::plain;
use super::stream::{Attached, Input, StreamTarget};
use super::{Command, Outcome, exec, logs};
use crate::cx::{Cx, STRATEGIC};
use crate::failure::{Result, fail};
use crate::flags::{Args, Flag, switch, text};
use crate::json_ext::{JsonExt, object, put, texts};
use crate::resource;
use crate::text::output;
use profile::{Profile, Style};

pub(crate) const COMMAND: Command = Command {
    name: "debug",
    brief: "Create debugging sessions for troubleshooting workloads and nodes",
    usage: "kubectl debug [-it] POD --image=IMAGE [--target=CONTAINER] [-- COMMAND]\n\
            kubectl debug [-it] POD --copy-to=NAME [--image=IMAGE] [--set-image=CONTAINER=IMAGE] [--share-processes]\n\
            kubectl debug [-it] node/NAME --image=IMAGE",
    flags: FLAGS,
    run,
};

const FLAGS: &[Flag] = &[
    text("image"),
    text("image-pull-policy"),
    text("container").short('c'),
    text("target"),
    text("copy-to"),
    text("set-image"),
    text("env"),
    text("profile"),
    text("custom"),
    switch("stdin").short('i'),
    switch("tty").short('t'),
    switch("attach"),
    switch("quiet").short('q'),
    switch("replace"),
    switch("same-node"),
    switch("share-processes"),
    switch("arguments-only"),
    switch("keep-labels"),
    switch("keep-annotations"),
    switch("keep-liveness"),
    switch("keep-readiness"),
    switch("keep-startup"),
    switch("keep-init-containers"),
];

/// The probes that a copy loses, each with the flag that keeps it.
const PROBES: [(&str, &str); 3] = [
    ("keep-liveness", "livenessProbe"),
    ("keep-readiness", "readinessProbe"),
    ("keep-startup", "startupProbe"),
];

/// Where the debug container runs.
struct DebugContainer {
    namespace: String,
    pod: String,
    container: String,
}

fn run(cx: &mut Cx<'_>, args: &Args) -> Result<Outcome> {
    let profile = Profile::of(cx, args)?;
    check_flags(cx, args)?;
    let Some(word) = args.words.first() else {
        return fail("NAME or filename is required for debug");
    };

    if let Some(target) = args.text("target").filter(|_| !args.is("quiet")) {
        cx.eprint(&format!(
            "Targeting container \"{target}\". If you don't see processes from this container it may be \
             because the container runtime doesn't support this feature.\n"
        ));
    }
    if profile.is_legacy() {
        cx.eprint(
            "--profile=legacy is deprecated and planned to be removed in v1.39. It is recommended to \
             specify other profile, for example \"--profile=general\".\n",
        );
    }

    let DebugContainer { namespace, pod, container } = match word.split_once('/') {
        Some((kind, name)) if resource::find(kind).is_some_and(|kind| kind.kind == "Node") => {
            on_node(cx, args, &profile, name)?
        }
        _ => {
            let pod = exec::pod(cx, word)?;
            let debug = if args.has("copy-to") { in_copy } else { in_pod };
            debug(cx, args, &profile, &pod)?
        }
    };

    let input = Input::of(args.is("stdin"), args.stdin.as_ref());
    if !args.on("attach", input != Input::Nothing) {
        return Ok(Outcome::Done);
    }
    let tty = args.is("tty") && input == Input::Terminal;
    let target = StreamTarget { namespace, pod, container, input, tty };
    Ok(Outcome::Follow(Box::new(Attached::new(target, false, false))))
}

fn check_flags(cx: &Cx<'_>, args: &Args) -> Result<()> {
    let is_strict = cx.server.compat().has(compat::Change::KubectlRequests);
    if !args.has("copy-to") {
        let copy_flags: &[&str] =
            if is_strict { &["replace", "same-node", "set-image"] } else { &["set-image"] };
        let is_set = |flag: &&str| args.text(flag).is_some_and(|value| value != "false");
        if let Some(flag) = copy_flags.iter().copied().find(is_set) {
            return fail(format!("--{flag} may only be used with --copy-to."));
        }
        if !args.has("image") {
            return fail("you must specify --image when not using --copy-to.");
        }
        return Ok(());
    }
    if !is_strict {
        return Ok(());
    }

    if !args.has("image") && !args.has("set-image") && command(args).is_empty() {
        return fail("you must specify --image, --set-image or command arguments.");
    }
    if !command(args).is_empty() && !args.has("container") && !args.has("image") {
        return fail("you must specify an existing container or a new image when specifying args.");
    }
    if args.has("target") {
        return fail("--target is incompatible with --copy-to. Use --share-processes instead.");
    }
    Ok(())
}

fn command(args: &Args) -> &[String] {
    args.after_dashes.as_deref().unwrap_or_default()
}

/// Returns the debug container's name: the one given, or `debugger-` with five random characters
/// that no other container has.
fn name_of(cx: &mut Cx<'_>, args: &Args, spec: &Json) -> String {
    if let Some(name) = args.text("container") {
        return name.into();
    }

    let others = [spec.list("containers"), spec.list("ephemeralContainers")].concat();
    let mut rng = Rng::new(cx.now.0.unsigned_abs());
    let mut name = String::new();
    while name.is_empty() || others.iter().any(|other| other.text("name") == name) {
        name = format!("debugger-{}", rng.suffix(5));
    }

    if !args.is("quiet") {
        cx.eprint(&format!("Defaulting debug container name to {name}.\n"));
    }
    name
}

fn new_container(name: &str) -> Json {
    object([("name", name.into()), ("terminationMessagePolicy", "File".into())])
}

/// Sets the fields of a container that the command line gives.
fn configure(container: &mut Json, args: &Args) {
    for (flag, field) in [("image", "image"), ("image-pull-policy", "imagePullPolicy")] {
        if let Some(value) = args.text(flag) {
            container.set(field, value);
        }
    }
    for flag in ["stdin", "tty"] {
        container.set(flag, args.is(flag));
    }
    if args.is("stdin") && args.stdin.is_some() {
        container.set("stdinOnce", true);
    }

    let env = args.all("env").into_iter().filter_map(|pair| pair.split_once('='));
    let env: Vec<Json> =
        env.map(|(key, value)| object([("name", key.into()), ("value", value.into())])).collect();
    if !env.is_empty() {
        container.set("env", Json::Array(env));
    }

    if !command(args).is_empty() {
        container.remove("args");
        let field = if args.is("arguments-only") { "args" } else { "command" };
        container.set(field, texts(command(args).iter().map(String::as_str)));
    }
}

/// Adds an ephemeral container to a running Pod.
fn in_pod(cx: &mut Cx<'_>, args: &Args, profile: &Profile, pod: &Json) -> Result<DebugContainer> {
    let debugger = name_of(cx, args, pod.look("spec"));
    let mut container = new_container(&debugger);
    configure(&mut container, args);
    profile.apply(&mut container, Style::Ephemeral)?;
    if let Some(target) = args.text("target") {
        container.set("targetContainerName", target);
    }
    profile::warn_of_non_root(cx, pod.look("spec"), &container);

    let pods = resource::known("pods");
    let mut debugged = pod.clone();
    let containers = [pod.list("spec.ephemeralContainers"), &[container]].concat();
    put(&mut debugged, "spec.ephemeralContainers", Json::Array(containers));
    let patch =
        patch::two_way(output::typed(pods, pod), output::typed(pods, &debugged), pods.schema);
    let patch = patch.or_else(|error| fail(error.to_string()))?;

    let namespace = pod.text("metadata.namespace");
    let name = pod.text("metadata.name");
    let path = resource::path(&pods, namespace, name)? + "/ephemeralcontainers";
    cx.patch(&path, STRATEGIC, &patch)?;
    Ok(DebugContainer { namespace: namespace.into(), pod: name.into(), container: debugger })
}

/// Creates a copy of a Pod, with a debug container or other images.
fn in_copy(cx: &mut Cx<'_>, args: &Args, profile: &Profile, pod: &Json) -> Result<DebugContainer> {
    let mut copy = copy_of(args, pod);
    let debugger = add_debugger(cx, args, profile, copy.entry("spec"))?;

    // No profile applies to a copy that only has other images, so it even keeps its labels.
    let follows_profile = cx.server.compat().has(compat::Change::KubectlRequests);
    let is_legacy = profile.is_legacy() && follows_profile;
    if debugger.is_some() && is_legacy {
        copy.entry("metadata").remove("labels");
    } else if debugger.is_some() || !follows_profile {
        strip(&mut copy, args);
    }

    if debugger.is_some() && !is_legacy && !copy.has("spec.shareProcessNamespace") {
        put(&mut copy, "spec.shareProcessNamespace", true);
    }

    let pods = resource::known("pods");
    let namespace = pod.text("metadata.namespace");
    cx.post(&resource::collection(&pods, namespace), &output::typed(pods, &copy))?;
    if args.is("replace") {
        let original = resource::path(&pods, namespace, pod.text("metadata.name"))?;
        cx.delete(&original, &object([("gracePeriodSeconds", 0_i64.into())]))?;
    }

    Ok(DebugContainer {
        namespace: namespace.into(),
        pod: copy.text("metadata.name").into(),
        container: debugger.unwrap_or_else(|| logs::default_container(&copy)),
    })
}

/// Copies a Pod, applying `--copy-to`, `--same-node`, `--share-processes` and `--set-image`.
fn copy_of(args: &Args, pod: &Json) -> Json {
    let mut copy = plain("v1", "Pod", args.text("copy-to").unwrap_or(""));
    for path in ["metadata.labels", "metadata.annotations", "spec"] {
        put(&mut copy, path, pod.look(path).clone());
    }

    let spec = copy.entry("spec");
    spec.remove("ephemeralContainers");
    if !args.is("same-node") {
        spec.remove("nodeName");
    }
    if args.has("share-processes") {
        spec.set("shareProcessNamespace", args.is("share-processes"));
    }

    let images = args.all("set-image").into_iter().flat_map(|list| list.split(','));
    let images: Vec<(&str, &str)> = images.filter_map(|pair| pair.split_once('=')).collect();
    for container in spec.entry("containers").as_array_mut().into_iter().flatten() {
        let image_of = |name: &str| images.iter().find(|(key, _)| *key == name);
        if let Some((_, image)) = image_of(container.text("name")).or(image_of("*")) {
            container.set("image", *image);
        }
    }
    copy
}

/// Keeps traffic and restarts away from a copy, apart from what the `--keep-*` flags keep.
fn strip(copy: &mut Json, args: &Args) {
    for (flag, field) in [("keep-labels", "labels"), ("keep-annotations", "annotations")] {
        if !args.is(flag) {
            copy.entry("metadata").remove(field);
        }
    }

    let spec = copy.entry("spec");
    if !args.on("keep-init-containers", true) {
        spec.remove("initContainers");
    }
    for container in spec.entry("containers").as_array_mut().into_iter().flatten() {
        for (flag, field) in PROBES {
            if !args.is(flag) {
                container.remove(field);
            }
        }
    }
}

/// Turns the container that `-c` names into the debug container, or adds one for `--image`.
/// Returns its name, unless the copy only has other images.
fn add_debugger(
    cx: &mut Cx<'_>,
    args: &Args,
    profile: &Profile,
    spec: &mut Json,
) -> Result<Option<String>> {
    let mut containers = spec.list("containers").to_vec();
    let is_requested = |container: &Json| Some(container.text("name")) == args.text("container");
    let index = match containers.iter().position(is_requested) {
        Some(index) => index,
        None if args.has("image") => {
            containers.push(new_container(&name_of(cx, args, spec)));
            containers.len() - 1
        }
        None if args.has("set-image") => return Ok(None),
        None if !cx.server.compat().has(compat::Change::KubectlRequests) => return Ok(None),
        None => return fail("you must specify image when creating new container"),
    };

    let debugger = &mut containers[index];
    configure(debugger, args);
    profile.apply(debugger, Style::Copy)?;
    profile::warn_of_non_root(cx, spec, debugger);

    let name = debugger.text("name").to_string();
    spec.set("containers", Json::Array(containers));
    Ok(Some(name))
}

/// Creates a Pod on a node. Its profile decides whether it's in the host's namespaces, and has the
/// node's root filesystem at `/host`.
fn on_node(cx: &mut Cx<'_>, args: &Args, profile: &Profile, node: &str) -> Result<DebugContainer> {
    cx.object(&resource::known("nodes"), "", node)?;

    let debugger = args.text("container").unwrap_or("debugger");
    let mut container = new_container(debugger);
    configure(&mut container, args);
    let mut spec = object([
        ("nodeName", node.into()),
        ("restartPolicy", "Never".into()),
        ("tolerations", Json::Array(vec![object([("operator", "Exists".into())])])),
    ]);
    profile.open_host(cx, &mut spec, &mut container);
    profile.apply(&mut container, Style::Node)?;
    spec.set("containers", Json::Array(vec![container]));

    let metadata = object([
        ("generateName", format!("node-debugger-{node}-").into()),
        ("labels", object([("app.kubernetes.io/managed-by", "kubectl-debug".into())])),
    ]);
    let mut pod = plain("v1", "Pod", "");
    pod.set("metadata", metadata);
    pod.set("spec", spec);

    let pods = resource::known("pods");
    let namespace = cx.place.namespace.to_string();
    let created = cx.post(&resource::collection(&pods, &namespace), &output::typed(pods, &pod))?;
    let name = created.text("metadata.name").to_string();
    if !args.is("quiet") {
        cx.print(&format!(
            "Creating debugging pod {name} with container {debugger} on node {node}.\n"
        ));
    }
    Ok(DebugContainer { namespace, pod: name, container: debugger.into() })
}
