//! `help`, `options`, `version`, `completion` and `--help`. The help texts are our own, not upstream's.

mod page;
#[cfg(test)]
mod tests;

use std::fmt::Write as _;

use super::{COMMANDS, Command, Outcome};
use crate::cx::Cx;
use crate::failure::{Result, fail, unknown_command};
use crate::flags::{Args, switch, text};
use crate::json_ext::JsonExt;
use crate::text::output::document;
use crate::text::tab::Tabs;

pub(crate) const COMMAND: Command = Command {
    name: "help",
    brief: "Help about any command",
    usage: "kubectl help [COMMAND [SUBCOMMAND]]",
    flags: &[],
    run: help,
};

pub(crate) const OPTIONS: Command = Command {
    name: "options",
    brief: "List the flags that every command accepts",
    usage: "kubectl options",
    flags: &[],
    run: |cx, _| {
        cx.print(&page::global_options());
        Ok(Outcome::Done)
    },
};

pub(crate) const VERSION: Command = Command {
    name: "version",
    brief: "Print the client and server version information",
    usage: "kubectl version [--client] [-o yaml|json]",
    flags: &[switch("client"), text("output").short('o')],
    run: version,
};

fn help(cx: &mut Cx<'_>, args: &Args) -> Result<Outcome> {
    match args.words.first() {
        None => overview(cx),
        Some(name) => match super::find(name) {
            Some(command) => of(cx, command, &args.words[1..]),
            None => unknown_command(name),
        },
    }
}

/// Prints the list of kubectl commands.
pub fn overview(cx: &mut Cx<'_>) -> Result<Outcome> {
    let mut text = String::from("kubectl controls the Kubernetes cluster manager.\n\nCommands:\n");
    for command in COMMANDS {
        let _ = writeln!(text, "  {}\t{}", command.name, command.brief);
    }
    text.push_str("\nUse \"kubectl COMMAND --help\" for more information about a given command.\n");
    let text = Tabs::describe().align(&text);
    cx.print(&text);
    Ok(Outcome::Done)
}

/// Prints the `--help` of a command, or of the subcommand that `words` start with.
pub(crate) fn of(cx: &mut Cx<'_>, command: &Command, words: &[String]) -> Result<Outcome> {
    cx.print(&page::find(command, words).render(command));
    Ok(Outcome::Done)
}

/// `kubectl completion`. It prints nothing, because the terminal has built-in tab completion.
pub(crate) const COMPLETION: Command = Command {
    name: "completion",
    brief: "Output shell completion code (this terminal has built-in tab completion)",
    usage: "kubectl completion SHELL",
    flags: &[],
    run: completion,
};

fn completion(_: &mut Cx<'_>, args: &Args) -> Result<Outcome> {
    let hint = "\nSee 'kubectl completion -h' for help and examples";
    match args.words.as_slice() {
        [] => fail(format!("Shell not specified.{hint}")),
        [shell] if matches!(shell.as_str(), "bash" | "zsh" | "fish" | "powershell") => {
            Ok(Outcome::Done)
        }
        [shell] => fail(format!("Unsupported shell type {shell:?}.{hint}")),
        _ => fail(format!("Too many arguments. Expected only the shell type.{hint}")),
    }
}

/// The kubectl version that this crate simulates.
const CLIENT: &str = api::version::FULL;
const KUSTOMIZE: &str = "v5.8.1";

fn version(cx: &mut Cx<'_>, args: &Args) -> Result<Outcome> {
    let client = crate::json_ext::object([
        ("gitVersion", CLIENT.into()),
        ("major", "1".into()),
        ("minor", api::version::MINOR.to_string().into()),
    ]);
    let server = if args.is("client") { None } else { Some(cx.get("/version")?) };

    if let Some(format) = args.text("output") {
        let mut versions = crate::json_ext::object([
            ("clientVersion", client),
            ("kustomizeVersion", KUSTOMIZE.into()),
        ]);
        if let Some(server) = server {
            versions.set("serverVersion", server);
        }
        let text = match format {
            "yaml" => document(&versions, true),
            "json" => document(&versions, false),
            _ => return fail("--output must be 'yaml' or 'json'"),
        };
        cx.print(&text);
        return Ok(Outcome::Done);
    }

    cx.print(&format!("Client Version: {CLIENT}\nKustomize Version: {KUSTOMIZE}\n"));
    if let Some(server) = server {
        cx.print(&format!("Server Version: {}\n", server.text("gitVersion")));
    }
    Ok(Outcome::Done)
}
