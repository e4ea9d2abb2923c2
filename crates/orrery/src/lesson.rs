//! `orrery lesson`: validates, grades, imports and packages lessons.

mod grade;
mod killercoda;
mod scorm;
mod students;

use std::path::{Path, PathBuf};
use std::process::ExitCode;
use std::sync::Mutex;
use std::time::Instant;

use anyhow::{Context as _, Result, ensure};
use api::Json;
use base::text::count_with_noun;
use clap::Subcommand;
use course::site::{COURSE_FOLDER, LISTING_FILE, SKIPPED_FOLDERS};
use mutation::{Scope, Variants};
use scenario::{Finding, Kind, Scenario, Validation, validate};

use crate::files::{has_extension, read, text_of};

/// Arguments of `orrery lesson`.
#[derive(clap::Args)]
pub struct Args {
    #[command(subcommand)]
    what: Action,
}

#[derive(Subcommand)]
enum Action {
    /// Validate lessons by running their solutions, and scenes by playing them. Exits with code 1 if any is invalid.
    Check {
        /// Lesson or scene files, or directories to search for them.
        #[arg(required = true)]
        paths: Vec<PathBuf>,
        /// Print the results as JSON.
        #[arg(long)]
        json: bool,
        /// Also test the checks: report wrong solutions that pass, and equivalent ones that fail.
        #[arg(long)]
        mutate: bool,
        /// Also list the changes that pass and that the step's text doesn't mention.
        #[arg(long, requires = "mutate")]
        show_free: bool,
        /// Play only the first variant at normal speed, which is several times faster.
        #[arg(long)]
        quick: bool,
    },
    /// Convert a Killercoda scenario to a lesson, and list what couldn't be imported.
    Import {
        /// Directory that contains the scenario's index.json.
        dir: PathBuf,
        /// Lesson file to write [default: stdout].
        #[arg(short, long)]
        output: Option<PathBuf>,
    },
    /// Grade student submissions by replaying them, and show where students got stuck.
    Grade(grade::Args),
    /// Benchmark grading with simulated student submissions.
    #[command(alias = "pupils")]
    Students(students::Args),
    /// Package a lesson and the web app as SCORM 1.2, for a learning management system (LMS).
    Scorm(scorm::Args),
}

/// Runs the subcommand.
pub fn main(args: Args) -> Result<ExitCode> {
    match args.what {
        Action::Check { paths, json, mutate, show_free, quick } => {
            let scope = if show_free { Scope::All } else { Scope::Stated };
            check(&paths, json, Depth { quick, mutate: mutate.then_some(scope) })
        }
        Action::Import { dir, output } => killercoda::main(&dir, output.as_deref()),
        Action::Grade(args) => grade::main(&args),
        Action::Students(args) => students::main(&args),
        Action::Scorm(args) => scorm::main(&args),
    }
}

/// How thoroughly to check each lesson.
#[derive(Clone, Copy)]
struct Depth {
    quick: bool,
    mutate: Option<Scope>,
}

/// A lesson file and its validation result, or the reason it couldn't be loaded.
struct Checked {
    path: PathBuf,
    validation: Result<Validation, String>,
    /// The result of `--mutate`. Its findings have moved to `validation`.
    mutation: Option<mutation::Report>,
    /// What may be unfair to students, but doesn't make the lesson invalid.
    warnings: Vec<Finding>,
}

/// A file's path and its contents or read error.
type File = (PathBuf, Result<String>);

fn check(paths: &[PathBuf], json: bool, depth: Depth) -> Result<ExitCode> {
    let begun = Instant::now();
    let mut files = Vec::new();
    for path in paths {
        collect(path, &mut files)?;
    }
    ensure!(!files.is_empty(), "no lesson files found in {}", paths[0].display());
    let checked = check_all(files, depth);
    let flawed = checked.iter().filter(|checked| !checked.is_valid()).count();
    if json {
        println!("{}", Json::Array(checked.iter().map(Checked::to_json).collect()).pretty());
    } else {
        checked.iter().for_each(Checked::print);
        let (count, took) = (checked.len(), begun.elapsed().as_secs_f64());
        println!("{}, {} valid, in {took:.1} s", count_with_noun(count, "lesson"), count - flawed);
    }
    Ok(if flawed == 0 { ExitCode::SUCCESS } else { ExitCode::from(1) })
}

