//! `orrery course build`: writes the built page and a course's files as one static site.

use std::path::{Path, PathBuf};
use std::process::ExitCode;

use anyhow::{Context as _, Result, anyhow, ensure};
use course::guide::{OWN_FOLDER, course_guide};
use course::site::{COURSE_FOLDER, LISTING_FILE, Listing, validate};

use super::source;
use crate::files::{read, read_bytes};

/// Arguments of `orrery course build`.
#[derive(clap::Args)]
pub struct Args {
    /// The course's directory.
    dir: PathBuf,
    /// The directory to write the site to. A site from an earlier build is replaced.
    #[arg(long, value_name = "SITE")]
    out: PathBuf,
    /// The directory that contains the built page.
    #[arg(long, default_value = "dist")]
    page: PathBuf,
}

/// Writes the site.
pub fn main(args: &Args) -> Result<ExitCode> {
    let not_built = || {
        let page = args.page.display();
        anyhow!("{page} doesn't contain a built page; run `cargo xtask build`, or pass --page")
    };
    let start_page = read(&args.page.join("index.html")).map_err(|_| not_built())?;
    Listing::default().site_files(&start_page).ok_or_else(not_built)?;

    let mut paths = source::published_files(&args.dir)?;
    let files = source::read_files(&args.dir, &paths)?;
    let warning = validate(&files).map_err(|mistakes| anyhow!(mistakes))?;

    let site = prepare(&args.out, &args.dir, &args.page)?;
    for name in source::list(&args.page)?.files {
        write(&site.join(&name), &read_bytes(&args.page.join(&name))?)?;
    }

    // The site and the page may be inside the course's directory.
    let directory = args.dir.canonicalize()?;
    let page = args.page.canonicalize()?;
    let is_generated = |path: &Path| {
        path.starts_with(&site) || path.starts_with(&page) && page.starts_with(&directory)
    };
    paths.retain(|name| !is_generated(&directory.join(name)));

    let mut listing = Listing::default();
    for name in &paths {
        let content = read_bytes(&directory.join(name))?;
        for copy in listing.add(name, &content) {
            write(&site.join(copy), &content)?;
        }
    }
    let guide = course_guide(listing.texts(), session::still::stages);
    listing.has_guide = !guide.pages.is_empty();
    let site_files = listing.site_files(&start_page).ok_or_else(not_built)?;
    for (name, text) in site_files.into_iter().chain(guide.pages) {
        write(&site.join(name), text.as_bytes())?;
    }

    let credentials = session::course_warnings(&listing);
    for line in warning.into_iter().chain(credentials).chain(guide.notes) {
        eprintln!("{line}");
    }
    println!("{}: the page and {} course files", args.out.display(), paths.len());
    Ok(ExitCode::SUCCESS)
}

/// Creates the site's directory, removes the course of an earlier build, and returns the absolute path.
fn prepare(out: &Path, directory: &Path, page: &Path) -> Result<PathBuf> {
    std::fs::create_dir_all(out).with_context(|| format!("creating {}", out.display()))?;
    let site = out.canonicalize()?;
    ensure!(
        !directory.canonicalize()?.starts_with(&site) && !page.canonicalize()?.starts_with(&site),
        "{} contains the course or the built page; choose another directory for --out",
        out.display()
    );

    let course = site.join(COURSE_FOLDER);
    if course.exists() {
        ensure!(
            course.join(LISTING_FILE).is_file(),
            "{} exists and isn't from an earlier build; remove it, or choose another directory for --out",
            course.display()
        );
        for folder in [course, site.join(OWN_FOLDER)].iter().filter(|folder| folder.exists()) {
            std::fs::remove_dir_all(folder)
                .with_context(|| format!("removing {}", folder.display()))?;
        }
    }
    Ok(site)
}

fn write(path: &Path, content: &[u8]) -> Result<()> {
    let writing = || format!("writing {}", path.display());
    std::fs::create_dir_all(path.parent().unwrap_or(path)).with_context(writing)?;
    std::fs::write(path, content).with_context(writing)
}
