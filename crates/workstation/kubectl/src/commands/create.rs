//! `kubectl create`, from manifests or with a generator for each common kind.
//!
//! Known deviations:
//! - `create token` doesn't support bound objects.
//! - `--from-file` and `--from-env-file` read the terminal's simulated files.

pub(super) mod config;
mod policy;
mod service;
mod workload;

use api::Json;

pub(super) use policy::subjects;

use super::{Command, Outcome, apply, get};
use crate::cx::Cx;
use crate::failure::{Failure, Result, fail};
use crate::flags::{Args, Flag, optional, switch, text};
use crate::json_ext::{JsonExt, object, put};
use crate::load::{self, DryRun};
use crate::report::Change;
use crate::resource;
use crate::text::output::{self, Format};

pub(crate) const COMMAND: Command = Command {
    name: "create",
    brief: "Create a resource from stdin or with a generator",
    usage: "kubectl create -f -\n\
            kubectl create deployment NAME --image=IMAGE [--replicas=N] [--port=P] [-- COMMAND]\n\
            kubectl create namespace|serviceaccount NAME\n\
            kubectl create configmap NAME --from-literal=K=V\n\
            kubectl create secret generic NAME --from-literal=K=V\n\
            kubectl create service clusterip|nodeport|loadbalancer|externalname NAME --tcp=PORT:TARGET\n\
            kubectl create job NAME --image=IMAGE | --from=cronjob/NAME\n\
            kubectl create cronjob NAME --image=IMAGE --schedule=CRON\n\
            kubectl create ingress NAME --rule=HOST/PATH=SERVICE:PORT\n\
            kubectl create quota|poddisruptionbudget|priorityclass|role|clusterrole|rolebinding|clusterrolebinding NAME ...",
    flags: FLAGS,
    run,
};

const FLAGS: &[Flag] = &[
    text("filename").short('f'),
    switch("recursive").short('R'),
    switch("edit"),
    switch("save-config"),
    text("raw"),
    text("output").short('o'),
    text("template"),
    optional("dry-run", "unchanged"),
    optional("validate", "strict"),
    text("field-manager"),
    text("image"),
    text("replicas").short('r'),
    text("port"),
    text("from-literal"),
    text("from-file"),
    text("from-env-file"),
    text("from"),
    text("type"),
    switch("append-hash"),
    text("tcp"),
    text("clusterip"),
    text("node-port"),
    text("external-name"),
    text("schedule"),
    text("restart"),
    text("rule"),
    text("class"),
    text("default-backend"),
    text("annotation"),
    text("hard"),
    text("scopes"),
    text("value"),
    switch("global-default"),
    text("description"),
    text("preemption-policy"),
    text("min-available"),
    text("max-unavailable"),
    text("selector").short('l'),
    text("verb"),
    text("resource"),
    text("resource-name"),
    text("non-resource-url"),
    text("aggregation-rule"),
    text("role"),
    text("clusterrole"),
    text("serviceaccount"),
    text("group"),
    text("cert"),
    text("key"),
    text("docker-server"),
    text("docker-username"),
    text("docker-password"),
    text("docker-email"),
    text("duration"),
    text("audience"),
];

fn run(cx: &mut Cx<'_>, args: &Args) -> Result<Outcome> {
    if args.has_files() || args.words.is_empty() {
        return from_files(cx, args);
    }

    let dry_run = DryRun::of(args)?;
    let format = Format::of(args)?;
    let generator = args.words[0].as_str();
    if generator == "token" {
        return policy::token(cx, args, name_at(args, 1)?);
    }

    let Generated { mut manifest, error_prefix } = generate(cx, args, generator)?;
    if args.is("append-hash") {
        config::append_hash(&mut manifest);
    }

    let created = submit(cx, args, manifest, dry_run, "kubectl-create");
    let created = created.map_err(|failure| match error_prefix {
        "" => failure,
        prefix => {
            Failure::Plain(format!("{prefix} {}", failure.message())).with_kind(failure.kind())
        }
    })?;
    cx.print_change(&format, &created, Change::Created, dry_run)?;
    Ok(Outcome::Done)
}

/// The result of a generator.
struct Generated {
    manifest: Json,
    /// The text in front of the server's error, if any. Each upstream generator has its own.
    error_prefix: &'static str,
}

