//! `kubectl debug`: starts a debug container in a running Pod, in a copy of a Pod, or on a node.

use api::Json;
use base::Rng;

use super::create::plain;
use super::stream::{Attached, Input, StreamTarget};
use super::{Command, Outcome, exec, logs};
use crate::cx::{Cx, STRATEGIC};
use crate::failure::{Result, fail, missing_file};
use crate::flags::{Args, Flag, switch, text};
use crate::json_ext::{JsonExt, object, put, texts};
use crate::resource;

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

fn run(cx: &mut Cx<'_>, args: &Args) -> Result<Outcome> {
    if !args.has("copy-to") {
        if args.has("set-image") {
            return fail("--set-image may only be used with --copy-to.");
        }
        if !args.has("image") {
            return fail("you must specify --image when not using --copy-to.");
        }
    }
    let Some(word) = args.words.first() else {
        return fail("NAME or TYPE/NAME is required for debug");
    };

    let profile_name = args.text("profile").unwrap_or(PROFILE);
    profile(profile_name, false)?;
    if profile_name == "legacy" {
        cx.eprint(
            "--profile=legacy is deprecated and will be removed in the future. It is recommended to \
             explicitly specify a profile, for example \"--profile=general\".\n",
        );
    }

    let DebugContainer { namespace, pod, container } = match word.split_once('/') {
        Some((kind, name)) if resource::find(kind).is_some_and(|kind| kind.kind == "Node") => {
            on_node(cx, args, name)?
        }
        _ => {
            let pod = exec::pod(cx, word)?;
            if args.has("copy-to") { in_copy(cx, args, pod)? } else { in_pod(cx, args, &pod)? }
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

/// Where the debug container runs.
struct DebugContainer {
    namespace: String,
    pod: String,
    container: String,
}

/// Returns the debug container's name: the one given, or `debugger-` with five random characters.
fn name_of(cx: &mut Cx<'_>, args: &Args) -> String {
    if let Some(name) = args.text("container") {
        return name.into();
    }
    let name = format!("debugger-{}", Rng::new(cx.now.0.unsigned_abs()).suffix(5));
    if !args.is("quiet") {
        cx.eprint(&format!("Defaulting debug container name to {name}.\n"));
    }
    name
}

/// The default debugging profile.
const PROFILE: &str = "general";

/// Returns the `securityContext` fields of a debugging profile. Node debugging needs fewer of them.
fn profile(name: &str, on_node: bool) -> Result<Option<Json>> {
    let added = |names: &[&str]| {
        let names = texts(names.iter().copied());
        Some(object([("capabilities", object([("add", names)]))]))
    };
    Ok(match name {
        "legacy" | "baseline" => None,
        "general" if on_node => None,
        "general" => added(&["SYS_PTRACE"]),
        "netadmin" => added(&["NET_ADMIN", "NET_RAW"]),
        "sysadmin" => Some(object([("privileged", true.into())])),
        "restricted" => Some(object([
            ("allowPrivilegeEscalation", false.into()),
            ("capabilities", object([("drop", texts(["ALL"]))])),
            ("runAsNonRoot", true.into()),
            ("seccompProfile", object([("type", "RuntimeDefault".into())])),
        ])),
        other => return fail(format!("unknown profile: {other}")),
    })
}

/// Applies `--profile` and the `--custom` file to a container.
fn profiled(cx: &mut Cx<'_>, args: &Args, container: &mut Json, on_node: bool) -> Result<()> {
    if let Some(context) = profile(args.text("profile").unwrap_or(PROFILE), on_node)? {
        container.set("securityContext", context);
    }

    let Some(path) = args.text("custom") else { return Ok(()) };
    let Some(text) = cx.server.file(path) else {
        return missing_file(
            path,
            format!(
                "must pass a valid container spec json file: open {path}: no such file or directory"
            ),
        );
    };
    let custom = match manifest::documents(&text).next() {
        Some(Ok(document)) => document.value,
        _ => return fail(format!("{path} does not contain a valid container spec")),
    };

    for field in ["name", "image", "command", "lifecycle", "volumeDevices"] {
        if custom.has(field) {
            return fail(format!("cannot modify {field} field of the container with --custom"));
        }
    }
    for (key, value) in custom.fields() {
        container.set(key.clone(), value.clone());
    }
    Ok(())
}

fn container(args: &Args, name: &str) -> Json {
    let mut container = object([
        ("image", args.text("image").unwrap_or("").into()),
        ("name", name.into()),
        ("terminationMessagePolicy", "File".into()),
    ]);

    for flag in ["stdin", "tty"] {
        if args.is(flag) {
            container.set(flag, true);
        }
    }
    // Let the container see the end of piped input, so that the command ends with all output.
    if args.is("stdin") && args.stdin.is_some() {
        container.set("stdinOnce", true);
    }
    if let Some(policy) = args.text("image-pull-policy") {
        container.set("imagePullPolicy", policy);
    }

    let env = args.all("env").into_iter().filter_map(|pair| pair.split_once('='));
    let env: Vec<Json> =
        env.map(|(key, value)| object([("name", key.into()), ("value", value.into())])).collect();
    if !env.is_empty() {
        container.set("env", Json::Array(env));
    }
    if let Some(words) = args.after_dashes.as_ref().filter(|words| !words.is_empty()) {
        let field = if args.is("arguments-only") { "args" } else { "command" };
        container.set(field, texts(words.iter().map(String::as_str)));
    }
    container
}

/// Adds an ephemeral container to a running Pod.
fn in_pod(cx: &mut Cx<'_>, args: &Args, pod: &Json) -> Result<DebugContainer> {
    let namespace = pod.text("metadata.namespace");
    let name = pod.text("metadata.name");
    if let Some(target) = args.text("target") {
        cx.eprint(&format!(
            "Targeting container \"{target}\". If you don't see processes from this container it may be \
             because the container runtime doesn't support this feature.\n"
        ));
    }

    let debugger = name_of(cx, args);
    let mut ephemeral = container(args, &debugger);
    profiled(cx, args, &mut ephemeral, false)?;
    if let Some(target) = args.text("target") {
        ephemeral.set("targetContainerName", target);
    }

    // Without an order, a strategic merge puts the new container first.
    let existing = pod.list("spec.ephemeralContainers").iter().map(|other| other.text("name"));
    let order = existing.chain([debugger.as_str()]).map(|name| object([("name", name.into())]));
    let spec = object([
        ("$setElementOrder/ephemeralContainers", Json::Array(order.collect())),
        ("ephemeralContainers", Json::Array(vec![ephemeral])),
    ]);

    let patch = object([("spec", spec)]);
    let path = resource::path(&resource::known("pods"), namespace, name)? + "/ephemeralcontainers";
    cx.patch(&path, STRATEGIC, &patch)?;
    Ok(DebugContainer { namespace: namespace.into(), pod: name.into(), container: debugger })
}

/// Creates a copy of a Pod, with a debug container or other images.
fn in_copy(cx: &mut Cx<'_>, args: &Args, pod: Json) -> Result<DebugContainer> {
    let name = args.text("copy-to").unwrap_or("");
    let namespace = pod.text("metadata.namespace").to_string();
    let mut copy = plain("v1", "Pod", name);
    for (flag, field) in [("keep-labels", "labels"), ("keep-annotations", "annotations")] {
        if let Some(value) = pod.look("metadata").get(field).filter(|_| args.is(flag)) {
            copy.entry("metadata").set(field, value.clone());
        }
    }

    let mut spec = copy_spec(args, &pod);
    let debugger = add_debugger(cx, args, &mut spec)?;
    // A copy that only changes images doesn't share its process namespace.
    if debugger.is_some() || args.has("share-processes") {
        spec.set("shareProcessNamespace", args.on("share-processes", true));
    }
    copy.set("spec", spec);

    let collection = resource::collection(&resource::known("pods"), &namespace);
    cx.post(&collection, &copy)?;
    if args.is("replace") {
        let old = resource::path(&resource::known("pods"), &namespace, pod.text("metadata.name"))?;
        cx.delete(&old, &Json::object())?;
    }

    let container = debugger.unwrap_or_else(|| logs::default_container(&copy));
    Ok(DebugContainer { namespace, pod: name.into(), container })
}

/// The probes that a copy loses, each with the flag that keeps it.
const PROBES: [(&str, &str); 3] = [
    ("keep-liveness", "livenessProbe"),
    ("keep-readiness", "readinessProbe"),
    ("keep-startup", "startupProbe"),
];

/// Copies a Pod's spec, applying `--same-node`, `--set-image` and the `--keep-*` flags.
fn copy_spec(args: &Args, pod: &Json) -> Json {
    let mut spec = pod.look("spec").clone();
    spec.remove("ephemeralContainers");
    if !args.is("same-node") {
        spec.remove("nodeName");
    }
    if !args.on("keep-init-containers", true) {
        spec.remove("initContainers");
    }

    let images = args.text("set-image").unwrap_or("").split(',');
    let images: Vec<(&str, &str)> = images.filter_map(|pair| pair.split_once('=')).collect();
    for container in spec.entry("containers").as_array_mut().into_iter().flatten() {
        for (flag, field) in PROBES {
            if !args.is(flag) {
                container.remove(field);
            }
        }

        let name = container.text("name");
        if let Some((_, image)) = images.iter().find(|(key, _)| *key == name || *key == "*") {
            container.set("image", *image);
        }
    }
    spec
}

/// Turns the container that `-c` names into the debug container, or adds one for `--image`.
/// Returns its name, unless neither flag is set.
fn add_debugger(cx: &mut Cx<'_>, args: &Args, spec: &mut Json) -> Result<Option<String>> {
    let requested = args.text("container");
    let mut containers = spec.entry("containers").as_array_mut().into_iter().flatten();
    if let Some(existing) = containers.find(|container| Some(container.text("name")) == requested) {
        let mut changes = container(args, existing.text("name"));
        profiled(cx, args, &mut changes, false)?;

        // Without `--image`, the image is empty and the container keeps its own.
        for (key, value) in changes.fields().iter().filter(|(_, value)| value.as_str() != Some(""))
        {
            existing.set(key.clone(), value.clone());
        }
    } else if args.has("image") {
        let name = name_of(cx, args);
        let mut debugger = container(args, &name);
        profiled(cx, args, &mut debugger, false)?;
        if let Some(containers) = spec.entry("containers").as_array_mut() {
            containers.push(debugger);
        }
        return Ok(Some(name));
    }
    Ok(requested.map(str::to_string))
}

/// Creates a Pod in a node's host namespaces, with the node's root filesystem at `/host`.
fn on_node(cx: &mut Cx<'_>, args: &Args, node: &str) -> Result<DebugContainer> {
    cx.object(&resource::known("nodes"), "", node)?;

    let debugger = args.text("container").unwrap_or("debugger");
    let mut debug_container = container(args, debugger);
    profiled(cx, args, &mut debug_container, true)?;
    let mount = object([("mountPath", "/host".into()), ("name", "host-root".into())]);
    debug_container.set("volumeMounts", Json::Array(vec![mount]));

    let mut pod = plain("v1", "Pod", "");
    pod.entry("metadata").remove("name");
    put(&mut pod, "metadata.generateName", format!("node-debugger-{node}-"));
    put(
        &mut pod,
        "metadata.labels",
        object([("app.kubernetes.io/managed-by", "kubectl-debug".into())]),
    );
    let volume =
        object([("hostPath", object([("path", "/".into())])), ("name", "host-root".into())]);
    let spec = object([
        ("containers", Json::Array(vec![debug_container])),
        ("hostIPC", true.into()),
        ("hostNetwork", true.into()),
        ("hostPID", true.into()),
        ("nodeName", node.into()),
        ("restartPolicy", "Never".into()),
        ("tolerations", Json::Array(vec![object([("operator", "Exists".into())])])),
        ("volumes", Json::Array(vec![volume])),
    ]);
    pod.set("spec", spec);

    let namespace = cx.place.namespace.to_string();
    let created = cx.post(&resource::collection(&resource::known("pods"), &namespace), &pod)?;
    let name = created.text("metadata.name").to_string();
    if !args.is("quiet") {
        cx.print(&format!(
            "Creating debugging pod {name} with container {debugger} on node {node}.\n"
        ));
    }
    Ok(DebugContainer { namespace, pod: name, container: debugger.into() })
}
