//! The steps of `cargo xtask test`, and which of them the flags select.

use std::path::PathBuf;

use anyhow::{Context, Result, bail};
use lexopt::prelude::*;

use super::changed::Scope;
use super::{Report, lints, node, rust, trunk};
use crate::build::{self, Mode};
use crate::{lint, recordings, size, tidy};

/// The three runs, from the shortest to the longest.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub enum Suite {
    Quick,
    #[default]
    Default,
    Full,
}

pub struct Step {
    pub name: &'static str,
    suites: &'static [Suite],
    pub run: fn(&Options, &mut Report) -> Result<()>,
}

const ALL: &[Suite] = &[Suite::Quick, Suite::Default, Suite::Full];
const NOT_QUICK: &[Suite] = &[Suite::Default, Suite::Full];
const FULL: &[Suite] = &[Suite::Full];

/// Cheap checks come first. Every step after `play` and `build` needs the page to compile.
const STEPS: &[Step] = &[
    Step { name: "fmt", suites: ALL, run: |_, _| lints::rustfmt() },
    Step { name: "tidy", suites: ALL, run: |_, _| tidy::check() },
    Step { name: "lint", suites: ALL, run: |_, _| lint::check() },
    Step { name: "workflows", suites: NOT_QUICK, run: |_, report| lints::workflows(report) },
    Step { name: "deny", suites: FULL, run: |_, _| lints::deny() },
    Step { name: "clippy", suites: ALL, run: |options, _| lints::clippy(options.suite) },
    Step { name: "native", suites: ALL, run: rust::native },
    Step { name: "cases", suites: NOT_QUICK, run: rust::recorded_cases },
    Step { name: "clients", suites: NOT_QUICK, run: |_, report| node::clients(report) },
    Step { name: "play", suites: &[Suite::Default], run: |_, _| build::page(Mode::Play) },
    Step { name: "build", suites: FULL, run: |_, _| build::page(Mode::Release) },
    Step { name: "wasm", suites: NOT_QUICK, run: node::wasm },
    Step { name: "size", suites: FULL, run: |_, _| size::check() },
    Step { name: "browser", suites: NOT_QUICK, run: |_, report| node::browser(report) },
    Step { name: "engines", suites: FULL, run: |_, report| node::engines(report) },
    Step { name: "trunk", suites: FULL, run: |_, report| trunk::check(report) },
    Step { name: "package", suites: FULL, run: |_, report| node::package(report) },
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
        while let Some(arg) = args.next()? {
            match arg {
                Long("only") => options.only.extend(step_names(&args.value()?.string()?)?),
                Long("skip") => options.skip.extend(step_names(&args.value()?.string()?)?),
                Long("recordings") => options.recordings = Some(args.value()?.into()),
                Long("changed") => {
                    let commit = args.optional_value().map(ValueExt::string).transpose()?;
                    options.scope = Some(Scope::since(commit)?);
                }
                Long("fail-fast") => options.fail_fast = true,
                Long("quick") if options.suite != Suite::Full => options.suite = Suite::Quick,
                Long("full") if options.suite != Suite::Quick => options.suite = Suite::Full,
                Long("quick" | "full") => bail!("use either --quick or --full"),
                other => return Err(other.unexpected().into()),
            }
        }

        options.recordings = recordings::find(options.recordings)?;
        Ok(options)
    }

    /// Returns the steps to run, in order.
    pub fn steps(&self) -> impl Iterator<Item = &'static Step> {
        STEPS.iter().filter(|step| self.selects(step))
    }

    /// Returns the names of the steps that `--full` has and this run doesn't.
    pub fn omitted(&self) -> Vec<&'static str> {
        let full = STEPS.iter().filter(|step| step.suites.contains(&Suite::Full));
        full.filter(|step| !self.selects(step)).map(|step| step.name).collect()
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

    /// Returns whether a change with this scope can alter the step's result.
    fn is_in(&self, scope: &Scope) -> bool {
        match self.name {
            "tidy" => true,
            "lint" => scope.scripts,
            "workflows" => scope.workflows,
            "fmt" | "deny" | "clippy" | "native" => !scope.packages.is_empty(),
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
        let steps = "fmt tidy lint workflows clippy native cases clients play wasm browser";
        check("", steps, Mode::Play);

        let omitted = parse("").unwrap().omitted();
        assert_eq!(omitted, ["deny", "build", "size", "engines", "trunk", "package"]);
    }

    #[test]
    fn the_full_run_tests_the_release_build() {
        let steps = "fmt tidy lint workflows deny clippy native cases clients build wasm size \
                     browser engines trunk package";
        check("--full", steps, Mode::Release);
    }

    #[test]
    fn flags_select_steps() {
        check("--quick", "fmt tidy lint clippy native", Mode::Play);
        check("--only size,build --only wasm", "build wasm size", Mode::Release);
        check("--only trunk,package", "trunk package", Mode::Play);
        check(
            "--skip build,wasm,native,cases,clients",
            "fmt tidy lint workflows clippy browser",
            Mode::Play,
        );
    }

    #[test]
    fn a_scope_leaves_out_the_steps_that_it_cannot_affect() {
        let steps = |scope| {
            let options = Options { scope: Some(scope), ..Options::default() };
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
        assert!(parse("--quick --full").is_err());
        assert!(parse("--full --quick").is_err());
    }
}
