//! Escapes text for XML and HTML.

/// Escapes text for an element, or for an attribute in double quotes.
///
/// Control characters stay as they are, although XML forbids most of them.
pub fn escape(text: &str) -> String {
    let mut escaped = String::with_capacity(text.len());
    for character in text.chars() {
        push_escaped(&mut escaped, character);
    }
    escaped
}

/// Appends one character, escaped as [`escape`] does.
pub fn push_escaped(out: &mut String, character: char) {
    match character {
        '&' => out.push_str("&amp;"),
        '<' => out.push_str("&lt;"),
        '>' => out.push_str("&gt;"),
        '"' => out.push_str("&quot;"),
        _ => out.push(character),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn escapes_markup_and_double_quotes() {
        assert_eq!(escape("<a b=\"&lt;\">'é'"), "&lt;a b=&quot;&amp;lt;&quot;&gt;'é'");
    }
}
