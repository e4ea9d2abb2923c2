//! The fault injection menu for the selected object, nodes and the control plane. Actions that undo
//! active faults come first.

use std::rc::Rc;

use diagram::Board;
use i18n::t;
use protocol::{Action, Fault, Inspection, Item, Kind, StatusIcon, UserAction};
use yew::prelude::*;

use crate::kit::about;
use crate::kit::icon::{self, icon};
use crate::page::Bus;
use crate::platform::{deferred, menus};

/// How many nodes the menu lists when none is selected.
const NODES_MAX: usize = 3;
/// How many nodes it offers to repair.
const BROKEN_NODES_MAX: usize = 6;

/// The key of the API server, from which a partition cuts a node or an etcd member off.
const API_SERVER: &str = "part/kube-apiserver";
/// The components of the control plane apart from etcd, which can have several members.
const CONTROL_PLANE: [Kind; 5] = [
    Kind::ApiServer,
    Kind::Scheduler,
    Kind::ControllerManager,
    Kind::CloudControllerManager,
    Kind::Provider,
];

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
        let chosen = action.clone();
        let onclick = bus.callback(move |bus, _: MouseEvent| {
            bus.act_on(&chosen);
            menus::close_menus();
        });
        html! {
            <li><button type="button" class={classes!(is_harmful(action).then_some("harm"))} {onclick}>
                <span>{ &action.label }</span>
                if is_harmful(action) {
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
    let mut groups =
        vec![FaultGroup { title: t!("web-faults-restore").into(), actions: repairs(board) }];

    if let Some(inspection) = inspection.filter(|inspection| !inspection.gone) {
        let actions = inspection.actions.iter().filter(|action| is_harmful(action)).cloned();
        groups.push(FaultGroup { title: inspection.title.clone(), actions: actions.collect() });
    }
    if let Some(item) = chosen.filter(|item| matches!(item.kind, Kind::Kubelet | Kind::KubeProxy)) {
        groups.push(FaultGroup { title: item.name.clone(), actions: of(item) });
    }

    let node = chosen.and_then(|item| node_of(item, board));
    groups.push(FaultGroup { title: t!("web-nodes").into(), actions: node_faults(node, board) });
    groups.push(FaultGroup {
        title: t!("web-faults-control-plane").into(),
        actions: control_plane(board).flat_map(of).filter(is_harmful).collect(),
    });

    groups.retain(|group| !group.actions.is_empty());
    groups
}

/// Returns the actions that undo the active faults.
fn repairs(board: &Board) -> Vec<Action> {
    let broken_nodes = nodes(board).filter(|node| is_off(node) || is_cut(node));
    let items = control_plane(board).chain(broken_nodes.take(BROKEN_NODES_MAX));
    let mut repairs: Vec<Action> =
        items.flat_map(of).filter(|action| !is_harmful(action)).collect();

    // Every node has these two components, so their labels have to name it.
    for node in nodes(board).filter(|node| !is_off(node)) {
        for kind in [Kind::Kubelet, Kind::KubeProxy] {
            let stopped = board.children(Some(&node.key), kind).find(|seat| is_off(&seat.item));
            for mut action in stopped.map(|seat| of(&seat.item)).unwrap_or_default() {
                action.label = format!("{} ({})", action.label, node.name);
                repairs.push(action);
            }
        }
    }
    repairs
}

/// Returns all faults of the selected node, or else the first fault of each of the first nodes.
fn node_faults(selected: Option<&Item>, board: &Board) -> Vec<Action> {
    let mut faults: Vec<Action> = match selected {
        Some(node) => of(node).into_iter().filter(is_harmful).collect(),
        None => {
            let listed = nodes(board).take(NODES_MAX);
            listed.filter_map(|node| of(node).into_iter().find(is_harmful)).collect()
        }
    };

    // No other node can take over the Pods.
    if nodes(board).count() == 1
        && let Some(action) = faults.first_mut()
        && matches!(action.deed, UserAction::Fault(Fault::NodeOff(_)))
    {
        action.expect = t!("web-faults-power-off-only-effect").into();
    }
    faults
}

fn nodes(board: &Board) -> impl Iterator<Item = &Item> {
    board.children(None, Kind::Node).map(|seat| &*seat.item)
}

fn control_plane(board: &Board) -> impl Iterator<Item = &Item> {
    let components = CONTROL_PLANE.into_iter().filter_map(|kind| board.root(kind));
    components.chain(board.children(None, Kind::Etcd)).map(|seat| &*seat.item)
}

/// Returns the node that an item is, or is on.
fn node_of<'a>(item: &'a Item, board: &'a Board) -> Option<&'a Item> {
    if item.kind == Kind::Node {
        return Some(item);
    }
    let parent = board.item(item.parent.as_deref()?)?;
    (parent.kind == Kind::Node).then_some(parent)
}

/// Returns whether an action breaks something. Only such an action says what to expect.
fn is_harmful(action: &Action) -> bool {
    !action.expect.is_empty()
}

fn is_off(item: &Item) -> bool {
    item.state.mark == StatusIcon::Off
}

fn is_cut(item: &Item) -> bool {
    item.edges.iter().any(|edge| edge.to == API_SERVER && !edge.live)
}

/// Returns the fault actions for a node or component. Each injects its fault, or undoes it if it's
/// active.
pub fn of(item: &Item) -> Vec<Action> {
    let name = &item.name;
    let switches = match item.kind {
        Kind::Node => {
            vec![power_switch(item), link_switch(item, t!("web-faults-partition-effect"))]
        }
        // A single-member etcd, whose name has no number, is simulated as part of the API server.
        Kind::Etcd if name == "etcd" => Vec::new(),
        Kind::Etcd => {
            let labels = [t!("web-faults-plug", name), t!("web-faults-unplug", name)];
            vec![
                process_switch(item, labels, t!("web-faults-etcd-unplug-effect")),
                link_switch(item, t!("web-faults-etcd-partition-effect")),
            ]
        }
        kind => {
            let Some(labels) = about::plug_labels(kind) else { return Vec::new() };
            vec![process_switch(item, labels.map(str::to_owned), about::outage_effect(kind))]
        }
    };
    switches.into_iter().map(Switch::into_action).collect()
}

/// A fault and its repair, each with its label.
struct Switch {
    is_active: bool,
    inject: (String, Fault),
    repair: (String, Fault),
    /// What the fault does to the cluster.
    effect: &'static str,
}

impl Switch {
    fn into_action(self) -> Action {
        let undo = UserAction::Fault(self.repair.1.clone());
        let (label, fault) = if self.is_active { self.repair } else { self.inject };

        Action {
            label,
            deed: UserAction::Fault(fault),
            expect: if self.is_active { String::new() } else { self.effect.into() },
            undo: (!self.is_active).then_some(undo),
            only_prints: false,
        }
    }
}

fn power_switch(node: &Item) -> Switch {
    let Item { key, name, .. } = node;
    Switch {
        is_active: is_off(node),
        inject: (t!("web-faults-power-off", name), Fault::NodeOff(key.clone())),
        repair: (t!("web-faults-power-on", name), Fault::NodeOn(key.clone())),
        effect: t!("web-faults-power-off-effect"),
    }
}

fn process_switch(item: &Item, [plug, unplug]: [String; 2], effect: &'static str) -> Switch {
    Switch {
        is_active: is_off(item),
        inject: (unplug, Fault::Unplug(item.key.clone())),
        repair: (plug, Fault::Plug(item.key.clone())),
        effect,
    }
}

fn link_switch(item: &Item, effect: &'static str) -> Switch {
    let Item { key, name, .. } = item;
    Switch {
        is_active: is_cut(item),
        inject: (t!("web-faults-partition", name), Fault::CutLink(API_SERVER.into(), key.clone())),
        repair: (t!("web-faults-reconnect", name), Fault::HealLink(API_SERVER.into(), key.clone())),
        effect,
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