/// Adds a file, or all lessons below a directory. Unreadable entries in a directory are added with
/// their error.
fn collect(path: &Path, files: &mut Vec<File>) -> Result<()> {
    if !path.is_dir() {
        files.push((path.to_owned(), Ok(text_of(path)?)));
        return Ok(());
    }
    let entries = std::fs::read_dir(path).with_context(|| format!("reading {}", path.display()))?;
    let mut paths: Vec<PathBuf> = entries.map(|entry| Ok(entry?.path())).collect::<Result<_>>()?;
    paths.sort();
    for path in paths {
        if path.is_dir() {
            if !is_generated(&path)
                && let Err(error) = collect(&path, files)
            {
                files.push((path, Err(error)));
            }
        } else if has_extension(&path, &["yaml", "yml", "json"]) {
            let text = text_of(&path);
            // If the `base` file is missing, the file's own `kind` still shows whether it is a
            // lesson.
            let known = text.as_ref().cloned().or_else(|_| read(&path));
            if known.ok().is_none_or(|text| may_be_lesson(&text) || scenario::is_scene(&text)) {
                files.push((path, text));
            }
        }
    }
    Ok(())
}

/// Returns whether a folder is a built site or holds installed packages. Both have Orrery's own lessons.
fn is_generated(folder: &Path) -> bool {
    SKIPPED_FOLDERS.iter().any(|name| folder.ends_with(name))
        || folder.join(COURSE_FOLDER).join(LISTING_FILE).is_file()
}

/// Returns whether a file is a lesson, or has a lesson's steps and a misspelled `kind`.
fn may_be_lesson(text: &str) -> bool {
    match scenario::classify(text) {
        scenario::InputKind::Lesson => true,
        scenario::InputKind::Scenario => {
            manifest::parse(text).unwrap_or_default().iter().any(|document| {
                let kind = document.value.get("kind").and_then(Json::as_str);
                document.value.get("steps").is_some() && !matches!(kind, Some("Scenario" | "Texts"))
            })
        }
        _ => false,
    }
}

/// Validates files in parallel and returns the results in input order.
fn check_all(files: Vec<File>, depth: Depth) -> Vec<Checked> {
    let threads = std::thread::available_parallelism().map_or(1, usize::from);
    let left = Mutex::new(files.into_iter().enumerate().collect::<Vec<_>>());
    let done = Mutex::new(Vec::new());
    let work = || {
        loop {
            let next = left.lock().map(|mut left| left.pop());
            let Ok(Some((at, (path, text)))) = next else { return };
            let checked = check_file(path, text, depth);
            if let Ok(mut done) = done.lock() {
                done.push((at, checked));
            }
        }
    };
    std::thread::scope(|scope| (0..threads).for_each(|_| drop(scope.spawn(work))));
    let mut done = done.into_inner().unwrap_or_default();
    done.sort_by_key(|(at, _)| *at);
    done.into_iter().map(|(_, checked)| checked).collect()
}

/// Validates a file, and mutates its solutions if they work.
fn check_file(path: PathBuf, text: Result<String>, depth: Depth) -> Checked {
    let text = match text {
        Ok(text) => text,
        Err(error) => {
            let validation = Err(format!("{error:#}"));
            return Checked { path, validation, mutation: None, warnings: Vec::new() };
        }
    };

    if scenario::is_scene(&text) {
        let (validation, warnings) = match session::check_scene(&text) {
            Ok(check) => (Ok(check.validation), check.warnings),
            Err(error) => (Err(error), Vec::new()),
        };
        return Checked { path, validation, mutation: None, warnings };
    }

    let mut validation = validate_file(&path, &text, depth.quick);
    let variants = if depth.quick { Variants::First } else { Variants::Covering };
    let mut mutation = None;
    if let (Some(scope), Ok(validation)) = (depth.mutate, &mut validation)
        && validation.findings.is_empty()
        && let Ok(mut report) = mutation::mutate(&text, scope, variants)
    {
        validation.findings.append(&mut report.findings);
        mutation = Some(report);
    }
    Checked { path, validation, mutation, warnings: warnings(&text) }
}

fn warnings(text: &str) -> Vec<Finding> {
    let Ok(lesson) = Scenario::parse(text) else { return Vec::new() };
    let unstated = authoring::unstated_requirements(&lesson).into_iter();
    unstated.map(|(step, what)| Finding { step: lesson.steps[step].name.clone(), what }).collect()
}

