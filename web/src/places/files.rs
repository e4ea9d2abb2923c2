//! The editor's pane: a host element that `web/editor/` fills, and the result of the last apply.
//!
//! The worker has the files. This component passes its view of them to the script, and the
//! script's commands back.

use std::rc::Rc;

use gloo_timers::callback::Timeout;
use i18n::t;
use js_sys::Array;
use protocol::{
    AppliedLine, AuthorCommand, Command, CursorRequest, FileCommand, FileView, FollowCommand,
    Problem, TutorialCommand,
};
use serde::{Deserialize, Serialize};
use wasm_bindgen::JsValue;
use wasm_bindgen::closure::Closure;
use yew::prelude::*;

use crate::page::{
    Action, Applied, Bus, ClickedPart, LayoutAction, NavigationAction, Notice, SceneCheck,
    ScenePreviewAction, ScenePreviewState, Tab,
};
use crate::platform::js::global_function;
use crate::widgets::follow::Follow;
use crate::widgets::prompt::KeyRow;

/// Marks the text as a lesson file, whose edits update the running lesson.
const LESSON_MARKER: &str = "kind: Lesson";
/// The debounce delay before an edited lesson is sent to the worker.
const REVISE_MS: u32 = 400;

/// Properties of [`Editor`].
#[derive(Clone, PartialEq, Properties)]
pub struct EditorProps {
    /// The tabs, and the file in front.
    pub files: Rc<FileView>,
    /// Changes when the files are those of another run.
    pub run: u32,
    /// The result of the last apply.
    pub applied: Option<Rc<Applied>>,
    /// The ID of the last applied change, for the Follow button.
    pub change: Option<u32>,
    /// Where the cursor should move to.
    pub cursor: Option<CursorRequest>,
    /// The preview, while the file in front has one.
    #[prop_or_default]
    pub scene: Option<Rc<ScenePreviewState>>,
}

/// What the script shows.
#[derive(Serialize)]
struct ScriptState<'a> {
    files: &'a FileView,
    run: u32,
    problems: &'a [Problem],
    language: &'a str,
    cursor: Option<CursorRequest>,
    /// The mistakes of a scene, once its current text has been checked.
    scene_mistakes: Option<&'a [Problem]>,
    clicked_part: Option<&'a ClickedPart>,
}

impl<'a> ScriptState<'a> {
    fn new(props: &'a EditorProps, language: &'a str) -> ScriptState<'a> {
        let scene = props.scene.as_deref();
        ScriptState {
            files: &props.files,
            run: props.run,
            problems: props.applied.as_ref().map_or(&[], |applied| &applied.problems),
            language,
            cursor: props.cursor,
            scene_mistakes: scene.and_then(ScenePreviewState::mistakes),
            clicked_part: scene.and_then(|scene| scene.clicked.as_ref()),
        }
    }
}

/// What the script asks of the page.
#[derive(Deserialize)]
enum ScriptRequest {
    Files(Box<FileCommand>),
    /// Applies manifests.
    Apply(String),
    /// Shows an error.
    Notify(String),
    /// Brings the editor on screen.
    Show,
    /// The cursor of a scene file has moved to this line.
    SceneCursor(u32),
    /// A scene file has changed, and its cursor is on this line.
    SceneEdited(u32),
}

/// Renders the editor and the result of the last apply.
#[component]
pub fn Editor(props: &EditorProps) -> Html {
    let bus = use_context::<Bus>().expect("the app provides the bus");
    let host = use_node_ref();
    let callbacks = use_memo((), |()| {
        let message = Closure::<dyn Fn(String) -> String>::new(message);
        let worker = bus.worker.clone();
        let worker = Closure::<dyn Fn() -> JsValue>::new(move || worker.emit(()).into());
        [request_handler(bus.clone()), message.into_js_value(), worker.into_js_value()]
    });

    {
        let host = host.clone();
        use_effect_with((props.clone(), bus.language.clone()), move |(props, language)| {
            update_script(&host, &ScriptState::new(props, language), &callbacks);
        });
    }

    let lines = props.applied.as_ref().map_or(&[][..], |applied| &applied.lines);
    let problems = props.applied.as_ref().map_or(&[][..], |applied| &applied.problems);
    let is_lesson = props.files.file.as_ref().is_some_and(|file| file.text.contains(LESSON_MARKER));
    let markdown_file = props.files.file.as_ref().and_then(|file| {
        // Below a manifest, the result of applying it needs the space.
        let has_space = lines.is_empty() && problems.is_empty();
        file.tutorial.clone().filter(|path| has_space || *path == file.path)
    });

    html! {
        <div class="editor">
            <div class="rich" ref={host} tabindex="-1" data-placeholder={t!("web-loading")} />
            <div class="result">
                if is_lesson && lines.is_empty() && problems.is_empty() {
                    <p class="quiet">{ t!("web-editor-lesson-live") }</p>
                }
                if let Some(scene) = &props.scene && problems.is_empty() {
                    <p id="scene-check" class="quiet">{ scene_check(&scene.check) }</p>
                }
                if let Some(path) = markdown_file {
                    <button type="button" class="link" onclick={read_as_tutorial(&bus, path)}>{ t!("web-tutorial-open") }</button>
                }
                <div id="apply-result" role="status">
                    <ul class="plain">
                        if problems.len() > 1 {
                            <li><strong>{ t!("web-editor-errors", count = problems.len()) }</strong></li>
                        }
                        { for problems.iter().map(problem_item) }
                        { for lines.iter().map(|line| result_item(line, &bus)) }
                    </ul>
                </div>
                if !lines.is_empty() && let Some(number) = props.change {
                    <Follow what={FollowCommand::Change(Some(number))} />
                }
            </div>
            <KeyRow />
        </div>
    }
}

