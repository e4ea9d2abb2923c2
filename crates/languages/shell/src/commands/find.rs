//! The `find` command.
//!
//! Known deviations:
//! - The commands of `-exec` run after the search, so their status can't be tested.

use base::glob;
use base::posix_regex::Regex;

use super::disk::walk;
use super::{Cx, Step, commands};
use crate::files::{Kind, MISSING, Node};
use crate::text::count;

/// The tests, options and actions that take a value, and those that don't.
const WITH_VALUE: &str = "-name -iname -path -ipath -wholename -regex -type -size -mmin -mtime -user -group \
    -perm -newer -mindepth -maxdepth -printf";
const WITHOUT_VALUE: &str = "-print -print0 -delete -prune -quit -empty -executable -readable -writable -true \
    -false -xdev -mount -depth -follow";
const ACTIONS: [&str; 4] = ["-print", "-print0", "-printf", "-delete"];
const NESTING_MAX: usize = 64;

enum Expression<'a> {
    Any(Vec<Expression<'a>>),
    All(Vec<Expression<'a>>),
    Not(Box<Expression<'a>>),
    /// A test or an action, and its value.
    Primary(&'a str, &'a str),
    /// `-exec`, its command, and whether it takes all paths at once.
    Exec(&'a [&'a str], bool),
}

/// A search and what its actions have produced.
#[derive(Default)]
struct Search {
    out: String,
    deleted: Vec<String>,
    commands: Vec<Vec<String>>,
    /// The index of each `-exec … +` command, with the words that it started as.
    batches: Vec<(usize, Vec<String>)>,
    /// The directory that is skipped, with a trailing slash.
    pruned: Option<String>,
    has_quit: bool,
}

/// A file that is being tested.
struct Found<'a> {
    /// The path as it is printed, and the part of it below the starting point.
    path: &'a str,
    inner: &'a str,
    node: &'a Node,
}

pub(super) fn find(cx: &mut Cx<'_, '_>) -> Step {
    let all = std::mem::take(&mut cx.args);
    let (options, args) =
        all.split_at(all.iter().take_while(|arg| matches!(**arg, "-L" | "-H" | "-P")).count());
    let (paths, words) =
        args.split_at(args.iter().take_while(|arg| !arg.starts_with(['-', '!', '('])).count());
    let mut parser = Parser { words, has_action: false };
    let expression = match parser.any(0) {
        Ok(expression) if parser.words.is_empty() => expression,
        other => {
            cx.err = format!("find: {}\n", other.err().unwrap_or("unexpected ')'".into()));
            return Step::Done(1);
        }
    };
    let depth = |name: &str| count(words.get(words.iter().position(|word| *word == name)? + 1)?);
    let depths = depth("-mindepth").unwrap_or(0)..=depth("-maxdepth").unwrap_or(usize::MAX);
    let follows = options.contains(&"-L") || words.contains(&"-follow");
    let mut search = Search::default();
    for start in if paths.is_empty() { &["."] } else { paths } {
        let full = cx.path(start);
        let mut nodes = walk(cx, &full, options.contains(&"-H") || start.ends_with('/'), follows);
        if nodes.is_empty() {
            cx.fail(start, cx.world.files.fail(&cx.path(start), MISSING));
        }
        if words.contains(&"-depth") {
            nodes.reverse();
        }
        for (place, node) in &nodes {
            let inner = place[full.len()..].trim_start_matches('/');
            let glue = if inner.is_empty() || start.ends_with('/') { "" } else { "/" };
            let path = format!("{start}{glue}{inner}");
            let is_pruned = search.pruned.as_ref().is_some_and(|pruned| path.starts_with(pruned));
            if search.has_quit
                || is_pruned
                || !depths.contains(&inner.split_terminator('/').count())
            {
                continue;
            }
            if search.test(&expression, &Found { path: &path, inner, node }, cx)
                && !parser.has_action
            {
                search.out.extend([&path, "\n"]);
            }
        }
    }
    for path in search.deleted.iter().rev().filter(|path| *path != ".") {
        let full = cx.path(path);
        let is_empty = cx.world.files.list(&full).is_empty();
        if let Err(why) =
            if is_empty { cx.world.files.remove(&full) } else { Err("Directory not empty") }
        {
            cx.fail(path, why);
        }
    }
    cx.out = search.out;
    if search.commands.is_empty() {
        cx.ended()
    } else {
        Step::Child(commands(&search.commands), Vec::new(), None)
    }
}

