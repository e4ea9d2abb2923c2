//! The fault injection menu for the selected object, nodes and the control plane. Actions that undo
//! active faults come first.

use std::rc::Rc;

use diagram::Board;
use i18n::t;
use protocol::{Action, Fault, Inspection, Item, Key, Kind, StatusIcon, UserAction};
use yew::prelude::*;

use crate::kit::about;
use crate::kit::icon::{self, icon};
use crate::page::Bus;
use crate::platform::{deferred, menus};

/// How many nodes the menu lists when none is selected.
const NODES_MAX: usize = 3;

/// A section of the fault menu.
#[derive(Clone, Debug, PartialEq)]
pub struct FaultGroup {
    /// The section's heading.
    pub title: String,
    /// The faults to inject or undo.
    pub actions: Vec<Action>,
}

/// Properties of [`Faults`].
#[derive(Clone, PartialEq, Properties)]
pub struct FaultsProps {
    /// The menu's sections.
    pub groups: Rc<Vec<FaultGroup>>,
    /// The element ID.
    #[prop_or("faults")]
    pub id: &'static str,
    /// Whether an object is selected in Present mode, which may not have loaded its faults yet.
    #[prop_or_default]
    pub has_selection: bool,
}

/// Renders the fault menu.
#[component]
pub fn Faults(props: &FaultsProps) -> Html {
    let bus = use_context::<Bus>().expect("the app provides the bus");
    let row = |action: &Action| {
        let (bus, done) = (bus.clone(), action.clone());
        let onclick = Callback::from(move |_: MouseEvent| {
            bus.act_on(&done);
            menus::close_menus();
        });
        let restores = action.expect.is_empty();
        html! {
            <li><button type="button" class={classes!((!restores).then_some("harm"))} {onclick}>
                <span>{ &action.label }</span>
                if !restores {
                    <small>{ &action.expect }</small>
                }
            </button></li>
        }
    };
    // In a scene, the selected object's faults are known only once the whole page has loaded.
    let has_selection = props.has_selection;
    let ontoggle = Callback::from(move |_: Event| {
        if has_selection {
            deferred::REST.request();
        }
    });

    html! {
        <details class="menu" id={props.id} {ontoggle}>
            <summary class="button harm more">{ icon(icon::BOLT) }<span>{ t!("web-faults-menu") }<span class="wide">{ " " }{ t!("web-faults-menu-suffix") }</span></span></summary>
            <div class="popup faults">
                { for props.groups.iter().map(|group| html! {
                    <section key={group.title.clone()}>
                        <h2>{ &group.title }</h2>
                        <ul>{ for group.actions.iter().map(row) }</ul>
                    </section>
                }) }
            </div>
        </details>
    }
}

