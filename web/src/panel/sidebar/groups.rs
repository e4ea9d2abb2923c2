//! The sidebar's rows and their tabs. Their order never changes.

use i18n::{Message, msg, t};
use protocol::{ROWS, TabPlace, View};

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
    /// The first tab, which has the row's icon. [`ROWS`] says which diagrams are beside it.
    first: View,
}

/// The rows, in sections that a line separates.
pub static SECTIONS: [&[Group]; 4] = [
    &[
        Group { title: msg!("web-sidebar-application"), digit: 9, first: View::Application },
        Group { title: msg!("web-sidebar-cluster"), digit: 1, first: View::Cluster },
    ],
    &[
        Group { title: msg!("web-sidebar-pod"), digit: 2, first: View::Pod },
        Group { title: msg!("web-sidebar-deployment"), digit: 3, first: View::Deployment },
        Group { title: msg!("web-sidebar-statefulset"), digit: 3, first: View::StatefulSet },
        Group { title: msg!("web-sidebar-daemonset"), digit: 3, first: View::DaemonSet },
        Group { title: msg!("web-sidebar-job"), digit: 7, first: View::Job },
    ],
    &[
        Group { title: msg!("web-sidebar-service"), digit: 4, first: View::Service },
        Group { title: msg!("web-sidebar-ingress"), digit: 4, first: View::Ingress },
    ],
    &[
        Group { title: msg!("web-sidebar-configuration"), digit: 6, first: View::ConfigMap },
        Group { title: msg!("web-sidebar-storage"), digit: 5, first: View::Storage },
        Group { title: msg!("web-sidebar-namespace"), digit: 8, first: View::Namespace },
    ],
];

/// Returns all rows, from top to bottom.
pub fn groups() -> impl Iterator<Item = &'static Group> {
    SECTIONS.iter().copied().flatten()
}

/// Returns the diagram that a number key opens: its first, or the one after the current diagram.
pub fn diagram_for_digit(digit: usize, current: View) -> Option<View> {
    let tabs = groups().filter(|group| group.digit == digit).flat_map(Group::tabs);
    let views: Vec<View> = tabs.filter_map(Destination::view).collect();

    let next = views.iter().skip_while(|view| **view != current).nth(1);
    next.or(views.first()).copied()
}

impl Group {
    /// Returns the row's tabs, from left to right.
    pub fn tabs(&self) -> Vec<Destination> {
        let mut tabs = vec![Destination::Diagram(self.first)];
        for row in ROWS.iter().filter(|row| row.place == TabPlace::Beside(self.first)) {
            tabs.push(Destination::Diagram(row.view));
        }
        if self.first == View::Application {
            tabs.extend([Destination::Resources, Destination::Resilience]);
        }
        tabs
    }

    /// Returns whether `destination` is one of the row's tabs, or opens from one.
    pub fn contains(&self, destination: Destination) -> bool {
        self.tabs().contains(&destination.tab())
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
            Some(view) if view.row().place == TabPlace::Component => {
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

    /// Returns the label of the tab, which doesn't repeat its row's.
    pub fn tab_title(self) -> &'static str {
        match self.view() {
            Some(View::Application) => t!("web-tab-map"),
            Some(View::Cluster) => t!("web-tab-components"),
            Some(View::Pod) => t!("web-tab-containers"),
            Some(View::PodTimeline) => t!("web-tab-timeline"),
            Some(View::Deployment) => t!("web-tab-rollout"),
            Some(View::Service) => t!("web-tab-endpoints"),
            Some(View::Namespace) => t!("web-tab-objects"),
            _ => self.title(),
        }
    }

    /// Returns the icon in a list. A diagram without its own has that of its row.
    pub fn icon(self) -> &'static str {
        let view = match self {
            Destination::Diagram(view) => view,
            Destination::Resources => return icon::TABLE,
            Destination::Resilience => return icon::SHIELD,
        };
        match view {
            View::Application => icon::APPLICATION,
            View::Cluster => icon::COMPONENT,
            View::AllNodes => icon::NODE,
            View::NodeResources => icon::BARS,
            View::Pod => icon::POD,
            View::PodTimeline | View::RequestPath => icon::TIMELINE,
            View::Deployment => icon::DEPLOYMENT,
            View::Autoscaler => icon::GAUGE,
            View::StatefulSet => icon::STATEFUL_SET,
            View::DaemonSet => icon::DAEMON_SET,
            View::Job => icon::JOB,
            View::CronJob => icon::CLOCK,
            View::Service => icon::SERVICE,
            View::Labels => icon::TAG,
            View::NetworkPolicies => icon::FENCE,
            View::Ingress => icon::INGRESS,
            View::ConfigMap => icon::FILE,
            View::Secret => icon::LOCK,
            View::Storage => icon::VOLUME,
            View::Namespace => icon::NAMESPACE,
            View::Rbac => icon::KEY,
            _ => match view.row().place {
                TabPlace::Beside(first) => Destination::Diagram(first).icon(),
                TabPlace::First | TabPlace::Component => icon::COMPONENT,
            },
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
        for row in &ROWS {
            let tabs = groups().flat_map(Group::tabs);
            let count = tabs.filter(|tab| *tab == Destination::Diagram(row.view).tab()).count();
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
