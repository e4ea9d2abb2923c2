//! Names for the hidden files of a static site.
//!
//! The upload to GitHub Pages drops every name that starts with a dot, and many web servers refuse
//! them. A built course therefore has a visible copy of each such file.

/// What precedes a hidden name in the path of its copy.
const PREFIX: &str = "dot-";

/// Returns where the visible copy of a file is, by its path or URL: `app/dot-.env` for `app/.env`.
/// Returns `None` if no part of the path is hidden.
pub fn visible_copy(path: &str) -> Option<String> {
    let rename = |name: &str| match name.starts_with('.') {
        true => format!("{PREFIX}{name}"),
        false => name.to_owned(),
    };
    let renamed = path.split('/').map(rename).collect::<Vec<_>>().join("/");
    (renamed != path).then_some(renamed)
}
