//! Finds charts, and runs the subcommands that work on them without a cluster.

use api::Json;
use base::bytes;
use helm::{Chart, Files, Ignore, Options, archive, repository};
use kubectl::cx::Cx;
use kubectl::failure::{Result, fail};
use kubectl::flags::Args;
use kubectl::json_ext::JsonExt;

use super::needed_files::{self, References};
use super::{Outcome, plain, prepare, print, print_table, repositories, unknown_choice, word};

/// The most files and folders that are read for one chart, which also ends loops of symlinks.
const ENTRIES_MAX: usize = 20_000;

/// Returns the files of a chart, given as a folder, an archive or `REPOSITORY/NAME`.
fn locate(cx: &mut Cx<'_>, args: &Args, reference: &str) -> Result<Files> {
    if is_folder(cx, args, reference) {
        return read_folder(cx, reference);
    }
    if !args.has("repo")
        && let Some(packed) = cx.server.file(reference)
    {
        return archive::unpack(&bytes::bytes(&packed)).map_err(plain);
    }

    let version = args.text("version");
    match (args.text("repo"), reference.split_once('/')) {
        (Some(url), _) => repositories::find(cx, url, reference, version),
        _ if reference.contains("://") => repositories::fetch(cx, reference, version),
        (_, Some((repo, name))) if !matches!(repo, "" | "." | "..") => {
            repositories::find(cx, &format!("@{repo}"), name, version)
        }
        _ => fail(format!("path {reference:?} not found")),
    }
}

/// Loads a chart, given as a folder, an archive or `REPOSITORY/NAME`.
pub fn load(cx: &mut Cx<'_>, args: &Args, reference: &str) -> Result<Chart> {
    let files = locate_for_rendering(cx, args, reference)?;
    open(cx, &files)
}

/// Loads a chart from its files, and says so if it's a stand-in.
fn open(cx: &mut Cx<'_>, files: &Files) -> Result<Chart> {
    let chart = Chart::load(files).map_err(plain)?;
    if let Some(introduction) = helm::stand_in::introduction(&chart) {
        cx.warn(&introduction);
    }
    Ok(chart)
}

fn is_folder(cx: &mut Cx<'_>, args: &Args, reference: &str) -> bool {
    !args.has("repo") && !cx.server.folder(reference).is_empty()
}

/// Like [`locate`], but of a folder's files it uses only those that rendering needs, which keeps
/// the others out of links.
fn locate_for_rendering(cx: &mut Cx<'_>, args: &Args, reference: &str) -> Result<Files> {
    if !is_folder(cx, args, reference) {
        return locate(cx, args, reference);
    }

    let mut files = Files::new();
    let mut others = Vec::new();
    for name in list_folder(cx, reference)? {
        if !needed_files::defines_chart(&name) {
            others.push(name);
        } else if let Some(text) = cx.server.file(&format!("{reference}/{name}")) {
            files.insert(name.into(), text.into());
        }
    }

    // The caller reports why a chart doesn't load.
    let chart = Chart::load(&Ignore::apply(&files)).unwrap_or_default();
    let mut references = References::find(cx, args, &chart);
    while let Some(index) = others.iter().position(|name| references.include(name)) {
        let name = others.swap_remove(index);
        if let Some(text) = cx.server.file(&format!("{reference}/{name}")) {
            references.add_template(&text);
            files.insert(name.into(), text.into());
        }
    }

    // A release stores every file that is at hand, needed or not.
    for name in others {
        if let Some(text) = cx.server.optional_file(&format!("{reference}/{name}")) {
            files.insert(name.into(), text.into());
        }
    }
    Ok(Ignore::apply(&files))
}

fn read_folder(cx: &mut Cx<'_>, root: &str) -> Result<Files> {
    let mut files = Files::new();
    for name in list_folder(cx, root)? {
        if let Some(text) = cx.server.file(&format!("{root}/{name}")) {
            files.insert(name.into(), text.into());
        }
    }
    Ok(Ignore::apply(&files))
}

/// Returns the paths of the files and empty folders in a chart's folder.
fn list_folder(cx: &mut Cx<'_>, root: &str) -> Result<Vec<String>> {
    if cx.server.file(&format!("{root}/Chart.yaml")).is_none() {
        return fail("Chart.yaml file is missing");
    }

    let mut names = Vec::new();
    let mut pending = cx.server.folder(root);
    for _ in 0..ENTRIES_MAX {
        let Some(name) = pending.pop() else { return Ok(names) };
        let children = cx.server.folder(&format!("{root}/{name}"));
        pending.extend(children.iter().map(|child| format!("{name}/{child}")));
        if children.is_empty() {
            names.push(name);
        }
    }
    fail(format!("the chart has more than {ENTRIES_MAX} files"))
}

pub fn write(cx: &mut Cx<'_>, path: &str, text: &str) -> Result<()> {
    cx.server.make_folder(path.rsplit_once('/').map_or(".", |(folder, _)| folder));
    cx.server.write(path, text).map_err(|why| plain(format!("writing {path}: {why}")))
}

