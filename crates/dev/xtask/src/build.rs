//! `cargo xtask build`: builds the page as static files in `dist/`.
//!
//! [`binaries`] compiles the page and the worker, [`editor`] and [`figures`] bundle the scripts, and
//! [`site`] assembles everything. Trunk runs the same code as a hook, after compiling the page itself.

mod binaries;
mod editor;
mod figures;
mod font;
mod guide;
mod head;
mod link_previews;
pub mod nodejs;
mod order;
pub mod page_modules;
mod placeholder;
pub mod single_file;
mod site;
mod split;
mod stills;

use std::collections::BTreeMap;
use std::path::{Path, PathBuf};
use std::sync::LazyLock;

use anyhow::{Context, Result, bail};
use lexopt::prelude::*;

use crate::licenses::{self, Artifact};
use crate::{process, sources, tools};

pub use binaries::{for_node, has_compiled, node_package};
pub use split::{HANDLE_COMMAND_VARIABLE, build_handle_command, worker_manifest};

/// Lets the page load only its own files and a course's images, and fetch what the user opens from an address.
/// Nothing inline is allowed except style attributes.
pub const CONTENT_SECURITY_POLICY: &str = "default-src 'none'; script-src 'self' 'wasm-unsafe-eval'; \
     worker-src 'self'; connect-src 'self' https: http://localhost:* http://127.0.0.1:*; \
     style-src 'self'; style-src-attr 'unsafe-inline'; \
     img-src 'self' data: blob: https:; font-src 'self'; manifest-src 'self'; base-uri 'none'; form-action 'none'";

/// File contents by relative path.
type Files = BTreeMap<String, Vec<u8>>;

/// The build mode, which trades build time for download size.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Mode {
    /// For trying and testing Orrery from a fresh clone: the shortest first build.
    Play,
    /// For development: the same build, but incremental from the start.
    Quick,
    /// For publishing.
    Release,
}

/// Runs the subcommand.
pub fn run(mut args: lexopt::Parser) -> Result<()> {
    let mut mode = Mode::Release;
    while let Some(arg) = args.next()? {
        match arg {
            Long("quick") => mode = Mode::Quick,
            Long("trunk-hook") => return trunk_hook(),
            other => return Err(other.unexpected().into()),
        }
    }
    page(mode)
}

/// Builds `dist/`, installing any missing tools first.
pub fn page(mode: Mode) -> Result<()> {
    let files = assemble(mode, None)?;
    write_dir(&files, &process::root().join("dist"))
}

/// Returns whether `dist/` holds a release build, the only kind that is split into modules.
pub fn dist_is_release() -> Result<bool> {
    let entries = std::fs::read_dir(process::root().join("dist"))
        .context("dist/ is missing; build it with `cargo xtask test --only play`")?;
    let mut names = entries.flatten().map(|entry| entry.file_name());
    Ok(names.any(|name| name.to_string_lossy().starts_with("worker_snapshot-")))
}

/// Completes the site in Trunk's staging directory, which holds the compiled page.
fn trunk_hook() -> Result<()> {
    let staging =
        std::env::var_os("TRUNK_STAGING_DIR").context("--trunk-hook must be run by Trunk")?;
    let staging = PathBuf::from(staging);
    let is_release = std::env::var("TRUNK_PROFILE").is_ok_and(|profile| profile == "release");
    let files = assemble(if is_release { Mode::Release } else { Mode::Quick }, Some(&staging))?;
    write_dir(&files, &staging)
}

fn assemble(mode: Mode, prebuilt: Option<&Path>) -> Result<Files> {
    tools::for_page()?;
    let site_address = link_previews::site_address()?;
    let root = process::root();
    let page = placeholder::page()?;

    println!("[1/2] Compiling to WebAssembly (the longest step)");
    let mut files = binaries::build(mode, prebuilt)?;

    println!("[2/2] Bundling the editor, the lessons and the styles");
    for link in head::links(&page).iter().filter(|link| link.get("rel") != "rust") {
        let name = link.get("href");
        files.insert(name.to_owned(), std::fs::read(root.join(name))?);
    }
    files.insert("editor.js".to_owned(), editor::bundle()?);
    files.insert("sandbox.js".to_owned(), std::fs::read(root.join("web/browser/sandbox.js"))?);
    files.extend(read_dir(&root.join("web/storage"))?);
    files.insert("start.js".to_owned(), editor::with_imports("web/loader/start.js")?.into_bytes());
    files.insert(
        "worker-start.js".to_owned(),
        editor::with_imports("web/loader/worker.js")?.into_bytes(),
    );
    files.insert("figure.js".to_owned(), figures::frame()?);
    for (name, ..) in site::ICONS {
        files.insert(name.to_owned(), std::fs::read(root.join("web/icons").join(name))?);
    }
    files.insert("inter.woff2".to_owned(), font::woff2(mode)?);
    files.extend(translations()?);
    let nodejs_files = nodejs::files()?;
    let late = late_data(&nodejs_files);
    if mode == Mode::Release {
        crate::archive::warn_of_new_editions()?;
    }
    let pack: site::Pack = if mode == Mode::Release { editor::minify } else { |_, text| Ok(text) };
    let stills = stills::build(mode, pack)?;
    files.extend(stills.previews);
    let build_id = site::finish(&mut files, page, &startup_data()?, &late, pack)?;
    files.extend(figures::for_articles(&stills.image_list)?);
    files.extend(stills.images);
    files.extend(read_dir(&root.join("web/site"))?);
    files.insert("inter-license.txt".to_owned(), font::license()?);
    let notices = licenses::notices(Artifact::Page, &nodejs_files)?;
    files.insert(licenses::FILE.to_owned(), notices.into_bytes());

    // The lesson editor downloads these for a SCORM package, which needs no archived lessons.
    let names: Vec<_> = files.keys().filter(|name| !is_archived_lesson(name)).collect();
    files.insert("files.json".to_owned(), serde_json::to_vec(&names)?);
    files.extend(stills.guide);
    files.extend(guide::assets(&files, pack)?);
    site::store_guide_offline(&mut files)?;
    if let Some(address) = site_address {
        link_previews::use_absolute_picture(&mut files, &address)?;
    }
    println!("built {build_id}: {} files", files.len());
    Ok(files)
}

