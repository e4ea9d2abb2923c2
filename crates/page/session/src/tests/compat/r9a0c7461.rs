//! Opens the links and files that the build of commit 9a0c7461 saved. See `tests/compat/README.md`.

use protocol::{Address, Command, Export, Mode, Start, StoredFiles, TimeCommand};

use super::{check, find_link, whole};
use crate::tests::page::Page;

const LINKS: &str = include_str!("../../../../../../tests/compat/9a0c7461/links.txt");
const RUN: &str = include_str!("../../../../../../tests/compat/9a0c7461/branches-run.txt");
const ADDRESSES: &str = include_str!("../../../../../../tests/compat/9a0c7461/addresses.txt");

#[test]
fn a_run_file_keeps_its_other_branch() {
    let command = "kubectl get configmap kept undone --ignore-not-found -o name";
    let mut page = whole(Start::File(RUN.into()));
    check(&mut page, command, "configmap/kept");

    page.send(Command::Time(TimeCommand::Switch(0)));
    page.until("the first branch is live", |page| page.branches.0 == 0);
    assert_eq!(page.notice, "");
    check(&mut page, command, "configmap/undone");
}

#[test]
fn hidden_input_is_replayed_and_stays_hidden() {
    let link = find_link(LINKS, "hidden-input");
    for start in [Start::Share(link.clone()), Start::File(RUN.into())] {
        let mut page = whole(start);
        assert!(!page.terminal.contains("not-a-real-one"));
        check(&mut page, "kubectl get configmap word -o jsonpath={.data.length}", "14");
    }

    let contents = Page::default().review(Export::Link(link)).contents;
    assert_eq!(contents.expect("it can be read").credentials, ["Input at a password prompt"]);
}

#[test]
fn a_link_opens_its_notes() {
    let link = find_link(LINKS, "notes");
    let mut page = Page::with_files(Start::Share(link), StoredFiles::default());
    page.until("the notes are open", |page| {
        format!("{:?}", page.tutorial).contains("The tide turns twice a day.")
    });
}

#[test]
fn an_address_keeps_its_mode_and_its_run() {
    for (name, mode, run) in [
        ("present", Mode::Present, String::new()),
        ("learn", Mode::Lessons, String::new()),
        ("learn-lesson", Mode::Lessons, "#lesson/job".into()),
        ("slide", Mode::Slide(1), find_link(LINKS, "notes")),
    ] {
        assert_eq!(Address::parse(&find_link(ADDRESSES, name)), Address { run, mode: Some(mode) });
    }
}
