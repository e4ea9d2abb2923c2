//! Divides the pane among the parts of the kube-proxy diagram.

use crate::area::Area;
use crate::scene::Size;

/// In a narrower pane, the packet goes down instead of to the right.
const STACKED_BELOW: f64 = 578.0;
/// From this width, the diagram has its secondary labels.
const ROOMY_FROM: f64 = 890.0;
/// The greatest height of a row. Longer wires would say no more.
const HEIGHT_MAX: f64 = 420.0;
/// The margins of the frame, on both sides together.
const MARGINS: f64 = 24.0;
/// The padding inside a node box.
const PADDING: f64 = 6.0;
/// The height of the row for the node's name.
const NAME_H: f64 = 20.0;
/// From this width, the counts of requests have a column of their own.
const COUNTS_FROM: f64 = ROOMY_FROM + COUNTS_W;
const COUNTS_W: f64 = 66.0;

/// The places of the diagram's parts.
pub struct Plan {
    /// Whether the packet goes down, as on a phone.
    pub is_stacked: bool,
    /// Whether there is space for secondary labels.
    pub is_roomy: bool,
    /// The Service.
    pub service: Area,
    /// Its EndpointSlice.
    pub slice: Area,
    /// The kube-proxy process.
    pub proxy: Area,
    /// The rectangles that make up the node's background box.
    pub trays: Vec<Area>,
    /// The node's name.
    pub node_name: Area,
    /// The client. In a row, it moves to the height of the packet.
    pub client: Area,
    /// The kernel.
    pub kernel: Area,
    /// The column of the Pods.
    pub pods: Area,
    /// The width at the right of that column that is kept for the Pods' counts of requests. May be 0.
    pub counts_w: f64,
}

/// Returns a size that is high enough for the diagram. A lower pane scrolls.
pub fn at_least(size: Size) -> Size {
    let least_h = if size.w - MARGINS < STACKED_BELOW { 550.0 } else { 346.0 };
    Size { h: size.h.max(least_h), ..size }
}

impl Plan {
    /// Divides the frame's body.
    pub fn new(body: Area, is_client_local: bool) -> Plan {
        if body.w < STACKED_BELOW {
            Plan::stacked(body, is_client_local)
        } else {
            Plan::in_a_row(Area { h: body.h.min(HEIGHT_MAX), ..body }, is_client_local)
        }
    }

    fn in_a_row(body: Area, is_client_local: bool) -> Plan {
        let is_roomy = body.w >= ROOMY_FROM;
        let (pods_w, lane_w, client_w) =
            if is_roomy { (152.0, 24.0, 122.0) } else { (140.0, 16.0, 101.0) };
        let counts_w = if body.w >= COUNTS_FROM { COUNTS_W } else { 0.0 };
        let (pods, left) = body.split_right(pods_w + counts_w, lane_w);
        let (top, lower) = left.split_top(if body.h >= 280.0 { 60.0 } else { 52.0 }, 5.0);

        let (proxy_w, watch_w, plus_w) =
            if is_roomy { (250.0, 58.0, 26.0) } else { (128.0, 26.0, 14.0) };
        let (column, cards) = top.split_right(proxy_w, watch_w);
        let (service, slice) =
            cards.split_left(cards.w * if is_roomy { 0.41 } else { 0.5 }, plus_w);
        let proxy = Area { y: top.y + PADDING, h: top.h - PADDING, ..column.inset(PADDING) };

        let (client, rest) = lower.split_left(client_w, 0.0);
        let tray = if is_client_local {
            lower
        } else {
            rest.inset(-PADDING / 2.0).moved(-PADDING / 2.0, 0.0)
        };
        Plan {
            is_stacked: false,
            is_roomy,
            service,
            slice,
            proxy,
            trays: vec![tray, Area { h: body.h, ..column }],
            node_name: Area { x: tray.x + PADDING, y: tray.y + 2.0, w: 150.0, h: NAME_H - 4.0 },
            client: Area { x: client.x + 5.0, w: client.w - 19.0, h: 34.0, ..client },
            kernel: Area {
                w: rest.w - PADDING,
                h: rest.h - NAME_H - PADDING,
                ..rest.moved(0.0, NAME_H)
            },
            pods,
            counts_w,
        }
    }

    fn stacked(body: Area, is_client_local: bool) -> Plan {
        let (top, lower) = body.split_top(94.0, 6.0);
        let (band, lower) = lower.split_top(48.0, 0.0);
        let (pods, left) = lower.split_right((body.w * 0.38).min(170.0), 14.0);

        // The arrow from kube-proxy has to meet the kernel.
        let (cards, column) = top.split_left(left.w - 68.0, 24.0);
        let rows = cards.rows(&[1.0, 1.0], 4.0);
        let column = Area { h: band.bottom() - top.y - 4.0, ..column };
        let proxy =
            Area { y: top.y + NAME_H + 4.0, h: top.h - NAME_H - 10.0, ..column.inset(PADDING) };

        let tray_top = if is_client_local { band.y } else { band.bottom() - PADDING };
        let tray = Area { y: tray_top, h: body.bottom() - tray_top, ..left };
        let joint = Area { x: column.x, y: column.y, w: left.right() - column.x, h: body.h };
        Plan {
            is_stacked: true,
            is_roomy: false,
            service: rows[0],
            slice: rows[1],
            proxy,
            trays: vec![tray, column, joint],
            node_name: Area {
                x: proxy.x + 34.0,
                y: column.bottom() - 20.0,
                w: proxy.w - 34.0,
                h: 16.0,
            },
            client: Area { x: band.x + PADDING, y: band.y + 5.0, w: 94.0, h: 32.0 },
            kernel: Area { h: left.h - PADDING, ..left.inset(PADDING - 1.0) },
            pods,
            counts_w: 0.0,
        }
    }
}
