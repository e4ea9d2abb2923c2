//! The terminal. Object names in its output are links that select the object.

mod controls;
mod early_input;
mod hidden_input;
mod input;
mod last_command;
mod prompt;
pub mod question;
mod redirect;
mod table;
mod welcome;

use std::cell::RefCell;
use std::rc::Rc;

use i18n::t;
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement};
use yew::prelude::*;

use crate::kit::roving_tabindex::move_focus;
use crate::page::terminal::entry::{BLOCK_ROWS, Entry};
use crate::page::terminal::screen::{TerminalAction, TerminalActivity, TerminalScreen, When};
use crate::page::{Action, Bus, Page};
use crate::platform::deferred;
use crate::platform::dom::{found, use_size};
use crate::platform::focus::focus;
use crate::widgets::follow::Follow;
use crate::widgets::program_output::{self, Rows};
use crate::widgets::prompt::{KeyRow, use_close_guard};
use controls::{Controls, act};
use early_input::use_early_input;
use hidden_input::{HiddenInput, use_kept_focus};
pub use input::fill_prompt;
use input::{Input, InputProps};
pub use last_command::{commands_elsewhere, shown_command};
pub use prompt::asks_for_command;
use prompt::split_prompt;
pub use protocol::output::Piece;
use redirect::use_redirected_typing;
use table::TableFinder;
use welcome::Welcome;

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
pub fn elsewhere_label(page: &Page, (branch, at): When) -> Option<&'static str> {
    let (shown, now) = page.shown();
    if !page.run.time.track.has_command(shown, branch, at) {
        return Some(t!("web-terminal-other-branch"));
    }
    (page.run.time.look().is_some() && at > now).then_some(t!("web-terminal-later"))
}

/// Output auto-scrolls while the user is within this many pixels of the bottom.
const NEAR: i32 = 12;

/// The context and the namespace of a new kubeconfig, which the prompt doesn't name.
const DEFAULT_CONTEXT: &str = "orrery";
const DEFAULT_NAMESPACE: &str = "default";

