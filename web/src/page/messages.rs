//! Routes each of the worker's messages to the part of the page that it concerns.

use std::rc::Rc;

use protocol::{FollowCommand, Frame, Message, Question};

use super::simulator::CrashLog;
use super::{Applied, Notice, Page, Phase, Tab};

impl Page {
    pub(super) fn receive(&mut self, message: Message) {
        self.follow_first_address(&message);
        match message {
            Message::Loaded { .. } => {}
            Message::Ready { version, lessons, path, show, scene, .. } => {
                self.simulator.version = version;
                self.learn.lessons = Rc::new(lessons);
                self.learn.path = Rc::new(path);
                self.open_run(show, scene);
            }
            Message::Refused { reason } => self.run_refused(reason),
            Message::Repeated { moment, same, differences, removed_files } => {
                self.run_replayed(&moment, same, &differences, &removed_files);
            }
            Message::LinkSteps(steps) => self.set_link_steps(steps),
            Message::Question(question) => self.set_question(question.map(|question| *question)),
            Message::Bench { json } => self.simulator.bench = Some(Rc::from(json)),
            Message::Crashed { message, seed, log } => {
                self.simulator.phase = Phase::Crashed(Rc::new(CrashLog { message, seed, log }));
            }

            Message::Notice { text } => self.toasts.show_with_navigation(Notice::of(text)),
            Message::Download(state) => self.toasts.show(Notice::of_download(state)),

            Message::Frame(frame) => self.show_frame(*frame),
            Message::Time(message) => self.time_changed(message),
            Message::Follow(story) => self.follow(story.map(Rc::from)),
            Message::WorkloadsCreated => self.show_new_workloads(),
            Message::OpenResources => self.open_resources(),
            // An example's button has already set the subject.
            Message::Subject(_) if self.is_adding_example() => {}
            // A story's text is about its stage's diagram, whatever the reader does.
            Message::Subject(_) if self.is_story() => {}
            Message::Subject(subject) => self.run.diagram_area.subject = subject,
            Message::Resources(table) => self.run.diagram_area.table = Rc::new(*table),
            Message::Manifest(manifest) => self.run.manifest = Some(manifest.into()),
            Message::Resilience(message) => self.resilience_changed(message),

            Message::Inspection(inspection) => self.set_inspection(*inspection),
            Message::Problems(problems) => self.run.details.set_problems(problems),

            Message::Terminal(message) => self.terminal_changed(message),
            Message::Changed { line, number, at } => self.cluster_changed(line, number, at),
            Message::Asked { line, number } => {
                self.offer_follow(line, FollowCommand::Request(number));
            }
            Message::Decided { line, decision } => {
                self.offer_follow(line, FollowCommand::Decision(decision));
            }
            Message::Files(message) => self.files_changed(message),
            Message::Applied { lines, problems } => {
                let applied = Applied { lines, problems };
                self.echo_apply(&applied);
                self.run.applied = Some(Rc::new(applied));
            }
            Message::WebPage(web_page) => self.show_web_page(*web_page),
            Message::SuggestedUrl(url) => {
                Rc::make_mut(&mut self.run.sent_requests.browser).suggested_url =
                    url.map(Into::into);
            }
            Message::Trace(trace) => self.run.sent_requests.add_trace(*trace),

            Message::Found(found) => self.dialogs.found = Some(Rc::new(found)),
            // The worker's handle gives this to the gate.
            Message::Review(_) => {}
            Message::Share { fragment, file, .. } => {
                self.set_share_link(fragment.into(), file.map(Rc::from));
            }

            Message::Lesson(lesson) => {
                self.set_lesson(lesson.map(Rc::from));
                self.mark_goals();
                self.navigation.finish_opening();
            }
            Message::Solution(solution) => self.run.solution = Some(Rc::new(solution)),
            Message::Scene(message) => self.scene_changed(message),
            Message::Course(course) => self.open_course(*course),
            Message::Tutorial(message) => self.tutorial_changed(message),
            Message::ExamDrawn(_) => self.learn.class.exam_results = None,
            Message::Class(message) => self.class_changed(message),
            Message::Author(message) => self.author_changed(message),
            Message::Submission { code } => self.run.submission = Some(Rc::from(code)),

            // The connection's message handler downloads the file, follows the link or keeps the
            // replaced run.
            Message::Saved { .. } | Message::OpenLink(_) | Message::Fetch(_) => {}
            Message::Rebuilding | Message::NewActivity => {}
            // The editor script handles `Editor`. The Teach page gets `Graded` from its own
            // worker.
            Message::Editor(_) | Message::ScenePreview(_) | Message::Graded { .. } => {}
        }
    }

    fn show_frame(&mut self, mut frame: Frame) {
        let is_drawn = frame.progress.is_none() && !frame.views.is_empty();
        frame.at = self.run.scene.advance(frame.at, is_drawn);

        self.run.diagram_area.apply_frame(&frame);
        self.mark_goals();
        self.mark_differences();

        self.run.sent_requests.requests = frame.requests;
        // The events up to the first diagram are the run's past, so a screen reader doesn't get them.
        if self.run.has_diagram {
            self.simulator.logged += frame.log.len() as u32;
        }
        self.run.has_diagram |= !frame.views.is_empty();
        self.run.time.apply_frame(frame);
    }

    /// Stores a link's question or answer. A new one comes on screen, and selects the object that it
    /// refers to.
    fn set_question(&mut self, question: Option<Question>) {
        if let Some(new) = &question
            && self.question.as_ref().is_none_or(|old| old.asks != new.asks)
        {
            self.reveal(Tab::Terminal);
            if let Some(about) = new.about.clone() {
                self.run.details.selected = Some(about);
            }
        }
        self.question = question.map(Rc::new);
    }
}

#[cfg(test)]
mod tests {
    use protocol::{LogLine, Requests, View, ViewFrame};

    use super::*;

    /// Shows a frame with one event, and returns how many events there have been to announce.
    fn log_event(page: &mut Page, diagram: Option<View>) -> u32 {
        let view_frame = |view| ViewFrame {
            view,
            reset: None,
            answer: None,
            grid: None,
            choices: None,
            ops: Vec::new(),
        };
        page.show_frame(Frame {
            seq: 0,
            at: 0,
            clock: page.run.time.clock,
            views: diagram.into_iter().map(view_frame).collect(),
            log: vec![LogLine {
                at: 0,
                text: "Node is not ready".into(),
                about: None,
                warning: true,
            }],
            lacking: Vec::new(),
            requests: Requests::default(),
            beside: Vec::new(),
            progress: None,
        });
        page.simulator.logged
    }

    #[test]
    fn events_from_before_a_run_opened_are_listed_but_not_announced() {
        let mut page = Page::default();
        assert_eq!(log_event(&mut page, None), 0);
        assert_eq!(log_event(&mut page, Some(View::Cluster)), 0);
        assert_eq!(log_event(&mut page, None), 1);
        assert_eq!(page.run.time.log.len(), 3);

        page.open_run(None, None);
        assert_eq!(log_event(&mut page, Some(View::Cluster)), 1);
    }
}