struct Parser<'a> {
    words: &'a [&'a str],
    has_action: bool,
}

impl<'a> Parser<'a> {
    fn take(&mut self, names: &[&str]) -> bool {
        self.words.first().is_some_and(|word| names.contains(word))
            && self.words.split_off_first().is_some()
    }

    fn any(&mut self, depth: usize) -> Result<Expression<'a>, String> {
        let mut branches = Vec::new();
        loop {
            let mut all = Vec::new();
            while self.words.first().is_some_and(|word| !matches!(*word, "-o" | "-or" | ")")) {
                self.take(&["-a", "-and"]);
                all.push(self.one(depth)?);
            }
            branches.push(Expression::All(all));
            if !self.take(&["-o", "-or"]) {
                return Ok(Expression::Any(branches));
            }
        }
    }

    fn one(&mut self, depth: usize) -> Result<Expression<'a>, String> {
        let word = *self.words.split_off_first().ok_or("expected an expression")?;
        let is_in = |names: &str| names.split_whitespace().any(|name| name == word);
        self.has_action |= word == "-exec" || ACTIONS.contains(&word);
        match word {
            _ if depth > NESTING_MAX => Err("the expression is nested too deeply".into()),
            "!" | "-not" => Ok(Expression::Not(Box::new(self.one(depth + 1)?))),
            "(" => self.any(depth + 1).and_then(|inner| {
                if self.take(&[")"]) { Ok(inner) } else { Err("unpaired '('".into()) }
            }),
            "-exec" => {
                let end = self
                    .words
                    .iter()
                    .position(|word| matches!(*word, ";" | "+"))
                    .filter(|end| *end > 0);
                let (command, rest) = self.words.split_at(end.ok_or("-exec requires an argument")?);
                self.words = &rest[1..];
                Ok(Expression::Exec(command, rest[0] == "+"))
            }
            _ if is_in(WITHOUT_VALUE) => Ok(Expression::Primary(word, "")),
            _ if is_in(WITH_VALUE) => match self.words.split_off_first() {
                Some(value) => Ok(Expression::Primary(word, value)),
                None => Err(format!("{word} requires an argument")),
            },
            _ => Err(format!(
                "unrecognized: {word}\nIn the simulator, find supports {WITH_VALUE} {WITHOUT_VALUE} -exec"
            )),
        }
    }
}

impl Search {
    fn test(&mut self, expression: &Expression<'_>, found: &Found<'_>, cx: &Cx<'_, '_>) -> bool {
        let path = found.path;
        match expression {
            Expression::Any(branches) => {
                return branches.iter().any(|branch| self.test(branch, found, cx));
            }
            Expression::All(parts) => return parts.iter().all(|part| self.test(part, found, cx)),
            Expression::Not(inner) => return !self.test(inner, found, cx),
            Expression::Exec(words, false) => {
                self.commands.push(words.iter().map(|word| word.replace("{}", path)).collect());
            }
            Expression::Exec(words, true) => {
                let start: Vec<String> = words
                    .iter()
                    .filter(|word| **word != "{}")
                    .map(|word| word.to_string())
                    .collect();
                let known =
                    self.batches.iter().find(|(_, known)| *known == start).map(|(at, _)| *at);
                let at = known.unwrap_or_else(|| {
                    self.batches.push((self.commands.len(), start.clone()));
                    self.commands.push(start);
                    self.commands.len() - 1
                });
                self.commands[at].push(path.into());
            }
            Expression::Primary("-print", _) => self.out.extend([path, "\n"]),
            Expression::Primary("-print0", _) => self.out.extend([path, "\0"]),
            Expression::Primary("-printf", format) => self.out += &found.formatted(format),
            Expression::Primary("-delete", _) => self.deleted.push(path.into()),
            Expression::Primary("-prune", _) => {
                self.pruned = Some(format!("{}/", path.trim_end_matches('/')))
            }
            Expression::Primary("-quit", _) => self.has_quit = true,
            Expression::Primary(name, value) => return found.passes(name, value, cx),
        }
        true
    }
}

