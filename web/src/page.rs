//! Everything the page knows.

mod change;

use std::collections::{BTreeMap, VecDeque};
use std::rc::Rc;

use protocol::{
    Action, AppliedLine, ClockState, Compared, Found, GridOptions, Inspection, Item, Key,
    LessonCard, LessonState, LogLine, Look, Message, Micros, Moment, Problem, Recording, Requests,
    Speed, Story, Subscription, Talk, TimeCommand, Trace, UserAction, Value, View, Written,
};
use yew::{AttrValue, Callback};

use crate::back::Back;
use crate::board::Board;
use crate::kept;
use crate::panel::crash::Report;
use crate::panel::terminal::{self, TerminalAct};
use crate::panel::visit::{Guest, Visit};
use crate::session::Left;
use crate::tour::Tour;
use crate::track::{Filter, Track};

/// How the page stands with its worker.
#[derive(Clone, Debug, PartialEq)]
pub enum Phase {
    /// The worker starts.
    Starting,
    /// The cluster runs.
    Running,
    /// The model broke one of its rules.
    Crashed(Rc<Report>),
    /// There is no worker to talk to.
    Lost(String),
}

/// What the dock shows.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Dock {
    /// Command lines.
    Terminal,
    /// YAML.
    Editor,
    /// Requests.
    Traffic,
    /// What happened.
    Events,
    /// What two branches do not have alike.
    Differences,
}

/// What the page is for just now.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Screen {
    /// The cluster with everything around it.
    Play,
    /// Lessons, or the one that runs, beside the cluster.
    Learn,
    /// The stage alone, to be read from the last row.
    Present,
}

/// What a telephone shows below the stage; a larger screen shows all of it at once.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Sheet {
    /// The inspector.
    Why,
    /// The dock.
    Dock,
    /// The rail.
    Diagrams,
    /// Lessons.
    Lessons,
}

/// Which panels are folded away.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Folds {
    /// The dock is one prompt line.
    pub dock: bool,
    /// The inspector is away.
    pub side: bool,
    /// How high somebody has made the open dock, in pixels.
    pub height: Option<u16>,
}

impl Default for Folds {
    fn default() -> Folds {
        Folds { dock: true, side: false, height: None }
    }
}

impl Folds {
    /// As they were left.
    pub fn kept() -> Folds {
        let is = |name: &str| kept::get(name).map(|value| value == "folded");
        let usual = Folds::default();
        Folds {
            dock: is("dock").unwrap_or(usual.dock),
            side: is("inspector").unwrap_or(usual.side),
            height: kept::get("dock-height").and_then(|height| height.parse().ok()),
        }
    }

    /// Remembers them.
    pub fn keep(self) {
        for (name, folded) in [("dock", self.dock), ("inspector", self.side)] {
            kept::set(name, if folded { "folded" } else { "open" });
        }
        kept::set("dock-height", &self.height.map(|height| height.to_string()).unwrap_or_default());
    }
}

/// A window over the page.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Dialog {
    /// The link.
    Share,
    /// The link with an answer.
    Answer,
    /// What is modelled and what is not.
    Fidelity,
    /// The keys.
    Help,
    /// Another cluster.
    Settings,
    /// A link for a class, and what it hands in.
    Teach,
    /// Objects and diagrams by their names.
    Find,
    /// What the model said when it stopped last.
    Report,
}

/// A sentence that stays until it was read.
#[derive(Clone, Debug, PartialEq)]
pub struct Notice {
    /// Something went wrong.
    pub bad: bool,
    /// The sentence.
    pub text: String,
    /// What takes back that which it tells.
    pub undo: Option<UserAction>,
    /// The way to another cluster.
    pub back: Option<Back>,
}

impl Notice {
    /// Something went wrong.
    pub fn bad(text: impl Into<String>) -> Notice {
        Notice { bad: true, ..Notice::of(text) }
    }

