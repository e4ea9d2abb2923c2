//! What the user can do with a scene's file: edit a copy, and copy its link or its embed code.

use std::rc::Rc;

use i18n::t;
use protocol::{Command, SceneCommand, SceneOutline};
use yew::prelude::*;

use crate::gate;
use crate::operations::open_run;
use crate::operations::scene_link::{copy, scene_url};
use crate::page::{Action, Bus, LectureState, Page, Picture, SceneCopy};
use crate::places::share::embed_code;
use crate::platform::deferred;
use crate::runs::location::here;

/// Returns a click handler that asks the worker for the file of the scene with this index.
pub fn on_edit_copy(scene: usize, bus: &Bus) -> Callback<MouseEvent> {
    bus.send.reform(move |_| Command::Scene(SceneCommand::File(scene)))
}

/// Properties of [`OpenCopy`].
#[derive(Clone, PartialEq, Properties)]
pub struct OpenCopyProps {
    pub copy: SceneCopy,
    /// Whether the scene plays on a slide of the user's notes.
    pub is_from_notes: bool,
}

/// Opens a scene's file in the editor, and renders nothing. The copy of a slide's scene opens beside its
/// notes. Any other gets a new run, and the user's own run stays saved.
#[component]
pub fn OpenCopy(props: &OpenCopyProps) -> Html {
    let bus = use_context::<Bus>().expect("the app provides the bus");
    let is_from_notes = props.is_from_notes;
    use_effect_with(props.copy.clone(), move |copy| {
        bus.visit.emit(None);
        if !is_from_notes {
            open_run::open_new_run(&bus);
        }
        bus.act.emit(Action::EditSceneCopy(copy.clone()));
    });
    Html::default()
}

/// Returns a click handler that copies the URL of the current slide's scene, which has this share link.
pub fn on_copy_link(link: &str, lecture: &LectureState, bus: &Bus) -> Callback<MouseEvent> {
    let (link, bus) = (link.to_owned(), bus.clone());
    let step = first_step(lecture);
    Callback::from(move |_| {
        copy(&link, step, scene_url, t!("present-scene-link-copied"), &bus.send, &bus.act);
    })
}

/// Like [`on_copy_link`], for the embed code, which has a picture of the stage on screen.
pub fn on_copy_embed_code(link: &str, page: &Page, bus: &Bus) -> Callback<MouseEvent> {
    let lecture = &page.present.lecture;
    let embed = OwnEmbed {
        link: link.to_owned(),
        step: first_step(lecture),
        scenes: lecture.scenes.clone(),
        scene: lecture.slide().and_then(|slide| slide.scene).unwrap_or_default(),
        picture: page.picture(),
        bus: bus.clone(),
    };
    Callback::from(move |_| embed.clone().copy())
}

/// What the embed code of one of the user's scenes is made from.
#[derive(Clone)]
struct OwnEmbed {
    link: String,
    step: usize,
    scenes: Rc<Vec<SceneOutline>>,
    /// The scene's index in `scenes`.
    scene: usize,
    picture: Picture,
    bus: Bus,
}

impl OwnEmbed {
    /// Copies the code, once both the picture and the link may leave.
    fn copy(self) {
        // A scene doesn't otherwise need the code that writes SVG files.
        let draw = || deferred::REST.run(|| embed_code::scene_preview(&self.picture));
        let Some(preview) = deferred::attempt(draw) else {
            return deferred::when_loaded(move || self.copy());
        };

        let OwnEmbed { link, step, scenes, scene, bus, .. } = self;
        gate::pass(&bus.send.clone(), preview, move |preview| {
            let scenes = scenes.clone();
            let code = move |address: &str| {
                embed_code::own_scene_code(&here(), address, &scenes[scene], &preview)
            };
            copy(&link, step, code, t!("present-embed-copied"), &bus.send, &bus.act);
        });
    }
}

/// Returns the index in its scene of the first step that the current slide plays.
fn first_step(lecture: &LectureState) -> usize {
    lecture.slide().and_then(|slide| slide.steps.first().copied()).unwrap_or_default()
}