/// Builds the menu's sections: active faults, the selected object, its node or the first few nodes,
/// and the control plane.
pub fn groups(
    board: &Board,
    selected: Option<&str>,
    inspection: Option<&Inspection>,
) -> Vec<FaultGroup> {
    let chosen = selected.and_then(|key| board.item(key));
    let node = chosen.and_then(|item| match item.kind {
        Kind::Node => Some(item),
        _ => item
            .parent
            .as_deref()
            .and_then(|parent| board.item(parent))
            .filter(|item| item.kind == Kind::Node),
    });
    let nodes: Vec<&Rc<Item>> = match node {
        Some(node) => vec![node],
        None => board.children(None, Kind::Node).map(|seat| &seat.item).take(NODES_MAX).collect(),
    };
    let kinds = [
        Kind::ApiServer,
        Kind::Scheduler,
        Kind::ControllerManager,
        Kind::CloudControllerManager,
        Kind::Provider,
    ];
    let plane = kinds.iter().filter_map(|kind| board.root(*kind));
    let plane = plane.chain(board.children(None, Kind::Etcd));
    let plane: Vec<&Item> = plane.map(|seat| &*seat.item).collect();
    let mut out = Vec::new();
    let mut broken: Vec<Action> =
        plane.iter().copied().flat_map(of).filter(|action| action.expect.is_empty()).collect();
    let all = board.children(None, Kind::Node).map(|seat| &seat.item);
    for node in all.filter(|node| is_off(node) || is_cut(node)).take(2 * NODES_MAX) {
        broken.extend(of(node).into_iter().filter(|action| action.expect.is_empty()));
    }
    for node in board.children(None, Kind::Node).filter(|node| !is_off(&node.item)) {
        for kind in [Kind::Kubelet, Kind::KubeProxy] {
            let stopped = board.children(Some(&node.item.key), kind).find(|it| is_off(&it.item));
            for mut action in stopped.map(|it| of(&it.item)).unwrap_or_default() {
                action.label = format!("{} ({})", action.label, node.item.name);
                broken.push(action);
            }
        }
    }
    out.push(FaultGroup { title: t!("web-faults-restore").into(), actions: broken });
    if let Some(inspection) = inspection.filter(|inspection| !inspection.gone) {
        let destructive =
            inspection.actions.iter().filter(|action| !action.expect.is_empty()).cloned();
        out.push(FaultGroup { title: inspection.title.clone(), actions: destructive.collect() });
    }
    if let Some(item) = chosen.filter(|item| matches!(item.kind, Kind::Kubelet | Kind::KubeProxy)) {
        out.push(FaultGroup { title: item.name.clone(), actions: of(item) });
    }
    let destructive = |item: &Item| {
        of(item).into_iter().filter(|action| !action.expect.is_empty()).collect::<Vec<_>>()
    };
    let most = if node.is_some() { 2 } else { 1 };
    let mut node_faults: Vec<Action> =
        nodes.iter().flat_map(|node| destructive(node).into_iter().take(most)).collect();
    if board.children(None, Kind::Node).count() == 1
        && let Some(action) = node_faults.first_mut()
        && matches!(action.deed, UserAction::Fault(Fault::NodeOff(_)))
    {
        action.expect = t!("web-faults-power-off-only-effect").into();
    }
    out.push(FaultGroup { title: t!("web-nodes").into(), actions: node_faults });
    out.push(FaultGroup {
        title: t!("web-faults-control-plane").into(),
        actions: plane.into_iter().flat_map(destructive).collect(),
    });
    out.retain(|group| !group.actions.is_empty());
    out
}

fn is_off(node: &Item) -> bool {
    node.state.mark == StatusIcon::Off
}

fn is_cut(node: &Item) -> bool {
    node.edges.iter().any(|tie| tie.to == "part/kube-apiserver" && !tie.live)
}

/// Returns the fault actions for a node or component. Each injects its fault, or undoes it if it's
/// active.
pub fn of(item: &Item) -> Vec<Action> {
    let key = item.key.clone();
    let pair = |off: bool, [restore, inject]: [String; 2], [on, away]: [Fault; 2], expect: &str| {
        if off {
            Action {
                label: restore,
                deed: UserAction::Fault(on),
                expect: String::new(),
                undo: None,
                only_prints: false,
            }
        } else {
            let undo = Some(UserAction::Fault(on));
            Action {
                label: inject,
                deed: UserAction::Fault(away),
                expect: expect.into(),
                undo,
                only_prints: false,
            }
        }
    };
    match item.kind {
        Kind::Node => {
            let name = &item.name;
            let api: Key = "part/kube-apiserver".into();
            let power = pair(
                is_off(item),
                [t!("web-faults-power-on", name), t!("web-faults-power-off", name)],
                [Fault::NodeOn(key.clone()), Fault::NodeOff(key.clone())],
                t!("web-faults-power-off-effect"),
            );
            let link = pair(
                is_cut(item),
                [t!("web-faults-reconnect", name), t!("web-faults-partition", name)],
                [Fault::HealLink(api.clone(), key.clone()), Fault::CutLink(api, key)],
                t!("web-faults-partition-effect"),
            );
            vec![power, link]
        }
        // A single-member etcd, whose name has no number, is simulated as part of the API server.
        Kind::Etcd if item.name == "etcd" => Vec::new(),
        Kind::Etcd => {
            let name = &item.name;
            let api: Key = "part/kube-apiserver".into();
            let process = pair(
                is_off(item),
                [t!("web-faults-plug", name), t!("web-faults-unplug", name)],
                [Fault::Plug(key.clone()), Fault::Unplug(key.clone())],
                t!("web-faults-etcd-unplug-effect"),
            );
            let link = pair(
                is_cut(item),
                [t!("web-faults-reconnect", name), t!("web-faults-partition", name)],
                [Fault::HealLink(api.clone(), key.clone()), Fault::CutLink(api, key)],
                t!("web-faults-etcd-partition-effect"),
            );
            vec![process, link]
        }
        kind => {
            let Some(labels) = about::plug_labels(kind) else { return Vec::new() };
            let off = item.state.mark == StatusIcon::Off;
            let names = labels.map(str::to_owned);
            vec![pair(
                off,
                names,
                [Fault::Plug(key.clone()), Fault::Unplug(key)],
                about::outage_effect(kind),
            )]
        }
    }
}

