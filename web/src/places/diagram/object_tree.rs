//! The object tree, which lists every node, Pod and component with its status.
//!
//! It's always in the DOM for screen readers, and is visible while it's open or has focus.

use std::rc::Rc;

use diagram::Board;
use gloo_timers::callback::Timeout;
use i18n::t;
use protocol::{Item, Key, Kind};
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement};
use yew::prelude::*;

use crate::kit::display::status;
use crate::kit::status_icon::Symbol;
use crate::page::{Action, Bus, LayoutAction};

/// The maximum number of rows. A note says how many were left out.
const ROWS_MAX: usize = 600;
/// Above this many items, the tree updates only every `THROTTLE_MS` and expands one node at a time.
const THROTTLE_FROM: usize = 150;
const THROTTLE_MS: u32 = 1_000;
/// The update interval of a large tree while it's hidden. The live region announces changes in
/// between.
const HIDDEN_THROTTLE_MS: u32 = 3_000;

/// Properties of [`ObjectTree`].
#[derive(Clone, PartialEq, Properties)]
pub struct ObjectTreeProps {
    /// The items of the cluster view.
    pub board: Rc<Board>,
    /// The selected object.
    pub selected: Option<Key>,
    /// Whether the tree is open as a panel.
    pub open: bool,
}

/// One row of the tree.
#[derive(Clone, Debug, PartialEq)]
struct TreeRow {
    item: Rc<Item>,
    level: u32,
    /// The number of child rows.
    child_count: usize,
    /// Whether the child rows are shown.
    expanded: bool,
}

/// Renders the object tree.
#[component]
pub fn ObjectTree(props: &ObjectTreeProps) -> Html {
    let bus = use_context::<Bus>().expect("the app provides the bus");
    let board = use_throttled(
        props.board.clone(),
        if props.open { THROTTLE_MS } else { HIDDEN_THROTTLE_MS },
    );

    // A large tree expands only one node: the chosen one, or else that of the selection.
    let expanded = use_state(|| None::<Key>);
    let only_node = (board.len() > THROTTLE_FROM).then(|| {
        let selected = props.selected.as_deref().and_then(|key| board.item(key));
        expanded.as_ref().cloned().or_else(|| selected?.parent.clone()).unwrap_or_default()
    });
    let rows = use_memo((board, only_node), |(board, only_node)| rows(board, only_node.as_deref()));

    let tree = use_node_ref();
    let selected = props.selected.as_ref();
    let cursor = rows.iter().position(|row| Some(&row.item.key) == selected).unwrap_or(0);
    let onkeydown = {
        let rows = rows.clone();
        let tree = tree.clone();
        let expanded = expanded.setter();
        bus.callback(move |bus, event: KeyboardEvent| {
            if let Some(row) = rows.get(cursor).filter(|row| row.child_count > 0 && !row.expanded)
                && event.key() == "ArrowRight"
            {
                event.prevent_default();
                expanded.set(Some(row.item.key.clone()));
                return;
            }

            let Some(to) = step(&rows, cursor, &event.key()) else { return };
            event.prevent_default();
            bus.act.emit(Action::Select(Some(rows[to].item.key.clone())));
            if let Some(row) = row_element(&tree, to) {
                // Focusing a row can't fail.
                let _ = row.focus();
            }
        })
    };

    let shown = rows.len().min(ROWS_MAX);
    let close = bus.act.reform(|_: MouseEvent| Action::Layout(LayoutAction::ObjectTree(false)));
    html! {
        <section class={classes!("outline", props.open.then_some("open"))} aria-label={t!("web-tree")}>
            if props.open {
                <div class="bar">
                    <h2>{ t!("web-tree") }</h2><span class="space"></span>
                    <button type="button" class="button" onclick={close}>{ t!("web-close") }</button>
                </div>
            }
            <div class="tree" role="tree" aria-label={t!("web-tree-label")} ref={tree} {onkeydown}>
                { for rows[..shown].iter().enumerate().map(|(index, row)| html! {
                    <Line key={row.item.key.clone()} row={row.clone()} {index} is_tab_stop={index == cursor}
                        selected={props.selected.as_deref() == Some(row.item.key.as_str())} />
                }) }
            </div>
            if rows.len() > shown {
                <p class="quiet note">{ t!("web-tree-more", count = rows.len() - shown) }</p>
            }
        </section>
    }
}

fn row_element(tree: &NodeRef, index: usize) -> Option<HtmlElement> {
    let selector = format!("[data-row='{index}']");
    tree.cast::<Element>()?.query_selector(&selector).ok()??.dyn_into().ok()
}

/// Returns `board` unchanged if it's small, and otherwise a snapshot that updates every `pause_ms`
/// milliseconds.
#[hook]
fn use_throttled(board: Rc<Board>, pause_ms: u32) -> Rc<Board> {
    let shown = use_state(|| board.clone());
    let newest = use_mut_ref(|| board.clone());
    let timer = use_mut_ref(|| None::<Timeout>);
    *newest.borrow_mut() = board.clone();

    if board.len() <= THROTTLE_FROM {
        return board;
    }
    if timer.borrow().is_none() && *shown != board {
        let shown = shown.setter();
        let slot = timer.clone();
        *timer.borrow_mut() = Some(Timeout::new(pause_ms, move || {
            slot.borrow_mut().take();
            shown.set(newest.borrow().clone());
        }));
    }
    (*shown).clone()
}

#[derive(Clone, PartialEq, Properties)]
struct LineProps {
    row: TreeRow,
    index: usize,
    is_tab_stop: bool,
    selected: bool,
}

