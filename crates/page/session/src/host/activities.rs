//! Routes the commands of lessons, scenes and the lesson editor, and the cues of a scene.

use protocol::{
    AuthorCommand, AuthorMessage, Command, LessonCommand, Message, SceneCommand, Start,
};

use super::{Host, RunState};
use crate::activity::NextRun;
use crate::activity::lesson::steps::{self, StepLink};
use crate::activity::lesson_editor::{self, Scratch};
use crate::activity::scene::{Cue, SceneChange};
use crate::run::ChangeAuthor;

impl Host {
    pub(super) fn route_lesson(&mut self, command: LessonCommand, wall: f64) {
        if let LessonCommand::Start(name) = command {
            return self.boot(&Start::Lesson(name), wall);
        }

        let Some(run) = &mut self.run else { return };
        match command {
            LessonCommand::Anew => {
                let start = steps::restart(run);
                self.boot(&start, wall);
            }
            LessonCommand::Again | LessonCommand::Skip => {
                let link = if command == LessonCommand::Skip {
                    steps::skip(run)
                } else {
                    steps::reset(run)
                };
                match link {
                    Some(link) => self.open_step(link, wall),
                    None => self.out.request_refresh(),
                }
            }
            LessonCommand::FastForward => {
                if let Some(speed) = self.state.lesson.fast_forward(run) {
                    self.with_timeline(wall, |timeline| timeline.set_clock(speed));
                }
            }
            command => self.execute_input(Command::Lesson(command), wall),
        }
    }

    /// Replaces the run with one in which a step has just opened. The link's question stays.
    fn open_step(&mut self, link: StepLink, wall: f64) {
        let question = self.run.as_mut().and_then(|run| run.question_mut().take());
        if link.is_rebuilt {
            self.out.push(Message::Rebuilding);
        }
        self.boot(&link.start, wall);

        let Some(run) = &mut self.run else { return };
        // The link is internal, so don't report whether its replay matched.
        run.skip_link_check();
        *run.question_mut() = question;
        self.view.send_question(run, &mut self.out);
        self.out.notices(link.notice);
    }

    pub(super) fn route_scene(&mut self, command: SceneCommand, wall: f64) {
        if let SceneCommand::ReplayLink(address) = command {
            return self.share_replay(address, wall);
        }

        let open = self.run.as_mut().zip(self.state.scene.as_mut());
        let is_at_present = self.state.timeline.is_at_present();
        match self.lecture.handle(command, open, is_at_present, &mut self.out) {
            Ok(SceneChange::None) => {}
            Ok(SceneChange::Resumed) => {
                self.with_timeline(wall, |timeline| {
                    timeline.return_to_present();
                    timeline.play(true);
                });
                self.perform_cues(wall);
                self.send_scene_status();
            }
            Ok(SceneChange::NewRun(next)) => self.replace_run((*next).into(), None, wall),
            Ok(SceneChange::After(end)) => {
                self.with_timeline(wall, |timeline| timeline.return_to_present());
                let Some(run) = &mut self.run else { return };
                run.fast_forward_to(end);

                // Only the latest press counts, as in the page.
                self.waiting.retain(|waiting| !matches!(waiting, Command::Scene(_)));
                self.waiting.push_back(Command::Scene(command));
            }
            Ok(SceneChange::Continued(speed)) => {
                let Some(run) = &mut self.run else { return };
                self.view.show_stage(run);
                run.release_decision();
                if let Some(speed) = speed {
                    self.with_timeline(wall, |timeline| {
                        timeline.set_speed(speed);
                        timeline.play(true);
                    });
                    self.perform_cues(wall);
                }
            }
            Err(reason) => self.out.refuse(reason),
        }

        // The page would otherwise draw a task's first frame with the stage's emphasis.
        if matches!(command, SceneCommand::Task(_) | SceneCommand::ResumeTask(_)) {
            self.send_scene_status();
        }
    }

    pub(super) fn send_scene_status(&mut self) {
        if let (Some(run), Some(player)) = (&self.run, &mut self.state.scene) {
            player.send_status(run, &mut self.out);
        }
    }

