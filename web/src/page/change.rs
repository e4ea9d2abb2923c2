//! The page's reducer, which applies worker messages and user actions to the state.

use std::rc::Rc;

use i18n::t;
use protocol::{
    Download, FollowCommand, Frame, Inspection, Key, Message, Micros, Moment, ResilienceMessage,
    Subscription, Talk, TerminalMessage, TimeMessage, View,
};
use yew::Reducible;

use super::{
    Action, Applied, BottomTab, Dialog, Draft, MobilePanel, Notice, Page, Phase, Screen, ShareState,
};
use crate::display;
use crate::notice_action::NoticeAction;
use crate::panel::bookmarks::name_of;
use crate::panel::crash::{REPORTS_MAX, Report};
use crate::panel::terminal::TerminalAction;
use crate::panel::visit;
use crate::presentation::Bookmark;

const LOG_MAX: usize = 200;
const TRACES_MAX: usize = 30;

impl Page {
    fn worker(&mut self, message: Message) {
        match message {
            Message::Loaded { build } => {
                // A worker that replaces a crashed one sends the draft again, if it has one.
                self.author = None;
                if build != version::VERSION {
                    self.phase = Phase::Lost(t!("web-notice-build-mismatch").into());
                }
            }
            Message::Ready { version, lessons, show, .. } => {
                if self.phase == Phase::Running {
                    self.presentation = Rc::default();
                    self.warning = None;
                    // Keep a notice that leads to a saved run when two clusters open in quick
                    // succession.
                    self.notice.take_if(|notice| {
                        !matches!(
                            notice.back,
                            Some(NoticeAction::To(_) | NoticeAction::Unclaimed(_))
                        )
                    });
                    Rc::make_mut(&mut self.terminal).clear_all();
                }
                self.phase = Phase::Running;
                if let Some(left) = self.left.take() {
                    let kept = Notice::of(t!("web-notice-previous-saved"));
                    self.notice = Some(Notice { back: Some(NoticeAction::To(left)), ..kept });
                }
                self.version = version;
                self.lessons = Rc::new(lessons);
                // Clear all state that belonged to the previous cluster.
                self.leave_step();
                self.boards.clear();
                self.side =
                    super::SideState { has_acted: self.side.has_acted, ..Default::default() };
                (self.resources, self.shows_resilience) = (None, false);
                self.focus.clear();
                self.selected = None;
                self.inspection = None;
                self.applied = None;
                (self.traces, self.browser, self.link_steps) = Default::default();
                self.guide.is_active = false;
                self.tutorial = None;
                self.log = Rc::default();
                (self.track, self.look, self.submission) = (Rc::default(), None, None);
                (self.story, self.edited, self.written) = (None, None, None);
                self.time(TimeMessage::Compared(None));
                self.awaiting_selection = false;
                if let Some(Subscription { view, focus, .. }) = show {
                    self.view = view;
                    self.focus.extend(focus.map(|focus| (view, focus)));
                }
            }
            Message::Refused { reason } => {
                let back = self
                    .notice
                    .take()
                    .and_then(|notice| notice.back)
                    .filter(NoticeAction::is_navigation);
                let back = back.filter(|back| *back == NoticeAction::Retry);
                self.notice = Some(Notice { back, ..Notice::bad(reason) });
                (self.left, self.resumed) = (None, false);
            }
            Message::Download(state) => {
                self.notice = Some(match state {
                    Download::Failed => {
                        Notice::bad(t!("web-notice-download-failed")).with(NoticeAction::Retry)
                    }
                    Download::Retrying => Notice::bad(t!("web-notice-download-retrying")),
                    Download::Done => Notice::of(t!("web-notice-download-done")),
                })
            }
            Message::Notice { text } => self.notice = Some(self.with_navigation(Notice::of(text))),
            // The steps of the user's own saved run, or of a lesson, aren't another author's.
            Message::LinkSteps(_) if self.resumed || self.lesson.is_some() => {}
            Message::LinkSteps(steps) => self.link_steps = Rc::new(steps),
            Message::Repeated { moment, same, differences } => {
                let resumed = std::mem::take(&mut self.resumed);
                self.notice =
                    Some(self.with_navigation(repeated(&moment, same, &differences, resumed)));
                self.announce_draft();
            }
            Message::Talk(talk) => self.talk(talk.map(|talk| *talk)),
            // The connection's message handler downloads the file or follows the link.
            Message::Saved { .. } | Message::OpenLink(_) | Message::Fetch(_) => {}
            // The connection's message handler keeps the replaced run.
            Message::Rebuilding => {}
            Message::Files(message) => self.files_changed(message),
            Message::Frame(frame) => self.frame(*frame),
            Message::Terminal(TerminalMessage::Edit { name, text, program }) => {
                self.edit(&name, &text);
                self.draft.program = program;
            }
            Message::Terminal(message) => {
                let shown = self.shown();
                Rc::make_mut(&mut self.terminal).hear(message, shown);
            }
            Message::Applied { lines, problems } => {
                self.applied = Some(Rc::new(Applied { lines, problems }));
            }
            Message::WorkloadsCreated => {
                let is_guided =
                    self.lesson.is_some() || self.tutorial.is_some() || self.story.is_some();
                if !is_guided && self.compared.is_none() && !crate::query::is_figure() {
                    self.focus.remove(&View::Application);
                    self.show(View::Application);
                }
            }
            Message::Inspection(inspection) => {
                if self.selected.as_ref() == Some(&inspection.key) {
                    if std::mem::take(&mut self.awaiting_selection) && !inspection.gone {
                        self.closer();
                    }
                    let before = self.inspection.take();
                    self.inspection = Some(Rc::new(last_known(*inspection, before.as_deref())));
                    self.edit_requested();
                }
            }
            Message::Problems(problems) => self.side.problems = Rc::new(problems),
            Message::Resources(table) => self.table = Rc::new(*table),
            Message::Resilience(ResilienceMessage::View(parts)) => self.resilience = Rc::new(parts),
            Message::Resilience(ResilienceMessage::Edit(name, text)) => self.edit(&name, &text),
            // The connection's message handler downloads the file.
            Message::Resilience(ResilienceMessage::Download(_)) => {}
            Message::Tutorial(message) => self.tutorial_changed(message),
            Message::Found(found) => self.found = Some(Rc::new(found)),
            Message::WebPage(mut page) => {
                if self.diagnosis() != super::Diagnosis::Shown {
                    (page.cause, page.about) = Default::default();
                }
                Rc::make_mut(&mut self.browser).page = Some(*page);
            }
            Message::Trace(trace) => {
                let traces = Rc::make_mut(&mut self.traces);
                traces.push_front(Rc::new(*trace));
                traces.truncate(TRACES_MAX);
            }
            Message::Changed { line: Some(id), number } => {
                self.side.has_acted = true;
                Rc::make_mut(&mut self.terminal).leads(id, FollowCommand::Change(Some(number)));
            }
            Message::Asked { line, number } => {
                Rc::make_mut(&mut self.terminal).leads(line, FollowCommand::Request(number));
            }
            Message::Changed { line: None, number } => {
                (self.edited, self.side.has_acted) = (Some(number), true)
            }
            Message::Follow(story) => {
                // Hops are animated between components, which only the cluster view shows.
                if story.is_some()
                    && self.story.is_none()
                    && (self.view != View::Cluster
                        || self.resources.is_some()
                        || self.shows_resilience)
                {
                    self.show(View::Cluster);
                }
                if story.is_some() && self.story.is_none() {
                    self.open_bottom_tab(BottomTab::Diagram);
                }
                self.story = story.map(|story| Rc::new(*story));
            }
            Message::LinkContents(contents) => self.share.contents = Rc::new(contents),
            Message::Share { fragment, moment } => {
                let fragment: Rc<str> = Rc::from(fragment);
                self.link = Some(fragment.clone()).filter(|link| !link.is_empty());
                self.share.fragment = Some(fragment);
                self.share.moment = moment;
            }
            Message::Time(message) => self.time(message),
            Message::Lesson(lesson) => {
                self.set_lesson(lesson.map(Rc::from));
                self.aim();
            }
            Message::Course(course) => {
                (self.screen, self.sheet) = (Screen::Learn, MobilePanel::Lessons);
                self.course = Some(Rc::new(*course));
            }
            Message::ExamDrawn(_) => self.class.exam_results = None,
            Message::Class(message) => self.class_changed(message),
            Message::Author(message) => self.author_changed(message),
            Message::HandIn { code } => self.submission = Some(Rc::from(code)),
            // The editor script handles `Editor`. The Teach dialog gets `Graded` from its own
            // worker.
            Message::Editor(_) | Message::Graded { .. } => {}
            Message::Bench { json } => self.bench = Some(Rc::from(json)),
            Message::Crashed { message, seed, log } => {
                self.phase = Phase::Crashed(Rc::new(Report { message, seed, log }));
            }
        }
    }

