//! Every view as a small picture, in the order of the guide's chapters.

use i18n::{Message, msg};
use protocol::View;
use yew::prelude::*;

use super::Navigation;
use crate::kit::roving_tabindex::move_focus;
use crate::kit::thumbnail::picture;
use crate::page::Bus;
use crate::page::Destination::{self, Diagram, ObjectTree, Resilience, Resources};
use crate::platform::dom::found;
use crate::platform::focus::{OBJECT_TREE, focus};
use crate::platform::menus::close_menus;

/// A heading, and the views below it, each with the name of its picture.
struct GallerySection {
    title: Message,
    views: &'static [(Destination, &'static str)],
}

static SECTIONS: [GallerySection; 3] = [
    GallerySection {
        title: msg!("web-picker-components"),
        views: &[
            (Diagram(View::Cluster), "cluster"),
            (Diagram(View::ApiServer), "api-server"),
            (Diagram(View::Controllers), "controller-manager"),
            (Diagram(View::Scheduler), "scheduler"),
            (Diagram(View::Cloud), "cloud-controller-manager"),
            (Diagram(View::Etcd), "etcd"),
            (Diagram(View::Kubelet), "kubelet"),
            (Diagram(View::KubeProxy), "kube-proxy"),
        ],
    },
    GallerySection {
        title: msg!("web-picker-objects"),
        views: &[
            (Diagram(View::Labels), "labels"),
            (Diagram(View::Pod), "pod"),
            (Diagram(View::Deployment), "deployment"),
            (Diagram(View::DaemonSet), "daemonset"),
            (Diagram(View::StatefulSet), "statefulset"),
            (Diagram(View::Job), "job"),
            (Diagram(View::CronJob), "cronjob"),
            (Diagram(View::Service), "service"),
            (Diagram(View::Ingress), "ingress"),
            (Diagram(View::ConfigMap), "configmap"),
            (Diagram(View::Secret), "secret"),
            (Diagram(View::Storage), "storage"),
            (Diagram(View::Namespace), "namespace"),
            (Diagram(View::Autoscaler), "autoscaling"),
            (Diagram(View::NetworkPolicies), "network-policy"),
            (Diagram(View::Rbac), "rbac"),
        ],
    },
    GallerySection {
        title: msg!("web-picker-overviews"),
        views: &[
            (Diagram(View::Application), "application"),
            (Diagram(View::NodeResources), "resources"),
            (Diagram(View::AllNodes), "all-nodes"),
            (Diagram(View::PodTimeline), "pod-timeline"),
            (Diagram(View::RequestPath), "request-path"),
            (Resources, "table"),
            (Resilience, "resilience"),
            (ObjectTree, "tree"),
        ],
    },
];

/// Renders the pictures. They are one tab stop, and the arrow keys move among them.
pub fn gallery(navigation: &Navigation, bus: &Bus) -> Html {
    let section = |section: &GallerySection| {
        html! {
            <li>
                <h2>{ section.title.text() }</h2>
                <ul>{ for section.views.iter().map(|(view, name)| tile(*view, name, navigation, bus)) }</ul>
            </li>
        }
    };
    html! { <ol class="gallery" onkeydown={Callback::from(move_focus)}>{ for SECTIONS.iter().map(section) }</ol> }
}

fn tile(destination: Destination, name: &str, navigation: &Navigation, bus: &Bus) -> Html {
    let action = navigation.action(destination);
    let onclick = bus.act.reform(move |_: MouseEvent| {
        if destination == ObjectTree {
            focus(OBJECT_TREE);
        } else if found("#diagrams[open]").is_some() {
            // The menu's buttons disappear with it.
            focus("#diagrams > summary");
        }
        close_menus();
        action.clone()
    });

    let is_open = destination == navigation.current;
    let class = classes!(
        is_open.then_some("open"),
        navigation.is_lacking(destination).then_some("lacking")
    );

    html! {
        <li>
            <button type="button" {class} {onclick} tabindex={if is_open { "0" } else { "-1" }} title={destination.question()}
                aria-pressed={is_open.to_string()} aria-description={navigation.status(destination)}>
                { picture(name) }<span>{ destination.title() }</span>{ navigation.mark(destination) }
            </button>
        </li>
    }
}

#[cfg(test)]
mod tests {
    use protocol::{ROWS, SCENES, TabPlace};

    use super::*;

    #[test]
    fn has_every_listed_diagram_once() {
        let views = SECTIONS.iter().flat_map(|section| section.views);
        for row in &ROWS {
            let count = views.clone().filter(|(view, _)| *view == Diagram(row.view)).count();
            assert_eq!(count, usize::from(row.place != TabPlace::Unlisted), "{}", row.name);
        }
    }

    #[test]
    fn each_section_follows_the_guide() {
        for section in &SECTIONS {
            let chapter = |(_, name): &(_, &str)| SCENES.iter().position(|scene| scene == name);
            assert!(section.views.iter().filter_map(chapter).is_sorted());
        }
    }
}
