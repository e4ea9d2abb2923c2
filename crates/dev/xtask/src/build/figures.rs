//! Builds the files for embedded figures: the script for a figure's iframe, and `embed/`, which
//! holds the custom element, its types and the still images under stable names.

use std::path::Path;

use anyhow::{Context, Result};
use serde_json::json;

use super::{Files, replace_once};
use crate::process;

/// Returns the iframe's script with its styles and its import inlined.
pub fn frame() -> Result<Vec<u8>> {
    let style = serde_json::to_string(&read("embed/figure.css")?)?;
    let script = super::editor::with_imports("web/embed/frame.js")?;
    Ok(replace_once(&script, "\"STYLE\"", &style)?.into_bytes())
}

/// Returns the custom element's files. `list` describes the still images.
///
/// `orrery.js` is a module, which another origin can load only with a CORS header. `element.js` is
/// the same code as a classic script, which needs none.
pub fn for_articles(list: &str) -> Result<Files> {
    let mut files = Files::new();
    let source = super::editor::with_imports("web/embed/orrery.js")?;
    let script = element(&source, &read("embed/element.css")?, list)?;
    files.insert("embed/element.js".into(), super::editor::as_classic_script(&script)?);
    files.insert("embed/orrery.js".into(), script.into_bytes());
    files.insert("embed/orrery.d.ts".into(), read("embed/orrery.d.ts")?.into_bytes());
    Ok(files)
}

/// Returns the custom element's script, with the page's colors and each still image's view,
/// description and stages inlined.
fn element(script: &str, style: &str, list: &str) -> Result<String> {
    let colours = read("styles/tokens.css")?.replace(":root", ".figure");
    let stills = list.lines().filter_map(|line| {
        let [name, show, says] = line.splitn(3, '\t').collect::<Vec<_>>()[..] else { return None };
        let mut still = json!({"show": show, "says": says});
        if let Some(counts) = stage_counts(name) {
            still["stages"] = counts.into();
        }
        Some((name.to_owned(), still))
    });
    let stills = serde_json::Value::Object(stills.collect());
    let script =
        replace_once(script, "\"STYLE\"", &serde_json::to_string(&format!("{style}{colours}"))?)?;
    replace_once(&script, "\"STILLS\"", &stills.to_string())
}

/// Returns the number of stages of each step, if an image is that of a scene, such as `scene/9-labels`.
fn stage_counts(image: &str) -> Option<Vec<usize>> {
    let (number, _) = image.strip_prefix("scene/")?.split_once('-')?;
    let card = lessons::scene_cards().lines().nth(number.parse::<usize>().ok()?.checked_sub(1)?)?;
    Some(lessons::SceneCard::parse(card)?.stage_counts)
}

/// Reads a text file in `web/`.
pub fn read(name: &str) -> Result<String> {
    let path = process::root().join("web").join(Path::new(name));
    std::fs::read_to_string(&path).with_context(|| format!("reading {}", path.display()))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_element_embeds_image_descriptions() {
        let list = "cluster\tcluster\tAll is \"well\".\nlesson/job\tjob\t3 of 5 done.\n";
        let script = element("a(\"STYLE\", \"STILLS\")", "i { top: 0 }", list).unwrap();
        let (style, stills) = script.split_once("\", {").unwrap();
        assert!(style.starts_with("a(\"i { top: 0 }"), "{style}");
        assert!(style.contains(".figure[data-theme=\\\"dark\\\"]") && !style.contains(":root"));
        assert!(stills.contains("\"lesson/job\":{\"says\":\"3 of 5 done.\",\"show\":\"job\"}"));
        assert!(stills.contains("All is \\\"well\\\"."));
    }
}
