//! One command in the terminal, with its output.

use std::rc::Rc;

use i18n::t;
use web_sys::HtmlElement;
use yew::prelude::*;

use super::Piece;
use super::table::TableFinder;
use crate::kit::roving_tabindex::move_focus;
use crate::page::Bus;
use crate::page::terminal::entry::{BLOCK_ROWS, Entry};
use crate::platform::deferred;
use crate::platform::focus::{PROMPT, focus};
use crate::widgets::follow::Follow;
use crate::widgets::program_output::Rows;

/// How many output blocks are rendered at first, and how many each click on "earlier lines" adds.
const BLOCKS_PER_STEP: usize = 6;

/// Properties of [`CommandOutput`].
#[derive(Clone, PartialEq, Properties)]
pub struct CommandOutputProps {
    /// The command.
    pub entry: Rc<Entry>,
    /// Its label, if it ran later or on another branch.
    pub elsewhere: Option<&'static str>,
}

/// Renders a command and its output.
#[component]
pub fn CommandOutput(props: &CommandOutputProps) -> Html {
    let bus = use_context::<Bus>().expect("the app provides the bus");
    let shown_blocks = use_state(|| BLOCKS_PER_STEP);
    let entry = &props.entry;
    if entry.is_note {
        return html! { <div class="terminal-note">{ &entry.line }</div> };
    }

    let hidden = entry.blocks.len().saturating_sub(*shown_blocks);
    let rows = entry.blocks[..hidden].iter().map(|block| block.rows).sum::<usize>();
    let earlier = {
        let shown_blocks = shown_blocks.clone();
        Callback::from(move |_: MouseEvent| shown_blocks.set(*shown_blocks + BLOCKS_PER_STEP))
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
    for (index, block) in entry.blocks.iter().enumerate().skip(hidden) {
        let in_table = tables.classify(&block.pieces);
        has_table |= in_table.contains(&true);
        has_links |= block.pieces.iter().any(|piece| piece.link.is_some());
        blocks.push(html! { <Rows key={entry.dropped / BLOCK_ROWS + index} block={block.clone()} {in_table} /> });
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
        focus(PROMPT);
    });

    html! {
        <div class="quiet">
            { t!("web-terminal-unanswered") }{ " " }
            <button type="button" class="link" {onclick}>{ t!("web-terminal-run") }</button>
        </div>
    }
}

/// Makes a double click select a whole name, including hyphens, dots and slashes.
pub fn select_whole_name(event: MouseEvent) {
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

    // The DOM counts offsets in UTF-16 code units.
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
