//! Decides from a command's outcome whether it ran, failed or needs a real cluster.

use base::Url;
use i18n::t;
use protocol::CommandResult;

use super::player::{COMMAND_MAX, End, Outcome};
use super::typo::is_typo;
use crate::commands;
use crate::markdown::is_local_host;

/// What the terminal prints about a program that it lacks. A pipeline can succeed in spite of it.
const MISSING_PROGRAM: [&str; 2] = [" is not available in this terminal", ": command not found"];
/// Parts of the errors about an add-on or a feature that Orrery lacks.
const MISSING_FEATURE: [&str; 6] = [
    "no matches for kind",
    "doesn't have a resource type",
    "the simulator",
    "not simulated",
    "isn't simulated",
    "for \"kubectl\"",
];
/// Helm's errors after a `helm repo add` that needed the internet.
const MISSING_REPOSITORY: [&str; 2] = [": repo ", "no repositories"];
/// How the errors of kubectl, Helm and curl start.
const ERROR_PREFIXES: [&str; 4] = ["error: ", "Error from server", "Error: ", "curl: ("];
const DETAIL_CHARS_MAX: usize = 300;

/// Returns the result of a command, and the error or reason.
pub(super) fn judge(command: &str, outcome: &Outcome) -> (CommandResult, String) {
    let words = commands::words(command);
    let has_succeeded = matches!(outcome.end, End::Exited(0) | End::Continued);

    // The errors in logs and descriptions are those of the application.
    let mut first_stage = words.iter().take_while(|word| **word != "|");
    let prints_logs = first_stage.any(|word| matches!(*word, "logs" | "describe" | "cat"));
    let is_relevant = |line: &&str| {
        let is_hidden_by_pipe = words.contains(&"|") && line.starts_with("Error from server");
        !line.is_empty() && (!has_succeeded || !prints_logs || is_hidden_by_pipe)
    };
    let lines: Vec<&str> = outcome.output.lines().map(str::trim).filter(is_relevant).collect();
    let find =
        |parts: &[&str]| lines.iter().find(|line| parts.iter().any(|part| line.contains(part)));
    if let Some(line) = find(&MISSING_PROGRAM) {
        let result =
            if is_typo(line) { CommandResult::Failed } else { CommandResult::NeedsRealCluster };
        return (result, shorten(line));
    }

    // `kubectl auth can-i` and `diff` answer a question with their exit code.
    let is_answer = outcome.end == End::Exited(1)
        && words.iter().any(|word| matches!(*word, "can-i" | "diff"))
        && !lines.iter().any(|line| line.starts_with("diff: "));
    let detail = match (outcome.end, first_error(&lines)) {
        (End::WaitedForInput, _) => {
            return (CommandResult::NotRun, t!("course-check-input").into());
        }
        (End::HadNoShell, _) => return (CommandResult::NotRun, t!("course-check-no-shell").into()),
        (_, Some(error)) => error,
        _ if has_succeeded || is_answer => return (CommandResult::Ran, String::new()),
        (End::Exited(code), None) => {
            let last_line = lines.iter().rfind(|line| !line.starts_with("command terminated"));
            last_line.map_or_else(|| t!("course-check-exit-code", code), |line| shorten(line))
        }
        (_, None) => t!("course-check-timeout", seconds = COMMAND_MAX.as_secs()),
    };

    if names_authors_pod(&detail, &words) {
        return (CommandResult::NotRun, t!("course-check-placeholder").into());
    }

    // A container without a published port may be a server too, which the student interrupts.
    if matches!(words[..], ["docker" | "podman", "run", ..])
        && !matches!(outcome.end, End::Exited(_))
        && first_error(&lines).is_none()
    {
        return (CommandResult::Ran, String::new());
    }

    match find(&MISSING_FEATURE).filter(|line| !is_typo(line)) {
        Some(line) => (CommandResult::NeedsRealCluster, shorten(line)),
        None if downloads(&words) || find(&MISSING_REPOSITORY).is_some() => {
            (CommandResult::NeedsRealCluster, detail)
        }
        None => (CommandResult::Failed, detail),
    }
}

/// Returns the first error, with its next line if it ends with a colon.
fn first_error(lines: &[&str]) -> Option<String> {
    let is_error = |line: &&str| ERROR_PREFIXES.iter().any(|prefix| line.starts_with(prefix));
    let error = &lines[lines.iter().position(is_error)?..];
    let length = if error[0].ends_with(':') { error.len().min(2) } else { 1 };
    Some(shorten(&error[..length].join(" ")))
}

/// Returns whether an error is about a Pod with a generated name that the command spells out.
fn names_authors_pod(error: &str, words: &[&str]) -> bool {
    let name = error.split_once("pods \"").and_then(|(_, rest)| rest.split_once("\" not found"));
    name.is_some_and(|(name, _)| {
        words.iter().any(|word| word.contains(name))
            && name.rsplit_once('-').is_some_and(|(_, suffix)| commands::is_random_suffix(suffix))
    })
}

/// Returns whether a command needs the internet.
fn downloads(words: &[&str]) -> bool {
    let is_remote = |word: &&str| {
        let url = Url::parse(word.trim_matches(['"', '\'']));
        url.scheme.is_some() && !is_local_host(url.host) && url.host.contains(char::is_alphabetic)
    };
    matches!(words, ["helm", "repo", ..]) || words.iter().any(is_remote)
}

fn shorten(line: &str) -> String {
    line.chars().take(DETAIL_CHARS_MAX).collect()
}
