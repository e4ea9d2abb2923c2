//! Restarts a lesson or a step, and skips a step. Each of those opens a new run.
//!
//! Reset step and Skip both try the lesson's solutions on copies of the cluster, and continue
//! from the first state in which the step can be solved.

use base::Instant;
use cluster::{Entry, write_log};
use i18n::t;
use protocol::Start;
use scenario::{LessonProgress, LessonSession, Rehearsal, Share};

use crate::run::{Attachments, Run};

/// The link to a run in which a step has just opened.
pub(crate) struct StepLink {
    pub start: Start,
    /// Whether the lesson's solutions replace the learner's commands of earlier steps.
    pub is_rebuilt: bool,
    /// What to tell the learner once that run has booted.
    pub notice: Option<String>,
}

/// A state in which a step opens.
struct StepStart {
    log: Vec<Entry>,
    at: Instant,
    /// Whether the lesson's solutions replace the learner's commands of earlier steps.
    is_rebuilt: bool,
}

impl StepStart {
    fn new(rehearsal: &Rehearsal) -> StepStart {
        let cluster = rehearsal.cluster();
        StepStart { log: cluster.log().to_vec(), at: cluster.now(), is_rebuilt: false }
    }

    /// Returns the state that the solutions of the steps before `step` lead to, if it's solvable.
    fn rebuilt(session: &LessonSession, step: usize) -> Option<StepStart> {
        let rehearsal =
            Rehearsal::from_solutions(session.scenario(), step).filter(Rehearsal::is_solvable)?;
        Some(StepStart { is_rebuilt: true, ..StepStart::new(&rehearsal) })
    }
}

/// Returns the start of the same lesson, with the same variant and text.
pub(crate) fn restart(run: &Run) -> Start {
    let standing = Some(LessonProgress { help: run.help().to_vec(), ..LessonProgress::default() });
    Start::Share(Share { standing, ..Share::new(run.origin().clone()) }.to_fragment())
}

/// Restarts the current step.
pub(crate) fn reset(run: &Run) -> Option<StepLink> {
    let session = run.lesson()?;
    let step = session.at();

    let log = run.live().log().iter().take_while(|entry| entry.at < session.opened());
    let rewound =
        StepStart { log: log.cloned().collect(), at: session.opened(), is_rebuilt: false };
    let earlier_work = rewound.log.clone();

    // Work in an earlier step may have made this one impossible.
    let is_broken =
        step > 0 && run.rehearse_from_step_start(session).is_some_and(|start| !start.is_solvable());
    let rebuilt = if is_broken { StepStart::rebuilt(session, step) } else { None };
    let start = rebuilt.unwrap_or(rewound);

    let mut progress = session.progress().at_start();
    progress.skipped.retain(|index| *index != step);
    progress.inherited = progress.inherited.min(step);
    Some(StepLink {
        start: link_to(run, step, &earlier_work, &start, progress),
        is_rebuilt: start.is_rebuilt,
        notice: start.is_rebuilt.then(|| t!("lesson-rebuilt").into()),
    })
}

/// Gives up the current step, and opens the next one as if it had been solved. Returns `None` after
/// the last step.
pub(crate) fn skip(run: &mut Run) -> Option<StepLink> {
    let session = run.lesson_mut()?;
    if !session.is_step_done() {
        session.mark_skipped(&[session.at()]);
    }

    let session = session.clone();
    let next = session.at() + 1;
    if next == session.scenario().steps.len() {
        return None;
    }

    let start = start_of_next_step(run, &session);
    let log = run.live().log().to_vec();
    let is_changed = start.log != log;
    let has_own_work = log.iter().enumerate().any(|(index, entry)| {
        entry.at >= session.opened()
            && !entry.command.is_name_only()
            && !run.skip_record().is_solution(index, entry)
    });
    if is_changed && let Some(help) = run.help_used() {
        help.solution = true;
    }

    let notice = if start.is_rebuilt {
        Some(t!("lesson-skipped-rebuilt", number = next))
    } else if is_changed && has_own_work {
        Some(t!("lesson-skipped-replaced", number = next))
    } else {
        is_changed.then(|| t!("lesson-skipped-solved", number = next))
    };
    let link = link_to(run, next, &log, &start, session.progress().at_start());
    Some(StepLink { start: link, is_rebuilt: start.is_rebuilt, notice })
}

/// Solves the current step, and keeps as much of the learner's work as the next one allows.
fn start_of_next_step(run: &Run, session: &LessonSession) -> StepStart {
    let present = run.rehearse(session);
    let solved = present.clone().into_next_step();
    let rewound =
        || run.rehearse_from_step_start(session)?.into_next_step().filter(Rehearsal::is_solvable);
    if let Some(start) = solved.clone().filter(Rehearsal::is_solvable).or_else(rewound) {
        return StepStart::new(&start);
    }

    // The learner goes on even if the lesson's solutions are missing or wrong.
    StepStart::rebuilt(session, session.at() + 1)
        .unwrap_or_else(|| StepStart::new(&solved.unwrap_or(present)))
}

/// Returns the start of a run in which the step with index `step` has just opened. The transcript keeps
/// the commands of `work` that the new run lacks.
fn link_to(
    run: &Run,
    step: usize,
    work: &[Entry],
    start: &StepStart,
    progress: LessonProgress,
) -> Start {
    let rebuilt = if start.is_rebuilt { step } else { progress.rebuilt };
    let mut skip_record = run.skip_record().clone();
    skip_record.replace_log(work, &start.log);

    let moment = Some(start.at - Instant::START);
    let link = Share {
        log: write_log(&start.log).into(),
        moment,
        opened: moment,
        step: Some(step as u32 + 1),
        standing: Some(LessonProgress {
            rebuilt,
            help: run.help().to_vec(),
            skip_record,
            ..progress.in_cluster(run.live())
        }),
        ..Share::new(run.origin().clone())
    };

    // The other branches stay, but can't fork from a part of the log that is replaced.
    let mut branches = run.saved_branches(&link.log);
    if let Some(branches) = &mut branches {
        let mut entries = run.live().log().iter().enumerate();
        let replaced = entries.find(|(index, entry)| start.log.get(*index) != Some(entry));
        branches.part_at(replaced.map_or(start.at, |(_, entry)| entry.at.min(start.at)));
    }
    Start::Share(Attachments { branches, ..Attachments::default() }.join(&link.to_fragment()))
}
