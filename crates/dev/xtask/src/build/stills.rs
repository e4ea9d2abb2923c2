//! Renders what the site shows without the simulator, by running `web/tools/stills.js` on the worker
//! that has just been built.
//!
//! The script writes these files:
//! - `guide/`: the guide's pages with their stills inline, and each story's `link.HASH.txt`.
//! - `stills/stories.HASH.json`: the end of each story's link, for the start script.
//! - `stills/NAME.wide.HASH.json` and `stills/NAME.narrow.HASH.json`: a scene until its cluster runs.
//! - `stills/lesson-NAME.HASH.json`: a lesson's steps, up to the first that depends on the variant.
//! - `embed/still/`: the images of embedded figures. Only a release has those of diagrams and lessons.

use std::path::Path;

use anyhow::{Context, Result};
use serde_json::{Value, json};

use super::site::Pack;
use super::{Files, Mode, binaries, content_hash, read_dir, write_dir};
use crate::process;

const SCRIPT: &str = "web/tools/stills.js";
/// The file with the hash of the inputs. It's written last, so it also marks the result as complete.
const STAMP: &str = "stamp";

/// The rendered files, by their paths in the site.
#[derive(Default)]
pub struct Stills {
    /// The previews of scenes and lessons in `stills/`, whose names share one content hash.
    pub previews: Files,
    /// The pages in `guide/`.
    pub guide: Files,
    /// The images in `embed/still/`.
    pub images: Files,
    /// The name, diagram and summary of each image, as a line of tab-separated fields.
    pub image_list: String,
}

/// Renders the files, unless they are up to date. A quick build takes those of any earlier build.
pub fn build(mode: Mode, pack: Pack) -> Result<Stills> {
    let out = process::target_dir().join("stills");
    if mode != Mode::Quick || !out.join(STAMP).exists() {
        render(mode, &out)?;
    }
    sort(read_dir(&out)?, pack)
}

/// Returns what the start script needs to find the previews among a site's files: their hash, and
/// the names of the scenes and lessons. It also has the end of each story's link. Returns null if there are none.
pub fn manifest(files: &Files) -> Value {
    let manifest = files.iter().find_map(|(path, content)| {
        let hash = path.strip_circumfix("stills/scenes.", ".json")?;
        let scenes: Value = serde_json::from_slice(content).ok()?;
        let lessons =
            files.keys().filter_map(|path| path.strip_prefix("stills/lesson-")?.split('.').next());
        let stories = files.get(&format!("stills/stories.{hash}.json"));
        let stories = stories.and_then(|content| serde_json::from_slice::<Value>(content).ok());
        Some(json!({"hash": hash, "scenes": scenes, "lessons": Vec::from_iter(lessons), "stories": stories}))
    });
    manifest.unwrap_or_default()
}

fn render(mode: Mode, out: &Path) -> Result<()> {
    let renderer = super::node_package(mode, "stills")?;
    let (_, bindings) = binaries::output_dirs(mode);
    let stories = lessons::stories().into_iter().map(|(name, text)| (name, text.into_bytes()));
    write_dir(&stories.collect(), &renderer.join("data/guide"))?;

    let mut inputs: Vec<_> = read_dir(&renderer.join("data"))?.into_values().collect();
    for path in
        [bindings.join("worker.stamp"), bindings.join("stills.stamp"), process::root().join(SCRIPT)]
    {
        inputs.push(std::fs::read(&path).with_context(|| format!("reading {}", path.display()))?);
    }
    let stamp = content_hash(inputs.iter().map(Vec::as_slice));
    if std::fs::read_to_string(out.join(STAMP)).is_ok_and(|stored| stored == stamp) {
        return Ok(());
    }

    println!("playing the scenes for the guide and the stills");
    write_dir(&Files::new(), out)?;
    process::in_shards(|index, count| {
        let mut node = process::command("node");
        node.arg(SCRIPT).arg(&bindings).arg(&renderer).arg(out);
        node.arg(format!("--shard={}/{count}", index + 1));
        process::run(node.args((mode == Mode::Release).then_some("--images")))
    })?;
    Ok(std::fs::write(out.join(STAMP), stamp)?)
}

/// Sorts the script's output by folder, and gives the previews their hash.
fn sort(files: Files, pack: Pack) -> Result<Stills> {
    let previews = files.iter().filter(|(path, _)| path.starts_with("stills/"));
    let hash = content_hash(previews.map(|(_, content)| content.as_slice()));

    let mut stills = Stills::default();
    for (path, content) in files {
        let Some((stem, extension)) = path.rsplit_once('.') else { continue };
        let content = if extension == "css" { pack("css", content)? } else { content };

        if path.starts_with("stills/") {
            stills.previews.insert(format!("{stem}.{hash}.{extension}"), content);
        } else if path.starts_with("guide/") {
            stills.guide.insert(path, content);
        } else if extension == "txt" {
            stills.image_list += &String::from_utf8(content)?;
        } else {
            stills.images.insert(path, content);
        }
    }
    Ok(stills)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_manifest_leads_to_the_previews() {
        let files =
            [("stills/scenes.json", "[\"pod\"]"), ("stills/pod.wide.json", "{}"), (STAMP, "")];
        let files = Files::from(files.map(|(path, text)| (path.into(), text.into())));
        let stills = sort(files, |_, text| Ok(text)).unwrap();

        let found = manifest(&stills.previews);
        let hash = found["hash"].as_str().unwrap();
        assert_eq!(found["scenes"], json!(["pod"]));
        assert!(stills.previews.contains_key(&format!("stills/pod.wide.{hash}.json")));
        assert!(stills.images.is_empty() && manifest(&Files::new()).is_null());
    }
}
