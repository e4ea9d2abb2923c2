//! The objects of a namespace that has no space for wires: tiles above a grid of workloads, each
//! below its Service. What doesn't fit is counted.

use std::rc::Rc;

use i18n::t;
use protocol::model::namespace::NamespaceContents;
use protocol::{Item, Kind, Overflow};

use crate::area::{Area, count_fitting};
use crate::board::Board;
use crate::diagrams::area::{children, model};
use crate::diagrams::fitting::{Slots, cut};
use crate::diagrams::header::Header;
use crate::diagrams::overflow::{count_of, hide, more_rows};
use crate::diagrams::overview::cards::{self, TILE_H};
use crate::diagrams::overview::outside::{Frame, HIGH_ROW_H, LOW_ROW_H, Outside};
use crate::diagrams::overview::{PADDING, body_of};
use crate::diagrams::severity;
use crate::scene::Scene;
use crate::shapes::Look;
use crate::style::T13;
use crate::text::width_of;

const GAP: f64 = 8.0;
/// From this height of the diagram, the row of other namespaces has two lines.
const HIGH_ROW_FROM_H: f64 = 340.0;
/// How far a narrow pane may scroll to make space for the Ingress controller.
const SCROLL_H_MAX: f64 = 26.0;
const TILE_W_MIN: f64 = 108.0;
const TILE_W_MAX: f64 = 230.0;
/// The most width that a tile demands for its name, and what it needs besides that.
const TILE_NAMED_W_MAX: f64 = 160.0;
const TILE_FRAME_W: f64 = 40.0;
const TILE_KINDS: [Kind; 7] = [
    Kind::Ingress,
    Kind::Claim,
    Kind::Quota,
    Kind::Service,
    Kind::Object,
    Kind::ConfigMap,
    Kind::Secret,
];

/// The minimum size of a workload with its Service.
const WORKLOAD_W_MIN: f64 = 120.0;
const WORKLOAD_H_MIN: f64 = 78.0;
/// The further height that a row of workloads keeps before tiles get a second row.
const WORKLOAD_SPARE_H: f64 = 30.0;
/// The kinds of workloads. The Pods without one are a `Cell`.
const WORKLOAD_KINDS: [Kind; 6] =
    [Kind::Deployment, Kind::StatefulSet, Kind::DaemonSet, Kind::CronJob, Kind::Job, Kind::Cell];

const SERVICE_W_MAX: f64 = 210.0;

/// The heights inside a workload's cell that is at least `from_h` high.
struct Heights {
    from_h: f64,
    service: f64,
    wire: f64,
    title: f64,
}

/// The heights of cells, largest first.
const HEIGHTS: [Heights; 4] = [
    Heights { from_h: 230.0, service: 48.0, wire: 22.0, title: 52.0 },
    Heights { from_h: 140.0, service: 38.0, wire: 12.0, title: 40.0 },
    Heights { from_h: 100.0, service: 24.0, wire: 6.0, title: 25.0 },
    Heights { from_h: 0.0, service: 23.0, wire: 4.0, title: 24.0 },
];

/// The objects of the namespace in focus.
struct Objects<'a> {
    board: &'a Board,
    namespace: &'a Rc<Item>,
    contents: &'a NamespaceContents,
    workloads: Slots<'a>,
    /// The objects other than workloads, their Pods and their Services.
    tiles: Slots<'a>,
}

/// Where the ConfigMaps and Secrets that aren't drawn are counted.
#[derive(Clone, Copy, PartialEq)]
enum ConfigCount {
    Buttons,
    Caption,
}

/// The division of the diagram, with the plan for the namespace's region.
struct Arrangement<'a> {
    outside: Outside<'a>,
    frame: Frame,
    plan: Plan<'a>,
}

/// The positions of the objects in the region, and the counts of those that have none.
struct Plan<'a> {
    tiles: Vec<(&'a Rc<Item>, Area)>,
    workloads: Vec<WorkloadCell<'a>>,
    /// The space of all workloads together.
    body: Area,
    hidden: Vec<Overflow>,
    /// The counts that get no button.
    caption_counts: Vec<Overflow>,
}

/// The positions of a workload and its Service.
struct WorkloadCell<'a> {
    workload: &'a Rc<Item>,
    service: Option<&'a Rc<Item>>,
    service_row: Area,
    card: Area,
    title_h: f64,
}

