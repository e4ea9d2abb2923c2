//! The images that a cluster can pull: those of the catalog, those of its scenario and unknown ones.

mod build;
mod built;
pub mod catalog;
pub mod pushed;

use std::sync::Arc;

use api::core::v1::Container;
use api::evidence::PullError;
use base::path::base_name;
use base::{BTreeMap, Duration, Str};
use images::ScenarioImage;
use images::pull::Repository;
pub use images::pull::{connection_error, is_local_registry};
use images::tags::Tags;
pub use images::{Reference, hex};
use software::behavior::Behavior;

use super::program::Program;
use crate::registry::catalog::catalog;
use crate::resolve::description::Description;
use crate::resolve::{is_command, wrappers};
pub use built::{Built, Layer};
use pushed::{Pushed, manifest_name};

/// The user ID of a container that must not run as root, if its image's user is unknown.
pub const ASSUMED_USER: u32 = 65_532;

/// The entrypoint of an image whose real one is unknown.
const PLACEHOLDER: &str = "/app";

/// The metadata and simulated behavior of an image.
#[derive(Clone, Debug)]
pub struct Image {
    /// The repository without registry or tag, such as `nginx` or `hashicorp/http-echo`. Empty for
    /// unknown images.
    pub name: Str,
    /// The download size in bytes.
    pub size: i64,
    /// The duration of a pull, excluding time in the queue.
    pub pull: Duration,
    /// The image's `ENTRYPOINT`.
    pub entrypoint: Vec<Str>,
    /// The image's `CMD`.
    pub cmd: Vec<Str>,
    /// The image's `WORKDIR`, or an empty string.
    pub working_dir: Str,
    /// Whether the image has a shell and standard Unix tools.
    pub shell: bool,
    /// The default user ID (0 is root).
    pub user: u32,
    /// Whether a description states the user.
    pub states_user: bool,
    /// The environment variables that the image sets.
    pub env: Vec<(Str, Str)>,
    /// Environment variables of which one must be set, and the error to exit with otherwise.
    pub needs: Option<(Vec<Str>, Str)>,
    /// The tags that exist.
    pub tags: Tags,
    /// Whether a pull needs credentials.
    pub is_private: bool,
    /// The images of the tags that differ, by tag pattern.
    pub variants: Vec<(Str, Arc<Image>)>,
    /// What a user states about the main program.
    pub description: Option<Arc<Description>>,
    /// The program to run unless the container sets `command`, for a scenario's plain server.
    pub program: Option<Program>,
    /// The programs that the image provides.
    pub programs: Arc<[Behavior]>,
    /// The names of the programs that exist but aren't described.
    pub commands: Vec<Str>,
    /// Where its programs are installed, as far as that is known.
    pub program_paths: Vec<Str>,
    /// Whether a description states `complete: true`, so that it has no other programs.
    pub is_exhaustive: bool,
    /// The standard tools that differ from the base OS, each with whether the image has it.
    pub tools: Vec<(Str, bool)>,
    /// The names of the client programs that the image provides.
    pub clients: Vec<Str>,
    /// Whether the contents are unknown, so that any program is assumed to exist.
    pub open: bool,
    /// The inputs that aren't reported as unread, or `None` for an image outside the catalog.
    pub known_inputs: Option<Vec<Str>>,
    /// Whether this is a language runtime image, such as `python` or `node`.
    pub language: bool,
    /// The index of the base OS, unless the image's name and tag select it.
    pub base: Option<usize>,
    /// The directories that the image adds to its base OS, as absolute paths.
    pub directories: Vec<Str>,
    /// The files that the image adds to its base OS, by absolute path.
    pub files: Arc<[(Str, Str)]>,
    /// The Secrets (or `configmap/NAME` ConfigMaps) that the image creates in its namespace, with
    /// their keys.
    pub installs: Vec<(Str, Vec<Str>)>,
    /// Resident memory in bytes while it runs.
    pub memory: i64,
    /// The CPU time that an unknown program takes to start, such as for a JVM.
    pub startup_cpu: Duration,
    /// What a build has added, if the image comes from the user's machine.
    pub built: Option<Arc<Built>>,
}

