//! Makes the diagram and the layout follow the current lesson step.

use std::rc::Rc;

use protocol::{LessonState, TextNode};

use super::{Activity, Arrangement, Page, Screen, Tab};

impl Page {
    /// Stores the lesson's state, and shows what a new step is about.
    pub(super) fn set_lesson(&mut self, lesson: Option<Rc<LessonState>>) {
        let previous = self.activity.lesson().cloned();
        match lesson {
            Some(task) if self.run.lesson_rules.is_exam => self.enter(Activity::Exam(task)),
            Some(lesson) => self.enter(Activity::Lesson(lesson)),
            None if previous.is_some() => self.enter(Activity::Playground),
            None => {}
        }
        let Some(lesson) = self.activity.lesson().cloned() else { return };

        let progress = |lesson: &LessonState| (lesson.at, lesson.steps_earned());
        if previous.as_deref().map(progress) != Some(progress(&lesson)) {
            self.run.submission = None;
        }

        // Reset step starts a new run at the same step, which then opens again.
        let previous = if self.layout.has_opened_step { previous } else { None };
        let is_same_step = previous.as_ref().is_some_and(|previous| {
            previous.card.name == lesson.card.name && previous.at == lesson.at
        });
        if !is_same_step {
            if previous.is_some() {
                self.select(None);
                self.leave_step();
                self.layout.has_editor |= self.continues_with_file(&lesson);
            }
            self.open_step(lesson.file.is_some());
        }

        let is_same_view =
            is_same_step && previous.is_some_and(|previous| previous.show == lesson.show);
        if !is_same_view && let Some(show) = lesson.show.clone() {
            self.show_step(show);
        }
    }

    /// Returns whether a new step names the file in front, or a command still waits for its editor.
    fn continues_with_file(&self, lesson: &LessonState) -> bool {
        let Some(file) = &self.editor.files.file else { return false };
        let text = lesson.steps.last().map(|step| TextNode::plain_text(&step.text));
        let is_awaited = file.program.as_ref().is_some_and(|program| program.command.is_some());
        is_awaited || text.is_some_and(|text| text.contains(&file.path))
    }

    /// Puts away the panes of a step or run that has ended.
    pub(super) fn leave_step(&mut self) {
        self.layout.has_opened_step = false;
        self.layout.close_details();
        if self.is_authoring() {
            return;
        }

        // The playground keeps its tab, because a folder asks for Files before its new run has opened.
        if self.screen() == Screen::Play {
            self.layout.has_editor = false;
        } else {
            self.close_editor();
        }
    }

    fn open_step(&mut self, has_file: bool) {
        self.layout.has_opened_step = true;
        self.run.diagram_area.return_to_diagram();
        if self.is_authoring() {
            return;
        }

        // A tab that stayed open, such as Details, could give away the step's answer.
        self.layout.begin_reading();
        self.layout.has_editor |= has_file;
        if has_file && self.arrangement() != Arrangement::Phone {
            self.open_tab(Tab::Files);
        }
    }

    /// Returns whether the editor has the lesson's own source, which stays open through all steps.
    fn is_authoring(&self) -> bool {
        let is_custom =
            |lesson: &Rc<LessonState>| lesson.card.track.is_empty() && !lesson.card.incident;
        self.layout.has_editor
            && self.editor.files.tabs.iter().any(|tab| tab.path == "lesson.yaml")
            && self.activity.lesson().is_some_and(is_custom)
    }
}
