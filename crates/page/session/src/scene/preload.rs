//! Starts the clusters of the next step and the next scene in the background, so that they open at
//! once.

use protocol::SceneAddress;

use super::{Lecture, scenes};
use crate::run::Run;

impl Lecture {
    /// Takes the run of a step, if it has been started.
    pub(super) fn take_preloaded(&mut self, address: SceneAddress) -> Option<Run> {
        let index = self.index_of(address)?;
        Some(self.preloaded.remove(index))
    }

    fn index_of(&self, address: SceneAddress) -> Option<usize> {
        self.preloaded.iter().position(|run| run.scene_address() == Some(address))
    }

    /// Works on the steps that may follow `open`, for one time slice. Returns whether work remains.
    pub(crate) fn preload_after(&mut self, open: SceneAddress, clock: &dyn Fn() -> f64) -> bool {
        let wanted = successors(open);
        self.preloaded.retain(|run| run.scene_address().is_some_and(|step| wanted.contains(&step)));

        let mut runs = self.preloaded.iter_mut();
        if let Some(run) = runs.find(|run| run.cluster.now() < run.preload_end()) {
            if !run.preload(clock) {
                run.cluster.run_until(run.preload_end());
            }
            run.drain();
            run.skip_frame();
            run.keep();
            return true;
        }

        let missing = wanted.into_iter().find(|address| self.index_of(*address).is_none());
        let Some(Ok(run)) = missing.map(Run::of_scene) else { return false };
        self.preloaded.push(run);
        true
    }
}

/// Returns the next step and the start of the next scene, if they exist.
fn successors(address: SceneAddress) -> Vec<SceneAddress> {
    let Ok(scenes) = scenes() else { return Vec::new() };
    let exists = |address: &SceneAddress| {
        scenes.get(address.scene).is_some_and(|scene| address.step < scene.steps.len())
    };

    let next_step = SceneAddress { step: address.step + 1, ..address };
    [next_step, SceneAddress::start_of(address.scene + 1)].into_iter().filter(exists).collect()
}