#[cfg(test)]
mod tests {
    use diagram::sample::{board, item};
    use protocol::{Op, State};

    use super::*;

    /// Checks the menu's labels for a node and a scheduler with the given statuses.
    fn check(node: StatusIcon, scheduler: StatusIcon, selected: Option<&str>, want: &[&str]) {
        let state = |mark| State { mark, ..State::default() };
        let board = board(vec![
            Op::Upsert(Box::new(Item { state: state(node), ..item("node/n1", Kind::Node, None) })),
            Op::Upsert(Box::new(Item {
                state: state(scheduler),
                ..item("part/kube-scheduler", Kind::Scheduler, None)
            })),
            Op::Upsert(Box::new(item("pod/default/p", Kind::Pod, Some("node/n1")))),
        ]);
        let groups = groups(&board, selected, None);
        let labels: Vec<&str> =
            groups.iter().flat_map(|group| &group.actions).map(|a| a.label.as_str()).collect();
        assert_eq!(labels, want);
    }

    #[test]
    fn offers_faults_for_healthy_components() {
        check(
            StatusIcon::Ready,
            StatusIcon::Ready,
            None,
            &["Power off n1", "Unplug the scheduler"],
        );
    }
    #[test]
    fn the_only_node_promises_no_eviction() {
        let effect = |keys: &[&str]| {
            let nodes = keys.iter().map(|key| Op::Upsert(Box::new(item(key, Kind::Node, None))));
            groups(&board(nodes.collect()), None, None)[0].actions[0].expect.clone()
        };
        assert!(effect(&["node/n1"]).contains("aren't evicted"));
        assert!(effect(&["node/n1", "node/n2"]).contains("StatefulSets and DaemonSets wait"));
    }
    #[test]
    fn offers_etcd_faults_only_with_several_members() {
        let labels = |name: &str, live| {
            let edges = vec![protocol::Edge {
                to: "part/kube-apiserver".into(),
                word: String::new(),
                live,
            }];
            let item = Item { name: name.into(), edges, ..item("part/etcd-2", Kind::Etcd, None) };
            of(&item).into_iter().map(|action| action.label).collect::<Vec<_>>()
        };
        assert_eq!(labels("etcd", true), [""; 0]);
        assert_eq!(labels("etcd-2", true), ["Unplug etcd-2", "Partition etcd-2"]);
        assert_eq!(labels("etcd-2", false), ["Unplug etcd-2", "Reconnect etcd-2"]);
    }
    #[test]
    fn restore_actions_come_first() {
        check(
            StatusIcon::Off,
            StatusIcon::Off,
            None,
            &["Plug in the scheduler", "Power on n1", "Partition n1"],
        );
    }
    #[test]
    fn a_stopped_kube_proxy_can_be_restored() {
        let state = State { mark: StatusIcon::Off, ..State::default() };
        let proxy = Item { state, ..item("part/proxy", Kind::KubeProxy, Some("node/n1")) };
        let items = [item("node/n1", Kind::Node, None), proxy];
        let board = board(items.map(|item| Op::Upsert(Box::new(item))).into());
        assert_eq!(groups(&board, None, None)[0].actions[0].label, "Plug in kube-proxy (n1)");
    }
    #[test]
    fn selected_pods_node_can_be_partitioned() {
        let want = ["Power off n1", "Partition n1", "Unplug the scheduler"];
        check(StatusIcon::Ready, StatusIcon::Ready, Some("pod/default/p"), &want);
    }
}
