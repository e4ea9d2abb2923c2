//! Text alternatives to the diagram: a summary and a table with one row per item. Both also cover
//! the objects for which the diagram has no space.

use std::collections::BTreeMap;
use std::rc::Rc;

use diagram::{Board, LeftOut, Scene};
use i18n::t;
use protocol::{Grid, GridBlock, Item, Key, Kind};
use yew::prelude::*;

use crate::kit::display::{KindName, kind, status};
use crate::kit::status_icon::Symbol;
use crate::page::use_language;

/// Properties of [`Table`].
#[derive(Clone, PartialEq, Properties)]
pub struct TableProps {
    /// The scene to list.
    pub scene: Rc<Scene>,
    /// The items to list instead of the drawn ones, if the diagram draws some only as counts.
    pub board: Option<Rc<Board>>,
    /// The items that the scene has no space for.
    pub left_out: Vec<Rc<Item>>,
    /// The diagram's title.
    pub title: AttrValue,
    /// The rest of the caption.
    pub sentence: AttrValue,
    /// The selected object.
    pub selected: Option<Key>,
    /// Called when an item is clicked.
    pub select: Callback<Key>,
}

/// Renders the diagram as a table.
#[component]
pub fn Table(props: &TableProps) -> Html {
    use_language();
    let head = [
        t!("web-table-kind"),
        t!("web-name"),
        t!("web-table-status"),
        t!("web-table-parent"),
        t!("web-details"),
    ];
    let items: Vec<&Rc<Item>> = match &props.board {
        Some(board) => with_children(board),
        None => props.scene.items().chain(&props.left_out).collect(),
    };
    let rows = items.iter().map(|item| row(item, props));
    let grids = props.scene.cells.iter().map(|cells| &cells.grid);
    let blocks = grids.flat_map(|grid| grid.blocks.iter().map(|block| block_row(grid, block)));

    html! {
        <div class="scroll astable" tabindex="0" role="region" aria-label={t!("web-table-label")}>
            <table>
                <caption>{ format!("{}. {}", props.title, props.sentence) }</caption>
                <thead><tr>{ for head.iter().map(|heading| html! { <th scope="col">{ *heading }</th> }) }</tr></thead>
                <tbody>{ for rows }{ for blocks }</tbody>
            </table>
        </div>
    }
}

/// Returns a board's top-level items, each followed by its children.
fn with_children(board: &Board) -> Vec<&Rc<Item>> {
    let mut items: Vec<&Rc<Item>> = board.items().collect();
    items.sort_by_key(|item| (item.parent.as_ref().unwrap_or(&item.key), item.parent.is_some()));
    items
}

/// Renders a row for a block of grid cells, with a count for each color.
fn block_row(grid: &Grid, block: &GridBlock) -> Html {
    let counted = (0..).zip(&grid.shades).filter_map(|(at, shade)| {
        let number = block.shades.iter().filter(|index| **index == at).count();
        (number > 0).then(|| format!("{}: {number}", shade.word))
    });
    let name = if block.name.is_empty() { t!("web-table-all") } else { &block.name };

    html! {
        <tr>
            <td>{ t!("web-table-cells") }</td><th scope="row">{ name }</th><td>{ counted.collect::<Vec<_>>().join(", ") }</td>
            <td></td><td>{ &grid.note }</td>
        </tr>
    }
}

