//! `grep`, `egrep` and `fgrep`.

use super::{Done, Invocation};
use crate::regex::Regex;

pub(super) const FLAGS: &str = "i=ignore-case y v=invert-match c=count n=line-number q=quiet o=only-matching \
    E=extended-regexp P=perl-regexp F=fixed-strings G=basic-regexp w=word-regexp x=line-regexp l=files-with-matches \
    L=files-without-match h=no-filename H=with-filename s=no-messages m:=max-count A:=after-context \
    B:=before-context C:=context e:=regexp a=text";

/// The name of the empty group that stands for `\K`, where the reported match starts.
const KEEP: &str = "_keep";

pub(super) fn grep(given: &mut Invocation<'_>) -> Result<Done, Done> {
    let named: Vec<String> = given
        .flags
        .iter()
        .filter(|(flag, _)| *flag == 'e')
        .map(|(_, value)| value.clone())
        .collect();
    let from = usize::from(named.is_empty());
    let patterns = match (from, given.words.first()) {
        (0, _) => named,
        (_, Some(pattern)) => vec![pattern.to_string()],
        _ => return Err(Done::fail("Usage: grep [OPTION]... PATTERNS [FILE]...\n", 2)),
    };
    let wanted: Vec<Regex> = patterns
        .iter()
        .flat_map(|pattern| pattern.split('\n'))
        .map(|pattern| compile(given, pattern))
        .collect::<Result<_, _>>()?;
    let (texts, missing) = given.texts(from);
    let titled = given.has('H') || (texts.len() > 1 && !given.has('h'));
    let most = given.number('m')?.unwrap_or(usize::MAX);
    let around = given.number('C')?.unwrap_or(0);
    let (after, before) =
        (given.number('A')?.unwrap_or(around), given.number('B')?.unwrap_or(around));
    let (mut out, mut any) = (String::new(), false);
    for (name, text) in &texts {
        let name = if *name == "-" { "(standard input)" } else { name };
        let lines: Vec<&str> = text.lines().collect();
        let is_hit = |line: &str| wanted.iter().any(|regex| regex.is_match(line)) != given.has('v');
        let hits: Vec<usize> = (0..lines.len()).filter(|i| is_hit(lines[*i])).take(most).collect();
        any |= !hits.is_empty();
        let title = |mark: char| if titled { format!("{name}{mark}") } else { String::new() };
        if given.has('q') {
            continue;
        }
        if given.has('l') || given.has('L') {
            if hits.is_empty() == given.has('L') {
                out += &format!("{name}\n");
            }
            continue;
        }
        if given.has('c') {
            out += &format!("{}{}\n", title(':'), hits.len());
            continue;
        }
        let mut shown = 0;
        for (i, hit) in hits.iter().enumerate() {
            let start = hit.saturating_sub(before).max(shown);
            if after.max(before) > 0 && shown > 0 && start > shown {
                out += "--\n";
            }
            let next = hits.get(i + 1).copied().unwrap_or(lines.len());
            let end = (hit + 1).saturating_add(after).min(next).min(lines.len());
            for (at, line) in lines.iter().enumerate().take(end).skip(start) {
                let mark = if at == *hit { ':' } else { '-' };
                let number =
                    if given.has('n') { format!("{}{mark}", at + 1) } else { String::new() };
                if given.has('o') {
                    for part in parts(&wanted, line) {
                        out += &format!("{}{number}{part}\n", title(mark));
                    }
                } else {
                    out += &format!("{}{number}{}\n", title(mark), line);
                }
            }
            shown = end;
        }
    }
    let found = any && (missing.is_empty() || given.has('q'));
    let status = if found { 0 } else { 1 + i32::from(!missing.is_empty()) };
    let err = if given.has('s') { String::new() } else { missing };
    Ok(Done { out, err, status, files: Vec::new() })
}

fn compile(given: &Invocation<'_>, pattern: &str) -> Result<Regex, Done> {
    let fold = given.has('i') || given.has('y');
    if given.has('F') || given.name == "fgrep" {
        let quote = |c: char| if "\\.[]{}()*+?^$|".contains(c) { vec!['\\', c] } else { vec![c] };
        let quoted: String = pattern.chars().flat_map(quote).collect();
        return around(given, &quoted, true, fold);
    }
    if given.has('P') {
        // Splitting at `\\` keeps an escaped backslash from being read as the start of `\K`.
        let parts = pattern.split("\\\\").map(|part| part.replace("\\K", &format!("(?<{KEEP}>)")));
        return around(given, &parts.collect::<Vec<_>>().join("\\\\"), true, fold);
    }
    let extended = given.has('E') || given.name == "egrep";
    around(given, pattern, extended, fold)
}

/// Compiles a pattern, anchored to a whole word for `-w` or a whole line for `-x`.
fn around(
    given: &Invocation<'_>,
    pattern: &str,
    extended: bool,
    fold: bool,
) -> Result<Regex, Done> {
    let edge = match (given.has('x'), given.has('w')) {
        (true, _) => ["^", "$"],
        (_, true) => ["\\b", "\\b"],
        _ => ["", ""],
    };
    let [open, close] = if extended { ["(", ")"] } else { ["\\(", "\\)"] };
    let whole = match edge[0] {
        "" => pattern.to_string(),
        _ => format!("{}{open}{pattern}{close}{}", edge[0], edge[1]),
    };
    let regex = if extended { Regex::new(&whole, fold) } else { Regex::basic(&whole, fold) };
    regex.map_err(|why| Done::fail(format!("grep: {why}\n"), 2))
}

/// Returns the matching parts of a line, for `-o`.
fn parts<'a>(wanted: &[Regex], line: &'a str) -> Vec<&'a str> {
    let (mut parts, mut at) = (Vec::new(), 0);
    loop {
        let found = wanted.iter().filter_map(|regex| {
            let groups = regex.find_from(line, at)?;
            let keep = regex.group_names().position(|name| name == Some(KEEP));
            let (start, end) = groups[0]?;
            Some((keep.and_then(|group| groups[group]).map_or(start, |(kept, _)| kept), end))
        });
        // Take the leftmost match, and the longest one on a tie.
        let Some((start, end)) = found.min_by_key(|(start, end)| (*start, usize::MAX - end)) else {
            return parts;
        };
        if end > start {
            parts.push(&line[start..end]);
        }
        at = if end > start {
            end
        } else {
            end + line[end..].chars().next().map_or(1, char::len_utf8)
        };
        if at > line.len() {
            return parts;
        }
    }
}
