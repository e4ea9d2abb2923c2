//! Classroom support: the link that students open, and what it assigns.

use std::fmt;

use serde::{Deserialize, Serialize};

use crate::{ExamResults, GradedRow};

/// The lesson features that a class link hides from students.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Locks {
    /// Whether hints are hidden.
    pub hints: bool,
    /// Whether solutions are hidden.
    pub solution: bool,
}

impl Locks {
    /// Parses leading `no-hints/` and `no-solution/` segments. Returns the locks and the remaining
    /// text.
    pub fn read(mut text: &str) -> (Locks, &str) {
        let mut locks = Locks::default();
        loop {
            let (word, rest) = text.split_once('/').unwrap_or((text, ""));
            match word {
                "no-hints" => locks.hints = true,
                "no-solution" => locks.solution = true,
                _ => return (locks, text),
            }
            text = rest;
        }
    }
}

impl fmt::Display for Locks {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(if self.hints { "no-hints/" } else { "" })?;
        f.write_str(if self.solution { "no-solution/" } else { "" })
    }
}

/// A class link, such as `#class/no-hints/lesson/quota`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ClassLink {
    /// The hidden features.
    pub locks: Locks,
    /// What is [`Assigned`]. The prefix `part/KEY/` opens one of several lessons.
    pub lesson: String,
}

impl ClassLink {
    /// Parses a URL fragment. Returns `None` if it is not a class link.
    pub fn parse(fragment: &str) -> Option<ClassLink> {
        let fragment = fragment.strip_prefix('#').unwrap_or(fragment);
        let (locks, lesson) = Locks::read(fragment.strip_prefix("class/")?);
        Some(ClassLink { locks, lesson: lesson.to_owned() })
    }

    /// Returns what the link assigns.
    pub fn assigned(&self) -> Assigned<'_> {
        let target = self.split().1.trim_start_matches('#');
        if let Some(address) = target.strip_prefix("from/") {
            return Assigned::Address(address);
        }

        // A link is often copied with the punctuation after it.
        let route = target.trim_end_matches(|c: char| !c.is_ascii_alphanumeric());
        match route.split('/').collect::<Vec<_>>()[..] {
            ["course"] => Assigned::Course,
            ["track", track] => Assigned::Track(track),
            ["exam", minutes, tasks] => match minutes.parse() {
                Ok(minutes @ 1..) => Assigned::Exam { minutes, tasks: tasks.split(',').collect() },
                _ => Assigned::Lesson(target),
            },
            _ => Assigned::Lesson(target),
        }
    }

    /// Returns the key of the lesson that is open, if the link assigns several.
    pub fn part(&self) -> Option<&str> {
        self.split().0
    }

    /// Returns the link as the teacher sent it.
    pub fn whole(&self) -> ClassLink {
        ClassLink { locks: self.locks, lesson: self.split().1.to_owned() }
    }

    /// Returns the link to one of the assigned lessons.
    pub fn with_part(&self, key: &str) -> ClassLink {
        ClassLink { locks: self.locks, lesson: format!("part/{key}/{}", self.split().1) }
    }

    fn split(&self) -> (Option<&str>, &str) {
        match self.lesson.strip_prefix("part/").and_then(|rest| rest.split_once('/')) {
            Some((key, target)) => (Some(key), target),
            None => (None, &self.lesson),
        }
    }
}

impl fmt::Display for ClassLink {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "#class/{}{}", self.locks, self.lesson.trim_start_matches('#'))
    }
}

/// What a class link assigns.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Assigned<'a> {
    /// One lesson, as `lesson/NAME` or a share link.
    Lesson(&'a str),
    /// `track/ID`: the lessons of a built-in track.
    Track(&'a str),
    /// `course`: all built-in lessons.
    Course,
    /// `exam/MINUTES/TASK,TASK`.
    Exam {
        /// The time limit.
        minutes: u32,
        /// The names of the tasks.
        tasks: Vec<&'a str>,
    },
    /// `from/URL`: a lesson file or a course file.
    Address(&'a str),
}

/// The lessons of an assignment, for a student to choose from.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct AssignmentOutline {
    /// The title of an author's course. Otherwise empty.
    pub title: String,
    /// The key and title of each lesson. Empty if the link assigns a single lesson.
    pub parts: Vec<(String, String)>,
}

/// The submissions that one of several workers grades: every `of`-th, starting at index `first`.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct GradingPart {
    /// The text that contains all submission codes.
    pub text: String,
    /// The index of the first submission.
    pub first: usize,
    /// The number of parts.
    pub of: usize,
}

/// Commands for assignments and exams.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum ClassCommand {
    /// Lists the lessons of this class link.
    Outline(String),
    /// Lists all exam tasks, as an outline.
    ListTasks,
    /// Creates one submission code for all lessons or tasks of an assignment.
    Submit {
        /// The class link.
        link: String,
        /// The student's name.
        name: String,
        /// The key and saved run of each lesson that the student has worked on.
        runs: Vec<(String, String)>,
    },
    /// Starts the lessons of some submissions, so that grading them takes less time. Has no answer.
    PrepareGrading(GradingPart),
    /// Replays and grades some submissions. Needs no running cluster.
    Grade {
        /// The class link. If it's empty, each submission is graded against its own lesson.
        link: String,
        /// The submissions.
        part: GradingPart,
    },
    /// Builds the class report from the results of all parts, in any order.
    JoinGrades(Vec<GradedRow>),
    /// Grades an exam that has ended.
    GradeExam {
        /// The [`Exam`](crate::Exam), as text.
        exam: String,
        /// The saved run of each task, which is empty if the task has none.
        runs: Vec<String>,
        /// In a class, the name that selects the variants.
        student: String,
    },
    /// Records that the current step's solution was opened.
    SolutionShown,
    /// Says that an exam or a class link locks the solutions of the open lesson, which has this name.
    /// No export has its file from then on. The lock ends with the run, or when the user leaves the lesson.
    Lock(String),
    /// Says that the page runs in a SCORM package, so that saved runs can leave out its lesson. Send
    /// it before the first boot.
    Package {
        /// See [`ClassLink::lesson`].
        lesson: String,
        /// The student's name.
        name: String,
    },
}

/// Messages about assignments and exams.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum ClassMessage {
    /// The link to step 1 of the running lesson. Comes with each share link.
    LessonLink(String),
    /// The answer to [`ClassCommand::Outline`].
    Outline(AssignmentOutline),
    /// The answer to [`ClassCommand::Grade`].
    GradedPart(Vec<GradedRow>),
    /// The answer to [`ClassCommand::GradeExam`].
    ExamResults(ExamResults),
    /// Why a command failed.
    Failed(String),
}

#[cfg(test)]
mod tests {
    use super::*;

    fn check(fragment: &str, hints: bool, solution: bool, lesson: &str) {
        let link = ClassLink { locks: Locks { hints, solution }, lesson: lesson.into() };
        assert_eq!(ClassLink::parse(fragment), Some(link.clone()));
        assert_eq!(link.to_string(), fragment);
    }

    #[test]
    fn a_class_link_says_what_is_locked_and_which_lesson() {
        check("#class/lesson/quota", false, false, "lesson/quota");
        check("#class/no-hints/no-solution/lesson/quota.de", true, true, "lesson/quota.de");
        check("#class/no-solution/13.abc.x", false, true, "13.abc.x");
        assert_eq!(ClassLink::parse("#lesson/quota"), None);
    }
}