fn row(item: &Rc<Item>, props: &TableProps) -> Html {
    let onclick = {
        let select = props.select.clone();
        let key = item.key.clone();
        Callback::from(move |_: MouseEvent| select.emit(key.clone()))
    };
    let parent = item.parent.as_deref().and_then(|key| props.scene.figure(key));
    let parent = parent.and_then(|figure| figure.item.as_ref()).map(|item| item.name.clone());

    let facts = item.facts.iter().map(|fact| format!("{} {}", fact.name, fact.value));
    let tags = item.tags.iter().map(|tag| format!("{}={}", tag.key, tag.value));
    let gauges = item.gauges.iter().filter(|gauge| !gauge.text.is_empty());
    let gauges = gauges.map(|gauge| format!("{} {}", gauge.name, gauge.text));
    let facts: Vec<String> = facts.chain(tags).chain(gauges).collect();

    let is_selected = props.selected.as_deref() == Some(item.key.as_str());
    let name = match item.kind {
        Kind::Rule => html! { <code>{ &item.label }</code> },
        _ => html! { <button type="button" class="link" {onclick}>{ &item.name }</button> },
    };

    html! {
        <tr key={item.key.clone()} class={classes!(is_selected.then_some("chosen"))}>
            <td>{ kind(item) }</td>
            <th scope="row">{ name }</th>
            <td><Symbol mark={item.state.mark} />{ " " }{ status(&item.state) }</td>
            <td>{ parent.unwrap_or_default() }</td>
            <td>{ facts.join(", ") }</td>
        </tr>
    }
}

/// Summarizes items by kind, giving their count and statuses. An item whose kind has no name gets a
/// sentence of its own.
pub fn summary<'a>(items: impl Iterator<Item = &'a Rc<Item>>) -> String {
    let mut order: Vec<KindName> = Vec::new();
    let mut groups: BTreeMap<KindName, BTreeMap<String, usize>> = BTreeMap::new();
    let mut others = Vec::new();
    for item in items.filter(|item| counts(item)) {
        // "Object" wouldn't tell a listener what has the status.
        let name = KindName::of(item);
        if name.is_generic() {
            let status = status(&item.state);
            if !status.is_empty() {
                others.push(format!("{}: {status}.", item.name));
            }
            continue;
        }
        if !order.contains(&name) {
            order.push(name);
        }
        *groups.entry(name).or_default().entry(status(&item.state)).or_default() += 1;
    }

    let mut sentences = Vec::new();
    for name in order {
        let statuses = &groups[&name];
        let all = statuses.values().sum::<usize>();
        if all > 1 && (statuses.len() > 1 || statuses.contains_key("")) {
            sentences.push(format!("{}.", name.counted(all)));
        }

        // A status can start with a number or contain a comma, so each has its own sentence.
        for (status, &count) in statuses.iter().filter(|(status, _)| !status.is_empty()) {
            let counted = if all == 1 { name.singular.to_owned() } else { name.counted(count) };
            sentences.push(format!("{counted}: {status}."));
        }
    }
    sentences.extend(others);
    sentences.join(" ")
}

/// Joins two texts. The first gets a period if it lacks one, so that a listener hears where it ends.
pub fn after_sentence(sentence: &str, rest: &str) -> String {
    let period = if sentence.ends_with(char::is_alphanumeric) { "." } else { "" };
    format!("{sentence}{period} {rest}")
}

/// Returns whether the summary counts an item. Scheduling queues, iptables rules and placeholders
/// are skipped.
fn counts(item: &Item) -> bool {
    !matches!(item.kind, Kind::Waiting | Kind::Rule | Kind::More)
}

/// Summarizes all objects of a diagram, whether it draws or only counts them.
pub fn summary_of_all(scene: &Scene, left_out: &LeftOut) -> String {
    let items = || scene.items().chain(&left_out.items);
    let mut text = summary(items());

    // That skips an object without a status if it's the only one of its kind, or its kind has no name.
    let mut rest: BTreeMap<(Kind, KindName), usize> = BTreeMap::new();
    for (&shape, &count) in &left_out.unsent {
        rest.insert((shape, KindName::of_kind(shape)), count);
    }
    let is_object =
        |item: &&Rc<Item>| counts(item) && item.kind != Kind::Cell && !item.namespace.is_empty();
    for item in items().filter(is_object).filter(|item| status(&item.state).is_empty()) {
        let name = KindName::of(item);
        if name.is_generic() {
            *rest.entry((Kind::Object, name)).or_default() += 1;
        } else if items().filter(|other| KindName::of(other) == name).nth(1).is_none() {
            *rest.entry((item.kind, name)).or_default() += 1;
        }
    }

    for ((_, name), count) in rest {
        let objects = name.counted(count);
        text.push(' ');
        text.push_str(&t!("web-table-unsent", objects));
    }
    text
}

