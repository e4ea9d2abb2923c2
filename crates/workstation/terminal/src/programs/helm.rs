//! `helm`, following Helm 4.2. The `helm` crate renders charts, and this module talks to the cluster.
//!
//! Known deviations:
//! - There are no plugins or post-renderers, and a registry has only the [`stand_ins`].
//! - Objects are always applied on the server side, and releases are always stored in Secrets.
//! - Waiting polls twice a second instead of watching.

mod charts;
mod flags;
mod hooks;
mod index;
mod needed_files;
mod objects;
mod operation;
mod prepare;
mod releases;
mod repositories;
mod stand_ins;
mod storage;

use api::Json;
use kubectl::Call;
use kubectl::commands::Outcome;
use kubectl::cx::Cx;
use kubectl::failure::{Failure, Result, fail};
use kubectl::flags::{Args, Flag, Takes};
use kubectl::json_ext::scalar;
use kubectl::text::tab::Tabs;

use operation::{Action, Operation};

/// The definition of a helm subcommand.
struct Subcommand {
    /// The name and its aliases, separated by spaces.
    names: &'static str,
    /// The positional arguments. Those without brackets are required.
    usage: &'static str,
    brief: &'static str,
    flags: &'static [Flag],
    run: fn(&mut Cx<'_>, &Args) -> Result<Outcome>,
}

macro_rules! subcommands {
    ($($names:literal $usage:literal $brief:literal $flags:ident $run:expr;)*) => {
        &[$(Subcommand { names: $names, usage: $usage, brief: $brief, flags: flags::$flags, run: $run }),*]
    };
}

const SUBCOMMANDS: &[Subcommand] = subcommands! {
    "completion" "SHELL" "print nothing, because the terminal has built-in tab completion" NONE |_, _| Ok(Outcome::Done);
    "create" "NAME" "create a new chart with the given name" NONE charts::create;
    "dependency dep dependencies" "build|list|update [CHART]" "manage a chart's dependencies" NONE charts::dependency;
    "get" "all|hooks|manifest|metadata|notes|values RELEASE" "show what a release consists of" GET releases::get;
    "history hist" "RELEASE" "list the revisions of a release" HISTORY releases::history;
    "install" "[NAME] CHART" "install a chart" INSTALL |_, args| Operation::start(Action::Install, args);
    "lint" "[PATH]" "examine a chart for possible issues" LINT charts::lint;
    "list ls" "" "list releases" LIST releases::list;
    "package" "PATH [...]" "package a chart directory into a chart archive" PACKAGE charts::package;
    "pull fetch" "CHART" "copy a chart from a repository" PACKAGE charts::pull;
    "repo" "add|index|list|remove|update [NAME|DIR] [URL] [...]" "manage chart repositories" REPO repo;
    "rollback" "RELEASE [REVISION]" "roll back a release to a previous revision" CHANGE |_, args| Operation::start(Action::Rollback, args);
    "search" "repo|hub [KEYWORD...]" "search for a keyword in charts" SEARCH repositories::search;
    "show inspect" "all|chart|crds|readme|values CHART" "show information about a chart" PACKAGE charts::show;
    "status" "RELEASE" "display the status of a release" GET releases::status;
    "template" "[NAME] CHART" "render templates locally" INSTALL prepare::template;
    "test" "RELEASE" "run the tests of a release" TEST |_, args| Operation::start(Action::Test, args);
    "uninstall un del delete" "RELEASE [...]" "uninstall a release" CHANGE |_, args| Operation::start(Action::Uninstall, args);
    "upgrade" "RELEASE CHART" "upgrade a release" INSTALL |_, args| Operation::start(Action::Upgrade, args);
    "version" "" "print the version of Helm" LIST version;
};

impl Subcommand {
    fn name(&self) -> &'static str {
        self.names.split(' ').next().unwrap_or_default()
    }

