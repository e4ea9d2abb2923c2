//! `minikube`, `kind` and `k3d`, and the parts of `docker` that go with them.
//!
//! Known deviations:
//! - One cluster runs at a time. Creating one discards the objects of the one before, which comes back
//!   empty when the newer one is deleted.
//! - A cluster has one control plane node, and always runs Orrery's Kubernetes version and network.
//! - Commands that don't create or delete anything also work on a cluster of another platform.
//! - Loading an image that wasn't built in the run makes the nodes assume that they have it.
//! - `minikube docker-env` and `minikube image build` use the terminal's images, and copy new tags to the nodes.

pub(super) mod docker;
mod images;
pub(super) mod k3d;
pub(super) mod kind;
mod lifecycle;
pub(super) mod minikube;

use base::{Duration, Str};
use kubectl::failure::{Result, fail, not_simulated};
use kubectl::flags::{Args, Flag, GLOBAL};
use kubectl::report::{ErrorKind, ErrorReport};
use kubectl::text::tab::Tabs;
use shell::{Ask, Files, ProgramAction};

use super::{Launch, failed, ssh};
use crate::ClusterAccess;
use crate::access::PortMapping;

/// The most nodes that a tool creates.
const NODES_MAX: i64 = 100;

/// A program that manages clusters.
struct Tool {
    /// The name of the program and of its preset.
    name: &'static str,
    /// The flags of every subcommand.
    flags: &'static [Flag],
    subcommands: &'static [Subcommand],
}

struct Subcommand {
    /// The words that select it, such as `cluster create`. Alternatives are separated by `|`.
    words: &'static str,
    flags: &'static [Flag],
    run: fn(&mut ClusterToolCall<'_, '_>, &Args) -> Result<ProgramAction>,
}

/// A running tool.
struct ClusterToolCall<'a, 'b> {
    cluster: &'a mut dyn ClusterAccess,
    ask: &'a Ask<'a>,
    files: &'a mut Files<'b>,
    tool: &'static str,
    /// What the simulator has to add to the tool's output, for stderr.
    notes: String,
}

impl Tool {
    /// Runs one of the tool's subcommands.
    fn run(&self, launch: &mut Launch<'_, '_>) -> ProgramAction {
        invoke(self.name, launch, &|call| dispatch(self, call))
    }
}

/// Calls a tool's `run`, and reports its failure.
fn invoke(
    tool: &'static str,
    launch: &mut Launch<'_, '_>,
    run: &dyn Fn(&mut ClusterToolCall<'_, '_>) -> Result<ProgramAction>,
) -> ProgramAction {
    let mut call = ClusterToolCall {
        cluster: launch.cluster,
        ask: launch.ask,
        files: launch.files,
        tool,
        notes: String::new(),
    };

    run(&mut call).unwrap_or_else(|failure| {
        // The flag parser's second line refers to kubectl's help.
        let message = failure.message();
        let text = format!("{tool}: {}\n", message.lines().next().unwrap_or_default());
        call.report(ErrorReport { kind: failure.kind(), text: text.clone() });
        failed(text, 1)
    })
}

