//! Draws what a selector selects, for the Labels and Service diagrams: the matching Pods in a
//! region, the other Pods beside or below it, and each Pod's labels as chips.

mod chips;
mod plan;
mod wires;

use std::rc::Rc;

use base::BTreeMap;
use i18n::t;
use protocol::{Item, Kind, Model, StatusIcon};

use super::area::model;
use super::fitting::{Slots, slots};
use super::overflow::{listing, unsent};
use super::pods::PodGrid;
use super::subject::first_fitting;
use crate::area::Area;
use crate::board::Board;
use crate::scene::{Folding, Scene};
use crate::shapes::{Look, PillStyle, pill_width};
use crate::style::{Ink, T12, T13, T14, T15, T18};
use crate::text::width_of;
pub use chips::{ChipStyle, selector_chip};
pub use plan::{Group, Plan, Split};
pub use wires::{Source, draw_wire, wire_look};

/// The number of Pods whose names are worth enlarging the diagram less.
const NAMES_MAX: usize = 24;
/// The heights from which an empty region and a caption have larger text.
const LARGE_EMPTY_TEXT_FROM_H: f64 = 100.0;
const LARGE_CAPTION_FROM_H: f64 = 28.0;
/// From this height, a pill has a larger status.
const LARGE_PILL_H: f64 = 68.0;
/// The least width of a pill apart from its text.
const PILL_FRAME_W_MIN: f64 = 68.0;

/// The Pods of a diagram, and how to present them.
pub struct Selected<'a> {
    pub board: &'a Board,
    /// The Service or Deployment.
    pub subject: &'a Item,
    pub selector: &'a str,
    pub split: Split,
    /// The ways to draw labels, best first.
    pub chip_styles: Vec<ChipStyle>,
    /// Whether each endpoint shows its address and gets its own wire, however many rows they take.
    pub details_endpoints: bool,
    /// The region's caption, from the longest form to the shortest.
    pub captions: Vec<String>,
    /// The caption of the Pods that don't match.
    pub others_caption: String,
    /// What the region says if it has no Pods.
    pub empty_text: &'a str,
}

impl<'a> Selected<'a> {
    /// Draws the Pods in an area, connected to the subject's card. Returns their positions.
    pub fn draw(&self, scene: &mut Scene, area: Area, source: Source) -> Plan<'a> {
        let plan = Plan::of(self, area);
        if !self.deselected().is_empty() {
            self.draw_without_region(scene, &plan, source);
            return plan;
        }
        let is_empty = self.matching().slots.iter().all(Option::is_none);

        let region = plan.matching.area;
        scene.painter().region(region, if is_empty { Look::Absent } else { Look::Selected });
        if is_empty {
            let size = if region.h >= LARGE_EMPTY_TEXT_FROM_H { T15 } else { T13 };
            scene.painter().paragraph(
                region.padded(14.0, 10.0),
                self.empty_text,
                size.bold().quiet(),
            );
        } else {
            let captions: Vec<&str> = self.captions.iter().map(String::as_str).collect();
            draw_caption(scene, plan.matching.caption, &captions, Ink::Accent);
        }
        wires::draw(scene, self, &plan, source);

