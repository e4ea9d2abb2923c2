//! Compares the output of two runs of a script, ignoring random values and timing.

/// The alphabet of generated name suffixes and template hashes.
const LETTERS: &str = "bcdfghjklmnpqrstvwxz2456789";

/// Describes the first command whose output differs, if any.
pub fn difference(written: &str, actual: &str) -> Option<String> {
    let (written, actual) = (turns(written), turns(actual));
    if written.len() != actual.len() {
        return Some(format!("{} commands, now {}", written.len(), actual.len()));
    }
    let pairs = written.into_iter().zip(actual);
    let other = pairs.into_iter().find(|(a, b)| a.0 != b.0 || masked(&a.1) != masked(&b.1));
    other.map(|((command, was), (_, is))| {
        format!("{command}\n- {}\n+ {}", was.join("\n- "), is.join("\n+ "))
    })
}

/// Splits a script into commands, each with its output lines.
fn turns(text: &str) -> Vec<(&str, Vec<&str>)> {
    let mut turns = vec![("", Vec::new())];
    for line in text.lines() {
        if line.starts_with("$ ") || line.starts_with("```") {
            turns.push((line, Vec::new()));
        } else if let Some((_, lines)) = turns.last_mut() {
            lines.push(line);
        }
    }
    turns
}

/// Normalizes output lines. Row order depends on random names, and the number of waiting messages
/// depends on timing.
fn masked(lines: &[&str]) -> Vec<String> {
    let kept = lines.iter().filter(|line| {
        let line = line.trim();
        !line.is_empty()
            && !line.starts_with("Waiting for ")
            && !line.starts_with("If you don't see a command prompt")
            && !line.starts_with("Handling connection for")
    });
    let mut lines: Vec<String> = kept.map(|line| mask(line)).collect();
    lines.sort();
    lines.dedup();
    lines
}

/// Collapses whitespace in a line, and replaces random values and times with `?`.
pub fn mask(line: &str) -> String {
    let words: Vec<String> = line.split_whitespace().map(word).collect();
    words.join(" ").replace("(? ago)", "").replace("(x? over ?)", "")
}

fn word(word: &str) -> String {
    let mut out = String::new();
    for part in word.split_inclusive(|c: char| "/():,;\"'=[]{}|".contains(c)) {
        let (body, end) = match part.chars().next_back() {
            Some(last) if !last.is_alphanumeric() && last != '-' && last != '.' => {
                part.split_at(part.len() - last.len_utf8())
            }
            _ => (part, ""),
        };
        out += &piece(body);
        out += end;
    }
    out
}

fn piece(text: &str) -> String {
    if is_span(text) || is_address(text) || is_port(text) || is_date(text) {
        return "?".into();
    }
    let times = text
        .strip_prefix('x')
        .is_some_and(|n| !n.is_empty() && n.bytes().all(|b| b.is_ascii_digit()));
    if times {
        return "x?".into();
    }
    // Generated names, such as `web-7c979b5db5-8rcw4` or
    // `pvc-2671f16f-bb59-4712-8195-f7c67d4a067a`.
    let parts: Vec<&str> = text.split('-').collect();
    let random = |part: &&str| part.len() == 5 && part.chars().all(|c| LETTERS.contains(c));
    let hash = |part: &&str| {
        (8..=10).contains(&part.len())
            && part.chars().all(|c| c.is_ascii_digit() || LETTERS.contains(c) || "aef".contains(c))
            && part.bytes().any(|b| b.is_ascii_digit())
    };
    if parts.len() >= 5 && parts[parts.len() - 1].len() == 12 {
        return format!("{}-?", parts[..parts.len() - 5].join("-"));
    }
    let last = parts.len() - 1;
    let kept = parts.iter().enumerate().map(|(at, part)| {
        let chance = at > 0 && (random(part) && at == last || hash(part));
        if chance { "?" } else { part }
    });
    kept.collect::<Vec<_>>().join("-")
}

/// Returns whether `text` is a duration such as `5s`, `2m10s`, `1.3s` or `350ms`.
fn is_span(text: &str) -> bool {
    text.starts_with(|c: char| c.is_ascii_digit())
        && text.ends_with(['s', 'm', 'h', 'd'])
        && text.chars().all(|c| c.is_ascii_digit() || ".smhd".contains(c))
}

fn is_address(text: &str) -> bool {
    text.trim_end_matches('.').parse::<std::net::IpAddr>().is_ok()
}

/// Returns whether `text` is a port that the cluster allocated.
fn is_port(text: &str) -> bool {
    text.len() == 5 && text.parse::<u16>().is_ok_and(|port| (30_000..32_768).contains(&port))
}

/// Returns whether `text` is part of a timestamp such as `2026-01-01T00:01:00Z`.
fn is_date(text: &str) -> bool {
    text.len() > 9 && text.starts_with("20") && text.contains('T') && text.matches('-').count() == 2
}

#[test]
fn ignores_random_values_and_times() {
    let check = |a: &str, b: &str, alike: bool| assert_eq!(mask(a) == mask(b), alike, "{a} / {b}");
    check(
        "web-7c979b5db5-8rcw4   1/1  Running 0  5s",
        "web-5d4b8c9f77-x7k2p 1/1 Running 0 2m10s",
        true,
    );
    check(
        "web  ClusterIP  10.96.7.1  8080:31202/TCP",
        "web ClusterIP 10.96.9.9 8080:30001/TCP",
        true,
    );
    check(
        "pvc-2671f16f-bb59-4712-8195-f7c67d4a067a",
        "pvc-adb228f4-fbd2-4223-a486-d92cc629d17d",
        true,
    );
    check("web-0 1/1 Running 1 (5s ago)", "web-0 1/1 Running 1 (9s ago)", true);
    check("web-0 1/1 Running", "web-0 0/1 Running", false);
    check("web-0", "web-1", false);
    check("nginx:1.27", "nginx:1.28", false);
    check("version: 2", "version: 3", false);
}
