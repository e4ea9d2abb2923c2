//! Finds and reads a course's own table of contents.

use api::Json;
use base::path::base_name;
use protocol::{ChapterEntry, LinkTarget};
use pulldown_cmark::{Event, Parser, Tag, TagEnd};

use super::file_order::{entry, is_housekeeping, is_solution};
use super::sidebar;
use crate::files::{
    FileIndex, ancestors, is_among, is_index, is_markdown, is_yaml, join, page_path, parent, stem,
};
use crate::front_matter::{field, parse_yaml};
use crate::generator::Generator;
use crate::markdown::resolve_link;

/// The tables of contents of GitBook, mdBook and Docsify, without their extension.
const SUMMARY_PAGES: [&str; 5] =
    ["SUMMARY", "src/SUMMARY", "docs/SUMMARY", "_sidebar", "docs/_sidebar"];
/// The names of other pages that may list the chapters.
const CONTENTS_NAMES: &str = "toc contents agenda syllabus curriculum labs exercises";
/// A start page with links to this many chapters is a table of contents, however many it leaves out.
const CONVINCING_LINKS: usize = 8;
/// The texts of links that say nothing about their chapter.
const EMPTY_TITLES: &str = "here link readme view open go guide instructions lab exercise notes";
/// With fewer pages than this, file order is good enough not to search for a list in YAML.
const MANY_PAGES: usize = 40;
/// The most YAML files that are downloaded in that search.
const LIST_FILES_MAX: usize = 16;
/// The most pages that are downloaded to read their permalinks.
const PERMALINK_PAGES_MAX: usize = 300;

/// Returns the chapters of the first table of contents that a site generator would read.
pub(super) fn declared(
    index: &FileIndex<'_>,
    generator: &Generator,
    pages: &[&str],
) -> Option<Vec<ChapterEntry>> {
    let summary = || SUMMARY_PAGES.iter().find_map(|page| summary_links(index, page));
    let declared = navigation(index, generator).or_else(summary).or_else(|| killercoda(index));
    declared.or_else(|| sidebar::chapters(index, pages)).or_else(|| jekyll_data(index, pages))
}

/// Returns the chapters that a page links to, whichever of Markdown's extensions its file has.
fn summary_links(index: &FileIndex<'_>, page: &str) -> Option<Vec<ChapterEntry>> {
    let is_page = |path: &&str| is_markdown(path) && !is_index(path) && page_path(path) == page;
    non_empty(links(index, index.paths().iter().copied().find(is_page)?))
}

/// Returns the longest list of pages in Jekyll's `_data` folder, if it has most pages.
fn jekyll_data(index: &FileIndex<'_>, pages: &[&str]) -> Option<Vec<ChapterEntry>> {
    let mut lists = index.paths().to_vec();
    lists.retain(|path| base_name(parent(path)) == "_data" && is_yaml(path));
    if lists.is_empty() || lists.len() > LIST_FILES_MAX || pages.len() > PERMALINK_PAGES_MAX {
        return None;
    }

    // An entry is the end of a page's address, which is its permalink or else its path.
    let address = |path: &str| {
        let text = index.require(path).unwrap_or_default();
        let permalink = text.lines().find_map(|line| line.strip_prefix("permalink:"));
        address_suffix(permalink.unwrap_or(page_path(path)))
    };
    let addresses: Vec<String> = pages.iter().map(|path| address(path)).collect();
    let find = |name: &str| {
        let suffix = address_suffix(name);
        let position = addresses.iter().position(|address| address.ends_with(&suffix))?;
        Some(pages[position].to_owned())
    };

    let lists = lists.iter().filter_map(|path| parse_yaml(&index.require(path)?));
    let longest = lists.map(|list| named_pages("", &list, &find)).max_by_key(Vec::len);
    longest.filter(|chapters| chapters.len() >= 2 && chapters.len() * 2 >= pages.len())
}

/// Returns `/docs/pods` for `docs/pods.html` and `"/docs/pods/"`.
fn address_suffix(address: &str) -> String {
    let address = address.trim_matches([' ', '"', '\'', '/']);
    format!("/{}", address.trim_end_matches(".html").trim_end_matches(".md"))
}

fn non_empty(chapters: Vec<ChapterEntry>) -> Option<Vec<ChapterEntry>> {
    (!chapters.is_empty()).then_some(chapters)
}

fn navigation(index: &FileIndex<'_>, generator: &Generator) -> Option<Vec<ChapterEntry>> {
    non_empty(named_files(index, generator.folder(), generator.navigation.as_ref()?))
}

/// Reads the steps of a Killercoda scenario.
fn killercoda(index: &FileIndex<'_>) -> Option<Vec<ChapterEntry>> {
    let scenario = parse_yaml(&index.require("index.json")?)?;
    let parts = ["intro", "steps", "finish"].map(|part| scenario.at(&["details", part]));
    let chapters = parts.into_iter().flatten().flat_map(|part| named_files(index, "", part));
    non_empty(chapters.collect())
}

/// Returns the start page and the chapters that it links to, if those are more than asides.
pub(super) fn start_page(index: &FileIndex<'_>, pages: &[&str]) -> Option<Vec<ChapterEntry>> {
    let is_start = |path: &&str| {
        let is_contents =
            || is_markdown(path) && is_among(&stem(path).to_lowercase(), CONTENTS_NAMES);
        matches!(parent(path), "" | "docs") && (is_index(path) || is_contents())
    };
    let starts = index.paths().iter().copied().filter(is_start).rev();
    let (path, mut chapters) =
        starts.map(|path| (path, links(index, path))).max_by_key(|(_, links)| links.len())?;

    let is_most = chapters.len() >= 2 && chapters.len() * 2 + 1 >= pages.len();
    let is_good_part = chapters.len() >= 3 && chapters.len() * 4 >= pages.len();
    if !is_most && !is_good_part && chapters.len() < CONVINCING_LINKS {
        return None;
    }

    chapters.insert(0, entry(path));
    Some(chapters)
}

