//! Builds shell commands that read their input from a here-document.

use protocol::shell_word;

/// Passes `text` to a command as a here-document.
pub fn with_stdin(command: &str, text: &str) -> String {
    let mut delimiter = String::from("EOF");
    while text.lines().any(|line| line.trim() == delimiter) {
        delimiter.push('_');
    }
    format!("{command} <<'{delimiter}'\n{}\n{delimiter}", text.strip_suffix('\n').unwrap_or(text))
}

/// Returns the command that writes a file, and creates its directory.
pub fn write_file(path: &str, text: &str) -> String {
    let write = with_stdin(&format!("cat > {}", quote_path(path)), text);
    match path.rsplit_once('/') {
        None | Some(("" | "~", _)) => write,
        Some((directory, _)) => format!("mkdir -p {} && {write}", quote_path(directory)),
    }
}

/// Returns the shell word for a path. A leading `~/` still stands for the home directory.
pub fn quote_path(path: &str) -> String {
    let (home, name) = path.strip_prefix("~/").map_or(("", path), |name| ("~/", name));
    format!("{home}{}", shell_word(name))
}
