//! Lints and type-checks JavaScript, except the files listed in `web/tools/unchecked.json`.

use anyhow::{Result, ensure};

use crate::{build, process, tidy, tools};

/// Runs ESLint on every checked file, and the TypeScript compiler on those that aren't tests.
pub fn check() -> Result<()> {
    tools::node_packages()?;
    build::nodejs::install_packages()?;
    process::run(process::command("eslint").arg("--max-warnings=0"))?;

    let root = process::root();
    let unchecked = std::fs::read_to_string(root.join("web/tools/unchecked.json"))?;
    let unchecked: Vec<String> = serde_json::from_str(&unchecked)?;
    let mut sources = tidy::tracked_files()?;
    sources.retain(|path| {
        let is_script =
            [".js", ".mjs", ".cjs", ".ts"].iter().any(|extension| path.ends_with(extension));
        is_script && !path.starts_with("tests/") && !unchecked.contains(path)
    });
    // A file opts in with a comment, because `--checkJs` would also check the unchecked files that
    // it imports.
    for path in sources.iter().filter(|path| !path.ends_with(".ts")) {
        let text = std::fs::read_to_string(root.join(path))?;
        ensure!(text.contains("// @ts-check\n"), "{path} must start with `// @ts-check`");
    }
    let mut tsc = process::command("tsc");
    tsc.args(["--noEmit", "--allowJs", "--strict", "--skipLibCheck", "--types", "node"]);
    process::run(tsc.args(["--target", "es2023", "--module", "nodenext"]).args(sources))
}
