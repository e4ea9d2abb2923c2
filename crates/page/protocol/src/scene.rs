//! The built-in lecture: its scenes, their addresses, and the commands that play them.

use std::fmt;

use serde::{Deserialize, Serialize};

use crate::Micros;

/// The URL fragment prefix of a scene.
pub const SCENE: &str = "#scene/";

/// The names of the lecture's scenes, in order. Names and numbers are both addresses, so neither may
/// change.
pub const SCENES: [&str; 20] = [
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
];

/// The indexes of the scenes that each show one component of the cluster.
pub const COMPONENT_SCENES: std::ops::Range<usize> = 1..8;

/// A step of a scene. Both indexes start at 0, and are written from 1: `#scene/9/2`.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct SceneAddress {
    /// The index in [`SCENES`].
    pub scene: usize,
    /// The index of the step.
    pub step: usize,
}

impl SceneAddress {
    /// Returns the first step of a scene.
    pub fn start_of(scene: usize) -> SceneAddress {
        SceneAddress { scene, step: 0 }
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
        let (scene, step) = path.split_once('/').unwrap_or((path, "1"));

        let step = step.parse::<usize>().ok()?.checked_sub(1)?;
        Some(SceneAddress { scene: SceneAddress::find(scene)?, step })
    }
}

impl fmt::Display for SceneAddress {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{SCENE}{}", self.scene + 1)?;
        match self.step {
            0 => Ok(()),
            step => write!(f, "/{}", step + 1),
        }
    }
}

/// A command for the lecture. Opening a step replaces the run, with all changes that the user made.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum SceneCommand {
    /// Plays a step from its start.
    Play(SceneAddress),
    /// Opens a step at its end.
    Restore(SceneAddress),
    /// Asks for [`SceneMessage::Outline`], without opening a scene.
    Outline,
}

/// A message about the lecture.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum SceneMessage {
    /// The text of all scenes, in order. Sent on request, and with a worker's first scene.
    Outline(Vec<SceneOutline>),
    /// The step has started a terminal command.
    Ran {
        /// The ID of the command's output. No command of the page has it.
        id: u32,
        /// The command.
        line: String,
    },
    /// The state of the open step has changed.
    Status(SceneStatus),
}

/// The state of the open step.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct SceneStatus {
    /// The length of the wait that the clock is skipping.
    pub skipping: Option<Micros>,
    /// Whether the step has reached its end.
    pub is_finished: bool,
    /// Whether the user has changed the cluster, so that the step's sentence may be false.
    pub is_improvised: bool,
}

/// The text of a scene.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct SceneOutline {
    /// The title.
    pub title: String,
    /// The title of the part of the lecture that it belongs to.
    pub group: String,
    /// The estimated time to present it.
    pub minutes: u32,
    /// The speaker notes: paragraphs, with code in backticks.
    pub notes: String,
    /// A question to ask the audience.
    pub question: String,
    /// The answer to that question.
    pub answer: String,
    /// The topic's page on kubernetes.io.
    pub docs: String,
    /// The steps.
    pub steps: Vec<StepOutline>,
}

/// The text of a step.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct StepOutline {
    /// A label of one or two words.
    pub name: String,
    /// The sentence shown above the diagram.
    pub text: String,
    /// Whether it shows the scene's failure.
    pub is_failure: bool,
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
        check("#scene/DaemonSet/1", Some("#scene/12"));
    }

    #[test]
    fn punctuation_after_an_address_is_ignored() {
        check("#scene/9/", Some("#scene/9"));
        check("#scene/9).", Some("#scene/9"));
    }

    #[test]
    fn other_fragments_name_no_scene() {
        for fragment in ["#scene/0", "#scene/21", "#scene/", "#scene/9/0", "#scene/x", "#lesson/9"]
        {
            check(fragment, None);
        }
    }
}
