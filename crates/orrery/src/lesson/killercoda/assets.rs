//! Killercoda's `assets`: files that are copied to the VM before the scenario starts.

use api::Json;

use super::Source;

/// A file to create in the terminal.
pub struct Asset {
    pub text: String,
    /// The absolute or home-relative path of the copy.
    pub target: String,
    /// The argument for `chmod`, if any.
    pub mode: Option<String>,
}

/// Returns the assets for the first host, and adds the others to `skipped`.
pub fn read(assets: &Json, source: &dyn Source, skipped: &mut Vec<String>) -> Vec<Asset> {
    let Json::Object(hosts) = assets else { return Vec::new() };
    let names = source.files_in("assets");
    let mut found = Vec::new();
    for (host, entries) in hosts.iter() {
        if !["host01", "client"].contains(&&**host) {
            skipped.push(format!("the assets for {host}: the terminal has one file system"));
            continue;
        }
        for entry in entries.items() {
            let field = |name| entry.get(name).and_then(Json::as_str);
            let pattern = field("file").unwrap_or_default();
            let parts: Vec<&str> = pattern.split('/').collect();
            let matching =
                names.iter().filter(|name| matches(&parts, &name.split('/').collect::<Vec<_>>()));
            let matching: Vec<_> = matching.collect();
            if matching.is_empty() {
                skipped.push(format!("the asset {pattern:?}: no file in assets/ matches"));
            }
            for name in matching {
                let Some(text) = source.read(&format!("assets/{name}")) else {
                    skipped.push(format!("the asset {name}: it isn't a readable text file"));
                    continue;
                };
                let target =
                    format!("{}/{name}", field("target").unwrap_or("~").trim_end_matches('/'));
                found.push(Asset { text, target, mode: field("chmod").map(str::to_owned) });
            }
        }
    }
    found
}

/// Matches a path against a glob, both split at slashes. `**` matches any number of directories.
fn matches(pattern: &[&str], path: &[&str]) -> bool {
    match (pattern, path) {
        (["**"], _) => true,
        (["**", rest @ ..], _) => (0..path.len()).any(|skip| matches(rest, &path[skip..])),
        ([glob, globs @ ..], [name, names @ ..]) => {
            shell::text::fits(glob, name) && matches(globs, names)
        }
        _ => pattern.is_empty() && path.is_empty(),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn globs_match_by_directory() {
        let check = |glob: &str, path: &str| {
            matches(&glob.split('/').collect::<Vec<_>>(), &path.split('/').collect::<Vec<_>>())
        };
        assert!(check("*", "a.txt") && !check("*", "dir/a.txt"));
        assert!(check("**", "dir/a.txt") && check("**/*.txt", "a.txt"));
        assert!(
            check("app*/**/*.json", "app1/x/y/a.json") && !check("app*/*.json", "app1/x/a.json")
        );
    }
}
