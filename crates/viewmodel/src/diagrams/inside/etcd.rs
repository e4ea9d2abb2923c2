//! etcd: the latest revisions, and the members that stored one.

use cluster::decisions::{Query, Topic};

use super::{Inside, Picture};
use crate::diagrams::says;

/// Builds the diagram.
pub fn draw(inside: &Inside<'_>) -> Picture {
    let steps = Query::all(Topic::Etcd);
    let decision = inside.decision([steps.clone().notable(), steps.clone()]);
    Picture { decision, ..Picture::new(says(""), steps) }
}
