//! The state that belongs to one run, and how another run replaces it.
//!
//! The terminal's output and the editor's view are kept outside this state.

use std::rc::Rc;

use i18n::t;
use protocol::{Micros, Milestone, Moment, SceneAddress, Subscription};

use super::browser::RequestsState;
use super::diagram_area::DiagramAreaState;
use super::notice::NoticeTopic;
use super::notice_action::NoticeAction;
use super::scene::SceneState;
use super::time::TimeState;
use super::{Activity, Applied, DetailsState, LessonRules, Notice, Page, Phase, saving};
use crate::kit::display;
use crate::runs::presentation::Presentation;

/// Everything that describes the current run. Opening another run replaces it whole, so a field
/// here can never show data of the previous cluster.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct RunState {
    /// The clock, the branches and their events.
    pub time: TimeState,
    /// The diagrams' items, and the views that can replace a diagram.
    pub diagram_area: DiagramAreaState,
    /// The open stage of a scene.
    pub(super) scene: SceneState,
    /// The selection and the cluster's problems.
    pub details: DetailsState,
    /// The contents of the manifest. Components use [`Page::manifest`].
    pub(super) manifest: Option<Rc<protocol::Manifest>>,
    /// The command of the handle that the user is about to use.
    pub(super) previewed_command: Option<yew::AttrValue>,
    /// The Browser tab.
    pub sent_requests: RequestsState,
    /// The result of the editor's last apply.
    pub applied: Option<Rc<Applied>>,
    /// The ID of the editor's last change, for its Follow button.
    pub edited: Option<u32>,
    /// The exact time of that change.
    pub edited_at: Micros,
    /// The conditions of the run's lesson.
    pub lesson_rules: LessonRules,
    /// The solution that the learner last asked for.
    pub solution: Option<Rc<protocol::Solution>>,
    /// The submission code, from when the worker has created it until the student does more.
    pub submission: Option<Rc<str>>,
    /// Whether the run is the user's own, and was stored by a release that kept its output elsewhere.
    pub(super) has_legacy_output: bool,
    /// The actions of the opened link's author, which an embedded figure can replay.
    pub link_steps: Rc<Vec<Milestone>>,
    /// Whether the terminal begins with the welcome, whose commands need the default cluster.
    pub(super) has_welcome: bool,
    /// Whether the user has been offered the terminal's oldest output as a file.
    pub has_offered_output: bool,
    /// Whether the worker has sent a diagram, which it does once the run has opened.
    pub has_diagram: bool,
}

/// What the page knows about a run before the worker has opened it.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct OpeningState {
    /// Whether the run was restored from storage.
    pub resumed: bool,
    /// Whether it's a new default cluster.
    pub is_default: bool,
    /// The ID of the saved run that it replaces.
    pub replaced_id: Option<String>,
}

impl Page {
    /// Replaces the current run, and shows the new one's initial diagram if it has one.
    pub(super) fn open_run(&mut self, show: Option<Subscription>, scene: Option<SceneAddress>) {
        let transition = scene.map(|address| self.transition_to(address));
        self.toasts.keep_output_offer();

        if self.simulator.phase == Phase::Running {
            let link = if self.navigation.is_opening() { &self.navigation.address.run } else { "" };
            self.present.presentation = Rc::new(Presentation::of_link(link));
            self.toasts.leave_run();
            Rc::make_mut(&mut self.terminal).clear_all();
        }
        self.simulator.phase = Phase::Running;
        if let Some(id) = self.opening.replaced_id.take()
            && scene.is_none()
        {
            self.toasts.show(saving::notice_of_left_run(&self.saving, id));
        }

        let previous = std::mem::take(&mut self.run);
        self.run.has_welcome = std::mem::take(&mut self.opening.is_default);
        self.editor.files = Rc::default();
        if let (Some(old), Some(new)) = (self.activity.scene(), scene) {
            self.run.diagram_area.carry_over(previous.diagram_area, old.address.scene == new.scene);
        }

        match (scene, &self.activity) {
            (Some(address), _) => self.open_scene(address),
            (None, Activity::Tutorial(_) | Activity::Lecture(_)) => {
                self.enter(Activity::Playground)
            }
            // A lesson or draft can continue in a new run, as after Reset step. If it doesn't, the
            // worker's next messages close it.
            (None, _) => {}
        }

        self.present.close_panels();
        self.tour.close();
        self.leave_step();

        // A scene without a diagram of its own must not keep that of the previous slide.
        let default = scene.map(|_| Subscription::new(protocol::View::Cluster, None));
        if let Some(show) = show.or(default) {
            self.show_step(show);
        }
        if transition.is_some() {
            self.begin_stage(transition);
        }
    }

