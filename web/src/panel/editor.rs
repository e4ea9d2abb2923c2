//! The YAML editor: a textarea with line numbers, applied with a button or Ctrl-Enter.
//!
//! On first focus, `web/editor/` overlays CodeMirror, which adds completion, diagnostics and file
//! tabs. It reads and writes the textarea, so this module also works without it.

use std::rc::Rc;

use gloo_timers::callback::Timeout;
use i18n::t;
use protocol::{Command, FollowCommand, Problem, RecordCommand};
use web_sys::HtmlTextAreaElement;
use yew::prelude::*;

use crate::canvas::{focus, save_text};
use crate::page::{Action, Applied, Bus, Draft};
use crate::panel::follow::Follow;

/// The line height in pixels. Must match the style sheet.
const LINE_PX: i32 = 18;

/// Marks the text as a lesson file, whose edits update the running lesson.
const LESSON: &str = "kind: Lesson";
/// The debounce delay before an edited lesson is sent to the worker.
const REVISE_MS: u32 = 400;

/// Properties of [`Editor`].
#[derive(Clone, PartialEq, Properties)]
pub struct EditorProps {
    /// The text to load.
    pub draft: Draft,
    /// The result of the last apply.
    pub applied: Option<Rc<Applied>>,
    /// The ID of the last applied change, for the Follow button.
    pub change: Option<u32>,
}

