//! Reads the text that makes a scene a chapter of a guide.

use protocol::{SCENE, SceneAddress, SceneOutline};

use super::{Scene, SceneTask, goal, stage};
use crate::read::Fields;

/// The longest title, and the longest name of a lesson.
const TITLE_CHARS_MAX: usize = 200;
/// The longest text that may have several paragraphs.
const PROSE_CHARS_MAX: usize = 8_000;

/// What a guide says around a scene's stages. A text that the file leaves out is empty.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Chapter {
    /// The title, by default the scene's.
    pub title: String,
    /// One plain sentence, for the contents page and link previews.
    pub summary: String,
    /// The Markdown before the first passage.
    pub intro: String,
    /// The Markdown between the last passage and the task.
    pub outro: String,
    /// The name of the lesson that practices the topic.
    pub lesson: String,
    /// What the reader is asked to do.
    pub task: Option<SceneTask>,
}

impl Scene {
    /// Returns the passage of the stage with this index in [`Scene::steps`], as standard Markdown.
    pub fn passage(&self, index: usize) -> String {
        self.steps.get(index).map(|step| self.markdown(index, &step.passage)).unwrap_or_default()
    }

    /// Returns a text of the stage with this index in [`Scene::steps`], as standard Markdown.
    ///
    /// A part that the stage's sentence names too becomes `[words](#part-N)`, where `N` is the
    /// number of its color. Any other part becomes plain words.
    pub fn markdown(&self, index: usize, text: &str) -> String {
        let Some((_, outline)) = self.stages(0).nth(index) else { return String::new() };
        let mut rest = text;
        let mut markdown = String::new();

        while let Some((before, after)) = rest.split_once("](") {
            let is_code = (markdown.matches('`').count() + before.matches('`').count()) % 2 == 1;
            let is_link =
                ["https://", "http://", ".", "/", "#"].iter().any(|it| after.starts_with(*it));

            if !is_code
                && !is_link
                && let Some((before, words)) = before.rsplit_once('[')
                && let Some((parts, after)) = after.split_once(stage::outside_quotes(')'))
                && let Some(parts) = stage::parse_parts(&parts.replace('\n', " "))
            {
                let named = outline
                    .colored_phrases()
                    .find(|(phrase, _)| phrase.parts.iter().any(|part| parts.contains(part)));
                markdown.push_str(&match named {
                    Some((_, Some(color))) => format!("{before}[{words}](#part-{color})"),
                    _ => format!("{before}{words}"),
                });
                rest = after;
            } else {
                markdown.extend([before, "]("]);
                rest = after;
            }
        }
        markdown + rest
    }
}

/// Reads the `chapter` of a scene whose steps have been read.
pub(super) fn read(fields: Fields<'_>, scene: &SceneOutline) -> Chapter {
    let chapter = Chapter {
        title: read_text(&fields, "title", TITLE_CHARS_MAX),
        summary: read_text(&fields, "summary", Scene::TEXT_CHARS_MAX),
        intro: read_prose(&fields, "intro"),
        outro: read_prose(&fields, "outro"),
        lesson: read_text(&fields, "lesson", TITLE_CHARS_MAX),
        task: fields.object("task").map(|task| read_task(task, scene)),
    };
    if !chapter.lesson.chars().all(|c| c.is_alphanumeric() || "-_.".contains(c)) {
        fields.report_error("lesson", "\"lesson\" must be a lesson's name, such as service");
    }
    fields.finish();
    chapter
}

/// Reads an optional text that may have several paragraphs.
pub(super) fn read_prose(fields: &Fields<'_>, key: &'static str) -> String {
    read_text(fields, key, PROSE_CHARS_MAX)
}

pub(super) fn read_text(fields: &Fields<'_>, key: &'static str, chars_max: usize) -> String {
    let text = fields.text(key).unwrap_or_default();
    if text.trim().chars().count() > chars_max {
        fields.report_error(key, format!("{key:?} can have at most {chars_max} characters"));
        return String::new();
    }
    text.trim().to_owned()
}

fn read_task(fields: Fields<'_>, scene: &SceneOutline) -> SceneTask {
    if scene.is_story {
        fields.report_error("", "a scene whose stages have goals can't have a \"task\"");
    }

    let task = SceneTask {
        goal: goal::read(&fields),
        hint: read_prose(&fields, "hint"),
        stage: read_start(&fields, scene),
    };
    let message = "a task has no \"buttons\"; put a command in a code block of its \"text\"";
    fields.reject("buttons", message);
    goal::require_checks(&fields, "a task");
    fields.finish();
    task
}

/// Returns the index in [`Scene::steps`] of the stage that `from` names.
fn read_start(fields: &Fields<'_>, scene: &SceneOutline) -> usize {
    let stages_before =
        |step: usize| scene.steps[..step].iter().map(|step| step.stages.len()).sum::<usize>();

    let wanted = "an existing step or stage in quotes, such as \"2\" or \"2/3\"";
    let index = fields.typed("from", wanted, |value| {
        let text = value.as_str().filter(|text| text.ends_with(|c: char| c.is_ascii_digit()))?;
        let address = SceneAddress::parse(&format!("{SCENE}1/{text}"))?;
        let count = scene.steps.get(address.step)?.stages.len();
        let stage = if text.contains('/') { address.stage } else { count - 1 };
        (stage < count).then(|| stages_before(address.step) + stage)
    });
    index.unwrap_or(stages_before(scene.steps.len()).saturating_sub(1))
}