    /// Copies the lesson's goal markers to every diagram.
    fn aim(&mut self) {
        let aims = self.lesson.as_ref().map(|lesson| lesson.aims.clone()).unwrap_or_default();
        let differ = self.boards.values_mut().filter(|board| *board.aims != aims);
        differ.for_each(|board| Rc::make_mut(board).aims = Rc::new(aims.clone()));
    }

    /// Copies the differences from the compared branch to every diagram, including that branch's.
    fn mark_differences(&mut self) {
        let marks = self.compared.as_ref().map_or(&[][..], |compared| &compared.marks);
        for board in self.boards.values_mut().chain([&mut self.beside]) {
            if **board.differences != *marks {
                Rc::make_mut(board).differences = Rc::new(marks.to_vec());
            }
        }
    }

    /// Copies the current notice's navigation button to `notice`, unless `notice` already has one.
    fn with_navigation(&self, notice: Notice) -> Notice {
        let before = self
            .notice
            .as_ref()
            .and_then(|notice| notice.back.clone())
            .filter(NoticeAction::is_navigation);
        Notice { back: notice.back.clone().or(before), ..notice }
    }

    /// Stores a link's question or answer. A new question selects the object that it refers to.
    fn talk(&mut self, talk: Option<Talk>) {
        let is_new = talk.as_ref().map(|talk| &talk.asks) != self.talk.as_ref().map(|t| &t.asks);
        if let Some(about) = talk.as_ref().filter(|_| is_new).and_then(|talk| talk.about.clone()) {
            self.selected = Some(about);
        }
        self.talk = talk.map(Rc::new);
    }

