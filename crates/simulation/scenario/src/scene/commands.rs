//! Tells from a command line how a stage should wait for it and show it.

use cluster::Invocation;

/// Programs that are run for their output, although they may have an effect.
const CLIENTS: [&str; 6] = ["curl", "wget", "nslookup", "dig", "ping", "watch"];

/// Returns whether a line is known to leave the cluster as it is.
pub(super) fn only_reads(line: &str) -> bool {
    Invocation::all_in(line).iter().all(Invocation::is_read_only)
}

/// Returns whether a line is run for its output, and not for what the diagram then shows.
pub fn is_query(line: &str) -> bool {
    let asks = |command: &Invocation| {
        command.is_read_only()
            || CLIENTS.contains(&command.program.as_str())
            || command.kubectl_verb() == "exec"
            || ["dry-run", "help", "rm"].iter().any(|flag| command.has(flag))
    };

    let redirects_output = |word: &str| word.starts_with('>');
    if line.lines().next().unwrap_or_default().split_whitespace().any(redirects_output) {
        return false;
    }

    let commands = Invocation::all_in(line);
    commands.iter().any(asks) && commands.iter().filter(|command| command.is_api_client()).all(asks)
}

/// Returns whether a line only writes files from here-documents, or creates and enters directories.
pub(super) fn only_prepares_files(line: &str) -> bool {
    let prepares = |command: &Invocation| match command.program.as_str() {
        "cat" => command.operands.is_empty(),
        program => matches!(program, "mkdir" | "cd"),
    };
    Invocation::all_in(line).iter().all(prepares)
}

/// Returns whether a line is meant to run until it's interrupted.
pub(super) fn is_watch(line: &str) -> bool {
    let watches = |command: &Invocation| match (command.program.as_str(), command.kubectl_verb()) {
        ("watch", _) | (_, "attach" | "port-forward" | "proxy") => true,
        ("tail", _) => command.has("f"),
        (_, "get" | "events") => command.has("watch") || command.has("watch-only"),
        _ => command.has("follow"),
    };
    line.contains("while true") || Invocation::all_in(line).iter().any(watches)
}