fn write_folder(cx: &mut Cx<'_>, folder: &str, files: &Files) -> Result<()> {
    files.iter().try_for_each(|(path, text)| write(cx, &format!("{folder}/{path}"), text))
}

/// Writes `NAME-VERSION.tgz` to a folder, and returns its path.
fn write_archive(cx: &mut Cx<'_>, folder: &str, files: &Files) -> Result<String> {
    let chart = open(cx, files)?;
    let path = format!("{folder}/{}-{}.tgz", chart.name(), chart.field("version"));
    write(cx, &path, &bytes::text(&archive::pack(chart.name(), files))).map(|()| path)
}

pub fn create(cx: &mut Cx<'_>, args: &Args) -> Result<Outcome> {
    let folder = word(args, 0).trim_end_matches('/');
    let name = folder.rsplit('/').next().unwrap_or_default();
    let is_allowed = |c: char| c.is_ascii_alphanumeric() || "._-".contains(c);
    if name.is_empty() || name.starts_with('.') || !name.chars().all(is_allowed) {
        return fail("chart name must match the regular expression \"^[a-zA-Z0-9._-]+$\"");
    }
    write_folder(cx, folder, &repository::starter(name))?;
    cx.server.make_folder(&format!("{folder}/charts"));
    print(cx, &format!("Creating {folder}\n"))
}

pub fn package(cx: &mut Cx<'_>, args: &Args) -> Result<Outcome> {
    for folder in &args.words {
        package_folder(cx, args, folder)?;
    }
    Ok(Outcome::Done)
}

fn package_folder(cx: &mut Cx<'_>, args: &Args, folder: &str) -> Result<Outcome> {
    let mut files = read_folder(cx, folder)?;
    let mut chart = Chart::load(&files).map_err(plain)?;
    chart.check_dependencies().map_err(plain)?;
    for (flag, field) in [("version", "version"), ("app-version", "appVersion")] {
        args.text(flag).into_iter().for_each(|value| chart.metadata.set(field, value));
    }
    files.insert("Chart.yaml".into(), manifest::to_yaml(&chart.metadata).into());
    let path = write_archive(cx, args.text("destination").unwrap_or("."), &files)?;
    print(cx, &format!("Successfully packaged chart and saved it to: {path}\n"))
}

pub fn pull(cx: &mut Cx<'_>, args: &Args) -> Result<Outcome> {
    let (files, folder) =
        (locate(cx, args, word(args, 0))?, args.text("destination").unwrap_or("."));
    let parent = match args.text("untardir") {
        Some(path) if path.starts_with('/') => path.into(),
        Some(path) => format!("{folder}/{path}"),
        None => folder.into(),
    };
    let target = format!("{parent}/{}", open(cx, &files)?.name());

    if !args.is("untar") {
        write_archive(cx, folder, &files)?;
    } else if cx.server.folder(&target).is_empty() {
        write_folder(cx, &target, &files)?;
    } else {
        return fail(format!(
            "failed to untar: a file or directory with the name {target} already exists"
        ));
    }
    Ok(Outcome::Done)
}

pub fn show(cx: &mut Cx<'_>, args: &Args) -> Result<Outcome> {
    let files = locate(cx, args, word(args, 1))?;
    let matching = |is_wanted: fn(&str) -> bool| {
        let found = files.iter().filter(|(path, _)| is_wanted(&path.to_lowercase()));
        found.map(|(_, text)| text.as_str()).collect::<Vec<_>>().join("---\n")
    };
    let parts = [
        ("chart", manifest::to_yaml(&open(cx, &files)?.metadata)),
        ("values", matching(|path| path == "values.yaml")),
        ("readme", matching(|path| matches!(path, "readme.md" | "readme.txt" | "readme"))),
        ("crds", matching(|path| path.starts_with("crds/"))),
    ];
    let chosen = parts.iter().filter(|(name, _)| [*name, "all"].contains(&word(args, 0)));
    let mut texts: Vec<String> = chosen.map(|(_, text)| format!("{text}\n")).collect();
    if texts.is_empty() {
        return unknown_choice(args);
    }
    texts.retain(|text| text.len() > 1);
    print(cx, &texts.join("---\n"))
}

pub fn dependency(cx: &mut Cx<'_>, args: &Args) -> Result<Outcome> {
    let folder = args.words.get(1).map_or(".", String::as_str);
    let chart = load(cx, args, folder)?;

    match word(args, 0) {
        "list" | "ls" => list_dependencies(cx, args, &chart),
        "build" | "update" | "up" => download_dependencies(cx, &chart, folder),
        _ => unknown_choice(args),
    }
}

fn list_dependencies(cx: &mut Cx<'_>, args: &Args, chart: &Chart) -> Result<Outcome> {
    let missing = chart.missing_dependencies();
    let mut rows = Vec::new();
    for dependency in chart.dependencies() {
        let name = dependency.text("name");
        let status = if missing.contains(&name) { "missing" } else { "ok" };
        let cells = [name, dependency.text("version"), dependency.text("repository"), status];
        rows.push(cells.map(Json::from).to_vec());
    }
    print_table(cx, args, &["NAME", "VERSION", "REPOSITORY", "STATUS"], &rows)
}

