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
mod own_scenes;
mod story;
#[cfg(test)]
mod tests;

use base::xml::escape;
use diagram::Size;
use diagram::still::{NARROW, SceneStills, Still, WIDE, symbols};
use i18n::{Message, msg, t};
use protocol::SCENES;
use scenario::Scene;

pub use html::html;
pub use lesson_text::lesson_steps;
pub use own_scenes::{CourseGuide, OWN_FOLDER, course_guide, scene_texts};

/// The index of the built-in scene that illustrates the contents page.
pub const COVER: usize = 14;

/// The name of the story that opens the built-in guide.
const OPENING_STORY: &str = "story";

/// The built-in guide's sections in a beginner's order, with the numbers of their scenes.
const SECTIONS: [(Message, &[usize]); 5] = [
    (msg!("course-guide-basics"), &[21, 10, 22, 9, 11, 15]),
    (msg!("course-guide-application"), &[25, 16, 17, 18, 19, 20]),
    (msg!("course-guide-workloads"), &[23, 24, 26, 13, 12, 14]),
    (msg!("course-guide-security"), &[27, 28]),
    (msg!("course-guide-inside"), &[1, 2, 6, 3, 4, 7, 8, 5]),
];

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
    /// The heading above it on the contents page. May be empty.
    section: &'a str,
    /// What follows `#scene/` in the scene's address, unless the scene is too large for a link. A
    /// story has none, because its page downloads [its link](Guide::story_link).
    address: Option<String>,
    /// The name of the built-in lesson that it leads to.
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
    pub fn built_in(scenes: &'a [Scene]) -> Guide<'a> {
        let mut entries = Vec::new();
        for (section, numbers) in SECTIONS {
            for index in numbers.iter().map(|number| number - 1) {
                let scene = &scenes[index];
                entries.push(Entry {
                    scene,
                    index,
                    name: SCENES[index].into(),
                    section: section.text(),
                    address: Some(SCENES[index].into()),
                    lesson: Some(scene.chapter.lesson.as_str()).filter(|name| !name.is_empty()),
                });
            }
        }

        for (index, scene) in scenes.iter().enumerate().skip(SCENES.len()) {
            let name = scene.scenario.name.to_string();
            let lesson = Some(scene.chapter.lesson.as_str()).filter(|name| !name.is_empty());
            let section = SECTIONS[0].0.text();
            let story = Entry { scene, index, name, section, address: None, lesson };

            match entries.iter_mut().find(|entry| entry.name == story.name) {
                Some(entry) => *entry = Entry { section: entry.section, ..story },
                None if story.name == OPENING_STORY => entries.insert(0, story),
                None => entries.insert(SECTIONS[0].1.len(), story),
            }
        }

        Guide {
            title: t!("course-guide-title").into(),
            description: t!("course-guide-description", count = entries.len()),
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
