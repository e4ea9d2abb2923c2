//! The built-in scenes and the user's own: their addresses, their text, and the commands that play them.

mod card;
mod goal;
mod link;
mod stage;

use std::fmt;
use std::ops::Range;

use serde::{Deserialize, Serialize};

use crate::{Micros, Subscription};
pub use card::{CardLine, CardSpace, StageCard};
pub use goal::{GoalOutline, GoalState, GoalStatus};
pub use stage::{HandleSelector, PartSelector, Phrase, PredictionRole, SceneChoice, StageOutline};

/// The URL fragment prefix of a scene.
pub const SCENE: &str = "#scene/";
/// Replaces [`SCENE`] to open the cluster at a stage's end in the playground.
pub const SCENE_CLUSTER: &str = "#cluster/";

/// The names of the lectures' scenes, in order. Names and numbers are both addresses, so neither may
/// change.
pub const SCENES: [&str; 28] = [
    "cluster",
    "api-server",
    "controller-manager",
    "scheduler",
    "cloud-controller-manager",
    "etcd",
    "kubelet",
    "kube-proxy",
    "labels",
    "pod",
    "deployment",
    "daemonset",
    "statefulset",
    "job",
    "service",
    "ingress",
    "configmap",
    "secret",
    "storage",
    "namespace",
    "containers",
    "manifests",
    "probes",
    "resources",
    "service-types",
    "autoscaling",
    "network-policy",
    "rbac",
];

/// The index of the first of the user's own scenes, which follow the built-in ones.
pub const FIRST_OWN_SCENE: usize = SCENES.len();

/// The indexes of the scenes of each lecture: "How Kubernetes works" and "Running an application".
pub const LECTURES: [Range<usize>; 2] = [0..20, 20..SCENES.len()];

/// The indexes of the first lecture's scenes that fit in an hour: the cluster, the API server, the
/// controller manager, the scheduler, labels, Pods, Deployments, Services and ConfigMaps.
pub const ONE_HOUR_SCENES: [usize; 9] = [0, 1, 2, 3, 8, 9, 10, 14, 16];

/// How long a lecturer is assumed to talk about one stage.
pub const SECONDS_PER_PRESS: usize = 30;

/// Estimates how many minutes a lecturer needs for this many stages.
pub fn minutes_to_present(presses: usize) -> usize {
    (presses * SECONDS_PER_PRESS).div_ceil(60)
}

/// The indexes of the scenes that each show one component of the cluster.
pub const COMPONENT_SCENES: Range<usize> = 1..8;

/// A stage of a scene. The indexes start at 0, and are written from 1: `#scene/9/2/3`.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct SceneAddress {
    /// The index in [`SCENES`], or from [`FIRST_OWN_SCENE`] on, one of the user's scenes.
    pub scene: usize,
    /// The index of the step.
    pub step: usize,
    /// The index of the stage within the step.
    #[serde(default)]
    pub stage: usize,
}

impl SceneAddress {
    /// Returns the first step of a scene.
    pub fn start_of(scene: usize) -> SceneAddress {
        SceneAddress { scene, step: 0, stage: 0 }
    }

    /// Returns the index of the scene with this number or name.
    pub fn find(number_or_name: &str) -> Option<usize> {
        match number_or_name.parse::<usize>() {
            Ok(number) => number.checked_sub(1).filter(|index| *index < SCENES.len()),
            Err(_) => SCENES.iter().position(|name| name.eq_ignore_ascii_case(number_or_name)),
        }
    }

    /// Parses a URL fragment. Returns `None` unless it names a scene. The step need not exist.
    pub fn parse(fragment: &str) -> Option<SceneAddress> {
        // An address is often copied with the punctuation of its sentence.
        let path = fragment.strip_prefix(SCENE)?.trim_end_matches(|c: char| !c.is_alphanumeric());
        let (scene, rest) = path.split_once('/').unwrap_or((path, "1"));
        let (step, stage) = rest.split_once('/').unwrap_or((rest, "1"));

        let index = |number: &str| number.parse::<usize>().ok()?.checked_sub(1);
        let scene = SceneAddress::find(scene)?;
        Some(SceneAddress { scene, step: index(step)?, stage: index(stage)? })
    }
}

impl fmt::Display for SceneAddress {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{SCENE}{}", self.scene + 1)?;
        match (self.step, self.stage) {
            (0, 0) => Ok(()),
            (step, 0) => write!(f, "/{}", step + 1),
            (step, stage) => write!(f, "/{}/{}", step + 1, stage + 1),
        }
    }
}

/// A command for the lecture. Opening a stage discards the user's changes, unless their scene
/// [is live](SceneOutline::is_live). In a [story](SceneOutline::is_story), a later stage continues
/// the run, and an earlier one turns it back to where that stage opened.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum SceneCommand {
    /// Plays a stage from its start.
    Play(SceneAddress),
    /// Opens a stage at its end.
    Restore(SceneAddress),
    /// Like `Play`, but also discards the changes that a live scene has kept in this stage's step.
    Reset(SceneAddress),
    /// Starts the task of the scene with this index, or starts it again. The clock keeps running.
    Task(usize),
    /// Like `Task`, but continues where the user left the task, if they had begun it.
    ResumeTask(usize),
    /// Goes to a stage of a story, and does its goal for the reader.
    ShowMe(SceneAddress),
    /// Presses the button with this index in the goal of a story's stage, if that goal is open.
    Press(SceneAddress, usize),
    /// Asks for [`Message::Share`](crate::Message::Share) with a link to a story's run, which plays
    /// from where this stage opened.
    ReplayLink(SceneAddress),
    /// Asks for [`SceneMessage::Outline`] with the text of the scene with this index, without
    /// opening that scene.
    Outline(usize),
    /// Asks for [`SceneMessage::File`] of the scene with this index.
    File(usize),
    /// Has the worker prepare each next scene from now on, because the whole page is downloaded.
    Preload,
}

