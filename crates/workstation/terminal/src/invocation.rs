//! A parsed command. Code that asks what a command does uses this type instead of its text.
//!
//! The terminal [records](crate::workstation::InvocationLog) one for each command that runs.
//! [`Invocation::all_in`] reads those of a line that hasn't run.
//!
//! The typed line is still read in these cases:
//! - For a `ran` check with shell syntax, for a command from an earlier release, and to tell whether a
//!   scene's command ever ends.
//! - To shorten an action's label, and to mask a Secret's values in it.
//! - By the credential check, because an export also has the commands that never ran.
//! - To find the commands in the prose of a lesson or a course, and in a lesson's solution.

use api::KindInfo;
use base::path::base_name;
use kubectl::flags::Parsed;
pub use shell::parse::outline;

use crate::programs;

/// The commands that only show something, by program. Some have a subcommand after the verb.
const READ_ONLY_COMMANDS: [(&str, &str); 2] = [
    (
        "kubectl",
        "get,describe,logs,events,top,explain,diff,version,api-resources,api-versions,cluster-info,\
         auth can-i,auth whoami,rollout history,rollout status",
    ),
    ("helm", "list,status,get,history,show,search,template,version,repo list,dependency list"),
];
/// The other programs that only show something.
const READ_ONLY_PROGRAMS: &str =
    "ls cat less more head tail grep pwd which clear history help man tree echo";

/// A program with its arguments.
///
/// kubectl's and Helm's arguments are read by their own parsers. For another program, it isn't known
/// which flags take a value, so a value in a word of its own counts as an operand.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Invocation {
    /// All words, without quotes.
    pub words: Vec<String>,
    /// The program without its directory, and `kubectl` for `k`.
    pub program: String,
    /// The subcommand of kubectl or Helm. Empty for another program.
    pub verb: String,
    /// The positional arguments after the verb. For kubectl, `KIND/NAME` is two if the kind is built in.
    pub operands: Vec<String>,
    /// Each flag's name without dashes, and its value. kubectl's and Helm's have their long names.
    pub flags: Vec<(String, String)>,
    /// Whether `flags` lacks one that kubectl or Helm doesn't have.
    pub has_unknown_flag: bool,
    /// The words after kubectl's `--`.
    pub container_command: Vec<String>,
}

impl Invocation {
    /// Parses a program's name and its arguments.
    pub fn parse(words: &[impl AsRef<str>]) -> Invocation {
        let words: Vec<String> = words.iter().map(|word| word.as_ref().into()).collect();
        let Some((path, arguments)) = words.split_first() else { return Invocation::default() };

        let (program, parsed) = match base_name(path) {
            "kubectl" | "k" => ("kubectl", with_verb(arguments, kubectl::commands::read)),
            "helm" => ("helm", with_verb(arguments, programs::helm::read)),
            other => (other, without_definitions(arguments)),
        };
        let mut invocation = Invocation { program: program.into(), ..parsed };
        if invocation.is_kubectl() {
            invocation.operands =
                invocation.operands.iter().flat_map(|it| split_kind(it)).collect();
        }
        Invocation { words, ..invocation }
    }

    /// Returns the commands of a script that hasn't run, each followed by those in its substitutions.
    /// Aliases and variables aren't expanded. A command that only assigns has no program.
    pub fn all_in(script: &str) -> Vec<Invocation> {
        outline::all_commands(script).iter().map(Invocation::of).collect()
    }

    /// Returns the first of [`Invocation::all_in`], or one without a program.
    pub fn first_in(script: &str) -> Invocation {
        outline::commands(script).first().map(Invocation::of).unwrap_or_default()
    }

    /// Parses a command that hasn't run, without a leading `sudo`.
    pub fn of(command: &outline::SourceCommand) -> Invocation {
        let words = command.arguments().iter().map(|word| word.text.as_str());
        Invocation::parse(&words.skip_while(|word| *word == "sudo").collect::<Vec<_>>())
    }

    /// Returns whether the program is kubectl.
    pub fn is_kubectl(&self) -> bool {
        self.program == "kubectl"
    }

    /// Returns whether the program is kubectl or Helm.
    pub fn is_api_client(&self) -> bool {
        self.is_kubectl() || self.program == "helm"
    }

    /// Returns whether the terminal has the program. A builtin of the shell isn't one.
    pub fn is_installed(&self) -> bool {
        programs::exists(&self.program)
    }

    /// Returns the verb of a kubectl command, or an empty string for another program.
    pub fn kubectl_verb(&self) -> &str {
        if self.is_kubectl() { &self.verb } else { "" }
    }

    /// Returns a positional argument, or an empty string.
    pub fn operand(&self, index: usize) -> &str {
        self.operands.get(index).map_or("", String::as_str)
    }

    /// Returns the last value of a flag.
    pub fn flag(&self, name: &str) -> Option<&str> {
        self.flags.iter().rfind(|(flag, _)| flag == name).map(|(_, value)| value.as_str())
    }

    /// Returns whether a flag is present and not turned off.
    pub fn has(&self, name: &str) -> bool {
        self.flag(name).is_some_and(|value| !matches!(value, "false" | "none"))
    }

    /// Returns whether the command is known to only show something, unless its output is redirected.
    pub fn is_read_only(&self) -> bool {
        match READ_ONLY_COMMANDS.iter().find(|(program, _)| *program == self.program) {
            Some((_, commands)) => commands.split(',').any(|command| {
                command == self.verb
                    || command.split_once(' ') == Some((&self.verb, self.operand(0)))
            }),
            None => READ_ONLY_PROGRAMS.split(' ').any(|program| program == self.program),
        }
    }

    /// Returns the words, with those that may be scripts, as after `sh -c` or `ssh NODE`, split too.
    pub fn flat_words(&self) -> Vec<String> {
        let mut flat = Vec::new();
        for word in &self.words {
            if !word.contains(char::is_whitespace) {
                flat.push(word.clone());
                continue;
            }
            for command in outline::commands(word) {
                let targets = command.redirects.into_iter().map(|(_, target)| target);
                flat.extend(command.words.into_iter().chain(targets).map(|word| word.text));
            }
        }
        flat
    }
}

/// Finds a built-in kind by any name that kubectl accepts.
pub fn kind_named(word: &str) -> Option<&'static KindInfo> {
    kubectl::kind_named(word, [])
}

/// Reads the arguments of a program whose parser `read` takes a verb and the words around it.
fn with_verb(arguments: &[String], read: fn(&str, &[String]) -> Parsed) -> Invocation {
    let mut words = arguments.to_vec();
    let verb = kubectl::commands::command_at(&words).map(|at| words.remove(at)).unwrap_or_default();
    let Parsed { args, has_unknown_flag, .. } = read(&verb, &words);

    Invocation {
        flags: args.flags().iter().map(|(name, value)| ((*name).into(), value.clone())).collect(),
        verb: args.command,
        operands: args.words,
        has_unknown_flag,
        container_command: args.after_dashes.unwrap_or_default(),
        ..Invocation::default()
    }
}

fn without_definitions(arguments: &[String]) -> Invocation {
    let mut invocation = Invocation::default();
    for word in arguments {
        if word.starts_with('-') {
            let (name, value) = word.split_once('=').unwrap_or((word, ""));
            invocation.flags.push((name.trim_start_matches('-').into(), value.into()));
        } else {
            invocation.operands.push(word.clone());
        }
    }
    invocation
}

fn split_kind(operand: &str) -> Vec<String> {
    match operand.split_once('/') {
        Some((kind, name)) if kind_named(kind).is_some() => vec![kind.into(), name.into()],
        _ => vec![operand.into()],
    }
}
