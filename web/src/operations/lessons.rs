//! Opens lessons, and finds the conditions under which they run.

use protocol::{Command, FROM, LessonCommand};
use yew::prelude::*;

use crate::operations::{open_run, saved_exam};
use crate::page::{Action, Bus, LessonRules, Screen};
use crate::runs::{location, run_address};

/// The first lesson of the built-in course.
const FIRST_LESSON: &str = "self-heal";

/// Returns the conditions of the lesson `name`, which is opening at the current address.
pub fn rules(name: &str) -> LessonRules {
    let link = location::class_link();
    // An assigned task is also restricted before and after its exam.
    let assigns_exam = saved_exam::class_link().is_some();

    // While an exam is running, share links to its tasks and their other variants are restricted too.
    let is_copy_of_task = saved_exam::running()
        .is_some_and(|(exam, _)| exam.tasks.iter().any(|task| task.name() == name));
    let is_graded = saved_exam::task_index(name).is_some();

    LessonRules {
        is_exam: assigns_exam || is_copy_of_task || is_graded,
        is_graded,
        is_assigned: link.is_some(),
        locks_hints: link.as_ref().is_some_and(|link| link.locks.hints),
        locks_solution: link.is_some_and(|link| link.locks.solution),
    }
}

/// Returns a click handler that shows the lesson list.
pub fn show_list(bus: &Bus) -> Callback<MouseEvent> {
    bus.act.reform(|_| Action::Screen(Screen::Lessons))
}

/// Opens the first lesson in the user's language.
pub fn open_first_lesson(bus: &Bus) {
    match &*bus.language {
        "" => open_lesson(FIRST_LESSON, bus),
        language => open_lesson(&format!("{FIRST_LESSON}.{language}"), bus),
    }
}

/// Navigates to a lesson's URL, so that saved work is restored and the browser's Back button works.
pub fn open_lesson(address: &str, bus: &Bus) {
    let prefix = if address.starts_with(FROM) { "" } else { location::LESSON };
    open_fragment(&format!("{prefix}{address}"), bus);
}

/// Like [`open_lesson`], for a whole URL fragment.
pub fn open_fragment(fragment: &str, bus: &Bus) {
    if location::hash() != fragment {
        return location::go(fragment);
    }

    location::push(&protocol::Address::of_run(fragment));
    if run_address::is_open(&run_address::key()) {
        bus.send.emit(Command::Lesson(LessonCommand::Return));
    } else {
        // The lesson failed to open, so try again.
        open_run::open_url(bus);
    }
}
