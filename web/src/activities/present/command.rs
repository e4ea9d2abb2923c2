//! The command line of Present mode: the last command in large type, its output, and the field for
//! the next one.

use std::cell::RefCell;
use std::rc::Rc;

use base::shell_lines::joined_lines;
use i18n::t;
use protocol::{Command, FollowCommand, FuturesCommand, TerminalCommand, TimeCommand};
use web_sys::HtmlInputElement;
use yew::prelude::*;

use super::card::{has_hidden_output, inline_output};
use super::{choices, goal, notices, on_click, on_move, skip_wait};
use crate::kit::readline::History;
use crate::page::terminal::entry::Entry;
use crate::page::terminal::screen::{TerminalActivity, TerminalScreen};
use crate::page::{Action, Bus, LayoutAction, Move, Page, PresentAction};
use crate::places::history::bookmarks;
use crate::places::terminal::{asks_for_command, shown_command};
use crate::platform::focus::{DIAGRAM, focus};
use crate::widgets::buttons;
use crate::widgets::follow::Follow;
use crate::widgets::prompt::{Prompt, PromptOptions, Reader, key_press, use_prompt};

/// Properties of [`CommandLine`].
#[derive(Clone, PartialEq, Properties)]
pub struct CommandLineProps {
    /// The terminal, whose open tab runs the commands.
    pub terminal: Rc<TerminalScreen>,
    /// What the open scene adds, if there is one.
    pub scene: Option<SceneLine>,
    /// The ID of the command whose output is on the card.
    pub on_card: Option<u32>,
    /// How many of the last commands didn't lead to the displayed cluster.
    #[prop_or_default]
    pub skipped: usize,
    /// What follows the command. See [`status`].
    pub children: Html,
}

/// What a scene's stage changes about the command line.
#[derive(Clone, PartialEq)]
pub struct SceneLine {
    /// The ID of the scene's own last command.
    command: Option<u32>,
    /// Whether that command is about something else than the stage, or only prepares its files.
    hides_command: bool,
    choices: Option<Html>,
    /// What Next is going to undo, or why there is no Next.
    warning: Option<String>,
}

impl SceneLine {
    /// Returns whether an entry is the scene's own command or fault, rather than the user's.
    fn has_run(&self, entry: &Entry) -> bool {
        entry.echo || self.command == Some(entry.id)
    }

    /// Leaves out the prediction's choices, a goal's buttons and the warning about Next.
    pub fn without_controls(self) -> SceneLine {
        SceneLine { choices: None, warning: None, ..self }
    }
}

/// Returns what the open scene changes about the command line.
pub fn scene_line(page: &Page, bus: &Bus) -> Option<SceneLine> {
    page.activity.scene()?;
    let command = page.scene_command();
    let is_setup = page
        .open_stage()
        .zip(command)
        .is_some_and(|(stage, command)| stage.setup.contains(&command.line));

    Some(SceneLine {
        command: command.map(|entry| entry.id),
        hides_command: is_setup || page.emphasized_stage().is_some_and(|it| it.hides_command),
        choices: goal::buttons(page, bus).or_else(|| choices::choices(page, bus)),
        warning: notices::projected_warning(page),
    })
}

