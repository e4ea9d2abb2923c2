//! Classroom features: a student's submission, and grading for the teacher.

use cluster::Cluster;
use diagnosis::problems::{self, Watchlist};
use grading::exam::ExamGrader;
use grading::{Grader, Rows, Unavailable};
use protocol::{ClassCommand, ClassMessage, Exam, GradingPart, Message};

use crate::downloads::Downloads;
use crate::outbox::Outbox;
use crate::run::Run;
use crate::storage::suspend_data::Package;

/// Milliseconds of grading between message checks. This can be long because no live cluster is
/// on screen meanwhile.
const SLICE_MS: f64 = 100.0;
/// Grading steps between reads of the wall clock.
const STEPS_PER_CLOCK_READ: u32 = 16;

/// The classroom work in progress.
#[derive(Default)]
pub(crate) struct Classroom {
    /// The version of the running binary, which submissions record.
    version: &'static str,
    /// Boxed, because a grader holds several clusters and hosts live on the stack.
    grader: Option<Box<Grader>>,
    /// Starts the lessons of submissions that the teacher has yet to grade.
    preparation: Option<Box<Grader>>,
    exam_grader: Option<ExamGrader>,
    /// The commands that wait for an assignment's files.
    waiting: Vec<ClassCommand>,
    /// The SCORM package, if the page runs in one.
    package: Option<Package>,
}

impl Classroom {
    pub fn new(version: &'static str) -> Classroom {
        Classroom { version, ..Classroom::default() }
    }

    /// Returns the SCORM package, if the page runs in one.
    pub fn package(&self) -> Option<&Package> {
        self.package.as_ref()
    }

    /// Executes a command, or holds it until the assignment's files have arrived.
    pub fn handle(
        &mut self,
        command: ClassCommand,
        run: Option<&mut Run>,
        downloads: &mut Downloads,
        out: &mut Outbox,
    ) {
        match self.execute(&command, run, downloads, out) {
            Ok(()) => {}
            Err(Unavailable::Pending) => self.waiting.push(command),
            Err(Unavailable::Failed(reason)) => {
                out.push(Message::Class(ClassMessage::Failed(reason)))
            }
        }
    }

    /// Repeats the commands that wait for downloads.
    pub fn retry_waiting(
        &mut self,
        mut run: Option<&mut Run>,
        downloads: &mut Downloads,
        out: &mut Outbox,
    ) {
        for command in std::mem::take(&mut self.waiting) {
            self.handle(command, run.as_deref_mut(), downloads, out);
        }
    }

    fn execute(
        &mut self,
        command: &ClassCommand,
        run: Option<&mut Run>,
        downloads: &mut Downloads,
        out: &mut Outbox,
    ) -> Result<(), Unavailable> {
        match command {
            ClassCommand::Outline(link) => {
                let outline = downloads.assignment(link, out)?.outline();
                out.push(Message::Class(ClassMessage::Outline(outline)));
            }
            ClassCommand::ListTasks => {
                out.push(Message::Class(ClassMessage::Outline(grading::exam::outline())))
            }
            ClassCommand::Submit { link, name, runs } => {
                let code = downloads.assignment(link, out)?.submit(name, self.version, runs)?;
                out.push(Message::Submission { code });
            }

            ClassCommand::PrepareGrading(part) => {
                self.preparation = Some(Box::new(self.new_grader(part)))
            }
            ClassCommand::Grade { link, part } => {
                let assignment = (!link.is_empty()).then(|| downloads.assignment(link, out));
                let assignment = assignment.transpose()?;
                let grader = self.new_grader(part).with_assignment(assignment);
                out.push(progress(&grader));
                self.grader = Some(Box::new(grader));
            }
            ClassCommand::JoinGrades(rows) => {
                let report = Rows::join(vec![Rows(rows.clone())]).report();
                let count = report.all.len() as u32;
                out.push(Message::Graded {
                    done: count,
                    of: count,
                    report: Some(Box::new(report)),
                });
            }
            ClassCommand::GradeExam { exam, runs, student } => {
                let exam = Exam::parse(exam).unwrap_or_default();
                self.exam_grader = Some(ExamGrader::new(exam, runs.clone(), student.clone()));
            }

            ClassCommand::Package { lesson, name } => {
                self.package = Some(Package::new(lesson, name));
            }
            ClassCommand::Lock(name) => {
                if let Some(run) = run {
                    run.lock(name);
                }
            }
            ClassCommand::SolutionShown => {
                if let Some(help) = run.and_then(Run::help_used) {
                    help.solution = true;
                }
            }
        }
        Ok(())
    }

    /// Creates a grader that takes over the lessons which have been started so far.
    fn new_grader(&mut self, part: &GradingPart) -> Grader {
        Grader::part(&part.text, self.version, part.first, part.of.max(1))
            .with_lessons_of(self.preparation.take().map(|preparation| *preparation))
    }

    /// Grades submissions or an exam for one time slice. Returns true while work remains.
    pub fn advance(&mut self, clock: &dyn Fn() -> f64, out: &mut Outbox) -> bool {
        self.preparation.as_deref_mut().is_some_and(Grader::prepare)
            || self.advance_grading(clock, out)
            || self.advance_exam_grading(clock, out)
    }

    fn advance_grading(&mut self, clock: &dyn Fn() -> f64, out: &mut Outbox) -> bool {
        let Some(grader) = &mut self.grader else { return false };
        let begun = clock();
        let before = grader.progress();

        let mut step_count = 0;
        while grader.work() {
            step_count += 1;
            // Report each submission, so that the page knows which one caused a crash.
            if grader.progress() != before {
                out.push(progress(grader));
                return true;
            }
            if step_count % STEPS_PER_CLOCK_READ == 0 && clock() - begun >= SLICE_MS {
                return true;
            }
        }

        let rows = self.grader.take().map(|grader| grader.into_rows().0);
        out.extend(rows.map(ClassMessage::GradedPart).map(Message::Class));
        false
    }

    fn advance_exam_grading(&mut self, clock: &dyn Fn() -> f64, out: &mut Outbox) -> bool {
        let Some(grader) = &mut self.exam_grader else { return false };
        let begun = clock();
        while grader.work(first_problem) {
            if clock() - begun >= SLICE_MS {
                return true;
            }
        }

        let results = self.exam_grader.take().map(ExamGrader::into_results);
        out.extend(results.map(ClassMessage::ExamResults).map(Message::Class));
        false
    }
}

fn progress(grader: &Grader) -> Message {
    let (done, of) = grader.progress();
    Message::Graded { done: done as u32, of: of as u32, report: None }
}

/// Describes the first of a cluster's problems. Empty if it has none.
fn first_problem(cluster: &Cluster) -> String {
    let report = problems::scan(cluster, &Watchlist::of(cluster));
    report.problems.iter().find_map(|problem| problem.explain(cluster)).unwrap_or_default()
}
