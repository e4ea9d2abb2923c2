//! Renders a chart from the command line's flags: for `helm template`, and as the next revision
//! for `install` and `upgrade`.

use std::cell::RefCell;

use api::{Json, KINDS};
use helm::release::{self, Release};
use helm::{Capabilities, Chart, Options, Rendered, SetKind, Values};
use kubectl::custom;
use kubectl::cx::Cx;
use kubectl::failure::{Failure, Result, fail, missing_file};
use kubectl::flags::Args;
use kubectl::json_ext::{JsonExt, object};

use super::stand_ins;
use super::{Outcome, charts, objects, plain, print, word};

/// Reads `-f` and the `--set` family, in Helm's order of precedence.
pub fn values(cx: &mut Cx<'_>, args: &Args) -> Result<Values> {
    let mut read = |path: &str| {
        let text = if path == "-" { args.stdin.clone() } else { cx.server.file(path) };
        text.map_or_else(
            || missing_file(path, format!("open {path}: no such file or directory")),
            Ok,
        )
    };
    let mut values = Values::default();
    for path in args.all("values").into_iter().flat_map(|paths| paths.split(',')) {
        values.merge_file(path, &read(path)?).map_err(plain)?;
    }
    for (flag, kind) in [
        ("set-json", SetKind::Json),
        ("set", SetKind::Typed),
        ("set-string", SetKind::String),
        ("set-file", SetKind::Literal),
        ("set-literal", SetKind::Literal),
    ] {
        for assignment in args.all(flag) {
            let assignment = match assignment.split_once('=').filter(|_| flag == "set-file") {
                Some((key, path)) => format!("{key}={}", read(path)?),
                None => assignment.into(),
            };
            values.set(kind, &assignment).map_err(plain)?;
        }
    }
    Ok(values)
}

/// Returns the options for rendering without a cluster.
pub fn options<'a>(
    cx: &Cx<'_>,
    args: &Args,
    name: &'a str,
    namespace: &'a str,
) -> Result<Options<'a>> {
    let mut options = Options {
        namespace,
        is_upgrade: args.is("is-upgrade"),
        now: cx.now,
        seed: base::fnv::extend(
            cx.now.unix_micros() as u64,
            format!("{namespace}/{name}").as_bytes(),
        ),
        validates_schema: !args.is("skip-schema-validation"),
        ..Options::new(name)
    };
    if let Some(version) = args.text("kube-version") {
        options.capabilities.set_kube_version(version).map_err(plain)?;
    }
    let more = args.all("api-versions").into_iter().flat_map(|list| list.split(','));
    options.capabilities.api_versions.extend(more.map(Into::into));
    Ok(options)
}

/// Returns the chart's path or reference, which is the last argument.
pub fn chart_argument(args: &Args) -> &str {
    args.words.last().map_or("", String::as_str)
}

pub fn template(cx: &mut Cx<'_>, args: &Args) -> Result<Outcome> {
    let name = if args.words.len() == 2 { word(args, 0) } else { "release-name" };
    let (chart, namespace) =
        (charts::load(cx, args, chart_argument(args))?, cx.place.namespace.clone());
    let (values, options) = (values(cx, args)?, options(cx, args, name, &namespace)?);
    let mut rendered = match args.text("dry-run") {
        Some("server") => render_in_cluster(cx, &chart, &values, options)?,
        _ => helm::render(&chart, &values, &options).map_err(render_failure)?,
    };
    note_manifests(cx, &rendered);
    stand_ins::warn(cx, &rendered);
    rendered
        .hooks
        .retain(|hook| !(args.is("no-hooks") || args.is("skip-tests") && hook.runs_at("test")));
    if let Some(folder) = args.text("output-dir") {
        return write_manifests(cx, args, folder, &rendered);
    }
    match args.has("show-only") {
        true => print(cx, &rendered.show_only(&args.all("show-only")).map_err(plain)?),
        false => print(cx, &rendered.template_output(args.is("include-crds"))),
    }
}

/// Implements `--output-dir`, which writes each template's objects to a file with the template's path.
fn write_manifests(
    cx: &mut Cx<'_>,
    args: &Args,
    folder: &str,
    rendered: &Rendered,
) -> Result<Outcome> {
    let crds = rendered.crds.iter().filter(|_| args.is("include-crds"));
    let crds = crds.map(|(source, text)| (source, text.as_str()));
    let manifests = rendered.manifests.iter().chain(&rendered.hooks);

    let mut files = base::BTreeMap::<String, String>::new();
    for (source, text) in crds.chain(manifests.map(|each| (&each.source, each.text.as_str()))) {
        let path = format!("{folder}/{source}");
        cx.print(&format!("wrote {path}\n"));
        *files.entry(path).or_default() += &format!("---\n# Source: {source}\n{text}\n");
    }

    files.iter().try_for_each(|(path, text)| charts::write(cx, path, text))?;
    print(cx, "\n")
}

