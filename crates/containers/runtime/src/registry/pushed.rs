//! The tags and digests that the user has pushed, in every registry.
//!
//! The simulator assumes that an unknown image exists. That ends for a repository once something
//! is pushed to it, and for a tag once the user builds it.

use std::sync::Arc;

use base::{BTreeMap, BTreeSet, Str};

use super::{Image, Reference};

/// What is known about the user's own repositories.
#[derive(Clone, Debug, Default)]
pub struct Pushed {
    /// The images by [`manifest_name`]. Each is there under its digest, and under any current tags.
    pub manifests: BTreeMap<Str, Arc<Image>>,
    /// The repositories that were pushed to, by [`repository_name`].
    pub repositories: BTreeSet<Str>,
    /// The repositories from which a pull needs credentials.
    pub private: BTreeSet<Str>,
    /// The full names that the user has given to local images.
    pub local_tags: BTreeSet<Str>,
    /// The full names that nodes had pulled before the user took them or their repository over.
    pub earlier_tags: BTreeSet<Str>,
}

impl Pushed {
    /// Returns the image that a tag or digest currently stands for.
    pub fn get(&self, reference: &Reference) -> Option<&Arc<Image>> {
        self.manifests.get(&manifest_name(reference))
    }

    /// Returns whether a pull needs credentials.
    pub fn is_private(&self, reference: &Reference) -> bool {
        !self.private.is_empty() && self.private.contains(&repository_name(reference))
    }

    /// Returns whether something was pushed to a reference's repository.
    pub fn has_repository(&self, reference: &Reference) -> bool {
        !self.repositories.is_empty() && self.repositories.contains(&repository_name(reference))
    }

    /// Returns whether something was pushed to any repository of a reference's registry.
    pub fn has_registry(&self, reference: &Reference) -> bool {
        let mut registries = self.repositories.iter().filter_map(|name| name.split('/').next());
        registries.any(|registry| reference.registry == registry)
    }

    /// Returns whether a name is the user's, so that it exists only if it was pushed.
    pub fn owns(&self, reference: &Reference) -> bool {
        let name = manifest_name(reference);
        (self.local_tags.contains(&name) || self.has_repository(reference))
            && !self.earlier_tags.contains(&name)
    }
}

/// Returns the full name with the digest if there is one, since that overrides the tag.
pub fn manifest_name(reference: &Reference) -> Str {
    if reference.digest.is_empty() { reference.full() } else { reference.id() }
}

/// Returns the full name without tag and digest.
pub fn repository_name(reference: &Reference) -> Str {
    format!("{}/{}", reference.registry, reference.repository).into()
}