/// Draws the namespace of a header, and what is outside it. Returns the bottom y.
pub fn draw(
    scene: &mut Scene,
    board: &Board,
    contents: &NamespaceContents,
    header: Header<'_>,
    area: Area,
) -> f64 {
    let objects = Objects::of(board, header.item, contents);
    let mut arrangement = objects.arrange(&header, area, ConfigCount::Buttons);
    let mut caption = header.kind.to_owned();

    // Buttons for ConfigMaps and Secrets must not displace an object or make the diagram scroll.
    if arrangement.plan.hidden.iter().any(|count| is_config(count) && count.hidden > 0) {
        let plain = objects.arrange(&header, area, ConfigCount::Caption);
        if plain.frame.area.bottom() < arrangement.frame.area.bottom()
            || plain.item_count(board) > arrangement.item_count(board)
        {
            let hidden: u32 = plain.plan.caption_counts.iter().map(|count| count.hidden).sum();
            if hidden > 0 {
                caption = format!("{caption} · {}", t!("drawing-overflow", hidden));
            }

            // The longer caption can make the header wrap.
            let captioned = Header { kind: &caption, ..header.clone() };
            arrangement = objects.arrange(&captioned, area, ConfigCount::Caption);
        }
    }

    let Arrangement { outside, frame, plan } = arrangement;
    scene.painter().region(frame.region, Look::Active);
    Header { kind: &caption, ..header }.draw_flat(scene, board, frame.region);
    plan.draw(scene, board);
    outside.draw(scene, frame, area.y);
    outside.draw_entrance_wires(scene, frame, contents.wires.as_deref().unwrap_or_default());
    frame.area.bottom()
}

impl Arrangement<'_> {
    /// Returns the number of objects that get a position, apart from those of other namespaces.
    fn item_count(&self, board: &Board) -> usize {
        let in_cells = self.plan.workloads.iter().map(|cell| {
            let pods = cards::shown_pod_count(board, cell.workload, cell.card, cell.title_h);
            1 + usize::from(cell.service.is_some()) + pods
        });
        self.outside.items().count() + self.plan.tiles.len() + in_cells.sum::<usize>()
    }
}

