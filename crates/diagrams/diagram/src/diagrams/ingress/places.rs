//! Divides the Ingress diagram's space, and finds the ways of its wires.

use protocol::{Item, Kind};

use super::{backends, rules};
use crate::area::{Area, Point};
use crate::board::Board;
use crate::diagrams::overflow::MORE_H;

pub const SECRET_H: f64 = 58.0;
pub const SECRET_GAP: f64 = 4.0;
const SECRET_W: f64 = 136.0;
/// The space inside the cluster's boundary, and the height of its label.
const PADDING: f64 = 9.0;
const LABEL_H: f64 = 15.0;
/// The least length of a wire.
const WIRE: f64 = 26.0;
/// The length of the rules' wire where space is short.
const WIRE_MIN: f64 = 18.0;
const PROTOCOL_W: f64 = 64.0;
const PROTOCOL_H: f64 = 20.0;
const CONTROLLER_H_MIN: f64 = 46.0;
const CONTROLLER_H_MAX: f64 = 72.0;
/// The width of the controller, and its width in a medium pane.
const CONTROLLER_W: f64 = 224.0;
const CONTROLLER_W_SMALL: f64 = 190.0;
/// The size of the client beside the cluster, its width in a medium pane, and its height below a
/// notch.
const CLIENT_SIZE: f64 = 96.0;
const CLIENT_W_SMALL: f64 = 82.0;
const CLIENT_H_NOTCHED: f64 = 64.0;
/// The size of the client above the cluster, and the distance of its wire from its left edge.
const TOP_CLIENT_W: f64 = 190.0;
const TOP_CLIENT_H: f64 = 38.0;
const TOP_CLIENT_WIRE_X: f64 = 14.0;
const CARD_W_MIN: f64 = 250.0;
const CARD_W_MAX: f64 = 430.0;
/// The card's share of the width if the backends are beside it.
const CARD_W_SHARE: f64 = 0.46;
/// The distance between a box and a wire that turns below it.
const TURN_GAP: f64 = 6.0;
/// The most backends for which a narrow pane keeps space.
const STACKED_BACKENDS_MAX: usize = 3;
/// From this width inside the cluster, the backends can be level with the controller.
const LEVEL_FROM_W: f64 = 540.0;
/// Below this width, the Secrets are above the client.
const NOTCHED_BELOW_W: f64 = 860.0;

/// How the parts are arranged.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Arrangement {
    /// Requests go from left to right, below the configuration.
    Across,
    /// The same, but the cluster reaches over the client to make space for the Secrets.
    Notched,
    /// Requests go from top to bottom.
    Down,
}

/// The place of each part.
pub struct Places {
    arrangement: Arrangement,
    pub client: Area,
    pub protocol: Area,
    pub cluster: Area,
    pub secrets: Area,
    pub card: Area,
    pub controller: Area,
    pub backends: Area,
}

impl Places {
    /// Divides an area, for this number of backends.
    pub fn of(board: &Board, ingress: &Item, backends: usize, area: Area) -> Places {
        let secrets_h = match board.capacity(Some(&ingress.key), Kind::Secret) {
            0 => 0.0,
            1 => SECRET_H,
            _ => SECRET_H + MORE_H,
        };
        let card_h = |room: f64| rules::height(board, ingress, room);
        if area.is_compact() {
            Places::down(area, secrets_h, backends, &card_h)
        } else {
            Places::across(area, secrets_h, backends, &card_h)
        }
    }

    fn across(area: Area, secrets_h: f64, backends: usize, card_h: &dyn Fn(f64) -> f64) -> Places {
        let is_notched = secrets_h > 0.0 && area.w < NOTCHED_BELOW_W;
        let below_card = WIRE + CONTROLLER_H_MIN;
        let area = area.at_least(card_h(0.0).max(secrets_h + WIRE) + below_card + 2.0 * PADDING);

        let (client, cluster) =
            area.split_left(if area.is_wide() { CLIENT_SIZE } else { CLIENT_W_SMALL }, PROTOCOL_W);
        let inner = cluster.padded(PADDING, PADDING);

        let beside_secrets = secrets_h > 0.0 && !is_notched;
        let (_, top) = inner.split_left(if beside_secrets { SECRET_W + PADDING } else { 0.0 }, 0.0);

        let mut card = Area { h: card_h(inner.h - below_card), ..top };
        let top_h = card.h.max(secrets_h + if is_notched { WIRE } else { 0.0 });
        let lower = inner.below(inner.y + top_h + WIRE);
        let controller = Area {
            x: inner.x + PADDING,
            w: if area.is_wide() { CONTROLLER_W } else { CONTROLLER_W_SMALL },
            ..lower.centered(lower.w, CONTROLLER_H_MAX)
        };

        // The backends are level with the controller if they fit below the card.
        let level = lower.padded(0.0, -PADDING / 2.0);
        let backends =
            if inner.w >= LEVEL_FROM_W && backends as f64 * backends::PITCH_ROOMY <= level.h {
                card.w = CARD_W_MAX;
                level.split_left(PADDING + controller.w, 3.0 * WIRE).1
            } else {
                card.w = (top.w * CARD_W_SHARE).clamp(CARD_W_MIN, CARD_W_MAX);
                top.split_left(card.w, WIRE).1.below(inner.y + LABEL_H)
            };

        let y = controller.center_y();
        let client_h = (2.0 * (area.bottom() - y)).min(if is_notched {
            CLIENT_H_NOTCHED
        } else {
            CLIENT_SIZE
        });
        let secrets = if is_notched {
            Area { x: area.x + PADDING, w: SECRET_W, h: top_h - WIRE, ..inner }
        } else {
            Area { w: SECRET_W, h: top_h, ..inner }
        };
        Places {
            arrangement: if is_notched { Arrangement::Notched } else { Arrangement::Across },
            client: Area { y: y - client_h / 2.0, h: client_h, ..client },
            protocol: Area { x: client.right(), y: y - WIRE, w: PROTOCOL_W, h: PROTOCOL_H },
            cluster,
            secrets,
            card,
            controller,
            backends,
        }
    }

