//! The format that holds many text files in one: for each, a line `NAME LENGTH` and then its text.

/// Appends a file to a pack.
pub fn append(pack: &mut String, name: &str, text: &str) {
    pack.push_str(&format!("{name} {}\n{text}", text.len()));
}

/// Removes the first file from a pack, and returns its name and text. Returns `None` if the pack is
/// empty or damaged.
pub fn take_first<'a>(pack: &mut &'a str) -> Option<(&'a str, &'a str)> {
    let (header, body) = pack.split_once('\n')?;
    let (name, length) = header.rsplit_once(' ')?;
    let (text, rest) = body.split_at_checked(length.parse().ok()?)?;

    *pack = rest;
    Some((name, text))
}
