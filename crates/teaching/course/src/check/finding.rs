//! Decides what a command's result means for its chapter.

mod failure;

use cluster::report::ErrorKind;
use protocol::{ChapterReport, CommandResult, Finding};

use super::actions::{Expectation, Step};
use super::command_kind::{NETWORK_CLIENTS, has_word, is_dispensable, needs_cloud};
use super::player::Player;
use super::result::Judgment;
use super::stand_in::reads_stand_in;
use super::wording::has_name;
use super::{output, prerequisite, typo};
use crate::commands;
use crate::files::Files;
use failure::of_failure;

const WRITING_OPTIONS: &str = "POST -XPOST PUT -XPUT --data --post-data";

/// Returns the meaning of a command that was run and printed `printed`.
pub(super) fn of(
    command: &str,
    step: &Step,
    judgment: &Judgment,
    printed: &str,
    context: &Context<'_>,
    player: &mut Player,
) -> Finding {
    let words = commands::words(command);
    match judgment.result {
        CommandResult::Ran if reads_stand_in(&words, printed, player) => {
            // The text goes on to show what the request has changed, and a stand-in changes nothing.
            if has_word(&words, WRITING_OPTIONS) { Finding::RealCluster } else { Finding::StandIn }
        }
        CommandResult::Ran => Finding::None,
        CommandResult::NotRun if needs_cloud(command) => Finding::RealCluster,
        CommandResult::NotRun => Finding::Student,
        _ if is_dispensable(&words) => Finding::Harmless,
        _ if is_reached_otherwise(&words, printed, player) => {
            if player.stand_ins().is_empty() {
                Finding::Student
            } else {
                Finding::StandIn
            }
        }
        _ if needs_download(&words, judgment, context) => Finding::Download,
        _ if judgment.is_gap
            && !needs_cloud(command)
            && typo::has_unknown_word(&words, &judgment.kind) =>
        {
            Finding::Unclear
        }
        _ if judgment.is_gap => Finding::RealCluster,
        _ => of_failure(&words, step, judgment, printed, context, player),
    }
}

/// What came before a command.
pub(super) struct Context<'a> {
    /// The chapters so far. The last one is the command's.
    pub reports: &'a [ChapterReport],
    pub files: &'a dyn Files,
    pub prose: &'a str,
    /// Whether the chapter has left a change to the student, which the check didn't make.
    pub has_open_task: bool,
}

impl Context<'_> {
    fn earlier_chapters(&self) -> &[ChapterReport] {
        &self.reports[..self.reports.len().saturating_sub(1)]
    }
}

/// Returns whether a command that succeeded shows at once that the text was wrong to promise an error.
///
/// `kubectl apply` doesn't: it succeeds, and its Pod fails later.
pub(super) fn should_have_failed(command: &str, step: &Step, printed: &str) -> bool {
    let words = commands::words(command);
    step.expectation == Expectation::Failure
        && (has_word(&words, NETWORK_CLIENTS) || has_word(&words, "exec wait status"))
        && !command.contains(['|', ';'])
        && !printed.lines().any(output::is_error)
        && !output::has_error_status(printed)
}

/// Returns whether a request failed only because the student's cluster publishes its target elsewhere,
/// as Docker Desktop does on localhost.
fn is_reached_otherwise(words: &[&str], printed: &str, player: &mut Player) -> bool {
    if !matches!(words, ["curl" | "wget", ..])
        || player.is_in_shell()
        || !output::is_unreachable(printed)
    {
        return false;
    }

    let published = player.query("kubectl get services,ingresses --all-namespaces");
    let mut entries = published.lines().filter(|line| !line.contains("ClusterIP"));

    let addresses = words[1..].iter().flat_map(|word| word.split(['/', ':', '"', '\'']));
    let is_address =
        |part: &&str| part.contains('.') || part.parse::<u16>().is_ok_and(|port| port >= 80);
    let addresses: Vec<&str> = addresses.filter(is_address).collect();

    entries.any(|line| line.split([' ', ',', ':', '/']).any(|part| addresses.contains(&part)))
}

/// Returns whether a command failed for lack of something that the check doesn't download.
fn needs_download(words: &[&str], judgment: &Judgment, context: &Context<'_>) -> bool {
    if let ErrorKind::UnknownKind { api_version, .. } = &judgment.kind {
        return judgment.lacks_internet
            || judgment.is_gap
                && prerequisite::lacks_download(api_version, context.earlier_chapters());
    }

    // Students can allow the download of a repository only if the course gives its address.
    if judgment.kind == ErrorKind::MissingRepository {
        let alias = output::missing_repository(&judgment.detail);
        let adds = |line: &str| {
            line.contains("repo add ") && alias.is_none_or(|alias| has_name(line, alias))
        };
        let mut texts = context.files.paths().iter().filter_map(|path| context.files.read(path));
        return texts.any(|text| text.lines().any(adds));
    }

    let names_download =
        words.iter().any(|word| word.starts_with("github.com/") || word.contains("/Downloads/"));
    // The page can't download from an OCI registry, even if students allow it.
    let uses_repository = matches!(words, ["helm", "repo" | "search" | "dependency", ..])
        && !words.iter().any(|word| word.starts_with("oci://"));

    judgment.lacks_internet
        || names_download && !judgment.is_gap
        || judgment.result == CommandResult::NeedsRealCluster && uses_repository
}
