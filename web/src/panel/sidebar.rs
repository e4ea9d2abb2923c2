//! The list of all diagrams, as a sidebar or as a menu above the diagram. Its order never changes.

use i18n::{Message, msg, t};
use protocol::{Choice, Key, StatusIcon, View};
use yew::prelude::*;

use crate::app::close_menus;
use crate::canvas::{chooser, focus};
use crate::icon::{self, icon};
use crate::page::{Action, Bus, Pane, PanelLayout, StageAction};
use crate::panel::resources;
use crate::panel::workbench::maximize;
use crate::status_icon::Symbol;

/// A diagram's name and icon.
type Entry = (&'static str, &'static str);

/// The names of the entries that aren't diagrams.
const RESOURCES: &str = "resources";
const RESILIENCE: &str = "resilience";

/// The sections of the list, each with its heading.
const SECTIONS: [(Option<Message>, &[Entry]); 5] = [
    (
        None,
        &[("application", icon::APPLICATION), (RESOURCES, icon::TABLE), (RESILIENCE, icon::SHIELD)],
    ),
    (
        Some(msg!("web-sidebar-cluster")),
        &[
            ("cluster", icon::COMPONENT),
            ("dense", icon::NODE),
            ("shelf", icon::BARS),
            ("namespace", icon::NAMESPACE),
        ],
    ),
    (
        Some(msg!("web-sidebar-workloads")),
        &[
            ("pod", icon::POD),
            ("race", icon::TIMELINE),
            ("deployment", icon::DEPLOYMENT),
            ("statefulset", icon::STATEFUL_SET),
            ("daemonset", icon::DAEMON_SET),
            ("job", icon::JOB),
            ("cronjob", icon::CLOCK),
            ("autoscaler", icon::GAUGE),
        ],
    ),
    (
        Some(msg!("web-sidebar-networking")),
        &[
            ("service", icon::SERVICE),
            ("ingress", icon::INGRESS),
            ("reach", icon::FENCE),
            ("labels", icon::TAG),
        ],
    ),
    (
        Some(msg!("web-sidebar-config")),
        &[
            ("configmap", icon::FILE),
            ("secret", icon::LOCK),
            ("storage", icon::VOLUME),
            ("rights", icon::KEY),
        ],
    ),
];

/// Properties of [`Sidebar`].
#[derive(Clone, PartialEq, Properties)]
pub struct SidebarProps {
    /// The current diagram.
    pub view: View,
    /// The object that the diagram is about.
    pub subject: Option<Key>,
    /// The objects that it can be about.
    pub choices: Vec<Choice>,
    /// The layout, if the workbench is open.
    pub workbench: Option<PanelLayout>,
    /// The diagrams that get a problem badge.
    #[prop_or_default]
    pub failing: Vec<View>,
    /// Whether the Resources view replaces the diagram.
    #[prop_or_default]
    pub shows_resources: bool,
    /// Whether the Resilience test view replaces the diagram.
    #[prop_or_default]
    pub shows_resilience: bool,
}

/// Renders the sidebar and the menu. The style sheet shows one of them.
#[component]
pub fn Sidebar(props: &SidebarProps) -> Html {
    let bus = use_context::<Bus>().expect("the app provides the bus");
    let is_open = use_state_eq(|| false);
    let ontoggle = {
        let is_open = is_open.setter();
        Callback::from(move |event: Event| {
            is_open.set(event.target_unchecked_into::<web_sys::Element>().has_attribute("open"))
        })
    };
    let (name, title) = shown(props);
    let current = SECTIONS.iter().flat_map(|(_, entries)| *entries).find(|entry| entry.0 == name);

    // The workbench has no toolbar, so there the menu also names and chooses the object.
    let has_subject = props.workbench.is_some() && name == props.view.row().name;
    let subject = props.subject.as_deref().filter(|key| has_subject && !key.is_empty());
    let label = match subject.and_then(|key| key.rsplit('/').next()) {
        Some(object) => format!("{title} {object}"),
        None => t!("web-sidebar-menu", title),
    };

    html! {
        <>
            <nav class="rail" aria-label={t!("web-diagrams")}>{ list(props, false, &bus) }</nav>
            <div class="diagram-bar">
                <details class="menu" id="diagrams" {ontoggle}>
                    <summary class="more">
                        { icon(current.map_or("", |entry| entry.1)) }<span>{ label }</span>
                    </summary>
                    if *is_open {
                        <div class="popup">
                            if has_subject {
                                { chooser(props.view, &props.choices, subject, &bus) }
                            }
                            { list(props, true, &bus) }
                        </div>
                    }
                </details>
                if let Some(panels) = props.workbench {
                    { maximize(Pane::Diagram, panels, &bus) }
                }
            </div>
        </>
    }
}

/// Returns the name and title of the entry on screen.
fn shown(props: &SidebarProps) -> (&'static str, &'static str) {
    match props.view.row() {
        _ if props.shows_resources => (RESOURCES, t!("web-resources")),
        _ if props.shows_resilience => (RESILIENCE, t!("web-resilience")),
        row => (row.name, row.title.text()),
    }
}

fn list(props: &SidebarProps, is_menu: bool, bus: &Bus) -> Html {
    let button = |&(name, path): &Entry| {
        let view = View::named(name);
        let (title, question, action) = match view {
            Some(view) => (
                view.row().title.text(),
                view.row().asks.text(),
                Action::Stage(StageAction::Show(view)),
            ),
            None if name == RESOURCES => {
                (t!("web-resources"), t!("web-resources-question"), resources::show_all("Pod"))
            }
            None if name == RESILIENCE => (
                t!("web-resilience"),
                t!("web-resilience-question"),
                Action::Stage(StageAction::Resilience),
            ),
            None => return None,
        };
        let is_open = name == shown(props).0;
        let is_failing = view.is_some_and(|view| props.failing.contains(&view));
        let act = bus.act.clone();
        let onclick = Callback::from(move |_: MouseEvent| {
            close_menus();
            // The menu's buttons disappear with it.
            if is_menu {
                focus("#diagrams > summary");
            }
            act.emit(action.clone());
        });
        Some(html! {
            <li><button type="button" class={classes!("lens", is_open.then_some("open"))} {onclick} title={question}
                aria-pressed={is_open.to_string()} aria-description={is_failing.then_some(t!("web-sidebar-failing"))}>
                { icon(path) }<span>{ title }</span>
                if is_failing {
                    <Symbol mark={StatusIcon::CrashLoop} />
                }
            </button></li>
        })
    };
    html! {
        <div class="diagram-list">{ for SECTIONS.iter().map(|(heading, entries)| html! {
            <div>
                if let Some(heading) = heading {
                    <h2>{ heading.text() }</h2>
                }
                <ul>{ for entries.iter().filter_map(button) }</ul>
            </div>
        }) }</div>
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn lists_every_diagram_once() {
        for row in View::groups().flat_map(View::of_group) {
            let entries = SECTIONS.iter().flat_map(|(_, entries)| *entries);
            assert_eq!(entries.filter(|entry| entry.0 == row.name).count(), 1, "{}", row.name);
        }
    }
}
