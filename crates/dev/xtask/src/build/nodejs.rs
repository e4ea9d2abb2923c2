//! Builds the files that run Node.js programs: QuickJS, the Node.js API and the packages.

use anyhow::Result;

use crate::process;

/// The start of each file's name.
pub const PREFIX: &str = "nodejs.";

const BUILD_SCRIPT: &str = "web/nodejs/build.mjs";

/// Returns the name and text of each file.
pub fn files() -> Result<Vec<(String, String)>> {
    let dir = process::target_dir().join("nodejs");
    process::run(process::command("node").arg(BUILD_SCRIPT).arg(&dir))?;

    let files = super::read_dir(&dir)?.into_iter();
    files.map(|(name, content)| Ok((name, String::from_utf8(content)?))).collect()
}

/// Installs the npm packages that the files are built from.
pub fn install_packages() -> Result<()> {
    process::run(process::command("node").arg(BUILD_SCRIPT))
}
