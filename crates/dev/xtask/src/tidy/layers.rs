//! Checks that dependencies between crates follow the architecture's layers and folders.
//!
//! The check sees only Cargo's dependencies. These crates also use files from higher up when they're
//! compiled, and so do some tests:
//! - `diagram` and `drill` include style sheets from `web/styles/`, so that an exported picture or
//!   report looks like the page.
//! - `guest-native` embeds the Node.js API in `web/nodejs/`, which the page uses too.
//! - `authoring` includes the SCORM scripts in `crates/orrery/src/lesson/`.
//! - `version` hashes the sources of the whole product.

use std::path::Path;

use anyhow::Result;

use super::Problem;
use crate::workspace::{self, Package};

/// Crates in this layer and above may use the operating system or the browser.
pub const LAYER_OF_HOSTS: u8 = 9;

/// The layer of the Kubernetes components, which communicate only through API objects.
const LAYER_OF_COMPONENTS: u8 = 4;

/// The folders, from the bottom up. No crate depends on one in a later folder, even in its tests.
const FOLDERS: &[&str] = &[
    "crates/support",
    "crates/model",
    "crates/languages",
    "crates/containers",
    "crates/kubernetes",
    "crates/workstation",
    "crates/simulation",
    "crates/diagrams",
    "crates/teaching",
    "crates/page",
    "crates/orrery",
    "crates/dev",
    "web",
];

/// Every crate and its layer. Other crates in layer 0 may also depend on `base`.
const LAYERS: &[(&str, u8)] = &[
    ("base", 0),
    ("archives", 0),
    ("assets", 0),
    ("compat", 0),
    ("i18n", 0),
    ("version", 0),
    ("sim", 0),
    ("sweep", 0),
    ("guest", 1),
    ("lessons", 1),
    ("api", 1),
    ("network", 1),
    ("protocol", 1),
    ("raft", 1),
    ("guest-native", 2),
    ("cel", 2),
    ("diagram", 2),
    ("etcd", 2),
    ("pki", 2),
    ("manifest", 2),
    ("shell", 2),
    ("gotemplate", 2),
    ("helm", 3),
    ("apiserver", 3),
    ("client", 3),
    ("images", 3),
    ("software", 3),
    ("nodejs", 3),
    ("runtime", 3),
    ("kubectl", 3),
    ("controller-manager", 4),
    ("scheduler", 4),
    ("cloud-controller-manager", 4),
    ("kubelet", 4),
    ("kube-proxy", 4),
    ("addons", 4),
    ("docker", 4),
    ("terminal", 4),
    ("cluster", 5),
    ("diagnosis", 6),
    ("scenario", 6),
    ("history", 7),
    ("viewmodel", 7),
    ("editor", 8),
    ("authoring", 8),
    ("bench", 8),
    ("drill", 7),
    ("grading", 7),
    ("mutation", 7),
    ("course", 7),
    ("wasm-split", 9),
    ("handle-command", 9),
    ("guest-web", 9),
    ("session", 9),
    ("worker", 10),
    ("headless", 10),
    ("selftest", 10),
    ("orrery", 10),
    ("web", 9),
    ("xtask", 9),
    ("fuzz", 9),
    ("cases", 9),
];

/// The crates that may depend on another crate of their own layer, each with that crate.
const WITHIN_LAYER: &[(&str, &str)] = &[
    ("software", "images"),
    ("nodejs", "software"),
    ("runtime", "images"),
    ("runtime", "software"),
    ("runtime", "nodejs"),
    ("terminal", "docker"),
    ("scenario", "diagnosis"),
];

/// The crates that `web` may depend on. None contains Kubernetes logic.
const SEEN_BY_WEB: &[&str] = &["base", "i18n", "protocol", "diagram"];

/// Crates that components must not depend on. They send requests through `client` instead.
const HIDDEN_FROM_COMPONENTS: &[&str] = &["apiserver", "etcd"];

/// Third-party crates that access the host, its clock or its random number generator.
const HOST_ONLY: &[&str] = &[
    "getrandom",
    "gloo-timers",
    "hyper",
    "js-sys",
    "rand",
    "tokio",
    "wasm-bindgen",
    "wasm-bindgen-futures",
    "web-sys",
    "web-time",
];

/// The JSON and YAML libraries, each with the only crates that may use it.
const FORMATS: &[(&str, &[&str])] = &[
    ("serde_yaml", &["manifest"]),
    (
        "serde_json",
        &[
            "api",
            "apiserver",
            "manifest",
            "kubectl",
            "nodejs",
            "scenario",
            "session",
            "headless",
            "orrery",
            "xtask",
            "handle-command",
        ],
    ),
];

/// Returns the layer of a workspace crate.
pub fn layer_of(name: &str) -> Option<u8> {
    LAYERS.iter().find(|(known, _)| *known == name).map(|(_, layer)| *layer)
}

