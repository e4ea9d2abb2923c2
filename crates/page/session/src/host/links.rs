//! Routes the commands that store, share or export the run.

use base::Instant;
use i18n::t;
use protocol::{LinkCommand, Message, Review, SceneAddress};
use scenario::{Origin, Share};

use super::Host;
use crate::activity::scene::ScenePlayer;
use crate::run::QuestionThread;
use crate::storage::{self, export_review, links};

impl Host {
    /// Sends the live run for the page to store.
    pub(super) fn send_run_to_store(&mut self) {
        let Some(run) = &mut self.run else { return };
        let tutorial_title = self.state.tutorial.title();
        if let Some(title) = tutorial_title {
            run.set_title(title);
        }

        // A bare cluster has only a stand-in name, unless a tutorial gives it a title.
        let is_unnamed = matches!(run.origin(), Origin::Bare { .. }) && tutorial_title.is_none();
        let title = if is_unnamed { "" } else { run.title() };
        let view = self.view.shown(run);
        let package = self.classroom.package();
        self.state.storage.send_run(run, title, view, package, self.version, &mut self.out);
    }

    /// Sends a link to the displayed moment, or to the start of the run.
    pub(super) fn share(&mut self, from_start: bool) {
        let Some(run) = &self.run else { return };
        links::send_lesson(run, &mut self.out);
        if from_start {
            let scene_link = self.state.scene.as_ref().and_then(ScenePlayer::link);
            return links::send_start(
                run,
                scene_link,
                &self.state.workspace,
                self.version,
                &mut self.out,
            );
        }

        let cluster = self.state.browser.cluster_to_share(run.cluster());
        let share = Share { view: self.view.shown(run), ..run.share_at(&cluster) };
        links::send_moment(run, share, self.version, &mut self.out);
    }

    /// Sends a link to the present, which shows a story's stage and plays from where that opened. If
    /// it hasn't, the link is an ordinary one.
    pub(super) fn share_replay(&mut self, address: SceneAddress, wall: f64) {
        self.with_timeline(wall, |timeline| timeline.return_to_present());
        let Some(run) = &mut self.run else { return };
        run.finish_instant();

        let opening = self.state.scene.as_ref().and_then(|player| player.story_opening(address));
        let mut share = Share { view: self.view.shown(run), ..run.share_at(run.live()) };
        if let Some(opening) = opening
            && let Ok(scene) = self.lecture.scene_at(address)
        {
            share.opened = Some(opening - Instant::START);
            share.view = scene.view_of(scene.locate(address).1).cloned().or(share.view);

            // The recipient may never have seen the story.
            let question = t!("story-replay-question", title = &scene.chapter.title);
            share.talk = Some(QuestionThread::ask(&question, None));
        }
        links::send_moment(run, share, self.version, &mut self.out);
    }

    /// Handles a command for questions, answers or saving the run.
    pub(super) fn route_link(&mut self, command: LinkCommand) {
        let workspace = &self.state.workspace;
        if let LinkCommand::Review { id, export, choices } = &command {
            let review = export_review::review(export, choices, self.run.as_ref(), workspace);
            return self.out.push(Message::Review(Box::new(Review { id: *id, ..review })));
        }

        let Some(run) = &mut self.run else { return };
        let view = self.view.shown(run);
        // Saving leaves the cluster exactly as it is.
        if !matches!(command, LinkCommand::Save) {
            run.finish_instant();
        }

        match command {
            LinkCommand::Save => {
                self.state.storage.send_backup(run, workspace, view, self.version, &mut self.out)
            }
            LinkCommand::Export(stored, files) => storage::export(stored, &files, &mut self.out),
            LinkCommand::Review { .. } => {}
            LinkCommand::Close => {
                *run.question_mut() = None;
                self.view.send_question(run, &mut self.out);
            }
            LinkCommand::Ask { asks, about } => {
                let cluster = self.state.browser.cluster_to_share(run.cluster());
                let talk = Some(QuestionThread::ask(&asks, about));
                let share = Share { view, talk, ..run.share_at(&cluster) };
                links::send_moment(run, share, self.version, &mut self.out);
            }
            LinkCommand::Answer { says, by } => {
                let share = Share { view, ..QuestionThread::answer(run, &says, &by) };
                links::send_moment(run, share, self.version, &mut self.out);
            }
        }
    }
}