        self.draw_group(scene, &plan.matching);
        if let Some(others) = &plan.others {
            draw_caption(scene, others.caption, &[&self.others_caption], Ink::Quiet);
            self.draw_group(scene, others);
        }
        plan
    }

    /// Draws both groups under one caption, because neither matches.
    fn draw_without_region(&self, scene: &mut Scene, plan: &Plan<'_>, source: Source) {
        let groups = || [&plan.matching].into_iter().chain(&plan.others);
        let last = plan.others.as_ref().unwrap_or(&plan.matching).caption;
        let row = Area { x: plan.matching.caption.x, ..last }.union(last);

        draw_caption(scene, row, &[&self.others_caption], Ink::Quiet);
        wires::draw(scene, self, plan, source);
        for group in groups() {
            self.draw_group(scene, group);
        }
    }

    /// Returns the Pods that matched until the selector changed to one that matches none. Nothing
    /// has happened to them, so in the Labels diagram they keep their places.
    fn deselected(&self) -> Slots<'a> {
        if self.details_endpoints
            || self.board.children(Some(&self.subject.key), Kind::Pod).next().is_some()
        {
            return Vec::new();
        }

        let mut pods: Vec<_> = self.board.children(None, Kind::Pod).collect();
        pods.retain(|pod| pod.former_slot.is_some() && !model!(pod.item, Backend).has_left);
        base::sort::by_key(&mut pods, |pod| pod.former_slot);
        pods.into_iter().map(|pod| Some(&pod.item)).collect()
    }

    /// Returns the matching Pods and the endpoints that aren't Pods, or else the deselected Pods.
    fn matching(&self) -> PodGrid<'a> {
        let mut grid = PodGrid::of_children(self.board, self.subject, self.selector);
        grid.slots.extend(self.deselected());
        let endpoints = slots(self.board, Some(&self.subject.key), &[Kind::Endpoint]);
        grid.slots.extend(
            endpoints.into_iter().filter(|end| end.is_some_and(|end| end.edges.is_empty())),
        );

        // Two Pods stay in place while a third starts or stops.
        if self.details_endpoints && grid.slots.len() == 2 {
            grid.reserve = 3;
        }
        grid
    }

    /// Returns the Pods that don't match, starting with those that used to.
    fn others(&self) -> PodGrid<'a> {
        let mut slots = slots(self.board, None, &[Kind::Pod]);
        let deselected = self.deselected();
        slots.retain(|slot| !deselected.contains(slot));
        base::sort::by_key(&mut slots, |slot| {
            !slot.is_some_and(|pod| model!(pod, Backend).has_left)
        });
        let unsent = unsent(self.board, None, listing("Pod", &self.subject.namespace, ""));
        PodGrid { slots, unsent, ..PodGrid::default() }
    }

    fn draw_group(&self, scene: &mut Scene, group: &Group<'_>) {
        let pills = &group.placement.pills;
        let detail = |(pod, pill): &(&Rc<Item>, Area)| {
            (pod.key.clone(), self.detail(pod, *pill, group.chips.style))
        };
        let details: BTreeMap<String, String> = pills.iter().map(detail).collect();

        let folding = scene.folding;
        group.placement.draw(scene, &|pod| PillStyle {
            look: self.outline(pod),
            detail: details.get(&pod.key).map(String::as_str).filter(|text| !text.is_empty()),
            ..PillStyle::default()
        });
        // Dots show a crowd better than a smaller diagram that is full of names.
        if pills.len() + group.placement.dots.len() > NAMES_MAX && scene.folding == Folding::Dots {
            scene.folding = folding;
        }

        for (pod, pill) in pills {
            scene.cover([pill.x, pill.y, pill.w, pill.h]);
            chips::draw(scene, self.board, pod, *pill, group.chips);
        }
    }

    fn outline(&self, pod: &Item) -> Option<Look> {
        let Model::Backend(backend) = &pod.model else { return None };
        if backend.is_closed
            || backend.is_starting
            || backend.is_failing
            || !backend.mismatch.is_empty()
        {
            return Some(Look::Failed);
        }
        (self.details_endpoints && backend.routed && backend.latest).then_some(Look::Active)
    }

    /// Returns what a ready Pod says in place of its status. Empty if there is nothing to add.
    fn detail(&self, pod: &Item, pill: Area, chips: ChipStyle) -> String {
        let backend = model!(pod, Backend);
        let frame_w = pill_width(pod, pill.h) - width_of(&pod.label, T15.bold());
        let style = if pill.h >= LARGE_PILL_H { T14 } else { T12 };
        let choose = |texts: &[&str]| {
            first_fitting(texts, pill.w - frame_w.max(PILL_FRAME_W_MIN), style).to_owned()
        };

        if backend.is_closed {
            return choose(&[t!("service-label-refused"), t!("service-label-refused-short")]);
        }
        if backend.is_starting {
            return choose(&[t!("service-label-not-listening"), t!("service-label-refused-short")]);
        }
        if pod.state.mark != StatusIcon::Ready {
            return String::new();
        }
        if !backend.mismatch.is_empty() {
            return match chips {
                ChipStyle::None => backend.mismatch.clone(),
                _ => t!("service-label-not-selected").into(),
            };
        }
        if !self.details_endpoints && !pod.state.note.is_empty() {
            return pod.state.note.clone();
        }
        if backend.has_left && self.details_endpoints {
            return choose(&[t!("labels-label-left"), t!("service-label-not-selected")]);
        }
        if !self.details_endpoints {
            // As many of the labels without a chip as fit.
            let labels = chips::without_chip(self.board, pod, chips);
            let lists: Vec<String> =
                (1..=labels.len()).rev().map(|count| labels[..count].join(", ")).collect();
            return choose(&lists.iter().map(String::as_str).collect::<Vec<_>>());
        }
        if !backend.routed {
            return String::new();
        }

        if backend.is_failing {
            let count = backend.failed;
            return choose(&[&t!("lane-failed", count), &t!("service-label-failed", count)]);
        }
        if backend.requests == 0 {
            return backend.address.clone();
        }

        // The IP address distinguishes a Pod from its replacement, so it stays when the port is
        // dropped.
        let address = backend.address.as_str();
        let count = backend.requests;
        let ip = address.rsplit_once(':').map_or(address, |(ip, _)| ip);
        let requests = t!("service-label-requests", count);
        choose(&[
            &format!("{address} · {requests}"),
            &format!("{ip} · {requests}"),
            &format!("{ip} · {count}×"),
            &requests,
        ])
    }
}

/// Draws the first caption that fits, centered.
fn draw_caption(scene: &mut Scene, area: Area, captions: &[&str], color: Ink) {
    let sizes = if area.h >= LARGE_CAPTION_FROM_H { [T18, T14, T12] } else { [T14, T13, T12] };
    let at = area.center();

    for caption in captions {
        for size in sizes {
            if scene.painter().label_if_fits(at, area.w, caption, size.bold().centered().ink(color))
            {
                return;
            }
        }
    }
}
