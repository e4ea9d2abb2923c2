//! Decides from their contents whether a file is Markdown, and whether a folder is a course.

mod evidence;

use base::path::base_name;

use crate::files::{Files, has_extension, is_among, is_index, is_markdown, is_yaml, parent};
use crate::outline::{is_housekeeping, outline};
use crate::{SETTINGS_FILES, is_deck};
use evidence::Evidence;

/// A folder with this many chapters is a course, whatever else it holds.
const MANY_CHAPTERS: usize = 3;
/// With fewer chapters and more other files than this for each, it's an application with documentation.
const FILES_PER_CHAPTER_MAX: usize = 6;
const IMAGE_EXTENSIONS: [&str; 7] = ["png", "jpg", "jpeg", "gif", "svg", "webp", "avif"];
const TEXT_EXTENSIONS: [&str; 6] = ["txt", "text", "mdown", "mkd", "qmd", "rmd"];
/// The files that have `#` comments, and whose format follows from their whole name.
const TOOL_FILES: &str = "dockerfile containerfile makefile justfile jenkinsfile vagrantfile \
    tiltfile gemfile procfile kustomization codeowners cmakelists.txt requirements.txt robots.txt";

/// Whether a text is Markdown.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum TextKind {
    /// Notes, a chapter or a deck.
    Markdown,
    /// Could be read as Markdown, but may well be something else, so the user chooses.
    Unclear,
    /// Data or code.
    Other,
}

/// Classifies a decoded file. `path` is empty for pasted text.
pub fn text_kind(path: &str, text: &str) -> TextKind {
    if is_markdown(path) {
        if Evidence::of(text).is_only_objects() { TextKind::Other } else { TextKind::Markdown }
    } else if has_plain_name(path) {
        Evidence::of(text).kind()
    } else {
        TextKind::Other
    }
}

/// Returns whether a file's name allows it to be Markdown.
pub fn may_be_markdown(path: &str) -> bool {
    is_markdown(path) || has_plain_name(path)
}

/// Returns whether a file's name leaves its format open, like `notes.txt`, `notes` and `week-1.2`.
pub(crate) fn has_plain_name(path: &str) -> bool {
    let name = base_name(path).to_ascii_lowercase();
    let ending = name.rsplit_once('.').unwrap_or_default().1;
    let is_extension =
        ending.starts_with(|c: char| c.is_ascii_alphabetic()) && !ending.contains([' ', '-']);
    let is_for_tool = path.split('/').any(|part| part.starts_with('.'))
        || is_among(&name, TOOL_FILES)
        || path.ends_with("templates/NOTES.txt");

    !is_for_tool && (!is_extension || TEXT_EXTENSIONS.contains(&ending))
}

/// Returns whether a folder is meant to be read, unlike an application that has a README.
pub fn is_course(files: &dyn Files) -> bool {
    let outline = outline(files);
    let chapters: Vec<&str> = outline.chapters.iter().map(|entry| entry.path.as_str()).collect();
    let mut others: Vec<&str> = files.paths().iter().map(String::as_str).collect();
    others.retain(|path| {
        !chapters.contains(path)
            && !has_extension(path, &IMAGE_EXTENSIONS)
            && !is_housekeeping(path)
    });

    if chapters.is_empty() {
        return false;
    }
    if others.is_empty() || others.iter().any(|path| SETTINGS_FILES.contains(path)) {
        return true;
    }
    if others.contains(&"Chart.yaml") {
        return false;
    }

    let text_of = |path: &str| files.read(path).unwrap_or_default();
    let is_readme = |path: &str| is_index(path) && parent(path).is_empty();
    let has_slides = |path: &str| {
        // Many a README has rules between its sections, so it needs front matter too.
        let text = text_of(path);
        (!is_readme(path) || text.starts_with("---")) && is_deck(&text)
    };
    if chapters.len() >= MANY_CHAPTERS || chapters.iter().any(|path| has_slides(path)) {
        return true;
    }

    // Scenes, scenarios and lessons are teaching material too.
    let (scenarios, others): (Vec<&str>, Vec<&str>) = others.into_iter().partition(|path| {
        let may_be_yaml = is_yaml(path) || has_extension(path, &["json"]) || may_be_markdown(path);
        may_be_yaml && scenario::is_scenario(&text_of(path))
    });
    let has_notes = chapters.iter().any(|path| !is_readme(path) && !is_housekeeping(path));
    let has_chart = others.iter().any(|path| base_name(path) == "Chart.yaml");
    let is_application = has_chart || others.len() > FILES_PER_CHAPTER_MAX * chapters.len();
    (has_notes || !scenarios.is_empty()) && !is_application
}
