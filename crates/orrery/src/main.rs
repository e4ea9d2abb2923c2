//! The native binary: serve, run, link, trace, why, bench.

#[macro_use]
mod output;

mod bench;
mod bench_api;
mod bench_scheduler;
mod export;
mod files;
mod lesson;
mod protobuf;
mod run;
mod serve;
mod trace;
mod why;

use std::path::{Path, PathBuf};
use std::process::ExitCode;

use anyhow::Result;
use clap::{Parser, Subcommand};

/// A working model of Kubernetes v1.36: serve it to kubectl, run scenarios headless, measure it.
#[derive(Parser)]
#[command(name = "orrery", version)]
struct Cli {
    #[command(subcommand)]
    command: Command,
}

#[derive(Subcommand)]
enum Command {
    /// Answer kubectl and other clients over HTTP and HTTPS on the loopback address.
    Serve(Box<serve::Args>),
    /// Run a scenario as fast as possible and print the end state.
    Run(run::Args),
    /// Print the share link of a scenario or lesson file: what follows the address of the page.
    Link {
        /// The file.
        file: PathBuf,
    },
    /// Prove lessons, check what a class handed in, import a lesson or pack one for a school's platform.
    Lesson(lesson::Args),
    /// Write what a scenario or lesson starts with for a real cluster, with its checks as a script.
    Export(export::Args),
    /// Follow one request through the cluster of a scenario.
    Trace(trace::Args),
    /// Tell who wrote a value in the cluster of a scenario, and why.
    Why(why::Args),
    /// Measure the model on this machine.
    Bench(bench::Args),
}

fn main() -> ExitCode {
    let result = match Cli::parse().command {
        Command::Serve(args) => serve::main(*args),
        Command::Run(args) => run::main(args),
        Command::Link { file } => link(&file),
        Command::Lesson(args) => lesson::main(args),
        Command::Export(args) => export::main(&args),
        Command::Trace(args) => trace::main(&args),
        Command::Why(args) => why::main(&args),
        Command::Bench(args) => bench::main(args),
    };
    match result {
        Ok(code) => code,
        Err(error) => {
            eprintln!("error: {error:#}");
            ExitCode::from(2)
        }
    }
}

fn link(file: &Path) -> Result<ExitCode> {
    println!("{}", fragment(file)?);
    Ok(ExitCode::SUCCESS)
}

/// The share link of a scenario or lesson file.
fn fragment(file: &Path) -> Result<String> {
    let name = file.display();
    let text = files::text_of(file)?;
    let origin = scenario::Origin::File(text.into());
    let share = scenario::Share::new(origin);
    share.scenario().map_err(|why| anyhow::anyhow!("{name}: {why}"))?;
    Ok(share.to_fragment())
}
