//! Decides whether the command of a `ran` check has run.

use base::Instant;
use base::path::base_name;
use cluster::invocation::{kind_named, outline};
use cluster::{Cluster, Command, Invocation, InvocationRecord};
use compat::Change;

/// The programs whose arguments are only text.
const PRINTERS: [&str; 2] = ["echo", "printf"];
/// The programs besides kubectl whose arguments can be a command for a container.
const CONTAINER_TOOLS: [&str; 3] = ["docker", "podman", "crictl"];

/// The text of a `ran` check.
pub(super) struct CommandPattern<'a> {
    text: &'a str,
    /// The text as one command. Shell syntax in it stays as operands, which nothing that ran has.
    wanted: Invocation,
    must_succeed: bool,
}

impl<'a> CommandPattern<'a> {
    pub fn new(text: &'a str, must_succeed: bool) -> Self {
        let words: Vec<&str> = text.split_whitespace().collect();
        CommandPattern { text, wanted: Invocation::parse(&words), must_succeed }
    }

    /// Returns whether any input at or after `since` ran the command. For entries from before
    /// [`Change::RanChecks`], only the typed text counts.
    pub fn has_run(&self, cluster: &Cluster, since: Instant) -> bool {
        let is_typed = |index: usize| !cluster.compat_of_entry(index).has(Change::RanChecks);
        let log = cluster.log();
        let first = log.partition_point(|entry| entry.at < since);

        // The line has to succeed too, because a `grep` after the command tests its output.
        let outcomes = if self.must_succeed { cluster.outcomes() } else { Vec::new() };
        let is_eligible = |index: usize| !self.must_succeed || outcomes[index].status == Some(0);

        // Entries are numbered from 1, and the commands of a timeline are beyond the log.
        let numbers = first + 1..=log.len();
        let counts = |number: usize| numbers.contains(&number) && !is_typed(number - 1);
        let records = cluster.invocations().all();
        let records: Vec<_> = records.filter(|it| counts(it.command as usize)).collect();
        let mut eligible = records.iter().filter(|it| !self.must_succeed || it.status == Some(0));
        if eligible.any(|it| is_eligible(it.command as usize - 1) && self.matches(&it.invocation)) {
            return true;
        }

        (first..log.len()).any(|index| {
            let Command::Terminal(line) = &log[index].command else { return false };
            let ran = records.iter().copied().filter(|it| it.command as usize == index + 1);
            self.is_spelled_in(line)
                && (is_typed(index) || self.matches_line(line, ran))
                && is_eligible(index)
        })
    }

    fn matches(&self, actual: &Invocation) -> bool {
        let Some((program, arguments)) = self.wanted.words.split_first() else { return true };
        if actual.program == self.wanted.program {
            return self.matches_parsed(actual)
                || has_prefixes(actual.flat_words().iter().skip(1), arguments);
        }

        if self.wanted.is_installed() {
            in_container(actual, program).is_some_and(|words| has_prefixes(&words, arguments))
        } else {
            // The pattern may start in the middle of a command, as `get pods` does.
            !is_printer(&actual.program) && has_prefixes(&actual.words, &self.wanted.words)
        }
    }

    /// Compares a command of the same program, whatever the order and form of its flags and kinds.
    fn matches_parsed(&self, actual: &Invocation) -> bool {
        let wanted = &self.wanted;
        if wanted.has_unknown_flag || !actual.verb.starts_with(&wanted.verb) {
            return false;
        }

        let has_flags = wanted.flags.iter().all(|(name, value)| {
            // A value that the pattern doesn't spell is a default, such as that of `--dry-run`.
            if !self.text.contains(value) && value != "false" {
                return actual.has(name);
            }
            actual.flags.iter().any(|flag| flag.0 == *name && flag.1.starts_with(value))
        });

        let mut operands = actual.operands.iter().chain(&actual.container_command);
        let has_operands = wanted.operands.iter().chain(&wanted.container_command).all(|word| {
            match kind_named(word) {
                Some(kind) if wanted.is_kubectl() => operands.any(|operand| {
                    operand.starts_with(word)
                        || operand.split(',').any(|name| kind_named(name) == Some(kind))
                }),
                // A pattern may name a value without its flag, as in `kubectl diff web.yaml`.
                _ => {
                    actual.flags.iter().any(|(_, value)| value == word)
                        || operands.any(|operand| operand.starts_with(word))
                }
            }
        });
        has_flags && has_operands
    }

    /// Compares the typed line, because a pattern can have what no program receives: a pipe, a
    /// redirection, `~`, or the name of a variable or alias. If it starts with a program, that must
    /// be among those that `ran`.
    fn matches_line<'r>(
        &self,
        line: &str,
        mut ran: impl Iterator<Item = &'r InvocationRecord>,
    ) -> bool {
        let Invocation { program, verb, .. } = &self.wanted;
        let has_plain_verb = !self.wanted.has_unknown_flag && verb.starts_with(char::is_alphabetic);
        let is_program =
            |InvocationRecord { invocation: actual, status, .. }: &InvocationRecord| {
                let is_same = actual.program.starts_with(program)
                    && (!has_plain_verb
                        || actual.verb == *verb
                        || has_prefixes(&actual.words, [verb]));

                // `top` and `service` are programs, but also words of a kubectl command.
                let is_argument = actual.is_api_client()
                    && actual.words.contains(program)
                    && actual.container_command.is_empty()
                    && !self.wanted.is_api_client();
                (is_same || is_argument || in_container(actual, program).is_some())
                    && (!self.must_succeed || status.is_none_or(|status| status == 0))
            };

        let wants_printer = self.wanted.words.iter().any(|word| is_printer(word));
        (!self.wanted.is_installed() || ran.any(is_program))
            && (wants_printer || self.is_spelled_in(&without_printed_text(line)))
    }

    fn is_spelled_in(&self, script: &str) -> bool {
        script.lines().any(|line| has_prefixes(line.split_whitespace(), &self.wanted.words))
    }
}

/// Returns whether each of `prefixes` starts one of `words`, in order.
fn has_prefixes<'p>(
    words: impl IntoIterator<Item = impl AsRef<str>>,
    prefixes: impl IntoIterator<Item = &'p String>,
) -> bool {
    let mut words = words.into_iter();
    prefixes.into_iter().all(|prefix| words.any(|word| word.as_ref().starts_with(prefix)))
}

fn is_printer(program: &str) -> bool {
    PRINTERS.contains(&base_name(program))
}

/// Returns the words after `program`, if a command asks a container to run it.
fn in_container(outer: &Invocation, program: &str) -> Option<Vec<String>> {
    if outer.container_command.is_empty() && !CONTAINER_TOOLS.contains(&outer.program.as_str()) {
        return None;
    }

    let words = outer.flat_words();
    let is_start = |pair: &[String]| base_name(&pair[1]) == program && !is_printer(&pair[0]);
    let before = words.windows(2).position(is_start)?;
    Some(words[before + 2..].to_vec())
}

/// Removes the arguments of `echo` and `printf` from a script, except those with an expansion.
fn without_printed_text(script: &str) -> String {
    let mut rest = String::new();
    let mut copied = 0;
    for command in outline::commands(script) {
        if let [program, arguments @ ..] = command.arguments()
            && is_printer(&program.text)
        {
            for word in arguments.iter().filter(|word| !word.text.contains('$')) {
                rest += script.get(copied..word.range.start).unwrap_or_default();
                copied = word.range.end;
            }
        }
    }
    rest + &script[copied..]
}
