//! Finds the paths that a command line names, before it runs.
//!
//! Globs and variables aren't expanded: only a path that the user spells out counts as named.

use cluster::Cluster;
use shell::files::join;
use shell::parse::outline;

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

        if previous == "<" || (may_be_path && !is_excluded) {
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

/// Returns the words of each command in a line, with `<` or `>` before the target of a redirection.
pub(super) fn commands(line: &str) -> Vec<Vec<String>> {
    let mut all = Vec::new();
    for command in outline::all_commands(line) {
        let mut words: Vec<String> = command.words.into_iter().map(|word| word.text).collect();
        for (operator, target) in command.redirects {
            if operator == "<<" {
                // A here-document may be a script, or a manifest that names files.
                all.extend(target.text.lines().flat_map(commands));
            } else {
                words.extend([operator[..1].into(), target.text]);
            }
        }
        all.push(words);
    }
    all
}
