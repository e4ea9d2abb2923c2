//! Reads manifests from files, folders, charts, kustomizations or stdin.

use std::path::{Component, Path, PathBuf};

use anyhow::{Context as _, Result, bail};
use cluster::{Cluster, Command, Components, Config};
use drill::{Source, Upgrades};
use helm::{Chart, Values};
use scenario::{InputKind, RunningCommand, classify};

use crate::files;

const KUSTOMIZATIONS: [&str; 3] = ["kustomization.yaml", "kustomization.yml", "Kustomization"];
/// The maximum number of files that one path may lead to.
const FILES_MAX: usize = 2_000;
/// The name of a chart's release, as in `helm template`.
const RELEASE: &str = "release-name";

/// The manifests, and what upgrades do to those that come from charts.
#[derive(Default)]
pub struct Input {
    pub sources: Vec<Source>,
    pub upgrades: Upgrades,
}

pub fn read(paths: &[PathBuf], values: &Values) -> Result<Input> {
    let mut input = Input::default();
    for path in paths {
        add(path, values, &mut input)?;
    }

    if let [Source { name, text, rendered: false }] = &input.sources[..]
        && text.trim().is_empty()
    {
        bail!("{name}: the file is empty");
    }
    if let [source] = &input.sources[..] {
        ensure_kubernetes(source)?;
    }
    Ok(input)
}

/// Fails for one of Orrery's own files.
pub fn ensure_kubernetes(Source { name, text, .. }: &Source) -> Result<()> {
    if !matches!(classify(text), InputKind::Manifests | InputKind::Export | InputKind::Unknown) {
        bail!("{name} is one of Orrery's own files; name Kubernetes manifests or a chart");
    }
    Ok(())
}

/// Returns whether a path is a folder, a chart or a kustomization, rather than one file to read.
pub fn needs_assembly(path: &Path) -> bool {
    path.is_dir() || is_chart(path) || KUSTOMIZATIONS.iter().any(|file| path.ends_with(file))
}

fn add(path: &Path, values: &Values, input: &mut Input) -> Result<()> {
    // A patch applies only with relative names.
    let relative = std::env::current_dir().ok().and_then(|folder| path.strip_prefix(folder).ok());
    let name = relative.filter(|it| *it != Path::new("")).unwrap_or(path).display().to_string();
    let is_kustomization = KUSTOMIZATIONS.iter().any(|file| path.ends_with(file));
    if name == "-" {
        let text = files::read(path)?;
        input.sources.push(Source { name: "stdin".into(), text, rendered: false });
    } else if is_chart(path) {
        add_chart(path, values, input).with_context(|| format!("rendering {name}"))?;
    } else if is_kustomization || kustomization_in(path).is_some() {
        let folder = if is_kustomization { path.with_file_name(".") } else { path.into() };
        let text = kustomize(&folder).with_context(|| format!("building {name}"))?;
        input.sources.push(Source { name: format!("{name} (rendered)"), text, rendered: true });
    } else if path.is_dir() {
        let entries = std::fs::read_dir(path).with_context(|| format!("reading {name}"))?;
        let paths: std::io::Result<Vec<PathBuf>> = entries.map(|entry| Ok(entry?.path())).collect();
        let mut entries = paths.with_context(|| format!("reading {name}"))?;
        entries.sort();
        for entry in entries {
            let is_hidden =
                entry.file_name().is_some_and(|name| name.as_encoded_bytes().starts_with(b"."));
            let is_folder = entry.is_dir() && !entry.is_symlink();
            if !is_hidden && (is_folder || files::has_extension(&entry, &["yaml", "yml", "json"])) {
                add(&entry, values, input)?;
            }
        }
    } else {
        input.sources.push(Source { name, text: read_with_line_endings(path)?, rendered: false });
    }
    if input.sources.len() > FILES_MAX {
        bail!("the input has more than {FILES_MAX} files; name the folder of one application");
    }
    Ok(())
}

fn add_chart(path: &Path, values: &Values, input: &mut Input) -> Result<()> {
    let chart = crate::chart::load(path)?;
    let first = render(&chart, values)?;
    let next = render_with(&chart, values, &helm::Options::new(RELEASE).next_revision());

    input.upgrades.add_chart(&first, next.ok());
    input.sources.extend(first);
    Ok(())
}

