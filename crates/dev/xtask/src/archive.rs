//! `cargo xtask archive`: archives the editions of the lessons that a release ships.

use std::collections::BTreeMap;
use std::fs;
use std::io::Write as _;
use std::path::Path;

use anyhow::{Context, Result, bail, ensure};
use lessons::Edition;
use lexopt::prelude::*;

use crate::process;

const ARCHIVE: &str = "content/archive";
/// The hash of every released edition, with which a test notices damage to the archive.
const HASHES: &str = "tests/compat/texts.txt";
/// The directories whose files have editions.
const FOLDERS: [&str; 3] = ["content/lessons", "content/incidents", "content/exam"];
/// The number of unchanged lines around each change of a patch.
const CONTEXT_LINES: usize = 3;

/// The texts of files, by name without the extension.
type Texts = BTreeMap<String, String>;

/// Adds the editions of a commit, which defaults to `HEAD`, unless the archive has them already.
pub fn run(mut args: lexopt::Parser) -> Result<()> {
    let mut commit = None;
    while let Some(arg) = args.next()? {
        match arg {
            Value(value) if commit.is_none() => commit = Some(value.string()?),
            other => return Err(other.unexpected().into()),
        }
    }
    let commit = commit.as_deref().unwrap_or("HEAD");

    let released = lessons_at(commit)?;
    ensure!(!released.is_empty(), "{commit} has no lessons in content/");

    let archived_then: Vec<String> = paths_at(commit, ARCHIVE)?.iter().map(stem).collect();
    let editions = new_editions(&released, &archived_then, &read_archive()?)
        .with_context(|| format!("archiving {commit}"))?;
    if editions.is_empty() {
        println!("The archive already has every lesson of {commit}.");
    }

    let mut hashes = fs::OpenOptions::new().append(true).open(process::root().join(HASHES))?;
    for (name, text) in &editions {
        let edition = Edition::parse(name).expect("the name has a number");
        store(edition, text)?;

        // The hash of a translation also covers its lesson.
        let lesson = if edition.language.is_some() { &released[edition.lesson] } else { "" };
        let hash = base::fnv::fnv64a(format!("{lesson}{text}").as_bytes());
        writeln!(hashes, "{name} {hash:016x}")?;
        println!("archived {name}");
    }
    Ok(())
}

/// Prints a warning if the working tree has editions that the archive lacks.
pub fn warn_of_new_editions() -> Result<()> {
    let archive = read_archive()?;
    let archived: Vec<String> = archive.keys().cloned().collect();
    let current = lessons::all().iter().filter(|(name, _)| !name.contains('@'));
    let current = current.map(|(name, text)| (name.to_string(), text.to_string())).collect();

    let names: Vec<String> = new_editions(&current, &archived, &archive)?.into_keys().collect();
    if !names.is_empty() {
        println!(
            "warning: these editions aren't archived: {}. If you publish this build, run \
             `cargo xtask archive`, so that its links keep their text after further edits.",
            names.join(", ")
        );
    }
    Ok(())
}

/// Returns the `released` files that `archive` lacks, under the names that the release's links
/// give them. `archived_then` has the names in the release's own archive.
fn new_editions(released: &Texts, archived_then: &[String], archive: &Texts) -> Result<Texts> {
    let editions_then: Vec<Edition<'_>> =
        archived_then.iter().filter_map(|name| Edition::parse(name)).collect();
    let is_unchanged = |edition: &Edition<'_>| {
        archive.get(&edition.to_string()) == released.get(&edition.current_name())
    };

    let mut editions = Texts::new();
    for (name, text) in released {
        let language = name.split_once('.').map(|(_, language)| language);
        let lesson = name.split_once('.').map_or(name.as_str(), |(lesson, _)| lesson);

        // A lesson and its translations change their number together, because a link has only one.
        let history = editions_then.iter().filter(|edition| edition.lesson == lesson);
        let number = match history.clone().map(|edition| edition.number).max() {
            Some(last) if history.filter(|edition| edition.number == last).all(is_unchanged) => {
                last
            }
            Some(last) => last + 1,
            None => 1,
        };

        let edition = Edition { lesson, number, language }.to_string();
        match archive.get(&edition) {
            Some(archived) if archived == text => {}
            Some(_) => bail!(
                "another text is already archived as {edition}. Archive only releases, and commit \
                 the archive of one before you make the next."
            ),
            None => {
                editions.insert(edition, text.clone());
            }
        }
    }
    Ok(editions)
}