    /// Something to know.
    pub fn of(text: impl Into<String>) -> Notice {
        Notice { bad: false, text: text.into(), undo: None, back: None }
    }
}

/// A link, as far as it is made.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Shared {
    /// It opens at the start, not at this moment.
    pub from_start: bool,
    /// The fragment, once it is made.
    pub fragment: Option<Rc<str>>,
    /// The moment it opens at.
    pub moment: Option<Moment>,
    /// It is copied as soon as it is made.
    pub copies: bool,
    /// What was on the stage when it was asked for.
    pub board: Rc<Board>,
}

/// A text that is handed to the editor.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Draft {
    /// Grows with each.
    pub number: u32,
    /// The file that it is, if it is one.
    pub name: AttrValue,
    /// The text.
    pub text: Rc<str>,
}

/// What the last apply did.
#[derive(Clone, Debug, PartialEq)]
pub struct Applied {
    /// What was done.
    pub lines: Vec<AppliedLine>,
    /// What was wrong.
    pub problems: Vec<Problem>,
}

/// The state of the page.
#[derive(Clone, Debug, PartialEq)]
pub struct Page {
    /// The worker.
    pub phase: Phase,
    /// The version of Kubernetes.
    pub version: String,
    /// A sentence to show above the outline, such as why a link was refused.
    pub notice: Option<Notice>,
    /// Virtual time.
    pub at: Micros,
    /// The timeline.
    pub clock: ClockState,
    /// The views that arrive.
    pub boards: BTreeMap<View, Rc<Board>>,
    /// The view on the stage.
    pub view: View,
    /// What each view was asked to be about.
    pub focus: BTreeMap<View, Key>,
    /// The selected object.
    pub selected: Option<Key>,
    /// It was chosen elsewhere than on the stage, which shows it as soon as it is known to exist.
    pub sought: bool,
    /// How cells are shown.
    pub sight: GridOptions,
    /// What fits the words that somebody looks for.
    pub found: Option<Rc<Found>>,
    /// The stops of the model that it was started anew after, oldest first.
    pub reports: Vec<Rc<Report>>,
    /// What is known of the selected object.
    pub inspection: Option<Rc<Inspection>>,
    /// The dock's tab.
    pub dock: Dock,
    /// What the page is for.
    pub screen: Screen,
    /// What a telephone shows below the stage.
    pub sheet: Sheet,
    /// What is folded away.
    pub folds: Folds,
    /// Whether the inspector was folded before two branches took its room.
    pub side_before: Option<bool>,
    /// The outline is open as a panel.
    pub outline: bool,
    /// The open window.
    pub dialog: Option<Dialog>,
    /// The terminal.
    pub terminal: Rc<terminal::Screen>,
    /// The text to put into the editor.
    pub draft: Draft,
    /// The last apply.
    pub applied: Option<Rc<Applied>>,
    /// Requests, newest first.
    pub traces: Rc<VecDeque<Rc<Trace>>>,
    /// What happened, oldest first.
    pub log: Rc<VecDeque<LogLine>>,
    /// How many lines the log ever had.
    pub logged: u32,
    /// The branches of the run, with everything that happened.
    pub track: Rc<Track>,
    /// What of it is shown.
    pub filter: Filter,
    /// What one looks at in place of the present.
    pub look: Option<Look>,
    /// What differs from the branch that is compared.
    pub compared: Option<Rc<Compared>>,
    /// The diagram of that branch.
    pub beside: Rc<Board>,
    /// Who wrote the value that was asked about.
    pub written: Option<Rc<Written>>,
    /// What pods asked of others since the start.
    pub requests: Requests,
    /// The lessons there are.
    pub lessons: Rc<Vec<LessonCard>>,
    /// The lesson that runs.
    pub lesson: Option<Rc<LessonState>>,
    /// The lesson that is being written.
    pub recording: Option<Recording>,
    /// The code to hand in, once it is made.
    pub handed: Option<Rc<str>>,
    /// The link.
    pub share: Shared,
    /// The last link that was made, to be scanned from a wall.
    pub link: Option<Rc<str>>,
    /// The named moments.
    pub tour: Rc<Tour>,
    /// Somebody has moved time or acted since the talk went to its moment. What the model shows is no sign of that: it may
    /// still be on its way there.
    pub moved: bool,
    /// What is followed, while the clock holds.
    pub story: Option<Rc<Story>>,
    /// What the editor applied last, to be followed.
    pub edited: Option<u32>,
    /// A light falls on one item, and the others are dark.
    pub spot: bool,
    /// What opens is what was left here.
    pub resumed: bool,
    /// Where the run is that the one that opens replaces.
    pub left: Option<Left>,
    /// The question or answer that a link has brought.
    pub talk: Option<Rc<Talk>>,
    /// The cluster of somebody else has the place of the own one.
    pub guest: Option<Visit>,
    /// A benchmark's result.
    pub bench: Option<Rc<str>>,
}

