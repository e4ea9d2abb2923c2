//! What a user can do with a run: take or write a lesson, watch a scene, read a tutorial, grade a
//! class, or test an application's resilience.
//!
//! An activity never replaces the run itself. It returns the [`NextRun`] or the `Start` that it needs.

pub(crate) mod classroom;
pub(crate) mod lesson;
pub(crate) mod lesson_editor;
pub(crate) mod resilience;
pub(crate) mod scene;
pub(crate) mod tutorial;

use crate::run::Run;
use lesson_editor::LessonEditor;
use scene::ScenePlayer;

/// A run that is about to replace the current one, and the activity that it's for.
pub(crate) struct NextRun {
    pub run: Run,
    pub scene: Option<ScenePlayer>,
    pub editor: Option<Box<LessonEditor>>,
}

impl From<Run> for NextRun {
    fn from(mut run: Run) -> NextRun {
        let editor = LessonEditor::restore(&mut run);
        NextRun { run, scene: None, editor }
    }
}