/// Renders the open tab, and the second one of a split.
#[component]
pub fn Terminal(props: &TerminalProps) -> Html {
    let bus = use_context::<Bus>().expect("the app provides the bus");
    use_close_guard(&bus);
    use_redirected_typing();

    // A new tab can open after the focus has gone to the previous one, so keep it with the open tab.
    use_effect_with(props.screen.open, |_| {
        if found(".shell:not(.open):focus-within").is_some() {
            focus("#command");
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
    let (scroll, follows) = (use_node_ref(), use_mut_ref(|| true));
    let (tab, is_open) = (props.screen.tabs[props.at].clone(), props.at == props.screen.open);
    {
        // A new command shows its output, even if it came from a button in a lesson.
        let follows = follows.clone();
        let newest = tab.entries.last().map(|entry| entry.id);
        use_effect_with(newest, move |_| *follows.borrow_mut() = true);
    }
    // Resizing rewraps the lines, which moves the end of the output.
    let size = use_size(scroll.clone(), false);
    {
        let (scroll, follows) = (scroll.clone(), follows.clone());
        use_effect_with((tab.clone(), *size), move |_| {
            if *follows.borrow()
                && let Some(element) = scroll.cast::<Element>()
            {
                element.set_scroll_top(element.scroll_height());
            }
        });
    }
    let last_top = use_mut_ref(|| 0);
    let last_height = use_mut_ref(|| 0);
    let onscroll = {
        let follows = follows.clone();
        Callback::from(move |event: Event| {
            if let Some(element) = event.target_dyn_into::<Element>() {
                let top = element.scroll_top();
                let below = element.scroll_height() - top - element.client_height();
                let height = element.client_height();
                let is_resized = ![0, height].contains(&last_height.replace(height));
                let has_moved_up = top < last_top.replace(top);

                // More output can arrive before this event, and a resize moves the output too. So only
                // scrolling up stops following.
                if (has_moved_up && !is_resized) || below < NEAR {
                    *follows.borrow_mut() = below < NEAR;
                }
            }
        })
    };
    let (on_output_focus, on_output_blur) = use_return_to_end(scroll.clone(), follows.clone());
    // Scroll to the output when a command is sent. On a phone, it may be off screen.
    let sends = {
        let scroll = scroll.clone();
        Callback::from(move |()| {
            *follows.borrow_mut() = true;
            if let Some(element) = scroll.cast::<Element>() {
                scroll_into_view(&element);
            }
        })
    };
    let running: Rc<[u32]> =
        tab.entries.iter().filter(|entry| entry.code.is_none()).map(|entry| entry.id).collect();
    let reads = tab.reading_command();
    let queue = use_early_input(is_open);
    let open = Action::Terminal(TerminalAction::Open(props.at));
    let onfocusin = (!is_open).then(|| bus.act.reform(move |_: FocusEvent| open.clone()));
    // A click on the empty space below the prompt focuses it.
    let onclick = act(TerminalAction::Open(props.at), &bus).filter_reform(|event: MouseEvent| {
        event.target_dyn_into::<Element>()?.matches(".shell").ok()?.then_some(event)
    });
    let onclick = Callback::from(move |event| {
        onclick.emit(event);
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
        focus("#command");
    });

    let input = InputProps {
        id: field,
        choices: props.screen.choices.clone(),
        reads,
        reads_command,
        running: running.clone(),
        is_busy: tab.activity() == TerminalActivity::Running,
        queue: queue.clone(),
        sends,
    };
    use_kept_focus(field, tab.hides_input());

    html! {
        <div class={classes!("shell", is_open.then_some("open"))} {onfocusin} {onclick}>
            <div class="scroll" ref={scroll} {onscroll} ondblclick={Callback::from(whole_name)} tabindex="0"
                onfocusin={on_output_focus} onfocusout={on_output_blur} role="region" aria-label={output}>
                if cleared > 0 {
                    <button type="button" class="link" onclick={reveal}>{ t!("web-terminal-earlier", rows = cleared_rows) }</button>
                }
                if props.has_welcome && cleared == 0 && !tab.entries.first().is_some_and(|entry| entry.has_cleared) {
                    <Welcome />
                } else if props.is_opening && tab.entries.is_empty() {
                    <div class="terminal-note">{ t!("web-loading") }</div>
                }
                { for entries.iter().enumerate().skip(cleared).map(|(i, entry)| html! {
                    <CommandOutput key={tab.dropped + i} entry={entry.clone()} elsewhere={props.elsewhere.get(i).copied().flatten()} />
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

/// Returns the output's `focusin` and `focusout` handlers. Tab scrolls to each of its stops, so output
/// that was at its end when the keyboard entered it returns there when the focus leaves.
#[hook]
fn use_return_to_end(
    scroll: NodeRef,
    follows: Rc<RefCell<bool>>,
) -> (Callback<FocusEvent>, Callback<FocusEvent>) {
    let should_return = use_mut_ref(|| false);

    let onfocusin = {
        let (scroll, follows) = (scroll.clone(), follows.clone());
        let should_return = should_return.clone();
        Callback::from(move |event: FocusEvent| {
            let target = event.target_dyn_into::<Element>();
            let is_keyboard = target.is_some_and(|it| it.matches(":focus-visible") == Ok(true));
            if !is_keyboard || crosses_edge(&event, &scroll) {
                *should_return.borrow_mut() = is_keyboard && *follows.borrow();
            }
        })
    };
    let onfocusout = Callback::from(move |event: FocusEvent| {
        if crosses_edge(&event, &scroll)
            && should_return.take()
            && let Some(element) = scroll.cast::<Element>()
        {
            *follows.borrow_mut() = true;
            element.set_scroll_top(element.scroll_height());
        }
    });
    (onfocusin, onfocusout)
}

/// Returns whether the focus comes from, or goes to, an element outside `container`.
fn crosses_edge(event: &FocusEvent, container: &NodeRef) -> bool {
    let (Some(container), Some(other)) = (container.get(), event.related_target()) else {
        return false;
    };
    !container.contains(other.dyn_ref())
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

#[derive(Clone, PartialEq, Properties)]
struct CommandOutputProps {
    entry: Rc<Entry>,
    elsewhere: Option<&'static str>,
}

/// How many output blocks are rendered at first, and how many each click on "earlier lines" adds.
const SHOWN: usize = 6;

/// Renders a command and its output.
#[component]
fn CommandOutput(props: &CommandOutputProps) -> Html {
    let bus = use_context::<Bus>().expect("the app provides the bus");
    let more = use_state(|| SHOWN);
    let entry = &props.entry;
    if entry.is_note {
        return html! { <div class="terminal-note">{ &entry.line }</div> };
    }

    let hidden = entry.blocks.len().saturating_sub(*more);
    let rows = entry.blocks[..hidden].iter().map(|block| block.rows).sum::<usize>();
    let earlier = {
        let more = more.clone();
        Callback::from(move |_: MouseEvent| more.set(*more + SHOWN))
    };
    // `kubectl diff` exits with 1 when it finds differences. Output that is restored after a reload
    // has no reports, so only the text can tell.
    let first_text = entry.pieces().next().map(Piece::text);
    let is_diff = entry.code == Some(1) && first_text.is_some_and(|text| text.starts_with("diff "));
    let has_failed = entry.has_failed() && !is_diff;

    let mut tables = TableFinder::default();
    let mut has_table = false;
    let mut has_links = false;
    let mut blocks = Vec::new();
    for (i, block) in entry.blocks.iter().enumerate().skip(hidden) {
        let in_table = tables.classify(&block.pieces);
        has_table |= in_table.contains(&true);
        has_links |= block.pieces.iter().any(|piece| piece.link.is_some());
        blocks.push(html! { <Rows key={entry.dropped / BLOCK_ROWS + i} block={block.clone()} {in_table} /> });
    }

    // The arrow keys reach the links, from Follow if it's there. A table needs the focus to scroll.
    let has_follow = entry.follow.is_some() && props.elsewhere.is_none() && !bus.diagnosis.is_off();
    let is_tab_stop = has_table || (has_links && !has_follow);

    html! {
        <div class={classes!(props.elsewhere.map(|_| "elsewhere"))} data-roving="" onkeydown={move_focus}>
            <div class={classes!("typed", entry.echo.then_some("echo"))}>
                if entry.echo { { format!("# {} ", t!("web-terminal-equivalent")) } } else { { "$ " } }
                { &entry.line }
                if let Some(word) = props.elsewhere {
                    <span class="whence">{ word }</span>
                } else if let Some(what) = entry.follow {
                    <Follow {what} />
                }
            </div>
            if rows > 0 {
                <button type="button" class="link" onclick={earlier}>{ t!("web-terminal-earlier", rows) }</button>
            } else if entry.dropped > 0 {
                <div class="quiet">{ t!("web-terminal-dropped", rows = entry.dropped) }</div>
            }
            if !entry.blocks.is_empty() {
                <pre tabindex={is_tab_stop.then_some("0")}
                    class={classes!(has_failed.then_some("failed"), has_table.then_some("columns"))}>
                    { for blocks }
                </pre>
            }
            if entry.code.is_none() && entry.reads.is_none() {
                // On a first visit, the code that runs commands and that which reads output arrive together.
                <div class="quiet">{ if deferred::has(deferred::SCENE) { t!("web-terminal-running") } else { t!("web-terminal-loading") } }</div>
            }
            if entry.was_unanswered {
                <RunOffer entry={entry.clone()} />
            }
        </div>
    }
}

#[derive(Clone, PartialEq, Properties)]
struct RunOfferProps {
    entry: Rc<Entry>,
}

/// Offers to run a restored command. That's left to the user, because the command may have started
/// silently, or have come from another user's run file.
#[component]
fn RunOffer(props: &RunOfferProps) -> Html {
    let bus = use_context::<Bus>().expect("the app provides the bus");
    let entry = props.entry.clone();
    let onclick = Callback::from(move |_: MouseEvent| {
        bus.run.emit(entry.line.clone());
        focus("#command");
    });

    html! {
        <div class="quiet">
            { t!("web-terminal-unanswered") }{ " " }
            <button type="button" class="link" {onclick}>{ t!("web-terminal-run") }</button>
        </div>
    }
}

/// Scrolls as little as it takes to show an element.
fn scroll_into_view(element: &Element) {
    let options = web_sys::ScrollIntoViewOptions::new();
    options.set_block(web_sys::ScrollLogicalPosition::Nearest);
    element.scroll_into_view_with_scroll_into_view_options(&options);
}

/// Makes a double click select a whole name, including hyphens, dots and slashes.
fn whole_name(event: MouseEvent) {
    let selection = web_sys::window().and_then(|window| window.get_selection().ok().flatten());
    let (Some(selection), Some(target)) = (selection, event.target_dyn_into::<HtmlElement>())
    else {
        return;
    };
    if target.tag_name() == "BUTTON" {
        // Selecting a node in the document can't fail.
        let _ = selection.select_all_children(&target);
        return;
    }
    let Some(node) = selection.anchor_node() else { return };
    let text: Vec<u16> = node.text_content().unwrap_or_default().encode_utf16().collect();
    let in_name = |unit: &u16| {
        char::from_u32((*unit).into()).is_some_and(|c| c.is_alphanumeric() || "-._:/".contains(c))
    };
    let at = (selection.anchor_offset() as usize).min(text.len());
    let start = at - text[..at].iter().rev().take_while(|unit| in_name(unit)).count();
    let end = at + text[at..].iter().take_while(|unit| in_name(unit)).count();
    if end > start {
        // Both offsets are within the node, so this can't fail.
        let _ = selection.set_base_and_extent(&node, start as u32, &node, end as u32);
    }
}
