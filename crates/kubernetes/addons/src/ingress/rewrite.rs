//! Path rewriting for the `rewrite-target` annotation.

use base::Str;
use base::posix_regex::Regex;

use super::routes::Route;

/// Rewrites a request's path. `$1` expands to the first capture group of the rule's path, and the
/// query string is preserved.
pub fn apply(route: &Route, path: &Str) -> Str {
    let Some(target) = &route.rewrite else { return path.clone() };
    let (bare, query) = match path.split_once('?') {
        Some((bare, query)) => (bare, format!("?{query}")),
        None => (path.as_str(), String::new()),
    };
    let Some(groups) = Regex::new(&route.path, true).ok().and_then(|path| path.find(bare)) else {
        return path.clone();
    };
    let mut new = target.to_string();
    for number in (1..10).rev() {
        let taken = groups.get(number).copied().flatten().map_or("", |(from, to)| &bare[from..to]);
        new = new.replace(&format!("${number}"), taken);
    }
    let slash = if new.starts_with('/') { "" } else { "/" };
    format!("{slash}{new}{query}").into()
}
