//! The layouts, one module per diagram. Each turns a board and a size into a scene.
//!
//! A layout chooses its level of detail from the content and the available space, and counts what
//! it leaves out with [`Scene::more`]. Within a level, it positions items by slot, so that adding an
//! object moves no other. It draws from [`TOP`] downward. Exports and the Present screen show the
//! summary above that, and the main page shows it below the diagram.

mod absent;
pub mod application;
mod area;
mod autoscaler;
mod axis;
mod cluster;
mod config;
mod containers;
mod cronjob;
mod daemonset;
mod dense;
mod deployment;
mod fitting;
mod header;
mod ingress;
mod inside;
mod job;
mod labels;
mod namespace;
mod namespace_caption;
mod network_policy;
pub(crate) mod node;
mod node_resources;
mod overflow;
mod overview;
mod pod;
mod pods;
mod race;
mod rbac;
mod selection;
mod service;
mod shop;
mod statefulset;
mod storage;
mod subject;

use i18n::t;
use protocol::{Item, StatusIcon, View};

use crate::board::Board;
use crate::goals;
use crate::scene::{Scene, Size};

/// The height reserved for the summary line.
pub const TOP: f64 = 48.0;
/// The left and right margin.
pub const MARGIN: f64 = 24.0;
/// The minimum width of a diagram. A narrower viewport scrolls.
const LEAST_W: f64 = 340.0;

/// Returns how urgently an item should be shown: 0 if it has no problem, 2 if it is failing.
fn severity(item: &Item) -> u8 {
    match item.state.mark {
        StatusIcon::CrashLoop | StatusIcon::Failed | StatusIcon::Off => 2,
        StatusIcon::NotReady | StatusIcon::Pending => 1,
        _ => 0,
    }
}

/// Wraps a layout whose code is in one of the page's [modules](protocol::modules).
macro_rules! deferred {
    ($module:ident, $layout:path) => {
        |board, size| protocol::modules::$module.run(|| $layout(board, size)).unwrap_or_default()
    };
}

/// Lays out a diagram. In the page, it is empty until its code has loaded.
pub fn layout(view: View, board: &Board, size: Size) -> Scene {
    let place: fn(&Board, Size) -> Scene = match view {
        View::Application => deferred!(APPLICATION, application::layout),
        View::Cluster => cluster::layout,
        View::NodeResources => deferred!(NODE_RESOURCES, node_resources::layout),
        View::AllNodes => deferred!(REST, dense::layout),
        View::Pod => deferred!(POD, pod::layout),
        View::Labels => deferred!(LABELS, labels::layout),
        View::Deployment => deferred!(DEPLOYMENT, deployment::layout),
        View::DaemonSet => deferred!(DAEMONSET, daemonset::layout),
        View::StatefulSet => deferred!(STATEFULSET, statefulset::layout),
        View::Autoscaler => deferred!(AUTOSCALER, autoscaler::layout),
        View::Service => deferred!(SERVICE, service::layout),
        View::Ingress => deferred!(INGRESS, ingress::layout),
        View::NetworkPolicies => deferred!(NETWORK_POLICY, network_policy::layout),
        View::PodTimeline => deferred!(REST, race::layout),
        View::Storage => deferred!(STORAGE, storage::layout),
        View::ConfigMap | View::Secret => deferred!(CONFIG, config::layout),
        View::Job => deferred!(JOB, job::layout),
        View::CronJob => deferred!(JOB, cronjob::layout),
        View::Namespace => deferred!(NAMESPACE, namespace::layout),
        View::Rbac => deferred!(RBAC, rbac::layout),
        View::Shop => deferred!(SHOP, shop::layout),
        View::ApiServer => deferred!(API_SERVER, inside::api_server::layout),
        View::Etcd => deferred!(ETCD, inside::etcd::layout),
        View::Controllers => deferred!(CONTROLLERS, inside::controllers::layout),
        View::Scheduler => deferred!(SCHEDULER, inside::scheduler::layout),
        View::Cloud => deferred!(CLOUD, inside::cloud::layout),
        View::Kubelet => deferred!(KUBELET, inside::kubelet::layout),
        View::KubeProxy => deferred!(KUBE_PROXY, inside::kube_proxy::layout),
        View::RequestPath => deferred!(REQUEST_PATH, inside::request_path::layout),
    };

    // These draw each object inside its namespace.
    let shows_namespaces = matches!(view, View::Application | View::Namespace);
    let mut labeled =
        if shows_namespaces { None } else { crate::names::with_distinct_labels(board) };
    if let Some(namespace) = namespace_caption::namespace_of(view, board) {
        labeled.get_or_insert_with(|| board.clone()).namespace = Some(namespace.into());
    }
    let board = labeled.as_ref().unwrap_or(board);

    let place = if absent::object(board).is_some() { absent::layout } else { place };
    let mut scene = arrange(view, board, size, place);

    // Details has the cause too, so it gives way if that keeps the diagram from scrolling.
    if scene.h > size.h && scene.has_footer && !board.answer.why.is_empty() {
        let mut brief = board.clone();
        std::rc::Rc::make_mut(&mut brief.answer).why.clear();
        let shorter = arrange(view, &brief, size, place);
        if shorter.h <= size.h {
            scene = shorter;
        }
    }
    scene.fit_names(board);
    scene
}

