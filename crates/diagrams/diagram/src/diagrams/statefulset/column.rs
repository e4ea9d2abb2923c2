//! Draws one ordinal of a StatefulSet: its Pod, and below that its PVCs and their PVs.

use std::rc::Rc;

use i18n::t;
use protocol::model::statefulset::{Kept, StatefulSet};
use protocol::{Item, Kind, Model, StatusIcon};

use super::{CLAIM_PITCH, Ordinal, REPLACED_WEIGHT};
use crate::area::Area;
use crate::board::Board;
use crate::diagrams::area::children;
use crate::scene::Scene;
use crate::shapes::{Heading, Look, PANEL_RADIUS, PillStyle, STATUS_PILL_H, pill_width};
use crate::style::{Ink, T12, T13, T14};
use crate::text::width_of;

const PILL_W_MAX: f64 = 280.0;
/// The width at which a deleted Pod shows its status.
const DELETED_W_MIN: f64 = 110.0;
/// Limits the width of a claim, unless its name needs more.
const CLAIM_W_MAX: f64 = 230.0;
const CLAIM_FRAME_W: f64 = 60.0;
const CLAIM_W_MIN: f64 = 104.0;
const VOLUME_W_MAX: f64 = 170.0;
const VOLUME_W_MIN: f64 = 90.0;
/// A PV's width, as a share of its PVC's.
const VOLUME_W_SHARE: f64 = 0.84;
/// The gap between the PVCs in a list.
const LIST_GAP: f64 = 4.0;
/// From this width and height, a column has more padding.
const ROOMY_FROM: f64 = 170.0;
/// From this width, a column has a higher Pod, and a PVC has more padding.
const WIDE_FROM_W: f64 = 150.0;
const NARROW_BELOW_W: f64 = 110.0;
const HOSTNAME_H: f64 = 64.0;
/// The heights of a heading with a larger and a smaller name, and the width of its icon.
const LARGE_HEADING_H: f64 = 40.0;
const HEADING_H: f64 = 36.0;
const HEADING_ICON_W: f64 = 38.0;
/// From these heights, a PVC and a PV have a larger name, and a narrow PVC has a caption.
const LARGE_CLAIM_FROM_H: f64 = 56.0;
const LARGE_VOLUME_FROM_H: f64 = 64.0;
const CAPTION_FROM_H: f64 = 34.0;

const ROOMY_PADDING: f64 = 10.0;
const PADDING: f64 = 5.0;
const WIDE_POD_H_MAX: f64 = 64.0;
const POD_H_MAX: f64 = 46.0;
const PLACEHOLDER_FRAME_W: f64 = 16.0;
const HOSTNAME_TEXT_H: f64 = 44.0;
const GAP: f64 = 6.0;
const WIDE_CLAIM_PADDING: f64 = 12.0;
const VOLUME_PADDING: f64 = 4.0;

/// What a column shows below its Pod.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Detail {
    /// The PVCs side by side, each above its PV.
    Volumes,
    /// Only the PVCs, in a list.
    Claims,
}

/// An ordinal to draw.
pub struct Column<'a> {
    pub board: &'a Board,
    pub set: &'a Item,
    pub model: &'a StatefulSet,
    pub ordinal: &'a Ordinal<'a>,
    pub detail: Detail,
    /// Whether a deleted Pod has space beside its replacement.
    pub shows_replaced: bool,
}

/// The rows of a column, from the top.
struct Rows {
    pod: Area,
    claims: Area,
    volumes: Area,
}

