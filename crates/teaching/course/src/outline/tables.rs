//! Finds and reads a course's own table of contents.

use api::Json;
use protocol::{ChapterEntry, LinkTarget};
use pulldown_cmark::{Event, Parser, Tag, TagEnd};

use super::file_order::is_housekeeping;
use crate::files::{FileIndex, ancestors, is_among, is_index, is_markdown, is_yaml, join, parent};
use crate::front_matter::{field, parse_yaml};
use crate::generator::Generator;
use crate::markdown::resolve_link;

/// The tables of contents of GitBook, mdBook and Docsify.
const SUMMARY_FILES: [&str; 5] =
    ["SUMMARY.md", "src/SUMMARY.md", "docs/SUMMARY.md", "_sidebar.md", "docs/_sidebar.md"];
/// A start page with links to this many chapters is a table of contents, however many it leaves out.
const CONVINCING_LINKS: usize = 8;
/// With fewer pages than this, file order is good enough not to search for a list in YAML.
const MANY_PAGES: usize = 40;
/// The most YAML files that are downloaded in that search.
const LIST_FILES_MAX: usize = 16;

/// Returns the chapters of the first table of contents that the course has.
pub(super) fn find(
    index: &FileIndex<'_>,
    generator: &Generator,
    pages: &[&str],
) -> Option<Vec<ChapterEntry>> {
    let summary = || SUMMARY_FILES.iter().find_map(|path| non_empty(links(index, path)));
    let declared = navigation(index, generator).or_else(summary).or_else(|| killercoda(index));
    if declared.is_some() || generator.is_website_only() {
        return declared;
    }
    start_page(index, pages)
}

fn non_empty(chapters: Vec<ChapterEntry>) -> Option<Vec<ChapterEntry>> {
    (!chapters.is_empty()).then_some(chapters)
}

fn navigation(index: &FileIndex<'_>, generator: &Generator) -> Option<Vec<ChapterEntry>> {
    let folder = generator.content_folder.as_deref().unwrap_or_default();
    non_empty(named_files(index, folder, "", generator.navigation.as_ref()?))
}

/// Reads the steps of a Killercoda scenario.
fn killercoda(index: &FileIndex<'_>) -> Option<Vec<ChapterEntry>> {
    let scenario = parse_yaml(&index.require("index.json")?)?;
    let parts = ["intro", "steps", "finish"].map(|part| scenario.at(&["details", part]));
    let chapters = parts.into_iter().flatten().flat_map(|part| named_files(index, "", "", part));
    non_empty(chapters.collect())
}

/// Returns the start page and the chapters that it links to, if those are a good part of the course.
fn start_page(index: &FileIndex<'_>, pages: &[&str]) -> Option<Vec<ChapterEntry>> {
    let is_start = |path: &&str| is_index(path) && matches!(parent(path), "" | "docs");
    let starts = index.paths().iter().copied().filter(is_start).rev();
    let (path, mut chapters) =
        starts.map(|path| (path, links(index, path))).max_by_key(|(_, links)| links.len())?;

    let is_most = chapters.len() >= 2 && chapters.len() * 2 + 1 >= pages.len();
    if !is_most && chapters.len() < CONVINCING_LINKS {
        return None;
    }

    chapters.insert(0, ChapterEntry { path: path.into(), title: String::new() });
    Some(chapters)
}

/// Returns the chapters that a Markdown file links to.
fn links(index: &FileIndex<'_>, path: &str) -> Vec<ChapterEntry> {
    let text = index.require(path).unwrap_or_default();
    let mut chapters: Vec<ChapterEntry> = Vec::new();
    let mut open_link: Option<ChapterEntry> = None;
    let mut listed = Vec::new();
    let mut list_depth = 0;

    for event in Parser::new_ext(&text, pulldown_cmark::Options::ENABLE_TABLES) {
        match event {
            Event::Start(Tag::Item | Tag::TableCell | Tag::Heading { .. }) => list_depth += 1,
            Event::End(TagEnd::Item | TagEnd::TableCell | TagEnd::Heading(_)) => list_depth -= 1,
            Event::Start(Tag::Link { dest_url, .. }) => {
                if let Some(LinkTarget::Chapter(target, _)) = resolve_link(index, path, &dest_url)
                    && target != path
                    && !is_housekeeping(&target)
                {
                    open_link = Some(ChapterEntry { path: target, title: String::new() });
                }
            }
            Event::Text(text) | Event::Code(text) => {
                open_link.iter_mut().for_each(|link| link.title.push_str(&text));
            }
            Event::End(TagEnd::Link) if list_depth > 0 => listed.extend(open_link.take()),
            Event::End(TagEnd::Link) => chapters.extend(open_link.take()),
            _ => {}
        }
    }

    // A link in a sentence is an aside if there is also a list, so it comes last.
    if listed.len() < chapters.len() {
        std::mem::swap(&mut listed, &mut chapters);
    }
    listed.extend(chapters);

    let mut seen = base::BTreeSet::new();
    listed.retain(|chapter| seen.insert(chapter.path.clone()));
    listed
}

/// Searches the folder that holds most pages for YAML files that list them, as slide decks have.
/// Returns the longest list.
pub(super) fn yaml_list(index: &FileIndex<'_>, pages: &[&str]) -> Option<Vec<ChapterEntry>> {
    if pages.len() < MANY_PAGES {
        return None;
    }

    let holds_most = |folder: &&str| {
        let below = index.below(folder).iter().filter(|path| is_markdown(path));
        below.count() * 4 >= pages.len() * 3
    };
    let folder = ancestors(pages[pages.len() / 2]).find(holds_most)?;
    let mut candidates = index.below(folder).to_vec();
    candidates.retain(|path| parent(path) == folder && is_yaml(path) && !is_housekeeping(path));
    if candidates.len() > LIST_FILES_MAX {
        return None;
    }

    let lists = candidates.iter().filter_map(|path| parse_yaml(&index.require(path)?));
    let longest = lists.map(|list| named_files(index, folder, "", &list)).max_by_key(Vec::len);
    longest.filter(|chapters| chapters.len() >= CONVINCING_LINKS)
}

/// Returns the Markdown files that a YAML value names, at any depth. A file's title is the `title`
/// next to it, or else its key.
fn named_files(
    index: &FileIndex<'_>,
    folder: &str,
    title: &str,
    value: &Json,
) -> Vec<ChapterEntry> {
    let mut chapters = Vec::new();
    for item in value.items() {
        chapters.extend(named_files(index, folder, "", item));
    }
    for (key, inner) in value.fields() {
        let key = if is_among(key, "text file path href") { "" } else { key };
        let title = field(value, &["title"]).unwrap_or(key.to_owned());
        chapters.extend(named_files(index, folder, &title, inner));
    }

    let path = value.as_str().and_then(|path| join(folder, path));
    let path = path.filter(|path| is_markdown(path) && index.has_file(path));
    chapters.extend(path.map(|path| ChapterEntry { path, title: title.to_owned() }));
    chapters
}
