//! Reads and writes the command lines of a solution.

use api::KindInfo;
use api::json::Json;
use base::words::shell_quote;

use crate::is_among;

/// The kubectl flags that can stand before the verb and take a separate value.
const VALUE_FLAGS: &str = "-n --namespace --context --as -c --container -o -l -f";

/// Splits a command line at spaces, without quotes. Substitutions aren't expanded.
pub(crate) fn words(line: &str) -> Vec<&str> {
    line.split_whitespace().map(|word| word.trim_matches(['\'', '"', ';'])).collect()
}

/// Returns the program and the arguments that aren't flags, up to a pipe or `--`.
pub(crate) fn operands(line: &str) -> Vec<&str> {
    let mut operands = Vec::new();
    let mut words = words(line.lines().next().unwrap_or_default()).into_iter();

    while let Some(word) = words.next().filter(|word| !is_among(word, "-- | > >> && ||")) {
        if is_among(word, VALUE_FLAGS) {
            words.next();
        } else if !word.starts_with('-') {
            operands.push(word);
        }
    }
    operands
}

/// Returns the verb of a kubectl command, or an empty string for another program.
pub(crate) fn kubectl_verb(line: &str) -> &str {
    match operands(line)[..] {
        ["kubectl" | "k", verb, ..] => verb,
        _ => "",
    }
}

/// Returns the value of the first of the space-separated `flags` that a command has.
pub(crate) fn flag<'a>(line: &'a str, flags: &str) -> Option<&'a str> {
    let words = words(line);
    words.iter().enumerate().find_map(|(index, word)| match word.split_once('=') {
        Some((name, value)) => is_among(name, flags).then_some(value),
        None => words.get(index + 1).copied().filter(|_| is_among(word, flags)),
    })
}

/// Returns whether a command tests the cluster's behavior, in which case failing can be its point.
pub(crate) fn is_test(line: &str) -> bool {
    let verb = kubectl_verb(line);
    let is_temporary = verb == "run" && line.contains("--rm");
    let words = words(line);
    let runs_client = match verb == "exec" || is_temporary {
        true => words.iter().any(|word| is_among(word, "curl wget")),
        false => words.first().is_some_and(|word| is_among(word, "curl wget")),
    };
    runs_client || verb == "auth" && words.contains(&"can-i")
}

/// Returns a short name for a command, such as `kubectl expose`.
pub(crate) fn label(line: &str) -> String {
    let operands = operands(line);
    let has_verb = operands.first().is_some_and(|program| is_among(program, "kubectl k helm"));
    operands[..operands.len().min(1 + usize::from(has_verb))].join(" ")
}

/// Finds a built-in kind by any name that kubectl accepts.
pub(crate) fn kind_named(word: &str) -> Option<&'static KindInfo> {
    let mut kinds = api::KINDS.iter().copied();
    kinds.find(|kind| kind.singular == word || kind.plural == word || kind.short.contains(&word))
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

/// Quotes a word if the shell would otherwise change it.
pub(crate) fn quote(word: &str) -> String {
    let is_plain = word.chars().all(|c| c.is_ascii_alphanumeric() || "/._-:".contains(c));
    if is_plain { word.into() } else { shell_quote(word) }
}

/// Passes `text` to a command as a here-document.
pub(crate) fn with_stdin(command: &str, text: &str) -> String {
    let mut delimiter = String::from("EOF");
    while text.lines().any(|line| line.trim() == delimiter) {
        delimiter.push('_');
    }
    format!("{command} <<'{delimiter}'\n{}\n{delimiter}", text.strip_suffix('\n').unwrap_or(text))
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
