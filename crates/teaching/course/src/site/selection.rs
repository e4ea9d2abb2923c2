//! Decides which of a directory's files belong to a course, as Git and Helm would.

use base::path::base_name;
use helm::Ignore;

use super::{LISTING_FILE, SKIPPED_FOLDERS};
use crate::files::{FileIndex, Files, ancestors, parent};

/// How many paths a note names.
const NOTE_PATHS_MAX: usize = 20;

/// Git's rules from outside the course: a `.gitignore` above it, or `.git/info/exclude`.
pub struct OuterRules {
    /// The course's path from the folder that the patterns are relative to, with a trailing slash.
    /// Empty if that is the course's own folder.
    pub course_prefix: String,
    /// The patterns.
    pub text: String,
}

/// The files of a directory, divided by its ignore files.
pub struct Selection {
    /// The paths of the course's files, sorted.
    pub published: Vec<String>,
    /// The outermost files and folders that a rule excludes. A folder ends with a slash.
    ignored: Vec<String>,
}

impl Selection {
    /// Applies the `.gitignore` and `.helmignore` files among `files`, and then `outer`, which has the
    /// nearest first. Only ignore files are read.
    pub fn new(files: &dyn Files, outer: &[OuterRules]) -> Selection {
        let index = FileIndex::new(files);
        let helm_rules = inner_rules(&index, ".helmignore");
        let mut git_rules = inner_rules(&index, ".gitignore");
        git_rules.extend(outer_rules(outer));

        let mut selection = Selection { published: Vec::new(), ignored: Vec::new() };
        for path in index.paths().iter().filter(|path| **path != LISTING_FILE) {
            let is_excluded = |&(entry, is_folder): &(&str, bool)| {
                SKIPPED_FOLDERS.contains(&base_name(entry))
                    || is_ignored(&helm_rules, entry, is_folder)
                        && base_name(entry) != ".helmignore"
                    || is_ignored(&git_rules, entry, is_folder)
                        && !is_dependency(&index, entry, path)
            };
            let folders = ancestors(path).filter(|folder| !folder.is_empty());
            let entries = [(*path, false)].into_iter().chain(folders.map(|folder| (folder, true)));

            match entries.filter(is_excluded).last() {
                None => selection.published.push(path.to_string()),
                Some((folder, true)) => selection.ignored.push(format!("{folder}/")),
                Some((file, false)) => selection.ignored.push(file.into()),
            }
        }
        selection.ignored.dedup();
        selection
    }

    /// Returns lines for the command line that say what was left out. `irregular` has the entries that
    /// weren't listed as files, such as symbolic links.
    pub fn notes(&self, irregular: &[String]) -> Vec<String> {
        let note = |reason: &str, paths: &[String]| {
            let mut names = paths[..paths.len().min(NOTE_PATHS_MAX)].join(", ");
            if paths.len() > NOTE_PATHS_MAX {
                names += &format!(" and {} more", paths.len() - NOTE_PATHS_MAX);
            }
            (!paths.is_empty()).then(|| format!("left out ({reason}): {names}"))
        };
        let notes = [note("ignored", &self.ignored), note("link or special file", irregular)];
        notes.into_iter().flatten().collect()
    }
}

/// The patterns of one ignore file.
struct Rules {
    /// The file's folder in the course with a trailing slash, or else empty.
    folder: String,
    /// As in [`OuterRules`]. Empty for a file in the course.
    course_prefix: String,
    patterns: Ignore,
}

/// Returns the rules of the course's ignore files with this name, the deepest first.
fn inner_rules(index: &FileIndex<'_>, name: &str) -> Vec<Rules> {
    let mut rules = Vec::new();
    for path in index.paths().iter().filter(|path| base_name(path) == name) {
        rules.push(Rules {
            folder: path[..path.len() - name.len()].to_owned(),
            course_prefix: String::new(),
            patterns: Ignore::parse_git(&index.peek(path).unwrap_or_default()),
        });
    }
    base::sort::by_key(&mut rules, |rules| usize::MAX - rules.folder.len());
    rules
}

/// Parses the rules from outside the course.
///
/// If they exclude the course's own folder, naming it overrides that: patterns such as `*`, which match
/// whatever is in it, are dropped. The others still protect the files that they name.
fn outer_rules(outer: &[OuterRules]) -> Vec<Rules> {
    let is_course_ignored = outer.iter().any(|OuterRules { course_prefix, text }| {
        let patterns = Ignore::parse_git(text);
        let mut folders = ancestors(course_prefix).filter(|folder| !folder.is_empty());
        folders.any(|folder| patterns.last_match(folder, true) == Some(true))
    });

    let parse = |OuterRules { course_prefix, text }: &OuterRules| {
        // Only a wildcard matches this name.
        let any_file = format!("{course_prefix}\0");
        let matches_all =
            |line: &&str| Ignore::parse_git(line).last_match(&any_file, false) == Some(true);
        let lines: Vec<&str> =
            text.lines().filter(|line| !(is_course_ignored && matches_all(line))).collect();

        let patterns = Ignore::parse_git(&lines.join("\n"));
        Rules { folder: String::new(), course_prefix: course_prefix.clone(), patterns }
    };
    outer.iter().map(parse).collect()
}

/// Returns the verdict of the first rules that have one.
fn is_ignored(rules: &[Rules], entry: &str, is_folder: bool) -> bool {
    let verdict = |Rules { folder, course_prefix, patterns }: &Rules| {
        let inside = entry.strip_prefix(folder.as_str())?;
        patterns.last_match(&format!("{course_prefix}{inside}"), is_folder)
    };
    rules.iter().find_map(verdict) == Some(true)
}

/// Returns whether `path` is a packed dependency of a chart, and `entry` is it or its folder. Git
/// usually ignores these, but Helm can't render without them.
fn is_dependency(index: &FileIndex<'_>, entry: &str, path: &str) -> bool {
    let Some(chart) = parent(path).strip_suffix("charts") else { return false };
    path.ends_with(".tgz")
        && (entry == path || entry == parent(path))
        && index.has_file(&format!("{chart}Chart.yaml"))
}