/// Returns whether a file is an earlier edition of a lesson (`NAME@1.yaml`), which only old links need.
fn is_archived_lesson(name: &str) -> bool {
    name.contains('@')
}

/// Returns the data files, lesson metadata and version that the worker needs before it starts.
fn startup_data() -> Result<String> {
    let mut bundle = assets::bundle();
    assets::pack::append(&mut bundle, lessons::CARDS, lessons::cards());
    assets::pack::append(&mut bundle, lessons::SCENE_CARDS, lessons::scene_cards());
    assets::pack::append(&mut bundle, assets::VERSION, &sources::version(&process::root())?);
    Ok(bundle)
}

/// Returns the name and text of each file that the worker loads on first use.
fn late_data(nodejs_files: &[(String, String)]) -> Vec<site::Late<'_>> {
    static SCENES: LazyLock<Vec<(String, String)>> = LazyLock::new(|| {
        (0..)
            .map_while(|index| Some((lessons::scene_asset(index), lessons::scene(index)?)))
            .collect()
    });

    let mut files: Vec<_> = lessons::all().iter().copied().chain(assets::later()).collect();
    files.extend(
        nodejs_files.iter().chain(SCENES.iter()).map(|(name, text)| (name.as_str(), text.as_str())),
    );
    files
}

/// Returns one concatenated catalog per language, except English, which is compiled in.
fn translations() -> Result<Files> {
    let mut catalogs = Files::new();
    for (path, content) in read_dir(&process::root().join("content/locales"))? {
        if let Some((language, _)) = path.split_once('/').filter(|(language, _)| *language != "en")
        {
            let catalog = catalogs.entry(format!("{}{language}.ftl", site::LOCALES)).or_default();
            catalog.extend(content);
            catalog.push(b'\n');
        }
    }
    Ok(catalogs)
}

/// Waits for a thread, and continues its panic if it had one.
fn join<T>(thread: std::thread::ScopedJoinHandle<'_, T>) -> T {
    thread.join().unwrap_or_else(|panic| std::panic::resume_unwind(panic))
}

fn replace_once(text: &str, from: &str, to: &str) -> Result<String> {
    let count = text.matches(from).count();
    if count != 1 {
        bail!("`{from}` appears {count} times, expected once");
    }
    Ok(text.replacen(from, to, 1))
}

/// Returns a non-cryptographic hash of the concatenated parts, as 16 hexadecimal digits.
fn content_hash<'a>(parts: impl IntoIterator<Item = &'a [u8]>) -> String {
    format!("{:016x}", parts.into_iter().fold(base::fnv::OFFSET_64, base::fnv::extend))
}

/// Reads every file below `dir`.
pub fn read_dir(dir: &Path) -> Result<Files> {
    let mut files = Files::new();
    for entry in std::fs::read_dir(dir).with_context(|| format!("reading {}", dir.display()))? {
        let entry = entry?;
        let name = entry.file_name().to_string_lossy().into_owned();
        if entry.file_type()?.is_dir() {
            let nested = read_dir(&entry.path())?.into_iter();
            files.extend(nested.map(|(path, content)| (format!("{name}/{path}"), content)));
        } else {
            files.insert(name, std::fs::read(entry.path())?);
        }
    }
    Ok(files)
}

/// Replaces the contents of `dir` with `files`.
pub fn write_dir(files: &Files, dir: &Path) -> Result<()> {
    if dir.exists() {
        std::fs::remove_dir_all(dir)?;
    }
    for (name, content) in files {
        let path = dir.join(name);
        std::fs::create_dir_all(path.parent().unwrap_or(dir))?;
        std::fs::write(path, content)?;
    }
    Ok(())
}
