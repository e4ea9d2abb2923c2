//! The guide that `course build` writes from a course's own scenes.

use base::BTreeSet;
use diagram::still::SceneStills;
use i18n::t;
use scenario::{Scene, catalog};

use super::{Entry, Guide};
use crate::Outline;
use crate::files::{Files, has_extension};

/// The site's folder for a course's guide.
pub const OWN_FOLDER: &str = protocol::COURSE_GUIDE_FOLDER;

/// The result of [`course_guide`].
#[derive(Default)]
pub struct CourseGuide {
    /// The path in the site and the text of each page and of each story's link. A course without scenes has none.
    pub pages: Vec<(String, String)>,
    /// Lines for the command line: what was left out, and where the guide is.
    pub notes: Vec<String>,
}

/// Writes a chapter for each of a course's scenes. `play` runs a scene and returns its stills.
pub fn course_guide(
    files: &dyn Files,
    play: fn(&Scene) -> Result<SceneStills, String>,
) -> CourseGuide {
    let outline = crate::outline(files);
    let mut notes = Vec::new();
    let mut played = Vec::new();
    for (path, text) in scene_texts(files, &outline) {
        let scene = Scene::parse(&text).map_err(|invalid| invalid.to_string());
        match scene.and_then(|scene| play(&scene).map(|stills| (scene, stills))) {
            Ok(scene) => played.push(scene),
            Err(why) => {
                notes.push(format!("warning: the guide leaves out a scene in {path}: {why}"))
            }
        }
    }
    let Some((_, cover)) = played.first() else { return CourseGuide { pages: Vec::new(), notes } };

    let mut entries = Vec::new();
    for (scene, _) in &played {
        let next = entry(scene, &entries, &mut notes);
        entries.push(next);
    }
    let description = t!("course-guide-own-description").into();
    let guide = Guide { title: outline.title, description, folder: OWN_FOLDER, entries };

    let mut pages = vec![guide.contents(Some(cover))];
    pages
        .extend(played.iter().enumerate().map(|(index, (_, stills))| guide.chapter(index, stills)));
    pages.extend((0..played.len()).filter_map(|index| guide.story_link(index)));
    notes.push(format!("The guide to the course's scenes is at {OWN_FOLDER} in the site."));
    CourseGuide { pages, notes }
}

/// Returns the path and the text of each scene: those that the chapters use, in their order, and then
/// the other scene files.
pub fn scene_texts(files: &dyn Files, outline: &Outline) -> Vec<(String, String)> {
    let mut texts = Vec::new();
    for entry in &outline.chapters {
        let scenes = crate::chapter(&entry.path, files).scenes;
        texts.extend(scenes.into_iter().map(|scene| (entry.path.clone(), scene.text)));
    }

    let paths = files.paths().iter().filter(|path| has_extension(path, &["yaml", "yml"]));
    for path in paths.collect::<BTreeSet<_>>() {
        let text = files.read(path).filter(|text| scenario::is_scene(text));
        texts.extend(text.map(|text| (path.clone(), text)));
    }

    let mut seen = BTreeSet::new();
    texts.retain(|(_, text)| seen.insert(text.replace(['\r', '\u{feff}'], "")));
    texts
}

/// Places a scene after the `earlier` ones, and adds a warning for each link that it can't have.
fn entry<'a>(scene: &'a Scene, earlier: &[Entry<'_>], notes: &mut Vec<String>) -> Entry<'a> {
    let mut name = scene.scenario.name.to_string();
    let mut copy = 1;
    while earlier.iter().any(|entry| entry.name == name) {
        copy += 1;
        name = format!("{}-{copy}", scene.scenario.name);
    }

    let address = scene.link().map(|link| link.trim_start_matches('#').to_owned());
    if address.is_none() {
        notes.push(format!(
            "warning: the scene {name} is too large for a link, so its chapter has only stills; \
             split it into several scenes"
        ));
    }

    let address = if scene.outline.is_story { None } else { address };

    let wanted = scene.chapter.lesson.as_str();
    let lesson = (!wanted.is_empty() && catalog::exists(wanted)).then_some(wanted);
    if lesson.is_none() && !wanted.is_empty() {
        notes.push(format!(
            "warning: the chapter {name} links to no lesson, because no built-in one is named {wanted:?}"
        ));
    }

    Entry { scene, index: earlier.len(), name, section: &scene.outline.group, address, lesson }
}
