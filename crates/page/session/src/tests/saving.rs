//! Tests input during the opening of a run, and saving runs of any length.

use std::cell::Cell;

use base::{Duration, Instant};
use protocol::{
    Clock, Command, LinkCommand, Message, Start, TerminalCommand, TerminalMessage, TimeCommand,
    TimeMessage,
};
use scenario::Report;

use crate::Host;
use crate::tests::page::{Page, running};

const EMPTY: &str =
    "apiVersion: orrery.dev/v1\nkind: Scenario\nmetadata: {name: a}\ncluster: {nodes: 0}\n";

/// Boots `start` on a slow machine, sends `commands` at once and returns the terminal's output.
fn output_of_early(start: Start, commands: Vec<Command>) -> String {
    let wall = Cell::new(0.0);
    let slow = || wall.replace(wall.get() + 10.0);
    let mut host = Host::default();
    host.handle(Command::Boot { start }, &slow, &|| 0.0);
    host.handle(Command::Clock(Clock::Pause), &slow, &|| 0.0);
    commands.into_iter().for_each(|command| host.handle(command, &slow, &|| 0.0));
    assert!(host.run().unwrap().is_fast_forwarding());
    while host.run().unwrap().is_fast_forwarding() {
        host.slice(&slow);
    }
    let printed = host.take().into_iter().filter_map(|message| match message {
        Message::Terminal(TerminalMessage::Printed { text, .. }) => Some(text),
        _ => None,
    });
    printed.collect()
}

fn run(id: u32, line: &str) -> Command {
    Command::Terminal(TerminalCommand::Run { id, line: line.into() })
}

fn time_messages(page: &mut Page, wall: f64) -> Vec<TimeMessage> {
    page.host.slice(&|| wall);
    let messages = page.host.take().into_iter().filter_map(|message| match message {
        Message::Time(message) => Some(message),
        _ => None,
    });
    messages.collect()
}

#[test]
fn early_commands_run_in_order_once_the_lesson_has_opened() {
    let line = "kubectl get deployment web -o jsonpath={.status.readyReplicas}";
    let commands = vec![run(1, "echo first"), run(2, line)];
    assert_eq!(output_of_early(Start::Lesson("self-heal".into()), commands), "first\n3");
}

#[test]
fn opening_another_run_discards_early_commands() {
    let commands = vec![run(1, "echo old"), Command::Boot { start: Start::Default }];
    assert_eq!(output_of_early(Start::Lesson("self-heal".into()), commands), "");
}

#[test]
fn a_run_that_is_saved_between_two_events_of_one_instant_replays_the_same() {
    let mut page = running();
    page.run("kubectl scale deployment web --replicas=9");
    let cluster = page.host.run.as_mut().unwrap().cluster_mut();
    let end = cluster.now() + Duration::secs(60);
    while cluster.step_before(end) && cluster.next_event() != Some(cluster.now()) {}
    assert_eq!(cluster.next_event(), Some(cluster.now()));
    page.send(Command::Time(TimeCommand::Keep));
    let mut reopened = Page::open(Start::Share(page.fragment));
    reopened.until("the replay", |page| page.repeated.is_some());
    assert_eq!(reopened.repeated.unwrap().1, Some(true));
}

#[test]
fn a_run_of_more_than_a_day_is_reported_once_and_kept_as_a_file() {
    let mut page = Page::open(Start::File(EMPTY.into()));
    page.send(Command::Clock(Clock::Pause));
    page.pass(100.0);
    let late = Instant::START + Duration::secs(24 * 3_600 + 1);
    page.host.run.as_mut().unwrap().cluster_mut().run_until(late);
    let elapsed = TimeMessage::Elapsed { unsaved_until: Some(86_401_000_000) };
    assert_eq!(time_messages(&mut page, 5_000.0), [elapsed, TimeMessage::TooLong]);
    assert_eq!(time_messages(&mut page, 10_000.0), []);

    page.run("kubectl create configmap late");
    page.send(Command::Share { from_start: false });
    assert_eq!(page.fragment, "");
    page.send(Command::Time(TimeCommand::Keep));
    assert!(Report::is_saved(&page.fragment));
    let mut reopened = Page::open(Start::Share(page.fragment));
    reopened.finish("kubectl get configmap late -o name");
    assert_eq!(reopened.terminal, "configmap/late\n");
    assert_eq!(reopened.repeated.unwrap().1, Some(true));
}

#[test]
fn a_stored_run_is_exported_as_a_file_that_opens_the_same() {
    let mut page = running();
    page.finish("kubectl create configmap kept");
    page.send(Command::Time(TimeCommand::Keep));
    let mut other = Page::open(Start::File(EMPTY.into()));
    other.send(Command::Link(LinkCommand::Export(page.fragment, Box::default())));
    let mut reopened = Page::open(Start::File(other.saved));
    reopened.finish("kubectl get configmap kept -o name");
    assert_eq!(reopened.terminal, "configmap/kept\n");
    assert_eq!(reopened.repeated.unwrap().1, Some(true));
}
