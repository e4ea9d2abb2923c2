//! Opens a run: boots its cluster, and holds back input while it replays to its opening time.
//!
//! An early command would otherwise run in the past: before a lesson's Pods exist, or in the middle
//! of a link's log.
//!
//! A run draws no diagrams while it opens, except that a large cluster shows its start-up. The event
//! log, the view memory and the lesson stay current.

use i18n::t;
use protocol::{
    AuthorMessage, Clock, Command, FileCommand, FileMessage, LessonCommand, LinkCommand, Message,
    Start, TimeCommand, TimeMessage,
};
use scenario::{Share, catalog};

use crate::browser::Browser;
use crate::host::CommandContext;
use crate::playback::Playback;
use crate::run::{Run, StartError};
use crate::saving::Attachments;
use crate::{Host, Next};

impl Host {
    /// Makes the terminal's commands wait until the page has sent a saved run's files.
    pub fn with_stored_files(mut self) -> Host {
        self.has_stored_files = true;
        self
    }

    /// Starts building the default cluster while the page is still loading.
    pub fn expect(&mut self) {
        self.expected = Some(Run::default_cluster());
    }

    /// Does all the work of opening the default cluster that doesn't depend on the page.
    pub fn preload(&mut self) {
        catalog::cards();
        self.expect();
        while self.slice(&|| 0.0) == Next::Now {}
    }

    /// Boots a cluster for the page. In a SCORM package, a link may hold only the saved actions.
    pub(crate) fn open_or_resume(&mut self, start: &Start, wall: f64) {
        let (package, actions) = match (&self.classroom.package, start) {
            (Some(package), Start::Share(text)) if text.starts_with(Share::ACTIONS_PREFIX) => {
                (package, text)
            }
            _ => return self.open_start(start, wall),
        };

        match package.resume(actions) {
            Some(resumed) => self.open_start(&resumed, wall),
            None => {
                self.open_start(&package.start.clone(), wall);
                self.notice(t!("open-lms-work-mismatch"));
            }
        }
    }

    /// Starts the run that `start` describes, or tells the page why it can't.
    pub(crate) fn boot(&mut self, start: &Start, wall: f64) {
        let (run, attachments) = match self.create_run(start.clone()) {
            Ok(created) => created,
            Err(reason) => {
                self.out.push(Message::Refused { reason });
                // Keep the current cluster if there is one.
                if self.run.is_some() {
                    return;
                }
                (Run::default_cluster(), Attachments::default())
            }
        };
        self.out.extend(crate::scene::redirect(start, &run));

        // An answer continues the user's own work, but its link has few of their files.
        let is_answer = self.run.as_ref().is_some_and(|asked| run.answers(asked));
        let carried = is_answer.then(|| self.state.workspace.clone());

        self.replace_run(run, wall);
        self.state.expects_files = self.has_stored_files && matches!(start, Start::Share(_));
        self.out.extend(carried.and_then(|carried| self.state.workspace.take_over(carried)));
        self.out.extend(self.state.workspace.open_attached(attachments));
    }

    /// Returns the run that `start` describes, and the attachments that belong to its workspace.
    fn create_run(&mut self, mut start: Start) -> Result<(Run, Attachments), StartError> {
        let mut attachments = Attachments::take_from(&mut start)?;
        if let Some(open) = self.run.as_ref().filter(|run| run.last_lesson().is_some()) {
            crate::lock::restore(&mut start, open);
        }
        let expected = self.expected.take();
        if let Some(run) = self.lecture.open(&start) {
            return Ok((run?, attachments));
        }

        let mut run = match (&start, expected) {
            (Start::Student { lesson, name }, _) => {
                Run::for_student(self.downloads.assignment(lesson, &mut self.out), lesson, name)?
            }
            // The preloaded cluster may be past the fork of two futures.
            (_, Some(preloaded)) if attachments.futures.is_none() => preloaded.reuse_for(&start)?,
            _ => Run::new(&start)?,
        };

        if let Some(branches) = attachments.branches.take() {
            run.restore_branches(branches);
        }
        if let Some(answer) = attachments.answer.take() {
            run.restore_answer(answer);
        }

        // A class link of an early release can have the teacher's commands.
        let is_assigned =
            matches!(start, Start::Student { .. }) || self.classroom.package.is_some();
        if !is_assigned && (attachments.annotations.is_none() || attachments.lacks_transcript) {
            run.request_transcript();
        }
        run.annotations = attachments.annotations.take();
        run.coming_futures = attachments.futures.take();
        if !run.is_fast_forwarding() {
            run.reopen_futures();
        }
        Ok((run, attachments))
    }

