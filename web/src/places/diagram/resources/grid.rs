//! The table of the Resources view. Only the visible rows exist: the worker sends them as the user
//! scrolls, and two empty rows stand in for the rest.

use std::rc::Rc;

use i18n::t;
use protocol::{Command, Key, Listing, ResourceQuery, ResourceRow, ResourceTable};
use web_sys::Element;
use yew::prelude::*;

use crate::kit::status_icon::Symbol;
use crate::page::{Action, Bus, DetailsAction};
use crate::platform::dom::use_size;

/// The height of a row in pixels, as in resources.css.
const ROW_PX: u32 = 30;
/// The number of extra rows above and below the visible ones. The window moves in steps of this
/// size.
const OVERSCAN: u32 = 16;

/// Properties of [`Grid`].
#[derive(Clone, PartialEq, Properties)]
pub struct GridProps {
    /// The objects to list.
    pub listing: Listing,
    /// Whether to show the columns of `-o wide`.
    pub wide: bool,
    /// The latest rows from the worker.
    pub table: Rc<ResourceTable>,
    /// The selected object.
    pub selected: Option<Key>,
}

/// The order of the rows.
#[derive(Clone, Default, PartialEq)]
struct Sort {
    /// The heading of the column to sort by. Empty for kubectl's order.
    column: String,
    is_descending: bool,
}

/// How a row is highlighted.
#[derive(Clone, Copy)]
struct Highlight {
    /// Whether the keyboard's cursor is on the row.
    is_active: bool,
    /// Whether the row's object is the selected one.
    is_selected: bool,
}

/// Renders the table, and keeps the worker's query in step with it.
#[component]
pub fn Grid(props: &GridProps) -> Html {
    let bus = use_context::<Bus>().expect("the app provides the bus");
    let frame = use_node_ref();
    let page_rows = use_size(frame.clone(), false).h as u32 / ROW_PX;
    let first_row = use_state_eq(|| 0_u32);
    let cursor = use_state_eq(|| 0_u32);
    let sort = use_state(Sort::default);
    let GridProps { listing, wide, table, selected } = props.clone();

    {
        // Another listing or order starts at the top.
        let frame = frame.clone();
        let cursor = cursor.setter();
        use_effect_with((listing.clone(), (*sort).clone()), move |_| {
            if let Some(frame) = frame.cast::<Element>() {
                frame.set_scroll_top(0);
            }
            cursor.set(0);
        });
    }

    // The window starts one to two steps above the visible rows, so three steps leave one below.
    let kind = listing.kind.clone();
    let query = ResourceQuery {
        listing,
        wide,
        sort_column: sort.column.clone(),
        descending: sort.is_descending,
        first: *first_row,
        count: page_rows + 3 * OVERSCAN,
    };
    use_query(query, &bus);
    let onscroll = Callback::from(move |event: Event| {
        let top_row = event.target_unchecked_into::<Element>().scroll_top().max(0) as u32 / ROW_PX;
        first_row.set((top_row / OVERSCAN).saturating_sub(1) * OVERSCAN);
    });

    // The table may have shrunk, or the cursor's row may have scrolled out of the window.
    let cursor_row = (*cursor).min(table.total.saturating_sub(1));
    let active = cursor_row.checked_sub(table.first).and_then(|row| table.rows.get(row as usize));

    let open = {
        let act = bus.act.clone();
        let cursor = cursor.setter();
        Callback::from(move |(index, key): (u32, Key)| {
            cursor.set(index);
            act.emit(Action::Details(DetailsAction::Open(key)));
        })
    };

    let onkeydown = {
        let frame = frame.clone();
        let open = open.clone();
        let total = table.total;
        let active = active.map(|row| row.key.clone());
        Callback::from(move |event: KeyboardEvent| {
            // The sort buttons handle their own keys.
            if event.target_unchecked_into::<Element>().tag_name() != "TABLE" {
                return;
            }

            let pressed = event.key();
            if let Some(row) = row_after_key(&pressed, cursor_row, page_rows, total) {
                cursor.set(row);
                if let Some(frame) = frame.cast::<Element>() {
                    reveal(&frame, row);
                }
            } else if let Some(key) = &active
                && matches!(pressed.as_str(), "Enter" | " ")
            {
                open.emit((cursor_row, key.clone()));
            } else {
                return;
            }
            event.prevent_default();
            event.stop_propagation();
        })
    };

    let rows = (table.first..).zip(&table.rows).map(|(index, row)| {
        let highlight = Highlight {
            is_active: index == cursor_row,
            is_selected: selected.as_ref() == Some(&row.key),
        };
        table_row(row, index, highlight, &table, &open)
    });
    let rows_below = table.total.saturating_sub(table.first + table.rows.len() as u32);

    html! {
        <div class="listed">
            <div class="rows" ref={frame} {onscroll}>
                <table role="grid" tabindex="0" aria-label={kind} aria-rowcount={(table.total + 1).to_string()}
                    aria-activedescendant={active.map(|_| format!("resource-{cursor_row}"))} {onkeydown}>
                    if !table.columns.is_empty() {
                        <thead><tr aria-rowindex="1">{ for table.columns.iter().map(|column| heading(column, &sort)) }</tr></thead>
                    }
                    <tbody>{ spacer(table.first) }<>{ for rows }</>{ spacer(rows_below) }</tbody>
                </table>
            </div>
            if table.error.is_empty() {
                <p class="note quiet">{ t!("web-resources-total", total = table.total) }</p>
            } else {
                <p class="note invalid" role="alert">{ &table.error }</p>
            }
        </div>
    }
}

