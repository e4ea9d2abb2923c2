//! Selects the pages that can be chapters, and orders them where no table of contents does.

use base::BTreeMap;
use base::path::base_name;
use protocol::ChapterEntry;

use super::gaps::{child_name, insert_all, is_within};
use super::numbering::{Numbering, first_word, is_unit};
use super::{sequence, tables};
use crate::detect::has_plain_name;
use crate::files::{FileIndex, is_among, is_index, is_markdown, page_path, parent, stem};
use crate::generator::Generator;
use crate::markdown::Templates;
use crate::{chapter, front_matter};

/// Files that belong to the repository rather than to the course, by their names in lowercase.
const HOUSEKEEPING_FILES: &str = "license licence copying copyright notice changelog changes \
    contributing contribution contributors authors maintainers owners credits code_of_conduct \
    code-of-conduct governance claude agent agents todo roadmap summary _sidebar _navbar _coverpage 404";
/// These are housekeeping only in capitals, because `security.md` may well be a chapter.
const HOUSEKEEPING_CAPITALS: &str = "SECURITY SUPPORT RELEASE HISTORY CHECKLIST";
const HOUSEKEEPING_FOLDERS: &str =
    "node_modules vendor third_party archetypes layouts themes _includes _layouts _site";
/// The folders of earlier editions.
const RETIRED_FOLDERS: &str = "old archive archived _archive deprecated legacy obsolete";
/// The folders whose pages are chapters only if a table of contents says so, where there is one.
const AUXILIARY_FOLDERS: &str = "app src charts images img assets decisions adr blog _posts \
    translations i18n versioned_docs de es fr ja ko pt pt-br ru zh zh-cn";
const SOLUTION_WORDS: &str = "solution solutions hint hints answer answers";
/// The first words of unnumbered names that tell their place. Any other name has the empty entry's.
const STAGES: [&str; 7] = [
    "welcome preface intro introduction overview",
    "prerequisites prereqs pre setup getting preparation",
    "basics beginner beginners fundamentals",
    "",
    "intermediate",
    "advanced",
    "cleanup teardown conclusion appendix bonus extras solution solutions hints answers",
];
const ORDINARY_STAGE: usize = 3;
/// The fields that give a page's position in Hugo, Docusaurus and Jekyll.
const WEIGHT_FIELDS: [&str; 5] = ["weight", "sidebar_position", "nav_order", "order", "position"];
/// The files that give a folder's position in Docusaurus.
const CATEGORY_STEM: &str = "_category_";
/// The most pages that are downloaded only to read their positions.
const WEIGHED_PAGES_MAX: usize = super::CHAPTERS_MAX;
/// Without a site generator, so many unnumbered pages are downloaded to see if their titles have numbers.
const TITLED_PAGES: std::ops::RangeInclusive<usize> = 3..=40;
/// A folder's own page is read for its links if the folder has this many unordered entries.
const SECTION_ENTRIES_MIN: usize = 3;
/// The most such pages that are downloaded.
const SECTIONS_MAX: usize = 12;
/// The most files that are downloaded only to see whether they are Markdown.
const PLAIN_FILES_MAX: usize = 40;

/// Returns the Markdown files below a folder that could be chapters.
pub(super) fn pages<'a>(index: &FileIndex<'a>, folder: &str) -> Vec<&'a str> {
    let mut pages = index.below(folder).to_vec();
    pages.retain(|path| {
        is_markdown(path) || has_plain_name(path) && !is_housekeeping(path) && !is_auxiliary(path)
    });

    // Files such as `notes.txt` are worth downloading if no name promises a chapter.
    let has_chapter = pages.iter().any(|path| is_markdown(path) && !is_housekeeping(path));
    if !has_chapter && pages.len() <= PLAIN_FILES_MAX {
        for path in pages.iter().filter(|path| !is_markdown(path) && !index.is_unreadable(path)) {
            index.require(path);
        }
    }
    pages.retain(|path| index.is_page(path));

    // A single file is a course, whatever its name.
    if pages.len() > 1 {
        pages.retain(|path| !is_housekeeping(path) && !is_translation(index, path));
    }
    if pages.iter().any(|path| !is_retired(path) && !page_path(path).is_empty()) {
        pages.retain(|path| !is_retired(path));
    }
    pages
}

/// Returns a chapter whose title isn't known yet.
pub(super) fn entry(path: &str) -> ChapterEntry {
    ChapterEntry { path: path.into(), title: String::new() }
}

