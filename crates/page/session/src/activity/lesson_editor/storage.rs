//! The form in which a draft is saved with its run. Browsers store it, so it must stay readable.

use api::json::Json;
use authoring::Draft;
use base::Str;

use super::{LessonEditor, Recording};
use crate::run::Run;

impl LessonEditor {
    /// Gives the run the draft to save, and returns whether it changed.
    pub(super) fn store(&self, run: &mut Run) -> bool {
        let mut stored = Json::object();
        stored.set("lesson", self.draft.as_json().clone());
        if let Some(step) = self.selected {
            stored.set("selected", step as i64);
        }
        if let Some(recording) = &self.recording {
            stored.set("before", recording.from as i64);
        }

        let stored = stored.to_string();
        let has_changed = run.draft().is_none_or(|old| **old != *stored);
        run.set_draft(stored.into());
        has_changed
    }

    /// Opens the draft that a run was saved with. That run is a scratch cluster, so it plays no lesson.
    pub(crate) fn restore(run: &mut Run) -> Option<Box<LessonEditor>> {
        let Some(editor) = LessonEditor::parse(run.draft()?) else {
            run.set_draft(Str::default());
            return None;
        };
        editor.store(run);
        run.leave_lesson();
        Some(editor)
    }

    /// Reads a stored draft, or a recording of the releases that had no editor.
    fn parse(text: &str) -> Option<Box<LessonEditor>> {
        let stored = Json::parse(text.as_bytes()).ok()?;
        let number = |key: &str| usize::try_from(stored.get(key)?.as_i64()?).ok();

        let (draft, selected) = match stored.get("lesson") {
            Some(lesson) => (Draft::from_json(lesson.clone()), number("selected")),
            None => (from_recording(&stored)?, Some(usize::MAX)),
        };
        let mut editor = LessonEditor::new(draft);
        editor.select(selected);
        editor.recording = number("before").map(|from| Recording { from, ..Recording::default() });
        Some(editor)
    }
}

/// Converts an old recording, which has only the steps before the one that was being recorded.
fn from_recording(stored: &Json) -> Option<Draft> {
    let mut lesson = stored.get("start")?.clone();
    lesson.set("steps", stored.get("steps")?.clone());
    for key in ["diagram", "focus"] {
        if let Some(value) = stored.get(key) {
            lesson.entry("view").set(key, value.clone());
        }
    }

    let mut draft = Draft::from_json(lesson);
    draft.insert_step(usize::MAX);
    Some(draft)
}
