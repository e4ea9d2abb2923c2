//! The `sed` stream editor.
//!
//! Known deviations:
//! - No hold space, labels or branches. `N` joins two lines.

use super::{Done, Invocation, OUTPUT_BYTES_MAX, TOO_LARGE};
use crate::regex::Regex;

struct Command {
    from: Option<Address>,
    to: Option<Address>,
    not: bool,
    act: Action,
}

enum Address {
    Line(usize),
    Last,
    /// `first~step`: every `step`th line from `first` on.
    Every(usize, usize),
    /// `+count`: the end of a range, this many lines after its start.
    After(usize),
    Pattern(Regex),
}

enum Action {
    Delete,
    Print,
    Quit,
    Number,
    Join,
    /// `i`, `a` or `c`: inserts, appends or replaces text.
    Text(char, String),
    /// `y`: transliterates characters.
    Map(Vec<char>, Vec<char>),
    Replace {
        what: Regex,
        with: Vec<char>,
        first: usize,
        all: bool,
        print: bool,
    },
    /// `{`: a block of this many following commands.
    Block(usize),
}

pub(super) fn sed(given: &mut Invocation<'_>) -> Result<Done, Done> {
    let named: Vec<&str> = given
        .flags
        .iter()
        .filter(|(flag, _)| *flag == 'e')
        .map(|(_, value)| value.as_str())
        .collect();
    let (script, from) = match (named.is_empty(), given.words.first()) {
        (false, _) => (named.join("\n"), 0),
        (true, Some(script)) => (script.to_string(), 1),
        _ => return Err(Done::fail("Usage: sed [OPTION]... {script} [input-file]...\n", 1)),
    };
    let extended = given.has('E') || given.has('r');
    let mut parser = Parser { text: script.chars().collect(), at: 0, extended };
    let mut commands = Vec::new();
    parser
        .block(&mut commands, 0)
        .map_err(|why| given.fail(format!("-e expression #1, char {}: {why}", parser.at)))?;
    let quiet = given.has('n');
    let (texts, missing) = given.texts(from);
    let mut done = super::ended(String::new(), missing);
    let edited = |text: &str| edit(&commands, text, quiet).ok_or_else(|| given.fail(TOO_LARGE));
    if let Some(suffix) = given.value('i') {
        for (name, text) in texts {
            let new = edited(&text)?;
            if !suffix.is_empty() {
                done.files.push((format!("{name}{suffix}"), text));
            }
            done.files.push((name.to_string(), new));
        }
    } else if given.has('s') {
        done.out = texts.iter().map(|(_, text)| edited(text)).collect::<Result<_, _>>()?;
    } else {
        done.out = edited(&texts.into_iter().map(|(_, text)| text).collect::<String>())?;
    }
    Ok(done)
}

/// Runs the commands on a text. Returns `None` if the output is too large.
fn edit(commands: &[Command], text: &str, quiet: bool) -> Option<String> {
    let lines: Vec<&str> = text.lines().collect();
    let mut out: Vec<String> = Vec::new();
    // The line at which each command's address range started, while it is active.
    let from_zero = |command: &Command| matches!(command.from, Some(Address::Line(0))).then_some(0);
    let mut within: Vec<Option<usize>> = commands.iter().map(from_zero).collect();
    let (mut at, mut bytes) = (0, 0);
    while at < lines.len() {
        let printed = out.len();
        let mut line = lines[at].to_string();
        let (mut behind, mut deleted, mut quit) = (Vec::new(), false, false);
        let mut pc = 0;
        while let Some(command) = commands.get(pc) {
            pc += 1;
            if line.len() > OUTPUT_BYTES_MAX {
                return None;
            }
            let hits = applies(command, &mut within[pc - 1], at + 1, lines.len(), &line);
            match &command.act {
                Action::Block(long) if !hits => pc += long,
                _ if !hits => {}
                Action::Block(_) => {}
                Action::Delete => {
                    deleted = true;
                    break;
                }
                Action::Print => out.push(line.clone()),
                Action::Number => out.push((at + 1).to_string()),
                Action::Quit => {
                    quit = true;
                    break;
                }
                Action::Join => {
                    if let Some(next) = lines.get(at + 1) {
                        line = format!("{line}\n{next}");
                        at += 1;
                    }
                }
                Action::Text('a', text) => behind.push(text.clone()),
                Action::Text('i', text) => out.push(text.clone()),
                Action::Text(_, text) => {
                    // A range is replaced once, at its end.
                    if within[pc - 1].is_none() {
                        out.push(text.clone());
                    }
                    deleted = true;
                    break;
                }
                Action::Map(from, to) => {
                    let map = |c| {
                        from.iter()
                            .position(|known| *known == c)
                            .and_then(|at| to.get(at).copied())
                            .unwrap_or(c)
                    };
                    line = line.chars().map(map).collect();
                }
                Action::Replace { what, with, first, all, print } => {
                    let old = line.clone();
                    let new = what.replace(&old, *first, *all, |found| {
                        filled(with, |group| {
                            found
                                .get(group)
                                .copied()
                                .flatten()
                                .map_or("", |(from, to)| &old[from..to])
                        })
                    });
                    if let Some(new) = new {
                        line = new;
                        if *print {
                            out.push(line.clone());
                        }
                    }
                }
            }
        }
        if !deleted && !quiet {
            out.push(line);
        }
        out.append(&mut behind);
        bytes += out[printed..].iter().map(|line| line.len() + 1).sum::<usize>();
        if bytes > OUTPUT_BYTES_MAX {
            return None;
        }
        if quit {
            break;
        }
        at += 1;
    }
    let end =
        if out.is_empty() || (!text.ends_with('\n') && at >= lines.len()) { "" } else { "\n" };
    Some(out.join("\n") + end)
}

