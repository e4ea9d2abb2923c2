//! What opening a course would have to download much of it to learn, in a form that fits in a link.

use base::url::percent_decode;
use protocol::ChapterEntry;

use super::Outline;
use crate::detect::has_plain_name;
use crate::files::{FileIndex, Files, is_markdown};
use crate::platform::Guess;
use crate::settings::{SETTINGS_FILES, Settings};
use crate::{outline, platform};

/// The text form of a cluster without a platform.
const NO_PLATFORM: &str = "default";

/// The chapter order, folder name and cluster that were inferred from one version of a course.
///
/// The text form is a URL query, such as `chapters=0.4-9.2&folder=shop&platform=kind`. Chapters are
/// positions among the sorted Markdown paths. Published links depend on that numbering.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Inferences {
    /// The chapters' paths. Empty if the course has a table of contents, which also gives titles.
    pub chapters: Vec<String>,
    /// The result of [`crate::home_folder`].
    pub folder: Option<String>,
    pub cluster: Option<Guess>,
    /// The chapters' titles, which only a built site supplies, as `titles=0:Pods|4:Services`.
    pub titles: Vec<ChapterEntry>,
}

impl Outline {
    /// The file in which a host supplies the result of [`Outline::inferences`]. No repository has it.
    pub const INFERENCES_FILE: &str = ".git/orrery-inferences";

    /// Returns a URL query with what took many of a course's files to learn. Returns `None` while the
    /// outline wants files, and if the course opens from its first chapter and `orrery.yaml` anyway.
    pub fn inferences(files: &dyn Files) -> Option<String> {
        let index = FileIndex::new(files);
        if Inferences::read(&index).is_some() {
            return index.peek(Outline::INFERENCES_FILE);
        }

        let outline = outline::outline(files);
        let start = StartFiles { files, chapter: &outline.chapters.first()?.path };
        if !outline.wanted.is_empty() || outline::outline(&start).wanted.is_empty() {
            return None;
        }

        Some(write(files))
    }
}

/// Returns the inferences for the listing of a site, which has room for the titles too.
pub(crate) fn site_inferences(files: &dyn Files) -> Option<String> {
    let chapters = outline::outline(files).chapters;
    if chapters.len() < 2 {
        return Outline::inferences(files);
    }

    let pages = numbered_pages(&FileIndex::new(files));
    let write_title = |entry: &ChapterEntry| {
        let position = pages.iter().position(|page| *page == entry.path)?;
        let title = entry.title.replace('%', "%25").replace('&', "%26").replace('|', "%7C");
        Some(format!("{position}:{title}"))
    };
    let titles: Vec<String> = chapters.iter().filter_map(write_title).collect();
    Some(format!("titles={}&{}", titles.join("|"), write(files)))
}

fn write(files: &dyn Files) -> String {
    let index = FileIndex::new(files);
    let chapters = outline::contents(&index);
    let mut text = String::new();
    if outline::declared_contents(&index).is_none() {
        let pages = numbered_pages(&index);
        let position = |path: &str| pages.iter().position(|page| *page == path);
        let positions = chapters.iter().filter_map(|entry| position(&entry.path));
        text += &format!("chapters={}&", write_ranges(positions));
    }
    if let Some(folder) = crate::home_folder(files).filter(|name| is_plain_name(name)) {
        text += &format!("folder={folder}&");
    }

    let has_cluster = Settings::read(&index).has_cluster();
    let cluster = if has_cluster { None } else { platform::guess(&index, &chapters) };
    if let Some(workers) = cluster.and_then(|cluster| cluster.workers) {
        text += &format!("nodes={workers}&");
    }

    // The platform comes last, so that a link that is cut off anywhere doesn't parse.
    format!("{text}platform={}", cluster.map_or(NO_PLATFORM, |cluster| cluster.platform))
}

impl Inferences {
    /// Reads what the host has supplied. Without a result, the same is inferred from the course's
    /// files, so a damaged link costs only downloads.
    pub fn read(index: &FileIndex<'_>) -> Option<Inferences> {
        let text = index.peek(Outline::INFERENCES_FILE)?;
        let field = |name: &str| {
            text.split('&').find_map(|pair| pair.strip_prefix(name)?.strip_prefix('='))
        };

        let workers = match field("nodes") {
            Some(count) => {
                Some(count.parse().ok().filter(|count| *count <= platform::WORKERS_MAX)?)
            }
            None => None,
        };
        let cluster = match field("platform")? {
            NO_PLATFORM => None,
            name => Some(Guess { platform: platform::named(name)?, workers }),
        };

        let pages = numbered_pages(index);
        let read_title = |item: &str| {
            let (position, title) = item.split_once(':')?;
            let path = pages.get(position.parse::<usize>().ok()?)?.to_string();
            Some(ChapterEntry { path, title: percent_decode(title, false) })
        };
        let titles =
            field("titles").unwrap_or_default().split('|').filter_map(read_title).collect();

        let folder = field("folder").map(String::from);
        let chapters = match field("chapters") {
            Some(ranges) => read_ranges(ranges, &pages)?,
            None => Vec::new(),
        };
        let inferences = Inferences { chapters, folder, cluster, titles };
        inferences.folder.as_deref().is_none_or(is_plain_name).then_some(inferences)
    }
}

