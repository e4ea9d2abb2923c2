//! `orrery course new`: writes a small course to start from.

use std::io::Write as _;
use std::path::PathBuf;
use std::process::ExitCode;

use anyhow::{Context as _, Result, ensure};
use course::template::FILES;

/// Arguments of `orrery course new`.
#[derive(clap::Args)]
pub struct Args {
    /// The directory to write to. If it already has one of the files, nothing is written.
    dir: PathBuf,
}

/// Writes the course.
pub fn main(args: &Args) -> Result<ExitCode> {
    let directory = args.dir.display();
    let names = FILES.iter().map(|(name, _)| *name);
    let taken: Vec<&str> =
        names.filter(|name| args.dir.join(name).symlink_metadata().is_ok()).collect();
    ensure!(
        taken.is_empty(),
        "{directory} already has {}, so nothing was written; choose a new directory",
        taken.join(", ")
    );

    for (name, text) in FILES {
        let path = args.dir.join(name);
        let writing = || format!("writing {}", path.display());
        std::fs::create_dir_all(path.parent().unwrap_or(&args.dir)).with_context(writing)?;
        let mut file = std::fs::File::create_new(&path).with_context(writing)?;
        file.write_all(text.as_bytes()).with_context(writing)?;
    }

    println!(
        "{directory}: a deck, a scene and a lab. README.md says how to preview and publish them."
    );
    println!(
        "The workflow needs the page, so put orrery-playground-{}.tgz from Orrery's release in {}.",
        env!("CARGO_PKG_VERSION"),
        args.dir.join(".github").display()
    );
    Ok(ExitCode::SUCCESS)
}
