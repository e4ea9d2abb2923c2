//! `watch`, as a shell loop that clears the screen on each iteration.

use base::words::shell_quote;
use shell::{ProgramAction, compile};

use super::{Launch, failed};

const DEFAULT_INTERVAL: &str = "2";

/// Runs `watch`.
pub(super) fn run(launch: &mut Launch<'_, '_>) -> Option<ProgramAction> {
    if launch.has_directory() {
        return None;
    }

    let (interval, words) = split_options(&launch.ask.words[1..]);
    let command = match words {
        [] => return Some(failed("Usage: watch [-n SECONDS] COMMAND\n".into(), 1)),
        [line] => line.clone(),
        words => words.iter().map(|word| shell_quote(word)).collect::<Vec<_>>().join(" "),
    };

    let title = shell_quote(&format!("Every {interval}s: {}", words.join(" ")));
    let script = format!("while clear; do echo {title}; echo; {command}\nsleep {interval}; done");
    Some(match compile(&script) {
        Ok(script) => ProgramAction::Runs(script, Vec::new()),
        Err(error) => failed(format!("{error}\n"), 2),
    })
}

/// Returns the interval in seconds, and the words of the command. Other options are ignored.
fn split_options(mut words: &[String]) -> (&str, &[String]) {
    let mut interval = DEFAULT_INTERVAL;
    while let [flag, rest @ ..] = words
        && flag.starts_with('-')
    {
        words = rest;
        let attached = flag.strip_prefix("-n").or(flag.strip_prefix("--interval="));
        match (attached, rest) {
            (Some(""), [seconds, rest @ ..]) => {
                interval = seconds;
                words = rest;
            }
            (Some(seconds), _) => interval = seconds,
            _ => {}
        }
    }
    (interval, words)
}