/// Writes an edition whole, and replaces the one before it with a patch.
fn store(edition: Edition<'_>, text: &str) -> Result<()> {
    let folder = process::root().join(ARCHIVE);
    fs::write(folder.join(format!("{edition}.yaml")), text)?;

    let previous = Edition { number: edition.number - 1, ..edition };
    let previous_path = folder.join(format!("{previous}.yaml"));
    if previous_path.exists() {
        let old = read(&previous_path)?;
        let hunks = base::diff::unified(text, &old, CONTEXT_LINES, &|_| false).unwrap_or_default();
        let patch = format!("--- {edition}.yaml\n+++ {previous}.yaml\n{hunks}");
        fs::write(previous_path.with_extension("patch"), patch)?;
        fs::remove_file(previous_path)?;
    }
    Ok(())
}

/// Returns every edition in the working tree's archive.
fn read_archive() -> Result<Texts> {
    let earlier = lessons::all().iter().filter(|(name, _)| name.contains('@'));
    let mut archive: Texts =
        earlier.map(|(name, text)| (name.to_string(), text.to_string())).collect();

    // The editions that are still current aren't among those, but they are stored whole.
    for entry in fs::read_dir(process::root().join(ARCHIVE))? {
        let path = entry?.path();
        if path.extension().is_some_and(|extension| extension == "yaml") {
            archive.insert(stem(&path), read(&path)?);
        }
    }
    Ok(archive)
}

/// Reads a file with LF line endings, as the `lessons` crate does.
fn read(path: &Path) -> Result<String> {
    Ok(fs::read_to_string(path)?.replace("\r\n", "\n"))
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

fn stem(path: impl AsRef<Path>) -> String {
    path.as_ref().file_stem().unwrap_or_default().to_string_lossy().into_owned()
}

#[cfg(test)]
mod tests {
    use super::*;

    fn texts(files: &[(&str, &str)]) -> Texts {
        files.iter().map(|(name, text)| (name.to_string(), text.to_string())).collect()
    }

    const ARCHIVED: [(&str, &str); 4] =
        [("dns@1", "a\n"), ("pods@9", "old\n"), ("pods@10", "b\n"), ("pods@10.de", "c\n")];

    /// Archives a release that made `edits` after [`ARCHIVED`]. The archive has since got `later`.
    fn archive(edits: &[(&str, &str)], later: &[(&str, &str)]) -> Result<Texts> {
        let mut released = texts(&[("dns", "a\n"), ("pods", "b\n"), ("pods.de", "c\n")]);
        released.extend(texts(edits));

        let archived_then = ARCHIVED.map(|(name, _)| name.to_owned());
        new_editions(&released, &archived_then, &texts(&[&ARCHIVED[..], later].concat()))
    }

    /// Checks the editions that such a release adds, and that it adds them only once.
    #[track_caller]
    fn check(edits: &[(&str, &str)], expected: &[(&str, &str)]) {
        assert_eq!(archive(edits, &[]).unwrap(), texts(expected));
        assert_eq!(archive(edits, expected).unwrap(), texts(&[]));
    }

    #[test]
    fn unchanged_lessons_add_nothing() {
        check(&[], &[]);
    }

    #[test]
    fn a_new_lesson_is_edition_1() {
        check(&[("jobs", "x\n")], &[("jobs@1", "x\n")]);
    }

    #[test]
    fn a_new_translation_joins_its_lessons_edition() {
        check(&[("dns.de", "x\n")], &[("dns@1.de", "x\n")]);
    }

    #[test]
    fn a_changed_lesson_gets_the_next_number() {
        check(&[("dns", "x\n")], &[("dns@2", "x\n")]);
    }

    #[test]
    fn a_changed_translation_archives_its_lesson_too() {
        check(&[("pods.de", "x\n")], &[("pods@11", "b\n"), ("pods@11.de", "x\n")]);
    }

    #[test]
    fn an_archived_edition_is_never_replaced() {
        let error = archive(&[("dns", "x\n")], &[("dns@2", "y\n")]).unwrap_err();
        assert!(error.to_string().contains("already archived as dns@2"), "{error}");
    }
}
