//! The controls of Present mode: an auto-hiding bar with a command line, faults, speed and a diagram
//! picker, and the last command in large type.

use std::rc::Rc;

use gloo_timers::callback::Timeout;
use i18n::t;
use protocol::{Clock, ClockState, Command, ROWS, TerminalCommand, View};
use wasm_bindgen::JsCast;
use web_sys::HtmlInputElement;
use yew::prelude::*;

use crate::app::use_window_event;
use crate::canvas::focus;
use crate::display::{SPEEDS, speed};
use crate::keys::{is_typing, plain_key};
use crate::page::{Action, Bus, StageAction};
use crate::panel::faults::{Faults, Group};
use crate::panel::terminal::{Entry, Piece, Screen};
use crate::select::Select;

/// How long the bar stays after the pointer stops moving.
const HIDE_MS: u32 = 2_500;
/// The maximum number of output lines shown. The last ones are kept.
const LINES_MAX: usize = 12;
const DIAGRAM: &str = ".stage [role=application]";

/// Properties of [`PresentBar`].
#[derive(Clone, PartialEq, Properties)]
pub struct PresentBarProps {
    /// The current diagram.
    pub view: View,
    /// Whether the clock is running, and its speed.
    pub clock: ClockState,
    /// The sections of the fault menu.
    pub faults: Rc<Vec<Group>>,
    /// The terminal, whose open tab runs the commands.
    pub terminal: Rc<Screen>,
}

/// Renders the bar, which shows while the pointer moves or it has the focus, and the last command.
#[component]
pub fn PresentBar(props: &PresentBarProps) -> Html {
    let bus = use_context::<Bus>().expect("the app provides the bus");
    let (awake, timer) = (use_state_eq(|| false), use_mut_ref(|| None));
    {
        let awake = awake.setter();
        use_window_event("pointermove", move |_| {
            awake.set(true);
            let awake = awake.clone();
            timer.replace(Some(Timeout::new(HIDE_MS, move || awake.set(false))));
        });
    }
    use_window_event("keydown", |event| {
        match event.dyn_ref().and_then(plain_key).filter(|_| !is_typing(&event)).as_deref() {
            Some("/") => focus("#present-command"),
            Some("b") => open_faults(),
            _ => {}
        }
    });
    let views = ROWS.iter().map(|row| (row.name.into(), row.title.text().into()));
    let show = bus
        .act
        .filter_reform(|name: String| Some(Action::Stage(StageAction::Show(View::named(&name)?))));
    let speeds = SPEEDS.iter().map(|factor| (speed(*factor).into(), speed(*factor).into()));
    let set_speed = bus.send.filter_reform(|chosen: String| {
        SPEEDS
            .iter()
            .find(|factor| speed(**factor) == chosen)
            .map(|factor| Command::Clock(Clock::Speed(*factor)))
    });
    html! {
        <section class="present-controls" aria-label={t!("present-controls")}>
            <div class={classes!("present-bar", awake.then_some("awake"))}>
                <input id="present-command" type="text" autocomplete="off" autocapitalize="off" spellcheck="false"
                    aria-label={t!("present-command")} placeholder="kubectl get pods" onkeydown={on_command_key(&props.terminal, &bus)} />
                <Faults id="present-faults" groups={props.faults.clone()} />
                { crate::timeline::play(props.clock.playing, false, &bus) }
                <Select label={t!("present-speed")} options={speeds.collect::<Vec<_>>()} value={speed(props.clock.speed)}
                    onchoose={move |chosen| { set_speed.emit(chosen); }} />
                <Select label={t!("present-diagram")} options={views.collect::<Vec<_>>()} value={props.view.row().name}
                    onchoose={move |name| { show.emit(name); }} />
            </div>
            <LastCommand entry={props.terminal.tab().entries.last().cloned()} />
        </section>
    }
}

/// Opens the fault menu, and focuses its first entry.
fn open_faults() {
    let document = web_sys::window().and_then(|window| window.document());
    if let Some(menu) = document.and_then(|document| document.get_element_by_id("present-faults")) {
        // Fails only for an invalid attribute name.
        let _ = menu.set_attribute("open", "");
        focus("#present-faults li button");
    }
}

/// Handles the command line's keys. Enter and Escape return to the diagram, which hides the bar.
fn on_command_key(terminal: &Rc<Screen>, bus: &Bus) -> Callback<KeyboardEvent> {
    let (terminal, bus) = (terminal.clone(), bus.clone());
    Callback::from(move |event: KeyboardEvent| {
        let input = event.target_unchecked_into::<HtmlInputElement>();
        let (line, entries) = (input.value(), &terminal.tab().entries);
        let interrupt = || {
            if let Some(last) = entries.last().filter(|last| last.code.is_none()) {
                bus.send.emit(Command::Terminal(TerminalCommand::Interrupt { id: last.id }));
            }
        };
        match &*event.key() {
            "ArrowUp" => {
                let shown = entries.iter().position(|entry| entry.line == line);
                let earlier = entries[..shown.unwrap_or(entries.len())].last();
                input.set_value(earlier.map_or(&line, |entry| &entry.line));
            }
            "c" if event.ctrl_key() && line.is_empty() => interrupt(),
            "Enter" if !line.trim().is_empty() => {
                interrupt();
                bus.run.emit(line);
                input.set_value("");
                focus(DIAGRAM);
            }
            "Escape" => focus(DIAGRAM),
            _ => return,
        }
        event.prevent_default();
    })
}

#[derive(Clone, PartialEq, Properties)]
struct LastCommandProps {
    entry: Option<Rc<Entry>>,
}

/// Renders the last command with its output. Output of several lines takes space from the diagram
/// until it's closed.
#[component]
fn LastCommand(props: &LastCommandProps) -> Html {
    crate::language::use_language();
    let entry = props.entry.as_deref();
    // The output of a command from before the presentation starts closed.
    let closed = use_state(|| entry.map(|entry| entry.id));
    let Some(entry) = entry else {
        return html! { <p class="present-last quiet">{ t!("present-hint") }</p> };
    };
    let pieces = entry.blocks.iter().rev().take(2).rev().flat_map(|block| &block.pieces);
    let output: String = pieces.map(Piece::text).collect();
    let lines: Vec<&str> = output.lines().collect();
    let (id, is_open) = (entry.id, lines.len() > 1 && *closed != Some(entry.id));
    html! {
        <>
            <p class="present-last" role="status">
                <code>{ &entry.line }</code>
                if let [line] = lines[..] {
                    <samp>{ line }</samp>
                }
            </p>
            if is_open {
                <div class="present-output">
                    <pre>{ lines[lines.len().saturating_sub(LINES_MAX)..].join("\n") }</pre>
                    <button type="button" id="close-output" class="button" onclick={move |_: MouseEvent| closed.set(Some(id))}>{ t!("web-close") }</button>
                </div>
            }
        </>
    }
}
