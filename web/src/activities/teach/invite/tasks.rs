//! Loads the exam tasks that a class link can assign.

use protocol::{ClassCommand, ClassMessage, Command, EXAM_PRESETS, Exam, Message};
use yew::prelude::*;

use super::{InviteForm, Kind};
use crate::activities::learn::exam::LIMITS_MINUTES;
use crate::operations::job::run_job;
use crate::operations::saved_exam::unix_seconds;

/// Returns the requested tasks. The list is empty without a request, and until the worker has answered.
#[hook]
pub(super) fn use_tasks(request: Option<TaskRequest>) -> Result<Vec<Task>, String> {
    let worker = use_mut_ref(|| None);
    let answer = use_state(|| None);

    let setter = answer.setter();
    use_effect_with(request, move |&request| {
        let Some(request) = request else { return };

        setter.set(None);
        let on_message = move |message| {
            let tasks = match message {
                Message::ExamDrawn(text) => Ok(drawn_tasks(&text)),
                Message::Class(ClassMessage::Outline(outline)) => Ok(listed_tasks(outline.parts)),
                Message::Class(ClassMessage::Failed(reason)) => Err(reason),
                _ => return false,
            };
            setter.set(Some((request, tasks)));
            true
        };
        run_job(&worker, request.command(), on_message.into());
    });

    match &*answer {
        Some((answered, tasks)) if Some(*answered) == request => tasks.clone(),
        _ => Ok(Vec::new()),
    }
}

/// An exam task.
#[derive(Clone)]
pub(super) struct Task {
    /// The name that identifies the task in a link.
    pub name: String,
    /// The title. A drawn exam has only the names of its tasks.
    pub title: Option<String>,
}

/// Which tasks to ask the worker for.
#[derive(Clone, Copy, PartialEq)]
pub(super) enum TaskRequest {
    /// The tasks of a new exam. The fields are indexes into `EXAM_PRESETS` and `LIMITS_MINUTES`.
    DrawExam { preset: usize, limit: usize },
    /// All tasks, for the teacher to choose one.
    ListAll,
}

impl TaskRequest {
    /// Returns the request for the teacher's choices, or `None` if they need no tasks.
    pub(super) fn for_form(form: &InviteForm) -> Option<TaskRequest> {
        match form.kind {
            Kind::Exam => {
                let preset =
                    EXAM_PRESETS.iter().position(|(name, _)| *name == form.choice).unwrap_or(0);
                Some(TaskRequest::DrawExam { preset, limit: form.limit })
            }
            Kind::Task => Some(TaskRequest::ListAll),
            Kind::Lesson | Kind::Track | Kind::Address => None,
        }
    }

    fn command(self) -> Command {
        match self {
            TaskRequest::DrawExam { preset, limit } => Command::DrawExam {
                mix: EXAM_PRESETS[preset].1.to_vec(),
                minutes: LIMITS_MINUTES[limit],
                began: unix_seconds(),
            },
            TaskRequest::ListAll => Command::Class(ClassCommand::ListTasks),
        }
    }
}

fn drawn_tasks(exam_text: &str) -> Vec<Task> {
    let tasks = Exam::parse(exam_text).unwrap_or_default().tasks;
    tasks.iter().map(|task| Task { name: task.name().to_owned(), title: None }).collect()
}

fn listed_tasks(parts: Vec<(String, String)>) -> Vec<Task> {
    parts.into_iter().map(|(name, title)| Task { name, title: Some(title) }).collect()
}
