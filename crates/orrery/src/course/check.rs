//! `orrery course check`: plays a course and prints the report.

use std::path::PathBuf;
use std::process::ExitCode;

use anyhow::{Context as _, Result, anyhow};
use course::{Check, Files, report};
use protocol::ChapterEntry;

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
    /// Take the exit code from the verdicts, for CI: 1 only if a chapter has the verdict "fails", a
    /// scene can't be played, or a part of the course exceeds a limit.
    #[arg(long, conflicts_with = "starter")]
    verdicts: bool,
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
        if is_text {
            for report in &check.reports()[printed_chapters..finished] {
                print!("{}", report::chapter(report));
            }
        }
        printed_chapters = finished;
        if !is_running {
            break;
        }

        if args.transcript
            && let Some(report) = check.reports().last()
        {
            print!("{}", report::step(report, check.output()));
        }
    }

    let reports = check.reports();
    if args.starter {
        for omission in reports.iter().flat_map(|report| &report.omissions) {
            eprintln!("not checked: {omission}");
        }
        print!("{}", check.starter());
        return Ok(ExitCode::SUCCESS);
    } else if args.json {
        println!("{}", report::json(reports));
    } else {
        print!("{}", report::summary(reports));
    }

    let has_passed =
        if args.verdicts { report::verdicts_pass(reports) } else { report::commands_pass(reports) };
    Ok(ExitCode::from(u8::from(!has_passed)))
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
