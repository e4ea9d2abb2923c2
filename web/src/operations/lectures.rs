//! Opens the built-in lectures.

use std::cell::Cell;

use i18n::t;
use protocol::{LECTURES, SceneAddress};

use crate::runs::location;

thread_local! {
    /// The step of the built-in lecture that this page showed last.
    static LAST_STEP: Cell<SceneAddress> = Cell::default();
}

/// Opens the lecture with this index where the user left it, in case they closed it by accident.
pub fn resume_lecture(lecture: usize) {
    let scenes = &LECTURES[lecture];
    if scenes.contains(&LAST_STEP.get().scene) {
        location::go(&LAST_STEP.get().to_string());
    } else {
        open_lecture(scenes.start);
    }
}

/// Opens the built-in lecture at a scene. Leaving it returns to the current address.
pub fn open_lecture(scene: usize) {
    location::go(&SceneAddress::start_of(scene).to_string());
}

/// Returns the title of the lecture with this index in [`LECTURES`].
pub fn lecture_title(lecture: usize) -> &'static str {
    if lecture == 0 { t!("lecture-title") } else { t!("lecture-title-running") }
}

/// Records where the user is in a built-in lecture, for [`resume_lecture`].
pub fn remember_step(step: SceneAddress) {
    LAST_STEP.set(step);
}
