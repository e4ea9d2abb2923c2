//! `orrery course`: starts, checks and publishes a course in plain Markdown.

mod build;
mod check;
mod new;
mod repository;
mod source;

use std::process::ExitCode;

use anyhow::Result;
use clap::Subcommand;

/// Arguments of `orrery course`.
#[derive(clap::Args)]
pub struct Args {
    #[command(subcommand)]
    action: Action,
}

#[derive(Subcommand)]
enum Action {
    /// Write a small course to start from, with a deck, a scene, a lab and a GitHub Pages workflow.
    New(new::Args),
    /// Run a course's commands on a simulated cluster, and report the results by chapter. Exits with
    /// code 1 if a command fails, or if a part of the course exceeds a limit.
    Check(check::Args),
    /// Build a static site that opens a course as a tutorial.
    Build(build::Args),
}

/// Runs the subcommand.
pub fn main(args: &Args) -> Result<ExitCode> {
    match &args.action {
        Action::New(args) => new::main(args),
        Action::Check(args) => check::main(args),
        Action::Build(args) => build::main(args),
    }
}
