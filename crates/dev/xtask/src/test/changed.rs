//! `cargo xtask test --changed`: selects the tests for the changed files.
//!
//! A file that no rule knows affects everything. The browser tests only check the page's wiring,
//! so a change to the simulator or to a diagram's layout doesn't select them.

use std::collections::BTreeSet;

use anyhow::{Context, Result};

use crate::process;
use crate::workspace::{self, Package, Source};

/// The packages whose changes only a build for wasm32 can test.
const WASM_PACKAGES: &[&str] =
    &["web", "worker", "protocol", "base", "i18n", "guest-web", "selftest", "wasm-split"];

/// The packages whose tests check each part of `content/`. The first match applies.
const CONTENT_READERS: &[(&[&str], &[&str])] = &[
    (&["locales/"], &[]),
    (
        &["lessons/", "incidents/", "exam/", "archive/", "lecture/", "course.yaml", "exam.yaml"],
        &["lessons", "scenario", "session"],
    ),
    (&["guide/"], &["course", "scenario", "session"]),
    (&["examples/", "diagram-examples/"], &["session"]),
];

/// Tests that check the edited code as part of a whole cluster.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct SystemTests {
    /// The package that has them among its integration tests.
    pub package: &'static str,
    /// A part of their names.
    pub filter: &'static str,
}

/// The scripts in `tests/scenarios/`, for every package that they link.
const SCENARIO_SCRIPTS: SystemTests = SystemTests { package: "scenario", filter: "scenarios::" };

/// The folders whose crates exist for the page, so that the browser tests cover their wiring.
const PAGE_FOLDERS: &[&str] = &["crates/model/protocol", "crates/diagrams/", "crates/page/"];

/// The layout of every diagram's example, for the [`DIAGRAM_PACKAGES`].
const DIAGRAM_LAYOUTS: SystemTests = SystemTests { package: "session", filter: "layout::" };
const DIAGRAM_PACKAGES: &[&str] = &["diagram", "viewmodel"];

/// The files outside `web/` that only the page and its tests use.
const PAGE_FILES: &[&str] = &[
    "index.html",
    "Trunk.toml",
    "tests/browser/",
    "tests/engines/",
    "tests/package/",
    "tests/trunk/",
    "tests/wasm/",
];

/// The files that run on Node.js against the native binary.
const CLIENT_FILES: &[&str] = &["tests/clients/", "tests/tools/"];

/// The data that only native tests read.
const NATIVE_FIXTURES: &[&str] =
    &["tests/scenarios/", "tests/k8s-docs/", "tests/nodejs/", "tests/conformance/"];

/// The manual, which affects only the tests that name one of its files.
const DOCUMENTS: &[&str] =
    &["docs/", "README.md", "ARCHITECTURE.md", "CONTRIBUTING.md", "SECURITY.md"];

const SCRIPT_SUFFIXES: &[&str] = &[".js", ".mjs", ".cjs", ".ts", ".json"];

/// How far a change to a package is followed.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Reach {
    /// The package's own tests, and its [`SystemTests`].
    Edited,
    /// The tests of every package that links it.
    Dependents,
}

/// What a set of changed files can affect.
#[derive(Debug, Default, PartialEq)]
pub struct Scope {
    /// The changed files.
    pub paths: Vec<String>,
    /// The packages whose tests have to run.
    pub packages: BTreeSet<String>,
    /// The tests of other packages that have to run.
    pub system_tests: BTreeSet<SystemTests>,
    /// Whether JavaScript or its configuration changed.
    pub scripts: bool,
    /// Whether a GitHub workflow changed.
    pub workflows: bool,
    /// Whether the tests that run on Node.js are affected.
    pub clients: bool,
    /// Whether the page is affected.
    pub page: bool,
}

