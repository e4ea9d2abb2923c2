//! Compares reloading a run of 1,000 commands with reloading one of 100, each with a running loop.
//!
//! `cargo run --package session --example reload`

use std::time::Instant;

use protocol::{
    Command, Message, Start, Subscription, TerminalCommand, TerminalMessage, TimeCommand,
    TimeMessage, View,
};
use session::{Host, Next};

const ROUNDS: usize = 5;
/// The time between two commands.
const PAUSE_MS: f64 = 1_000.0;
const LOOP: &str = "while true; do kubectl get deployment web; sleep 5; done";

fn main() {
    let runs = [100, 1_000].map(saved_run);

    // The runs take turns, so that other load on the machine slows both.
    let mut best_ms = [f64::INFINITY; 2];
    for _ in 0..ROUNDS {
        for (run, best_ms) in runs.iter().zip(&mut best_ms) {
            *best_ms = best_ms.min(reload_ms(run));
        }
    }

    let [short, long] = best_ms;
    let ratio = long / short;
    println!(
        "100 commands: {short:.0} ms. 1,000 commands: {long:.0} ms, or {ratio:.1} times as long."
    );
}

/// Returns a run of the default cluster as the browser stores it. Every other command changes it.
fn saved_run(command_count: u32) -> String {
    let mut host = Host::default();
    let mut wall_ms = 0.0;
    send(&mut host, Command::Boot { start: Start::Default }, wall_ms);

    for id in 1..=command_count {
        let line = match id {
            1 => LOOP.into(),
            _ if id % 2 == 0 => format!("kubectl create configmap c{id} --from-literal=a=b"),
            _ => "kubectl get pods".into(),
        };
        wall_ms += PAUSE_MS;
        host.slice(&|| wall_ms);
        send(&mut host, Command::Terminal(TerminalCommand::Run { id, line }), wall_ms);
    }

    send(&mut host, Command::Time(TimeCommand::Keep), wall_ms);
    let kept = host.take().into_iter().rev().find_map(|message| match message {
        Message::Time(TimeMessage::Kept { fragment, .. }) => Some(fragment),
        _ => None,
    });
    kept.expect("the host answers Keep")
}

fn send(host: &mut Host, command: Command, wall_ms: f64) {
    host.handle(command, &|| wall_ms, &|| 0.0);
    while host.slice(&|| wall_ms) == Next::Now {}
}

/// Returns how long a new host takes until it has attached the loop.
fn reload_ms(run: &str) -> f64 {
    let begun = Instant::now();
    let clock = || begun.elapsed().as_secs_f64() * 1_000.0;
    let mut host = Host::default();
    host.handle(Command::Boot { start: Start::Share(run.into()) }, &clock, &|| 0.0);
    let views = vec![Subscription::new(View::Cluster, None)];
    host.handle(Command::Subscribe(views), &clock, &|| 0.0);

    loop {
        host.slice(&clock);
        for message in host.take() {
            if let Message::Terminal(TerminalMessage::Attached(commands)) = message {
                assert_eq!(commands.len(), 1, "the loop is still running");
                return clock();
            }
        }
    }
}
