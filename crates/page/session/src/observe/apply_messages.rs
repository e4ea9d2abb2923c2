//! Reads the details of a decoding error, which the API server gives only in a message.
//!
//! As in Kubernetes, the `Status` has no cause for the field that is unknown or has the wrong type.

/// How much of a long message is kept at each end. The start names the field and the end has the
/// cause. Between them, the API server may quote a whole object.
const KEPT_CHARS: usize = 250;

/// Returns whether a message is about a value of the wrong type, in an object or in a patch.
pub(crate) fn is_type_error(message: &str) -> bool {
    ["cannot unmarshal", "cannot restore", "unrecognized type", "cannot convert"]
        .iter()
        .any(|words| message.contains(words))
}

/// Trims a message to its strict decoding error, or else to its start and its end.
pub(crate) fn shortened(message: &str) -> String {
    if let Some(at) = message.rfind("strict decoding error") {
        return message[at..].to_owned();
    }
    without_middle(message, KEPT_CHARS)
}

/// Keeps `kept_chars` characters at each end of a text.
pub(crate) fn without_middle(text: &str, kept_chars: usize) -> String {
    let count = text.chars().count();
    if count <= 2 * kept_chars {
        return text.to_owned();
    }

    let start: String = text.chars().take(kept_chars).collect();
    let end: String = text.chars().skip(count - kept_chars).collect();
    format!("{start} … {end}")
}

/// Returns the field paths in an error message: reported unknown fields first, then words that look
/// like paths.
pub(crate) fn field_paths(message: &str) -> impl Iterator<Item = &str> {
    let unknown =
        message.split("unknown field \"").skip(1).filter_map(|rest| rest.split('"').next());

    let is_separator =
        |c: char| !(c.is_ascii_alphanumeric() || matches!(c, '.' | '[' | ']' | '-' | '_'));
    let candidates = message.split(is_separator).map(|word| word.trim_end_matches('.'));
    unknown.chain(candidates.filter(|word| is_field_path(word)))
}

/// Returns whether a word is a path below one of the usual top-level fields.
pub(crate) fn is_field_path(word: &str) -> bool {
    let root = word.split(['.', '[']).next().unwrap_or_default();
    let is_known = matches!(root, "spec" | "metadata" | "data" | "status" | "rules" | "subjects");
    is_known && word.len() > root.len()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_long_message_keeps_its_field_and_its_cause() {
        let message = shortened(&format!("spec.template: {}: field is immutable", "ä".repeat(900)));
        assert!(message.starts_with("spec.template: ä") && message.contains("ä … ä"), "{message}");
        assert!(message.ends_with("ä: field is immutable"), "{message}");
    }
}
