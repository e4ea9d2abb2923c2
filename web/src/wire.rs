//! Connects the page to its worker: chooses the initial cluster, and routes commands and messages.

use std::cell::{Cell, RefCell};
use std::rc::Rc;

use i18n::t;
use protocol::{
    Command, Message, Start, Subscription, TerminalCommand, TimeCommand, TimeMessage, View,
};
use yew::prelude::*;

use crate::address::{self, is_figure};
use crate::app::use_heard;
use crate::back::Back;
use crate::breath::FramePacer;
use crate::language;
use crate::link::Link;
use crate::page::{Act, Bus, Notice, Page, Phase};
use crate::panel::learn::is_without_hints;
use crate::panel::terminal::{self, TerminalAct};
use crate::panel::visit::Guest;
use crate::panel::{class, moments};
use crate::session::{self, Session};
use crate::stage::save_text;
use crate::tour;

type Wire = Rc<RefCell<Option<Link>>>;

/// Starts the worker, and returns the [`Bus`] that components use to reach it.
#[hook]
pub fn use_bus(page: &UseReducerHandle<Page>) -> Bus {
    let dispatch = page.dispatcher();
    let current_language = use_state_eq(AttrValue::default);
    let own = use_memo((), |()| {
        let wire = Wire::default();
        let count = Rc::new(Cell::new(0_u32));
        let act = Callback::from(move |act: Act| dispatch.dispatch(act));
        let breath = {
            let wire = wire.clone();
            FramePacer::new(move |seq| tell(&wire, Command::Ack { seq }))
        };
        let session = Session::default();
        let send = {
            let (wire, breath, session) = (wire.clone(), breath.clone(), session.clone());
            let act = act.clone();
            Callback::from(move |command: Command| {
                let to = wire.clone();
                let ask = move || tell(&to, Command::Time(TimeCommand::Keep));
                if let Some(left) = session.heard(&command, ask) {
                    act.emit(Act::Left(left));
                }
                if moments::leaves(&command) {
                    act.emit(Act::Moved);
                }
                tell(&wire, command);
                breath.wake();
            })
        };
        let run = {
            let (act, send) = (act.clone(), send.clone());
            Callback::from(move |line: String| {
                count.set(count.get() + 1);
                act.emit(Act::Terminal(TerminalAct::Run { id: count.get(), line: line.clone() }));
                send.emit(Command::Terminal(TerminalCommand::Run { id: count.get(), line }));
            })
        };
        let visit = {
            let (act, wire, breath) = (act.clone(), wire.clone(), breath.clone());
            let (session, home) = (session.clone(), Wire::default());
            Callback::from(move |to: Option<Guest>| match to {
                Some(Guest { name, link }) => {
                    if !session.rests() {
                        session.rest(|| tell(&wire, Command::Time(TimeCommand::Keep)));
                        *home.borrow_mut() = wire.take();
                        home.borrow().iter().for_each(Link::leave);
                    }
                    act.emit(Act::Guest(Some(name)));
                    start(&wire, &act, (&breath, &session), Some(Start::Share(link)));
                }
                None if home.borrow().is_none() => {}
                None => {
                    *wire.borrow_mut() = home.take();
                    session.wake();
                    act.emit(Act::Guest(None));
                    wire.borrow().iter().for_each(Link::come_back);
                }
            })
        };
        let restart = {
            let (act, wire, breath) = (act.clone(), wire.clone(), breath.clone());
            let (session, visit) = (session.clone(), visit.clone());
            Callback::from(move |report: Option<String>| {
                // Starting fresh while viewing another user's cluster returns to the user's own.
                if report.is_none() && session.rests() {
                    return visit.emit(None);
                }
                if report.is_none() {
                    session.give_up();
                }
                wire.take();
                act.emit(Act::Restarted);
                start(&wire, &act, (&breath, &session), report.map(Start::Report));
            })
        };
        let set_language = language_switch(current_language.setter(), &wire, &act, &breath);
        let language = AttrValue::default();
        (Bus { send, act, run, restart, visit, language, set_language }, wire, breath, session)
    });
    {
        let own = own.clone();
        use_effect_with((), move |()| {
            let (bus, wire, breath, session) = &*own;
            start(wire, &bus.act, (breath, session), None);
            if let Some(code) = language::saved() {
                bus.set_language.emit(code.into());
            }
        });
    }
    {
        let breath = own.2.clone();
        use_heard("keydown", move |_| breath.typed());
    }
    Bus { language: (*current_language).clone(), ..own.0.clone() }
}

