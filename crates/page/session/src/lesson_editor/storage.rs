//! The form in which a draft is saved with its run. Browsers store it, so it must stay readable.

use api::json::Json;
use authoring::Draft;

use super::{LessonEditor, Recording};

impl LessonEditor {
    /// Updates [`LessonEditor::stored`], and returns whether it changed.
    pub(super) fn store(&mut self) -> bool {
        let mut stored = Json::object();
        stored.set("lesson", self.draft.as_json().clone());
        if let Some(step) = self.selected {
            stored.set("selected", step as i64);
        }
        if let Some(recording) = &self.recording {
            stored.set("before", recording.from as i64);
        }

        let stored = stored.to_string();
        *std::mem::replace(&mut self.stored, stored.as_str().into()) != *stored
    }

    /// Restores a stored draft, or a recording of the releases that had no editor.
    #[inline(never)]
    pub(crate) fn restore(text: &str) -> Option<Box<LessonEditor>> {
        let stored = Json::parse(text.as_bytes()).ok()?;
        let number = |key: &str| usize::try_from(stored.get(key)?.as_i64()?).ok();

        let (draft, selected) = match stored.get("lesson") {
            Some(lesson) => (Draft::from_json(lesson.clone()), number("selected")),
            None => (from_recording(&stored)?, Some(usize::MAX)),
        };
        let mut editor = LessonEditor::new(draft);
        editor.select(selected);
        editor.recording = number("before").map(|from| Recording { from, ..Recording::default() });
        editor.store();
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