impl Image {
    /// Creates an image of which nothing is known.
    fn open() -> Image {
        let mut image = Image {
            name: Str::new(),
            size: 0,
            pull: Duration::ZERO,
            entrypoint: vec![PLACEHOLDER.into()],
            cmd: Vec::new(),
            working_dir: Str::new(),
            shell: true,
            user: 0,
            states_user: false,
            env: Vec::new(),
            needs: None,
            tags: Tags::Any,
            is_private: false,
            variants: Vec::new(),
            description: None,
            program: None,
            programs: Arc::new([]),
            commands: Vec::new(),
            program_paths: Vec::new(),
            is_exhaustive: false,
            tools: Vec::new(),
            clients: Vec::new(),
            open: true,
            known_inputs: None,
            language: false,
            base: None,
            directories: Vec::new(),
            files: Arc::new([]),
            installs: Vec::new(),
            memory: 12 << 20,
            startup_cpu: Duration::ZERO,
            built: None,
        };
        image.set_size(50_000_000);
        image
    }

    /// Sets the size in bytes and the corresponding pull duration.
    fn set_size(&mut self, bytes: i64) {
        // Real sizes aren't round.
        self.size = bytes + 3_517;
        self.pull = Duration::millis(300 + bytes / 1_000_000 * 16);
    }

    /// Returns the image that a tag selects.
    pub(crate) fn for_tag<'a>(image: &'a Arc<Image>, tag: &str) -> &'a Arc<Image> {
        image.variant(tag).unwrap_or(image)
    }

    fn variant(&self, tag: &str) -> Option<&Arc<Image>> {
        // A digest could be that of any version.
        let mut variants = self.variants.iter().filter(|_| !tag.is_empty());
        variants.find(|(pattern, _)| images::tags::matches(pattern, tag)).map(|(_, image)| image)
    }

    /// Returns a container's working directory, or an empty string for the root.
    pub(crate) fn folder_of(&self, container: &Container) -> Str {
        let is_stated = !container.working_dir.is_empty();
        if is_stated { container.working_dir.clone() } else { self.working_dir.clone() }
    }

    /// Returns whether nothing is known about the image, not even its name.
    pub fn is_unknown(&self) -> bool {
        self.open && self.name.is_empty()
    }

    /// Returns the name of the image's default program.
    pub fn main(&self) -> &str {
        let mut names = self.entrypoint.iter().chain(&self.cmd).map(|word| base_name(word));
        names.find(|name| !catalog().has_word("wrappers", name)).unwrap_or_default()
    }

    /// Returns a container's effective command line, without entrypoint wrapper scripts.
    pub fn command_line(&self, command: &[Str], args: &[Str]) -> Vec<String> {
        // For an unknown image, `args` may be a complete command.
        let whole = self.open && args.first().is_some_and(|word| is_command(base_name(word)));
        let entry = match command {
            [] if whole => &[],
            [] => &self.entrypoint[..],
            command => command,
        };
        let args = match (args.is_empty(), command.is_empty()) {
            (false, _) => args,
            (true, true) => &self.cmd[..],
            (true, false) => &[],
        };
        let mut words: Vec<String> = entry.iter().chain(args).map(Str::to_string).collect();
        words.drain(..wrappers(&words));
        if words.first().is_some_and(|word| is_for_default_program(word))
            && let Some(default_program) = self.cmd.first()
        {
            words.insert(0, default_program.to_string());
        }
        words
    }
}

/// The simulated image registry: all images that can be pulled, and their behavior.
#[derive(Clone, Debug)]
pub struct ImageRegistry {
    /// Images added by the scenario.
    images: BTreeMap<Str, Arc<Image>>,
    /// The fallback for unknown images.
    other: Arc<Image>,
    /// A fixed duration and size for every pull, used when comparing with recorded runs.
    uniform: Option<(Duration, i64)>,
    /// The user's own repositories.
    pub pushed: Arc<Pushed>,
    /// The built images that this node has, by [`manifest_name`]. Their tags may have moved since.
    stored: BTreeMap<Str, Arc<Image>>,
}

