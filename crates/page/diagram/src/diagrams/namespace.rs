//! Lays out the Namespace diagram: the namespace and its quota above a region with its objects,
//! beside the other namespaces. In a narrow pane, those are below it.

mod cards;
mod others;
mod title;

use std::rc::Rc;

use i18n::t;
use protocol::model::namespace::NamespaceContents;
use protocol::{Handle, HandleKind, Item, Kind, Model, Overflow, StatusIcon, Step};

use super::area::{children, model};
use super::fitting::{Slots, cut};
use super::header::{Field, Header};
use super::overflow::{count_of, hide, more_rows};
use super::severity;
use crate::area::{Area, count_fitting};
use crate::board::Board;
use crate::scene::{Scene, Size};
use crate::shapes::{Control, Look};
use crate::style::{T13, T15};
use crate::text::width_of;
use cards::{WORKLOAD_H_MIN, WORKLOAD_KINDS, WORKLOAD_W_MIN};
use title::Title;

/// Below this width, the other namespaces are below the region.
const STACKED_BELOW_W: f64 = 500.0;
/// From this width of the region, its name shares a row with the tiles.
const TITLE_BESIDE_FROM_W: f64 = 560.0;
/// From this height of the region, a narrow one has a row for its name.
const TITLE_ABOVE_FROM_H: f64 = 300.0;
/// From this width, a small namespace shares it almost evenly with the one that it's compared with.
const PAIRED_FROM_W: f64 = 760.0;
const PAIRED_SHARE: f64 = 0.42;
/// The most that a small namespace has of workloads, of tiles and of Pods.
const SMALL_WORKLOADS_MAX: usize = 2;
const SMALL_TILES_MAX: usize = 2;
const SMALL_PODS_MAX: u32 = 6;
const GAP: f64 = 8.0;
const PADDING: f64 = 9.0;
const TILE_H: f64 = 38.0;
const TILE_W_MIN: f64 = 108.0;
const TILE_W_MAX: f64 = 230.0;
const TILE_KINDS: [Kind; 5] =
    [Kind::Ingress, Kind::Claim, Kind::Quota, Kind::Service, Kind::Object];

/// The objects of the namespace in focus.
struct Objects<'a> {
    board: &'a Board,
    namespace: &'a Rc<Item>,
    contents: &'a NamespaceContents,
    workloads: Slots<'a>,
    /// The objects other than workloads, their Pods and their Services.
    tiles: Slots<'a>,
    /// Whether the namespace is one of a pair with comparable widths and large names.
    is_paired: bool,
}

