//! Embeds the lessons, in the builds that need that.

use std::path::PathBuf;
use std::{env, fs, io};

#[path = "src/archive.rs"]
mod archive;
#[path = "src/checkout.rs"]
#[allow(dead_code, reason = "the library uses the other functions")]
mod checkout;
#[path = "../../support/assets/content_source.rs"]
mod content_source;
#[path = "src/edition.rs"]
#[allow(dead_code, reason = "xtask uses the other functions")]
mod edition;
#[path = "src/parts.rs"]
#[allow(dead_code, reason = "the library uses the other functions")]
mod parts;
#[path = "src/scene_card.rs"]
#[allow(dead_code, reason = "the library uses the other functions")]
mod scene_card;

fn main() -> io::Result<()> {
    let Some(content) = content_source::folder_to_embed() else { return Ok(()) };
    println!("cargo::rerun-if-changed={}", content.display());

    let checkout = checkout::Checkout::read(content);
    let lessons = checkout.all();

    let out_dir = PathBuf::from(env::var("OUT_DIR").expect("cargo sets OUT_DIR"));
    fs::write(out_dir.join("lessons.rs"), format!("&{lessons:?}"))?;
    fs::write(out_dir.join("cards.yaml"), checkout.cards())?;
    fs::write(out_dir.join("scenes.rs"), format!("&{:?}", checkout.scenes()))?;
    fs::write(out_dir.join("stories.rs"), format!("&{:?}", checkout.stories()))?;
    fs::write(out_dir.join("scene-cards.txt"), checkout.scene_cards())
}
