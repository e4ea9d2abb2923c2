//! The layouts: one module a diagram, from a board and a size to a scene.
//!
//! A layout places by slot, never by count, so an object stays where it is for life. Each draws from
//! [`TOP`] down: above it stands the answer, in an export and on the Present screen; the stage shows it below.

mod autoscaler;
mod axis;
mod cluster;
mod config;
mod cronjob;
mod daemonset;
mod dense;
mod deployment;
mod ingress;
mod job;
mod labels;
mod namespace;
mod network_policy;
mod node_resources;
mod pod;
mod race;
mod rbac;
mod service;
mod statefulset;
mod storage;
mod tall;
mod trays;

use std::rc::Rc;

use i18n::t;
use protocol::{Item, Kind, StatusIcon, View};

use crate::board::Board;
use crate::goals;
use crate::scene::{Scene, Size};

/// The height of the line that holds the answer.
pub const TOP: f64 = 48.0;
/// The margin at the sides.
pub const MARGIN: f64 = 24.0;
/// Between a kind and a name: as much as a space.
const NAME_GAP: f64 = 3.6;
/// The least width of any diagram: a narrower stage scrolls.
const LEAST_W: f64 = 340.0;
/// A stage narrower than this has the arrangements of [`tall`].
const WIDE: f64 = 680.0;

/// What is said of an item under a name; nothing where it is not said.
fn fact<'a>(item: &'a Item, name: &str) -> &'a str {
    item.facts.iter().find(|fact| fact.name == name).map_or("", |fact| fact.value.as_str())
}

/// Returns the value of an item's fact by position, or `""` if there is none.
fn fact_at(item: &Item, index: usize) -> &str {
    item.facts.get(index).map_or("", |fact| fact.value.as_str())
}

/// The status of a pod in as few words as fit below its name.
fn word(pod: &Item) -> &str {
    match pod.state.word.as_str() {
        "ImagePullBackOff" => "ErrImagePull",
        "ContainerCreating" | "PodInitializing" => t!("drawing-pod-starting"),
        "CrashLoopBackOff" => "CrashLoop",
        "Running" if pod.state.mark == StatusIcon::NotReady => t!("drawing-pod-not-ready"),
        other => other,
    }
}

/// Who stands in each of a few places: by slot, one kind after the slots of another. One whose slot lies beyond them
/// borrows a place that is free. Those that are left without come second.
fn places<'a>(
    board: &'a Board,
    parent: Option<&str>,
    kinds: &[Kind],
    most: usize,
) -> (Vec<Option<&'a Rc<Item>>>, Vec<&'a Rc<Item>>) {
    let mut all = Vec::new();
    for kind in kinds {
        let first = all.len();
        all.resize(first + board.capacity(parent, *kind), None);
        board.children(parent, *kind).for_each(|seat| all[first + seat.slot] = Some(&seat.item));
    }
    let mut beyond = all.split_off(most.min(all.len())).into_iter().flatten();
    all.iter_mut().filter(|place| place.is_none()).for_each(|place| *place = beyond.next());
    (all, beyond.collect())
}

/// Lays out a diagram.
pub fn layout(view: View, board: &Board, size: Size) -> Scene {
    let full = goals::with_outlines(board);
    let board = full.as_ref().unwrap_or(board);
    let tall = size.w < WIDE;
    let size = match view {
        View::Cluster => size,
        _ if tall => Size { w: size.w.max(LEAST_W), ..size },
        _ => Size { h: size.h.max(460.0), ..size },
    };
    let place: fn(&Board, Size) -> Scene = match (view, tall) {
        (View::Cluster, _) => cluster::layout,
        (View::Dense, _) => dense::layout,
        (View::Labels, _) => labels::layout,
        (View::Race, _) => race::layout,
        (View::Reach, _) => network_policy::layout,
        (View::Deployment, false) => deployment::layout,
        (View::Deployment, true) => tall::deployment::layout,
        (View::Service, false) => service::layout,
        (View::Service, true) => tall::service::layout,
        (View::Shelf, false) => node_resources::layout,
        (View::Shelf, true) => tall::node_resources::layout,
        (View::Pod, false) => pod::layout,
        (View::Pod, true) => tall::pod::layout,
        (View::DaemonSet, false) => daemonset::layout,
        (View::DaemonSet, true) => tall::daemonset::layout,
        (View::StatefulSet, false) => statefulset::layout,
        (View::StatefulSet, true) => tall::statefulset::layout,
        (View::Autoscaler, false) => autoscaler::layout,
        (View::Autoscaler, true) => tall::autoscaler::layout,
        (View::Ingress, false) => ingress::layout,
        (View::Ingress, true) => tall::ingress::layout,
        (View::Storage, false) => storage::layout,
        (View::Storage, true) => tall::storage::layout,
        (View::ConfigMap | View::Secret, false) => config::layout,
        (View::ConfigMap | View::Secret, true) => tall::config::layout,
        (View::Job, false) => job::layout,
        (View::Job, true) => tall::job::layout,
        (View::CronJob, false) => cronjob::layout,
        (View::CronJob, true) => tall::cronjob::layout,
        (View::Namespace, false) => namespace::layout,
        (View::Namespace, true) => tall::namespace::layout,
        (View::Rights, false) => rbac::layout,
        (View::Rights, true) => tall::rbac::layout,
    };
    let mut scene = place(board, size);
    goals::mark(&mut scene, board);
    scene.close(size);
    scene
}

/// A diagram that is seen whole in `size`, as large as that allows, and how much larger than drawn it is shown there. The
/// line above [`TOP`] is no part of `size`.
pub fn whole(view: View, board: &Board, size: Size) -> (Scene, f64) {
    /// Where a diagram needs more room than there is, it may have this much more, drawn smaller.
    const ZOOMS: [f64; 4] = [1.0, 0.9, 0.8, 0.7];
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
        let next = at(zoom);
        if next.1 > best.1 { next } else { best }
    })
}

/// What moves in a diagram: the class of a sample and its words.
pub fn legend(view: View) -> Vec<(&'static str, &'static str)> {
    match view {
        View::Cluster => vec![
            ("tone-write", t!("drawing-legend-write")),
            ("tone-watch", t!("drawing-legend-watch")),
            ("tone-request", t!("drawing-legend-succeeded")),
            ("tone-failed", t!("drawing-legend-failed")),
        ],
        View::Service => {
            vec![
                ("tone-request", t!("drawing-legend-succeeded")),
                ("tone-failed", t!("drawing-legend-failed")),
            ]
        }
        View::Race => vec![
            ("tone-request", t!("drawing-legend-served")),
            ("tone-failed", t!("drawing-legend-failed")),
        ],
        _ => vec![],
    }
}

#[cfg(test)]
mod tests;
