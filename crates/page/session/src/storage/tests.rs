//! Tests that a run comes back whole from the browser's storage, a run file and a crash report.

use protocol::{
    Annotations, Command, FileCommand, FuturesCommand, LessonCommand, LinkCommand, Start,
    StoredFiles, TimeCommand, TutorialCommand,
};
use scenario::Report;

use crate::tests::page::{Page, crash};

const TINY: &str = "apiVersion: orrery.dev/v1\nkind: Scenario\nmetadata: {name: a}\ncluster: {nodes: 0, addons: []}\nopens: 1s\n";

pub(super) fn tiny() -> Page {
    open(Start::File(TINY.into()))
}

pub(super) fn open(start: Start) -> Page {
    let mut page = Page::open(start);
    page.file(FileCommand::Restore(page.host.boots, StoredFiles::default()));
    page.pass(300.0);
    page
}

pub(super) fn time(page: &mut Page, command: TimeCommand) {
    page.send(Command::Time(command));
    page.pass(40.0);
}

pub(super) fn create(page: &mut Page, name: &str) {
    page.finish(&format!("kubectl create configmap {name}"));
    page.pass(20.0);
}

pub(super) fn has(page: &mut Page, name: &str) -> bool {
    page.finish(&format!("kubectl get configmap {name}"));
    page.code == Some(0)
}

/// Returns a run whose branches both have `shared`. Branch 0 has `prepared`, and 1 has `improvised`.
fn forked() -> Page {
    let mut page = tiny();
    for name in ["shared", "prepared"] {
        create(&mut page, name);
    }
    time(&mut page, TimeCommand::Undo);
    create(&mut page, "improvised");
    page
}

/// Returns the results of Save as file, and of a download from All clusters.
fn run_files(page: &mut Page) -> [String; 2] {
    page.send(Command::Time(TimeCommand::Keep));
    let export = LinkCommand::Export(page.fragment.clone(), Box::new(page.stored_files.clone()));
    [LinkCommand::Save, export].map(|command| {
        page.send(Command::Link(command));
        page.saved.clone()
    })
}

pub(super) fn ways_back(mut page: Page) -> [Start; 4] {
    let [saved, exported] = run_files(&mut page).map(Start::File);
    [saved, exported, Start::Share(page.fragment.clone()), Start::Report(crash(&mut page))]
}

#[test]
fn another_branch_comes_back_and_is_replayed_only_when_needed() {
    let page = forked();
    let original = page.branches.1[0].clone();
    for start in ways_back(page) {
        let mut page = open(start);
        assert_eq!((page.branches.0, &page.branches.1[0]), (1, &original));
        assert!(page.host.run().unwrap().newest(history::BranchId(0)).is_none());

        time(&mut page, TimeCommand::Compare(Some(0)));
        page.until("the differences", |page| page.compared.is_some());
        time(&mut page, TimeCommand::Switch(0));
        assert_eq!(
            ["shared", "prepared", "improvised"].map(|name| has(&mut page, name)),
            [true, true, false]
        );
    }
}

#[test]
fn two_futures_come_back_with_their_switches() {
    let mut page = tiny();
    time(&mut page, TimeCommand::Futures(FuturesCommand::Open));
    create(&mut page, "change");
    create(&mut page, "later");
    for position in [0, 1] {
        time(&mut page, TimeCommand::Futures(FuturesCommand::Toggle(position)));
    }

    for start in ways_back(page) {
        let mut page = open(start);
        assert_eq!(page.futures.clone().unwrap().sides.map(|side| side.is_on), [true, false]);
        assert_eq!(["change", "later"].map(|name| has(&mut page, name)), [false, true]);

        time(&mut page, TimeCommand::Futures(FuturesCommand::Close));
        let other = page.branches.1.last().unwrap().id;
        time(&mut page, TimeCommand::Switch(other));
        assert_eq!(["change", "later"].map(|name| has(&mut page, name)), [true, true]);
    }
}

