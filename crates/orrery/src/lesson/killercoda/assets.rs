//! Killercoda's `assets`: files that are copied to the VM before the scenario starts.

use api::Json;
use base::glob;

use super::Source;

/// A file to create in the terminal.
pub struct Asset {
    pub text: String,
    /// The absolute or home-relative path of the copy.
    pub target: String,
    /// The argument for `chmod`, if any.
    pub mode: Option<String>,
}

/// Returns the assets for the first host, and adds the others to `skipped`.
pub fn read(assets: &Json, source: &dyn Source, skipped: &mut Vec<String>) -> Vec<Asset> {
    let Json::Object(hosts) = assets else { return Vec::new() };
    let names = source.files_in("assets");
    let mut found = Vec::new();
    for (host, entries) in hosts.iter() {
        if !["host01", "client"].contains(&&**host) {
            skipped.push(format!("the assets for {host}: the terminal has one file system"));
            continue;
        }
        for entry in entries.items() {
            let field = |name| entry.get(name).and_then(Json::as_str);
            let pattern = field("file").unwrap_or_default();
            let matching: Vec<_> =
                names.iter().filter(|name| glob::matches_path(pattern, name)).collect();
            if matching.is_empty() {
                skipped.push(format!("the asset {pattern:?}: no file in assets/ matches"));
            }
            for name in matching {
                let Some(text) = source.read(&format!("assets/{name}")) else {
                    skipped.push(format!("the asset {name}: it isn't a readable text file"));
                    continue;
                };
                let target =
                    format!("{}/{name}", field("target").unwrap_or("~").trim_end_matches('/'));
                found.push(Asset { text, target, mode: field("chmod").map(str::to_owned) });
            }
        }
    }
    found
}
