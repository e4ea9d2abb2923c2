//! Finds the files and folders that the text of a command line refers to.

use cluster::Cluster;
use shell::files::join;

use super::operands::{commands, paths, resolve};

/// Programs that list the working directory unless they're given a path.
const LISTERS: [&str; 5] = ["ls", "ll", "tree", "find", "du"];

/// The part of the file tree that a command line refers to.
pub(crate) struct Reach {
    home: String,
    /// Absolute paths, which may have wildcards.
    paths: Vec<String>,
}

impl Reach {
    /// Analyzes a line that is about to run at the terminal's prompt.
    pub fn of(line: &str, cluster: &Cluster) -> Reach {
        let home = cluster.terminal_path("~");
        let mut reach = Reach { home, paths: Vec::new() };

        let mut directory = cluster.terminal_path(".");
        for words in commands(line) {
            let Some((program, arguments)) = words.split_first() else { continue };
            if program == "cd" {
                directory =
                    resolve(&directory, arguments.first().map_or("~", String::as_str), cluster);
                // Going home, or further up, would otherwise count as reading every file.
                if !contains(&directory, &reach.home) {
                    reach.paths.push(directory.clone());
                }
                continue;
            }

            let mut named = paths(&words);
            if program == "helm" {
                named.extend(arguments.iter().map(String::as_str));
            } else if matches!(program.as_str(), "jq" | "yq") {
                named.retain(|word| *word != ".");
            } else if LISTERS.contains(&program.as_str())
                && arguments.iter().all(|word| word.starts_with('-'))
            {
                named.push(".");
            }

            reach.paths.extend(named.iter().map(|path| resolve(&directory, path, cluster)));
        }
        reach
    }

    /// Returns whether the line spells out a file's path.
    pub fn names(&self, path: &str) -> bool {
        self.paths.contains(&join(&self.home, path))
    }

    /// Returns whether the line has a file, or a directory around it, as an operand.
    pub fn reads(&self, path: &str) -> bool {
        let absolute = join(&self.home, path);
        self.paths.iter().any(|named| contains(named, &absolute))
    }

    /// Returns whether the line may show a file's name.
    pub fn may_list(&self, path: &str) -> bool {
        let absolute = join(&self.home, path);
        self.paths.iter().any(|pattern| match pattern.split_once(['*', '?']) {
            Some((start, rest)) => {
                // Only the text before the first wildcard and after the last is compared.
                let end = rest.rsplit(['*', '?', ']', '}']).next().unwrap_or_default();
                absolute.starts_with(start) && absolute.ends_with(end)
            }
            None => contains(pattern, &absolute),
        })
    }
}

/// Returns whether `path` is `directory` or below it.
fn contains(directory: &str, path: &str) -> bool {
    path.strip_prefix(directory).is_some_and(|rest| rest.is_empty() || rest.starts_with('/'))
}
