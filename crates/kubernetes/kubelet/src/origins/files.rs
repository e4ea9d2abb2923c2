//! The origins of a container's files: a volume, the image, or the setting that keeps one out.

use api::core::v1::{ConfigMap, KeyToPath, PersistentVolumeClaim, Secret, ServiceAccount, Volume};
use api::evidence::{DerivedValue, Detail, FileError, Input, Origin, Suspicion};
use api::object::{Key, Kind as _};
use base::Str;
use base::path::base_name;
use runtime::rootfs::RootFs;
use shell::files::{Capability, Mount, Tree, clean, join};

use super::{Inspection, data_key, has_word, label};
use crate::volumes;

/// Where the ServiceAccount admission plugin mounts a Pod's token.
const TOKEN_DIRECTORY: &str = "/var/run/secrets/kubernetes.io/serviceaccount";

/// One of the container's volume mounts.
struct Mounted<'a> {
    mount: &'a Mount,
    volume: &'a Volume,
    /// The mount's path in the container's spec.
    field: String,
    /// The files that the container sees through it.
    files: &'a Tree,
}

/// The source of a volume whose files are the keys of API objects.
struct Projection<'a> {
    /// The volume's field, such as `configMap`.
    field: &'static str,
    /// Its ConfigMap or Secret, if it has just one.
    object: Option<Input>,
    items: &'a [KeyToPath],
}

