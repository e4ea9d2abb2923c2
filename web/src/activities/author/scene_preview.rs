//! The stage under the cursor of a scene file, in place of the cluster's diagram.
//!
//! A worker of its own plays the file, so that neither the user's cluster nor their typing waits for it.

use std::cell::Cell;
use std::rc::Rc;
use std::sync::Once;

use diagram::Size;
use gloo_timers::callback::Timeout;
use i18n::t;
use protocol::{ClassMessage, Command, Message, PreviewMessage, PreviewRequest};
use web_sys::Element;
use yew::prelude::*;

use crate::operations::job::run_job;
use crate::page::{Action, Bus, SceneCheck, ScenePreviewAction, ScenePreviewState};
use crate::platform::deferred;
use crate::platform::dom::use_size;
use crate::worker::handle::WorkerSlot;

/// How long the text and the pane have to stay unchanged before the file is played.
const PLAY_DELAY_MS: u32 = 400;
/// The smallest size that a picture is laid out for. A smaller pane scales it down.
const PANE_MIN: Size = Size { w: 320.0, h: 240.0 };

/// Properties of [`ScenePreview`].
#[derive(Clone, PartialEq, Properties)]
pub struct ScenePreviewProps {
    /// The file's text.
    pub text: AttrValue,
    /// Its pictures.
    pub state: Rc<ScenePreviewState>,
}

/// Renders the diagram's bar and the picture.
#[component]
pub fn ScenePreview(props: &ScenePreviewProps) -> Html {
    add_style();
    let bus = use_context::<Bus>().expect("the app provides the bus");
    let act = bus.act.reform(Action::ScenePreview);
    let frame = use_node_ref();
    let pane = *use_size(frame.clone(), false);
    use_playing(props, pane, &bus);

    let state = &props.state;
    let picture = state.picture.clone().unwrap_or_default();
    let markup = |html: &str| Html::from_html_unchecked(html.to_owned().into());
    let onclick = move |event: MouseEvent| {
        let shape = event.target_dyn_into::<Element>();
        if let Some(part) = shape.and_then(|shape| shape.get_attribute("data-part")) {
            act.emit(ScenePreviewAction::Clicked(part));
        }
    };

    html! {
        <>
            <div class="diagram-bar scene-preview-bar">
                <h2>{ t!("web-scene-preview") }</h2>
                <span>{ &picture.title }</span>
                <span class="quiet">{ note(state) }</span>
            </div>
            <section class="stage scene-preview" aria-label={t!("web-scene-preview")}>
                <p class="scene-preview-sentence"><span>{ markup(&picture.sentence) }</span></p>
                // The editor keeps the focus, and with it the selection.
                <div class="scene-preview-picture" ref={frame} {onclick} onmousedown={|event: MouseEvent| event.prevent_default()}>
                    { markup(&picture.drawing) }
                </div>
                <div class="scene-preview-command">{ markup(&picture.command) }</div>
            </section>
        </>
    }
}

fn add_style() {
    static STYLE: Once = Once::new();
    STYLE.call_once(|| {
        deferred::add_style(include_str!("../../../styles/stage-still.css"));
        deferred::add_style(include_str!("../../../styles/scene-preview.css"));
    });
}

/// Says what the picture is good for, or why it isn't up to date.
fn note(state: &ScenePreviewState) -> &'static str {
    match state.check {
        _ if state.is_current() => t!("web-scene-preview-click"),
        SceneCheck::Waiting | SceneCheck::Playing => t!("web-scene-preview-playing"),
        _ if state.picture.is_some() => t!("web-scene-preview-outdated"),
        _ => t!("web-scene-preview-none"),
    }
}

/// Plays the file shortly after it, the pane or the language has changed.
#[hook]
fn use_playing(props: &ScenePreviewProps, pane: Size, bus: &Bus) {
    let act = bus.act.reform(Action::ScenePreview);
    let player = use_memo((), move |()| Player::new(act));

    let (width, height) = (pane.w.max(PANE_MIN.w) as u32, pane.h.max(PANE_MIN.h) as u32);
    let inputs = (props.text.clone(), props.state.revision, width, height, bus.language.clone());
    {
        let player = player.clone();
        use_effect_with(inputs, move |(text, ..)| {
            player.cancel();
            let request = PreviewRequest { text: text.to_string(), width, height };
            let timer = Timeout::new(PLAY_DELAY_MS, move || player.play(request));
            move || drop(timer)
        });
    }
    use_effect_with((), move |()| move || player.end());
}

/// The worker that plays the file. It's kept for the next text, unless it's still busy with the last.
struct Player {
    worker: WorkerSlot,
    is_busy: Rc<Cell<bool>>,
    act: Callback<ScenePreviewAction>,
}

impl Player {
    fn new(act: Callback<ScenePreviewAction>) -> Player {
        Player { worker: WorkerSlot::default(), is_busy: Rc::default(), act }
    }

    fn play(&self, request: PreviewRequest) {
        self.is_busy.set(true);
        self.act.emit(ScenePreviewAction::Started);

        let command = Command::PreviewScene(request);
        if let Some(worker) = &*self.worker.borrow() {
            worker.sync_language();
            return worker.send(command);
        }

        let (is_busy, act) = (self.is_busy.clone(), self.act.clone());
        let hear = move |message| match message {
            Message::ScenePreview(message) => {
                is_busy.set(matches!(message, PreviewMessage::Stage(_)));
                act.emit(ScenePreviewAction::Answered(message));
                false
            }
            Message::Crashed { message: reason, .. }
            | Message::Class(ClassMessage::Failed(reason)) => {
                act.emit(ScenePreviewAction::Failed(reason));
                true
            }
            _ => false,
        };
        run_job(&self.worker, command, hear.into());
    }

    /// Stops playing. A busy worker reads no commands, so it has to end.
    fn cancel(&self) {
        if self.is_busy.replace(false) {
            self.end();
        }
    }

    fn end(&self) {
        // The handle owns the message handler that may be running, which has to return first.
        let worker = self.worker.take();
        Timeout::new(0, move || drop(worker)).forget();
    }
}
