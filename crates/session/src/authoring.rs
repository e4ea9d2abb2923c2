//! Lesson authoring: records a lesson from the user's actions, and reloads it as its file is
//! edited.

use std::rc::Rc;

use i18n::t;
use protocol::{AppliedLine, Message, RecordCommand, Recording, Start, TerminalMessage};
use scenario::{Origin, Recorder, Scenario, TimelineEvent, remedy};

use crate::run::Run;
use crate::{Host, apply};

/// The name of the recorded lesson's file in the editor.
const FILE: &str = "lesson.yaml";
/// Maximum number of actions listed for the step being recorded.
const DONE_MAX: usize = 60;

impl Host {
    /// Handles a lesson authoring command.
    pub(crate) fn record(&mut self, command: RecordCommand, wall: f64) {
        if let RecordCommand::Revise(text) = &command {
            return self.revise(text);
        }
        self.end_follow(wall);
        self.return_to_present(wall);
        let view = self.shown();
        let Some(run) = &mut self.run else { return };
        match command {
            RecordCommand::Begin => {
                run.branch_state.session = None;
                run.recorder = Some(Recorder::begin(&run.scenario_text(), run.live(), view));
                self.lesson = None;
                self.out.push(Message::Lesson(None));
            }
            RecordCommand::EndStep { text } => {
                let cluster = run.live().clone();
                let ended =
                    run.recorder.as_mut().is_some_and(|open| open.end_step(&cluster, &text));
                if !ended {
                    self.notice(t!("recorder-empty-step"));
                }
            }
            RecordCommand::Write { title, text } => return self.write(&title, &text, wall),
            RecordCommand::Discard => run.recorder = None,
            RecordCommand::Revise(_) => {}
        }
        self.send_recording();
    }

    /// Reloads the running lesson from the editor's text, or reports in the editor why it can't.
    fn revise(&mut self, text: &str) {
        let Some(problems) = apply::of_scenario(text) else { return };
        let mut lines = Vec::new();
        if self.run.as_mut().and_then(|run| run.revise(text)).is_some() {
            self.lesson = None;
            self.request_refresh();
        } else if problems.is_empty() {
            lines.push(AppliedLine { text: t!("recorder-different-lesson").into(), key: None });
        }
        self.out.push(Message::Applied { lines, problems });
    }

    /// Generates the lesson file, opens it in the editor and starts the lesson.
    fn write(&mut self, title: &str, text: &str, wall: f64) {
        let Some(run) = &mut self.run else { return };
        let cluster = run.live().clone();
        let Some(open) = &mut run.recorder else { return };
        if !open.done(&cluster).is_empty() {
            open.end_step(&cluster, text);
        }
        if open.steps() == 0 {
            return self.notice(t!("recorder-empty-step"));
        }
        let title =
            if title.trim().is_empty() { t!("recorder-default-title") } else { title.trim() };
        let text = open.file(title);
        run.recorder = None;
        self.send_recording();
        let edit = TerminalMessage::Edit { name: FILE.into(), text: text.clone(), program: None };
        self.out.push(Message::Terminal(edit));
        self.boot(&Start::File(text), wall);
    }

    /// Sends the recording's progress to the page if it changed.
    pub(crate) fn send_recording(&mut self) {
        let run = self.run.as_ref();
        let state = run.and_then(|run| {
            let open = run.recorder.as_ref()?;
            let done =
                open.done(run.live()).iter().filter_map(|entry| TimelineEvent::of(&entry.command));
            let done = done.map(|what| remedy(&what)).take(DONE_MAX).collect();
            Some(Recording { step: open.steps() as u32 + 1, done })
        });
        if self.recorded != state {
            self.recorded.clone_from(&state);
            self.out.push(Message::Recording(state));
        }
    }
}

impl Run {
    /// Replaces the running lesson with `text`, keeping the cluster. Returns `None` if `text` is
    /// invalid or starts a different cluster.
    fn revise(&mut self, text: &str) -> Option<()> {
        let new = Scenario::parse(text).ok()?;
        let session = self.branch_state.session.as_mut()?;
        let old = session.scenario();
        let starts = |lesson: &Scenario| {
            let Scenario { cluster, seed, images, outside, manifests, files, timeline, .. } =
                lesson.clone();
            (cluster, seed, images, outside, manifests, files, timeline)
        };
        (old.name == new.name && starts(old) == starts(&new)).then_some(())?;
        session.revise(Rc::new(new)).then(|| self.set_origin(Origin::File(text.into())))
    }
}
