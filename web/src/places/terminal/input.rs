//! The terminal's input field, with its completions and saved history.

use std::cell::RefCell;
use std::ops::Range;
use std::rc::Rc;

use base::shell_lines::LineScanner;
use i18n::t;
use protocol::Completion;
use web_sys::HtmlTextAreaElement;
use yew::prelude::*;

use super::early_input::{Queue, use_queued_commands};
use crate::kit::readline::{History, KeyPress, Line};
use crate::operations::import;
use crate::page::Bus;
use crate::page::terminal::screen::Choices;
use crate::platform::dom::{found, scroll_to_first};
use crate::platform::focus::{PROMPT, focus};
use crate::platform::storage::{local_storage, session_storage};
use crate::platform::window_events::use_window_event_while;
use crate::runs::run_address;
use crate::widgets::prompt::{Field, Prompt, PromptOptions, Reader, key_press, use_prompt};

const HISTORY_KEY: &str = "orrery.history";

thread_local! {
    /// The storage key of `HISTORY`.
    static LOADED_KEY: RefCell<String> = RefCell::default();
    /// The command history, which both halves of a split terminal share.
    static HISTORY: Rc<RefCell<History>> = Rc::default();
    /// The commands typed into running programs, such as a shell on a node. They're never saved.
    static PROGRAM_HISTORY: Rc<RefCell<History>> = Rc::default();
}

/// Properties of [`Input`].
#[derive(Clone, PartialEq, Properties)]
pub struct InputProps {
    /// The field's element ID.
    pub id: &'static str,
    /// The latest tab completions.
    pub choices: Rc<Choices>,
    /// The ID of the command that is waiting for input, if any.
    pub reads: Option<u32>,
    /// Whether that input is a command, which the history may keep, unlike a password.
    pub reads_command: bool,
    /// The IDs of the running commands.
    pub running: Rc<[u32]>,
    /// Whether the latest command is running, and doesn't ask for input.
    pub is_busy: bool,
    /// The commands that were entered before the page started.
    pub queue: Queue,
    /// Called just before the input is sent.
    pub on_send: Callback<()>,
}

impl InputProps {
    /// Connects a prompt to whatever reads the next line, and to that reader's history.
    pub(super) fn prompt_options(&self, is_hidden: bool) -> PromptOptions {
        load_history();
        let (reader, history) = match self.reads {
            None => (Reader::Workstation, HISTORY.with(Rc::clone)),
            Some(id) if is_hidden || !self.reads_command => (Reader::Question(id), Rc::default()),
            Some(id) => (Reader::Program(id), PROGRAM_HISTORY.with(Rc::clone)),
        };

        let on_line = {
            let on_send = self.on_send.clone();
            let history = history.clone();
            Callback::from(move |line: String| {
                on_send.emit(());
                if !matches!(reader, Reader::Question(_)) {
                    history.borrow_mut().push(&line);
                }
                if reader == Reader::Workstation {
                    save_history(&history.borrow());
                }
            })
        };
        let choices = self.choices.clone();
        let running = self.running.clone();
        PromptOptions { reader, is_hidden, history, choices, running, on_line }
    }
}

/// Switches to the history of the current address. On a class link, each student has their own,
/// because it holds their answers.
fn load_history() {
    let key = [HISTORY_KEY, &run_address::student_scope().unwrap_or_default()].concat();
    if LOADED_KEY.replace(key.clone()) == key {
        return;
    }

    let text = local_storage().and_then(|storage| storage.get_item(&key).ok()?);
    HISTORY.with(|history| history.replace(History::decode(&text.unwrap_or_default())));
    PROGRAM_HISTORY.with(|history| history.take());
}

/// Adds a command that a button has run to the history.
pub(super) fn remember(command: &str) {
    load_history();
    HISTORY.with(|history| {
        history.borrow_mut().push(command);
        save_history(&history.borrow());
    });
}

/// If storage is unavailable, the history lasts only until the page is closed.
fn save_history(history: &History) {
    if let Some(storage) = local_storage() {
        let _ = LOADED_KEY.with_borrow(|key| storage.set_item(key, &history.encode()));
    }
}