pub(crate) fn is_housekeeping(path: &str) -> bool {
    let name = stem(path).to_lowercase();
    let is_template = name == "template" || name.ends_with("template") && parent(path).is_empty();
    let is_hidden = |part: &str| part.starts_with('.') || is_among(part, HOUSEKEEPING_FOLDERS);

    is_template
        || is_among(&name, HOUSEKEEPING_FILES)
        || is_among(stem(path), HOUSEKEEPING_CAPITALS)
        || path.split('/').any(is_hidden)
}

pub(super) fn is_retired(path: &str) -> bool {
    parent(path).split('/').any(|folder| is_among(&folder.to_lowercase(), RETIRED_FOLDERS))
}

pub(super) fn is_auxiliary(path: &str) -> bool {
    // A course may be in a top-level `src`, as mdBook's are.
    let folders = parent(path.trim_start_matches("src/"));
    folders.split('/').any(|folder| is_among(folder, AUXILIARY_FOLDERS))
}

/// Returns whether a page has the solution of a lab or hints for it.
pub(super) fn is_solution(path: &str) -> bool {
    page_path(path).to_lowercase().split('/').any(|name| {
        let last_word = name.rsplit(|c: char| !c.is_alphabetic()).next().unwrap_or_default();
        is_among(last_word, SOLUTION_WORDS) || name.starts_with("solution")
    })
}

/// Returns whether a file such as `intro.de.md` is next to `intro.md` or `intro.en.md`.
pub(super) fn is_translation(index: &FileIndex<'_>, path: &str) -> bool {
    let Some((page, language)) = page_path(path).rsplit_once('.') else { return false };
    let is_language = language.split('-').next().is_some_and(|code| {
        code.len() == 2 && code != "en" && code.bytes().all(|byte| byte.is_ascii_lowercase())
    });
    is_language && ["md", "en.md"].iter().any(|end| index.has_file(&format!("{page}.{end}")))
}

/// Sorts pages by the positions that they state and then by name, folder by folder. Drafts are left
/// out. No page is read while `index` wants other files, which may make that unnecessary.
pub(super) fn sort<'a>(
    index: &FileIndex<'a>,
    generator: &Generator,
    templates: &Templates<'_>,
    mut pages: Vec<&'a str>,
) -> Vec<ChapterEntry> {
    let may_read = pages.len() <= WEIGHED_PAGES_MAX && index.wanted().is_empty();
    let weights = match (may_read, generator.has_weights) {
        (false, _) => BTreeMap::new(),
        (true, true) => site_weights(index, templates, &mut pages),
        (true, false) => title_weights(index, templates, &pages),
    };

    sort_by_name(&mut pages, &|page| weights.get(page).copied());
    let mut chapters = pages.iter().copied().map(entry).collect();
    if weights.is_empty() && index.wanted().is_empty() && !generator.has_weights {
        if may_read {
            sequence::follow(index, &mut chapters, &unnumbered_pages(&pages, 3));
        }
        return follow_indexes(index, chapters, &[]);
    }
    chapters
}

/// Sorts pages folder by folder. Those that have a weight come first.
pub(super) fn sort_by_name(pages: &mut [&str], weight: &dyn Fn(&str) -> Option<i64>) {
    let numbering = Numbering::of(pages);
    base::sort::by_cached_key(pages, |path| {
        let page = page_path(path);
        let position = |end: usize| {
            let written = base_name(&page[..end]);
            let name = numbering.parse(written);
            let stage = if name.numbers.is_empty() { stage(written) } else { ORDINARY_STAGE };
            (
                weight(&page[..end]).unwrap_or(i64::MAX),
                format!("{stage}{}\0{written}", name.sort_key()),
            )
        };

        let ends = page.match_indices('/').map(|(end, _)| end).chain([page.len()]);
        ends.filter(|end| *end > 0).map(position).collect::<Vec<_>>()
    });
}

fn stage(name: &str) -> usize {
    let word = first_word(name);
    STAGES.iter().position(|words| is_among(&word, words)).unwrap_or(ORDINARY_STAGE)
}

/// Reads the positions of a site's pages and folders, and removes the pages that it doesn't publish.
fn site_weights<'a>(
    index: &FileIndex<'a>,
    templates: &Templates<'_>,
    pages: &mut Vec<&'a str>,
) -> BTreeMap<&'a str, i64> {
    let mut weights = BTreeMap::new();
    pages.retain(|path| {
        let Some(text) = index.require(path) else { return true };
        let (fields, body) = front_matter::split(&text);

        weights.extend(stated_weight(&fields).map(|weight| (page_path(path), weight)));
        !body.trim().is_empty() && templates.is_published(&fields)
    });

    let categories = index.paths().iter().filter(|path| stem(path) == CATEGORY_STEM);
    for path in categories.take(WEIGHED_PAGES_MAX) {
        let fields = index.require(path).and_then(|text| front_matter::parse_yaml(&text));
        weights
            .extend(fields.as_ref().and_then(stated_weight).map(|weight| (parent(path), weight)));
    }
    weights
}