impl Default for ImageRegistry {
    fn default() -> ImageRegistry {
        ImageRegistry {
            images: BTreeMap::new(),
            other: Arc::new(Image { memory: 8 << 20, ..Image::open() }),
            uniform: None,
            pushed: Arc::default(),
            stored: BTreeMap::new(),
        }
    }
}

impl ImageRegistry {
    /// Adds a scenario's images. A name with a tag matches only that tag, and builds on the entry for its
    /// repository. Any other builds on the catalog's.
    pub fn add(&mut self, entries: &[ScenarioImage]) {
        let has_tag = |entry: &&ScenarioImage| has_tag(&entry.name);
        let repositories = entries.iter().filter(|entry| !has_tag(entry));

        for entry in repositories.chain(entries.iter().filter(has_tag)) {
            for name in std::iter::once(&entry.name).chain(&entry.aliases) {
                let image = self.build(name, entry);
                self.images.insert(name.clone(), Arc::new(image));
            }
        }
    }

    fn build(&self, name: &str, entry: &ScenarioImage) -> Image {
        let reference = Reference::parse(name).ok().filter(|_| !entry.is_plain_server);
        let Some(reference) = reference else {
            return Image::plain_server(name, &entry.description);
        };

        let mut start = Image::clone(match has_tag(name) {
            true => self.find(&reference),
            false => catalog().find(&reference.repository).unwrap_or(&self.other),
        });
        // A tag that has its own entry exists, and a mirror may have any.
        if has_tag(name) || start.name != reference.short() {
            start.tags = Tags::Any;
        }
        start.described(&entry.description)
    }

    /// Sets a fixed duration and size for every pull.
    pub fn uniform(mut self, pull: Duration, size: i64) -> ImageRegistry {
        self.uniform = Some((pull, size));
        self
    }

    /// Looks up an image, falling back to the unknown image. Mirrors under another registry or
    /// organization match too.
    pub fn find(&self, reference: &Reference) -> &Arc<Image> {
        if let Some(image) = self.stored(reference) {
            return image;
        }

        let known = self.added(reference).or_else(|| catalog().find(&reference.repository));
        Image::for_tag(known.unwrap_or(&self.other), &reference.tag)
    }

    /// Returns whether a container may run the user's own code, as far as is known before its pull.
    pub fn may_run_code(&self, container: &Container) -> bool {
        let Ok(reference) = Reference::parse(&container.image) else { return false };
        let image = self.pushed.get(&reference).unwrap_or_else(|| self.find(&reference));
        let is_node = |word: &Str| nodejs::knows(base_name(word));
        if image.built.is_some() || image.name == "node" || image.commands.iter().any(is_node) {
            return true;
        }

        // In any other image, the program has to come from the command line or a volume.
        let words = || container.command.iter().chain(&container.args);
        let mut mounts = container.volume_mounts.iter();
        words().any(is_node)
            && (words().any(|word| word == "-e")
                || mounts.any(|mount| !mount.mount_path.ends_with("/serviceaccount")))
    }

    /// Returns the built image that this node has under a name.
    pub fn stored(&self, reference: &Reference) -> Option<&Arc<Image>> {
        if self.stored.is_empty() {
            return None;
        }
        self.stored.get(&manifest_name(reference))
    }

    /// Sets the built image that this node has under a name.
    pub fn store(&mut self, reference: &Reference, image: Option<&Arc<Image>>) {
        for name in [reference.full(), manifest_name(reference)] {
            match image {
                Some(image) => self.stored.insert(name, image.clone()),
                None => self.stored.remove(&name),
            };
        }
    }

    /// Returns the fallback for unknown images.
    pub fn unknown(&self) -> Arc<Image> {
        self.other.clone()
    }

    fn added(&self, reference: &Reference) -> Option<&Arc<Image>> {
        if self.images.is_empty() {
            return None;
        }

        let Reference { registry, repository, tag, .. } = reference;
        let short = reference.short();
        let names = [
            &format!("{registry}/{repository}"),
            &format!("{registry}/{short}"),
            repository.as_str(),
            short,
        ];

        let mut tagged =
            names.into_iter().filter_map(|name| self.images.get(format!("{name}:{tag}").as_str()));
        tagged.next().or_else(|| names.into_iter().find_map(|name| self.images.get(name)))
    }

