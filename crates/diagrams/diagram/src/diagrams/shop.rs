//! Lays out the Shop diagram: customers, their Service, and a column of nodes with Pods, above a strip
//! of the latest requests.
//!
//! A scene can omit any item, and the others then share its space.

mod cards;
mod control_plane;
mod files;
mod nodes;
mod plan;
mod pods;
mod strip;
mod wires;

use std::rc::Rc;

use protocol::model::shop::{CAPACITY, CONTROL_PLANE, CUSTOMERS, NAMES, Part, STRIP, VERSIONS};
use protocol::{Item, Kind, Model, Overflow};

use self::nodes::Node;
use self::plan::Plan;
use super::area::children;
use super::overflow::{hide, left_out, listing, more_rows, unsent};
use crate::area::Area;
use crate::board::Board;
use crate::scene::{PulseStyle, Scene, Size};

/// The items that the diagram has, and the details that it shows.
struct Shop<'a> {
    board: &'a Board,
    customers: Option<&'a Rc<Item>>,
    strip: Option<&'a Rc<Item>>,
    service: Option<&'a Rc<Item>>,
    deployments: Vec<&'a Rc<Item>>,
    nodes: Vec<Node<'a>>,
    /// The Pods without a node.
    waiting: Vec<&'a Rc<Item>>,
    claims: Vec<&'a Rc<Item>>,
    control_plane: Option<&'a Rc<Item>>,
    /// Whether it uses Kubernetes' terms and names, instead of plain words.
    has_names: bool,
    has_versions: bool,
    has_capacity: bool,
}

/// Lays out the Shop diagram.
pub fn layout(board: &Board, size: Size) -> Scene {
    let shop = Shop::of(board);
    let area = Area::below_caption(board, size);

    // The counts of what doesn't fit take space too, after which even less may fit.
    let mut counts_h = 0.0;
    loop {
        let plan = Plan::new(&shop, area, counts_h);
        let mut scene = shop.draw(&plan);

        let counts = shop.left_out(&scene);
        let bottom = more_rows(&mut scene, counts, [area.x, area.right()], plan.counts_y);
        if bottom <= plan.counts_y + counts_h + 1.0 {
            scene.h = plan.bottom;
            return scene;
        }
        counts_h = bottom - plan.counts_y;
    }
}

impl<'a> Shop<'a> {
    fn of(board: &'a Board) -> Shop<'a> {
        let mut deployments: Vec<_> = children(board, None, Kind::Deployment).collect();
        base::sort::by_key(&mut deployments, |deployment| {
            (!deployment.is_subject, -deployment.rank)
        });

        Shop {
            board,
            customers: board.item(CUSTOMERS),
            strip: board.item(STRIP),
            service: children(board, None, Kind::Service).next(),
            deployments,
            nodes: children(board, None, Kind::Node).map(|node| Node::of(board, node)).collect(),
            waiting: children(board, None, Kind::Pod).collect(),
            claims: children(board, None, Kind::Claim).collect(),
            control_plane: board.item(CONTROL_PLANE),
            has_names: board.item(NAMES).is_some(),
            has_versions: board.item(VERSIONS).is_some(),
            has_capacity: board.item(CAPACITY).is_some(),
        }
    }

    fn draw(&self, plan: &Plan) -> Scene {
        let mut scene = Scene::default();
        scene.pulse_style = PulseStyle::Calm;

        for (deployment, area) in self.deployments.iter().zip(&plan.deployments) {
            cards::deployment(&mut scene, self, deployment, *area);
        }
        if let Some((item, area)) = self.customers.zip(plan.customers) {
            cards::customers(&mut scene, item, area);
        }
        if let Some((item, area)) = self.service.zip(plan.service) {
            cards::service(&mut scene, self, item, area);
        }
        for (index, area) in &plan.nodes {
            self.nodes[*index].draw(&mut scene, self, *area);
        }
        if let Some(area) = plan.waiting {
            pods::waiting_area(&mut scene, self, area);
        }
        for (claim, area) in self.claims.iter().zip(&plan.claims) {
            files::claim(&mut scene, self, claim, *area);
        }
        if let Some((item, area)) = self.control_plane.zip(plan.control_plane) {
            control_plane::draw(&mut scene, self.board, item, area);
        }
        if let Some((item, area)) = self.strip.zip(plan.strip) {
            strip::draw(&mut scene, item, area);
        }

        wires::draw(&mut scene, self, plan);
        scene
    }

    /// Counts the objects that have no figure, unless their node or the waiting area counts them.
    fn left_out(&self, scene: &Scene) -> Vec<Overflow> {
        let unsent_of = |kind, namespace| unsent(self.board, None, listing(kind, namespace, ""));
        let namespace = self.namespace();

        let mut pods = unsent_of("Pod", namespace);
        for node in self.nodes.iter().filter(|node| scene.figure(&node.item.key).is_none()) {
            let unsent = node.unsent(self);
            pods.hidden += unsent.hidden;
            pods.failing += unsent.failing;
            for pod in node.pods() {
                hide(&mut pods, pod);
            }
        }

        let mut nodes = self.nodes.iter().map(|node| node.item);
        let mut deployments = self.deployments.iter().copied();
        let mut claims = self.claims.iter().copied();
        vec![
            left_out(scene, &mut nodes, unsent_of("Node", "")),
            pods,
            left_out(scene, &mut deployments, unsent_of("Deployment", namespace)),
            left_out(scene, &mut claims, unsent_of("PersistentVolumeClaim", namespace)),
        ]
    }

    fn namespace(&self) -> &'a str {
        self.board.namespace.as_deref().unwrap_or("default")
    }
}

/// Returns an item's part of the Shop diagram's model.
fn part(item: &Item) -> Option<&Part> {
    match &item.model {
        Model::Shop(part) => Some(part),
        _ => None,
    }
}
