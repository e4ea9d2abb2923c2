//! The sidebar's rows and their tabs. Their order never changes.

use i18n::{Message, msg, t};
use protocol::View;

use crate::icon;
use crate::page::{Action, Page, StageAction};
use crate::panel::resources;

/// A view that the user can open in the diagram area.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Destination {
    /// A diagram.
    Diagram(View),
    /// The Resources view.
    Resources,
    /// The Resilience test view.
    Resilience,
}

/// A row of the sidebar.
pub struct Group {
    /// The row's label.
    pub title: Message,
    /// The number key that opens the row. Related rows share one.
    digit: usize,
    /// The row's tabs. The first one has the row's icon.
    pub tabs: &'static [Tab],
}

/// A tab above the diagram area.
pub struct Tab {
    /// What it opens.
    pub destination: Destination,
    /// Its icon in a list.
    pub icon: &'static str,
    /// Its label, if the destination's title would repeat the row's.
    short_title: Option<Message>,
}

/// The rows, in sections that a line separates.
pub static SECTIONS: [&[Group]; 4] = [
    &[
        Group {
            title: msg!("web-sidebar-application"),
            digit: 9,
            tabs: &[
                tab(View::Application, icon::APPLICATION).titled(msg!("web-tab-map")),
                Tab { destination: Destination::Resources, icon: icon::TABLE, short_title: None },
                Tab { destination: Destination::Resilience, icon: icon::SHIELD, short_title: None },
            ],
        },
        Group {
            title: msg!("web-sidebar-cluster"),
            digit: 1,
            tabs: &[
                tab(View::Cluster, icon::COMPONENT).titled(msg!("web-tab-components")),
                tab(View::AllNodes, icon::NODE),
                tab(View::NodeResources, icon::BARS),
            ],
        },
    ],
    &[
        Group {
            title: msg!("web-sidebar-pod"),
            digit: 2,
            tabs: &[
                tab(View::Pod, icon::POD).titled(msg!("web-tab-containers")),
                tab(View::PodTimeline, icon::TIMELINE).titled(msg!("web-tab-timeline")),
            ],
        },
        Group {
            title: msg!("web-sidebar-deployment"),
            digit: 3,
            tabs: &[
                tab(View::Deployment, icon::DEPLOYMENT).titled(msg!("web-tab-rollout")),
                tab(View::Autoscaler, icon::GAUGE),
            ],
        },
        Group {
            title: msg!("web-sidebar-statefulset"),
            digit: 3,
            tabs: &[tab(View::StatefulSet, icon::STATEFUL_SET)],
        },
        Group {
            title: msg!("web-sidebar-daemonset"),
            digit: 3,
            tabs: &[tab(View::DaemonSet, icon::DAEMON_SET)],
        },
        Group {
            title: msg!("web-sidebar-job"),
            digit: 7,
            tabs: &[tab(View::Job, icon::JOB), tab(View::CronJob, icon::CLOCK)],
        },
    ],
    &[
        Group {
            title: msg!("web-sidebar-service"),
            digit: 4,
            tabs: &[
                tab(View::Service, icon::SERVICE).titled(msg!("web-tab-endpoints")),
                tab(View::Labels, icon::TAG),
                tab(View::NetworkPolicies, icon::FENCE),
                tab(View::RequestPath, icon::TIMELINE),
            ],
        },
        Group {
            title: msg!("web-sidebar-ingress"),
            digit: 4,
            tabs: &[tab(View::Ingress, icon::INGRESS)],
        },
    ],
    &[
        Group {
            title: msg!("web-sidebar-configuration"),
            digit: 6,
            tabs: &[tab(View::ConfigMap, icon::FILE), tab(View::Secret, icon::LOCK)],
        },
        Group {
            title: msg!("web-sidebar-storage"),
            digit: 5,
            tabs: &[tab(View::Storage, icon::VOLUME)],
        },
        Group {
            title: msg!("web-sidebar-namespace"),
            digit: 8,
            tabs: &[
                tab(View::Namespace, icon::NAMESPACE).titled(msg!("web-tab-objects")),
                tab(View::Rbac, icon::KEY),
            ],
        },
    ],
];

