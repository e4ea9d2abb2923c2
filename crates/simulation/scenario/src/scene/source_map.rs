//! Finds the lines of a scene file that a mistake or a stage belongs to.

use std::ops::Range;

use manifest::{FieldIndex, Position};

use super::{ReplyRole, SECTION, Scene, SceneGoal};

/// Something that is wrong with a scene, and that only playing it reveals.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct SceneMistake {
    /// What the author has to look at.
    pub place: ScenePlace,
    /// The problem and its fix, without the name of the step.
    pub message: String,
}

/// A part of a scene file.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum ScenePlace {
    /// The `scene` section as a whole.
    #[default]
    Scene,
    /// The cluster that the scene starts with.
    Setup,
    /// A field of the stage with this index in [`Scene::steps`].
    Stage(usize, SceneField),
    /// A field of the chapter's task.
    Task(SceneField),
}

/// A field of a stage or a task.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum SceneField {
    /// The stage or the task itself.
    Whole,
    /// The action with this index in `run`, `timeline` or `solution`.
    Action(usize),
    /// The check with this index.
    Check(usize),
    /// The check with this index in a stage's goal.
    GoalCheck(usize),
    /// The reply with this index in [`SceneGoal::replies`](super::SceneGoal::replies).
    Reply(usize),
    /// The entry with this index in the goal's `wrong`.
    WrongMove(usize),
    /// One of two futures, or its own check with this index.
    Future {
        /// Whether it's the side with the change.
        is_changed: bool,
        /// The index in the side's `checks`.
        check: Option<usize>,
    },
    /// The sentence.
    Text,
    /// The list `show`.
    Show,
    /// The entry with this index in `omit`.
    Omit(usize),
    /// The entry with this index in `handles`.
    Handle(usize),
    /// The text `point`.
    Point,
    /// The diagram's subject.
    Focus,
}

/// The positions of a scene's parts in its file.
pub struct SceneSourceMap<'a> {
    scene: &'a Scene,
    fields: FieldIndex,
}

impl Scene {
    /// Returns the positions of the scene's parts.
    pub fn source_map(&self) -> SceneSourceMap<'_> {
        let document = crate::file::single(&self.text, "a scene file");
        let fields = FieldIndex::new(document.expect("the scene was read from it"));
        SceneSourceMap { scene: self, fields }
    }
}

impl SceneSourceMap<'_> {
    /// Returns where a place is written. For a field that a stage inherits, that is in its step or
    /// in the scenario.
    pub fn position(&self, place: ScenePlace) -> Position {
        let candidates = match place {
            ScenePlace::Scene => vec![SECTION.to_owned()],
            ScenePlace::Setup => ["manifests", "cluster", SECTION].map(String::from).into(),
            ScenePlace::Stage(index, field) => {
                let (step, stage) = self.paths_of(index);
                let mut paths = field.paths_in(&stage, self.scene.steps[index].goal.as_ref());
                match field {
                    SceneField::Text | SceneField::Omit(_) | SceneField::Handle(_) => {
                        paths.extend(field.paths_in(&step, None));
                    }
                    SceneField::Focus => {
                        paths.extend(field.paths_in(&step, None));
                        paths.push("view.focus".into());
                    }
                    _ => {}
                }
                paths.extend([stage, step]);
                paths
            }
            ScenePlace::Task(field) => {
                let task = format!("{SECTION}.chapter.task");
                let goal = self.scene.chapter.task.as_ref().map(|task| &task.goal);
                let mut paths = field.paths_in(&task, goal);
                paths.push(task);
                paths
            }
        };
        self.first_of(&candidates)
    }

    /// Returns the 1-based lines that belong to the stage with this index in [`Scene::steps`].
    ///
    /// Every line belongs to one stage. A step's own fields belong to its first stage, and the lines
    /// before and after the steps to the scene's first and last stage.
    pub fn lines_of(&self, index: usize) -> Range<usize> {
        let is_last = index + 1 == self.scene.steps.len();
        let start = if index == 0 { 1 } else { self.first_line_of(index) };
        let end = if is_last {
            self.scene.text.lines().count() + 2
        } else {
            self.first_line_of(index + 1)
        };
        start..end
    }

    fn first_line_of(&self, index: usize) -> usize {
        let (step, stage) = self.paths_of(index);
        let starts_step = self.paths_of(index - 1).0 != step;
        self.first_of(&[if starts_step { step } else { stage }]).line
    }

    /// Returns the paths of a stage's step and of the stage. A step without `stages` is its own stage.
    fn paths_of(&self, index: usize) -> (String, String) {
        let (address, _) = self.scene.stages(0).nth(index).expect("the scene has this stage");
        let step = format!("{SECTION}.steps[{}]", address.step);

        let steps = self.fields.document().value.at(&[SECTION, "steps"]).map(api::Json::items);
        let stages = steps.unwrap_or_default()[address.step].get("stages");
        if stages.is_none_or(|stages| stages.items().is_empty()) {
            return (step.clone(), step);
        }
        let stage = format!("{step}.stages[{}]", address.stage);
        (step, stage)
    }

    /// Returns the position of the first of these paths that the file has, or else the file's start.
    fn first_of(&self, paths: &[String]) -> Position {
        let found = paths.iter().find_map(|path| self.fields.position(path));
        found.unwrap_or(Position { line: 1, column: 1 })
    }
}

impl SceneField {
    /// Returns the paths that the field can have in the stage or task at the path `owner`, which has
    /// this `goal`.
    fn paths_in(self, owner: &str, goal: Option<&SceneGoal>) -> Vec<String> {
        let paths = match self {
            SceneField::Whole => Vec::new(),
            SceneField::Action(index) => {
                // A single command needn't be in a list.
                let spellings = |key: &str| [format!("{key}[{index}]"), key.to_owned()];
                ["run", "timeline", "solution"].into_iter().flat_map(spellings).collect()
            }
            SceneField::Check(index) => vec![format!("checks[{index}]")],
            SceneField::GoalCheck(index) => vec![format!("goal.checks[{index}]"), "goal".into()],
            SceneField::Reply(index) => {
                let path = goal.map(|goal| reply_path(goal, index)).unwrap_or_default();
                vec![format!("goal.{path}"), path]
            }
            SceneField::WrongMove(index) => {
                vec![format!("goal.wrong[{index}]"), format!("wrong[{index}]")]
            }
            SceneField::Future { is_changed, check } => {
                let side = if is_changed { "futures.changed" } else { "futures.unchanged" };
                vec![check.map_or(side.into(), |index| format!("{side}.checks[{index}]"))]
            }
            SceneField::Text => vec!["text".into()],
            SceneField::Show => vec!["show".into()],
            SceneField::Omit(index) => vec![format!("omit[{index}]")],
            SceneField::Handle(index) => vec![format!("handles[{index}]")],
            SceneField::Point => vec!["point".into()],
            SceneField::Focus => vec!["view.focus".into()],
        };
        paths.iter().map(|path| format!("{owner}.{path}")).collect()
    }
}

/// Returns the path of a reply within its goal.
fn reply_path(goal: &SceneGoal, index: usize) -> String {
    let role = goal.replies[index].role;
    let key = match role {
        ReplyRole::Hint => "hints",
        ReplyRole::Failure => "failed",
        ReplyRole::Success => "success",
    };
    let position = goal.replies[..index].iter().filter(|reply| reply.role == role).count();
    format!("{key}[{position}]")
}
