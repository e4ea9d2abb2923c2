//! Rules for Rust source files: required headers, and APIs that simulator crates must not use.
//!
//! One exception to the ban on I/O is that a native debug build reads `content/` from the checkout,
//! once per file. `crates/support/assets/content_source.rs` gives the reason.

use super::Problem;
use super::layers::{LAYER_OF_HOSTS, layer_of};

/// Modules of `std` that access the host.
const HOST_MODULES: &[&str] = &["env", "fs", "net", "process", "thread", "time"];

/// Nondeterministic APIs (clocks, randomness, randomly seeded maps), each with what to use instead.
const HOST_NAMES: &[(&str, &str)] = &[
    ("SystemTime", "use cx.now"),
    ("Instant::now", "use cx.now"),
    ("Utc::now", "use cx.now"),
    ("Local::now", "use cx.now"),
    ("getrandom", "use base::Rng"),
    ("thread_rng", "use base::Rng"),
    ("RandomState", "use base::HashMap or BTreeMap"),
    ("collections::HashMap", "use base::HashMap or BTreeMap"),
    ("collections::HashSet", "use base::HashSet or BTreeSet"),
];

/// APIs that add kilobytes to the download for every use, each with what to use instead.
const HEAVY_NAMES: &[(&str, &str)] = &[
    ("collections::BTreeMap", "use base::BTreeMap, which generates less code"),
    ("collections::BTreeSet", "use base::BTreeSet, which generates less code"),
    ("sort()", SORT),
    ("sort_by", SORT),
    ("sort_by_key", SORT),
    ("sort_by_cached_key", SORT),
    ("sort_unstable", SORT),
    ("sort_unstable_by", SORT),
    ("sort_unstable_by_key", SORT),
];
const SORT: &str = "use base::sort, which generates less code";

/// The modules in the simulator's layers that no release links, and so may access the host. Build
/// scripts and debug builds read `content/` through the first three, and only tests use the last.
const DEVELOPMENT_ONLY: &[&str] = &[
    "crates/support/assets/src/checkout.rs",
    "crates/support/lessons/src/archive.rs",
    "crates/support/lessons/src/checkout.rs",
    "crates/support/sweep/src/lib.rs",
];

const GENERATED: &str = "// @generated";

/// Checks one source file. `path` is relative to the repository root.
pub fn check(path: &str, text: &str) -> Vec<Problem> {
    let mut problems = Vec::new();
    let problem =
        |line: usize, message: String| Problem { place: format!("{path}:{line}"), message };
    let mut lines = text.lines().filter(|line| !line.trim().is_empty());
    let mut first = lines.next().unwrap_or_default();
    let marked = first.starts_with(GENERATED);
    if marked {
        first = lines.next().unwrap_or_default();
    }
    if !first.starts_with("//!") {
        problems.push(problem(1, "must start with a `//!` comment".to_owned()));
    }
    if path.contains("generated") && !marked {
        problems.push(problem(1, format!("is generated, so it must start with `{GENERATED}`")));
    }
    if is_model(path) && !DEVELOPMENT_ONLY.contains(&path) {
        let code = without_tests(&without_comments_and_strings(text));
        for (at, message) in host_uses(path, &code) {
            let line = 1 + code[..at].iter().filter(|c| **c == '\n').count();
            problems.push(problem(line, message));
        }
    }
    problems
}

/// Returns `true` for non-test files in simulator crates, which are those below the host layer.
fn is_model(path: &str) -> bool {
    let parts: Vec<&str> = path.split('/').collect();
    let ["crates", _area, name, "src", ..] = parts[..] else { return false };

    let tests = path.ends_with("tests.rs") || path.contains("/tests/");
    !tests && layer_of(name).is_some_and(|layer| layer < LAYER_OF_HOSTS)
}

fn host_uses(path: &str, code: &[char]) -> Vec<(usize, String)> {
    let mut found = Vec::new();
    for at in positions(code, "std::") {
        for module in first_segments(&code[at + 5..]) {
            if HOST_MODULES.contains(&module.as_str()) {
                let hint = if module == "net" { "; use core::net for addresses" } else { "" };
                found.push((
                    at,
                    format!("uses std::{module}, which only host crates may use{hint}"),
                ));
            }
        }
    }
    let in_base = path.starts_with("crates/support/base/");

    // A string search rules out most names much faster than `positions` does.
    let text: String = code.iter().collect();
    let names = HOST_NAMES.iter().chain(HEAVY_NAMES).filter(|(name, _)| text.contains(name));
    for (name, instead) in names {
        // `base` implements the replacement maps and sorts.
        if in_base && (name.starts_with("collections::") || *instead == SORT) {
            continue;
        }
        found.extend(
            positions(code, name).into_iter().map(|at| (at, format!("uses {name}; {instead}"))),
        );
    }
    for at in positions(code, "std::collections::{") {
        let names = first_segments(&code[at + "std::collections::".len()..]);
        for name in names {
            let why = match name.as_str() {
                "HashMap" | "HashSet" => "its order is random",
                "BTreeMap" | "BTreeSet" => "it generates a lot of code",
                _ => continue,
            };
            found.push((at, format!("uses std's {name}; {why}, so use base::{name}")));
        }
    }
    found
}

