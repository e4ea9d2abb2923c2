//! The test step that checks `trunk build --release` and `trunk serve`.

use std::time::Duration;

use anyhow::Result;

use super::{Report, node};
use crate::{process, tools};

/// The test compiles the page twice.
const TIMEOUT: Duration = Duration::from_secs(60 * 60);

/// Installs Trunk and runs `tests/trunk`, which builds the page with it and uses it in Chromium.
pub fn check(report: &mut Report) -> Result<()> {
    tools::for_trunk()?;
    let mut node = node::test_runner_with_timeout(&["tests/trunk"], TIMEOUT)?;
    node.env("TRUNK_OUTPUT", process::target_dir().join("trunk"));
    report.run(node.env("CHROME", tools::chromium()?))
}