/// A course of which only the first chapter and `orrery.yaml` have been downloaded.
struct StartFiles<'a> {
    files: &'a dyn Files,
    chapter: &'a str,
}

impl Files for StartFiles<'_> {
    fn paths(&self) -> &[String] {
        self.files.paths()
    }

    fn read(&self, path: &str) -> Option<String> {
        (path == self.chapter || SETTINGS_FILES.contains(&path)).then(|| self.files.read(path))?
    }
}

/// Files such as `notes.txt` come last, because the positions in earlier links don't count them.
fn numbered_pages<'a>(index: &FileIndex<'a>) -> Vec<&'a str> {
    let named = index.paths().iter().filter(|path| is_markdown(path));
    named.chain(index.paths().iter().filter(|path| has_plain_name(path))).copied().collect()
}

/// Returns whether a name is that of a visible directory, and needs no escaping in a URL.
fn is_plain_name(name: &str) -> bool {
    name.starts_with(|c: char| c != '.')
        && name.chars().all(|c| c.is_ascii_alphanumeric() || "._-".contains(c))
}

/// Writes 0, 4, 5, 6, 2 as `0.4-6.2`.
fn write_ranges(positions: impl Iterator<Item = usize>) -> String {
    let positions: Vec<usize> = positions.collect();
    let ranges = positions.chunk_by(|previous, next| previous + 1 == *next).map(|run| match run {
        [first, .., last] => format!("{first}-{last}"),
        _ => run[0].to_string(),
    });
    ranges.collect::<Vec<_>>().join(".")
}

fn read_ranges(text: &str, pages: &[&str]) -> Option<Vec<String>> {
    let mut chapters = Vec::new();
    for range in text.split('.') {
        let (first, last) = range.split_once('-').unwrap_or((range, range));
        let (first, last): (usize, usize) = (first.parse().ok()?, last.parse().ok()?);
        chapters.extend(pages.get(first..=last)?.iter().map(|path| path.to_string()));
        if first > last || chapters.len() > pages.len() {
            return None;
        }
    }
    Some(chapters)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::MemoryFiles;

    fn course(entries: &[(&str, &str)]) -> MemoryFiles {
        entries.iter().map(|(path, text)| (path.to_string(), text.to_string())).collect()
    }

    fn parse(text: &str) -> Option<Inferences> {
        let mut files = weighted_course();
        files.add(Outline::INFERENCES_FILE, Ok(text.into()));
        Inferences::read(&FileIndex::new(&files))
    }

    fn weighted_course() -> MemoryFiles {
        course(&[
            ("hugo.toml", ""),
            ("content/a.md", "---\nweight: 2\n---\n```\nminikube ip\n```"),
            ("content/b.md", "---\nweight: 3\n---\n```\nminikube ip\n```"),
            ("content/c.md", "---\ndraft: true\n---\nLater."),
            ("content/d.md", "---\nweight: 1\n---\nApply `~/shop/web.yaml`."),
            ("web.yaml", ""),
        ])
    }

    #[test]
    fn the_text_has_the_order_the_folder_and_the_platform() {
        let files = weighted_course();
        let text = Outline::inferences(&files).unwrap();
        assert_eq!(text, "chapters=3.0-1&folder=shop&platform=minikube");

        let expected = Inferences {
            chapters: ["content/d.md", "content/a.md", "content/b.md"].map(String::from).into(),
            folder: Some("shop".into()),
            cluster: Some(Guess { platform: "minikube", workers: None }),
            titles: Vec::new(),
        };
        assert_eq!(parse(&text), Some(expected));
    }

    #[test]
    fn what_a_course_declares_is_left_out() {
        let mut entries =
            vec![("README.md", "- [B](b.md)\n- [A](a.md)"), ("a.md", ""), ("b.md", "")];
        assert_eq!(Outline::inferences(&course(&entries)).as_deref(), Some("platform=default"));

        entries.push(("orrery.yaml", "cluster: {platform: kind}"));
        assert_eq!(Outline::inferences(&course(&entries)), None);
    }

    #[test]
    fn damaged_text_is_not_used() {
        let files = weighted_course();
        let text = Outline::inferences(&files).unwrap();
        for end in 0..text.len() {
            assert_eq!(parse(&text[..end]), None, "{end}");
        }

        let fields = "chapters= chapters=4 chapters=2-1 chapters=0-3.0 chapters=a folder= \
            folder=.ssh folder=a/b nodes=99 platform=openshift";
        for field in fields.split(' ') {
            let text = format!("{field}&platform=kind");
            assert_eq!(parse(&text), None, "{field}");
        }
    }
}
