//! The state of the Manifest pane beside the diagram.

use std::rc::Rc;

use protocol::{Manifest, View};
use yew::AttrValue;

use super::{Activity, Page, Phase, Screen, Tab};

/// What the Manifest button and its pane show.
#[derive(Clone)]
pub struct ShownManifest {
    /// Whether the pane is open.
    pub is_open: bool,
    /// Whether another panel temporarily hides the pane on a phone. The highlights stay.
    pub is_displaced: bool,
    /// The worker's last answer.
    pub content: Option<Rc<Manifest>>,
    /// The command of the handle that the user is about to use.
    pub preview: Option<AttrValue>,
    /// Whether the editor is on screen.
    pub has_editor: bool,
    /// Whether the page has an editor to open.
    pub can_edit: bool,
}

/// Compares the content by address, which keeps the code for its lines out of the first screen.
impl PartialEq for ShownManifest {
    fn eq(&self, other: &Self) -> bool {
        self.content.as_ref().map(Rc::as_ptr) == other.content.as_ref().map(Rc::as_ptr)
            && self.preview == other.preview
            && self.is_open == other.is_open
            && self.is_displaced == other.is_displaced
            && self.has_editor == other.has_editor
            && self.can_edit == other.can_edit
    }
}

impl Page {
    /// Returns the state of the Manifest pane, if the diagram has one.
    pub fn manifest(&self) -> Option<ShownManifest> {
        // An author's manifests open in the Cluster diagram, and a figure has no inspector for them.
        let is_own_figure =
            matches!(self.activity, Activity::Playground) && crate::query::is_figure();
        let shows_components = match self.view {
            View::Cluster => !is_own_figure,
            view => view.is_inside() || view == View::AllNodes,
        };
        if shows_components || self.run.time.is_split() || self.simulator.phase != Phase::Running {
            return None;
        }

        // A presentation has no toolbar, whose button would close the pane.
        let is_presenting = self.screen() == Screen::Present && !crate::query::is_figure();
        let hides_causes = self.allowed().diagnosis.is_off();
        Some(ShownManifest {
            is_open: self.layout.shows_manifest && !is_presenting,
            is_displaced: false,
            content: self.run.manifest.clone().filter(|it| it.query.hides_causes == hides_causes),
            preview: self.run.previewed_command.clone(),
            has_editor: self.layout.has_editor && self.shows(Tab::Files),
            can_edit: self.activity.scene().is_none(),
        })
    }

    pub(super) fn toggle_manifest(&mut self) {
        self.layout.shows_manifest = !self.layout.shows_manifest;
        self.run.manifest = None;
    }
}

#[cfg(test)]
mod tests {
    use protocol::Message;

    use super::*;
    use crate::page::test_support;

    #[test]
    fn an_answer_with_causes_disappears_once_they_are_hidden() {
        let mut page = Page::default();
        page.open_run(None, None);
        page.show(View::Service);
        page.toggle_manifest();
        page.receive(Message::Manifest(Box::default()));
        assert!(page.manifest().unwrap().content.is_some());

        page.enter(Activity::Exam(test_support::lesson("storage").into()));
        assert!(page.manifest().unwrap().content.is_none());
    }
}
