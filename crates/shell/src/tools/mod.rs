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
mod format;
mod grep;
mod jq;
mod lines;
mod sed;
mod sort;
mod text;

pub use compare::unified;
pub use format::printf;
pub use jq::documents;
pub use sort::natural;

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
}

/// A callback that reads a file. The name `-` is stdin.
pub type Read<'a> = &'a dyn Fn(&str) -> Option<String>;

/// The maximum output of the tools that can print more than they read.
const OUTPUT_BYTES_MAX: usize = 8 << 20;
const TOO_LARGE: &str = "output too large (the limit is 8 MiB)";

type Tool = fn(&mut Invocation<'_>) -> Result<Done, Done>;

/// Each tool's name, flags and function. A flag with `:` takes a value, and its long name may
/// follow `=`.
const TOOLS: &[(&str, &str, Tool)] = &[
    ("awk", "F:=field-separator v:=assign", awk::awk),
    ("base64", "d=decode D w:=wrap i=ignore-garbage", text::base64),
    ("basename", "a s:", text::basename),
    ("cmp", "s=silent", compare::cmp),
    ("column", "t=table s:=separator", text::column),
    ("comm", "1 2 3", compare::comm),
    (
        "cut",
        "d:=delimiter f:=fields c:=characters b:=bytes s=only-delimited \
             O:=output-delimiter",
        text::cut,
    ),
    ("diff", "u q=brief s=report-identical-files N a", compare::diff),
    ("dirname", "", text::dirname),
    ("egrep", grep::FLAGS, grep::grep),
    ("fgrep", grep::FLAGS, grep::grep),
    ("fold", "w:=width", lines::fold),
    ("gawk", "F:=field-separator v:=assign", awk::awk),
    ("grep", grep::FLAGS, grep::grep),
    ("head", "n:=lines c:=bytes q=quiet v=verbose", lines::head),
    ("hexdump", "C v n:", dump::hexdump),
    (
        "jq",
        "r=raw-output c=compact-output e=exit-status n=null-input s=slurp j=join-output S=sort-keys \
            C=color-output M=monochrome-output R=raw-input",
        jq::jq,
    ),
    ("md5sum", "c=check", dump::sum),
    ("nl", "b:=body-numbering w:=number-width", lines::nl),
    ("od", "c b v A: t: N:", dump::od),
    ("paste", "d:=delimiters s=serial", text::paste),
    ("rev", "", lines::rev),
    ("sed", "n=quiet e:=expression E=regexp-extended r i=in-place s=separate", sed::sed),
    ("seq", "s:=separator w=equal-width", text::seq),
    ("sha1sum", "c=check", dump::sum),
    ("sha256sum", "c=check", dump::sum),
    ("shuf", "e=echo i:=input-range n:=head-count", lines::shuf),
    (
        "sort",
        "n=numeric-sort r=reverse u=unique k:=key t:=field-separator h=human-numeric-sort \
              V=version-sort f=ignore-case b=ignore-leading-blanks s=stable o:=output c=check",
        sort::sort,
    ),
    ("strings", "n: a", dump::strings),
    ("tac", "", lines::tac),
    ("tail", "n:=lines c:=bytes q=quiet v=verbose", lines::tail),
    ("tr", "d=delete s=squeeze-repeats c=complement C", text::tr),
    ("uniq", "c=count d=repeated u=unique i=ignore-case f:=skip-fields w:=check-chars", sort::uniq),
    ("wc", "l=lines w=words c=bytes m=chars L=max-line-length", lines::wc),
    ("xxd", "p r l:", dump::xxd),
];

/// Returns whether a tool of this name exists.
pub fn knows(name: &str) -> bool {
    TOOLS.iter().any(|(known, ..)| *known == name)
}

/// Runs a tool, or returns `None` if it doesn't exist. The tool reads stdin only if it needs to.
pub fn run(name: &str, args: &[&str], read: Read<'_>) -> Option<Done> {
    let (name, flags, tool) = TOOLS.iter().find(|(known, ..)| *known == name)?;
    let given = Invocation::parse(name, flags, args, read);
    Some(given.and_then(|mut given| tool(&mut given)).unwrap_or_else(|failure| failure))
}

/// A tool's parsed command line and its access to files.
struct Invocation<'a> {
    name: &'static str,
    flags: Vec<(char, String)>,
    words: Vec<&'a str>,
    read: Read<'a>,
}