/// Renders with the cluster's capabilities, and lets `lookup` read from it.
fn render_in_cluster(
    cx: &mut Cx<'_>,
    chart: &Chart,
    values: &Values,
    options: Options<'_>,
) -> Result<Rendered> {
    let version =
        cx.get("/version").map_err(|why| why.with_prefix("Kubernetes cluster unreachable"))?;
    let mut api_versions = Vec::new();
    for kind in KINDS.iter().copied().chain(cx.customs().iter().map(|kind| kind.0)) {
        let version = kind.api_version();
        api_versions
            .extend([format!("{version}/{}", kind.kind).into(), version.to_string().into()]);
    }
    base::sort::naturally(&mut api_versions);
    api_versions.dedup();
    let capabilities =
        Capabilities { kube_version: version.text("gitVersion").into(), api_versions };
    let cx = RefCell::new(cx);
    let lookup =
        |query: [&str; 4]| lookup(&mut cx.borrow_mut(), query).map_err(|why| why.message());
    helm::render(chart, values, &Options { capabilities, lookup: Some(&lookup), ..options })
        .map_err(render_failure)
}

fn note_manifests(cx: &mut Cx<'_>, rendered: &Rendered) {
    for manifest in rendered.manifests.iter().chain(&rendered.hooks) {
        cx.note_manifest(&manifest.object);
    }
}

fn render_failure(error: helm::Error) -> Failure {
    base::ToolError { message: error.message, is_gap: error.is_gap }.into()
}

fn lookup(cx: &mut Cx<'_>, [version, kind, namespace, name]: [&str; 4]) -> Result<Json> {
    let Some(kind) = custom::of_object(cx, version, kind) else {
        return fail(format!(
            "unable to get apiresource from unstructured: {version}, Kind={kind}"
        ));
    };
    let found = match name {
        "" => cx.list(&kind, namespace, &[]).map(|items| object([("items", items.into())])),
        _ => cx.object(&kind, namespace, name),
    };
    found.or_else(|why| if why.is_not_found() { Ok(Json::object()) } else { Err(why) })
}

/// Creates the chart's CRDs that don't exist yet. Returns why one isn't ready to be used.
pub fn install_crds(cx: &mut Cx<'_>, args: &Args) -> Result<Option<String>> {
    let chart = charts::load(cx, args, chart_argument(args))?;
    let mut waits_for = None;
    for (_, text) in helm::crds(&chart, &values(cx, args)?).map_err(plain)? {
        for object in release::objects(&text) {
            let loaded = objects::resolve(cx, object)?;
            if objects::live(cx, &loaded)?.is_none() {
                objects::apply(cx, &loaded, None, false)?;
                waits_for = Some(format!("{} is new", loaded.name));
            }
            waits_for = objects::pending(cx, &loaded, objects::Goal::Ready)?.or(waits_for);
        }
    }
    Ok(waits_for)
}

/// Renders a revision. `current` is the one that it upgrades, if any.
pub fn release(
    cx: &mut Cx<'_>,
    args: &Args,
    (name, revision): (&str, i64),
    current: Option<&Release>,
) -> Result<Release> {
    let mut chart = charts::load(cx, args, chart_argument(args))?;
    let (mut values, namespace) = (values(cx, args)?, cx.place.namespace.clone());
    let reuses = args.is("reuse-values")
        || args.is("reset-then-reuse-values")
        || values == Values::default();
    if let Some(current) = current.filter(|_| reuses && !args.is("reset-values")) {
        values.fall_back_to(current.values());
        if args.is("reuse-values") {
            chart.values = Values::default();
            chart.values.merge(current.computed_values().map_err(plain)?);
        }
    }
    let options =
        Options { revision, is_upgrade: current.is_some(), ..options(cx, args, name, &namespace)? };
    let rendered = render_in_cluster(cx, &chart, &values, options)?;
    note_manifests(cx, &rendered);
    stand_ins::warn(cx, &rendered);

    let mut release = Release::new(&chart, &values, &rendered);
    release.0.set("name", name);
    release.0.set("namespace", namespace);
    release.0.set("version", revision);
    check_objects(cx, args, &release, current)?;
    stand_ins::store_assumptions(&mut release, &rendered);
    Ok(release)
}

/// Fails if an object has malformed metadata or an unknown kind, or would replace one of another owner.
fn check_objects(
    cx: &mut Cx<'_>,
    args: &Args,
    release: &Release,
    current: Option<&Release>,
) -> Result<()> {
    let owned = current.map(|current| objects::of_release(cx, current)).unwrap_or_default();
    let unusable = |why: Failure| match current {
        Some(_) => why,
        None => why.with_prefix("unable to build kubernetes objects from release manifest"),
    };
    let action = if current.is_some() { "update" } else { "install" };
    for object in release.objects() {
        if args.text("dry-run") != Some("client") {
            objects::check_metadata(cx, &object).map_err(unusable)?;
        }
        let loaded = objects::resolve(cx, object).map_err(unusable)?;
        if !args.is("take-ownership") && !owned.iter().any(|old| objects::is_same(old, &loaded)) {
            objects::check_owner(cx, &loaded, release)
                .map_err(|why| why.with_prefix(&format!("unable to continue with {action}")))?;
        }
    }
    Ok(())
}
