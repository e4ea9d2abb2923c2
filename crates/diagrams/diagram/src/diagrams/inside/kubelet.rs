//! A kubelet: the steps that start a Pod, and its probes.

mod api_side;
mod columns;
mod pods;
mod probes;
mod steps;

use std::rc::Rc;

use i18n::t;
use protocol::model::inside::kubelet::{Kubelet, OpenPod, Part};
use protocol::{HandleKind, Item, Kind, Model, View};

use super::Frame;
use crate::area::Area;
use crate::board::Board;
use crate::diagrams::area::children;
use crate::scene::{Scene, Size};
use crate::shapes::{COMPONENT_RADIUS, Control, Look};
use crate::style::{Ink, T12, T13, T14, T15, T18, TextStyle};
use crate::text::width_of;
use columns::Column;

/// The steps in which a decision plays. What has happened before it is only context.
const STEP_CURRENT: usize = 0;
const STEP_CREATED: usize = 2;
const STEP_STATUS: usize = 4;

/// From this height, the API server below the node has space to name an assigned Pod.
const ASSIGNED_POD_FROM_H: f64 = 340.0;

/// From this height, a stacked diagram has a row for the probes.
const PROBE_ROW_FROM_H: f64 = 420.0;
const PROBE_ROW_H: f64 = 96.0;
/// The probes' share of that row, beside a second Pod.
const PROBES_SHARE: f64 = 0.52;
/// From this width of the node, the probes are beside the steps.
const SIDE_FROM_W: f64 = 420.0;
/// The width that they then have: in a roomy pane, beside one container, and beside several.
const ROOMY_SIDE_W: f64 = 176.0;
const SIDE_W: f64 = 156.0;
const TIGHT_SIDE_W: f64 = 118.0;
/// The kubelet's share of the node's height, beside the API server and above it.
const STEEL_SHARE: f64 = 0.44;
const STACKED_STEEL_SHARE: f64 = 0.45;
const TITLE_PADDING: f64 = 13.0;
/// The height of the API server below the node, from the highest pane to the lowest, and its gaps.
const TALL_API_H: f64 = 110.0;
const API_H: f64 = 80.0;
const LOW_API_H: f64 = 64.0;
const TALL_API_GAP: f64 = 20.0;
const API_GAP: f64 = 12.0;
/// The least heights for the Plug button and for the node's name.
const PLUG_FROM_H: f64 = 34.0;
const NODE_NAME_FROM_H: f64 = 16.0;

const SIDE_GAP: f64 = 6.0;
const PROBE_ROW_GAP: f64 = 4.0;
const PROBE_ARROW_W: f64 = 26.0;
const PROBE_CAPTION_H: f64 = 18.0;
const STOPPED_TITLE_H: f64 = 26.0;

/// The sizes that depend on whether the pane is roomy.
struct Metrics {
    /// The width of the API server, and its distance from the node.
    api_w: f64,
    api_gap: f64,
    padding: f64,
    /// The space beside the columns of the steps.
    columns_margin: f64,
    title_y: f64,
    title_h: f64,
    title_style: TextStyle,
}

const ROOMY: Metrics = Metrics {
    api_w: 164.0,
    api_gap: 54.0,
    padding: 8.0,
    columns_margin: 20.0,
    title_y: 19.0,
    title_h: 30.0,
    title_style: T18,
};
const TIGHT: Metrics = Metrics {
    api_w: 108.0,
    api_gap: 20.0,
    padding: 5.0,
    columns_margin: 5.0,
    title_y: 14.0,
    title_h: 23.0,
    title_style: T14,
};

/// A kubelet's items, and how much space there is for them.
struct Drawing<'a> {
    board: &'a Board,
    item: &'a Rc<Item>,
    kubelet: &'a Kubelet,
    first: Option<(&'a Rc<Item>, &'a OpenPod)>,
    second: Option<(&'a Rc<Item>, &'a OpenPod)>,
    /// The panel of the probes.
    probes: Option<&'a Rc<Item>>,
    /// Whether there is space for large text and secondary labels.
    is_roomy: bool,
}

/// The areas of the node, from top to bottom.
struct Bands {
    steel: Area,
    /// The gap that the arrows cross.
    arrows: Area,
    pods: Area,
    captions: Area,
}

/// Lays out the diagram.
pub fn layout(board: &Board, size: Size) -> Scene {
    let mut scene = Scene::default();
    let frame = Frame::new(&mut scene, View::Kubelet, board, size);

    match Drawing::new(board, frame.body) {
        Some(drawing) if frame.is_narrow() => drawing.draw_stacked(&mut scene, &frame),
        Some(drawing) => drawing.draw_in_a_row(&mut scene, &frame),
        None => scene.painter().region(frame.body, Look::Absent),
    }
    frame.finish(scene)
}

