//! The oracle: applies random operations to generated clusters, and checks what the page says after
//! each event.
//!
//! | Variable | Effect |
//! |---|---|
//! | `ORACLE_SEEDS=0..20` | Chooses the clusters. `ORRERY_FULL` runs enough for 100,000 states |
//! | `ORACLE_STATES=1000` | Sets the number of states of each cluster |
//! | `ORACLE_DIAGRAMS=pod,job` | Opens only the diagrams with these names. The operations stay the same. The inspector opens with `cluster` |
//! | `ORACLE_LOG=1` | Prints each operation, its output and each new summary, with `--nocapture` |
//!
//! The oracle doesn't check the causes below a summary or a title, and it tries no fixes. Some diagrams
//! are redrawn at intervals of up to a second, so a statement counts as false only if it's still false
//! on a paused page. `tours.rs` has fixed sequences for states that few seeds reach.

mod agreement;
pub(crate) mod api_objects;
mod claim;
mod generator;
mod inspector;
mod items;
mod judge;
mod live_page;
mod messages;
mod omissions;
mod operations;
mod planted_faults;
mod problems;
mod report;
mod rules;
mod tours;

use std::collections::BTreeMap;
use std::env;
use std::ops::Range;

use base::{Duration, Rng};
use cluster::Command;
use protocol::{ROWS, View};

use generator::{Generator, Step, pick};
use judge::{State, Statement};
use live_page::LivePage;
use report::Report;

/// The time in which the applications start.
const START_UP: Duration = Duration::secs(40);
/// One in this many clusters is also checked while it starts, which looks much the same in all.
const START_UP_EVERY: u64 = 8;

#[test]
fn no_statement_is_false() {
    let settings = Settings::from_environment();
    let reports = sweep::in_parallel(settings.seeds.clone(), |seed| explore(seed, &settings));
    reports.into_iter().fold(Report::default(), Report::merge).assert_true();
}

struct Settings {
    seeds: Range<u64>,
    states: usize,
    views: Vec<View>,
    has_log: bool,
}

impl Settings {
    fn from_environment() -> Settings {
        let default_seeds = if env::var_os("ORRERY_FULL").is_some() { "0..250" } else { "0..4" };
        let seeds = env::var("ORACLE_SEEDS").unwrap_or_else(|_| default_seeds.into());
        let (from, to) = seeds.split_once("..").expect("ORACLE_SEEDS is a range, such as 0..20");

        let named =
            |name| View::named(name).unwrap_or_else(|| panic!("no diagram is called {name}"));
        let diagrams = env::var("ORACLE_DIAGRAMS");
        Settings {
            seeds: from.parse().unwrap()..to.parse().unwrap(),
            states: env::var("ORACLE_STATES").map_or(400, |count| count.parse().unwrap()),
            views: match &diagrams {
                Ok(names) => names.split(',').map(named).collect(),
                Err(_) => ROWS.iter().map(|row| row.view).collect(),
            },
            has_log: env::var_os("ORACLE_LOG").is_some(),
        }
    }
}

/// Checks the states of one cluster.
fn explore(seed: u64, settings: &Settings) -> Report {
    let mut generator = Generator::new(seed);
    let mut page = LivePage::open(generator.scenario(), &settings.views);
    let mut until = page.run.now() + START_UP;
    if seed % START_UP_EVERY != START_UP_EVERY - 1 {
        page.skip(START_UP);
    }

    let mut report = Report::default();
    let mut history = format!("  seed {seed}, with {}\n", generator.applications.join(", "));
    let mut logged = BTreeMap::new();
    while report.states < settings.states {
        // Each diagram has its own random stream, so that it doesn't matter which others are open.
        let state = report.states;
        let rng_of = |view: View| Rng::stream(seed, &format!("{state} {view:?}"));
        let rotated = pick(&mut Rng::stream(seed, &state.to_string()), &ROWS).unwrap().view;
        page.rotate(rotated, &mut rng_of(rotated));
        if settings.views.contains(&View::Cluster) {
            page.inspect(&mut rng_of(View::Cluster));
        }

        let has_time_left = page.advance(until);
        let statements = judge(&mut page);
        let now = page.run.cluster().since_start().0 as f64 / 1e6;
        let printed = page.run.cluster_mut().take_printed();
        if settings.has_log {
            printed.iter().for_each(|output| println!("{output:?}"));
            for Statement { place, id, english, .. } in &statements {
                if logged.insert((*place, id.clone()), english.clone()).as_ref() != Some(english) {
                    println!("{now:9.3} {place}: {id}: {english}");
                }
            }
        }
        report.add(statements, || format!("{history}  {now:9.3} (state {state})\n"));

        if !has_time_left {
            let Step { command, target } = generator.next_step(&page.api);
            let line = format!("  {now:9.3} {}\n", describe(&command));
            if settings.has_log {
                print!("{line}");
            }
            history.push_str(&line);

            // A component's diagram replays the run to find the decisions about another object.
            page.focus(&target, |view| {
                rng_of(view).below(6) < if view.is_inside() { 2 } else { 4 }
            });
            page.run.cluster_mut().command(command);
            until = page.run.now() + generator.next_wait();
        }
    }
    report
}

/// Judges the current state. A diagram that is redrawn at intervals may lag by one while the clock
/// runs, so a statement is false only if it's also false when the user pauses to read it.
fn judge(page: &mut LivePage) -> Vec<Statement> {
    let judge = |page: &LivePage| {
        State { api: &page.api, cluster: page.run.cluster(), shown: &page.shown }.judge()
    };
    let statements = judge(page);
    if statements.iter().all(|statement| statement.result.is_ok()) {
        return statements;
    }
    page.pause();
    judge(page)
}

fn describe(command: &Command) -> String {
    match command {
        Command::Terminal(line) => line.to_string(),
        Command::Apply(manifests) => format!("apply {}", manifests.lines().next().unwrap()),
        other => format!("{other:?}"),
    }
}
