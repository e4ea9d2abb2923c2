//! Selects and orders a course's chapters.

mod file_order;
mod gaps;
mod inferences;
mod numbering;
mod sequence;
mod sidebar;
mod tables;
mod unlisted;

use base::BTreeSet;
use base::path::base_name;
use i18n::t;
use protocol::ChapterEntry;

use crate::files::{FileIndex, Files, is_among, page_path, parent};
use crate::generator::Generator;
use crate::markdown::{self, Templates};
use crate::settings::Settings;
use crate::{chapter, platform};
pub(crate) use file_order::is_housekeeping;
pub(crate) use inferences::{Inferences, site_inferences};
pub(crate) use sidebar::is_sidebar;

const CHAPTERS_MAX: usize = 300;
/// The most pages that are compared with a table of contents, which takes quadratic time.
const CANDIDATES_MAX: usize = 2 * CHAPTERS_MAX;
/// The file that Slidev presents by default.
const SLIDEV_ENTRY: &str = "slides.md";

/// A course's table of contents.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Outline {
    /// The course's title. Empty if it has no chapters.
    pub title: String,
    /// The chapters, in order.
    pub chapters: Vec<ChapterEntry>,
    /// A message about the chapters past the limit, which are left out.
    pub omission: Option<String>,
    /// The result of [`crate::home_folder`], if the host has supplied it with the inferences.
    pub folder: Option<String>,
    /// The unread files that could change the chapters or the cluster. Download them and ask again.
    pub wanted: Vec<String>,
}

/// Returns a course's chapters: those of `orrery.yaml`, of its own table of contents, or else its
/// Markdown files in order.
pub fn outline(files: &dyn Files) -> Outline {
    let index = FileIndex::new(files);
    let settings = Settings::read(&index);
    let generator = Generator::detect(&index);
    let templates = Templates::new(&index, &settings, &generator);

    let mut chapters = contents(&index);
    let omission = chapters.get(CHAPTERS_MAX).map(|first| {
        let count = chapters.len();
        t!("course-chapters-too-many", count, max = CHAPTERS_MAX, path = first.path)
    });
    chapters.truncate(CHAPTERS_MAX);

    let inferences = Inferences::read(&index);
    if inferences.is_none() {
        // Besides the platform, these tend to name the course's folder.
        platform::sources(&index, &chapters);
    }
    if !settings.has_cluster() {
        // The scenario is chosen from files that have been downloaded, so ask for those here.
        platform::guess(&index, &chapters);
    }

    // Links with the same text, such as "Slides", don't tell their chapters apart.
    if settings.chapters.is_empty() {
        clear_repeated_titles(&mut chapters);
    }

    let known_titles = inferences.as_ref().map_or(&[][..], |known| &known.titles);
    for entry in chapters.iter_mut().filter(|entry| entry.title.is_empty()) {
        let own = index.peek(&entry.path).and_then(|text| chapter::title(&text, &templates));
        let known = known_titles.iter().find(|known| known.path == entry.path);
        let title = own.or_else(|| Some(known?.title.clone()));
        entry.title = title.unwrap_or_else(|| title_from_path(&entry.path));
    }

    let title = settings.title.clone().or(generator.title.clone());
    let title = title.or_else(|| chapter::title(&index.require(index.index_of("")?)?, &templates));
    let title = title.or_else(|| Some(chapters.first()?.title.clone()));
    let folder = inferences.and_then(|inferences| inferences.folder);
    Outline { title: title.unwrap_or_default(), chapters, omission, folder, wanted: index.wanted() }
}

fn clear_repeated_titles(chapters: &mut [ChapterEntry]) {
    let titles: Vec<String> = chapters.iter().map(|entry| entry.title.clone()).collect();
    for entry in chapters {
        if titles.iter().filter(|title| **title == entry.title).count() > 1 {
            entry.title.clear();
        }
    }
}

