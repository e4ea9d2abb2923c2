//! The state of Details: the selection and the problems.

use std::rc::Rc;

use protocol::{ClusterProblem, Inspection, Key, ProblemList, View, Written};

use super::tour::TourState;
use super::{Diagnosis, Filter, Page, Tab};

/// The state behind Details.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct DetailsState {
    /// The selected object.
    pub selected: Option<Key>,
    /// Whether the selected object is missing from the current diagram. The page switches diagrams
    /// once the worker confirms that the object exists.
    pub awaiting_selection: bool,
    /// The worker's data for the selected object.
    pub inspection: Option<Rc<Inspection>>,
    /// The origin of the value that the user clicked.
    pub written: Option<Rc<Written>>,
    /// The cluster's problems. Use [`Page::shown_problems`] for anything that the user didn't open.
    pub problems: Rc<ProblemList>,
    /// Whether the manifest is unfolded.
    pub shows_manifest: bool,
    /// Whether the cluster's events are unfolded. An object's always are.
    pub shows_events: bool,
}

impl DetailsState {
    pub(super) fn set_problems(&mut self, problems: ProblemList) {
        self.problems = Rc::new(problems);
    }

    fn set_selected(&mut self, key: Option<Key>) {
        if self.selected != key {
            self.inspection = None;
            self.written = None;
        }
        self.selected = key;
        self.awaiting_selection = false;
    }
}

/// An action that changes Details.
#[derive(Clone, Debug)]
pub enum DetailsAction {
    /// Selects an object from a list, without leaving the current diagram.
    Open(Key),
    /// Clears the selection, and lists the problems.
    Problems,
    /// Closes Details and clears the selection.
    Close,
    /// Unfolds the manifest, until Details closes or returns to the problems.
    ShowManifest,
    /// Unfolds the cluster's events, until Details closes.
    ShowEvents,
    /// Opens the tour for a first visit, from its beginning if it has ended.
    StartTour,
    /// Records progress through the tour for a first visit.
    Tour(TourState),
}

impl Page {
    pub(super) fn apply_details(&mut self, action: DetailsAction) {
        match action {
            DetailsAction::Open(key) => self.open_object(key),
            DetailsAction::Problems => {
                self.tour.close();
                self.run.details.shows_manifest = false;
                self.select(None);
                self.reveal(Tab::Details);
            }
            DetailsAction::Close => {
                self.layout.close_details();
                self.select(None);
                self.run.details.shows_manifest = false;
                self.run.details.shows_events = false;
                self.tour.close();
            }
            DetailsAction::ShowManifest => self.run.details.shows_manifest = true,
            DetailsAction::ShowEvents => {
                if self.run.details.selected.is_none() {
                    self.run.details.shows_events = true;
                }
            }
            DetailsAction::StartTour => {
                self.select(None);
                self.tour.open();
                self.show(View::Cluster);
                self.reveal(Tab::Details);
            }
            DetailsAction::Tour(tour) => self.tour = tour,
        }
    }

    pub(super) fn select(&mut self, key: Option<Key>) {
        let had_selection = self.run.details.selected.is_some();
        self.run.details.set_selected(key.clone());
        let Some(key) = key else {
            if had_selection && !self.tour.is_open {
                self.layout.close_details();
            }
            if self.filter == Filter::Selected {
                self.filter = Filter::Everything;
            }
            return;
        };

        self.run.diagram_area.select(&key);
        self.reveal(Tab::Details);

        // The grid of all nodes has a cell, but no item, for each node and Pod.
        let has_cell = matches!(View::fitting(&key), Some(View::NodeResources | View::Pod));
        if has_cell && self.view == View::AllNodes {
            self.run.diagram_area.focus.insert(self.view, key);
        } else if self.run.diagram_area.listing().is_none()
            && self.board(self.view).item(&key).is_none()
        {
            self.run.details.awaiting_selection = self.run.details.inspection.is_none();
            if self.run.details.inspection.as_ref().is_some_and(|inspection| !inspection.gone) {
                self.open_selected_diagram();
            }
        }
    }

    pub(super) fn set_inspection(&mut self, inspection: Inspection) {
        if self.run.details.selected.as_ref() != Some(&inspection.key) {
            return;
        }
        if std::mem::take(&mut self.run.details.awaiting_selection) && !inspection.gone {
            self.open_selected_diagram();
        }

        let before = self.run.details.inspection.take();
        self.run.details.inspection = Some(Rc::new(last_known(inspection, before.as_deref())));
    }

    /// Shows who set the value that the user clicked.
    pub(super) fn show_origin(&mut self, written: Written) {
        self.reveal(Tab::Details);

        let is_selected = self.run.details.selected.as_ref() == Some(&written.key);
        self.run.details.written = is_selected.then(|| Rc::new(written));
    }

    /// Returns the problems for badges and counts. Empty while they would give away an answer.
    pub fn shown_problems(&self) -> Rc<ProblemList> {
        let is_shown =
            self.run.details.problems.total > 0 && self.allowed().diagnosis == Diagnosis::Shown;
        if is_shown { self.run.details.problems.clone() } else { Rc::default() }
    }

    /// Points the diagram at a problem, in case it can show no relative of the subject.
    pub(super) fn focus_on_problem(&mut self) {
        let view = self.view;
        let list = self.shown_problems();
        let mut keys = list.problems.iter().filter_map(|problem| match view {
            View::Pod => problem.evidence.as_ref().filter(|key| key.starts_with("pod/")),
            _ => (problem.view == view).then_some(&problem.key),
        });

        // The map's focus is its namespace filter.
        let is_free = self.run.details.selected.is_none() && view != View::Application;
        if is_free && let Some(key) = keys.next() {
            self.run.diagram_area.focus.insert(view, key.clone());
        }
    }

