//! The `--help` pages, read from `kubectl-help.txt` and printed in kubectl's layout.

use std::fmt::Write as _;

use crate::commands::{Command, unsupported};
use crate::flags::{self, Flag, GLOBAL, Takes};

/// The width at which paragraphs are wrapped.
const COLUMNS: usize = 80;

/// The help text of a command or subcommand. The top of `kubectl-help.txt` describes the format.
#[derive(Clone, Copy, Default)]
pub(super) struct Page {
    /// The command's words without `kubectl`, such as `create secret tls`.
    pub name: &'static str,
    /// Other spellings of the last word, separated by `, `.
    aliases: &'static str,
    body: &'static str,
}

/// Returns every page. There are none if the file couldn't be downloaded.
pub(super) fn all() -> impl Iterator<Item = Page> {
    assets::text("kubectl-help.txt").split("\n== ").skip(1).map(|text| {
        let (head, body) = text.split_once('\n').unwrap_or((text, ""));
        let (name, aliases) = head.split_once(", ").unwrap_or((head, ""));
        Page { name, aliases, body }
    })
}

fn named(name: &'static str) -> Page {
    all().find(|page| page.name == name).unwrap_or(Page { name, ..Page::default() })
}

/// Returns the page of a command, or of the subcommand that `words` start with.
pub(super) fn find(command: &Command, words: &[String]) -> Page {
    let mut page = named(command.name);
    for word in words {
        let is_word = |(name, child): &(&str, Page)| {
            name == word || child.aliases.split(", ").any(|alias| alias == word)
        };
        let Some((_, child)) = page.subcommands().find(is_word) else { break };
        page = child;
    }
    page
}

/// Formats the output of `kubectl options`.
pub(super) fn global_options() -> String {
    let mut out = String::from("These options work with every command:\n\n");
    named("options").write_flags(GLOBAL.iter().collect(), "", &mut out);
    out
}

impl Page {
    /// Returns the lines that start with `prefix`, without it.
    pub fn lines(self, prefix: &'static str) -> impl Iterator<Item = &'static str> {
        self.body.lines().filter_map(move |line| line.strip_prefix(prefix))
    }

    /// Returns the paragraphs of the description.
    pub fn paragraphs(self) -> impl Iterator<Item = &'static str> {
        self.body.lines().take_while(|line| line.starts_with(char::is_uppercase))
    }

    /// Returns the direct subcommands, each with its last word.
    fn subcommands(self) -> impl Iterator<Item = (&'static str, Page)> {
        all().filter_map(move |page| {
            let (parent, word) = page.name.rsplit_once(' ')?;
            (parent == self.name).then_some((word, page))
        })
    }

    /// Returns the name, default and description of each flag that this page describes itself.
    pub fn described(self) -> impl Iterator<Item = (&'static str, &'static str, &'static str)> {
        self.lines("--").filter_map(|line| {
            let (flag, text) = line.split_once(": ")?;
            let (name, default) = flag.split_once('=').unwrap_or((flag, ""));
            Some((name, default, text))
        })
    }

    /// Returns a flag's default and description, from this page or the shared one.
    pub fn flag_text(self, flag: &Flag) -> Option<(&'static str, &'static str)> {
        let mut known = self.described().chain(named("shared").described());
        known.find(|(name, ..)| *name == flag.long).map(|(_, default, text)| (default, text))
    }

    /// Returns the flags that this page shows.
    pub fn flags(self, command: &Command) -> Vec<&'static Flag> {
        let specific = flags::specific(command.flags);
        let Some(listed) = self.lines("flags:").next() else { return specific.collect() };
        let names = self.described().map(|(name, ..)| name).chain(listed.split_whitespace());
        names
            .filter_map(|name| specific.clone().chain(GLOBAL).find(|flag| flag.long == name))
            .collect()
    }

    /// Formats the page.
    pub fn render(self, command: &Command) -> String {
        let mut out = String::new();
        self.write_description(command, &mut out);
        self.write_examples(&mut out);

        let subcommands: Vec<_> = self.subcommands().collect();
        if let Some(width) = subcommands.iter().map(|(word, _)| word.len()).max() {
            out += "Available Commands:\n";
            for (word, page) in &subcommands {
                let summary = page.paragraphs().next().unwrap_or_default().trim_end_matches('.');
                let _ = writeln!(out, "  {word:width$}   {summary}");
            }
            out.push('\n');
        }

        let flags = self.flags(command);
        if !flags.is_empty() {
            out += "Options:\n";
            self.write_flags(flags, command.name, &mut out);
        }

        out += "Usage:\n";
        let general = command.usage.lines().filter(|_| self.name == command.name);
        for line in self.lines("> ").chain(general) {
            let _ = writeln!(out, "  {}", line.trim());
        }
        out.push('\n');

        if !subcommands.is_empty() {
            let _ = writeln!(
                out,
                "Use \"kubectl {} <command> --help\" for help on a subcommand.",
                self.name
            );
        }
        out + "Use \"kubectl options\" to list the options that work with every command.\n"
    }

    fn write_description(self, command: &Command, out: &mut String) {
        if self.body.is_empty() {
            let notice =
                "The full help couldn't be downloaded. Check your connection and try again.";
            let _ = writeln!(out, "{}.\n\n{notice}\n", command.brief);
        }
        for (index, paragraph) in self.paragraphs().enumerate() {
            let indent = if index == 0 { "" } else { " " };
            let _ = writeln!(out, "{}\n", wrap(paragraph, indent));
        }

        if !self.aliases.is_empty()
            && let Some((parent, word)) = self.name.rsplit_once(' ')
        {
            let _ = writeln!(out, "Aliases:\n  kubectl {parent} {word}, {}\n", self.aliases);
        }
    }

    fn write_examples(self, out: &mut String) {
        for (index, (comment, line)) in self.lines("# ").zip(self.lines("$ ")).enumerate() {
            if index == 0 {
                out.push_str("Examples:\n");
            }
            let _ = writeln!(out, "  # {comment}\n  {line}\n");
        }
    }

    fn write_flags(self, mut flags: Vec<&Flag>, command: &str, out: &mut String) {
        base::sort::by_key(&mut flags, |flag| flag.long);
        for flag in flags {
            let (default, text) = self.flag_text(flag).unwrap_or_default();
            let default = match (default, flag.takes) {
                ("", Takes::Switch) => "false",
                ("", _) => "''",
                (default, _) => default,
            };
            let short = flag.short.map_or(String::new(), |short| format!("-{short}, "));
            let missing = unsupported::GAPS.refuses(command, flag.long);
            let note = if missing { " Not supported in the simulator." } else { "" };
            let text = wrap(&format!("{text}{note}"), "        ");
            let _ = writeln!(out, "    {short}--{}={default}:\n{text}\n", flag.long);
        }
    }
}

/// Wraps text at [`COLUMNS`] and indents each line.
fn wrap(text: &str, indent: &str) -> String {
    let mut out = indent.to_string();
    let mut line_start = 0;
    for (i, word) in text.split(' ').enumerate() {
        if i > 0 && out.len() - line_start + word.len() >= COLUMNS {
            line_start = out.len() + 1;
            out.extend(["\n", indent]);
        } else if i > 0 {
            out.push(' ');
        }
        out += word;
    }
    out
}