/// Renders the editor and the result of the last apply.
#[component]
pub fn Editor(props: &EditorProps) -> Html {
    let bus = use_context::<Bus>().expect("the app provides the bus");
    let text = use_state(|| AttrValue::from(STARTER));
    // Signals to the editor script that the page has loaded new text into the textarea.
    let drafts = use_state(|| 0);
    let area = use_node_ref();
    let gutter = use_node_ref();
    {
        let (text, drafts, area) = (text.setter(), drafts.setter(), area.clone());
        use_effect_with(props.draft.clone(), move |Draft { number, text: draft, .. }| {
            if *number > 0 {
                text.set(AttrValue::from(draft.to_string()));
                drafts.set(*number);
                focus(".editor textarea");
            }
            // Scroll a recorded lesson to its steps, which the author edits next.
            let steps = draft.lines().position(|line| line == "steps:");
            Timeout::new(0, move || {
                let area = area.cast::<web_sys::Element>();
                area.iter().for_each(|area| {
                    area.set_scroll_top(LINE_PX * steps.unwrap_or_default() as i32)
                });
            })
            .forget();
        });
    }
    let revises = use_mut_ref(|| None::<Timeout>);
    let oninput = {
        let (text, send) = (text.setter(), bus.send.clone());
        Callback::from(move |event: InputEvent| {
            let Some(area) = event.target_dyn_into::<HtmlTextAreaElement>() else { return };
            let value = area.value();
            // Update the running lesson after a pause. Replacing the timer cancels the pending
            // update.
            *revises.borrow_mut() = value.contains(LESSON).then(|| {
                let (send, value) = (send.clone(), value.clone());
                let revise = move || send.emit(Command::Record(RecordCommand::Revise(value)));
                Timeout::new(REVISE_MS, revise)
            });
            text.set(value.into());
        })
    };
    let onscroll = {
        let (area, gutter) = (area.clone(), gutter.clone());
        Callback::from(move |_: Event| {
            if let (Some(area), Some(gutter)) =
                (area.cast::<web_sys::Element>(), gutter.cast::<web_sys::Element>())
            {
                gutter.set_scroll_top(area.scroll_top());
            }
        })
    };
    let apply = {
        let (send, text, area) = (bus.send.clone(), text.clone(), area.clone());
        Callback::from(move |()| {
            // While `kubectl edit` waits for the text or a folder is open, the editor script hands it over.
            let area = area.cast::<web_sys::Element>();
            match area
                .filter(|area| {
                    area.has_attribute("data-finishes") || area.has_attribute("data-folder")
                })
                .zip(Event::new("finish").ok())
            {
                Some((area, finish)) => drop(area.dispatch_event(&finish)),
                None => send.emit(Command::Apply { yaml: text.to_string() }),
            }
        })
    };
    let onkeydown = {
        let apply = apply.clone();
        Callback::from(move |event: KeyboardEvent| {
            if event.key() == "Enter" && (event.ctrl_key() || event.meta_key()) {
                event.prevent_default();
                apply.emit(());
            }
        })
    };
    let save = {
        let text = text.clone();
        Callback::from(move |_: MouseEvent| {
            // The browser reports a blocked download itself.
            let _ = save_text(&file_name(&text), "application/yaml", &text);
        })
    };
    {
        // Scroll to the first line with an error.
        let area = area.clone();
        use_effect_with(props.applied.clone(), move |applied| {
            let first =
                applied.as_ref().and_then(|applied| applied.problems.iter().find(|p| p.line > 0));
            if let (Some(problem), Some(area)) = (first, area.cast::<web_sys::Element>()) {
                area.set_scroll_top(LINE_PX * (problem.line as i32 - 3).max(0));
            }
        });
    }
    let problems: &[Problem] = props.applied.as_ref().map_or(&[], |applied| &applied.problems);
    let lines = text.lines().count().max(1) + usize::from(text.ends_with('\n'));
    let number = |line: usize| {
        let wrong = problems.iter().any(|p| p.line as usize == line);
        html! { <span key={line} class={classes!(wrong.then_some("wrong"))}>{ line }</span> }
    };
    html! {
        <div class="editor">
            <div class="code">
                <div class="gutter" ref={gutter} aria-hidden="true">{ for (1..=lines).map(number) }</div>
                <textarea ref={area.clone()} aria-label="YAML" spellcheck="false" autocomplete="off" wrap="off"
                    data-messages={script_messages()} data-draft={drafts.to_string()} data-name={props.draft.name.clone()}
                    data-keys={props.draft.program.map(|program| if program.vim { "vim" } else { "nano" })}
                    data-command={props.draft.program.and_then(|program| program.command).map(|id| id.to_string())}
                    aria-describedby="apply-result" aria-invalid={(!problems.is_empty()).to_string()}
                    value={(*text).clone()} {oninput} {onscroll} {onkeydown} />
            </div>
            <div class="result">
                <p class="row">
                    <button type="button" class="primary" onclick={move |_: MouseEvent| apply.emit(())}>{ t!("web-editor-apply") }</button>
                    <span class="quiet keys">{ "Ctrl-Enter" }</span>
                    <button type="button" class="button" onclick={save} title={t!("web-editor-download-hint")}>{ t!("web-editor-download") }</button>
                </p>
                if text.contains(LESSON) && props.applied.as_ref().is_none_or(|told| told.lines.is_empty() && problems.is_empty()) {
                    <p class="quiet">{ t!("web-editor-lesson-live") }</p>
                }
                <div id="apply-result" role="status">
                    { props.applied.as_ref().map(|applied| result(applied, &bus, &area)).unwrap_or_default() }
                </div>
                if let Some(number) = props.change.filter(|_| props.applied.as_ref().is_some_and(|a| !a.lines.is_empty())) {
                    <Follow what={FollowCommand::Change(Some(number))} />
                }
            </div>
        </div>
    }
}

/// Returns the text that the scripts in `web/editor` show, as one `ID=text` per line.
fn script_messages() -> String {
    [
        ("web-editor-keys", t!("web-editor-keys")),
        ("web-editor-files", t!("web-editor-files")),
        ("web-editor-new-file", t!("web-editor-new-file")),
        ("web-editor-new", t!("web-editor-new")),
        ("web-editor-open", t!("web-editor-open")),
        ("web-editor-close", &t!("web-editor-close", name = "{name}")),
        ("editor-open-folder", t!("editor-open-folder")),
        ("editor-other-files", t!("editor-other-files")),
        ("editor-rendered", t!("editor-rendered")),
        ("editor-binary-file", t!("editor-binary-file")),
        ("editor-folder-too-large", t!("editor-folder-too-large")),
        ("web-editor-download", t!("web-editor-download")),
        ("editor-vim-on", t!("editor-vim-on")),
        ("editor-vim-off", t!("editor-vim-off")),
        ("editor-vim-normal", t!("editor-vim-normal")),
        ("editor-vim-insert", t!("editor-vim-insert")),
        ("editor-nano-hint", t!("editor-nano-hint")),
        ("editor-nano-modified", t!("editor-nano-modified")),
        ("editor-save", t!("editor-save")),
        ("editor-exit", t!("editor-exit")),
        ("editor-saved", t!("editor-saved")),
        ("editor-too-large", t!("editor-too-large")),
        ("editor-position", &t!("editor-position", line = "{line}", column = "{column}")),
    ]
    .map(|(id, text)| format!("{id}={text}"))
    .join("\n")
}