/// Runs the generator that the first argument names.
fn generate(cx: &mut Cx<'_>, args: &Args, generator: &str) -> Result<Generated> {
    let name = || name_at(args, 1);
    let subtype = args.words.get(1).map_or("", String::as_str);

    let (manifest, error_prefix) = match generator {
        "namespace" | "ns" => (plain("v1", "Namespace", name()?), ""),
        "serviceaccount" | "sa" => {
            (plain("v1", "ServiceAccount", name()?), "failed to create serviceaccount:")
        }
        "deployment" | "deploy" | "dep" => {
            (workload::deployment(cx, args, name()?)?, "failed to create deployment:")
        }
        "job" => (workload::job(cx, args, name()?)?, "failed to create job:"),
        "cronjob" | "cj" => (workload::cron_job(args, name()?)?, "failed to create cronjob:"),
        "configmap" | "cm" => {
            (config::config_map(cx, args, name()?)?, "failed to create configmap:")
        }
        "secret" => (config::secret(cx, args, subtype)?, "failed to create secret"),
        "service" | "svc" => return service::service(args, subtype),
        "ingress" | "ing" => (service::ingress(args, name()?)?, "failed to create ingress:"),
        "quota" | "resourcequota" => (policy::quota(args, name()?)?, "failed to create quota:"),
        "poddisruptionbudget" | "pdb" => (
            policy::disruption_budget(cx, args, name()?)?,
            "failed to create poddisruptionbudgets:",
        ),
        "priorityclass" | "pc" => {
            (policy::priority_class(args, name()?)?, "failed to create priorityclass:")
        }
        "role" => (policy::role(cx, args, name()?, "Role")?, ""),
        "clusterrole" => (policy::role(cx, args, name()?, "ClusterRole")?, ""),
        "rolebinding" => {
            (policy::binding(args, name()?, "RoleBinding")?, "failed to create rolebinding:")
        }
        "clusterrolebinding" => {
            let binding = policy::binding(args, name()?, "ClusterRoleBinding")?;
            (binding, "failed to create clusterrolebinding:")
        }
        _ => {
            return fail(format!(
                "Unexpected args: [{}]\nSee 'kubectl create -h' for help and examples",
                args.words.join(" ")
            ));
        }
    };
    Ok(Generated { manifest, error_prefix })
}

/// Returns the NAME argument, which must be the last one and have this index.
fn name_at(args: &Args, index: usize) -> Result<&str> {
    match args.words.get(index..).unwrap_or_default() {
        [name] => Ok(name),
        names => fail(format!(
            "exactly one NAME is required, got {}\nSee 'kubectl create {} -h' for help and examples",
            names.len(),
            args.words[0]
        )),
    }
}

/// Creates a generated object in the command's namespace.
pub(crate) fn submit(
    cx: &mut Cx<'_>,
    args: &Args,
    mut manifest: Json,
    dry_run: DryRun,
    manager: &str,
) -> Result<Json> {
    let kind = resource::of_object(manifest.text("apiVersion"), manifest.text("kind"));
    let Some(kind) = kind else { return fail("the generator made an unknown kind") };

    cx.note_manifest(&manifest);
    let namespace = cx.place.namespace.clone();
    if kind.namespaced && args.has("namespace") {
        put(&mut manifest, "metadata.namespace", namespace.as_str());
    }
    if args.is("save-config") {
        let last_applied = format!("{}\n", output::typed(kind, &manifest));
        manifest.entry("metadata").entry("annotations").set(apply::LAST_APPLIED, last_applied);
    }
    if dry_run == DryRun::Client {
        return Ok(output::typed(kind, &manifest));
    }

    // `run`, `expose` and `autoscale` have no `--validate`.
    let validation = if args.command == "create" { load::validation(args)? } else { "" };
    let manager = args.text("field-manager").unwrap_or(manager);
    let collection = resource::collection(&kind, &namespace);
    if kind.namespaced {
        put(&mut manifest, "metadata.namespace", namespace.as_str());
    }
    apply::create(cx, &collection, &manifest, manager, dry_run, validation)
}

/// Builds an object that has only a kind and a name.
pub(crate) fn plain(api_version: &str, kind: &str, name: &str) -> Json {
    object([
        ("apiVersion", api_version.into()),
        ("kind", kind.into()),
        ("metadata", object([("name", name.into())])),
    ])
}

/// Parses a `KEY=VALUE` flag value.
pub(crate) fn pair<'a>(text: &'a str, flag: &str) -> Result<(&'a str, &'a str)> {
    match text.split_once('=') {
        Some((key, value)) if !key.is_empty() => Ok((key, value)),
        _ => fail(format!("invalid {flag} source {text}, expected key=value")),
    }
}

fn from_files(cx: &mut Cx<'_>, args: &Args) -> Result<Outcome> {
    let dry_run = DryRun::of(args)?;
    let format = Format::of(args)?;
    let validation = load::validation(args)?;
    let manager = args.text("field-manager").unwrap_or("kubectl-create");

    let (objects, mut failures) = load::load(cx, args)?;
    for loaded in &objects {
        let mut manifest = loaded.object.clone();
        apply::save_config(args, &mut manifest);
        let result =
            apply::create(cx, &loaded.collection(), &manifest, manager, dry_run, validation);
        let result =
            result.and_then(|created| cx.print_change(&format, &created, Change::Created, dry_run));
        if let Err(failure) = result {
            failures.push(failure.when("creating", &loaded.source));
        }
    }
    get::end(cx, failures)
}