/// Calls `orreryEditor` of `web/loader/start.js`, which loads the script when it's needed.
fn update_script(
    host: &NodeRef,
    state: &ScriptState<'_>,
    [request, message, worker]: &[JsValue; 3],
) -> Option<JsValue> {
    let update = global_function("orreryEditor")?;
    let state = serde_wasm_bindgen::to_value(state).ok()?;
    let arguments = Array::of5(&host.get()?.into(), &state, request, message, worker);
    update.apply(&JsValue::NULL, &arguments).ok()
}

/// Returns the function to which the script passes a [`ScriptRequest`].
fn request_handler(bus: Bus) -> JsValue {
    let pending_revision = std::cell::Cell::new(None);
    let handle = move |request: JsValue| match serde_wasm_bindgen::from_value(request) {
        Ok(ScriptRequest::Files(command)) => {
            if let FileCommand::Edit { text, .. } = &*command
                && text.contains(LESSON_MARKER)
            {
                // Replacing the timer cancels the previous update.
                let revise = Command::Author(AuthorCommand::Revise(text.clone()));
                let send = bus.send.clone();
                pending_revision.set(Some(Timeout::new(REVISE_MS, move || send.emit(revise))));
            }
            bus.send.emit(Command::Files(*command));
        }
        Ok(ScriptRequest::Apply(yaml)) => bus.send.emit(Command::Apply { yaml }),
        Ok(ScriptRequest::Notify(text)) => bus.act.emit(Action::toast(Notice::bad(text))),
        Ok(ScriptRequest::Show) => bus.act.emit(Action::Layout(LayoutAction::Reveal(Tab::Files))),
        Ok(ScriptRequest::SceneCursor(line)) => {
            bus.act.emit(Action::ScenePreview(ScenePreviewAction::Cursor(line)))
        }
        Ok(ScriptRequest::SceneEdited(line)) => {
            bus.act.emit(Action::ScenePreview(ScenePreviewAction::Edited(line)))
        }
        Err(error) => bus.act.emit(Action::toast(Notice::bad(error.to_string()))),
    };
    Closure::<dyn Fn(JsValue)>::new(handle).into_js_value()
}

/// Renders the state of a scene's check, with a button that leads to each line with a mistake.
fn scene_check(check: &SceneCheck) -> Html {
    let mistakes = match check {
        SceneCheck::Waiting | SceneCheck::Playing => return t!("web-scene-check-playing").into(),
        SceneCheck::Failed(reason) => return t!("web-scene-check-failed", reason).into(),
        SceneCheck::Done(mistakes) if mistakes.is_empty() => {
            return t!("web-scene-check-passed").into();
        }
        SceneCheck::Done(mistakes) => mistakes,
    };

    let mut positions =
        Vec::from_iter(mistakes.iter().map(|mistake| (mistake.line, mistake.column)));
    positions.dedup_by_key(|(line, _)| *line);
    html! {
        <>
            <strong>{ t!("web-scene-check-mistakes", count = mistakes.len()) }</strong>
            for (line, column) in positions {
                <button type="button" class="link" data-line={line.to_string()} data-column={column.to_string()}>{ t!("web-editor-line", line) }</button>
            }
        </>
    }
}

/// Renders an error. The script moves the cursor when its position is clicked.
fn problem_item(problem: &Problem) -> Html {
    let Problem { line, column, .. } = *problem;
    let position = match column {
        0 => t!("web-editor-line", line),
        _ => t!("web-editor-line-column", line, column),
    };

    html! {
        <li class="problem">
            if line > 0 {
                <button type="button" class="link" data-line={line.to_string()} data-column={column.to_string()}>{ position }</button>
                { ": " }
            }
            { &problem.message }
        </li>
    }
}

/// Renders a line of kubectl's output, as a link if it names an object.
fn result_item(line: &AppliedLine, bus: &Bus) -> Html {
    let Some(key) = line.key.clone() else { return html! { <li>{ &line.text }</li> } };
    let onclick = bus.act.reform(move |_: MouseEvent| Action::Select(Some(key.clone())));
    html! { <li><button type="button" class="link" {onclick}>{ &line.text }</button></li> }
}

/// Returns interface text for the script, which replaces the placeholders itself. It asks for each
/// message once per language, so leaking the ID costs little.
fn message(id: String) -> String {
    let message = i18n::Message::new(&crate::CATALOG, id.leak());
    message.format(&[("name", &"{name}"), ("line", &"{line}"), ("column", &"{column}")])
}

/// Returns a click handler that opens a Markdown file of the current run as a tutorial.
pub fn read_as_tutorial(bus: &Bus, path: String) -> Callback<MouseEvent> {
    bus.callback(move |bus, _| {
        bus.act.emit(Action::Navigation(NavigationAction::ReadHere));
        bus.send.emit(Command::Tutorial(TutorialCommand::Open(path.clone())));
    })
}

/// Returns a click handler that sends a file command and shows the editor.
pub fn edit_file(bus: &Bus, command: FileCommand) -> Callback<MouseEvent> {
    bus.callback(move |bus, _| {
        bus.send.emit(Command::Files(command.clone()));
        bus.act.emit(Action::Layout(LayoutAction::Reveal(Tab::Files)));
    })
}