/// The positions of the objects in the region, and the counts of those that have none.
struct Plan<'a> {
    title: Option<Area>,
    tiles: Vec<(&'a Rc<Item>, Area)>,
    workloads: Vec<(&'a Rc<Item>, Area)>,
    /// The space of all workloads together.
    body: Area,
    hidden: Vec<Overflow>,
}

/// Lays out the Namespace diagram.
pub fn layout(board: &Board, size: Size) -> Scene {
    let mut scene = Scene::default();
    let area = Area::of(board, size);
    let Some(objects) = Objects::of(board, area.w) else { return scene };

    // A lesson's pane has no width to spare for the Delete button.
    let has_space = !(STACKED_BELOW_W..700.0).contains(&area.w);
    let delete = objects.namespace.delete_handle().filter(|_| has_space);
    let card = header(&objects, delete.as_ref()).draw(&mut scene, board, area);

    let body = area.below(card.bottom() + GAP + 2.0);
    let is_stacked = area.w < STACKED_BELOW_W;
    let (side, region) = match is_stacked {
        true => body.split_bottom(others::stacked_height(board), GAP),
        false if objects.is_paired => body.split_right(area.w * PAIRED_SHARE, GAP + 4.0),
        false => body.split_right(others::width(board, area.w), GAP + 4.0),
    };

    let cluster_scoped = others::ClusterScoped::fitting(board, side, is_stacked);
    let (region, plan) = objects.fit(region, &cluster_scoped.hidden);
    objects.draw(&mut scene, region, plan);

    let side = match is_stacked {
        true => Area { y: region.bottom() + GAP, ..side },
        false => Area { h: region.h, ..side },
    };
    others::draw(&mut scene, board, side, &objects, &cluster_scoped);
    area.finish(scene, board, side.bottom())
}

fn header<'a>(objects: &Objects<'a>, delete: Option<&'a Handle>) -> Header<'a> {
    let Objects { namespace, contents, .. } = *objects;
    let quota = match contents.pod_quota {
        Some(hard) => Field {
            path: "",
            label: t!("namespace-label-quota"),
            control: Control::stepper(namespace, HandleKind::PodQuota, hard.to_string()),
        },
        None => {
            let handle = namespace.handle(HandleKind::PodQuota(Step::Up));
            let label = t!("namespace-label-add-quota");
            Field { label: "", control: Control::Button { label, handle }, path: "" }
        }
    };
    let delete = Control::Button { label: t!("namespace-label-delete"), handle: delete };

    let mut header = Header::new(namespace, "Namespace");
    header.fields = vec![quota, Field { label: "", control: delete, path: "" }];
    header.status = t!("namespace-label-pods", count = contents.pods);
    if namespace.state.mark == StatusIcon::Terminating {
        header.status.clone_from(&namespace.state.word);
    } else if let Some(usage) = &contents.usage {
        header.status.clone_from(&usage.text);
        header.note.clone_from(&contents.next_usage);

        // An amount of memory doesn't fit in the count of a bar's segments.
        let unit = usage.max.max(usage.value).div_ceil(1000).max(1);
        header.progress = Some(((usage.value / unit) as u32, (usage.max / unit) as u32));
    }
    header
}

impl<'a> Objects<'a> {
    fn of(board: &'a Board, diagram_w: f64) -> Option<Objects<'a>> {
        let (namespace, contents) =
            children(board, None, Kind::Namespace).find_map(|item| match &item.model {
                Model::NamespaceContents(contents) => Some((item, contents)),
                _ => None,
            })?;
        let of_kinds = |kinds: &[Kind]| -> Slots<'a> {
            let items = kinds.iter().flat_map(|kind| children(board, Some(&namespace.key), *kind));
            items.map(Some).collect()
        };

        let workloads = of_kinds(&WORKLOAD_KINDS);
        let services = workloads.iter().flatten().filter_map(|it| cards::service_of(board, it));
        let attached: base::BTreeSet<&str> = services.map(|it| it.key.as_str()).collect();
        let mut tiles = of_kinds(&TILE_KINDS);
        tiles.retain(|tile| tile.is_some_and(|tile| !attached.contains(tile.key.as_str())));

        let is_small = workloads.len() <= SMALL_WORKLOADS_MAX
            && tiles.len() <= SMALL_TILES_MAX
            && contents.pods <= SMALL_PODS_MAX;
        let is_paired = is_small && diagram_w >= PAIRED_FROM_W && others::has_reused_names(board);
        Some(Objects { board, namespace, contents, workloads, tiles, is_paired })
    }

    /// Plans the region with space for its "+N more" buttons. It grows if it's too low for that.
    fn fit(&self, region: Area, also_hidden: &[Overflow]) -> (Area, Plan<'a>) {
        let inner = region.padded(PADDING, PADDING);
        let mut buttons_h = 0.0;
        loop {
            let mut plan = self.plan(Area { h: inner.h - buttons_h, ..inner });
            plan.hidden.extend_from_slice(also_hidden);

            let edges = [inner.x, inner.right()];
            let needed_h = more_rows(&mut Scene::default(), plan.hidden.clone(), edges, 0.0);
            if needed_h <= buttons_h {
                let bottom = plan.body.bottom() + buttons_h + PADDING;
                return (region.at_least(bottom - region.y), plan);
            }
            buttons_h = needed_h;
        }
    }

    fn plan(&self, area: Area) -> Plan<'a> {
        let mut hidden = self.contents.omitted.clone();
        hidden.retain(|overflow| overflow.listing.kind != "Namespace");
        let (title, tiles_area) = self.place_title(area);

        // Tiles get the height that the smallest workloads leave, but at least one row.
        let columns = count_fitting(area.w, WORKLOAD_W_MIN, GAP).max(1);
        let workloads_h =
            self.workloads.len().div_ceil(columns).max(1) as f64 * (WORKLOAD_H_MIN + 30.0);
        let tiles_area = Area { h: tiles_area.h - workloads_h, ..tiles_area };
        let tiles = self.place_tiles(tiles_area, &mut hidden);

        let above = tiles.iter().map(|(_, area)| *area).chain(title);
        let top = above.map(|area| area.bottom() + GAP).fold(area.y, f64::max);
        let body = area.below(top).at_least(WORKLOAD_H_MIN);
        let workloads = self.place_workloads(body, columns, &mut hidden);
        Plan { title, tiles, workloads, body, hidden }
    }

    /// Returns the position of the region's name, if it has one, and the space that is left.
    fn place_title(&self, area: Area) -> (Option<Area>, Area) {
        let row = Area { h: TILE_H, ..area };
        let (title, rest) = area.split_left(self.title(&[&self.caption()]).width(), GAP);

        let holds_tiles = count_fitting(rest.w, TILE_W_MIN + 20.0, GAP) >= self.tiles.len();
        if !self.tiles.is_empty()
            && (holds_tiles || self.is_paired || area.w >= TITLE_BESIDE_FROM_W)
        {
            return (Some(Area { w: title.w, ..row }), rest);
        }

        let needed_h =
            if self.tiles.is_empty() { TITLE_ABOVE_FROM_H / 2.0 } else { TITLE_ABOVE_FROM_H };
        if self.is_paired || area.h >= needed_h {
            (Some(row), area.below(row.bottom() + 4.0))
        } else {
            (None, area)
        }
    }

    fn place_tiles(&self, area: Area, hidden: &mut Vec<Overflow>) -> Vec<(&'a Rc<Item>, Area)> {
        let mut tiles = self.tiles.clone();
        let widths = tiles.iter().flatten().map(|tile| width_of(&tile.label, T13.bold()) + 40.0);
        let w_min = widths.fold(TILE_W_MIN, f64::max).min(160.0);
        let columns = count_fitting(area.w, w_min, GAP).clamp(1, tiles.len().max(1));
        let rows = count_fitting(area.h, TILE_H, GAP).max(1);

        let priority = |tile: &Item| 2 * severity(tile) + u8::from(tile.kind == Kind::Object);
        for tile in cut(&mut tiles, rows * columns, &priority) {
            count_hidden(hidden, tile);
        }

        let w = ((area.w + GAP) / columns as f64 - GAP).min(TILE_W_MAX);
        let first =
            Area { w, h: TILE_H, ..area.split_right(columns as f64 * (w + GAP) - GAP, 0.0).0 };
        let place = |(index, tile): (usize, &'a Rc<Item>)| {
            let (column, row) = ((index % columns) as f64, (index / columns) as f64);
            (tile, first.moved(column * (w + GAP), row * (TILE_H + GAP)))
        };
        tiles.into_iter().flatten().enumerate().map(place).collect()
    }

    fn place_workloads(
        &self,
        area: Area,
        columns_max: usize,
        hidden: &mut Vec<Overflow>,
    ) -> Vec<(&'a Rc<Item>, Area)> {
        let mut workloads = self.workloads.clone();
        let rows_max = count_fitting(area.h, WORKLOAD_H_MIN, GAP).max(1);
        let priority = |workload: &Item| {
            let service = cards::service_of(self.board, workload);
            2 * severity(workload) + service.map_or(0, |service| severity(service))
        };
        for workload in cut(&mut workloads, rows_max * columns_max, &priority) {
            self.count_hidden_workload(hidden, workload);
        }

        let workloads: Vec<&Rc<Item>> = workloads.into_iter().flatten().collect();
        let rows = workloads.len().div_ceil(columns_max);
        let mut rest = workloads.as_slice();
        let mut placed = Vec::new();
        for (index, row_area) in area.rows(&vec![1.0; rows], GAP).into_iter().enumerate() {
            // The first rows are the shorter ones, because Deployments have the most Pods.
            let row;
            (row, rest) = rest.split_at(rest.len() / (rows - index));
            placed.extend(row.iter().copied().zip(self.share_row(row, row_area)));
        }
        placed
    }

    /// Divides a row among workloads. Those with many Pods get most of the width that is spare.
    fn share_row(&self, workloads: &[&Rc<Item>], row: Area) -> Vec<Area> {
        let demand = |workload: &&Rc<Item>| {
            let rejected = usize::from(model!(workload, WorkloadCard).rejected > 0);
            match self.board.capacity(Some(&workload.key), Kind::Pod) + rejected {
                0 => 0.4,
                1 | 2 => 1.0,
                _ => 5.0,
            }
        };
        let spare = (row.w + GAP - workloads.len() as f64 * (WORKLOAD_W_MIN + GAP)).max(0.0);
        let unit = spare / workloads.iter().map(demand).sum::<f64>();
        let widths: Vec<f64> =
            workloads.iter().map(|it| WORKLOAD_W_MIN + unit * demand(it)).collect();
        row.columns(&widths, GAP)
    }

    fn count_hidden_workload(&self, hidden: &mut Vec<Overflow>, workload: &Rc<Item>) {
        let pods = children(self.board, Some(&workload.key), Kind::Pod);
        for item in
            [workload].into_iter().chain(cards::service_of(self.board, workload)).chain(pods)
        {
            count_hidden(hidden, item);
        }

        let unsent = model!(workload, WorkloadCard).omitted;
        let pods = count_of(hidden, "Pod", &self.namespace.name);
        pods.hidden += unsent.hidden;
        pods.failing += unsent.failing;
    }

    /// Returns the kind, and the counts of those that are never drawn: `Namespace · 2 ConfigMaps`.
    fn caption(&self) -> String {
        let counts = self.contents.counted.iter().map(|(_, text)| text.as_str());
        ["Namespace"].into_iter().chain(counts).collect::<Vec<_>>().join(" · ")
    }

    fn title<'b>(&'b self, captions: &'b [&'b str]) -> Title<'b> {
        Title {
            name: &self.namespace.label,
            captions,
            look: Look::Normal,
            is_large: self.is_paired,
        }
    }

    fn draw(&self, scene: &mut Scene, region: Area, plan: Plan<'_>) {
        scene.painter().region(region, Look::Normal);
        if let Some(title) = plan.title {
            self.title(&[&self.caption(), "Namespace"]).draw(scene.painter(), title.inset(4.0));
        }

        for (tile, area) in &plan.tiles {
            cards::draw_tile(scene, tile, *area);
        }
        let has_services =
            plan.workloads.iter().any(|(it, _)| cards::service_of(self.board, it).is_some());
        for (workload, area) in &plan.workloads {
            cards::draw_workload(scene, self.board, workload, *area, has_services);
        }
        if plan.workloads.is_empty() {
            scene.painter().inner_box(plan.body, Look::Absent);
            scene.painter().paragraph(plan.body, t!("namespace-label-empty"), T15.quiet());
        }

        more_rows(scene, plan.hidden, [plan.body.x, plan.body.right()], plan.body.bottom());
    }
}

/// Counts an object that has no position under its kind.
fn count_hidden(hidden: &mut Vec<Overflow>, item: &Item) {
    let kind = match &item.model {
        Model::Tile(tile) => &tile.kind,
        Model::WorkloadCard(card) => &card.kind,
        _ if item.kind == Kind::Pod => "Pod",
        _ => "",
    };
    if !kind.is_empty() {
        hide(count_of(hidden, kind, &item.namespace), item);
    }
}
