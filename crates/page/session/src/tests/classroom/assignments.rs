//! Tests of what a class link assigns, and of what the teacher learns from the submissions.

use protocol::StepResult::{Done, Inherited, Skipped, Stuck, Unreached};
use protocol::{ClassCommand, ClassLink, ClassMessage, HelpUsed};
use scenario::{Origin, Share};

use super::*;

const LESSON: &str = "apiVersion: orrery.dev/v1
kind: Lesson
metadata: {name: maps, title: Two maps}
cluster: {nodes: 1, provider: none, addons: []}
steps:
- name: first
  text: Create the ConfigMap a.
  checks: [{expect: {kind: ConfigMap, metadata: {name: a}}}]
  hints: [{after: 5m, text: Use kubectl create.}]
  quiz: {ask: Which kind is it?, options: [Secret, ConfigMap], answer: 1}
  solution: [kubectl create configmap a]
- name: second
  text: Create the ConfigMap b.
  checks: [{expect: {kind: ConfigMap, metadata: {name: b}}}]
  solution: [kubectl create configmap b]
";
const COURSE: &str = "apiVersion: orrery.dev/v1
kind: Course
metadata: {title: Our course}
tracks:
- title: First week
  lessons: [{url: maps.yaml, title: Maps}, {url: notes.md, title: Notes}, {builtin: does-not-start}]
";
const FILES: [(&str, &str); 2] =
    [("https://a.example/course.yaml", COURSE), ("https://a.example/maps.yaml", LESSON)];

fn link_to(text: &str) -> String {
    Share::new(Origin::File(text.into())).to_fragment()
}

fn press(page: &mut Page, command: LessonCommand) {
    page.send(Command::Lesson(command));
    page.pass(300.0);
}

fn solve_first_step(page: &mut Page, map: &str) {
    page.finish(&format!("kubectl create configmap {map}"));
    press(page, LessonCommand::Answer(1));
    page.until("the step is done", open_step);
}

fn first_step_code(lesson: &str, name: &str, map: &str) -> String {
    let mut page = open_as_student(&link_to(lesson), name);
    solve_first_step(&mut page, map);
    submit(&mut page, name)
}

fn grade_assigned(link: &str, text: &str) -> ClassReport {
    let part = GradingPart { text: text.into(), first: 0, of: 1 };
    let rows = match ask(ClassCommand::Grade { link: link.into(), part }, &FILES) {
        Message::Class(ClassMessage::GradedPart(rows)) => rows,
        other => panic!("{other:?}"),
    };
    match ask(ClassCommand::JoinGrades(rows), &[]) {
        Message::Graded { report: Some(report), .. } => *report,
        other => panic!("{other:?}"),
    }
}

fn outline(link: &str) -> Result<Vec<(String, String)>, String> {
    match ask(ClassCommand::Outline(link.into()), &FILES) {
        Message::Class(ClassMessage::Outline(outline)) => Ok(outline.parts),
        Message::Class(ClassMessage::Failed(reason)) => Err(reason),
        other => panic!("{other:?}"),
    }
}

fn open_from_address(lesson: &str) -> Page {
    let start = Start::Student { lesson: lesson.into(), name: "Anna".into() };
    let mut page = Page::open_on(Host::new(VERSION).with_downloads(), start);
    while let Some(request) = page.fetches.pop() {
        page.send(response(request.url, &FILES));
    }
    page.pass(300.0);
    page
}

#[test]
fn a_class_link_starts_at_step_1_whatever_the_teacher_has_tried() {
    let mut teacher = arrived(Start::File(LESSON.into()));
    solve_first_step(&mut teacher, "a");
    press(&mut teacher, LessonCommand::Next);
    teacher.host.handle(Command::Share { from_start: false }, &|| 0.0, &|| 0.0);
    let link = teacher.host.take().into_iter().find_map(|message| match message {
        Message::Class(ClassMessage::LessonLink(link)) => Some(link),
        _ => None,
    });
    assert_eq!(link, Some(link_to(LESSON)));

    // Earlier releases used this link, which names the teacher's step.
    teacher.send(Command::Share { from_start: true });
    let mut page = open_as_student(&teacher.fragment, "Anna");
    assert_eq!(grade(&submit(&mut page, "Anna")).all[0].results, [Stuck, Unreached]);
}

