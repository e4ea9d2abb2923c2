//! Builds the style sheet and the script that the guide's pages share. They have stable names, so
//! that `course build` can write more pages.

use anyhow::{Context, Result};

use super::figures::read;
use super::site::Pack;
use super::{Files, editor, link_previews, replace_once};

const DARK_SELECTOR: &str = ":root[data-theme=\"dark\"]";

/// Returns the files to add to the finished `site`.
pub fn assets(site: &Files, pack: Pack) -> Result<Files> {
    // The live figure uses the same file.
    let font = site.keys().find(|name| name.ends_with(".woff2")).context("the font is missing")?;
    let mut style = with_system_theme(&read("styles/tokens.css")?)?;
    style += &replace_once(&read("guide/guide.css")?, "inter.woff2", font)?;
    style += &read("guide/path.css")?;
    style += &read("guide/story.css")?;
    style += &read("guide/print.css")?;

    // It blocks rendering, so it can't be a module. The function keeps its names out of the window.
    let script = format!("(() => {{\n{}}})();", editor::with_imports("web/guide/guide.js")?);
    let scene_module = site.keys().find(|name| name.starts_with("web_scene-"));
    let scene_module = format!("{:?}", scene_module.map_or("", String::as_str));
    let script = replace_once(&script, "\"SCENE_MODULE\"", &scene_module)?;

    let icon =
        site.keys().find(|name| name.starts_with("icon-512")).context("the icon is missing")?;

    Ok(Files::from([
        ("guide/guide.css".to_owned(), pack("css", style.into_bytes())?),
        ("guide/guide.js".to_owned(), pack("js", script.into_bytes())?),
        (link_previews::PICTURE.to_owned(), site[icon].clone()),
        ("guide/icon.svg".to_owned(), read("icon.svg")?.into_bytes()),
    ]))
}

/// Makes the dark theme follow the system's unless a script has chosen one, and keeps it off paper.
fn with_system_theme(tokens: &str) -> Result<String> {
    let (before, rest) = tokens.split_once(DARK_SELECTOR).context("the dark theme is missing")?;
    let (dark, after) = rest.split_at(rest.find('}').context("the dark theme has no end")? + 1);
    Ok(format!(
        "{before}@media screen {{ {DARK_SELECTOR}{dark} }}\n\
         @media screen and (prefers-color-scheme: dark) {{ :root:not([data-theme]){dark} }}{after}"
    ))
}