    /// Reports why the worker didn't open a run.
    pub(super) fn run_refused(&mut self, reason: String) {
        let previous = self.toasts.notice.take().and_then(|notice| notice.button);
        let button = previous.filter(|button| matches!(button, NoticeAction::Retry(_)));
        self.toasts.show(Notice { button, ..Notice::bad(reason) });
        self.opening = OpeningState::default();
        self.present.lecture.request = None;
    }

    /// Reports the end of a replay, and whether it gave the recorded state.
    pub(super) fn run_replayed(
        &mut self,
        moment: &Moment,
        same: Option<bool>,
        changes: &[String],
        removed_files: &[String],
    ) {
        let resumed = std::mem::take(&mut self.opening.resumed);
        let mut notice = replay_notice(moment, same, changes, removed_files, resumed);

        // A user who expects their latest work would take an older cluster for a loss.
        if let Some(Notice { text, button: button @ Some(NoticeAction::Latest(_)), .. }) =
            &self.toasts.notice
        {
            notice.text.extend([" ", text]);
            notice.button = button.clone();
            notice.topic = NoticeTopic::Other;
        }
        self.toasts.show_with_navigation(notice);
        self.announce_draft();
    }

    pub(super) fn set_link_steps(&mut self, steps: Vec<Milestone>) {
        // The steps of the user's own saved run, or of a lesson, aren't another author's.
        if !self.opening.resumed && self.activity.lesson().is_none() {
            self.run.link_steps = Rc::new(steps);
        }
    }
}

/// Builds the notice shown after a link has been replayed.
fn replay_notice(
    moment: &Moment,
    same: Option<bool>,
    sentences: &[String],
    removed_files: &[String],
    resumed: bool,
) -> Notice {
    const SHOWN_MAX: usize = 5;
    let mut differences = sentences[..sentences.len().min(SHOWN_MAX)].join(" ");
    if sentences.len() > SHOWN_MAX {
        differences.extend([" ", &t!("web-notice-more-differences", count = sentences.len())]);
    }

    let at = display::moment(moment.at);
    let text = match same {
        Some(true) | None if resumed => t!("web-notice-resumed").into(),
        Some(true) => t!("web-notice-opened-same", at),
        _ if !removed_files.is_empty() => {
            t!("web-notice-opened-incomplete", at, paths = removed_files.join(", "), differences)
        }
        Some(false) if resumed => t!("web-notice-resumed-different", at, differences),
        Some(false) => t!("web-notice-opened-different", at, differences),
        None => t!("web-notice-opened", at),
    };

    let button = resumed.then_some(NoticeAction::Anew);
    let is_error = same == Some(false) || (!resumed && !removed_files.is_empty());
    let topic = if resumed && !is_error { NoticeTopic::Resumed } else { NoticeTopic::Other };
    Notice { is_error, topic, button, ..Notice::of(text) }
}

#[cfg(test)]
mod tests {
    use protocol::View;

    use super::*;

    #[test]
    fn a_file_that_the_sender_left_out_is_named_as_the_cause() {
        let moment = Moment { at: 0, trace: String::new() };
        for same in [Some(false), None] {
            let text = replay_notice(&moment, same, &[], &["app/values.yaml".into()], false).text;
            assert!(text.contains("left out app/values.yaml") && !text.contains("version"));
        }
    }

    #[test]
    fn restoring_an_older_cluster_still_offers_the_latest() {
        let latest = NoticeAction::Latest("7".into());
        let mut page = Page::default();
        page.toasts.show(Notice::of("Another is newer.").with(latest.clone()));
        page.opening.resumed = true;
        page.open_run(None, None);
        page.run_replayed(&Moment { at: 0, trace: String::new() }, Some(true), &[], &[]);

        let notice = page.toasts.notice.unwrap();
        assert_eq!(notice.text, "Your cluster is as it was last saved. Another is newer.");
        assert_eq!(notice.button, Some(latest));
    }

    #[test]
    fn another_run_starts_with_nothing_of_the_previous_one() {
        let mut page = Page::default();
        page.open_run(None, None);
        page.select(Some("pod/default/web".into()));
        page.show(View::Pod);
        page.run.time.at = 7;

        page.open_run(None, None);
        assert_eq!(page.run, RunState::default());
        assert_eq!(page.view, View::Pod);
    }
}
