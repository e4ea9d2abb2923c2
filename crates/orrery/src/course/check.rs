//! `orrery course check`: plays a course and prints the report.

use std::path::PathBuf;
use std::process::ExitCode;

use anyhow::{Context as _, Result, anyhow};
use api::Json;
use course::{Check, Files};
use protocol::{ChapterEntry, ChapterReport, CommandReport, CommandResult};

/// Each result, with its name in JSON and its label in text.
const RESULTS: [(CommandResult, &str, &str); 4] = [
    (CommandResult::Ran, "ran", "ran"),
    (CommandResult::Failed, "failed", "failed"),
    (CommandResult::NeedsRealCluster, "needsRealCluster", "needs a real cluster"),
    (CommandResult::NotRun, "notRun", "not run"),
];

/// Arguments of `orrery course check`.
#[derive(clap::Args)]
pub struct Args {
    /// The course's directory, a Markdown file, or a zip or tar archive.
    course: PathBuf,
    /// Play only this chapter, by its path in the course or its number. Can be repeated.
    #[arg(long)]
    chapter: Vec<String>,
    /// Print the report as JSON.
    #[arg(long)]
    json: bool,
    /// Print a starter orrery.yaml instead of the report.
    #[arg(long, conflicts_with_all = ["json", "transcript"])]
    starter: bool,
    /// Print every command with its output.
    #[arg(long, conflicts_with = "json")]
    transcript: bool,
}

/// Runs the check.
pub fn main(args: &Args) -> Result<ExitCode> {
    let files = super::source::read(&args.course)?;
    let mut check = Check::new(&files).map_err(|error| anyhow!(error))?;
    if !args.chapter.is_empty() {
        let select = |name: &String| select(name, check.chapters(), &files);
        let chapters = args.chapter.iter().map(select).collect::<Result<_>>()?;
        check.select(chapters);
    }

    let is_text = !args.json && !args.starter;
    let mut printed_chapters = 0;
    loop {
        let is_running = check.step();
        let finished = check.progress().0 as usize;
        for report in check.reports()[printed_chapters..finished].iter().filter(|_| is_text) {
            print_summary(report, args.transcript);
        }
        printed_chapters = finished;
        if !is_running {
            break;
        }

        if args.transcript
            && let Some(report) = check.reports().last()
        {
            print_step(report, check.output());
        }
    }

    let commands = || check.reports().iter().flat_map(|report| &report.commands);
    let omissions: Vec<&String> =
        check.reports().iter().flat_map(|report| &report.omissions).collect();
    if args.starter {
        omissions.iter().for_each(|omission| eprintln!("not checked: {omission}"));
        print!("{}", check.starter());
        return Ok(ExitCode::SUCCESS);
    } else if args.json {
        println!("{}", Json::Array(check.reports().iter().map(to_json).collect()).pretty());
    } else {
        println!("Total: {}", tally(&commands().collect::<Vec<_>>()));
        if !omissions.is_empty() {
            println!("The check is incomplete: see \"not checked\" above.");
        }
    }

    let has_failure = commands().any(|command| command.result == CommandResult::Failed);
    Ok(ExitCode::from(u8::from(has_failure || !omissions.is_empty())))
}

/// Finds a chapter by its number, its folder or its path. It needn't be in the table of contents.
fn select(name: &str, chapters: &[ChapterEntry], files: &dyn Files) -> Result<ChapterEntry> {
    let path = name.trim_start_matches("./").trim_end_matches('/');
    let numbered = || chapters.get(name.parse::<usize>().ok()?.checked_sub(1)?);
    let in_folder = || chapters.iter().find(|entry| entry.path.starts_with(&format!("{path}/")));
    let listed =
        chapters.iter().find(|entry| entry.path == path).or_else(numbered).or_else(in_folder);

    let unlisted = || {
        let exists = course::is_markdown(path) && files.paths().iter().any(|known| known == path);
        exists
            .then(|| ChapterEntry { path: path.into(), title: course::chapter(path, files).title })
    };
    listed.cloned().or_else(unlisted).with_context(|| {
        format!(
            "the course has no chapter {name:?}; name a Markdown file in it, or a number from 1 to {}",
            chapters.len()
        )
    })
}

/// Prints the chapter that has just opened, or its last command.
fn print_step(report: &ChapterReport, output: &str) {
    let Some(command) = report.commands.last() else {
        return println!("# {}", report.chapter.title);
    };

    println!("$ {}", command.command);
    if !output.trim().is_empty() {
        println!("{}", output.trim_end());
    }
    if command.result != CommandResult::Ran {
        println!("[{}] {}", names(command.result).1, command.detail);
    }
}

fn print_summary(report: &ChapterReport, has_transcript: bool) {
    let commands: Vec<&CommandReport> = report.commands.iter().collect();
    println!("{} ({}): {}", report.chapter.title, report.chapter.path, tally(&commands));

    for command in commands.iter().filter(|_| !has_transcript) {
        if command.result != CommandResult::Ran {
            let first_line = command.command.lines().next().unwrap_or_default();
            println!("  {}: {first_line}\n    {}", names(command.result).1, command.detail);
        }
    }
    for omission in &report.omissions {
        println!("  not checked: {omission}");
    }
    for assumption in &report.assumptions {
        println!("  assumed: {assumption}");
    }
    if has_transcript {
        print!("\n");
    }
}

fn tally(commands: &[&CommandReport]) -> String {
    let mut parts = Vec::new();
    for (result, _, label) in RESULTS {
        match commands.iter().filter(|command| command.result == result).count() {
            0 => {}
            1 => parts.push(format!("1 {label}")),
            count => parts.push(format!("{count} {}", label.replace("needs", "need"))),
        }
    }
    if parts.is_empty() { "no commands".into() } else { parts.join(", ") }
}

/// Returns a result's name in JSON and its label in text.
fn names(result: CommandResult) -> (&'static str, &'static str) {
    let row = RESULTS.iter().find(|(known, ..)| *known == result);
    row.map(|(_, name, label)| (*name, *label)).expect("every result has names")
}

fn to_json(report: &ChapterReport) -> Json {
    let command_json = |command: &CommandReport| {
        let mut json = Json::object();
        json.set("command", command.command.as_str());
        json.set("result", names(command.result).0);
        json.set("detail", command.detail.as_str());
        json
    };
    let list =
        |texts: &[String]| Json::Array(texts.iter().map(|text| text.as_str().into()).collect());

    let mut json = Json::object();
    json.set("path", report.chapter.path.as_str());
    json.set("title", report.chapter.title.as_str());
    json.set("commands", Json::Array(report.commands.iter().map(command_json).collect()));
    json.set("assumptions", list(&report.assumptions));
    json.set("omissions", list(&report.omissions));
    json
}