impl<'a> Invocation<'a> {
    fn parse(
        name: &'static str,
        known: &str,
        args: &[&'a str],
        read: Read<'a>,
    ) -> Result<Invocation<'a>, Done> {
        let mut given = Invocation { name, flags: Vec::new(), words: Vec::new(), read };
        // Matches one flag specification, giving its letter and whether it takes a value.
        let flag = |word: &str, letter: char, long: &str| {
            let (short, name) = word.split_once('=').unwrap_or((word, ""));
            let fits = if long.is_empty() { short.starts_with(letter) } else { name == long };
            fits.then(|| (short.chars().next().unwrap_or(letter), short.ends_with(':')))
        };
        let find =
            |letter, long: &str| known.split_whitespace().find_map(|w| flag(w, letter, long));
        let unknown =
            |option: String| Err(Done::fail(format!("{name}: unrecognized option: {option}\n"), 2));
        let needs = |option: String| {
            Done::fail(format!("{name}: option requires an argument: {option}\n"), 2)
        };
        let mut args = args.iter().copied();
        while let Some(arg) = args.next() {
            if arg == "--" {
                given.words.extend(args);
                break;
            }
            if let Some(long) = arg.strip_prefix("--") {
                // jq's `--arg` and `--argjson` are the only flags that take two values.
                if let ("jq", "arg" | "argjson") = (name, long) {
                    let (variable, value) =
                        (args.next(), args.next().ok_or_else(|| needs(long.into()))?);
                    let letter = if long == "arg" { '$' } else { '%' };
                    given.flags.push((letter, format!("{}={value}", variable.unwrap_or(""))));
                    continue;
                }
                let (long, value) =
                    long.split_once('=').map_or((long, None), |(l, v)| (l, Some(v)));
                match find(' ', long) {
                    Some((letter, true)) => {
                        let value =
                            value.or_else(|| args.next()).ok_or_else(|| needs(long.into()))?;
                        given.flags.push((letter, value.into()));
                    }
                    Some((letter, false)) => given.flags.push((letter, value.unwrap_or("").into())),
                    None if matches!(long, "color" | "colour" | "line-buffered") => {}
                    None => return unknown(long.into()),
                }
                continue;
            }
            let Some(letters) = arg.strip_prefix('-').filter(|letters| !letters.is_empty()) else {
                given.words.push(arg);
                continue;
            };
            // A bare number, as in `head -3` or `grep -2`.
            if letters.starts_with(|c: char| c.is_ascii_digit() && find(c, "").is_none()) {
                match find('n', "").or(find('C', "")) {
                    Some((letter, true)) => given.flags.push((letter, letters.into())),
                    _ if name == "seq" => given.words.push(arg),
                    _ => return unknown(letters.into()),
                }
                continue;
            }
            for (at, letter) in letters.char_indices() {
                let rest = &letters[at + letter.len_utf8()..];
                match find(letter, "") {
                    // The suffix of `sed -i.bak` is never a separate argument.
                    Some((letter, false)) if (name, letter) == ("sed", 'i') => {
                        given.flags.push((letter, rest.into()));
                        break;
                    }
                    Some((letter, false)) => given.flags.push((letter, String::new())),
                    Some((letter, true)) => {
                        let value = Some(rest).filter(|rest| !rest.is_empty());
                        let value =
                            value.or_else(|| args.next()).ok_or_else(|| needs(letter.into()))?;
                        given.flags.push((letter, value.into()));
                        break;
                    }
                    None => return unknown(letter.into()),
                }
            }
        }
        Ok(given)
    }

    fn has(&self, letter: char) -> bool {
        self.flags.iter().any(|(known, _)| *known == letter)
    }

    fn value(&self, letter: char) -> Option<&str> {
        self.flags.iter().rev().find(|(known, _)| *known == letter).map(|(_, value)| value.as_str())
    }

    fn number(&self, letter: char) -> Result<Option<usize>, Done> {
        let Some(text) = self.value(letter) else { return Ok(None) };
        let number = crate::text::count(text.trim_start_matches(['+', '-']));
        number.map(Some).ok_or_else(|| self.fail(format!("invalid number '{text}'")))
    }

    fn fail(&self, text: impl std::fmt::Display) -> Done {
        Done::fail(format!("{}: {text}\n", self.name), if self.name == "grep" { 2 } else { 1 })
    }

    /// Reads the files named by the arguments from index `from`, or stdin if there are none. Also
    /// returns the errors for missing files.
    fn texts(&self, from: usize) -> (Vec<(&'a str, String)>, String) {
        let (mut texts, mut missing) = (Vec::new(), String::new());
        let files = self.words.get(from..).unwrap_or_default();
        for file in if files.is_empty() { &["-"] } else { files } {
            match (self.read)(file) {
                Some(text) => texts.push((*file, text)),
                None => missing += &format!("{}: {file}: No such file or directory\n", self.name),
            }
        }
        (texts, missing)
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
        for line in text.lines().filter_map(&mut each) {
            out.push_str(&line);
            out.push('\n');
        }
        ended(out, missing)
    }
}

/// Returns a result that fails if `missing` has errors for unreadable files.
fn ended(out: String, missing: String) -> Done {
    Done { out, status: i32::from(!missing.is_empty()), err: missing, files: Vec::new() }
}

/// Expands backslash escapes such as `\n`, `\x41`, `\101` and `\0101`.
pub fn unescape(text: &str) -> String {
    let mut out = String::with_capacity(text.len());
    let mut rest = text;
    while let Some(at) = rest.find('\\') {
        out.push_str(&rest[..at]);
        rest = &rest[at + 1..];
        let Some(c) = rest.chars().next() else {
            out.push('\\');
            break;
        };
        // For a numeric escape: the prefix length, the maximum number of digits and the radix.
        let (skip, most, base) = match c {
            'x' => (1, 2, 16),
            '0' => (1, 3, 8),
            _ => (0, 3, 8),
        };
        let digits = rest[skip.min(rest.len())..]
            .chars()
            .take(most)
            .take_while(|c| c.is_digit(base))
            .count();
        let code = u32::from_str_radix(&rest[skip.min(rest.len())..][..digits], base).ok();
        if let Some(code) = code.or((c == '0').then_some(0)) {
            out.extend(char::from_u32(code & 255));
            rest = &rest[skip + digits..];
            continue;
        }
        rest = &rest[c.len_utf8()..];
        match c {
            'n' => out.push('\n'),
            't' => out.push('\t'),
            'r' => out.push('\r'),
            'a' => out.push('\u{7}'),
            'b' => out.push('\u{8}'),
            'e' => out.push('\u{1b}'),
            '\\' | '"' | '/' => out.push(c),
            c => out.extend(['\\', c]),
        }
    }
    out + rest
}

#[cfg(test)]
mod tests;
