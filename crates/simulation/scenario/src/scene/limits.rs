//! The limits on what a scene may do. Anyone may have written it, and a worker can do nothing else
//! while it measures one. `docs/reference/limits.md` states these numbers.
//!
//! A cluster that exceeds them is discarded, so no run depends on the meter. A scene's commands also
//! get no downloads, no editor and no files but those in the scene file.

use base::meter::{self, Usage};

use super::Scene;

const NODES_MAX: usize = 2_000;
const OBJECTS_MAX: u64 = 50_000;
const OUTPUT_BYTES_MAX: u64 = 8 << 20;
const STORED_BYTES_MAX: u64 = 128 << 20;
/// The most work, in simulator events.
const WORK_MAX: u64 = 5_000_000;

/// How much of each other kind of work takes about as long as one event.
const INSTRUCTIONS_PER_EVENT: u64 = 4;
const STEPS_PER_EVENT: u64 = 30;
const TEXT_BYTES_PER_EVENT: u64 = 64;
const REQUEST_BYTES_PER_EVENT: u64 = 32;
const FUEL_PER_EVENT: u64 = 80;
const EVENTS_PER_REQUEST: u64 = 10;

/// The part of a scene that is being played.
#[derive(Clone, Copy)]
pub(super) enum Part {
    /// Everything before the first step.
    Setup,
    /// The stage with this index in [`Scene::steps`].
    Stage(usize),
    Task,
}

/// What a scene has used of its limits, in one pass through it.
#[derive(Default)]
pub(super) struct Budget {
    pub usage: Usage,
}

impl Budget {
    /// Calls `play`, which is cut short if the scene exceeds a limit. The error then names `part`.
    pub fn spend<T>(
        &mut self,
        scene: &Scene,
        part: Part,
        play: impl FnOnce() -> Result<T, String>,
    ) -> Result<T, String> {
        // All nodes start before the first event, where the meter could stop them.
        let cluster = &scene.scenario.cluster;
        let group_nodes: usize = cluster.groups.iter().map(|group| group.nodes).sum();
        if cluster.nodes as usize + group_nodes > NODES_MAX {
            return Err(Limit::Nodes.refusal(scene, part));
        }

        self.measure(play).map_err(|limit| limit.refusal(scene, part))?
    }

    fn measure<T>(&mut self, simulate: impl FnOnce() -> T) -> Result<T, Limit> {
        let result = meter::measure(&mut self.usage, |usage| exceeded(usage).is_some(), simulate);
        exceeded(&self.usage).map_or(Ok(result), Err)
    }
}

/// Calls `simulate` with the limits of a scene. Returns `None` if one of them has cut it short.
pub fn within_scene_limits<T>(simulate: impl FnOnce() -> T) -> Option<T> {
    Budget::default().measure(simulate).ok()
}

enum Limit {
    Nodes,
    Objects,
    Output,
    Stored,
    Work,
}

fn exceeded(usage: &Usage) -> Option<Limit> {
    if usage.objects > OBJECTS_MAX {
        Some(Limit::Objects)
    } else if usage.output_bytes > OUTPUT_BYTES_MAX {
        Some(Limit::Output)
    } else if usage.stored_bytes > STORED_BYTES_MAX {
        Some(Limit::Stored)
    } else {
        (work(usage) > WORK_MAX).then_some(Limit::Work)
    }
}

fn work(usage: &Usage) -> u64 {
    usage.events
        + usage.requests * EVENTS_PER_REQUEST
        + usage.request_bytes / REQUEST_BYTES_PER_EVENT
        + usage.instructions / INSTRUCTIONS_PER_EVENT
        + usage.text_bytes / TEXT_BYTES_PER_EVENT
        + usage.steps / STEPS_PER_EVENT
        + usage.fuel / FUEL_PER_EVENT
}

impl Limit {
    fn refusal(&self, scene: &Scene, part: Part) -> String {
        let (limit, advice) = match self {
            Limit::Nodes => (format!("of {NODES_MAX} nodes"), "use fewer"),
            Limit::Objects => (
                format!("of {OBJECTS_MAX} objects, including Events"),
                "use fewer replicas or nodes",
            ),
            Limit::Output => (
                format!("of {} MiB of terminal output", OUTPUT_BYTES_MAX >> 20),
                "shorten the output, for example with \"head\"",
            ),
            Limit::Stored => (
                format!("of {} MiB in files, logs, variables and objects", STORED_BYTES_MAX >> 20),
                "write less, or add a \"sleep\" to the loop that writes",
            ),
            Limit::Work => (
                "on simulated work".into(),
                "add a \"sleep\" to busy loops, or use fewer Pods or shorter durations",
            ),
        };
        format!("{} exceeds a scene's limit {limit}; {advice}", part.name(scene))
    }
}

impl Part {
    fn name(self, scene: &Scene) -> String {
        let index = match self {
            Part::Setup => return "the setup before step 1".into(),
            Part::Task => return "the task".into(),
            Part::Stage(index) => index,
        };
        let (address, _) = scene.stages(0).nth(index).expect("the scene has this stage");
        let step = &scene.outline.steps[address.step];

        let number = (address.step + 1).to_string();
        let mut name = format!("step {number}");
        if step.name != number {
            name.push_str(&format!(" ({})", step.name));
        }
        if step.stages.len() > 1 {
            name = format!("stage {} of {name}", address.stage + 1);
        }
        name
    }
}

#[cfg(test)]
mod tests;
