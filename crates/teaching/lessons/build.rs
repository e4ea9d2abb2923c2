//! Generates the list of lessons, so adding one needs no code change, and expands the archive's patches.

use std::collections::BTreeMap;
use std::fmt::Write as _;
use std::path::{Path, PathBuf};

#[path = "src/edition.rs"]
#[allow(dead_code, reason = "xtask uses the other functions")]
mod edition;
#[path = "src/parts.rs"]
#[allow(dead_code, reason = "the library uses the other functions")]
mod parts;

use edition::Edition;

/// The lesson directories, relative to this crate.
const FOLDERS: [&str; 2] = ["../../../content/lessons", "../../../content/incidents"];
/// The directory of exam tasks. They have no cards.
const TASKS: &str = "../../../content/exam";
/// The list of exam tasks.
const EXAM: &str = "../../../content/exam.yaml";
/// The directory of archived editions, which may not exist.
const ARCHIVE: &str = "../../../content/archive";
/// The directory of the lecture's scenes, whose file names give their order.
const LECTURE: &str = "../../../content/lecture";
/// The list of tracks, lessons and incidents.
const COURSE: &str = "../../../content/course.yaml";

/// A lesson, a translation or an archived edition.
struct File {
    /// The file name without its extension.
    name: String,
    text: String,
}

fn main() {
    for folder in FOLDERS.into_iter().chain([ARCHIVE, COURSE, TASKS, EXAM, LECTURE]) {
        println!("cargo::rerun-if-changed={folder}");
    }

    // Read at run time, so a build script copied from another checkout reads this checkout's files.
    let home = PathBuf::from(std::env::var("CARGO_MANIFEST_DIR").expect("cargo sets it"));
    let lessons: Vec<File> =
        FOLDERS.iter().flat_map(|folder| read_lessons(&home.join(folder))).collect();
    let tasks = read_lessons(&home.join(TASKS));
    let editions = expand_archive(&home.join(ARCHIVE), lessons.iter().chain(&tasks));
    let scenes: Vec<String> =
        paths(&home.join(LECTURE), "yaml").iter().map(|path| read(path)).collect();

    let mut list = String::from("&[\n");
    for File { name, text } in lessons.iter().chain(&editions).chain(&tasks) {
        writeln!(list, "({name:?}, {text:?}),").expect("writing to a String cannot fail");
    }
    list.push(']');

    write("cards.yaml", &cards(&home, &lessons, &editions));
    write("lessons.rs", &list);
    write("lecture.yaml", &scenes.join(parts::SCENE_SEPARATOR));
}

/// Reads the lessons in a directory, each joined with its base.
fn read_lessons(folder: &Path) -> Vec<File> {
    let mut lessons = Vec::new();
    for path in paths(folder, "yaml") {
        let read_base = |base: &str| try_read(&path.with_file_name(base));
        let text = parts::join(&read(&path), read_base).expect("failed to read a lesson's base");
        lessons.push(File { name: stem(&path), text });
    }
    lessons
}

/// Applies each patch to the next edition, starting from the `current` files.
///
/// A patch that doesn't apply gives a warning and an empty edition, which fails the tests. It must
/// not fail the build, because `cargo xtask archive` repairs it and depends on this crate.
fn expand_archive<'a>(folder: &Path, current: impl Iterator<Item = &'a File>) -> Vec<File> {
    let paths = paths(folder, "patch");
    let mut editions: Vec<File> =
        paths.iter().map(|path| File { name: stem(path), text: String::new() }).collect();

    let mut histories: BTreeMap<String, BTreeMap<u32, usize>> = BTreeMap::new();
    for (index, File { name, .. }) in editions.iter().enumerate() {
        let edition = Edition::parse(name)
            .unwrap_or_else(|| panic!("{name}.patch isn't named like NAME@1 or NAME@1.de"));
        histories.entry(edition.current_name()).or_default().insert(edition.number, index);
    }

    let current: BTreeMap<&str, &str> = current.map(|file| (&*file.name, &*file.text)).collect();
    for (name, history) in histories {
        // A translation that has been removed counts as empty.
        let mut next = current.get(name.as_str()).copied().unwrap_or_default().to_owned();
        for index in history.into_values().rev() {
            let Some(text) = apply(&paths[index], &next) else {
                println!(
                    "cargo::warning={name}.yaml has changed, so links to its earlier editions \
                     don't open. Run `cargo xtask archive`."
                );
                break;
            };
            editions[index].text.clone_from(&text);
            next = text;
        }
    }
    editions
}

/// Applies a patch file to a text, or returns `None` if its context isn't in the text.
fn apply(path: &Path, text: &str) -> Option<String> {
    let patch = read(path);
    let patch = diffy::Patch::from_str(&patch)
        .unwrap_or_else(|error| panic!("{} is invalid: {error}", path.display()));
    diffy::apply(text, &patch).ok()
}

/// Returns the course, the exam, the header of each lesson and the name of each archived edition,
/// as YAML documents.
fn cards(home: &Path, lessons: &[File], editions: &[File]) -> String {
    let course = read(&home.join(COURSE));
    let exam = read(&home.join(EXAM));

    // The cards are part of the page's first download, so leave out the comments.
    let lines = course.lines().chain(["---"]).chain(exam.lines());
    let mut cards: String =
        lines.filter(|line| !line.starts_with('#')).flat_map(|line| [line, "\n"]).collect();

    let heads = lessons.iter().map(|lesson| parts::head(&lesson.text));
    let names = editions.iter().map(|edition| format!("edition: {}\n", edition.name));
    for card in heads.chain(names) {
        writeln!(cards, "---\n{card}").expect("writing to a String cannot fail");
    }
    cards
}

/// Returns the sorted files of a directory that have an extension, or none if it doesn't exist.
fn paths(folder: &Path, extension: &str) -> Vec<PathBuf> {
    let entries = std::fs::read_dir(folder).into_iter().flatten().flatten();
    let paths = entries.map(|entry| entry.path());
    let mut paths: Vec<PathBuf> =
        paths.filter(|path| path.extension().is_some_and(|end| end == extension)).collect();
    paths.sort();
    paths
}

fn stem(path: &Path) -> String {
    path.file_stem().unwrap_or_default().to_string_lossy().into_owned()
}

fn read(path: &Path) -> String {
    try_read(path).unwrap_or_else(|error| panic!("failed to read {}: {error}", path.display()))
}

/// Reads a file with LF line endings, so that a checkout with CRLF gives the same lessons.
fn try_read(path: &Path) -> std::io::Result<String> {
    Ok(std::fs::read_to_string(path)?.replace("\r\n", "\n"))
}

fn write(name: &str, text: &str) {
    let out = PathBuf::from(std::env::var("OUT_DIR").expect("cargo sets it"));
    std::fs::write(out.join(name), text).expect("failed to write to OUT_DIR");
}
