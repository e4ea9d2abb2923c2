//! The commands and flags that a real program has and its simulation doesn't implement.

use super::{Args, Flag, Parsed, Takes};
use crate::failure::{Result, fail_with};
use crate::report::ErrorKind;

/// A table of gaps, with one rule per line:
///
/// - `COMMANDS ignore FLAG...`: flags that are accepted, because they can't change a result here.
/// - `COMMANDS refuse FLAG...`: flags that are errors, because ignoring them could change a result.
/// - `COMMAND[/SUBCOMMAND] missing ADVICE`: a command that is an error.
///
/// `COMMANDS` has commas between names, and `*` stands for every command that doesn't define the
/// flag itself. A flag is `NAME` for a switch, `NAME=` if it takes a value, and starts with `x,` if
/// it has a short form. `NAME=A|B` refuses only other values, and is a switch if `A` is `true`.
#[derive(Clone, Copy, Debug)]
pub struct Gaps(pub &'static str);

/// A flag in a table of gaps.
struct Gap {
    flag: Flag,
    is_global: bool,
    is_refused: bool,
    /// The values that ask for what the simulator does anyway, separated by `|`.
    defaults: &'static str,
}

/// One line of a table.
struct Rule {
    commands: &'static str,
    action: &'static str,
    rest: &'static str,
}

impl Gaps {
    /// Parses a command line with the command's own flags and those in the table.
    pub fn parse(self, command: &str, flags: &'static [Flag], words: &[String]) -> Result<Args> {
        self.read(command, flags, words).into_result()
    }

    /// Like [`Gaps::parse`], but continues after a mistake.
    pub fn read(self, command: &str, flags: &'static [Flag], words: &[String]) -> Parsed {
        Args::parse_with(command, flags, &self.flags(command), words)
    }

    /// Returns the definitions of a command's flags in the table.
    pub fn flags(self, command: &str) -> Vec<Flag> {
        self.gaps(command).into_iter().map(|gap| gap.flag).collect()
    }

    /// Fails if a command, or the subcommand that follows it, is missing from the simulator.
    pub fn check_command(self, program: &str, command: &str, subcommand: &str) -> Result<()> {
        let path = format!("{command}/{subcommand}");
        let is_meant =
            |rule: &Rule| rule.action == "missing" && [command, &path].contains(&rule.commands);

        match self.rules().find(is_meant) {
            Some(rule) => fail_with(
                ErrorKind::NotSimulated,
                format!(
                    "{program} {} is not supported in the simulator; {}",
                    rule.commands.replace('/', " "),
                    rule.rest
                ),
            ),
            None => Ok(()),
        }
    }

    /// Fails if a command line has a refused flag. `flags` are the command's own.
    pub fn check_flags(self, args: &Args, flags: &[Flag]) -> Result<()> {
        for gap in self.gaps(&args.command).into_iter().filter(|gap| gap.is_refused) {
            let name = gap.flag.long;
            let Some(value) = args.text(name) else { continue };
            let is_shadowed = gap.is_global && flags.iter().any(|flag| flag.long == name);
            if is_shadowed || gap.defaults.split('|').any(|default| default == value) {
                continue;
            }

            let message = match gap.defaults {
                "" | "false" => format!("--{name} is not supported in the simulator"),
                _ => format!("--{name}={value} is not supported in the simulator"),
            };
            return fail_with(ErrorKind::NotSimulated, message);
        }
        Ok(())
    }

    /// Returns whether a command refuses every use of a flag that has an effect.
    pub fn refuses(self, command: &str, flag: &str) -> bool {
        let gap = self.gaps(command).into_iter().find(|gap| gap.flag.long == flag);
        gap.is_some_and(|gap| gap.is_refused && matches!(gap.defaults, "" | "false"))
    }

    /// Returns whether a command accepts a flag without acting on it.
    pub fn ignores(self, command: &str, flag: &str) -> bool {
        self.gaps(command).iter().any(|gap| gap.flag.long == flag && !gap.is_refused)
    }

    fn rules(self) -> impl Iterator<Item = Rule> {
        self.0.lines().filter(|line| !line.starts_with('#')).filter_map(|line| {
            let (commands, rest) = line.split_once(' ')?;
            let (action, rest) = rest.split_once(' ')?;
            Some(Rule { commands, action, rest })
        })
    }

    fn gaps(self, command: &str) -> Vec<Gap> {
        let mut gaps = Vec::new();
        for rule in self.rules().filter(|rule| rule.action != "missing") {
            if rule.commands.split(',').any(|name| name == "*" || name == command) {
                gaps.extend(rule.rest.split(' ').map(|text| Gap::parse(text, &rule)));
            }
        }
        gaps
    }
}

impl Gap {
    fn parse(text: &'static str, rule: &Rule) -> Gap {
        let (short, text) = text.split_once(',').unwrap_or(("", text));
        let (long, defaults) = text.split_once('=').unwrap_or((text, "false"));
        let takes = match defaults {
            "true" | "false" => Takes::Switch,
            _ if defaults.starts_with("true|") => Takes::Optional("true"),
            _ => Takes::Text,
        };

        Gap {
            flag: Flag { long, short: short.chars().next(), takes },
            is_global: rule.commands == "*",
            is_refused: rule.action == "refuse",
            defaults,
        }
    }
}