    /// Makes `run` the current one, and tells the page.
    pub(crate) fn replace_run(&mut self, mut run: Run, wall: f64) {
        let now = run.cluster.now();
        self.downloads.abandon(&mut self.out);
        self.boots += 1;
        self.state = self.state.for_next_run(self.boots, Playback::new(wall, now));
        self.lecture.enter(&run, &mut self.views, &mut self.out);

        self.out.push(Message::Ready {
            version: api::version::SHORT.into(),
            seed: run.seed.to_string(),
            lessons: catalog::cards(),
            show: run.show.clone(),
            scene: run.scene_address(),
        });
        self.out.extend(run.notice.clone().map(|text| Message::Notice { text }));
        let lesson = run.branch_state.session.as_ref().map(|lesson| Box::new(lesson.state(now)));
        if run.editor.is_none() && self.run.as_ref().is_some_and(|old| old.editor.is_some()) {
            self.out.push(Message::Author(AuthorMessage::Draft(None)));
        }
        self.out.push(Message::Lesson(lesson));
        self.out.push(Message::Files(FileMessage::Load(self.boots)));
        self.out.push(Message::Time(TimeMessage::Annotated(self.boots, run.annotations.clone())));

        run.views.subscribe(&self.views);
        self.run = Some(run);
        self.subscribe_second_cluster();

        self.context().iter_mut().for_each(CommandContext::send_prompt);
        self.send_branches();
        self.send_question();
        self.update_draft();
        self.frames.request();
    }

    /// Hands the run over to the user, once it has reached its opening time.
    pub(crate) fn finish_opening(&mut self, wall: f64) {
        let Some(run) = &mut self.run else { return };
        // An answer link leaves this branch before the files are ready.
        if run.pending_transcript.is_some() {
            self.state.workspace.link_log = Some(run.live().log().to_vec());
            self.state.browser = Browser::after_replay(&run.cluster);
        }
        let requests = run.take_replayed_requests();
        let is_new_question = run.opening_link.is_some()
            && run.question.as_ref().is_some_and(|it| it.is_untouched(run.cluster.log()));
        self.out.extend(run.take_transcript());
        self.out.extend(run.finish_opening());
        if std::mem::take(&mut run.pause_on_open) {
            self.state.playback.play(false, wall, run.cluster.now());
        }
        // Don't reopen files that replayed commands opened in the editor.
        run.cluster.take_edits();
        self.subscribe_second_cluster();

        // What the question is about may be over within seconds.
        if is_new_question {
            self.pause_until_input(wall);
        }

        if let Some(mut context) = self.context() {
            requests.iter().for_each(|request| context.report_replayed_request(request));
            context.send_prompt();
        }
        self.send_branches();
        self.run.iter_mut().for_each(Run::restore_progress);
        self.request_refresh();
        self.compare_answer(wall);
    }

    /// Returns whether commands have to wait, for the run to open or for a branch to load.
    pub(crate) fn is_replaying(&self) -> bool {
        self.is_opening() || self.run.as_ref().is_some_and(|run| run.loading.is_some())
    }

    /// Returns whether a command has to wait for the run's stored files. One that was typed before
    /// the page started can arrive first.
    pub(crate) fn needs_files_for(&self, command: &Command) -> bool {
        matches!(command, Command::Terminal(_))
            && self.state.expects_files
            && !self.state.workspace.is_restored()
    }

    /// Returns whether the run is on its way to its opening time.
    pub(crate) fn is_opening(&self) -> bool {
        self.state.displayed.following().is_none()
            && self.run.as_ref().is_some_and(Run::is_fast_forwarding)
    }
}

/// Returns false for commands that replace the run, or only choose what the page shows of it.
pub(crate) fn needs_open_run(command: &Command) -> bool {
    match command {
        Command::Apply { yaml } => !scenario::is_scenario(yaml),
        Command::Boot { .. }
        | Command::Lesson(LessonCommand::Start(_) | LessonCommand::Anew)
        | Command::Scene(_)
        | Command::UseScenes(_)
        | Command::Open(_)
        | Command::Fetched(_)
        | Command::Import { .. }
        | Command::Files(FileCommand::Restore(..))
        | Command::Ack { .. }
        | Command::Subscribe(_)
        | Command::Clock(Clock::Play | Clock::Pause | Clock::Speed(_))
        | Command::Inspect(_)
        | Command::Find(_)
        | Command::Resources(_)
        | Command::Manifest(_)
        | Command::Time(TimeCommand::Keep | TimeCommand::Annotate { .. })
        | Command::Link(LinkCommand::Export(..) | LinkCommand::Review { .. })
        | Command::DrawExam { .. }
        | Command::Class(_)
        | Command::Translation(_) => false,
        _ => true,
    }
}

