//! ImageLocality: prefers nodes that already hold the Pod's images.
//!
//! Upstream: `pkg/scheduler/framework/plugins/imagelocality/image_locality.go`.

use base::Str;

use super::{Incoming, Plugin, SCORE_MAX, Scope, State, node};
use crate::cache::{Cache, NodeId};

/// The ImageLocality plugin.
pub struct ImageLocality;

const MIB: i64 = 1024 * 1024;
const SIZE_MIN: i64 = 23 * MIB;
const SIZE_MAX_PER_CONTAINER: i64 = 1000 * MIB;

/// How many nodes hold each image of a class.
#[derive(Clone, Debug, Default)]
pub struct ImageState {
    holders: Vec<u32>,
    nodes: usize,
    /// A version that changes whenever the counts do.
    pub version: u32,
}

impl ImageState {
    /// Updates the node counts.
    pub fn update(&mut self, pod: &Incoming, cache: &Cache) {
        let count = |name: Str| cache.image_nodes.get(&name).copied().unwrap_or(0);
        let holders = || images(pod).map(count);
        let is_unchanged =
            self.nodes == cache.order.len() && holders().eq(self.holders.iter().copied());
        if !is_unchanged {
            self.holders = holders().collect();
            self.nodes = cache.order.len();
            self.version += 1;
        }
    }
}

impl Plugin for ImageLocality {
    fn name(&self) -> &'static str {
        "ImageLocality"
    }

    fn scope(&self) -> Scope {
        Scope::Images
    }

    fn pre_score(&self, pod: &Incoming, cache: &Cache, _: &[NodeId], state: &mut State) -> bool {
        state.images.update(pod, cache);
        true
    }

    fn score(&self, pod: &Incoming, cache: &Cache, id: NodeId, state: &State) -> i64 {
        let info = node(cache, id);
        let containers = pod.needs.images.len() as i64;
        if info.images.is_empty() || containers == 0 {
            return 0;
        }

        // An image counts in proportion to the nodes that have it. Otherwise, the first node to
        // pull it would attract every replica.
        let nodes = state.images.nodes.max(1) as f64;
        let size = |(name, holders): (Str, &u32)| match info.images.get(&name) {
            Some(size) => (*size as f64 * (f64::from(*holders) / nodes)) as i64,
            None => 0,
        };
        let sum: i64 = images(pod).zip(&state.images.holders).map(size).sum();

        // Image volumes add to the sum, but not to its limit.
        let size_max = SIZE_MAX_PER_CONTAINER * containers;
        SCORE_MAX * (sum.clamp(SIZE_MIN, size_max) - SIZE_MIN) / (size_max - SIZE_MIN)
    }
}

/// The images of the Pod's containers, then those of its image volumes.
fn images(pod: &Incoming) -> impl Iterator<Item = Str> {
    let sources = pod.needs.spec.volumes.iter().filter_map(|volume| volume.image.as_ref());
    let mounted = sources.map(|source| with_tag(&source.reference).into());
    pod.needs.images.iter().cloned().chain(mounted)
}

/// An image name without a tag or digest means `:latest`.
pub fn with_tag(image: &str) -> String {
    let after_slash = image.rfind('/').map_or(0, |i| i + 1);
    if image[after_slash..].contains(':') || image.contains('@') {
        image.to_string()
    } else {
        format!("{image}:latest")
    }
}

#[cfg(test)]
mod tests {
    use super::with_tag;
    use crate::testing::scores;

    /// Half the nodes have the 523 MiB image, so 261.5 MiB count, less the 23 MiB threshold, out of
    /// a range of 977.
    #[test]
    fn a_node_that_holds_the_image_scores_by_size_and_by_how_many_nodes_hold_it() {
        let nodes = ["a image=app:1=523", "b"];
        assert_eq!(scores("ImageLocality", &nodes, &[], "p image=app:1"), "a:24 b:0");
    }

    #[test]
    fn an_image_volume_counts() {
        let nodes = ["a image=data:1=523", "b"];
        let pod = r#"p image=app:1 | {"volumes":[{"name":"v","image":{"reference":"data:1"}}]}"#;
        assert_eq!(scores("ImageLocality", &nodes, &[], pod), "a:24 b:0");
    }

    #[test]
    fn small_images_do_not_matter() {
        let nodes = ["a image=app:1=20", "b"];
        assert_eq!(scores("ImageLocality", &nodes, &[], "p image=app:1"), "a:0 b:0");
    }

    #[test]
    fn a_name_without_tag_means_latest() {
        assert_eq!(with_tag("nginx"), "nginx:latest");
        assert_eq!(with_tag("reg:5000/nginx"), "reg:5000/nginx:latest");
        assert_eq!(with_tag("reg:5000/nginx:1"), "reg:5000/nginx:1");
        assert_eq!(with_tag("nginx@sha256:00"), "nginx@sha256:00");
    }
}
