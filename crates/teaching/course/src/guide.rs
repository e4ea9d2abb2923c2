//! Writes the illustrated guide as static HTML: a contents page, and a chapter for each scene.
//!
//! A page is complete without a script. `web/guide/` has its style sheet, and the script that shows
//! the passage being read in one live figure. Every address is relative, because the build doesn't
//! know where the site will be.

mod chapter;
mod contents;
mod exercises;
mod goal;
mod html;
mod lesson_text;
mod onward;
mod own_scenes;
mod story;
#[cfg(test)]
mod tests;

use base::xml::escape;
use diagram::Size;
use diagram::still::{NARROW, SceneStills, Still, WIDE, symbols};
use i18n::t;
use protocol::SCENES;
use scenario::{Scene, catalog};

pub use html::html;
pub use lesson_text::lesson_steps;
pub use own_scenes::{CourseGuide, OWN_FOLDER, course_guide, scene_texts};

/// The index of a built-in scene that can illustrate a contents page. The site's has the story's picture.
pub const COVER: usize = 14;

/// The live figure is a frame, which has the policy of the playground.
const CONTENT_SECURITY_POLICY: &str = "default-src 'none'; script-src 'self'; style-src 'self'; \
    style-src-attr 'unsafe-inline'; img-src 'self' data:; font-src 'self'; frame-src 'self'; \
    connect-src 'self'; base-uri 'none'; form-action 'none'";

/// Scenes in reading order.
pub struct Guide<'a> {
    title: String,
    description: String,
    /// The site's folder with the contents page, which ends in a slash.
    folder: &'static str,
    entries: Vec<Entry<'a>>,
}

/// A chapter's place in a guide.
struct Entry<'a> {
    scene: &'a Scene,
    /// The scene's index in the list that the guide was created from.
    index: usize,
    /// The chapter's folder, which needs no escaping.
    name: String,
    /// The heading above it on the contents page of a course's guide. May be empty.
    section: &'a str,
    /// What follows `#scene/` in the scene's address, unless the scene is too large for a link. A
    /// story has none, because its page downloads [its link](Guide::story_link).
    address: Option<String>,
    /// The name of the built-in lesson that a course's chapter leads to.
    lesson: Option<&'a str>,
}

/// What differs between the pages of a guide.
struct Document<'a> {
    /// The site's folder with the page, which ends in a slash.
    folder: &'a str,
    title: &'a str,
    description: &'a str,
    /// The HTML of the body.
    body: &'a str,
}

impl<'a> Guide<'a> {
    /// Creates "How Kubernetes works" from the built-in scenes, in the order of [`SCENES`], followed
    /// by the stories of `content/guide`. A story takes the place of the scene with its name.
    /// The chapters have the order of the learning path.
    pub fn built_in(scenes: &'a [Scene]) -> Guide<'a> {
        let mut entries = Vec::new();
        for place in catalog::path().places().filter(|place| place.stop.is_chapter()) {
            let name = &place.stop.name;
            let is_story = |scene: &Scene| *scene.scenario.name == **name;
            let story = scenes[SCENES.len()..].iter().position(is_story);
            let (index, address) = match (story, SCENES.iter().position(|scene| scene == name)) {
                (Some(story), _) => (SCENES.len() + story, None),
                (None, Some(index)) => (index, Some(name.clone())),
                (None, None) => continue,
            };

            let scene = &scenes[index];
            entries.push(Entry {
                scene,
                index,
                name: name.clone(),
                section: "",
                address,
                lesson: None,
            });
        }

        Guide {
            title: t!("course-guide-title").into(),
            description: t!("course-guide-description").into(),
            folder: protocol::GUIDE_FOLDER,
            entries,
        }
    }

    /// Returns the path in the site and the HTML of the chapter of the scene with this index.
    pub fn chapter(&self, index: usize, stills: &SceneStills) -> (String, String) {
        let position = self.entries.iter().position(|entry| entry.index == index);
        let position = position.expect("the scene has a chapter");
        if self.entries[position].scene.outline.is_story {
            return story::page(self, position, stills);
        }
        chapter::page(self, position, stills)
    }

    /// Returns whether the scene with this index has a chapter, instead of a story in its place.
    pub fn has_chapter(&self, index: usize) -> bool {
        self.entries.iter().any(|entry| entry.index == index)
    }

    /// Returns the path in the site and the text of the file that a story's page downloads to play
    /// it. Returns `None` if the scene with this index is no story, or is too large for a link.
    pub fn story_link(&self, index: usize) -> Option<(String, String)> {
        let entry = self.entries.iter().find(|entry| entry.index == index)?;
        let file = story::LinkFile::of(entry.scene)?;
        Some((format!("{}{}/{}", self.folder, entry.name, file.name), file.address))
    }

    /// Returns the path in the site and the HTML of the contents page, with a picture from `cover`.
    pub fn contents(&self, cover: Option<&SceneStills>) -> (String, String) {
        contents::page(self, cover)
    }
}

impl Entry<'_> {
    /// Returns one sentence about the chapter, as plain text.
    fn summary(&self) -> String {
        match self.scene.chapter.summary.trim() {
            "" => self.scene.outline.steps[0].text.clone(),
            summary => summary.replace('`', ""),
        }
    }
}

impl Document<'_> {
    /// Returns the page's path and HTML.
    fn finish(&self) -> (String, String) {
        let Document { folder, body, .. } = self;
        let assets = root_from(folder) + protocol::GUIDE_FOLDER;
        let title = escape(self.title);
        let description = escape(self.description);
        let language = t!("course-guide-language");
        let symbols = symbols(body);

        // The script blocks rendering, because it chooses the layout and the theme.
        let page = format!(
            r#"<!doctype html>
<html lang="{language}">
<head>
<meta charset="utf-8">
<meta http-equiv="Content-Security-Policy" content="{CONTENT_SECURITY_POLICY}">
<meta name="viewport" content="width=device-width, initial-scale=1">
<meta name="color-scheme" content="light dark">
<title>{title}</title>
<meta name="description" content="{description}">
<meta property="og:type" content="article">
<meta property="og:title" content="{title}">
<meta property="og:description" content="{description}">
<meta property="og:image" content="{assets}preview.png">
<meta name="twitter:card" content="summary">
<link rel="icon" href="{assets}icon.svg">
<link rel="stylesheet" href="{assets}stills.css">
<link rel="stylesheet" href="{assets}guide.css">
<script src="{assets}guide.js"></script>
</head>
<body>
{symbols}
{body}
</body>
</html>
"#
        );
        (format!("{folder}index.html"), page)
    }
}

/// Returns the address of the site's root, relative to one of its folders.
fn root_from(folder: &str) -> String {
    "../".repeat(folder.matches('/').count())
}

/// Renders both layouts of a still as one image. The style sheet shows the layout that fits.
fn picture(still: &Still) -> String {
    picture_in_panes(still, WIDE, NARROW)
}

fn picture_in_panes(still: &Still, wide: Size, narrow: Size) -> String {
    format!(
        r#"<div class="layouts" role="img" aria-label="{}"><div class="wide-layout" aria-hidden="true">{}</div><div class="narrow-layout" aria-hidden="true">{}</div></div>"#,
        escape(&still.description()),
        still.html(wide),
        still.html(narrow),
    )
}
