//! Takes every export of a locked lesson through the gate, and searches it for the solution and the cause.

use diagram::{STYLE, Size, svg, svg_text};
use protocol::{
    AuthorCommand, DraftSource, Export, FileCommand, LinkCommand, ROWS, SceneBookmark,
    Subscription, TutorialCommand, View,
};
use scenario::{Origin, Report, Scenario, Share, TimelineEvent, catalog};

use super::*;
use crate::tests::page::crash;
use crate::tests::true_pictures;

const OWN_LESSON: &str = "apiVersion: orrery.dev/v1
kind: Lesson
metadata: {name: quiz, title: Our exam}
variants: {map: [alpha, beta, gamma]}
cluster: {nodes: 1, provider: none, addons: []}
timeline:
- {at: 12s, run: kubectl label node node-1 broken-by=the-teacher}
steps:
- name: task
  text: Create the ConfigMap {map}.
  checks: [{expect: {kind: ConfigMap, metadata: {name: '{map}'}}}]
  solution: ['kubectl create configmap {map} --from-literal=the=answer']
next: The ConfigMap was missing all along.
";
/// The student's command.
const WORK: &str = "kubectl create configmap students-work";
/// A shorter line of a solution, such as `sleep 5` or `kind: Pod`, gives nothing away.
const TELLING_BYTES_MIN: usize = 30;

/// Opens an assigned lesson as the page does, and works in it.
fn locked(link: &str) -> Page {
    let mut page = opened(Start::Student { lesson: link.into(), name: "Anna".into() });
    let name = page.lesson.as_ref().expect("the lesson opens").card.name.clone();
    page.send(Command::Class(ClassCommand::Lock(name)));
    page.finish(WORK);
    page
}

fn opened(start: Start) -> Page {
    let mut page = Page::open(start);
    page.until("the run has opened", |page| !page.host.is_opening());
    page
}

fn origin(page: &Page) -> Origin {
    page.host.run().unwrap().origin().clone()
}

