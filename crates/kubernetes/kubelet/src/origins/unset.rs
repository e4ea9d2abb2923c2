//! Finds the variables that a container's shell script reads, but that nothing sets.

use api::evidence::{DerivedValue, Origin, Suspicion};
use base::path::base_name;
use base::words::is_among;

use super::Inspection;
use super::variables::closest;

/// The variables that a shell or the container runtime provides.
const BUILT_IN: &str = "BASHPID EPOCHREALTIME EPOCHSECONDS EUID FUNCNAME HOME HOSTNAME IFS LINENO \
    OLDPWD OPTARG OPTIND OSTYPE PATH PIPESTATUS PPID PWD RANDOM REPLY SECONDS SHELL SHLVL TERM UID";
/// What sets variables that a script doesn't name, or holds text that the shell doesn't expand.
const OPAQUE: [&str; 8] =
    [" . ", "\n. ", "source ", "eval ", "export $", "export \"$", "<<'", "<< '"];

impl Inspection<'_> {
    /// Lists those variables, apart from the ones that `listed` already explains.
    pub(super) fn unset_variables(&self, listed: &[DerivedValue]) -> Vec<DerivedValue> {
        let settings = &self.container.set;
        let words = self.spec.command.iter().chain(&self.spec.args).map(|word| word.as_str());
        let has_shell = words.take(1).chain(self.code.split_whitespace().take(1)).any(|word| {
            matches!(base_name(word), "sh" | "bash" | "ash" | "dash") || word.ends_with(".sh")
        });
        if !has_shell {
            return Vec::new();
        }

        let mut values = Vec::new();
        for name in free_variables(&self.code) {
            if settings.env.contains_key(name) || listed.iter().any(|value| value.name == name) {
                continue;
            }

            let fact = format!("The script reads ${name}, but nothing sets that variable.");
            let origin = match closest(listed, name) {
                Some((_, near)) => Origin::new(format!("{fact} {}", near.message), near.inputs),
                // An unknown image may set it.
                None if settings.image_context.is_open => continue,
                None => Origin::new(fact, vec![self.field("env")]),
            };
            values.push(self.value(name, "", Suspicion::Doubtful, origin));
        }
        values
    }
}

/// Lists the uppercase variables that a script expands without a default, and never assigns.
fn free_variables(script: &str) -> Vec<&str> {
    if OPAQUE.iter().any(|text| script.contains(text)) {
        return Vec::new();
    }

    let mut names = Vec::new();
    let mut quote = None;
    let mut characters = script.char_indices();
    while let Some((at, character)) = characters.next() {
        match character {
            _ if quote == Some(character) => quote = None,
            _ if quote == Some('\'') => {}
            '\'' | '"' if quote.is_none() => quote = Some(character),
            '\\' => _ = characters.next(),
            '#' if quote.is_none() && script[..at].ends_with(char::is_whitespace) => {
                _ = characters.find(|(_, next)| *next == '\n');
            }
            '$' => {
                let rest = script[at + 1..].trim_start_matches('{');
                let name = rest.split(|c: char| !is_name_part(c)).next().unwrap_or_default();
                if !names.contains(&name) && is_free(script, name) {
                    names.push(name);
                }
            }
            _ => {}
        }
    }
    names
}

/// Returns whether a script relies on its environment for a variable.
fn is_free(script: &str, name: &str) -> bool {
    let is_conventional = name.starts_with(|c: char| c.is_ascii_uppercase())
        && !name.contains(|c: char| c.is_ascii_lowercase());
    if !is_conventional || name.starts_with("BASH_") || is_among(name, BUILT_IN) {
        return false;
    }

    !script.match_indices(name).any(|(at, _)| {
        let before = &script[..at];
        let after = &script[at + name.len()..];
        if before.ends_with(is_name_part) || after.starts_with(is_name_part) {
            return false;
        }

        let command = before.rsplit(['\n', ';', '|', '&']).next().unwrap_or_default();
        let has = |words: &[&str]| command.split_whitespace().any(|word| words.contains(&word));
        if before.ends_with('$') || before.ends_with("${") {
            let has_default =
                before.ends_with('{') && after.trim_start_matches(':').starts_with(['-', '=', '+']);
            return has_default || has(&["if"]) && has(&["-n"]);
        }
        !has(&["echo", "printf"])
            && (after.starts_with(['=', '+']) || has(&["read", "for", "getopts"]))
    })
}

fn is_name_part(character: char) -> bool {
    character.is_ascii_alphanumeric() || character == '_'
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn finds_what_the_environment_has_to_provide() {
        assert_eq!(free_variables(r#"echo "it's A=$A"; sleep ${B} $A"#), ["A", "B"]);
    }

    #[test]
    fn leaves_out_what_the_script_provides_or_does_not_expand() {
        for script in [
            "A=1; echo $A $RANDOM $1 $i",
            "for A in 1; do read -r B; echo $A$B; done",
            r"echo ${A:-1} \$B | awk '{print $NF}' # $C",
            "sh -c . ./settings; echo $A",
        ] {
            assert!(free_variables(script).is_empty(), "{script}");
        }
    }
}
