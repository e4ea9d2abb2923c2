//! The layouts, one module per diagram. Each turns a board and a size into a scene.
//!
//! A layout positions items by slot, never by count, so that an object never moves. It draws from
//! [`TOP`] downward. Exports and the Present screen show the summary above that, and the main page
//! shows it below the diagram.

pub mod application;
mod area;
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
mod pills;
mod pod;
mod race;
mod rbac;
mod service;
mod statefulset;
mod storage;
mod tall;
mod tiles;
mod trays;
mod volumes;

use std::rc::Rc;

use i18n::t;
use protocol::{Item, Kind, StatusIcon, View};

use crate::board::Board;
use crate::goals;
use crate::scene::{Scene, Size};

/// The height reserved for the summary line.
pub const TOP: f64 = 48.0;
/// The left and right margin.
pub const MARGIN: f64 = 24.0;
/// The gap between a kind and a name, about one space.
const NAME_GAP: f64 = 3.6;
/// The minimum width of a diagram. A narrower viewport scrolls.
const LEAST_W: f64 = 340.0;
/// Below this width, the vertical layouts in [`tall`] are used.
const WIDE: f64 = 680.0;

/// Returns the value of an item's fact by name, or `""` if there is none.
fn fact<'a>(item: &'a Item, name: &str) -> &'a str {
    item.facts.iter().find(|fact| fact.name == name).map_or("", |fact| fact.value.as_str())
}

/// Returns the value of an item's fact by position, or `""` if there is none.
fn fact_at(item: &Item, index: usize) -> &str {
    item.facts.get(index).map_or("", |fact| fact.value.as_str())
}

/// Returns a Pod's status, abbreviated to fit below its name.
fn word(pod: &Item) -> &str {
    match pod.state.word.as_str() {
        "ImagePullBackOff" => "ErrImagePull",
        "ContainerCreating" | "PodInitializing" => t!("drawing-pod-starting"),
        "CrashLoopBackOff" => "CrashLoop",
        "Running" if pod.state.mark == StatusIcon::NotReady => t!("drawing-pod-not-ready"),
        other => other,
    }
}

/// Assigns a parent's children to at most `most` positions, by kind and then by slot. A child whose
/// slot is out of range takes a free position. Also returns the children that don't fit.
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

/// Returns how urgently an item should be shown: 0 if it has no problem, 2 if it is failing.
fn severity(item: &Item) -> u8 {
    match item.state.mark {
        StatusIcon::CrashLoop | StatusIcon::Failed => 2,
        StatusIcon::NotReady | StatusIcon::Pending => 1,
        _ => 0,
    }
}

/// Assigns positions like [`places`], but a child with a problem replaces a healthier one instead
/// of being left out.
fn places_by_severity<'a>(
    board: &'a Board,
    parent: Option<&str>,
    kinds: &[Kind],
    most: usize,
) -> (Vec<Option<&'a Rc<Item>>>, Vec<&'a Rc<Item>>) {
    let (mut shown, mut hidden) = places(board, parent, kinds, most);
    for item in &mut hidden {
        let healthiest = shown.iter_mut().flatten().min_by_key(|shown| severity(shown));
        if let Some(place) = healthiest.filter(|place| severity(place) < severity(item)) {
            std::mem::swap(place, item);
        }
    }
    (shown, hidden)
}

/// Returns the number of objects of one sort, such as `services`, that the worker left out.
fn omitted(board: &Board, what: &str) -> usize {
    board.item(&format!("omitted/{what}")).map_or(0, |more| more.rank as usize)
}

/// Lays out a diagram.
pub fn layout(view: View, board: &Board, size: Size) -> Scene {
    let full = goals::with_outlines(board);
    let board = full.as_ref().unwrap_or(board);
    let tall = size.w < WIDE;
    let size = match view {
        View::Application | View::Cluster => size,
        View::Deployment
        | View::Service
        | View::Reach
        | View::DaemonSet
        | View::StatefulSet
        | View::Autoscaler
        | View::Ingress
        | View::Storage
        | View::Job
        | View::CronJob => Size { w: size.w.max(LEAST_W), ..size },
        _ if tall => Size { w: size.w.max(LEAST_W), ..size },
        _ => Size { h: size.h.max(460.0), ..size },
    };
    let place: fn(&Board, Size) -> Scene = match (view, tall) {
        (View::Application, _) => application::layout,
        (View::Cluster, _) => cluster::layout,
        (View::Dense, _) => dense::layout,
        (View::Labels, _) => labels::layout,
        (View::Race, _) => race::layout,
        (View::Reach, _) => network_policy::layout,
        (View::Deployment, _) => deployment::layout,
        (View::Service, _) => service::layout,
        (View::Shelf, false) => node_resources::layout,
        (View::Shelf, true) => tall::node_resources::layout,
        (View::Pod, false) => pod::layout,
        (View::Pod, true) => tall::pod::layout,
        (View::DaemonSet, _) => daemonset::layout,
        (View::StatefulSet, _) => statefulset::layout,
        (View::Autoscaler, _) => autoscaler::layout,
        (View::Ingress, _) => ingress::layout,
        (View::Storage, _) => storage::layout,
        (View::ConfigMap | View::Secret, false) => config::layout,
        (View::ConfigMap | View::Secret, true) => tall::config::layout,
        (View::Job, _) => job::layout,
        (View::CronJob, _) => cronjob::layout,
        (View::Namespace, false) => namespace::layout,
        (View::Namespace, true) => tall::namespace::layout,
        (View::Rights, false) => rbac::layout,
        (View::Rights, true) => tall::rbac::layout,
    };
    let mut scene = place(board, size);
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

/// Returns the legend of a diagram's pulses, as CSS classes and labels.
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
