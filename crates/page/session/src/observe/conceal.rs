//! Decides whether the worker may point at the cause of a fault during a lesson.

use protocol::LessonState;
use scenario::catalog;

/// Returns whether the diagnosis is unavailable, even on request.
///
/// An exam's task hides it throughout, because notes that reappeared would say that it's solved.
pub(crate) fn hides_diagnosis(lesson: &LessonState) -> bool {
    lesson.is_diagnosing() || catalog::is_exam_task(&lesson.card.name)
}

/// Returns whether nothing may point at a cause unasked. An incident shows it only on request.
pub(crate) fn hides_causes(lesson: &LessonState) -> bool {
    lesson.is_diagnosing() || catalog::is_unguided(&lesson.card.name)
}
