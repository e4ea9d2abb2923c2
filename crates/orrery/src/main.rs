//! The `orrery` command-line tool.

#[macro_use]
mod output;

mod bench;
mod chart;
mod course;
mod download;
mod drill;
mod export;
mod files;
mod lesson;
mod manifests;
mod problems;
mod protobuf;
mod run;
mod serve;
mod start;
mod trace;
mod why;

use std::path::{Path, PathBuf};
use std::process::ExitCode;

use anyhow::Result;
use clap::{Parser, Subcommand};

#[derive(Parser)]
#[command(name = "orrery", version = version::VERSION, about = about())]
struct Cli {
    #[command(subcommand)]
    command: Command,
}

fn about() -> String {
    format!(
        "A Kubernetes {} simulator. Serve its API to kubectl, run scenarios and validate lessons",
        api::version::SHORT
    )
}

#[derive(Subcommand)]
enum Command {
    /// Serve the Kubernetes API on 127.0.0.1 over HTTP and HTTPS, for kubectl and other clients.
    Serve(Box<serve::Args>),
    /// Run a scenario as fast as possible and print the final state.
    Run(run::Args),
    /// Print the share link for a file, as a fragment to append to the page's URL.
    Link {
        /// Kubernetes manifests, or a scenario, scene or lesson file.
        file: PathBuf,
    },
    /// Test manifests against rollouts, drains and node failures, and suggest fixes.
    Drill(Box<drill::Args>),
    /// Validate, grade, import and package lessons.
    Lesson(lesson::Args),
    /// Start or check a course in plain Markdown, or build a static site from it.
    Course(course::Args),
    /// Export a scenario or lesson for a real cluster, with its checks as a shell script.
    Export(export::Args),
    /// Trace a request through a scenario's cluster, hop by hop.
    Trace(trace::Args),
    /// Explain which component set a field in a scenario's cluster, and why.
    Why(why::Args),
    /// List what is failing in a scenario's cluster, with each cause and its impact.
    Problems(problems::Args),
    /// Render Helm charts.
    Helm(Box<chart::Args>),
    /// Benchmark the simulator on this machine.
    Bench(bench::Args),
}

#[global_allocator]
static ALLOCATOR: mimalloc::MiMalloc = mimalloc::MiMalloc;

/// The limits on nesting in templates and expressions need more stack than the main thread has on
/// Windows.
const STACK_BYTES: usize = 16 << 20;

fn main() -> ExitCode {
    let thread = std::thread::Builder::new().stack_size(STACK_BYTES).spawn(run_command);
    let result = thread.expect("the operating system can start a thread").join();
    result.unwrap_or_else(|panic| std::panic::resume_unwind(panic))
}

fn run_command() -> ExitCode {
    guest_native::install();

    let result = match Cli::parse().command {
        Command::Serve(args) => serve::main(*args),
        Command::Run(args) => run::main(args),
        Command::Link { file } => link(&file),
        Command::Drill(args) => drill::main(&args),
        Command::Lesson(args) => lesson::main(args),
        Command::Course(args) => course::main(&args),
        Command::Export(args) => export::main(&args),
        Command::Trace(args) => trace::main(&args),
        Command::Why(args) => why::main(&args),
        Command::Problems(args) => problems::main(&args),
        Command::Helm(args) => chart::main(&args),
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
    let (_, origin) = files::read_start(file)?;
    let fragment = scenario::Share::new(origin.clone()).to_fragment();
    if let Err(error) = scenario::parse_fragment(&fragment) {
        anyhow::bail!("{}: a link to this file wouldn't open: {error}", file.display());
    }

    if let Some(warning) = session::link_warning(&file.display().to_string(), &origin) {
        eprintln!("{warning}");
    }
    println!("{fragment}");
    Ok(ExitCode::SUCCESS)
}

/// Returns the share link fragment for a scenario or lesson file.
fn fragment(file: &Path) -> Result<String> {
    let (_, origin) = files::read_start(file)?;
    Ok(scenario::Share::new(origin).to_fragment())
}
