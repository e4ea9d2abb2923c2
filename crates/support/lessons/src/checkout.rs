//! Reads the lessons from the `content/` folder of a checkout, so that adding one needs no code
//! change. The build script uses this to embed them, and a debug build uses it at run time.

use std::collections::BTreeMap;
use std::fmt::Write as _;
use std::path::{Path, PathBuf};
use std::sync::OnceLock;

use crate::archive::{Archive, Stored};
use crate::parts;
use crate::scene_card::SceneCard;

/// The lessons of a checkout.
pub struct Checkout {
    content: PathBuf,
    /// The lessons and the incidents.
    lessons: Vec<File>,
    /// The exam tasks, which have no cards.
    tasks: Vec<File>,
    archive: Archive,
    /// The earlier editions. Few runs need them, so the patches are applied on first use.
    editions: OnceLock<Vec<File>>,
}

/// A lesson, a translation or an earlier edition.
struct File {
    /// The file name without its extension.
    name: String,
    text: String,
}

impl Checkout {
    /// Reads the current lessons in the folder `content`.
    pub fn read(content: &Path) -> Checkout {
        let mut lessons = read_lessons(&content.join("lessons"));
        lessons.extend(read_lessons(&content.join("incidents")));

        Checkout {
            content: content.to_owned(),
            lessons,
            tasks: read_lessons(&content.join("exam")),
            archive: read_archive(&content.join("archive")),
            editions: OnceLock::new(),
        }
    }

    /// Returns the name and text of every lesson, earlier edition and exam task.
    pub fn all(&self) -> Vec<(&str, &str)> {
        let files = self.lessons.iter().chain(self.editions()).chain(&self.tasks);
        files.map(|file| (file.name.as_str(), file.text.as_str())).collect()
    }

    /// Returns the text of one of those.
    pub fn find(&self, name: &str) -> Option<&str> {
        let editions = if name.contains('@') { self.editions() } else { &[] };
        let mut files = self.lessons.iter().chain(editions).chain(&self.tasks);
        files.find(|file| file.name == name).map(|file| file.text.as_str())
    }

    /// Returns the course, the exam, the header of each lesson and the name of each earlier
    /// edition, as YAML documents.
    pub fn cards(&self) -> String {
        let course = read(&self.content.join("course.yaml"));
        let exam = read(&self.content.join("exam.yaml"));

        // The cards are part of the page's first download, so leave out the comments.
        let lines = course.lines().chain(["---"]).chain(exam.lines());
        let mut cards: String =
            lines.filter(|line| !line.starts_with('#')).flat_map(|line| [line, "\n"]).collect();

        let heads = self.lessons.iter().map(|lesson| parts::head(&lesson.text));
        let names = self.earlier_names().into_iter().map(|name| format!("edition: {name}\n"));
        for card in heads.chain(names) {
            writeln!(cards, "---\n{card}").expect("writing to a String cannot fail");
        }
        cards
    }

    /// Returns the lecture's scenes, in the order of their file names.
    pub fn scenes(&self) -> Vec<String> {
        paths(&self.content.join("lecture"), "yaml").iter().map(|path| read(path)).collect()
    }

    /// Returns the name and text of each of the guide's stories, in the order of their names.
    pub fn stories(&self) -> Vec<(String, String)> {
        let paths = paths(&self.content.join("guide"), "yaml");
        paths.iter().map(|path| (stem(path), read(path))).collect()
    }

    /// Returns the card of each scene, one per line.
    pub fn scene_cards(&self) -> String {
        let mut cards = String::new();
        for path in paths(&self.content.join("lecture"), "yaml") {
            let text = read(&path);
            let Some(card) = SceneCard::of_file(&text) else {
                panic!(
                    "{}: write metadata, group and steps as the other scenes do",
                    path.display()
                );
            };
            cards += &card.to_line();
        }
        cards
    }

    fn earlier_names(&self) -> Vec<&str> {
        let current = self.lessons.iter().chain(&self.tasks);
        self.archive.earlier_names(&current.map(|file| (&*file.name, &*file.text)).collect())
    }

    fn editions(&self) -> &[File] {
        self.editions.get_or_init(|| {
            let texts = self.archive.expand();
            let names = self.earlier_names().into_iter();
            names.map(|name| File { name: name.to_owned(), text: texts[name].clone() }).collect()
        })
    }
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

fn read_archive(folder: &Path) -> Archive {
    let mut files = BTreeMap::new();
    for path in paths(folder, "yaml") {
        files.insert(stem(&path), Stored::Whole(read(&path)));
    }
    for path in paths(folder, "patch") {
        files.insert(stem(&path), Stored::Patch(read(&path)));
    }
    Archive(files)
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
