//! Turns a run into the data of a link or a run file.

use std::borrow::Cow;

use base::Instant;
use cluster::{Cluster, Entry};
use i18n::t;
use protocol::Moment;
use scenario::{LessonSession, Report, Share};

use super::{QuestionThread, Run, StartError};
use crate::observe::feed::micros;

impl Run {
    /// Returns the share link data for this run at `cluster`'s time.
    pub fn share_at(&self, cluster: &Cluster) -> Share {
        let session = self.branch_state.lesson(cluster.now());
        // A link has no quiz answers, but it says which steps were skipped or rebuilt.
        let progress = session
            .map(LessonSession::progress)
            .filter(|progress| !progress.skipped.is_empty() || progress.rebuilt > 0);
        let share = Share::of_run(self.origin.clone(), cluster);
        Share {
            standing: progress
                .map(|progress| progress.at_start().in_cluster(cluster))
                .or(share.standing),
            step: session.map(|session| session.at() as u32 + 1),
            opened: session.map(|session| session.opened() - Instant::START),
            ..share
        }
    }

    /// Returns the URL fragment of a link to the start of this run.
    pub fn link_to_start(&self) -> String {
        let step =
            self.branch_state.lesson(self.cluster.now()).map(|session| session.at() as u32 + 1);
        let share = Share { step, ..Share::new(self.origin.clone()) };
        share.short().unwrap_or_else(|| share.to_fragment())
    }

    /// Returns the current time and trace hash.
    pub fn moment(&self) -> Moment {
        let at = micros(self.cluster.now());
        Moment { at, trace: format!("{:016x}", self.cluster.trace_hash()) }
    }

    /// Returns the run as it is autosaved for a reload, including an open question, lesson progress
    /// and any draft.
    pub fn to_saved_share(&self) -> Share {
        if self.is_fast_forwarding()
            && let Some(share) = &self.opening.link
        {
            return (**share).clone();
        }

        // Copy the cluster only if it has events left at this instant.
        let mut cluster = Cow::Borrowed(self.live());
        if cluster.next_event().is_some_and(|next| next <= cluster.now()) {
            cluster.to_mut().finish_instant();
        }

        let mut share = self.share_at(&cluster);
        if self.is_fast_forwarding() {
            let log: Vec<Entry> = cluster.log().iter().chain(&self.replay).cloned().collect();
            share.log = cluster::write_log(&log).into();
            share.outcomes.clear();
            share.moment = Some(self.fast_forward_to - Instant::START);
            share.trace = None;
        }

        let question = self.question.as_ref().and_then(|thread| thread.unanswered(cluster.log()));
        let session = self.last_lesson();
        Share {
            talk: question,
            step: session.map(|session| session.at() as u32 + 1),
            opened: session.map(|session| session.opened() - Instant::START),
            standing: self.lesson_progress().or(share.standing),
            recording: self.draft.clone(),
            ..share
        }
    }

    /// Serializes a share of this run as a run file for someone else, which has nothing attached.
    pub(crate) fn shared_file(&self, share: &Share, version: &str) -> Option<String> {
        // Only a share of the start needs the scenario, which can be slow to parse.
        let Some(moment) = share.moment else { return run_file(share, version).ok() };
        Some(Report::with_start(share, version, self.seed, moment).ok()?.write())
    }

    /// Returns a share of the live cluster that has the lesson's whole progress, for the user's own backup.
    pub fn to_backup_share(&self, live: &Cluster) -> Share {
        let session = self.branch_state.lesson(live.now());
        let progress = session.map(|session| session.progress().in_cluster(live));
        let link = self.share_at(live);
        Share { standing: progress.or(link.standing), ..link }
    }

    /// Returns the question or answer that came with the link.
    pub fn question(&self) -> Option<&QuestionThread> {
        self.question.as_ref()
    }

    pub fn question_mut(&mut self) -> &mut Option<QuestionThread> {
        &mut self.question
    }

    /// Returns whether this run comes from the answer to a question about the run `asked`.
    pub fn answers(&self, asked: &Run) -> bool {
        self.question.as_ref().is_some_and(|thread| thread.answers(asked.live().log()))
            && self.origin.file().trim() == asked.origin.file().trim()
    }
}

/// Serializes a share as a run file.
pub(crate) fn run_file(share: &Share, version: &str) -> Result<String, StartError> {
    let report = Report::of(share, version).map_err(|error| t!("open-link-error", error))?;
    Ok(report.write())
}
