//! End-to-end classroom tests: students work through a lesson and submit it, and a grader replays
//! the submissions.

mod assignments;
pub(crate) mod exams;
mod locked_exports;
mod no_causes;

use grading::Submission;
use protocol::{
    ClassCommand, ClassMessage, ClassReport, Command, GradingPart, LessonCommand, Locks, Message,
    Start, TimeCommand,
};
use scenario::{Fragment, parse_fragment};

use crate::tests::page::{Page, VERSION};
use crate::{Host, Next};

const LOCKS: Locks = Locks { hints: true, solution: false };
const SHORTENED: &str = "The run lasted more than 24 hours of simulated time, so its longest pauses \
    were shortened for the replay.";

/// Opens a lesson as the student called `name`.
fn open_as_student(lesson: &str, name: &str) -> Page {
    let mut page = Page::open(Start::Student { lesson: lesson.into(), name: name.into() });
    page.until("the lesson has opened", |page| page.lesson.is_some() && page.at >= 20_000_000);
    page
}

pub(crate) fn open_step(page: &Page) -> bool {
    page.lesson.as_ref().is_some_and(|lesson| lesson.steps[lesson.at as usize].done)
}

/// Completes the first `steps` steps of an archived three-step edition of the self-healing lesson.
fn complete_self_heal(name: &str, steps: u32) -> Page {
    let mut page = open_as_student("lesson/self-heal@4", name);
    for step in 0..steps {
        if step > 0 {
            page.send(Command::Lesson(LessonCommand::Next));
            page.pass(500.0);
        }
        let (line, answer) = [
            ("kubectl delete pod -l app=web --wait=false", Some(1)),
            ("kubectl scale deployment web --replicas=5", None),
            ("kubectl delete replicaset -l app=web --wait=false", Some(2)),
        ][step as usize];
        page.run(line);
        answer.into_iter().for_each(|at| page.send(Command::Lesson(LessonCommand::Answer(at))));
        page.until("the step is done", open_step);
    }
    page
}

pub(crate) fn submit(page: &mut Page, name: &str) -> String {
    let name = name.to_owned();
    page.send(Command::Lesson(LessonCommand::Submit { name, locks: LOCKS }));
    page.submission.clone()
}

/// Grades the submissions in `text` on a host without a cluster.
pub(crate) fn grade(text: &str) -> ClassReport {
    grade_with(VERSION, text)
}

fn grade_with(version: &'static str, text: &str) -> ClassReport {
    grade_in_parts(version, text, 1, false)
}

/// Grades as the page does, with one host for each part. The last part arrives first.
fn grade_in_parts(version: &'static str, text: &str, of: usize, prepares: bool) -> ClassReport {
    let answer = |host: &mut Host, command| {
        host.handle(Command::Class(command), &|| 0.0, &|| 0.0);
        while host.slice(&|| 0.0) == Next::Now {}
        host.take().pop()
    };

    let mut rows = Vec::new();
    for first in (0..of).rev() {
        let mut host = Host::new(version);
        let part = GradingPart { text: text.into(), first, of };
        if prepares {
            assert!(answer(&mut host, ClassCommand::PrepareGrading(part.clone())).is_none());
        }
        match answer(&mut host, ClassCommand::Grade { link: String::new(), part }) {
            Some(Message::Class(ClassMessage::GradedPart(part))) => rows.extend(part),
            other => panic!("{other:?}"),
        }
    }

    match answer(&mut Host::new(version), ClassCommand::JoinGrades(rows)) {
        Some(Message::Graded { report: Some(report), .. }) => *report,
        other => panic!("{other:?}"),
    }
}

#[test]
fn several_prepared_workers_give_the_report_of_one() {
    let mut page = complete_self_heal("Anna", 1);
    let [anna, copy] = ["Anna", "Ben"].map(|name| submit(&mut page, name));
    let again = submit(&mut complete_self_heal("Anna", 2), "Anna");
    let text = [anna.as_str(), &copy, "handin:999999.abc", &again].join("\n");

    let report = grade(&text);
    assert_eq!(report.all.iter().map(|graded| graded.done).collect::<Vec<_>>(), [2, 1, 0]);
    assert_eq!(report.all[1].notes, ["Same commands at the same times as Anna."]);
    for parts in [2, 5] {
        assert_eq!(grade_in_parts(VERSION, &text, parts, true), report);
    }
}

