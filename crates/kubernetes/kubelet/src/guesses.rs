//! What the runtime needs to know about a Pod in order to stand in for unknown programs.

use api::core::v1::{Container, Pod, Volume};
use api::expansion::expand;
use base::Str;
use runtime::container::Settings;
use runtime::registry::ASSUMED_USER;
use runtime::resolve::ImageContext;
use runtime::resolve::description::ANNOTATION;
use shell::files::Capability::{self, Chown, DacOverride, Setgid, Setuid};
use software::assumption::Assumption;
use software::server::Server;
use software::stand_in::PublicConfig;

use crate::env::{self, Source};
use crate::kubelet::Kubelet;
use crate::volumes;

/// The highest memory limit that many applications exceed even while idle, in bytes.
const LOW_MEMORY_MAX: i64 = 64 << 20;
const PULL_RISK: &str = "On a real cluster, a misspelled name, or a private image without a pull \
    Secret, gives ErrImagePull.";

impl Kubelet {
    /// Returns the mount paths of a container's volumes that a program which isn't run may write to.
    pub(crate) fn unknown_mounts(&self, uid: &Str, index: usize) -> Vec<Str> {
        let worker = &self.agent.workers[uid];
        let has_unknown_writer = |volume: &Volume| {
            let mut others = (0..worker.containers.len()).filter(|other| *other != index);
            !volumes::is_generated(volume)
                && others.any(|other| {
                    let mut mounts = worker.spec(other).volume_mounts.iter();
                    mounts.any(|mount| mount.name == volume.name && !mount.read_only)
                        && self.has_unknown_effects(uid, other)
                })
        };
        mount_paths(&worker.pod, worker.spec(index), has_unknown_writer)
    }

    /// Returns an assumption if a server locks a data directory that other nodes can mount too.
    pub(crate) fn assumption_of_lock(
        &self,
        pod: &Pod,
        settings: &Settings,
        server: &Server,
    ) -> Option<String> {
        let data = server.data.as_ref().filter(|data| !data.locked.is_empty())?;
        let mounts = settings.mounts.iter().filter(|mount| data.path.starts_with(&*mount.path));
        let volume = pod.spec.volumes.get(mounts.max_by_key(|mount| mount.path.len())?.volume)?;

        let is_shared = match volumes::persistent_volume(pod, volume, &self.agent.refs) {
            Some(bound) => {
                bound.spec.host_path.is_none()
                    && bound.spec.access_modes.iter().any(|mode| mode == "ReadWriteMany")
            }
            None => volume.nfs.is_some(),
        };
        is_shared.then(|| {
            format!(
                "The simulator assumes that no server on another node uses the data directory of container {}. \
                 On a real cluster, a second server fails to lock it, or corrupts the data.",
                settings.image_context.container
            )
        })
    }

    /// Returns whether a container does more on a real cluster than in the simulator.
    fn has_unknown_effects(&self, uid: &Str, index: usize) -> bool {
        let worker = &self.agent.workers[uid];
        if let Some(container) = self.machine.container(uid, index) {
            return container.has_skipped_program || container.has_read_invented_file;
        }

        let context = ImageContext::new(&self.machine.image_registry, &worker.pod.spec, index);
        context.is_open && worker.spec(index).command.is_empty()
    }
}

/// Returns the mount paths at which a volume certainly hides programs of a container's image.
pub(crate) fn hiding_mounts(pod: &Pod, spec: &Container, context: &ImageContext) -> Vec<Str> {
    let covers = |path: &str| covers_programs(path.trim_end_matches('/'), context);
    if !spec.volume_mounts.iter().any(|mount| covers(&mount.mount_path)) {
        return Vec::new();
    }

    let mut paths = mount_paths(pod, spec, |volume| has_known_files(pod, spec, volume));
    paths.retain(|path| covers(path));
    paths
}

/// Returns whether a mount path covers a directory with programs of the image.
pub(crate) fn covers_programs(mount_path: &str, context: &ImageContext) -> bool {
    let mut programs = context.image.program_paths.iter();
    context.compat.has(compat::Change::HiddenImageFiles)
        && (mount_path == "/bin" || programs.any(|path| path.starts_with(mount_path)))
}

/// Returns whether a container's volume has the same files as on a real cluster. A program that the
/// simulator doesn't run might have filled a disk or a shared `emptyDir`.
pub(crate) fn has_known_files(pod: &Pod, spec: &Container, volume: &Volume) -> bool {
    let is_private = volumes::users(pod, volume).all(|user| user.name == spec.name);
    volumes::is_generated(volume) || volume.empty_dir.is_some() && is_private
}

/// Returns the assumption that an unknown or repackaged program fits a low memory limit, if it has one.
pub(crate) fn assumption_of_memory(settings: &Settings) -> Option<String> {
    let context = &settings.image_context;
    let is_guessed = context.image.is_unknown() && context.description.is_none();
    let is_tight = (settings.program_memory()..=LOW_MEMORY_MAX).contains(&settings.memory);
    if is_guessed && is_tight && settings.names_unknown_program() {
        return Some(format!(
            "The simulator doesn't know how much memory container {} needs, and assumes that it fits its limit \
             of {}Mi. To state its real usage, add the annotation {ANNOTATION} to the Pod template.",
            context.container,
            settings.memory >> 20
        ));
    }

    (settings.program_memory() < context.image.memory && !context.runs_to_completion).then(|| {
        format!(
            "The simulator doesn't run the startup scripts of container {}, and assumes that they size its \
             program for the memory limit. To state its real usage, add the annotation {ANNOTATION} to the \
             Pod template.",
            context.container
        )
    })
}

