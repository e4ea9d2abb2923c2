//! `cargo xtask package` and `cargo xtask release`: the files for people who don't build Orrery.

use std::env::consts::{ARCH, EXE_SUFFIX, OS};
use std::path::{Path, PathBuf};

use anyhow::{Context, Result, ensure};
use lexopt::prelude::*;

use crate::build::{self, Mode};
use crate::licenses::{self, Artifact};
use crate::process;

/// The modules whose type declarations are generated from their JSDoc comments.
const ENTRY_POINTS: [&str; 4] = ["index.js", "remark.js", "markdown-it.js", "reveal.js"];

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
    files.extend(build::for_node(mode, "headless")?);
    files.insert("LICENSE".into(), std::fs::read(root.join("LICENSE"))?);
    let notices = licenses::notices(Artifact::NpmPackage, &build::nodejs::files()?)?;
    files.insert(licenses::FILE.into(), notices.into_bytes());

    let mut manifest: serde_json::Value = serde_json::from_slice(&files["package.json"])?;
    manifest["version"] = env!("CARGO_PKG_VERSION").into();
    if let Some(url) = repository_url() {
        manifest["repository"] =
            serde_json::json!({"type": "git", "url": url, "directory": "web/package"});
    }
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

/// Returns the repository that GitHub Actions is building, so that a fork's package names the fork.
fn repository_url() -> Option<String> {
    let server = std::env::var("GITHUB_SERVER_URL").ok()?;
    let repository = std::env::var("GITHUB_REPOSITORY").ok()?;
    Some(format!("git+{server}/{repository}.git"))
}

/// Runs `cargo xtask release DIR [--web | --musl]`: writes this platform's binary to `DIR`, or with
/// `--web` the single HTML file and the npm package.
pub fn release(mut args: lexopt::Parser) -> Result<()> {
    let mut dir = None;
    let mut is_web = false;
    let mut is_musl = false;
    while let Some(arg) = args.next()? {
        match arg {
            Long("web") => is_web = true,
            Long("musl") => is_musl = true,
            Value(path) if dir.is_none() => dir = Some(PathBuf::from(path)),
            other => return Err(other.unexpected().into()),
        }
    }
    let dir = dir.context("missing DIR, the directory for the release's files")?;
    ensure!(!is_musl || (OS == "linux" && !is_web), "--musl applies only to the Linux binary");

    std::fs::create_dir_all(&dir)?;
    if is_web {
        let tarball = npm(Mode::Release)?;
        std::fs::copy(&tarball, dir.join(tarball.file_name().unwrap_or_default()))?;
        return build::single_file::pack(&process::root().join("dist"), &dir.join("orrery.html"));
    }

    let target = is_musl.then(|| format!("{ARCH}-unknown-linux-musl"));
    release_binary(&dir, target.as_deref())
}

/// Writes the binary to `dir`, and also an archive of it, because a bare download isn't executable.
/// `target` is the host by default.
fn release_binary(dir: &Path, target: Option<&str>) -> Result<()> {
    let mut cargo =
        process::cargo(["rustc", "--locked", "--release", "--package=orrery", "--bin=orrery"]);
    cargo.args(target.map(|target| format!("--target={target}")));
    if OS == "linux" {
        // A dynamically linked binary would need a C library as new as this machine's.
        cargo.args(["--", "-Ctarget-feature=+crt-static"]);
    }
    process::run(&mut cargo)?;

    let notices = licenses::notices(Artifact::Binary { target }, &build::nodejs::files()?)?;
    let built = process::target_dir().join(target.unwrap_or_default()).join("release");
    write_assets(&built, &notices, dir)
}

/// Writes the binary in `built` and its license notices to `dir`, both bare and in an archive.
fn write_assets(built: &Path, notices: &str, dir: &Path) -> Result<()> {
    let binary = format!("orrery{EXE_SUFFIX}");
    let asset = format!("orrery-{OS}-{ARCH}");
    std::fs::copy(built.join(&binary), dir.join(format!("{asset}{EXE_SUFFIX}")))?;
    std::fs::write(dir.join(format!("{asset}-{}", licenses::FILE)), notices)?;

    std::fs::copy(process::root().join("LICENSE"), built.join("LICENSE"))?;
    std::fs::write(built.join(licenses::FILE), notices)?;

    // GNU tar would read the drive letter of a Windows path as a host name.
    let archive = std::fs::File::create(dir.join(format!("{asset}.tar.gz")))?;
    let mut tar = process::command("tar");
    tar.args(["-czf", "-", &binary, "LICENSE", licenses::FILE]);
    process::run(tar.current_dir(built).stdout(archive))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_binary_and_its_archive_come_with_the_notices() {
        let dir = std::env::temp_dir().join(format!("orrery-assets-{}", std::process::id()));
        let built = dir.join("built");
        std::fs::create_dir_all(&built).unwrap();
        std::fs::write(built.join(format!("orrery{EXE_SUFFIX}")), "binary").unwrap();
        write_assets(&built, "notices", &dir).unwrap();

        let mut tar = process::command("tar");
        tar.current_dir(&dir).args([
            "-xzOf",
            &format!("orrery-{OS}-{ARCH}.tar.gz"),
            "licenses.txt",
        ]);
        assert_eq!(process::output(&mut tar).unwrap(), "notices");

        let bare = std::fs::read_to_string(dir.join(format!("orrery-{OS}-{ARCH}-licenses.txt")));
        assert_eq!(bare.unwrap(), "notices");
        std::fs::remove_dir_all(dir).unwrap();
    }
}