/// Returns the names of the variants of [`Export`], which Serde lists when it meets an unknown one.
fn kinds() -> Vec<String> {
    let error = serde_json::from_str::<Export>(r#""?""#).unwrap_err().to_string();
    let (_, names) = error.split_once("expected one of").expect(&error);
    names.split('`').skip(1).step_by(2).map(String::from).collect()
}

/// Returns the exports of a kind, as they reach the gate by each of the page's routes.
fn take(kind: &str, page: &mut Page, link: &str) -> Vec<Export> {
    match kind {
        // Embed code, QR codes and presentation links wrap one of these.
        "Link" => shares(page).into_iter().map(|(link, _)| Export::Link(link)).collect(),
        "SharedFile" => {
            shares(page).into_iter().map(|(_, file)| Export::SharedFile(file)).collect()
        }
        "RunFile" => backups(page).into_iter().map(Export::RunFile).collect(),
        "Submission" => submissions(page, link).into_iter().map(Export::Submission).collect(),
        "Rendering" => pictures(page),
        // The Manifest pane and the terminal print the same objects.
        "Transcript" => {
            let output = page.prints("history; kubectl get all,cm,nodes -A -o yaml");
            vec![Export::Transcript(output.into())]
        }
        "Lesson" => {
            check_copies_refused(page);
            Vec::new()
        }
        // It has only the cluster's objects, and an exam doesn't offer it: see `Diagnosis::refuses`.
        "ResilienceReport" => Vec::new(),
        _ => panic!("this test doesn't take `Export::{kind}` yet"),
    }
}

/// Returns the link and the file of each share: of now, of the start and of a question.
fn shares(page: &mut Page) -> Vec<(String, String)> {
    let commands = [
        Command::Share { from_start: false },
        Command::Share { from_start: true },
        Command::Link(LinkCommand::Ask { asks: "Why?".into(), about: None }),
    ];
    let share = |command| {
        page.send(command);
        (page.fragment.clone(), page.shared_file.clone().unwrap())
    };
    commands.into_iter().map(share).collect()
}

/// Returns the run as earlier releases stored a long one, with the lesson's file in it.
fn stored_with_file(page: &Page) -> String {
    let share = page.host.run().unwrap().to_saved_share();
    let origin = Origin::File(share.origin.file().into());
    Report::of(&Share { origin, ..share }, "old").unwrap().write()
}

/// Returns the results of Save as file, and of Download in All clusters.
fn backups(page: &mut Page) -> Vec<String> {
    let stored = [saved(page), stored_with_file(page)];
    let downloads = stored.map(|run| LinkCommand::Export(run, Box::default()));
    let backup = |command| {
        page.send(Command::Link(command));
        std::mem::take(&mut page.saved)
    };
    downloads.into_iter().chain([LinkCommand::Save]).map(backup).collect()
}

fn submissions(page: &mut Page, link: &str) -> Vec<String> {
    let key = page.lesson.as_ref().unwrap().card.name.clone();
    let mut codes = vec![submit(page, "Anna")];
    for run in [protocol::current_branch(&saved(page)), stored_with_file(page)] {
        codes.push(submit_assignment(link, &[(&key, &run)], &[]));
    }
    codes
}

/// Returns the pictures of the diagrams that an exam offers. `no_causes` checks their conclusions.
fn pictures(page: &Page) -> Vec<Export> {
    let views = ROWS.iter().map(|row| row.view).filter(|view| !diagram::explains_faults(*view));
    let views: Vec<_> = views.map(|view| Subscription::new(view, None)).collect();
    let picture = |(view, board): (View, diagram::Board)| {
        let board = diagram::symptoms_only(view, &board).without_handles();
        let scene = diagram::layout(view, &board, Size { w: 1200.0, h: 560.0 });
        let markup = svg(&scene, &board.answer, STYLE);
        Export::Rendering { markup, text: svg_text(&scene, &board.answer) }
    };
    let boards = true_pictures::boards(page.host.run().unwrap().cluster(), &views);
    boards.into_iter().map(picture).collect()
}

/// Checks that the lesson opens neither in the lesson editor nor as a scene.
fn check_copies_refused(page: &mut Page) {
    let name = String::new();
    let bookmark = SceneBookmark { branch: 0, at: page.at, view: View::Cluster, focus: None, name };
    let drafts = [DraftSource::Lesson, DraftSource::Cluster, DraftSource::Chapter];
    let drafts = drafts.map(|source| Command::Author(AuthorCommand::Open(source)));
    let scenes = [
        Command::Files(FileCommand::RecordScene(vec![bookmark])),
        Command::Tutorial(TutorialCommand::CommandScene),
    ];

    for command in drafts.into_iter().chain(scenes) {
        page.notice.clear();
        page.send(command);
        assert_eq!(page.notice, i18n::t!("export-lesson-locked"));
        assert!(page.draft.is_none() && page.edited.is_empty());
    }
}

/// Returns an export as it leaves the gate.
fn cleared(page: &mut Page, export: Export) -> Export {
    let review = page.review(export.clone());
    match (export, review.changed_link) {
        (export, None) => export,
        (Export::Link(_), Some(link)) => Export::Link(link),
        (Export::SharedFile(_), Some(file)) => Export::SharedFile(file),
        (Export::RunFile(_), Some(file)) => Export::RunFile(file),
        (Export::Submission(_), Some(code)) => Export::Submission(code),
        (export, Some(_)) => panic!("the gate has changed {export:?}"),
    }
}

/// Returns all that can be read or decoded from an export.
fn decoded(export: &Export) -> String {
    let of_link = |link: &String| match parse_fragment(link).unwrap() {
        Fragment::Share(share) => match &share.origin {
            Origin::File(file) => format!("{file}\n{}\n{share:?}", share.log),
            _ => format!("{}\n{share:?}", share.log),
        },
        other => format!("{other:?}"),
    };
    match export {
        Export::Link(link) => of_link(link),
        Export::SharedFile(file) | Export::RunFile(file) => {
            format!("{file}\n{:?}", Report::parse(file).unwrap().extras)
        }
        Export::Submission(code) => {
            let submission = Submission::read_all(code).remove(0).unwrap();
            std::iter::once(&submission.link).chain(&submission.other_links).map(of_link).collect()
        }
        Export::Lesson(text) | Export::Transcript(text) => text.clone(),
        Export::Rendering { markup, text } => format!("{markup}\n{text}"),
        Export::ResilienceReport { html, links, .. } => {
            links.iter().map(of_link).chain([html.clone()]).collect()
        }
    }
}

/// Returns the fields of a lesson file that no export may have, and the lines in them.
fn answers(lesson: &Scenario) -> Vec<String> {
    let solutions = lesson.steps.iter().flat_map(|step| &step.solution);
    let mistakes = lesson.steps.iter().flat_map(|step| &step.wrong).map(|wrong| &wrong.what);
    let causes = lesson.timeline.iter().map(|event| &event.what);

    let mut texts = vec![lesson.next.as_str()];
    for event in solutions.chain(mistakes).chain(causes) {
        if let TimelineEvent::Run(text) | TimelineEvent::Apply(text) = event {
            texts.push(text);
        }
    }

    // A manifest has lines in common with the cluster's objects, so only commands and prose count.
    let lines = texts.into_iter().flat_map(str::lines);
    let lines = lines.filter(|line| line.len() >= TELLING_BYTES_MIN && !line.starts_with(' '));
    let lines = lines.filter(|line| !line.starts_with("apiVersion:"));
    let fields = ["kind: Lesson", " solution:\n", " wrong:\n", " next: ", " timeline:"];
    lines.chain(fields).map(String::from).collect()
}

/// Takes every export of an assigned lesson. Returns those that have an answer, with that answer.
fn leaks(link: &str) -> Vec<(String, String)> {
    let page = &mut locked(link);
    let answers = answers(&Share::new(origin(page)).scenario().unwrap());
    let find = |export: &Export| {
        let text = decoded(export);
        answers.iter().find(|answer| text.contains(*answer)).cloned()
    };
    assert!(find(&Export::RunFile(stored_with_file(page))).is_some(), "the search finds nothing");

    let mut leaks = Vec::new();
    for kind in kinds() {
        for export in take(&kind, page, link) {
            leaks.extend(find(&cleared(page, export)).map(|answer| (kind.clone(), answer)));
        }
    }

    // The recipient of a link sees the student's output, but not that of the lesson's own commands.
    page.finish("history; problems");
    let (link, _) = shares(page).remove(0);
    let mut recipient = opened(Start::File(origin(page).file()));
    recipient.send(Command::Boot {
        start: Start::Share(cleared(page, Export::Link(link)).into_payload()),
    });
    recipient.until("the transcript", |page| page.transcript().contains(WORK));
    let transcript = Export::Transcript(recipient.transcript());
    leaks.extend(find(&transcript).map(|answer| ("A link's transcript".into(), answer)));

    // A worker without a run reviews a crash report.
    let stored = saved(page);
    let report = cleared(&mut Page::default(), Export::RunFile(crash(page)));
    leaks.extend(find(&report).map(|answer| ("A crash report".into(), answer)));

    // The student downloads the stored run from another activity, and its review may fail.
    let mut elsewhere = opened(Start::Lesson("self-heal".into()));
    elsewhere.send(Command::Link(LinkCommand::Export(stored.clone(), Box::default())));
    let backup = Export::RunFile(elsewhere.saved.clone());
    leaks.extend(find(&backup).map(|answer| ("A backup from elsewhere".into(), answer)));

    // A crash report quotes the command that a new worker crashed in.
    let mut record = crate::CrashRecord::default();
    let boot = Command::Boot { start: Start::Share(stored.clone()) };
    record.before(&Page::default().host, &boot);
    let link = stored.lines().next().unwrap();
    if record.report("", "").write().contains(link) {
        leaks.push(("A crash while opening".into(), link.into()));
    }
    leaks
}

#[test]
fn no_export_of_a_locked_exam_has_the_solution_or_the_cause() {
    let found = sweep::in_parallel(sweep::sample(catalog::task_names()), |task| {
        (task, leaks(&format!("part/{task}/exam/30/{task}")))
    });
    let found: Vec<_> = found.into_iter().filter(|(_, leaks)| !leaks.is_empty()).collect();
    assert!(found.is_empty(), "{found:#?}");
}

#[test]
fn a_task_that_an_earlier_release_stored_is_exported_by_name_and_keeps_its_grade() {
    // The last of these editions is the current one.
    for address in ["exam-fix-dns@1~1", "exam-fix-dns~1"] {
        let mut page = opened(Start::Lesson(address.into()));
        let solution = catalog::lesson(address).unwrap().steps.remove(0).solution;
        for command in solution.iter().filter_map(TimelineEvent::command) {
            let cluster::Command::Terminal(line) = command else { panic!("{command:?}") };
            page.finish(&line);
        }

        let mut resumed = opened(Start::Share(stored_with_file(&page)));
        resumed.send(Command::Link(LinkCommand::Save));
        let export = Export::RunFile(resumed.saved.clone());
        let file = cleared(&mut resumed, export).into_payload();
        assert!(!file.contains("#|"), "{file}");

        let reopened = opened(Start::File(file.clone()));
        assert_eq!(origin(&reopened), origin(&page));
        assert!(reopened.refused.is_empty() && reopened.differences.is_empty());

        let code = submit_assignment("exam/30/exam-fix-dns", &[("exam-fix-dns", &file)], &[]);
        assert_eq!(grade(&code).all[0].percent, 100, "{address}");
    }
}

fn own_link() -> String {
    Share::new(Origin::File(OWN_LESSON.into())).to_fragment()
}

#[test]
fn only_a_submission_has_a_teachers_locked_file() {
    let mut kinds: Vec<String> = leaks(&own_link()).into_iter().map(|(kind, _)| kind).collect();
    kinds.dedup();
    assert_eq!(kinds, ["Submission"]);
}

#[test]
fn a_run_without_its_lesson_opens_where_that_is_open() {
    let page = &mut locked(&own_link());
    let (link, file) = shares(page).remove(0);
    let backup = backups(page).remove(0);
    assert!(page.review(Export::Link(link.clone())).lacks_lesson);

    let starts = [
        Start::Share(cleared(page, Export::Link(link)).into_payload()),
        Start::File(cleared(page, Export::SharedFile(file)).into_payload()),
        Start::File(cleared(page, Export::RunFile(backup)).into_payload()),
    ];
    for start in starts {
        let mut elsewhere = opened(Start::Lesson("self-heal".into()));
        elsewhere.send(Command::Boot { start: start.clone() });
        assert!(elsewhere.refused.contains("lacks its lesson \"quiz\""), "{}", elsewhere.refused);

        // The teacher's own tab has no variant.
        let mut teacher = opened(Start::File(OWN_LESSON.into()));
        teacher.send(Command::Boot { start });
        teacher.until("the replay has ended", |page| page.repeated.is_some());
        assert_eq!(origin(&teacher), origin(page));
        assert_eq!(teacher.repeated.clone().unwrap().1, Some(true));
        assert!(teacher.prints("kubectl get configmaps").contains("students-work"));
    }
}

#[test]
fn a_lock_covers_no_other_lesson_and_ends_with_its_own() {
    let page = &mut locked(&own_link());
    let other = opened(Start::File(OWN_LESSON.replace("name: quiz", "name: mine")));
    assert_eq!(page.review(Export::RunFile(stored_with_file(&other))).changed_link, None);

    page.send(Command::Lesson(LessonCommand::Leave));
    assert_eq!(page.review(Export::RunFile(stored_with_file(page))).changed_link, None);
    page.send(Command::Author(AuthorCommand::Open(DraftSource::Lesson)));
    assert!(page.draft.is_some());
}
