//! The terminal. Object names in its output are links that select the object.

mod attach;
mod colors;
mod entry;
mod hidden_input;
mod input;
mod last_command;
mod output;
mod persist;
mod prompt;
mod redirect;
mod screen;
mod table;

use std::rc::Rc;

use i18n::t;
use protocol::{Command, TerminalCommand};
use web_sys::{Element, HtmlElement};
use yew::prelude::*;

use crate::canvas::{focus, found, use_size};
use crate::clipboard::copy;
use crate::icon::{self, icon};
use crate::page::{Action, Bus, Page};
use crate::panel::follow::Follow;
use crate::panel::gate::Cleared;
use crate::prompt::{KeyRow, use_close_guard};
use crate::roving_tabindex::move_focus;
use entry::BLOCK_ROWS;
use hidden_input::{HiddenInput, use_kept_focus};
use input::{Input, InputProps};
use output::Rows;
use prompt::split_prompt;
use redirect::use_redirected_typing;
use screen::When;
use table::TableFinder;

pub use entry::{Entry, transcript};
pub use input::fill_prompt;
pub use last_command::{commands_elsewhere, one_line, shown_command};
pub use output::program_output;
pub use prompt::asks_for_command;
pub use protocol::output::Piece;
pub use screen::{Activity, Choices, Screen, TerminalAction};

/// Properties of [`Terminal`].
#[derive(Clone, PartialEq, Properties)]
pub struct TerminalProps {
    /// The terminal's tabs and output.
    pub screen: Rc<Screen>,
    /// The labels of the commands in each tab on screen. See [`elsewhere`].
    pub elsewhere: Vec<Labels>,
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
    if !page.run.time.track.is_on(shown, branch, at) {
        return Some(t!("web-terminal-other-branch"));
    }
    (page.run.time.look().is_some() && at > now).then_some(t!("web-terminal-later"))
}

/// Output auto-scrolls while the user is within this many pixels of the bottom.
const NEAR: i32 = 12;

/// Renders the open tab, and the second one of a split.
#[component]
pub fn Terminal(props: &TerminalProps) -> Html {
    let bus = use_context::<Bus>().expect("the app provides the bus");
    use_close_guard(&bus);
    use_redirected_typing();

    // Splitting can put another tab in the focused field's place, so keep focus with the open tab.
    use_effect_with((props.screen.open, props.screen.beside), |_| {
        if found(".shell:not(.open):focus-within").is_some() {
            focus("#command");
        }
    });
    let shell = |(at, elsewhere): (usize, &Labels)| html! { <Shell screen={props.screen.clone()} {at} elsewhere={elsewhere.clone()} /> };
    html! { <div class="terminal">{ for props.screen.shown().into_iter().zip(&props.elsewhere).map(shell) }</div> }
}

#[derive(Clone, PartialEq, Properties)]
struct ShellProps {
    screen: Rc<Screen>,
    /// The index of the tab.
    at: usize,
    elsewhere: Labels,
}

