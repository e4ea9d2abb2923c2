//! `orrery lesson students`: benchmarks grading with simulated student submissions.

use std::process::ExitCode;
use std::rc::Rc;
use std::time::Instant as WallInstant;

use anyhow::{Context as _, Result, anyhow, ensure};
use base::{Duration, Instant};
use cluster::{Cluster, Command};
use grading::{Submission, seat};
use protocol::Locks;
use scenario::{Origin, Scenario, Share, Way, catalog, format_span, way_to};

/// Typical commands that students try before they find the solution.
const DETOURS: &[&str] = &[
    "kubectl get pods -o wide",
    "kubectl describe pods",
    "kubectl get events",
    "kubectl get services,endpointslices",
    "kubectl run try --image=nginx:1.27",
    "kubectl get deployments -A",
    "kubectl describe nodes",
    "kubectl label pod try by=hand",
    "kubectl logs try",
    "kubectl delete pod try --wait=false",
    "kubectl get all",
];

/// Arguments of `orrery lesson students`.
#[derive(clap::Args)]
pub struct Args {
    /// Built-in lesson to use.
    #[arg(default_value = "nobody-answers")]
    lesson: String,
    /// Number of students.
    #[arg(long, alias = "pupils", default_value_t = 30)]
    students: usize,
    /// Number of commands per student, including the solution.
    #[arg(long, default_value_t = 20)]
    commands: usize,
    /// Simulated time that each student takes.
    #[arg(long, alias = "during", default_value = "6m", value_parser = crate::run::span)]
    duration: Duration,
    /// Print the submission codes instead of grading them, for pasting into the page.
    #[arg(long)]
    codes: bool,
}

/// Generates the submissions, grades them and prints the elapsed time.
pub fn main(args: &Args) -> Result<ExitCode> {
    let lesson = catalog::lesson(&args.lesson);
    let lesson = lesson.with_context(|| format!("there is no lesson {:?}", args.lesson))?;
    let names = (1..=args.students).map(|number| format!("Student {number}"));
    let codes = names.map(|name| Ok(submission(args, &lesson, name)?.to_code()));
    let codes = codes.collect::<Result<Vec<String>>>()?.join("\n");
    if args.codes {
        println!("{codes}");
        return Ok(ExitCode::SUCCESS);
    }
    let begun = WallInstant::now();
    let (report, took) = (super::grade::repeat(&codes, None)?, begun.elapsed().as_secs_f64());
    let solved = report
        .all
        .iter()
        .filter(|submission| submission.steps > 0 && submission.done == submission.steps)
        .count();
    println!(
        "{} submissions of {} commands over {}: {solved} solved, graded in {took:.2} s",
        args.students,
        args.commands,
        format_span(args.duration)
    );
    Ok(ExitCode::SUCCESS)
}

/// Generates the submission of a student who tries other commands before solving the last step.
fn submission(args: &Args, lesson: &Scenario, name: String) -> Result<Submission> {
    let origin = seat(&Origin::Lesson(args.lesson.as_str().into()), lesson, &name);
    let variant = Rc::new(Share::new(origin.clone()).scenario()?);
    let last = variant.steps.last().context("the lesson has no steps")?;
    let opens = Instant::START + variant.opens;
    let Way { log, at } =
        way_to(&variant, variant.steps.len() - 1).unwrap_or(Way { log: Vec::new(), at: opens });
    let mut cluster = Cluster::new(variant.config());
    cluster.apply_start(&variant.manifests).map_err(|why| anyhow!(why))?;
    for entry in log {
        cluster.run_until(entry.at);
        cluster.command(entry.command);
    }
    cluster.run_until(at);
    let solution: Vec<Command> = last.solution.iter().filter_map(|what| what.command()).collect();
    let known = cluster.log().len() + solution.len();
    ensure!(
        known <= args.commands,
        "--commands must be at least {known}, the length of the solution"
    );
    let tries = DETOURS.iter().cycle().take(args.commands - known);
    let tries = tries.map(|line| Command::Terminal((*line).into()));
    let pause = Duration(args.duration.0 / (args.commands as i64 + 1));
    for command in tries.chain(solution) {
        cluster.run_for(pause);
        cluster.command(command);
    }
    cluster.run_until(cluster.now().max(opens + args.duration));
    let share = Share {
        step: Some(variant.steps.len() as u32),
        opened: Some(at - Instant::START),
        ..Share::of_run(origin, &cluster)
    };
    Ok(Submission {
        name,
        locks: Locks::default(),
        build: version::VERSION.to_owned(),
        answer: last.quiz.as_ref().map(|quiz| quiz.answer),
        link: share.to_fragment(),
        ..Submission::default()
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn grades_thirty_submissions_of_twenty_commands() {
        let (lesson, duration) = ("nobody-answers".to_owned(), Duration::secs(360));
        let args = Args { lesson, students: 30, commands: 20, duration, codes: false };
        let lesson = catalog::lesson(&args.lesson).unwrap();
        let name = |number: usize| format!("Student {number}");
        let code = |number: usize| {
            // Each student takes a different time, and every fifth one omits the solution.
            let duration = duration + Duration::secs(number as i64);
            let args = Args { lesson: args.lesson.clone(), duration, ..args };
            let mut submission = submission(&args, &lesson, name(number)).unwrap();
            if number.is_multiple_of(5) {
                let Ok(scenario::Fragment::Share(share)) =
                    scenario::parse_fragment(&submission.link)
                else {
                    panic!("{}", submission.link)
                };
                let (mut log, _) = share.run().unwrap();
                log.last_mut().unwrap().command = Command::Terminal(DETOURS[0].into());
                let log = cluster::write_log(&log).into();
                submission.link = Share { log, trace: None, ..*share }.to_fragment();
            }
            submission.to_code()
        };
        let codes: Vec<String> = (1..=args.students).map(code).collect();
        let report = crate::lesson::grade::repeat(&codes.join("\n"), None).unwrap();
        let rows = report.all.into_iter().map(|row| (row.name, row.done, row.deeds, row.notes));
        let solved = |number: usize| u32::from(!number.is_multiple_of(5));
        let expected = (1..=30).map(|number| (name(number), solved(number), 20, Vec::new()));
        assert_eq!(rows.collect::<Vec<_>>(), expected.collect::<Vec<_>>());
        let [stopped] = &report.stopped[..] else { panic!("{:?}", report.stopped) };
        assert_eq!(stopped.names, [5, 10, 15, 20, 25, 30].map(name));
    }
}
