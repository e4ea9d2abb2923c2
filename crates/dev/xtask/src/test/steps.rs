//! The steps of `cargo xtask test`, and which of them the flags select.

use std::path::{Path, PathBuf};
use std::process::Command;

use anyhow::{Context, Result, ensure};
use lexopt::prelude::*;

use super::browser::{self, Coverage};
use super::changed::{Reach, Scope};
use super::{Report, lints, node, rust, trunk};
use crate::build::{self, Mode};
use crate::compiler::{self, Incremental};
use crate::prerequisites::{self, Need};
use crate::{lint, recordings, size};

/// A set of steps.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub enum Suite {
    /// `--quick`: the linters and the native tests.
    Quick,
    /// The README's command: the native tests, and a browser test of each main use.
    #[default]
    Short,
    /// `--rest`: the linters, the other browser tests and the remaining short steps.
    Rest,
    /// `--changed` alone: the steps of both, as far as the changed files select them.
    Changed,
    /// `--full`: everything, on the release build.
    Full,
}

pub struct Step {
    pub name: &'static str,
    suites: &'static [Suite],
    pub run: fn(&Options, &mut Report) -> Result<()>,
}

const LINTS: &[Suite] = &[Suite::Quick, Suite::Rest, Suite::Changed, Suite::Full];
const NATIVE: &[Suite] = &[Suite::Quick, Suite::Short, Suite::Changed, Suite::Full];
const PLAY: &[Suite] = &[Suite::Short, Suite::Rest, Suite::Changed];
const BROWSER: &[Suite] = &[Suite::Short, Suite::Rest, Suite::Changed, Suite::Full];
const REST: &[Suite] = &[Suite::Rest, Suite::Changed, Suite::Full];
const BEFORE_PUSH: &[Suite] = &[Suite::Rest, Suite::Full];
const FULL: &[Suite] = &[Suite::Full];

/// Cheap checks come first. Every step after `play` and `build` needs the page to compile.
const STEPS: &[Step] = &[
    Step { name: "fmt", suites: LINTS, run: |options, _| lints::rustfmt(options) },
    Step { name: "tidy", suites: LINTS, run: |options, _| lints::conventions(options) },
    Step { name: "lint", suites: LINTS, run: |_, _| lint::check() },
    Step { name: "workflows", suites: REST, run: |_, report| lints::workflows(report) },
    Step { name: "deny", suites: FULL, run: |_, _| lints::deny() },
    Step { name: "clippy", suites: LINTS, run: |options, _| lints::clippy(options) },
    Step { name: "doc", suites: BEFORE_PUSH, run: |options, _| lints::rustdoc(options) },
    Step { name: "native", suites: NATIVE, run: rust::native },
    Step { name: "cases", suites: REST, run: rust::recorded_cases },
    Step { name: "clients", suites: REST, run: |_, report| node::clients(report) },
    Step { name: "play", suites: PLAY, run: |_, _| build::page(Mode::Play) },
    Step { name: "build", suites: FULL, run: |_, _| build::page(Mode::Release) },
    Step { name: "wasm", suites: REST, run: node::wasm },
    Step { name: "size", suites: FULL, run: |_, _| size::check() },
    Step { name: "browser", suites: BROWSER, run: browser::check },
    Step { name: "engines", suites: FULL, run: |_, report| node::engines(report) },
    Step { name: "package", suites: FULL, run: |_, report| node::package(report) },
    // Trunk's build can replace the cached modules that `package` reuses.
    Step { name: "trunk", suites: FULL, run: |_, report| trunk::check(report) },
];

/// The command's flags.
#[derive(Default)]
pub struct Options {
    pub suite: Suite,
    pub fail_fast: bool,
    /// What the changed files can affect, with `--changed`.
    pub scope: Option<Scope>,
    /// The folder with the recordings of a real cluster.
    pub recordings: Option<PathBuf>,
    only: Vec<&'static str>,
    skip: Vec<&'static str>,
}

