//! Packs the page into a single HTML file that works without a server or network.
//!
//! Browsers don't let `file:` pages fetch, so everything is inlined: styles and scripts verbatim,
//! and binaries compressed and encoded as text. `inside.js` serves the start script's requests from
//! that data.

use std::path::Path;

use anyhow::Result;

use crate::{process, tools};

const PACK: &str = "web/tools/single-file.js";

/// Packs a directory built by [`page`](super::page) into one file. The file also works from any URL
/// without fetching anything, so it can be included in a package.
pub fn pack(dist: &Path, file: &Path) -> Result<()> {
    tools::node_packages()?;
    process::run(process::command("node").arg(PACK).arg(dist).arg(std::path::absolute(file)?))
}
