//! Makes the release builds that a comparison needs. Those of a commit are cached in
//! `target/against/HASH`.

use std::path::{Path, PathBuf};

use anyhow::{Context, Result};

use crate::{build, process};

const BUILD_BINARY: [&str; 5] = ["build", "--locked", "--release", "--package", "orrery"];

/// Builds the working tree's binary and returns its path.
pub fn current_binary() -> Result<PathBuf> {
    process::run(&mut process::cargo(BUILD_BINARY))?;
    Ok(process::target_dir().join("release").join(binary_name()))
}

/// Builds the working tree's page and returns its directory.
pub fn current_dist() -> Result<PathBuf> {
    build::page(build::Mode::Release)?;
    Ok(process::root().join("dist"))
}

/// A commit to build.
pub struct Commit {
    hash: String,
    /// The exported sources, once a build has needed them.
    sources: Option<PathBuf>,
}

impl Commit {
    /// Looks up a revision, such as a hash or a tag.
    pub fn resolve(revision: &str) -> Result<Commit> {
        let mut git = process::command("git");
        git.args(["rev-parse", "--verify", "--quiet", "--short=12", "--end-of-options"]);
        let hash = process::output(git.arg(format!("{revision}^{{commit}}")))
            .map_err(|_| anyhow::anyhow!("{revision} isn't a commit in this repository"))?;
        Ok(Commit { hash: hash.trim().to_owned(), sources: None })
    }

    /// Returns the commit's binary, building it unless it's cached.
    pub fn binary(&mut self) -> Result<PathBuf> {
        self.cached(&Path::new("target/release").join(binary_name()), &BUILD_BINARY)
    }

    /// Returns the directory of the commit's page, building it unless it's cached.
    pub fn dist(&mut self) -> Result<PathBuf> {
        self.cached(Path::new("dist"), &["xtask", "build"])
    }

    fn cached(&mut self, output: &Path, cargo_args: &[&str]) -> Result<PathBuf> {
        let cache = process::target_dir().join("against").join(&self.hash);
        let cached = cache.join(output.file_name().unwrap_or_default());
        if cached.exists() {
            return Ok(cached);
        }
        let sources = self.export()?;
        eprintln!("running `cargo {}` at {} (once)", cargo_args.join(" "), self.hash);
        let mut cargo = process::cargo(cargo_args);
        cargo.current_dir(&sources).env_remove("CARGO_TARGET_DIR").env_remove("RUSTUP_TOOLCHAIN");
        process::run(cargo.stdout(std::io::stderr()))?;
        // Renaming last keeps an interrupted copy out of the cache.
        let partial = cached.with_extension("partial");
        std::fs::create_dir_all(&cache)?;
        copy(&sources.join(output), &partial)?;
        std::fs::rename(partial, &cached)?;
        Ok(cached)
    }

    /// Exports the sources to a temporary directory. Inside the checkout, Cargo would add the
    /// working tree's `.cargo/config.toml` to the commit's, including its compiler flags.
    fn export(&mut self) -> Result<PathBuf> {
        if let Some(sources) = &self.sources {
            return Ok(sources.clone());
        }
        let sources = std::env::temp_dir().join(format!("orrery-against-{}", self.hash));
        if sources.exists() {
            std::fs::remove_dir_all(&sources)?;
        }
        std::fs::create_dir(&sources).with_context(|| format!("creating {}", sources.display()))?;
        self.sources = Some(sources.clone());
        let archive = sources.join("sources.tar");
        process::run(process::command("git").args(["archive", &self.hash, "-o"]).arg(&archive))?;
        process::run(process::command("tar").arg("-xf").arg(&archive).current_dir(&sources))?;
        Ok(sources)
    }
}

impl Drop for Commit {
    fn drop(&mut self) {
        if let Some(sources) = &self.sources {
            let _ = std::fs::remove_dir_all(sources);
        }
    }
}

fn binary_name() -> String {
    format!("orrery{}", std::env::consts::EXE_SUFFIX)
}

/// Copies a file or a directory tree.
fn copy(from: &Path, to: &Path) -> Result<()> {
    if !from.is_dir() {
        std::fs::copy(from, to).with_context(|| format!("copying {}", from.display()))?;
        return Ok(());
    }
    std::fs::create_dir_all(to)?;
    for entry in std::fs::read_dir(from)? {
        let name = entry?.file_name();
        copy(&from.join(&name), &to.join(&name))?;
    }
    Ok(())
}
