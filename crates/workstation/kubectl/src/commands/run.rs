//! `kubectl run`.

use api::object::Object;
use api::{Decode, Json, patch};

use super::create::{plain, submit};
use super::stream::{Attached, Input, StreamTarget};
use super::{Command, Outcome, expose};
use crate::cx::Cx;
use crate::failure::{Result, fail, usage};
use crate::flags::{Args, Flag, optional, switch, text};
use crate::json_ext::{JsonExt, object, put, texts};
use crate::load::DryRun;
use crate::resource;
use crate::text::output::{self, Format};

pub(crate) const COMMAND: Command = Command {
    name: "run",
    brief: "Run a particular image on the cluster",
    usage: "kubectl run NAME --image=IMAGE [--port=P] [--env=K=V] [--labels=a=b] [--restart=Never] [--expose] [--rm -it] [--command] [-- ARGS...]",
    flags: FLAGS,
    run,
};

const FLAGS: &[Flag] = &[
    text("image"),
    text("image-pull-policy"),
    text("port"),
    text("env").short('e'),
    text("labels").short('l'),
    text("annotations"),
    text("restart"),
    text("overrides"),
    text("override-type"),
    switch("command"),
    switch("expose"),
    switch("rm"),
    switch("wait"),
    text("timeout"),
    switch("stdin").short('i'),
    switch("tty").short('t'),
    switch("attach"),
    switch("quiet").short('q'),
    switch("leave-stdin-open"),
    switch("privileged"),
    switch("save-config"),
    text("field-manager"),
    text("pod-running-timeout"),
    text("output").short('o'),
    text("template"),
    optional("dry-run", "unchanged"),
];

fn run(cx: &mut Cx<'_>, args: &Args) -> Result<Outcome> {
    if !args.has("image") {
        return fail("required flag(s) \"image\" not set");
    }
    let Some(name) = args.words.first() else {
        return fail("NAME is required for run\nSee 'kubectl run -h' for help and examples");
    };
    let Some(image) = args.text("image").filter(|image| !image.is_empty()) else {
        return fail("--image is required");
    };

    let attaches = args.on("attach", args.is("stdin"));
    if args.is("tty") && !args.is("stdin") {
        return usage("run", "-i/--stdin is required for containers with -t/--tty=true");
    }
    if args.is("expose") && !args.has("port") {
        return usage("run", "--port must be set when exposing a service");
    }
    let dry_run = DryRun::of(args)?;
    if args.is("rm") && dry_run != DryRun::No {
        return fail("--rm can't be used with dry-run");
    }
    if args.is("rm") && !attaches {
        return usage("run", "--rm should only be used for attached containers");
    }
    let timeout = args.duration("timeout")?.unwrap_or(base::Duration::ZERO);
    let format = Format::of(args)?;

    let created = submit(cx, args, pod(args, name, image)?, dry_run, "kubectl-run")?;
    let mut message = output::changed(&format, &created, &dry_run.note("created"))?;
    if args.is("expose") {
        let service = exposed(cx, args, name, dry_run)?;
        message = output::changed(&format, &service, &dry_run.note("created"))? + &message;
    }
    if !attaches || dry_run != DryRun::No {
        cx.print(&message);
        return Ok(Outcome::Done);
    }

    let input = Input::of(args.is("stdin"), args.stdin.as_ref());
    let tty = args.is("tty") && input == Input::Terminal;
    let target = StreamTarget {
        namespace: created.text("metadata.namespace").to_string(),
        pod: name.clone(),
        container: name.clone(),
        input,
        tty,
    };
    let mut attached = Attached::new(target, args.is("rm"), true);
    attached.deletion_timeout = args.is("wait").then_some(timeout);
    attached.start_timeout =
        args.duration("pod-running-timeout")?.unwrap_or(attached.start_timeout);
    attached.is_quiet = args.is("quiet");
    Ok(Outcome::Follow(Box::new(attached)))
}

