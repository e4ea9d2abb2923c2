//! Joins and normalizes paths, without looking at any file.

/// Resolves `path` relative to `dir` and normalizes it with [`clean`].
pub fn join(dir: &str, path: &str) -> String {
    if path.starts_with('/') { clean(path) } else { clean(&format!("{dir}/{path}")) }
}

/// Normalizes an absolute path by resolving `.`, `..` and repeated slashes.
pub fn clean(path: &str) -> String {
    if is_plain(path) {
        return path.into();
    }
    let mut parts: Vec<&str> = Vec::new();
    for part in path.split('/') {
        match part {
            "" | "." => {}
            ".." => {
                parts.pop();
            }
            part => parts.push(part),
        }
    }
    format!("/{}", parts.join("/"))
}

/// Returns whether a path is absolute, and has no segment that is empty or starts with a dot.
fn is_plain(path: &str) -> bool {
    let [b'/', rest @ ..] = path.as_bytes() else { return false };

    let mut previous = b'/';
    for &byte in rest {
        if previous == b'/' && matches!(byte, b'/' | b'.') {
            return false;
        }
        previous = byte;
    }
    previous != b'/'
}
