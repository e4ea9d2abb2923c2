//! Where the user is: the address, and the screen and window title that follow from it.
//!
//! The screen isn't stored. It's derived from the address and the activity, so it's the same after
//! Back, Forward, a reload or a crash. A control changes it by making a [`Request`], which
//! `crate::app::navigation` carries out.

#[cfg(test)]
mod tests;

use i18n::t;
use protocol::{
    Address, Assigned, ClassLink, Command, FROM, LessonCommand, Mode, SCENE, SceneAddress,
    TutorialCommand,
};

use super::{Activity, Arrangement, Guest, Page, Phase, ShareState};
use crate::runs::location::LESSON;

/// What fills the page.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Screen {
    /// The playground: the cluster with all panes.
    Play,
    /// The lesson list, or an assignment's overview.
    Lessons,
    /// The activity's text, next to the cluster.
    Learn,
    /// The lectures, the user's own slides and lessons, and classes.
    Teach,
    /// Only the diagram, enlarged for a projector.
    Present,
}

impl Screen {
    /// Returns whether it's a page that covers the cluster.
    pub fn covers_cluster(self) -> bool {
        matches!(self, Screen::Lessons | Screen::Teach)
    }
}

/// The page's address, and those to which it can return.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct NavigationState {
    /// The latest address. Its run may still be opening.
    pub address: Address,
    /// The changes that the browser has yet to make, oldest first.
    pub requests: Vec<Request>,
    /// The run that the worker has opened, unless the user had left its address by then.
    open_run: Option<String>,
    /// The screen that stays until the run of `address` has opened.
    held_screen: Option<Screen>,
    /// The run that was the user's playground most recently.
    pub home: String,
    /// The run from which the lecture was opened.
    pub before_lecture: String,
    /// The mode from which a visit began.
    before_visit: Option<Mode>,
    /// The address of the scene file that was downloaded last, and the `#from/` address that led to it.
    downloaded_scene: Option<(String, String)>,
}

/// A step that takes the browser to another place.
#[derive(Clone, Debug, PartialEq)]
pub enum Request {
    /// Adds a history entry, and opens its run if that is another one.
    Push(Address),
    /// Changes the current history entry, and opens nothing.
    Replace(Address),
    /// Ends an activity in the worker.
    Send(Box<Command>),
}

/// A change of place, other than choosing a screen.
#[derive(Clone, Debug)]
pub enum NavigationAction {
    /// The browser is at this address. It wins over any request that is still pending.
    Arrived(Address),
    /// Another run is replacing the current one.
    Opened {
        /// Whether it's the run of the latest address.
        is_latest: bool,
    },
    /// The worker couldn't open a run or file. Holds the address of the run that is still open.
    Refused(Option<String>),
    /// An address has turned out to name a scene file.
    Redirected {
        /// That address.
        from: String,
        /// The scene's own address.
        to: String,
    },
    /// The page has loaded in a scene that this tab opened from the run with this address.
    CameFrom(String),
    /// The page has loaded in a tab whose playground last had the run with this address.
    HadHome(String),
    /// Presents the tutorial's notes, from the slide with this index.
    Slides(usize),
    /// A tutorial is about to open in the current run.
    ReadHere,
}

impl NavigationState {
    /// Creates the state of a page that has loaded at `address`.
    pub fn new(address: Address) -> NavigationState {
        let mut state = NavigationState::default();
        state.set_address(address);
        state
    }

    /// Returns whether the run of the address has yet to replace the one on screen.
    pub fn is_opening(&self) -> bool {
        self.held_screen.is_some()
    }

    /// Returns the `#from/` address of the scene at this address, which is short enough for a QR code.
    pub fn source_of(&self, scene: &str) -> Option<&str> {
        let (address, source) = self.downloaded_scene.as_ref()?;
        (address == scene).then_some(source.as_str())
    }

    fn redirect(&mut self, from: String, to: String) {
        if from.starts_with(FROM) {
            self.downloaded_scene = Some((to, from));
        } else if self.before_lecture == from {
            // Exit would only open the scene again.
            let open_run = self.open_run.as_ref().filter(|run| !run.starts_with(SCENE));
            self.before_lecture.clone_from(open_run.unwrap_or(&self.home));
        }
    }

    /// Notes that the worker has said which activity the new run has.
    pub(super) fn finish_opening(&mut self) {
        if self.open_run.as_ref() == Some(&self.address.run) {
            self.held_screen = None;
        }
    }

    /// Returns to the mode from which a visit began, unless the browser has left it already.
    pub(super) fn end_visit(&mut self) {
        if is_visit(self.address.mode) {
            self.push_mode(self.before_visit);
        }
    }

    fn set_address(&mut self, address: Address) {
        if !address.run.starts_with(SCENE) {
            self.before_lecture.clone_from(&address.run);
        }
        if !is_visit(address.mode) {
            self.before_visit = address.mode;
        }
        self.address = address;
    }

    /// Shows the same run in another mode.
    pub(super) fn push_mode(&mut self, mode: Option<Mode>) {
        self.set_address(self.address.with_mode(mode));
        self.requests.push(Request::Push(self.address.clone()));
    }

