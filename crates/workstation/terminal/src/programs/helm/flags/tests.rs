//! Checks the commands and flags against those in the real Helm's help.

use super::{GAPS, with_kubectl_name};
use crate::programs::helm::parse;

/// What the simulator does with a flag of the real program.
#[derive(Debug, Default, PartialEq)]
struct Counts {
    implemented: usize,
    ignored: usize,
    refused: usize,
}

/// Returns whether a command line is refused as unsupported. Panics if it fails in another way.
fn is_refused(line: &str) -> bool {
    let words: Vec<String> = line.split(' ').map(with_kubectl_name).collect();
    let Err(failure) = parse(&words[0], &words[1..]) else { return false };

    let message = failure.message();
    assert!(message.contains("is not supported in the simulator"), "{line}: {message}");
    true
}

#[test]
fn every_real_flag_is_accepted_or_refused_as_unsupported() {
    let mut counts = Counts::default();
    let mut refused_commands = Vec::new();

    for line in include_str!("real_flags.txt").lines().filter(|line| !line.starts_with('#')) {
        let (command, flags) = line.split_once(':').unwrap();
        if is_refused(command) {
            refused_commands.push(command);
            continue;
        }

        for flag in flags.split_whitespace() {
            let (short, flag) = flag.split_once(',').unwrap_or(("", flag));
            let name = flag.trim_end_matches('=');
            let values: &[&str] = if name == flag { &["true", "false"] } else { &["1"] };
            let refuses = |spelling: String| {
                values.iter().any(|value| is_refused(&format!("{command} {spelling}={value}")))
            };

            let is_flag_refused = refuses(format!("--{name}"));
            assert!(short.is_empty() || refuses(format!("-{short}")) == is_flag_refused, "{flag}");
            if is_flag_refused {
                counts.refused += 1;
            } else if GAPS.ignores(command.split(' ').next().unwrap(), name) {
                counts.ignored += 1;
            } else {
                counts.implemented += 1;
            }
        }
    }

    refused_commands
        .retain(|command| !command.starts_with("plugin ") && !command.starts_with("registry "));
    assert_eq!(refused_commands, ["env", "plugin", "push", "registry", "verify"]);
    assert_eq!(counts, Counts { implemented: 188, ignored: 84, refused: 110 });
}