    fn time(&mut self, message: TimeMessage) {
        match message {
            TimeMessage::Branches { runs, all, undo } => {
                // Drop an Undo notice whose action happened on another branch.
                self.notice.take_if(|notice| {
                    notice.undo.is_some()
                        && self.track.branch(runs).is_some()
                        && runs != self.track.runs
                });
                let track = Rc::make_mut(&mut self.track);
                track.set(runs, all);
                track.undo = undo;
            }
            TimeMessage::Look(look) => {
                // In the past, Undo would revert an action that hasn't happened yet.
                self.notice.take_if(|notice| {
                    notice.undo.is_some() && look.is_some() && self.look.is_none()
                });
                self.look = look;
            }
            TimeMessage::Written(written) => {
                self.panels.inspector_collapsed = false;
                self.reveal_inspector();
                self.written =
                    Some(Rc::new(written)).filter(|new| self.selected.as_ref() == Some(&new.key));
            }
            TimeMessage::Compared(compared) => {
                if compared.is_some() && self.compared.is_none() {
                    (self.bottom_tab, self.sheet) =
                        (BottomTab::Differences, MobilePanel::BottomTab);
                    self.panels.bottom_collapsed = false;
                    self.inspector_was_collapsed =
                        Some(std::mem::replace(&mut self.panels.inspector_collapsed, true));
                } else if compared.is_none() && self.bottom_tab == BottomTab::Differences {
                    self.bottom_tab = BottomTab::Terminal;
                }
                if compared.is_none() {
                    self.beside = Rc::default();
                    self.panels.inspector_collapsed = self
                        .inspector_was_collapsed
                        .take()
                        .unwrap_or(self.panels.inspector_collapsed);
                }
                self.compared = compared.map(|compared| Rc::new(*compared));
                self.mark_differences();
                // Highlight the first difference in both diagrams.
                let first = self.compared.as_ref().and_then(|compared| compared.first.as_ref());
                self.selected = self.selected.take().or_else(|| Some(first?.1.clone()));
            }
            // The connection's message handler saves the run.
            TimeMessage::Kept { .. } | TimeMessage::Elapsed { .. } => {}
            TimeMessage::TooLong => {
                self.notice =
                    Some(Notice::unsaved(t!("web-notice-too-long")).with(NoticeAction::SaveFile));
            }
        }
    }

