//! Compares a run of 1,000 commands with one of 100, for a reload and for the credential check.
//!
//! `cargo run --package session --example long_run`

use std::time::Instant;

use protocol::{
    Command, Export, LinkChoices, LinkCommand, Message, Start, Subscription, TerminalCommand,
    TerminalMessage, TimeCommand, TimeMessage, View,
};
use session::{Host, Next};

const ROUNDS: usize = 5;
/// The time between two commands.
const PAUSE_MS: f64 = 1_000.0;
const LOOP: &str = "while true; do kubectl get deployment web; sleep 5; done";

/// A run of the default cluster, in which a loop is still running.
struct LongRun {
    host: Host,
    wall_ms: f64,
    secret_count: usize,
    /// The run as the browser stores it.
    stored: String,
}

fn main() {
    let mut runs = [100, 1_000].map(LongRun::new);
    compare("Reload", &mut runs, reload_ms);
    compare("Credential check", &mut runs, check_ms);
}

fn compare(name: &str, runs: &mut [LongRun; 2], measure_ms: fn(&mut LongRun) -> f64) {
    // The runs take turns, so that other load on the machine slows both.
    let mut best_ms = [f64::INFINITY; 2];
    for _ in 0..ROUNDS {
        for (run, best_ms) in runs.iter_mut().zip(&mut best_ms) {
            *best_ms = best_ms.min(measure_ms(run));
        }
    }

    let [short, long] = best_ms;
    let ratio = long / short;
    println!("{name}: {short:.0} ms and {long:.0} ms, or {ratio:.1} times as long.");
}

impl LongRun {
    fn new(command_count: u32) -> LongRun {
        let mut host = Host::default();
        let mut wall_ms = 0.0;
        send(&mut host, Command::Boot { start: Start::Default }, wall_ms);

        for id in 1..=command_count {
            // The values share their beginning, which is the search's worst case.
            let line = match id % 4 {
                _ if id == 1 => LOOP.into(),
                1 => format!("kubectl create configmap c{id} --from-literal=color=blue"),
                2 => format!("P=Vq7xLm92Tz{id:04}"),
                3 => format!("kubectl create secret generic s{id} --from-literal=login=$P"),
                _ => "kubectl get pods".into(),
            };
            wall_ms += PAUSE_MS;
            host.slice(&|| wall_ms);
            send(&mut host, Command::Terminal(TerminalCommand::Run { id, line }), wall_ms);
        }

        send(&mut host, Command::Time(TimeCommand::Keep), wall_ms);
        let stored = host.take().into_iter().rev().find_map(|message| match message {
            Message::Time(TimeMessage::Kept { fragment, .. }) => Some(fragment),
            _ => None,
        });
        let stored = stored.expect("the host answers Keep");
        LongRun { host, wall_ms, secret_count: command_count as usize / 4, stored }
    }
}

fn send(host: &mut Host, command: Command, wall_ms: f64) {
    host.handle(command, &|| wall_ms, &|| 0.0);
    while host.slice(&|| wall_ms) == Next::Now {}
}

/// Returns how long a new host takes until it has attached the loop.
fn reload_ms(run: &mut LongRun) -> f64 {
    let begun = Instant::now();
    let clock = || begun.elapsed().as_secs_f64() * 1_000.0;
    let mut host = Host::default();
    host.handle(Command::Boot { start: Start::Share(run.stored.clone()) }, &clock, &|| 0.0);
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

/// Returns how long the review of the run's file takes.
fn check_ms(run: &mut LongRun) -> f64 {
    send(&mut run.host, Command::Link(LinkCommand::Save), run.wall_ms);
    let file = run.host.take().into_iter().find_map(|message| match message {
        Message::Saved { text } => Some(text),
        _ => None,
    });
    let export = Export::RunFile(file.expect("the host answers Save"));

    let begun = Instant::now();
    let review = LinkCommand::Review { id: 1, export, choices: LinkChoices::default() };
    send(&mut run.host, Command::Link(review), run.wall_ms);
    let elapsed_ms = begun.elapsed().as_secs_f64() * 1_000.0;

    let contents = run.host.take().into_iter().find_map(|message| match message {
        Message::Review(review) => review.contents,
        _ => None,
    });
    let places = contents.expect("the file can be read").credentials;
    let secrets = places.iter().filter(|place| place.starts_with("Secret "));
    assert_eq!(secrets.count(), run.secret_count);
    elapsed_ms
}
