//! The views that the picker and the tabs open, with their titles and icons.

use i18n::t;
use protocol::{TabPlace, View};

use super::diagram_area::{AreaContent, show_all_resources};
use super::{Action, DiagramAreaAction, LayoutAction, Page};
use crate::kit::icon;

/// A view that the user can open in the diagram area.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Destination {
    /// A diagram.
    Diagram(View),
    /// The Resources view.
    Resources,
    /// The Resilience test view.
    Resilience,
    /// The object tree, which opens over the current view.
    ObjectTree,
}

impl Destination {
    /// Returns the view that is currently open.
    pub fn of(page: &Page) -> Destination {
        match page.run.diagram_area.content {
            AreaContent::Diagram => Destination::Diagram(page.view),
            AreaContent::Resources(_) => Destination::Resources,
            AreaContent::Resilience => Destination::Resilience,
        }
    }

    /// Returns the tab from which the destination is reached. A diagram without a tab belongs to
    /// the Cluster diagram, from which components open.
    pub fn tab(self) -> Destination {
        match self.view() {
            Some(view) if matches!(view.row().place, TabPlace::Component | TabPlace::Unlisted) => {
                Destination::Diagram(View::Cluster)
            }
            _ => self,
        }
    }

    /// Returns the diagram, if this is one.
    pub fn view(self) -> Option<View> {
        match self {
            Destination::Diagram(view) => Some(view),
            Destination::Resources | Destination::Resilience | Destination::ObjectTree => None,
        }
    }

    /// Returns the title that is clear by itself, such as `Pod timeline`.
    pub fn title(self) -> &'static str {
        match self {
            Destination::Diagram(view) => view.row().title.text(),
            Destination::Resources => t!("web-resources"),
            Destination::Resilience => t!("web-resilience"),
            Destination::ObjectTree => t!("web-tree"),
        }
    }

    /// Returns the label of the tab, which is shorter than the title.
    pub fn tab_title(self) -> &'static str {
        match self.view() {
            Some(View::Application) => t!("web-tab-map"),
            Some(View::Cluster) => t!("web-tab-components"),
            Some(View::NodeResources) => t!("web-nodes"),
            Some(View::NetworkPolicies) => t!("web-tab-policies"),
            Some(View::Pod) => t!("web-tab-containers"),
            Some(View::PodTimeline) => t!("web-tab-timeline"),
            Some(View::Deployment) => t!("web-tab-rollout"),
            Some(View::Service) => t!("web-tab-endpoints"),
            Some(View::Namespace) => t!("web-tab-objects"),
            _ => self.title(),
        }
    }

    /// Returns the icon on the picker's button. A diagram without its own has that of its first tab.
    pub fn icon(self) -> &'static str {
        let view = match self {
            Destination::Diagram(view) => view,
            Destination::Resources | Destination::ObjectTree => return icon::TABLE,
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
            View::Service | View::Shop => icon::SERVICE,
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
                TabPlace::First | TabPlace::Component | TabPlace::Unlisted => icon::COMPONENT,
            },
        }
    }

    /// Returns the question that the destination answers.
    pub fn question(self) -> &'static str {
        match self {
            Destination::Diagram(view) => view.row().asks.text(),
            Destination::Resources => t!("web-resources-question"),
            Destination::Resilience => t!("web-resilience-question"),
            Destination::ObjectTree => t!("web-tree-label"),
        }
    }

    /// Returns the action that opens the destination.
    pub fn action(self) -> Action {
        match self {
            Destination::Diagram(view) => Action::DiagramArea(DiagramAreaAction::Show(view)),
            Destination::Resources => show_all_resources("Pod"),
            Destination::Resilience => Action::DiagramArea(DiagramAreaAction::Resilience),
            Destination::ObjectTree => Action::Layout(LayoutAction::ObjectTree(true)),
        }
    }
}