    fn frame(&mut self, frame: Frame) {
        self.at = frame.at;
        self.requests = frame.requests;
        for view in &frame.beside {
            Rc::make_mut(&mut self.beside).apply(view);
        }
        (self.clock, self.progress) = (frame.clock, frame.progress);
        for view in &frame.views {
            Rc::make_mut(self.boards.entry(view.view).or_default()).apply(view);
        }
        self.aim();
        self.mark_differences();
        if !frame.log.is_empty() {
            self.logged += frame.log.len() as u32;
            let track = Rc::make_mut(&mut self.track);
            frame.log.iter().for_each(|line| track.note(line));
            let log = Rc::make_mut(&mut self.log);
            log.extend(frame.log);
            while log.len() > LOG_MAX {
                log.pop_front();
            }
        }
    }

    pub(super) fn select(&mut self, key: Option<Key>) {
        if self.selected != key {
            (self.inspection, self.written) = (None, None);
        }
        (self.selected, self.awaiting_selection) = (key.clone(), false);
        (self.side.tab, self.side.request) = (None, None);
        let Some(key) = key else {
            if self.view_tab == BottomTab::Inspector {
                self.view_tab = BottomTab::Diagram;
            }
            return;
        };
        self.sheet = MobilePanel::Why;
        // A selection must not hide the diagram in which the user is making it.
        if !self.shows(BottomTab::Diagram) || self.resources.is_some() {
            self.reveal_inspector();
        }
        let has_cell = matches!(View::fitting(&key), Some(View::NodeResources | View::Pod));
        if has_cell && self.view == View::AllNodes {
            self.focus.insert(self.view, key);
        } else if self.resources.is_none() && self.board(self.view).item(&key).is_none() {
            self.awaiting_selection = self.inspection.is_none();
            if self.inspection.as_ref().is_some_and(|seen| !seen.gone) {
                self.closer();
            }
        }
    }

    /// Opens the selected object's diagram. During a lesson, presentation or comparison, or in
    /// Follow mode, keeps the current diagram and focuses it on the object if possible.
    fn closer(&mut self) {
        let free = self.screen == Screen::Play && self.story.is_none() && self.compared.is_none();
        if let Some(view) = self
            .selected
            .as_deref()
            .and_then(View::fitting)
            .filter(|view| free || *view == self.view)
        {
            self.show(view);
        }
    }

    /// Resets the state for a new worker, keeping the user's terminal, draft, layout and bookmarks.
    fn restarted(self) -> Page {
        let Page {
            phase,
            mut terminal,
            mut reports,
            draft,
            panels,
            presentation,
            guest,
            view,
            guide,
            ..
        } = self;
        Rc::make_mut(&mut terminal).end_all();
        let mut notice = None;
        if let Phase::Crashed(report) = phase {
            reports.truncate(REPORTS_MAX - 1);
            reports.push(report);
            let text = t!("web-notice-restarted");
            notice = Some(Notice { back: Some(NoticeAction::Report), ..Notice::of(text) });
        }
        Page {
            terminal,
            reports,
            notice,
            draft,
            panels,
            presentation,
            guest,
            view,
            guide,
            ..Page::default()
        }
    }

    fn show(&mut self, view: View) {
        (self.view, self.awaiting_selection) = (view, false);
        self.resources = None;
        self.view_tab = BottomTab::Diagram;
        self.front = super::Pane::Diagram;
        self.shows_resilience = false;
        // The worker resolves the selection to an object that this diagram can show.
        // The map's focus is its namespace filter, which a selection doesn't change.
        let selected = self.selected.clone().filter(|_| view != View::Application);
        self.focus.extend(selected.map(|key| (view, key)));
        if let Some(board) = self.boards.get_mut(&view) {
            Rc::make_mut(board).fit();
        }
    }