    fn replace(&mut self, address: Address) {
        self.set_address(address.clone());
        // Keep only the latest replacement, because an embedded scene never drains this queue.
        self.requests.pop_if(|request| matches!(request, Request::Replace(_)));
        self.requests.push(Request::Replace(address));
    }
}

fn is_visit(mode: Option<Mode>) -> bool {
    matches!(mode, Some(Mode::Slide(_) | Mode::Visit))
}

impl Page {
    /// Puts a new page at the address that the browser has loaded, with the panels of that screen.
    pub fn loaded_at(mut self, address: Address) -> Page {
        let default_screen = self.screen();
        self.navigation = NavigationState::new(address);
        self.follow_screen(default_screen);
        self
    }

    /// Returns what fills the page.
    pub fn screen(&self) -> Screen {
        if let Some(screen) = self.navigation.held_screen {
            return screen;
        }
        let mode = self.visit.as_ref().map_or(self.navigation.address.mode, |visit| visit.mode);

        match (mode, &self.activity) {
            (_, Activity::Lecture(_)) | (Some(Mode::Present), _) => Screen::Present,
            (Some(Mode::Play), _) => Screen::Play,
            (Some(Mode::Teach), _) => Screen::Teach,
            // The results appear only once the worker has saved and closed the task.
            (Some(Mode::Lessons), Activity::Exam(_)) => Screen::Learn,
            (Some(Mode::Lessons), _) => Screen::Lessons,
            _ => self.usual_screen(),
        }
    }

    /// Returns the screen of an address without a mode.
    fn usual_screen(&self) -> Screen {
        let assigns_list = || {
            ClassLink::parse(&self.navigation.address.run)
                .is_some_and(|link| !matches!(link.assigned(), Assigned::Lesson(_)))
        };
        match self.activity {
            Activity::Playground if self.visit.is_none() && assigns_list() => Screen::Lessons,
            Activity::Playground => Screen::Play,
            Activity::Lecture(_) => Screen::Present,
            _ => Screen::Learn,
        }
    }

    /// Returns the window's title.
    pub fn title(&self) -> String {
        let subject = match &self.activity {
            Activity::Playground => None,
            Activity::Lesson(lesson) => Some(lesson.card.title.clone()),
            Activity::Exam(task) => Some(t!("web-title-exam", title = &task.card.title)),
            Activity::Tutorial(tutorial) => Some(tutorial.contents.title.clone()),
            Activity::Authoring(author) => Some(t!("web-title-draft", title = &author.draft.title)),
            Activity::Lecture(_) => self.present.lecture.slide().map(|slide| slide.title.clone()),
        };
        let guest = self.visit.as_ref().and_then(|visit| visit.guest.title());

        let mut parts: Vec<&str> = guest.into_iter().chain(subject.as_deref()).collect();
        match self.screen() {
            Screen::Lessons => parts = vec![t!("web-header-learn")],
            Screen::Teach => parts = vec![t!("web-header-teach")],
            Screen::Present => parts.push(t!("web-present")),
            Screen::Play if parts.is_empty() => return t!("web-title").into(),
            Screen::Play => parts.push(t!("web-header-playground")),
            Screen::Learn => {}
        }
        parts.push("Orrery");
        parts.join(" · ")
    }

    pub(super) fn apply_navigation(&mut self, action: NavigationAction) {
        match action {
            NavigationAction::Arrived(address) => {
                if address.run != self.navigation.address.run {
                    let is_opening = self.simulator.phase == Phase::Running
                        && self.navigation.open_run.as_ref() != Some(&address.run);
                    self.navigation.held_screen = is_opening.then(|| self.screen());
                }
                self.navigation.requests.clear();
                self.navigation.set_address(address);
            }
            NavigationAction::Opened { is_latest } => {
                self.remember_home();
                self.navigation.open_run = is_latest.then(|| self.navigation.address.run.clone());
                if !is_latest {
                    self.navigation.held_screen = Some(self.screen());
                }
            }
            NavigationAction::Refused(open_run) => self.cancel_opening(open_run),
            NavigationAction::Redirected { from, to } => self.navigation.redirect(from, to),
            NavigationAction::CameFrom(run) => self.navigation.before_lecture = run,
            NavigationAction::HadHome(run) => self.navigation.home = run,
            NavigationAction::Slides(slide) => self.navigation.push_mode(Some(Mode::Slide(slide))),
            NavigationAction::ReadHere if self.screen() == Screen::Play && self.visit.is_none() => {
                self.remember_home();
                // Without a mode, the entry that Back returns to would show the tutorial too.
                self.navigation.replace(self.navigation.address.with_mode(Some(Mode::Play)));
                self.navigation.push_mode(None);
            }
            NavigationAction::ReadHere => {}
        }
    }