/// Creates the callback that switches the page and the running worker to another language.
fn language_switch(
    current: UseStateSetter<AttrValue>,
    wire: &Wire,
    act: &Callback<Act>,
    breath: &FramePacer,
) -> Callback<AttrValue> {
    let (wire, act, breath) = (wire.clone(), act.clone(), breath.clone());
    let done = Callback::from(move |loaded: Option<AttrValue>| {
        if loaded.is_none() {
            act.emit(Act::Tell(Notice::bad(t!("web-notice-language-failed"))));
        }
        wire.borrow().iter().for_each(Link::sync_language);
        breath.wake();
        current.set(loaded.unwrap_or_default());
    });
    Callback::from(move |code| language::switch(code, done.clone()))
}

fn tell(wire: &Wire, command: Command) {
    if let Some(link) = &*wire.borrow() {
        link.send(command);
    }
}

/// Starts a worker and boots `wish` if given, else the saved run, else the cluster that the URL
/// names.
fn start(
    wire: &Wire,
    act: &Callback<Act>,
    (breath, session): (&FramePacer, &Session),
    wish: Option<Start>,
) {
    let heard = {
        let (act, breath, session) = (act.clone(), breath.clone(), session.clone());
        let to = wire.clone();
        let recovers = Cell::new(matches!(wish, Some(Start::Report(_))) && !session.rests());
        let passed = Cell::new(false);
        Callback::from(move |mut message: Message| {
            let keep = || {
                let to = to.clone();
                move || tell(&to, Command::Time(TimeCommand::Keep))
            };
            match &mut message {
                Message::Ready { show, .. } => {
                    prefer(show);
                    session.ready(keep());
                }
                // An embedded figure doesn't show the "Opened at" notice.
                Message::Repeated { same: Some(true) | None, .. } if is_figure() => return,
                Message::Frame(frame) => {
                    breath.drawing(frame);
                    // The clock pauses once the replay after a crash has finished.
                    if !frame.clock.playing && recovers.take() {
                        session.changed(keep());
                    }
                }
                Message::Time(TimeMessage::Kept { fragment }) => {
                    if let Err(warning) = session.keep(fragment) {
                        act.emit(Act::Tell(Notice::bad(warning)));
                    }
                }
                Message::Refused { .. } => session.refused(keep()),
                Message::Applied { problems, .. } if !problems.is_empty() => {
                    session.refused(keep())
                }
                Message::Saved { text } => {
                    // The browser reports a blocked download itself.
                    let _ = save_text("orrery-run.txt", "text/plain", text);
                }
                Message::Crashed { .. } => session.stopped(),
                Message::Lesson(Some(lesson)) => {
                    // Goal markers count as hints.
                    if is_without_hints(&lesson.card.name) {
                        lesson.aims.clear();
                    }
                    // Checks can pass long after the last command, so save again when they do.
                    let mut checks = lesson.steps.last().into_iter().flat_map(|step| &step.checks);
                    let passes = checks.all(|check| check.done);
                    if !passed.replace(passes) && passes {
                        session.went_on(keep());
                    }
                }
                _ => {}
            }
            act.emit(Act::Worker(Box::new(message)));
        })
    };
    let lost = {
        let act = act.clone();
        Callback::from(move |why: String| act.emit(Act::Lost(why)))
    };
    match Link::start(heard, lost, session.rests()) {
        Ok(link) => {
            let left = session::left().filter(|_| wish.is_none());
            session.begin(left.is_some());
            if left.is_some() {
                act.emit(Act::Resumed(terminal::left()));
            } else if let Some(link) = session::unclaimed().filter(|_| wish.is_none()) {
                let notice = Notice::of(t!("web-notice-unclaimed"));
                act.emit(Act::Tell(Notice { back: Some(Back::Unclaimed(link)), ..notice }));
            }
            let start = wish.or(left.map(Start::Share)).unwrap_or_else(wanted);
            link.send(Command::Boot { start });
            *wire.borrow_mut() = Some(link);
        }
        Err(why) => act.emit(Act::Lost(why)),
    }
}

