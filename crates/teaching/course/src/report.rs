//! Writes a check's report as text or JSON, for `orrery` and for the npm package.

use api::Json;
use protocol::{
    ChapterEntry, ChapterReport, ChapterVerdict, CommandReport, CommandResult, EntryKind,
    LabReport, ReportEntry, Tally,
};

/// Returns whether the check was complete and no command failed, not even as announced.
pub fn commands_pass(reports: &[ChapterReport]) -> bool {
    let mut commands = reports.iter().flat_map(|report| &report.commands);
    is_complete(reports) && commands.all(|command| command.result != CommandResult::Failed)
}

/// Returns whether the check was complete and no chapter has the verdict "fails".
pub fn verdicts_pass(reports: &[ChapterReport]) -> bool {
    is_complete(reports) && !reports.iter().any(fails)
}

/// Returns the whole report as JSON.
pub fn json(reports: &[ChapterReport]) -> String {
    Json::Array(reports.iter().map(chapter_json).collect()).pretty()
}

/// Returns a chapter's counts, and a list of what failed, wasn't played or was assumed.
pub fn chapter(report: &ChapterReport) -> String {
    let ChapterEntry { title, path } = &report.chapter;
    let summary = match report.verdict {
        Some(ChapterVerdict::Reference) => report.reason.clone(),
        _ => counts(Tally::of(std::slice::from_ref(report))),
    };
    let mut lines = vec![format!("{title} ({path}): {summary}")];

    for entry in &report.entries {
        let place = entry.line.map_or(path.clone(), |line| format!("{path}:{line}"));
        lines.push(format!("  {place}: {}: {}", label(entry.kind), entry.first_line()));
        let message = entry.message.lines().filter(|line| !line.is_empty());
        lines.extend(message.map(|line| format!("    {line}")));
    }
    for omission in &report.omissions {
        lines.push(format!("  not checked: {omission}"));
    }
    for assumption in &report.assumptions {
        lines.push(format!("  note: {assumption}"));
    }
    terminated(&lines)
}

/// Returns what follows the chapters: the totals, and why the check doesn't pass.
pub fn summary(reports: &[ChapterReport]) -> String {
    let mut text = format!("\nTotal: {}\n", counts(Tally::of(reports)));

    let failing = reports.iter().filter(|report| fails(report));
    let paths: Vec<&str> = failing.map(|report| report.chapter.path.as_str()).collect();
    if !paths.is_empty() {
        text += &format!("These chapters don't pass with --verdicts: {}\n", paths.join(", "));
    }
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
    match command.result {
        CommandResult::Ran => {}
        CommandResult::NotRun => lines.push(format!("[not played] {}", command.detail)),
        CommandResult::Failed | CommandResult::NeedsRealCluster => lines.push("[failed]".into()),
    }
    terminated(&lines)
}

fn terminated(lines: &[String]) -> String {
    lines.iter().flat_map(|line| [line.as_str(), "\n"]).collect()
}

fn is_complete(reports: &[ChapterReport]) -> bool {
    reports.iter().all(|report| report.omissions.is_empty())
}

fn fails(report: &ChapterReport) -> bool {
    report.verdict == Some(ChapterVerdict::Fails)
}

fn counts(tally: Tally) -> String {
    let labeled = [
        (tally.ran, "ran"),
        (tally.failed, label(EntryKind::Failed)),
        (tally.not_played, label(EntryKind::NotPlayed)),
        (tally.stuck_pods, label(EntryKind::StuckPod)),
    ];
    let present = labeled.into_iter().filter(|(count, _)| *count > 0);
    let parts: Vec<String> = present.map(|(count, label)| format!("{count} {label}")).collect();
    if parts.is_empty() { "nothing to run".into() } else { parts.join(", ") }
}

fn label(kind: EntryKind) -> &'static str {
    match kind {
        EntryKind::Failed => "failed",
        EntryKind::NotPlayed => "not played",
        EntryKind::StuckPod => "stuck",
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

fn chapter_json(report: &ChapterReport) -> Json {
    let list =
        |texts: &[String]| Json::Array(texts.iter().map(|text| text.as_str().into()).collect());

    let mut json = Json::object();
    json.set("path", report.chapter.path.as_str());
    json.set("title", report.chapter.title.as_str());
    json.set("verdict", report.verdict.map_or("", ChapterVerdict::name));
    json.set("reason", report.reason.as_str());
    json.set("cause", number_json(report.cause));
    json.set("labs", Json::Array(report.labs.iter().map(lab_json).collect()));
    json.set("unplayedBlocks", i64::from(report.unplayed_blocks));
    json.set("commands", Json::Array(report.commands.iter().map(command_json).collect()));
    json.set("entries", Json::Array(report.entries.iter().map(entry_json).collect()));
    json.set("assumptions", list(&report.assumptions));
    json.set("omissions", list(&report.omissions));
    json
}

fn lab_json(lab: &LabReport) -> Json {
    let mut json = Json::object();
    json.set("title", lab.title.as_str());
    json.set("verdict", lab.verdict.name());
    json.set("reason", lab.reason.as_str());
    json.set("cause", number_json(lab.cause));
    json
}

fn command_json(command: &CommandReport) -> Json {
    let mut json = Json::object();
    json.set("command", command.command.as_str());
    json.set("line", number_json(command.line));
    json.set("result", result_name(command.result));
    json.set("detail", command.detail.as_str());
    json.set("finding", command.finding.name());
    // The check treats no command as optional, but programs may read the field.
    json.set("optional", false);
    json
}

fn entry_json(entry: &ReportEntry) -> Json {
    let mut json = Json::object();
    json.set("kind", entry.kind.name());
    json.set("line", number_json(entry.line));
    json.set("code", entry.code.as_str());
    json.set("message", entry.message.as_str());
    json
}

fn number_json(number: Option<u32>) -> Json {
    number.map_or(Json::Null, |number| i64::from(number).into())
}