/// Renders one row. CSS draws its visible text, so that screen readers get only the `aria-label`.
#[component]
fn Line(props: &LineProps) -> Html {
    let bus = use_context::<Bus>().expect("the app provides the bus");
    let item = props.row.item.clone();
    let key = item.key.clone();
    let onclick = bus.act.reform(move |_: MouseEvent| Action::Select(Some(key.clone())));
    let status_text = status(&item.state);

    html! {
        <div role="treeitem" class={classes!("row", format!("level-{}", props.row.level))}
            tabindex={if props.is_tab_stop { "0" } else { "-1" }} aria-level={props.row.level.to_string()}
            aria-selected={props.selected.to_string()} aria-label={name(&item)} {onclick}
            aria-expanded={(props.row.child_count > 0).then(|| props.row.expanded.to_string())}
            data-row={props.index.to_string()} data-key={item.key.clone()}>
            <Symbol mark={item.state.mark} />
            <span class="what" data-text={item.label.clone()}></span>
            <span class="quiet" data-text={status_text}></span>
        </div>
    }
}

/// Returns a row's accessible name: `pod default/web-1, Running`.
fn name(item: &Item) -> String {
    let status_text = status(&item.state);
    if status_text.is_empty() {
        item.spoken.clone()
    } else {
        format!("{}, {status_text}", item.spoken)
    }
}

/// Flattens the tree into rows: nodes with their Pods, unscheduled Pods, then the control plane. If
/// `only_node` is set, only that node is expanded.
fn rows(board: &Board, only_node: Option<&str>) -> Vec<TreeRow> {
    let mut rows = Vec::new();
    let row = |item: &Rc<Item>, level| TreeRow {
        item: item.clone(),
        level,
        child_count: 0,
        expanded: false,
    };

    for kind in [Kind::Node, Kind::Waiting] {
        for seat in board.children(None, kind) {
            let key = seat.item.key.as_str();
            let children = [Kind::Pod, Kind::More, Kind::Kubelet, Kind::KubeProxy];
            let children = || children.into_iter().flat_map(|kind| board.children(Some(key), kind));
            let expanded = only_node.is_none_or(|node_key| node_key == key);
            rows.push(TreeRow { child_count: children().count(), expanded, ..row(&seat.item, 1) });
            if expanded {
                rows.extend(children().map(|seat| row(&seat.item, 2)));
            }
        }
    }

    let control_plane = [
        Kind::ApiServer,
        Kind::Etcd,
        Kind::ControllerManager,
        Kind::Scheduler,
        Kind::CloudControllerManager,
        Kind::Provider,
        Kind::Client,
    ];
    for kind in control_plane {
        rows.extend(board.children(None, kind).map(|seat| row(&seat.item, 1)));
    }
    rows
}

/// Returns the row that a key press moves to from row `cursor`.
fn step(rows: &[TreeRow], cursor: usize, key: &str) -> Option<usize> {
    let row = rows.get(cursor)?;
    let to = match key {
        "ArrowDown" => cursor + 1,
        "ArrowUp" => cursor.checked_sub(1)?,
        "Home" => 0,
        "End" => rows.len() - 1,
        "ArrowRight" if row.child_count > 0 && row.expanded => cursor + 1,
        "ArrowLeft" if row.level > 1 => {
            rows[..cursor].iter().rposition(|other| other.level < row.level)?
        }
        "Enter" | " " => cursor,
        _ => return None,
    };
    (to < rows.len()).then_some(to)
}

#[cfg(test)]
mod tests {
    use diagram::sample::{board, item};
    use protocol::{Op, State, StatusIcon};

    use super::*;

    fn sample(only_node: Option<&str>) -> Vec<TreeRow> {
        let state = |word: &str, note: &str| State {
            mark: StatusIcon::Ready,
            word: word.into(),
            note: note.into(),
        };
        let ops = vec![
            Item { state: state("Ready", ""), ..item("node/node-1", Kind::Node, None) },
            Item {
                spoken: "pod default/web-1".into(),
                state: state("Running", "not ready"),
                ..item("pod/default/web-1", Kind::Pod, Some("node/node-1"))
            },
            Item { state: state("running", ""), ..item("part/etcd", Kind::Etcd, None) },
        ];
        rows(&board(ops.into_iter().map(|item| Op::Upsert(Box::new(item))).collect()), only_node)
    }

    #[test]
    fn row_names_include_the_status() {
        let names: Vec<String> = sample(None).iter().map(|row| name(&row.item)).collect();
        assert_eq!(
            names,
            ["node-1, Ready", "pod default/web-1, Running, not ready", "etcd, running"]
        );
    }

    #[test]
    fn collapsed_node_keeps_its_child_count() {
        let rows = sample(Some(""));
        assert_eq!((rows.len(), rows[0].child_count, rows[0].expanded), (2, 1, false));
        assert_eq!(step(&rows, 0, "ArrowRight"), None);
    }

    #[test]
    fn arrows_walk_the_tree() {
        let rows = sample(None);
        assert_eq!(step(&rows, 0, "ArrowRight"), Some(1));
        assert_eq!(step(&rows, 1, "ArrowLeft"), Some(0));
        assert_eq!(step(&rows, 2, "ArrowDown"), None);
        assert_eq!(step(&rows, 0, "ArrowUp"), None);
        assert_eq!(step(&rows, 0, "End"), Some(2));
        assert_eq!(step(&rows, 0, "x"), None);
    }
}