    /// Returns the size in bytes and the duration of a pull.
    pub fn pull(&self, image: &Image) -> (i64, Duration) {
        self.uniform.map_or((image.size, image.pull), |(pull, size)| (size, pull))
    }

    /// Returns whether the image can be pulled only because the simulator assumes that it exists.
    pub fn assumes_pull(&self, reference: &Reference) -> bool {
        let is_guessed = match catalog().find(&reference.repository) {
            None => true,
            Some(_) if !catalog().has_word("publicRegistries", &reference.registry) => true,
            // Anyone on Docker Hub can name an image like an official one, and no digest is known.
            Some(image) => {
                reference.registry == "docker.io"
                    && catalog().has_word("official", &image.name)
                    && (image.name != reference.short() || !reference.digest.is_empty())
                    && !reference.repository.split('/').any(is_repackager)
            }
        };

        is_guessed
            && self.added(reference).is_none()
            && self.stored(reference).is_none()
            && self.refusal(&reference.full(), reference, Some(true)).is_none()
    }

    /// Returns the error and containerd's message if the image cannot be pulled.
    ///
    /// `secrets` says whether the Pod has credentials for the registry, and is `None` if it has no
    /// `imagePullSecrets`.
    pub fn refusal(
        &self,
        text: &str,
        reference: &Reference,
        secrets: Option<bool>,
    ) -> Option<(PullError, String)> {
        self.refusal_with(text, reference, secrets, compat::Compat::default())
    }

    /// Like [`Self::refusal`], with only the changes of `compat`.
    pub fn refusal_with(
        &self,
        text: &str,
        reference: &Reference,
        secrets: Option<bool>,
        compat: compat::Compat,
    ) -> Option<(PullError, String)> {
        let is_private = self.pushed.is_private(reference);
        let is_pushed = self.pushed.get(reference).is_some();
        let is_published =
            |image: &Image| image.name == reference.short() || image.name.contains('/');

        let repository = match (self.added(reference), catalog().find(&reference.repository)) {
            (added, _) if is_pushed => Repository::Own {
                has_tag: true,
                is_private: is_private || added.is_some_and(|image| image.is_private),
            },
            (None, _)
                if compat.has(compat::Change::ImageNames)
                    && let Some(error) = connection_error(reference) =>
            {
                if !self.pushed.has_registry(reference) {
                    return Some((PullError::Denied, images::pull::unreachable(reference, &error)));
                }
                Repository::Own { has_tag: false, is_private }
            }
            (None, known)
                if self.pushed.owns(reference)
                    && !known.is_some_and(|image| is_published(image)) =>
            {
                // Docker Hub answers for a repository that doesn't exist as for a private one.
                if reference.registry == "docker.io" && !self.pushed.has_repository(reference) {
                    return Some((PullError::Denied, images::pull::denial(reference)));
                }
                Repository::Own { has_tag: false, is_private }
            }
            (Some(image), _) => {
                Repository::Described { tags: &image.tags, is_private: image.is_private }
            }
            (None, Some(image))
                if image.tags.unknown_variant(&reference.tag).is_some()
                    && catalog().has_word("commonVariantsOnly", &image.name)
                    && compat.has(compat::Change::ImageVariants) =>
            {
                static NO_TAGS: Tags = Tags::Only(Vec::new());
                Repository::BuiltIn(&image.name, &NO_TAGS)
            }
            (None, Some(image)) => Repository::BuiltIn(&image.name, &image.tags),
            (None, None) => Repository::Unknown,
        };
        images::pull::refusal(text, reference, repository, secrets)
    }
}

/// Returns whether common entrypoint scripts put the image's default program before this first
/// argument: a flag, a URL or a configuration file.
pub(crate) fn is_for_default_program(argument: &str) -> bool {
    argument.starts_with('-') || argument.contains("://") || argument.ends_with(".conf")
}

