//! Files go from the editor to the terminal and back.

use protocol::{Ask, Command, EditorCommand, Start};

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
fn what_vi_has_opened_comes_back_changed() {
    let mut page = running();
    page.finish("mkdir app && cd app && echo one > note.txt");
    assert!(page.prints("vi note.txt").contains("is open in the editor"));
    assert_eq!(page.edited, "one\n");
    page.writes("app/note.txt", "two\n");
    assert_eq!(page.prints("cat *"), "two\n");
    // What the terminal writes later is not undone by a text that has not changed since.
    page.finish("echo three > note.txt");
    assert_eq!(page.prints("cat note.txt"), "three\n");
}

#[test]
fn a_file_of_the_editor_is_applied_by_its_name_and_lies_in_the_link() {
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
fn a_file_of_the_terminal_is_not_written_over_by_a_namesake() {
    let mut page = running();
    page.finish("echo mine > web.yaml");
    page.writes("web.yaml", "from yesterday\n");
    assert_eq!(page.prints("cat web.yaml"), "mine\n");
}
