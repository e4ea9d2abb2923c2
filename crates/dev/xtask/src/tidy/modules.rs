//! Checks that the modules of `session` and `web` use each other in one direction.
//!
//! It reads the paths that start with `crate::` or `super::`. Tests are exempt, because they drive a
//! module through the ones above it.

use super::Problem;
use super::predicates::is_test;
use super::sources::{without_comments_and_prose, without_tests};

/// The modules in one folder, from the bottom up. A module may use only those in earlier layers, so
/// the modules of one layer are independent.
struct Folder {
    path: &'static str,
    layers: &'static [&'static [&'static str]],
}

const FOLDERS: &[Folder] = &[
    Folder {
        path: "crates/page/session/src",
        layers: &[
            &["outbox", "observe"],
            &["credentials"],
            &["run"],
            &["workspace", "browser"],
            &["downloads", "terminal", "timeline"],
            &["storage"],
            &["activity", "import", "view"],
            &["host"],
            &["still"],
        ],
    },
    Folder {
        path: "web/src",
        layers: &[
            &["platform"],
            &["kit"],
            &["gate"],
            &["worker"],
            &["runs"],
            &["page"],
            &["operations"],
            &["connection"],
            &["widgets"],
            &["places"],
            &["activities"],
            &["app"],
            &["figure"],
        ],
    },
    // A place of the screen uses no other. The app composes them.
    Folder {
        path: "web/src/places",
        layers: &[&[
            "browser",
            "details",
            "diagram",
            "files",
            "history",
            "more",
            "my_cluster",
            "share",
            "terminal",
            "timeline",
        ]],
    },
    Folder {
        path: "web/src/activities",
        layers: &[&["learn"], &["present"], &["tutorial"], &["author"], &["teach"]],
    },
];

/// The interface text, which `i18n::catalog!` defines in a crate's root.
const CATALOG: &str = "CATALOG";

impl Folder {
    /// Returns the module of this folder that a file or another module belongs to.
    fn module_of<'a>(&self, path: &'a str) -> Option<&'a str> {
        let relative = path.strip_prefix(self.path)?.strip_prefix('/')?;
        relative.split('/').next()
    }

    fn layer_of(&self, module: &str) -> Option<usize> {
        self.layers.iter().position(|layer| layer.contains(&module))
    }
}

/// Returns the uses in one Rust file that go against the layers.
pub fn check(path: &str, text: &str) -> Vec<Problem> {
    let own_path = path.trim_end_matches(".rs");
    let Some((package, relative)) = own_path.split_once("/src/") else { return Vec::new() };
    if is_test(path) || matches!(relative, "lib" | "main") {
        return Vec::new();
    }

    let mut messages = Vec::new();
    for folder in FOLDERS {
        let Some(own) = folder.module_of(own_path) else { continue };
        let Some(own_layer) = folder.layer_of(own) else {
            messages.push(format!("`{own}` has no layer; add it to tidy/modules.rs"));
            continue;
        };

        let code: String = without_tests(&without_comments_and_prose(text)).into_iter().collect();
        for used in used_paths(&code, &format!("{package}/src"), own_path) {
            let Some(other) = folder.module_of(&used).filter(|other| *other != own) else {
                continue;
            };
            match folder.layer_of(other) {
                Some(layer) if layer < own_layer => {}
                Some(_) => messages
                    .push(format!("`{own}` may not use `{other}`, which isn't in a lower layer")),
                // The crate's root re-exports items of any layer.
                None if folder.path.ends_with("/src") && other != CATALOG => {
                    messages.push(format!(
                        "use `{other}` from its own module, not from the crate's root"
                    ));
                }
                None => {}
            }
        }
    }

    messages.sort();
    messages.dedup();
    messages.into_iter().map(|message| Problem { place: path.into(), message }).collect()
}