impl Scope {
    /// Finds the scope of the working tree's changes since `commit`. The default is the last commit
    /// that was pushed, or `HEAD` on a branch without an upstream.
    pub fn since(commit: Option<String>, reach: Reach) -> Result<Scope> {
        let commit = commit.or_else(last_pushed_commit).unwrap_or_else(|| "HEAD".to_owned());
        let paths = changed_paths(&commit)?;
        println!("changed files since {commit}: {}", paths.len());

        let checkout =
            Checkout { packages: workspace::packages()?, sources: workspace::sources()?, reach };
        let scope = checkout.scope_of(&paths);
        Ok(Scope { paths, ..scope })
    }
}

fn last_pushed_commit() -> Option<String> {
    let output =
        process::command("git").args(["merge-base", "HEAD", "@{upstream}"]).output().ok()?;
    output.status.success().then(|| String::from_utf8_lossy(&output.stdout).trim().to_owned())
}

/// Lists the files that differ from `commit`, including new ones and both names of a renamed one.
fn changed_paths(commit: &str) -> Result<Vec<String>> {
    let diff = ["diff", "-z", "--name-only", "--no-renames", "--end-of-options", commit, "--"];
    let changed = process::output(process::command("git").args(diff))
        .with_context(|| format!("comparing the working tree with `{commit}`"))?;

    let others = ["ls-files", "-z", "--others", "--exclude-standard"];
    let untracked = process::output(process::command("git").args(others))?;

    let paths = changed.split('\0').chain(untracked.split('\0'));
    Ok(paths.filter(|path| !path.is_empty()).map(str::to_owned).collect())
}

/// The packages of the workspace, and their Rust files.
struct Checkout {
    packages: Vec<Package>,
    sources: Vec<Source>,
    reach: Reach,
}

impl Checkout {
    fn scope_of(&self, paths: &[String]) -> Scope {
        let mut scope = Scope::default();

        for path in paths {
            if !self.add_path(path, &mut scope) {
                return self.everything();
            }

            for reader in self.readers_of(path) {
                self.add_package_file(&reader.path, &mut scope);
            }
            scope.scripts |= SCRIPT_SUFFIXES.iter().any(|suffix| path.ends_with(suffix));
        }

        scope.system_tests.retain(|tests| !scope.packages.contains(tests.package));
        scope.clients |= scope.packages.contains("orrery");
        scope
    }

    fn everything(&self) -> Scope {
        let packages = self.packages.iter().map(|package| package.name.clone()).collect();
        Scope {
            packages,
            scripts: true,
            workflows: true,
            clients: true,
            page: true,
            ..Scope::default()
        }
    }

    /// Adds what `path` affects by its location. Returns `false` if no rule limits its effect.
    fn add_path(&self, path: &str, scope: &mut Scope) -> bool {
        let is_in = |prefixes: &[&str]| prefixes.iter().any(|prefix| path.starts_with(prefix));

        // xtask runs every step, and every build embeds the files for Node.js programs.
        if is_in(&["crates/dev/xtask/", "web/nodejs/"]) {
            return false;
        }

        if is_in(&["crates/", "web/src/", "web/Cargo.toml"]) {
            return self.add_package_file(path, scope);
        }

        if let Some(path) = path.strip_prefix("content/")
            && self.reach == Reach::Edited
        {
            scope.packages.extend(self.packages_that_check(path));
        } else if is_in(&["tests/scenarios/"]) && self.reach == Reach::Edited {
            scope.system_tests.insert(SCENARIO_SCRIPTS);
        } else if is_in(&["web/"]) || is_in(PAGE_FILES) {
            scope.page = true;
            scope.clients = true;
        } else if is_in(CLIENT_FILES) {
            scope.clients = true;
        } else if is_in(NATIVE_FIXTURES) {
            scope.packages.extend(self.everything().packages);
        } else if is_in(&[".github/"]) {
            scope.workflows = true;
        } else {
            return is_in(DOCUMENTS);
        }
        true
    }

    /// Returns the packages whose tests check a file in `content/`. Any test can read the data files.
    fn packages_that_check(&self, path: &str) -> BTreeSet<String> {
        let mut rules = CONTENT_READERS.iter();
        match rules.find(|(prefixes, _)| prefixes.iter().any(|prefix| path.starts_with(prefix))) {
            Some((_, packages)) => {
                packages.iter().chain(&["i18n"]).map(ToString::to_string).collect()
            }
            None => self.everything().packages,
        }
    }

