//! The local images, their tags and the layer cache.

use std::sync::Arc;

use api::evidence::PullError;
use base::{BTreeMap, Str};
use runtime::registry::Built;
use runtime::registry::pushed::{Pushed, manifest_name, repository_name};
use runtime::{Image, ImageRegistry, Reference};

use crate::{Error, Result, base_image};

/// The most tags, the most local images, and the most digests and tags in the registries.
pub const ENTRIES_MAX: usize = 500;

/// Every image in here has [`Image::built`].
#[derive(Clone)]
pub struct Store {
    /// The images by ID, with those that have lost their tags.
    pub images: BTreeMap<Str, Arc<Image>>,
    /// The images by full name.
    pub tags: BTreeMap<Str, Arc<Image>>,
    /// See [`crate::Engine::take_tagged`].
    pub tagged: Vec<Str>,
    /// The images that `docker save` has written, by ID.
    pub saved: BTreeMap<Str, Arc<Image>>,
    /// The results of instructions, by a hash of their inputs.
    pub cache: BTreeMap<Str, CachedStep>,
    /// The number of instructions that were executed, which makes their IDs unique.
    pub executed: u64,
    pub registry: ImageRegistry,
}

/// The image after an instruction, and what was assumed about that instruction.
#[derive(Clone)]
pub struct CachedStep {
    pub image: Arc<Image>,
    pub notes: Vec<String>,
}

/// Returns the build data of a local image.
pub fn built(image: &Image) -> &Built {
    image.built.as_ref().expect("a local image has build data")
}

/// Returns the build data of an image that is being built.
pub fn built_mut(image: &mut Image) -> &mut Built {
    Arc::make_mut(image.built.get_or_insert_default())
}

/// Parses an image name.
pub fn reference(name: &str) -> Result<Reference> {
    Reference::parse(familiar(name)).map_err(|why| format!("invalid tag \"{name}\": {why}").into())
}

/// Returns a full name without Docker Hub's prefixes.
pub fn familiar(name: &str) -> &str {
    name.strip_prefix("docker.io/library/").or(name.strip_prefix("docker.io/")).unwrap_or(name)
}

impl Store {
    pub fn new(registry: ImageRegistry) -> Store {
        Store {
            images: BTreeMap::new(),
            tags: BTreeMap::new(),
            tagged: Vec::new(),
            saved: BTreeMap::new(),
            cache: BTreeMap::new(),
            executed: 0,
            registry,
        }
    }

    pub fn pushed_mut(&mut self) -> &mut Pushed {
        Arc::make_mut(&mut self.registry.pushed)
    }

    /// Returns the full name of an existing tag. Podman writes `localhost/` before a short name.
    pub fn find_tag(&self, name: &str) -> Option<Str> {
        [name, name.trim_start_matches("localhost/")].into_iter().find_map(|name| {
            Some(manifest_name(&reference(name).ok()?)).filter(|full| self.tags.contains_key(full))
        })
    }

    /// Returns the image with a name, or with an ID that starts with it.
    pub fn find(&self, name: &str) -> Result<Arc<Image>> {
        if let Some(tag) = self.find_tag(name) {
            return Ok(self.tags[&tag].clone());
        }
        let prefix = name.trim_start_matches("sha256:");
        let found = self.images.iter().find(|(id, _)| prefix.len() > 2 && id.starts_with(prefix));
        found.map(|(_, image)| image.clone()).ok_or_else(|| {
            Error::missing_object(format!("Error response from daemon: No such image: {name}"))
        })
    }

    /// Returns the full names of an image.
    pub fn tags_of(&self, image: &Image) -> Vec<Str> {
        let tags = self.tags.iter().filter(|(_, tagged)| built(tagged).id == built(image).id);
        tags.map(|(name, _)| name.clone()).collect()
    }

    /// Keeps an image, and points these names to it.
    pub fn add(&mut self, image: &Arc<Image>, names: &[Reference]) -> Result<()> {
        if self.images.len().max(self.tags.len() + names.len()) >= ENTRIES_MAX {
            return Err(Error::not_simulated(format!(
                "the simulator keeps at most {ENTRIES_MAX} images and tags; remove some with `docker rmi`"
            )));
        }

        self.images.insert(built(image).id.clone(), image.clone());
        for name in names {
            self.tags.insert(manifest_name(name), image.clone());
            self.tagged.push(manifest_name(name));
        }
        Ok(())
    }

    /// Like [`Store::add`], for names that the user has chosen. No registry has them until a push.
    pub fn tag(&mut self, image: &Arc<Image>, names: &[Reference]) -> Result<()> {
        if names.iter().any(|name| !name.digest.is_empty()) {
            return Err("refusing to create a tag with a digest reference".into());
        }
        self.add(image, names)?;
        self.pushed_mut().local_tags.extend(names.iter().map(Reference::full));
        Ok(())
    }

    /// Returns the size of all layers that builds have added and that are still kept.
    pub fn layer_bytes(&self) -> u64 {
        let kept = [&self.images, &self.saved, &self.registry.pushed.manifests];
        let layers = kept
            .into_iter()
            .flat_map(BTreeMap::values)
            .flat_map(|image| &built(image).history[1..]);
        let cached = self.cache.values().filter_map(|step| built(&step.image).history.last());
        let sizes: BTreeMap<Str, u64> =
            layers.chain(cached).map(|layer| (layer.id.clone(), layer.bytes)).collect();
        sizes.values().sum()
    }

    /// Returns the image that a registry has.
    pub fn fetch(&self, reference: &Reference, is_logged_in: bool) -> Result<Arc<Image>> {
        let full = reference.full();
        match self.registry.refusal(familiar(&full), reference, is_logged_in.then_some(true)) {
            Some((PullError::Denied, _))
                if !self.registry.pushed.has_registry(reference)
                    && let Some(error) = runtime::registry::connection_error(reference) =>
            {
                Err(error.into())
            }
            Some((PullError::Denied, _)) => Err(Error::missing_object(format!(
                "pull access denied for {}, repository does not exist or may require 'docker login'",
                familiar(&repository_name(reference))
            ))),
            Some(_) => {
                Err(format!("manifest for {} not found: manifest unknown", familiar(&full)).into())
            }
            None => Ok(self
                .registry
                .pushed
                .get(reference)
                .cloned()
                .unwrap_or_else(|| base_image::described(&self.registry, reference))),
        }
    }
}