    /// Shows the diagram's worst problem, or that of the subject if it has one.
    pub(super) fn make_problem_the_subject(&mut self) {
        let view = self.view;
        let list = self.shown_problems();
        let area = &mut self.run.diagram_area;

        let mut problems = list.problems.iter().filter(|problem| problem.view == view);
        let subject = area.subject.key.as_ref();
        let is_about_subject = |problem: &&ClusterProblem| {
            subject.is_some_and(|key| problem.key == *key || problem.evidence.as_ref() == Some(key))
        };
        let of_subject = problems.clone().find(is_about_subject);
        let Some(problem) = of_subject.or_else(|| problems.next()) else { return };

        match view {
            // The map's focus is its namespace filter, and a component can't be the subject.
            View::Application | View::Cluster => area.select(&problem.key),
            _ => area.set_focus(view, Some(problem.key.clone())),
        }
    }

    /// Selects an object without leaving the current diagram.
    fn open_object(&mut self, key: Key) {
        self.run.diagram_area.select(&key);
        self.run.details.set_selected(Some(key));
        self.run.details.shows_manifest = false;
        self.reveal(Tab::Details);
    }
}

/// Fills in the last known details if the inspected object has been deleted.
fn last_known(inspection: Inspection, before: Option<&Inspection>) -> Inspection {
    match before.filter(|before| inspection.gone && before.key == inspection.key) {
        Some(before) => Inspection {
            place: before.place.clone(),
            title: before.title.clone(),
            summary: before.summary.clone(),
            yaml: before.yaml.clone(),
            masked_yaml: before.masked_yaml.clone(),
            events: before.events.clone(),
            logs: before.logs.clone(),
            ..inspection
        },
        None => inspection,
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::page::{Activity, DiagramAreaAction, testing};

    /// Checks the subject after an action, while the Jobs `worst` and `bad` have problems.
    fn check_subject(activity: Activity, before: &str, action: DiagramAreaAction, after: &str) {
        let key = |name: &str| format!("job/default/{name}");
        let problems = Vec::from(["worst", "bad"].map(|name| protocol::ClusterProblem {
            id: name.into(),
            mark: protocol::StatusIcon::Failed,
            title: String::new(),
            key: key(name),
            object: String::new(),
            evidence: None,
            since: 0,
            cause: String::new(),
            impacts: Vec::new(),
            more_impacts: 0,
            view: View::Job,
        }));
        let mut page = Page { activity, ..Page::default() };
        page.select(Some(key(before)));
        page.run.details.set_problems(ProblemList { total: 2, problems, ..ProblemList::default() });

        page.apply_diagram_area(action);
        assert_eq!(page.view, View::Job);
        assert_eq!(page.run.diagram_area.subject.key, Some(key(after)));
    }

    #[test]
    fn a_badge_leads_to_the_object_that_has_the_problem() {
        check_subject(
            Activity::Playground,
            "fine",
            DiagramAreaAction::ShowProblem(View::Job),
            "worst",
        );
        check_subject(
            Activity::Playground,
            "bad",
            DiagramAreaAction::ShowProblem(View::Job),
            "bad",
        );
    }

    #[test]
    fn a_problem_never_becomes_the_subject_unasked_or_in_an_exam() {
        let lesson: Rc<protocol::LessonState> = Rc::from(testing::lesson("job"));
        check_subject(
            Activity::Lesson(lesson.clone()),
            "fine",
            DiagramAreaAction::Show(View::Job),
            "fine",
        );
        check_subject(
            Activity::Exam(lesson),
            "fine",
            DiagramAreaAction::ShowProblem(View::Job),
            "fine",
        );
    }

    #[test]
    fn the_latest_step_selection_or_command_is_the_subject_of_every_diagram() {
        use protocol::{Message, Subject, Subscription};
        let check = |page: &Page, key: &str| {
            assert!(
                page.subscriptions().iter().all(|view| view.subject.key.as_deref() == Some(key))
            );
        };

        let mut page = Page::default();
        page.show_step(Subscription::new(View::Job, Some("job/default/a".into())));
        check(&page, "job/default/a");

        page.select(Some("pod/default/b#app".into()));
        page.select(Some("part/etcd".into()));
        check(&page, "pod/default/b");

        page.receive(Message::Subject(Subject::object(Some("service/default/c".into()))));
        page.show(View::Deployment);
        check(&page, "service/default/c");
    }

    #[test]
    fn the_next_tab_gets_the_object_that_was_shown() {
        let mut page = Page { view: View::Pod, ..Page::default() };
        let pod = Some("pod/default/web".to_owned());
        Rc::make_mut(page.run.diagram_area.boards.entry(View::Pod).or_default())
            .focus
            .clone_from(&pod);

        page.apply_diagram_area(DiagramAreaAction::Show(View::PodTimeline));
        assert_eq!(page.subscriptions()[1].focus, pod);
    }

    #[test]
    fn a_tour_that_has_ended_starts_again() {
        let mut page =
            Page { tour: TourState { done: 4, ..TourState::default() }, ..Page::default() };
        page.apply_details(DetailsAction::StartTour);
        assert!(page.shows(Tab::Details) && page.tour.is_open && page.tour.done == 0);
    }
}