/// Lets the `show` query parameter override the scenario's initial diagram.
fn prefer(show: &mut Option<Subscription>) {
    let asked = address::asks("show").and_then(|name| View::named(&name));
    let other = asked.filter(|view| show.as_ref().is_none_or(|show| show.view != *view));
    if let Some(view) = other {
        *show = Some(Subscription::new(view, None));
    }
}

/// Returns the cluster that the page's URL names.
pub fn wanted() -> Start {
    let Some(location) = web_sys::window().map(|window| window.location()) else {
        return Start::Default;
    };
    if let Some(link) = class::link() {
        return class::start(link);
    }
    start_of(&location.search().unwrap_or_default(), &location.hash().unwrap_or_default())
}

fn start_of(search: &str, hash: &str) -> Start {
    let bench = address::value(search, "bench");
    if let Some((nodes, pods)) = bench.and_then(|size| size.split_once(['/', 'x']))
        && let (Ok(nodes), Ok(pods)) = (nodes.parse(), pods.parse())
    {
        return Start::Bench { nodes, pods };
    }
    if hash.starts_with(session::OWN) {
        return Start::Default;
    }
    let hash = tour::split(hash).map_or(hash, |(_, link)| link);
    // Email and chat apps add spaces around links, which browsers encode as %20.
    let hash = hash.trim_start_matches('#').replace("%20", "");
    let hash = hash.trim();
    if hash.is_empty() { Start::Default } else { Start::Share(format!("#{hash}")) }
}

/// Tells the worker which views are open and which object is selected.
#[hook]
pub fn use_commands(page: &UseReducerHandle<Page>, bus: &Bus) {
    let running = page.phase == Phase::Running;
    {
        let (send, views) = (bus.send.clone(), page.subscriptions());
        use_effect_with((running, views), move |(running, views)| {
            if *running {
                send.emit(Command::Subscribe(views.clone()));
            }
        });
    }
    let send = bus.send.clone();
    use_effect_with((running, page.selected.clone()), move |(running, selected)| {
        if *running {
            send.emit(Command::Inspect(selected.clone()));
        }
    });
}

#[cfg(test)]
mod tests {
    use super::*;

    fn check(search: &str, hash: &str, want: Start) {
        assert_eq!(start_of(search, hash), want);
    }

    #[test]
    fn an_empty_address_opens_the_default_cluster() {
        check("", "", Start::Default);
        check("?embed=1", "#", Start::Default);
        check("", "#own/3", Start::Default);
    }
    #[test]
    fn a_fragment_is_a_share_link() {
        check("", "#13.abc.x", Start::Share("#13.abc.x".into()));
    }
    #[test]
    fn spaces_around_a_link_are_not_its_own() {
        check("", "#13.abc.x%20", Start::Share("#13.abc.x".into()));
    }
    #[test]
    fn a_lesson_has_a_short_link_with_its_step() {
        check("", "#lesson/self-heal/2", Start::Share("#lesson/self-heal/2".into()));
    }
    #[test]
    fn a_talk_opens_the_run_that_it_is_about() {
        check("", "#tour/5.pod..a/13.abc.x", Start::Share("#13.abc.x".into()));
    }
    #[test]
    fn a_benchmark_is_asked_for_in_the_query() {
        check("?bench=100/1000", "", Start::Bench { nodes: 100, pods: 1000 });
        check("?bench=many", "", Start::Default);
    }
}
