//! The context that connects components to the reducer and the worker.

use protocol::{BrowserCommand, Key, TimeCommand, UserAction, Value};
use yew::prelude::*;
use yew::{AttrValue, Callback};

use super::{Action, Diagnosis, Guest, LayoutAction, Notice, Tab};

/// The context through which components send worker commands and page actions.
#[derive(Clone, PartialEq)]
pub struct Bus {
    /// Sends a command to the worker.
    pub send: Callback<protocol::Command>,
    /// Dispatches an action to the page's reducer.
    pub act: Callback<Action>,
    /// Runs a command in the terminal.
    pub run: Callback<String>,
    /// Starts a new worker. Given a crash log, it replays the run up to just before the crash.
    pub restart: Callback<Option<String>>,
    /// Pauses the user's cluster and shows the one with this link. `None` switches back.
    pub visit: Callback<Option<(Guest, String)>>,
    /// Returns the worker of the displayed cluster, for a script that talks to it directly.
    pub worker: Callback<(), Option<web_sys::Worker>>,
    /// The code of the interface language, empty for English. Components that use this context
    /// render again when it changes.
    pub language: AttrValue,
    /// Switches the interface language and saves the choice.
    pub set_language: Callback<AttrValue>,
    /// How many modules of [deferred](crate::platform::deferred) code have loaded.
    pub loaded_modules: usize,
    /// Whether the page may say what is wrong. While it's off, `send` refuses requests for explanations.
    pub diagnosis: Diagnosis,
}

impl Bus {
    /// Creates a callback whose handler gets this bus too.
    pub fn callback<T>(&self, handler: impl Fn(&Bus, T) + 'static) -> Callback<T> {
        let bus = self.clone();
        Callback::from(move |value| handler(&bus, value))
    }

    /// Selects an object and asks the worker who set one of its values.
    pub fn who(&self, key: &Key, value: &Value) {
        self.act.emit(Action::Select(Some(key.clone())));
        let key = key.clone();
        let value = value.clone();
        self.send.emit(protocol::Command::Time(TimeCommand::Who { key, value }));
    }

    /// Loads a URL in the Browser tab.
    pub fn browse(&self, url: &str) {
        self.send.emit(protocol::Command::Browser(BrowserCommand::Open(url.into())));
    }

    /// Runs a command or injects a fault.
    pub fn perform(&self, deed: &UserAction) {
        match deed {
            UserAction::Run(line) => self.run.emit(line.clone()),
            UserAction::Fault(fault) => self.send.emit(protocol::Command::Fault(fault.clone())),
            UserAction::Open(url) => {
                self.act.emit(Action::Layout(LayoutAction::Reveal(Tab::Browser)));
                self.browse(url);
            }
        }
    }

    /// Performs an action. If it's destructive, shows a notice with its expected effect and how to
    /// undo it.
    pub fn act_on(&self, action: &protocol::Action) {
        self.perform(&action.deed);
        if !action.expect.is_empty() {
            let text = action.expect.clone();
            self.act.emit(Action::toast(Notice { undo: action.undo.clone(), ..Notice::of(text) }));
        }
    }
}

/// Renders the calling component again when the language changes. A component that uses the [`Bus`]
/// context doesn't need this hook.
#[hook]
pub fn use_language() {
    let _ = use_context::<Bus>();
}
