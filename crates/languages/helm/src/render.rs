//! Renders a chart's templates. Follows Helm's `engine` package.

use api::Json;
use base::{Instant, Str, ToolError};
use gotemplate::{Dict, Executor, Library as _, Templates, Value};

use crate::functions::{FILES, Functions};
use crate::manifests::{self, Manifest};
use crate::semver::Version;
use crate::stand_in::{Notice, Observation};
use crate::{Capabilities, Chart, Error, Values, coalesce, items, schema, text};

const HOOK_EVENTS: &str = "pre-install post-install pre-delete post-delete pre-upgrade \
    post-upgrade pre-rollback post-rollback test";

/// Answers the `lookup` function, given an API version, a kind, a namespace and a name.
pub type Lookup<'a> = &'a dyn Fn([&str; 4]) -> Result<Json, String>;

/// Everything besides the chart and the values that decides what is rendered.
#[derive(Clone)]
pub struct Options<'a> {
    /// The name of the release.
    pub name: &'a str,
    /// The namespace of the release.
    pub namespace: &'a str,
    /// The revision of the release.
    pub revision: i64,
    /// Whether this is an upgrade instead of an installation.
    pub is_upgrade: bool,
    /// The cluster's version and APIs.
    pub capabilities: Capabilities,
    /// The result of `now`.
    pub now: Instant,
    /// The seed for random strings, UUIDs and keys.
    pub seed: u64,
    /// Whether to check the values against `values.schema.json`.
    pub validates_schema: bool,
    /// Whether `required` and `fail` let rendering go on, as they do for `helm lint`.
    pub is_lint: bool,
    /// Access to the cluster. Without it, `lookup` finds nothing.
    pub lookup: Option<Lookup<'a>>,
}

impl Options<'_> {
    /// Returns the options of `helm template NAME`.
    pub fn new(name: &str) -> Options<'_> {
        Options {
            name,
            namespace: "default",
            revision: 1,
            is_upgrade: false,
            capabilities: Capabilities::default(),
            now: Instant::START,
            seed: 0,
            validates_schema: true,
            is_lint: false,
            lookup: None,
        }
    }

    /// Returns the options for another revision, with a later time and other random strings.
    pub fn next_revision(self) -> Self {
        let now = self.now + base::Duration::secs(61);
        Options { revision: self.revision + 1, now, seed: self.seed.wrapping_add(1), ..self }
    }
}

/// The output of a chart.
#[derive(Clone, Debug, Default)]
pub struct Rendered {
    /// The objects of the release, in the order of installation.
    pub manifests: Vec<Manifest>,
    /// The hooks, including tests.
    pub hooks: Vec<Manifest>,
    /// The path and text of each file in the `crds/` folders, which aren't templates.
    pub crds: Vec<(Str, Str)>,
    /// The rendered `NOTES.txt`.
    pub notes: String,
    /// What the user has to know about each stand-in among the chart and its subcharts.
    pub stand_ins: Vec<Notice>,
}

impl Rendered {
    /// Returns the objects of the release as one YAML text, without hooks and CRDs.
    pub fn manifest(&self) -> String {
        self.manifests.iter().map(Manifest::with_source).collect()
    }

    /// Returns what `helm template` prints: the release's objects, then its hooks.
    pub fn template_output(&self, includes_crds: bool) -> String {
        let crds = self.crds.iter().filter(|_| includes_crds);
        let mut out: String =
            crds.map(|(source, text)| format!("---\n# Source: {source}\n{text}\n")).collect();
        out += &self.manifest();
        out.truncate(out.trim_end().len());
        out.push('\n');
        out.extend(self.hooks.iter().map(Manifest::with_source));
        out
    }

    /// Keeps only the manifests of the given templates, as `--show-only` does.
    pub fn show_only(&self, patterns: &[&str]) -> Result<String, String> {
        let mut out = String::new();
        for pattern in patterns {
            let glob = crate::pattern::glob(pattern)?;
            let length_before = out.len();
            let manifests = self.manifests.iter().chain(&self.hooks);
            let matching = manifests.filter(|manifest| glob.is_match(in_chart(&manifest.source)));
            out.extend(matching.map(Manifest::with_source));
            if out.len() == length_before {
                return Err(format!("could not find template {pattern} in chart"));
            }
        }
        Ok(out)
    }
}

/// Fails unless the name is valid for a release.
pub fn check_release_name(name: &str) -> Result<(), String> {
    const PATTERN: &str = r"^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$";
    if name.len() <= 53 && crate::pattern::regex(PATTERN)?.is_match(name) {
        return Ok(());
    }
    Err(format!(
        "release name {name:?}: invalid release name, must match regex {PATTERN} and the length must not be longer than 53"
    ))
}

/// Returns the values that templates see: the chart's defaults with `values` on top.
pub fn computed_values(chart: &Chart, values: &Values) -> Result<Json, ToolError> {
    Value::Map(coalesce::resolve(chart, values)?.1).to_json()
}