/// Returns whether an organization repackages software with scripts of its own.
pub(crate) fn is_repackager(organization: &str) -> bool {
    catalog().has_word("repackagers", organization)
}

fn has_tag(name: &str) -> bool {
    base_name(name).contains(':')
}

#[cfg(test)]
mod tests {
    use super::*;

    fn refused(text: &str, secrets: Option<bool>, want: &str) {
        let reference = Reference::parse(text).unwrap();
        let refusal = ImageRegistry::default().refusal(text, &reference, secrets);
        let why = refusal.map(|(_, message)| message).unwrap_or_default();
        assert!(why.contains(want) && why.is_empty() == want.is_empty(), "{text}: {why}");
    }

    #[test]
    fn names_that_the_library_lacks_are_refused() {
        for text in ["ngnix:1.27", "postgress", "nonexist:1", "my-app:v1"] {
            refused(text, None, "pull access denied, repository does not exist");
        }
        for text in ["tomcat:10", "docker.io/library/nginx", "someone/app:7", "ghcr.io/ngnix:1"] {
            refused(text, None, "");
        }
    }

    #[test]
    fn tags_that_never_existed_are_refused() {
        let never = [
            "nginx:1.161",
            "nginx:9.9",
            "nginx:latst",
            "redis:99-alpine",
            "nginx:bad",
            "gcr.io/google-samples/kubernetes-bootcamp:v10",
            "jocatalin/kubernetes-bootcamp:v3",
        ];
        never.iter().for_each(|text| refused(text, None, "not found"));
        let there = [
            "nginx:1.27",
            "nginx",
            "nginx:stable-alpine3.20",
            "debian:bookworm-slim",
            &format!("nginx@sha256:{}", hex("any")),
            "python:3.13-rc-slim",
            "my.registry/nginx:v77",
            "jocatalin/kubernetes-bootcamp:v2",
        ];
        there.iter().for_each(|text| refused(text, None, ""));
    }

    #[test]
    fn a_registry_that_cannot_exist_is_unreachable() {
        refused("localhost/shop:v1", None, "dial tcp 127.0.0.1:443: connect: connection refused");
        refused("localhost:5000/nginx", Some(true), "Head \"http://localhost:5000/v2/nginx/");
        refused("127.0.0.1:32000/shop", None, "connection refused");
        refused("Jane/shop", None, "lookup Jane: no such host");
        refused("invalid.registry.k8s.io/invalid/alpine:3.1", None, "no such host");
    }

    #[test]
    fn a_pull_is_assumed_unless_the_image_is_known_to_be_there() {
        let assumes =
            |text: &str| ImageRegistry::default().assumes_pull(&Reference::parse(text).unwrap());
        let pinned = format!("nginx@sha256:{}", hex("any"));
        for text in ["jane/shop:1", "jane/nginx", "regsitry.k8s.io/pause:3.10", &pinned] {
            assert!(assumes(text), "{text}");
        }
        for text in ["nginx", "bitnami/nginx", "registry.k8s.io/e2e-test-images/nginx", "my-app"] {
            assert!(!assumes(text), "{text}");
        }
    }

    #[test]
    fn private_images_require_a_pull_secret() {
        refused("jane/private-app:1", None, "pull access denied");
        refused("example.com/team/app:1", Some(false), "401 Unauthorized");
        refused("example.com/team/app:1", Some(true), "");
        refused("example.com/team/app:1", None, "");
        refused("nginx:1.27", Some(false), "");
    }

    #[test]
    fn misspelled_variants_are_refused() {
        for text in [
            "nginx:1.27-alpnie",
            "postgres:16-alpin",
            "nginx:1.27-typo",
            "python:3.13-slim-bookwrom",
            "node:lts-alpinee3.20",
        ] {
            refused(text, None, "not found");
        }
        for text in [
            "nats:2.10-scratch",
            "php:8.3-fpm-alpine3.20",
            "mysql:8.4-oraclelinux9",
            "mongo:8-new",
            "my.registry/nginx:1.27-new",
        ] {
            refused(text, None, "");
        }
    }
}
