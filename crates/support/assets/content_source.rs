//! Decides where a build gets the files of `content/`, for the build scripts of `assets` and `lessons`.
//!
//! Nearly every crate depends on those two, so a build that embeds the files compiles nearly
//! everything again after an edit to one of them.

use std::env;
use std::path::Path;

/// Sets `cfg(content = "…")`. Returns the `content/` folder if the build has to embed its files.
///
/// - `host`: the wasm builds get the files from JavaScript.
/// - `checkout`: a native debug build reads them on first use, from the folder that
///   `.cargo/config.toml` names in `ORRERY_CONTENT`.
/// - `embedded`: every other build contains them, and so runs anywhere.
pub fn folder_to_embed() -> Option<&'static Path> {
    let variable = |name| env::var(name).unwrap_or_default();
    let is_wasm = variable("CARGO_CFG_TARGET_FAMILY") == "wasm";

    let source = if is_wasm && !variable("CARGO_FEATURE_EXTERNAL_ASSETS").is_empty() {
        "host"
    } else if !is_wasm && variable("PROFILE") == "debug" && !variable("ORRERY_CONTENT").is_empty() {
        "checkout"
    } else {
        "embedded"
    };

    println!("cargo::rerun-if-env-changed=ORRERY_CONTENT");
    println!(r#"cargo::rustc-check-cfg=cfg(content, values("host", "checkout", "embedded"))"#);
    println!(r#"cargo::rustc-cfg=content="{source}""#);

    // Cargo runs a build script in its package's directory.
    (source == "embedded").then(|| Path::new("../../../content"))
}
