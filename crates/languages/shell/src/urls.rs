//! curl helpers shared by containers and the terminal: URL globbing (`web/{a,b}`,
//! `web/?n=[1-100]`), redirects and `--write-out`.
//!
//! Known deviations:
//! - Ranges are numeric and have no step. Brackets that aren't a range or list are literals.

use base::Str;

/// The maximum number of redirects to follow.
pub const REDIRECTS_MAX: u8 = 50;

/// Returns the URL at index `place` of a glob, or `None` past the end. The last list or range
/// varies fastest.
pub fn nth(pattern: &str, mut place: u64) -> Option<String> {
    let mut rest = pattern;
    let mut url = String::new();
    while let Some(at) = rest.rfind(['[', '{']) {
        let (before, part) = rest.split_at(at);
        url.insert_str(0, chosen(part, &mut place).as_deref().unwrap_or(part));
        rest = before;
    }
    (place == 0).then(|| format!("{rest}{url}"))
}

/// Expands the list or range at the start of `part`, and leaves in `place` the index for the
/// earlier ones.
fn chosen(part: &str, place: &mut u64) -> Option<String> {
    let mut pick = |count: u64| std::mem::replace(place, *place / count) % count;
    if let Some((list, after)) = part.strip_prefix('{').and_then(|rest| rest.split_once('}')) {
        let value = list.split(',').nth(pick(list.split(',').count() as u64) as usize)?;
        return Some(format!("{value}{after}"));
    }

    let (range, after) = part.strip_prefix('[')?.split_once(']')?;
    let (low, high) = range.split_once('-')?;
    let first = low.parse::<u64>().ok()?;
    let width = low.len().min(20);
    let count = high.parse::<u64>().ok()?.checked_sub(first)?.checked_add(1)?;
    Some(format!("{:0width$}{after}", first + pick(count)))
}

/// Returns the target URL if the response to the absolute URL `from` is a redirect.
pub fn redirected(from: &str, status: u16, headers: &[(Str, Str)]) -> Option<String> {
    let (_, to) = headers.iter().find(|(name, _)| name.eq_ignore_ascii_case("location"))?;
    (300..400).contains(&status).then(|| base::Url::parse(from).join(to))
}

/// Expands each `%{name}` in a `--write-out` format. Unknown names expand to nothing.
pub fn written(format: &str, value: impl Fn(&str) -> Option<String>) -> String {
    let mut parts = format.split("%{");
    let mut out = parts.next().unwrap_or_default().to_string();
    for part in parts {
        match part.split_once('}') {
            Some((name, rest)) => out.extend([&value(name).unwrap_or_default(), rest]),
            None => out.extend(["%{", part]),
        }
    }
    out
}

#[cfg(test)]
mod tests {
    fn check(pattern: &str, want: &str) {
        let all: Vec<String> = (0..).map_while(|place| super::nth(pattern, place)).collect();
        assert_eq!(all.join(" "), want);
    }

    #[test]
    fn expands_lists_and_ranges() {
        check("w/{a,b}/[9-10]", "w/a/9 w/a/10 w/b/9 w/b/10");
        check("w/[08-10].txt", "w/08.txt w/09.txt w/10.txt");
    }

    #[test]
    fn other_brackets_are_literal() {
        for url in ["web", "http://[::1]:80/", "w/[3-1]", "w/{a", "w/[0-18446744073709551615]"] {
            check(url, url);
        }
    }

    #[test]
    fn resolves_relative_redirects() {
        let to = |status, to: &str| {
            super::redirected("https://a:8/b/c?d=/e", status, &[("Location".into(), to.into())])
        };
        assert_eq!(to(308, "http://x/").as_deref(), Some("http://x/"));
        assert_eq!(to(302, "/x?to=http://y").as_deref(), Some("https://a:8/x?to=http://y"));
        assert_eq!(to(302, "x").as_deref(), Some("https://a:8/b/x"));
        assert_eq!(to(301, "//x").as_deref(), Some("https://x"));
        assert_eq!(to(201, "/x"), None);
    }
}
