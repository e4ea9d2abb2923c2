//! Starts the next scene's cluster in the background, so that it opens at once.

use protocol::{FIRST_OWN_SCENE, LECTURES, SceneAddress};

use super::Lecture;
use crate::run::Run;

impl Lecture {
    /// Takes the run of a stage, if it has been started.
    pub(super) fn take_preloaded(&mut self, address: SceneAddress) -> Option<Run> {
        self.preloaded.take_if(|run| run.scene_address() == Some(address))
    }

    /// Works on the scene that follows `open`, for one time slice. Returns whether work remains.
    pub(crate) fn preload_after(&mut self, open: SceneAddress, clock: &dyn Fn() -> f64) -> bool {
        let next = SceneAddress::start_of(open.scene + 1);
        if open.scene >= FIRST_OWN_SCENE || LECTURES.iter().any(|lecture| lecture.end == next.scene)
        {
            return false;
        }

        // A student or a figure opens one scene, and shouldn't download another.
        if self.library.downloaded_count() < 2 {
            return false;
        }

        let Some(run) = self.preloaded.as_mut().filter(|run| run.scene_address() == Some(next))
        else {
            // A download that has failed would block every time slice.
            if self.last_preloaded.replace(next.scene) == Some(next.scene) {
                return false;
            }
            self.preloaded = self.run_at(next).ok();
            return self.preloaded.is_some();
        };
        if run.cluster.now() >= run.preload_end() {
            return false;
        }

        if !run.preload(clock) {
            run.cluster.run_until(run.preload_end());
        }
        run.drain();
        run.skip_frame();
        run.keep();
        true
    }
}