impl Default for Page {
    fn default() -> Page {
        Page {
            phase: Phase::Starting,
            version: String::new(),
            notice: None,
            at: 0,
            clock: ClockState { playing: true, speed: Speed::Times(1.0), rate: 0.0 },
            boards: BTreeMap::new(),
            view: View::Cluster,
            focus: BTreeMap::new(),
            selected: None,
            sought: false,
            sight: GridOptions::default(),
            found: None,
            reports: Vec::new(),
            inspection: None,
            dock: Dock::Terminal,
            screen: Screen::Play,
            sheet: Sheet::Why,
            folds: Folds::default(),
            side_before: None,
            outline: false,
            dialog: None,
            terminal: Rc::default(),
            draft: Draft::default(),
            applied: None,
            traces: Rc::default(),
            log: Rc::default(),
            logged: 0,
            track: Rc::default(),
            filter: Filter::default(),
            look: None,
            compared: None,
            beside: Rc::default(),
            written: None,
            requests: Requests::default(),
            lessons: Rc::default(),
            lesson: None,
            recording: None,
            handed: None,
            share: Shared::default(),
            link: None,
            tour: Rc::default(),
            moved: false,
            story: None,
            edited: None,
            spot: false,
            resumed: false,
            left: None,
            talk: None,
            guest: None,
            bench: None,
        }
    }
}

/// Something that changes the page.
#[derive(Clone, Debug)]
pub enum Act {
    /// The worker said something.
    Worker(Box<Message>),
    /// The worker cannot be reached.
    Lost(String),
    /// A new worker starts.
    Restarted,
    /// What was left here opens again, with what its terminal showed.
    Resumed(Option<terminal::Screen>),
    /// Another cluster replaces the one that runs, which is kept there.
    Left(Left),
    /// The cluster of somebody of this name takes the place of the own one; without a name that one is back.
    Guest(Option<AttrValue>),
    /// Another diagram.
    Show(View),
    /// Another object for a diagram.
    Focus(View, Key),
    /// Another object for the inspector.
    Select(Option<Key>),
    /// The diagram that shows the selected object best.
    Closer,
    /// Cells are shown in another way.
    GridOptions(GridOptions),
    /// Another tab of the dock.
    Dock(Dock),
    /// Another screen.
    Screen(Screen),
    /// Something else below the stage of a telephone.
    Sheet(Sheet),
    /// Panels are folded or opened.
    Fold(Folds),
    /// The outline opens or closes.
    Outline(bool),
    /// A window opens or closes.
    Dialog(Option<Dialog>),
    /// A link is asked for.
    Share {
        /// It opens at the start, not at this moment.
        from_start: bool,
    },
    /// A link is made that says something, and is copied at once.
    Say(Dialog),
    /// The terminal changes.
    Terminal(TerminalAct),
    /// A text goes to the editor.
    Edit(String),
    /// Something to read.
    Tell(Notice),
    /// The notice was read.
    Dismiss,
    /// A light falls on one item, or on all.
    Spot(bool),
    /// Other things that happened are shown.
    Filter(Filter),
    /// Another talk: its moments have other names, or are others.
    Tour(Tour),
    /// The talk goes to one of its moments; none is the present.
    Visit(Option<usize>),
    /// The model was asked for something that leaves the moment.
    Moved,
    /// The moment on the stage gets a name.
    Name,
    /// So do all moments at which something was done.
    NameDeeds,
}