/// Saves each dependency that has a repository as an archive in the chart's `charts` directory.
fn download_dependencies(cx: &mut Cx<'_>, chart: &Chart, folder: &str) -> Result<Outcome> {
    for dependency in chart.dependencies() {
        let name = dependency.text("name");
        let url = dependency.text("repository");
        if url.is_empty() {
            continue;
        }

        let files = match url.strip_prefix("file://") {
            Some(path) => read_folder(cx, &format!("{folder}/{path}"))?,
            None => repositories::find(cx, url, name, Some(dependency.text("version")))
                .map_err(|failure| failure.with_prefix(&format!("could not download {name}")))?,
        };
        let path = write_archive(cx, &format!("{folder}/charts"), &files)?;
        cx.print(&format!("Saving {path}\n"));
    }
    Ok(Outcome::Done)
}

/// Implements `--dependency-update`. Packaging always updates, and the others only if a dependency
/// is missing.
pub fn update_dependencies(cx: &mut Cx<'_>, args: &Args) -> Result<()> {
    let is_packaging = args.command == "package";
    let first_chart = if is_packaging { 0 } else { args.words.len() - 1 };

    for folder in &args.words[first_chart..] {
        if cx.server.folder(folder).is_empty() {
            continue;
        }
        if is_packaging || !load(cx, args, folder)?.missing_dependencies().is_empty() {
            dependency(cx, &args.with_words(vec!["update".into(), folder.clone()]))?;
        }
    }
    Ok(())
}

/// A finding of `helm lint`.
struct Note {
    severity: Severity,
    text: String,
}

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Severity {
    Info,
    Warning,
    Error,
}

impl Note {
    fn line(&self) -> String {
        let label = match self.severity {
            Severity::Info => "INFO",
            Severity::Warning => "WARNING",
            Severity::Error => "ERROR",
        };
        format!("[{label}] {}\n", self.text.trim_end())
    }
}

pub fn lint(cx: &mut Cx<'_>, args: &Args) -> Result<Outcome> {
    let paths = if args.words.is_empty() { vec![".".into()] } else { args.words.clone() };
    let mut failed = 0;
    for path in &paths {
        let mut notes = lint_notes(cx, args, path)?;
        let fatal = if args.is("strict") { Severity::Warning } else { Severity::Error };
        failed += usize::from(notes.iter().any(|note| note.severity >= fatal));
        notes.retain(|note| !args.is("quiet") || note.severity > Severity::Info);
        if !args.is("quiet") || !notes.is_empty() {
            let lines: String = notes.iter().map(Note::line).collect();
            cx.print(&format!("==> Linting {path}\n{lines}\n"));
        }
    }
    let summary = format!("{} chart(s) linted, {failed} chart(s) failed\n", paths.len());
    if failed > 0 { fail(summary) } else { print(cx, if args.is("quiet") { "" } else { &summary }) }
}

fn lint_notes(cx: &mut Cx<'_>, args: &Args, path: &str) -> Result<Vec<Note>> {
    let mut chart = match Chart::load(&locate_for_rendering(cx, args, path)?) {
        Ok(chart) => chart,
        Err(error) => return Ok(vec![error_note(&error)]),
    };

    let mut notes = Vec::new();
    if chart.field("icon").is_empty() {
        notes.push(Note {
            severity: Severity::Info,
            text: "Chart.yaml: icon is recommended".into(),
        });
    }
    let missing = chart.missing_dependencies().join(",");
    if !missing.is_empty() {
        let text = format!("{path}: chart directory is missing these dependencies: {missing}");
        notes.push(Note { severity: Severity::Warning, text });
        chart.metadata.remove("dependencies");
    }
    if chart.field("type") == "library" {
        return Ok(notes);
    }

    let namespace = cx.place.namespace.clone();
    let options =
        Options { is_lint: true, ..prepare::options(cx, args, "test-release", &namespace)? };
    match helm::render(&chart, &prepare::values(cx, args)?, &options) {
        Err(error) => notes.push(error_note(&error)),
        Ok(rendered) => {
            let manifests = rendered.manifests.iter().chain(&rendered.hooks);
            notes.extend(
                manifests.filter_map(|manifest| name_warning(&manifest.object, &manifest.source)),
            );
        }
    }
    Ok(notes)
}

fn error_note(error: &helm::Error) -> Note {
    Note { severity: Severity::Error, text: format!("{}: {error}", error.file) }
}

/// Returns a warning if an object from the template `source` has an invalid name.
fn name_warning(object: &Json, source: &str) -> Option<Note> {
    let name = object.text("metadata.name");
    let is_allowed = |c: char| matches!(c, 'a'..='z' | '0'..='9' | '-' | '.' | ':');
    if !object.has("metadata") || !name.is_empty() && name.chars().all(is_allowed) {
        return None;
    }

    let (_, file) = source.split_once('/').unwrap_or_default();
    let text =
        format!("{file}: object name does not conform to Kubernetes naming requirements: {name:?}");
    Some(Note { severity: Severity::Warning, text })
}
