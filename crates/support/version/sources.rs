//! Hashes the shipped sources. The result doesn't depend on the checkout's location, line endings,
//! Git or the target.

use std::hash::Hasher;
use std::path::Path;
use std::{env, fs, io};

/// Directories that tools create inside the source tree.
const GENERATED: [&str; 3] = ["dist", "node_modules", "target"];

/// Files of the built-in charts that count although their names start with a dot.
const SHIPPED_DOTFILES: [&str; 2] = [".base", ".helmignore"];

/// Returns the version of the checkout at `root`, unless `ORRERY_BUILD` sets another.
pub fn version(root: &Path) -> io::Result<String> {
    Ok(match env::var("ORRERY_BUILD").unwrap_or_default().trim() {
        "" => format!("{}+{:012x}", env!("CARGO_PKG_VERSION"), hash(root)? >> 16),
        version => version.to_owned(),
    })
}

/// Returns the files and directories that determine the version, relative to the repository `root`.
pub fn shipped(root: &Path) -> io::Result<Vec<String>> {
    let mut paths = Vec::from(["Cargo.lock", "Cargo.toml", "content", "web"].map(String::from));
    for folder in crate_folders(root, "crates")? {
        paths.extend(["Cargo.toml", "build.rs", "src"].map(|part| format!("{folder}/{part}")));
    }

    paths.retain(|path| root.join(path).exists());
    Ok(paths)
}

/// Returns the crates in `folder` and in the folders below it.
fn crate_folders(root: &Path, folder: &str) -> io::Result<Vec<String>> {
    let path = root.join(folder);
    if path.join("src").is_dir() {
        return Ok(vec![folder.to_owned()]);
    }

    let mut folders = Vec::new();
    for name in entries(&path)?.into_iter().filter(|name| path.join(name).is_dir()) {
        folders.extend(crate_folders(root, &format!("{folder}/{name}"))?);
    }
    Ok(folders)
}

/// Hashes the names and contents of all [`shipped`] files.
pub fn hash(root: &Path) -> io::Result<u64> {
    // Unlike `DefaultHasher`, this is a fixed algorithm (SipHash-2-4) in every Rust release.
    #[allow(deprecated)]
    let mut hasher = std::hash::SipHasher::new();

    for path in files(root)? {
        let mut contents = fs::read(root.join(&path))?;
        // This runs unoptimized after every edit, and searching is much faster than filtering.
        if contents.contains(&b'\r') {
            contents.retain(|byte| *byte != b'\r');
        }

        for bytes in [path.as_bytes(), &contents] {
            hasher.write(&(bytes.len() as u64).to_le_bytes());
            hasher.write(bytes);
        }
    }
    Ok(hasher.finish())
}

/// Returns the [`shipped`] paths, with each directory replaced by the files below it.
pub fn files(root: &Path) -> io::Result<Vec<String>> {
    let mut files = Vec::new();
    for path in shipped(root)? {
        add_files(root, path, &mut files)?;
    }
    Ok(files)
}

fn add_files(root: &Path, path: String, files: &mut Vec<String>) -> io::Result<()> {
    let full_path = root.join(&path);
    if !full_path.is_dir() {
        files.push(path);
        return Ok(());
    }

    for name in entries(&full_path)? {
        add_files(root, format!("{path}/{name}"), files)?;
    }
    Ok(())
}

/// Returns a directory's entries in sorted order, without hidden files, editor backups and generated
/// directories.
pub fn entries(directory: &Path) -> io::Result<Vec<String>> {
    let mut names = Vec::new();
    for entry in fs::read_dir(directory)? {
        let name = entry?.file_name().to_string_lossy().into_owned();
        let is_hidden = name.starts_with('.') && !SHIPPED_DOTFILES.contains(&name.as_str());
        if !is_hidden && !name.ends_with('~') && !GENERATED.contains(&name.as_str()) {
            names.push(name);
        }
    }
    names.sort();
    Ok(names)
}
