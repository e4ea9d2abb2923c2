//! Writes a check's report as text or JSON, for `orrery` and for the npm package.

use api::Json;
use protocol::{
    ChapterEntry, ChapterReport, ChapterVerdict, CommandReport, CommandResult, LabReport,
};

/// The width of the verdicts' column.
const VERDICT_WIDTH: usize = 21;

/// Returns whether the check was complete and no command failed, not even as announced.
pub fn commands_pass(reports: &[ChapterReport]) -> bool {
    let mut commands = reports.iter().flat_map(|report| &report.commands);
    is_complete(reports) && commands.all(|command| command.result != CommandResult::Failed)
}

/// Returns whether the check was complete and no chapter or lab has the verdict "fails".
pub fn verdicts_pass(reports: &[ChapterReport]) -> bool {
    let chapters = reports.iter().filter_map(|report| report.verdict);
    is_complete(reports)
        && chapters.chain(lab_verdicts(reports)).all(|it| it != ChapterVerdict::Fails)
}

/// Returns the whole report as JSON.
pub fn json(reports: &[ChapterReport]) -> String {
    Json::Array(reports.iter().map(to_json).collect()).pretty()
}

/// Returns what follows the verdicts: the totals, and optionally each chapter's details.
pub fn summary(reports: &[ChapterReport], has_details: bool) -> String {
    let chapters: Vec<_> = reports.iter().filter_map(|report| report.verdict).collect();
    let mut text = format!("\nChapters: {}\n", tally_verdicts(&chapters));
    let labs = lab_verdicts(reports);
    if !labs.is_empty() {
        text += &format!("Labs within chapters: {}\n", tally_verdicts(&labs));
    }
    text.push('\n');

    if has_details {
        text.extend(reports.iter().map(details));
    }
    let commands: Vec<_> = reports.iter().flat_map(|report| &report.commands).collect();
    text += &format!("Total: {}\n", tally(&commands));
    if !is_complete(reports) {
        text += "The check is incomplete: see \"not checked\" above.\n";
    }
    text
}

/// Returns the chapter that has just opened, or its last command.
pub fn step(report: &ChapterReport, output: &str) -> String {
    let Some(command) = report.commands.last() else {
        return format!("# {}\n", report.chapter.title);
    };

    let mut lines = vec![format!("$ {}", command.command)];
    if !output.trim().is_empty() {
        lines.push(output.trim_end().into());
    }
    if command.result != CommandResult::Ran || !command.detail.is_empty() {
        lines.push(format!("[{}] {}", label(command.outcome()), command.detail));
    }
    terminated(&lines)
}

/// Returns the verdicts of a chapter and its labs, each with its first cause below it.
pub fn verdict(report: &ChapterReport) -> String {
    let explain = |cause: Option<u32>, reason: &str| {
        let command = cause.and_then(|index| report.commands.get(index as usize));
        let command = command.map(|it| format!("$ {}", first_line(it))).unwrap_or_default();
        let lines = [command.as_str(), reason].into_iter().filter(|line| !line.is_empty());
        lines.map(|line| format!("{:VERDICT_WIDTH$}    {line}", "")).collect::<Vec<_>>()
    };

    let ChapterEntry { title, path } = &report.chapter;
    let verdict = report.verdict.map_or("", verdict_label);
    let mut lines = vec![format!("{verdict:VERDICT_WIDTH$}  {title} ({path})")];
    lines.extend(explain(report.cause, &report.reason));

    for lab in &report.labs {
        lines.push(format!("{:VERDICT_WIDTH$}  - {}", verdict_label(lab.verdict), lab.title));
        lines.extend(explain(lab.cause, &lab.reason));
    }
    terminated(&lines)
}

/// Returns a chapter's counts, and the commands that its author should look at.
fn details(report: &ChapterReport) -> String {
    let has_notes = !report.omissions.is_empty() || !report.assumptions.is_empty();
    if report.commands.is_empty() && report.unplayed_blocks == 0 && !has_notes {
        return String::new();
    }

    let commands: Vec<&CommandReport> = report.commands.iter().collect();
    let mut lines =
        vec![format!("{} ({}): {}", report.chapter.title, report.chapter.path, tally(&commands))];
    for command in commands {
        if !matches!(command.outcome(), "ran" | "standIn" | "expected" | "consequence") {
            let part = if command.is_optional { " (optional)" } else { "" };
            let outcome = label(command.outcome());
            lines.push(format!("  {outcome}{part}: {}", first_line(command)));
            if !command.detail.is_empty() {
                lines.push(format!("    {}", command.detail));
            }
        }
    }
    terminated(&lines) + &notes(report) + "\n"
}

/// Returns what the check left out or assumed in a chapter.
pub fn notes(report: &ChapterReport) -> String {
    let mut lines = Vec::new();
    match report.unplayed_blocks {
        0 => {}
        1 => lines.push("  not played: 1 code block that mentions kubectl".to_owned()),
        count => lines.push(format!("  not played: {count} code blocks that mention kubectl")),
    }
    for omission in &report.omissions {
        lines.push(format!("  not checked: {omission}"));
    }
    for assumption in &report.assumptions {
        lines.push(format!("  assumed: {assumption}"));
    }
    terminated(&lines)
}

fn terminated(lines: &[String]) -> String {
    lines.iter().flat_map(|line| [line.as_str(), "\n"]).collect()
}

fn is_complete(reports: &[ChapterReport]) -> bool {
    reports.iter().all(|report| report.omissions.is_empty())
}

fn lab_verdicts(reports: &[ChapterReport]) -> Vec<ChapterVerdict> {
    reports.iter().flat_map(|report| &report.labs).map(|lab| lab.verdict).collect()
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

fn tally_verdicts(verdicts: &[ChapterVerdict]) -> String {
    let parts = ChapterVerdict::ALL.into_iter().filter_map(|verdict| {
        let count = verdicts.iter().filter(|it| **it == verdict).count();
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
        ChapterVerdict::WorksWithHelp => "works with help",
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
    let lab_json = |lab: &LabReport| {
        let mut json = Json::object();
        json.set("title", lab.title.as_str());
        json.set("verdict", lab.verdict.name());
        json.set("reason", lab.reason.as_str());
        json.set("cause", lab.cause.map_or(Json::Null, |index| i64::from(index).into()));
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
    json.set("labs", Json::Array(report.labs.iter().map(lab_json).collect()));
    json.set("unplayedBlocks", i64::from(report.unplayed_blocks));
    json.set("commands", Json::Array(report.commands.iter().map(command_json).collect()));
    json.set("assumptions", list(&report.assumptions));
    json.set("omissions", list(&report.omissions));
    json
}
