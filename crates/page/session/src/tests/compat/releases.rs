//! Each command keeps the rules of the release that it was entered in, however its run is saved.

use base::{Duration, Instant};
use cluster::{Command as Input, CommandOutcome, Entry, write_log};
use grading::Submission;
use protocol::{Command, Start, TimeCommand};
use scenario::{Fragment, LessonProgress, Origin, Replayer, Report, Share, parse_fragment};

use crate::tests::classroom::{grade, submit};
use crate::tests::page::Page;

/// A line that succeeds only before `Change::DrainFlags`.
const DRAIN: &str =
    "kubectl drain node-1 --delete-local-data --ignore-daemonsets --force --dry-run=client";
const PLAYGROUND: &str = "apiVersion: orrery.dev/v1\nkind: Scenario\nmetadata: {name: a}\n";
/// A lesson's progress as releases up to 5 wrote it.
const PROGRESS: &str = "0 20000000 - - - -";

/// Returns a run that entered [`DRAIN`] once for each exit code, two seconds apart.
fn saved(origin: Origin, progress: Option<&str>, codes: &[i32]) -> Share {
    let entry = |index: usize| Entry {
        at: Instant::START + Duration::secs(60 + 2 * index as i64),
        command: Input::Terminal(DRAIN.into()),
    };
    let log: Vec<Entry> = (0..codes.len()).map(entry).collect();
    let outcome = |code: &i32| CommandOutcome { status: Some(*code), objects: 0 };

    Share {
        log: write_log(&log).into(),
        moment: Some(Duration::secs(80)),
        trace: Some(1),
        outcomes: codes.iter().map(outcome).collect(),
        standing: progress.and_then(LessonProgress::parse),
        ..Share::new(origin)
    }
}

fn lesson(progress: Option<&str>, codes: &[i32]) -> Share {
    saved(Origin::Lesson("self-heal".into()), progress, codes)
}

fn playground(progress: Option<&str>, codes: &[i32]) -> Share {
    saved(Origin::File(PLAYGROUND.into()), progress, codes)
}

/// Opens a run, and checks that each command has its recorded outcome.
#[track_caller]
fn open(fragment: String) -> Page {
    let mut page = Page::open(Start::Share(fragment));
    page.finish("true");
    assert_eq!(page.differences, [""; 0]);
    page
}

fn releases(share: &Share) -> String {
    share.standing.as_ref().expect("a run has its releases").releases.to_string()
}

fn linked(fragment: &str) -> Share {
    let link = fragment.lines().next().unwrap();
    let Ok(Fragment::Share(share)) = parse_fragment(link) else { panic!("{fragment}") };
    *share
}

/// Continues a run, and checks the releases of its link, its stored run and its crash report.
#[track_caller]
fn check(share: &Share, expected: &str) {
    let mut page = open(share.to_fragment());
    page.finish(DRAIN);
    assert_eq!(page.code, Some(1));

    for command in [Command::Share { from_start: false }, Command::Time(TimeCommand::Keep)] {
        page.send(command);
        assert_eq!(releases(&linked(&page.fragment)), expected);
        open(page.fragment.clone());
    }
    let report = Report::parse(&page.record.report("dev", "stopped").write()).unwrap();
    assert_eq!(releases(&report.to_share()), expected);
}

#[test]
fn a_run_without_a_number_is_recognized_by_its_form() {
    check(&lesson(Some(PROGRESS), &[0, 0]), "r5:2,7");
    check(&lesson(None, &[1]), "r6:1,7");
    check(&playground(None, &[0]), "r5:1,7");
}

#[test]
fn release_6_counted_the_commands_of_earlier_ones() {
    check(&lesson(Some("0 20000000 - - - - - 0 0 - - 1"), &[0, 1]), "r5:1,6:2,7");
    check(&playground(Some("0 0 - - - - - 0 0 - - 0"), &[1]), "r6:1,7");
}

#[test]
fn a_run_of_this_release_records_one_number() {
    check(&playground(Some("r7"), &[1]), "r7");
}

#[test]
fn a_run_of_a_later_release_gets_the_current_rules() {
    check(&playground(Some("r5:1,900 later fields"), &[0, 1]), "r5:1,900:2,7");
}

#[test]
fn a_link_for_other_people_has_the_releases_but_no_progress() {
    let mut page = open(lesson(Some(PROGRESS), &[0]).to_fragment());
    page.send(Command::Share { from_start: false });
    assert_eq!(linked(&page.fragment).standing.unwrap().to_string(), "r5:1,7");
}

#[test]
fn a_submission_records_its_releases_and_is_replayed_by_them() {
    let mut page = open(lesson(Some(PROGRESS), &[0]).to_fragment());
    page.finish(DRAIN);
    let mut submission = Submission::read_all(&submit(&mut page, "Ann")).remove(0).unwrap();
    assert_eq!(releases(&linked(&submission.link)), "r5:1,7");

    submission.build = "0.9.0+other".into();
    let notes = grade(&submission.to_code()).all[0].notes.join(" ");
    assert!(!notes.contains("Command"), "{notes}");
}

#[test]
fn each_branch_has_its_own_releases() {
    for share in [lesson(Some(PROGRESS), &[0, 0, 0]), playground(None, &[0, 0, 0])] {
        let mut page = open(share.to_fragment());
        page.send(Command::Time(TimeCommand::Go { branch: None, at: 61_000_000 }));
        page.pass(500.0);
        page.finish(&format!("kubectl create configmap new; {DRAIN}"));
        assert_eq!(page.code, Some(1));

        page.send(Command::Time(TimeCommand::Keep));
        assert_eq!(releases(&linked(&page.fragment)), "r5:1,7");
        assert!(page.fragment.contains(r#""releases":"r5:3,7""#), "{}", page.fragment);
        open(page.fragment.clone());
    }
}

#[test]
fn the_command_line_replays_each_command_in_its_release() {
    let share = playground(Some("r5:1,7"), &[0, 1]);
    let (scenario, (log, _)) = (share.scenario().unwrap(), share.run().unwrap());
    let seen = Report::of(&share, "old").unwrap().seen;

    let mut differences = None;
    scenario::replay(&scenario, &log, Replayer::new(&share), Duration::secs(80), seen, &mut |at| {
        differences = Some(at.verification.differences)
    })
    .unwrap();
    assert_eq!(differences, Some(Vec::new()));
}
