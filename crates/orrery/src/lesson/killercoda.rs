//! `orrery lesson import`: converts a Killercoda scenario (an `index.json`, Markdown files, scripts
//! and assets) to a lesson. Katacoda's older field names are accepted too.
//!
//! Scripts run in the simulated terminal, unchanged except for node names. Everything that is left out
//! is reported.

mod assets;
mod commands;
mod markdown;
#[cfg(test)]
mod tests;
mod trial;

use std::path::{Component, Path};
use std::process::ExitCode;

use anyhow::{Context as _, Result, anyhow, ensure};
use api::Json;
use base::words::shell_quote;
use scenario::{STARTER_BYTES_MAX, STARTER_FILES_MAX, Scenario, format_span};

/// The directory for scripts and assets among the lesson's starter files.
const SCRIPTS: &str = ".setup";
/// The fields that name a setup script, in the order in which they run. The second of each pair is
/// Katacoda's name.
const BACKGROUND: [&str; 2] = ["background", "courseData"];
const FOREGROUND: [&str; 2] = ["foreground", "code"];
/// Hints appear a minute apart, up to this many minutes.
const HINT_MINUTES_MAX: usize = 10;

/// The files of a scenario.
trait Source {
    /// Returns a text file's contents.
    fn read(&self, name: &str) -> Option<String>;
    /// Returns the paths of all files below a directory, relative to it and sorted.
    fn files_in(&self, dir: &str) -> Vec<String>;
}

impl Source for &Path {
    /// The index may only refer to files inside its own directory.
    fn read(&self, name: &str) -> Option<String> {
        let is_inside = |part| matches!(part, Component::Normal(_) | Component::CurDir);
        let path = self.join(name).canonicalize().ok()?;
        let inside = Path::new(name).components().all(is_inside)
            && path.starts_with(self.canonicalize().ok()?);
        inside.then(|| crate::files::read(&path).ok()).flatten().filter(|text| !text.contains('\0'))
    }

    fn files_in(&self, dir: &str) -> Vec<String> {
        let mut names = Vec::new();
        for entry in std::fs::read_dir(self.join(dir)).into_iter().flatten().flatten() {
            let name = entry.file_name().to_string_lossy().into_owned();
            if entry.file_type().is_ok_and(|kind| kind.is_dir()) {
                let nested = self.files_in(&format!("{dir}/{name}"));
                names.extend(nested.into_iter().map(|file| format!("{name}/{file}")));
            } else {
                names.push(name);
            }
        }
        names.sort();
        names
    }
}

/// Imports the scenario in `dir`, and writes the lesson to `output` or stdout.
pub fn main(dir: &Path, output: Option<&Path>) -> Result<ExitCode> {
    let is_markdown = |name: &String| course::is_markdown(name);
    let is_course = is_markdown(&dir.display().to_string())
        || !dir.join("index.json").exists() && dir.files_in(".").iter().any(is_markdown);
    ensure!(
        !is_course,
        "index.json is missing, so {0} isn't a Killercoda scenario. A course in plain Markdown needs \
         no import: test it with `orrery course check {0}`, and publish it with `orrery course build`",
        dir.display()
    );

    let Imported { lesson, skipped } = import(&dir)?;
    match output {
        Some(path) => {
            std::fs::write(path, &lesson).with_context(|| format!("writing {}", path.display()))?
        }
        None => print!("{lesson}"),
    }
    for what in &skipped {
        eprintln!("not imported: {what}");
    }
    Ok(ExitCode::SUCCESS)
}

/// The generated lesson file, and a list of what couldn't be imported.
#[derive(Debug)]
struct Imported {
    lesson: String,
    skipped: Vec<String>,
}

