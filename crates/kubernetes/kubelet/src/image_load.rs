//! The images on a node: those that were pulled, and those loaded as with `ctr images import`.

use std::sync::Arc;

use base::Instant;
use runtime::machine::StoredImage;
use runtime::registry::pushed::{Pushed, repository_name};
use runtime::registry::{Image, Reference};

use crate::kubelet::Kubelet;

impl Kubelet {
    /// Stores an image, whether or not a registry has it. Without `built`, its name decides what it is.
    pub fn load_image(&mut self, reference: &Reference, built: Option<&Arc<Image>>, now: Instant) {
        self.now = now;
        let stored = self.unpack_image(reference, built);
        self.machine.images.insert(reference.full(), stored);
        self.images_changed();
    }

    /// Updates what the registries serve. The node keeps the images that it has.
    pub fn set_pushed_images(&mut self, pushed: Arc<Pushed>) {
        Arc::make_mut(&mut self.machine.image_registry).pushed = pushed;
    }

    /// Returns whether a container can start without a pull.
    pub(crate) fn has_image(&self, reference: &Reference) -> bool {
        let registry = &self.machine.image_registry;
        let needs_other_digest = !reference.digest.is_empty()
            && registry.pushed.owns(reference)
            && registry.stored(reference).is_none();
        self.machine.images.contains_key(&reference.full()) && !needs_other_digest
    }

    /// Makes a name stand for an image on this node, and returns its entry for the image list.
    pub(crate) fn unpack_image(
        &mut self,
        reference: &Reference,
        built: Option<&Arc<Image>>,
    ) -> StoredImage {
        let registry = &mut self.machine.image_registry;
        // Nodes share one registry value until their images differ.
        if built.is_some() || registry.stored(reference).is_some() {
            Arc::make_mut(registry).store(reference, built);
        }

        let image = registry.find(reference);
        let id = match &image.built {
            Some(built) => format!("{}@{}", repository_name(reference), built.digest()).into(),
            None => reference.id(),
        };
        StoredImage { id, size: registry.pull(image).0, since: self.now }
    }

    /// Removes an image, if the node has it.
    pub fn remove_image(&mut self, reference: &Reference, now: Instant) {
        self.now = now;
        self.images_changed();
        self.machine.images.remove(&reference.full());
    }
}
