//! Sprig's functions for paths and URLs.
//!
//! Known deviations:
//! - `urlParse` and `urlJoin` leave percent-encoding as it is.

use base::path::base_name;
use gotemplate::Value;

use super::{Args, Entry, Outcome, ok};

pub const FUNCTIONS: &[Entry] = &[
    ("base osBase", 1, |a| ok(last_element(a.text(0)?))),
    ("dir osDir", 1, |a| {
        let path = a.text(0)?;
        ok(clean(&path[..path.rfind('/').map_or(0, |at| at + 1)]))
    }),
    ("clean osClean", 1, |a| ok(clean(a.text(0)?))),
    ("ext osExt", 1, |a| {
        let path = a.text(0)?;
        let tail = &path[path.rfind(['.', '/']).unwrap_or(path.len())..];
        ok(if tail.starts_with('.') { tail } else { "" })
    }),
    ("isAbs osIsAbs", 1, |a| ok(a.text(0)?.starts_with('/'))),
    ("urlParse", 1, parse_url),
    ("urlJoin", 1, join_url),
];

/// Returns the last element of a path, like Go's `path.Base`, which ignores trailing slashes.
pub fn last_element(path: &str) -> &str {
    match path.trim_end_matches('/') {
        "" if path.is_empty() => ".",
        "" => "/",
        trimmed => base_name(trimmed),
    }
}

fn clean(path: &str) -> String {
    let (root, mut parts) = (if path.starts_with('/') { "/" } else { "" }, Vec::new());
    for part in path.split('/') {
        match part {
            "" | "." => {}
            ".." if parts.last().is_some_and(|last| *last != "..") => drop(parts.pop()),
            ".." if !root.is_empty() => {}
            _ => parts.push(part),
        }
    }
    if root.is_empty() && parts.is_empty() {
        ".".into()
    } else {
        root.to_string() + &parts.join("/")
    }
}

fn parse_url(a: &Args<'_>) -> Outcome {
    let url = a.text(0)?;
    let (rest, fragment) = url.split_once('#').unwrap_or((url, ""));
    let (rest, query) = rest.split_once('?').unwrap_or((rest, ""));
    let is_scheme = |text: &str| text.starts_with(char::is_alphabetic) && !text.contains('/');
    let (scheme, rest) = rest.split_once(':').filter(|(s, _)| is_scheme(s)).unwrap_or(("", rest));

    let empty = base::Url::parse("");
    let (parsed, opaque) = match rest.strip_prefix("//") {
        Some(rest) => (base::Url::parse(rest), ""),
        None if scheme.is_empty() || rest.starts_with('/') => {
            (base::Url { path: rest, ..empty }, "")
        }
        None => (empty, rest),
    };
    let base::Url { address: host, host: hostname, path, .. } = parsed;
    let userinfo = parsed.userinfo.unwrap_or_default();

    let keys = "scheme userinfo host hostname path opaque query fragment".split(' ');
    let parts = [&scheme.to_lowercase(), userinfo, host, hostname, path, opaque, query, fragment];
    Ok(Value::map(keys.zip(parts.map(Value::from))))
}

fn join_url(a: &Args<'_>) -> Outcome {
    let dict = a.dict(0)?;
    let part = |before: &str, key: &str, after: &str| {
        let value = dict.get(key).filter(Value::is_true);
        value.map(|value| format!("{before}{value}{after}")).unwrap_or_default()
    };
    let (scheme, path) = (part("", "scheme", ":"), part("", "path", ""));
    let authority = part("", "userinfo", "@") + &part("", "host", "");
    let body = match part("", "opaque", "") {
        opaque if !opaque.is_empty() => opaque,
        _ if authority.is_empty() && (scheme.is_empty() || path.is_empty()) => path,
        _ if path.is_empty() || path.starts_with('/') => format!("//{authority}{path}"),
        _ => format!("//{authority}/{path}"),
    };
    ok(scheme + &body + &part("?", "query", "") + &part("#", "fragment", ""))
}
