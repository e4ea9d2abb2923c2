//! Fills image volumes with the files of their images, which the image manager has pulled.
//!
//! Upstream: `getImageVolumes` in `pkg/kubelet/kuberuntime/kuberuntime_manager.go`.
//!
//! Known deviations:
//! - The image is pulled for each container that mounts it, instead of once per sync.
//! - A volume has only the known files of its image, and no programs. A missing `subPath` is empty.
//! - Image garbage collection may remove an image that only a volume uses.

use std::sync::Arc;

use api::core::v1::{ImageVolumeSource, Pod};
use base::Str;
use runtime::registry::Reference;

use crate::kubelet::Kubelet;
use crate::worker::container;

/// Returns the image volumes that a container mounts, each with its index in the Pod's volumes.
pub(crate) fn mounted_images(
    pod: &Pod,
    index: usize,
) -> impl Iterator<Item = (usize, &ImageVolumeSource)> {
    let mounts = &container(pod, index).volume_mounts;
    pod.spec.volumes.iter().enumerate().filter_map(move |(position, volume)| {
        let image = volume.image.as_deref()?;
        mounts.iter().any(|mount| mount.name == volume.name).then_some((position, image))
    })
}

impl Kubelet {
    /// Fills the image volumes that a new container mounts.
    pub(super) fn mount_images(&mut self, uid: &Str, pod: &Pod, index: usize) {
        for (position, source) in mounted_images(pod, index) {
            let Ok(reference) = Reference::parse(&source.reference) else { continue };
            let image = self.machine.image_registry.find(&reference).clone();
            if let Some(tree) = self.machine.volume(uid, position) {
                *tree = Arc::new(runtime::rootfs::image_files(&image, &reference));
            }

            let is_guessed = image.open && image.files.is_empty() || image.has_assumed_files();
            if is_guessed && self.machine.compat.has(compat::Change::VolumeFields) {
                let message = format!(
                    "The simulator doesn't know all files of image {}, so volume {} lacks them.",
                    source.reference, pod.spec.volumes[position].name
                );
                self.assume(uid, message);
            }
        }
    }
}
