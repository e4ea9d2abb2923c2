//! Reads and writes the command lines of a solution.

use api::json::Json;
use cluster::Invocation;
pub(crate) use course::here_document::with_stdin;
pub(crate) use protocol::shell_word as quote;

use crate::is_among;

/// Returns a line's first command, with its here-document as one more word. A recorded shell gets
/// its commands that way.
pub(crate) fn with_script(line: &str) -> Invocation {
    let mut command = Invocation::first_in(line);
    command.words.extend(stdin(line).map(str::to_owned));
    command
}

/// Returns whether a command tests the cluster's behavior, in which case failing can be its point.
pub(crate) fn is_test(line: &str) -> bool {
    let command = with_script(line);
    let has_client = command.flat_words().iter().any(|word| is_among(word, "curl wget"));
    match command.kubectl_verb() {
        "auth" => command.operand(0) == "can-i",
        "exec" => has_client,
        "run" => has_client && command.has("rm"),
        _ => is_among(&command.program, "curl wget"),
    }
}

/// Returns a short name for a command, such as `kubectl expose`.
pub(crate) fn label(line: &str) -> String {
    let command = Invocation::all_in(line).into_iter().find(|it| !it.program.is_empty());
    let Invocation { program, verb, .. } = command.unwrap_or_default();
    format!("{program} {verb}").trim_end().into()
}

/// Returns the commands that ran for the last entry of a cluster's log.
pub(crate) fn last_run(cluster: &cluster::Cluster) -> impl Iterator<Item = &Invocation> {
    cluster.invocations().of_command(cluster.log().len() as u32)
}

/// Formats labels as a selector, without those that differ between runs.
pub(crate) fn selector(labels: Option<&Json>) -> String {
    let mut pairs = Vec::new();
    for (key, value) in labels.map(Json::fields).unwrap_or_default() {
        let value = value.as_str().unwrap_or_default();
        let is_revision = key.ends_with("-hash") || key.ends_with("-generation");
        if !is_revision && !crate::run_specific::is_run_specific(value) {
            pairs.push(format!("{key}={value}"));
        }
    }
    pairs.join(",")
}

/// Returns the text of a command's here-document.
pub fn stdin(command: &str) -> Option<&str> {
    let (_, rest) = command.split_once("<<")?.1.split_once('\n')?;
    Some(rest.trim_end().rsplit_once('\n')?.0)
}

/// Returns the file that a command writes from a here-document.
pub fn written_file(command: &str) -> Option<&str> {
    let (path, _) = command.lines().next()?.split_once("cat > ")?.1.split_once(" <<")?;
    Some(path.trim_start_matches("~/").trim_matches('\''))
}
