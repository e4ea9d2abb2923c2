//! Lists the page's wasm modules, and those that each kind of visit needs.

#[path = "../../../../model/protocol/src/modules/marker.rs"]
pub mod marker;

use std::collections::{BTreeMap, BTreeSet};

use marker::MODULES;

const PLAYGROUND: usize = marker::index("playground");
const SCENE: usize = marker::index("scene");

/// The diagrams whose module has another name.
const DIAGRAM_MODULES: [(&str, &str); 4] =
    [("secret", "configmap"), ("cronjob", "job"), ("dense", "rest"), ("race", "rest")];

/// The modules of a visit, as indexes in [`names`].
#[derive(Clone, Debug, PartialEq)]
pub struct Visit {
    /// Those that it needs until it's live.
    pub start: Vec<usize>,
    /// Those for a scene's other stages.
    pub later: Vec<usize>,
}

/// Returns the modules' file names, without an extension.
pub fn names() -> Vec<String> {
    MODULES.iter().map(|(name, _)| format!("web_{}", name.replace('-', "_"))).collect()
}

/// Returns the modules that make up a module's preset dictionary.
pub fn bases(module: usize) -> Vec<usize> {
    marker::needs(module).into_iter().filter(|base| [0, SCENE].contains(base)).collect()
}

/// Returns the visits by the keys that `web/loader/visit.js` describes.
pub fn visits() -> BTreeMap<String, Visit> {
    let all = Vec::from_iter(0..MODULES.len());
    let general = [
        ("", vec![0, PLAYGROUND]),
        ("command", vec![0, PLAYGROUND, SCENE]),
        ("scene", vec![0, SCENE]),
        ("lesson", all.clone()),
        ("link", all),
    ];
    let mut visits = BTreeMap::from(
        general.map(|(key, start)| (key.to_owned(), Visit { start, later: Vec::new() })),
    );

    for scene in scenes() {
        visits.extend(scene.keys.map(|key| (key, scene_visit(&scene.text))));
    }
    for (name, text) in lessons::stories() {
        visits.insert(format!("scene/guide-{name}"), scene_visit(&text));
    }
    visits
}

/// A scene of the lecture.
pub struct SceneFile {
    /// Its number, from 1.
    pub number: usize,
    /// The keys of its visit, by number and by name.
    pub keys: [String; 2],
    text: String,
}

/// Reads the scene files, which are named `NUMBER-NAME.yaml`.
pub fn scenes() -> Vec<SceneFile> {
    let files = super::read_dir(&crate::process::root().join("content/lecture"));
    let scene = |(file, content): (String, Vec<u8>)| {
        let (number, name) = file.strip_suffix(".yaml")?.split_once('-')?;
        let number = number.parse().ok()?;
        let keys = [format!("scene/{number}"), format!("scene/{name}")];
        Some(SceneFile { number, keys, text: String::from_utf8(content).ok()? })
    };
    files.expect("the repository has the lecture").into_iter().filter_map(scene).collect()
}

/// Finds a scene's diagrams without parsing its file. If this misses one, the page requests it later.
fn scene_visit(text: &str) -> Visit {
    let mut start = BTreeSet::from([0, SCENE]);
    let mut later = BTreeSet::new();

    for (name, is_first) in lessons::scene_diagrams(text) {
        let name = DIAGRAM_MODULES.iter().find(|it| it.0 == name).map_or(name, |it| it.1);
        let Some(module) = MODULES.iter().position(|it| it.0 == name) else { continue };

        let modules = if is_first { &mut start } else { &mut later };
        modules.extend(marker::needs(module));
        modules.insert(module);
    }
    Visit { later: Vec::from_iter(&later - &start), start: Vec::from_iter(start) }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn check(text: &str, start: &[&str], later: &[&str]) {
        let indexes = |names: &[&str]| names.iter().map(|name| marker::index(name)).collect();
        assert_eq!(scene_visit(text), Visit { start: indexes(start), later: indexes(later) });
    }

    #[test]
    fn the_cluster_diagram_has_no_module_of_its_own() {
        check("view: {diagram: cluster}", &["bg", "scene"], &[]);
    }

    #[test]
    fn the_diagrams_of_other_stages_load_later() {
        let text = "view: {diagram: secret, focus: secret/db}\n- text: a\n- text: b\n  view: {diagram: service}\n  futures:";
        check(text, &["bg", "scene", "configmap"], &["futures", "labels", "service"]);
    }

    #[test]
    fn the_first_stage_may_have_its_own_diagram() {
        check("- text: a\n  view: {diagram: pod}", &["bg", "scene", "pod"], &[]);
    }

    #[test]
    fn no_scene_needs_the_playground() {
        for scene in scenes() {
            let Visit { start, later } = scene_visit(&scene.text);
            assert!(![start, later].concat().contains(&PLAYGROUND), "scene {}", scene.number);
        }
    }
}