    fn down(area: Area, secrets_h: f64, backends: usize, card_h: &dyn Fn(f64) -> f64) -> Places {
        let (top, cluster) = area.split_top(TOP_CLIENT_H, PADDING);
        let client = Area { w: TOP_CLIENT_W, ..top };
        let inner = cluster.padded(PADDING, PADDING).below(cluster.y + PADDING + LABEL_H);
        // The client's wire passes the card on the left.
        let (_, inner) = inner.split_left(WIRE, 0.0);

        let middle_h = secrets_h.max(CONTROLLER_H_MIN);
        let mut backends_h = backends.clamp(1, STACKED_BACKENDS_MAX) as f64 * backends::PITCH_MIN;
        let is_short = card_h(f64::MAX) <= rules::SHORT_H;
        let room = inner.h - WIRE - middle_h - PADDING - backends_h;

        // If even the fewest rules don't fit, the backends are counted too.
        let mut wire = WIRE;
        if !is_short && room < card_h(0.0) {
            backends_h = backends_h.min(backends::PITCH_MIN + MORE_H);
            wire = WIRE_MIN;
        }

        let (card, rest) =
            inner.split_top(card_h(if is_short { rules::SHORT_H } else { room }), wire);
        let (middle, rest) = rest.split_top(middle_h, PADDING);
        let (secrets, controller) = middle.split_right(SECRET_W, WIRE);
        let controller_w = if secrets_h > 0.0 { controller.w } else { CONTROLLER_W };

        let backends = rest.at_least(backends_h).split_left(PADDING, 0.0).1;
        Places {
            arrangement: Arrangement::Down,
            client,
            protocol: Area {
                x: area.x + PROTOCOL_H,
                y: cluster.y + 3.0,
                w: PROTOCOL_W,
                h: PROTOCOL_H,
            },
            cluster: cluster.at_least(backends.bottom() + PADDING - cluster.y),
            secrets,
            card,
            controller: Area { w: controller_w, h: middle_h.min(SECRET_H), ..controller },
            backends,
        }
    }

    /// Returns the outline of the cluster, clockwise from the middle of its top.
    pub fn boundary(&self) -> Vec<Point> {
        let Area { x: mut left, y: top, .. } = self.cluster;
        let right = self.cluster.right();
        let bottom = self.cluster.bottom();
        let start = (self.cluster.center_x(), top);
        let mut points = vec![start, (right, top), (right, bottom), (left, bottom)];
        if self.arrangement == Arrangement::Notched {
            let y = self.client.y - PADDING;
            points.extend([(left, y), (self.client.x, y)]);
            left = self.client.x;
        }
        points.extend([(left, top), start]);
        points
    }

    /// Returns the wire from the client to the controller.
    pub fn client_wire(&self) -> Vec<Point> {
        let end @ (_, y) = self.controller.left_center();
        if self.arrangement == Arrangement::Down {
            let x = self.client.x + TOP_CLIENT_WIRE_X;
            return vec![(x, self.client.bottom()), (x, y), end];
        }
        vec![(self.client.right(), y), end]
    }

    /// Returns the wire from the card with the rules to the controller.
    pub fn rules_wire(&self) -> [Point; 2] {
        let x = (self.controller.center_x() + 2.0 * PADDING).max(self.card.x + WIRE);
        [(x, self.card.bottom()), (x, self.controller.y)]
    }

    /// Returns the wire from the Secrets, which end at `bottom`, to the controller.
    pub fn certificate_wire(&self, bottom: f64) -> Vec<Point> {
        let Places { secrets, controller, card, .. } = self;
        let x = secrets.center_x();
        match self.arrangement {
            Arrangement::Across => vec![(x, bottom), (x, controller.y)],
            Arrangement::Notched => {
                let x = secrets.right() - 2.0 * PADDING;
                let y = (card.bottom() + TURN_GAP).max(bottom + PADDING);
                let end_x = controller.x + controller.h / 2.0;
                vec![(x, bottom), (x, y), (end_x, y), (end_x, controller.y)]
            }
            Arrangement::Down => {
                vec![(secrets.x, controller.center_y()), controller.right_center()]
            }
        }
    }

    /// Returns the wire from the controller to the backend whose middle is at `y`.
    pub fn backend_wire(&self, y: f64) -> Vec<Point> {
        let Places { controller, backends, .. } = self;
        let trunk = backends.x - if self.has_long_wires() { 2.0 * WIRE } else { WIRE * 0.75 };
        let mut route = if self.arrangement == Arrangement::Down {
            let x = controller.x + controller.h / 2.0;
            let below = controller.bottom() + TURN_GAP;
            vec![(x, controller.bottom()), (x, below), (trunk, below)]
        } else {
            vec![controller.right_center(), (trunk, controller.center_y())]
        };
        route.extend([(trunk, y), (backends.x, y)]);
        route.dedup();
        route
    }

    /// Returns whether there is space for a label on the wires to the backends.
    pub fn has_long_wires(&self) -> bool {
        self.arrangement != Arrangement::Down && self.backends.y > self.card.bottom()
    }
}