fn applies(
    command: &Command,
    within: &mut Option<usize>,
    number: usize,
    last: usize,
    line: &str,
) -> bool {
    let fits = |address: &Address| match address {
        Address::Line(wanted) => *wanted == number,
        Address::Last => number == last,
        Address::Every(first, step) => number >= *first && (number - first).is_multiple_of(*step),
        Address::After(_) => false,
        Address::Pattern(regex) => regex.is_match(line),
    };
    let is_reached = |to: &Address, start: usize| match to {
        Address::Line(end) => *end <= number,
        Address::After(count) => number - start >= *count,
        _ => false,
    };
    let hits = match (&command.from, &command.to) {
        (None, _) => true,
        (Some(from), None) => fits(from),
        (Some(_), Some(to)) if within.is_some() => {
            *within = within.filter(|start| !fits(to) && !is_reached(to, *start));
            true
        }
        (Some(from), Some(to)) => {
            let begins = fits(from);
            *within = (begins && !is_reached(to, number)).then_some(number);
            begins
        }
    };
    hits != command.not
}

/// Expands `&` and `\1` in the replacement of an `s` command.
fn filled<'a>(with: &[char], group: impl Fn(usize) -> &'a str) -> String {
    let mut out = String::new();
    let mut chars = with.iter();
    while let Some(c) = chars.next() {
        match c {
            '&' => out += group(0),
            '\\' => match chars.next() {
                Some(digit) if digit.is_ascii_digit() => {
                    out += group(*digit as usize - '0' as usize)
                }
                Some('n') => out.push('\n'),
                Some('t') => out.push('\t'),
                Some(c) => out.push(*c),
                None => {}
            },
            c => out.push(*c),
        }
    }
    out
}

struct Parser {
    text: Vec<char>,
    at: usize,
    extended: bool,
}

impl Parser {
    fn next(&mut self) -> Option<char> {
        let c = self.text.get(self.at).copied();
        self.at += usize::from(c.is_some());
        c
    }

    fn skip(&mut self, what: &str) {
        while self.text.get(self.at).is_some_and(|c| what.contains(*c)) {
            self.at += 1;
        }
    }

    fn block(&mut self, out: &mut Vec<Command>, depth: usize) -> Result<(), String> {
        loop {
            self.skip(" \t\n;");
            match self.text.get(self.at) {
                None if depth == 0 => return Ok(()),
                None => return Err("unmatched `{'".into()),
                Some('}') if depth > 0 => {
                    self.at += 1;
                    return Ok(());
                }
                Some('#') => {
                    while self.next().is_some_and(|c| c != '\n') {}
                    continue;
                }
                Some(_) => {}
            }
            let from = self.address()?;
            let comma = self.text.get(self.at) == Some(&',') && from.is_some();
            self.at += usize::from(comma);
            let to = if comma { Some(self.range_end()?) } else { None };
            self.skip(" ");
            let not = self.text.get(self.at) == Some(&'!');
            self.at += usize::from(not);
            self.skip(" ");
            let Some(name) = self.next() else { return Err("missing command".into()) };
            if name == '{' {
                if depth > 8 {
                    return Err("too many `{'s".into());
                }
                let at = out.len();
                out.push(Command { from, to, not, act: Action::Block(0) });
                self.block(out, depth + 1)?;
                out[at].act = Action::Block(out.len() - at - 1);
                continue;
            }
            let act = self.act(name)?;
            out.push(Command { from, to, not, act });
        }
    }

