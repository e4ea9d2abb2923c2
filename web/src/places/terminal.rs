//! The terminal. Object names in its output are links that select the object.

mod controls;
mod early_input;
mod hidden_input;
mod input;
mod last_command;
mod output;
mod prompt;
pub mod question;
mod redirect;
mod scrolling;
mod table;
mod welcome;

use std::rc::Rc;

use i18n::t;
use yew::prelude::*;

use crate::page::terminal::screen::{TerminalAction, TerminalActivity, TerminalScreen, When};
use crate::page::{Action, Bus, Elsewhere, Page};
use crate::platform::dom::{found, matches_selector};
use crate::platform::focus::{PROMPT, focus};
use crate::widgets::program_output;
use crate::widgets::prompt::{KeyRow, use_close_guard};
use controls::{Controls, act};
use early_input::use_early_input;
use hidden_input::{HiddenInput, use_kept_focus};
pub use input::fill_prompt;
use input::{Input, InputProps};
pub use last_command::{commands_elsewhere, shown_command};
use output::{CommandOutput, select_whole_name};
pub use prompt::asks_for_command;
use prompt::split_prompt;
pub use protocol::output::Piece;
use redirect::use_redirected_typing;
use scrolling::use_output_scrolling;
use welcome::Welcome;

/// The context and the namespace of a new kubeconfig, which the prompt doesn't name.
const DEFAULT_CONTEXT: &str = "orrery";
const DEFAULT_NAMESPACE: &str = "default";

/// Properties of [`Terminal`].
#[derive(Clone, PartialEq, Properties)]
pub struct TerminalProps {
    /// The terminal's tabs and output.
    pub screen: Rc<TerminalScreen>,
    /// The labels of the commands in each tab on screen. See [`elsewhere`].
    pub elsewhere: Vec<Labels>,
    /// Whether the first tab begins with the welcome.
    #[prop_or_default]
    pub has_welcome: bool,
    /// Whether the run is still opening, so that a tab without output says so.
    #[prop_or_default]
    pub is_opening: bool,
}

/// An optional label for each command of a tab.
type Labels = Vec<Option<&'static str>>;

/// Returns a label for each command on screen that isn't in the history being shown, because
/// it ran later or on another branch.
pub fn elsewhere(page: &Page) -> Vec<Labels> {
    let word = |when| elsewhere_label(page, when);
    let labels = |at: usize| {
        page.terminal.tabs[at].entries.iter().map(|entry| entry.when.and_then(word)).collect()
    };
    page.terminal.shown().into_iter().map(labels).collect()
}

/// Returns the label of a command that ran after the displayed time or on another branch.
fn elsewhere_label(page: &Page, (branch, at): When) -> Option<&'static str> {
    Some(match page.elsewhere(branch, at)? {
        Elsewhere::OtherBranch => t!("web-terminal-other-branch"),
        Elsewhere::Later => t!("web-terminal-later"),
    })
}

/// Renders the open tab, and the second one of a split.
#[component]
pub fn Terminal(props: &TerminalProps) -> Html {
    let bus = use_context::<Bus>().expect("the app provides the bus");
    use_close_guard(&bus);
    use_redirected_typing();

    // A new tab can open after the focus has gone to the previous one, so keep it with the open tab.
    use_effect_with(props.screen.open, |_| {
        if found(".shell:not(.open):focus-within").is_some() {
            focus(PROMPT);
        }
    });

    let shell = |(at, elsewhere): (usize, &Labels)| {
        html! {
            <Shell key={props.screen.tabs[at].number} screen={props.screen.clone()} {at} elsewhere={elsewhere.clone()}
                has_welcome={props.has_welcome && at == 0} is_opening={props.is_opening} />
        }
    };
    html! { <div class="terminal">{ for props.screen.shown().into_iter().zip(&props.elsewhere).map(shell) }</div> }
}

#[derive(Clone, PartialEq, Properties)]
struct ShellProps {
    screen: Rc<TerminalScreen>,
    /// The index of the tab.
    at: usize,
    elsewhere: Labels,
    has_welcome: bool,
    is_opening: bool,
}

