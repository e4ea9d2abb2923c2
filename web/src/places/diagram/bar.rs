//! The bar above the diagram: the picker's button, the tabs of related views and the fault menu.

use std::rc::Rc;

use i18n::t;
use protocol::{Choice, Key, Kind, View};
use yew::prelude::*;

use super::picker::{Navigation, Picker};
use crate::page::{Bus, Column, Destination, Page, related_tabs};
use crate::widgets::faults::{FaultGroup, Faults};
use crate::widgets::tab_bar::expand_button;

/// The number of nodes from which the Cluster diagram has the tab All nodes.
const LARGE_CLUSTER_NODES: usize = 10;

/// Properties of [`DiagramBar`].
#[derive(Clone, PartialEq, Properties)]
pub struct DiagramBarProps {
    /// The current view, and the state of the others.
    navigation: Navigation,
    /// The object that the diagram is about.
    subject: Option<Key>,
    /// The objects that it can be about.
    choices: Rc<Vec<Choice>>,
    /// The tabs of the related views.
    tabs: Vec<Destination>,
    /// The sections of the fault menu.
    faults: Rc<Vec<FaultGroup>>,
    /// The column that has the window.
    expanded: Option<Column>,
    /// Whether the bar ends with the button that expands the diagram or restores the terminal.
    offers_expand: bool,
}

impl DiagramBarProps {
    /// Collects the state of the bar.
    pub fn of(page: &Page, faults: Rc<Vec<FaultGroup>>) -> DiagramBarProps {
        let navigation = Navigation::of(page);
        let board = navigation.current.view().map(|view| page.board(view)).unwrap_or_default();
        let cluster = page.board(View::Cluster);
        let is_large = cluster.children(None, Kind::Node).nth(LARGE_CLUSTER_NODES - 1).is_some();

        // A single diagram has that button among its options.
        let has_options = page.run.diagram_area.shows_diagram() && !page.run.time.is_split();
        let expanded = page.expanded();

        DiagramBarProps {
            subject: board.focus.clone().filter(|key| !key.is_empty()),
            choices: board.choices.clone(),
            tabs: related_tabs(navigation.current, is_large),
            navigation,
            faults,
            expanded,
            offers_expand: expanded == Some(Column::Diagram) || !has_options,
        }
    }
}

/// Renders the bar.
#[component]
pub fn DiagramBar(props: &DiagramBarProps) -> Html {
    let bus = use_context::<Bus>().expect("the app provides the bus");

    html! {
        <div class="diagram-bar">
            <Picker navigation={props.navigation.clone()} subject={props.subject.clone()} choices={props.choices.clone()} />
            if props.tabs.len() > 1 {
                <div class="tabs view-tabs" role="group" aria-label={t!("web-tabs-label")}>
                    { for props.tabs.iter().map(|destination| tab(*destination, &props.navigation, &bus)) }
                </div>
            }
            <Faults groups={props.faults.clone()} />
            if props.offers_expand {
                { expand_button(Column::Diagram, props.expanded, &bus) }
            }
        </div>
    }
}

fn tab(destination: Destination, navigation: &Navigation, bus: &Bus) -> Html {
    let is_open = destination == navigation.current;
    let action = navigation.action(destination);
    let onclick = bus.act.reform(move |_: MouseEvent| action.clone());

    html! {
        <button key={destination.title()} type="button" class={classes!("tab", is_open.then_some("open"))} {onclick}
            title={destination.question()} aria-pressed={is_open.to_string()} aria-description={navigation.status(destination)}>
            { destination.tab_title() }
            // The summary marks the problem of the open tab.
            if !is_open {
                { navigation.mark(destination) }
            }
        </button>
    }
}