/// Checks every dependency reported by `cargo metadata`.
pub fn check() -> Result<Vec<Problem>> {
    let mut problems = Vec::new();
    let packages = workspace::packages()?;

    for Package { name, folder, dependencies, .. } in &packages {
        let mut messages: Vec<String> = dependencies
            .iter()
            .filter_map(|dependency| fault(name, &dependency.name, dependency.is_dev))
            .collect();
        if layer_of(name).is_none() {
            messages
                .push("has no layer; give it one in crates/dev/xtask/src/tidy/layers.rs".into());
        }

        let imported = packages
            .iter()
            .filter(|other| dependencies.iter().any(|dependency| dependency.name == other.name));
        messages.extend(imported.filter_map(|other| folder_fault(folder, &other.folder)));

        let place = format!("crate {name}");
        problems
            .extend(messages.into_iter().map(|message| Problem { place: place.clone(), message }));
    }
    Ok(problems)
}

/// Returns why `name` may not depend on `on`, or `None` if it may. Tests may use any lower layer
/// and any third-party crate.
fn fault(name: &str, on: &str, for_tests: bool) -> Option<String> {
    let layer = layer_of(name)?;
    let Some(other) = layer_of(on) else {
        return if for_tests { None } else { outside_fault(name, layer, on) };
    };
    let lower =
        other < layer || (on == "base" && name != "base") || WITHIN_LAYER.contains(&(name, on));
    if name == "web" && !SEEN_BY_WEB.contains(&on) {
        return Some(format!("imports {on}; web may only import {}", SEEN_BY_WEB.join(", ")));
    }
    if on == "sweep" && !for_tests {
        return Some("imports sweep, which is only for tests".to_owned());
    }
    // Every edit recompiles `version`, and with it each crate that imports it.
    if on == "version" && name != "orrery" {
        return Some("imports version; take the version as an argument instead".to_owned());
    }
    if !lower {
        return Some(format!("is in layer {layer} but imports {on} from layer {other}"));
    }
    // The terminal's `etcdctl` is a client of etcd itself.
    let is_etcd_client = name == "terminal" && on == "etcd";
    if layer == LAYER_OF_COMPONENTS
        && !for_tests
        && !is_etcd_client
        && HIDDEN_FROM_COMPONENTS.contains(&on)
    {
        return Some(format!("imports {on}; components must use the API through client"));
    }
    None
}

/// Returns why the crate in `folder` may not depend on the one in `other`, or `None` if it may.
fn folder_fault(folder: &str, other: &str) -> Option<String> {
    let position = |path| FOLDERS.iter().position(|known| Path::new(path).starts_with(known));
    let Some(own) = position(folder) else {
        return Some(format!("is in {folder}, which crates/dev/xtask/src/tidy/layers.rs lacks"));
    };
    (position(other)? > own).then(|| format!("imports {other}, which is above {}", FOLDERS[own]))
}

fn outside_fault(name: &str, layer: u8, on: &str) -> Option<String> {
    if layer < LAYER_OF_HOSTS && HOST_ONLY.contains(&on) {
        return Some(format!("imports {on}, which is only allowed from layer {LAYER_OF_HOSTS} up"));
    }
    let (_, users) = FORMATS.iter().find(|(format, _)| *format == on)?;
    let message = format!("imports {on}, which is only allowed in {}", users.join(", "));
    (!users.contains(&name)).then_some(message)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn check(name: &str, on: &str, allowed: bool) {
        assert_eq!(fault(name, on, false).is_none(), allowed, "{name} imports {on}");
    }

    #[test]
    fn lower_layers_may_be_imported() {
        check("sim", "base", true);
        check("kubectl", "manifest", true);
        check("cluster", "apiserver", true);
        check("orrery", "tokio", true);
    }

    #[test]
    fn only_binaries_import_the_version() {
        check("orrery", "version", true);
        check("web", "version", false);
        check("worker", "version", false);
        check("session", "version", false);
    }

    #[test]
    fn equal_and_higher_layers_may_not_be_imported() {
        check("base", "sim", false);
        check("api", "network", false);
        check("client", "apiserver", false);
        check("cluster", "viewmodel", false);
    }

    #[test]
    fn folders_depend_only_on_themselves_and_lower_ones() {
        assert_eq!(folder_fault("crates/simulation/scenario", "crates/simulation/diagnosis"), None);
        assert_eq!(folder_fault("crates/teaching/course", "crates/model/protocol"), None);
        assert!(folder_fault("crates/teaching/course", "crates/page/editor").is_some());
        assert!(folder_fault("crates/misc/tool", "crates/support/base").is_some());
    }

    #[test]
    fn components_depend_only_on_the_client() {
        check("kubelet", "scheduler", false);
        check("scheduler", "apiserver", false);
        check("scheduler", "etcd", false);
        check("scheduler", "client", true);
    }

    #[test]
    fn component_tests_may_use_the_api_server() {
        assert_eq!(fault("terminal", "apiserver", true), None);
        assert!(fault("terminal", "cluster", true).is_some());
    }

    #[test]
    fn web_may_not_import_simulator_crates() {
        check("web", "protocol", true);
        check("web", "api", false);
        check("web", "viewmodel", false);
    }

    #[test]
    fn simulator_crates_may_not_import_host_crates() {
        check("cluster", "getrandom", false);
        check("protocol", "wasm-bindgen", false);
        check("worker", "wasm-bindgen", true);
    }

    #[test]
    fn json_and_yaml_libraries_are_restricted() {
        check("scenario", "serde_yaml", false);
        check("manifest", "serde_yaml", true);
        check("scheduler", "serde_json", false);
    }
}