const fn tab(view: View, icon: &'static str) -> Tab {
    Tab { destination: Destination::Diagram(view), icon, short_title: None }
}

/// Returns all rows, from top to bottom.
pub fn groups() -> impl Iterator<Item = &'static Group> {
    SECTIONS.iter().copied().flatten()
}

/// Returns the diagram that a number key opens: its first, or the one after the current diagram.
pub fn diagram_for_digit(digit: usize, current: View) -> Option<View> {
    let tabs = groups().filter(|group| group.digit == digit).flat_map(|group| group.tabs);
    let views: Vec<View> = tabs.filter_map(|tab| tab.destination.view()).collect();

    let next = views.iter().skip_while(|view| **view != current).nth(1);
    next.or(views.first()).copied()
}

impl Group {
    /// Returns whether `destination` is one of the row's tabs, or opens from one.
    pub fn contains(&self, destination: Destination) -> bool {
        let destination = destination.tab();
        self.tabs.iter().any(|tab| tab.destination == destination)
    }
}

impl Tab {
    const fn titled(self, title: Message) -> Tab {
        Tab { short_title: Some(title), ..self }
    }

    /// Returns the tab's label.
    pub fn title(&self) -> &'static str {
        self.short_title.map_or(self.destination.title(), |title| title.text())
    }
}

impl Destination {
    /// Returns the view that is currently open.
    pub fn of(page: &Page) -> Destination {
        if page.run.stage.resources.is_some() {
            Destination::Resources
        } else if page.run.stage.shows_resilience {
            Destination::Resilience
        } else {
            Destination::Diagram(page.view)
        }
    }

    /// Returns the tab from which the destination is reached. Components open from the Cluster diagram.
    pub fn tab(self) -> Destination {
        match self.view() {
            Some(view) if view.is_inside() && view != View::RequestPath => {
                Destination::Diagram(View::Cluster)
            }
            _ => self,
        }
    }

    /// Returns the diagram, if this is one.
    pub fn view(self) -> Option<View> {
        match self {
            Destination::Diagram(view) => Some(view),
            Destination::Resources | Destination::Resilience => None,
        }
    }

    /// Returns the title that is clear without a row, such as `Pod timeline`.
    pub fn title(self) -> &'static str {
        match self {
            Destination::Diagram(view) => view.row().title.text(),
            Destination::Resources => t!("web-resources"),
            Destination::Resilience => t!("web-resilience"),
        }
    }

    /// Returns the question that the destination answers.
    pub fn question(self) -> &'static str {
        match self {
            Destination::Diagram(view) => view.row().asks.text(),
            Destination::Resources => t!("web-resources-question"),
            Destination::Resilience => t!("web-resilience-question"),
        }
    }

    /// Returns the action that opens the destination.
    pub fn action(self) -> Action {
        match self {
            Destination::Diagram(view) => Action::Stage(StageAction::Show(view)),
            Destination::Resources => resources::show_all("Pod"),
            Destination::Resilience => Action::Stage(StageAction::Resilience),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn twelve_rows_hold_every_diagram_once() {
        assert_eq!(groups().count(), 12);
        for row in &protocol::ROWS {
            let tabs = groups().flat_map(|group| group.tabs);
            let count =
                tabs.filter(|tab| tab.destination == Destination::Diagram(row.view).tab()).count();
            assert_eq!(count, 1, "{}", row.name);
        }
    }

    #[test]
    fn a_number_key_cycles_through_its_diagrams() {
        assert_eq!(diagram_for_digit(1, View::Pod), Some(View::Cluster));
        assert_eq!(diagram_for_digit(1, View::Cluster), Some(View::AllNodes));
        assert_eq!(diagram_for_digit(1, View::NodeResources), Some(View::Cluster));
        assert_eq!(diagram_for_digit(3, View::Autoscaler), Some(View::StatefulSet));
        assert_eq!(diagram_for_digit(9, View::Application), Some(View::Application));
        assert_eq!(diagram_for_digit(42, View::Cluster), None);
    }
}