fn stated_weight(fields: &api::Json) -> Option<i64> {
    let weight: f64 = front_matter::field(fields, &WEIGHT_FIELDS)?.parse().ok()?;
    Some((weight * 1000.0) as i64)
}

/// Returns the pages without a number in their paths, if they are few enough to download, and at
/// least one in `one_in` pages.
fn unnumbered_pages<'a>(pages: &[&'a str], one_in: usize) -> Vec<&'a str> {
    let numbering = Numbering::of(pages);
    let mut unnumbered = pages.to_vec();
    unnumbered.retain(|path| {
        let page = page_path(path);
        !page.is_empty() && page.split('/').all(|name| numbering.parse(name).numbers.is_empty())
    });

    if !TITLED_PAGES.contains(&unnumbered.len()) || unnumbered.len() * one_in < pages.len() {
        unnumbered.clear();
    }
    unnumbered
}

/// Reads the positions of unnumbered pages from their front matter, or from titles such as "Lab 3:
/// Pods". Returns none unless most of those pages have one.
fn title_weights<'a>(
    index: &FileIndex<'_>,
    templates: &Templates<'_>,
    pages: &[&'a str],
) -> BTreeMap<&'a str, i64> {
    let numbering = Numbering::of(pages);
    let unnumbered = unnumbered_pages(pages, 2);

    let mut weights = BTreeMap::new();
    let mut early = Vec::new();
    for path in &unnumbered {
        let text = index.require(path).unwrap_or_default();
        let in_title = || {
            let name = numbering.parse(&chapter::title(&text, templates)?);
            let major =
                name.numbers.first().filter(|_| name.label.is_empty() || is_unit(&name.label))?;
            Some(i64::from(*major) * 1000 + i64::from(name.numbers.get(1).copied().unwrap_or(0)))
        };

        match stated_weight(&front_matter::split(&text).0).or_else(in_title) {
            Some(weight) => {
                weights.insert(page_path(path), weight);
            }
            None if stage(stem(page_path(path))) < ORDINARY_STAGE => early.push(page_path(path)),
            None => {}
        }
    }

    if weights.len() * 2 < unnumbered.len() {
        weights.clear();
    } else {
        weights.extend(early.into_iter().map(|page| (page, i64::MIN)));
    }
    weights
}

/// Orders the unnumbered entries of each subfolder as the folder's own page links to them. The
/// chapters in `fixed` have their place already.
pub(super) fn follow_indexes(
    index: &FileIndex<'_>,
    mut chapters: Vec<ChapterEntry>,
    fixed: &[ChapterEntry],
) -> Vec<ChapterEntry> {
    let is_section = |path: &&str| {
        let folder = parent(path);
        let mut names: Vec<&str> = Vec::new();
        for entry in chapters.iter().filter(|entry| !is_solution(&entry.path)) {
            let name = child_name(&entry.path, folder);
            names.extend(name.filter(|name| Numbering::default().parse(name).numbers.is_empty()));
        }
        names.dedup();

        let placed = fixed.iter().filter(|entry| child_name(&entry.path, folder).is_some());
        !folder.is_empty() && names.len() >= SECTION_ENTRIES_MIN && placed.count() * 2 < names.len()
    };
    let indexes = chapters.iter().map(|entry| entry.path.as_str()).filter(|path| is_index(path));
    let sections = indexes.take(super::CANDIDATES_MAX).filter(is_section).take(SECTIONS_MAX);

    for section in sections.map(str::to_owned).collect::<Vec<_>>() {
        let folder = parent(&section);
        let links = tables::links(index, &section);
        let mut linked: Vec<&str> =
            links.iter().filter_map(|link| child_name(&link.path, folder)).collect();
        linked.dedup();
        if linked.len() < SECTION_ENTRIES_MIN {
            continue;
        }

        let rank = |entry: &ChapterEntry| {
            let name = child_name(&entry.path, folder)?;
            Some(linked.iter().position(|known| *known == name).unwrap_or(usize::MAX))
        };
        let start = chapters.iter().position(|entry| is_within(&entry.path, folder)).unwrap_or(0);
        let (mut inside, outside): (Vec<_>, Vec<_>) =
            chapters.into_iter().partition(|entry| is_within(&entry.path, folder));
        base::sort::by_key(&mut inside, rank);

        chapters = outside;
        insert_all(&mut chapters, start, inside);
    }
    chapters
}