    /// Performs the scene's cues that the clock has reached.
    pub(super) fn perform_cues(&mut self, wall: f64) {
        while let (Some(run), Some(player)) = (&mut self.run, &mut self.state.scene)
            && let Some(cue) = player.take_due_cue(run, &mut self.out)
        {
            match cue {
                Cue::Perform(action) => {
                    self.with_terminal(|terminal| terminal.perform_for_scene(&action))
                }
                Cue::Enter(input) => self.with_terminal(|terminal| terminal.enter_for_scene(input)),
                Cue::Interrupt => self.with_terminal(|terminal| terminal.interrupt_for_scene()),
                Cue::Fork(futures) => run.open_futures(Some(*futures), &mut self.out),
                Cue::MarkChange => run.mark_change(ChangeAuthor::Step),
                // A step that is being restored shows only its result.
                Cue::Follow | Cue::Skip(Some(_)) if self.state.timeline.is_opening(run) => {}
                Cue::Follow => self.with_timeline(wall, |timeline| timeline.follow_change(None)),
                Cue::Skip(length) => {
                    let speed = player.set_skipping(length);
                    self.with_timeline(wall, |timeline| timeline.set_speed(speed));
                }
                Cue::ShowStage => {
                    self.view.show_stage(run);
                    run.release_decision();
                }
                Cue::Speed(speed) => self.with_timeline(wall, |timeline| timeline.set_speed(speed)),
                Cue::Finish => {
                    if player.finish(run) {
                        self.with_timeline(wall, |timeline| timeline.pause_until_input());
                    }
                }
            }
            self.out.request_refresh();
        }
    }

    pub(super) fn route_author(&mut self, command: AuthorCommand, wall: f64) {
        let answer = match command {
            AuthorCommand::Revise(text) => {
                if lesson_editor::revise(&text, self.run.as_mut(), &mut self.out) {
                    self.state.lesson.forget();
                    self.out.request_refresh();
                }
                return;
            }
            AuthorCommand::Validate(file) => {
                Ok(AuthorMessage::Validated(authoring::validate(&file)))
            }
            AuthorCommand::ValidateLink(link) => {
                Ok(AuthorMessage::Validated(lesson_editor::validate_link(&link)))
            }
            AuthorCommand::Package(file, site) => {
                lesson_editor::package(&file, site).map(AuthorMessage::Packaged)
            }
            command => {
                if let Err(reason) = self.change_draft(command, wall) {
                    self.out.notice(reason);
                }
                if let Some(editor) = &mut self.state.editor {
                    editor.invalidate();
                }
                return self.update_draft();
            }
        };

        match answer {
            Ok(message) => self.out.push(Message::Author(message)),
            Err(reason) => self.out.notice(reason),
        }
    }

    fn change_draft(&mut self, command: AuthorCommand, wall: f64) -> Result<(), String> {
        let Some(run) = &mut self.run else { return Ok(()) };
        let RunState { workspace, tutorial, terminals, editor, .. } = &mut self.state;
        if let AuthorCommand::Open(source) = &command {
            if let Some((next, notice)) = lesson_editor::open(source, run, workspace, tutorial)? {
                self.replace_run(next, None, wall);
                self.out.extend(notice);
            }
            return Ok(());
        }

        let Some(editor) = editor else { return Ok(()) };
        let mut scratch = Scratch { run, workspace, running_count: terminals.running_count() };
        if editor.change(command, &mut scratch, &mut self.out)? {
            self.start_recording(wall)?;
        }
        Ok(())
    }

    fn start_recording(&mut self, wall: f64) -> Result<(), String> {
        self.with_timeline(wall, |timeline| timeline.return_to_present());
        if let (Some(run), Some(editor)) = (&self.run, &mut self.state.editor)
            && let Some(run) = editor.start_recording(run)?
        {
            let editor = self.state.editor.take();
            self.replace_run(NextRun { run, scene: None, editor }, None, wall);
        }
        Ok(())
    }

    /// Records the author's commands that have ended, and sends the draft if it may have changed.
    pub(super) fn update_draft(&mut self) {
        let RunState { workspace, terminals, editor, .. } = &mut self.state;
        if let (Some(run), Some(editor)) = (&mut self.run, editor) {
            let running_count = terminals.running_count();
            editor.update(&mut Scratch { run, workspace, running_count }, &mut self.out);
        }
    }

    /// Sends what has changed in the tutorial.
    pub(super) fn update_tutorial(&mut self) {
        let RunState { tutorial, workspace, .. } = &mut self.state;
        self.waiting.extend(tutorial.update(workspace, self.run.as_ref(), &mut self.out));
    }
}