impl Options {
    pub fn parse(mut args: lexopt::Parser) -> Result<Options> {
        let mut options = Options::default();
        let mut is_changed = false;
        let mut commit = None;
        while let Some(arg) = args.next()? {
            match arg {
                Long("only") => options.only.extend(step_names(&args.value()?.string()?)?),
                Long("skip") => options.skip.extend(step_names(&args.value()?.string()?)?),
                Long("recordings") => options.recordings = Some(args.value()?.into()),
                Long("changed") => {
                    is_changed = true;
                    commit = args.optional_value().map(ValueExt::string).transpose()?;
                }
                Long("fail-fast") => options.fail_fast = true,
                Long("quick") => options.choose(Suite::Quick)?,
                Long("rest") => options.choose(Suite::Rest)?,
                Long("full") => options.choose(Suite::Full)?,
                other => return Err(other.unexpected().into()),
            }
        }

        let skips_all = options.only.iter().all(|step| options.skip.contains(step));
        ensure!(
            options.only.is_empty() || !skips_all,
            "--skip names every step that --only selects"
        );

        if is_changed {
            prerequisites::check(&[Need::Git])?;
            if options.suite == Suite::Short {
                options.suite = Suite::Changed;
            }
            let reach = match options.suite {
                Suite::Rest | Suite::Full => Reach::Dependents,
                _ => Reach::Edited,
            };
            options.scope = Some(Scope::since(commit, reach)?);
        }

        options.recordings = recordings::find(options.recordings)?;
        Ok(options)
    }

    fn choose(&mut self, suite: Suite) -> Result<()> {
        ensure!(
            [Suite::Short, suite].contains(&self.suite),
            "use only one of --quick, --rest and --full"
        );
        self.suite = suite;
        Ok(())
    }

    /// Returns the steps to run, in order.
    pub fn steps(&self) -> impl Iterator<Item = &'static Step> {
        STEPS.iter().filter(|step| self.selects(step))
    }

    /// Returns everything that those steps need.
    pub fn needs(&self) -> Vec<Need> {
        let mut needs: Vec<_> = self.steps().flat_map(Step::needs).copied().collect();
        needs.sort();
        needs.dedup();
        needs
    }

    /// Returns the names of the steps that `--full` has and this run doesn't.
    pub fn omitted_steps(&self) -> Vec<&'static str> {
        let all = STEPS.iter().filter(|step| step.suites.contains(&Suite::Full));
        all.filter(|step| !self.selects(step)).map(|step| step.name).collect()
    }

    /// Returns whether `--only` names a step. Such a step runs all its tests, without sampling.
    pub fn names(&self, step: &str) -> bool {
        self.only.contains(&step)
    }

    /// Returns which browser tests to run.
    pub fn browser_coverage(&self) -> Coverage {
        match self.suite {
            Suite::Rest => Coverage::Others,
            Suite::Full => Coverage::All,
            _ if self.names("browser") => Coverage::All,
            _ => Coverage::MainUses,
        }
    }

    /// Returns whether a package is linted and tested.
    pub fn includes(&self, package: &str) -> bool {
        self.scope.as_ref().is_none_or(|scope| scope.packages.contains(package))
    }

    /// Returns whether `--changed` found a change to this file.
    pub fn has_changed(&self, file: &Path) -> bool {
        self.scope.iter().flat_map(|scope| &scope.paths).any(|path| file.ends_with(path))
    }

    /// Creates a `cargo` command. `--quick` and `--changed` are for use after each edit.
    pub fn cargo(&self, args: &[&str]) -> Command {
        let is_edit_loop = self.suite == Suite::Quick || self.scope.is_some();
        compiler::cargo(
            if is_edit_loop { Incremental::Always } else { Incremental::OnRebuild },
            args,
        )
    }

    /// Returns the one mode in which this run compiles for wasm.
    pub fn wasm_mode(&self) -> Mode {
        let is_release = self.suite == Suite::Full || self.only.contains(&"build");
        if is_release { Mode::Release } else { Mode::Play }
    }

    fn selects(&self, step: &Step) -> bool {
        // A script that passes `--skip build` expects its own `dist/` to be left alone.
        let keeps_dist = step.name == "play" && self.skip.contains(&"build");
        if keeps_dist || self.skip.contains(&step.name) {
            return false;
        }

        if self.scope.as_ref().is_some_and(|scope| !step.is_in(scope)) {
            return false;
        }

        if self.only.is_empty() {
            step.suites.contains(&self.suite)
        } else {
            self.only.contains(&step.name)
        }
    }
}

impl Step {
    pub fn builds_page(&self) -> bool {
        matches!(self.name, "play" | "build")
    }