impl Column<'_> {
    /// Draws the column, and returns the area of its Pod.
    pub fn draw(&self, scene: &mut Scene, area: Area) -> Area {
        let is_replaced = self.ordinal.kept.is_some();
        scene.painter().region(area, if is_replaced { Look::Selected } else { Look::Normal });

        // A widened column keeps the sizes of its neighbors.
        let usual_w =
            area.w / if is_replaced && self.shows_replaced { REPLACED_WEIGHT } else { 1.0 };
        let padding =
            if usual_w >= ROOMY_FROM && area.h >= ROOMY_FROM { ROOMY_PADDING } else { PADDING };
        let pod_h_max = if usual_w >= WIDE_FROM_W { WIDE_POD_H_MAX } else { POD_H_MAX };
        // In the narrowest columns, a Pod's status needs nearly the whole width.
        let side_padding = if usual_w >= NARROW_BELOW_W { padding } else { 2.0 };
        let rows = self.rows(area.padded(side_padding, padding), pod_h_max);
        let (deleted, pill) = self.place_pods(rows.pod);

        if self.model.templates == 0 {
            self.draw_name(scene, pill, rows.claims.union(rows.volumes));
        } else if self.detail == Detail::Claims {
            self.draw_claim_list(scene, pill, rows.claims);
        } else {
            self.draw_storage(scene, &rows, pill, deleted);
        }
        self.draw_pods(scene, pill, deleted);
        pill
    }

    fn rows(&self, inner: Area, pod_h_max: f64) -> Rows {
        if self.detail == Detail::Claims {
            let claims_h = CLAIM_PITCH * f64::from(self.model.templates);
            let pod_h = (inner.h - claims_h).min(pod_h_max);
            let (pod, claims) =
                inner.centered(inner.w, pod_h + claims_h).split_top(pod_h, LIST_GAP);
            return Rows { pod, claims, volumes: claims };
        }

        // The shares of the height, and the least that the two wires get together.
        const POD_SHARE: f64 = 0.255;
        const CLAIM_SHARE: f64 = 0.215;
        const VOLUME_SHARE: f64 = 0.34;
        const WIRES_H_MIN: f64 = 12.0;
        const CLAIM_H_MIN: f64 = 24.0;
        const VOLUME_H_MAX: f64 = 120.0;
        /// How the wires' height is divided between the one to the PVC and the one to the PV.
        const CLAIM_WIRE_SHARE: f64 = 0.6;
        const VOLUME_WIRE_SHARE: f64 = 0.4;

        let pod_h = (inner.h * POD_SHARE).clamp(STATUS_PILL_H, pod_h_max);
        let claim_h = (inner.h * CLAIM_SHARE).clamp(CLAIM_H_MIN, pod_h_max);
        let volume_h =
            (inner.h * VOLUME_SHARE).min(inner.h - pod_h - claim_h - WIRES_H_MIN).min(VOLUME_H_MAX);
        let wires_h = inner.h - pod_h - claim_h - volume_h;

        let (pod, rest) = inner.split_top(pod_h, wires_h * CLAIM_WIRE_SHARE);
        let (claims, volumes) = rest.split_top(claim_h, wires_h * VOLUME_WIRE_SHARE);
        Rows { pod, claims, volumes }
    }

    /// Returns the areas of the deleted Pod, if it's shown beside its replacement, and of the Pod.
    fn place_pods(&self, row: Area) -> (Option<Area>, Area) {
        const ARROW_SHARE: f64 = 0.11;
        const ARROW_W_MIN: f64 = 24.0;
        const ARROW_W_MAX: f64 = 52.0;
        const DELETED_SHARE_MIN: f64 = 0.4;
        const KNOB_W: f64 = 28.0;
        const KNOB_FROM_W: f64 = 132.0;

        if !self.shows_replaced || self.ordinal.kept.is_none() {
            return (None, row.centered(PILL_W_MAX, row.h));
        }

        let arrow_w = (row.w * ARROW_SHARE).clamp(ARROW_W_MIN, ARROW_W_MAX);
        let pair = row.centered(2.0 * PILL_W_MAX + arrow_w, row.h);
        let pods_w = pair.w - arrow_w;

        // The deleted Pod shrinks to its mark before its replacement loses its knob.
        let named_w = self.ordinal.deleted_pod.map_or(0.0, |pod| pill_width(pod, row.h) - KNOB_W);
        let deleted_w = named_w.max(DELETED_W_MIN).max(pods_w * DELETED_SHARE_MIN);
        let has_space = pods_w - deleted_w >= (named_w + KNOB_W).max(KNOB_FROM_W);
        let (deleted, pill) = pair.split_left(if has_space { deleted_w } else { row.h }, arrow_w);
        (Some(deleted), pill)
    }

    fn draw_pods(&self, scene: &mut Scene, pill: Area, deleted: Option<Area>) {
        let ordinal = self.ordinal;
        if let Some((pod, area)) = ordinal.deleted_pod.zip(deleted) {
            if area.w > area.h {
                scene.pod(pod, area, PillStyle::default())
            } else {
                scene.pod_mark(pod, area)
            }
            let y = area.center_y();
            scene.painter().bold_arrow((area.right() + 7.0, y), (pill.x - 3.0, y), Look::Active);
        }

        // Without a place of its own, a deleted Pod is drawn until its replacement exists.
        let pod = if deleted.is_some() { ordinal.pod } else { ordinal.pod.or(ordinal.deleted_pod) };
        let captions = match pod {
            Some(pod) => return scene.pod(pod, pill, PillStyle::default()),
            None if ordinal.is_desired => self.waiting_captions(),
            None => vec![t!("statefulset-label-removed", name = self.pod_name())],
        };
        let caption =
            captions.into_iter().find(|text| width_of(text, T13) <= pill.w - PLACEHOLDER_FRAME_W);
        scene.painter().placeholder(pill, &caption.unwrap_or_else(|| self.pod_name()));
    }

    /// Returns the captions for a Pod that doesn't exist yet, longest first. They name the first
    /// earlier Pod that isn't ready, if the controller waits for it.
    fn waiting_captions(&self) -> Vec<String> {
        let earlier_ordinals = i64::from(self.model.first)..self.ordinal.number;
        let unready = children(self.board, Some(&self.set.key), Kind::Pod)
            .filter(|pod| matches!(pod.model, Model::Replica(_)))
            .filter(|pod| earlier_ordinals.contains(&pod.rank))
            .filter(|pod| pod.state.mark != StatusIcon::Ready)
            .min_by_key(|pod| pod.rank);

        match unready {
            Some(pod) if !self.model.parallel && !self.board.hides_causes => {
                let earlier = pod.name.as_str();
                vec![
                    t!("statefulset-label-waits", name = self.pod_name(), earlier),
                    t!("statefulset-label-after", earlier),
                ]
            }
            _ => vec![t!("drawing-pod-not-created").to_owned()],
        }
    }

    fn pod_name(&self) -> String {
        format!("{}-{}", self.set.name, self.ordinal.number)
    }

    /// Returns the look of the PVCs and PVs: indigo while they pass from one Pod to the next.
    fn storage_look(&self) -> Look {
        match self.ordinal.kept {
            Some(Kept::Volumes | Kept::Data) => Look::Active,
            _ => Look::Normal,
        }
    }

    /// Returns the look of a wire from the Pod.
    fn wire_look(&self) -> Look {
        if self.ordinal.pod.is_some() { self.storage_look() } else { Look::Absent }
    }

    /// Draws the Pod's name on the network, which is all that it keeps if it has no PVCs.
    fn draw_name(&self, scene: &mut Scene, pill: Area, below: Area) {
        if self.detail == Detail::Claims {
            return;
        }
        let name = format!("{}{}", self.pod_name(), self.model.domain);
        let caption = if self.model.domain.is_empty() {
            t!("statefulset-label-hostname")
        } else {
            t!("statefulset-label-dns-name")
        };

        let area = Area { x: pill.x, w: pill.w, ..below }.centered(pill.w, HOSTNAME_H);
        let painter = scene.painter();
        let x = area.center_x();
        painter.wire(&[(x, pill.bottom()), (x, area.y)], self.wire_look());
        let look = if self.ordinal.pod.is_some() { Look::Normal } else { Look::Absent };
        painter.inner_box(area, look);
        painter.shows_of(area, &self.set.key, "spec.serviceName");
        let text = area.inset(GAP).centered(area.w, HOSTNAME_TEXT_H);
        painter.stacked_heading(text, Heading { glyph: "", caption, name: &name });
    }

    fn draw_claim_list(&self, scene: &mut Scene, pill: Area, area: Area) {
        let list = Area { x: pill.x, w: pill.w, ..area };
        let rows = list.rows(&vec![1.0; self.model.templates as usize], LIST_GAP);
        for (claim, row) in self.ordinal.claims.iter().zip(rows) {
            self.draw_claim(scene, claim, row);
        }
    }

    fn draw_storage(&self, scene: &mut Scene, rows: &Rows, pill: Area, deleted: Option<Area>) {
        let templates = self.model.templates as usize;
        let pods = deleted.map_or(pill, |deleted| deleted.union(pill));
        let all_w = match deleted {
            Some(_) if templates == 1 => (pods.w * 0.5).clamp(CLAIM_W_MIN, CLAIM_W_MAX),
            _ => {
                let claims = self.ordinal.claims.iter();
                let widths = claims.map(|claim| width_of(&claim.label, T13.bold()) + CLAIM_FRAME_W);
                widths.fold(CLAIM_W_MAX, f64::max) * templates as f64
            }
        };
        let claims = rows.claims.centered(all_w, rows.claims.h).columns(&vec![1.0; templates], GAP);

        for (position, area) in claims.iter().enumerate() {
            let Some(claim) = self.ordinal.claims.get(position) else {
                let painter = scene.painter();
                painter.panel(*area, Look::Absent);
                let center = area.center();
                let text = t!("statefulset-label-no-claim");
                painter.label_if_fits(center, area.w, text, T12.quiet().centered());
                continue;
            };

            scene.painter().wire(&route(pill, *area), self.wire_look());
            if let Some(deleted) = deleted
                && self.storage_look() == Look::Active
            {
                scene.painter().wire(&route(deleted, *area), Look::Absent);
            }

            let below = Area { x: area.x, w: area.w, ..rows.volumes };
            let volume = below
                .centered((area.w * VOLUME_W_SHARE).clamp(VOLUME_W_MIN, VOLUME_W_MAX), below.h);
            self.draw_volume(scene, claim, *area, volume);
            self.draw_claim(scene, claim, *area);

            if position + 1 == templates {
                let (_, beside) = rows.volumes.split_left(volume.right() - rows.volumes.x, GAP);
                self.draw_kept(scene, beside);
            }
        }
    }

    /// Says what the replacement gets, if there is space for it.
    fn draw_kept(&self, scene: &mut Scene, area: Area) {
        let text = match self.ordinal.kept {
            Some(Kept::Data) => t!("statefulset-label-same-data"),
            Some(Kept::Volumes) => t!("statefulset-label-same-volume"),
            _ => return,
        };

        // These widths break the text into two even lines.
        const LARGE_W: f64 = 92.0;
        const SMALL_W: f64 = 78.0;
        const W_MIN: f64 = 66.0;
        const H_MIN: f64 = 50.0;
        let (w, size) = if area.w >= LARGE_W { (LARGE_W, T14) } else { (area.w.min(SMALL_W), T12) };
        if area.w >= W_MIN && area.h >= H_MIN {
            scene.painter().paragraph(Area { w, ..area }, text, size.bold().ink(Ink::Accent));
        }
    }

    fn draw_claim(&self, scene: &mut Scene, claim: &Rc<Item>, area: Area) {
        let is_retained = !self.ordinal.is_desired && self.ordinal.pod.is_none();
        let look = match Look::of_problem(claim.state.mark) {
            Look::Normal => self.storage_look(),
            problem => problem,
        };

        scene.object(claim, area, PANEL_RADIUS, &mut |painter, area| {
            painter.panel(area, look);
            painter.shows_of(area, &self.set.key, "spec.volumeClaimTemplates");

            let text = area.inset(if area.w >= WIDE_FROM_W { WIDE_CLAIM_PADDING } else { PADDING });
            let heading_h = if area.h >= LARGE_CLAIM_FROM_H { LARGE_HEADING_H } else { HEADING_H };
            let text = text.padded(0.0, 1.0).centered(text.w, heading_h);
            let caption = if is_retained {
                t!("statefulset-label-retained")
            } else if width_of("PersistentVolumeClaim", T12) <= text.w - HEADING_ICON_W {
                "PersistentVolumeClaim"
            } else {
                "PVC"
            };

            let heading = Heading { glyph: "k-claim", caption, name: &claim.label };
            if heading.width(0.0) + 4.0 <= text.w {
                painter.heading(text, heading);
            } else {
                let caption = if text.h >= CAPTION_FROM_H { caption } else { "" };
                painter.stacked_heading(text, Heading { glyph: "", caption, ..heading });
            }
        });
    }

    /// Draws a PVC's PV, or in its place the reason that it has none.
    fn draw_volume(&self, scene: &mut Scene, claim: &Item, claim_area: Area, area: Area) {
        let x = area.center_x();
        let wire = [(x, claim_area.bottom()), (x, area.y)];
        let Some(volume) = children(self.board, Some(&claim.key), Kind::Volume).next() else {
            let painter = scene.painter();
            painter.wire(&wire, Look::Absent);
            let side = painter.cylinder(area, Look::Absent);

            let look = Look::of_problem(claim.state.mark);
            let style = T12.bold().ink(look.ink());
            return painter.paragraph(side.inset(VOLUME_PADDING), &claim.state.word, style);
        };

        scene.painter().wire(&wire, self.storage_look());
        scene.object(volume, area, PANEL_RADIUS, &mut |painter, area| {
            let side = painter.cylinder(area, self.storage_look()).inset(VOLUME_PADDING);
            let caption = if side.h < HEADING_H {
                ""
            } else if width_of("PersistentVolume", T12) <= side.w {
                "PersistentVolume"
            } else {
                "PV"
            };
            let text = side.centered(
                side.w,
                if side.h >= LARGE_VOLUME_FROM_H { LARGE_HEADING_H } else { HEADING_H },
            );
            painter.stacked_heading(text, Heading { glyph: "", caption, name: &volume.label });
        });
    }
}

/// Returns the wire from a Pod to a PVC: straight down if possible, or else into the PVC's side.
fn route(pill: Area, claim: Area) -> Vec<(f64, f64)> {
    const CORNER: f64 = 14.0;
    let x = pill.center_x();
    let top = pill.bottom();
    let y = claim.center_y();

    if x > claim.right() + CORNER {
        return vec![(x, top), (x, y), (claim.right(), y)];
    }
    if x < claim.x - CORNER {
        return vec![(x, top), (x, y), (claim.x, y)];
    }
    let x = x.min(claim.right() - CORNER).max(claim.x + CORNER);
    vec![(x, top), (x, claim.y)]
}
