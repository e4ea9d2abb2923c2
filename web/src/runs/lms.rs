//! The page's side of a SCORM package: the student, score and saved run in a learning management
//! system (LMS).
//!
//! The scripts in `crates/orrery/src/lesson/` talk to the LMS and define the globals used here.
//! Outside a package they don't exist, and these functions do nothing.

use js_sys::Function;
use protocol::{ClassCommand, Command};
use wasm_bindgen::{JsCast, JsValue};

use crate::platform::js::{global, global_function, property};
use crate::runs::location;

/// The window event that follows each change of [`is_failing`].
pub const STATUS_EVENT: &str = "orrery-lms-status";

/// The student who is signed in to the LMS.
pub struct Student {
    /// `cmi.core.student_id`.
    pub id: String,
    /// `cmi.core.student_name`.
    pub name: String,
    /// Identifies the student's attempt at the lesson. Empty if an earlier release began it.
    pub attempt: String,
}

/// The run stored in `cmi.suspend_data`.
pub struct SavedRun {
    /// The run's actions, or its share link.
    pub text: String,
    /// Whether it was saved after this browser's copy, on another computer.
    pub is_newer: bool,
}

/// Returns whether the page is in a package, with or without an LMS.
pub fn is_package() -> bool {
    is_missing() || field("id").is_some()
}

/// Returns whether this is a package that found no LMS, or whose LMS refused to start a session.
pub fn is_missing() -> bool {
    global("orreryLmsMissing").is_truthy()
}

/// Returns whether the LMS has failed to store the score or the run. The adapter keeps retrying.
pub fn is_failing() -> bool {
    flag("isFailing")
}

/// Returns the command that tells a new worker about the package.
pub fn package_command() -> Option<Command> {
    let name = student()?.name;
    Some(Command::Class(ClassCommand::Package { lesson: location::class_link()?.lesson, name }))
}

/// Returns the signed-in student.
pub fn student() -> Option<Student> {
    Some(Student {
        id: field("id")?.as_string()?,
        name: field("name")?.as_string()?,
        attempt: field("attempt")?.as_string()?,
    })
}

/// Returns the student's saved run, if the LMS has one.
pub fn saved_run() -> Option<SavedRun> {
    let text = field("run")?.as_string().filter(|text| !text.is_empty())?;
    Some(SavedRun { text, is_newer: flag("isNewer") })
}

/// Saves a run in the LMS, or clears it if `text` is empty. Returns false if the run is too long,
/// in which case the LMS keeps the last one that fit.
pub fn save_run(text: &str) -> bool {
    if let Some(save) = field("save").and_then(|save| save.dyn_into::<Function>().ok()) {
        // `is_failing` reports other failures.
        let _ = save.call1(&JsValue::NULL, &text.into());
    }
    !flag("isTooLong")
}

/// Reports that `done` of the lesson's `count` steps are complete.
pub fn report_progress(done: u32, count: u32) {
    if let Some(report) = global_function("orreryLesson") {
        // An error in the LMS must not interrupt the lesson.
        let _ = report.call2(&JsValue::NULL, &done.into(), &count.into());
    }
}

fn flag(name: &str) -> bool {
    field(name).is_some_and(|value| value.is_truthy())
}

/// Reads a field of the student. Returns `None` without an LMS.
fn field(name: &str) -> Option<JsValue> {
    let student = global("orreryStudent");
    student.is_object().then(|| property(&student, name))
}
