//! Draws the tasks of a practice exam, and scores it.

use std::rc::Rc;

use base::{Instant, Rng};
use i18n::t;
use protocol::{
    Block, EXAM_DOMAINS, Exam, ExamSection, ExamTask, Span, UserAction, exam_domain_title,
};

use crate::catalog::{self, Task};
use crate::session::Session;

/// The time per task. CKAD and CKA have about 17 tasks in two hours.
const MINUTES_PER_TASK: u32 = 7;
/// The weight of an incident, which only exams from an earlier release contain.
const INCIDENT_WEIGHT: u32 = 5;
/// The range of variant numbers. Runs are saved by address, so it is wide enough to make each new.
const VARIANTS: u64 = 1_000_000_000;

/// Draws an exam. `mix` holds the relative share of each of [`EXAM_DOMAINS`], and the start time
/// `began` is also the seed. The exam is shorter if the chosen domains run out of tasks.
pub fn draw(mix: &[u32], minutes: u32, began: u32) -> Exam {
    let mut rng = Rng::new(began.into());
    // Each domain appears once per share. Evenly spaced picks from a random offset keep the mix.
    let shares = EXAM_DOMAINS.into_iter().zip(mix);
    let slots: Vec<&str> =
        shares.flat_map(|(domain, share)| std::iter::repeat_n(domain, *share as usize)).collect();
    let mut left: Vec<&Task> =
        catalog::tasks().iter().filter(|task| slots.contains(&task.domain.as_str())).collect();
    let count = ((minutes / MINUTES_PER_TASK).max(1) as usize).min(left.len());
    let mut below = |limit: usize| rng.below(limit.max(1) as u64) as usize;
    let offset = below(slots.len());
    let mut tasks = Vec::new();
    for index in 0..count {
        let domain = slots[(index * slots.len() + offset) / count];
        let matching: Vec<usize> =
            (0..left.len()).filter(|at| left[*at].domain == domain).collect();
        let at = matching.get(below(matching.len())).copied().unwrap_or_else(|| below(left.len()));
        let address = format!("{}~{}", left.swap_remove(at).name, below(VARIANTS as usize));
        tasks.insert(below(index + 1), ExamTask { address, ..ExamTask::default() });
    }
    Exam { began, limit: minutes.saturating_mul(60), tasks, ..Exam::default() }
}

/// The outcome of one check.
#[derive(Clone, Copy)]
struct Outcome {
    keep: bool,
    passed: bool,
}

/// Returns the percentage of the checks without `keep` that pass, or 0 if a `keep` check fails.
fn task_percent(checks: &[Outcome]) -> u32 {
    if checks.iter().any(|check| check.keep && !check.passed) {
        return 0;
    }
    let goals = checks.iter().filter(|check| !check.keep);
    let passed = goals.clone().filter(|check| check.passed).count();
    (passed * 100 / goals.count().max(1)) as u32
}

/// The score of one task.
struct Score {
    domain: &'static str,
    weight: u32,
    percent: u32,
}

/// Returns the weighted mean of the scores, rounded, or `None` if there are none.
fn mean<'a>(scores: impl Iterator<Item = &'a Score>) -> Option<u32> {
    let (earned, weight) = scores.fold((0, 0), |(earned, weight), score| {
        (earned + score.weight * score.percent, weight + score.weight)
    });
    (earned + weight / 2).checked_div(weight)
}

/// Returns an exam's results: the summary, then one section per task.
pub fn results(exam: &Exam) -> Vec<ExamSection> {
    let (mut scores, mut sections): (Vec<Score>, Vec<ExamSection>) =
        exam.tasks.iter().zip(1..).map(|(task, number)| task_result(task, number)).unzip();
    let time = format!("{}:{:02}", exam.took / 60, exam.took % 60);
    let mut body = vec![paragraph(t!("exam-time", time, minutes = exam.limit / 60))];
    let (solved, total) = (exam.earlier_solved, exam.earlier_total);
    if let Some(percent) = solved.min(total).saturating_mul(100).checked_div(total) {
        scores.push(Score { domain: "troubleshooting", weight: total * INCIDENT_WEIGHT, percent });
        body.push(paragraph(t!("exam-earlier", solved, total)));
    }
    let by_domain = EXAM_DOMAINS.into_iter().filter_map(|domain| {
        let percent = mean(scores.iter().filter(|score| score.domain == domain))?;
        let title = exam_domain_title(domain);
        Some(vec![Span::Text(t!("exam-domain-score", title, percent))])
    });
    body.push(Block::List(by_domain.collect()));
    let title = t!("exam-score", percent = mean(scores.iter()).unwrap_or_default());
    sections.insert(0, ExamSection { title, body, review: String::new() });
    sections
}

fn task_result(task: &ExamTask, number: u32) -> (Score, ExamSection) {
    let listed = catalog::tasks().iter().find(|listed| listed.name == task.name());
    let (domain, weight) = listed
        .map_or(("troubleshooting", INCIDENT_WEIGHT), |task| (task.domain.as_str(), task.weight));
    let (title, percent, body) = review(task).unwrap_or_else(|| {
        (task.name().to_owned(), 0, vec![paragraph(t!("exam-unavailable").into())])
    });
    let title = t!("exam-task-score", number, title, percent, weight);
    let review = listed.map(|task| task.review.clone()).unwrap_or_default();
    (Score { domain, weight, percent }, ExamSection { title, body, review })
}

