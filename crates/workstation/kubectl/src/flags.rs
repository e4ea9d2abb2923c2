//! Flag definitions and command-line parsing.

mod gaps;

use crate::failure::{Failure, Result, unknown_flag, usage_error};
use crate::report::ErrorKind;
pub use gaps::Gaps;

/// The definition of a flag.
#[derive(Debug)]
pub struct Flag {
    /// The name, without dashes.
    pub long: &'static str,
    /// The one-letter form.
    pub short: Option<char>,
    /// The kind of value.
    pub takes: Takes,
}

/// The kind of value that a flag takes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Takes {
    /// A boolean flag, optionally with `=true` or `=false`.
    Switch,
    /// A required value.
    Text,
    /// An optional value after `=`, with this default.
    Optional(&'static str),
}

/// Defines a boolean flag.
pub const fn switch(long: &'static str) -> Flag {
    Flag { long, short: None, takes: Takes::Switch }
}

/// Defines a flag that requires a value.
pub const fn text(long: &'static str) -> Flag {
    Flag { long, short: None, takes: Takes::Text }
}

/// Defines a flag that has `value` unless another follows `=`.
pub const fn optional(long: &'static str, value: &'static str) -> Flag {
    Flag { long, short: None, takes: Takes::Optional(value) }
}

impl Flag {
    /// Adds a one-letter form.
    pub const fn short(mut self, short: char) -> Flag {
        self.short = Some(short);
        self
    }
}

/// The flags that every command accepts.
pub const GLOBAL: &[Flag] = &[
    text("namespace").short('n'),
    text("context"),
    text("cluster"),
    text("user"),
    text("kubeconfig"),
    text("server").short('s'),
    text("request-timeout"),
    text("as"),
    text("as-group"),
    text("as-uid"),
    text("token"),
    text("certificate-authority"),
    text("client-certificate"),
    text("client-key"),
    switch("insecure-skip-tls-verify"),
    switch("warnings-as-errors"),
    switch("record"),
    text("v").short('v'),
    switch("help").short('h'),
];

/// Flags that are accepted wherever `-f` is.
const WITH_FILES: &[Flag] = &[text("kustomize").short('k'), switch("recursive").short('R')];