/// Keeps a half-typed command for the next page that loads in this tab. Input for a running program
/// isn't kept, because that program ends with the page.
#[hook]
fn use_unfinished_line(props: &InputProps, prompt: &Rc<Prompt>) {
    let id = props.id;
    let key =
        move || format!("orrery:typed:{id}{}", run_address::student_scope().unwrap_or_default());

    let closing_prompt = prompt.clone();
    use_window_event_while(props.reads.is_none(), "pagehide", move |_| {
        // If storage is unavailable, the line is lost.
        if let Some(tab) = session_storage() {
            let _ = tab.set_item(&key(), &closing_prompt.field().line().text);
        }
    });

    let prompt = prompt.clone();
    use_effect_with((), move |()| {
        if let Some(tab) = session_storage()
            && let Ok(Some(text)) = tab.get_item(&key())
        {
            let _ = tab.remove_item(&key());
            prompt.field().set_line(&Line::new(&text));
        }
    });
}

/// The list of completions below the input field.
#[derive(Clone, Debug, Default, PartialEq)]
struct Suggestions {
    all: Vec<Completion>,
    /// The index of the highlighted suggestion.
    at: usize,
    /// The byte offset from which a suggestion replaces the input.
    from: usize,
}

#[derive(Default)]
struct TabState {
    /// The ID of the request for completions that is still of use.
    request: Option<u32>,
    /// Whether the next Tab leaves the field. Escape enables this, to avoid a keyboard trap.
    leaves: bool,
}

/// Renders the input field and its suggestions.
#[component]
pub fn Input(props: &InputProps) -> Html {
    let bus = use_context::<Bus>().expect("the app provides the bus");
    let prompt = use_prompt(props.prompt_options(false));
    use_unfinished_line(props, &prompt);
    use_queued_commands(&prompt, &props.queue, props.is_busy);
    let tab = use_mut_ref(TabState::default);
    let suggestions = use_state_eq(Suggestions::default);

    {
        let prompt = prompt.clone();
        let suggestions = suggestions.setter();
        let tab = tab.clone();
        use_effect_with(props.choices.clone(), move |choices| {
            if tab.borrow().request == Some(choices.id) {
                suggestions.set(complete(&prompt.field(), choices));
            }
        });
    }
    use_effect_with((*suggestions).clone(), |_| scroll_to_first(".choices > [aria-selected=true]"));

    let oninput = {
        let prompt = prompt.clone();
        let suggestions = suggestions.setter();
        let tab = tab.clone();
        move |_: InputEvent| {
            prompt.field().fit_rows();
            prompt.observe();
            tab.borrow_mut().leaves = false;
            suggestions.set(Suggestions::default());
        }
    };

    let onkeydown = {
        let prompt = prompt.clone();
        let suggestions = suggestions.clone();
        let is_workstation = props.reads.is_none();
        move |event: KeyboardEvent| {
            let Some(key) = key_press(&event).filter(|key| !key.is_modifier()) else { return };
            // The student can change without a new render.
            load_history();
            if let Some(next) = press_in_list(&key, &prompt.field(), &suggestions) {
                suggestions.set(next);
            } else if press_in_field(&key, &prompt, &mut tab.borrow_mut(), is_workstation) {
                suggestions.set(Suggestions::default());
            } else {
                return;
            }
            event.prevent_default();
        }
    };

    // The prompt has the focus from the start, so it gets the manifests that are pasted on the page.
    let onpaste = {
        let is_workstation = props.reads.is_none();
        move |event: Event| {
            let is_empty = event.target_unchecked_into::<HtmlTextAreaElement>().value().is_empty();
            let text = import::text_of(&event, "clipboardData").unwrap_or_default();
            if is_workstation && is_empty && starts_like_manifest(&text) {
                event.prevent_default();
                import::open_text(&bus, &event, "clipboardData");
            }
        }
    };

    let pick = |at: usize| {
        let suggestions = suggestions.clone();
        let prompt = prompt.clone();
        Callback::from(move |event: MouseEvent| {
            // Keep focus in the field.
            event.prevent_default();
            accept(&prompt.field(), &suggestions, at);
            suggestions.set(Suggestions::default());
        })
    };

    // The style sheet recognizes an empty field by its placeholder.
    let hint = if props.reads.is_some() { " " } else { t!("web-terminal-placeholder") };
    let highlighted_id =
        (!suggestions.all.is_empty()).then(|| format!("choice-{}", suggestions.at));

    html! {
        <div class="line">
            <textarea id={props.id} ref={prompt.node.clone()} rows="1" autocomplete="off" autocapitalize="off" autocorrect="off" spellcheck="false"
                aria-description={t!("web-terminal-keys")}
                aria-controls={highlighted_id.clone().map(|_| "choices")} aria-activedescendant={highlighted_id}
                placeholder={hint} {oninput} {onkeydown} {onpaste} />
            { prompt.note() }
            if !suggestions.all.is_empty() {
                <ul class="choices" id="choices" role="listbox" tabindex="0" aria-label={t!("web-terminal-completions")}>
                    { for suggestions.all.iter().enumerate().map(|(index, Completion { text, hint })| html! {
                        <li key={index} id={format!("choice-{index}")} role="option" aria-selected={(index == suggestions.at).to_string()}
                            onmousedown={pick(index)}>
                            <span>{ text }</span><span class="quiet">{ hint }</span>
                        </li>
                    }) }
                </ul>
            }
        </div>
    }
}

