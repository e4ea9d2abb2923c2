//! `cargo xtask tidy`: checks the project conventions that the compiler doesn't enforce.

mod files;
mod layers;
mod modules;
mod predicates;
mod sources;
mod version;

use anyhow::{Result, bail};

pub use files::tracked as tracked_files;

use crate::process;

/// A rule violation, with its location and how to fix it.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
struct Problem {
    place: String,
    message: String,
}

/// Runs the subcommand.
pub fn run(mut args: lexopt::Parser) -> Result<()> {
    if let Some(arg) = args.next()? {
        return Err(arg.unexpected().into());
    }
    check(None)
}

/// Prints every violation, and fails if there are any. `paths` limits the rules for single files to
/// those files.
pub fn check(paths: Option<Vec<String>>) -> Result<()> {
    let root = process::root();
    let mut problems = layers::check()?;
    let mut count = 0;
    for path in paths.map_or_else(files::tracked, Ok)? {
        let Ok(content) = std::fs::read(root.join(&path)) else { continue }; // deleted, not yet committed
        count += 1;
        let Ok(text) = String::from_utf8(content) else { continue }; // an image
        problems.extend(files::check(&path, &text));
        problems.extend(version::check(&path, &text));
        if path.ends_with(".rs") {
            problems.extend(sources::check(&path, &text));
            problems.extend(predicates::check(&path, &text));
            problems.extend(modules::check(&path, &text));
        }
    }
    problems.sort();
    for Problem { place, message } in &problems {
        println!("{place}: {message}");
    }
    if !problems.is_empty() {
        bail!("tidy found {} problems", problems.len());
    }
    println!("checked {count} files, no problems found");
    Ok(())
}
