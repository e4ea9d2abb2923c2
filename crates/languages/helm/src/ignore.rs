//! The rules of a `.helmignore` or `.gitignore` file.

use regex_lite::Regex;

use crate::{Files, pattern};

/// Decides which files in a chart's folder aren't part of the chart.
pub struct Ignore(Vec<Rule>);

struct Rule {
    glob: Regex,
    is_negated: bool,
    only_folders: bool,
    /// Whether the glob is matched against the whole path, instead of its last part.
    has_path: bool,
}

impl Rule {
    /// Returns `None` for a blank line, a comment or an invalid pattern.
    fn parse(line: &str) -> Option<Rule> {
        if line.is_empty() || line.starts_with('#') {
            return None;
        }

        let glob = line.trim_start_matches('!').trim_end_matches('/');
        Some(Rule {
            glob: pattern::glob(glob.trim_start_matches('/')).ok()?,
            is_negated: line.starts_with('!'),
            only_folders: line.ends_with('/'),
            has_path: glob.contains('/'),
        })
    }

    fn matches(&self, path: &str, is_folder: bool) -> bool {
        let name = path.rsplit('/').next().unwrap_or(path);
        let applies = is_folder || !self.only_folders;
        applies && self.glob.is_match(if self.has_path { path } else { name })
    }
}

impl Ignore {
    /// Parses the text of a `.helmignore` file. Invalid patterns are skipped.
    pub fn parse(text: &str) -> Ignore {
        let text = text.trim_start_matches('\u{feff}');
        let lines = text.lines().chain(["templates/.?*"]).map(str::trim);
        Ignore(lines.filter_map(Rule::parse).collect())
    }

    /// Parses patterns in Git's syntax.
    pub fn parse_git(text: &str) -> Ignore {
        let text = text.trim_start_matches('\u{feff}');
        let rules = text.lines().map(str::trim).filter_map(|line| {
            // A trailing slash limits the rule to folders, and isn't part of the glob.
            let (glob, slash) = line.split_at(line.trim_end_matches('/').len());
            Rule::parse(&(from_git(glob) + slash))
        });
        Ignore(rules.collect())
    }

    /// Returns whether Helm ignores a file or folder, regardless of the folders that contain it.
    /// In Helm, a negated rule ignores everything that it doesn't match.
    pub fn matches(&self, path: &str, is_folder: bool) -> bool {
        self.0.iter().any(|rule| rule.matches(path, is_folder) != rule.is_negated)
    }

    /// Returns whether the last matching rule ignores a file or folder, which is how Git decides.
    /// Returns `None` if no rule matches.
    pub fn last_match(&self, path: &str, is_folder: bool) -> Option<bool> {
        let rule = self.0.iter().rfind(|rule| rule.matches(path, is_folder))?;
        Some(!rule.is_negated)
    }

    /// Returns the files of a chart's folder that its `.helmignore` keeps.
    pub fn apply(files: &Files) -> Files {
        let ignore = Ignore::parse(files.get(".helmignore").map_or("", |text| text));
        let mut kept = files.clone();
        kept.retain(|path, _| {
            let mut folders = path.match_indices('/').map(|(end, _)| &path[..end]);
            !ignore.matches(path, false) && !folders.any(|folder| ignore.matches(folder, true))
        });
        kept
    }
}

/// Translates one of Git's globs to Helm's syntax. In Git, braces are ordinary characters, `**` crosses
/// slashes only as a whole segment, and `**/` also matches no folder at all.
fn from_git(glob: &str) -> String {
    let (negation, glob) = glob.split_at(usize::from(glob.starts_with('!')));
    let mut translated = String::from(negation);

    for segment in glob.split_inclusive('/') {
        match segment {
            "**/" => translated += "{**/,}",
            "**" => translated += segment,
            _ => push_segment(segment, &mut translated),
        }
    }
    translated
}

fn push_segment(segment: &str, translated: &mut String) {
    let mut characters = segment.chars().peekable();
    while let Some(character) = characters.next() {
        match character {
            '\\' => translated.extend(std::iter::once(character).chain(characters.next())),
            '{' | '}' => translated.extend(['\\', character]),
            '*' if characters.peek() == Some(&'*') => {}
            _ => translated.push(character),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[track_caller]
    fn check(rules: &str, path: &str, is_ignored: bool) {
        assert_eq!(Ignore::parse_git(rules).last_match(path, false) == Some(true), is_ignored);
    }

    #[test]
    fn git_takes_braces_literally() {
        check("*.pem\n!*.{pem,key}", "k.pem", true);
        check("*.{pem,key}", "k.pem", false);
        check("{{name}}.env", "{{name}}.env", true);
        check(r"\{a", "{a", true);
    }

    #[test]
    fn git_crosses_folders_only_with_a_whole_segment() {
        check("*.pem\n!certs/**.pem", "certs/private/k.pem", true);
        check("*.pem\n!**/public/**", "public/a/k.pem", false);
        check("a/**/k.pem", "a/b/c/k.pem", true);
    }
}
