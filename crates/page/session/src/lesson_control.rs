//! Starts lessons and moves between their steps.
//!
//! Reset step and Skip both try the lesson's solutions on copies of the cluster, and continue
//! from the first state in which the step can be solved.

use base::{Duration, Instant};
use cluster::{Entry, write_log};
use i18n::t;
use protocol::{Command, LessonCommand, Message, Start};
use scenario::{LessonProgress, LessonSession, Rehearsal, Share};

use crate::Host;
use crate::run::Run;
use crate::saving::Attachments;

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

impl Host {
    /// Handles a command for the lesson.
    pub(crate) fn control_lesson(&mut self, command: LessonCommand, wall: f64) {
        match command {
            LessonCommand::Start(name) => self.boot(&Start::Lesson(name), wall),
            LessonCommand::Anew => self.restart_lesson(wall),
            LessonCommand::Again => self.reset_step(wall),
            LessonCommand::Skip => self.skip_step(wall),
            LessonCommand::FastForward => {
                if let Some(run) = &self.run
                    && let Some(speed) = self.forecast.fast_forward(run.cluster.now())
                {
                    self.clock(speed, wall);
                }
            }
            other => self.execute_input(Command::Lesson(other), wall),
        }
    }

    /// Restarts the lesson with the same variant and text.
    fn restart_lesson(&mut self, wall: f64) {
        let Some(run) = &self.run else { return };
        let progress = Some(LessonProgress { help: run.help.clone(), ..LessonProgress::default() });
        let start = Share { standing: progress, ..Share::new(run.kept().origin) }.to_fragment();
        self.boot(&Start::Share(start), wall);
    }

    /// Restarts the current step.
    fn reset_step(&mut self, wall: f64) {
        let Some(run) = &self.run else { return };
        let Some(session) = &run.branch_state.session else { return };
        let step = session.at();

        let log = run.live().log().iter().take_while(|entry| entry.at < session.opened());
        let rewound =
            StepStart { log: log.cloned().collect(), at: session.opened(), is_rebuilt: false };
        let earlier_work = rewound.log.clone();
        let is_broken = step > 0
            && run.rehearse_from_step_start(session).is_some_and(|start| !start.is_solvable());
        let start =
            is_broken.then(|| StepStart::rebuilt(session, step)).flatten().unwrap_or(rewound);

        let mut progress = session.progress().at_start();
        progress.skipped.retain(|index| *index != step);
        progress.inherited = progress.inherited.min(step);
        self.open_step_at(step, &earlier_work, &start, progress, wall);
        if start.is_rebuilt {
            self.out.push(Message::Notice { text: t!("lesson-rebuilt").into() });
        }
    }

    /// Gives up the current step, and opens the next one as if it had been solved.
    fn skip_step(&mut self, wall: f64) {
        let Some(run) = &mut self.run else { return };
        let Some(session) = &mut run.branch_state.session else { return };
        if !session.is_step_done() {
            session.mark_skipped(&[session.at()]);
        }

        let session = session.clone();
        let next = session.at() + 1;
        if next == session.scenario().steps.len() {
            return self.request_refresh();
        }

        let start = run.start_of_next_step(&session);
        let log = run.live().log().to_vec();
        let is_changed = start.log != log;
        let has_own_work = log.iter().enumerate().any(|(index, entry)| {
            entry.at >= session.opened()
                && !entry.command.is_name_only()
                && !run.skip_record.is_solution(index, entry)
        });
        if is_changed && let Some(help) = run.help_used() {
            help.solution = true;
        }

        self.open_step_at(next, &log, &start, session.progress().at_start(), wall);
        if start.is_rebuilt {
            self.notice(&t!("lesson-skipped-rebuilt", number = next));
        } else if is_changed && has_own_work {
            self.notice(&t!("lesson-skipped-replaced", number = next));
        } else if is_changed {
            self.notice(&t!("lesson-skipped-solved", number = next));
        }
    }

    /// Replaces the run with one in which the step with index `step` has just opened. The transcript
    /// keeps the commands of `work` that the new run lacks.
    fn open_step_at(
        &mut self,
        step: usize,
        work: &[Entry],
        start: &StepStart,
        progress: LessonProgress,
        wall: f64,
    ) {
        let Some(run) = &mut self.run else { return };
        let rebuilt = if start.is_rebuilt { step } else { progress.rebuilt };
        let mut skip_record = run.skip_record.clone();
        skip_record.replace_log(work, &start.log);

        let moment = Some(start.at - Instant::START);
        let link = Share {
            log: write_log(&start.log).into(),
            moment,
            opened: moment,
            step: Some(step as u32 + 1),
            standing: Some(LessonProgress {
                rebuilt,
                help: run.help.clone(),
                skip_record,
                ..progress.in_cluster(run.live())
            }),
            ..Share::new(run.origin.clone())
        };
        let mut branches = run.saved_branches(&link.log);
        if let Some(branches) = &mut branches {
            let mut entries = run.live().log().iter().enumerate();
            let replaced = entries.find(|(index, entry)| start.log.get(*index) != Some(entry));
            branches.part_at(replaced.map_or(start.at, |(_, entry)| entry.at.min(start.at)));
        }
        let text = Attachments { branches, ..Attachments::default() }.join(&link.to_fragment());

        let question = run.question.take();
        self.out.extend(start.is_rebuilt.then_some(Message::Rebuilding));
        self.boot(&Start::Share(text), wall);

        let Some(run) = &mut self.run else { return };
        // The link is internal, so don't report whether its replay matched.
        run.skip_link_check();
        run.question = question;
        self.send_question();
    }
}

impl Run {
    /// Returns a copy of the lesson as it is now.
    pub(crate) fn rehearse(&self, session: &LessonSession) -> Rehearsal {
        Rehearsal::new(self.live().clone(), self.branch_state.history.clone(), session.clone())
    }

    /// Returns a copy of the lesson as it was when the current step opened, if that is in reach.
    fn rehearse_from_step_start(&self, session: &LessonSession) -> Option<Rehearsal> {
        let opened = session.opened();
        let seek = self.past.seek(self.live(), self.past.live(), opened - Duration::micros(1))?;
        let mut cluster = seek.finish();
        cluster.run_until(opened);

        let mut restarted = LessonSession::start(session.scenario().clone(), opened)?;
        restarted.open(session.at(), opened);
        Some(Rehearsal::new(cluster, self.branch_state.history.until(opened), restarted))
    }

    /// Solves the current step, and keeps as much of the learner's work as the next one allows.
    fn start_of_next_step(&self, session: &LessonSession) -> StepStart {
        let present = self.rehearse(session);
        let solved = present.clone().into_next_step();
        let rewound = || {
            self.rehearse_from_step_start(session)?.into_next_step().filter(Rehearsal::is_solvable)
        };
        if let Some(start) = solved.clone().filter(Rehearsal::is_solvable).or_else(rewound) {
            return StepStart::new(&start);
        }

        // The learner goes on even if the lesson's solutions are missing or wrong.
        StepStart::rebuilt(session, session.at() + 1)
            .unwrap_or_else(|| StepStart::new(&solved.unwrap_or(present)))
    }
}