    /// Stays on the screen that the user was leaving, and restores its address.
    fn cancel_opening(&mut self, open_run: Option<String>) {
        let held_screen = self.navigation.held_screen.take();
        let Some(run) = open_run else { return };
        // During a lecture, `run` is the step at which it was opened, so use the current step.
        let lecture = &self.present.lecture;
        let run = self.activity.scene().map_or(run, |scene| lecture.fragment_of(scene.address));
        self.toasts.retry_at(&self.navigation.address.run);
        self.navigation.open_run = Some(run.clone());

        let Some(screen) = held_screen else { return };
        if self.activity.scene().is_some() {
            return self.navigation.replace(Address::of_run(run));
        }

        // The mode of a screen depends on the run.
        self.navigation.set_address(Address::of_run(run));
        self.navigation.replace(self.navigation.address.with_mode(self.mode_for(screen)));
    }

    /// Goes to the screen that the user has chosen.
    pub(super) fn switch_screen(&mut self, screen: Screen) {
        let mode = self.mode_for(screen);
        let is_covered = self.screen().covers_cluster();

        if let Some(visit) = &mut self.visit {
            match visit.guest {
                Guest::Notes if screen != Screen::Present => self.navigation.end_visit(),
                Guest::Notes => {}
                _ => visit.mode = mode,
            }
            return;
        }

        match screen {
            // Another run is opening, so the choice applies to that run.
            _ if self.navigation.is_opening() => self.navigation.push_mode(mode),
            Screen::Play | Screen::Lessons | Screen::Learn if self.activity.scene().is_some() => {
                let address = Address::of_run(&self.navigation.before_lecture);
                self.navigation.requests.push(Request::Push(address));
            }
            Screen::Teach if self.activity.scene().is_some() => {
                let run = self.navigation.before_lecture.clone();
                self.navigation.requests.push(Request::Push(Address { run, mode }));
            }
            // The Learn door stands for the list too, but leads back to an exam or an assignment.
            Screen::Learn if is_covered && self.allowed().other_lessons => {
                self.navigation.push_mode(self.mode_for(Screen::Lessons));
            }
            Screen::Play | Screen::Present if is_covered && self.has_finished_with_run() => {
                self.go_home((screen == Screen::Present).then_some(Mode::Present));
            }
            _ => self.navigation.push_mode(mode),
        }
    }

    /// Returns the mode that gives a screen. A run that is still opening is treated as a playground.
    fn mode_for(&self, screen: Screen) -> Option<Mode> {
        let usual = if self.navigation.is_opening() { Screen::Play } else { self.usual_screen() };
        match screen {
            Screen::Learn if usual == Screen::Play => Some(Mode::Lessons),
            Screen::Learn => None,
            _ if screen == usual => None,
            Screen::Play => Some(Mode::Play),
            Screen::Lessons => Some(Mode::Lessons),
            Screen::Teach => Some(Mode::Teach),
            Screen::Present => Some(Mode::Present),
        }
    }

    /// Returns whether the covered cluster is a lesson's or a tutorial's, not the user's own. An exam
    /// ends only with its own button.
    fn has_finished_with_run(&self) -> bool {
        match self.activity {
            Activity::Playground => self.navigation.address.run.starts_with(LESSON),
            Activity::Exam(_) => false,
            _ => true,
        }
    }

    /// Returns to the user's own cluster. If the activity took place there, it ends.
    fn go_home(&mut self, mode: Option<Mode>) {
        if self.navigation.home != self.navigation.address.run {
            let address = Address { run: self.navigation.home.clone(), mode };
            return self.navigation.requests.push(Request::Push(address));
        }

        let leave = match self.activity {
            Activity::Tutorial(_) => Command::Tutorial(TutorialCommand::Leave),
            _ => Command::Lesson(LessonCommand::Leave),
        };
        self.navigation.requests.push(Request::Send(Box::new(leave)));
        self.navigation.push_mode(mode);
    }

    fn remember_home(&mut self) {
        let Some(run) = &self.navigation.open_run else { return };
        let is_own =
            !run.starts_with(LESSON) && !run.starts_with(SCENE) && ClassLink::parse(run).is_none();
        if is_own && self.activity == Activity::Playground && self.simulator.phase == Phase::Running
        {
            self.navigation.home.clone_from(run);
        }
    }

    /// Puts the lecture's position in the address. One history entry stands for the whole lecture.
    pub(super) fn record_slide(&mut self) {
        let position = self.present.lecture.position;
        if self.present.lecture.is_from_notes {
            self.navigation
                .replace(self.navigation.address.with_mode(Some(Mode::Slide(position.slide))));
        } else {
            let stage =
                SceneAddress { scene: position.slide, step: position.step, stage: position.stage };
            self.navigation.replace(Address::of_run(self.present.lecture.fragment_of(stage)));
        }
    }

    /// Adjusts the panels after an action. `before` is the screen that the action began on.
    pub(super) fn follow_screen(&mut self, before: Screen) {
        let screen = self.screen();
        if screen == before {
            return;
        }

        self.present.close_panels();
        self.present.card_opened_at = None;
        self.present.overlay = None;
        if before == Screen::Teach && self.dialogs.open.is_none() {
            self.dialogs.share = ShareState::default();
        }

        // A larger window has the text beside the other panes.
        if screen == Screen::Learn && self.arrangement() == Arrangement::Phone {
            self.layout.begin_reading();
        }
    }
}
