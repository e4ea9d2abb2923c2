//! Starts a container without a kubelet, for `docker run` and for the steps of a build.

use std::sync::Arc;

use api::core::v1::PodSpec;
use base::{Duration, Instant, Str};
use runtime::container::{PidNamespace, Settings};
use runtime::resolve::{ImageContext, memo};
use runtime::rootfs::{self, RootFs};
use runtime::{Container, Image, ImageRegistry, Machine, Program, Sandbox};
use shell::Files;
use shell::files::{Mount, Tree, User};

use crate::Result;
use crate::store::{built, built_mut};

/// The size of the user's machine.
const MILLICORES: i64 = 4_000;
const MEMORY_BYTES: i64 = 8 << 30;
/// Docker's default capabilities.
const CAPABILITIES: u64 = 0xa804_25fb;

/// All that a container is created from.
#[derive(Clone)]
pub struct Launch {
    pub settings: Settings,
    /// Replaces the image's entrypoint, unless it's empty.
    pub command: Vec<Str>,
    pub args: Vec<Str>,
    /// The image's name as it was typed.
    pub image_name: Str,
    pub hostname: Str,
    volumes: Vec<Arc<Tree>>,
    /// The name of each volume that outlives the container.
    disks: Vec<Str>,
}

/// Returns the context of a container that states nothing but its image.
pub fn context(registry: &ImageRegistry, image: &str) -> ImageContext {
    let container = api::core::v1::Container { image: image.into(), ..Default::default() };
    let pod = PodSpec { containers: [container].into_iter().collect(), ..PodSpec::default() };
    ImageContext::new(registry, &pod, 0)
}

/// Calls `act` with an image's files as root, and keeps its changes.
pub fn with_files<R>(image: &mut Image, act: impl FnOnce(&mut Files<'_>) -> R) -> R {
    let settings = Launch::new(&Arc::new(image.clone()), "", "").settings;
    let below = RootFs::new(&settings, "", Instant::START, "").with_page(None).for_server();
    act(&mut Files { below: &below, ..Files::of(&mut built_mut(image).files, Instant::START) })
}

impl Launch {
    /// Prepares a container with the image's defaults.
    pub fn new(image: &Arc<Image>, image_name: &str, name: &str) -> Launch {
        let built = built(image);
        let image_context = ImageContext {
            image: image.clone(),
            name: if built.base_name.is_empty() {
                image_name.into()
            } else {
                built.base_name.clone()
            },
            tag: built.base_tag.clone(),
            folder: image.working_dir.clone(),
            is_open: image.open,
            container: name.into(),
            description: image.description.clone(),
            ..context(&ImageRegistry::default(), "")
        };
        let home = (base::lit!("HOME"), base::lit!("/root"));

        let settings = Settings {
            name: Str::new(),
            system: rootfs::system_of(&image_context),
            image_context,
            env: Arc::new([home].into_iter().chain(image.env.iter().cloned()).collect()),
            mounts: Vec::new(),
            user: User { uid: image.user, gid: built.group, ..User::default() },
            capabilities: CAPABILITIES,
            is_privileged: false,
            no_new_privileges: false,
            has_seccomp_filter: true,
            public_config: None,
            unknown_mounts: Vec::new(),
            hiding_mounts: Vec::new(),
            read_only: false,
            folder: image.working_dir.clone(),
            title: Str::new(),
            message_path: Str::new(),
            stdin: false,
            stdin_once: false,
            tty: false,
            memory: MEMORY_BYTES,
            cpu: MILLICORES,
            cpu_weight: 1_000,
            oom_score_adj: 0,
            host_uid: 0,
            node: (MILLICORES, MEMORY_BYTES),
            locked: Vec::new(),
            pid_namespace: PidNamespace::Own,
            first_pid: 1,
        };
        Launch {
            settings,
            command: Vec::new(),
            args: Vec::new(),
            image_name: image_name.into(),
            hostname: name.into(),
            volumes: Vec::new(),
            disks: Vec::new(),
        }
    }

    pub fn image(&self) -> &Arc<Image> {
        &self.settings.image_context.image
    }

    pub fn mounts_disk(&self, disk: &Str) -> bool {
        self.disks.contains(disk)
    }

    pub fn command_line(&self) -> String {
        self.image().command_line(&self.command, &self.args).join(" ")
    }

    pub fn set_variable(&mut self, name: &str, value: &str) {
        Arc::make_mut(&mut self.settings.env).insert(name.into(), value.into());
    }

    /// Mounts a file or directory, whose own node has the empty path. A volume with a name gets
    /// these contents only when it's new.
    pub fn mount(&mut self, path: &str, contents: &Tree, name: &str, read_only: bool) {
        self.settings.mounts.push(Mount {
            path: shell::files::join(&self.settings.folder, path).into(),
            volume: self.volumes.len(),
            sub_path: Str::new(),
            read_only,
            memory: false,
            capacity: None,
            device: None,
        });
        self.volumes.push(Arc::new(contents.clone()));
        self.disks.push(name.into());
    }

    /// Starts the container, or starts it again with its earlier files and log.
    pub fn start(&self, machine: &mut Machine, id: &Str, now: Instant) -> Result<()> {
        let sandbox = Sandbox {
            namespace: Str::new(),
            name: self.settings.image_context.container.clone(),
            hostname: self.hostname.clone(),
            ip: None,
            host_network: false,
            ready: true,
            created: now,
            attempt: 0,
            shim_pid: 0,
            volumes: self.volumes.clone(),
            disks: self.disks.clone(),
            tokens: None,
            cgroup_spec: None,
            sysctls: Tree::new(),
            slots: Vec::new(),
        };
        if machine.pod(id).is_none() && !machine.create_sandbox(id, sandbox, now) {
            return Err("no available IPv4 addresses on this network's address pools".into());
        }

        let settings = Settings { title: self.command_line().into(), ..self.settings.clone() };
        let resolved =
            machine.with_files(id, &settings, now, |files| self.resolve(&settings, files));
        let memo::Resolved { program, assumed, .. } = resolved.expect("the sandbox exists");
        let program = program?;
        machine.assumed.extend(assumed.into_iter().map(|assumption| (id.clone(), assumption)));

        let mut container = Container::new(settings, self.image_name.clone(), Str::new(), 0, now);
        container.keeps_files = true;
        if let Some(earlier) = machine.container(id, 0) {
            container.files = earlier.files.clone();
            container.log = earlier.log.clone();
        }
        machine.start(id, 0, container, &program, now);
        Ok(())
    }

    fn resolve(&self, settings: &Settings, files: &mut Files<'_>) -> memo::Resolved {
        let mut resolved =
            memo::resolve(settings, &self.command, &self.args, &self.hostname, files);
        if let Ok(Program::Server(server)) = &mut resolved.program
            && let Err(why) = Arc::make_mut(server).open_files(files, &[])
        {
            let prints = format!("{why}\n").into();
            resolved.program = Ok(Program::Task { takes: Duration::millis(300), prints, code: 1 });
        }
        resolved
    }
}

/// Drains a machine's assumptions, without their advice about Pods.
pub fn take_assumptions(machine: &mut Machine) -> Vec<String> {
    machine.assumed.drain(..).map(|(_, assumption)| assumption.statement).collect()
}
