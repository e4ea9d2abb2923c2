//! Navigation between the diagrams: the sidebar's rows, the open row's tabs above the diagram, and
//! the menu that replaces both in the workbench.

mod groups;

use i18n::t;
use protocol::{Choice, Key, StatusIcon, View};
use yew::prelude::*;

use crate::app::close_menus;
use crate::canvas::{chooser, focus};
use crate::icon::icon;
use crate::page::{Action, Bus, Column, Page, SideAction, StageAction};
use crate::panel::guide_links;
use crate::panel::tab_bar::expand_button;
use crate::status_icon::Symbol;
pub use groups::{Destination, diagram_for_digit, groups};
use groups::{Group, SECTIONS};

/// The current view, and which diagrams have problems.
#[derive(Clone, PartialEq, Properties)]
pub struct Navigation {
    /// The current view.
    pub current: Destination,
    /// The diagrams that get a problem badge.
    pub failing: Vec<View>,
}

impl Navigation {
    /// Collects the navigation's state.
    pub fn of(page: &Page) -> Navigation {
        let failing = page.shown_problems().by_view.iter().map(|(view, _)| *view).collect();
        Navigation { current: Destination::of(page), failing }
    }

    fn is_failing(&self, tab: Destination) -> bool {
        tab.view().is_some_and(|view| self.failing.contains(&view))
    }
}

/// Properties of [`Sidebar`].
#[derive(Clone, PartialEq, Properties)]
pub struct SidebarProps {
    /// The current view, and which diagrams have problems.
    pub navigation: Navigation,
    /// Whether to invite the user to the guide, or to the tour where there is no guide.
    pub offers_tour: bool,
}

/// Renders the sidebar.
#[component]
pub fn Sidebar(props: &SidebarProps) -> Html {
    let bus = use_context::<Bus>().expect("the app provides the bus");
    let navigation = &props.navigation;

    let row = |group: &Group| {
        let tabs = group.tabs();
        // A row with a badge leads to the tab that has the problem.
        let failing = tabs.iter().find(|tab| navigation.is_failing(**tab));
        let destination = *failing.unwrap_or(&tabs[0]);
        let entry = Entry {
            class: "lens",
            icon: Some(tabs[0].icon()),
            label: group.title.text(),
            destination,
            is_open: group.contains(navigation.current),
            is_failing: failing.is_some(),
        };
        html! { <li>{ entry.render(&bus, || ()) }</li> }
    };
    let start_tour = bus.act.reform(|_: MouseEvent| {
        focus("#inspector");
        Action::Side(SideAction::StartTour)
    });

    html! {
        <nav class="rail" aria-label={t!("web-diagrams")}>
            <div class="diagram-list">
                { for SECTIONS.iter().map(|section| html! { <ul>{ for section.iter().map(row) }</ul> }) }
            </div>
            if props.offers_tour {
                <div class="tour-offer">
                    <p>{ t!("guide-offer") }</p>
                    if let Some(link) = guide_links::contents("button") {
                        { link }
                    } else {
                        <button type="button" class="button" onclick={start_tour}>{ t!("guide-start") }</button>
                    }
                </div>
            }
        </nav>
    }
}

/// Renders the tabs of the open row, if it has more than one.
#[component]
pub fn ViewTabs(navigation: &Navigation) -> Html {
    let bus = use_context::<Bus>().expect("the app provides the bus");
    let open_group = groups().find(|group| group.contains(navigation.current));
    // An opened component has its own way back.
    let is_tab = navigation.current == navigation.current.tab();
    let Some(group) = open_group.filter(|group| is_tab && group.tabs().len() > 1) else {
        return Html::default();
    };

    let button = |destination: Destination| {
        let entry = Entry {
            class: "tab",
            icon: None,
            label: destination.tab_title(),
            ..Entry::of(destination, navigation)
        };
        // Resources and the Resilience test replace the diagram together with its tabs.
        entry.render(&bus, || focus(".view-tabs .open"))
    };
    html! {
        <div class="tabs view-tabs" role="group" aria-label={t!("web-tabs-label", title = group.title.text())}>
            { for group.tabs().into_iter().map(button) }
        </div>
    }
}