fn pod(args: &Args, name: &str, image: &str) -> Result<Json> {
    let mut pod = plain("v1", "Pod", name);
    put(&mut pod, "metadata.labels", labels(args, name)?);
    for text in args.all("annotations") {
        let (key, value) = super::create::pair(text, "annotations")?;
        pod.entry("metadata").entry("annotations").set(key, value);
    }

    let container = container(args, name, image)?;
    let restart = args.text("restart").unwrap_or("Always");
    if !matches!(restart, "Always" | "OnFailure" | "Never") {
        return fail(format!(
            "invalid restart policy: {restart}\nSee 'kubectl run -h' for help and examples"
        ));
    }

    put(&mut pod, "spec.containers", Json::Array(vec![container]));
    put(&mut pod, "spec.dnsPolicy", "ClusterFirst");
    put(&mut pod, "spec.restartPolicy", restart);
    overridden(pod, "pods", args)
}

/// Returns the Pod's labels, which are also the selector for `--expose`.
fn labels(args: &Args, name: &str) -> Result<Json> {
    match args.text("labels") {
        Some(text) => expose::pairs(text),
        None => Ok(object([("run", name.into())])),
    }
}

fn container(args: &Args, name: &str, image: &str) -> Result<Json> {
    let mut container = object([("image", image.into()), ("name", name.into())]);
    let words = match &args.after_dashes {
        Some(words) => words.as_slice(),
        None => &args.words[1..],
    };
    if !words.is_empty() {
        let field = if args.is("command") { "command" } else { "args" };
        container.set(field, texts(words.iter().map(String::as_str)));
    }
    if let Some(policy) = args.text("image-pull-policy") {
        container.set("imagePullPolicy", policy);
    }

    let mut env = Vec::new();
    for text in args.all("env") {
        let Some((key, value)) = text.split_once('=').filter(|(key, _)| !key.is_empty()) else {
            return fail(format!("invalid env: {text}"));
        };
        env.push(object([("name", key.into()), ("value", value.into())]));
    }
    if !env.is_empty() {
        container.set("env", Json::Array(env));
    }

    if let Some(port) = args.int("port")? {
        container.set("ports", Json::Array(vec![object([("containerPort", port.into())])]));
    }
    container.set("resources", Json::object());

    if args.is("stdin") {
        container.set("stdin", true);
    }
    if args.is("stdin") && !args.is("leave-stdin-open") {
        container.set("stdinOnce", true);
    }
    if args.is("tty") {
        container.set("tty", true);
    }
    if args.is("privileged") {
        put(&mut container, "securityContext.privileged", true);
    }
    Ok(container)
}

/// Applies `--overrides` to a generated object. `kind` is its resource name, such as `pods`.
pub(super) fn overridden(manifest: Json, kind: &str, args: &Args) -> Result<Json> {
    let Some(text) = args.text("overrides") else { return Ok(manifest) };
    let Ok(overrides) = Json::parse(text.as_bytes()) else { return fail("Invalid JSON Patch") };
    let patched = match args.text("override-type").unwrap_or("merge") {
        "merge" => patch::merge::apply(manifest, &overrides),
        "json" => patch::json_patch::apply(&manifest, &overrides),
        "strategic" => patch::strategic::apply(manifest, overrides, resource::known(kind).schema),
        other => return fail(format!("invalid override type: {other}")),
    };
    let patched = patched.or_else(|error| fail(error.to_string()))?;

    // Decoding drops unknown fields without a word.
    let mut decode = Decode::new();
    let decoded = Object::decode(resource::known(kind).0, patched, &mut decode);
    decode.error.map_or_else(|| Ok(decoded.to_json()), fail)
}

fn exposed(cx: &mut Cx<'_>, args: &Args, name: &str, dry_run: DryRun) -> Result<Json> {
    let port = args.int("port")?.unwrap_or_default();
    let mut service = plain("v1", "Service", name);
    let port =
        object([("port", port.into()), ("protocol", "TCP".into()), ("targetPort", port.into())]);
    if args.has("labels") {
        put(&mut service, "metadata.labels", labels(args, name)?);
    }
    put(&mut service, "spec.ports", Json::Array(vec![port]));
    put(&mut service, "spec.selector", labels(args, name)?);
    submit(cx, args, service, dry_run, "kubectl-run")
}
