//! `orrery course check`: plays a course and prints the report.

use std::path::PathBuf;
use std::process::ExitCode;

use anyhow::{Context as _, Result, anyhow};
use api::Json;
use course::{Check, Files};
use protocol::{ChapterEntry, ChapterReport, ChapterVerdict, CommandReport, CommandResult};

/// The width of the verdicts' column.
const VERDICT_WIDTH: usize = 21;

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
            print_verdict(report);
            if args.transcript {
                print_notes(report);
                print!("\n");
            }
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
        println!("\nChapters: {}\n", tally_verdicts(check.reports()));
        check.reports().iter().filter(|_| !args.transcript).for_each(print_details);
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
        let exists =
            course::may_be_markdown(path) && files.paths().iter().any(|known| known == path);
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
    if command.result != CommandResult::Ran || !command.detail.is_empty() {
        println!("[{}] {}", label(command.outcome()), command.detail);
    }
}

/// Prints a chapter's verdict, with its first cause below it.
fn print_verdict(report: &ChapterReport) {
    let ChapterEntry { title, path } = &report.chapter;
    let verdict = report.verdict.map_or("", verdict_label);
    println!("{verdict:VERDICT_WIDTH$}  {title} ({path})");

    if let Some(cause) = report.first_cause() {
        println!("{:VERDICT_WIDTH$}    $ {}", "", first_line(cause));
    }
    if !report.reason.is_empty() {
        println!("{:VERDICT_WIDTH$}    {}", "", report.reason);
    }
}

/// Prints a chapter's counts, and the commands that its author should look at.
fn print_details(report: &ChapterReport) {
    let has_notes = !report.omissions.is_empty() || !report.assumptions.is_empty();
    if report.commands.is_empty() && report.unplayed_blocks == 0 && !has_notes {
        return;
    }

    let commands: Vec<&CommandReport> = report.commands.iter().collect();
    println!("{} ({}): {}", report.chapter.title, report.chapter.path, tally(&commands));
    for command in commands {
        if !matches!(command.outcome(), "ran" | "standIn" | "expected" | "consequence") {
            let part = if command.is_optional { " (optional)" } else { "" };
            let outcome = label(command.outcome());
            println!("  {outcome}{part}: {}", first_line(command));
            if !command.detail.is_empty() {
                println!("    {}", command.detail);
            }
        }
    }
    print_notes(report);
    print!("\n");
}

fn print_notes(report: &ChapterReport) {
    match report.unplayed_blocks {
        0 => {}
        1 => println!("  not played: 1 code block that mentions kubectl"),
        count => println!("  not played: {count} code blocks that mention kubectl"),
    }
    for omission in &report.omissions {
        println!("  not checked: {omission}");
    }
    for assumption in &report.assumptions {
        println!("  assumed: {assumption}");
    }
}

fn first_line(command: &CommandReport) -> &str {
    command.command.lines().next().unwrap_or_default()
}

fn tally(commands: &[&CommandReport]) -> String {
    let parts = CommandReport::OUTCOMES.into_iter().filter_map(|outcome| {
        let count = commands.iter().filter(|command| command.outcome() == outcome).count();
        counted(count, label(outcome))
    });

    let parts: Vec<String> = parts.collect();
    if parts.is_empty() { "no commands".into() } else { parts.join(", ") }
}

fn tally_verdicts(reports: &[ChapterReport]) -> String {
    let parts = ChapterVerdict::ALL.into_iter().filter_map(|verdict| {
        let count = reports.iter().filter(|report| report.verdict == Some(verdict)).count();
        counted(count, verdict_label(verdict))
    });
    parts.collect::<Vec<_>>().join(", ")
}

/// Puts a count before a label, whose verb agrees with it.
fn counted(count: usize, label: &str) -> Option<String> {
    let plural = label.replace("needs", "need").replace("works", "work").replace("fails", "fail");
    let label = if count == 1 { label } else { &plural };
    (count > 0).then(|| format!("{count} {}", label.replace("no commands", "without commands")))
}

fn verdict_label(verdict: ChapterVerdict) -> &'static str {
    match verdict {
        ChapterVerdict::Works => "works",
        ChapterVerdict::WorksWithStandIn => "works with a stand-in",
        ChapterVerdict::NeedsDownload => "needs a download",
        ChapterVerdict::NeedsRealCluster => "needs a real cluster",
        ChapterVerdict::Fails => "fails",
        ChapterVerdict::CantTell => "can't tell",
        ChapterVerdict::Reference => "for reference",
        ChapterVerdict::NoCommands => "no commands",
    }
}

/// Returns the label of one of [`CommandReport::OUTCOMES`].
fn label(outcome: &'static str) -> &'static str {
    match outcome {
        "standIn" => "used a stand-in",
        "expected" => "failed as announced",
        "download" => "needs a download",
        "unsupported" => "needs a real cluster",
        "consequence" => "blocked by the first cause",
        "skipped" => "not run",
        plain => plain,
    }
}

/// Returns a result's name in JSON.
fn result_name(result: CommandResult) -> &'static str {
    match result {
        CommandResult::Ran => "ran",
        CommandResult::Failed => "failed",
        CommandResult::NeedsRealCluster => "needsRealCluster",
        CommandResult::NotRun => "notRun",
    }
}

fn to_json(report: &ChapterReport) -> Json {
    let command_json = |command: &CommandReport| {
        let mut json = Json::object();
        json.set("command", command.command.as_str());
        json.set("result", result_name(command.result));
        json.set("detail", command.detail.as_str());
        json.set("finding", command.finding.name());
        json.set("optional", command.is_optional);
        json
    };
    let list =
        |texts: &[String]| Json::Array(texts.iter().map(|text| text.as_str().into()).collect());

    let mut json = Json::object();
    json.set("path", report.chapter.path.as_str());
    json.set("title", report.chapter.title.as_str());
    json.set("verdict", report.verdict.map_or("", ChapterVerdict::name));
    json.set("reason", report.reason.as_str());
    json.set("cause", report.cause.map_or(Json::Null, |index| i64::from(index).into()));
    json.set("unplayedBlocks", i64::from(report.unplayed_blocks));
    json.set("commands", Json::Array(report.commands.iter().map(command_json).collect()));
    json.set("assumptions", list(&report.assumptions));
    json.set("omissions", list(&report.omissions));
    json
}
