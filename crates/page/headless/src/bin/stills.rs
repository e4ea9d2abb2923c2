//! Renders the files that the site shows without the simulator, for `web/tools/stills.js`: the
//! guide's pages, the previews of scenes and lessons, and the still images of embedded figures.
//!
//! This binary must not run a cluster: linking the simulator takes minutes in a release build, and
//! the worker already has it.

use std::rc::Rc;

use course::guide::{self, Guide};
use diagram::still::{self, PHONE, PROJECTOR, SceneStills, Simulator, Viewer};
use diagram::{Board, STYLE, Size, svg, whole};
use protocol::{
    Command, FIRST_OWN_SCENE, Message, PredictionRole, ROWS, SCENES, SceneOutline, View, ViewFrame,
};
use scenario::{Scenario, Scene, catalog};
use serde_json::{Value, json};
use serde_wasm_bindgen::{Error, from_value, to_value};
use wasm_bindgen::prelude::{JsValue, wasm_bindgen};

/// The size of an embedded diagram, without the timeline bar and the summary line.
const EMBED_SIZE: Size = Size { w: 720.0, h: 324.0 };
/// The same for an embedded scene.
const EMBED_SCENE_SIZE: Size = Size { w: 720.0, h: 384.0 };
/// How many of its last characters identify a story's link.
const LINK_END_CHARS: usize = 16;

fn main() {}

#[wasm_bindgen]
extern "C" {
    #[wasm_bindgen(js_namespace = stillsHost, js_name = readData)]
    fn read_data(name: &str) -> Option<String>;

    #[wasm_bindgen(js_namespace = stillsHost, js_name = writeFile)]
    fn write_file(path: &str, text: &str);

    #[wasm_bindgen(js_namespace = stillsHost, js_name = send)]
    fn send_to_worker(command: JsValue) -> JsValue;

    #[wasm_bindgen(js_namespace = stillsHost, js_name = pass)]
    fn run_worker(duration_ms: f64) -> JsValue;
}

/// The script's current worker.
struct Worker;

impl Simulator for Worker {
    fn send(&mut self, command: Command) -> Result<Vec<Message>, String> {
        to_value(&command)
            .map(send_to_worker)
            .and_then(from_value)
            .map_err(|error| error.to_string())
    }

    fn pass(&mut self, duration_ms: f64) -> Result<Vec<Message>, String> {
        from_value(run_worker(duration_ms)).map_err(|error| error.to_string())
    }
}

/// Writes the files, each at its path in the site.
#[wasm_bindgen]
pub struct Renderer {
    /// The lecture's scenes, followed by the guide's stories.
    scenes: Vec<Scene>,
}

#[wasm_bindgen]
impl Renderer {
    /// Reads the data files and the scenes. `stories` has the names of the guide's stories.
    #[wasm_bindgen(constructor)]
    pub fn new(stories: Vec<String>) -> Result<Renderer, String> {
        assets::fetch_with(read_data);
        lessons::fetch_with(read_data);
        assets::provide(&read_data("startup.txt").ok_or("the startup data is missing")?)?;

        let mut scenes = Vec::new();
        for (index, name) in SCENES.iter().enumerate() {
            let text = lessons::scene(index).unwrap_or_default();
            scenes.push(Scene::parse(&text).map_err(|error| format!("scene {name}: {error}"))?);
        }
        for name in stories {
            let text = read_data(&format!("guide/{name}")).unwrap_or_default();
            scenes.push(Scene::parse(&text).map_err(|error| format!("story {name}: {error}"))?);
        }
        Ok(Renderer { scenes })
    }

    /// Writes the files that all scenes share.
    pub fn shared(&self) {
        write_file("stills/scenes.json", &json!(SCENES).to_string());
        write_file("stills/stories.json", &self.link_ends().to_string());
        write_file("stills/style.css", &still::style());
        write_file("guide/stills.css", &still::style());
    }

    /// Returns the end of each story's link by the story's name, so that the loader recognizes it.
    fn link_ends(&self) -> Value {
        let ends = self.scenes[SCENES.len()..].iter().filter_map(|scene| {
            let link = scene.link()?;
            Some((scene.scenario.name.to_string(), link[link.len() - LINK_END_CHARS..].to_owned()))
        });
        Value::from_iter(ends)
    }

    /// Plays the story with this index among the stories, and writes its page and its link. The opening
    /// story also illustrates the contents page.
    pub fn story(&self, index: usize) -> Result<(), String> {
        let index = SCENES.len() + index;
        let scene = &self.scenes[index];
        let mut worker = Worker;
        let mut viewer = Viewer::new(&mut worker);
        viewer.send(Command::UseScenes(vec![scene.text.to_string()]))?;
        let stills = viewer.play(FIRST_OWN_SCENE, &scene.outline, false)?;

        let guide = Guide::built_in(&self.scenes);
        let link = guide.story_link(index).ok_or("it's too large for a link, or has no goals")?;
        for (path, text) in [guide.chapter(index, &stills), link] {
            write_file(&path, &text);
        }
        if *scene.scenario.name == *protocol::STORY {
            let (path, page) = guide.contents(Some(&stills));
            write_file(&path, &page);
        }
        Ok(())
    }

