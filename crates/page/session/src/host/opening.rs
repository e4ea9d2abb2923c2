//! Opens a run: boots its cluster, and holds back input while it replays to its opening time.
//!
//! An early command would otherwise run in the past: before a lesson's Pods exist, or in the middle
//! of a link's log.
//!
//! A run draws no diagrams while it opens, except that a large cluster shows its start-up. The event
//! log, the view memory and the lesson stay current.

use i18n::t;
use protocol::{
    Annotations, AuthorMessage, Clock, Command, FetchResult, FileCommand, FileMessage,
    LessonCommand, LinkCommand, Message, SceneCommand, Start, TimeCommand, TimeMessage,
};
use scenario::{Share, catalog};

use super::{Host, Next, RunState};
use crate::activity::scene::{self, ScenePlayer};
use crate::activity::{NextRun, lesson};
use crate::browser::Browser;
use crate::downloads::ReadyRun;
use crate::run::{Attachments, ParsedLink, Run, StartError};
use crate::storage::{Storage, lock};
use crate::timeline::Timeline;

impl Host {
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
    pub(super) fn open_or_resume(&mut self, start: &Start, wall: f64) {
        let (package, actions) = match (self.classroom.package(), start) {
            (Some(package), Start::Share(text)) if text.starts_with(Share::ACTIONS_PREFIX) => {
                (package, text)
            }
            _ => return self.open_start(start, wall),
        };

        match package.resume(actions) {
            Some(resumed) => self.open_start(&resumed, wall),
            None => {
                self.open_start(&package.start.clone(), wall);
                self.out.notice(t!("open-lms-work-mismatch"));
            }
        }
    }

    /// Boots a cluster, after downloading what its link leaves out.
    fn open_start(&mut self, start: &Start, wall: f64) {
        let link = ParsedLink::of(start);
        if self.downloads.begin_start(start, link.as_ref(), &mut self.out) {
            self.boot_downloaded(wall);
        } else {
            self.try_boot(start, link, wall);
        }
    }

    /// Continues whatever waits for a request.
    pub(super) fn receive_download(&mut self, result: FetchResult, wall: f64) {
        if !self.downloads.receive(result) {
            return;
        }

        self.fetch_wanted_files();
        self.boot_downloaded(wall);
        self.start_held_commands(wall);
        self.classroom.retry_waiting(self.run.as_mut(), &mut self.downloads, &mut self.out);
        self.downloads.forget_refusal();
    }

    /// Boots the run that waits for downloads, if they have all arrived.
    pub(super) fn boot_downloaded(&mut self, wall: f64) {
        match self.downloads.advance_opening(&mut self.out) {
            Ok(None) => return,
            Ok(Some(ReadyRun::Assignment(start))) => return self.boot(&start, wall),
            Ok(Some(ReadyRun::Link(link))) => self.boot(&Start::Share(link), wall),
            Ok(Some(ReadyRun::Folder(folder))) => {
                // A refused start keeps the current run, which must not get the folder's files.
                if !self.try_boot(&folder.start(), None, wall) {
                    return;
                }
                let Some(run) = &mut self.run else { return };
                folder.clone_into(run, &mut self.state.workspace);
            }
            Err(reason) => {
                self.out.refuse(reason);
                if self.run.is_none() {
                    self.boot(&Start::Default, wall);
                }
                return;
            }
        }

        // The page then saves the run, so that a reload needs no download.
        self.state.workspace.mark_downloads_unstored();
        self.out.extend(self.state.workspace.take_unstored_files());
    }

    /// Starts the run that `start` describes, or tells the page why it can't.
    pub(super) fn boot(&mut self, start: &Start, wall: f64) {
        self.try_boot(start, None, wall);
    }

    /// Like [`Host::boot`], but returns whether a run has booted. `link` is the link of `start`, if the
    /// caller has parsed it already.
    fn try_boot(&mut self, start: &Start, link: Option<ParsedLink>, wall: f64) -> bool {
        let (next, mut attachments) = match self.create_run(start, link) {
            Ok(created) => created,
            Err(reason) => {
                self.out.refuse(reason);
                // Keep the current cluster if there is one.
                if self.run.is_some() {
                    return false;
                }
                (Run::default_cluster().into(), Attachments::default())
            }
        };
        self.out.extend(next.scene.as_ref().and_then(|player| scene::redirect(start, player)));

        // An answer continues the user's own work, but its link has few of their files.
        let is_answer = self.run.as_ref().is_some_and(|asked| next.run.answers(asked));
        let carried = is_answer.then(|| self.state.workspace.clone());

        self.replace_run(next, attachments.annotations.take(), wall);
        self.state.expects_files = self.has_stored_files && matches!(start, Start::Share(_));
        self.out.extend(carried.and_then(|carried| self.state.workspace.take_over(carried)));
        self.out.extend(self.state.workspace.open_attached(attachments));
        true
    }

    /// Returns the run that `start` describes, and the attachments that belong to other owners.
    fn create_run(
        &mut self,
        requested: &Start,
        mut link: Option<ParsedLink>,
    ) -> Result<(NextRun, Attachments), StartError> {
        let mut start = requested.clone();
        let mut attachments = Attachments::take_from(&mut start)?;
        if let Some(open) = self.run.as_ref().filter(|run| run.last_lesson().is_some()) {
            lock::restore(&mut start, open);
        }
        if start != *requested {
            link = None;
        }

        let mut preloaded = self.expected.take();
        if let Some(next) = self.lecture.open(&start) {
            return Ok((next?, Attachments { annotations: None, ..attachments }));
        }

        // The preloaded cluster may be past the fork of two futures.
        if attachments.futures.is_some() {
            preloaded = None;
        }
        let mut next = NextRun::from(match (&start, link, preloaded) {
            (Start::Student { lesson, name }, ..) => {
                Run::for_student(self.downloads.assignment(lesson, &mut self.out), lesson, name)?
            }
            (_, Some(link), preloaded) => Run::from_link(link, preloaded)?,
            (_, None, Some(preloaded)) => preloaded.reuse_for(&start)?,
            (_, None, None) => Run::new(&start)?,
        });

        // A class link of an early release can have the teacher's commands.
        let is_assigned =
            matches!(start, Start::Student { .. }) || self.classroom.package().is_some();
        if !is_assigned && (attachments.annotations.is_none() || attachments.lacks_transcript) {
            next.run.request_transcript();
        }
        attachments.restore(&mut next.run);
        Ok((next, attachments))
    }