    /// Goes to a bookmark and restores its diagram and focus.
    fn visit(&mut self, at: Option<usize>) {
        Rc::make_mut(&mut self.presentation).at = at;
        let Some(named) = self.presentation.now().cloned() else { return };
        self.moved = false;
        self.focus.extend(named.focus.map(|focus| (named.view, focus)));
        (self.view, self.resources, self.shows_resilience) = (named.view, None, false);
        (self.selected, self.inspection, self.spotlight) = (None, None, false);
    }

    /// Bookmarks the time being shown.
    fn name(&mut self) {
        let named = self.named(self.shown().0, self.at);
        let text =
            t!("web-notice-bookmarked", time = display::minutes(named.at), name = named.name);
        self.notice = Some(Notice::of(text));
        Rc::make_mut(&mut self.presentation).add(named);
    }

    fn bookmark_all(&mut self) {
        let runs = self.track.runs;
        let milestones = self.track.branch(runs).map(|branch| branch.milestones.clone());
        for milestone in milestones.unwrap_or_default() {
            let named = self.named(runs, milestone.at);
            Rc::make_mut(&mut self.presentation).add(named);
        }
    }

    fn named(&self, branch: u32, at: Micros) -> Bookmark {
        let (view, name) = (self.view, name_of(&self.track, branch, at));
        Bookmark { branch, at, view, focus: self.focus.get(&view).cloned(), name }
    }

    fn edit_requested(&mut self) {
        if let Some(yaml) = self.take_requested_yaml() {
            self.edit("", &yaml);
        }
    }

    fn edit(&mut self, name: &str, text: &str) {
        self.draft = Draft {
            number: self.draft.number + 1,
            name: name.to_owned().into(),
            text: text.into(),
            program: None,
        };
        self.applied = None;
        self.open_bottom_tab(BottomTab::Editor);
    }
}

/// Fills in the last known details if the inspected object has been deleted.
fn last_known(seen: Inspection, before: Option<&Inspection>) -> Inspection {
    match before.filter(|before| seen.gone && before.key == seen.key) {
        Some(before) => Inspection {
            place: before.place.clone(),
            title: before.title.clone(),
            summary: before.summary.clone(),
            yaml: before.yaml.clone(),
            events: before.events.clone(),
            logs: before.logs.clone(),
            ..seen
        },
        None => seen,
    }
}

/// Builds the notice shown after a link has been replayed.
fn repeated(moment: &Moment, same: Option<bool>, sentences: &[String], resumed: bool) -> Notice {
    const SHOWN_MAX: usize = 5;
    let mut differences = sentences[..sentences.len().min(SHOWN_MAX)].join(" ");
    if sentences.len() > SHOWN_MAX {
        differences.extend([" ", &t!("web-notice-more-differences", count = sentences.len())]);
    }

    let at = display::moment(moment.at);
    let text = match same {
        Some(true) | None if resumed => t!("web-notice-resumed").into(),
        Some(true) => t!("web-notice-opened-same", at),
        Some(false) if resumed => t!("web-notice-resumed-different", at, differences),
        Some(false) => t!("web-notice-opened-different", at, differences),
        None => t!("web-notice-opened", at),
    };
    let back = resumed.then_some(NoticeAction::Anew);
    Notice { bad: same == Some(false), back, ..Notice::of(text) }
}

impl Reducible for Page {
    type Action = Action;