    /// Plays a scene, and writes its previews, its chapter and the image of its embedded figure.
    pub fn scene(&self, index: usize) -> Result<(), String> {
        let name = SCENES[index];
        let Scene { outline, chapter, .. } = &self.scenes[index];
        let stills = Viewer::new(&mut Worker).play(index, outline, chapter.task.is_some())?;

        for (layout, pane) in [("wide", PROJECTOR), ("narrow", PHONE)] {
            write_file(&format!("stills/{name}.{layout}.json"), &preview(outline, &stills, pane));
        }

        let guide = Guide::built_in(&self.scenes);
        if guide.has_chapter(index) {
            let (path, page) = guide.chapter(index, &stills);
            write_file(&path, &page);
        }

        let still = &stills.stages[outline.steps[0].stages.len() - 1];
        let image = still.image(EMBED_SCENE_SIZE);
        write_image(&format!("scene/{}-{name}", index + 1), &image, still.view, &still.sentence());
        Ok(())
    }

    /// Writes the text of a lesson's steps, unless it differs from student to student.
    pub fn lesson(&self, name: &str) -> Result<(), String> {
        let file = catalog::text(name).unwrap_or_default();
        let lesson = Rc::new(Scenario::parse(&file).map_err(|error| error.to_string())?);
        let steps = guide::lesson_steps(&lesson, &file);
        if steps.is_empty() {
            return Ok(());
        }

        let preview =
            json!({"title": lesson.title.as_str(), "count": lesson.steps.len(), "steps": steps});
        write_file(&format!("stills/lesson-{name}.json"), &preview.to_string());
        Ok(())
    }

    /// Writes the image of a [`View`] after an array of [`ViewFrame`]s, unless the diagram is empty.
    pub fn image(&self, name: &str, view: JsValue, frames: JsValue) -> Result<(), Error> {
        let view: View = from_value(view)?;
        let mut board = Board::default();
        for frame in from_value::<Vec<ViewFrame>>(frames)? {
            board.apply(&frame);
        }

        if !board.is_empty() || !board.grid.blocks.is_empty() {
            let scene = whole(view, &board, EMBED_SIZE).0.still(&board.pulses);
            write_image(name, &svg(&scene, &board.answer, STYLE), view, &board.answer.text);
        }
        Ok(())
    }
}

/// Returns the JSON from which the page shows a scene until its cluster runs.
fn preview(outline: &SceneOutline, stills: &SceneStills, pane: Size) -> String {
    let mut remaining = stills.stages.iter();
    let mut drawings = String::new();
    let mut steps = Vec::new();

    for step in &outline.steps {
        let mut stages = Vec::new();
        for (stage, still) in step.stages.iter().zip(&mut remaining) {
            let drawing = still.lecture_html(pane);
            drawings += &drawing;
            let prediction = stage.prediction.map(|role| match role {
                PredictionRole::Ask => "ask",
                PredictionRole::Answer => "answer",
            });
            stages.push(json!({
                "sentence": still::sentence_html(stage),
                "prediction": prediction,
                "still": drawing,
                "command": still.command_html(),
            }));
        }
        steps.push(json!({"name": step.name, "failure": step.is_failure, "stages": stages}));
    }

    let choices = outline.choices.iter();
    let choices = choices.map(|it| json!({"text": it.text, "why": it.why, "right": it.is_right}));
    let preview = json!({
        "title": outline.title,
        "choices": Vec::from_iter(choices),
        "width": pane.w,
        "height": pane.h,
        "symbols": still::symbols(&drawings),
        "steps": steps,
    });
    preview.to_string()
}

/// Writes an embedded figure's image, and a line with its name, diagram and summary beside it.
fn write_image(name: &str, image: &str, view: View, summary: &str) {
    let path = format!("embed/still/{}", name.replace('/', "-"));
    write_file(&format!("{path}.svg"), &still::for_article(image));
    write_file(&format!("{path}.txt"), &format!("{name}\t{}\t{summary}\n", view.row().name));
}

/// Returns the name and the [`View`] of each diagram.
#[wasm_bindgen]
pub fn diagrams() -> Result<JsValue, Error> {
    to_value(&ROWS.iter().map(|row| (row.name, row.view)).collect::<Vec<_>>())
}

/// Returns the names of the lecture's scenes, in order.
#[wasm_bindgen]
pub fn scenes() -> Vec<String> {
    SCENES.iter().map(ToString::to_string).collect()
}

/// Returns the names of the lessons and incidents, once there is a [`Renderer`].
#[wasm_bindgen(js_name = lessonNames)]
pub fn lesson_names() -> Vec<String> {
    catalog::names().map(ToString::to_string).collect()
}