impl Found<'_> {
    fn name(&self) -> &str {
        self.path.trim_end_matches('/').rsplit('/').next().unwrap_or_default()
    }

    fn type_letter(&self) -> &'static str {
        match self.node.kind {
            Kind::Dir => "d",
            Kind::Link(_) => "l",
            _ => "f",
        }
    }

    fn passes(&self, test: &str, value: &str, cx: &Cx<'_, '_>) -> bool {
        let (node, files) = (self.node, &cx.world.files);
        let compare = |actual: u64| {
            let number =
                value.trim_matches(|c: char| !c.is_ascii_digit()).parse().unwrap_or(u64::MAX);
            match value.chars().next() {
                Some('+') => actual > number,
                Some('-') => actual < number,
                _ => actual == number,
            }
        };
        let age = cx.world.now.since(node.time).as_secs().max(0) as u64;
        match test {
            "-name" => glob::matches(value, self.name()),
            "-iname" => glob::matches(&value.to_lowercase(), &self.name().to_lowercase()),
            "-path" | "-wholename" => glob::matches(value, self.path),
            "-ipath" => glob::matches(&value.to_lowercase(), &self.path.to_lowercase()),
            "-regex" => {
                let pattern = format!("^\\({}\\)$", value.replace('+', "\\+").replace('?', "\\?"));
                Regex::basic(&pattern, false).is_ok_and(|regex| regex.is_match(self.path))
            }
            "-type" => value.split(',').any(|letter| letter == self.type_letter()),
            "-empty" if node.is_dir() => files.list(&cx.path(self.path)).is_empty(),
            "-empty" => node.size() == 0,
            "-size" => {
                let power = value.chars().last().and_then(|unit| "ckMG".find(unit));
                compare(node.size().div_ceil(power.map_or(512, |power| 1 << (10 * power))))
            }
            "-mmin" => compare(age / 60),
            "-mtime" => compare(age / 86_400),
            "-user" => {
                cx.name_of("/etc/passwd", node.uid) == value || node.uid.to_string() == value
            }
            "-group" => {
                cx.name_of("/etc/group", node.gid) == value || node.gid.to_string() == value
            }
            "-perm" => {
                let wanted =
                    super::disk::changed_mode(value.trim_start_matches(['-', '/']), 0, true)
                        .unwrap_or(0);
                match value.chars().next() {
                    Some('-') => node.mode & wanted == wanted,
                    Some('/') => node.mode & wanted != 0,
                    _ => node.mode == wanted,
                }
            }
            "-newer" => files.node(&cx.path(value)).is_some_and(|other| node.time > other.time),
            "-readable" => files.user.may(node, 4),
            "-writable" => files.user.may(node, 2),
            "-executable" => files.user.may(node, 1),
            // The options, which apply to the whole search, are always true.
            other => other != "-false",
        }
    }

    /// Expands the format of `-printf`.
    fn formatted(&self, format: &str) -> String {
        let (mut out, format) = (String::new(), crate::tools::unescape(format));
        let mut chars = format.chars();
        while let Some(c) = chars.next() {
            match (c == '%').then(|| chars.next()).flatten() {
                Some('p') => out += self.path,
                Some('P') => out += self.inner,
                Some('f') => out += self.name(),
                Some('h') => out += self.path.rsplit_once('/').map_or(".", |(parent, _)| parent),
                Some('s') => out += &self.node.size().to_string(),
                Some('m') => out += &format!("{:o}", self.node.mode),
                Some('y') => out += self.type_letter(),
                Some('%') | None => out.push(c),
                Some(other) => out.extend([c, other]),
            }
        }
        out
    }
}