/// Handles a key for the open list and returns the new list, or `None` if the key isn't for it.
fn press_in_list(key: &KeyPress, field: &Field, list: &Suggestions) -> Option<Suggestions> {
    let last = list.all.len().checked_sub(1)?;
    let step = match key.name.as_str() {
        "Tab" if key.shift => last,
        "ArrowUp" => last,
        "Tab" | "ArrowDown" => 1,
        "Enter" => {
            accept(field, list, list.at);
            return Some(Suggestions::default());
        }
        "Escape" => return Some(Suggestions::default()),
        _ => return None,
    };
    Some(Suggestions { at: (list.at + step) % list.all.len(), ..list.clone() })
}

/// Handles any other key, and returns whether it's used up.
fn press_in_field(
    key: &KeyPress,
    prompt: &Prompt,
    tab: &mut TabState,
    is_workstation: bool,
) -> bool {
    let leaves = std::mem::replace(&mut tab.leaves, key.name == "Escape");

    // The prompt has the focus from the start. With nothing to delete, the key is Find's.
    if key.is_control("k") && prompt.field().line().text.is_empty() {
        return false;
    }
    if prompt.press(key) {
        tab.request = None;
        return true;
    }
    if key.shift {
        return false;
    }

    let field = prompt.field();
    if key.is_enter() {
        let line = field.line();
        if is_workstation && is_unfinished(&line.text) {
            // For Enter itself, the browser adds the line and scrolls to it.
            if !key.ctrl {
                return false;
            }
            insert(&field, line.cursor, "\n");
        } else {
            prompt.enter();
        }
        tab.request = None;
    } else if key.name == "Tab" && !leaves && !field.line().text.trim().is_empty() {
        tab.request = prompt.request_completions();
    } else {
        return false;
    }
    true
}

/// Inserts the completions' common prefix, and returns them as suggestions if there are several.
fn complete(field: &Field, choices: &Choices) -> Suggestions {
    let line = field.line();
    let Some(typed) = line.before().get(choices.from..) else { return Suggestions::default() };

    let words: Vec<&str> = choices.all.iter().map(|choice| choice.text.as_str()).collect();
    let prefix = common_prefix(&words);
    if prefix.len() > typed.len() && prefix.starts_with(typed) {
        let end = if words.len() == 1 { separator_after(&prefix) } else { "" };
        insert(field, choices.from, &format!("{prefix}{end}"));
    }

    if words.len() < 2 {
        return Suggestions::default();
    }
    Suggestions { all: choices.all.clone(), at: 0, from: choices.from }
}

/// Returns the longest common prefix of `words`.
fn common_prefix(words: &[&str]) -> String {
    let Some((first, rest)) = words.split_first() else { return String::new() };
    let shared = |(at, c): &(usize, char)| rest.iter().all(|word| word[*at..].starts_with(*c));
    first.char_indices().take_while(shared).map(|(_, c)| c).collect()
}

/// Inserts the suggestion at index `at` into the field.
fn accept(field: &Field, suggestions: &Suggestions, at: usize) {
    let Some(Completion { text, .. }) = suggestions.all.get(at) else { return };
    insert(field, suggestions.from, &format!("{text}{}", separator_after(text)));
}

/// Returns the space that ends a completed word, unless more is to follow, as after `pod/`.
fn separator_after(word: &str) -> &'static str {
    if word.ends_with(['=', '/', '.']) { "" } else { " " }
}