/// Returns the path and text of each file in the `crds/` folders of a chart and its enabled subcharts.
pub fn crds(chart: &Chart, values: &Values) -> Result<Vec<(Str, Str)>, ToolError> {
    Ok(crd_files(&coalesce::resolve(chart, values)?.0, chart.name()))
}

fn crd_files(chart: &Chart, chart_path: &str) -> Vec<(Str, Str)> {
    let is_manifest = |path: &str| [".yaml", ".yml", ".json"].iter().any(|end| path.ends_with(end));
    let definitions =
        chart.files.iter().filter(|(path, _)| path.starts_with("crds/") && is_manifest(path));
    let with_paths =
        definitions.map(|(path, text)| (format!("{chart_path}/{path}").into(), text.clone()));
    let nested =
        |subchart: &Chart| crd_files(subchart, &format!("{chart_path}/charts/{}", subchart.name()));
    with_paths.chain(chart.subcharts.iter().flat_map(nested)).collect()
}

/// Renders a chart with the user's values.
pub fn render(chart: &Chart, values: &Values, options: &Options<'_>) -> Result<Rendered, Error> {
    check_installable(chart, options)?;
    let (chart, values) = coalesce::resolve(chart, values)?;
    if options.validates_schema {
        schema::check(&chart, &values)?;
    }

    let release = Value::map([
        ("Name", options.name.into()),
        ("Namespace", options.namespace.into()),
        ("Revision", options.revision.into()),
        ("IsInstall", (!options.is_upgrade).into()),
        ("IsUpgrade", options.is_upgrade.into()),
        ("Service", "Helm".into()),
    ]);
    let functions = Functions::new(options);
    let shared = [("Release", release), ("Capabilities", functions.capabilities())];
    let mut sources = Sources { shared, templates: Vec::new(), stand_ins: Vec::new() };
    sources.add(&chart, chart.name(), values);

    let mut rendered = Rendered { crds: crd_files(&chart, chart.name()), ..Rendered::default() };
    let notes = format!("{}/templates/NOTES.txt", chart.name());
    let outputs = execute(sources.templates, &functions)?;
    for observation in &sources.stand_ins {
        rendered.stand_ins.push(observation.notice(&outputs)?);
    }
    for (path, output) in outputs {
        if path == notes {
            rendered.notes = output;
        } else if !path.ends_with("NOTES.txt") {
            add_manifests(&mut rendered, &path, &output)?;
        }
    }

    manifests::sort(&mut rendered.manifests);
    manifests::sort(&mut rendered.hooks);
    Ok(rendered)
}

fn check_installable(chart: &Chart, options: &Options<'_>) -> Result<(), String> {
    check_release_name(options.name)?;
    let range = chart.field("kubeVersion");
    let version = &options.capabilities.kube_version;
    let release = Version { prerelease: String::new(), ..Version::parse(version)? };
    chart.check_dependencies()?;

    if chart.field("type") == "library" {
        Err("library charts are not installable".into())
    } else if !range.is_empty() && release.satisfies(range) != Ok(true) {
        Err(format!(
            "chart requires kubeVersion: {range} which is incompatible with Kubernetes {version}"
        ))
    } else {
        Ok(())
    }
}

/// A template file, and the object that it sees as `.`.
struct Source {
    path: Str,
    text: Str,
    chart_path: Str,
    scope: Dict,
}

