//! Derives YAML structure from indentation alone, because text that is being typed rarely parses.

/// One nesting level on a line. `  - name: x` has two: a list item and a key.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Level<'a> {
    /// The 0-based column at which the level starts.
    pub indent: usize,
    /// The key, or `None` for a list item.
    pub key: Option<&'a str>,
    /// The text after the key's colon.
    pub value: &'a str,
}

/// Returns the levels on a line. Blank lines and comments have none.
pub fn levels(line: &str) -> Vec<Level<'_>> {
    let (mut levels, mut rest, mut indent) = (Vec::new(), line, 0);
    loop {
        let text = rest.trim_start_matches(' ');
        indent += rest.len() - text.len();
        if text.is_empty() || text.starts_with('#') {
            return levels;
        }
        if text == "-" || text.starts_with("- ") {
            levels.push(Level { indent, key: None, value: "" });
            (rest, indent) = (&text[1..], indent + 1);
            continue;
        }
        if let Some((key, value)) = key_of(text) {
            levels.push(Level { indent, key: Some(key), value });
        }
        return levels;
    }
}

/// Splits `name: web` into key and value.
fn key_of(text: &str) -> Option<(&str, &str)> {
    let (key, value) = text.split_once(": ").or_else(|| Some((text.strip_suffix(':')?, "")))?;
    Some((key.trim_matches(['"', '\'']), value.trim()))
}

/// Returns the offset of a line's content, after indentation and list dashes.
pub fn start(line: &str) -> usize {
    let mut start = 0;
    loop {
        start = line.len() - line[start..].trim_start_matches(' ').len();
        if !line[start..].starts_with("- ") {
            return start;
        }
        start += 2;
    }
}

/// Returns the other keys of the mapping whose keys start at column `indent` of `line`.
pub fn sibling_keys<'a>(lines: &[&'a str], line: usize, indent: usize) -> Vec<&'a str> {
    let key_on = |text: &'a str| {
        levels(text).into_iter().find(|level| level.indent == indent && level.key.is_some())?.key
    };
    let is_outer = |text: &str| levels(text).first().is_some_and(|level| level.indent < indent);

    // A list item starts on the line of its first key, so that line belongs to the mapping.
    let mut keys = Vec::new();
    if !is_outer(lines[line]) {
        for text in lines[..line].iter().rev() {
            keys.extend(key_on(text));
            if is_outer(text) {
                break;
            }
        }
    }

    let below = lines[line + 1..].iter().take_while(|text| !is_outer(text));
    keys.extend(below.filter_map(|text| key_on(text)));
    keys
}

/// Returns the keys that enclose column `indent` of `line` (both 0-based), outermost first,
/// skipping list items. `lines` holds one document.
pub fn above<'a>(lines: &[&'a str], line: usize, indent: usize) -> Vec<&'a str> {
    let (mut path, mut indent, mut in_item) = (Vec::new(), indent, false);
    for text in lines[..=line.min(lines.len().saturating_sub(1))].iter().enumerate().rev() {
        let (at, text) = text;
        for level in levels(text).into_iter().rev() {
            // On the cursor's line, only levels before the cursor count.
            if at == line && level.indent >= indent {
                continue;
            }
            // List items can have the same indentation as their key.
            let holds =
                level.indent < indent || (in_item && level.key.is_some() && level.indent == indent);
            if holds {
                path.extend(level.key);
                (indent, in_item) = (level.indent, level.key.is_none());
            }
        }
    }
    path.reverse();
    path
}

/// Returns the lines of the YAML document that contains `line` (0-based), and that line's index
/// among them.
pub fn document(text: &str, line: usize) -> (Vec<&str>, usize) {
    let lines: Vec<&str> = text.split('\n').collect();
    let line = line.min(lines.len() - 1);
    let is_end = |line: &&str| line.trim_end() == "---";
    let start = lines[..line].iter().rposition(is_end).map_or(0, |at| at + 1);
    let end = lines[line..].iter().position(is_end).map_or(lines.len(), |at| line + at);
    (lines[start..end.max(line + 1)].to_vec(), line - start)
}

/// Returns the value of a top-level key, or an empty string.
pub fn root<'a>(lines: &[&'a str], key: &str) -> &'a str {
    let first_levels = lines.iter().filter_map(|line| levels(line).first().copied());
    let found = first_levels.into_iter().find(|level| level.indent == 0 && level.key == Some(key));
    found.map_or("", |level| level.value.trim_matches(['"', '\'']))
}

#[cfg(test)]
mod tests {
    use super::*;

    /// `|` in the text marks the cursor.
    fn check(text: &str, want: &str) {
        let line = text.split('\n').position(|line| line.contains('|')).unwrap();
        let indent = text.split('\n').nth(line).unwrap().find('|').unwrap();
        let text = text.replace('|', "");
        let lines: Vec<_> = text.split('\n').collect();
        assert_eq!(above(&lines, line, indent).join("."), want);
    }

    #[test]
    fn indentation_determines_the_path() {
        check("spec:\n  a: 1\n  template:\n    |", "spec.template");
        check("spec:\n  template:\n    x: 1\n  |", "spec");
        check("spec:\n  template:\n    x: 1\n|", "");
    }
    #[test]
    fn list_items_are_skipped_in_the_path() {
        check("spec:\n  containers:\n  - name: a\n    |", "spec.containers");
        check(
            "spec:\n  containers:\n    - name: a\n      ports:\n      - |",
            "spec.containers.ports",
        );
        check("spec:\n  containers:\n  - name: a\n  - |", "spec.containers");
        check("spec:\n  containers:\n  - name: a\n  |", "spec");
    }
    #[test]
    fn a_sibling_key_is_not_a_parent() {
        check("metadata:\n  labels:\n    a: b\n  |", "metadata");
    }
    #[test]
    fn documents_are_independent() {
        let (lines, at) = document("a: 1\n---\nkind: Pod\nb: 2", 3);
        assert_eq!((root(&lines, "kind"), at), ("Pod", 1));
    }
}
