//! Checks that the terminal's kubectl sends and prints what the real one does.
//!
//! Before each command of the tour that can write, the cluster is forked twice: once for the terminal,
//! and once for a server that the real kubectl talks to. Both clients therefore see the same names,
//! UIDs and versions, however slow the machine is. [`normalize`] has all that is ignored.
//!
//! A command that ends in `# since 1.34` isn't compared with an older kubectl. `TOUR=word` selects
//! the commands that contain that word.

mod clients;
mod normalize;

use std::collections::BTreeSet;

use cluster::{Cluster, Invocation};
use scenario::Script;

use clients::{RealKubectl, run_in_terminal};
use normalize::Behavior;

/// The scripts in `tests/`.
const TOURS: [&str; 2] = ["tour.md", "tour-writes.md"];

/// The real kubectl's commands, each before a colon.
const REAL_COMMANDS: &str =
    include_str!("../../../workstation/kubectl/src/commands/unsupported/real_flags.txt");

/// The commands that write nothing to a cluster, with their subcommands.
const READING: &str = "api-resources,api-versions,apply view-last-applied,cluster-info,completion,\
    config,describe,events,explain,get,kustomize,logs,port-forward,proxy,rollout history,\
    rollout status,top,version,wait";
/// The commands that only have subcommands.
const GROUPS: &str = "auth,certificate,create secret,create service,rollout,set";
/// The commands that write, and that the terminal refuses as not simulated.
const NOT_SIMULATED: &str = "apply edit-last-applied,auth reconcile";

/// The results of the comparisons so far.
#[derive(Default)]
struct Tally {
    commands: usize,
    requests: usize,
    skipped: usize,
    differences: Vec<String>,
}

#[test]
#[ignore = "needs kubectl; `cargo xtask test` runs it when that is there"]
fn both_clients_send_and_print_the_same() {
    let real = RealKubectl::new();
    let filter = std::env::var("TOUR").unwrap_or_default();

    let mut tally = Tally::default();
    for tour in TOURS.map(read_tour) {
        let script = Script::parse("tour", &tour).expect("the tour is a script");
        real.write_files(&script.files);
        let played = script.play_with(&mut |cluster, line| {
            if writing_command(line).is_some() && line.contains(&filter) {
                compare(&real, cluster, line, &mut tally);
            }
        });
        played.expect("the tour's cluster starts");
    }

    let Tally { commands, requests, skipped, differences } = tally;
    eprintln!(
        "compared {commands} commands and {requests} requests with kubectl 1.{}, and skipped \
         {skipped} commands that need a later one",
        real.minor_version
    );
    assert!(commands > 0, "no command of the tour contains {filter:?}");
    assert!(
        differences.is_empty(),
        "{} commands differ (- real, + simulated)\n\n{}",
        differences.len(),
        differences.join("\n")
    );
}

#[test]
fn the_tour_has_every_command_that_writes() {
    let tours = TOURS.map(read_tour).concat();
    let toured: BTreeSet<&str> =
        tours.lines().filter_map(|line| writing_command(line.strip_prefix("$ ")?)).collect();

    let is_exempt = |name: &str| [GROUPS, NOT_SIMULATED].iter().any(|list| is_in(list, name));
    let missing: Vec<&str> = real_commands()
        .filter(|name| !is_reading(name) && !is_exempt(name) && !toured.contains(name))
        .collect();
    assert!(missing.is_empty(), "add these commands to tests/tour-writes.md: {missing:?}");
}

fn read_tour(name: &str) -> String {
    let path = format!("{}/../../tests/{name}", env!("CARGO_MANIFEST_DIR"));
    std::fs::read_to_string(&path).expect(&path)
}

fn compare(real: &RealKubectl, cluster: &Cluster, line: &str, tally: &mut Tally) {
    let since = line.split_once("# since 1.").map(|(_, minor)| minor.parse().expect(line));
    if since.is_some_and(|minor: u32| real.minor_version < minor) {
        tally.skipped += 1;
        return;
    }

    let expected = Behavior::of(line, &real.run(cluster, line), real.minor_version);
    let actual = Behavior::of(line, &run_in_terminal(cluster, line), real.minor_version);
    tally.commands += 1;
    tally.requests += expected.requests.len();

    let mut text = differing_lines("request", &expected.requests, &actual.requests);
    text += &differing_lines("output", &expected.output, &actual.output);
    if expected.exit_code != actual.exit_code {
        text += &format!("  exit code - {} + {}\n", expected.exit_code, actual.exit_code);
    }
    if !text.is_empty() {
        tally.differences.push(format!("$ {line}\n{text}"));
    }
}

/// Lists the lines that only one side has, or all if only their order or number differs.
fn differing_lines(label: &str, expected: &[String], actual: &[String]) -> String {
    if expected == actual {
        return String::new();
    }

    let mut text = String::new();
    for (sign, own, other) in [('-', expected, actual), ('+', actual, expected)] {
        for line in own.iter().filter(|line| !other.contains(line)) {
            text += &format!("  {label} {sign} {line}\n");
        }
    }
    if text.is_empty() {
        text = format!("  {label} - {expected:?}\n  {label} + {actual:?}\n");
    }
    text
}

/// Returns the name of a line's first kubectl command that can write, such as `set image`.
fn writing_command(line: &str) -> Option<&'static str> {
    let invocations = Invocation::all_in(line);
    invocations.iter().filter(|invocation| invocation.is_kubectl()).find_map(|invocation| {
        let words = format!("{} {} ", invocation.verb, invocation.operands.join(" "));
        let names = real_commands().filter(|name| words.starts_with(&format!("{name} ")));
        names.max_by_key(|name| name.len()).filter(|name| !is_reading(name))
    })
}

fn real_commands() -> impl Iterator<Item = &'static str> {
    let lines = REAL_COMMANDS.lines().filter(|line| !line.starts_with('#'));
    lines.filter_map(|line| Some(line.split_once(':')?.0))
}

fn is_reading(name: &str) -> bool {
    is_in(READING, name) || name.split_once(' ').is_some_and(|(parent, _)| is_in(READING, parent))
}

fn is_in(list: &str, name: &str) -> bool {
    list.split(',').any(|entry| entry == name)
}
