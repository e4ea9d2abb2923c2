//! Tests that the terminal gets its running commands back, however their run is reopened.

use protocol::{Command, FileCommand, Reads, Start, TerminalCommand, TimeCommand};

use super::tests::{create, has, open, time, tiny, ways_back};
use crate::tests::page::{Page, running};

const LOOP: &str = "i=0; while true; do i=$((i+1)); echo tick $i; sleep 1; done";

impl Page {
    /// Enters a command that keeps running.
    pub(super) fn start(&mut self, id: u32, line: &str) {
        self.running.insert(id, line.into());
        self.send(Command::Terminal(TerminalCommand::Run { id, line: line.into() }));
    }

    pub(super) fn interrupt(&mut self, id: u32) {
        self.send(Command::Terminal(TerminalCommand::Interrupt { id }));
    }
}

/// Calls `check` with each way to reopen a run in which `line` has run for a moment.
fn check_reopened(line: &str, check: impl Fn(&mut Page)) {
    let mut page = tiny();
    page.start(1, line);
    page.pass(1_200.0);
    let log = page.host.run().unwrap().live().log().to_vec();
    page.send(Command::Share { from_start: false });
    let link = Start::Share(page.fragment.clone());

    for start in ways_back(page).into_iter().chain([link]) {
        let mut page = open(start);
        page.send(Command::Clock(protocol::Clock::Play));
        let lines: Vec<&str> = page.attached.iter().map(|command| command.line.as_str()).collect();
        assert_eq!(lines, [line]);
        assert_eq!(page.host.run().unwrap().live().log(), log, "attaching changes nothing");
        check(&mut page);
    }
}

#[test]
fn a_loop_prints_on_until_it_is_interrupted_for_good() {
    check_reopened(LOOP, |page| {
        assert_eq!(page.attached[0].text, "tick 1\ntick 2\n");
        page.until("more output", |page| !page.terminal.is_empty());
        assert_eq!(page.terminal, "tick 3\n");

        page.interrupt(page.attached[0].id);
        assert_eq!(page.code, Some(130));
        assert_eq!(page.reloaded().attached, []);
    });
}

#[test]
fn a_command_that_was_silent_reports_its_end() {
    check_reopened("sleep 3; kubectl create configmap late; echo done", |page| {
        page.until("the end", |page| page.code.is_some());
        assert_eq!(page.terminal, "configmap/late created\ndone\n");
    });
}

#[test]
fn a_watch_reports_later_changes() {
    check_reopened("kubectl get configmaps --watch -o name", |page| {
        create(page, "new");
        page.until("the change", |page| page.terminal.contains("configmap/new\n"));
    });
}

#[test]
fn a_background_job_prints_on() {
    check_reopened("sleep 3 && echo late &", |page| {
        assert!(page.attached[0].is_background);
        page.until("the job's output", |page| page.terminal == "late\n");
    });
}

#[test]
fn a_question_takes_its_answer() {
    check_reopened("read -s word; echo got $word", |page| {
        let id = page.attached[0].id;
        assert_eq!(page.attached[0].reads, Some(Reads::HiddenAnswer));
        page.send(Command::Terminal(TerminalCommand::Input { id, text: "it\n".into() }));
        page.until("the answer", |page| page.terminal.contains("got it"));
    });
}

#[test]
fn a_shell_in_a_pod_takes_further_commands() {
    let mut page = running();
    page.start(1, "kubectl exec -it deployment/web -- sh");
    page.until("the prompt", |page| page.terminal.ends_with("# "));

    let mut page = page.reloaded();
    let shell = page.attached[0].clone();
    assert!(shell.reads == Some(Reads::Commands) && shell.text.ends_with("# "), "{shell:?}");
    let input = TerminalCommand::Input { id: shell.id, text: "hostname\n".into() };
    page.send(Command::Terminal(input));
    page.until("the Pod's name", |page| page.terminal.contains("web-"));
}

#[test]
fn a_line_typed_during_the_replay_runs_only_if_no_session_could_be_meant() {
    for (line, is_refused) in [("kubectl exec -it deployment/web -- sh", true), (LOOP, false)] {
        let mut page = running();
        page.start(1, line);
        page.pass(1_200.0);
        page.send(Command::Time(TimeCommand::Keep));

        let mut page = Page::open(Start::Share(page.fragment.clone()));
        assert!(page.host.is_replaying());
        page.start(2, "kubectl create configmap early");
        page.until("the line's end", |page| page.code.is_some());

        assert_eq!(page.terminal.contains("didn't run"), is_refused, "{}", page.terminal);
        assert_eq!(has(&mut page, "early"), !is_refused);
    }
}

#[test]
fn a_command_that_waits_for_its_editor_goes_on_when_that_exits() {
    let mut page = tiny();
    page.start(1, "vim notes.txt; kubectl create configmap after");
    page.pass(300.0);

    let mut page = page.reloaded();
    page.file(FileCommand::Close("notes.txt".into()));
    page.until("the end", |page| page.running.is_empty());
    assert!(has(&mut page, "after"));
}

#[test]
fn a_branch_brings_its_commands_back() {
    let mut page = tiny();
    create(&mut page, "first");
    page.start(2, LOOP);
    time(&mut page, TimeCommand::Undo);
    assert_eq!(page.running.len(), 0);

    time(&mut page, TimeCommand::Redo);
    assert_eq!(page.running.values().collect::<Vec<_>>(), [LOOP]);
}

#[test]
fn a_scenarios_own_command_stays_hidden() {
    let scenario = "
apiVersion: orrery.dev/v1
kind: Scenario
metadata: {name: a}
cluster: {nodes: 0, addons: []}
opens: 5s
timeline:
- {at: 1s, run: sleep 100}
";
    let page = open(Start::File(scenario.into()));
    assert!(page.host.run().unwrap().cluster().has_running_commands(), "{}", page.refused);
    assert_eq!(page.attached, []);
}