#[cfg(test)]
mod tests {
    use std::cell::Cell;

    use protocol::{FolderFiles, Frame, StoredFiles, Subscription, View};

    use super::*;
    use crate::tests::page::Page;

    const SCENARIO: &str = "
apiVersion: orrery.dev/v1
kind: Scenario
metadata: {name: a}
cluster: {nodes: 1, addons: []}
opens: 2m
manifests: |
  apiVersion: v1
  kind: Pod
  metadata: {name: web}
  spec: {containers: [{name: web, image: nginx}]}
";

    /// Returns the frames until the run has opened. Each read of the wall clock takes `tick_ms`.
    fn opening_frames(tick_ms: f64) -> Vec<Frame> {
        let wall = Cell::new(0.0);
        let clock = || wall.replace(wall.get() + tick_ms);
        let views = vec![Subscription::new(View::Cluster, None)];
        let mut host = Host::default();
        host.handle(Command::Boot { start: Start::File(SCENARIO.into()) }, &clock, &|| 0.0);
        host.handle(Command::Subscribe(views), &clock, &|| 0.0);

        let mut frames = Vec::new();
        while host.is_opening() {
            host.slice(&clock);
            for message in host.take() {
                if let Message::Frame(frame) = message {
                    host.handle(Command::Ack { seq: frame.seq }, &clock, &|| 0.0);
                    frames.push(*frame);
                }
            }
        }
        frames
    }

    /// Checks that a link to the default cluster, with a command at `command_secs`, opens in the
    /// same state whether or not that cluster was preloaded.
    fn check_preloaded_link(command_secs: i64) {
        let mut author = Run::default_cluster();
        author.cluster.run_for(base::Duration::secs(command_secs));
        author.cluster.command(cluster::Command::Terminal("kubectl create cm own".into()));
        author.cluster.run_for(base::Duration::secs(60));
        let link = author.share_at(&author.cluster).to_fragment();

        let mut host = Host::default();
        host.preload();
        host.handle(Command::Boot { start: Start::Share(link) }, &|| 0.0, &|| 0.0);
        while host.slice(&|| 0.0) == Next::Now {}

        assert_eq!(host.run().unwrap().moment(), author.moment());
    }

    #[test]
    fn a_link_continues_the_preloaded_cluster() {
        check_preloaded_link(90);
    }

    #[test]
    fn a_link_with_an_earlier_command_starts_over() {
        check_preloaded_link(1);
    }

    #[test]
    fn an_early_command_waits_for_the_stored_files() {
        let link = Run::default_cluster().link_to_start();
        let mut page = Page::open_on(Host::default().with_stored_files(), Start::Share(link));
        page.run("cat app/a.txt");
        page.until("the run has opened", |page| !page.host.is_opening());
        page.pass(200.0);

        let files = vec![("a.txt".into(), "stored".into())];
        let folders = vec![FolderFiles { name: "app".into(), files }];
        let stored = StoredFiles { folders, ..StoredFiles::default() };
        page.send(Command::Files(FileCommand::Restore(page.host.state.run_number, stored)));
        page.until("the command's end", |page| page.code.is_some());
        assert_eq!(page.terminal, "stored");
    }

    #[test]
    fn a_slow_opening_shows_progress_and_draws_only_its_end() {
        let frames = opening_frames(600.0);
        let (last, earlier) = frames.split_last().unwrap();

        assert!(earlier.iter().all(|frame| frame.views.is_empty()));
        assert!(earlier[0].progress.as_ref().is_some_and(|progress| progress.is_opening));
        assert!(last.progress.is_none() && !last.views.is_empty());
    }

    #[test]
    fn skipped_frames_lose_no_log_lines() {
        let [instant, quick, slow] = [0.0, 8.0, 600.0].map(|tick_ms| {
            opening_frames(tick_ms).into_iter().flat_map(|frame| frame.log).collect::<Vec<_>>()
        });

        assert!(!instant.is_empty());
        assert_eq!(quick, instant);
        assert_eq!(slow, instant);
    }
}
