//! The state of the manifest, which is in Details, or beside the diagram of an embedded figure.

use std::rc::Rc;

use protocol::{Manifest, View};
use yew::AttrValue;

use super::{Activity, Page, Phase, Tab};
use crate::platform::query;

/// What the manifest shows, and where.
#[derive(Clone)]
pub struct ShownManifest {
    /// Whether its lines are on screen, or else the editor, which has the same links to the shapes.
    pub is_open: bool,
    /// Where it is.
    pub place: ManifestPlace,
    /// The worker's last answer.
    pub content: Option<Rc<Manifest>>,
    /// The command of the handle that the user is about to use.
    pub preview: Option<AttrValue>,
    /// Whether the editor is on screen.
    pub has_editor: bool,
    /// Whether the page has an editor to open.
    pub can_edit: bool,
}

/// Where the manifest is.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ManifestPlace {
    /// In a pane of its own, because a figure has no Details.
    BesideDiagram,
    /// In Details.
    Details,
    /// In Details, which another tab hides.
    HiddenDetails,
}

/// Compares the content by address, which keeps the code for its lines out of the first screen.
impl PartialEq for ShownManifest {
    fn eq(&self, other: &Self) -> bool {
        self.content.as_ref().map(Rc::as_ptr) == other.content.as_ref().map(Rc::as_ptr)
            && self.preview == other.preview
            && self.is_open == other.is_open
            && self.place == other.place
            && self.has_editor == other.has_editor
            && self.can_edit == other.can_edit
    }
}

impl Page {
    /// Returns the state of the manifest, if the selection or the diagram has one.
    pub fn manifest(&self) -> Option<ShownManifest> {
        let place = self.manifest_place();
        if self.simulator.phase != Phase::Running || !self.has_manifest(place) {
            return None;
        }

        let has_editor = self.layout.has_editor && self.shows(Tab::Files);
        let is_open = match place {
            ManifestPlace::BesideDiagram => self.layout.shows_manifest,
            ManifestPlace::Details => self.run.details.shows_manifest,
            ManifestPlace::HiddenDetails => self.run.details.shows_manifest && has_editor,
        };
        Some(ShownManifest {
            is_open,
            place,
            content: self.run.manifest.clone().filter(|manifest| self.is_current(manifest, place)),
            preview: self.run.previewed_command.clone(),
            has_editor,
            can_edit: self.activity.scene().is_none(),
        })
    }

    fn manifest_place(&self) -> ManifestPlace {
        // A figure with a lesson is the whole application.
        if query::is_figure() && query::param("lesson").is_none() {
            ManifestPlace::BesideDiagram
        } else if self.shows(Tab::Details) {
            ManifestPlace::Details
        } else {
            ManifestPlace::HiddenDetails
        }
    }

    fn has_manifest(&self, place: ManifestPlace) -> bool {
        let details = &self.run.details;
        let is_figure = place == ManifestPlace::BesideDiagram;
        if !is_figure && details.selected.is_some() {
            return details.inspection.as_ref().is_some_and(|inspection| !inspection.gone);
        }

        let shows_components = match self.view {
            // An author's manifests open in the Cluster diagram.
            View::Cluster => !(is_figure && matches!(self.activity, Activity::Playground)),
            view => view.is_inside() || view == View::AllNodes,
        };
        !shows_components && !self.run.time.is_split()
    }

    /// Returns whether an answer may be shown. Details must not have it below another object's name.
    fn is_current(&self, manifest: &Manifest, place: ManifestPlace) -> bool {
        let query = &manifest.query;
        query.hides_causes == self.allowed().diagnosis.is_off()
            && (place == ManifestPlace::BesideDiagram
                || query.selected == self.run.details.selected)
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
    use crate::page::{DetailsAction, LayoutAction, testing};

    fn with_open_manifest() -> Page {
        let mut page = Page::default();
        page.open_run(None, None);
        page.show(View::Service);
        page.apply_details(DetailsAction::Problems);
        page.apply_details(DetailsAction::ShowManifest);
        page.receive(Message::Manifest(Box::default()));
        page
    }

    #[test]
    fn an_answer_with_causes_disappears_once_they_are_hidden() {
        let mut page = with_open_manifest();
        assert!(page.manifest().unwrap().content.is_some());

        page.enter(Activity::Exam(testing::lesson("storage").into()));
        assert!(page.manifest().unwrap().content.is_none());
    }

    #[test]
    fn the_links_to_the_shapes_last_while_details_or_the_editor_is_on_screen() {
        let mut page = with_open_manifest();
        for (tab, is_open) in [(Tab::Files, true), (Tab::Terminal, false), (Tab::Details, true)] {
            page.apply_layout(LayoutAction::Open(tab));
            assert_eq!(page.manifest().unwrap().is_open, is_open, "{tab:?}");
        }
    }
}