fn import(source: &dyn Source) -> Result<Imported> {
    let index = source.read("index.json").context("index.json is missing or unreadable")?;
    let index = Json::parse(index.as_bytes()).map_err(|error| anyhow!("index.json: {error}"))?;
    let details = index.get("details").context("index.json has no \"details\"")?;
    let steps = details.get("steps").map(Json::items).unwrap_or_default();
    let image = text_at(&index, &["backend", "imageid"]).unwrap_or_default();
    let has_worker = image.contains("2node");
    let mut importer = Importer { source, has_worker, files: Vec::new(), skipped: Vec::new() };
    importer.report_unknown("", &index, &["title", "description", "time", "details", "backend"]);
    importer.report_unknown("details.", details, &["intro", "steps", "finish", "assets"]);
    if !image.starts_with("kubernetes") {
        importer
            .skipped
            .push(format!("backend image {image:?}: Orrery simulates a cluster, not a Linux VM"));
    }

    let empty = Json::object();
    let [intro, finish] = ["intro", "finish"].map(|page| details.get(page).unwrap_or(&empty));
    importer.report_unknown("intro.", intro, &[["title", "text"], BACKGROUND, FOREGROUND].concat());
    importer.report_unknown("finish.", finish, &["title", "text"]);
    let mut setup = importer.assets(details.get("assets").unwrap_or(&empty));
    setup.extend(importer.setup("intro", intro));
    setup.extend(steps.first().into_iter().flat_map(|step| importer.setup("step-1", step)));
    let mut introduction = importer.prose(intro, false).text;
    if introduction.trim().is_empty() {
        introduction = text_at(&index, &["description"]).unwrap_or_default().to_owned();
    }
    let mut converted: Vec<Json> = (1..)
        .zip(steps)
        .map(|(number, step)| {
            importer.step(number, step, if number == 1 { &introduction } else { "" })
        })
        .collect();
    if converted.is_empty() {
        ensure!(intro.get("text").is_some(), "index.json has no steps");
        converted.push(importer.step(1, &empty, &introduction));
    }
    let next = importer.prose(finish, false).text;

    let mut lesson = header(&index, has_worker);
    if !importer.files.is_empty() {
        lesson.set(
            "files",
            Json::Object(
                importer.files.into_iter().map(|(name, text)| (name.into(), text.into())).collect(),
            ),
        );
    }
    lesson.set("steps", converted);
    lesson.set("next", next);
    let parsed = Scenario::parse(&manifest::to_yaml(&lesson));
    let parsed = parsed.map_err(|error| anyhow!("the imported lesson is invalid: {error}"))?;
    let setup = (!setup.is_empty()).then(|| setup.join("\n"));
    let trial = trial::run(&parsed, setup.as_deref()).map_err(|error| anyhow!(error))?;
    if let Some(setup) = setup {
        lesson.set("opens", format!("{}s", trial.opens_secs));
        let at = format_span(trial::SETUP_AT);
        lesson.set("timeline", vec![object([("at", at.into()), ("run", setup.into())])]);
    }
    importer.skipped.extend(trial.problems);
    Ok(Imported { lesson: manifest::to_yaml(&lesson), skipped: importer.skipped })
}

/// Returns a lesson's metadata and a cluster like the scenario's backend.
fn header(index: &Json, has_worker: bool) -> Json {
    let title = text_at(index, &["title"]).unwrap_or("A lesson");
    let mut metadata = object([("name", name_of(title).into()), ("title", title.into())]);
    let time = text_at(index, &["time"]).filter(|time| time.contains("min")).unwrap_or_default();
    if let Some(minutes) =
        time.split(|c: char| !c.is_ascii_digit()).find_map(|word| word.parse().ok())
    {
        metadata.set("minutes", Json::Int(minutes));
    }
    let addons: Vec<Json> = vec!["dns".into(), "storage".into()];
    let mut cluster = object([("nodes", Json::Int(1)), ("addons", addons.into())]);
    if has_worker {
        cluster.set("controlPlane", "node");
    }
    object([
        ("apiVersion", "orrery.dev/v1".into()),
        ("kind", "Lesson".into()),
        ("metadata", metadata),
        ("cluster", cluster),
    ])
}

struct Importer<'a> {
    source: &'a dyn Source,
    /// Whether the backend has a worker node besides its control plane node.
    has_worker: bool,
    /// The starter files, as names and contents.
    files: Vec<(String, String)>,
    skipped: Vec<String>,
}