/// Renders one tab's output and prompt.
#[component]
fn Shell(props: &ShellProps) -> Html {
    let bus = use_context::<Bus>().expect("the app provides the bus");
    let tab = &props.screen.tabs[props.at];
    let is_open = props.at == props.screen.open;
    let scrolling = use_output_scrolling(tab);
    let running: Rc<[u32]> =
        tab.entries.iter().filter(|entry| entry.code.is_none()).map(|entry| entry.id).collect();
    let reads = tab.reading_command();
    let queue = use_early_input(is_open);

    let open = Action::Terminal(TerminalAction::Open(props.at));
    let onfocusin = (!is_open).then(|| bus.act.reform(move |_: FocusEvent| open.clone()));
    // A click on the empty space below the prompt focuses it.
    let focus_prompt = act(TerminalAction::Open(props.at), &bus);
    let onclick = Callback::from(move |event: MouseEvent| {
        if event.target_dyn_into().is_some_and(|target| matches_selector(&target, ".shell")) {
            focus_prompt.emit(event);
        }
    });

    let (field, output) = if is_open {
        ("command", t!("web-terminal-output").to_owned())
    } else {
        ("other-command", t!("web-terminal-output-of", number = tab.number))
    };

    // A program's prompt moves from its output to the input row.
    let mut entries = tab.entries.clone();
    let reader = entries.iter_mut().rfind(|entry| entry.reads.is_some());
    let reads_command = reader.as_ref().is_some_and(|entry| asks_for_command(entry));
    let program_prompt = reader.and_then(|entry| {
        let (output, prompt) = split_prompt(entry)?;
        *entry = Rc::new(output);
        Some(prompt)
    });

    // What a program has cleared away is one click away, like a terminal's scrollback.
    let revealed_by = use_state(|| None);
    let cleared_by = tab.entries.get(tab.cleared_commands()).map(|entry| entry.id);
    let cleared = if *revealed_by == cleared_by { 0 } else { tab.cleared_commands() };
    let cleared_blocks = entries[..cleared].iter().flat_map(|entry| &entry.blocks);
    let cleared_rows = cleared + cleared_blocks.map(|block| block.rows).sum::<usize>();
    let reveal = Callback::from(move |_: MouseEvent| {
        revealed_by.set(cleared_by);
        focus(PROMPT);
    });

    let input = InputProps {
        id: field,
        choices: props.screen.choices.clone(),
        reads,
        reads_command,
        running: running.clone(),
        is_busy: tab.activity() == TerminalActivity::Running,
        queue: queue.clone(),
        on_send: scrolling.show_output,
    };
    use_kept_focus(field, tab.hides_input());

    html! {
        <div class={classes!("shell", is_open.then_some("open"))} {onfocusin} {onclick}>
            <div class="scroll" ref={scrolling.node} onscroll={scrolling.onscroll} ondblclick={select_whole_name} tabindex="0"
                onfocusin={scrolling.onfocusin} onfocusout={scrolling.onfocusout} role="region" aria-label={output}>
                if cleared > 0 {
                    <button type="button" class="link" onclick={reveal}>{ t!("web-terminal-earlier", rows = cleared_rows) }</button>
                }
                if props.has_welcome && cleared == 0 && !tab.entries.first().is_some_and(|entry| entry.has_cleared) {
                    <Welcome />
                } else if props.is_opening && tab.entries.is_empty() {
                    <div class="terminal-note">{ t!("web-loading") }</div>
                }
                { for entries.iter().enumerate().skip(cleared).map(|(index, entry)| html! {
                    <CommandOutput key={tab.dropped + index} entry={entry.clone()} elsewhere={props.elsewhere.get(index).copied().flatten()} />
                }) }
                { for queue.iter().map(|line| html! {
                    <div class="typed queued">{ "$ " }{ line }<span class="whence">{ t!("web-terminal-queued") }</span></div>
                }) }
            </div>
            <div class="prompt">
                if reads.is_none() {
                    <label for={field}>
                        { place(&props.screen.place) }
                        <span aria-hidden="true">{ "$" }</span>
                        <span class="unseen">{ t!("web-terminal-command") }</span>
                    </label>
                } else if let Some(prompt) = program_prompt {
                    <label class="program" for={field}>
                        <span>{ program_output::render(&prompt, None) }</span>
                        <span class="unseen">{ t!("web-terminal-stdin") }</span>
                    </label>
                } else {
                    <label class="unseen" for={field}>{ t!("web-terminal-stdin") }</label>
                }
                if tab.hides_input() {
                    <HiddenInput ..input />
                } else {
                    <Input ..input />
                }
                <Controls screen={props.screen.clone()} at={props.at} {running} />
            </div>
            <KeyRow />
        </div>
    }
}

/// Renders kubectl's context and namespace, where they aren't the default.
fn place((context, namespace): &(String, String)) -> Html {
    let names_context = !context.is_empty() && context != DEFAULT_CONTEXT;
    if !names_context && (namespace.is_empty() || namespace == DEFAULT_NAMESPACE) {
        return Html::default();
    }

    html! {
        <span class="place" title={t!("web-terminal-context", context, namespace)}>
            if names_context {
                { format!("{context}:") }
            }
            { namespace }
        </span>
    }
}
