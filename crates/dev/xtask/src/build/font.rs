//! Reads the page's font from its npm package.

use std::fs::File;
use std::path::PathBuf;
use std::process::Stdio;

use anyhow::{Context, Result, ensure};

use super::Mode;
use crate::process;

const PACKAGE: &str = "node_modules/@fontsource-variable/inter";
const WOFF2: &str = "files/inter-latin-wght-normal.woff2";

/// Returns the font. A release has only the weights that the page uses.
pub fn woff2(mode: Mode) -> Result<Vec<u8>> {
    if mode != Mode::Release {
        return std::fs::read(path(WOFF2)).context(PACKAGE);
    }

    let mut node = process::command("node");
    node.arg("web/tools/font.js").stdin(File::open(path(WOFF2)).context(PACKAGE)?);
    let output = node.stderr(Stdio::inherit()).output()?;
    ensure!(output.status.success(), "font.js failed to limit the font's weights");
    Ok(output.stdout)
}

/// Returns the text of the font's license.
pub fn license() -> Result<Vec<u8>> {
    std::fs::read(path("LICENSE")).context(PACKAGE)
}

fn path(name: &str) -> PathBuf {
    process::root().join(PACKAGE).join(name)
}