    fn help(&self) -> String {
        let mut text = format!("Usage:\n  helm {} {} [flags]\n\nFlags:\n", self.name(), self.usage);
        for flag in self.flags.iter().chain(kubectl::flags::GLOBAL.first()) {
            let short = flag.short.map_or("   ".into(), |short| format!("-{short},"));
            let value = if flag.takes == Takes::Text { " VALUE" } else { "" };
            text += &format!("  {short} --{}{value}\n", flag.long);
        }
        text
    }

    /// Checks the number of arguments, and the first one if it is a choice.
    fn check(&self, words: &[String]) -> Result<()> {
        let expected: Vec<&str> = self.usage.split_whitespace().collect();
        let required = expected.iter().filter(|word| !word.starts_with('[')).count();
        let is_unlimited = self.usage.ends_with("...]") || self.name() == "lint";
        let problem = match words.len() {
            count if count < required => "is missing an argument",
            count if count > expected.len() && !is_unlimited => "has too many arguments",
            _ => return Ok(()),
        };
        let name = self.name();
        fail(format!("\"helm {name}\" {problem}\n\nUsage:  helm {name} {} [flags]", self.usage))
    }
}

/// Returns the names of the subcommands, each with its summary.
pub(super) fn subcommands() -> Vec<(String, String)> {
    SUBCOMMANDS.iter().map(|command| (command.name().into(), command.brief.into())).collect()
}

/// Runs `helm`.
pub(super) fn run(cx: &mut Cx<'_>, call: &Call) -> Result<Outcome> {
    dispatch(cx, &call.words[1..], call).map_err(as_helm_error)
}

fn dispatch(cx: &mut Cx<'_>, words: &[String], call: &Call) -> Result<Outcome> {
    let mut words: Vec<String> = words.iter().map(|word| flags::with_kubectl_name(word)).collect();
    if words.first().is_some_and(|word| word == "help") {
        words[0] = "--help".into();
    }
    let Some(name) = kubectl::commands::command_at(&words).map(|at| words.remove(at)) else {
        let lines = subcommands().into_iter().map(|(name, brief)| format!("  {name}\t{brief}\n"));
        let list = Tabs::describe().align(&lines.collect::<String>());
        return print(
            cx,
            &format!("The Kubernetes package manager\n\nAvailable Commands:\n{list}"),
        );
    };

    let (command, mut args) = parse(&name, &words)?;
    args.stdin = call.stdin.clone();
    let lacks_choice = args.words.is_empty() && command.usage.contains('|');
    if args.is("help") || lacks_choice {
        return print(cx, &command.help());
    }
    command.check(&args.words)?;

    if args.is("devel") && !args.has("version") {
        args.set("version", ">0.0.0-0".into());
    }
    cx.place = kubectl::commands::place(cx, &args, true)?;
    if args.is("dependency-update") {
        charts::update_dependencies(cx, &args)?;
    }
    (command.run)(cx, &args)
}

fn find(name: &str) -> Option<&'static Subcommand> {
    SUBCOMMANDS.iter().find(|command| command.names.split(' ').any(|alias| alias == name))
}

/// Reads the words around a subcommand's name without running it.
pub(crate) fn read(name: &str, words: &[String]) -> kubectl::flags::Parsed {
    let words: Vec<String> = words.iter().map(|word| flags::with_kubectl_name(word)).collect();
    let (name, flags) = find(name).map_or((name, flags::NONE), |it| (it.name(), it.flags));
    flags::GAPS.read(name, flags, &words)
}

/// Finds a subcommand and parses the words around its name.
fn parse(name: &str, words: &[String]) -> Result<(&'static Subcommand, Args)> {
    let choice = kubectl::commands::command_at(words).map_or("", |at| &words[at]);
    flags::GAPS.check_command("helm", name, choice)?;
    let Some(command) = find(name) else {
        return fail(format!(
            "unknown command {name:?} for \"helm\"\nRun 'helm --help' for usage."
        ));
    };

    let args = flags::GAPS.parse(command.name(), command.flags, words)?;
    flags::GAPS.check_flags(&args, command.flags)?;
    Ok((command, args))
}

