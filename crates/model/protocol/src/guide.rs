//! The addresses of the illustrated guide, whose pages are static files beside the playground.

use crate::SCENES;

/// The site's folder with the contents page. Each chapter is in a folder with its scene's name.
pub const GUIDE_FOLDER: &str = "guide/";
/// The folder for a course's guide. The built-in one stays, because lessons link to it.
pub const COURSE_GUIDE_FOLDER: &str = "guide/course/";

/// The chapters whose lesson has another name, as (chapter, lesson). A test compares this with the
/// scene files, which a lesson doesn't download.
const OTHER_LESSON_NAMES: [(&str, &str); 4] = [
    ("containers", "self-heal"),
    ("pod", "pods"),
    ("manifests", "first-manifest"),
    ("service-types", "dns"),
];

/// Returns the index in [`SCENES`] of the scene that names a built-in lesson. For the chapter that
/// comes before that lesson, see [`LearningPath`](crate::LearningPath).
pub fn chapter_of_lesson(lesson: &str) -> Option<usize> {
    SCENES.iter().position(|chapter| {
        let other = OTHER_LESSON_NAMES.iter().find(|(name, _)| name == chapter);
        other.map_or(*chapter, |(_, name)| *name) == lesson
    })
}
