//! What is outside a namespace: the client and the Ingress controller, the cluster-scoped objects,
//! and the other namespaces, which fold to a row.

use std::rc::Rc;

use i18n::t;
use protocol::model::application::{MapItem, Wire};
use protocol::{Item, Kind, Model, Overflow, object_of};

use super::cards::{self, TILE_H};
use super::{GAP_X, GAP_Y, PADDING};
use crate::area::{Area, count_fitting};
use crate::board::Board;
use crate::diagrams::area::{children, model};
use crate::diagrams::fitting::{Slots, cut, priority};
use crate::diagrams::ingress::controller_pill;
use crate::diagrams::overflow::{count_of, hide};
use crate::diagrams::severity;
use crate::diagrams::subject::client_card;
use crate::scene::Scene;
use crate::shapes::{Card, DOT_SIZE, Heading, Look, PillStyle, REGION_RADIUS};
use crate::style::{T12, T13, T15};
use crate::text::width_of;

const GAP: f64 = 8.0;
/// The width of the column with the client and the controller, and their height as a row.
const ENTRANCE_W: f64 = 126.0;
const ENTRANCE_H: f64 = 44.0;
/// The height of that column above and below the controller's middle.
const ENTRANCE_UP: f64 = 126.0;
const ENTRANCE_DOWN: f64 = 72.0;
const CONTROLLER_H: f64 = 32.0;
/// The size of the client in that column, and the widths of the client and the controller in a row.
const COLUMN_CLIENT_W: f64 = 80.0;
const COLUMN_CLIENT_H: f64 = 64.0;
const ROW_CLIENT_W: f64 = 92.0;
const ROW_CONTROLLER_W: f64 = 110.0;
const VOLUME_W: f64 = 112.0;
const VOLUME_H: f64 = 66.0;
/// The heights of the row below the namespace, with two lines of text and with one.
pub const HIGH_ROW_H: f64 = 50.0;
pub const LOW_ROW_H: f64 = 26.0;
const NAMESPACE_W: f64 = 160.0;
/// The share of the row that cluster-scoped objects leave to the other namespaces.
const NAMESPACES_SHARE: f64 = 0.3;
/// The width of a folded namespace's title, or of a Pod in it, apart from its text.
const FRAME_W: f64 = 36.0;
const PILL_H: f64 = 30.0;
const BUTTON_W: f64 = 72.0;
const BUTTON_H: f64 = 24.0;
const DOT_PITCH: f64 = 20.0;

/// The objects around a namespace.
pub struct Outside<'a> {
    board: &'a Board,
    client: Option<&'a Rc<Item>>,
    pub controller: Option<&'a Rc<Item>>,
    /// The PersistentVolumes, and the objects that extend the API, such as CRDs.
    cluster_scoped: Vec<&'a Rc<Item>>,
    /// The other namespaces, most relevant first.
    pub namespaces: Vec<&'a Rc<Item>>,
    unsent_namespaces: Overflow,
}

/// The division of a diagram between a namespace and what is outside it.
#[derive(Clone, Copy)]
pub struct Frame {
    pub area: Area,
    pub region: Area,
    entrance: Area,
    /// The place of a single cluster-scoped object beside the region. Otherwise it's in the row.
    side: Option<Area>,
    pub row: Area,
}

