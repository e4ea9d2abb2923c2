//! Converts a Markdown file to a chapter.

mod saved_files;

use api::Json;
use i18n::t;
use protocol::{ChapterScene, ChapterSection, TextElement, TextNode};

use crate::files::{FileIndex, Files, MemoryFiles, join};
use crate::generator::Generator;
use crate::lookup::Lookup;
use crate::markdown::{self, Parsed, Templates};
use crate::outline::title_from_path;
use crate::settings::Settings;
use crate::{commands, folder, front_matter, sections};

/// The most Markdown that a chapter shows, not counting inline images.
const BYTES_MAX: usize = 512 << 10;
const TITLE_CHARS_MAX: usize = 120;

/// A chapter's text.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Chapter {
    /// The title, from the front matter, the first heading or the path.
    pub title: String,
    /// The text. Empty if the file hasn't been downloaded.
    pub nodes: Vec<TextNode>,
    /// The sections of the text, with their scenes.
    pub sections: Vec<ChapterSection>,
    /// The scene files that the text names or contains.
    pub scenes: Vec<ChapterScene>,
    /// Why some scenes that the text asks for can't be played. Their sections end with these messages.
    pub scene_errors: Vec<String>,
    /// The directory that the commands expect to run in. Empty for the course's own.
    pub folder: String,
    /// The unread files that the text needs, such as those that it includes. Download them and ask again.
    pub wanted: Vec<String>,
    /// What was left out of the text, and because of which limit. The text ends with these messages.
    pub omissions: Vec<String>,
    /// The files that the text includes or imports and the course doesn't have, such as those of a site's theme.
    pub missing_includes: Vec<String>,
}

/// Returns the paths at which the Markdown file at `path` looks for the scene files that it names.
///
/// The text is read without the rest of its course, as the recipient of a link gets it.
pub fn scene_paths(path: &str, text: &str) -> Vec<String> {
    let files = MemoryFiles::default();
    let index = FileIndex::new(&files);
    let templates = Templates::new(&index, &Settings::read(&index), &Generator::default());
    let Expanded { head, source, .. } = expand(path, text, &templates, &index);

    let parsed = markdown::parse(head, &source, None, path, &index);
    parsed.scene_names.values().flat_map(|request| request.file_paths(path)).collect()
}

/// Returns the paths of the files that the deck at `path` takes slides or code from, at any depth.
pub fn import_paths(path: &str, files: &dyn Files) -> Vec<String> {
    markdown::imports(path, &FileIndex::new(files)).into_iter().collect()
}

/// Reads any Markdown file of a course as a chapter.
pub fn chapter(path: &str, files: &dyn Files) -> Chapter {
    let index = FileIndex::new(files);
    let generator = Generator::detect(&index);
    let templates = Templates::new(&index, &Settings::read(&index), &generator);
    let text = index.require(path).unwrap_or_default();
    let Expanded { head, fields, source } = expand(path, &text, &templates, &index);

    // A site generator would show the front matter's title above the text.
    let title = title(&text, &templates).unwrap_or_else(|| title_from_path(path));
    let has_own_title = markdown::headings(&source).first().is_some_and(|(level, _)| *level == 1);
    let heading = (fields.get("title").is_some() && !has_own_title).then_some(&*title);

    let Parsed { mut nodes, slides, scene_names } =
        markdown::parse(head, &source, heading, path, &index);
    let file = sections::Source { path, text: &text, index: &index };
    let (sections, scenes) = sections::sections(&mut nodes, slides, &title, &scene_names, &file);
    let omissions = index.omissions();
    nodes.extend(omissions.iter().map(|message| notice(message)));

    // The readers of a website copy its manifests into one folder, and use them in later chapters.
    let is_manifest =
        |node: &&mut TextNode| matches!(node, TextNode::Yaml { is_manifest: true, .. });
    let is_copied = generator.is_website_only() && leaves(&mut nodes).iter().any(is_manifest);
    let folder =
        if is_copied { String::new() } else { folder::working_folder(&index, path, &mut nodes) };
    complete_blocks(&mut nodes);
    let lookup = Lookup::new(&index, path, &folder, &nodes);
    saved_files::name(&mut nodes, &|name| {
        join(&folder, name).is_some_and(|to| index.has_file(&to)) || lookup.is_linked(name)
    });
    lookup.complete(&mut nodes);

    Chapter {
        title,
        nodes,
        sections,
        scenes: scenes.own,
        scene_errors: scenes.errors,
        folder,
        wanted: index.wanted(),
        omissions,
        missing_includes: index.missing_includes(),
    }
}

/// A Markdown file that is ready to be parsed.
struct Expanded<'a> {
    /// The front matter as it's written.
    head: &'a str,
    /// The fields of the front matter.
    fields: Json,
    /// The rest of the file, with its templates expanded.
    source: String,
}

/// Expands the templates in a file's text. If that is too long, cuts it and tells `index`.
fn expand<'a>(
    path: &str,
    text: &'a str,
    templates: &Templates<'_>,
    index: &FileIndex<'_>,
) -> Expanded<'a> {
    let (fields, body) = front_matter::split(text);
    let head = &text[..text.len() - body.len()];
    let body = markdown::with_hugo_notes(head, markdown::without_image_data(body));

    let mut source = templates.expand(truncate(&body), path);
    if body.len() > BYTES_MAX || source.len() > BYTES_MAX {
        index.omit(t!("course-chapter-truncated", path, max = BYTES_MAX >> 10));
    }
    source.truncate(truncate(&source).len());
    Expanded { head, fields, source }
}

/// Returns a block that tells the reader of a chapter what was left out.
pub fn notice(message: &str) -> TextNode {
    TextNode::Element(TextElement::Quote, vec![TextNode::Text(message.into())])
}

fn truncate(text: &str) -> &str {
    &text[..text.floor_char_boundary(BYTES_MAX)]
}

/// Returns the title in a file's front matter, or else its first heading if that is a main one.
pub(crate) fn title(text: &str, templates: &Templates<'_>) -> Option<String> {
    let (fields, body) = front_matter::split(text);
    let heading = || {
        let headings = markdown::headings(truncate(&markdown::without_image_data(body)));
        let level = headings.iter().map(|(level, _)| *level).min()?;
        let is_only_one = headings.iter().filter(|(other, _)| *other == level).count() == 1;
        let (first_level, first) = headings.into_iter().next()?;
        (first_level == 1 || first_level == level && is_only_one).then_some(first)
    };

    let written = front_matter::field(&fields, &["title"]).or_else(heading)?;
    let title = markdown::plain_text(&templates.expand(&written, ""));
    (!title.is_empty()).then(|| title.chars().take(TITLE_CHARS_MAX).collect())
}

/// Returns the headings and the nodes that have no children, in reading order.
pub(crate) fn leaves(nodes: &mut [TextNode]) -> Vec<&mut TextNode> {
    let mut found = Vec::new();
    for node in nodes {
        match node {
            TextNode::Element(_, children)
            | TextNode::Numbered(_, children)
            | TextNode::Link(_, children)
            | TextNode::Details { children, .. } => found.extend(leaves(children)),
            leaf => found.push(leaf),
        }
    }
    found
}

/// Numbers the command blocks, and splits them into commands.
fn complete_blocks(nodes: &mut [TextNode]) {
    let mut count = 0;
    for node in leaves(nodes) {
        if let TextNode::Commands(block) = node {
            block.index = count;
            block.commands = commands::split(&block.script);
            count += 1;
        }
    }
}