/// Returns the assumption that an image has a user with which it passes `runAsNonRoot`, if it needs that.
pub(crate) fn assumption_of_user(
    settings: &Settings,
    pod: &Pod,
    spec: &Container,
) -> Option<String> {
    let own = spec.security_context.as_ref().and_then(|context| context.run_as_user);
    let stated = own.or_else(|| pod.spec.security_context.as_ref()?.run_as_user);
    let is_guessed = settings.user.uid == ASSUMED_USER && settings.image_context.image.user == 0;

    (is_guessed && stated.is_none()).then(|| {
        format!(
            "The simulator assumes that the image of container {} has a numeric user other than root. If it \
             doesn't, runAsNonRoot keeps it from starting. To state the user, set securityContext.runAsUser.",
            spec.name
        )
    })
}

/// Returns the assumption that a known image has a tag whose variant isn't a common one.
pub(crate) fn assumption_of_tag(context: &ImageContext) -> Option<String> {
    let variant = context.image.tags.unknown_variant(&context.tag)?;
    (!context.is_open && context.image.built.is_none()).then(|| {
        format!(
            "The simulator doesn't know a variant {variant} of the image {}, and assumes that the tag {} \
             exists. If it doesn't, a real cluster reports ErrImagePull.",
            context.name, context.tag
        )
    })
}

/// Adds the assumption that a container's image exists. It joins the one about the image's program,
/// so that an unknown image has one Event.
pub(crate) fn assume_pull(assumed: &mut Vec<Assumption>, container: &str) {
    let earlier = assumed.iter_mut().find(|assumption| assumption.unread.is_none());
    match earlier {
        Some(Assumption { statement, advice, .. }) => {
            let text = advice.as_mut().unwrap_or(statement);
            *text += &format!(" The simulator also assumes that the image exists. {PULL_RISK}");
        }
        None => assumed.push(Assumption::from(format!(
            "The simulator assumes that the image of container {container} exists. {PULL_RISK}"
        ))),
    }
}

/// Returns the restrictions in a container's security context that nothing checks its server against.
pub(crate) fn unchecked_restrictions(settings: &Settings, server: &Server) -> Vec<String> {
    let image = &settings.image_context.image;
    let checks_files = !server.writes.is_empty() || server.data.is_some();
    let uid = settings.user.uid;
    // A server that starts as root needs the default capabilities to switch to its own user.
    let is_unchecked = |capability: Capability| {
        settings.capabilities & capability.bit() == 0 && !server.needs(capability)
    };
    let lacks_capabilities = [Chown, Setgid, Setuid].into_iter().any(is_unchecked)
        || server.data.is_some() && settings.user.has(Setuid) && is_unchecked(DacOverride);

    let restrictions = [
        ("readOnlyRootFilesystem", settings.read_only && !checks_files),
        ("runAsUser", ![0, image.user, ASSUMED_USER].contains(&uid) && !checks_files),
        ("capabilities.drop", uid == 0 && lacks_capabilities),
    ];
    let unchecked = restrictions.into_iter().filter(|(_, is_unchecked)| *is_unchecked);
    unchecked.map(|(field, _)| format!("securityContext.{field}")).collect()
}

/// Returns the variables and mounts of a container that a stand-in may show.
pub(crate) fn public_config(source: &Source<'_>, spec: &Container) -> PublicConfig {
    let (mut variables, mut secrets) = env::names_from_objects(source, spec);
    for variable in &spec.env {
        let is_secret = match &variable.value_from {
            Some(from) => from.secret_key_ref.is_some(),
            None => refers_to(&variable.value, &secrets),
        };

        variables.insert(variable.name.clone());
        if is_secret {
            secrets.insert(variable.name.clone());
        }
    }

    PublicConfig {
        namespace: source.pod.metadata.namespace.clone(),
        variables: variables.difference(&secrets).cloned().collect(),
        mounts: mount_paths(source.pod, spec, holds_only_config_maps),
    }
}

/// Returns whether a value contains `$(NAME)` for one of the names.
fn refers_to(value: &str, names: &base::BTreeSet<Str>) -> bool {
    expand(value, |name| names.contains(name).then_some("")) != expand(value, |_| None)
}

fn holds_only_config_maps(volume: &Volume) -> bool {
    let projects_config_maps = volume.projected.as_ref().is_some_and(|projected| {
        projected.sources.iter().all(|source| source.config_map.is_some())
    });
    volume.config_map.is_some() || projects_config_maps
}

fn mount_paths(pod: &Pod, spec: &Container, is_wanted: impl Fn(&Volume) -> bool) -> Vec<Str> {
    let mounts = spec.volume_mounts.iter().filter(|mount| {
        pod.spec.volumes.iter().any(|volume| volume.name == mount.name && is_wanted(volume))
    });
    mounts.map(|mount| mount.mount_path.trim_end_matches('/').into()).collect()
}