fn dispatch(tool: &Tool, call: &mut ClusterToolCall<'_, '_>) -> Result<ProgramAction> {
    let (common, words) = split_common_flags(tool, &call.ask.words[1..]);
    let mut own_words = words.iter().take_while(|word| *word != "--");
    let wants_help = own_words.any(|word| matches!(word.as_str(), "--help" | "-h"));
    let Some((subcommand, length)) = find_subcommand(tool, &words) else {
        if wants_help || words.first().is_none_or(|word| word == "help") {
            return call.print(help(tool, tool.subcommands));
        }
        // As with kubectl, there is no script to load.
        if words[0] == "completion" {
            return call.print("");
        }

        let name = tool.name;
        let command = words[..words.len().min(2)].join(" ");
        return not_simulated(format!(
            "\"{command}\" is unknown or not simulated; `{name} --help` lists the commands"
        ));
    };
    if wants_help {
        return call.print(help(tool, std::slice::from_ref(subcommand)));
    }

    let unknown = |flag: &str| format!("{flag} is unknown or not simulated; see --help");
    let mut args = Args::parse(tool.name, subcommand.flags, &words[length..]).or_else(
        |failure| match failure.kind() {
            ErrorKind::UnknownFlag(flag) => not_simulated(unknown(&flag)),
            _ => Err(failure),
        },
    )?;

    // The parser also accepts kubectl's global flags.
    let is_own = |name: &str| subcommand.flags.iter().any(|flag| flag.long == name);
    if let Some(flag) = GLOBAL.iter().find(|flag| args.has(flag.long) && !is_own(flag.long)) {
        return not_simulated(unknown(&format!("--{}", flag.long)));
    }

    let common = Args::parse(tool.name, tool.flags, &common)?;
    for flag in tool.flags {
        if let Some(value) = common.text(flag.long) {
            args.set(flag.long, value.into());
        }
    }
    (subcommand.run)(call, &args)
}

/// Separates the flags of every subcommand, which may come before it, from the other words.
fn split_common_flags(tool: &Tool, words: &[String]) -> (Vec<String>, Vec<String>) {
    let mut common = Vec::new();
    let mut rest = Vec::new();
    let mut words = words.iter().cloned();
    while let Some(word) = words.next() {
        let name = word.split('=').next().unwrap_or_default();
        let flag = tool.flags.iter().find(|flag| {
            name.strip_prefix("--") == Some(flag.long)
                || flag.short.is_some_and(|short| name == format!("-{short}"))
        });

        if let Some(flag) = flag {
            let takes_next = flag.takes == kubectl::flags::Takes::Text && name == word;
            common.push(word);
            common.extend(words.by_ref().take(takes_next.into()));
        } else if word == "--" {
            rest.push(word);
            rest.extend(words.by_ref());
        } else {
            rest.push(word);
        }
    }
    (common, rest)
}

/// Returns the first subcommand that the words start with, and its number of words.
fn find_subcommand<'a>(tool: &'a Tool, words: &[String]) -> Option<(&'a Subcommand, usize)> {
    tool.subcommands.iter().find_map(|subcommand| {
        subcommand.words.split('|').find_map(|alternative| {
            let length = alternative.split(' ').count();
            (words.get(..length)?.join(" ") == alternative).then_some((subcommand, length))
        })
    })
}

fn help(tool: &Tool, subcommands: &[Subcommand]) -> String {
    let mut text = format!("Orrery simulates these commands and flags of {}:\n\n", tool.name);
    for subcommand in subcommands {
        text += "  ";
        text += subcommand.words.split('|').next().unwrap_or_default();
        for flag in subcommand.flags.iter().chain(tool.flags) {
            text += &format!(" [--{}]", flag.long);
        }
        text.push('\n');
    }
    text
}

impl ClusterToolCall<'_, '_> {
    /// Reports an error with the output of the tool's session.
    fn report(&mut self, error: ErrorReport) {
        if let Some(terminal) = self.ask.process.terminal {
            self.cluster.workstation_mut().note_error(terminal as usize, error);
        }
    }

    /// Ends the command successfully.
    fn print(&mut self, text: impl Into<String>) -> Result<ProgramAction> {
        self.print_after(Duration::ZERO, text)
    }

    fn print_after(&mut self, delay: Duration, text: impl Into<String>) -> Result<ProgramAction> {
        Ok(ProgramAction::Ends {
            after: delay,
            out: text.into(),
            err: std::mem::take(&mut self.notes),
            status: 0,
        })
    }

    /// Prints rows of cells that are separated by tabs.
    fn print_table(&mut self, rows: &str) -> Result<ProgramAction> {
        self.print(Tabs::get().align(rows))
    }

