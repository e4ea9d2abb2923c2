//! The local images, their tags and the layer cache.

use std::sync::Arc;

use api::evidence::PullError;
use base::{BTreeMap, Duration, Instant, Str};
use runtime::image::pushed::{Pushed, manifest_name, repository_name};
use runtime::image::{Built, Layer, hex};
use runtime::{Image, ImageRegistry, Reference, rootfs};

use crate::build::users;
use crate::{Result, launch};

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
    Reference::parse(familiar(name)).map_err(|why| format!("invalid tag \"{name}\": {why}"))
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
        found
            .map(|(_, image)| image.clone())
            .ok_or(format!("Error response from daemon: No such image: {name}"))
    }

    /// Returns the full names of an image.
    pub fn tags_of(&self, image: &Image) -> Vec<Str> {
        let tags = self.tags.iter().filter(|(_, tagged)| built(tagged).id == built(image).id);
        tags.map(|(name, _)| name.clone()).collect()
    }

    /// Keeps an image, and points these names to it.
    pub fn add(&mut self, image: &Arc<Image>, names: &[Reference]) -> Result<()> {
        if self.images.len().max(self.tags.len() + names.len()) >= ENTRIES_MAX {
            return Err(format!(
                "the simulator keeps at most {ENTRIES_MAX} images and tags; remove some with `docker rmi`"
            ));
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
            Some((PullError::Denied, _)) => Err(format!(
                "pull access denied for {}, repository does not exist or may require 'docker login'",
                familiar(&repository_name(reference))
            )),
            Some(_) => Err(format!("manifest for {} not found: manifest unknown", familiar(&full))),
            None => Ok(self
                .registry
                .pushed
                .get(reference)
                .cloned()
                .unwrap_or_else(|| self.described(reference))),
        }
    }

    /// Returns the described or assumed image with this name, as the start of a build.
    pub fn described(&self, reference: &Reference) -> Arc<Image> {
        let distroless = reference.repository.strip_prefix("distroless/");
        let node = distroless.and_then(|name| name.strip_prefix("nodejs"));
        let name = match node.and_then(|rest| rest.split('-').next()) {
            Some("") => "node".into(),
            Some(version) => format!("node:{version}").into(),
            None => reference.full(),
        };

        // The name and the tag select these, and an image that is built on it has its own.
        let context = launch::context(&self.registry, &name);
        let mut image = Image {
            base: Some(rootfs::system_of(&context)),
            env: context.env().collect(),
            open: context.is_open,
            variants: Vec::new(),
            ..Image::clone(&context.image)
        };
        if let Some(variant) = distroless {
            make_distroless(&mut image, variant, &reference.tag);
        }

        start_history(&mut image, &reference.full());
        let ports =
            image.programs.iter().filter(|program| program.names.contains(&image.main().into()));
        let ports = ports.take(1).flat_map(|program| &program.ports);
        let ports = ports.map(|port| format!("{}/{}", port.number, port.protocol.lower()).into());
        built_mut(&mut image).exposed_ports = ports.collect();
        if !image.name.is_empty() {
            built_mut(&mut image).base_name = context.name;
            built_mut(&mut image).base_tag = context.tag;
        }

        match image.name.as_str() {
            _ if distroless.is_some() => users::add(&mut image, "nonroot", NONROOT),
            "node" => users::add(&mut image, "node", 1_000),
            "nginx" | "nginxinc/nginx-unprivileged" => users::add(&mut image, "nginx", 101),
            _ => {}
        }
        Arc::new(image)
    }
}

/// The ID of the `nonroot` user in distroless images.
const NONROOT: u32 = 65_532;

/// Reduces an image to one of Google's distroless images, which have a runtime but no shell.
fn make_distroless(image: &mut Image, variant: &str, tag: &str) {
    let (entrypoint, megabytes): (&[&str], i64) = match variant {
        _ if variant.starts_with("nodejs") => (&["node"], 50),
        _ if variant.starts_with("java") => (&["/usr/bin/java", "-jar"], 80),
        _ if variant.starts_with("python") => (&["/usr/bin/python3"], 20),
        _ => (&[], 2),
    };
    image.entrypoint = entrypoint.iter().copied().map(Str::from).collect();
    image.cmd.clear();
    image.size = megabytes * 1_000_000;
    image.language = !entrypoint.is_empty();
    image.open = false;
    image.shell = tag.contains("debug");
    image.user = if tag.contains("nonroot") { NONROOT } else { 0 };
}

/// Gives a base image its build data.
pub fn start_history(image: &mut Image, name: &str) {
    if image.env.iter().all(|(name, _)| name != "PATH") {
        let path = "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin";
        image.env.insert(0, ("PATH".into(), path.into()));
    }

    let layer = Layer {
        id: hex(name).into(),
        created: Instant::START - Duration::mins(21 * 24 * 60),
        created_by: format!("FROM {}", familiar(name)).into(),
        bytes: image.size as u64,
    };
    image.built = Some(Arc::new(Built {
        id: layer.id.clone(),
        user: if image.user == 0 { Str::new() } else { image.user.to_string().into() },
        group: image.user,
        history: vec![layer],
        ..Built::default()
    }));
}
