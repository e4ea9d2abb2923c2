//! The command table and dispatch. Each command has its own module.
//!
//! A command that writes also goes in `tests/tour-writes.md`, which compares its requests with the real
//! kubectl's. A flag that isn't simulated goes in `unsupported/gaps.txt`.

pub(crate) mod apply;
mod auth;
mod autoscale;
mod certificate;
mod config;
mod copy;
mod create;
mod debug;
mod delete;
mod deprecated;
mod describe;
mod diff;
mod discover;
mod drain;
mod edit;
mod events;
mod exec;
mod explain;
mod expose;
mod forward;
mod get;
mod help;
mod kustomize;
mod label;
mod logs;
mod node;
mod patch;
mod prune;
mod recreate;
mod replace;
mod request_timeout;
mod rollout;
mod run;
mod scale;
mod selected;
mod set;
mod settle;
mod stream;
mod subcommands;
mod taint;
mod top;
mod unsupported;
mod wait;
mod watch;

use std::fmt::Debug;

use base::{Instant, Str};

use crate::cx::{Cx, Scope};
use crate::failure::{Result, fail, unknown_command};
use crate::flags::{Args, Flag, GLOBAL, Parsed, Takes};
use crate::json_ext::JsonExt;
use crate::session::Call;
pub(crate) use create::config::encoded;
pub use help::overview;

/// The result of a command's first step.
#[derive(Debug)]
pub enum Outcome {
    /// The command has finished.
    Done,
    /// The command keeps running.
    Follow(Box<dyn Follow>),
}

/// When a long-running command needs its next step.
#[derive(Clone, Copy, Debug)]
pub enum Pause {
    /// At this time, at the latest.
    Until(Instant),
    /// When one of its watches has events.
    Events,
    /// Never, because the command has finished.
    Over,
}

