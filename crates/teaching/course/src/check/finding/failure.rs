//! Decides whether a command's error is harmless, expected by the text, or a fault of the course.

use cluster::report::ErrorKind;
use protocol::{CommandReport, CommandResult, Finding};

use super::Context;
use crate::check::actions::{Expectation, Role, Step};
use crate::check::command_kind::{NETWORK_CLIENTS, changes_state, has_word, is_reading};
use crate::check::player::Player;
use crate::check::result::Judgment;
use crate::check::stand_in::{names_stand_in, reads_stand_in};
use crate::check::wording::{expects_status, has_name, mentions_failure};
use crate::check::{output, prerequisite};
use crate::files::is_among;

const HOST_PROGRAMS: &str =
    "systemctl sysctl modprobe swapoff mount service crictl etcdctl ssh scp docker podman";

/// Returns the meaning of an error that no download or gap in the simulator explains.
pub(super) fn of_failure(
    words: &[&str],
    step: &Step,
    judgment: &Judgment,
    printed: &str,
    context: &Context<'_>,
    player: &mut Player,
) -> Finding {
    let has = |list: &str| has_word(words, list);
    let (reason, name) = match &judgment.kind {
        ErrorKind::Rejected(rejection) => (rejection.reason.as_str(), rejection.name.as_str()),
        _ => ("", ""),
    };
    let is_missing = reason == "NotFound";
    let is_search = has("grep egrep") && !printed.lines().any(output::is_error);

    let earlier = context.reports.last().map_or(&[][..], |report| &report.commands);
    let was_deleted = |name: &str| {
        earlier.iter().any(|it| it.command.contains(" delete ") && has_name(&it.command, name))
    };

    // Outside a cleanup or a reset at the start, the text counts on the object being there.
    let misses_target = is_missing
        && has("delete")
        && !step.is_optional()
        && !was_deleted(name)
        && earlier.iter().any(|it| changes_state(&it.command) && !it.command.contains(" delete "));

    // Either way, the cluster is now as the text wants it.
    if reason == "AlreadyExists"
        || output::already_exists(&judgment.detail)
        || has("delete uninstall rm kill pkill")
            && !misses_target
            && !judgment.has_timed_out
            && !matches!(judgment.kind, ErrorKind::UnknownFlag(_))
            && (is_missing || reason.is_empty() || name == "default")
    {
        return Finding::Harmless;
    }

    let was_removed = earlier.iter().any(|report| {
        let is_removal = report.command.contains(" delete ") || report.finding == Finding::Expected;
        is_removal && (has_name(&report.command, name) || has_name(&report.detail, name))
    });
    let tests_permission = reason == "Forbidden"
        && words
            .iter()
            .any(|word| ["--as", "--context", "--token"].iter().any(|it| word.starts_with(it)));
    let meets_stuck_pod = has("rollout wait logs")
        && player.stuck_pods.iter().any(|pod| expects_status(context.prose, &pod.status));

    let handles_error = words.iter().any(|word| word.contains("$?"))
        || words.windows(2).any(|pair| pair[0] == "||" && is_among(pair[1], "true echo"));

    // A text that corrects a manifest field by field stops announcing each rejection.
    let is_same =
        |it: &&CommandReport| it.finding == Finding::Expected && has_name(&it.detail, name);
    let is_repeated = reason == "Forbidden" && earlier.iter().filter(is_same).count() > 1;

    // Talk of errors doesn't excuse a missing file or object, or a version that no cluster has.
    let is_outdated =
        matches!(judgment.kind, ErrorKind::UnknownKind { .. } | ErrorKind::UnknownFlag(_));
    let is_announced = match step.expectation {
        Expectation::Success => false,
        Expectation::PossibleFailure => {
            let lacks_input = matches!(judgment.kind, ErrorKind::MissingFile(_));
            !is_outdated && !lacks_input && (!is_missing || has("get"))
        }
        Expectation::Failure => true,
    };

    // Talk of errors is about the cluster. Another program's line may be part of a quoted log.
    let is_about_cluster =
        has("kubectl k helm docker podman ssh") || has(NETWORK_CLIENTS) || player.is_in_shell();
    if is_announced && step.expectation == Expectation::PossibleFailure && !is_about_cluster {
        return Finding::Unclear;
    }

    if is_announced
        || is_missing && was_removed && (is_reading(words) || step.role == Role::Verification)
        || is_repeated
        || tests_permission
        || handles_error
        || meets_stuck_pod
    {
        return Finding::Expected;
    }

    // A lab about NetworkPolicy shows blocked requests throughout, without announcing each.
    if has(NETWORK_CLIENTS)
        && output::has_timed_out(printed)
        && mentions_failure(context.prose)
        && !player.names("networkpolicies --all-namespaces").is_empty()
    {
        return Finding::Expected;
    }

    let lacks_tunnel = earlier
        .iter()
        .any(|it| it.finding == Finding::Student && it.command.contains("port-forward"));
    if has(NETWORK_CLIENTS) && (lacks_tunnel || has_example_address(words)) {
        return Finding::Student;
    }

    if reason.is_empty() && reads_stand_in(words, printed, player) {
        // A search in an invented response finds nothing, but the request has worked.
        return if is_search { Finding::StandIn } else { Finding::RealCluster };
    }

    if is_search {
        // A text that speaks of what the search looks for probably relies on a match.
        let mut arguments = words.iter().skip_while(|word| !is_among(word, "grep egrep")).skip(1);
        let pattern = arguments.find(|word| !word.starts_with('-')).copied().unwrap_or_default();
        let pattern = pattern.trim_matches(['"', '\'']).to_lowercase();
        let is_needed = has_name(&context.prose.to_lowercase(), &pattern)
            && !has("-v")
            && !was_deleted(&pattern);
        return if is_needed { Finding::Unclear } else { Finding::Harmless };
    }

    let program = words.first().copied().unwrap_or_default();
    let is_about_host = is_among(program, HOST_PROGRAMS)
        || !has("kubectl k")
            && words.iter().any(|word| word.starts_with("/etc/"))
            && !player.is_in_shell();
    let enters_stand_in = (has("cp") || has("exec") && has("--"))
        && reason.is_empty()
        && names_stand_in(words, player)
        && !has(NETWORK_CLIENTS);
    if is_about_host || enters_stand_in {
        return Finding::RealCluster;
    }

    let missing = if is_missing { Some(name) } else { output::missing_release(&judgment.detail) };
    let inherited = |name| prerequisite::of_object(name, context.earlier_chapters(), context.files);
    if let Some(finding) = missing.and_then(inherited) {
        return finding;
    }

    // The text may have asked for the object in words.
    let is_task = if misses_target {
        !earlier.iter().any(|it| it.result == CommandResult::Ran && has_name(&it.command, name))
    } else {
        is_missing && has_name(context.prose, name) && !was_removed
    };

    // A trainer may have prepared the namespace.
    let lacks_namespace = is_missing
        && !was_removed
        && !is_reading(words)
        && matches!(&judgment.kind, ErrorKind::Rejected(it) if it.kind == "namespaces");

    let is_unclear = context.has_open_task || is_task || lacks_namespace || program == "cd";
    if is_unclear && !is_outdated { Finding::Unclear } else { Finding::Failure }
}

/// Returns whether a command has an IP address, which in a text is one from the author's cluster.
fn has_example_address(words: &[&str]) -> bool {
    let mut parts = words.iter().flat_map(|word| word.split(['/', ':']));
    parts
        .any(|part| part.parse::<core::net::Ipv4Addr>().is_ok_and(|address| !address.is_loopback()))
}
