//! The page as one file, which opens from a disk or a stick: no server, no network.
//!
//! A browser fetches nothing for a page that it has opened as a file, so all is inside: styles and scripts as they are,
//! binaries compressed as text. `inside.js` answers from there where the page's start script would fetch.

use std::path::Path;

use anyhow::Result;

use crate::{process, tools};

const PACK: &str = "web/tools/single-file.js";

/// Writes the page of a folder that [`page`](super::page) has made into one file. It works below any address as well, so
/// that it can be part of a package; there it still fetches nothing.
pub fn pack(dist: &Path, file: &Path) -> Result<()> {
    tools::node_packages()?;
    process::run(process::command("node").arg(PACK).arg(dist).arg(std::path::absolute(file)?))
}