#[cfg(test)]
mod tests {
    use diagram::sample::item;
    use protocol::{State, StatusIcon};

    use super::*;

    fn check(items: &[(&str, Kind, &str)], want: &str) {
        let item = |(key, kind, word): &(&str, Kind, &str)| {
            let state =
                State { mark: StatusIcon::Ready, word: (*word).into(), note: String::new() };
            Rc::new(Item { state, ..item(key, *kind, None) })
        };
        let items: Vec<Rc<Item>> = items.iter().map(item).collect();
        assert_eq!(summary(items.iter()), want);
    }

    #[test]
    fn summary_groups_by_kind_and_status() {
        check(
            &[
                ("part/etcd", Kind::Etcd, "running"),
                ("node/a", Kind::Node, "Ready"),
                ("node/b", Kind::Node, "Ready"),
                ("pod/a/p", Kind::Pod, "Running"),
                ("pod/a/q", Kind::Pod, "Pending"),
            ],
            "etcd: running. 2 nodes: Ready. 2 Pods. 1 Pod: Pending. 1 Pod: Running.",
        );
    }

    #[test]
    fn items_of_one_shape_are_grouped_by_what_they_are() {
        check(
            &[
                ("volume/pod/a/p/html", Kind::Volume, "emptyDir"),
                ("persistentvolume/disk", Kind::Volume, "Bound"),
            ],
            "volume: emptyDir. PersistentVolume: Bound.",
        );
    }

    #[test]
    fn a_count_does_not_run_into_a_status_that_starts_with_a_number() {
        check(
            &[("a", Kind::ReplicaSet, "3 of 3"), ("b", Kind::ReplicaSet, "scaled to 0")],
            "2 ReplicaSets. 1 ReplicaSet: 3 of 3. 1 ReplicaSet: scaled to 0.",
        );
    }

    #[test]
    fn items_without_a_status_count_only_in_the_total() {
        check(
            &[("pod/a/p", Kind::Pod, ""), ("pod/a/q", Kind::Pod, "Pending")],
            "2 Pods. 1 Pod: Pending.",
        );
    }

    #[test]
    fn an_item_without_a_kind_is_called_by_its_name() {
        check(
            &[("shop.example", Kind::Object, "404"), ("tray", Kind::Object, "")],
            "shop.example: 404.",
        );
    }

    #[test]
    fn the_counts_start_a_new_sentence() {
        assert_eq!(after_sentence("5 Pods ready", "2 Services."), "5 Pods ready. 2 Services.");
        assert_eq!(after_sentence("All is well.", "2 Services."), "All is well. 2 Services.");
    }

    #[test]
    fn empty_diagram_has_no_summary() {
        check(&[], "");
        check(&[("lane/waiting", Kind::Waiting, "none")], "");
    }

    #[test]
    fn objects_that_are_not_drawn_are_counted_too() {
        let items = ["a", "b"].map(|key| Rc::new(item(key, Kind::ConfigMap, None)));
        let unsent = [(Kind::Pod, 200), (Kind::Secret, 1)].into_iter().collect();
        let text = summary_of_all(&Scene::default(), &LeftOut { items: items.into(), unsent });
        assert!(text.starts_with("2 ConfigMaps"), "{text}");
        assert!(text.ends_with(" Also 200 Pods. Also 1 Secret."), "{text}");
    }

    #[test]
    fn a_single_object_without_a_status_is_counted() {
        let config_map = Item {
            namespace: "default".into(),
            state: State::default(),
            ..item("a", Kind::ConfigMap, None)
        };
        let left_out = LeftOut { items: vec![Rc::new(config_map)], ..LeftOut::default() };
        assert_eq!(summary_of_all(&Scene::default(), &left_out).trim(), "Also 1 ConfigMap.");
    }
}