/// Returns the flags that a command with these definitions accepts, apart from the global ones.
pub(crate) fn specific(flags: &'static [Flag]) -> impl Iterator<Item = &'static Flag> + Clone {
    let has = move |long: &str| flags.iter().any(|flag| flag.long == long);
    flags.iter().chain(WITH_FILES.iter().filter(move |flag| has("filename") && !has(flag.long)))
}

/// A parsed command line.
#[derive(Clone, Debug, Default)]
pub struct Args {
    /// The command's name, for messages.
    pub command: String,
    /// The positional arguments.
    pub words: Vec<String>,
    /// The arguments after `--`.
    pub after_dashes: Option<Vec<String>>,
    /// Standard input.
    pub stdin: Option<String>,
    flags: Vec<(&'static str, String)>,
}

/// What could be read of a command line, which may have mistakes.
#[derive(Debug)]
pub struct Parsed {
    /// The arguments. A flag whose value is missing or invalid has an empty one.
    pub args: Args,
    /// Whether a flag was left out, because the command doesn't have it.
    pub has_unknown_flag: bool,
    /// The first mistake.
    error: Option<Failure>,
}

impl Parsed {
    fn into_result(self) -> Result<Args> {
        self.error.map_or(Ok(self.args), Err)
    }
}

impl Args {
    /// Parses `words` with a command's flag definitions.
    pub fn parse(command: &str, flags: &'static [Flag], words: &[String]) -> Result<Args> {
        Args::parse_with(command, flags, &[], words).into_result()
    }

    /// Parses `words`, and also accepts the flags in `more`.
    fn parse_with(
        command: &str,
        flags: &'static [Flag],
        more: &[Flag],
        words: &[String],
    ) -> Parsed {
        let mut args = Args { command: command.into(), ..Args::default() };
        let cut = words.iter().position(|word| word == "--").unwrap_or(words.len());
        args.after_dashes = words.get(cut + 1..).map(<[String]>::to_vec);

        let find = |is_named: &dyn Fn(&Flag) -> bool| {
            let implemented = specific(flags).chain(GLOBAL).find(|flag| is_named(flag));
            implemented.or_else(|| more.iter().find(|flag| is_named(flag)))
        };

        let mut errors = Vec::new();
        let mut has_unknown_flag = false;
        let mut parser = lexopt::Parser::from_args(&words[..cut]);
        while let Some(argument) = parser.next().transpose() {
            let is_long = matches!(argument, Ok(lexopt::Arg::Long(_)));
            let flag = match argument {
                Ok(lexopt::Arg::Value(word)) => {
                    args.words.push(word.to_string_lossy().into_owned());
                    continue;
                }
                Ok(lexopt::Arg::Long(long)) => find(&|flag| flag.long == long).ok_or_else(|| {
                    let kind = ErrorKind::UnknownFlag(format!("--{long}").into());
                    unknown_flag(command, long).with_kind(kind)
                }),
                Ok(lexopt::Arg::Short(short)) => find(&|flag| flag.short == Some(short))
                    .ok_or_else(|| {
                        let text = format!("unknown shorthand flag: '{short}' in -{short}");
                        usage_error(command, &text)
                    }),
                Err(error) => Err(usage_error(command, &error.to_string())),
            };

            match flag {
                Ok(flag) => {
                    let value = parse_value(&mut parser, flag, is_long).unwrap_or_else(|message| {
                        errors.push(usage_error(command, &message));
                        String::new()
                    });
                    args.flags.push((flag.long, value));
                }
                Err(error) => {
                    errors.push(error);
                    has_unknown_flag = true;
                    // The rest of the word may be the flag's value.
                    parser.optional_value();
                }
            }
        }
        Parsed { args, has_unknown_flag, error: errors.into_iter().next() }
    }

    /// Returns the long name and the value of each flag, in order.
    pub fn flags(&self) -> &[(&'static str, String)] {
        &self.flags
    }

    /// Returns a copy with different positional arguments.
    pub fn with_words(&self, words: Vec<String>) -> Args {
        Args { words, ..self.clone() }
    }

    /// Returns the command line as `--record` stores it: arguments first, and then the flags.
    pub fn line(&self) -> String {
        let flags = self.flags.iter().map(|(name, value)| format!("--{name}={value}")).collect();
        let words = [vec!["kubectl".into(), self.command.clone()], self.words.clone(), flags];
        words.concat().join(" ")
    }

    /// Gives a flag a new value.
    pub fn set(&mut self, long: &'static str, value: String) {
        self.flags.push((long, value));
    }

    /// Returns the last value of a flag.
    pub fn text(&self, long: &str) -> Option<&str> {
        self.flags.iter().rev().find(|(name, _)| *name == long).map(|(_, value)| value.as_str())
    }

    /// Returns all values of a repeatable flag.
    pub fn all(&self, long: &str) -> Vec<&str> {
        let occurrences = self.flags.iter().filter(|(name, _)| *name == long);
        occurrences.map(|(_, value)| value.as_str()).collect()
    }

    /// Returns a boolean flag's value, or `default` if it is absent.
    pub fn on(&self, long: &str, default: bool) -> bool {
        self.text(long).map_or(default, |value| value == "true")
    }

    /// Returns whether a boolean flag is present and true.
    pub fn is(&self, long: &str) -> bool {
        self.on(long, false)
    }

    /// Returns whether a flag is present.
    pub fn has(&self, long: &str) -> bool {
        self.text(long).is_some()
    }

    /// Returns whether `-f` or `-k` is present.
    pub fn has_files(&self) -> bool {
        self.has("filename") || self.has("kustomize")
    }

    /// Parses a flag's value as an integer.
    pub fn int(&self, long: &str) -> Result<Option<i64>> {
        let Some(text) = self.text(long) else { return Ok(None) };
        match text.parse() {
            Ok(number) => Ok(Some(number)),
            Err(_) => {
                let message = format!(
                    "invalid argument \"{text}\" for \"--{long}\" flag: strconv.ParseInt: parsing \
                     \"{text}\": invalid syntax"
                );
                Err(usage_error(&self.command, &message))
            }
        }
    }

    /// Parses a flag's value as a duration.
    pub fn duration(&self, long: &str) -> Result<Option<base::Duration>> {
        let Some(text) = self.text(long) else { return Ok(None) };
        match crate::text::human::parse_duration(text) {
            Some(span) => Ok(Some(span)),
            None => {
                let message = format!(
                    "invalid argument \"{text}\" for \"--{long}\" flag: time: invalid duration \
                     \"{text}\""
                );
                Err(usage_error(&self.command, &message))
            }
        }
    }
}

/// Reads the value of the flag that was just parsed. The error is a message for the user.
fn parse_value(
    parser: &mut lexopt::Parser,
    flag: &Flag,
    is_long: bool,
) -> std::result::Result<String, String> {
    match flag.takes {
        Takes::Text => match parser.value() {
            Ok(value) => Ok(value.to_string_lossy().into_owned()),
            Err(_) => Err(needs_argument(flag, is_long)),
        },
        Takes::Switch if is_long || has_inline_value(parser) => {
            match inline_value(parser).as_deref() {
                None | Some("true" | "1" | "t" | "T" | "TRUE" | "True") => Ok("true".into()),
                Some("false" | "0" | "f" | "F" | "FALSE" | "False") => Ok("false".into()),
                Some(other) => Err(format!(
                    "invalid argument \"{other}\" for \"--{}\" flag: strconv.ParseBool: parsing \
                     \"{other}\": invalid syntax",
                    flag.long
                )),
            }
        }
        Takes::Switch => Ok("true".into()),
        Takes::Optional(default) => Ok(inline_value(parser).unwrap_or_else(|| default.into())),
    }
}

/// Reads the value that is in the same word as its flag, as in `--wait=false`.
fn inline_value(parser: &mut lexopt::Parser) -> Option<String> {
    parser.optional_value().map(|value| value.to_string_lossy().into_owned())
}

/// Returns whether `=` follows the short flag that was just parsed, as in `-w=false`.
fn has_inline_value(parser: &lexopt::Parser) -> bool {
    matches!(parser.clone().next(), Err(lexopt::Error::UnexpectedValue { .. }))
}

fn needs_argument(flag: &Flag, is_long: bool) -> String {
    match flag.short {
        Some(short) if !is_long => format!("flag needs an argument: '{short}' in -{short}"),
        _ => format!("flag needs an argument: --{}", flag.long),
    }
}