/// Runs `helm repo`, once for each name if it removes repositories.
fn repo(cx: &mut Cx<'_>, args: &Args) -> Result<Outcome> {
    match args.words.as_slice() {
        [choice, names @ ..] if matches!(choice.as_str(), "remove" | "rm") && names.len() > 1 => {
            for name in names {
                repositories::repo(cx, &args.with_words(vec![choice.clone(), name.clone()]))?;
            }
            Ok(Outcome::Done)
        }
        [choice, _, _, _, ..] if choice == "add" => fail("\"helm repo add\" requires 2 arguments"),
        [choice, folder] if choice == "index" => index::write(cx, args, folder),
        [choice, ..] if choice == "index" => fail("\"helm repo index\" requires 1 argument"),
        _ => repositories::repo(cx, args),
    }
}

fn as_helm_error(failure: Failure) -> Failure {
    match failure {
        Failure::Code(_) => failure,
        _ => failure.reworded(format!(
            "Error: {}",
            failure.message().replace("See 'kubectl ", "See 'helm ")
        )),
    }
}

fn plain(error: impl ToString) -> Failure {
    Failure::Plain(error.to_string())
}

fn print(cx: &mut Cx<'_>, text: &str) -> Result<Outcome> {
    cx.print(text);
    Ok(Outcome::Done)
}

/// Returns a positional argument, or an empty string.
fn word(args: &Args, at: usize) -> &str {
    args.words.get(at).map_or("", String::as_str)
}

fn unknown_choice<T>(args: &Args) -> Result<T> {
    let (command, choice) = (&args.command, word(args, 0));
    fail(format!(
        "unknown command {choice:?} for \"helm {command}\"\nRun 'helm {command} --help' for usage."
    ))
}

fn version(cx: &mut Cx<'_>, args: &Args) -> Result<Outcome> {
    let version = helm::HELM_VERSION;
    match args.is("short") {
        true => print(cx, &format!("{version}\n")),
        false => print(
            cx,
            &format!(
                "version.BuildInfo{{Version:{version:?}, KubeClientVersion:{:?}}}\n",
                api::version::SHORT
            ),
        ),
    }
}

/// Formats a value for `-o json` or `-o yaml`. Returns `None` for the default format.
fn structured(args: &Args, value: &Json) -> Result<Option<String>> {
    match args.text("output").unwrap_or("table") {
        "table" => Ok(None),
        "json" => Ok(Some(format!("{value}\n"))),
        "yaml" => Ok(Some(manifest::to_yaml(value))),
        other => fail(format!(
            "invalid argument {other:?} for \"-o, --output\" flag: invalid format type"
        )),
    }
}

/// Prints rows in the format that `-o` asks for. A column's field name follows from its heading.
fn print_table(
    cx: &mut Cx<'_>,
    args: &Args,
    headings: &[&str],
    rows: &[Vec<Json>],
) -> Result<Outcome> {
    let key = |heading: &&str| {
        heading.trim_start_matches("CHART ").to_lowercase().replace(' ', "_").into()
    };
    let record =
        |row: &Vec<Json>| headings.iter().map(key).zip(row.iter().cloned()).collect::<Json>();
    if let Some(text) = structured(args, &rows.iter().map(record).collect())? {
        return print(cx, &text);
    }
    let mut lines = vec![headings.iter().map(|heading| heading.to_string()).collect::<Vec<_>>()];
    lines.truncate(usize::from(!args.is("no-headers")));
    lines.extend(
        rows.iter().map(|row| row.iter().map(|cell| scalar(cell).replace('\n', " ")).collect()),
    );
    let width = |at: usize| lines.iter().map(|line| line[at].chars().count()).max().unwrap_or(0);
    let widths: Vec<usize> = (0..headings.len()).map(width).collect();
    for line in &lines {
        let padded = |(cell, width): (&String, &usize)| {
            format!("{cell}{}\t", " ".repeat(width - cell.chars().count()))
        };
        cx.print(line.iter().zip(&widths).map(padded).collect::<String>().trim_end());
        cx.print("\n");
    }
    Ok(Outcome::Done)
}
