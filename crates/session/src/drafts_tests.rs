//! Tests of sharing files between the editor and the terminal.

use protocol::{Ask, Command, EditorCommand, Start, TerminalCommand};

use crate::host_tests::{Page, running};

impl Page {
    fn writes(&mut self, name: &str, text: &str) {
        let ask = Ask::Files(vec![(name.into(), text.into())]);
        self.host.answer(EditorCommand { number: 1, ask });
    }

    fn prints(&mut self, line: &str) -> &str {
        self.finish(line);
        &self.terminal
    }

    fn entries(&self) -> usize {
        self.host.run().map_or(0, |run| run.cluster.log().len())
    }
}

#[test]
fn edits_to_a_file_opened_with_nano_reach_the_terminal() {
    let mut page = running();
    page.finish("mkdir app && cd app && echo one > note.txt");
    assert!(page.prints("nano note.txt").contains("is open in the editor"));
    assert_eq!(page.edited, "one\n");
    page.writes("app/note.txt", "two\n");
    assert_eq!(page.prints("cat *"), "two\n");
    // An unchanged editor file doesn't overwrite a later write from the terminal.
    page.finish("echo three > note.txt");
    assert_eq!(page.prints("cat note.txt"), "three\n");
}

#[test]
fn an_editor_file_can_be_applied_by_name_and_is_saved_in_links() {
    let mut page = running();
    page.writes("team.yaml", "{apiVersion: v1, kind: Namespace, metadata: {name: team}}");
    let before = page.entries();
    page.finish("kubectl get namespaces");
    assert!(page.entries() <= before + 1, "a file that no line names is no part of the run");
    assert_eq!(page.prints("kubectl apply -f ./team.yaml"), "namespace/team created\n");

    page.send(Command::Share { from_start: false });
    let mut other = Page::open(Start::Share(page.fragment.clone()));
    other.until("the end of the link", |other| other.repeated.is_some());
    assert!(other.prints("kubectl get namespace team").contains("Active"));
}

#[test]
fn an_editor_file_does_not_overwrite_a_terminal_file() {
    let mut page = running();
    page.finish("echo mine > web.yaml");
    page.writes("web.yaml", "from yesterday\n");
    assert_eq!(page.prints("cat web.yaml"), "mine\n");
}

#[test]
fn a_file_from_another_cluster_does_not_overwrite_a_resumed_one() {
    let mut page = running();
    page.writes("web.yaml", "first lesson\n");
    assert_eq!(page.prints("cat web.yaml"), "first lesson\n");
    page.send(Command::Share { from_start: false });
    let first = Start::Share(page.fragment.clone());

    page.send(Command::Boot { start: Start::Default });
    page.writes("web.yaml", "second lesson\n");
    page.send(Command::Boot { start: first });
    page.until("the end of the link", |page| page.repeated.is_some());
    assert_eq!(page.prints("cat web.yaml"), "first lesson\n");
    page.writes("web.yaml", "edited\n");
    assert_eq!(page.prints("cat web.yaml"), "edited\n");
}

#[test]
fn a_starter_file_can_be_edited_and_is_there_after_a_replay() {
    let file = "apiVersion: orrery.dev/v1\nkind: Scenario\nmetadata: {name: x}\n\
                files: {note.txt: \"one\\n\", base/note.txt: \"two\\n\"}\n";
    let mut page = Page::open(Start::File(file.into()));
    page.pass(2_000.0);
    assert_eq!(page.prints("cat note.txt base/*"), "one\ntwo\n");
    page.finish("nano base/note.txt");
    assert_eq!(page.edited, "two\n");
    page.writes("base/note.txt", "three\n");
    assert_eq!(page.prints("cat base/note.txt"), "three\n");

    page.send(Command::Share { from_start: false });
    let mut other = Page::open(Start::Share(page.fragment.clone()));
    other.until("the end of the link", |other| other.repeated.is_some());
    assert_eq!(other.prints("cat note.txt base/note.txt"), "one\nthree\n");
}

#[test]
fn vi_waits_until_its_editor_closes() {
    let mut page = running();
    let line = "echo one > note.txt; vi note.txt && cat note.txt".into();
    page.send(Command::Terminal(TerminalCommand::Run { id: 900, line }));
    page.pass(10_000.0);
    assert_eq!(page.edited, "one\n");
    assert!(page.terminal.ends_with("note.txt is open in the editor.\n"), "{}", page.terminal);
    let (name, text) = ("note.txt".into(), "two\n".into());
    page.send(Command::Terminal(TerminalCommand::Save { name, text }));
    page.send(Command::Terminal(TerminalCommand::CloseEditor { id: 900 }));
    assert!(page.terminal.ends_with("editor.\ntwo\n"), "{}", page.terminal);
}