/// Returns the offsets where `word` occurs as a whole word (a `:` may follow).
fn positions(code: &[char], word: &str) -> Vec<usize> {
    let word: Vec<char> = word.chars().collect();
    let is_name = |c: &char| c.is_alphanumeric() || *c == '_';
    let ends_in_name = word.last().is_some_and(is_name);
    (0..code.len().saturating_sub(word.len() - 1))
        .filter(|&at| {
            let end = at + word.len();
            code[at..end] == word[..]
                && !(at > 0 && is_name(&code[at - 1]))
                && !(ends_in_name && code.get(end).is_some_and(is_name))
        })
        .collect()
}

/// Returns the first segments of a `use` tree: `a` for `a::b`, and `a` and `c` for `{a::{b, x},
/// c}`.
fn first_segments(code: &[char]) -> Vec<String> {
    let name = |from: &[char]| -> String {
        from.iter()
            .skip_while(|c| c.is_whitespace())
            .take_while(|c| c.is_alphanumeric() || **c == '_')
            .collect()
    };
    if code.first() != Some(&'{') {
        return vec![name(code)];
    }
    let mut names = vec![name(&code[1..])];
    let mut depth = 0;
    for (at, c) in code.iter().enumerate() {
        match c {
            '{' => depth += 1,
            '}' => depth -= 1,
            ',' if depth == 1 => names.push(name(&code[at + 1..])),
            _ => {}
        }
        if depth == 0 {
            break;
        }
    }
    names
}

/// Replaces comments, strings and character literals with spaces, preserving line numbers.
fn without_comments_and_strings(text: &str) -> Vec<char> {
    without_comments(text, |_| false)
}

/// Like [`without_comments_and_strings`], but keeps each string that is one name, such as `"Ready"`.
pub(super) fn without_comments_and_prose(text: &str) -> Vec<char> {
    without_comments(text, |literal| match literal {
        ['"', name @ .., '"'] => name.iter().all(|c| c.is_alphanumeric() || "./-".contains(*c)),
        _ => false,
    })
}

/// Replaces the comments and literals that `keeps` doesn't accept with spaces.
fn without_comments(text: &str, keeps: fn(&[char]) -> bool) -> Vec<char> {
    let mut code: Vec<char> = text.chars().collect();
    let mut at = 0;
    while at < code.len() {
        let end = match code[at] {
            '/' if code.get(at + 1) == Some(&'/') => find(&code, at, &['\n']),
            '/' if code.get(at + 1) == Some(&'*') => end_of_block_comment(&code, at),
            'r' | 'b' | 'c' if starts_name(&code, at) && raw_hashes(&code, at).is_some() => {
                let (quote, hashes) = raw_hashes(&code, at).unwrap_or_default();
                let close: Vec<char> = format!("\"{}", "#".repeat(hashes)).chars().collect();
                find(&code, quote + 1, &close) + close.len()
            }
            '"' => end_of_quoted(&code, at, '"'),
            '\'' if code.get(at + 1) == Some(&'\\') || code.get(at + 2) == Some(&'\'') => {
                end_of_quoted(&code, at, '\'')
            }
            _ => at,
        };
        let end = end.min(code.len());
        if !keeps(&code[at..end]) {
            code[at..end].iter_mut().filter(|c| **c != '\n').for_each(|c| *c = ' ');
        }
        at = end.max(at + 1);
    }
    code
}

fn starts_name(code: &[char], at: usize) -> bool {
    at == 0 || !(code[at - 1].is_alphanumeric() || code[at - 1] == '_')
}

/// If a raw string starts at `at`, returns the offset of its opening quote and its number of `#`.
fn raw_hashes(code: &[char], at: usize) -> Option<(usize, usize)> {
    let r = if code[at] == 'r' { at } else { at + 1 };
    if code.get(r) != Some(&'r') {
        return None;
    }
    let hashes = code[r + 1..].iter().take_while(|c| **c == '#').count();
    let quote = r + 1 + hashes;
    (code.get(quote) == Some(&'"')).then_some((quote, hashes))
}

fn find(code: &[char], from: usize, what: &[char]) -> usize {
    let found = code[from.min(code.len())..].windows(what.len()).position(|window| window == what);
    found.map_or(code.len(), |offset| from + offset)
}