/// Returns a task's title, its percentage, and its text, checks and solution. Returns `None` if the
/// task can't be downloaded.
fn review(task: &ExamTask) -> Option<(String, u32, Vec<Block>)> {
    let lesson = Rc::new(catalog::lesson(&task.address)?);
    let mut session = Session::start(lesson.clone(), Instant::START)?;
    session.open(usize::MAX, Instant::START);
    let mut state = session.state(Instant::START);
    let step = state.steps.pop()?;
    let checks = lesson.steps.last()?.checks.iter().enumerate();
    // In a task that was never opened, nothing is solved and nothing is broken.
    let passed =
        |at: usize, keep| task.passed.as_bytes().get(at).map_or(keep, |mark| *mark == b'1');
    let outcomes: Vec<Outcome> = checks
        .map(|(at, check)| Outcome { keep: check.keep, passed: passed(at, check.keep) })
        .collect();
    let rows = step.checks.iter().zip(&outcomes).map(|(check, outcome)| {
        let verdict = match (outcome.passed, outcome.keep) {
            (true, _) => t!("exam-check-passed"),
            (false, false) => t!("exam-check-failed"),
            (false, true) => t!("exam-check-violated"),
        };
        vec![Span::Strong(verdict.into()), Span::Text(format!(" {}", check.text))]
    });
    let mut body = step.text;
    body.extend([Block::Heading(t!("exam-checks").into()), Block::List(rows.collect())]);
    body.push(Block::Heading(t!("exam-solution").into()));
    body.extend(step.solution.into_iter().map(|remedy| match remedy.deed {
        Some(UserAction::Run(line)) => Block::Code(line),
        _ => paragraph(remedy.text),
    }));
    body.extend(state.next);
    Some((state.card.title, task_percent(&outcomes), body))
}

fn paragraph(text: String) -> Block {
    Block::Paragraph(vec![Span::Text(text)])
}

#[cfg(test)]
mod tests {
    use super::*;

    const CKAD: [u32; 5] = [20, 20, 15, 25, 20];

    fn count(exam: &Exam, domain: &str) -> usize {
        let of_domain = catalog::tasks().iter().filter(|listed| listed.domain == domain);
        of_domain.filter(|listed| exam.tasks.iter().any(|task| task.name() == listed.name)).count()
    }

    #[test]
    fn draws_distinct_tasks_in_the_proportions_of_the_mix() {
        for seed in 0..20 {
            let exam = draw(&CKAD, 140, seed);
            assert_eq!((exam.tasks.len(), exam.limit), (20, 8_400));
            assert_eq!(
                EXAM_DOMAINS.map(|domain| count(&exam, domain)),
                [4, 4, 3, 5, 4, 0, 0, 0, 0]
            );
        }
    }

    #[test]
    fn a_new_exam_shares_no_saved_run_with_the_last() {
        let (first, second) = (draw(&CKAD, 120, 1), draw(&CKAD, 120, 2));
        assert!(first.tasks.iter().all(|task| !second.tasks.contains(task)));
        assert_eq!(first, draw(&CKAD, 120, 1));
    }

    #[test]
    fn stops_drawing_when_the_domains_run_out() {
        let available = catalog::tasks().iter().filter(|task| task.domain == "design").count();
        assert_eq!(draw(&[1], 7_000, 1).tasks.len(), available);
        assert!(draw(&[], 60, 1).tasks.is_empty());
    }

    #[test]
    fn gives_partial_credit_unless_an_invariant_is_violated() {
        let goal = |passed| Outcome { keep: false, passed };
        let keep = |passed| Outcome { keep: true, passed };
        assert_eq!(task_percent(&[goal(true), goal(false), keep(true)]), 50);
        assert_eq!(task_percent(&[goal(false), keep(true)]), 0);
        assert_eq!(task_percent(&[goal(true), goal(true), keep(false)]), 0);
    }

    #[test]
    fn weights_the_total() {
        let score = |weight, percent| Score { domain: "design", weight, percent };
        assert_eq!(mean([score(2, 100), score(6, 50)].iter()), Some(63));
        assert_eq!(mean([].iter()), None);
    }

    #[test]
    fn results_have_a_score_a_solution_and_a_lesson_to_review() {
        let exam = Exam::parse("v2 1 900 0 0 60 exam-fix-service~3:101:").unwrap();
        let [summary, task] = &results(&exam)[..] else { panic!("expected two sections") };
        assert_eq!((&*summary.title, &*task.review), ("Your score: 50%", "service"));
        assert!(task.body.iter().any(|block| matches!(block, Block::Code(_))));
    }

    #[test]
    fn scores_an_exam_that_an_earlier_release_finished() {
        let exam = Exam::parse("1000 1200 1 2 300 vanished dark-node").unwrap();
        assert_eq!(results(&exam)[0].title, "Your score: 50%");
    }
}
