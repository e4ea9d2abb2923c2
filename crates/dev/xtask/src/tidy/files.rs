//! Rules for every tracked file, in any language.

use anyhow::Result;

use super::Problem;
use crate::process;

/// Machine-specific path prefixes. Each is split in two so that this file passes the check.
const MACHINE_PATHS: &[(&str, &str)] =
    &[("/ro", "ot/"), ("/ho", "me/"), ("/wo", "rk/"), ("/tmp/ba", "sh"), ("/Use", "rs/")];

/// The only allowed package source, as it appears in Cargo.lock.
const CRATES_IO: &str = "registry+https://github.com/rust-lang/crates.io-index";

/// Returns the paths of all tracked files, and of untracked files that aren't ignored.
pub fn tracked() -> Result<Vec<String>> {
    let mut git = process::command("git");
    git.args(["ls-files", "-z", "--cached", "--others", "--exclude-standard"]);
    let list = process::output(&mut git)?;
    Ok(list.split('\0').filter(|path| !path.is_empty()).map(str::to_owned).collect())
}

/// Checks one file.
pub fn check(path: &str, text: &str) -> Vec<Problem> {
    // Searching the whole text first is much faster than searching each line.
    let machine_paths = MACHINE_PATHS.iter().map(|(start, end)| format!("{start}{end}"));
    let machine_paths: Vec<_> = machine_paths.filter(|word| text.contains(word)).collect();

    let mut problems = Vec::new();
    for (number, line) in (1..).zip(text.lines()) {
        if let Some(message) = line_fault(path, line, &machine_paths) {
            problems.push(Problem { place: format!("{path}:{number}"), message });
        }
    }
    problems
}

fn line_fault(path: &str, line: &str, machine_paths: &[String]) -> Option<String> {
    if let Some(word) = machine_paths.iter().find(|word| starts_path(line, word)) {
        return Some(format!("contains the machine-specific path `{word}`"));
    }
    let name = path.rsplit('/').next().unwrap_or(path);
    let line = line.trim();
    let foreign = match name {
        "Cargo.lock" => line.starts_with("source =") && !line.contains(CRATES_IO),
        "package-lock.json" => line.starts_with("\"resolved\":"),
        ".npmrc" => line.starts_with("registry") || line.contains("_auth"),
        "config.toml" => line.starts_with("[source.") || line.starts_with("[registries."),
        _ => false,
    };
    foreign.then(|| "hard-codes a package registry; remove it".to_owned())
}

/// Returns `true` if `word` starts an absolute path in the line, rather than continuing a longer
/// one.
fn starts_path(line: &str, word: &str) -> bool {
    let before = |at: usize| line[..at].chars().next_back();
    line.match_indices(word)
        .any(|(at, _)| !before(at).is_some_and(|c| c.is_alphanumeric() || "./-_}~".contains(c)))
}

#[cfg(test)]
mod tests {
    use super::CRATES_IO;

    fn check(path: &str, line: &str, tidy: bool) {
        assert_eq!(super::check(path, line).is_empty(), tidy, "{path}: {line}");
    }

    #[test]
    fn finds_machine_specific_paths() {
        let path = format!("{}{}", "/ho", "me/ann/orrery");
        check("README.md", &format!("cd {path}"), false);
        check("a.rs", &format!("\"{path}\""), false);
        check("a.rs", &format!("shared{path}"), true);
    }

    #[test]
    fn only_the_public_registry_is_a_source() {
        check("Cargo.lock", &format!("source = \"{CRATES_IO}\""), true);
        check("Cargo.lock", "source = \"registry+https://mirror.example/index\"", false);
        check("package-lock.json", "\"resolved\": \"https://mirror.example/a.tgz\",", false);
        check(".npmrc", "registry=https://mirror.example", false);
    }
}
