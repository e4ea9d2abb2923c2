//! Decides which files of a dropped folder stay out of the run, and so out of its links.

use api::Json;
use base::BTreeSet;
use helm::{Files, Ignore};
use shell::files::join;

use super::{KUSTOMIZATIONS, split};

/// The page skips these in a folder, but an archive can have them too.
const ALWAYS_IGNORED: [&str; 2] = [".git", "node_modules"];

/// The files and folders that a rule matches. What is inside such a folder is ignored with it.
#[derive(Clone, Default)]
pub(super) struct Ignored {
    by_git: BTreeSet<String>,
    by_helm: BTreeSet<String>,
}

impl Ignored {
    /// Applies the folder's `.gitignore` and `.helmignore` files, at any depth.
    pub fn new(files: &Files) -> Ignored {
        Ignored { by_git: matches(files, ".gitignore"), by_helm: matches(files, ".helmignore") }
    }

    /// Returns the files that may enter the run: those that aren't ignored, those that are `named`,
    /// and the dependencies of charts. A named folder counts for the files that no rule inside it matches.
    pub fn allowed(&self, files: &Files, named: &[String]) -> Files {
        let is_allowed = |path: &str| {
            // Naming a path overrides the rules for it and for the folders around it.
            let mut below_named =
                ancestors(path).take_while(|entry| !named.iter().any(|name| name == entry));
            below_named.all(|entry| {
                !self.by_helm.contains(entry)
                    && (!self.by_git.contains(entry) || is_dependency(files, entry, path))
            })
        };

        let mut allowed = files.clone();
        allowed.retain(|path, _| is_allowed(path));
        allowed
    }

    /// Returns the outermost ignored folder around a file, or else the file.
    pub fn outermost<'a>(&self, path: &'a str) -> &'a str {
        let is_ignored =
            |entry: &&str| self.by_git.contains(*entry) || self.by_helm.contains(*entry);
        ancestors(path).filter(is_ignored).last().unwrap_or(path)
    }
}

/// Returns a path and the folders around it, innermost first.
fn ancestors(path: &str) -> impl Iterator<Item = &str> {
    std::iter::successors(Some(path), |path| Some(path.rsplit_once('/')?.0))
}

/// Returns the files and folders that the ignore files with this name match.
fn matches(files: &Files, ignore_file: &str) -> BTreeSet<String> {
    // Git's rules for `!` apply to both kinds, because Helm's would ignore nearly every file.
    let mut rules: Vec<(&str, Ignore)> = files
        .iter()
        .filter(|(path, _)| split(path).1 == ignore_file)
        .map(|(path, text)| (split(path).0, Ignore::parse_git(text)))
        .collect();
    base::sort::by_key(&mut rules, |(folder, _)| folder.len());

    let mut entries: BTreeSet<&str> = files.keys().flat_map(|path| ancestors(path)).collect();
    entries.retain(|entry| match split(entry).1 {
        // Helm needs its rules, to keep a file that a command named out of the release.
        ".helmignore" => false,
        name if ALWAYS_IGNORED.contains(&name) => true,
        _ => {
            let is_folder = !files.contains_key(*entry);
            let nearest = rules.iter().rev().find_map(|(folder, ignore)| {
                ignore.last_match(entry.strip_prefix(folder)?, is_folder)
            });
            nearest == Some(true)
        }
    });
    entries.into_iter().map(str::to_owned).collect()
}

/// Returns whether `path` belongs to a chart's dependency, and `entry` is that dependency or its
/// `charts` folder. Git usually ignores these, but Helm can't render without them.
fn is_dependency(files: &Files, entry: &str, path: &str) -> bool {
    let has_chart = |folder: &str| files.contains_key(format!("{folder}Chart.yaml").as_str());
    ancestors(path).zip(ancestors(path).skip(1)).any(|(dependency, folder)| {
        let (chart, folder_name) = split(folder);
        folder_name == "charts"
            && (entry == dependency || entry == folder)
            && has_chart(chart)
            && (dependency.ends_with(".tgz") || has_chart(&format!("{dependency}/")))
    })
}

/// Returns the files that the kustomization in `folder` names, directly or through its bases.
pub(super) fn kustomization_inputs(files: &Files, folder: &str) -> Vec<String> {
    let resolve = |folder: &str, path: &str| join(&format!("/{folder}"), path)[1..].to_owned();

    let mut visited = BTreeSet::new();
    let mut pending = vec![resolve(folder, ".")];
    while let Some(path) = pending.pop() {
        if !visited.insert(path.clone()) {
            continue;
        }

        for name in KUSTOMIZATIONS {
            let kustomization = resolve(&path, name);
            let Some(text) = files.get(kustomization.as_str()) else { continue };
            for document in manifest::parse(text).unwrap_or_default() {
                pending.extend(references("", &document.value).iter().map(|to| resolve(&path, to)));
            }
            visited.insert(kustomization);
        }
    }
    visited.into_iter().filter(|path| files.contains_key(path.as_str())).collect()
}

/// Returns the paths in a field of a kustomization.
fn references<'a>(field: &str, value: &'a Json) -> Vec<&'a str> {
    const PATH_FIELDS: [&str; 12] = [
        "resources",
        "bases",
        "components",
        "generators",
        "transformers",
        "configurations",
        "files",
        "envs",
        "env",
        "path",
        "patches",
        "patchesStrategicMerge",
    ];

    match value {
        Json::Object(fields) => {
            fields.iter().flat_map(|(name, value)| references(name, value)).collect()
        }
        Json::Array(items) => items.iter().flat_map(|item| references(field, item)).collect(),
        // A generator's file can be given as `KEY=PATH`.
        Json::Str(text) if PATH_FIELDS.contains(&field) => text.rsplit('=').take(1).collect(),
        _ => Vec::new(),
    }
}