/// Returns each path in `code` that leaves through `crate::` or `super::`, written like a file's path.
/// `root` is the crate's source folder, and `own_path` is that of the module.
fn used_paths(code: &str, root: &str, own_path: &str) -> Vec<String> {
    let mut paths = Vec::new();
    for (keyword, base) in [("crate::", root), ("super::", own_path)] {
        for (at, _) in code.match_indices(keyword) {
            let is_inside_path =
                code[..at].ends_with(|c: char| c == ':' || c == '_' || c.is_alphanumeric());
            if !is_inside_path {
                read_tree(&code[at..], base.to_owned(), &mut paths);
            }
        }
    }
    paths
}

/// Reads a path or a `use` tree from the start of `code`, and returns the rest. Each of its leaves is
/// appended to `path`, and added to `paths`.
fn read_tree<'a>(mut code: &'a str, mut path: String, paths: &mut Vec<String>) -> &'a str {
    loop {
        code = code.trim_start();
        if code.starts_with('{') {
            while let Some(rest) = code.strip_prefix(['{', ',']) {
                let rest = read_tree(rest, path.clone(), paths);
                // This skips an `as` clause.
                code = rest.trim_start_matches(|c| c != ',' && c != '}');
            }
            return code.strip_prefix('}').unwrap_or(code);
        }

        let rest = code.trim_start_matches(|c: char| c.is_alphanumeric() || c == '_');
        match &code[..code.len() - rest.len()] {
            "" | "crate" | "self" => {}
            "super" => path.truncate(path.rfind('/').unwrap_or(0)),
            name => path = format!("{path}/{name}"),
        }

        match rest.strip_prefix("::") {
            Some(rest) => code = rest,
            None => {
                paths.push(path);
                return rest;
            }
        }
    }
}

#[cfg(test)]
mod tests {
    /// Checks the modules that are named as wrongly used by a file of `session`.
    #[track_caller]
    fn check(file: &str, code: &str, expected: &[&str]) {
        let problems = super::check(&format!("crates/page/session/src/{file}"), code);
        assert_eq!(problems.len(), expected.len(), "{problems:?}");
        for (problem, name) in problems.iter().zip(expected) {
            assert!(problem.message.contains(&format!("`{name}`")), "{problem:?}");
        }
    }

    #[test]
    fn a_module_may_use_lower_layers_and_itself() {
        check(
            "view/frames.rs",
            "use crate::run::Run;\nuse crate::view::why;\nuse super::Item;",
            &[],
        );
    }

    #[test]
    fn a_higher_layer_is_found_in_any_spelling() {
        check("run.rs", "use crate::host::Host;", &["host"]);
        check(
            "run.rs",
            "use crate::{observe::{feed as f, source},\n    view, host::*};",
            &["host", "view"],
        );
        check("run/start.rs", "fn a() { super::super::storage::export() }", &["storage"]);
        check("run/start.rs", "use crate::Host;", &["Host"]);
    }

    #[test]
    fn the_modules_of_one_layer_are_independent() {
        check("terminal/past.rs", "use crate::timeline::Timeline;", &["timeline"]);
    }

    #[test]
    fn a_place_uses_no_other_place() {
        let uses = |code| super::check("web/src/places/details/heading.rs", code).len();
        assert_eq!(uses("use crate::places::details::facts;\nuse crate::kit::icon;"), 0);
        assert_eq!(uses("use crate::places::terminal::Terminal;"), 1);
        assert_eq!(uses("use crate::activities::learn;"), 1);
    }

    #[test]
    fn a_new_module_needs_a_layer() {
        check("extras/more.rs", "", &["extras"]);
    }

    #[test]
    fn comments_and_tests_are_exempt() {
        check(
            "run.rs",
            "/// [`crate::Host`]\n#[cfg(test)]\nmod tests {\n    use crate::Host;\n}\n",
            &[],
        );
        check("run/futures/tests.rs", "use crate::Host;", &[]);
    }
}
