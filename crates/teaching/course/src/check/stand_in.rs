//! Recognizes commands that involve a stand-in: a container whose program the simulator doesn't run.

use super::command_kind::has_word;
use super::output;
use super::player::Player;

/// Returns whether a command is aimed at a container whose program isn't run.
pub(super) fn names_stand_in(words: &[&str], player: &Player) -> bool {
    let stand_ins = player.stand_ins();
    let is_named = |word: &&str| {
        let name = base_name_of_target(word);
        stand_ins.iter().any(|known| {
            name.strip_prefix(known.as_str())
                .is_some_and(|rest| rest.is_empty() || rest.starts_with('-'))
        })
    };

    let has_variable = words.iter().any(|word| word.to_lowercase().contains("$pod"));
    words.iter().any(is_named) || has_variable && !stand_ins.is_empty()
}

/// Returns whether a command's output comes from a stand-in's response or log.
pub(super) fn reads_stand_in(words: &[&str], printed: &str, player: &Player) -> bool {
    if has_word(words, "describe events get") && has_word(words, "kubectl k") {
        return false;
    }

    // A filter hides the marks of a stand-in.
    let is_filtered = has_word(words, "| -o -I") && !printed.lines().any(output::is_error);
    output::shows_stand_in(printed)
        || has_word(words, "logs port-forward") && names_stand_in(words, player)
        || has_word(words, "curl wget") && is_filtered && !player.stand_ins().is_empty()
}

/// Returns `web` for `deploy/web`, `app=web` and `web:/tmp/a`.
fn base_name_of_target(word: &str) -> &str {
    let target = word.split(':').next().unwrap_or_default();
    target.rsplit(['/', '=']).next().unwrap_or_default()
}