/// A long-running command, such as `get --watch`.
pub trait Follow: Debug + Send {
    /// Makes as much progress as possible at the current time.
    fn step(&mut self, cx: &mut Cx<'_>) -> Result<Pause>;
    /// Closes the command's watches and streams.
    fn close(&mut self, _cx: &mut Cx<'_>) {}
    /// Returns whether Ctrl-C is input for a container's TTY, instead of ending the command.
    fn forwards_interrupt(&self) -> bool {
        false
    }
    /// Cleans up when the command is interrupted.
    fn interrupt(&mut self, cx: &mut Cx<'_>) {
        self.close(cx);
    }
    /// Clones the command's state.
    fn copy(&self) -> Box<dyn Follow>;
}

impl Clone for Box<dyn Follow> {
    fn clone(&self) -> Box<dyn Follow> {
        self.copy()
    }
}

/// The definition of a kubectl subcommand.
#[derive(Debug)]
pub(crate) struct Command {
    pub name: &'static str,
    /// A one-line summary for the list of commands.
    pub brief: &'static str,
    /// The usage text, with one form per line.
    pub usage: &'static str,
    pub flags: &'static [Flag],
    pub run: fn(&mut Cx<'_>, &Args) -> Result<Outcome>,
}

/// Every command, in the order in which help lists them.
pub(crate) const COMMANDS: &[&Command] = &[
    &create::COMMAND,
    &expose::COMMAND,
    &run::COMMAND,
    &set::COMMAND,
    &explain::COMMAND,
    &get::COMMAND,
    &edit::COMMAND,
    &delete::COMMAND,
    &rollout::COMMAND,
    &scale::COMMAND,
    &autoscale::COMMAND,
    &certificate::COMMAND,
    &discover::INFO,
    &top::COMMAND,
    &node::CORDON,
    &node::UNCORDON,
    &drain::COMMAND,
    &taint::COMMAND,
    &describe::COMMAND,
    &logs::COMMAND,
    &exec::ATTACH,
    &exec::COMMAND,
    &forward::COMMAND,
    &forward::PROXY,
    &copy::COMMAND,
    &auth::COMMAND,
    &debug::COMMAND,
    &events::COMMAND,
    &diff::COMMAND,
    &apply::COMMAND,
    &patch::COMMAND,
    &replace::COMMAND,
    &wait::COMMAND,
    &kustomize::COMMAND,
    &label::LABEL,
    &label::ANNOTATE,
    &help::COMPLETION,
    &discover::RESOURCES,
    &discover::VERSIONS,
    &config::COMMAND,
    &help::VERSION,
    &help::OPTIONS,
    &help::COMMAND,
];

/// Runs kubectl. The command line may start with the subcommand, without the program's name.
pub fn run(cx: &mut Cx<'_>, call: &Call) -> Result<Outcome> {
    match call.words.split_first() {
        Some((name, words)) if !exists(name) => kubectl(cx, words, call),
        _ => kubectl(cx, &call.words, call),
    }
}

/// Returns whether kubectl has a subcommand.
pub fn exists(name: &str) -> bool {
    find(name).is_some()
}

/// Returns whether a command needs the whole of stdin before it starts.
pub fn reads_input(words: &[String]) -> bool {
    let joined =
        |word: &String| matches!(word.as_str(), "-f-" | "-f=-" | "--filename=-" | "--patch-file=-");
    let apart = |pair: &[String]| matches!(pair[0].as_str(), "-f" | "--filename") && pair[1] == "-";
    let before_dashes = words.split(|word| word == "--").next().unwrap_or_default();
    let streams = |word: &String| {
        let letters = word.strip_prefix('-').unwrap_or_default();
        letters.contains('i') && letters.chars().all(|letter| "iqt".contains(letter))
            || matches!(word.as_str(), "--stdin" | "--from-file=/dev/stdin")
    };
    before_dashes.iter().any(|word| joined(word) || streams(word)) || words.windows(2).any(apart)
}

/// Finds a subcommand by name.
pub(crate) fn find(name: &str) -> Option<&'static Command> {
    COMMANDS.iter().find(|command| command.name == name).copied()
}

fn kubectl(cx: &mut Cx<'_>, words: &[String], call: &Call) -> Result<Outcome> {
    let Some(at) = command_at(words) else { return help::overview(cx) };
    let name = words[at].as_str();
    let mut rest = words.to_vec();
    rest.remove(at);
    if name == "plugin" {
        return fail("unable to find any kubectl plugins in your PATH");
    }

    let (command, mut args) = parse(name, &rest)?;
    args.stdin = call.stdin.clone();
    if args.is("help") {
        return help::of(cx, command, &args.words);
    }
    subcommands::check(&args)?;
    unsupported::check(&args)?;
    args.int("chunk-size")?;
    let timeout = request_timeout::of(&args)?;
    crate::text::output::read_template_file(cx, &mut args)?;
    // In commands such as `create rolebinding`, `--user` isn't a kubeconfig user.
    let names_user = matches!(name, "create" | "set" | "config");
    cx.place = place(cx, &args, !names_user)?;
    let variable =
        |name: &str| call.env.iter().rfind(|(key, value)| key == name && !value.is_empty());
    let editor = variable("KUBE_EDITOR").or(variable("EDITOR"));
    cx.place.editor = editor.map_or("vi", |(_, editor)| editor).into();
    deprecated::warn(cx, &args);
    if args.is("record") {
        cx.place.cause = Some(args.line());
    }
    let outcome = (command.run)(cx, &args)?;
    Ok(match timeout.filter(|_| matches!(name, "get" | "events" | "logs")) {
        Some(timeout) => request_timeout::limit(outcome, cx.now + timeout),
        None => outcome,
    })
}

/// Reads the words around a command's name without running it. An unknown command has only the
/// global flags.
pub fn read(name: &str, words: &[String]) -> Parsed {
    unsupported::GAPS.read(name, find(name).map_or(&[], |command| command.flags), words)
}

/// Finds a command and parses the words around its name.
fn parse(name: &str, words: &[String]) -> Result<(&'static Command, Args)> {
    let subcommand = command_at(words).map_or("", |at| &words[at]);
    unsupported::GAPS.check_command("kubectl", name, subcommand)?;
    let Some(command) = find(name) else {
        return unknown_command(name);
    };

    let mut args = unsupported::GAPS.parse(command.name, command.flags, words)?;
    // `--` only ends the flags, unless a container's command follows it.
    if !matches!(command.name, "exec" | "run" | "debug" | "create") {
        args.words.extend(args.after_dashes.take().unwrap_or_default());
    }
    Ok((command, args))
}

/// Determines a command's namespace and identity from its flags, falling back to the kubeconfig.
pub fn place(cx: &mut Cx<'_>, args: &Args, by_user: bool) -> Result<Scope> {
    cx.home.check_files(args.command == "config")?;
    if args.has("kubeconfig") && cx.home.loaded.is_none() {
        return fail("--kubeconfig works only in the terminal");
    }
    if args.command != "config" {
        check_connection(cx, args, by_user)?;
    }

    let name = args.text("context").unwrap_or(cx.home.context());
    let context = cx.home.named("contexts", name);
    if context.is_none() && args.has("context") {
        return fail(format!("context \"{name}\" does not exist"));
    }

    // An empty namespace, as from an unset variable, must not stand for all of them.
    let namespace = args.text("namespace").filter(|namespace| !namespace.is_empty());
    let namespace = namespace.map_or_else(|| cx.home.namespace_of(name), Str::from);
    let connection_error = cx.home.connection_error(name).filter(|_| !args.has("server"));
    let server = cx.home.server_of(name);
    let user = context.map_or("", |context| context.text("context.user"));
    let user = args.text("user").filter(|_| by_user).unwrap_or(user).to_string();

    // `config` sends no request, and has to work in order to repair broken credentials.
    let mut headers = match args.command.as_str() {
        "config" => Vec::new(),
        _ => cx.home.headers_of(&user, |path| cx.server.file(path))?,
    };
    if let Some(token) = args.text("token") {
        headers = vec![("Authorization".into(), format!("Bearer {token}").into())];
    }
    headers.extend(impersonation_headers(args, &user)?);

    let level = args.int("v")?.unwrap_or(0);
    Ok(Scope { namespace, who: headers, level, connection_error, server, ..Scope::default() })
}

/// Returns the headers for `--as`, `--as-uid` and `--as-group`.
fn impersonation_headers(args: &Args, user: &str) -> Result<Vec<(Str, Str)>> {
    if !args.has("as") && (args.has("as-group") || args.has("as-uid")) {
        return fail(format!(
            "requesting uid, groups or user-extra for {user} without impersonating a user"
        ));
    }

    let mut headers = Vec::new();
    for (flag, header) in [
        ("as", "Impersonate-User"),
        ("as-uid", "Impersonate-Uid"),
        ("as-group", "Impersonate-Group"),
    ] {
        headers.extend(args.all(flag).into_iter().map(|value| (header.into(), value.into())));
    }
    Ok(headers)
}

/// Checks the flags that choose a cluster, server or kubeconfig user.
fn check_connection(cx: &mut Cx<'_>, args: &Args, by_user: bool) -> Result<()> {
    let unknown = |flag, list| args.text(flag).filter(|name| cx.home.named(list, name).is_none());
    if let Some(name) = unknown("cluster", "clusters") {
        return fail(format!("no server found for cluster \"{name}\""));
    }
    if let Some(name) = unknown("user", "users").filter(|_| by_user) {
        return fail(format!("auth info \"{name}\" does not exist"));
    }

    let own = cx.home.server_of(args.text("context").unwrap_or(cx.home.context()));
    let is_other =
        |server: &str| !server.contains("kubernetes.default") && own.as_deref() != Some(server);
    if args.text("server").is_some_and(is_other) {
        cx.warn_of_gap("the simulator has only one API server, and ignores --server");
    }
    Ok(())
}

/// Returns the index of the subcommand, skipping the flags before it and their values.
pub fn command_at(words: &[String]) -> Option<usize> {
    let unimplemented = unsupported::GAPS.flags("");
    let mut at = 0;
    while let Some(word) = words.get(at) {
        if !word.starts_with('-') {
            return Some(at);
        }

        let takes_value = |flag: &Flag| {
            flag.takes == Takes::Text
                && (*word == format!("--{}", flag.long)
                    || flag.short.is_some_and(|short| *word == format!("-{short}")))
        };
        // A command's own flag may come first too. Its letter can mean a switch in another command.
        let is_command_next = words.get(at + 1).is_some_and(|next| exists(next));
        let has_value = GLOBAL.iter().chain(&unimplemented).any(takes_value)
            || !is_command_next
                && COMMANDS.iter().flat_map(|command| command.flags).any(takes_value);
        at += if has_value { 2 } else { 1 };
    }
    None
}
