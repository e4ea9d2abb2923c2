//! Simulates the kubelet's image garbage collection with its default thresholds.
//!
//! Upstream: `pkg/kubelet/images/image_gc_manager.go`.
//!
//! Known deviations:
//! - Images share no layers, so removing one frees its full size.
//! - The oldest image is removed first, rather than the least recently used.

use base::{Duration, Instant, Str};

use crate::kubelet::Kubelet;

/// The disk usage in percent that triggers collection (`imageGCHighThresholdPercent`).
const USED_MAX: i64 = 85;
/// The disk usage in percent that collection aims for (`imageGCLowThresholdPercent`).
const USED_TARGET: i64 = 80;
/// The interval between collections.
const EVERY: Duration = Duration::mins(5);
/// The minimum age of an image to be removed (`imageMinimumGCAge`).
const AGE_MIN: Duration = Duration::mins(2);

/// The time and result of the last image garbage collection.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct Collection {
    last_run: Option<Instant>,
    failed: bool,
}

/// Returns whether a disk's usage is below the threshold for collection.
pub(crate) fn has_room(disk: i64, available: i64) -> bool {
    available > disk / 100 * (100 - USED_MAX)
}

impl Kubelet {
    /// Removes unused images if disk usage is above the threshold and a collection is due. Returns
    /// the bytes freed.
    pub(crate) fn collect_images(&mut self, disk: i64, available: i64) -> i64 {
        let state = self.agent.collection;
        let last_run = state.last_run.unwrap_or(self.agent.started);
        if has_room(disk, available) || self.now.since(last_run) < EVERY {
            return 0;
        }

        // Aim below the threshold, so that the next pull doesn't cross it again.
        let bytes_to_free = disk / 100 * (100 - USED_TARGET) - available;
        let freed = self.remove_images(bytes_to_free);
        let failed = freed < bytes_to_free;
        self.agent.collection = Collection { last_run: Some(self.now), failed };

        if failed {
            let why = format!(
                "Failed to garbage collect required amount of images. Attempted to free {bytes_to_free} bytes, \
                 but only found {freed} bytes eligible to free."
            );
            self.node_event_of("Warning", "FreeDiskSpaceFailed", why.clone());
            // Report `ImageGCFailed` only after two consecutive failures.
            if state.failed {
                self.node_event_of("Warning", "ImageGCFailed", why);
            }
        }
        freed
    }

    /// Removes unused images until `wanted` bytes are freed or none remain. Returns the bytes
    /// freed.
    pub(crate) fn remove_images(&mut self, wanted: i64) -> i64 {
        let used = self.machine.images_in_use();
        let mut unused: Vec<(Instant, Str, i64)> = self
            .machine
            .images
            .iter()
            .filter(|(name, image)| !used.contains(*name) && self.now.since(image.since) >= AGE_MIN)
            .map(|(name, image)| (image.since, name.clone(), image.size))
            .collect();
        base::sort::naturally(&mut unused);

        let mut freed = 0;
        for (_, name, size) in unused {
            if freed >= wanted {
                break;
            }
            self.machine.images.remove(&name);
            freed += size;
        }

        if freed > 0 {
            self.images_changed();
        }
        freed
    }
}
