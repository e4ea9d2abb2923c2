//! The groups of related views, which are tabs in the diagram's bar, and their number keys.

use protocol::{ROWS, TabPlace, View};

use super::destination::Destination;

/// Views that show the same objects in different ways.
pub struct ViewGroup {
    /// The number key that opens the group. Related groups share one.
    digit: usize,
    /// The first tab. [`ROWS`] says which diagrams are beside it.
    first: View,
}

static GROUPS: [ViewGroup; 12] = [
    ViewGroup { digit: 1, first: View::Cluster },
    ViewGroup { digit: 2, first: View::Pod },
    ViewGroup { digit: 3, first: View::Deployment },
    ViewGroup { digit: 3, first: View::StatefulSet },
    ViewGroup { digit: 3, first: View::DaemonSet },
    ViewGroup { digit: 4, first: View::Service },
    ViewGroup { digit: 4, first: View::Ingress },
    ViewGroup { digit: 5, first: View::Storage },
    ViewGroup { digit: 6, first: View::ConfigMap },
    ViewGroup { digit: 7, first: View::Job },
    ViewGroup { digit: 8, first: View::Namespace },
    ViewGroup { digit: 9, first: View::Application },
];

/// Returns all groups.
pub fn view_groups() -> impl Iterator<Item = &'static ViewGroup> {
    GROUPS.iter()
}

/// Returns the tabs above a view. A component has none, because its diagram has its own way back.
pub fn related_tabs(current: Destination, is_large_cluster: bool) -> Vec<Destination> {
    let mut tabs =
        view_groups().map(ViewGroup::tabs).find(|tabs| tabs.contains(&current)).unwrap_or_default();

    tabs.retain(|tab| match tab.view() {
        _ if *tab == current => true,
        Some(View::AllNodes) => is_large_cluster,
        // The Browser tab leads to the path of a request.
        Some(View::RequestPath) => false,
        _ => true,
    });
    tabs
}

/// Returns the diagram that a number key opens: its first, or the one after the current diagram.
pub fn diagram_for_digit(digit: usize, current: View) -> Option<View> {
    let tabs = view_groups().filter(|group| group.digit == digit).flat_map(ViewGroup::tabs);
    let views: Vec<View> = tabs.filter_map(Destination::view).collect();

    let next = views.iter().skip_while(|view| **view != current).nth(1);
    next.or(views.first()).copied()
}

impl ViewGroup {
    /// Returns the group's views, from left to right.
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

    /// Returns whether `destination` is one of the group's tabs, or opens from one.
    pub fn contains(&self, destination: Destination) -> bool {
        self.tabs().contains(&destination.tab())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[track_caller]
    fn check_tabs(current: View, is_large_cluster: bool, labels: &[&str]) {
        let tabs = related_tabs(Destination::Diagram(current), is_large_cluster);
        assert_eq!(Vec::from_iter(tabs.iter().map(|tab| tab.tab_title())), labels);
    }

    #[test]
    fn all_nodes_is_a_tab_in_a_large_cluster_or_while_it_is_open() {
        check_tabs(View::Cluster, false, &["Components", "Nodes"]);
        check_tabs(View::Cluster, true, &["Components", "All nodes", "Nodes"]);
        check_tabs(View::AllNodes, false, &["Components", "All nodes", "Nodes"]);
    }

    #[test]
    fn a_service_has_three_tabs_and_a_component_none() {
        check_tabs(View::Labels, false, &["Endpoints", "Labels", "Policies"]);
        check_tabs(View::Scheduler, false, &[]);
    }

    #[test]
    fn every_diagram_is_in_one_group() {
        for row in &ROWS {
            let count =
                view_groups().filter(|group| group.contains(Destination::Diagram(row.view)));
            assert_eq!(count.count(), 1, "{}", row.name);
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
