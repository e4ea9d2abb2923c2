//! `cargo xtask archive`: archives the committed edition of every lesson that has changed since.

use std::collections::BTreeMap;
use std::fs;
use std::path::Path;

use anyhow::{Context, Result};
use lessons::Edition;
use lexopt::prelude::*;

use crate::process;

const ARCHIVE: &str = "content/archive";
/// The directories whose files have editions.
const FOLDERS: [&str; 3] = ["content/lessons", "content/incidents", "content/exam"];
/// The number of unchanged lines around each change of a patch.
const CONTEXT_LINES: usize = 3;

/// The texts of files, by name without the extension.
type Texts = BTreeMap<String, String>;

/// Writes the patches that lead from the working tree back to a commit, which defaults to `HEAD`.
///
/// It replaces the patches that the commit doesn't have, so it can run again after further edits.
pub fn run(mut args: lexopt::Parser) -> Result<()> {
    let mut commit = None;
    while let Some(arg) = args.next()? {
        match arg {
            Value(value) if commit.is_none() => commit = Some(value.string()?),
            other => return Err(other.unexpected().into()),
        }
    }
    let commit = commit.as_deref().unwrap_or("HEAD");

    let published = lessons_at(commit)?;
    let archived: Vec<String> = paths_at(commit, ARCHIVE)?.iter().map(|path| stem(path)).collect();
    let current = lessons::all().iter().map(|(name, text)| (name.to_string(), text.to_string()));
    let patches = new_patches(&published, &archived, &current.collect());

    let folder = process::root().join(ARCHIVE);
    for (name, _) in lessons::all() {
        let is_unpublished = name.contains('@') && !archived.iter().any(|other| other == name);
        if is_unpublished && !patches.contains_key(*name) {
            fs::remove_file(folder.join(format!("{name}.patch")))?;
            println!("removed {ARCHIVE}/{name}.patch");
        }
    }
    for (name, patch) in &patches {
        fs::write(folder.join(format!("{name}.patch")), patch)?;
        println!("wrote {ARCHIVE}/{name}.patch");
    }

    if patches.is_empty() {
        println!(
            "No lesson differs from {commit}. If your change is committed, name the commit before it."
        );
    } else {
        println!(
            "Now run `cargo test -p scenario --test it compat`, and add the lines that it prints."
        );
    }
    Ok(())
}

/// Returns the patches that archive the `published` text of each lesson that has changed.
///
/// A lesson and its translations are archived together, because a link has one number for both.
fn new_patches(published: &Texts, archived: &[String], current: &Texts) -> Texts {
    let changed = published.iter().filter(|(name, text)| current.get(*name) != Some(text));
    let changed: Vec<&str> = changed.map(|(name, _)| lesson_of(name)).collect();

    let mut patches = Texts::new();
    for (name, old) in published.iter().filter(|(name, _)| changed.contains(&lesson_of(name))) {
        let lesson = lesson_of(name);
        let editions = archived.iter().filter_map(|name| Edition::parse(name));
        let numbers = editions.filter(|other| other.lesson == lesson).map(|other| other.number);
        let number = numbers.max().unwrap_or(0) + 1;

        let language = name.split_once('.').map(|(_, language)| language);
        let edition = Edition { lesson, number, language };
        let next = Edition { number: number + 1, ..edition };

        let new = current.get(name).map_or("", String::as_str);
        let hunks = base::diff::unified(new, old, CONTEXT_LINES, &|_| false).unwrap_or_default();
        patches
            .insert(edition.to_string(), format!("--- {next}.yaml\n+++ {edition}.yaml\n{hunks}"));
    }
    patches
}

/// Returns the lesson's name in the name of a lesson or a translation.
fn lesson_of(name: &str) -> &str {
    name.split_once('.').map_or(name, |(lesson, _)| lesson)
}

/// Reads the lessons, exam tasks and translations of a commit, each joined with its base.
fn lessons_at(commit: &str) -> Result<Texts> {
    let read = |path: &str| {
        process::output(process::command("git").arg("show").arg(format!("{commit}:./{path}")))
    };

    let mut texts = Texts::new();
    for folder in FOLDERS {
        for path in paths_at(commit, folder)?.iter().filter(|path| path.ends_with(".yaml")) {
            let text = lessons::join(&read(path)?, |base| read(&format!("{folder}/{base}")))?;
            texts.insert(stem(path), text);
        }
    }
    Ok(texts)
}

/// Lists the files that a directory has in a commit.
fn paths_at(commit: &str, folder: &str) -> Result<Vec<String>> {
    let mut git = process::command("git");
    git.args(["ls-tree", "--name-only", commit, &format!("{folder}/")]);
    let listing = process::output(&mut git).with_context(|| format!("reading {commit}"))?;
    Ok(listing.lines().map(str::to_owned).collect())
}

fn stem(path: &str) -> String {
    Path::new(path).file_stem().unwrap_or_default().to_string_lossy().into_owned()
}

#[cfg(test)]
mod tests {
    use super::*;

    fn texts(files: &[(&str, &str)]) -> Texts {
        files.iter().map(|(name, text)| (name.to_string(), text.to_string())).collect()
    }

    /// Checks the patches after `edits`, where `dns` is new and `pods` has ten archived editions.
    fn check(edits: &[(&str, &str)], expected: &[(&str, &str)]) {
        let published = texts(&[("dns", "a\n"), ("pods", "b\n"), ("pods.de", "c\n")]);
        let archived = ["pods@10", "pods@9", "pods@9.de"].map(str::to_owned);
        let mut current = published.clone();
        current.extend(texts(edits));

        assert_eq!(new_patches(&published, &archived, &current), texts(expected));
    }

    #[test]
    fn a_new_lesson_or_translation_needs_no_patch() {
        check(&[("jobs", "x\n"), ("dns.de", "x\n")], &[]);
    }

    #[test]
    fn the_first_change_archives_edition_1() {
        let patch = "--- dns@2.yaml\n+++ dns@1.yaml\n@@ -1 +1 @@\n-x\n+a\n";
        check(&[("dns", "x\n")], &[("dns@1", patch)]);
    }

    #[test]
    fn a_changed_translation_archives_its_lesson_too() {
        let lesson = "--- pods@12.yaml\n+++ pods@11.yaml\n";
        let german = "--- pods@12.de.yaml\n+++ pods@11.de.yaml\n@@ -1 +1 @@\n-x\n+c\n";
        check(&[("pods.de", "x\n")], &[("pods@11", lesson), ("pods@11.de", german)]);
    }
}