#[test]
fn grading_reports_each_students_progress() {
    let anna = submit(&mut complete_self_heal("Anna", 3), "Anna");
    let mut page = complete_self_heal("Ben", 1);
    page.send(Command::Lesson(LessonCommand::Next));
    page.run("kubectl scale deployment web --replicas=4");
    page.pass(9_000.0);
    let ben = submit(&mut page, "=Ben");
    let report = grade(&format!("{anna}\n{ben}"));
    let [anna, ben] = &report.all[..] else { panic!("{report:?}") };
    assert_eq!((anna.done, anna.steps, &*anna.missing, anna.deeds), (3, 3, "", 3));
    assert_eq!((&anna.notes, &ben.notes), (&Vec::new(), &Vec::new()));
    assert_eq!((ben.done, ben.steps, ben.deeds), (1, 3, 2));
    assert!(ben.missing.contains("4 are asked for, 4 are ready."), "{}", ben.missing);
    assert!(ben.took >= 9_000_000 && anna.took > 0);
    let [place] = &report.stopped[..] else { panic!("{report:?}") };
    assert_eq!((place.step, &place.names[..]), (2, &["=Ben".to_owned()][..]));
    assert!(report.csv.contains("\r\n\"'=Ben\",\"Self-healing\",1,3,"), "{}", report.csv);
    // The teacher can open a student's cluster.
    let look = Page::open(Start::Share(ben.link.clone()));
    assert!(look.lesson.is_some_and(|lesson| lesson.at == 1));
}

#[test]
fn a_transcript_has_a_question_and_its_answer_but_nothing_between() {
    let mut page = open_as_student("lesson/does-not-start", "Student 1");
    page.run("touch a; rm -i a");
    page.until("the question", |page| page.terminal.ends_with("? "));
    page.pass(500.0);
    page.send(Command::Terminal(protocol::TerminalCommand::Input { id: 1, text: "y\n".into() }));
    page.until("the removal", |page| page.code == Some(0));

    let report = grade(&submit(&mut page, "Student 1"));
    let transcript = &report.all[0].transcript;
    assert_eq!(transcript.len(), 2, "{transcript:?}");
    assert!(transcript[0].output.contains("remove 'a'?"), "{transcript:?}");
}

#[test]
fn submitting_right_after_the_last_step_counts_as_complete() {
    for wait in [0.0, 30.0, 60.0, 90.0] {
        let mut page = open_as_student("lesson/does-not-start", "Anna");
        page.pass(wait);
        page.run(
            "for p in $(kubectl get pods -o name); do kubectl set image $p '*=nginx:1.27'; done",
        );
        assert!((0..6_000).any(|_| {
            page.pass(10.0);
            open_step(&page)
        }));
        let report = grade(&submit(&mut page, "Anna"));
        assert_eq!((report.all[0].done, &report.all[0].notes), (1, &Vec::new()), "after {wait}");
    }
}

/// Simulates a page reload and returns the new page.
pub(crate) fn reloaded(page: &mut Page) -> Page {
    page.send(Command::Time(TimeCommand::Keep));
    arrived(Start::Share(page.fragment.clone()))
}

pub(crate) fn arrived(start: Start) -> Page {
    let mut page = Page::open(start);
    page.pass(500.0);
    page
}

/// Returns whether the lesson is complete, and its action counts.
fn outcome(page: &Page) -> (bool, (u32, u32)) {
    page.lesson.as_ref().map(|lesson| (lesson.done, lesson.effort)).expect("it is a lesson")
}

