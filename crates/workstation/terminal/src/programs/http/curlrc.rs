//! Reads curl's default options from `~/.curlrc`.

use kubectl::Server;
use kubectl::kubeconfig::HOME;

/// Returns curl's arguments after those of the file, which a leading `-q` skips.
pub(super) fn with_defaults(server: &mut dyn Server, words: &[String]) -> Vec<String> {
    if let [first, rest @ ..] = words
        && matches!(first.as_str(), "-q" | "--disable")
    {
        return rest.to_vec();
    }

    let mut arguments = parse(&server.file(&format!("{HOME}/.curlrc")).unwrap_or_default());
    arguments.extend_from_slice(words);
    arguments
}

/// Converts lines such as `insecure`, `-m 5` and `header = "Host: web"` to arguments.
fn parse(text: &str) -> Vec<String> {
    let is_separator = |c: char| c.is_whitespace() || matches!(c, '=' | ':');
    let lines = text.lines().map(str::trim);

    let mut arguments = Vec::new();
    for line in lines.filter(|line| !line.is_empty() && !line.starts_with('#')) {
        let (option, value) = line.split_once(is_separator).unwrap_or((line, ""));
        let dashes = if option.starts_with('-') { "" } else { "--" };
        arguments.push(format!("{dashes}{option}"));

        let value = value.trim_start_matches(is_separator);
        match value.strip_prefix('"').and_then(|rest| rest.rsplit_once('"')) {
            Some((quoted, _)) => arguments.push(quoted.replace("\\\"", "\"")),
            None => arguments.extend(value.split_whitespace().next().map(String::from)),
        }
    }
    arguments
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn options_need_no_dashes_and_values_may_be_quoted() {
        let arguments = parse("# defaults\ninsecure\n\n-m 5\nheader = \"Host: web\"\n");
        assert_eq!(arguments, ["--insecure", "-m", "5", "--header", "Host: web"]);
    }
}
