//! Reloads the running lesson as its file is changed in the YAML editor.

use std::rc::Rc;

use i18n::t;
use protocol::{AppliedLine, Message};
use scenario::{Origin, Scenario};

use crate::Host;
use crate::run::Run;

impl Host {
    /// Reloads the running lesson from the editor's text, or reports in the editor why it can't.
    pub(super) fn revise(&mut self, text: &str) {
        let Some(problems) = editor::scenario_problems(text) else { return };
        let mut lines = Vec::new();
        if self.run.as_mut().and_then(|run| run.revise(text)).is_some() {
            self.lesson = None;
            self.request_refresh();
        } else if problems.is_empty() {
            lines
                .push(AppliedLine { text: t!("lesson-editor-different-lesson").into(), key: None });
        }
        self.out.push(Message::Applied { lines, problems });
    }
}

impl Run {
    /// Replaces the running lesson with `text`, keeping the cluster. Returns `None` if `text` is
    /// invalid or starts a different cluster.
    fn revise(&mut self, text: &str) -> Option<()> {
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
