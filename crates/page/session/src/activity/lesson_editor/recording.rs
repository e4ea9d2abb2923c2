//! Starts, follows and stops the recording of a step or of the starting cluster.

use authoring::Draft;
use base::Str;
use cluster::{Cluster, Command as Input};
use scenario::TimelineEvent;

use super::files::{FolderReads, left_out_notice};
use super::opening::first_run;
use super::{LessonEditor, Scratch};
use crate::outbox::Outbox;
use crate::run::Run;

/// The recording of the selected step.
#[derive(Default)]
pub(super) struct Recording {
    /// The index of its first entry in the log.
    pub from: usize,
    /// The cluster in which the step opens, once it has been needed.
    pub start: Option<Cluster>,
    /// The length of the log and the number of running commands when it was last read.
    pub read_at: (usize, usize),
    /// Whether it has replaced the step's earlier solution.
    pub has_replaced: bool,
    /// The files that the lesson needs because the solution so far reads them.
    pub needed_files: Vec<Str>,
}

impl Recording {
    /// Returns a copy of the cluster in which the recorded `step` opens.
    fn start(&mut self, draft: &Draft, step: usize) -> Option<Cluster> {
        self.start = self.start.take().or_else(|| draft.cluster_at(step).ok());
        self.start.clone()
    }
}

/// The place in the lesson that the run had reached when its log had a certain length.
#[derive(Clone, Copy)]
pub(super) struct Position {
    /// See [`authoring::Draft::fingerprint`].
    pub fingerprint: u64,
    pub log_length: usize,
}

impl Position {
    /// Returns whether the author has only looked around since.
    fn is_current(self, cluster: &Cluster) -> bool {
        let mut later = cluster.log().iter().zip(cluster.outcomes()).skip(self.log_length);
        cluster.log().len() >= self.log_length
            && later.all(|(entry, outcome)| {
                outcome.objects == 0 && matches!(entry.command, Input::Terminal(_))
            })
    }
}

impl LessonEditor {
    /// Starts recording the selected step. Unless the step opens in `run`, returns a run in which it does.
    pub fn start_recording(&mut self, run: &Run) -> Result<Option<Run>, String> {
        let step = self.selected.unwrap_or(0);
        let fingerprint = self.draft.fingerprint(step);
        let is_in_place = self.position.is_some_and(|position| {
            position.fingerprint == fingerprint && position.is_current(run.live())
        });

        let mut recording = Recording { from: run.live().log().len(), ..Recording::default() };
        let mut next = None;
        if !is_in_place {
            let start = self.draft.cluster_at(step)?;
            next.insert(first_run(&self.draft)?).open_after(start.log().to_vec(), start.now());
            recording = Recording { from: start.log().len(), start: Some(start), ..recording };
        }

        self.position = Some(Position { fingerprint, log_length: recording.from });
        self.recording = Some(recording);
        Ok(next)
    }

    pub(super) fn stop_recording(&mut self, scratch: &mut Scratch<'_>, out: &mut Outbox) {
        if self.recording.is_none() {
            return;
        }

        // A file reaches the log only when a command needs it, and a step may end with editing.
        scratch.workspace.write_shared_drafts(scratch.run);
        let mut left_out = self.follow(scratch);

        let log_length = scratch.run.live().log().len();
        match (self.recording.take(), self.selected) {
            (Some(recording), Some(step)) if recording.has_replaced => {
                self.position =
                    Some(Position { fingerprint: self.draft.fingerprint(step + 1), log_length });
            }
            (Some(recording), None) if log_length > recording.from => {
                self.remember();
                left_out = self.draft.start_from(scratch.run.live());
            }
            _ => {}
        }
        out.extend(left_out_notice(&left_out));
    }

    /// Updates the recorded step's solution and suggested checks from the run's log. Returns the
    /// files that the solution has begun to read, but that the lesson can't hold.
    pub(super) fn follow(&mut self, scratch: &Scratch<'_>) -> Vec<String> {
        let Scratch { run, workspace, .. } = scratch;
        let progress = scratch.progress();
        if run.is_fast_forwarding() {
            return Vec::new();
        }
        let Some(step) = self.selected else { return Vec::new() };
        let Some(mut recording) = self.recording.take_if(|recording| recording.read_at != progress)
        else {
            return Vec::new();
        };
        recording.read_at = progress;
        // The timeline's Undo can take the run back to before the recording.
        recording.from = recording.from.min(run.live().log().len());

        let reads = FolderReads::find(&self.draft, &recording.needed_files, run.live(), workspace);
        let before = |index: usize| {
            let number = u32::try_from(index + 1).ok()?;
            Some(run.just_before(number, run.seek_before(number)?.finish()))
        };
        let solution = authoring::record(run.live(), recording.from, &reads.entries, &before);
        if !solution.is_empty() && !std::mem::replace(&mut recording.has_replaced, true) {
            self.remember();
        }

        let mut left_out = Vec::new();
        if recording.has_replaced && self.draft.set_solution(step, &solution) {
            left_out = self.include_files_read(step, &solution, &mut recording, &reads.missing);
            if self.draft.follows_solution(step)
                && let Some(mut cluster) = recording.start(&self.draft, step)
            {
                // Validation reports a lesson that can't be played.
                let _ = self.draft.suggest_checks(step, &mut cluster);
            }
        }
        self.recording = Some(recording);
        left_out
    }

    /// Makes the lesson start with those of the `missing` files that a step's new solution reads.
    /// Returns the ones that it can't hold, unless the previous solution needed them too.
    fn include_files_read(
        &mut self,
        step: usize,
        solution: &[TimelineEvent],
        recording: &mut Recording,
        missing: &[(Str, Str)],
    ) -> Vec<String> {
        // A command that only looks at a file is the solution until there is another.
        let previous = std::mem::take(&mut recording.needed_files);
        for name in &previous {
            self.draft.remove_starter_file(name);
        }

        if !missing.is_empty()
            && let Some(start) = recording.start(&self.draft, step)
        {
            recording.needed_files = self.draft.add_files_read(missing, solution, start);
        }
        if recording.needed_files != previous {
            recording.start = None;
        }

        let mut left_out = Vec::new();
        for name in &recording.needed_files {
            let is_held = self.draft.starter_files().any(|(other, _)| other == name.as_str());
            if !is_held && !previous.contains(name) {
                left_out.push(name.to_string());
            }
        }
        left_out
    }
}