/// Renders the line. Longer output is on the [card](super::card).
#[component]
pub fn CommandLine(props: &CommandLineProps) -> Html {
    let bus = use_context::<Bus>().expect("the app provides the bus");
    let entry = props.terminal.tab().entries.iter().nth_back(props.skipped).map(Rc::as_ref);

    let scene = props.scene.as_ref();
    let choices = scene.and_then(|scene| scene.choices.clone());

    let entry =
        entry.filter(|entry| !scene.is_some_and(|it| it.hides_command && it.has_run(entry)));

    // The field keeps the focus after Enter, or a corrected command would act as shortcuts. It then
    // stays transparent until the next key, so that the output shows.
    let has_run = use_state_eq(|| false);
    let prompt = use_command_prompt(&props.terminal, has_run.setter(), &bus);
    let onkeydown = {
        let prompt = prompt.clone();
        move |event| on_command_key(&event, &prompt)
    };
    let oninput = {
        let (prompt, act) = (prompt.clone(), bus.act.clone());
        move |_| {
            prompt.observe();
            act.emit(Action::Present(PresentAction::OpenOutput));
        }
    };
    let onblur = {
        let has_run = has_run.setter();
        move |_| has_run.set(false)
    };

    let field = prompt.node.clone();
    let is_hidden = props.terminal.tab().hides_input();
    {
        // A half-typed password must not appear when its question ends.
        let field = field.clone();
        use_effect_with(is_hidden, move |_| {
            if let Some(field) = field.cast::<HtmlInputElement>() {
                field.set_value("");
            }
        });
    }
    let (field_type, placeholder) = match props.terminal.tab().activity() {
        _ if is_hidden => ("password", t!("web-terminal-hidden-input")),
        TerminalActivity::Asking(_) => ("text", t!("web-terminal-stdin")),
        _ => ("text", "kubectl get pods"),
    };

    html! {
        <section class={classes!("present-command", scene.map(|_| "in-scene"))} aria-label={t!("web-command-bar")}>
            if let Some(warning) = scene.and_then(|scene| scene.warning.clone()) {
                <p class="next-warning" role="status">{ warning }</p>
            }
            <div class="present-line">
                <div class={classes!(choices.is_some().then_some("has-choices"))}>
                    if let Some(entry) = entry {
                        <p class="present-last" role="status">
                            { command(entry) }{ output(entry, props) }
                        </p>
                    } else {
                        <p class="present-last quiet"><span class="for-touch">{ t!("present-hint-touch") }</span></p>
                    }
                    <input id="present-command" ref={field} type={field_type} autocomplete="off" autocapitalize="off" spellcheck="false"
                        aria-label={t!("present-command")} {placeholder} class={classes!(has_run.then_some("has-run"))} {onkeydown} {oninput} {onblur} />
                    { prompt.note() }
                    { choices.clone().unwrap_or_default() }
                </div>
                { props.children.clone() }
            </div>
        </section>
    }
}

/// Renders a command. A scene shows a fault as a comment, because no command causes it.
fn command(entry: &Entry) -> Html {
    match entry.line.strip_prefix("# ").filter(|_| entry.echo) {
        Some(comment) => html! { <code class="comment">{ comment }</code> },
        None => html! { <code title={entry.line.clone()}>{ joined_lines(&entry.line) }</code> },
    }
}

/// Renders as much of a command's output as belongs beside it.
fn output(entry: &Entry, props: &CommandLineProps) -> Html {
    let is_scenes = props.scene.as_ref().is_some_and(|scene| scene.has_run(entry));
    let whole = if is_scenes { None } else { inline_output(entry) };

    if props.on_card == Some(entry.id) {
        // A screen reader announces this line, but not the card.
        return html! { <samp class="unseen">{ whole.unwrap_or_default() }</samp> };
    }
    let text = whole.unwrap_or_else(|| last_line(entry));
    html! { <samp class={classes!(entry.has_failed().then_some("failed"))}>{ text }</samp> }
}

/// Returns the last line that a command itself printed, even if the scene then interrupted it.
fn last_line(entry: &Entry) -> String {
    let output = entry.text();
    output
        .trim_end()
        .trim_end_matches("^C")
        .trim_end()
        .lines()
        .next_back()
        .unwrap_or_default()
        .to_owned()
}

