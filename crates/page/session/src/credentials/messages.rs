//! Tells the messages in a terminal's output from settings, which they can resemble.
//!
//! Every link's output is reviewed, and a link that asks for help usually has an error in it.

/// MySQL says this when it refuses a login.
const LOGIN_NOTES: [&str; 2] = ["(using password: YES)", "(using password: NO)"];

/// Returns output in which no message looks like the name of a credential with its value.
pub(super) fn without_messages(output: &str) -> String {
    let mut text = String::new();
    // kubectl reports `secret "db" deleted`.
    for line in output.lines().filter(|line| !line.starts_with("secret \"")) {
        let line = LOGIN_NOTES.iter().find_map(|note| line.strip_suffix(note)).unwrap_or(line);
        text += &without_clauses(line);
        text.push('\n');
    }
    text
}

/// Replaces each colon that is in the middle of a sentence and starts another clause of it.
fn without_clauses(line: &str) -> String {
    let mut parts = line.split(": ");
    let mut text = parts.next().unwrap_or_default().to_owned();

    for part in parts {
        let is_in_sentence = text.trim_start_matches([' ', '-']).contains(' ');
        text += if is_in_sentence && starts_clause(part) { ", " } else { ": " };
        text += part;
    }
    text
}

/// Returns whether a text starts with a plain word that a word or a quoted name follows.
fn starts_clause(text: &str) -> bool {
    let Some((word, rest)) = text.split_once(' ') else { return false };
    word.chars().all(char::is_alphabetic)
        && rest.starts_with(|c: char| c.is_alphabetic() || c == '"')
}

#[cfg(test)]
mod tests {
    use scenario::credentials::in_text;

    use super::*;

    #[track_caller]
    fn check(output: &str, expected: &[&str]) {
        assert_eq!(in_text(&without_messages(output)), expected);
    }

    #[test]
    fn a_message_has_no_credential() {
        check("secret \"db\" deleted from default namespace", &[]);
        check("may require authorization: server message: insufficient_scope", &[]);
        check("error: failed to create token: serviceaccounts \"nobody\" not found", &[]);
        check("Access denied for user 'root'@'localhost' (using password: YES)", &[]);
    }

    #[test]
    fn a_setting_keeps_its_value() {
        check("  - password: correct horse", &["correct horse"]);
        check("Generated root password: swordfish", &["swordfish"]);
        check("Connecting with token: Vq7xLm92Tz to db", &["Vq7xLm92Tz"]);
    }
}
