//! Opens links, and compares their transcripts with what the senders saw.

use protocol::{Command, Fault, LessonCommand, LinkCommand, Start, TerminalCommand, TimeCommand};

use super::*;
use crate::tests::page::{Page, running};

const START: &str = "# Commands that led to this cluster\n";
const END: &str = "# End of the replayed commands\n";

fn opened(start: Start) -> Page {
    let mut page = Page::open(start);
    page.until("the run has opened", |page| !page.host.is_opening());
    page
}

fn recipient(sender: &mut Page) -> Page {
    sender.send(Command::Share { from_start: false });
    opened(Start::Share(sender.fragment.clone()))
}

/// Runs commands, and returns them with their output.
fn session(page: &mut Page, lines: &[&str]) -> String {
    lines.iter().map(|line| format!("$ {line}\n{}", page.prints(line))).collect()
}

#[test]
fn a_link_and_its_file_show_every_command_with_the_senders_output() {
    let mut sender = running();
    let seen = session(
        &mut sender,
        &[
            "kubectl create deployment shop --image=ngnix",
            "sleep 3; kubectl get pods -o wide",
            "kubectl describe deployment shop",
            "kubectl logs deployment/web",
            "kubectl get pdos",
            "echo 'unterminated",
        ],
    );

    let by_link = recipient(&mut sender);
    let by_file = opened(Start::File(sender.shared_file.clone().unwrap()));
    for page in [by_link, by_file] {
        assert_eq!(page.transcript(), format!("{START}{seen}{END}"));
    }
}

#[test]
fn an_apply_and_a_fault_keep_their_places() {
    let mut sender = running();
    let yaml = "{apiVersion: v1, kind: ConfigMap, metadata: {name: a}}".into();
    sender.send(Command::Apply { yaml });
    sender.pass(200.0);
    sender.send(Command::Fault(Fault::Unplug("part/kube-scheduler".into())));

    let steps = "$ kubectl apply -f -\nconfigmap/a created\n# kube-scheduler was unplugged.\n";
    assert_eq!(recipient(&mut sender).transcript(), format!("{START}{steps}{END}"));
}

#[test]
fn typed_input_is_shown_unless_it_was_hidden() {
    let mut sender = running();
    sender.run("read name; read -s word");
    for text in ["kim\n", "swordfish\n"] {
        sender.pass(200.0);
        sender.send(Command::Terminal(TerminalCommand::Input { id: 1, text: text.into() }));
    }
    sender.pass(200.0);

    let transcript = recipient(&mut sender).transcript();
    assert!(transcript.contains("kim\n") && !transcript.contains("swordfish"), "{transcript}");
}

#[test]
fn an_answers_commands_follow_the_askers() {
    let mut asker = running();
    let asked = session(&mut asker, &["kubectl get service shop"]);
    asker.send(Command::Link(LinkCommand::Ask { asks: "Why?".into(), about: None }));

    let mut colleague = opened(Start::Share(asker.fragment.clone()));
    let answered = session(&mut colleague, &["kubectl create service clusterip shop --tcp=80"]);
    colleague.send(Command::Link(LinkCommand::Answer { says: "So.".into(), by: String::new() }));

    let mut asker = opened(Start::Share(colleague.fragment.clone()));
    asker.until("the comparison", |page| page.compared.is_some());
    let expected = format!("{START}{asked}# Commands of the answer\n{answered}{END}");
    assert_eq!(asker.transcript(), expected);
}

#[test]
fn a_long_transcript_keeps_its_end_and_says_what_is_left_out() {
    let mut sender = running();
    for number in 0..ENTRIES_MAX + 2 {
        sender.finish(&format!("echo {number}"));
    }
    let transcript = recipient(&mut sender).transcript();
    let start = format!("{START}# 2 earlier commands ran too, but aren't shown\n$ echo 2\n");
    assert!(transcript.starts_with(&start), "{transcript}");

    for _ in 0..20 {
        sender.finish("seq 10000 19999");
    }
    let transcript = recipient(&mut sender).transcript();
    assert!(transcript.len() < BYTES_MAX + 200);
    assert!(transcript.contains("$ seq 10000 19999\n[7270 earlier lines aren't shown]\n17270\n"));
    assert!(transcript.ends_with(&format!("19999\n{END}")));
}

#[test]
fn the_problems_of_an_earlier_time_are_not_made_up() {
    let mut sender = running();
    sender.prints("problems");
    assert!(recipient(&mut sender).transcript().contains(t!("problems-not-replayed")));
}

#[test]
fn a_saved_run_has_its_own_output_unless_it_was_saved_while_its_link_opened() {
    let mut sender = running();
    sender.prints("echo hello");
    sender.send(Command::Share { from_start: false });

    let mut page = Page::open(Start::Share(sender.fragment.clone()));
    let saved = |page: &mut Page| {
        let (run, annotations) = (page.host.state.run_number, Default::default());
        page.send(Command::Time(TimeCommand::Annotate { run, annotations, is_edit: false }));
        page.send(Command::Time(TimeCommand::Keep));
        opened(Start::Share(page.fragment.clone())).transcript()
    };
    assert!(saved(&mut page).contains("hello"));

    page.until("the run has opened", |page| !page.host.is_opening());
    assert_eq!(saved(&mut page), "");
}

#[test]
fn a_lessons_solutions_are_not_listed_when_a_step_opens() {
    let mut page = opened(Start::Share("#lesson/self-heal/2".into()));
    page.send(Command::Lesson(LessonCommand::Skip));
    page.until("the next step", |page| !page.host.is_opening());
    assert_eq!(page.transcript(), "");
}

#[test]
fn a_link_of_the_first_release_shows_what_it_recorded() {
    let links = include_str!("../../../../../../tests/compat/talks.txt");
    let transcript = opened(Start::Share(links.lines().nth(1).unwrap().into())).transcript();
    assert!(transcript.contains("# Commands of the answer\n$ kubectl"), "{transcript}");
}