/// Renders one tab's output and prompt. The open tab also has the terminal's buttons.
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
            if let Some(element) = scroll.cast::<Element>().filter(|_| *follows.borrow()) {
                element.set_scroll_top(element.scroll_height());
            }
        });
    }
    let last_top = use_mut_ref(|| 0);
    let onscroll = {
        let follows = follows.clone();
        Callback::from(move |event: Event| {
            if let Some(element) = event.target_dyn_into::<Element>() {
                let top = element.scroll_top();
                let below = element.scroll_height() - top - element.client_height();
                // More output can arrive before this event, so only scrolling up stops following.
                if top < last_top.replace(top) || below < NEAR {
                    *follows.borrow_mut() = below < NEAR;
                }
            }
        })
    };
    // Scroll to the output when a command is sent. On a phone, it may be off screen.
    let sends = {
        let scroll = scroll.clone();
        Callback::from(move |()| {
            *follows.borrow_mut() = true;
            if let Some(element) = scroll.cast::<Element>() {
                let way = web_sys::ScrollIntoViewOptions::new();
                way.set_block(web_sys::ScrollLogicalPosition::Nearest);
                element.scroll_into_view_with_scroll_into_view_options(&way);
            }
        })
    };
    let running: Rc<[u32]> =
        tab.entries.iter().filter(|entry| entry.code.is_none()).map(|entry| entry.id).collect();
    let reads = tab.reading_command();
    let act = |act: TerminalAction| {
        let bus = bus.clone();
        Callback::from(move |_: MouseEvent| {
            bus.act.emit(Action::Terminal(act.clone()));
            focus("#command");
        })
    };
    let open = Action::Terminal(TerminalAction::Open(props.at));
    let onfocusin = (!is_open).then(|| bus.act.reform(move |_: FocusEvent| open.clone()));
    // A click on the empty space below the prompt focuses it.
    let onclick = act(TerminalAction::Open(props.at)).filter_reform(|event: MouseEvent| {
        event.target_dyn_into::<Element>()?.matches(".shell").ok()?.then_some(event)
    });
    let onclick = Callback::from(move |event| {
        onclick.emit(event);
    });
    let (field, output) = match is_open {
        true => ("command", t!("web-terminal-output").to_owned()),
        false => ("other-command", t!("web-terminal-output-of", number = tab.number)),
    };
    let stop = {
        let (send, running) = (bus.send.clone(), running.clone());
        Callback::from(move |_: MouseEvent| {
            running
                .iter()
                .for_each(|&id| send.emit(Command::Terminal(TerminalCommand::Interrupt { id })))
        })
    };

    // Like a real terminal's, a tab that closes ends its commands.
    let close = {
        let (stop, close) = (stop.clone(), act(TerminalAction::Close(props.at)));
        Callback::from(move |event: MouseEvent| {
            close.emit(event.clone());
            stop.emit(event);
        })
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

    let choices = props.screen.choices.clone();
    let input =
        InputProps { id: field, choices, reads, reads_command, running: running.clone(), sends };
    use_kept_focus(field, tab.hides_input());

    let (context, namespace) = &props.screen.place;
    html! {
        <div class={classes!("shell", is_open.then_some("open"))} {onfocusin} {onclick}>
            <div class="scroll" ref={scroll} {onscroll} ondblclick={Callback::from(whole_name)} tabindex="0"
                role="region" aria-label={output}>
                if cleared > 0 {
                    <button type="button" class="link" onclick={reveal}>{ t!("web-terminal-earlier", rows = cleared_rows) }</button>
                }
                { for entries.iter().enumerate().skip(cleared).map(|(i, entry)| html! {
                    <CommandOutput key={tab.dropped + i} entry={entry.clone()} elsewhere={props.elsewhere.get(i).copied().flatten()} />
                }) }
            </div>
            <div class="prompt">
                if reads.is_none() {
                    <label for={field}>
                        <span class="place" title={t!("web-terminal-context", context, namespace)}>
                            if !context.is_empty() {
                                <span class="context">{ format!("{context}:") }</span>
                            }
                            { namespace }
                        </span>
                        <span aria-hidden="true">{ "$" }</span>
                        <span class="unseen">{ t!("web-terminal-command") }</span>
                    </label>
                } else if let Some(prompt) = program_prompt {
                    <label class="program" for={field}>
                        <span>{ output::render(&prompt, None) }</span>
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
                if !running.is_empty() {
                    <button type="button" onclick={stop}>{ t!("web-terminal-stop") }</button>
                }
                if is_open {
                    <div class="terminal-controls">
                        <div class="terminal-tools">
                            if !tab.entries.is_empty() {
                                <CopyOutput tab={tab.clone()} />
                                <button type="button" onclick={act(TerminalAction::Clear)}>{ t!("web-terminal-clear") }</button>
                            }
                            <button type="button" class="button icon split" aria-label={t!("web-terminal-split")} title={t!("web-terminal-split")}
                                aria-pressed={props.screen.beside.is_some().to_string()} onclick={act(TerminalAction::Split)}>{ icon(icon::SPLIT) }</button>
                        </div>
                        { tabs(&props.screen, &act, close) }
                    </div>
                }
            </div>
            <KeyRow />
        </div>
    }
}

#[derive(Clone, PartialEq, Properties)]
struct CopyOutputProps {
    tab: Rc<screen::Tab>,
}

/// Renders the button that copies a tab. The text is built on click, because it can be long.
#[component]
fn CopyOutput(props: &CopyOutputProps) -> Html {
    crate::language::use_language();
    let copied = use_state(|| None::<Rc<screen::Tab>>);
    let (tab, set_copied) = (props.tab.clone(), copied.setter());
    let onclick = Callback::from(move |_: MouseEvent| {
        set_copied.set(copy(&Cleared::on_screen(transcript(&tab.entries))).then(|| tab.clone()))
    });
    html! {
        <>
            <span role="status">{ if copied.as_ref() == Some(&props.tab) { t!("web-copied") } else { "" } }</span>
            <button type="button" {onclick}>{ t!("web-copy") }</button>
        </>
    }
}

fn tabs(
    screen: &Screen,
    act: &dyn Fn(TerminalAction) -> Callback<MouseEvent>,
    close: Callback<MouseEvent>,
) -> Html {
    let several = screen.tabs.len() > 1;
    let button = |(i, tab): (usize, &Rc<screen::Tab>)| {
        let open = i == screen.open;
        html! {
            <button key={tab.number} type="button" class={classes!(open.then_some("open"))}
                aria-pressed={open.to_string()} aria-label={t!("web-terminal-tab", number = tab.number)}
                onclick={act(TerminalAction::Open(i))}>{ tab.number }</button>
        }
    };
    html! {
        <div class="shells" role="group" aria-label={t!("web-terminal-tabs")}>
            if several {
                { for screen.tabs.iter().enumerate().map(button) }
                <button type="button" aria-label={t!("web-terminal-close")} title={t!("web-terminal-close")}
                    onclick={close}>{ "×" }</button>
            }
            <button type="button" aria-label={t!("web-terminal-new")} title={t!("web-terminal-new")}
                onclick={act(TerminalAction::Add)}>{ "+" }</button>
        </div>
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
    crate::language::use_language();
    let more = use_state(|| SHOWN);
    let entry = &props.entry;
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
    let mut blocks = Vec::new();
    for (i, block) in entry.blocks.iter().enumerate().skip(hidden) {
        let in_table = tables.classify(&block.pieces);
        has_table |= in_table.contains(&true);
        blocks.push(html! { <Rows key={entry.dropped / BLOCK_ROWS + i} block={block.clone()} {in_table} /> });
    }

    html! {
        <div class={classes!(props.elsewhere.map(|_| "elsewhere"))}>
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
                <pre onkeydown={Callback::from(move_focus)} tabindex={has_table.then_some("0")}
                    class={classes!(has_failed.then_some("failed"), has_table.then_some("columns"))}>
                    { for blocks }
                </pre>
            }
            if entry.code.is_none() && entry.reads.is_none() {
                <div class="quiet">{ t!("web-terminal-running") }</div>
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