impl<'a> Objects<'a> {
    fn of(
        board: &'a Board,
        namespace: &'a Rc<Item>,
        contents: &'a NamespaceContents,
    ) -> Objects<'a> {
        let of_kinds = |kinds: &[Kind]| -> Slots<'a> {
            let items = kinds.iter().flat_map(|kind| children(board, Some(&namespace.key), *kind));
            items.map(Some).collect()
        };

        let workloads = of_kinds(&WORKLOAD_KINDS);
        let services =
            workloads.iter().flatten().filter_map(|workload| service_of(board, workload));
        let attached: base::BTreeSet<&str> = services.map(|service| service.key.as_str()).collect();
        let mut tiles = of_kinds(&TILE_KINDS);
        tiles.retain(|tile| tile.is_some_and(|tile| !attached.contains(tile.key.as_str())));
        Objects { board, namespace, contents, workloads, tiles }
    }

    /// Divides the diagram with the lowest row of other namespaces that is needed to avoid
    /// scrolling.
    fn arrange(
        &self,
        header: &Header<'_>,
        area: Area,
        config_count: ConfigCount,
    ) -> Arrangement<'a> {
        let divide = |outside: &Outside<'_>, area: Area, row_h: f64| {
            let region = outside.frame(area, row_h, false).region;
            let (bottom, plan) = self.fit(body_of(region, self.board, header), config_count);
            let area = area.at_least(area.h + bottom + PADDING - region.bottom());
            (outside.frame(area, row_h, false), plan)
        };

        let row_h = if area.h < HIGH_ROW_FROM_H { LOW_ROW_H } else { HIGH_ROW_H };
        let outside = Outside::unwired(self.board, self.namespace);
        let (mut frame, mut plan) = divide(&outside, area, row_h);
        if frame.area.h >= area.h + 1.0 {
            (frame, plan) = divide(&outside, area, LOW_ROW_H);
        }

        // The Ingress controller is only drawn if that adds nothing to the "+N more" buttons.
        let entered = Outside::with_entrance(self.board, self.namespace);
        if entered.controller.is_some() {
            // It's worth some scrolling only if the diagram is then complete.
            let is_complete = plan.hidden.iter().all(|count| count.hidden == 0);
            let scroll_h = if area.is_narrow() && is_complete { SCROLL_H_MAX } else { 0.0 };
            let tallest = area.at_least(area.h + scroll_h);
            let fitting = [(area, row_h), (area, LOW_ROW_H), (tallest, LOW_ROW_H)]
                .into_iter()
                .map(|(area, row_h)| divide(&entered, area, row_h))
                .find(|(frame, other)| {
                    frame.area.h < tallest.h + 1.0 && other.hidden == plan.hidden
                });
            if let Some((frame, plan)) = fitting {
                return Arrangement { outside: entered, frame, plan };
            }
        }
        Arrangement { outside, frame, plan }
    }

    /// Plans the objects with space for their "+N more" buttons. Also returns the bottom y, which
    /// is below the area if that is too low.
    fn fit(&self, area: Area, config_count: ConfigCount) -> (f64, Plan<'a>) {
        let mut buttons_h = 0.0;
        loop {
            let plan = self.plan(Area { h: area.h - buttons_h, ..area }, config_count);
            let edges = [area.x, area.right()];
            let needed_h = more_rows(&mut Scene::default(), plan.hidden.clone(), edges, 0.0);
            if needed_h <= buttons_h {
                return (plan.body.bottom() + buttons_h, plan);
            }
            buttons_h = needed_h;
        }
    }

    fn plan(&self, area: Area, config_count: ConfigCount) -> Plan<'a> {
        let mut hidden = super::unsent(self.contents);

        // Tiles get the height that the smallest workloads leave, but at least one row.
        let columns = count_fitting(area.w, WORKLOAD_W_MIN, GAP).max(1);
        let workloads_h = self.workloads.len().div_ceil(columns).max(1) as f64
            * (WORKLOAD_H_MIN + WORKLOAD_SPARE_H);
        let tiles_area = Area { h: area.h - workloads_h, ..area };
        let tiles = self.place_tiles(tiles_area, &mut hidden);

        let above = tiles.iter().map(|(_, area)| *area);
        let top = above.map(|area| area.bottom() + GAP).fold(area.y, f64::max);
        let body = area.below(top).at_least(WORKLOAD_H_MIN);
        let workloads = self.place_workloads(body, columns, &mut hidden);

        let has_button =
            |count: &Overflow| config_count == ConfigCount::Buttons || !is_config(count);
        let (hidden, caption_counts) = hidden.into_iter().partition(has_button);
        Plan { tiles, workloads, body, hidden, caption_counts }
    }

    fn place_tiles(&self, area: Area, hidden: &mut Vec<Overflow>) -> Vec<(&'a Rc<Item>, Area)> {
        let mut tiles = self.tiles.clone();
        let widths =
            tiles.iter().flatten().map(|tile| width_of(&tile.label, T13.bold()) + TILE_FRAME_W);
        let w_min = widths.fold(TILE_W_MIN, f64::max).min(TILE_NAMED_W_MAX);
        let columns = count_fitting(area.w, w_min, GAP).clamp(1, tiles.len().max(1));
        let rows = count_fitting(area.h, TILE_H, GAP).max(1);

        // Failing tiles come first, and then custom resources.
        let priority = |tile: &Item| 2 * severity(tile) + u8::from(tile.kind == Kind::Object);
        for tile in cut(&mut tiles, rows * columns, &priority) {
            count_hidden(hidden, tile);
        }

        let w = ((area.w + GAP) / columns as f64 - GAP).min(TILE_W_MAX);
        let first =
            Area { w, h: TILE_H, ..area.split_right(columns as f64 * (w + GAP) - GAP, 0.0).0 };
        let place = |(index, tile): (usize, &'a Rc<Item>)| {
            let column = (index % columns) as f64;
            let row = (index / columns) as f64;
            (tile, first.moved(column * (w + GAP), row * (TILE_H + GAP)))
        };
        tiles.into_iter().flatten().enumerate().map(place).collect()
    }

    fn place_workloads(
        &self,
        area: Area,
        columns_max: usize,
        hidden: &mut Vec<Overflow>,
    ) -> Vec<WorkloadCell<'a>> {
        let mut workloads = self.workloads.clone();
        let rows_max = count_fitting(area.h, WORKLOAD_H_MIN, GAP).max(1);
        // The subject outweighs any problem, and a workload's problem outweighs its Service's.
        let priority = |workload: &Item| {
            let service = service_of(self.board, workload);
            let pods = children(self.board, Some(&workload.key), Kind::Pod);
            let has_subject = pods.chain(service).any(|item| item.is_subject);
            8 * u8::from(has_subject)
                + 2 * severity(workload)
                + service.map_or(0, |service| severity(service))
        };
        for workload in cut(&mut workloads, rows_max * columns_max, &priority) {
            self.count_hidden_workload(hidden, workload);
        }

        let workloads: Vec<&Rc<Item>> = workloads.into_iter().flatten().collect();
        let has_service_row =
            workloads.iter().any(|workload| service_of(self.board, workload).is_some());
        let rows = workloads.len().div_ceil(columns_max);

        let mut rest = workloads.as_slice();
        let mut placed = Vec::new();
        for (index, row_area) in area.rows(&vec![1.0; rows], GAP).into_iter().enumerate() {
            // The first rows are the shorter ones, because Deployments have the most Pods.
            let row;
            (row, rest) = rest.split_at(rest.len() / (rows - index));
            for (workload, area) in row.iter().copied().zip(self.share_row(row, row_area)) {
                placed.push(WorkloadCell::new(self.board, workload, area, has_service_row));
            }
        }
        placed
    }

    /// Divides a row among workloads. Those with many Pods get most of the width that is spare.
    fn share_row(&self, workloads: &[&Rc<Item>], row: Area) -> Vec<Area> {
        const DEMAND_NO_PODS: f64 = 0.4;
        const DEMAND_FEW_PODS: f64 = 1.0;
        const DEMAND_MANY_PODS: f64 = 5.0;

        let demand = |workload: &&Rc<Item>| {
            let rejected = usize::from(model!(workload, WorkloadCard).rejected > 0);
            match self.board.capacity(Some(&workload.key), Kind::Pod) + rejected {
                0 => DEMAND_NO_PODS,
                1 | 2 => DEMAND_FEW_PODS,
                _ => DEMAND_MANY_PODS,
            }
        };

        let spare = (row.w + GAP - workloads.len() as f64 * (WORKLOAD_W_MIN + GAP)).max(0.0);
        let unit = spare / workloads.iter().map(demand).sum::<f64>();
        let widths: Vec<f64> =
            workloads.iter().map(|workload| WORKLOAD_W_MIN + unit * demand(workload)).collect();
        row.columns(&widths, GAP)
    }

    fn count_hidden_workload(&self, hidden: &mut Vec<Overflow>, workload: &Rc<Item>) {
        let pods = children(self.board, Some(&workload.key), Kind::Pod);
        for item in [workload].into_iter().chain(service_of(self.board, workload)).chain(pods) {
            count_hidden(hidden, item);
        }

        let unsent = model!(workload, WorkloadCard).omitted;
        let pods = count_of(hidden, "Pod", &self.namespace.name);
        pods.hidden += unsent.hidden;
        pods.failing += unsent.failing;
    }
}