/// How components reach the worker and the page.
#[derive(Clone, PartialEq)]
pub struct Bus {
    /// Sends a command to the worker.
    pub send: Callback<protocol::Command>,
    /// Changes the page.
    pub act: Callback<Act>,
    /// Runs a line in the terminal.
    pub run: Callback<String>,
    /// Starts a new worker; with the report of a crash it goes back to just before that.
    pub restart: Callback<Option<String>>,
    /// Shows somebody else's cluster while the own one waits, or goes back to that.
    pub visit: Callback<Option<Guest>>,
    /// The code of the interface language, empty for English. Components that use this context
    /// render again when it changes.
    pub language: AttrValue,
    /// Switches the interface language and saves the choice.
    pub set_language: Callback<AttrValue>,
}

impl Bus {
    /// Asks who wrote a value of an object.
    pub fn who(&self, key: &Key, value: &Value) {
        self.act.emit(Act::Select(Some(key.clone())));
        let (key, value) = (key.clone(), value.clone());
        self.send.emit(protocol::Command::Time(TimeCommand::Who { key, value }));
    }

    /// Does something.
    pub fn perform(&self, deed: &UserAction) {
        match deed {
            UserAction::Run(line) => self.run.emit(line.clone()),
            UserAction::Fault(fault) => self.send.emit(protocol::Command::Fault(fault.clone())),
        }
    }

    /// Does something and, if it breaks anything, says what one will see and how to take it back.
    pub fn act_on(&self, action: &Action) {
        self.perform(&action.deed);
        if !action.expect.is_empty() {
            let text = action.expect.clone();
            self.act.emit(Act::Tell(Notice { undo: action.undo.clone(), ..Notice::of(text) }));
        }
    }
}

impl Page {
    /// An item by its key, as the stage or the outline has it.
    pub fn item(&self, key: &str) -> Option<Rc<Item>> {
        let stage = self.boards.get(&self.view).and_then(|board| board.item(key));
        stage.or_else(|| self.boards.get(&View::Cluster)?.item(key)).cloned()
    }

    /// The board of a view, empty if none arrived.
    pub fn board(&self, view: View) -> Rc<Board> {
        self.boards.get(&view).cloned().unwrap_or_default()
    }

    /// The branch and the moment on the stage.
    pub fn shown(&self) -> (u32, Micros) {
        (self.look.as_ref().map_or(self.track.runs, |look| look.branch), self.at)
    }

    /// What the branches are called that are compared: the one that is shown, and the one beside it.
    pub fn names(&self) -> [AttrValue; 2] {
        let (shown, _) = self.shown();
        let other = self.compared.as_ref().map_or(shown, |compared| compared.branch);
        let name = |id| self.track.branch(id).map(|branch| branch.name.clone().into());
        [shown, other].map(|id| name(id).unwrap_or_default())
    }

    /// What to subscribe to. The outline needs the architecture whatever is on the stage.
    pub fn subscriptions(&self) -> Vec<Subscription> {
        let mut views = vec![View::Cluster];
        if self.view != View::Cluster {
            views.push(self.view);
        }
        views
            .into_iter()
            .map(|view| Subscription {
                sight: self.sight,
                view,
                focus: self.focus.get(&view).cloned(),
            })
            .collect()
    }

    /// Whether the stage shows something else than the moment at which the talk is.
    pub fn strays(&self) -> bool {
        let Some(named) = self.tour.now() else { return false };
        self.moved || self.view != named.view || self.selected.is_some() || self.story.is_some()
    }
}