fn result(applied: &Applied, bus: &Bus, area: &NodeRef) -> Html {
    html! {
        <ul class="plain">
            { for applied.problems.iter().map(|problem| html! {
                <li class="problem">{ place(problem, area) }{ &problem.message }</li>
            }) }
            { for applied.lines.iter().map(|line| html! {
                <li>{ match line.key.clone() {
                    Some(key) => {
                        let act = bus.act.clone();
                        let onclick = Callback::from(move |_: MouseEvent| act.emit(Action::Select(Some(key.clone()))));
                        html! { <button type="button" class="link" {onclick}>{ &line.text }</button> }
                    }
                    None => html! { &line.text },
                } }</li>
            }) }
        </ul>
    }
}

/// Renders an error's position as a button that moves the cursor there.
fn place(problem: &Problem, area: &NodeRef) -> Html {
    if problem.line == 0 {
        return Html::default();
    }
    let words = match problem.column {
        0 => t!("web-editor-line", line = problem.line),
        column => t!("web-editor-line-column", line = problem.line, column),
    };
    let (area, line, column) = (area.clone(), problem.line, problem.column);
    let onclick = Callback::from(move |_: MouseEvent| {
        if let Some(area) = area.cast::<HtmlTextAreaElement>() {
            let at = offset(&area.value(), line, column);
            // Both calls fail only on a hidden element, and the textarea is visible next to this
            // button.
            let _ = area.focus();
            let _ = area.set_selection_range(at, at + 1);
        }
    });
    html! { <><button type="button" class="link" {onclick}>{ words }</button>{ ": " }</> }
}

/// Derives a file name from the name of the first object in `text`.
fn file_name(text: &str) -> String {
    let mut metadata = text.lines().skip_while(|line| !line.starts_with("metadata:"));
    let name = metadata.find_map(|line| line.strip_prefix("  name:"));
    let name = name.unwrap_or_default().trim().trim_matches(['"', '\'']);
    let is_plain = |c: char| c.is_ascii_alphanumeric() || "-.".contains(c);
    if name.is_empty() || !name.chars().all(is_plain) {
        return "cluster.yaml".into();
    }
    format!("{name}.yaml")
}

/// Converts a one-based line and column to an offset in UTF-16 code units, as the DOM expects.
fn offset(text: &str, line: u32, column: u32) -> u32 {
    let before = text.split('\n').take(line.saturating_sub(1) as usize);
    let start: usize = before.map(|line| line.encode_utf16().count() + 1).sum();
    start as u32 + column.saturating_sub(1)
}

/// The editor's initial content.
const STARTER: &str = "\
apiVersion: apps/v1
kind: Deployment
metadata:
  name: hello
spec:
  replicas: 2
  selector:
    matchLabels:
      app: hello
  template:
    metadata:
      labels:
        app: hello
    spec:
      containers:
      - name: hello
        image: nginx:1.29
        ports:
        - containerPort: 80
";

#[cfg(test)]
mod tests {
    use super::*;

    fn check(text: &str, line: u32, column: u32, want: u32) {
        assert_eq!(offset(text, line, column), want);
    }

    #[test]
    fn file_is_named_after_its_first_object() {
        assert_eq!(file_name(STARTER), "hello.yaml");
        let lesson = "manifests: |\n  metadata:\n    name: web\nmetadata:\n  name: more\n";
        assert_eq!(file_name(lesson), "more.yaml");
        assert_eq!(file_name("kind: Lesson\nmetadata: {name: x}"), "cluster.yaml");
        assert_eq!(file_name("metadata:\n  name: ../x"), "cluster.yaml");
    }
    #[test]
    fn positions_are_one_based() {
        check("ab\ncd", 1, 1, 0);
        check("ab\ncd", 2, 2, 4);
    }
    #[test]
    fn offsets_use_utf16() {
        check("😀\nx", 2, 1, 3);
    }
    #[test]
    fn an_unknown_column_is_the_start_of_the_line() {
        check("ab\ncd", 2, 0, 3);
    }
}
