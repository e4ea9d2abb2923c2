//! Mutates a command line: its flags, arguments, JSON patches and here-document.
//!
//! Edits replace a range of the line, so that the shell syntax around them stays as it was.

use std::ops::Range;

use api::Json;
use base::words::shell_quote;
use cluster::Invocation;
use cluster::invocation::{kind_named, outline};

use crate::document::Context;
use crate::values::{abbreviate, changed, without_unit};
use crate::{Expected, Mutant};

/// The flags that are mutated together with a value in the next word. That decides the names of their
/// mutants, which lessons list under `accepted`, so this list doesn't follow kubectl's definitions.
const VALUE_FLAGS: &[&str] = &[
    "-n",
    "--namespace",
    "-l",
    "--selector",
    "-o",
    "--output",
    "-f",
    "-k",
    "-c",
    "--image",
    "--replicas",
    "--port",
    "--target-port",
    "--type",
    "--name",
    "--set",
    "--version",
    "--verb",
    "--resource",
    "--role",
    "--clusterrole",
    "--user",
    "--group",
    "--serviceaccount",
    "--from-literal",
    "--as",
];
/// Flags that decide how a command waits or prints, but not what it does.
const INCIDENTAL_FLAGS: &[&str] =
    &["--wait", "--timeout", "--ignore-not-found", "-it", "-i", "-t", "-s", "-q"];

/// Returns the mutants of a command line. `subject` is its name in reports.
pub fn mutants(line: &str, subject: &str, context: &Context<'_>) -> Vec<Mutant<String>> {
    let mut command = CommandLine { line, subject, context, mutants: Vec::new() };
    if let Some(body) = here_document(line) {
        let edited = context.of_yaml(&line[body.clone()], subject).into_iter();
        return edited.map(|mutant| mutant.map(|yaml| splice(line, &body, &yaml))).collect();
    }

    for source in outline::commands(line) {
        let words: Vec<Range<usize>> = source.words.iter().map(|word| word.range.clone()).collect();
        command.mutate_arguments(&words);
        for (operator, target) in &source.redirects {
            if matches!(*operator, "<" | ">" | ">>") && target.text != "/dev/null" {
                command.mutate_value("", &target.range);
            }
        }
        command.respell_kubectl(&words);
    }
    command.mutants
}

/// Returns whether a command line redirects its output to a file, or edits one in place.
pub fn writes_file(line: &str) -> bool {
    line.contains("sed -i") || (line.contains(" >") && !line.contains("/dev/null"))
}

struct CommandLine<'a> {
    line: &'a str,
    subject: &'a str,
    context: &'a Context<'a>,
    mutants: Vec<Mutant<String>>,
}