    /// Adds what a file of a package affects. Returns `false` if it belongs to no package.
    fn add_package_file(&self, path: &str, scope: &mut Scope) -> bool {
        let Some(package) = self.packages.iter().find(|package| package.contains(path)) else {
            return false;
        };

        // The test of the catalogs looks for messages in every Rust file.
        scope.packages.extend([package.name.clone(), "i18n".to_owned()]);

        let is_test = ["/tests/", "/tests.rs", "/examples/"].iter().any(|part| path.contains(part));
        if is_test {
            return true;
        }

        let name = package.name.as_str();
        let dependents = self.dependents_of(name);
        scope.page |= WASM_PACKAGES.contains(&name);

        if self.reach == Reach::Dependents {
            scope.packages.extend(dependents);
            scope.page |= PAGE_FOLDERS.iter().any(|folder| package.folder.starts_with(folder));
        } else if DIAGRAM_PACKAGES.contains(&name) {
            scope.system_tests.insert(DIAGRAM_LAYOUTS);
        } else if dependents.contains(SCENARIO_SCRIPTS.package) {
            scope.system_tests.insert(SCENARIO_SCRIPTS);
        }
        true
    }

    /// Returns the Rust files with a string that ends in `path` or in a folder that contains it.
    fn readers_of(&self, path: &str) -> impl Iterator<Item = &Source> {
        // Relative paths differ in their start, so compare only the last two names.
        let names: Vec<&str> = path.split('/').collect();
        let endings: Vec<String> = names.windows(2).map(|pair| pair.join("/") + "\"").collect();

        // This module's rules and tests name many paths without reading them.
        let sources = self.sources.iter().filter(|file| file.path != file!());
        sources.filter(move |file| endings.iter().any(|end| file.text.contains(end)))
    }

