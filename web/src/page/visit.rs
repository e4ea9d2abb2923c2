//! Shows another cluster in a second worker. The user's own worker and page state wait until they return.

use std::rc::Rc;

use i18n::t;
use protocol::Mode;

use super::{Activity, Page};

/// The cluster that is visited.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Guest {
    /// The submission of the student with this name.
    Student(String),
    /// The user's own task of an exam, as it was graded.
    GradedTask,
    /// The lesson that the user is writing, as a student would see it.
    Preview,
    /// The scenes of the notes that the user is presenting.
    Notes,
}

impl Guest {
    /// Returns what the window's title says about the visit.
    pub fn title(&self) -> Option<&str> {
        match self {
            Guest::Student(name) => Some(name),
            Guest::GradedTask => Some(t!("web-results-graded-cluster")),
            Guest::Preview => Some(t!("web-author-preview")),
            Guest::Notes => None,
        }
    }

    /// Encodes a visit to the cluster with this link, for its history entry.
    pub fn encode(&self, link: &str) -> String {
        match self {
            Guest::Student(name) => format!("student {}\n{link}", name.replace('\n', " ")),
            Guest::GradedTask => format!("task\n{link}"),
            Guest::Preview => format!("preview\n{link}"),
            Guest::Notes => String::new(),
        }
    }

    /// Returns the guest and the link that [`Guest::encode`] wrote.
    pub fn decode(text: &str) -> Option<(Guest, String)> {
        let (kind, link) = text.split_once('\n')?;
        let guest = match kind {
            "task" => Guest::GradedTask,
            "preview" => Guest::Preview,
            _ => Guest::Student(kind.strip_prefix("student ")?.into()),
        };
        Some((guest, link.into()))
    }
}

/// The state of a visit.
#[derive(Clone, Debug, PartialEq)]
pub struct Visit {
    /// The cluster that is visited.
    pub guest: Guest,
    /// How that cluster is shown.
    pub(super) mode: Option<Mode>,
    /// The page state to restore afterward.
    home: Rc<Page>,
}

impl Page {
    /// Begins a visit, or ends it for `None`.
    pub(super) fn set_guest(&mut self, guest: Option<Guest>) {
        let navigation = self.navigation.clone();
        let draft = self.editor.draft.clone();
        let saving = self.saving.clone();
        if let Some(visit) = self.visit.take() {
            *self = Rc::unwrap_or_clone(visit.home);
        }

        if let Some(guest) = guest {
            // The files of a deck's commands may change before it's presented again.
            if let Activity::Tutorial(tutorial) = &mut self.activity {
                tutorial.command_scene = None;
            }

            // The editor may show speaker notes, and Exit returns to it in front of the room.
            if guest == Guest::Notes {
                self.close_editor();
                self.layout.begin_reading();
            }

            let home = Rc::new(std::mem::take(self));
            self.layout = home.layout.reset();
            self.simulator.version.clone_from(&home.simulator.version);
            self.learn.lessons = home.learn.lessons.clone();
            self.learn.path = home.learn.path.clone();

            let mode = (guest == Guest::Notes).then_some(Mode::Present);
            self.visit = Some(Visit { guest, mode, home });
        }

        self.navigation = navigation;
        self.saving = saving;
        self.editor.draft = draft;
        if self.visit.is_none() {
            self.navigation.end_visit();
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::page::{Dialog, Tab};

    #[test]
    fn restores_the_page_after_viewing_two_clusters() {
        let mut original = Page::default();
        original.run.time.at = 7;
        original.dialogs.open = Some(Dialog::Help);

        let mut page = original.clone();
        page.set_guest(Some(Guest::Student("Anna".into())));
        page.set_guest(Some(Guest::Student("Ben".into())));
        assert_eq!((page.run.time.at, page.dialogs.open), (0, None));
        assert_eq!(page.title(), "Ben · Playground · Orrery");

        page.set_guest(None);
        assert_eq!(page, original);
    }

    #[test]
    fn the_editor_is_closed_after_presenting_notes() {
        let mut page = Page::default();
        page.layout.has_editor = true;
        page.layout.tab = Tab::Files;

        page.set_guest(Some(Guest::Notes));
        page.set_guest(None);
        assert_eq!((page.layout.has_editor, page.layout.tab), (false, Tab::Text));
    }

    #[test]
    fn a_history_entry_holds_the_guest_and_a_run_file() {
        for guest in [Guest::Student("task".into()), Guest::GradedTask, Guest::Preview] {
            assert_eq!(Guest::decode(&guest.encode("a\nb")), Some((guest, "a\nb".into())));
        }
    }
}