/// Lays out the Cluster diagram for the first screen. Unlike [`layout`], it doesn't refer to the other
/// diagrams or shorten names as a set, so the page can download that code later.
pub fn cluster_layout(board: &Board, size: Size) -> Scene {
    arrange(View::Cluster, board, size, cluster::layout)
}

fn arrange(view: View, board: &Board, size: Size, place: fn(&Board, Size) -> Scene) -> Scene {
    let full = goals::with_outlines(board);
    let board = full.as_ref().unwrap_or(board);
    let least_w = match view {
        // The application map wraps to any width.
        View::Application => 0.0,
        View::ConfigMap | View::Secret => config::LEAST_W,
        _ => LEAST_W,
    };
    let size = Size { w: size.w.max(least_w), ..size };
    let mut scene = place(board, size);
    namespace_caption::draw(&mut scene, view, board, size);
    if !view.is_inside() {
        crate::terminating::mark(&mut scene);
    }
    goals::mark(&mut scene, board);
    crate::differences::mark(&mut scene, board);
    scene.close(size);
    scene
}

/// Lays out a diagram to fit entirely in `size`, as large as possible. Returns the scene and its
/// scale factor. `size` excludes the summary line above [`TOP`].
pub fn whole(view: View, board: &Board, size: Size) -> (Scene, f64) {
    /// The zoom levels to try if the diagram does not fit at full size.
    const ZOOMS: [f64; 4] = [1.0, 0.9, 0.8, 0.7];
    const SCALE_TOLERANCE: f64 = 0.001;
    let at = |zoom: f64| {
        let room = Size { w: size.w / zoom, h: size.h / zoom + TOP };
        let scene = layout(view, board, room);
        let fits = (size.w / scene.w.max(1.0)).min(size.h / (scene.h - TOP).max(1.0));
        (scene, fits.min(zoom))
    };
    let [first, others @ ..] = ZOOMS;
    others.into_iter().fold(at(first), |best, zoom| {
        if best.1 >= zoom {
            return best;
        }
        // At the same scale, the wider layout leaves less of the pane empty.
        let next = at(zoom);
        if next.1 > best.1 - SCALE_TOLERANCE { next } else { best }
    })
}

/// Returns the legend of a diagram's pulses, as CSS classes and labels.
pub fn legend(view: View) -> Vec<(&'static str, &'static str)> {
    match view {
        View::Cluster => vec![
            ("tone-write", t!("drawing-legend-write")),
            ("tone-watch", t!("drawing-legend-watch")),
            ("tone-request", t!("drawing-legend-succeeded")),
            ("tone-failed", t!("drawing-legend-failed")),
        ],
        View::Service | View::Shop => {
            vec![
                ("tone-request", t!("drawing-legend-succeeded")),
                ("tone-failed", t!("drawing-legend-failed")),
            ]
        }
        View::PodTimeline => vec![
            ("tone-request", t!("drawing-legend-served")),
            ("tone-failed", t!("drawing-legend-failed")),
        ],
        _ => vec![],
    }
}

#[cfg(test)]
mod tests;