impl SceneCommand {
    /// Returns the stage that the command opens, if it names one.
    pub fn address(self) -> Option<SceneAddress> {
        match self {
            SceneCommand::Play(address)
            | SceneCommand::Restore(address)
            | SceneCommand::Reset(address) => Some(address),
            _ => None,
        }
    }
}

/// A message about the lecture.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub enum SceneMessage {
    /// All scenes, in order. Those that haven't been downloaded are [blank](SceneOutline::is_blank).
    /// Sent on request, when a downloaded scene opens, and when the user's scenes have changed.
    Outline(Vec<SceneOutline>),
    /// The next run is a scene file that wasn't opened by its address. Holds that address.
    Redirected(String),
    /// The file of a scene, as it was written.
    File {
        /// The scene's index.
        scene: usize,
        /// The file's contents.
        text: String,
        /// The 1-based line of the open stage, if that belongs to this scene.
        line: Option<u32>,
    },
    /// The times of a stage that is about to open, which replace those in its outline. The outline
    /// can't know how long the cluster takes to settle.
    Timed {
        /// The stage.
        address: SceneAddress,
        /// Its [`StageOutline::start`].
        start: Micros,
        /// Its [`StageOutline::end`].
        end: Micros,
    },
    /// The current run has moved on to another stage, whose status is the default. A stage that
    /// needs a new run is announced by [`Message::Ready`](crate::Message::Ready) instead.
    Continued {
        /// The stage.
        address: SceneAddress,
        /// Its diagram.
        show: Option<Subscription>,
    },
    /// The stage has started a terminal command.
    Ran {
        /// The ID of the command's output. No command of the page has it.
        id: u32,
        /// The command.
        line: String,
    },
    /// The state of the open stage has changed.
    Status(SceneStatus),
    /// A goal of the open scene has opened or changed.
    Goal(GoalStatus),
}

/// The state of the open stage.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct SceneStatus {
    /// The length of the wait that the clock is skipping.
    pub skipping: Option<Micros>,
    /// Whether the stage has reached its end. In a story, whether the reader can act in the stage
    /// that they have gone to.
    pub is_finished: bool,
    /// Whether the user has changed the cluster, so that the stage's sentence may be false.
    pub is_improvised: bool,
    /// Whether the clock has passed the stage's end, so that the next stage turns it back.
    pub has_run_on: bool,
    /// The state of the scene's task, if that is open. It counts as an improvisation on its stage.
    pub task: Option<TaskState>,
}

/// The state of a scene's task.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum TaskState {
    /// Its checks haven't passed yet.
    Open,
    /// They have passed. Later changes to the cluster don't undo that.
    Passed,
}

/// The text of a scene.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct SceneOutline {
    /// The title.
    pub title: String,
    /// The title of the part of the lecture that it belongs to.
    pub group: String,
    /// The speaker notes: paragraphs, with code in backticks.
    pub notes: String,
    /// A question to ask the audience.
    pub question: String,
    /// The answer to that question.
    pub answer: String,
    /// The answers that the audience chooses from. May be empty.
    pub choices: Vec<SceneChoice>,
    /// The HTTP or HTTPS address of a page about the topic. May be empty.
    pub docs: String,
    /// The URL fragment of a link that opens one of the user's scenes, with its `#`. Empty for a
    /// built-in scene, an invalid file, or one that is too long for a link.
    pub link: String,
    /// Why the file is invalid, or empty. An invalid scene has one step with one empty stage.
    pub error: String,
    /// Whether the user's changes become part of the stage in which they are made.
    pub is_live: bool,
    /// Whether its stages have goals, so that it's one run whose course the reader decides.
    pub is_story: bool,
    /// The steps.
    pub steps: Vec<StepOutline>,
}

impl SceneOutline {
    /// Returns whether the steps and stages have no text yet.
    pub fn is_blank(&self) -> bool {
        self.error.is_empty() && self.steps.iter().all(|step| step.name.is_empty())
    }

    /// Returns the number of stages in all steps, each of which takes one press.
    pub fn stage_count(&self) -> usize {
        self.steps.iter().map(|step| step.stages.len()).sum()
    }
}

/// The text of a step.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct StepOutline {
    /// A label of one or two words.
    pub name: String,
    /// The sentence that sums it up.
    pub text: String,
    /// Whether it shows the scene's failure.
    pub is_failure: bool,
    /// The stages, of which there is at least one.
    pub stages: Vec<StageOutline>,
}

#[cfg(test)]
mod tests {
    use super::*;

    #[track_caller]
    fn check(fragment: &str, expected: Option<&str>) {
        assert_eq!(SceneAddress::parse(fragment).map(|it| it.to_string()).as_deref(), expected);
    }

    #[test]
    fn an_address_has_a_number_or_a_name() {
        check("#scene/1", Some("#scene/1"));
        check("#scene/20/3", Some("#scene/20/3"));
        check("#scene/rbac/1/2", Some("#scene/28/1/2"));
        check("#scene/9/2/1", Some("#scene/9/2"));
        check("#scene/DaemonSet/1", Some("#scene/12"));
    }

    #[test]
    fn punctuation_after_an_address_is_ignored() {
        check("#scene/9/", Some("#scene/9"));
        check("#scene/9).", Some("#scene/9"));
    }

    #[test]
    fn other_fragments_name_no_scene() {
        for fragment in ["#scene/0", "#scene/29", "#scene/", "#scene/9/0", "#scene/x", "#lesson/9"]
        {
            check(fragment, None);
        }
    }
}