impl Plan<'_> {
    fn draw(self, scene: &mut Scene, board: &Board) {
        for (tile, area) in &self.tiles {
            cards::draw(scene, board, tile, *area, area.h);
        }
        for cell in &self.workloads {
            cell.draw(scene, board);
        }

        more_rows(scene, self.hidden, [self.body.x, self.body.right()], self.body.bottom());
        scene.caption_counts = self.caption_counts;
    }
}

impl<'a> WorkloadCell<'a> {
    /// Divides a workload's area. With `has_service_row`, its top is for the Service.
    fn new(
        board: &'a Board,
        workload: &'a Rc<Item>,
        area: Area,
        has_service_row: bool,
    ) -> WorkloadCell<'a> {
        let [.., lowest] = &HEIGHTS;
        let heights = HEIGHTS.iter().find(|heights| heights.from_h <= area.h).unwrap_or(lowest);
        let (service_row, below) = area.split_top(heights.service, heights.wire);
        WorkloadCell {
            workload,
            service: service_of(board, workload),
            service_row,
            card: if has_service_row { below } else { area },
            title_h: heights.title,
        }
    }

    fn draw(&self, scene: &mut Scene, board: &Board) {
        if let Some(service) = self.service {
            let look = if severity(service) > 0 { Look::Failed } else { Look::Normal };
            let x = self.service_row.center_x();
            scene.painter().wire(&[(x, self.service_row.bottom()), (x, self.card.y)], look);
            let tile = self.service_row.centered(SERVICE_W_MAX, self.service_row.h);
            cards::draw(scene, board, service, tile, tile.h);
        }
        cards::draw(scene, board, self.workload, self.card, self.title_h);
    }
}

/// Returns the Service that is drawn above a workload.
fn service_of<'a>(board: &'a Board, workload: &Item) -> Option<&'a Rc<Item>> {
    match &workload.model {
        protocol::Model::WorkloadCard(card) => board.item(card.service.as_deref()?),
        _ => None,
    }
}

fn is_config(count: &Overflow) -> bool {
    matches!(count.listing.kind.as_str(), "ConfigMap" | "Secret")
}

/// Counts an object that has no position under its kind.
fn count_hidden(hidden: &mut Vec<Overflow>, item: &Item) {
    let kind = cards::kind_of(item);
    if !kind.is_empty() {
        hide(count_of(hidden, kind, &item.namespace), item);
    }
}
