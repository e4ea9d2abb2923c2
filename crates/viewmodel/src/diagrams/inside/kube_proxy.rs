//! kube-proxy: the iptables rules that one connection passed.

use cluster::decisions::{Query, Topic};

use super::{Inside, Picture};
use crate::diagrams::says;

/// Builds the diagram.
pub fn draw(inside: &Inside<'_>) -> Picture {
    let steps = Query::all(Topic::Network);
    let decision = inside.decision([steps.clone().notable(), steps.clone()]);
    Picture { decision, ..Picture::new(says(""), steps) }
}