/// Collects the files of a chart and its subcharts.
struct Sources {
    shared: [(&'static str, Value); 2],
    templates: Vec<Source>,
    stand_ins: Vec<Observation>,
}

impl Sources {
    /// Adds a chart, and returns the object that its templates see as `.`.
    fn add(&mut self, chart: &Chart, chart_path: &str, mut values: Dict) -> Dict {
        // The subcharts of a stand-in count as part of it.
        if !values.is_observed()
            && let Some(observation) = Observation::start(chart, chart_path, &values)
        {
            values = observation.observed_values();
            self.stand_ins.push(observation);
        }

        let scope = Dict::default();
        let subcharts = Dict::default();
        let files = chart.files.iter().map(|(path, text)| (path.clone(), text.clone().into()));
        for (key, value) in &self.shared {
            scope.set(*key, value.clone());
        }
        scope.set("Chart", chart_object(&chart.metadata, !chart_path.contains('/')));
        scope.set("Files", Value::typed(FILES, Value::map(files)));
        scope.set("Values", values.clone());
        scope.set("Subcharts", subcharts.clone());

        for subchart in &chart.subcharts {
            let name = subchart.name();
            let Some(Value::Map(values)) = values.get(name) else { continue };
            subcharts.set(name, self.add(subchart, &format!("{chart_path}/charts/{name}"), values));
        }

        // A library chart only provides definitions.
        for (path, text) in chart.templates.iter() {
            if is_partial(path) || chart.field("type") != "library" {
                self.templates.push(Source {
                    path: format!("{chart_path}/{path}").into(),
                    text: text.clone(),
                    chart_path: chart_path.into(),
                    scope: scope.clone(),
                });
            }
        }
        scope
    }
}

fn is_partial(path: &str) -> bool {
    path.rsplit('/').next().is_some_and(|name| name.starts_with('_'))
}

/// Builds `.Chart`, whose fields have the names of Helm's Go struct.
fn chart_object(metadata: &Json, is_root: bool) -> Dict {
    let strings =
        "APIVersion AppVersion Condition Description Home Icon KubeVersion Name Tags Type Version";
    let chart = record(metadata, strings, "Keywords Sources");

    let maintainer = |object| record(object, "Email Name URL", "");
    chart.set("Maintainers", Value::list(items(metadata, "maintainers").iter().map(maintainer)));

    let dependency = |object| {
        let record = record(object, "Alias Condition Name Repository Version", "ImportValues Tags");
        record.set("Enabled", true);
        record
    };
    chart.set("Dependencies", Value::list(items(metadata, "dependencies").iter().map(dependency)));

    chart.set("Annotations", metadata.get("annotations").unwrap_or(&Json::object()));
    chart.set("Deprecated", metadata.get("deprecated") == Some(&Json::Bool(true)));
    chart.set("IsRoot", is_root);
    chart
}

/// Copies the string and list fields with these Go names, separated by spaces, from `Chart.yaml`.
fn record(object: &Json, strings: &str, lists: &str) -> Dict {
    let record = Dict::default();
    for field in strings.split(' ') {
        record.set(field, text(object, &yaml_key(field)));
    }
    for field in lists.split_terminator(' ') {
        record.set(field, Value::list(items(object, &yaml_key(field))));
    }
    record
}

fn yaml_key(go_field: &str) -> String {
    match go_field {
        "APIVersion" => "apiVersion".into(),
        "ImportValues" => "import-values".into(),
        "URL" => "url".into(),
        _ => go_field[..1].to_lowercase() + &go_field[1..],
    }
}

/// Runs the templates, and returns their output sorted by path.
fn execute(
    mut sources: Vec<Source>,
    functions: &Functions<'_>,
) -> Result<base::BTreeMap<Str, String>, Error> {
    // Subcharts come first, so that a parent's definitions replace theirs.
    let depth = |source: &Source| source.path.matches('/').count();
    base::sort::by(&mut sources, |a, b| (depth(b), &b.path).cmp(&(depth(a), &a.path)));

    let mut templates = Templates::default();
    for source in &sources {
        let parsed = templates.parse(&source.path, &source.text, &|name| functions.has(name));
        parsed.map_err(|error| located("parse error", &error, &error.message))?;
    }

    let mut executor = Executor::new(templates, functions).missing_key_zero();
    let mut outputs = base::BTreeMap::new();
    for Source { path, chart_path, scope, .. } in sources {
        if is_partial(&path) {
            continue;
        }

        let base_path = format!("{chart_path}/templates").into();
        let template = Value::map([("Name", path.clone().into()), ("BasePath", base_path)]);
        scope.set("Template", template);
        let output = executor.render(&path, &scope.into());
        let output = output.map_err(|error| execution_error(&error, functions))?;
        outputs.insert(path, output.replace("<no value>", ""));
    }
    Ok(outputs)
}

/// Removes the chart's name from the start of a template's path.
fn in_chart(path: &str) -> &str {
    path.split_once('/').map_or(path, |(_, rest)| rest)
}

fn execution_error(error: &gotemplate::Error, functions: &Functions<'_>) -> Error {
    match functions.take_stop_reason() {
        Some(reason) => located("execution error", error, &reason),
        None => Error {
            message: error.to_string(),
            file: in_chart(&error.file).into(),
            line: error.line,
            is_gap: error.is_gap,
        },
    }
}

/// Words an error as `parse error at (FILE:LINE): REASON`, with the position of `error`.
fn located(title: &str, error: &gotemplate::Error, reason: &str) -> Error {
    let gotemplate::Error { file, line, .. } = error;
    let message = format!("{title} at ({file}:{line}): {reason}");
    Error { message, file: in_chart(file).into(), line: *line, is_gap: false }
}

fn add_manifests(rendered: &mut Rendered, path: &Str, output: &str) -> Result<(), Error> {
    let invalid = |cause: String| Error {
        message: format!("YAML parse error on {path}: {cause}"),
        file: in_chart(path).into(),
        line: 0,
        is_gap: false,
    };
    for manifest in manifests::split(path, output).map_err(|cause| invalid(cause.to_string()))? {
        if !manifest.object.is_null() && !manifest.object.is_object() {
            return Err(invalid(format!(
                "expected a map, but found {}",
                manifest.object.type_name()
            )));
        }

        let events = manifest.hook_events();
        if events.is_empty() {
            rendered.manifests.push(manifest);
        } else if events.iter().all(|event| HOOK_EVENTS.split(' ').any(|known| known == event)) {
            rendered.hooks.push(manifest);
        }
    }
    Ok(())
}