    /// Tells the user where the simulator differs.
    fn note(&mut self, text: &str) {
        self.notes += &format!("# {text}\n");
    }

    /// Notes which of these flags were given, since they change a real cluster but not this one.
    fn note_ignored(&mut self, args: &Args, flags: &[&str]) {
        for flag in flags.iter().filter(|flag| args.has(flag)) {
            self.note(&format!("--{flag} has no effect in Orrery"));
        }
    }

    /// Prints the notes, and continues as a shell script.
    fn run_script(&mut self, script: &str) -> Result<ProgramAction> {
        let script = format!("printf %s {} >&2; {script}", base::words::shell_quote(&self.notes));
        shell::compile(&script).map(|script| ProgramAction::Runs(script, Vec::new())).or_else(fail)
    }

    /// Opens a shell on a node, or runs a command there.
    fn ssh(&mut self, node: &str, command: &[String]) -> ProgramAction {
        let words = [&[node.to_owned(), "--".into()], command].concat();
        ssh::ssh(self.cluster, &words, self.files).unwrap_or_else(|failure| failure)
    }

    /// Returns an environment variable, unless it's empty.
    fn variable(&self, name: &str) -> Option<Str> {
        let assigned = self.ask.env.iter().rfind(|(key, _)| key == name);
        let assigned = assigned.map(|(_, value)| value.clone());
        let value = assigned.or_else(|| self.ask.process.environment().get(name).cloned());
        value.filter(|value| !value.is_empty())
    }

    /// Parses a YAML configuration file, or stdin for `-`.
    fn read_config(&self, path: &str) -> Result<api::Json> {
        let text = match path {
            "-" => Str::from(self.ask.stdin.unwrap_or_default()),
            _ => self
                .files
                .load(&shell::files::join(&self.ask.process.cwd, path))
                .or_else(|why| fail(format!("open {path}: {why}")))?,
        };
        let documents = manifest::parse(&text).or_else(|why| fail(format!("{path}: {why}")))?;
        let config =
            documents.into_iter().map(|document| document.value).find(api::Json::is_object);
        config.map_or_else(|| fail(format!("{path} has no configuration")), Ok)
    }

    /// Returns whether `--config -` has yet to get its input.
    fn awaits_config(&self, args: &Args) -> bool {
        args.text("config") == Some("-") && self.ask.stdin.is_none()
    }

    /// Returns the name that the tool gives a cluster by default.
    fn default_name(&self) -> &'static str {
        self.cluster.default_cluster_name(self.tool)
    }
}

/// Checks a number of nodes.
fn node_count(count: i64, min: i64) -> Result<usize> {
    if !(min..=NODES_MAX).contains(&count) {
        return fail(format!("the number of nodes must be between {min} and {NODES_MAX}"));
    }
    Ok(count as usize)
}

/// Parses a published port. Without a host port, picks one that isn't `taken` and reports it.
fn port_mapping(
    call: &mut ClusterToolCall<'_, '_>,
    text: &str,
    taken: &[PortMapping],
) -> Result<PortMapping> {
    if let Some(mapping) = PortMapping::parse(text) {
        return Ok(mapping);
    }

    let Some(mapping) = PortMapping::parse_with_free_port(text, taken) else {
        return fail(format!("invalid port mapping \"{text}\"; expected [HOSTPORT:]CONTAINERPORT"));
    };
    let local = mapping.local.start();
    call.note(&format!("port {} is published on localhost:{local}", mapping.first_target));
    Ok(mapping)
}

/// Parses `KEY=VALUE`. An invalid label would keep its node from registering.
fn node_label(text: &str) -> Result<(Str, Str)> {
    let (key, value) = text.split_once('=').unwrap_or((text, ""));
    if text.contains([',', '!', ' ']) || api::selector::Selector::parse(text).is_err() {
        return fail(format!("invalid node label \"{text}\""));
    }
    Ok((key.into(), value.into()))
}
