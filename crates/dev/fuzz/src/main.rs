//! `cargo xtask fuzz`: a seeded mutation fuzzer for Orrery's parsers, and two long-running cluster checks.

mod commands;
mod corpus;
mod heap;
mod memory;
mod mutate;
mod parsers;
mod watchdog;

use std::process::{Command, ExitCode};

use anyhow::{Result, bail};
use base::Rng;
use lexopt::prelude::*;

use parsers::{PARSERS, Parser};
use watchdog::{Watchdog, cpu_seconds};

/// The stack of the code under test, which is as small as that of a test thread.
const STACK_BYTES: usize = 2 << 20;

#[derive(Clone, Copy)]
struct Options {
    seed: u64,
    /// The CPU time for each target.
    seconds: f64,
    /// The most inputs or commands for each target.
    count: u64,
    days: i64,
}

fn main() -> Result<ExitCode> {
    guest_native::install();

    let mut options = Options { seed: 1, seconds: 30.0, count: u64::MAX, days: 3 };
    let (mut args, mut targets) = (lexopt::Parser::from_env(), Vec::new());
    let (mut replayed, mut seconds) = (None, None);
    while let Some(arg) = args.next()? {
        match arg {
            Long("seed") => options.seed = args.value()?.parse()?,
            Long("seconds") => seconds = Some(args.value()?.parse()?),
            Long("count") => (options.count, options.seconds) = (args.value()?.parse()?, f64::MAX),
            Long("days") => options.days = args.value()?.parse()?,
            Long("input") => replayed = Some(std::fs::read(args.value()?)?),
            Value(target) => targets.push(target.string()?),
            other => return Err(other.unexpected().into()),
        }
    }
    options.seconds = seconds.unwrap_or(options.seconds);
    if targets.is_empty() {
        targets.extend(PARSERS.iter().map(|parser| parser.name.to_string()));
    }
    let passed = match targets.as_slice() {
        [target] => {
            let target = target.clone();
            let thread = std::thread::Builder::new().stack_size(STACK_BYTES);
            thread.spawn(move || run(&target, options, replayed))?.join().unwrap_or(Ok(false))?
        }
        _ => run_each(&targets, options)?,
    };
    Ok(if passed { ExitCode::SUCCESS } else { ExitCode::FAILURE })
}

/// Runs each target in its own process, because a hang or a stack overflow ends that process.
fn run_each(targets: &[String], Options { seed, seconds, count, days }: Options) -> Result<bool> {
    let mut passed = true;
    for target in targets {
        let flags = format!("--seed={seed} --seconds={seconds} --count={count} --days={days}");
        if !Command::new(std::env::current_exe()?)
            .arg(target)
            .args(flags.split(' '))
            .status()?
            .success()
        {
            println!("{target} failed. Its inputs are in target/fuzz/");
            passed = false;
        }
    }
    Ok(passed)
}

fn run(target: &str, options: Options, replayed: Option<Vec<u8>>) -> Result<bool> {
    match (target, PARSERS.iter().find(|parser| parser.name == target), replayed) {
        (_, Some(parser), Some(input)) => (parser.run)(&input),
        (_, Some(parser), None) => return fuzz(parser, options),
        ("commands", _, None) => return random_commands(options),
        ("memory", _, None) => return Ok(memory::measure(options.days)),
        _ => {
            let names: Vec<&str> = PARSERS.iter().map(|parser| parser.name).collect();
            bail!(
                "unknown target {target}; use {}, or without --input commands or memory",
                names.join(", ")
            )
        }
    }
    Ok(true)
}

fn fuzz(parser: &Parser, options: Options) -> Result<bool> {
    let (corpus, mut rng) = ((parser.corpus)(), Rng::stream(options.seed, parser.name));
    let (mut watchdog, mut count) = (Watchdog::start(parser.name)?, 0);
    while count < options.count && watchdog.seconds() < options.seconds {
        let input = mutate::mutated(&corpus, &mut rng);
        watchdog.begin(&input)?;
        watchdog.catch(|| (parser.run)(&input))?;
        count += 1;
    }
    println!(
        "{}: {count} inputs in {:.0} CPU seconds, {} panics",
        parser.name,
        cpu_seconds(),
        watchdog.panics()
    );
    Ok(watchdog.panics() == 0)
}

fn random_commands(options: Options) -> Result<bool> {
    let (corpus, mut watchdog, mut count) =
        (commands::Corpus::load(), Watchdog::start("commands")?, 0);
    for seed in options.seed.. {
        if count >= options.count || watchdog.seconds() >= options.seconds {
            break;
        }
        let (mut run, mut log) = (commands::Run::new(&corpus, seed), format!("# seed {seed}\n"));
        for _ in 0..commands::PER_CLUSTER.min(options.count - count) {
            let entry = run.next_entry();
            log += &cluster::write_log(std::slice::from_ref(&entry));
            watchdog.begin(log.as_bytes())?;
            count += 1;
            if !watchdog.catch(|| run.apply(entry))? {
                break;
            }
        }
        watchdog.catch(|| run.finish())?;
    }
    println!("commands: {count} in {:.0} CPU seconds, {} panics", cpu_seconds(), watchdog.panics());
    Ok(watchdog.panics() == 0)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn parsers_survive_mutated_input() {
        for parser in PARSERS {
            let (corpus, mut rng) = ((parser.corpus)(), Rng::stream(1, parser.name));
            assert!(corpus.len() >= 3, "{} has {} samples", parser.name, corpus.len());
            for _ in 0..50 {
                let input = mutate::mutated(&corpus, &mut rng);
                let result = std::panic::catch_unwind(|| (parser.run)(&input));
                assert!(result.is_ok(), "{}: {}", parser.name, String::from_utf8_lossy(&input));
            }
        }
    }

    #[test]
    fn a_cluster_survives_random_commands() {
        let corpus = commands::Corpus::load();
        for seed in 1..=2 {
            let mut run = commands::Run::new(&corpus, seed);
            for _ in 0..commands::PER_CLUSTER {
                let entry = run.next_entry();
                run.apply(entry);
            }
            run.finish();
        }
    }
}