fn end_of_block_comment(code: &[char], start: usize) -> usize {
    let (mut depth, mut at) = (0, start);
    while at + 1 < code.len() {
        match (code[at], code[at + 1]) {
            ('/', '*') => (depth, at) = (depth + 1, at + 2),
            ('*', '/') => (depth, at) = (depth - 1, at + 2),
            _ => at += 1,
        }
        if depth == 0 {
            return at;
        }
    }
    code.len()
}

fn end_of_quoted(code: &[char], start: usize, quote: char) -> usize {
    let mut at = start + 1;
    while at < code.len() && code[at] != quote {
        at += if code[at] == '\\' { 2 } else { 1 };
    }
    at + 1
}

/// Replaces every `#[cfg(test)]` item with spaces.
pub(super) fn without_tests(code: &[char]) -> Vec<char> {
    let mut code = code.to_vec();
    let attribute: Vec<char> = "#[cfg(test)]".chars().collect();
    let mut at = find(&code, 0, &attribute);
    while at < code.len() {
        let mut depth = 0_i32;
        let mut end = at + attribute.len();
        while end < code.len() {
            match code[end] {
                '{' => depth += 1,
                '}' => depth -= 1,
                _ => {}
            }
            end += 1;
            if depth == 0 && ['}', ';'].contains(&code[end - 1]) {
                break;
            }
        }
        code[at..end].iter_mut().filter(|c| **c != '\n').for_each(|c| *c = ' ');
        at = find(&code, end, &attribute);
    }
    code
}

#[cfg(test)]
mod tests {

    /// Checks that `source` has problems on exactly the lines in `want`.
    fn check(source: &str, want: &[usize]) {
        check_at("crates/support/sim/src/queue.rs", &format!("//! Queue.\n{source}"), want);
    }

    fn check_at(path: &str, text: &str, want: &[usize]) {
        let problems = super::check(path, text);
        let lines: Vec<usize> =
            problems.iter().map(|p| p.place.rsplit(':').next().unwrap().parse().unwrap()).collect();
        assert_eq!(lines, want, "{problems:?}\n{text}");
    }

    #[test]
    fn rejects_host_apis() {
        check("use std::fs;", &[2]);
        check("fn f() {\n    std::thread::sleep(d);\n}", &[3]);
        check("use std::{collections::VecDeque, fmt::{self, Write}, time::Duration};", &[2]);
        check("fn f() -> Instant { Instant::now() }", &[2]);
    }

    #[test]
    fn maps_have_a_fixed_order() {
        check("use std::collections::HashMap;", &[2]);
        check("use std::collections::{VecDeque, HashSet};", &[2]);
        check("use std::collections::hash_map::Entry;", &[]);
        check("use base::HashMap;", &[]);
    }

    #[test]
    fn rejects_std_btrees_and_sorts() {
        check("use std::collections::BTreeMap;", &[2]);
        check("use std::collections::{BTreeSet, VecDeque};", &[2]);
        check("fn f() {\n    list.sort_by_key(|x| x.0);\n}", &[3]);
        check("fn f() { list.sort() }", &[2]);
        check("use base::BTreeMap;\nfn f() { base::sort::by(&mut list, compare) }", &[]);
    }

    #[test]
    fn allows_pure_std_modules() {
        check("use std::fmt;\nuse core::net::Ipv4Addr;", &[]);
        check("use std::{fmt, sync::Arc};\nmod time;", &[]);
    }

    #[test]
    fn ignores_comments_and_strings() {
        check("// std::fs\n/* std::fs /* std::net */ std::env */", &[]);
        check("const A: &str = \"std::fs \\\" std::net\";", &[]);
        check("const A: &str = r#\"std::fs \" std::net\"#;", &[]);
        check("const A: char = '\"'; use std::fs; const B: char = '\"';", &[2]);
        check("fn f<'a>(x: &'a str) { std::fs::read(x) }", &[2]);
    }

    #[test]
    fn tests_may_use_host_apis() {
        check("#[cfg(test)]\nmod tests {\n    use std::fs;\n}\nuse std::net;", &[6]);
        check("#[cfg(test)]\nmod tests;\nuse std::net;", &[4]);
        check_at("crates/support/sim/tests/all.rs", "//! All.\nuse std::fs;", &[]);
    }

    #[test]
    fn host_crates_may_use_host_apis() {
        check_at("crates/orrery/src/main.rs", "//! Host.\nuse std::net;", &[]);
        check_at("web/src/main.rs", "//! Page.\nuse std::time;", &[]);
    }

    #[test]
    fn requires_a_module_comment() {
        check_at("web/src/main.rs", "fn main() {}", &[1]);
        check_at("web/src/main.rs", "// Page\nfn main() {}", &[1]);
    }

    #[test]
    fn generated_files_are_marked() {
        check_at("crates/model/api/src/generated/v1.rs", "//! Types.", &[1]);
        check_at("crates/model/api/src/generated/v1.rs", "// @generated by x\n//! Types.", &[]);
    }
}
