//! Finds the paths that a command line names, before it runs.
//!
//! Globs and variables aren't expanded: only a path that the user spells out counts as named.

use cluster::Cluster;
use shell::files::join;

/// Programs that don't read the files that they name.
const NON_READERS: [&str; 10] =
    ["ls", "tree", "find", "du", "echo", "printf", "rm", "mkdir", "touch", "git"];
/// Prefixes of the flags of kubectl and Helm that take a path.
const PATH_FLAGS: [&str; 7] =
    ["-f", "-k", "--filename", "--values", "--from-", "--kustomize", "kustomize"];

/// A word of a command that may be a path.
pub(super) struct Operand {
    /// The absolute path.
    pub path: String,
    /// Whether the command builds a kustomization.
    pub is_kustomized: bool,
}

/// Returns the paths that the commands in `line` may read.
pub(super) fn operands(line: &str, cluster: &Cluster) -> Vec<Operand> {
    let mut directory = cluster.terminal_path(".");
    let mut operands = Vec::new();
    for words in commands(line) {
        let program = words.first().map_or("", String::as_str);
        if program == "cd" {
            directory = resolve(&directory, words.get(1).map_or("~", String::as_str), cluster);
        } else if !NON_READERS.contains(&program) {
            let is_kustomized = is_client(&words)
                && words.iter().any(|word| {
                    matches!(word.split('=').next(), Some("-k" | "--kustomize" | "kustomize"))
                });

            let mut paths = paths(&words);
            if is_kustomized && paths.is_empty() {
                paths.push(".");
            }
            let paths = paths.into_iter().map(|path| resolve(&directory, path, cluster));
            operands.extend(paths.map(|path| Operand { path, is_kustomized }));
        }
    }
    operands
}

/// Returns the absolute path that `path` stands for in `directory`.
pub(super) fn resolve(directory: &str, path: &str, cluster: &Cluster) -> String {
    if path.starts_with('~') { cluster.terminal_path(path) } else { join(directory, path) }
}

/// Returns whether a command runs a Kubernetes client, most of whose words aren't paths.
fn is_client(words: &[String]) -> bool {
    words.iter().any(|word| matches!(word.as_str(), "kubectl" | "k" | "helm" | "kustomize"))
}

/// Returns the parts of one command's words that may be paths.
pub(super) fn paths(words: &[String]) -> Vec<&str> {
    let is_client = is_client(words);

    let mut paths = Vec::new();
    let mut previous = "";
    let mut is_in_container = false;
    for word in words {
        is_in_container |= is_client && word == "--";
        let flag = if word.starts_with('-') { word.as_str() } else { previous };
        let is_excluded = is_in_container || flag == ">" || flag.starts_with("--exclude");

        // `kubectl get secrets` doesn't name a folder called `secrets`.
        let may_be_path = !is_client
            || word.contains(['/', '.'])
            || PATH_FLAGS.iter().any(|prefix| flag.starts_with(prefix));

        if previous == "<" || may_be_path && !is_excluded {
            // Covers `-fa,b`, `--from-file=key=path` and curl's `@path`.
            let items = word.strip_prefix("-f").unwrap_or(word).split(',');
            let values = items.filter_map(|item| item.rsplit('=').next());
            paths.extend(values.map(|value| value.trim_start_matches('@')));
        }
        // `--flag=value` says nothing about the next word.
        previous = if word.contains('=') { "" } else { word };
    }

    paths.retain(|path| !path.is_empty() && !path.starts_with('-'));
    paths
}

/// Splits a line into simple commands, including those in `$(…)`, and those into unquoted words.
pub(super) fn commands(line: &str) -> Vec<Vec<String>> {
    let mut commands = Vec::new();
    let mut words = Vec::new();
    let mut word = String::new();
    let mut quote = None;
    let mut outer = Vec::new();

    let mut characters = line.chars().chain(['\n']).peekable();
    while let Some(character) = characters.next() {
        match (quote, character) {
            (None | Some('"'), '\\') => word.extend(characters.next().filter(|next| *next != '\n')),
            (None | Some('"'), '$') if characters.next_if_eq(&'(').is_some() => {
                word.clear();
                outer.push((quote.take(), std::mem::take(&mut words)));
            }
            (Some(open), _) if open == character => quote = None,
            (None, '"' | '\'') => quote = Some(character),
            (None, '#') if word.is_empty() => {
                while characters.next_if(|next| *next != '\n').is_some() {}
            }
            (None, ' ' | '\t' | '<' | '>' | '\n' | ';' | '&' | '|' | '(' | ')' | '`') => {
                if !word.is_empty() {
                    words.push(std::mem::take(&mut word));
                }
                match character {
                    ' ' | '\t' => {}
                    '<' | '>' => words.push(character.into()),
                    _ => commands.push(std::mem::take(&mut words)),
                }
                if character == ')' {
                    (quote, words) = outer.pop().unwrap_or_default();
                }
            }
            _ => word.push(character),
        }
    }
    commands
}
