//! Holds back input while a run is still replaying to its opening time.
//!
//! Without this, an early command would run in the past: before a lesson's Pods exist, or in the
//! middle of a link's log.

use protocol::{Clock, Command, FileCommand, LessonCommand, LinkCommand, TimeCommand};

use crate::host::SLICE_MS;
use crate::run::Run;
use crate::{Host, Next};

impl Host {
    /// Handles a command. `clock` returns wall-clock milliseconds, and `memory` the bytes in use.
    ///
    /// A command that depends on the cluster's state waits until the run has opened. Opening
    /// another run discards the waiting commands.
    pub fn handle(&mut self, command: Command, clock: &dyn Fn() -> f64, memory: &dyn Fn() -> f64) {
        if self.is_opening() && needs_open_run(&command) {
            self.waiting.push_back(command);
            let begun = clock();
            while self.is_opening() && clock() - begun < SLICE_MS {
                self.slice(clock);
            }
            return;
        }
        let (boots, earlier) = (self.boots, self.waiting.len());
        self.execute_with_files(command, clock, memory);
        if self.boots != boots {
            self.waiting.drain(..earlier);
        }
    }

    /// Runs the simulation for one time slice and queues the resulting messages.
    pub fn slice(&mut self, clock: &dyn Fn() -> f64) -> Next {
        let next = self.simulate(clock);
        self.send_opened_file();
        self.send_scene_status();
        let next = if self.fetch_wanted_files() { Next::Now } else { next };
        if self.is_opening() {
            return next;
        }
        if self.waiting.is_empty() {
            self.report_elapsed(clock());
            self.update_tutorial();
            self.update_draft();

            let is_busy = self.advance_resilience_test(clock)
                | self.advance_course_check(clock)
                | self.preload_scenes(clock);
            return if is_busy || !self.waiting.is_empty() { Next::Now } else { next };
        }
        while !self.is_opening()
            && let Some(command) = self.waiting.pop_front()
        {
            self.execute_with_files(command, clock, &|| 0.0);
        }
        self.request_save();
        Next::Now
    }

    /// Returns whether the run is on its way to its opening time.
    pub(crate) fn is_opening(&self) -> bool {
        self.following.is_none() && self.run.as_ref().is_some_and(Run::is_fast_forwarding)
    }
}

/// Returns false for commands that replace the run, or only choose what the page shows of it.
fn needs_open_run(command: &Command) -> bool {
    match command {
        Command::Apply { yaml } => !scenario::is_scenario(yaml),
        Command::Boot { .. }
        | Command::Lesson(LessonCommand::Start(_) | LessonCommand::Anew)
        | Command::Scene(_)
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
        | Command::Time(TimeCommand::Keep)
        | Command::Link(LinkCommand::Export(..))
        | Command::DrawExam { .. }
        | Command::Class(_)
        | Command::Grade(_)
        | Command::Translation(_) => false,
        _ => true,
    }
}

#[cfg(test)]
mod tests {
    use std::cell::Cell;

    use protocol::{Frame, Message, Start, Subscription, View};

    use super::*;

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