#[test]
fn lesson_progress_survives_a_reload() {
    let mut page = complete_self_heal("Anna", 3);
    // A completed step remains complete, whatever happens afterward.
    page.finish("kubectl scale deployment web --replicas=1");
    page.pass(3_000.0);
    assert_eq!(outcome(&page), (true, (4, 3)));
    let mut again = reloaded(&mut page);
    assert_eq!(outcome(&again), (true, (4, 3)));
    assert_eq!(grade(&submit(&mut again, "Anna")).all[0].done, 3);
    let mut early = Page::open(Start::Share(page.fragment.clone()));
    assert_eq!(grade(&submit(&mut early, "Anna")).all[0].done, 3, "before it is repeated");
    page.send(Command::Link(protocol::LinkCommand::Save));
    assert_eq!(outcome(&arrived(Start::File(page.saved.clone()))), (true, (4, 3)));
    let crashed = page.record.report(VERSION, "boom").write();
    assert_eq!(outcome(&arrived(Start::Report(crashed))), (true, (4, 3)));
    // A share link doesn't reveal quiz answers.
    page.send(Command::Share { from_start: false });
    assert_eq!(outcome(&arrived(Start::Share(page.fragment.clone()))), (false, (4, 3)));
}

#[test]
fn starting_at_a_later_step_keeps_predictions_and_counts_from_there() {
    let predict = |page: &Page| page.lesson.as_ref().unwrap().steps[2].predict.clone().unwrap();
    let mut page = arrived(Start::Share("#lesson/self-heal@4/3".into()));
    page.send(Command::Lesson(LessonCommand::Again));
    page.pass(500.0);
    page.send(Command::Lesson(LessonCommand::Predict(predict(&page).choices[4].clone())));
    page.finish("kubectl delete replicaset -l app=web --wait=false");
    page.send(Command::Lesson(LessonCommand::Answer(2)));
    page.until("the step is done", open_step);
    let again = reloaded(&mut page);
    assert!(predict(&page).picked.is_some() && predict(&page).came.is_some());
    assert_eq!((predict(&again), outcome(&again)), (predict(&page), (true, (1, 1))));
}

#[test]
fn a_lesson_can_be_left_resumed_and_restarted() {
    let mut page = complete_self_heal("Anna", 2);
    let at = |page: &Page| page.lesson.as_ref().map(|lesson| (lesson.at, open_step(page)));
    page.send(Command::Lesson(LessonCommand::Leave));
    assert_eq!((at(&page), at(&reloaded(&mut page))), (None, Some((1, true))));
    page.send(Command::Lesson(LessonCommand::Return));
    assert_eq!(at(&page), Some((1, true)));
    page.send(Command::Lesson(LessonCommand::Anew));
    page.until("three pods", Page::alive);
    assert_eq!(at(&page), Some((0, false)));
}

#[test]
fn grading_ignores_claimed_check_results() {
    let code = submit(&mut open_as_student("lesson/does-not-start", "Eve"), "Eve");
    let mut forged = Submission::read_all(&code).remove(0).expect("it is a code");
    let Ok(Fragment::Share(mut share)) = parse_fragment(&forged.link) else { panic!() };
    share.standing.as_mut().expect("it is a lesson").checked = true;
    forged.link = share.to_fragment();
    assert_eq!(grade(&forged.to_code()).all[0].done, 0);
}

#[test]
fn a_student_has_one_row_for_multiple_submissions() {
    let mut page = complete_self_heal("Anna", 1);
    let first = submit(&mut page, "Anna");
    page.send(Command::Lesson(LessonCommand::Next));
    page.run("kubectl scale deployment web --replicas=5");
    page.until("the step is done", open_step);
    let second = submit(&mut page, "anna");
    let rows = |codes: &[&str]| {
        let all = grade(&codes.join("\n\nShe wrote:\n> ")).all;
        all.into_iter().map(|graded| (graded.done, graded.notes.join(" "))).collect::<Vec<_>>()
    };
    assert_eq!(rows(&[&second, &first, &second]), [(2, String::new())]);
    // A note flags two students who may share a name, or a rejected submission that may have had
    // more progress.
    let other = submit(&mut complete_self_heal("Anna", 0), "Anna");
    assert_eq!(rows(&[&other, &first]), [(1, String::new())]);
    let mut page = complete_self_heal("Anna", 0);
    page.run("kubectl get pods");
    let graded_rows = rows(&[&submit(&mut page, "Anna"), &first]);
    assert!(
        matches!(&graded_rows[..], [(1, note)] if note.starts_with("Another run")),
        "{graded_rows:?}"
    );
    let graded_rows = rows(&[&second[..second.len() - 40], &first]);
    assert!(
        matches!(&graded_rows[..], [(1, note)] if note.contains("rejected. The code is truncated")),
        "{graded_rows:?}"
    );
}

