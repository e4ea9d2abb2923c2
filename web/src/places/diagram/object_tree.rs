//! The object tree, which lists every node, Pod and component with its status.
//!
//! It's always in the DOM for screen readers, and is visible while it's open or has focus.

use std::rc::Rc;

use diagram::Board;
use gloo_timers::callback::Timeout;
use i18n::t;
use protocol::{Item, Key, Kind};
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
    inside: usize,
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
    let expanded = use_state(|| None::<Key>);
    let only_node = (board.len() > THROTTLE_FROM).then(|| {
        let selected = props.selected.as_deref().and_then(|key| board.item(key));
        expanded.as_ref().cloned().or_else(|| selected?.parent.clone()).unwrap_or_default()
    });
    let rows = use_memo((board, only_node), |(board, only_node)| rows(board, only_node.as_deref()));
    let tree = use_node_ref();
    let at = {
        let selected = props.selected.as_deref();
        rows.iter().position(|row| Some(row.item.key.as_str()) == selected).unwrap_or(0)
    };
    let onkeydown = {
        let (bus, rows, tree) = (bus.clone(), rows.clone(), tree.clone());
        let expanded = expanded.setter();
        Callback::from(move |event: KeyboardEvent| {
            if let Some(row) = rows.get(at).filter(|row| row.inside > 0 && !row.expanded)
                && event.key() == "ArrowRight"
            {
                event.prevent_default();
                expanded.set(Some(row.item.key.clone()));
                return;
            }
            let Some(to) = step(&rows, at, &event.key()) else { return };
            event.prevent_default();
            bus.act.emit(Action::Select(Some(rows[to].item.key.clone())));
            let all = tree.cast::<web_sys::Element>();
            let row =
                all.and_then(|t| t.query_selector(&format!("[data-row='{to}']")).ok().flatten());
            if let Some(row) =
                row.and_then(|r| wasm_bindgen::JsCast::dyn_into::<web_sys::HtmlElement>(r).ok())
            {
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
                { for rows[..shown].iter().enumerate().map(|(i, row)| html! {
                    <Line key={row.item.key.clone()} row={row.clone()} index={i} at={i == at}
                        selected={props.selected.as_deref() == Some(row.item.key.as_str())} />
                }) }
            </div>
            if rows.len() > shown {
                <p class="quiet note">{ t!("web-tree-more", count = rows.len() - shown) }</p>
            }
        </section>
    }
}

/// Returns `board` unchanged if it's small, and otherwise a snapshot that updates every `pause`
/// milliseconds.
#[hook]
fn use_throttled(board: Rc<Board>, pause: u32) -> Rc<Board> {
    let shown = use_state(|| board.clone());
    let newest = use_mut_ref(|| board.clone());
    let timer = use_mut_ref(|| None::<Timeout>);
    *newest.borrow_mut() = board.clone();
    if board.len() <= THROTTLE_FROM {
        return board;
    }
    if timer.borrow().is_none() && *shown != board {
        let (shown, slot) = (shown.setter(), timer.clone());
        *timer.borrow_mut() = Some(Timeout::new(pause, move || {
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
    at: bool,
    selected: bool,
}

/// Renders one row. CSS draws its visible text, so that screen readers get only the `aria-label`.
#[component]
fn Line(props: &LineProps) -> Html {
    let bus = use_context::<Bus>().expect("the app provides the bus");
    let item = props.row.item.clone();
    let onclick = {
        let key = item.key.clone();
        Callback::from(move |_: MouseEvent| bus.act.emit(Action::Select(Some(key.clone()))))
    };
    let words = status(&item.state);
    html! {
        <div role="treeitem" class={classes!("row", format!("level-{}", props.row.level))}
            tabindex={if props.at { "0" } else { "-1" }} aria-level={props.row.level.to_string()}
            aria-selected={props.selected.to_string()} aria-label={name(&item)} {onclick}
            aria-expanded={(props.row.inside > 0).then(|| props.row.expanded.to_string())}
            data-row={props.index.to_string()} data-key={item.key.clone()}>
            <Symbol mark={item.state.mark} />
            <span class="what" data-text={item.label.clone()}></span>
            <span class="quiet" data-text={words}></span>
        </div>
    }
}

/// Returns a row's accessible name: `pod default/web-1, Running`.
fn name(item: &Item) -> String {
    let words = status(&item.state);
    if words.is_empty() { item.spoken.clone() } else { format!("{}, {words}", item.spoken) }
}

/// Flattens the tree into rows: nodes with their Pods, unscheduled Pods, then the control plane. If
/// `only_node` is set, only that node is expanded.
fn rows(board: &Board, only_node: Option<&str>) -> Vec<TreeRow> {
    let mut out = Vec::new();
    let row =
        |item: &Rc<Item>, level| TreeRow { item: item.clone(), level, inside: 0, expanded: false };
    for kind in [Kind::Node, Kind::Waiting] {
        for seat in board.children(None, kind) {
            let key = seat.item.key.as_str();
            let inner = [Kind::Pod, Kind::More, Kind::Kubelet, Kind::KubeProxy];
            let inner = || inner.into_iter().flat_map(|kind| board.children(Some(key), kind));
            let expanded = only_node.is_none_or(|node_key| node_key == key);
            out.push(TreeRow { inside: inner().count(), expanded, ..row(&seat.item, 1) });
            if expanded {
                out.extend(inner().map(|seat| row(&seat.item, 2)));
            }
        }
    }
    let plane = [
        Kind::ApiServer,
        Kind::Etcd,
        Kind::ControllerManager,
        Kind::Scheduler,
        Kind::CloudControllerManager,
        Kind::Provider,
        Kind::Client,
    ];
    for kind in plane {
        out.extend(board.children(None, kind).map(|seat| row(&seat.item, 1)));
    }
    out
}

/// Returns the row that a key press moves to from row `at`.
fn step(rows: &[TreeRow], at: usize, key: &str) -> Option<usize> {
    let row = rows.get(at)?;
    let to = match key {
        "ArrowDown" => at + 1,
        "ArrowUp" => at.checked_sub(1)?,
        "Home" => 0,
        "End" => rows.len() - 1,
        "ArrowRight" if row.inside > 0 && row.expanded => at + 1,
        "ArrowLeft" if row.level > 1 => rows[..at].iter().rposition(|r| r.level < row.level)?,
        "Enter" | " " => at,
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
        assert_eq!((rows.len(), rows[0].inside, rows[0].expanded), (2, 1, false));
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