/// Returns the chapters, with the titles that the table of contents gives them, if any.
pub(crate) fn contents(index: &FileIndex<'_>) -> Vec<ChapterEntry> {
    let listed = declared_contents(index).unwrap_or_else(|| inferred_contents(index));

    let is_configured = !Settings::read(index).chapters.is_empty();
    let mut seen = if is_configured { BTreeSet::new() } else { imported_files(index, &listed) };
    listed.into_iter().filter(|entry| seen.insert(entry.path.clone())).collect()
}

/// Returns the files that are part of a deck among these chapters, and so aren't chapters themselves.
fn imported_files(index: &FileIndex<'_>, chapters: &[ChapterEntry]) -> BTreeSet<String> {
    // Its parts sort before it, so one of them would open first. No other page is downloaded for this.
    if chapters.len() > 1 && chapters.iter().any(|entry| entry.path == SLIDEV_ENTRY) {
        index.require(SLIDEV_ENTRY);
    }

    let mut imported = BTreeSet::new();
    for entry in chapters.iter().take(CHAPTERS_MAX) {
        // Of two decks that import each other, the first stays.
        if !imported.contains(&entry.path) {
            imported.extend(markdown::imports(&entry.path, index));
        }
    }
    imported
}

/// Returns the chapters of `orrery.yaml` or of the course's own table of contents.
pub(crate) fn declared_contents(index: &FileIndex<'_>) -> Option<Vec<ChapterEntry>> {
    let settings = Settings::read(index);
    if !settings.chapters.is_empty() {
        return Some(settings.chapters);
    }

    let generator = Generator::detect(index);
    let pages = file_order::pages(index, generator.folder());
    if let Some(mut chapters) = tables::declared(index, &generator, &pages) {
        gaps::add_labs(index, &mut chapters, &file_order::pages(index, ""));
        return Some(chapters);
    }
    if generator.is_website_only() {
        return None;
    }

    let linked = tables::start_page(index, &pages)?;
    let mut chapters = linked.clone();
    gaps::complete_links(&mut chapters, &pages);
    Some(with_outside_labs(index, &generator, file_order::follow_indexes(index, chapters, &linked)))
}

/// Adds the labs that are beside the folder that a site generator publishes.
fn with_outside_labs(
    index: &FileIndex<'_>,
    generator: &Generator,
    mut chapters: Vec<ChapterEntry>,
) -> Vec<ChapterEntry> {
    let mut pages = file_order::pages(index, "");
    pages.retain(|path| !gaps::is_within(path, generator.folder()));
    gaps::add_labs(index, &mut chapters, &pages);
    chapters
}

/// Returns the chapters of a course that declares none, which can take many downloads.
fn inferred_contents(index: &FileIndex<'_>) -> Vec<ChapterEntry> {
    if let Some(inferences) = Inferences::read(index).filter(|known| !known.chapters.is_empty()) {
        return inferences.chapters.iter().map(|path| file_order::entry(path)).collect();
    }

    let generator = Generator::detect(index);
    let templates = Templates::new(index, &Settings::read(index), &generator);
    let pages = file_order::pages(index, generator.folder());

    // A file that is still on its way may declare the chapters after all.
    let may_have_list = index.wanted().is_empty() && !generator.is_website_only();
    let listed = may_have_list.then(|| tables::yaml_list(index, &pages)).flatten();
    let chapters = listed.unwrap_or_else(|| file_order::sort(index, &generator, &templates, pages));
    with_outside_labs(index, &generator, chapters)
}

/// Converts a path such as `labs/03-rolling_updates/README.md` to "Rolling updates".
pub(crate) fn title_from_path(path: &str) -> String {
    let mut page = base_name(page_path(path));
    if is_among(page, "instructions text") && !parent(path).is_empty() {
        page = base_name(parent(path));
    }
    if page.is_empty() {
        return t!("course-overview").into();
    }

    let name = page.trim_start_matches(|c: char| c.is_ascii_digit() || "-_. ".contains(c));
    let words = if name.is_empty() { page } else { name }.replace(['-', '_'], " ");
    let mut letters = words.chars();
    letters.next().into_iter().flat_map(char::to_uppercase).chain(letters).collect()
}
