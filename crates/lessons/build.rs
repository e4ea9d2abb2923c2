//! Lists all lessons, so that a new one needs no line of code here.

use std::fmt::Write as _;
use std::path::{Path, PathBuf};

#[path = "src/parts.rs"]
mod parts;

/// Where they are, from this crate.
const FOLDERS: [&str; 2] = ["../../content/lessons", "../../content/incidents"];
/// Former editions, once there are any.
const PUBLISHED: &str = "../../content/archive";

fn main() {
    for folder in FOLDERS.into_iter().chain([PUBLISHED]) {
        println!("cargo::rerun-if-changed={folder}");
    }
    // Asked for when it runs: a copy of what was built in another folder reads its own texts.
    let home = PathBuf::from(std::env::var("CARGO_MANIFEST_DIR").expect("cargo sets it"));
    let (mut cards, mut list) = (String::new(), String::from("&[\n"));
    let all = FOLDERS.iter().chain([&PUBLISHED]).flat_map(|folder| files(&home.join(folder)));
    for path in all {
        let text = std::fs::read_to_string(&path).expect("a lesson can be read");
        let read = |base: &str| std::fs::read_to_string(path.with_file_name(base));
        let text = parts::join(&text, read).expect("a lesson names a file as its base");
        let name = path.file_stem().unwrap_or_default().to_string_lossy().into_owned();
        let card = match name.contains('@') {
            true => format!("edition: {name}\n"),
            false => parts::head(&text),
        };
        writeln!(cards, "---\n{card}").expect("a string takes all");
        writeln!(list, "({name:?}, {text:?}),").expect("a string takes all");
    }
    let out = PathBuf::from(std::env::var("OUT_DIR").expect("cargo sets it"));
    let write = |name: &str, text: String| {
        std::fs::write(out.join(name), text).expect("OUT_DIR can be written");
    };
    write("cards.yaml", cards);
    write("lessons.rs", list + "]");
}

/// The lessons in a folder; none where there is no such folder.
fn files(folder: &Path) -> Vec<PathBuf> {
    let entries = std::fs::read_dir(folder).into_iter().flatten().flatten();
    let paths = entries.map(|entry| entry.path());
    let mut paths: Vec<PathBuf> =
        paths.filter(|path| path.extension().is_some_and(|end| end == "yaml")).collect();
    paths.sort();
    paths
}
