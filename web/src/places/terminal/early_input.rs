//! Takes over what was typed before the page started. `web/loader/early-prompt.js` has kept it.

use std::rc::Rc;

use js_sys::Array;
use wasm_bindgen::JsCast;
use web_sys::HtmlTextAreaElement;
use yew::prelude::*;

use super::input::is_unfinished;
use crate::platform::dom::{found, matches_selector};
use crate::platform::focus::{PROMPT, focus_now};
use crate::platform::js::property;
use crate::platform::window_events::use_window_event_while;
use crate::widgets::prompt::{Field, Prompt};

/// The commands that were entered early and haven't run yet, oldest first.
pub type Queue = UseStateHandle<Vec<String>>;

/// Moves the placeholder's unfinished line and focus to the prompt, and returns its commands.
#[hook]
pub fn use_early_input(is_open: bool) -> Queue {
    let queue = use_state(Vec::new);
    let set_queue = queue.setter();

    use_window_event_while(is_open, "orrery-early-input", move |event| {
        let detail = property(&event, "detail");
        let lines: Array = property(&detail, "lines").unchecked_into();
        let (commands, unfinished) = join_lines(lines.iter().filter_map(|line| line.as_string()));

        let early_field: HtmlTextAreaElement = property(&detail, "field").unchecked_into();
        let has_typed = lines.length() > 0 || !early_field.value().is_empty();
        if has_typed && let Some(field) = found("textarea#command") {
            Field::new(field.into()).continue_from(&unfinished, &early_field);
        }

        // A link can turn out to open a lesson or a dialog, whose reader needs the keys.
        let is_in_playground = found(".desk.playing").is_some() && found("dialog[open]").is_none();
        if matches_selector(&early_field, ":focus") && (has_typed || is_in_playground) {
            focus_now(PROMPT);
        }
        if !commands.is_empty() {
            set_queue.set(commands);
        }
    });
    queue
}

/// Enters the queued commands, each once the one before it has exited or asks for input.
#[hook]
pub fn use_queued_commands(prompt: &Rc<Prompt>, queue: &Queue, is_busy: bool) {
    // The first one doesn't wait for a command of a reopened run, which may never end.
    let has_started = use_mut_ref(|| false);
    let prompt = prompt.clone();

    use_effect_with((queue.clone(), is_busy), move |(queue, is_busy)| {
        let Some((first, rest)) = queue.split_first() else { return };
        if has_started.replace(true) && *is_busy {
            return;
        }
        prompt.submit(first.clone());
        queue.set(rest.to_vec());
    });
}

/// Joins the lines that belong to one command, such as those of a here-document. Returns the complete
/// commands, and the lines of one that is still open.
fn join_lines(lines: impl Iterator<Item = String>) -> (Vec<String>, String) {
    let mut commands = Vec::new();
    let mut open = String::new();
    for line in lines {
        open.push_str(&line);
        if is_unfinished(&open) {
            open.push('\n');
        } else {
            commands.push(std::mem::take(&mut open));
        }
    }

    commands.retain(|command| !command.trim().is_empty());
    (commands, open)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[track_caller]
    fn check(typed: &str, commands: &[&str], open: &str) {
        let joined = join_lines(typed.lines().map(String::from));
        assert_eq!(joined.0, commands);
        assert_eq!(joined.1, open);
    }

    #[test]
    fn each_line_is_a_command() {
        check("ls\n\npwd", &["ls", "pwd"], "");
    }

    #[test]
    fn a_here_document_is_one_command_with_its_empty_lines() {
        check("cat <<EOF\na\n\nEOF\nls", &["cat <<EOF\na\n\nEOF", "ls"], "");
    }

    #[test]
    fn an_open_command_returns_to_the_prompt() {
        check("ls\nkubectl get \\", &["ls"], "kubectl get \\\n");
    }
}