impl<'a> CommandLine<'a> {
    fn text(&self, range: &Range<usize>) -> &'a str {
        &self.line[range.clone()]
    }

    fn push(
        &mut self,
        verb: &str,
        part: &str,
        expected: Expected,
        range: &Range<usize>,
        new: &str,
    ) {
        let result = splice(self.line, range, new);
        let name = format!("{verb} {} {part}", self.subject);
        self.mutants.push(Mutant { name, detail: abbreviate(&result), expected, result });
    }

    /// Returns whether the text states a value, or the right side of a `KEY=VALUE` in it.
    fn is_stated(&self, value: &str) -> bool {
        let mut values = value.split(',').filter_map(|item| item.rsplit('=').next());
        values.any(|value| self.context.statement.mentions(value.trim_matches(['\'', '"'])))
    }

    fn mutate_arguments(&mut self, words: &[Range<usize>]) {
        let Some(program) = words.first() else { return };
        let has_subcommand = Invocation::parse(&[self.text(program)]).is_api_client();
        let mut rest = words.iter().skip(if has_subcommand { 2 } else { 1 });
        while let Some(word) = rest.next() {
            let text = self.text(word);
            if text == "--" {
                self.push(
                    "drop",
                    "--",
                    Expected::Free,
                    &(word.start..words[words.len() - 1].end),
                    "",
                );
            } else if !text.starts_with('-') {
                self.mutate_value("", word);
            } else if let Some((flag, _)) = text.split_once('=') {
                self.mutate_flag(flag, word.start, &(word.start + flag.len() + 1..word.end));
            } else if has_subcommand
                && VALUE_FLAGS.contains(&text)
                && let Some(value) = rest.next()
            {
                self.mutate_flag(text, word.start, value);
            } else if !INCIDENTAL_FLAGS.contains(&text) {
                self.push("drop", text, Expected::fail_if(self.is_stated(text)), word, "");
            }
        }
    }

    fn mutate_flag(&mut self, flag: &str, start: usize, value: &Range<usize>) {
        if INCIDENTAL_FLAGS.contains(&flag) {
            return;
        }
        let text = self.text(value);
        let expected = Expected::fail_if(self.is_stated(text));
        self.push("drop", &format!("{flag}={text}"), expected, &(start..value.end), "");
        self.mutate_value(&format!("{flag}="), value);

        let widened = match flag {
            "--verb" => format!("{text},patch"),
            "--resource" => format!("{text},serviceaccounts"),
            "--clusterrole" if text != "cluster-admin" => "cluster-admin".to_owned(),
            "--user" | "--group" | "--serviceaccount" if self.line.contains("rolebinding") => {
                format!("{text} --user=extra")
            }
            _ => return,
        };
        self.push("add", flag, Expected::Fail, value, &widened);
    }

    /// Mutates an argument or a flag's value, which may be a patch or a list with commas.
    fn mutate_value(&mut self, prefix: &str, range: &Range<usize>) {
        let word = self.text(range);
        let unquoted =
            ['\'', '"'].iter().find_map(|quote| word.strip_prefix(*quote)?.strip_suffix(*quote));
        let text = unquoted.unwrap_or(word);
        if let Ok(patch @ (Json::Object(_) | Json::Array(_))) = Json::parse(text.as_bytes()) {
            let line = self.line;
            let embed = |patch: Json| splice(line, range, &shell_quote(&patch.to_string()));
            let edited = self.context.of_json(&patch, self.subject).into_iter();
            self.mutants.extend(edited.map(|mutant| mutant.map(embed)));
            return;
        }
        if text.contains('$')
            || !text.contains(char::is_alphanumeric)
            || kind_named(text).is_some() && prefix.is_empty()
        {
            return;
        }

        let range = if unquoted.is_some() { range.start + 1..range.end - 1 } else { range.clone() };
        let items: Vec<&str> = text.split(',').collect();
        for (index, item) in items.iter().enumerate() {
            let part = format!("{prefix}{item}");
            let expected =
                Expected::fail_if(self.is_stated(item) || self.is_stated(sed_replacement(item)));
            let (key, value) = item.split_at(item.rfind('=').map_or(0, |equals| equals + 1));
            let with_value = |new: Option<String>| {
                let mut items: Vec<String> = items.iter().map(|item| (*item).to_owned()).collect();
                items.splice(index..=index, new.map(|new| format!("{key}{new}")));
                items.join(",")
            };

            if items.len() > 1 || (prefix.is_empty() && !key.is_empty()) {
                self.push("drop", &part, expected, &range, &with_value(None));
            }
            for new in changed(value) {
                self.push("change", &part, expected, &range, &with_value(Some(new)));
            }
            if matches!(prefix, "--requests=" | "--limits=" | "--hard=")
                && let Some(plain) = without_unit(key.trim_end_matches('='), value)
            {
                self.push("respell", &part, Expected::Pass, &range, &with_value(Some(plain)));
            }
        }
    }

    /// Uses a kind's other names, and the other forms of flags.
    fn respell_kubectl(&mut self, words: &[Range<usize>]) {
        let [program, verb, target, ..] = words else { return };
        if self.text(program) != "kubectl" {
            return;
        }

        let takes_kind =
            ["get", "describe", "delete", "scale", "label", "annotate", "patch", "expose"];
        let typed = self.text(target).split('/').next().unwrap_or_default();
        if let Some(kind) = kind_named(typed).filter(|_| takes_kind.contains(&self.text(verb))) {
            let names = kind.short.first().into_iter().chain([&kind.plural]);
            for name in names.filter(|name| **name != typed) {
                self.push(
                    "respell",
                    typed,
                    Expected::Pass,
                    &(target.start..target.start + typed.len()),
                    name,
                );
            }
        }

        for word in words {
            let text = self.text(word);
            let respelled = match (text, text.split_once('=')) {
                ("--", _) => break,
                ("-n", _) => "--namespace".to_owned(),
                ("-l", _) if self.text(verb) == "get" => "--selector".to_owned(),
                ("-o", _) => "--output".to_owned(),
                (_, Some((flag, value))) if VALUE_FLAGS.contains(&flag) => {
                    format!("{flag} {value}")
                }
                _ => continue,
            };
            self.push("respell", text, Expected::Pass, word, &respelled);
        }
    }
}

/// Returns the last word that a script such as `s/old/new/` inserts, or nothing.
fn sed_replacement(script: &str) -> &str {
    let body = script.strip_circumfix("s/", '/');
    body.and_then(|body| body.rsplit(['/', ' ']).next()).unwrap_or_default()
}

fn splice(line: &str, range: &Range<usize>, new: &str) -> String {
    format!("{}{new}{}", &line[..range.start], &line[range.end..])
}

/// Finds the body of the first here-document.
pub fn here_document(line: &str) -> Option<Range<usize>> {
    let operator = line.find("<<")?;
    let delimiter = line[operator + 2..].split_whitespace().next()?.trim_matches(['\'', '"', '-']);
    let newline = operator + line[operator..].find('\n')?;
    let length = line[newline..].find(&format!("\n{delimiter}"))?;
    Some(newline + 1..newline + 1 + length)
}