/// Reads a file, and keeps CRLF so that patches have the same line endings.
fn read_with_line_endings(path: &Path) -> Result<String> {
    let text = files::read(path)?;

    // A pipe can't be read twice.
    let has_crlf = path.is_file() && files::read_bytes(path)?.windows(2).any(|it| it == b"\r\n");
    Ok(if has_crlf { text.replace("\r\n", "\n").replace('\n', "\r\n") } else { text })
}

pub fn is_chart(path: &Path) -> bool {
    path.join("Chart.yaml").is_file() || files::has_extension(path, &["tgz", "gz"])
}

/// Renders a chart into one source per template.
pub fn render(chart: &Chart, values: &Values) -> Result<Vec<Source>> {
    render_with(chart, values, &helm::Options::new(RELEASE))
}

fn render_with(chart: &Chart, values: &Values, options: &helm::Options<'_>) -> Result<Vec<Source>> {
    let rendered = helm::render(chart, values, options)?;
    let crds = rendered.crds.iter().map(|(path, text)| (path, &**text));
    let objects = rendered.manifests.iter().chain(&rendered.hooks);
    let mut sources: Vec<Source> = Vec::new();
    for (template, text) in crds.chain(objects.map(|object| (&object.source, &*object.text))) {
        let (name, text) = (format!("{template} (rendered)"), format!("{}\n", text.trim_end()));
        match sources.iter_mut().find(|source| source.name == name) {
            Some(source) => source.text.extend(["---\n", &text]),
            None => sources.push(Source { name, text, rendered: true }),
        }
    }
    Ok(sources)
}

fn kustomization_in(folder: &Path) -> Option<PathBuf> {
    KUSTOMIZATIONS.iter().map(|file| folder.join(file)).find(|file| file.is_file())
}

/// Builds a kustomization with the simulator's kubectl.
fn kustomize(folder: &Path) -> Result<String> {
    let (folder, mut found) = (folder.canonicalize()?, Vec::new());
    collect(&folder, &mut found)?;
    let inside = |path: &Path| {
        let names = path.components().filter(|part| matches!(part, Component::Normal(_)));
        names.fold("files".to_owned(), |all, name| {
            format!("{all}/{}", name.as_os_str().to_string_lossy())
        })
    };
    let mut config = Config { nodes: 0, parts: Components::API_SERVER, ..Config::default() };
    for file in found.iter().filter(|path| path.is_file()) {
        // A generator copies its files byte for byte.
        let contents = base::bytes::text(&files::read_bytes(file)?);
        config.files.push((inside(file).into(), contents.into()));
    }
    let mut cluster = Cluster::new(config);
    let line = format!("kubectl kustomize {}", base::words::shell_quote(&inside(&folder)));
    let mut command = RunningCommand::start(&mut cluster, Command::Terminal(line.into()));
    let end = cluster.now() + base::Duration::secs(10);
    loop {
        match command.poll(&mut cluster) {
            Some(0) => return Ok(command.text),
            None if cluster.step_before(end) => {}
            _ => bail!("{}", command.text.trim().trim_start_matches("error: ")),
        }
    }
}

/// Collects a kustomization, and the files and kustomizations that it names.
fn collect(folder: &Path, found: &mut Vec<PathBuf>) -> Result<()> {
    let Some(file) = kustomization_in(folder).filter(|file| !found.contains(file)) else {
        return Ok(());
    };
    let documents = manifest::parse(&files::read(&file)?).unwrap_or_default();
    found.push(file);
    let mut values: Vec<&api::Json> = documents.iter().map(|document| &document.value).collect();
    while let Some(value) = values.pop() {
        values.extend(value.items().iter().chain(value.fields().iter().map(|(_, inner)| inner)));
        // A generator names a file as `path` or as `key=path`.
        let name =
            value.as_str().and_then(|text| text.rsplit('=').next()).filter(|name| !name.is_empty());
        let Some(path) = name.map(|name| folder.join(name)) else { continue };
        match path.canonicalize() {
            Ok(inner) if inner.is_dir() => collect(&inner, found)?,
            Ok(file) if file.starts_with(folder) && !found.contains(&file) => found.push(file),
            _ => {}
        }
    }
    Ok(())
}
