//! Finds the recordings of a real cluster, which aren't part of the repository.

use std::path::PathBuf;

use anyhow::{Result, ensure};

/// The environment variable that names the folder with `cases/` and `golden/`.
pub const VARIABLE: &str = "ORRERY_RECORDINGS";

/// The reason that a skipped check reports.
pub const MISSING: &str = "no recordings of a real cluster; set ORRERY_RECORDINGS";

/// Returns the absolute path of the folder that `flag` or else [`VARIABLE`] names, if either is set.
///
/// A wrong path is an error, so that a typo doesn't turn checks off.
pub fn find(flag: Option<PathBuf>) -> Result<Option<PathBuf>> {
    let variable = std::env::var_os(VARIABLE).filter(|value| !value.is_empty());
    let Some(folder) = flag.or(variable.map(PathBuf::from)) else { return Ok(None) };

    ensure!(
        folder.join("cases").is_dir() && folder.join("golden").is_dir(),
        "{} has no recordings; name the folder that contains cases/ and golden/",
        folder.display()
    );
    Ok(Some(std::path::absolute(folder)?))
}

/// Returns a command's `DIR` argument, or else a subfolder of the recordings. With neither, reports
/// the command as skipped.
pub fn argument_or(dir: Option<PathBuf>, subfolder: &str) -> Result<Option<PathBuf>> {
    if dir.is_some() {
        return Ok(dir);
    }

    let recordings = find(None)?;
    if recordings.is_none() {
        println!("skipped: {MISSING} or name a folder");
    }
    Ok(recordings.map(|folder| folder.join(subfolder)))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_folder_without_recordings_is_an_error() {
        let error = find(Some("src".into())).unwrap_err();
        assert!(error.to_string().starts_with("src has no recordings"), "{error}");
    }
}
