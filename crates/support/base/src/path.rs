//! Slash-separated paths and names, such as those of files, URLs and images.

/// Returns what follows the last slash of a path, which is nothing if it ends with one.
pub fn base_name(path: &str) -> &str {
    // Every shell command needs this several times, and `rsplit` is slow to set up.
    let mut start = path.len();
    while start > 0 && path.as_bytes()[start - 1] != b'/' {
        start -= 1;
    }
    &path[start..]
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_base_name_follows_the_last_slash() {
        assert_eq!(["/bin/sh", "sh", "é/ü", "etc/", ""].map(base_name), ["sh", "sh", "ü", "", ""]);
    }
}