fn part_of(item: &Item) -> Option<&Part> {
    let Model::Kubelet(part) = &item.model else { return None };
    Some(part)
}

impl Bands {
    fn new(area: Area, steel_share: f64) -> Bands {
        const CAPTIONS_FROM_H: f64 = 190.0;
        const CAPTION_H: f64 = 22.0;
        const STEEL_H_MAX: f64 = 150.0;
        const ARROWS_SHARE: f64 = 0.1;
        const ARROWS_H_MAX: f64 = 36.0;
        const PODS_H_MAX: f64 = 140.0;

        let caption_h = if area.h >= CAPTIONS_FROM_H { CAPTION_H } else { 0.0 };
        let (steel, rest) = area.split_top((area.h * steel_share).min(STEEL_H_MAX), 0.0);
        let (arrows, rest) = rest.split_top((area.h * ARROWS_SHARE).min(ARROWS_H_MAX), 0.0);
        let (pods, rest) = rest.split_top((rest.h - caption_h).min(PODS_H_MAX), 2.0);
        Bands { steel, arrows, pods, captions: Area { h: caption_h, ..rest } }
    }
}

impl<'a> Drawing<'a> {
    fn new(board: &'a Board, body: Area) -> Option<Drawing<'a>> {
        let item = &board.root(Kind::Kubelet)?.item;
        let Part::Kubelet(kubelet) = part_of(item)? else { return None };

        let opened = |is_first: bool| {
            children(board, None, Kind::Pod).find_map(|item| match part_of(item)? {
                Part::Pod(pod) if pod.is_first == is_first => Some((item, pod)),
                _ => None,
            })
        };
        let mut parts = children(board, Some(&item.key), Kind::Object);
        let probes = parts.find(|item| matches!(part_of(item), Some(Part::Probes { .. })));

        let is_roomy = body.is_roomy();
        let first = opened(true);
        let second = opened(false);
        Some(Drawing { board, item, kubelet, first, second, probes, is_roomy })
    }

    fn metrics(&self) -> Metrics {
        if self.is_roomy { ROOMY } else { TIGHT }
    }

    fn draw_in_a_row(&self, scene: &mut Scene, frame: &Frame<'_>) {
        let Metrics { api_w, api_gap, padding, columns_margin, .. } = self.metrics();
        let (api, tray) = frame.body.split_left(api_w, api_gap);
        let bands = Bands::new(tray.padded(padding, padding), STEEL_SHARE);

        scene.painter().region(tray, Look::Normal);
        frame.beam(scene, bands.steel);

        let has_side = self.probes.is_some() || self.second.is_some();
        let has_one_container = columns::arrange(self, bands.pods).len() <= columns::FIXED + 1;
        let side_w = if !has_side || tray.w < SIDE_FROM_W {
            0.0
        } else if self.is_roomy {
            ROOMY_SIDE_W
        } else if has_one_container {
            SIDE_W
        } else {
            TIGHT_SIDE_W
        };
        let (side, main) =
            bands.pods.split_right(side_w, if side_w > 0.0 { SIDE_GAP } else { 0.0 });
        let columns = columns::arrange(self, main.inset(columns_margin));

        self.draw_component(scene, frame, bands.steel, main.w);
        self.draw_node_name(scene, &bands, &columns);

        // Without a second Pod, the first reaches under its own probes.
        let is_probed = side_w > 0.0 && self.second.is_none();
        let outline = if is_probed { bands.pods } else { main };
        let probed = self.draw_steps(scene, &bands, outline, &columns);

        if side_w > 0.0 {
            let panel = Area { x: side.x, w: side.w, ..bands.steel }.padded(SIDE_GAP, SIDE_GAP);
            probes::draw_panel(scene, self, panel);

            let second = pods::draw_second(scene, self, side, bands.captions);
            let target =
                second.or(probed).filter(|container| container.right() > side.center_x() + 12.0);
            let end = target.map_or(bands.pods.y, |container| container.y);
            let arrows = Area { x: side.x, w: side.w, ..bands.arrows };
            probes::draw_arrows(scene.painter(), self, arrows, end);
        }
        api_side::draw_column(scene, self, api, bands.steel);
    }

    fn draw_stacked(&self, scene: &mut Scene, frame: &Frame<'_>) {
        let is_tall = frame.body.h >= PROBE_ROW_FROM_H;
        let (api_h, gap) = if is_tall {
            (TALL_API_H, TALL_API_GAP)
        } else if frame.body.h >= ASSIGNED_POD_FROM_H {
            (API_H, API_GAP)
        } else {
            (LOW_API_H, API_GAP)
        };
        let (api, tray) = frame.body.split_bottom(api_h, gap);

        let mut inside = tray.padded(TIGHT.padding, TIGHT.padding);
        scene.painter().region(tray, Look::Normal);
        if is_tall && (self.probes.is_some() || self.second.is_some()) {
            let (row, above) = inside.split_bottom(PROBE_ROW_H, PROBE_ROW_GAP);
            self.draw_probe_row(scene, row);
            inside = above;
        } else if frame.body.h >= ASSIGNED_POD_FROM_H && self.second.is_none() {
            inside = probes::draw_strip(scene, self, inside);
        }

        let bands = Bands::new(inside, STACKED_STEEL_SHARE);
        let columns = columns::arrange(self, bands.pods.inset(TIGHT.columns_margin));
        frame.beam(scene, bands.steel);
        self.draw_component(scene, frame, bands.steel, bands.steel.w);
        self.draw_steps(scene, &bands, bands.pods, &columns);
        api_side::draw_row(scene, self, api, tray.bottom());
    }

    fn draw_probe_row(&self, scene: &mut Scene, row: Area) {
        let (panel, pod) = match self.second {
            Some(_) => row.split_left(row.w * PROBES_SHARE, PROBE_ARROW_W),
            None => (row, row),
        };
        if self.probes.is_some() {
            scene.painter().component_body(panel, true);
            probes::draw_panel(scene, self, panel.padded(PROBE_ROW_GAP, PROBE_ROW_GAP));
        }

        let (captions, pod) = pod.split_bottom(PROBE_CAPTION_H, 0.0);
        if let Some(container) = pods::draw_second(scene, self, pod, captions)
            && self.probes.is_some()
        {
            let y = container.center_y();
            scene.painter().arrow(&[(panel.right(), y), (container.x, y)], Look::Normal);
        }
    }

    /// Draws the kubelet's body with its title, which has `title_w` at most.
    fn draw_component(&self, scene: &mut Scene, frame: &Frame<'_>, area: Area, title_w: f64) {
        let is_running = self.kubelet.is_running;
        scene.object(self.item, area, COMPONENT_RADIUS, &mut |painter, local| {
            painter.component_body(local, is_running);

            let Metrics { title_y: y, title_style: size, .. } = self.metrics();
            let (ink, quiet) = if is_running {
                (Ink::OnSteel, Ink::OnSteelQuiet)
            } else {
                (Ink::Normal, Ink::Failed)
            };
            let style = size.bold().ink(ink);
            let width = if is_running { title_w } else { local.w } - 24.0;
            painter.label((TITLE_PADDING, y), width, &self.item.label, style);

            let name_w = width_of(&self.item.label, style) + 6.0;
            let style = size.bold_if(!is_running).ink(quiet);
            painter.name((TITLE_PADDING + name_w, y), width - name_w, &self.item.state.word, style);
        });

        if !is_running {
            self.draw_stopped(
                scene,
                frame,
                area.below(area.y + STOPPED_TITLE_H).padded(TITLE_PADDING, 2.0),
            );
        }
    }

    fn draw_stopped(&self, scene: &mut Scene, frame: &Frame<'_>, area: Area) {
        let plug = match self.item.handle(HandleKind::Plug) {
            Some(handle) => {
                Control::Button { label: t!("kubelet-label-power-on"), handle: Some(handle) }
            }
            None => Control::Button { label: t!("inside-plug"), handle: frame.plug_handle() },
        };
        let (button, text) = area.split_right(plug.width(), 12.0);
        if area.h >= PLUG_FROM_H {
            scene.painter().control(button, &plug);
        }
        let style = if self.is_roomy { T15.quiet() } else { T12.quiet() };
        scene.painter().paragraph(text, &self.item.state.note, style);
    }

    /// Names the node left of the first arrow, if there is space. The strip names it too.
    fn draw_node_name(&self, scene: &mut Scene, bands: &Bands, columns: &[Column<'_>]) {
        let area = bands.arrows;
        let right = columns.first().map_or(area.right(), |column| column.area.center_x());
        let at = (area.x + 2.0, area.center_y());
        if area.h >= NODE_NAME_FROM_H {
            let w = right - at.0 - 6.0;
            scene.painter().label_if_fits(at, w, &self.kubelet.node, T13.bold().quiet());
        }
    }

    /// Draws the steps above the first Pod. Returns the area of its last container, if that is the
    /// probed one.
    fn draw_steps(
        &self,
        scene: &mut Scene,
        bands: &Bands,
        outline: Area,
        columns: &[Column<'_>],
    ) -> Option<Area> {
        if self.kubelet.is_running {
            let title_h = self.metrics().title_h;
            steps::draw(scene, self, bands.steel.below(bands.steel.y + title_h), columns);
        }
        pods::draw_first(scene, self, bands, outline, columns)
    }
}
