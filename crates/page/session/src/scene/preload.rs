//! Starts the clusters of the next step and the next scene in the background, so that they open at
//! once.

use base::Duration;
use protocol::SceneAddress;

use super::scenes;
use crate::Host;
use crate::host::work;
use crate::run::Run;

impl Host {
    /// Takes the run of a step, if it has been started.
    pub(super) fn take_preloaded(&mut self, address: SceneAddress) -> Option<Run> {
        let preloaded = &mut self.lecture.preloaded;
        let index = preloaded.iter().position(|run| run.scene_address() == Some(address))?;
        Some(preloaded.remove(index))
    }

    /// Works on the likely next steps for one time slice. Returns whether work remains.
    pub(crate) fn preload_scenes(&mut self, clock: &dyn Fn() -> f64) -> bool {
        let Some(open) = self.run.as_ref().and_then(Run::scene_address) else { return false };
        let wanted = successors(open);
        let preloaded = &mut self.lecture.preloaded;
        preloaded.retain(|run| run.scene_address().is_some_and(|it| wanted.contains(&it)));

        // The last microsecond is left for the ordinary way of opening a run.
        let goal = |run: &Run| run.fast_forward_to - Duration::micros(1);
        if let Some(run) = preloaded.iter_mut().find(|run| run.cluster.now() < goal(run)) {
            let goal = goal(run);
            if !work(run, goal, clock(), clock) {
                run.cluster.run_until(goal);
            }
            run.drain();
            run.skip_frame();
            run.keep();
            return true;
        }

        let is_started = |address| preloaded.iter().any(|run| run.scene_address() == Some(address));
        let missing = wanted.into_iter().find(|address| !is_started(*address));
        let Some(Ok(run)) = missing.map(Run::of_scene) else { return false };
        preloaded.push(run);
        true
    }
}

/// Returns the next step and the start of the next scene, if they exist.
fn successors(address: SceneAddress) -> Vec<SceneAddress> {
    let Ok(scenes) = scenes() else { return Vec::new() };
    let exists = |it: &SceneAddress| scenes.get(it.scene).is_some_and(|s| it.step < s.steps.len());

    let next_step = SceneAddress { step: address.step + 1, ..address };
    [next_step, SceneAddress::start_of(address.scene + 1)].into_iter().filter(exists).collect()
}
