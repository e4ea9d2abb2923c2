//! Writes the presses of a chapter's slides as one live scene, with a step for each slide and a stage
//! for each press. The scene itself chooses the diagrams, and keeps what the lecturer types.

mod files;

use api::Json;
use base::words::{excerpt, shell_quote};
use i18n::t;

use crate::Chapter;
use crate::commands::{self, Interaction};
use crate::files::{FileIndex, Files, ancestors, is_among};
use crate::presses::{Press, presses, scripts_in_notes};
use files::{below, copy_files, needed_files};

/// The fields of a scenario file that describe its cluster.
const CLUSTER_FIELDS: &str =
    "apiVersion cluster seed opens timeline manifests files images outside";
/// The longest sentence of a stage.
const SENTENCE_CHARS_MAX: usize = 160;
/// The most words of a command that name its step, and the length of the longest.
const NAME_WORDS_MAX: usize = 3;
const NAME_WORD_BYTES_MAX: usize = 12;

/// The scene that runs a chapter's commands.
pub struct CommandScene {
    /// The scene file.
    pub text: String,
    /// The unread files that the commands need. Download them and ask again.
    pub wanted: Vec<String>,
}

/// Returns the scene of a chapter's commands. `scenario` is the file of the cluster to run them on.
///
/// The first step runs nothing. It keeps what the lecturer types before the first slide with a command.
pub fn command_scene(chapter: &Chapter, files: &dyn Files, scenario: &str) -> CommandScene {
    let mut file = crate::front_matter::parse_yaml(scenario).unwrap_or_else(Json::object);
    // The reader's run may have begun as a lesson, of which only the cluster matters.
    file.fields_mut().retain(|(key, _)| is_among(key, CLUSTER_FIELDS));
    file.set("kind", "Scenario");
    file.entry("metadata").set("name", "slides");

    let mut slides: Vec<Vec<Stage<'_>>> = Vec::new();
    for slide in presses(chapter) {
        slides.push(slide.into_iter().map(|press| Stage { press, files: Vec::new() }).collect());
    }

    let index = FileIndex::new(files);
    let needed = needed_files(&mut slides, &scripts_in_notes(chapter), &chapter.folder, &index);
    // A scene's files are in its home directory, which stands for the innermost folder that has them all.
    let mut folders = std::iter::once(chapter.folder.as_str()).chain(ancestors(&chapter.folder));
    let home = folders.find(|folder| needed.iter().all(|path| below(folder, path).is_some()));
    let home = home.unwrap_or_default();
    let copied = copy_files(&needed, home, &index, &mut file);

    let mut setup = Vec::new();
    if let Some(folder) = below(home, &chapter.folder).filter(|folder| !folder.is_empty()) {
        setup.push(format!("mkdir -p {0} && cd {0}", shell_quote(folder)));
    }
    if let Some(first) = slides.iter_mut().flatten().next() {
        setup.append(&mut first.press.setup);
        first.press.setup = setup;
    }

    let start = Json::from_iter([Json::object()]);
    let mut steps = vec![step(t!("course-scene-start"), t!("course-scene-start-text"), start)];
    for stages in &slides {
        let list = stages.iter().map(|stage| stage.to_json(&copied)).collect();
        steps.push(step(&step_name(stages), t!("course-scene-commands-text"), list));
    }
    file.entry("scene").set("live", true);
    file.entry("scene").set("steps", steps);
    file.entry("metadata").set("title", chapter.title.as_str());
    CommandScene { text: manifest::to_yaml(&file), wanted: index.wanted() }
}

fn step(name: &str, text: &str, stages: Json) -> Json {
    let mut step = Json::object();
    step.set("name", name);
    step.set("text", text);
    step.set("stages", stages);
    step
}

/// Names a step after the start of its first command, such as `kubectl get pods`.
///
/// The slide's heading isn't used, because a link to the scene has none of the slides' text.
fn step_name(stages: &[Stage<'_>]) -> String {
    let words =
        stages.first().map(|stage| commands::words(&stage.press.command)).unwrap_or_default();
    let is_plain = |word: &&str| {
        word.len() <= NAME_WORD_BYTES_MAX
            && word.bytes().all(|byte| byte.is_ascii_lowercase() || byte.is_ascii_digit())
    };

    let words: Vec<&str> = words.into_iter().take_while(is_plain).take(NAME_WORDS_MAX).collect();
    if words.is_empty() { t!("course-scene-commands").into() } else { words.join(" ") }
}

/// A press in the scene.
struct Stage<'a> {
    press: Press<'a>,
    /// The course's files that the command names, by themselves or by their folder.
    files: Vec<&'a str>,
}

impl Stage<'_> {
    fn to_json(&self, copied: &[&str]) -> Json {
        let Press { setup, command, sentence, .. } = &self.press;
        let mut stage = Json::object();
        let left_out = self.files.iter().copied().find(|path| !copied.contains(path));
        let warning = left_out.map(|path| t!("course-scene-file-left-out", path));
        if let Some(sentence) = warning.as_ref().or(sentence.as_ref()) {
            stage.set("text", excerpt(&scenario::plain_sentence(sentence), SENTENCE_CHARS_MAX));
        }

        let mut run = Vec::new();
        if !setup.is_empty() {
            run.push(Json::from(setup.join("\n")));
        }
        run.push(Json::from(command.as_str()));
        stage.set("run", run);
        stage.set("output", true);

        // A fixed duration leaves the command running, for the later ones that use its port.
        if commands::interaction(command) == Some(Interaction::Tunnel) {
            stage.set("duration", "3s");
        }
        stage
    }
}
