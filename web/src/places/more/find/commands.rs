//! The table of the page's commands and places, which Find lists.

use i18n::t;
use protocol::{
    AuthorCommand, Clock, Command, DraftSource, FollowCommand, LECTURES, ROWS, TabPlace,
    TimeCommand,
};
use yew::AttrValue;

use super::target::Target;
use crate::kit::display;
use crate::operations::lectures;
use crate::page::terminal::screen::TerminalAction;
use crate::page::{
    Action, Activity, Destination, Dialog, DialogAction, LayoutAction, Page, PresentAction, Screen,
    Tab,
};
use crate::platform::language::LANGUAGES;
use crate::platform::query;
use crate::platform::theme::Theme;
use crate::widgets::{guide_links, tab_bar};

/// The state of the page that decides which entries the table has.
#[derive(Clone, Default, PartialEq)]
pub struct Available {
    /// Whether the page has its header's menus, which an embedded lesson lacks.
    has_menus: bool,
    has_guide: bool,
    has_crashed: bool,
    /// Whether the clock is running.
    is_running: bool,
    is_presenting: bool,
    offers_tour: bool,
    can_follow: bool,
    can_save: bool,
    can_author: bool,
    /// The open lesson or chapter, if it can be edited.
    draft_source: Option<DraftSource>,
}

/// A command or a place.
pub struct CommandEntry {
    /// Its label.
    pub name: String,
    /// What it is, or the menu that has it.
    pub group: &'static str,
    /// Other words that find it.
    pub keywords: &'static str,
    /// What it opens or does.
    pub target: Target,
}

/// Returns whether the tour can start. It runs commands, so it needs the user's own cluster.
pub fn offers_tour(page: &Page) -> bool {
    let is_own = page.activity == Activity::Playground || page.screen() == Screen::Play;
    is_own && page.visit.is_none() && !query::is_figure()
}

impl Available {
    /// Reads the page's state.
    pub fn of(page: &Page) -> Available {
        Available {
            has_menus: !query::is_figure(),
            has_guide: guide_links::is_available(),
            has_crashed: !page.simulator.reports.is_empty(),
            is_running: page.run.time.clock.playing,
            is_presenting: page.screen() == Screen::Present,
            offers_tour: offers_tour(page),
            can_follow: !page.allowed().diagnosis.is_off(),
            can_save: page.allowed().saving,
            can_author: page.can_author() && page.activity.scene().is_none(),
            draft_source: page.draft_source(),
        }
    }

    /// Returns the table, in the order in which Find lists it.
    pub fn entries(&self) -> Vec<CommandEntry> {
        let mut table = Table::default();
        if !self.is_presenting {
            tabs(&mut table);
        }
        if self.has_menus {
            self.pages(&mut table);
            self.my_cluster(&mut table);
        }
        self.clock(&mut table);
        diagrams(&mut table);
        if self.has_menus {
            self.teaching(&mut table);
            settings(&mut table);
        }
        self.help(&mut table);
        table.entries
    }

    fn pages(&self, table: &mut Table) {
        let screen = |screen| Target::Action(Action::Screen(screen));

        table.group = t!("web-find-page");
        table.add(t!("web-header-playground"), "", screen(Screen::Play));
        table.add(t!("web-header-learn"), t!("web-find-learn-keywords"), screen(Screen::Lessons));
        table.add(t!("web-header-teach"), t!("web-find-teach-keywords"), screen(Screen::Teach));
        if !self.is_presenting {
            table.add(t!("web-present"), "", screen(Screen::Present));
        }
    }

    fn my_cluster(&self, table: &mut Table) {
        let open = Action::Dialog(DialogAction::OpenAddress(AttrValue::default()));

        table.group = t!("web-my-cluster");
        table.add(t!("web-new-cluster"), "", dialog(Dialog::NewCluster));
        table.add(t!("web-open"), t!("web-find-open-keywords"), Target::Action(open));
        if self.can_save {
            table.add(t!("web-clusters-save"), "", Target::SaveFile);
        }
        table.add(t!("web-clusters"), "", dialog(Dialog::MyClusters));
        table.add(t!("web-header-share"), "", Target::Share);
    }