/// Sends the query whenever it changes, and closes the worker's table on unmount.
#[hook]
fn use_query(query: ResourceQuery, bus: &Bus) {
    let send = bus.send.clone();
    use_effect_with(query, move |query| send.emit(Command::Resources(Some(query.clone()))));
    let send = bus.send.clone();
    use_effect_with((), move |()| move || send.emit(Command::Resources(None)));
}

/// Returns the row that a navigation key moves to, or `None` for other keys.
fn row_after_key(key: &str, row: u32, page_rows: u32, total: u32) -> Option<u32> {
    let to = match key {
        "ArrowUp" => row.saturating_sub(1),
        "ArrowDown" => row + 1,
        "PageUp" => row.saturating_sub(page_rows),
        "PageDown" => row + page_rows,
        "Home" => 0,
        "End" => total,
        _ => return None,
    };
    Some(to.min(total.saturating_sub(1)))
}

/// Scrolls as little as possible to show a row below the sticky header.
fn reveal(frame: &Element, row: u32) {
    let top = (row * ROW_PX) as i32;
    let least = top + 2 * ROW_PX as i32 - frame.client_height();
    frame.set_scroll_top(frame.scroll_top().max(least).min(top));
}

fn spacer(rows: u32) -> Html {
    html! { <tr aria-hidden="true" style={format!("height: {}px", rows * ROW_PX)}></tr> }
}

/// Renders a column's heading. A click sorts by that column, or reverses the order.
fn heading((name, width): &(String, u32), sort: &UseStateHandle<Sort>) -> Html {
    let is_sorted = sort.column == *name;
    let direction = if sort.is_descending { "descending" } else { "ascending" };
    let next = Sort { column: name.clone(), is_descending: is_sorted && !sort.is_descending };
    let sort = sort.setter();

    html! {
        <th scope="col" style={format!("--chars: {width}")} aria-sort={is_sorted.then_some(direction)}>
            <button type="button" onclick={move |_| sort.set(next.clone())}>{ name }</button>
        </th>
    }
}

fn table_row(
    row: &ResourceRow,
    index: u32,
    Highlight { is_active, is_selected }: Highlight,
    table: &ResourceTable,
    open: &Callback<(u32, Key)>,
) -> Html {
    let key = row.key.clone();
    let cell = |(text, (column, _)): (&String, &(String, u32))| {
        html! {
            <td title={text.clone()} class={classes!((column == "Name").then_some("name"))}>
                if column == "Name" {
                    <Symbol mark={row.mark} />
                }
                { text }
            </td>
        }
    };

    html! {
        <tr key={index} id={format!("resource-{index}")} aria-rowindex={(index + 2).to_string()}
            class={classes!(is_active.then_some("active"))} aria-selected={is_selected.to_string()}
            onclick={open.reform(move |_| (index, key.clone()))}>
            { for row.cells.iter().zip(&table.columns).map(cell) }
        </tr>
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn navigation_stays_within_the_table() {
        let keys = ["ArrowUp", "ArrowDown", "PageUp", "PageDown", "Home", "End"];
        assert_eq!(keys.map(|key| row_after_key(key, 5, 20, 22)), [4, 6, 0, 21, 0, 21].map(Some));
        assert_eq!(row_after_key("End", 0, 20, 0), Some(0));
        assert_eq!(row_after_key("a", 0, 20, 9), None);
    }
}