#[test]
fn an_old_class_link_opens_whole_but_its_solved_steps_earn_nothing() {
    let link = ClassLink::parse(released("class-link")).unwrap();
    let mut page = open_as_student(&link.lesson, "Anna");
    page.until("the teacher's step is done", open_step);
    let mut page = reloaded(&mut page);
    assert_eq!(page.lesson.as_ref().map(|lesson| (lesson.at, lesson.steps_earned())), Some((1, 0)));
    assert_eq!(grade(&submit(&mut page, "Anna")).all[0].results, [Inherited, Inherited, Stuck]);

    press(&mut page, LessonCommand::Again);
    page.finish("kubectl scale deployment web --replicas=5");
    page.until("the student has done it again", open_step);
    assert_eq!(grade(&submit(&mut page, "Anna")).all[0].results, [Inherited, Done, Stuck]);
}

#[test]
fn submissions_of_8ddf9770_keep_their_grade() {
    for (name, done) in [("inherited", 2), ("deleted-answer", 1), ("other-spelling", 0)] {
        let graded = grade(released(name)).all.remove(0);
        assert!(graded.steps > 0 && graded.help.is_empty(), "{graded:?}");
        assert_eq!(graded.done, done, "{name}");
    }
    assert_eq!(grade_assigned(released("class-link"), released("inherited")).all[0].done, 2);
}

#[test]
fn the_use_of_help_survives_undo_reset_restart_and_reload() {
    let mut page = open_as_student(&link_to(LESSON), "Anna");
    page.finish("kubectl create configmap typo");
    press(&mut page, LessonCommand::Hint);
    page.send(Command::Class(ClassCommand::SolutionShown));
    press(&mut page, LessonCommand::Answer(0));
    page.send(Command::Time(TimeCommand::Undo));
    page.pass(300.0);
    press(&mut page, LessonCommand::Again);
    press(&mut page, LessonCommand::Anew);

    let mut page = reloaded(&mut page);
    solve_first_step(&mut page, "a");
    press(&mut page, LessonCommand::Next);
    press(&mut page, LessonCommand::Skip);

    let report = grade(&submit(&mut page, "Anna"));
    assert_eq!(report.all[0].results, [Done, Skipped]);
    assert_eq!(
        report.all[0].help,
        [HelpUsed { hints: 1, solution: true, quiz_attempts: 2 }, HelpUsed::default()]
    );
    assert!(
        report
            .csv
            .starts_with("Name,Lesson,Steps done,Steps,Minutes,Commands,Missing,Notes,Hints,")
    );
    assert!(report.csv.contains(",1,1,2,\"done skipped\",50,50,"), "{}", report.csv);
}

#[test]
fn a_transcript_keeps_what_skip_replaced_and_marks_what_it_ran() {
    use protocol::ActionSource::{Replaced, Solution, Student};

    // The quota keeps the solution from working, so Skip has to take it back.
    let quota = "kubectl create quota none --hard=configmaps=0";
    let mut page = open_as_student(&link_to(LESSON), "Anna");
    page.finish(quota);
    page.pass(3_000.0);
    press(&mut page, LessonCommand::Skip);
    assert!(page.notice.contains("replace"), "{}", page.notice);

    // A share link doesn't list the replaced commands, so it must not contain them.
    page.send(Command::Share { from_start: false });
    let Ok(Fragment::Share(link)) = parse_fragment(&page.fragment) else { panic!() };
    assert_eq!(link.standing.unwrap().skip_record.replaced, []);

    let mut page = reloaded(&mut page);
    page.finish("kubectl create configmap c");
    let report = grade(&submit(&mut page, "Anna"));
    let anna = &report.all[0];
    let transcript = anna.transcript.iter().map(|entry| (entry.source, entry.command.as_str()));
    assert_eq!(
        transcript.collect::<Vec<_>>(),
        [
            (Replaced, quota),
            (Solution, "kubectl create configmap a"),
            (Student, "kubectl create configmap c")
        ]
    );
    assert_eq!((anna.deeds, anna.help[0].solution), (2, true));

    // The summary names the step that the table marks, and what is missing there.
    assert_eq!((&anna.results[..], report.stopped[0].step), (&[Skipped, Stuck][..], 2));
    assert!(anna.missing.starts_with("Skipped steps: 1. ConfigMap b"), "{}", anna.missing);
}

