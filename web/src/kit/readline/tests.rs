//! Compares the editor with what `tests/readline/record.py` recorded from bash.

use super::*;

const HISTORY: &str = include_str!("../../../../tests/readline/history.txt");
const KEYS: &str = include_str!("../../../../tests/readline/keys.tsv");
const EXPANSIONS: &str = include_str!("../../../../tests/readline/expansions.tsv");

fn history() -> Vec<String> {
    HISTORY.lines().map(String::from).collect()
}

fn key(notation: &str) -> KeyPress {
    let name = notation.trim_start_matches("C-").trim_start_matches("M-").into();
    let (ctrl, alt) = (notation.starts_with("C-"), notation.contains("M-"));
    KeyPress { name, ctrl, alt, ..KeyPress::default() }
}

/// Presses a key, and does what a text field does if the editor doesn't use it.
fn press(editor: &mut Editor, key: &KeyPress, history: &[String]) {
    if editor.press(key, history) || key.ctrl || key.alt {
        return;
    }

    let line = editor.field().clone();
    let mut field = Buffer::default();
    field.line = line.clone();
    match key.name.as_str() {
        "Escape" | "ArrowUp" | "ArrowDown" => {}
        "ArrowLeft" => field.line.cursor = line.target(Motion::Left),
        "ArrowRight" => field.line.cursor = line.target(Motion::Right),
        "Backspace" => field.replace(line.span(Motion::Left), ""),
        text => field.replace(line.cursor..line.cursor, text),
    }
    editor.observe(field.line, history);
}

/// Returns the line after `keys`, in which braces enclose a key's name. `‸` marks the cursor.
fn edited(keys: &str, history: &[String]) -> String {
    let mut editor = Editor::default();
    for (index, part) in keys.split(['{', '}']).enumerate() {
        if index % 2 == 1 {
            press(&mut editor, &key(part), history);
            continue;
        }
        for character in part.chars() {
            press(&mut editor, &key(&character.to_string()), history);
        }
    }

    editor.end_search(history);
    format!("{}‸{}", editor.field().before(), editor.field().after())
}

fn check_recording(recording: &str, run: impl Fn(&str) -> String) {
    let mut differences = String::new();
    for case in recording.lines() {
        let (input, expected) = case.split_once('\t').unwrap();
        let actual = run(input);
        if actual != expected {
            differences += &format!("{input}\n  bash: {expected}\n  here: {actual}\n");
        }
    }
    assert!(differences.is_empty(), "{differences}");
}

#[test]
fn keys_give_the_same_line_and_cursor_as_in_bash() {
    check_recording(KEYS, |keys| edited(keys, &history()));
}

#[test]
fn history_expands_as_in_bash() {
    check_recording(EXPANSIONS, |line| {
        expand(line, &history(), 1).unwrap_or_else(|error| error.to_string())
    });
}

#[test]
fn a_here_document_is_never_expanded() {
    let expanded = expand("cat <<E \\\n> !$\n!!\nE", &["touch a".into()], 1);
    assert_eq!(expanded.unwrap(), "cat <<E \\\n> a\n!!\nE");
    assert!(!needs_history("#!/bin/sh\necho !!"));
}

#[test]
fn unlike_in_bash_a_mark_before_an_operator_is_text() {
    assert!(!needs_history("echo hello!; echo \"<h1>Hi!</h1>\""));
}

#[test]
fn typographic_quotes_protect_a_mark() {
    assert!(!needs_history("kubectl get po -l ‘!env’"));
    assert!(!needs_history("echo “Hello!”"));
    assert!(needs_history("echo ‘a’ it’s !!"));
}

#[test]
fn numbers_count_from_the_oldest_listed_command() {
    let history = ["a".into(), "b".into()];
    assert_eq!(expand("!8", &history, 7).unwrap(), "b");
    assert_eq!(expand("!6", &history, 7), Err(ExpansionError::Event("!6".into())));
}

#[test]
fn arrows_walk_the_history_and_return_to_what_was_typed() {
    let mut history = History::decode("a\u{1e}b");
    history.push("b");
    history.push(" private");
    assert_eq!(history.encode(), "a\u{1e}b");

    let mut keys = String::from("dra");
    let steps =
        [("Up", "b"), ("Up", "a"), ("Up", "a"), ("Down", "b"), ("Down", "dra"), ("Down", "dra")];
    for (arrow, line) in steps {
        keys += &format!("{{Arrow{arrow}}}");
        assert_eq!(edited(&keys, history.lines()), format!("{line}‸"));
    }
}

#[test]
fn line_keys_stay_on_one_of_several_lines() {
    assert_eq!(edited("a\nbc{C-u}{ArrowUp}", &history()), "a\n‸");
    assert_eq!(edited("ab\nc{C-a}{C-b}{C-b}{C-k}", &[]), "a‸\nc");
}

#[test]
fn a_stray_escape_costs_no_character() {
    assert_eq!(edited("{Escape}ls {Escape}x", &[]), "ls x‸");
}

#[test]
fn characters_and_system_shortcuts_stay_with_the_browser() {
    let option = |name| KeyPress { alt_types: true, code: "KeyB".into(), ..key(name) };
    let shifted = |name| KeyPress { shift: true, ..key(name) };
    let cmd_a = KeyPress { meta: true, ..key("a") };
    let alt_gr = key("C-M-\\");

    for key in [
        option("M-∫"),
        option("M-\\"),
        option("M-Dead"),
        alt_gr,
        cmd_a,
        key("C-v"),
        shifted("C-R"),
        shifted("C-ArrowLeft"),
    ] {
        assert_eq!(key.command(), None, "{key:?}");
    }
    assert_eq!(option("M-Backspace").command(), Some(Command::Kill(Motion::WordStart)));
}

#[test]
fn control_keys_work_with_caps_lock_and_without_latin_letters() {
    assert!(key("C-A").is_control("a"));
    assert!(KeyPress { code: "KeyA".into(), ..key("C-ф") }.is_control("a"));
}

#[test]
fn no_mix_of_keys_splits_a_character() {
    let named = KEYS.split(['{', '}']).skip(1).step_by(2).map(key);
    let typed = "ßİ😀 \n!!:s^$-'\"\\(9?".repeat(20);
    let keys: Vec<_> = named.chain(typed.chars().map(|c| key(&c.to_string()))).collect();
    let history = history();

    let mut editor = Editor::default();
    let mut seed = 1_u64;
    for round in 0..20_000 {
        seed = seed * 48_271 % 0x7fff_ffff;
        press(&mut editor, &keys[seed as usize % keys.len()], &history);

        let Line { text, cursor } = editor.field();
        assert!(text.is_char_boundary(*cursor));
        let expanded = expand(text, std::slice::from_ref(text), 1);
        assert!(needs_history(text) || expanded.as_ref() == Ok(text));
        if round % 40 == 0 {
            editor.start_line();
        }
    }
}