    pub fn needs(&self) -> &'static [Need] {
        match self.name {
            "fmt" => &[],
            "tidy" => &[Need::Git],
            "workflows" => &[Need::Git, Need::Optional("actionlint")],
            "engines" => &[
                Need::Node,
                Need::Optional("chromedriver"),
                Need::Optional("firefox"),
                Need::Optional("geckodriver"),
                Need::Optional("WebKitWebDriver"),
            ],
            "deny" => &[Need::Tool("cargo-deny")],
            "lint" | "native" => &[Need::Git, Need::Node],
            "play" | "build" | "wasm" => prerequisites::PAGE,
            "browser" => &[Need::Node, Need::Browser],
            "package" => &[Need::Node, Need::WasmTarget, Need::Browser],
            "trunk" => &[
                Need::Node,
                Need::WasmTarget,
                Need::Browser,
                Need::Tool("trunk"),
                Need::Tool("wasm-bindgen"),
            ],
            _ => &[Need::Node],
        }
    }

    /// Returns whether a change with this scope can alter the step's result.
    fn is_in(&self, scope: &Scope) -> bool {
        match self.name {
            "tidy" => true,
            "lint" => scope.scripts,
            "workflows" => scope.workflows,
            "fmt" | "deny" | "clippy" | "doc" => !scope.packages.is_empty(),
            "native" => !scope.packages.is_empty() || !scope.system_tests.is_empty(),
            "cases" => scope.packages.contains("cases"),
            "clients" => scope.clients,
            _ => scope.page,
        }
    }
}

fn step_names(list: &str) -> Result<Vec<&'static str>> {
    let names: Vec<_> = STEPS.iter().map(|step| step.name).collect();
    list.split(',')
        .map(|name| {
            let known = names.iter().copied().find(|known| *known == name);
            known.with_context(|| {
                format!("unknown step `{name}`; the steps are {}", names.join(", "))
            })
        })
        .collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    fn parse(flags: &str) -> Result<Options> {
        Options::parse(lexopt::Parser::from_args(flags.split_whitespace()))
    }

    fn check(flags: &str, steps: &str, mode: Mode) {
        let options = parse(flags).unwrap();
        let names: Vec<_> = options.steps().map(|step| step.name).collect();
        assert_eq!((names.join(" ").as_str(), options.wasm_mode()), (steps, mode), "{flags}");
    }

    #[test]
    fn the_default_run_tests_the_play_build() {
        check("", "native play browser", Mode::Play);

        let options = parse("").unwrap();
        assert_eq!(
            options.omitted_steps().join(" "),
            "fmt tidy lint workflows deny clippy doc cases clients build wasm size engines \
             package trunk"
        );
        assert!(parse("--full").unwrap().omitted_steps().is_empty());
    }

    #[test]
    fn the_rest_has_what_the_default_run_leaves_out() {
        check(
            "--rest",
            "fmt tidy lint workflows clippy doc cases clients play wasm browser",
            Mode::Play,
        );

        let coverage = |flags| parse(flags).unwrap().browser_coverage();
        assert_eq!(["", "--rest"].map(coverage), [Coverage::MainUses, Coverage::Others]);
        assert_eq!(["--full", "--only browser"].map(coverage), [Coverage::All; 2]);
    }

    #[test]
    fn a_run_needs_only_what_its_steps_need() {
        let needs = |flags| parse(flags).unwrap().needs();
        assert_eq!(needs(""), [Need::Git, Need::Node, Need::WasmTarget, Need::Browser]);
        assert_eq!(needs("--quick"), [Need::Git, Need::Node]);
        assert_eq!(needs("--only fmt"), []);
    }

    #[test]
    fn the_full_run_tests_the_release_build() {
        let steps = "fmt tidy lint workflows deny clippy doc native cases clients build wasm size \
                     browser engines package trunk";
        check("--full", steps, Mode::Release);
    }

    #[test]
    fn flags_select_steps() {
        check("--quick", "fmt tidy lint clippy native", Mode::Play);
        check("--only size,build --only wasm", "build wasm size", Mode::Release);
        check("--only trunk,package", "package trunk", Mode::Play);
        check("--skip build,wasm,native,cases,clients", "browser", Mode::Play);
    }

    #[test]
    fn a_scope_leaves_out_the_steps_that_it_cannot_affect() {
        let steps = |scope| {
            let options =
                Options { suite: Suite::Changed, scope: Some(scope), ..Options::default() };
            options.steps().map(|step| step.name).collect::<Vec<_>>().join(" ")
        };
        let packages = ["scheduler".to_owned()].into();

        assert_eq!(steps(Scope::default()), "tidy");
        assert_eq!(steps(Scope { packages, ..Scope::default() }), "fmt tidy clippy native");
        assert_eq!(steps(Scope { page: true, ..Scope::default() }), "tidy play wasm browser");
    }

    #[test]
    fn rejects_unknown_steps_and_conflicting_flags() {
        assert!(parse("--only browsers").is_err());
        assert!(parse("--rest --full").is_err());
        assert!(parse("--quick --full").is_err());
        assert!(parse("--full --quick").is_err());
    }
}