#[test]
fn a_transcript_has_commands_output_and_manifests_as_plain_text() {
    let mut page = open_as_student(&link_to(LESSON), "Anna");
    page.finish("kubectl get configmap a");
    page.send(Command::Apply {
        yaml: "{apiVersion: v1, kind: ConfigMap, metadata: {name: a}}".into(),
    });
    page.finish(r"printf '\033[2J'; seq 5000");

    let report = grade(&submit(&mut page, "Anna"));
    assert_eq!(report.all[0].transcript[0].status, 1);
    let text = grading::transcripts(&report);
    for part in [
        "$ kubectl get configmap a\n    Error from server (NotFound)",
        "{name: a}}\n    configmap/a created",
        "[…]",
    ] {
        assert!(text.contains(part), "{part}: {text}");
    }
    assert!(!text.contains('\u{1b}'));
}

#[test]
fn an_altered_or_different_lesson_is_not_taken_for_the_assigned_one() {
    let codes = [
        first_step_code(LESSON, "Anna", "a"),
        first_step_code(&LESSON.replace('\n', "\r\n"), "Ben", "a -n default"),
        first_step_code(&LESSON.replace("{name: a}", "{name: z}"), "Cem", "z"),
        first_step_code(&LESSON.replace("Create the", "Add the"), "Dora", "a"),
        first_step_code(&LESSON.replace("maps", "others"), "Emil", "a"),
    ];
    let report = grade_assigned("#class/from/https://a.example/maps.yaml", &codes.join(" "));
    let grades: Vec<_> = report.all.iter().map(|graded| (graded.done, graded.steps)).collect();
    assert_eq!(grades, [(1, 2), (1, 2), (0, 2), (1, 2), (0, 0)]);
    assert!(report.all[1].notes.is_empty());
    assert!(report.all[2].notes[0].contains("differs from the assigned"));
    assert!(report.all[4].notes[0].contains("isn't an assigned lesson"));

    let report = grade(&codes[..3].join(" "));
    let notes: Vec<_> = report.all.iter().map(|graded| graded.notes.len()).collect();
    assert_eq!((notes, report.by_lesson().len()), (vec![0, 0, 1], 2));

    let imitation = first_step_code(&LESSON.replace("name: maps", "name: pods"), "Finn", "a");
    assert!(grade(&imitation).all[0].notes[0].contains("name or title of a built-in"));
}

#[test]
fn a_course_at_an_address_has_one_code_and_one_total() {
    let link = ClassLink::parse("#class/no-hints/from/https://a.example/course.yaml").unwrap();
    let url = format!("https://orrery.example/{link}");
    let parts = outline(&url).unwrap();
    assert_eq!((parts.len(), &*parts[0].1), (2, "Two maps"));

    let mut page = open_from_address(&link.with_part(&parts[0].0).lesson);
    solve_first_step(&mut page, "a");
    let code = submit_assignment(&url, &[(&parts[0].0, &saved(&mut page))], &FILES);
    let without_second_lesson = submit(&mut page, "Anna");

    for report in
        [grade(&code), grade_assigned(&url, &code), grade_assigned(&url, &without_second_lesson)]
    {
        let results: Vec<_> = report.all.iter().map(|graded| &graded.results[..]).collect();
        assert_eq!(results, [&[Done, Stuck][..], &[Unreached]]);
        assert!(report.all.iter().all(|graded| graded.notes.is_empty()), "{report:?}");
        assert_eq!((report.totals[0].percent, report.stopped.len()), (33, 1));
    }
}

#[test]
fn a_lesson_opens_from_an_address_or_says_why_not() {
    assert_eq!(
        open_from_address("from/https://a.example/maps.yaml").lesson.unwrap().card.title,
        "Two maps"
    );
    assert!(open_from_address("from/https://a.example/gone.yaml").refused.contains("gone.yaml"));
}

#[test]
fn tracks_and_the_course_list_their_lessons() {
    assert_eq!(outline("#class/track/fundamentals).").unwrap()[0].0, "self-heal");
    assert_eq!(outline("#class/course").unwrap().len(), scenario::catalog::lesson_names().count());
    for link in ["#class/track/none", "#class/exam/15/pods", "#class/exam/0/exam-pod", "#class/"] {
        assert!(outline(link).is_err(), "{link}");
    }

    let report = grade(&submit_assignment("#class/track/fundamentals", &[], &[]));
    assert_eq!((report.totals[0].percent, report.totals[0].solved), (0, 0));
}