    /// Returns the packages that link `name`, directly or not, even if only in their tests.
    fn dependents_of(&self, name: &str) -> BTreeSet<String> {
        let mut dependents = BTreeSet::new();
        let mut libraries = BTreeSet::from([name]);
        let mut pending = vec![name];

        while let Some(library) = pending.pop() {
            for package in &self.packages {
                for dependency in package.dependencies.iter().filter(|used| used.name == library) {
                    dependents.insert(package.name.clone());

                    // Other packages don't link a package's dev-dependencies.
                    if !dependency.is_dev && libraries.insert(&package.name) {
                        pending.push(&package.name);
                    }
                }
            }
        }
        dependents
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::workspace::Dependency;

    /// Creates a package. A dependency that ends in `?` is a dev-dependency.
    fn package(folder: &str, dependencies: &str) -> Package {
        let dependencies = dependencies.split_whitespace().map(|word| Dependency {
            name: word.trim_end_matches('?').to_owned(),
            is_dev: word.ends_with('?'),
        });
        Package {
            name: folder.rsplit('/').next().unwrap().to_owned(),
            folder: folder.to_owned(),
            dependencies: dependencies.collect(),
            targets: Vec::new(),
        }
    }

    fn checkout(reach: Reach) -> Checkout {
        let packages = vec![
            package("crates/kubernetes/apiserver", ""),
            package("crates/kubernetes/scheduler", "apiserver?"),
            package("crates/simulation/cluster", "scheduler"),
            package("crates/diagrams/diagram", ""),
            package("crates/orrery", "cluster"),
            package("web", "diagram"),
        ];

        let sources = [
            ("crates/diagrams/diagram/src/svg.rs", "../../web/styles/map.css"),
            ("crates/simulation/cluster/tests/it/guide.rs", "../../docs/guide/start.md"),
            ("crates/orrery/tests/it/replay.rs", "../kubernetes/scheduler/tests/recorded"),
        ];
        let sources = sources.map(|(path, included)| Source {
            path: path.to_owned(),
            text: format!("include_str!({included:?})"),
        });

        Checkout { packages, sources: sources.into(), reach }
    }

    /// Checks the affected packages, followed by the other affected areas with a `+`.
    #[track_caller]
    fn check_with(checkout: &Checkout, paths: &str, expected: &str) {
        let paths: Vec<String> = paths.split_whitespace().map(str::to_owned).collect();
        let Scope { packages, system_tests, scripts, workflows, clients, page, .. } =
            checkout.scope_of(&paths);

        let areas = [
            (scripts, "+scripts"),
            (workflows, "+workflows"),
            (clients, "+clients"),
            (page, "+page"),
        ];
        let areas = areas.into_iter().filter(|(is_affected, _)| *is_affected).map(|(_, name)| name);

        let filters = system_tests.iter().map(|tests| tests.filter);
        let words: Vec<&str> =
            packages.iter().map(String::as_str).chain(filters).chain(areas).collect();
        assert_eq!(words.join(" "), expected);
    }

    #[track_caller]
    fn check(paths: &str, expected: &str) {
        check_with(&checkout(Reach::Dependents), paths, expected);
    }

    #[track_caller]
    fn check_edited(paths: &str, expected: &str) {
        let mut checkout = checkout(Reach::Edited);
        checkout.packages.push(package("crates/simulation/scenario", "cluster"));
        check_with(&checkout, paths, expected);
    }

    #[test]
    fn an_edit_selects_its_package_and_its_system_tests() {
        check_edited("crates/kubernetes/scheduler/src/queue.rs", "i18n scheduler scenarios::");
        check_edited("crates/diagrams/diagram/src/svg.rs", "diagram i18n layout::");
        check_edited("tests/scenarios/pod.md", "scenarios::");
        check_edited("web/src/places.rs", "i18n web +page");
    }

    #[test]
    fn system_tests_do_not_run_twice() {
        check_edited(
            "tests/scenarios/pod.md crates/simulation/scenario/src/lib.rs",
            "i18n scenario",
        );
    }

    #[test]
    fn content_selects_the_packages_that_check_it() {
        check_edited("content/locales/de/web.ftl", "i18n");
        check_edited("content/lessons/job.yaml", "i18n lessons scenario session");
        check_edited(
            "content/data/zones.txt",
            "apiserver cluster diagram orrery scenario scheduler web +clients",
        );
    }

    #[test]
    fn a_component_affects_the_packages_that_link_it() {
        check("crates/kubernetes/scheduler/src/queue.rs", "cluster i18n orrery scheduler +clients");
    }

    #[test]
    fn a_dev_dependency_affects_only_the_package_that_declares_it() {
        check("crates/kubernetes/apiserver/src/lib.rs", "apiserver i18n scheduler");
    }

    #[test]
    fn a_test_affects_only_its_package() {
        check("crates/kubernetes/scheduler/tests/it/main.rs", "i18n scheduler");
    }

    #[test]
    fn the_page_does_not_affect_the_simulator() {
        check("web/src/places.rs", "i18n web +page");
        check("web/loader/start.js", "+scripts +clients +page");
    }

    #[test]
    fn an_included_file_affects_the_package_that_includes_it() {
        check("web/styles/map.css", "diagram i18n web +clients +page");
        check("docs/guide/start.md", "cluster i18n");
    }

    #[test]
    fn a_file_affects_the_package_that_reads_its_folder() {
        check("crates/kubernetes/scheduler/tests/recorded/a.txt", "i18n orrery scheduler +clients");
    }

    #[test]
    fn other_docs_affect_nothing() {
        check("README.md docs/guide/helm.md", "");
        check("", "");
    }

    #[test]
    fn any_other_file_affects_everything() {
        let everything =
            "apiserver cluster diagram orrery scheduler web +scripts +workflows +clients +page";
        for path in ["Cargo.lock", "content/course.yaml", "crates/removed/src/lib.rs", "new.txt"] {
            check(path, everything);
        }
    }
}
