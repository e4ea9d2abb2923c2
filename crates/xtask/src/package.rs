//! `cargo xtask package` and `cargo xtask release`: the files for people who don't build Orrery.

use std::env::consts::{ARCH, EXE_SUFFIX, OS};
use std::path::PathBuf;

use anyhow::{Context, Result};
use lexopt::prelude::*;

use crate::build::{self, Mode};
use crate::process;

/// The modules whose type declarations are generated from their JSDoc comments.
const ENTRY_POINTS: [&str; 3] = ["index.js", "remark.js", "markdown-it.js"];

/// Runs `cargo xtask package`.
pub fn run(mut args: lexopt::Parser) -> Result<()> {
    let mut mode = Mode::Release;
    while let Some(arg) = args.next()? {
        match arg {
            Long("quick") => mode = Mode::Quick,
            other => return Err(other.unexpected().into()),
        }
    }
    println!("{}", npm(mode)?.display());
    Ok(())
}

/// Builds the page and packs the npm package. Returns the tarball's path.
pub fn npm(mode: Mode) -> Result<PathBuf> {
    build::page(mode)?;
    let root = process::root();
    let mut files = build::read_dir(&root.join("web/package"))?;
    let site = build::read_dir(&root.join("dist"))?.into_iter();
    files.extend(site.map(|(name, content)| (format!("site/{name}"), content)));
    files.extend(build::headless(mode)?);
    files.insert("LICENSE".into(), std::fs::read(root.join("LICENSE"))?);
    let mut manifest: serde_json::Value = serde_json::from_slice(&files["package.json"])?;
    manifest["version"] = env!("CARGO_PKG_VERSION").into();
    files.insert("package.json".into(), serde_json::to_vec_pretty(&manifest)?);

    let out = process::target_dir().join("package");
    let staging = out.join("contents");
    build::write_dir(&files, &staging)?;
    let mut tsc = process::command("tsc");
    tsc.args(["--allowJs", "--declaration", "--emitDeclarationOnly", "--skipLibCheck"]);
    tsc.args(["--types", "node", "--target", "es2023", "--module", "nodenext"]);
    process::run(tsc.args(ENTRY_POINTS.map(|name| staging.join(name))))?;
    let mut pack = process::command("npm");
    let name = process::output(pack.args(["pack", "--silent", "./contents"]).current_dir(&out))?;
    Ok(out.join(name.trim()))
}

/// Runs `cargo xtask release DIR [--web]`: writes this platform's binary to `DIR`, or with `--web`
/// the single HTML file and the npm package.
pub fn release(mut args: lexopt::Parser) -> Result<()> {
    let (mut dir, mut is_web) = (None, false);
    while let Some(arg) = args.next()? {
        match arg {
            Long("web") => is_web = true,
            Value(path) if dir.is_none() => dir = Some(PathBuf::from(path)),
            other => return Err(other.unexpected().into()),
        }
    }
    let dir = dir.context("missing DIR, the directory for the release's files")?;
    std::fs::create_dir_all(&dir)?;
    if is_web {
        let tarball = npm(Mode::Release)?;
        std::fs::copy(&tarball, dir.join(tarball.file_name().unwrap_or_default()))?;
        return build::single_file::pack(&process::root().join("dist"), &dir.join("orrery.html"));
    }
    process::run(&mut process::cargo(["build", "--locked", "--release", "--package=orrery"]))?;
    let binary = process::target_dir().join(format!("release/orrery{EXE_SUFFIX}"));
    std::fs::copy(binary, dir.join(format!("orrery-{OS}-{ARCH}{EXE_SUFFIX}")))?;
    Ok(())
}
