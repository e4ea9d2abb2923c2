//! Tests Ctrl-C in a session that is attached to a container.

use base::Duration;
use cluster::{Command, Config};

use crate::terminal::Terminal;

/// Runs a command, waits a while, and returns the output and whether a session ended.
fn send(terminal: &mut Terminal, command: Command) -> (String, bool) {
    terminal.cluster.command(command);
    terminal.cluster.run_for(Duration::secs(10));

    let printed = terminal.cluster.take_printed();
    let text = printed.iter().map(|output| output.text.as_str()).collect();
    (text, printed.iter().any(|output| output.done.is_some()))
}

fn attach(program: &str) -> (Terminal, usize) {
    let mut terminal = Terminal::new(Config { nodes: 1, ..Config::default() });
    let session = terminal.cluster.sessions();
    let line = format!("kubectl run box -it --rm --restart=Never --image=busybox -- {program}");
    send(&mut terminal, Command::Terminal(line.into()));
    (terminal, session)
}

#[test]
fn the_main_process_ends_and_its_pod_is_deleted() {
    let (mut terminal, session) = attach("ping 127.0.0.1");
    let (text, has_ended) = send(&mut terminal, Command::Interrupt(session));
    assert!(has_ended && text.contains("pod \"box\" deleted"), "{text}");
    terminal.fails("kubectl get pod box", "NotFound");
}

#[test]
fn a_shell_outlives_its_program_and_ends_at_its_prompt() {
    let (mut terminal, session) = attach("sh");
    send(&mut terminal, Command::Input { session, text: "sleep 600\n".into() });
    let (text, has_ended) = send(&mut terminal, Command::Interrupt(session));
    assert!(!has_ended && text.ends_with("# "), "{text}");

    let (text, has_ended) = send(&mut terminal, Command::Interrupt(session));
    assert!(has_ended && text.contains("pod \"box\" deleted"), "{text}");
    terminal.fails("kubectl get pod box", "NotFound");
}