#[test]
fn the_review_finds_a_credential_that_colors_have_split() {
    let mut page = tiny();
    let terminal =
        "p:DB_PA|p:SSWORD=sw:::1,1,|p:ordfish42\n|".replace('|', "\u{1e}").replace(':', "\u{1f}");
    let annotations = Annotations { terminal, bookmarks: Vec::new() };
    time(&mut page, TimeCommand::Annotate { run: 1, annotations, is_edit: true });

    let [file, _] = run_files(&mut page);
    let contents = page.review(protocol::Export::RunFile(file.clone())).contents.unwrap();
    assert_eq!(contents.credentials, [i18n::t!("export-terminal-output")]);
}

#[test]
fn a_run_file_from_the_past_has_the_present_and_the_annotations_of_its_own_run() {
    let mut page = forked();
    let annotations =
        Annotations { terminal: "p\u{1f}\0\n# end\n".into(), bookmarks: vec![(0, "a".into())] };
    for (run, annotations) in [(1, annotations.clone()), (0, Annotations::default())] {
        time(&mut page, TimeCommand::Annotate { run, annotations, is_edit: false });
    }
    time(&mut page, TimeCommand::Go { branch: Some(0), at: 1 });

    for file in run_files(&mut page) {
        // This is what the command line replays.
        let log = Report::parse(&file).unwrap().log;
        assert!(log.contains("improvised") && !log.contains("prepared"), "{log}");
        assert_eq!(open(Start::File(file)).host.state.storage.annotations(), Some(&annotations));
    }
}

#[test]
fn a_run_file_has_an_edited_lecture_and_so_does_the_next_one() {
    let mut page = tiny();
    page.send(Command::Tutorial(TutorialCommand::CopyLecture { lecture: 0, title: "Mine".into() }));
    page.file(FileCommand::Restore(page.host.boots, StoredFiles::default()));
    page.pass(300.0);
    page.writes("lecture/lecture.md", "# My own words\n");
    page.file(FileCommand::Save("lecture/lecture.md".into()));

    for file in run_files(&mut page) {
        let mut page = open(Start::File(file)).reloaded();
        assert!(format!("{:?}", page.tutorial).contains("My own words"));
        assert!(!page.files.file.as_ref().unwrap().has_conflict);
        assert!(run_files(&mut page).iter().all(|file| file.contains("My own words")));
    }
}

#[test]
fn the_default_cluster_is_saved_under_the_title_of_its_notes() {
    let mut page = Page::with_files(Start::Default, StoredFiles::default());
    time(&mut page, TimeCommand::Keep);
    assert_eq!(page.saved_title, "");

    page.drop_folder(&[("talk.md", "# Week 1\n")]);
    page.pass(300.0);
    time(&mut page, TimeCommand::Keep);
    assert_eq!(page.saved_title, "Week 1");
}

#[test]
fn damaged_branches_are_refused() {
    let [file, _] = run_files(&mut forked());
    for (part, damage) in
        [("\"live\":1", "\"live\":7"), ("\"from\":[0", "\"from\":[1"), ("#+ {", "#+ ")]
    {
        let refused = Page::open(Start::File(file.replace(part, damage))).refused;
        assert!(refused.contains("branches is damaged"), "{damage}: {refused}");
    }
}

#[test]
fn only_the_user_deletes_a_branch() {
    let mut page = forked();
    for _ in 0..20 {
        create(&mut page, "again");
        time(&mut page, TimeCommand::Undo);
    }
    assert!(page.host.run().unwrap().newest(history::BranchId(0)).is_none());

    time(&mut page, TimeCommand::Delete(1));
    time(&mut page, TimeCommand::Switch(0));
    assert!(has(&mut page, "prepared"));
    assert_eq!(page.reloaded().branches.1.len(), 21);
}

#[test]
fn resetting_a_step_keeps_the_other_branches() {
    let mut page = open(Start::Lesson("self-heal".into()));
    create(&mut page, "mine");
    time(&mut page, TimeCommand::Undo);
    page.send(Command::Lesson(LessonCommand::Again));

    time(&mut page, TimeCommand::Switch(0));
    assert!(has(&mut page, "mine"));
    assert!(page.host.run().unwrap().lesson().is_some());
}