    /// Makes a run the current one, with new owners for its state, and tells the page.
    pub(super) fn replace_run(
        &mut self,
        next: NextRun,
        annotations: Option<Annotations>,
        wall: f64,
    ) {
        let NextRun { mut run, scene, editor } = next;
        let has_closed_draft = editor.is_none() && self.state.editor.is_some();
        self.downloads.abandon(&mut self.out);
        self.lecture.enter(scene.as_ref(), &mut self.out);

        // Only counters carry over, so that the page can't mistake something of the last run for this one's.
        self.boots += 1;
        self.state = RunState {
            run_number: self.boots,
            workspace: self.state.workspace.for_next_run(self.boots),
            requests: self.state.requests.for_next_run(),
            timeline: Timeline::new(wall, run.now()),
            storage: Storage::new(annotations.clone()),
            scene,
            editor,
            ..RunState::default()
        };

        self.out.push(Message::Ready {
            version: api::version::SHORT.into(),
            seed: run.seed().to_string(),
            lessons: catalog::cards(),
            path: catalog::path().clone(),
            show: run.first_diagram().cloned(),
            scene: self.state.scene.as_ref().map(ScenePlayer::address),
        });
        self.out.notices(run.take_opening_notice());
        if has_closed_draft {
            self.out.push(Message::Author(AuthorMessage::Draft(None)));
        }
        self.out.push(lesson::state_message(&run));
        self.out.push(Message::Files(FileMessage::Load(self.boots)));
        self.out.push(Message::Time(TimeMessage::Annotated(self.boots, annotations)));

        self.view.enter(&mut run, &mut self.out);
        self.run = Some(run);
        self.with_terminal(|terminal| terminal.send_prompt());

        let Some(run) = &mut self.run else { return };
        run.send_branches(&mut self.out);
        self.view.send_question(run, &mut self.out);
        self.update_draft();
    }

    /// Hands the run over to the user, once it has reached its opening time.
    pub(super) fn finish_opening(&mut self, wall: f64) {
        let Some(run) = &mut self.run else { return };
        let is_new_question = run.opening_link().is_some()
            && run.question().is_some_and(|thread| thread.is_untouched(run.cluster().log()));

        let record = run.take_replay_record();
        if let Some(record) = &record {
            // An answer link leaves this branch before the files are ready.
            self.state.workspace.expect_applied_manifests(run);
            self.state.browser = Browser::after_replay(run.cluster());
            self.with_terminal(|terminal| terminal.send_transcript(record));
        }

        let Some(run) = &mut self.run else { return };
        self.out.extend(run.finish_opening());
        // Don't reopen files that replayed commands opened in the editor.
        run.cluster_mut().take_edits();
        for request in record.iter().flat_map(|record| &record.requests) {
            self.state.requests.report_replayed(request, run, &mut self.out);
        }
        run.send_branches(&mut self.out);
        run.restore_progress();
        self.view.send_question(run, &mut self.out);
        self.out.request_refresh();

        let starts_paused = run.take_opening_pause();
        let playback_start = run.take_playback_start();
        self.with_terminal(|terminal| terminal.send_prompt());
        self.with_timeline(wall, |timeline| {
            if starts_paused {
                timeline.play(false);
            }
            if let Some(start) = playback_start {
                timeline.play_from(start);
            } else if is_new_question {
                // What the question is about may be over within seconds.
                timeline.pause_until_input();
            }
            timeline.compare_answer();
        });

        // An answer's branch is offered only once the replay without it has finished too.
        if let Some(run) = &self.run
            && !run.is_fast_forwarding()
        {
            self.view.send_question(run, &mut self.out);
        }
    }

    /// Returns whether commands have to wait, for the run to open or for a branch to load.
    pub(crate) fn is_replaying(&self) -> bool {
        self.is_opening() || self.run.as_ref().is_some_and(Run::is_loading)
    }

    /// Returns whether a command has to wait for the run's stored files. One that was typed before
    /// the page started can arrive first.
    pub(super) fn needs_files_for(&self, command: &Command) -> bool {
        matches!(command, Command::Terminal(_))
            && self.state.expects_files
            && !self.state.workspace.is_restored()
    }

    /// Returns whether the run is on its way to its opening time.
    pub(crate) fn is_opening(&self) -> bool {
        self.run.as_ref().is_some_and(|run| self.state.timeline.is_opening(run))
    }
}

/// Returns false for commands that replace the run, or only choose what the page shows of it.
pub(super) fn needs_open_run(command: &Command) -> bool {
    match command {
        Command::Apply { yaml } => !scenario::is_scenario(yaml),
        Command::Scene(SceneCommand::ReplayLink(_)) => true,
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
        author.cluster_mut().run_for(base::Duration::secs(command_secs));
        author.cluster_mut().command(cluster::Command::Terminal("kubectl create cm own".into()));
        author.cluster_mut().run_for(base::Duration::secs(60));
        let link = author.share_at(author.cluster()).to_fragment();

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