impl Inspection<'_> {
    /// Lists the file whose access has failed, the files from ConfigMaps and Secrets, and the token
    /// if that was left out.
    pub(super) fn files(&self, failure: &Detail) -> Vec<DerivedValue> {
        let failed = match failure {
            Detail::File { path, error } => Some((path, *error)),
            Detail::MissingProgram(path) => Some((path, FileError::NotFound)),
            _ => None,
        };
        let failed = failed.and_then(|(path, error)| {
            Some(self.value(path, "", Suspicion::Failed, self.failed_access(path, error)?))
        });

        let mut values = Vec::from_iter(failed);
        values.extend(self.missing_token());
        values.extend(self.missing_workers());
        for mounted in self.mounts() {
            values.extend(self.sub_path_flaw(&mounted));
            values.extend(self.outdated_in_server(&mounted));
            values.extend(self.keys(&mounted, matches!(failure, Detail::Exit(_))));
        }
        values
    }

    /// Returns the paths and texts of the user's own files that a command line names.
    pub(super) fn files_named_in(&self, line: &str) -> Vec<(String, Str)> {
        let settings = &self.container.set;
        let built = settings.image_context.image.built.as_ref();

        let words = line.split([' ', '\n', ';', '"', '\'']).filter(|word| !word.is_empty());
        let paths = words.map(|word| join(&settings.folder, word));
        let files = paths.filter_map(|path| {
            let node = match self.mount_of(&path) {
                Some((mounted, inner)) => mounted.files.get(inner.as_str()),
                None => built?.files.get(&path[1..]),
            };
            let text = node?.text()?.clone();
            Some((path, text))
        });
        files.collect()
    }

    /// Describes a script that the kernel or a shell can't read the way it was meant.
    pub(super) fn script_flaw(&self, line: &str, path: &str, text: &str) -> Option<DerivedValue> {
        let program = line.split(' ').next().unwrap_or_default();
        let is_executed = join(&self.container.set.folder, program) == path;
        let first_line = text.lines().next().unwrap_or_default();
        let is_for_shell = path.ends_with(".sh") || first_line.ends_with("sh");

        let flaw = if text.contains("\r\n") && (is_executed || is_for_shell) {
            "has Windows line endings (CRLF). Convert them to LF"
        } else if is_executed && is_for_shell && !text.starts_with("#!") {
            "doesn't start with a #! line that names its interpreter"
        } else {
            return None;
        };

        let key = self.mount_of(path).and_then(|(mounted, inner)| self.key_at(&mounted, &inner));
        let source = key.as_ref().map_or("the image".into(), label);
        let message = format!("The script {path} comes from {source}, and {flaw}.");
        let origin = Origin::new(message, vec![key.unwrap_or_else(|| self.field("image"))]);
        Some(DerivedValue { is_read: true, ..self.value(path, "", Suspicion::Flawed, origin) })
    }

    /// Lists the files of a ConfigMap or Secret volume.
    fn keys(&self, mounted: &Mounted<'_>, has_exited: bool) -> Vec<DerivedValue> {
        let files = mounted.files.iter().filter_map(|(inner, node)| {
            let path = mounted.path_of(inner)?;
            let key = self.key_at(mounted, inner)?;
            let origin =
                Origin::new(format!("The file {path} comes from {}.", label(&key)), vec![key]);

            // A program that rejects its configuration names the file in its last log line.
            let is_blamed = has_exited && has_word(&self.output, &path);
            let suspicion = if is_blamed { Suspicion::Unusual } else { Suspicion::None };
            Some(self.value(&path, node.text()?, suspicion, origin))
        });
        files.collect()
    }

    /// Describes a `subPath` that names no file of its volume, or one that has changed since.
    fn sub_path_flaw(&self, mounted: &Mounted<'_>) -> Option<DerivedValue> {
        let Mount { path, sub_path, .. } = mounted.mount;
        let source = self.projection(mounted.volume).filter(|_| !sub_path.is_empty())?;
        let current = volumes::generate(&self.source, mounted.volume)?;
        let visible = |tree: &Tree| -> Vec<Str> {
            let nodes = tree.iter().filter(|(inner, _)| mounted.path_of(inner).is_some());
            nodes.filter_map(|(_, node)| node.text().cloned()).collect()
        };
        let (old, new) = (visible(mounted.files), visible(&current));

        let volume = format!("Volume {}", mounted.volume.name);
        let object = source.object.as_ref().map_or(volume.clone(), label);
        let mut parts = mounted.volume.projected.iter().flat_map(|it| it.sources.iter());
        let has_token = parts.any(|it| it.service_account_token.is_some());
        let (suspicion, message) = if old.is_empty() && new.is_empty() {
            let lack = match source.items.is_empty() {
                true => format!("{object} has no key {sub_path}"),
                false => format!("{volume} has no item with the path {sub_path}"),
            };
            (
                Suspicion::Flawed,
                format!("{lack}, so the subPath mounts an empty directory at {path}."),
            )
        } else if old != new && self.container.running() && !has_token {
            let message = format!(
                "{object} has changed, but {path} is mounted with subPath, which gets no updates. \
                 Restart the Pod, or mount the whole volume."
            );
            (Suspicion::Outdated, message)
        } else {
            return None;
        };

        let origin = Origin::new(message, vec![self.mount_field(mounted, "subPath")]);
        Some(self.value(path, old.first().map_or("", Str::as_str), suspicion, origin))
    }

    /// Describes the files whose keys have changed since the running server read them.
    fn outdated_in_server(&self, mounted: &Mounted<'_>) -> Vec<DerivedValue> {
        // With a subPath, the file itself is outdated.
        if !self.container.running() || !mounted.mount.sub_path.is_empty() {
            return Vec::new();
        }
        let Some(current) = volumes::generate(&self.source, mounted.volume) else {
            return Vec::new();
        };

        let outdated = current.iter().filter_map(|(inner, node)| {
            let path = mounted.path_of(inner)?;
            let loaded = self.container.loaded_file(&path)?;
            if node.text() == Some(loaded) {
                return None;
            }

            let key = self.key_at(mounted, inner);
            let source = key.as_ref().map_or(format!("Volume {}", mounted.volume.name), label);
            let message = format!(
                "{source} has changed since the server read {path}. The server doesn't read the \
                 file again by itself, so restart the Pod."
            );
            let input = key.unwrap_or_else(|| self.mount_field(mounted, "name"));
            Some(self.value(&path, loaded, Suspicion::Outdated, Origin::new(message, vec![input])))
        });
        outdated.collect()
    }

    /// Describes the ServiceAccount token, if the container needs it and admission has left it out.
    fn missing_token(&self) -> Option<DerivedValue> {
        let pod = self.source.pod;
        let path = format!("{TOKEN_DIRECTORY}/token");
        let has_kubeconfig = self.container.set.env.contains_key("KUBECONFIG")
            || self.code.contains("--kubeconfig")
            || self.spec.volume_mounts.iter().any(|mount| mount.mount_path.contains(".kube"));
        let is_needed = [&self.code, &self.output].iter().any(|text| {
            text.contains("secrets/kubernetes.io") || text.contains("system:anonymous")
        }) || has_word(&self.code, "kubectl") && !has_kubeconfig;
        if !is_needed || self.mount_of(&path).is_some() {
            return None;
        }

        // The Pod's setting overrides the ServiceAccount's.
        let key = Key::new(pod.metadata.namespace.clone(), pod.spec.service_account_name.clone());
        let setting = match pod.spec.automount_service_account_token {
            Some(_) => self.pod_field("spec.automountServiceAccountToken"),
            None if key.name.is_empty() => return None,
            None => {
                let account = (self.lookup)(ServiceAccount::INFO, &key).pop()?;
                Input::of(account.resource(), "automountServiceAccountToken")
            }
        };
        let message = format!(
            "The container has no ServiceAccount token, because automountServiceAccountToken was \
             false in {} when the Pod was created.",
            label(&setting)
        );
        let origin = Origin::new(message, vec![setting]);
        Some(DerivedValue { is_read: true, ..self.value(&path, "", Suspicion::Flawed, origin) })
    }

    /// Describes the dropped capabilities that keep a running server from starting its workers.
    fn missing_workers(&self) -> Option<DerivedValue> {
        let names =
            self.container.any_server()?.capabilities_for_workers(&self.container.set.user)?;
        let message = format!(
            "The server's workers can't switch from root to their own user without {names}, so nothing \
             answers its requests."
        );
        let origin = Origin::new(message, vec![self.field("securityContext.capabilities")]);
        Some(DerivedValue { is_read: true, ..self.value(&names, "", Suspicion::Flawed, origin) })
    }

    /// Describes the dropped capabilities without which a file's owner and mode apply to root too.
    fn restricted_root(&self) -> Option<Origin> {
        let user = &self.container.set.user;
        let overrides =
            [Capability::Chown, Capability::DacOverride, Capability::Fowner].into_iter();
        let names: Vec<&str> =
            overrides.filter(|it| !user.has(*it)).map(Capability::name).collect();
        if user.uid != 0 || names.is_empty() {
            return None;
        }

        let message = format!(
            "The container runs as root, but without {}, so it can't override a file's owner or mode.",
            names.join(", ")
        );
        Some(Origin::new(message, vec![self.field("securityContext.capabilities")]))
    }

    /// Returns what decides an access that has failed, or `None` if only the image does.
    fn failed_access(&self, path: &str, error: FileError) -> Option<Origin> {
        if error == FileError::PermissionDenied
            && let Some(origin) = self.restricted_root()
        {
            return Some(origin);
        }

        let Some((mounted, _)) = self.mount_of(path) else {
            return match error {
                FileError::NotFound => self.mounted_elsewhere(path),
                _ => self.security_setting(error),
            };
        };
        let Mounted { mount, volume, .. } = &mounted;
        let source = self.projection(volume);
        let of_mount = |field| self.mount_field(&mounted, field);
        let of_volume =
            |field: &str| self.pod_field(&format!("spec.volumes[{}].{field}", volume.name));
        let user = self.container.set.user.uid;

        let (fact, input) = match (error, source) {
            (FileError::NotExecutable | FileError::PermissionDenied, Some(source)) => {
                let has_modes = source.items.iter().any(|item| item.mode.is_some());
                let field = if has_modes { "items" } else { "defaultMode" };
                (
                    format!("whose {field} sets its mode"),
                    of_volume(&format!("{}.{field}", source.field)),
                )
            }
            (FileError::NotExecutable, None) => return None,
            (FileError::PermissionDenied, None) if volume.host_path.is_some() => (
                format!("which user {user} doesn't own. fsGroup doesn't apply to a hostPath"),
                self.pod_field("spec.securityContext.runAsUser"),
            ),
            (FileError::PermissionDenied, None) => (
                format!("which user {user} doesn't own"),
                self.pod_field("spec.securityContext.fsGroup"),
            ),
            (FileError::ReadOnly, _) if volumes::is_generated(volume) => (
                "which is always read-only, because the kubelet writes it".into(),
                of_mount("mountPath"),
            ),
            (FileError::ReadOnly, _) => ("which is mounted read-only".into(), of_mount("readOnly")),
            (FileError::NoSpace, _) => {
                let namespace = &self.source.pod.metadata.namespace;
                let size = volumes::claim(self.source.pod, volume).map(|name| {
                    let field = "spec.resources.requests.storage";
                    Input::named::<PersistentVolumeClaim>(namespace, &name, field)
                });
                ("which is full".into(), size.unwrap_or_else(|| of_volume("emptyDir.sizeLimit")))
            }
            _ if path.ends_with("/lost+found") => (
                format!(
                    "and {} is the root of a volume, where a new file system has that directory. \
                     Mount a subdirectory with subPath",
                    mount.path
                ),
                of_mount("subPath"),
            ),
            (_, Some(_)) if !mount.sub_path.is_empty() => {
                let flaw = self.sub_path_flaw(&mounted).map(|value| value.origin);
                return flaw.or(Some(Origin::new(String::new(), vec![of_mount("subPath")])));
            }
            (FileError::NotFound, _) if self.is_in_image(path) => (
                format!("whose mount at {} hides the image's file", mount.path),
                of_mount("mountPath"),
            ),
            (FileError::NotFound, Some(source)) if !source.items.is_empty() => {
                ("whose items don't list it".into(), of_volume(&format!("{}.items", source.field)))
            }
            (FileError::NotFound, Some(source)) => {
                return Some(self.missing_key(&mounted, source.object));
            }
            (FileError::NotFound, None) => ("which has no such file".into(), of_mount("mountPath")),
            _ => (format!("which is mounted at {}", mount.path), of_mount("mountPath")),
        };
        Some(Origin::new(format!("The path is in volume {}, {fact}.", volume.name), vec![input]))
    }

    /// Describes a volume that lacks a file: a key is missing, or the mount is in the wrong place.
    fn missing_key(&self, mounted: &Mounted<'_>, object: Option<Input>) -> Origin {
        let name = &mounted.volume.name;
        let mut inputs = vec![self.mount_field(mounted, "mountPath")];
        let files = mounted.files.keys().filter(|file| !file.is_empty());
        let files: Vec<&str> = files.map(Str::as_str).collect();

        let message = match object {
            Some(object) if (self.lookup)(object.kind, &object.key).is_empty() => {
                inputs = vec![self.pod_field(&format!("spec.volumes[{name}]"))];
                format!(
                    "Volume {name} is empty, because its optional {} doesn't exist.",
                    label(&object)
                )
            }
            object => {
                inputs.extend(object.map(|object| Input { field: "data".into(), ..object }));
                let files = if files.is_empty() { "no files".into() } else { files.join(", ") };
                format!("Volume {name} replaces all of {}, and has {files}.", mounted.mount.path)
            }
        };
        Origin::new(message, inputs)
    }

    /// Finds a volume of the Pod that has a file with the name of a missing one.
    fn mounted_elsewhere(&self, path: &str) -> Option<Origin> {
        let name = base_name(path);
        let mut volumes = self.source.pod.spec.volumes.iter().zip(&self.sandbox.volumes);
        let (volume, _) = volumes.find(|(volume, files)| {
            files.contains_key(name) && !volume.name.starts_with("kube-api-access-")
        })?;

        let has_file = format!("Volume {} has a file {name}", volume.name);
        Some(match self.mounts().find(|mounted| mounted.volume.name == volume.name) {
            Some(mounted) => {
                // A bare name is looked up in PATH, so it's the command that lacks the directory.
                let input = path.starts_with('/').then(|| self.mount_field(&mounted, "mountPath"));
                let message = format!("{has_file}, but is mounted at {}.", mounted.mount.path);
                Origin::new(message, Vec::from_iter(input))
            }
            None => {
                let message = format!("{has_file}, but this container doesn't mount it.");
                Origin::new(message, vec![self.field("volumeMounts")])
            }
        })
    }

    /// Finds the setting that forbids an access to the image's own files.
    fn security_setting(&self, error: FileError) -> Option<Origin> {
        let own = self.spec.security_context.as_deref();
        let shared = self.source.pod.spec.security_context.as_deref();
        let runs_as = format!("The container runs as user {}.", self.container.set.user.uid);

        let (message, input) = match error {
            FileError::ReadOnly if self.container.set.read_only => (
                "No volume is mounted there, and the root file system is read-only.".into(),
                self.field("securityContext.readOnlyRootFilesystem"),
            ),
            FileError::PermissionDenied if own.is_some_and(|it| it.run_as_user.is_some()) => {
                (runs_as, self.field("securityContext.runAsUser"))
            }
            FileError::PermissionDenied if shared.is_some_and(|it| it.run_as_user.is_some()) => {
                (runs_as, self.pod_field("spec.securityContext.runAsUser"))
            }
            FileError::PermissionDenied if own.is_some_and(|it| it.capabilities.is_some()) => {
                (runs_as, self.field("securityContext.capabilities"))
            }
            _ => return None,
        };
        Some(Origin::new(message, vec![input]))
    }

    fn is_in_image(&self, path: &str) -> bool {
        let settings = &self.container.set;
        let context = &settings.image_context;
        let image = RootFs::new(settings, "", self.container.started, "").with_image_page();
        context.image.built.as_ref().is_some_and(|built| built.files.contains_key(&path[1..]))
            || !context.is_open && image.shipped(path).is_some()
            || context.program_path(path).is_some()
    }

    fn mounts(&self) -> impl Iterator<Item = Mounted<'_>> {
        let specs = &self.spec.volume_mounts;
        let is_repeated = |name: &Str| specs.iter().filter(|spec| spec.name == *name).count() > 1;
        let has_repeats = specs.iter().any(|spec| is_repeated(&spec.name));

        specs.iter().enumerate().filter_map(move |(index, spec)| {
            let mut mounts = self.container.set.mounts.iter();
            let mount = mounts.find(|it| it.path == spec.mount_path.trim_end_matches('/'))?;
            let volume = self.source.pod.spec.volumes.iter().find(|it| it.name == spec.name)?;

            // A path can name a list's items only if all names are unique.
            let item = if has_repeats { index.to_string() } else { spec.name.to_string() };
            let field = format!("volumeMounts[{item}]");
            Some(Mounted { mount, volume, field, files: self.sandbox.volumes.get(mount.volume)? })
        })
    }

    /// Returns the innermost mount that contains a path, and the path inside its volume.
    fn mount_of(&self, path: &str) -> Option<(Mounted<'_>, String)> {
        let containing = self.mounts().filter_map(|mounted| {
            let rest = below(path, &mounted.mount.path).filter(|_| path.starts_with('/'))?;
            let inner = clean(&format!("/{}{rest}", mounted.mount.sub_path));
            Some((mounted, inner[1..].to_owned()))
        });
        containing.max_by_key(|(mounted, _)| mounted.mount.path.len())
    }

    fn mount_field(&self, mounted: &Mounted<'_>, field: &str) -> Input {
        self.field(&format!("{}.{field}", mounted.field))
    }

    /// Returns the key of a ConfigMap or Secret behind a path inside a volume.
    fn key_at(&self, mounted: &Mounted<'_>, inner: &str) -> Option<Input> {
        let source = self.projection(mounted.volume)?;
        let item = source.items.iter().find(|item| item.path == inner);
        Some(data_key(&source.object?, item.map_or(inner, |item| item.key.as_str())))
    }

    fn projection<'v>(&self, volume: &'v Volume) -> Option<Projection<'v>> {
        let namespace = &self.source.pod.metadata.namespace;
        if let Some(source) = &volume.config_map {
            let object = Some(Input::named::<ConfigMap>(namespace, &source.name, ""));
            return Some(Projection { field: "configMap", object, items: &source.items });
        }
        if let Some(source) = &volume.secret {
            let object = Some(Input::named::<Secret>(namespace, &source.secret_name, ""));
            return Some(Projection { field: "secret", object, items: &source.items });
        }

        let field = if volume.projected.is_some() { "projected" } else { "downwardAPI" };
        volumes::is_generated(volume).then_some(Projection { field, object: None, items: &[] })
    }
}

impl Mounted<'_> {
    /// Returns where the container sees a file of the volume, or `None` if it's outside `subPath`.
    fn path_of(&self, inner: &str) -> Option<String> {
        let inner = format!("/{inner}");
        let root = clean(&format!("/{}", self.mount.sub_path));
        Some(format!("{}{}", self.mount.path, below(&inner, root.trim_end_matches('/'))?))
    }
}

/// Returns the rest of a path that is a directory or lies inside it.
fn below<'p>(path: &'p str, directory: &str) -> Option<&'p str> {
    path.strip_prefix(directory).filter(|rest| rest.is_empty() || rest.starts_with('/'))
}
