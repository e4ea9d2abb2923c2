//! Keeps the commands that have no response yet when the page closes, and offers them again.
//!
//! A run is saved through the worker, which takes up to a second, and longer while it replays or
//! downloads code. A closing page can wait for none of that, so these lines go to local storage.

use std::rc::Rc;

use protocol::Annotations;
use yew::prelude::*;

use crate::page::terminal::screen::{TerminalAction, TerminalScreen};
use crate::page::{Action, Bus, Page};
use crate::platform::storage;
use crate::platform::window_events::use_window_event;
use crate::runs::run_address;

/// What the page shows, for the listener that outlives each render.
struct Latest {
    terminal: Rc<TerminalScreen>,
    is_opening: bool,
    /// Whether the stored commands have been moved to the terminal.
    has_restored: bool,
}

/// Stores the unanswered commands when the page closes, and restores them when their run opens.
#[hook]
pub fn use_unanswered_commands(page: &Page, bus: &Bus) {
    let is_saved = page.allowed().saving && page.visit.is_none();
    let run_number = page.run.time.run_number;
    let latest = use_mut_ref(|| None);
    latest.replace(is_saved.then(|| Latest {
        terminal: page.terminal.clone(),
        is_opening: page.run.time.progress.as_ref().is_some_and(|progress| progress.is_opening),
        has_restored: run_number.is_some(),
    }));

    use_window_event("pagehide", move |_| {
        if let Some(record) = &*latest.borrow() {
            store(record);
        }
    });

    let act = bus.act.clone();
    use_effect_with((run_number, is_saved), move |_| {
        if is_saved
            && run_number.is_some()
            && let Some(records) = storage::get(&entry_name())
        {
            storage::remove(&entry_name());
            let lines = records.split_terminator(Annotations::RECORD).map(str::to_owned);
            act.emit(Action::Terminal(TerminalAction::Offer(lines.collect())));
        }
    });
}

fn store(latest: &Latest) {
    let name = entry_name();
    let earlier = if latest.has_restored { None } else { storage::get(&name) };

    let mut records = earlier.unwrap_or_default();
    for line in latest.terminal.unanswered_lines(latest.is_opening) {
        records.push_str(line);
        records.push(Annotations::RECORD);
    }
    if !records.is_empty() {
        storage::set(&name, &records);
    }
}

/// Returns the name of the open run's storage entry, which has each command as a record.
fn entry_name() -> String {
    format!("unanswered:{}", run_address::key())
}
