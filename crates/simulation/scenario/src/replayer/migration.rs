//! Rewrites commands from the releases that recorded no outcomes, so that they keep their effect.

/// The kubectl commands whose words after `--` are a container's command.
const TAKES_COMMAND: [&str; 4] = ["exec", "run", "debug", "create"];

/// Removes the words after `--` that those releases' kubectl ignored. Their lessons could wrap a
/// line between `--` and `wait=false`, and a student who typed that space passed the step.
pub fn without_ignored_words(line: &str) -> &str {
    let Some((command, _)) = line.split_once(" -- ") else { return line };

    let mut words = command.split_whitespace();
    let is_kubectl = matches!(words.next(), Some("kubectl" | "k"));
    let takes_command = words.any(|word| TAKES_COMMAND.contains(&word));
    let is_simple = !line.contains(['|', ';', '&', '<', '>', '$', '`', '"', '\'', '\n']);

    if is_kubectl && is_simple && !takes_command { command } else { line }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn removes_only_the_words_that_had_no_effect() {
        let typed = "kubectl delete pod -l app=web -- wait=false";
        assert_eq!(without_ignored_words(typed), "kubectl delete pod -l app=web");

        for line in ["kubectl -n a exec web -- ls", "rm -- a", "kubectl get pods | grep -- a"] {
            assert_eq!(without_ignored_words(line), line);
        }
    }
}