/// Properties of [`DiagramMenu`].
#[derive(Clone, PartialEq, Properties)]
pub struct DiagramMenuProps {
    /// The current view, and which diagrams have problems.
    pub navigation: Navigation,
    /// The object that the diagram is about.
    pub subject: Option<Key>,
    /// The objects that it can be about.
    pub choices: Vec<Choice>,
    /// The column that has the window.
    pub expanded: Option<Column>,
}

/// Renders the menu of all diagrams, for the layouts that have no sidebar.
#[component]
pub fn DiagramMenu(props: &DiagramMenuProps) -> Html {
    let bus = use_context::<Bus>().expect("the app provides the bus");
    let is_open = use_state_eq(|| false);
    let ontoggle = {
        let is_open = is_open.setter();
        Callback::from(move |event: Event| {
            is_open.set(event.target_unchecked_into::<web_sys::Element>().has_attribute("open"))
        })
    };
    let current = props.navigation.current;

    // The workbench has no chooser in its toolbar, so there the menu names and chooses the object.
    let view = current.view();
    let subject = props.subject.as_deref().filter(|key| view.is_some() && !key.is_empty());
    let label = match subject.and_then(|key| key.rsplit('/').next()) {
        Some(object) => format!("{} {object}", current.title()),
        None => t!("web-sidebar-menu", title = current.title()),
    };

    let item = |destination: Destination| {
        let button = Entry::of(destination, &props.navigation).render(&bus, || {
            close_menus();
            // The menu's buttons disappear with it.
            focus("#diagrams > summary");
        });
        html! { <li>{ button }</li> }
    };
    let section = |groups: &&[Group]| {
        html! { <ul>{ for groups.iter().flat_map(Group::tabs).map(item) }</ul> }
    };

    html! {
        <div class="diagram-bar">
            <details class="menu" id="diagrams" {ontoggle}>
                <summary class="more">
                    { icon(current.icon()) }<span>{ label }</span>
                </summary>
                if *is_open {
                    <div class="popup">
                        if let Some(view) = view {
                            { chooser(view, &props.choices, subject, &bus) }
                        }
                        <div class="diagram-list">{ for SECTIONS.iter().map(section) }</div>
                    </div>
                }
            </details>
            { expand_button(Column::Diagram, props.expanded, &bus) }
        </div>
    }
}

/// A button that opens a destination: a row, a tab or a menu item.
struct Entry {
    class: &'static str,
    icon: Option<&'static str>,
    label: &'static str,
    destination: Destination,
    is_open: bool,
    is_failing: bool,
}

impl Entry {
    fn of(tab: Destination, navigation: &Navigation) -> Entry {
        Entry {
            class: "lens",
            icon: Some(tab.icon()),
            label: tab.title(),
            destination: tab,
            is_open: tab == navigation.current,
            is_failing: navigation.is_failing(tab),
        }
    }

    fn render(self, bus: &Bus, before_opening: fn()) -> Html {
        let Entry { destination, is_failing, .. } = self;
        let onclick = bus.act.reform(move |_: MouseEvent| {
            before_opening();
            match destination.view() {
                Some(view) if is_failing => Action::Stage(StageAction::ShowProblem(view)),
                _ => destination.action(),
            }
        });

        html! {
            <button type="button" class={classes!(self.class, self.is_open.then_some("open"))} {onclick}
                title={self.destination.question()} aria-pressed={self.is_open.to_string()}
                aria-description={self.is_failing.then_some(t!("web-sidebar-failing"))}>
                { for self.icon.map(icon) }<span>{ self.label }</span>
                if self.is_failing {
                    <Symbol mark={StatusIcon::CrashLoop} />
                }
            </button>
        }
    }
}