/// Returns the chapters that a Markdown file links to.
pub(super) fn links(index: &FileIndex<'_>, path: &str) -> Vec<ChapterEntry> {
    let text = index.require(path).unwrap_or_default();
    let mut chapters: Vec<ChapterEntry> = Vec::new();
    let mut open_link: Option<ChapterEntry> = None;
    let mut listed: Vec<ChapterEntry> = Vec::new();
    let mut list_depth = 0;
    let mut is_in_sentence = false;
    let mut asides: Vec<String> = Vec::new();

    for event in Parser::new_ext(&text, pulldown_cmark::Options::ENABLE_TABLES) {
        match event {
            Event::Start(Tag::Item | Tag::TableCell | Tag::Heading { .. }) => {
                list_depth += 1;
                is_in_sentence = false;
            }
            Event::End(TagEnd::Item | TagEnd::TableCell | TagEnd::Heading(_)) => list_depth -= 1,
            Event::Start(Tag::Paragraph) | Event::SoftBreak | Event::HardBreak
                if list_depth == 0 =>
            {
                is_in_sentence = false;
            }
            Event::Start(Tag::Link { dest_url, .. }) => {
                open_link = linked_chapter(index, path, &dest_url);
            }
            Event::Html(html) | Event::InlineHtml(html) => {
                let addresses = html.split("href=").skip(1);
                let addresses = addresses.filter_map(|rest| rest.split(['"', '\'']).nth(1));
                listed.extend(addresses.filter_map(|address| linked_chapter(index, path, address)));
            }
            Event::Text(text) | Event::Code(text) => match &mut open_link {
                // The words of a sentence make no title.
                Some(_) if is_in_sentence => {}
                Some(link) => link.title.push_str(&text),
                None => is_in_sentence = text.trim_end().ends_with(char::is_lowercase),
            },
            Event::End(TagEnd::Link) if list_depth > 0 => {
                let Some(link) = open_link.take() else { continue };

                // A list may consist of sentences too. A chapter's own entry says more about its place.
                if is_in_sentence && listed.iter().all(|known| known.path != link.path) {
                    asides.push(link.path.clone());
                } else if !is_in_sentence && asides.contains(&link.path) {
                    asides.retain(|path| *path != link.path);
                    listed.retain(|known| known.path != link.path);
                }
                listed.push(link);
            }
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

    for ChapterEntry { title, .. } in &mut listed {
        let is_path = is_markdown(title) || title.contains('/') && !title.contains(' ');
        let words = title.trim_matches(|c: char| !c.is_alphabetic()).to_lowercase();
        if is_path || words.is_empty() || is_among(&words, EMPTY_TITLES) {
            title.clear();
        }
    }
    listed
}

/// Returns the chapter that a link in the file at `from` leads to.
fn linked_chapter(index: &FileIndex<'_>, from: &str, address: &str) -> Option<ChapterEntry> {
    // A README may link to the published pages, below the repository's name.
    let published = address.split_once(".github.io/").and_then(|(_, path)| path.split_once('/'));
    let address = published.map_or(address, |(_, page)| page);

    let path = match resolve_link(index, from, address) {
        Some(LinkTarget::Chapter(path, _)) => path,
        Some(_) => return None,
        // A lab's folder needn't have a README.
        None => {
            let folder = join(parent(from), address).filter(|folder| folder != parent(from))?;
            let is_text =
                |path: &&&str| is_markdown(path) && parent(path) == folder && !is_solution(path);
            let mut texts = index.below(&folder).iter().filter(is_text);
            texts.next().filter(|_| texts.next().is_none())?.to_string()
        }
    };
    (path != from && !is_housekeeping(&path)).then(|| entry(&path))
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
    let longest = lists.map(|list| named_files(index, folder, &list)).max_by_key(Vec::len);
    longest.filter(|chapters| chapters.len() >= CONVINCING_LINKS)
}

/// Returns the Markdown files that a YAML value names by their paths in a folder.
fn named_files(index: &FileIndex<'_>, folder: &str, value: &Json) -> Vec<ChapterEntry> {
    let find = |name: &str| join(folder, name).filter(|it| index.is_page(it));
    named_pages("", value, &find)
}

/// Returns the pages that `find` gives for the strings of a YAML value, at any depth. A page's title
/// is the `title` next to it, or else its key.
fn named_pages(
    title: &str,
    value: &Json,
    find: &dyn Fn(&str) -> Option<String>,
) -> Vec<ChapterEntry> {
    let mut chapters = Vec::new();
    for item in value.items() {
        chapters.extend(named_pages("", item, find));
    }
    for (key, inner) in value.fields() {
        if is_among(key, "title") {
            continue;
        }
        let key = if is_among(key, "text file path href url link") { "" } else { key };
        let title = field(value, &["title"]).unwrap_or(key.to_owned());
        chapters.extend(named_pages(&title, inner, find));
    }

    let path = value.as_str().and_then(find);
    chapters.extend(path.map(|path| ChapterEntry { path, title: title.to_owned() }));
    chapters
}