    fn act(&mut self, name: char) -> Result<Action, String> {
        Ok(match name {
            'd' => Action::Delete,
            'p' => Action::Print,
            'q' => Action::Quit,
            '=' => Action::Number,
            'N' => Action::Join,
            'a' | 'i' | 'c' => Action::Text(name, self.text_argument()),
            's' | 'y' => {
                let Some(mark) = self.next() else { return Err("unterminated `s' command".into()) };
                let (what, with) = (self.until(mark)?, self.until(mark)?);
                if name == 'y' {
                    return Ok(Action::Map(what, with));
                }
                let (mut first, mut all, mut print, mut fold) = (0_usize, false, false, false);
                while let Some(flag) = self.text.get(self.at).filter(|c| !" ;\n}".contains(**c)) {
                    match flag {
                        'g' => all = true,
                        'p' => print = true,
                        'i' | 'I' => fold = true,
                        digit if digit.is_ascii_digit() => {
                            first = first
                                .saturating_mul(10)
                                .saturating_add(*digit as usize - '0' as usize)
                        }
                        _ => return Err("unknown option to `s'".into()),
                    }
                    self.at += 1;
                }
                let what = self.regex(&what, fold)?;
                Action::Replace { what, with, first, all, print }
            }
            other => return Err(format!("unknown command: `{other}'")),
        })
    }

    /// Reads the text of `a`, `i` or `c`. As in GNU sed, blanks after a backslash are kept.
    fn text_argument(&mut self) -> String {
        self.skip(" \t");
        if self.text.get(self.at) == Some(&'\\') {
            self.at += 1;
            self.at += usize::from(self.text.get(self.at) == Some(&'\n'));
        }
        let mut text = String::new();
        while let Some(c) = self.next().filter(|c| *c != '\n') {
            text.extend(match c {
                '\\' => self.next().map(|c| match c {
                    'n' => '\n',
                    't' => '\t',
                    c => c,
                }),
                c => Some(c),
            });
        }
        text
    }

    fn regex(&self, pattern: &[char], fold: bool) -> Result<Regex, String> {
        let pattern: String = pattern.iter().collect();
        if self.extended { Regex::new(&pattern, fold) } else { Regex::basic(&pattern, fold) }
    }

    fn address(&mut self) -> Result<Option<Address>, String> {
        self.skip(" ");
        Ok(match self.text.get(self.at) {
            Some('$') => {
                self.at += 1;
                Some(Address::Last)
            }
            Some('/') => {
                self.at += 1;
                let pattern = self.until('/')?;
                let fold = self.take('I');
                Some(Address::Pattern(self.regex(&pattern, fold)?))
            }
            Some(c) if c.is_ascii_digit() => {
                let first = self.number()?;
                Some(match self.take('~') {
                    true => Address::Every(first, self.number()?),
                    false => Address::Line(first),
                })
            }
            _ => None,
        })
    }

    fn range_end(&mut self) -> Result<Address, String> {
        self.skip(" ");
        if self.take('+') {
            return Ok(Address::After(self.number()?));
        }
        self.address()?.ok_or_else(|| "unexpected `,'".into())
    }

    fn number(&mut self) -> Result<usize, String> {
        let digits: String =
            self.text[self.at..].iter().take_while(|c| c.is_ascii_digit()).collect();
        self.at += digits.len();
        if digits.is_empty() {
            return Err("expected number".into());
        }
        Ok(digits.parse().unwrap_or(usize::MAX))
    }

    /// Skips the next character if it is `wanted`, and returns whether it is.
    fn take(&mut self, wanted: char) -> bool {
        let is_next = self.text.get(self.at) == Some(&wanted);
        self.at += usize::from(is_next);
        is_next
    }

    /// Reads up to the next unescaped `mark`.
    fn until(&mut self, mark: char) -> Result<Vec<char>, String> {
        let mut out = Vec::new();
        loop {
            match self.next() {
                None => return Err("unterminated `s' command".into()),
                Some(c) if c == mark => return Ok(out),
                Some('\\') => match self.next() {
                    Some(c) if c == mark && mark != '&' => out.push(c),
                    Some(c) => out.extend(['\\', c]),
                    None => return Err("unterminated `s' command".into()),
                },
                Some(c) => out.push(c),
            }
        }
    }
}
