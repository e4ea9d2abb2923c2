//! Builds the link for the teacher's choices.

use protocol::{ClassLink, Export, FROM};

use super::tasks::Task;
use super::{InviteForm, Kind};
use crate::activities::learn::exam::LIMITS_MINUTES;
use crate::gate::Cleared;
use crate::page::ShareState;
use crate::runs::location::url;

/// What the chosen value refers to.
#[derive(Clone, Copy, PartialEq)]
pub(super) enum Target {
    /// The cluster that the teacher came from, which has no lesson.
    Cluster,
    /// The lesson that the teacher came from, contained in the link.
    OwnLesson,
    /// A URL fragment that loads a lesson from its address.
    LessonByAddress,
    /// The name of built-in content, or a plain address that the teacher typed.
    Named,
}

impl Target {
    /// Returns what `value` refers to, given where the teacher came from.
    pub(super) fn classify(kind: Kind, value: &str, share: &ShareState) -> Target {
        match &share.lesson {
            None if kind == Kind::Lesson && share.fragment.as_deref() == Some(value) => {
                Target::Cluster
            }
            Some(lesson) if lesson.fragment == value => Target::OwnLesson,
            _ if value.starts_with(FROM) => Target::LessonByAddress,
            _ => Target::Named,
        }
    }

    /// Returns whether the value contains a run, which the gate must review.
    fn has_run(self) -> bool {
        matches!(self, Target::Cluster | Target::OwnLesson)
    }

    /// Returns what the gate must review, if anything.
    pub(super) fn export(self, value: &str) -> Option<Export> {
        self.has_run().then(|| Export::Link(value.to_owned()))
    }

    /// Returns the value once it may leave the browser. `reviewed` is what the gate has cleared.
    pub(super) fn cleared(self, value: &str, reviewed: Option<Cleared>) -> Option<Cleared> {
        if self.has_run() { reviewed } else { Some(Cleared::without_run(value.to_owned())) }
    }
}

/// Returns the URL to give to the class, or `None` while something is missing.
pub(super) fn invite_url(
    target: Target,
    value: &Cleared,
    form: &InviteForm,
    tasks: &[Task],
) -> Option<Cleared> {
    // A cluster without a lesson has nothing to submit, so it gets a plain share link.
    if target == Target::Cluster {
        return Some(url(value));
    }

    let link = class_link(form, value, tasks)?;
    Some(url(&value.wrap(|_| link.to_string())))
}

/// Returns the link for the chosen `value`, or `None` while something is missing.
fn class_link(form: &InviteForm, value: &str, tasks: &[Task]) -> Option<ClassLink> {
    let names: Vec<&str> = tasks.iter().map(|task| task.name.as_str()).collect();
    let exam = format!("exam/{}/", LIMITS_MINUTES[form.limit]);
    let (prefix, work) = match form.kind {
        Kind::Lesson | Kind::Track => ("", value.to_owned()),
        Kind::Exam => (&*exam, names.join(",")),
        Kind::Task => (&*exam, value.to_owned()),
        Kind::Address => (FROM, value.rsplit(FROM).next()?.trim().replace(' ', "%20")),
    };
    (!work.is_empty()).then(|| ClassLink { locks: form.locks, lesson: format!("{prefix}{work}") })
}