impl Importer<'_> {
    fn step(&mut self, number: usize, step: &Json, introduction: &str) -> Json {
        let known = [["title", "text"], ["verify", "answer"], BACKGROUND, FOREGROUND].concat();
        self.report_unknown(&format!("step {number}: "), step, &known);
        let verify = self.file(step, "verify");
        let prose = self.prose(step, verify.is_some());
        // A lesson runs commands by itself only before it opens, so the learner starts later setups.
        let setup =
            if number > 1 { self.setup(&format!("step-{number}"), step) } else { Vec::new() };
        let heading = text_at(step, &["title"]).map(|title| format!("# {title}"));
        let prepare = setup.iter().map(|command| format!("Prepare this step: `{command}`{{run}}"));
        let parts =
            [introduction.to_owned()].into_iter().chain(heading).chain(prepare).chain([prose.text]);
        let parts: Vec<_> =
            parts.map(|part| part.trim().to_owned()).filter(|part| !part.is_empty()).collect();
        let text = format!("{}\n", parts.join("\n\n"));
        let mut converted =
            object([("name", format!("step-{number}").into()), ("text", text.into())]);

        let answer = self.file(step, "answer").map(|text| markdown::code_blocks(&text));
        let solution = commands::solution(&answer.unwrap_or(prose.solution));
        match verify {
            Some(script) => {
                let text = "The scenario's verify script succeeds";
                converted.set(
                    "checks",
                    vec![object([("script", script.into()), ("text", text.into())])],
                );
                let skipped = solution.skipped.iter();
                self.skipped
                    .extend(skipped.map(|what| format!("step {number}: in the solution, {what}")));
                if solution.commands.is_empty() {
                    self.skipped.push(format!("step {number}: no solution; add one so that `orrery lesson check` can validate it"));
                }
            }
            None => converted.set("unchecked", true),
        }
        let hints = (1..).zip(prose.hints).map(|(minutes, hint): (usize, _)| {
            let after = format!("{}m", minutes.min(HINT_MINUTES_MAX));
            object([("after", after.into()), ("text", hint.into())])
        });
        let solution = setup.into_iter().chain(solution.commands).map(Json::from);
        for (name, items) in
            [("hints", hints.collect::<Vec<_>>()), ("solution", solution.collect())]
        {
            if !items.is_empty() {
                converted.set(name, items);
            }
        }
        converted
    }

    /// Stores the setup scripts of the intro or a step, and returns the commands that run them. A
    /// foreground script runs in the learner's shell, so shell variables and `cd` persist.
    fn setup(&mut self, owner: &str, page: &Json) -> Vec<String> {
        let scripts = [("bash", BACKGROUND), ("source", FOREGROUND)];
        let fields =
            scripts.into_iter().flat_map(|(runner, fields)| fields.map(|field| (runner, field)));
        let commands = fields.filter_map(|(runner, field)| {
            let script = self.file(page, field)?;
            Some(format!("{runner} {}", self.store(&format!("{owner}-{field}.sh"), script)?))
        });
        commands.collect()
    }

    /// Stores the assets, and returns the commands that copy them to their targets.
    fn assets(&mut self, assets: &Json) -> Vec<String> {
        let mut commands = Vec::new();
        for (number, asset) in (1..).zip(assets::read(assets, self.source, &mut self.skipped)) {
            let stored = self.files.iter().find(|(_, text)| *text == asset.text);
            let stored = stored.map(|(name, _)| format!("~/{name}"));
            let Some(file) = stored.or_else(|| self.store(&format!("asset-{number}"), asset.text))
            else {
                self.skipped.push(format!("the asset {}", asset.target));
                continue;
            };
            let target = match asset.target.strip_prefix("~/") {
                Some(relative) => format!("~/{}", shell_quote(relative)),
                None => shell_quote(&asset.target),
            };
            commands.push(format!("mkdir -p \"$(dirname {target})\" && cp {file} {target}"));
            commands
                .extend(asset.mode.map(|mode| format!("chmod {} {target}", shell_quote(&mode))));
        }
        commands
    }

    /// Adds a starter file and returns its path, or reports that it exceeds a limit.
    fn store(&mut self, name: &str, text: String) -> Option<String> {
        if text.len() > STARTER_BYTES_MAX || self.files.len() == STARTER_FILES_MAX {
            let kib = STARTER_BYTES_MAX / 1024;
            self.skipped.push(format!(
                "{name}: a lesson holds {STARTER_FILES_MAX} files of up to {kib} KiB"
            ));
            return None;
        }
        self.files.push((format!("{SCRIPTS}/{name}"), text));
        Some(format!("~/{SCRIPTS}/{name}"))
    }

    fn prose(&mut self, page: &Json, is_task: bool) -> markdown::Prose {
        let prose = markdown::read(&self.file(page, "text").unwrap_or_default(), is_task);
        let name = text_at(page, &["text"]).unwrap_or_default();
        self.skipped.extend(prose.skipped.iter().map(|what| format!("{name}: {what}")));
        prose
    }

    /// Reads the file that a field names, with Killercoda's node names replaced by this cluster's.
    fn file(&mut self, page: &Json, field: &str) -> Option<String> {
        let name = text_at(page, &[field])?;
        let Some(text) = self.source.read(name) else {
            self.skipped.push(format!("{name}: the file is missing or unreadable"));
            return None;
        };
        let is_separator = |c: char| !c.is_ascii_alphanumeric() && !"-_".contains(c);
        let renamed = text.split_inclusive(is_separator).map(|part| {
            let word = part.trim_end_matches(is_separator);
            let node = match word {
                "controlplane" if self.has_worker => "control-plane",
                "controlplane" | "node01" => "node-1",
                other => other,
            };
            format!("{node}{}", &part[word.len()..])
        });
        Some(renamed.collect())
    }

    fn report_unknown(&mut self, prefix: &str, json: &Json, known: &[&str]) {
        let Json::Object(fields) = json else { return };
        let unknown = fields.iter().filter(|(name, _)| !known.contains(&name.as_str()));
        self.skipped.extend(unknown.map(|(name, _)| format!("{prefix}{name} in index.json")));
    }
}

fn object<const N: usize>(fields: [(&str, Json); N]) -> Json {
    Json::Object(fields.into_iter().map(|(name, value)| (name.into(), value)).collect())
}

fn text_at<'j>(json: &'j Json, path: &[&str]) -> Option<&'j str> {
    json.at(path).and_then(Json::as_str)
}

/// Derives a lesson name from a title.
fn name_of(title: &str) -> String {
    let letters = title.to_lowercase();
    let words = letters.split(|c: char| !c.is_ascii_alphanumeric()).filter(|word| !word.is_empty());
    let name: String = words.collect::<Vec<_>>().join("-").chars().take(60).collect();
    if name.is_empty() { "lesson".into() } else { name.trim_end_matches('-').into() }
}