#[test]
fn a_right_solution_needs_the_right_answer() {
    let mut page = complete_self_heal("Anna", 1);
    page.send(Command::Lesson(LessonCommand::Answer(0)));
    let report = grade(&submit(&mut page, "Anna"));
    assert_eq!(
        (report.all[0].done, &*report.all[0].missing),
        (0, "The question wasn't answered correctly.")
    );
}

#[test]
fn edited_and_copied_submissions_are_flagged() {
    let mut page = complete_self_heal("Anna", 1);
    let code = submit(&mut page, "Anna");
    let edited = |edit: &dyn Fn(&mut Submission)| {
        let mut submission = Submission::read_all(&code).remove(0).expect("it is a code");
        edit(&mut submission);
        submission.to_code()
    };
    let ben = edited(&|submission| submission.name = "Ben".into());
    let cem = edited(&|submission| {
        submission.name = "Cem".into();
        let Ok(Fragment::Share(mut share)) = parse_fragment(&submission.link) else { panic!() };
        share.log = format!("{}{}", share.log, share.log.replace("delete pod", "get pod")).into();
        share.step = Some(3);
        submission.link = share.to_fragment();
    });
    let report = grade(&[code, ben, cem].join(" "));
    let notes: Vec<&str> = report.all.iter().map(|graded| &*graded.notes[0]).collect();
    assert_eq!(
        notes[..2],
        ["Same commands at the same times as Ben.", "Same commands at the same times as Anna."]
    );
    assert!(notes[2].starts_with("The submission was edited"), "{notes:?}");
    assert_eq!(report.all[2].done, 1, "only what its commands do counts");
}

#[test]
fn submissions_that_would_crash_or_hang_the_grader_are_rejected_or_shortened() {
    let mut page = open_as_student("lesson/self-heal", "Eve");
    let code = submit(&mut page, "Eve");
    let with_log = |log: &str| {
        let mut submission = Submission::read_all(&code).remove(0).expect("it is a code");
        let Ok(Fragment::Share(mut share)) = parse_fragment(&submission.link) else { panic!() };
        share.log = log.into();
        submission.link = share.to_fragment();
        grade(&submission.to_code()).all.remove(0).notes.join(" ")
    };
    assert_eq!(
        with_log("30000000 panic \"boom\"\n"),
        "The run contains a command that deliberately crashes the simulator."
    );
    assert_eq!(with_log("90000000000000 terminal \"ls\"\n"), SHORTENED);
    assert!(with_log("x\n").starts_with("The command log is corrupted"));
    assert_eq!(grade("hello").all, []);
}

#[test]
fn days_at_the_highest_speed_cost_no_step() {
    let mut page = complete_self_heal("Ben", 1);
    let wait_for_days = |page: &mut Page| {
        page.send(Command::Clock(protocol::Clock::Pause));
        page.host.run.as_mut().unwrap().cluster_mut().run_for(base::Duration::mins(48 * 60));
        page.send(Command::Clock(protocol::Clock::Play));
        page.pass(500.0);
    };

    wait_for_days(&mut page);
    page.send(Command::Lesson(LessonCommand::Next));
    page.run("kubectl scale deployment web --replicas=5");
    page.until("the step is done", open_step);
    wait_for_days(&mut page);

    let graded = grade(&submit(&mut page, "Ben")).all.remove(0);
    assert_eq!((graded.done, graded.notes), (2, vec![SHORTENED.to_owned()]));
    assert!(matches!(parse_fragment(&graded.link), Ok(Fragment::Share(run)) if run.run().is_ok()));
}

#[test]
fn students_get_different_variants() {
    let titles = ["Anna", "Ben", "Cem", "Dora"].map(|name| {
        let page = Page::open(Start::Student {
            lesson: "lesson/never-the-same".into(),
            name: name.into(),
        });
        format!("{:?}", page.lesson.expect("it is a lesson").steps[0].text)
    });
    assert!(titles.iter().any(|title| *title != titles[0]));
}

