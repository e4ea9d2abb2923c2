//! Enters the commands of a block one after another, as a student would.
//!
//! Pasted together, they would run in the same instant of virtual time, and `kubectl get pods` would
//! find nothing after `kubectl apply`.

use std::rc::Rc;

use gloo_timers::callback::Timeout;
use protocol::{ChapterText, Command, TerminalCommand};
use yew::prelude::*;

use crate::page::Bus;
use crate::page::terminal::screen::TerminalActivity;

/// The pause between the end of a command and the next one, in wall-clock milliseconds.
const PAUSE_MS: u32 = 500;

/// Returns a callback that runs a block. A new block replaces the rest of the previous one, unless
/// that is waiting for a watch to be stopped. Then the new block waits behind it.
///
/// Stopping a watch is part of the exercise, so the block goes on. Stopping another command abandons
/// it. A tunnel stays open while the next commands run, and a question waits for the student.
#[hook]
pub fn use_runner(
    activity: TerminalActivity,
    text: &ChapterText,
    bus: &Bus,
) -> Callback<Rc<[String]>> {
    // The command that was entered last, and those after it.
    let queue = use_state(|| Rc::<[String]>::from([]));
    let earlier_shell = use_earlier_shell(activity, &text.path);
    let run = {
        let (queue, bus) = (queue.setter(), bus.clone());
        Callback::from(move |commands: Rc<[String]>| {
            if let Some(first) = commands.first() {
                if earlier_shell == Some(activity) {
                    enter("exit", activity, &bus);
                    bus.run.emit(first.clone());
                } else {
                    enter(first, activity, &bus);
                }
            }
            queue.set(commands);
        })
    };

    let next = run.clone();
    let is_watch = queue.first().is_some_and(|current| text.watches.contains(current));
    let is_tunnel = queue.first().is_some_and(|current| text.tunnels.contains(current));
    use_effect_with(((*queue).clone(), activity), move |(queue, activity)| {
        // Just after a command is entered, the activity is still that of the one before. So even
        // abandoning the block waits for the pause.
        let is_abandoned = *activity == TerminalActivity::Interrupted && !is_watch;
        let rest: Rc<[String]> =
            if is_abandoned { Rc::default() } else { queue.get(1..).unwrap_or_default().into() };
        let is_busy = matches!(activity, TerminalActivity::Running | TerminalActivity::Asking(_));
        let is_due = queue.len() > 1 && (is_tunnel || !is_busy);
        let timer = is_due.then(|| Timeout::new(PAUSE_MS, move || next.emit(rest)));
        move || drop(timer)
    });

    if is_watch && activity == TerminalActivity::Running && queue.len() > 1 {
        Callback::from(move |commands: Rc<[String]>| {
            queue.set(queue.iter().chain(commands.iter()).cloned().collect());
        })
    } else {
        run
    }
}

/// Returns the shell that was open when the student came from another chapter. As in the course check,
/// a chapter's commands start in the terminal.
#[hook]
pub fn use_earlier_shell(activity: TerminalActivity, chapter: &str) -> Option<TerminalActivity> {
    let arrival = use_mut_ref(|| (chapter.to_owned(), None::<TerminalActivity>));
    let mut arrival = arrival.borrow_mut();
    if arrival.0 != chapter {
        let is_shell = matches!(activity, TerminalActivity::Reading(_));
        *arrival = (chapter.to_owned(), is_shell.then_some(activity));
    }
    arrival.1
}

/// Enters a line at the prompt. After `kubectl exec -it`, that's the container's.
pub fn enter(line: &str, activity: TerminalActivity, bus: &Bus) {
    match activity {
        TerminalActivity::Reading(id) | TerminalActivity::Asking(id) => {
            let text = format!("{line}\n");
            bus.send.emit(Command::Terminal(TerminalCommand::Input { id, text }));
        }
        TerminalActivity::Idle | TerminalActivity::Running | TerminalActivity::Interrupted => {
            bus.run.emit(line.into())
        }
    }
}
