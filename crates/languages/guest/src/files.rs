//! The guest's module and bundles, which are loaded on first use.

use std::sync::{Arc, Mutex};

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;

use crate::{Unavailable, engine, lock};

/// Lists the other files, one per line.
const INDEX: &str = "index.txt";

static LOADED: Mutex<Vec<(String, Arc<[u8]>)>> = Mutex::new(Vec::new());

/// Returns a file that `web/nodejs/build.mjs` built, such as `packages.json`.
pub fn file(name: &str) -> Result<Arc<[u8]>, Unavailable> {
    // The name may come from the guest, and must not make the page request an arbitrary URL.
    let index = load(INDEX)?;
    if !index.split(|byte| *byte == b'\n').any(|line| line == name.as_bytes()) {
        return Err(Unavailable(format!("Orrery doesn't include {name}")));
    }

    load(name)
}

fn load(name: &str) -> Result<Arc<[u8]>, Unavailable> {
    let mut loaded = lock(&LOADED);
    if let Some((_, content)) = loaded.iter().find(|(loaded_name, _)| loaded_name == name) {
        return Ok(content.clone());
    }

    let text = engine::installed()?.read(&format!("nodejs.{name}"))?;
    let content = decode(&text).ok_or_else(|| Unavailable(format!("{name} is corrupted")))?;
    loaded.push((name.to_owned(), content.clone()));
    Ok(content)
}

fn decode(text: &str) -> Option<Arc<[u8]>> {
    let deflated = STANDARD.decode(text.trim()).ok()?;
    miniz_oxide::inflate::decompress_to_vec(&deflated).ok().map(Arc::from)
}
