//! The rules of a `.helmignore` file.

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

impl Ignore {
    /// Parses the text of a `.helmignore` file. Invalid patterns are skipped.
    pub fn parse(text: &str) -> Ignore {
        let lines = text.lines().chain(["templates/.?*"]).map(str::trim);
        let rules = lines.filter(|line| !line.is_empty() && !line.starts_with('#'));
        let rule = |line: &str| {
            let glob = line.trim_start_matches('!').trim_end_matches('/');
            Some(Rule {
                glob: pattern::glob(glob.trim_start_matches('/')).ok()?,
                is_negated: line.starts_with('!'),
                only_folders: line.ends_with('/'),
                has_path: glob.contains('/'),
            })
        };
        Ignore(rules.filter_map(rule).collect())
    }

    /// Returns whether a file or folder is ignored, regardless of the folders that contain it.
    pub fn matches(&self, path: &str, is_folder: bool) -> bool {
        let name = path.rsplit('/').next().unwrap_or(path);
        self.0.iter().any(|rule| {
            let applies = is_folder || !rule.only_folders;
            let found = applies && rule.glob.is_match(if rule.has_path { path } else { name });
            found != rule.is_negated
        })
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
