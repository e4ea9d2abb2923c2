//! Text-processing tools from BusyBox and coreutils.
//!
//! Each tool is a pure function of its arguments, stdin and the files that it names.
//!
//! Known deviations:
//! - Text is UTF-8 and sorts by bytes (`LC_ALL=C`).
//! - Flags that only affect speed or color are ignored.

mod awk;
mod compare;
mod dump;
mod escape;
mod format;
mod grep;
mod jq;
mod lines;
mod sed;
mod sort;
mod text;

pub use compare::unified;
pub use escape::unescape;
pub(crate) use escape::{Escapes, expand_escapes};
pub(crate) use format::Conversion;
pub use format::shell_quoted;
pub use jq::documents;
pub use sort::natural;

use base::{Instant, Str, ToolError};

use crate::files::{MISSING, Why};
use crate::getopt::{Options, supported};
use crate::process::Env;

/// The result of running a tool.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Done {
    /// Standard output.
    pub out: String,
    /// Standard error.
    pub err: String,
    /// Exit status.
    pub status: i32,
    /// Files to overwrite and their new contents, for `sed -i` and `sort -o`.
    pub files: Vec<(String, String)>,
    /// A shell script to run afterward, for awk's `system()` and pipes.
    pub script: String,
    /// Whether each input line was processed on its own, so that the tool can run on parts of a stream.
    pub is_per_line: bool,
    /// The part of the error that is about a gap in the simulator, if there is one.
    pub gap: Option<Str>,
    /// Whether a program calls an unknown function, which is either a typo or a gap.
    pub lacks_function: bool,
}

impl Done {
    /// Returns a successful result with this output.
    pub fn ok(out: impl Into<String>) -> Done {
        Done { out: out.into(), ..Done::default() }
    }

    /// Returns a failed result with this message and exit status.
    pub fn fail(err: impl Into<String>, status: i32) -> Done {
        Done { err: err.into(), status, ..Done::default() }
    }

    /// Adds the cause of the error that this result prints.
    fn caused_by(self, error: ToolError) -> Done {
        Done { gap: error.is_gap.then(|| error.message.into()), ..self }
    }
}

/// A callback that reads a file. The name `-` is stdin.
pub type Read<'a> = &'a dyn Fn(&str) -> Option<String>;

/// What a tool can ask the system, beyond the contents of files.
pub(crate) trait Context {
    /// Returns the files below a directory, or `None` if the path isn't one.
    fn walk(&self, _path: &str) -> Option<Vec<String>> {
        None
    }
    /// Returns why a file can't be read.
    fn error(&self, _path: &str) -> Why {
        MISSING
    }
    /// Returns the environment variables.
    fn environment(&self) -> Env {
        Env::new()
    }
    /// Returns the current time.
    fn now(&self) -> Instant {
        Instant::START
    }
}

impl Context for () {}

/// The maximum output of the tools that can print more than they read.
const OUTPUT_BYTES_MAX: usize = 8 << 20;
const TOO_LARGE: &str = "output too large (the limit is 8 MiB)";

type Tool = fn(&mut TextToolCall<'_>) -> Result<Done, Done>;

/// Each tool's name, its options as a [`crate::getopt`] specification, and its function.
const TOOLS: &[(&str, &str, Tool)] = &[
    ("awk", awk::OPTIONS, awk::awk),
    ("base64", "d=decode D w:=wrap i=ignore-garbage", text::base64),
    ("basename", "a=multiple s:=suffix", text::basename),
    ("cmp", "s=silent s=quiet", compare::cmp),
    ("column", "t=table s:=separator", text::column),
    ("comm", "1 2 3", compare::comm),
    (
        "cut",
        "d:=delimiter f:=fields c:=characters b:=bytes s=only-delimited --output-delimiter: --complement",
        text::cut,
    ),
    ("diff", "u=unified q=brief s=report-identical-files N a=text --color?", compare::diff),
    ("dirname", "", text::dirname),
    ("egrep", grep::OPTIONS, grep::grep),
    ("fgrep", grep::OPTIONS, grep::grep),
    ("fold", "w:=width", lines::fold),
    ("gawk", awk::OPTIONS, awk::awk),
    ("grep", grep::OPTIONS, grep::grep),
    ("head", HEAD_OPTIONS, lines::head),
    ("hexdump", "C v n:", dump::hexdump),
    (
        "jq",
        "r=raw-output c=compact-output e=exit-status n=null-input s=slurp j=join-output S=sort-keys \
            C=color-output M=monochrome-output R=raw-input f=from-file --arg:: --argjson:: \
            --slurpfile:: --rawfile:: --args --tab --indent: --unbuffered",
        jq::jq,
    ),
    ("md5sum", "c=check", dump::sum),
    ("nl", "b:=body-numbering w:=number-width s:=number-separator", lines::nl),
    ("od", "c b v A: t: N:", dump::od),
    ("paste", "d:=delimiters s=serial", text::paste),
    ("rev", "", lines::rev),
    ("sed", sed::OPTIONS, sed::sed),
    ("seq", "! s:=separator w=equal-width f:=format", text::seq),
    ("sha1sum", "c=check", dump::sum),
    ("sha256sum", "c=check", dump::sum),
    ("shuf", "e=echo i:=input-range n:=head-count", lines::shuf),
    (
        "sort",
        "n=numeric-sort g=general-numeric-sort r=reverse u=unique k:=key t:=field-separator h=human-numeric-sort \
              V=version-sort f=ignore-case b=ignore-leading-blanks s=stable o:=output c=check",
        sort::sort,
    ),
    ("strings", "n: a #n", dump::strings),
    ("tac", "", lines::tac),
    ("tail", TAIL_OPTIONS, lines::tail),
    ("tr", "+ d=delete s=squeeze-repeats c=complement C", text::tr),
    ("uniq", "c=count d=repeated u=unique i=ignore-case f:=skip-fields w:=check-chars", sort::uniq),
    ("wc", "l=lines w=words c=bytes m=chars L=max-line-length", lines::wc),
    ("xxd", "p r l:", dump::xxd),
];

pub(crate) const HEAD_OPTIONS: &str = "n:=lines c:=bytes q=quiet q=silent v=verbose #n";
/// The `tail` command handles the options for following a file, and this crate's tool the others.
pub(crate) const TAIL_OPTIONS: &str =
    "n:=lines c:=bytes q=quiet q=silent v=verbose f F --follow? --retry s:=sleep-interval #n";

/// Returns whether a tool of this name exists.
pub fn knows(name: &str) -> bool {
    TOOLS.iter().any(|(known, ..)| *known == name)
}

/// Returns the names of all tools.
pub(crate) fn names() -> impl Iterator<Item = &'static str> {
    TOOLS.iter().map(|(name, ..)| *name)
}

