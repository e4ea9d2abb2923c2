//! Generates the list of lessons, so adding one needs no code change.

use std::fmt::Write as _;
use std::path::{Path, PathBuf};

#[path = "src/parts.rs"]
#[allow(dead_code, reason = "the library uses the other functions")]
mod parts;

/// The lesson directories, relative to this crate.
const FOLDERS: [&str; 2] = ["../../../content/lessons", "../../../content/incidents"];
/// The directory of exam tasks. They have no cards.
const TASKS: &str = "../../../content/exam";
/// The list of exam tasks.
const EXAM: &str = "../../../content/exam.yaml";
/// The directory of archived lesson editions, which may not exist.
const PUBLISHED: &str = "../../../content/archive";
/// The directory of the lecture's scenes, whose file names give their order.
const LECTURE: &str = "../../../content/lecture";
/// The list of tracks, lessons and incidents.
const COURSE: &str = "../../../content/course.yaml";

fn main() {
    for folder in FOLDERS.into_iter().chain([PUBLISHED, COURSE, TASKS, EXAM, LECTURE]) {
        println!("cargo::rerun-if-changed={folder}");
    }
    // Read at run time, so a build script copied from another checkout reads this checkout's files.
    let home = PathBuf::from(std::env::var("CARGO_MANIFEST_DIR").expect("cargo sets it"));
    let course = std::fs::read_to_string(home.join(COURSE)).expect("the course file is readable");
    let exam = std::fs::read_to_string(home.join(EXAM)).expect("the exam file is readable");
    // The cards are part of the page's first download, so leave out the comments.
    let mut cards: String = course
        .lines()
        .chain(["---"])
        .chain(exam.lines())
        .filter(|line| !line.starts_with('#'))
        .flat_map(|line| [line, "\n"])
        .collect();
    let mut list = String::from("&[\n");
    let all =
        FOLDERS.iter().chain([&PUBLISHED, &TASKS]).flat_map(|folder| files(&home.join(folder)));
    for path in all {
        let text = std::fs::read_to_string(&path).expect("failed to read a lesson");
        let read = |base: &str| std::fs::read_to_string(path.with_file_name(base));
        let text = parts::join(&text, read).expect("failed to read a lesson's base file");
        let name = path.file_stem().unwrap_or_default().to_string_lossy().into_owned();
        let card = match name.contains('@') {
            true => format!("edition: {name}\n"),
            false => parts::head(&text),
        };
        if !path.starts_with(home.join(TASKS)) {
            writeln!(cards, "---\n{card}").expect("writing to a String cannot fail");
        }
        writeln!(list, "({name:?}, {text:?}),").expect("writing to a String cannot fail");
    }
    let out = PathBuf::from(std::env::var("OUT_DIR").expect("cargo sets it"));
    let write = |name: &str, text: String| {
        std::fs::write(out.join(name), text).expect("failed to write to OUT_DIR");
    };
    write("cards.yaml", cards);
    write("lessons.rs", list + "]");

    let read_scene = |path| std::fs::read_to_string(path).expect("failed to read a scene");
    let scenes: Vec<String> = files(&home.join(LECTURE)).into_iter().map(read_scene).collect();
    write("lecture.yaml", scenes.join(parts::SCENE_SEPARATOR));
}

/// Returns the sorted YAML files in a directory, or none if it doesn't exist.
fn files(folder: &Path) -> Vec<PathBuf> {
    let entries = std::fs::read_dir(folder).into_iter().flatten().flatten();
    let paths = entries.map(|entry| entry.path());
    let mut paths: Vec<PathBuf> =
        paths.filter(|path| path.extension().is_some_and(|end| end == "yaml")).collect();
    paths.sort();
    paths
}
