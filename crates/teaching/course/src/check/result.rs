//! Decides from a command's outcome whether it ran, and picks the message that says why it didn't.

use base::Url;
use base::words::edit_distance;
use cluster::report::{ErrorKind, ErrorReport};
use i18n::t;
use protocol::CommandResult;
use terminal::download::DownloadError;

use super::output;
use super::player::{COMMAND_MAX, End, Outcome};
use crate::commands;
use crate::files::is_among;
use crate::markdown::is_local_host;

const DETAIL_CHARS_MAX: usize = 500;
/// `kubectl` is here because authors repeat it by mistake.
const KUBECTL_COMMANDS: &str = "kubectl get describe create apply delete edit expose scale rollout \
    logs exec label annotate config explain patch replace port-forward cluster-info version";

/// How a command ended, and why.
pub(super) struct Judgment {
    pub result: CommandResult,
    /// The error, or the reason why the command wasn't run.
    pub detail: String,
    /// The kind that the program reported for that error.
    pub kind: ErrorKind,
}

impl Judgment {
    pub fn not_run(reason: &str) -> Judgment {
        Judgment { result: CommandResult::NotRun, detail: reason.into(), kind: ErrorKind::Other }
    }
}

/// Judges a command that was entered.
pub(super) fn judge(command: &str, outcome: &Outcome) -> Judgment {
    match outcome.end {
        End::WaitedForInput => return Judgment::not_run(t!("course-check-input")),
        End::HadNoShell => return Judgment::not_run(t!("course-check-no-shell")),
        End::Exited(_) | End::Continued | End::TimedOut => {}
    }

    let words = commands::words(command);
    let Some(Failure { message, kind }) = failure(&words, outcome) else {
        return Judgment {
            result: CommandResult::Ran,
            detail: String::new(),
            kind: ErrorKind::Other,
        };
    };

    // This decides only the exit code and a field of the JSON. A misspelled name fails on any cluster.
    let is_lacking = match &kind {
        ErrorKind::UnavailableProgram | ErrorKind::NotSimulated | ErrorKind::MissingRepository => {
            true
        }
        ErrorKind::DownloadNote => !words.iter().any(|word| is_local_address(word)),
        ErrorKind::UnknownProgram(name) => !commands::resembles_kubectl(name),
        ErrorKind::UnknownCommand(name) => !resembles(name, KUBECTL_COMMANDS.split(' ')),
        ErrorKind::UnknownResourceType(name) | ErrorKind::UnknownKind { kind: name, .. } => {
            !resembles(name, api::KINDS.iter().flat_map(|info| [info.plural, info.singular]))
        }
        _ => false,
    };
    let result = if is_lacking { CommandResult::NeedsRealCluster } else { CommandResult::Failed };

    // The terminal's advice is to download the file in the page, but only its host decides whether that works.
    let advice = DownloadError::NotRequested.to_string();
    let message = message.replace(&advice, t!("course-check-no-download"));
    Judgment { result, detail: shorten(&message), kind }
}

/// An error that a command printed.
struct Failure {
    message: String,
    kind: ErrorKind,
}

/// Returns a command's error, if it has one. An error that it discards, as with `2>/dev/null`, doesn't count.
fn failure(words: &[&str], outcome: &Outcome) -> Option<Failure> {
    let has_succeeded = matches!(outcome.end, End::Exited(0) | End::Continued);
    let lines: Vec<&str> =
        outcome.output.lines().map(str::trim).filter(|line| !line.is_empty()).collect();

    // The errors of containers also appear in their logs, so they count only if the command failed.
    let mut reports: Vec<&ErrorReport> = outcome.errors.iter().collect();
    if !has_succeeded {
        reports.extend(&outcome.cluster_errors);
    }
    reports.retain(|report| report.kind != ErrorKind::RemoteExit && is_shown(report, outcome));

    // A pipeline or a list can succeed in spite of an error.
    let reported = reports.iter().find(|report| !report.kind.is_note());
    let prints_text = words.iter().any(|word| is_among(word, "logs describe cat echo"));
    let printed = lines.iter().find(|line| output::starts_error(line));
    let printed = printed.filter(|_| !has_succeeded || !prints_text);

    let mut message = match (reported, printed) {
        (Some(report), _) => report.text.trim().to_owned(),
        (None, Some(line)) => line.to_string(),
        (None, None) if has_succeeded || is_answer(words, outcome.end) => return None,
        (None, None) => describe_end(&lines, outcome.end),
    };
    let mut kind = reported.map_or(ErrorKind::Other, |report| report.kind.clone());

    // A note explains the error, which may quote it.
    if let Some(note) = reports.iter().find(|report| report.kind.is_note()) {
        if !message.contains(note.text.trim()) {
            message = format!("{message}\n{}", note.text.trim());
        }
        let is_download = note.kind == ErrorKind::DownloadNote;
        kind = if is_download { ErrorKind::DownloadNote } else { ErrorKind::NotSimulated };
    } else if kind == ErrorKind::Other && output::names_gap(&message) {
        kind = ErrorKind::NotSimulated;
    }
    Some(Failure { message, kind })
}

fn is_shown(report: &ErrorReport, outcome: &Outcome) -> bool {
    let first_line = report.text.lines().next().unwrap_or_default().trim();
    !first_line.is_empty() && outcome.output.contains(first_line)
}

/// Returns whether a command answers a question with its exit code.
fn is_answer(words: &[&str], end: End) -> bool {
    match end {
        End::Exited(1) => words.iter().any(|word| is_among(word, "can-i diff")),
        End::Exited(3) => words.first() == Some(&"systemctl"),
        _ => false,
    }
}

/// Describes a failure for which no program reported an error.
fn describe_end(lines: &[&str], end: End) -> String {
    let End::Exited(code) = end else {
        return t!("course-check-timeout", seconds = COMMAND_MAX.as_secs());
    };

    let mut own_lines = lines.iter().filter(|line| !output::repeats_exit_code(line));
    let error = own_lines.clone().rfind(|line| output::is_error(line) || output::names_gap(line));
    match (error, own_lines.next_back()) {
        (Some(error), _) => error.to_string(),
        (None, Some(line)) => t!("course-check-exit-code-after", code, line = *line),
        (None, None) => t!("course-check-exit-code", code),
    }
}

/// Returns whether a word is a URL that isn't on the internet, such as one on `example.com`.
fn is_local_address(word: &str) -> bool {
    let url = Url::parse(word.trim_matches(['"', '\'']));
    url.scheme.is_some() && is_local_host(url.host)
}

/// Returns whether a name is at most one letter away from a built-in one. Another first letter makes it a
/// different name, such as Knative's `kservice`.
fn resembles<'a>(name: &str, mut built_in: impl Iterator<Item = &'a str>) -> bool {
    let name = name.to_lowercase();
    built_in.any(|known| {
        name.chars().next() == known.chars().next() && edit_distance(&name, known) <= 1
    })
}

fn shorten(message: &str) -> String {
    match message.char_indices().nth(DETAIL_CHARS_MAX) {
        Some((end, _)) => format!("{}…", &message[..end]),
        None => message.into(),
    }
}