#[test]
fn a_submission_from_another_version_is_never_reported_as_edited() {
    let code = submit(&mut complete_self_heal("Anna", 1), "Anna");
    let notes = |made_with: &str, graded_with, edit: fn(&mut scenario::Share)| {
        let mut submission = Submission::read_all(&code).remove(0).expect("the code is valid");
        assert_eq!(submission.build, VERSION);
        let Ok(Fragment::Share(mut share)) = parse_fragment(&submission.link) else { panic!() };
        edit(&mut share);
        (submission.build, submission.link) = (made_with.into(), share.to_fragment());
        grade_with(graded_with, &submission.to_code()).all[0].notes.join(" ")
    };
    let mismatches: [fn(&mut scenario::Share); 2] = [
        |share| (share.trace, share.outcomes) = (Some(1), Vec::new()),
        |share| share.step = Some(3),
    ];
    for mismatch in mismatches {
        assert!(notes(VERSION, VERSION, mismatch).contains("edited"));
        for (made_with, graded_with) in [("0.9.0+old", VERSION), ("dev", VERSION), ("dev", "dev")] {
            let note = notes(made_with, graded_with, mismatch);
            assert!(note.contains("another version") && note.contains("couldn't be verified"));
            assert!(note.contains(made_with) && !note.contains("edited"), "{note}");
        }
    }
    assert_eq!(notes("0.9.0+old", VERSION, |_| {}), "", "a replay that matches is verified");
    assert_eq!(notes("0.9.0+old", VERSION, |share| share.trace = Some(1)), "", "equal outcomes");

    let note = notes("0.9.0+old", VERSION, |share| {
        share.trace = Some(1);
        share.outcomes[0].status = Some(1);
    });
    assert!(note.contains("Command 1 (kubectl") && note.contains("now succeeds"), "{note}");
}

/// Sends a command to a host without a cluster, and returns its last message. `files` are the URLs
/// and texts that it can download.
fn ask(command: protocol::ClassCommand, files: &[(&str, &str)]) -> Message {
    let mut host = Host::new(VERSION).with_downloads();
    host.handle(Command::Class(command), &|| 0.0, &|| 0.0);
    loop {
        while host.slice(&|| 0.0) == Next::Now {}
        let mut messages = host.take();
        if let Some(answer) = messages.pop_if(|message| !matches!(message, Message::Fetch(_))) {
            return answer;
        }

        assert!(!messages.is_empty(), "the host neither answers nor downloads");
        for message in messages {
            let Message::Fetch(request) = message else { continue };
            host.handle(response(request.url, files), &|| 0.0, &|| 0.0);
        }
    }
}

fn response(url: String, files: &[(&str, &str)]) -> Command {
    let text = files.iter().find(|(known, _)| *known == url).map(|(_, text)| *text);
    let error = text.is_none().then(|| "404".into());
    Command::Fetched(protocol::FetchResult { url, error, bytes: text.unwrap_or_default().into() })
}

/// Returns the run as the page saves it.
fn saved(page: &mut Page) -> String {
    page.send(Command::Time(TimeCommand::Keep));
    page.fragment.clone()
}

/// Returns Anna's code for an assignment of several lessons.
fn submit_assignment(link: &str, runs: &[(&str, &str)], files: &[(&str, &str)]) -> String {
    let runs = runs.iter().map(|(key, run)| (key.to_string(), run.to_string())).collect();
    match ask(
        protocol::ClassCommand::Submit { link: link.into(), name: "Anna".into(), runs },
        files,
    ) {
        Message::Submission { code } => code,
        other => panic!("{other:?}"),
    }
}

/// Returns something that release 8ddf9770 saved.
fn released(name: &str) -> &'static str {
    let mut lines = include_str!("../../../../../tests/compat/8ddf9770/classes.txt").lines();
    lines.find_map(|line| line.strip_prefix(name)?.strip_prefix(' ')).expect("the fixture exists")
}
