//! Makes what the lecturer has done in a stage of a live scene part of that stage.
//!
//! Known deviations:
//! - After a change to an earlier stage, input for a command that started before that change may
//!   reach another one, because all session numbers move together.

use base::{Duration, Instant};
use cluster::{Cluster, Command, Entry};
use protocol::SceneAddress;

use super::{SceneTimer, Trial};
use crate::scene::{Scene, SceneStep, Skip, Timing};

/// All inputs of a stage: its own actions, and what the lecturer has done before leaving it.
#[derive(Clone, Debug, PartialEq)]
pub struct Recording {
    /// The inputs in order, each with its time from the stage's start.
    pub inputs: Vec<(Duration, Command)>,
    /// The time until the lecturer left the stage.
    duration: Duration,
    /// The number of shell sessions that were opened before the stage.
    sessions_before: usize,
}

impl SceneTimer {
    /// Makes the log of `cluster` part of a live scene. The cluster has played the stage with the index
    /// `last` to its end, or longer.
    pub fn record(&mut self, scene: &mut Scene, last: usize, cluster: &Cluster) {
        self.forget_from(scene, last + 1);

        // After an Undo, the earlier stages may have changed too.
        let mut log = cluster.log();
        for index in 0..=last {
            let start = scene.start_of(index);
            let end = if index == last { cluster.now() } else { scene.start_of(index + 1) };
            let entries;
            (entries, log) = log.split_at(log.partition_point(|entry| entry.at <= end));
            if entries == scene.log_of(index) && end == scene.start_of(index + 1) {
                continue;
            }

            scene.steps[index].use_recording(Recording {
                inputs: entries.iter().map(|it| (it.at - start, it.command.clone())).collect(),
                duration: end - start,
                sessions_before: self.measured[index].sessions_before,
            });
        }

        self.fit_view(scene, last, cluster);
        scene.update_outline_times();
        self.trial = Some(Box::new(Trial::on(cluster.clone())));
    }

    /// Returns all stages of the step at this address to what their file says.
    pub fn discard_recordings(&mut self, scene: &mut Scene, address: SceneAddress) {
        let (address, first) = scene.locate(SceneAddress { stage: 0, ..address });
        let stages = first..first + scene.outline.steps[address.step].stages.len();
        if scene.steps[stages.clone()].iter().all(|stage| stage.recording.is_none()) {
            return;
        }

        for stage in &mut scene.steps[stages] {
            stage.recording = None;
        }
        self.forget_from(scene, first);
    }

    /// Forgets the times of the stages from this index on. They keep their recordings.
    fn forget_from(&mut self, scene: &mut Scene, first: usize) {
        let forgotten = self.measured.split_off(first.min(self.measured.len()));
        for (stage, measured) in scene.steps.iter_mut().skip(first).zip(forgotten) {
            *stage = SceneStep { recording: stage.recording.take(), ..measured.written };
        }
        *self =
            SceneTimer { measured: std::mem::take(&mut self.measured), ..SceneTimer::default() };
    }
}

impl Trial {
    /// Plays a stage's recording, and returns the stage with it.
    pub(super) fn play_recording(
        &mut self,
        step: &SceneStep,
        mut recording: Recording,
    ) -> Result<SceneStep, String> {
        let start = self.cluster.now();
        recording.renumber_sessions(self.cluster.sessions());
        self.replay(recording.log_from(start), start + recording.duration)?;

        let mut timed = step.clone();
        timed.use_recording(recording);
        Ok(timed)
    }
}

impl SceneStep {
    /// Makes the stage play a recording. The room has seen that, so all of it is skipped.
    fn use_recording(&mut self, recording: Recording) {
        self.timing = Timing::Fixed;
        self.duration = recording.duration;
        self.skips = vec![Skip { from: Duration::ZERO, to: recording.duration }];
        self.recording = Some(recording);
    }
}

impl Recording {
    /// Returns the input log for a stage that starts at this time.
    pub(crate) fn log_from(&self, start: Instant) -> Vec<Entry> {
        let entry = |(at, command): &(Duration, Command)| Entry {
            at: start + *at,
            command: command.clone(),
        };
        self.inputs.iter().map(entry).collect()
    }

    /// Renumbers the sessions for a cluster that has opened this many before the stage.
    fn renumber_sessions(&mut self, sessions_before: usize) {
        for (_, command) in &mut self.inputs {
            if let Command::Interrupt(session)
            | Command::Input { session, .. }
            | Command::HiddenInput { session, .. } = command
            {
                *session = (*session + sessions_before).saturating_sub(self.sessions_before);
            }
        }
        self.sessions_before = sessions_before;
    }
}
