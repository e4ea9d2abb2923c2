//! `kubectl create` generators for Deployments, Jobs and CronJobs.

use api::Json;
use base::Rng;

use super::plain;
use crate::cx::Cx;
use crate::failure::{Result, fail};
use crate::flags::Args;
use crate::json_ext::{JsonExt, object, put, texts};
use crate::resource;

/// Generates the object for `create deployment`.
pub(super) fn deployment(cx: &Cx<'_>, args: &Args, name: &str) -> Result<Json> {
    let images = args.all("image");
    let images: Vec<&str> = images.iter().flat_map(|list| list.split(',')).collect();
    if images.is_empty() || images.iter().any(|image| image.is_empty()) {
        return fail("required flag(s) \"image\" not set");
    }
    let command = args.after_dashes.clone().unwrap_or_default();
    if images.len() > 1 && !command.is_empty() {
        return fail("cannot specify multiple --image options and command");
    }

    let mut rng = Rng::stream(cx.now.0 as u64, name);
    let mut containers = Vec::new();
    for image in images {
        let mut container =
            object([("image", image.into()), ("name", container_name(cx, image, &mut rng).into())]);
        if !command.is_empty() {
            container.set("command", texts(command.iter().map(String::as_str)));
        }
        container.set("resources", Json::object());
        containers.push(container);
    }
    if let Some(port) = args.int("port")?
        && let Some(first) = containers.first_mut()
    {
        first.set("ports", Json::Array(vec![object([("containerPort", port.into())])]));
    }

    let replicas = args.int("replicas")?.unwrap_or(1);
    if replicas < 0 {
        return fail(format!("invalid argument \"{replicas}\" for --replicas"));
    }

    let labels = object([("app", name.into())]);
    let mut deployment = plain("apps/v1", "Deployment", name);
    put(&mut deployment, "metadata.labels", labels.clone());
    put(&mut deployment, "spec.replicas", replicas);
    put(&mut deployment, "spec.selector.matchLabels", labels.clone());
    put(&mut deployment, "spec.strategy", Json::object());
    put(&mut deployment, "spec.template.metadata.labels", labels);
    put(&mut deployment, "spec.template.spec.containers", Json::Array(containers));
    Ok(deployment)
}

/// Derives a container name from an image: the last path segment, without tag or digest. One that
/// needs a character replaced also gets a random suffix.
fn container_name(cx: &Cx<'_>, image: &str, rng: &mut Rng) -> String {
    let last = image.rsplit('/').next().unwrap_or(image);
    let name = last.split(['@', ':']).next().unwrap_or(last);
    let clean: String = name
        .chars()
        .map(|c| if c.is_ascii_alphanumeric() || c == '-' { c.to_ascii_lowercase() } else { '-' })
        .collect();

    let clean = clean.trim_matches('-');
    let has_suffix =
        name.contains(['_', '.']) && cx.server.compat().has(compat::Change::KubectlRequests);
    if has_suffix { format!("{clean}-{}", rng.suffix(5)) } else { clean.into() }
}

/// Generates the object for `create job`.
pub(super) fn job(cx: &mut Cx<'_>, args: &Args, name: &str) -> Result<Json> {
    match (args.text("from"), args.text("image")) {
        (Some(from), None) => job_from_cron_job(cx, name, from),
        (None, Some(image)) if !image.is_empty() => {
            let mut job = plain("batch/v1", "Job", name);
            put(&mut job, "spec.template.spec", pod_of(args, name, image, "Never"));
            Ok(job)
        }
        _ => fail("either --image or --from must be specified"),
    }
}

/// Generates a Job from the template of the CronJob that `--from` names.
fn job_from_cron_job(cx: &mut Cx<'_>, name: &str, from: &str) -> Result<Json> {
    let targets = resource::targets(cx, &[from.to_string()])?;
    let source = match targets.as_slice() {
        [target] if target.kind.kind == "CronJob" => target.name.clone().unwrap_or_default(),
        _ => return fail(format!("from must be an existing cronjob: {from}")),
    };
    let namespace = cx.place.namespace.clone();
    let cron_job = cx.object(&resource::known("cronjobs"), &namespace, &source)?;

    let template = cron_job.look("spec.jobTemplate");
    let mut job = plain("batch/v1", "Job", name);
    let mut annotations = template.look("metadata.annotations").clone();
    annotations.set("cronjob.kubernetes.io/instantiate", "manual");
    put(&mut job, "metadata.annotations", annotations);
    if template.has("metadata.labels") {
        put(&mut job, "metadata.labels", template.look("metadata.labels").clone());
    }

    let owner = object([
        ("apiVersion", "batch/v1".into()),
        ("kind", "CronJob".into()),
        ("name", source.clone().into()),
        ("uid", cron_job.text("metadata.uid").into()),
        ("controller", true.into()),
    ]);
    put(&mut job, "metadata.ownerReferences", Json::Array(vec![owner]));
    job.set("spec", template.look("spec").clone());
    Ok(job)
}

/// Generates the object for `create cronjob`.
pub(super) fn cron_job(args: &Args, name: &str) -> Result<Json> {
    let Some(image) = args.text("image").filter(|image| !image.is_empty()) else {
        return fail("required flag(s) \"image\" not set");
    };
    let Some(schedule) = args.text("schedule").filter(|text| !text.is_empty()) else {
        return fail("required flag(s) \"schedule\" not set");
    };
    let restart = args.text("restart").unwrap_or("OnFailure");

    let mut cron_job = plain("batch/v1", "CronJob", name);
    put(&mut cron_job, "spec.jobTemplate.metadata.name", name);
    put(&mut cron_job, "spec.jobTemplate.spec.template.spec", pod_of(args, name, image, restart));
    put(&mut cron_job, "spec.schedule", schedule);
    Ok(cron_job)
}

fn pod_of(args: &Args, name: &str, image: &str, restart: &str) -> Json {
    let mut container = object([("image", image.into()), ("name", name.into())]);
    if let Some(command) = &args.after_dashes {
        container.set("command", texts(command.iter().map(String::as_str)));
    }
    container.set("resources", Json::object());
    object([("containers", Json::Array(vec![container])), ("restartPolicy", restart.into())])
}
