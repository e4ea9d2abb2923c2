//! Reloads the running lesson as its file is changed in the YAML editor.

use std::rc::Rc;

use scenario::{Origin, Scenario};

use crate::run::Run;

impl Run {
    /// Replaces the running lesson with `text`, keeping the cluster. Returns `None` if `text` is
    /// invalid or starts a different cluster.
    pub(super) fn revise(&mut self, text: &str) -> Option<()> {
        let new = Scenario::parse(text).ok()?;
        let session = self.branch_state.session.as_mut()?;
        let old = session.scenario();
        let starts = |lesson: &Scenario| {
            let Scenario { cluster, seed, images, outside, manifests, files, timeline, .. } =
                lesson.clone();
            (cluster, seed, images, outside, manifests, files, timeline)
        };
        (old.name == new.name && starts(old) == starts(&new)).then_some(())?;
        session.revise(Rc::new(new)).then(|| self.set_origin(Origin::File(text.into())))
    }
}