    fn reduce(self: Rc<Self>, act: Action) -> Rc<Self> {
        let mut page = Rc::unwrap_or_clone(self);
        match act {
            Action::Worker(message) => page.worker(*message),
            // A crash also terminates the worker. Keep the crash report, which says more.
            Action::Lost(_) if matches!(page.phase, Phase::Crashed(_)) => {}
            Action::Lost(why) => page.phase = Phase::Lost(why),
            Action::Restarted => page = page.restarted(),
            Action::Resumed(terminal) => {
                page.resumed = true;
                page.terminal = terminal.map_or(page.terminal, Rc::new);
            }
            Action::Replaced(left) => page.left = Some(left),
            Action::Guest(name) => page = visit::turn(page, name),
            Action::Show(view) => {
                page.show(view);
                page.focus_on_problem();
            }
            Action::Focus(view, key) if key.is_empty() => drop(page.focus.remove(&view)),
            Action::Focus(view, key) => {
                page.focus.insert(view, key);
            }
            Action::Select(key) => page.select(key),
            Action::Open(key, intent) => {
                page.open_object(key, intent);
                page.edit_requested();
            }
            Action::ShowObject(view, key) => {
                page.show(view);
                page.focus.insert(view, key);
            }
            Action::SideTab(tab) => page.open_side_tab(tab),
            Action::Resources(listing) => {
                page.table = listing.as_ref().map_or_else(Rc::default, |_| page.table.clone());
                page.resources = listing;
                page.open_bottom_tab(BottomTab::Diagram);
                page.shows_resilience = false;
            }
            Action::Resilience => {
                page.resources = None;
                page.open_bottom_tab(BottomTab::Diagram);
                page.shows_resilience = true;
            }
            Action::FilterResources { selector, filter } => {
                if let Some(listing) = &mut page.resources {
                    (listing.selector, listing.filter) = (selector, filter);
                }
            }
            Action::OpenDiagram => page.closer(),
            Action::GridOptions(grid_options) => page.grid_options = grid_options,
            Action::BottomTab(bottom_tab) => page.open_bottom_tab(bottom_tab),
            Action::Screen(screen) => {
                (page.screen, page.spotlight) = (screen, false);
                if screen == Screen::Learn {
                    page.sheet = MobilePanel::Lessons;
                }
            }
            Action::MobilePanel(sheet) => page.sheet = sheet,
            Action::SetLayout(panels) => page.panels = panels,
            Action::Resized(size) => page.panels.window = size,
            Action::Pane(pane) => page.front = pane,
            Action::CloseEditor => page.close_editor(),
            Action::ObjectTree(open) => page.outline = open,
            Action::Dialog(dialog) => {
                // Keep the share link when going from the Share dialog to the Teach dialog.
                if (page.dialog, dialog) != (Some(Dialog::Share), Some(Dialog::Teach)) {
                    page.share = ShareState::default();
                }
                (page.dialog, page.found) = (dialog, None);
            }
            Action::OpenAddress(address) => {
                (page.dialog, page.address) = (Some(Dialog::OpenAddress), address);
            }
            Action::Assign(fragment) => page.assign(fragment),
            Action::Share { from_start } => {
                page.share = ShareState {
                    from_start,
                    board: page.board(page.view),
                    ..ShareState::default()
                };
                page.dialog = Some(Dialog::Share);
            }
            Action::ShareAndCopy(dialog) => {
                page.share = ShareState {
                    copies: true,
                    board: page.board(page.view),
                    ..ShareState::default()
                };
                page.dialog = Some(dialog);
            }
            Action::Terminal(act) => {
                if matches!(act, TerminalAction::Run { .. }) {
                    page.open_bottom_tab(BottomTab::Terminal);
                }
                let shown = page.shown();
                Rc::make_mut(&mut page.terminal).act(act, shown);
            }
            Action::Edit(text) => page.edit("", &text),
            Action::Guide(guide) => page.guide = guide,
            Action::CloseLinkSteps => page.link_steps = Rc::default(),
            Action::Notify(notice) => page.notice = Some(notice),
            Action::DraftValidated(file, errors) => page.draft_validated(&file, errors),
            Action::Dismiss => page.notice = None,
            Action::DismissWarning => page.warning = None,
            Action::Spotlight(on) => page.spotlight = on,
            Action::Filter(filter) => page.filter = filter,
            Action::Presentation(presentation) => page.presentation = Rc::new(presentation),
            Action::Visit(at) => page.visit(at),
            Action::Moved => {
                page.moved = true;
                // Dismiss a notice without a button, because it describes the previously displayed
                // time.
                page.notice.take_if(|notice| notice.back.is_none() && notice.undo.is_none());
            }
            Action::Name => page.name(),
            Action::BookmarkAll => page.bookmark_all(),
        }

        if let Some(warning) = page.notice.take_if(|notice| notice.is_unsaved) {
            page.warning = Some(warning);
        }
        Rc::new(page)
    }
}