    fn clock(&self, table: &mut Table) {
        let clock = |command| Target::Command(Command::Clock(command));
        let time = |command| Target::Command(Command::Time(command));
        let step = t!("web-find-step-keywords");

        table.group = t!("web-find-clock");
        if self.is_running {
            table.add(t!("web-find-pause"), "", clock(Clock::Pause));
        } else {
            table.add(t!("web-find-resume"), "", clock(Clock::Play));
        }
        let previous = TimeCommand::Event { back: true, about: None };
        table.add(t!("web-find-previous-event"), step, time(previous));
        table.add(t!("web-find-next-event"), step, clock(Clock::Step));
        table.add(t!("web-find-next-timer"), step, time(TimeCommand::Timer));
        table.add(t!("web-find-undo"), "", time(TimeCommand::Undo));
        table.add(t!("web-find-redo"), "", time(TimeCommand::Redo));

        let bookmark = Action::Present(PresentAction::Bookmark);
        table.add(t!("web-shortcut-bookmark"), "", Target::Action(bookmark));
        if self.can_follow {
            let follow = Command::Follow(FollowCommand::Change(None));
            table.add(t!("web-find-follow"), "", Target::Command(follow));
        }
    }

    fn teaching(&self, table: &mut Table) {
        let draft = |source| Target::Command(Command::Author(AuthorCommand::Open(source)));

        table.group = t!("web-header-teach");
        for lecture in 0..LECTURES.len() {
            let name = t!("web-teach-present-lecture", number = lecture + 1);
            table.add(name, lectures::lecture_title(lecture), Target::Lecture(lecture));
        }
        if self.can_author {
            table.add(t!("web-author-new"), "", draft(DraftSource::Cluster));
        }
        if let Some(source) = &self.draft_source {
            table.add(display::edit_label(source), "", draft(source.clone()));
        }
    }

    fn help(&self, table: &mut Table) {
        table.group = t!("web-help");
        table.add(t!("web-shortcuts"), "", dialog(Dialog::Help));
        if self.offers_tour {
            table.add(t!("guide-start"), "", Target::Tour);
        }
        if self.has_guide {
            table.add(t!("guide-read"), "", Target::Guide);
        }
        table.add(t!("web-fidelity"), "", dialog(Dialog::Fidelity));
        if self.has_crashed {
            table.add(t!("web-help-crash-report"), "", dialog(Dialog::Report));
        }
    }
}

fn tabs(table: &mut Table) {
    let tabs = [
        (Tab::Terminal, ""),
        (Tab::Files, t!("web-find-files-keywords")),
        (Tab::Browser, t!("web-find-browser-keywords")),
        (Tab::Details, t!("web-find-details-keywords")),
        (Tab::History, t!("web-find-history-keywords")),
    ];

    table.group = t!("web-find-tab");
    for (tab, keywords) in tabs {
        let open = Action::Layout(LayoutAction::Open(tab));
        table.add(tab_bar::title(tab), keywords, Target::Action(open));
    }

    table.group = t!("web-terminal");
    let clear = Action::Terminal(TerminalAction::Clear);
    table.add(t!("web-terminal-clear"), "", Target::Action(clear));
}

fn diagrams(table: &mut Table) {
    let listed = ROWS.iter().filter(|row| row.place != TabPlace::Unlisted);
    let diagrams = listed.map(|row| Destination::Diagram(row.view));

    table.group = t!("web-diagram");
    let others = [Destination::Resources, Destination::Resilience, Destination::ObjectTree];
    for destination in diagrams.chain(others) {
        let open = Target::Action(destination.action());
        table.add(destination.title(), destination.tab_title(), open);
    }
}

fn settings(table: &mut Table) {
    table.group = t!("web-header-more");
    table.add(t!("web-settings"), "", dialog(Dialog::Settings));

    table.group = t!("web-settings-theme");
    for (theme, _, label) in Theme::ALL {
        table.add(label.text(), "", Target::Theme(theme));
    }

    table.group = t!("web-settings-language");
    for (code, name) in LANGUAGES {
        table.add(name, "", Target::Language(code));
    }
}

fn dialog(dialog: Dialog) -> Target {
    Target::Action(Action::Dialog(DialogAction::Open(dialog)))
}

/// The entries so far, and the group of the next ones.
#[derive(Default)]
struct Table {
    entries: Vec<CommandEntry>,
    group: &'static str,
}

impl Table {
    fn add(&mut self, name: impl Into<String>, keywords: &'static str, target: Target) {
        self.entries.push(CommandEntry { name: name.into(), group: self.group, keywords, target });
    }
}
