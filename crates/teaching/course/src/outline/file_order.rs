//! Orders the chapters of a course that has no table of contents.

use base::BTreeMap;
use protocol::ChapterEntry;

use crate::files::{FileIndex, is_among, is_markdown, page_path, parent, stem};
use crate::front_matter;
use crate::generator::Generator;
use crate::markdown::Templates;

/// Files that belong to the repository rather than to the course, by their names in lowercase.
const HOUSEKEEPING_FILES: &str = "license licence copying notice changelog changes contributing \
    contribution contributors authors maintainers owners credits code_of_conduct code-of-conduct \
    governance claude agents todo roadmap summary _sidebar _navbar _coverpage 404";
/// These are housekeeping only in capitals, because `security.md` may well be a chapter.
const HOUSEKEEPING_CAPITALS: &str = "SECURITY SUPPORT RELEASE HISTORY CHECKLIST";
const HOUSEKEEPING_FOLDERS: &str =
    "node_modules vendor third_party archetypes layouts themes _includes _layouts _site";
/// The fields that give a page's position in Hugo, Docusaurus and Jekyll.
const WEIGHT_FIELDS: [&str; 4] = ["weight", "sidebar_position", "nav_order", "order"];
/// The most pages that are downloaded only to read their positions.
const WEIGHED_PAGES_MAX: usize = 150;

/// Returns the Markdown files that could be chapters.
pub(super) fn pages<'a>(index: &FileIndex<'a>, generator: &Generator) -> Vec<&'a str> {
    let folder = generator.content_folder.as_deref().unwrap_or_default();
    let mut pages = index.below(folder).to_vec();
    pages.retain(|path| is_markdown(path));

    // A single file is a course, whatever its name.
    if pages.len() > 1 {
        pages.retain(|path| !is_housekeeping(path) && !is_translation(index, path));
    }
    pages
}

pub(super) fn is_housekeeping(path: &str) -> bool {
    let name = stem(path).to_lowercase();
    let is_template = name == "template" || name.ends_with("template") && parent(path).is_empty();
    let is_hidden = |part: &str| part.starts_with('.') || is_among(part, HOUSEKEEPING_FOLDERS);

    is_template
        || is_among(&name, HOUSEKEEPING_FILES)
        || is_among(stem(path), HOUSEKEEPING_CAPITALS)
        || path.split('/').any(is_hidden)
}

/// Returns whether a file such as `intro.de.md` is next to `intro.md` or `intro.en.md`.
fn is_translation(index: &FileIndex<'_>, path: &str) -> bool {
    let Some((page, language)) = page_path(path).rsplit_once('.') else { return false };
    let is_language = language.split('-').next().is_some_and(|code| {
        code.len() == 2 && code != "en" && code.bytes().all(|byte| byte.is_ascii_lowercase())
    });
    is_language && ["md", "en.md"].iter().any(|end| index.has_file(&format!("{page}.{end}")))
}

/// Sorts pages by the weights in their front matter and then by name, folder by folder. Drafts are
/// left out. No page is read while `index` wants other files, which may make that unnecessary.
pub(super) fn sort(
    index: &FileIndex<'_>,
    generator: &Generator,
    templates: &Templates<'_>,
    mut pages: Vec<&str>,
) -> Vec<ChapterEntry> {
    let mut weights = BTreeMap::new();
    if generator.has_weights && pages.len() <= WEIGHED_PAGES_MAX && index.wanted().is_empty() {
        pages.retain(|path| {
            let Some(text) = index.require(path) else { return true };
            let (fields, body) = front_matter::split(&text);

            let weight = front_matter::field(&fields, &WEIGHT_FIELDS);
            if let Some(weight) = weight.and_then(|weight| weight.parse::<f64>().ok()) {
                weights.insert(page_path(path), (weight * 1000.0) as i64);
            }
            !body.trim().is_empty() && templates.is_published(&fields)
        });
    }

    base::sort::by_cached_key(&mut pages, |path| {
        let page = page_path(path);
        let ends = page.match_indices('/').map(|(end, _)| end).chain([page.len()]);
        let position = |end: usize| {
            let weight = weights.get(&page[..end]).copied().unwrap_or(i64::MAX);
            (weight, natural_key(&page[..end]))
        };
        ends.filter(|end| *end > 0).map(position).collect::<Vec<_>>()
    });
    pages.into_iter().map(|path| ChapterEntry { path: path.into(), title: String::new() }).collect()
}

/// Returns a key by which `lab2` sorts before `Lab10`.
fn natural_key(name: &str) -> Vec<u8> {
    const DIGITS: usize = 10;

    let mut key = Vec::new();
    for run in name.as_bytes().chunk_by(|a, b| a.is_ascii_digit() == b.is_ascii_digit()) {
        if run[0].is_ascii_digit() {
            key.resize(key.len() + DIGITS.saturating_sub(run.len()), b'0');
        }
        key.extend(run.to_ascii_lowercase());
    }
    key
}