/// Runs a tool, or returns `None` if it doesn't exist. The tool reads stdin only if it needs to.
pub fn run(name: &str, args: &[&str], read: Read<'_>) -> Option<Done> {
    run_in(name, args, read, &())
}

/// Like [`run`], with access to directories, the environment and the clock.
pub(crate) fn run_in(
    name: &str,
    args: &[&str],
    read: Read<'_>,
    context: &dyn Context,
) -> Option<Done> {
    let (name, spec, tool) = TOOLS.iter().find(|(known, ..)| *known == name)?;
    if args == ["--help"] {
        return Some(Done::ok(supported(name, spec)));
    }
    let options = Options::parse(name, spec, args)
        .map_err(|error| Done { gap: Some(error.as_str().into()), ..Done::fail(error, 2) });
    let done = options.and_then(|options| tool(&mut TextToolCall { name, options, read, context }));
    Some(done.unwrap_or_else(|failure| failure))
}

/// A tool's parsed command line and its access to files.
struct TextToolCall<'a> {
    name: &'static str,
    options: Options<'a>,
    read: Read<'a>,
    context: &'a dyn Context,
}

impl<'a> std::ops::Deref for TextToolCall<'a> {
    type Target = Options<'a>;

    fn deref(&self) -> &Options<'a> {
        &self.options
    }
}

impl<'a> TextToolCall<'a> {
    fn number(&self, letter: char) -> Result<Option<usize>, Done> {
        let Some(text) = self.value(letter) else { return Ok(None) };
        let number = crate::text::count(text.trim_start_matches(['+', '-']));
        number.map(Some).ok_or_else(|| self.fail(format!("invalid number '{text}'")))
    }

    fn fail(&self, text: impl std::fmt::Display) -> Done {
        Done::fail(format!("{}: {text}\n", self.name), if self.name == "grep" { 2 } else { 1 })
    }

    /// Like [`Self::fail`], for an error that may be a gap in the simulator.
    fn fail_with(&self, error: ToolError) -> Done {
        self.fail(&error).caused_by(error)
    }

    /// Reads the files named by the arguments from index `from`, or stdin if there are none. Also
    /// returns the errors for missing files.
    fn texts(&self, from: usize) -> (Vec<(&'a str, String)>, String) {
        let mut texts = Vec::new();
        let mut missing = String::new();
        let files = self.words.get(from..).unwrap_or_default();
        for file in if files.is_empty() { &["-"] } else { files } {
            match (self.read)(file) {
                Some(text) => texts.push((*file, text)),
                None => missing += &self.unreadable(file),
            }
        }
        (texts, missing)
    }

    /// Returns the message for a file that can't be read.
    fn unreadable(&self, file: &str) -> String {
        format!("{}: {file}: {}\n", self.name, self.context.error(file))
    }

    /// Reads a file that an option names, such as a script.
    fn load(&self, file: &str) -> Result<String, Done> {
        (self.read)(file).ok_or_else(|| Done::fail(self.unreadable(file), 2))
    }

    /// Like [`Self::texts`], but concatenates the contents.
    fn text(&self, from: usize) -> (String, String) {
        let (texts, missing) = self.texts(from);
        (texts.into_iter().map(|(_, text)| text).collect(), missing)
    }

    /// Maps each input line to an optional output line.
    fn lines(&self, mut each: impl FnMut(&str) -> Option<String>) -> Done {
        let (text, missing) = self.text(0);
        let mut out = String::new();
        for line in text.split_terminator('\n').filter_map(&mut each) {
            out.push_str(&line);
            out.push('\n');
        }
        ended(out, missing)
    }
}

/// Marks the result of a tool that treats each line on its own.
fn per_line(done: Done) -> Done {
    Done { is_per_line: true, ..done }
}

/// Returns a result that fails if `missing` has errors for unreadable files.
fn ended(out: String, missing: String) -> Done {
    Done { out, status: i32::from(!missing.is_empty()), err: missing, ..Done::default() }
}

#[cfg(test)]
mod tests;
