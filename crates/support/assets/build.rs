//! Embeds the assets, in the builds that need that.

use std::path::Path;
use std::{env, fs, io};

#[path = "src/checkout.rs"]
mod checkout;
mod content_source;
#[expect(dead_code, reason = "the build only writes packs")]
#[path = "src/pack.rs"]
mod pack;

fn main() -> io::Result<()> {
    let Some(content) = content_source::folder_to_embed() else { return Ok(()) };
    for folder in checkout::PACKED_FOLDERS.into_iter().chain([checkout::DATA_FOLDER]) {
        println!("cargo::rerun-if-changed={}", content.join(folder).display());
    }

    let names = checkout::names(content);
    let assets: Vec<_> = names.iter().map(|name| (name, checkout::read(content, name))).collect();

    let out_dir = env::var("OUT_DIR").expect("cargo sets OUT_DIR");
    fs::write(Path::new(&out_dir).join("texts.rs"), format!("&{assets:?}"))
}
