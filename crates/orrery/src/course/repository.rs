//! Finds the ignore files of the Git repository around a course.

use std::path::{Path, PathBuf};

use anyhow::{Context as _, Result};
use course::site::OuterRules;

use crate::files::read_bytes;

/// Returns the `.gitignore` files above a directory, the nearest first, and then the repository's
/// `info/exclude`. Outside a repository, there are none.
pub fn outer_rules(directory: &Path) -> Result<Vec<OuterRules>> {
    let directory =
        directory.canonicalize().with_context(|| format!("reading {}", directory.display()))?;
    let Some(root) = directory.ancestors().find(|folder| folder.join(".git").exists()) else {
        return Ok(Vec::new());
    };

    let folders = directory.ancestors().skip(1).take_while(|folder| folder.starts_with(root));
    let mut files: Vec<_> = folders.map(|folder| (folder, folder.join(".gitignore"))).collect();
    files.push((root, git_directory(root)?.join("info/exclude")));

    let mut rules = Vec::new();
    for (folder, file) in files {
        let names = directory.strip_prefix(folder)?.iter();
        let course_prefix = names.map(|name| format!("{}/", name.display())).collect();
        rules.push(OuterRules { course_prefix, text: read_optional(&file)? });
    }
    Ok(rules)
}

/// Returns the directory that has a repository's settings. In a submodule or a linked worktree, `.git`
/// is a file that names it.
fn git_directory(root: &Path) -> Result<PathBuf> {
    let mut directory = root.join(".git");
    if let Some(path) = read_optional(&directory)?.strip_prefix("gitdir:") {
        directory = root.join(path.trim());
    }

    // All worktrees share the settings of the main one.
    let common = read_optional(&directory.join("commondir"))?;
    Ok(directory.join(common.trim()))
}

/// Returns a file's text, which is empty if there is no such file. An unreadable one is an error,
/// because going on without its rules could publish private files.
fn read_optional(path: &Path) -> Result<String> {
    Ok(if path.is_file() { manifest::decode(&read_bytes(path)?) } else { String::new() })
}