impl<'a> Outside<'a> {
    /// Collects the objects that need no wires to be understood.
    pub fn unwired(board: &'a Board, namespace: &Item) -> Outside<'a> {
        let mut namespaces: Vec<_> = children(board, None, Kind::Namespace).collect();
        namespaces.retain(|other| other.key != namespace.key);
        base::sort::by_key(&mut namespaces, |other| -other.rank);

        let mut omitted = model!(namespace, NamespaceContents).omitted;
        Outside {
            board,
            client: None,
            controller: None,
            cluster_scoped: children(board, None, Kind::Object).collect(),
            namespaces,
            unsent_namespaces: count_of(&mut omitted, "Namespace", "").clone(),
        }
    }

    /// Collects those objects, the client and the Ingress controller.
    pub fn with_entrance(board: &'a Board, namespace: &Item) -> Outside<'a> {
        let mut outside = Outside::unwired(board, namespace);
        let mut pods = children(board, None, Kind::Pod);
        outside.controller =
            pods.find(|pod| matches!(pod.model, Model::Application(MapItem::Controller)));
        outside.client = children(board, None, Kind::Client).next();
        outside
    }

    /// Collects all objects, including the PersistentVolumes.
    pub fn of(board: &'a Board, namespace: &Item) -> Outside<'a> {
        let mut outside = Outside::with_entrance(board, namespace);
        outside.cluster_scoped.extend(children(board, None, Kind::Volume));
        outside
    }

    /// Returns the items apart from the namespaces.
    pub fn items(&self) -> impl Iterator<Item = &'a Rc<Item>> {
        self.client.into_iter().chain(self.controller).chain(self.cluster_scoped.iter().copied())
    }

    /// Returns the ways to divide an area, best first.
    pub fn frames(&self, area: Area) -> Vec<Frame> {
        let mut frames = Vec::new();
        for row_h in [HIGH_ROW_H, LOW_ROW_H] {
            if self.cluster_scoped.len() == 1 && area.is_wide() {
                frames.push(self.frame(area, row_h, true));
            }
            frames.push(self.frame(area, row_h, false));
        }
        frames
    }

    /// Divides an area. With `has_side`, the one cluster-scoped object is beside the region.
    pub fn frame(&self, area: Area, row_h: f64, has_side: bool) -> Frame {
        let (entrance, mut rest) = match self.controller {
            None => (Area::default(), area),
            Some(_) if area.is_narrow() || area.h < ENTRANCE_UP + ENTRANCE_DOWN => {
                // The controller's wires pass the namespace's header on the left.
                let (entrance, rest) = area.split_top(ENTRANCE_H, GAP_Y);
                (entrance, rest.split_left(GAP_X / 2.0, 0.0).1)
            }
            Some(_) => area.split_left(ENTRANCE_W, GAP_X - PADDING),
        };

        let side_w = self.cluster_scoped_w();
        if has_side {
            rest.w -= side_w + PADDING;
        }

        let has_row = !self.namespaces.is_empty() || (!has_side && !self.cluster_scoped.is_empty());
        let (row, region) =
            if has_row { rest.split_bottom(row_h, GAP) } else { rest.split_bottom(0.0, 0.0) };
        let side = Area {
            x: area.right() - side_w,
            y: region.bottom() - VOLUME_H,
            w: side_w,
            h: VOLUME_H,
        };
        Frame { area, region, entrance, side: has_side.then_some(side), row }
    }

    fn cluster_scoped_w(&self) -> f64 {
        let objects = self.cluster_scoped.iter().filter(|item| item.kind != Kind::Volume);
        objects.map(|item| cards::tile_width(item)).fold(VOLUME_W, f64::max)
    }

    /// Draws everything, with the controller as near to `entrance_y` as possible.
    pub fn draw(&self, scene: &mut Scene, frame: Frame, entrance_y: f64) {
        // What is only context is no reason to draw the namespace smaller.
        let folding = scene.folding;
        self.draw_entrance(scene, frame.entrance, entrance_y);
        let row = match frame.side {
            Some(side) => {
                self.draw_object(scene, self.cluster_scoped[0], side);
                frame.row
            }
            None => self.draw_cluster_scoped(scene, frame.row),
        };
        self.draw_namespaces(scene, row);
        scene.folding = folding;
    }

    /// Connects the client to the controller, and that to the outlines of the namespaces it serves.
    pub fn draw_entrance_wires(&self, scene: &mut Scene, frame: Frame, wires: &[Wire]) {
        let area_of = |item: &Item| scene.figure(&item.key).map(|figure| figure.area());
        let (Some(client), Some(controller)) = (self.client, self.controller) else { return };
        let (Some(client), Some(pill)) = (area_of(client), area_of(controller)) else { return };

        let (x, y) = pill.center();
        let trunk_x = frame.region.x - GAP_X / 2.0;
        let (incoming, served, mut branch);
        if frame.entrance.h > ENTRANCE_H {
            incoming = [(x, client.bottom()), (x, pill.y)];
            served = [(pill.right(), y), (frame.region.x, y)];
            branch = vec![served[0], (trunk_x, y)];
        } else {
            let fork_y = frame.entrance.bottom() + GAP_Y / 4.0;
            incoming = [(client.right(), y), (pill.x, y)];
            served = [(x, pill.bottom()), (x, frame.region.y)];
            branch = vec![served[0], (x, fork_y), (trunk_x, fork_y)];
        }

        // Only the first namespace in the row has space for a wire.
        let neighbor = self.namespaces.iter().find(|other| area_of(other).is_some());
        let mut requests = wires.iter().filter(|wire| wire.from == object_of(&controller.key));
        if let Some(neighbor) = neighbor
            && requests.any(|wire| wire.to.split('/').nth(1) == Some(neighbor.name.as_str()))
        {
            let row_y = frame.row.center_y();
            branch.extend([(trunk_x, row_y), (frame.row.x, row_y)]);
            scene.painter().arrow(&branch, Look::Normal);
        }
        scene.painter().arrow(&incoming, Look::Normal);
        scene.painter().arrow(&served, Look::Normal);
    }

    fn draw_entrance(&self, scene: &mut Scene, area: Area, y: f64) {
        let (Some(client), Some(controller)) = (self.client, self.controller) else { return };
        let (client_area, region, pill, title);
        if area.h > ENTRANCE_H {
            let y = y.min(area.bottom() - ENTRANCE_DOWN).max(area.y + ENTRANCE_UP);
            let column = Area { y: y - ENTRANCE_UP, h: ENTRANCE_UP + ENTRANCE_DOWN, ..area };
            let top;
            (top, region) = column.split_top(COLUMN_CLIENT_H, GAP_Y);
            client_area = top.centered(COLUMN_CLIENT_W, top.h);
            pill = Area { y: y - CONTROLLER_H / 2.0, h: CONTROLLER_H, ..region.inset(GAP) };
            title = region.padded(6.0, 4.0).split_bottom(TILE_H, 0.0).0;
        } else {
            (client_area, region) = area.split_left(ROW_CLIENT_W, GAP_X - 6.0);
            (pill, title) = region
                .centered(region.w - 12.0, CONTROLLER_H + 2.0)
                .split_left(ROW_CONTROLLER_W, GAP);
        }

        client_card(scene, client, client_area, "");
        scene.painter().region(region, Look::Normal);
        let name = Card {
            glyph: "k-namespace",
            name: &controller.namespace,
            captions: &["Namespace"],
            ..Card::default()
        };
        scene.painter().card_contents(title, name);
        controller_pill(scene, controller, pill, "Ingress");
    }

    /// Draws the cluster-scoped objects at the right end of the row. Returns the rest of it.
    fn draw_cluster_scoped(&self, scene: &mut Scene, mut row: Area) -> Area {
        let w = self.cluster_scoped_w();
        let room = row.w - if self.namespaces.is_empty() { 0.0 } else { row.w * NAMESPACES_SHARE };
        let mut objects: Slots<'_> = self.cluster_scoped.iter().copied().map(Some).collect();
        let mut hidden = Vec::new();
        if objects.len() > count_fitting(room, w, GAP) {
            let most = count_fitting(room - BUTTON_W, w, GAP).max(1);
            for item in cut(&mut objects, most, &priority) {
                hide(count_of(&mut hidden, cards::kind_of(item), ""), item);
            }
        }

        let button_w = (BUTTON_W / hidden.len().max(2) as f64).max(BUTTON_H);
        for count in hidden {
            row = draw_button(scene, row, button_w, count);
        }
        for item in objects.into_iter().flatten().rev() {
            let area;
            (area, row) = row.split_right(w.min(row.w - BUTTON_H - GAP), GAP);
            self.draw_object(scene, item, area);
        }
        row
    }

    fn draw_object(&self, scene: &mut Scene, item: &Rc<Item>, area: Area) {
        if item.kind != Kind::Volume || area.h < TILE_H {
            let area = area.centered(area.w, cards::TILE_H_ROOMY);
            return cards::draw(scene, self.board, item, area, area.h);
        }

        let tile = model!(item, Tile);
        scene.object(item, area, GAP, &mut |painter, area| {
            let side = painter.cylinder(area, Look::Normal);
            painter.stacked_heading(
                side,
                Heading { glyph: "", caption: &tile.kind, name: &tile.detail },
            );
            painter.shows(side, "spec.capacity");
        });
    }

    /// Draws the namespaces that fit. If any has objects to show, those get the whole row.
    fn draw_namespaces(&self, scene: &mut Scene, mut row: Area) {
        let is_open = |namespace: &Item| !self.objects_in(namespace).is_empty();
        let wanted = if self.namespaces.iter().any(|other| is_open(other)) {
            self.namespaces.iter().filter(|other| is_open(other) || severity(other) > 0).count()
        } else {
            self.namespaces.len()
        };

        let mut hidden = self.unsent_namespaces.clone();
        let mut shown: Slots<'_> = self.namespaces.iter().copied().map(Some).collect();
        if hidden.hidden > 0 || wanted.min(count_fitting(row.w, NAMESPACE_W, GAP)) < shown.len() {
            let most = count_fitting(row.w - BUTTON_W, NAMESPACE_W, GAP).min(wanted);
            // A problem outweighs any rank.
            let priority = |other: &Item| 8 * severity(other) + other.rank.clamp(0, 7) as u8;
            for other in cut(&mut shown, most, &priority) {
                hide(&mut hidden, other);
            }
            row = draw_button(scene, row, BUTTON_W.min(row.w), hidden);
        }

        for (other, area) in shown.iter().flatten().zip(row.columns(&vec![1.0; shown.len()], GAP)) {
            self.draw_namespace(scene, other, area);
        }
    }

    /// Returns the objects of a folded namespace: the subject, failing ones, the workloads, then
    /// the rest.
    fn objects_in(&self, namespace: &Item) -> Vec<&'a Rc<Item>> {
        let is_card = |item: &&Rc<Item>| {
            let is_on_map = matches!(item.model, Model::Application(MapItem::Card(_)));
            item.namespace == namespace.name
                && (is_on_map || item.parent.as_ref() == Some(&namespace.key))
        };
        let mut objects: Vec<_> = self.board.items().filter(is_card).collect();
        base::sort::by_key(&mut objects, |item| {
            (!item.is_subject, severity(item) == 0, !cards::is_workload(item))
        });
        objects
    }

    fn draw_namespace(&self, scene: &mut Scene, namespace: &Rc<Item>, area: Area) {
        let (caption, look) = match namespace.model {
            Model::Application(MapItem::Namespace { failing: 0, pods, .. }) => {
                (t!("namespace-label-pods", count = pods), Look::Normal)
            }
            Model::Application(MapItem::Namespace { failing, .. }) => {
                (t!("map-tray-problems", failing), Look::Failed)
            }
            _ if severity(namespace) > 0 => {
                (namespace.state.word.clone(), Look::of_problem(namespace.state.mark))
            }
            _ => (model!(namespace, Tile).detail, Look::Normal),
        };

        let long =
            if area.is_narrow() { caption.clone() } else { format!("Namespace · {caption}") };
        let name_w = width_of(&namespace.label, T15.bold());
        let text_w = if area.h >= TILE_H {
            name_w.max(width_of(&long, T12))
        } else {
            name_w + width_of(&caption, T12)
        };

        let inner = area.inset(PADDING);
        let (title, rest) = inner.split_left(inner.w.min(text_w + FRAME_W), 2.0 * GAP);
        let name = Card {
            glyph: "k-namespace",
            name: &namespace.label,
            captions: &[&long, &caption],
            look,
            handle: None,
        };
        scene.object(namespace, area, REGION_RADIUS, &mut |painter, local| {
            painter.region(local, look);
            painter.card_contents(title.moved(-area.x, -area.y), name);
        });
        let row = rest.centered(rest.w, TILE_H.min(rest.h - 4.0));
        self.draw_folded_objects(scene, &self.objects_in(namespace), row);
    }

    /// Draws as many objects as fit in a row. Pods follow their workload, with names if all fit.
    fn draw_folded_objects(&self, scene: &mut Scene, objects: &[&Rc<Item>], mut row: Area) {
        let pods =
            |object: &Item| children(self.board, Some(&object.key), Kind::Pod).collect::<Vec<_>>();
        let pill_w = |pod: &Item| width_of(&pod.label, T13.bold()) + FRAME_W;
        let named_w = |object: &&Rc<Item>| {
            cards::tile_width(object)
                + GAP
                + pods(object).iter().map(|pod| pill_w(pod) + GAP).sum::<f64>()
        };
        let has_names =
            objects.iter().filter(|object| cards::is_workload(object)).map(named_w).sum::<f64>()
                <= row.w;

        for object in objects {
            let pods = pods(object);
            let mut area;
            (area, row) = row.split_left(cards::tile_width(object), GAP);
            if row.w + GAP < pods.len() as f64 * DOT_PITCH
                || (has_names && named_w(object) > row.w + area.w + 2.0 * GAP)
            {
                return;
            }

            cards::draw(scene, self.board, object, area, area.h);
            for pod in pods {
                if has_names {
                    (area, row) = row.split_left(pill_w(pod), GAP);
                    let style = PillStyle { is_background: true, ..PillStyle::default() };
                    scene.pod(pod, area.centered(area.w, PILL_H), style);
                } else {
                    (area, row) = row.split_left(DOT_SIZE, DOT_PITCH - DOT_SIZE);
                    scene.pod_dot(pod, area.center(), area.w);
                }
            }
        }
    }
}

/// Draws a "+N more" button at the right end of a row. Returns the rest of the row.
fn draw_button(scene: &mut Scene, row: Area, w: f64, count: Overflow) -> Area {
    let (button, rest) = row.split_right(w, GAP);
    let Area { x, y, w, h } = button.centered(w, BUTTON_H);
    scene.more([x, y, w, h], count);
    rest
}