/// Renders the wait that is being skipped, or the button that returns to the step. Escape presses
/// such a button by its ID.
pub fn status(page: &Page, bus: &Bus) -> Html {
    let button = |id: &'static str, label: &'static str, onclick| {
        html! { <button type="button" {id} class="button soft" {onclick}>{ label }</button> }
    };
    let scene = page.activity.scene().map(|scene| scene.status);

    if page.present.shows_editor {
        return button("close-editor", t!("present-close-editor"), close_editor(page, bus));
    }
    if page.run.time.story().is_some() {
        let end = bus.send.reform(|_| Command::Follow(FollowCommand::End));
        return button("end-follow", t!("web-follow-end"), end);
    }
    if page.off_bookmark() {
        let (bus, presentation) = (bus.clone(), page.present.presentation.clone());
        let back = Callback::from(move |_| bookmarks::go(&bus, &presentation, presentation.at));
        return button("return", t!("web-follow-return"), back);
    }
    if page.run.time.look().is_some() && page.present.presentation.at.is_none() {
        let now = bus.send.reform(|_| Command::Time(TimeCommand::Now));
        return button("return", t!("web-history-now"), now);
    }
    if let Some(indicator) = skip_wait::indicator(page) {
        return indicator;
    }

    if page.run.time.futures().is_some_and(|futures| !futures.is_scripted) {
        let close = buttons::on_futures_click(bus, FuturesCommand::Close);
        return button("stop-comparing", t!("web-history-stop-comparing"), close);
    }

    // A scene's own command needs the whole line.
    let is_scripted = scene.is_some_and(|status| !status.is_improvised);
    let offers_output = has_hidden_output(page);
    // A phone has no room for both buttons.
    let follow =
        if offers_output { None } else { shown_command(page).and_then(|entry| entry.follow) };
    html! {
        <>
            if offers_output {
                { button("open-output", t!("present-show-output"), on_click(bus, PresentAction::OpenOutput)) }
            }
            if !is_scripted {
                { skip_wait::button(page, bus) }
                { for follow.map(|what| html! { <Follow {what} /> }) }
                if scene.is_some() {
                    { button("reset", t!("present-reset"), on_move(bus, Move::Reset)) }
                }
            }
        </>
    }
}

/// Returns a click handler that hides the editor, and ends the command that waits for it.
fn close_editor(page: &Page, bus: &Bus) -> Callback<MouseEvent> {
    let (terminal, bus) = (page.terminal.clone(), bus.clone());
    Callback::from(move |_| {
        interrupt(&terminal, &bus);
        bus.act.emit(Action::Layout(LayoutAction::CloseEditor));
        focus(DIAGRAM);
    })
}

/// Interrupts the last command, if it's still running.
fn interrupt(terminal: &TerminalScreen, bus: &Bus) {
    if let Some(last) = terminal.tab().entries.last().filter(|last| last.code.is_none()) {
        bus.send.emit(Command::Terminal(TerminalCommand::Interrupt { id: last.id }));
    }
}

/// Connects the field to the open tab. Its history has a scene's commands too, so that a presenter
/// can vary them.
#[hook]
fn use_command_prompt(
    terminal: &Rc<TerminalScreen>,
    has_run: UseStateSetter<bool>,
    bus: &Bus,
) -> Rc<Prompt> {
    let tab = terminal.tab();
    let reader = match tab.entries.iter().rfind(|entry| entry.reads.is_some()) {
        Some(entry) if asks_for_command(entry) && !tab.hides_input() => Reader::Program(entry.id),
        Some(entry) => Reader::Question(entry.id),
        None => Reader::Workstation,
    };

    let last = tab.entries.last();
    let history = use_memo((tab.entries.len(), last.map(|entry| entry.line.clone())), |_| {
        let mut history = History::default();
        for entry in &tab.entries {
            history.push(&joined_lines(&entry.line));
        }
        RefCell::new(history)
    });

    let on_line = {
        let (terminal, bus, history) = (terminal.clone(), bus.clone(), history.clone());
        Callback::from(move |line: String| {
            match reader {
                Reader::Workstation if line.trim().is_empty() => return,
                Reader::Workstation => interrupt(&terminal, &bus),
                Reader::Program(_) => history.borrow_mut().push(&line),
                Reader::Question(_) => {}
            }
            // A line from the history comes without an input event.
            bus.act.emit(Action::Present(PresentAction::OpenOutput));
            has_run.set(true);
        })
    };

    use_prompt(PromptOptions {
        reader,
        is_hidden: tab.hides_input(),
        history,
        choices: terminal.choices.clone(),
        running: last.iter().filter(|entry| entry.code.is_none()).map(|entry| entry.id).collect(),
        on_line,
    })
}

/// Handles the command line's keys. Escape returns to the diagram.
fn on_command_key(event: &KeyboardEvent, prompt: &Prompt) {
    let Some(key) = key_press(event) else { return };
    if prompt.press(&key) {
        return event.prevent_default();
    }

    if key.is_enter() {
        prompt.enter();
    } else if key.name == "Escape" {
        focus(DIAGRAM);
    } else {
        return;
    }
    event.prevent_default();
}