/// Validates a lesson and its translations.
fn validate_file(path: &Path, text: &str, quick: bool) -> Result<Validation, String> {
    if text.trim().is_empty() {
        return Err("the file is empty".into());
    }

    let lesson = Scenario::parse(text).map_err(|error| error.to_string())?;
    if lesson.kind != Kind::Lesson {
        return Err("this file is a Scenario; only a Lesson can be validated".into());
    }
    let validate = if quick { scenario::validate_first_variant } else { validate };
    let mut validation = validate(text).map_err(|error| error.to_string())?;
    for texts in translations_of(path) {
        let translation = text_of(&texts).map_err(|error| format!("{error:#}"));
        let fit = translation
            .and_then(|yaml| lesson.clone().say(&yaml).map_err(|error| error.to_string()));
        let name = texts.file_name().unwrap_or_default().to_string_lossy();
        let flaw = |why| Finding {
            step: "".into(),
            what: format!("translation {name} doesn't match the lesson: {why}"),
        };
        validation.findings.extend(fit.err().map(flaw));
    }
    Ok(validation)
}

/// Finds the translation files `NAME.LANGUAGE.yaml` next to `NAME.yaml`.
fn translations_of(path: &Path) -> Vec<PathBuf> {
    let stem = path.file_stem().unwrap_or_default().to_string_lossy().into_owned() + ".";
    let folder = path.parent().filter(|folder| !folder.as_os_str().is_empty());
    let entries = std::fs::read_dir(folder.unwrap_or(Path::new(".")));
    let beside = entries.into_iter().flatten().flatten().map(|entry| entry.path());
    let mut texts: Vec<PathBuf> = beside
        .filter(|other| {
            let name = other.file_name().unwrap_or_default().to_string_lossy();
            other != path && name.strip_prefix(&stem).is_some_and(|rest| rest.ends_with(".yaml"))
        })
        .collect();
    texts.sort();
    texts
}

impl Checked {
    fn is_valid(&self) -> bool {
        self.validation.as_ref().is_ok_and(|validation| validation.findings.is_empty())
    }

    fn print(&self) {
        let name = self.path.display();
        match &self.validation {
            Err(why) => println!("{name}: {why}"),
            Ok(validation) if validation.findings.is_empty() => {
                let mut parts = vec![count_with_noun(validation.steps, "step")];
                if validation.hints > 0 {
                    parts.push(count_with_noun(validation.hints, "hint"));
                }
                if validation.wrong > 0 {
                    parts.push(count_with_noun(validation.wrong, "wrong solution"));
                }
                if validation.variants > 0 {
                    parts.push(count_with_noun(validation.variants, "variant"));
                }
                println!("{name}: valid, {}", parts.join(", "));
            }
            Ok(validation) => {
                validation.findings.iter().for_each(|flaw| println!("{name}: {flaw}"))
            }
        }
        self.warnings.iter().for_each(|warning| eprintln!("warning: {name}: {warning}"));

        if let Some(mutation::Report { changes, respellings, accepted, free, .. }) = &self.mutation
        {
            free.iter().for_each(|change| println!("{name}: {change}"));
            println!(
                "{name}: changes: {changes}, respellings: {respellings}, accepted: {accepted}"
            );
        }
    }

    fn to_json(&self) -> Json {
        let flaw = |flaw: &Finding| {
            let mut json = Json::object();
            json.set("step", flaw.step.clone());
            json.set("what", flaw.what.as_str());
            json
        };
        let findings = match &self.validation {
            Ok(validation) => validation.findings.iter().map(flaw).collect(),
            Err(why) => vec![flaw(&Finding { step: "".into(), what: why.clone() })],
        };
        let mut json = Json::object();
        json.set("file", self.path.display().to_string());
        json.set("proven", self.is_valid());
        json.set("flaws", findings);
        json.set("warnings", self.warnings.iter().map(flaw).collect::<Json>());
        if let Some(report) = &self.mutation {
            let mut mutation = Json::object();
            mutation.set("changes", report.changes as i64);
            mutation.set("respellings", report.respellings as i64);
            mutation.set("accepted", report.accepted as i64);
            mutation.set("free", report.free.iter().map(flaw).collect::<Json>());
            json.set("mutation", mutation);
        }
        json
    }
}