/// Replaces the text between byte offset `from` and the cursor.
fn insert(field: &Field, from: usize, new: &str) {
    let line = field.line();
    let Some(kept) = line.before().get(..from) else { return };
    field.set_line(&Line { text: [kept, new, line.after()].concat(), cursor: from + new.len() });
}

/// Puts a command at the prompt for editing, with its first `<placeholder>` selected.
pub fn fill_prompt(text: &str) {
    let Some(element) = found("textarea#command") else { return };
    let field = Field::new(element.into());
    field.set_line(&Line::new(text));
    focus(PROMPT);
    if let Some(range) = first_placeholder(text) {
        field.select(text, range);
    }
}

fn first_placeholder(text: &str) -> Option<Range<usize>> {
    text.match_indices('<').find_map(|(start, _)| {
        let (name, _) = text[start + 1..].split_once('>')?;
        let is_name = name.starts_with(char::is_alphabetic) && !name.contains(['\n', '<']);
        is_name.then_some(start..start + name.len() + 2)
    })
}

/// Returns whether a shell would wait for more input: an open quote, an unterminated here-document
/// or a trailing backslash.
pub(super) fn is_unfinished(text: &str) -> bool {
    let mut scanner = LineScanner::default();
    let mut ends: Vec<String> = Vec::new();
    for line in text.split('\n') {
        // A here-document starts only after the last line of its command.
        if !scanner.is_continued()
            && let Some(end) = ends.first()
        {
            if line.trim_start_matches(['\t', '>', ' ']).trim_end() == end {
                ends.remove(0);
            }
            continue;
        }
        for delimiter in scanner.scan(line) {
            ends.push(delimiter.replace('\\', ""));
        }
    }
    scanner.is_continued() || !ends.is_empty()
}

/// Returns whether a text starts with a field that every manifest has, which no command does.
fn starts_like_manifest(text: &str) -> bool {
    let mut lines = text.lines().map(str::trim);
    let first = lines.find(|line| !line.is_empty() && !line.starts_with('#') && *line != "---");
    first.is_some_and(|line| line.starts_with("apiVersion:") || line.starts_with("kind:"))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn tells_a_manifest_from_a_command_that_contains_one() {
        assert!(starts_like_manifest("# web.yaml\r\n---\r\napiVersion: v1\r\nkind: Pod"));
        assert!(starts_like_manifest("\n  kind: Pod"));
        assert!(!starts_like_manifest("kubectl apply -f - <<EOF\napiVersion: v1\nEOF"));
        assert!(!starts_like_manifest("kind create cluster"));
    }

    #[test]
    fn a_redirection_is_not_a_placeholder() {
        let placeholder = |text: &'static str| first_placeholder(text).map(|range| &text[range]);
        assert_eq!(placeholder("kubectl logs <pod name> > log"), Some("<pod name>"));
        assert_eq!(placeholder("cat <<EOF\nname: <name>\nEOF"), Some("<name>"));
        assert_eq!(placeholder("sort < a > b"), None);
    }

    #[test]
    fn finds_the_common_prefix() {
        assert_eq!(common_prefix(&["web-1", "web-22", "web-3"]), "web-");
        assert_eq!(common_prefix(&["größe", "grün"]), "gr");
        assert_eq!(common_prefix(&["one"]), "one");
        assert_eq!(common_prefix(&["a", ""]), "");
    }

    #[test]
    fn a_here_document_follows_a_command_of_several_lines() {
        for command in ["cat <<EOF | kubectl create \\\n  -f -", "cat <<\\EOF | sed 's/a/b/\np'"] {
            assert!(is_unfinished(&format!("{command}\na: 1")), "{command}");
            assert!(!is_unfinished(&format!("{command}\na: 1\nEOF")), "{command}");
        }
    }

    #[test]
    fn detects_unfinished_shell_input() {
        for text in ["echo 'a", "kubectl get \\", "cat <<EOF\na: 1", "k apply -f - <<'E'\na: \"\n"]
        {
            assert!(is_unfinished(text), "{text}");
        }
        for text in
            ["echo 'a\nb'", "cat <<EOF | x\na: '1\nEOF", "echo # it's", "grep <<< a", "echo \\\\"]
        {
            assert!(!is_unfinished(text), "{text}");
        }
    }
}
