//! Decides what a created container runs, or why the runtime can't start it.
//!
//! Upstream: runc's `libcontainer/standard_init_linux.go` and `libcontainer/rootfs_linux.go`.
//!
//! Known deviations:
//! - A file is missing from a volume only if nothing that the simulator skips could have put it there.
//! - A volume hides only the programs whose path the image's description states.
//! - Mount points are compared only with the known files of a known image.

use std::sync::Arc;

use api::core::v1::{Container, Pod, Volume};
use api::evidence::{Detail, FileError};
use api::expansion::expand;
use base::{Duration, Str};
use runtime::components::{self, misconfigured};
use runtime::container::Settings;
use runtime::program::Program;
use runtime::resolve::{ImageContext, memo, not_found};
use runtime::rootfs::RootFs;
use shell::Env;
use shell::files::{Files, Mount, clean, join};
use software::assumption::Assumption;
use software::server::{DefaultResponse, Server};
use software::stand_in::GuessedPaths;

use crate::guesses::{covers_programs, has_known_files};

/// The start of runc's errors.
pub(crate) const RUNC: &str = "failed to create containerd task: failed to create shim task: OCI runtime create failed: \
    runc create failed: unable to start container process: error during container init";

/// The directories in which a real node has many files that the simulated one lacks.
const INCOMPLETE_DIRECTORIES: [&str; 9] =
    ["/bin/", "/dev/", "/lib/", "/proc/", "/run/", "/sbin/", "/sys/", "/usr/", "/var/run/"];

/// A container that is about to start.
pub(crate) struct Launch<'a> {
    pub settings: &'a Settings,
    pub pod: &'a Pod,
    pub spec: &'a Container,
    /// Whether it belongs to a static Pod.
    pub is_static: bool,
    pub hostname: &'a str,
    /// The millicores that it can use.
    pub cpu_share: i64,
}

/// The outcome of a [`Launch`].
pub(crate) struct Launched {
    pub program: Result<Program, StartError>,
    /// The assumptions about the program.
    pub assumed: Vec<Assumption>,
    /// What makes the program fail after it has started, if that is known.
    pub cause: Option<Detail>,
}

/// Why the runtime can't start a container.
pub(crate) struct StartError {
    pub message: String,
    pub detail: Detail,
    /// The deciding field, relative to the container, if one is known.
    pub field: Option<String>,
}

impl StartError {
    /// Creates an error that no field explains.
    pub fn unexplained(message: &str) -> StartError {
        StartError { message: message.into(), detail: Detail::None, field: None }
    }
}

impl From<StartError> for Launched {
    fn from(error: StartError) -> Launched {
        Launched { program: Err(error), assumed: Vec::new(), cause: None }
    }
}

impl Launch<'_> {
    /// Resolves the container's main program, and lets a server open its files.
    pub fn run(&self, files: &mut Files<'_>) -> Launched {
        if let Err(error) = self.check_environment().and_then(|()| self.check_mounts(files)) {
            return error.into();
        }

        let settings = self.settings;
        let command = command_of(self.pod, self.spec, &settings.image_context, &settings.env);
        let args = expand_all(&self.spec.args, &settings.env);

        if self.is_static
            && let Some(program) =
                misconfigured(&settings.image_context.name, &[&*command, &*args].concat(), files)
        {
            return self.prepare(program, Vec::new(), files);
        }
        if let Err(error) = self.check_executable(&command, &args, files) {
            return error.into();
        }

        let mut assumed = Vec::from_iter(
            crate::guesses::assumption_of_tag(&settings.image_context).map(Assumption::from),
        );
        if settings.mounts.iter().any(|mount| covers_programs(&mount.path, &settings.image_context))
            && let Some(failure) = self.hidden_program(&command, &args, files, &mut assumed)
        {
            return failure;
        }

        let resolved = memo::resolve(settings, &command, &args, self.hostname, files);
        assumed.extend(resolved.assumed);
        assumed.extend(self.unread_line_endings(&command, &args, files));
        if is_assumed_shell(self.pod, self.spec, &settings.image_context) {
            assumed.push(Assumption::from(format!(
                "The simulator doesn't know the image of container {}, and assumes that it starts a shell, \
                 because the container has a TTY and no command or ports.",
                self.spec.name
            )));
        }
        files.set_failure(resolved.cause);
        match resolved.program {
            Ok(mut program) => {
                if self.is_static
                    && let Program::Server(server) = &mut program
                {
                    let words: Vec<&str> = command.iter().chain(&args).map(Str::as_str).collect();
                    components::bind(Arc::make_mut(server), &words);
                }
                self.prepare(program, assumed, files)
            }
            Err(error) => {
                let error = self.missing_program(&command, &args, String::from(error));
                Launched { assumed, ..error.into() }
            }
        }
    }

    /// Fails if a variable contains a NUL byte, which would end its value in `execve`.
    fn check_environment(&self) -> Result<(), StartError> {
        let Some((name, _)) = self.settings.env.iter().find(|(_, value)| value.contains('\0'))
        else {
            return Ok(());
        };

        let is_listed = self.spec.env.iter().any(|var| var.name == *name);
        let field = if is_listed { format!("env[{name}]") } else { "envFrom".into() };
        let message = format!(
            "{RUNC}: invalid environment variable \"{name}\": \
             contains nul byte (\\x00): unknown"
        );
        Err(StartError { message, detail: Detail::None, field: Some(field) })
    }

    /// Fails if a directory is mounted on a file of the image, or a file on a directory.
    fn check_mounts(&self, files: &Files<'_>) -> Result<(), StartError> {
        if self.settings.image_context.is_open {
            return Ok(());
        }

        let image = RootFs::new(self.settings, self.hostname, files.now, "").with_image_page();
        for mount in &self.settings.mounts {
            let path = clean(&mount.path);
            let Some(target) = image.shipped(&path) else { continue };

            // Inside another volume, the image's files are hidden.
            let parent = path.rsplit_once('/').map_or("", |(parent, _)| parent);
            let host_path = self.known_host_path(mount);
            let is_known =
                mount.sub_path.is_empty() || host_path.is_some() || self.has_known_files(mount);
            if !is_known
                || files.mounted(parent).is_some()
                || files.is_dir(&path) == target.is_dir()
            {
                continue;
            }

            let volume = self.volume(mount).map_or("", |volume| &volume.name);
            let source = host_path.unwrap_or_else(|| {
                format!("/var/lib/kubelet/pods/{}/volumes/{volume}", self.pod.metadata.uid)
            });
            let message = format!(
                "{RUNC}: error mounting \"{source}\" to rootfs at \"{path}\": \
                 mount src={source}, dst={path}, flags=MS_BIND|MS_REC: not a directory: unknown"
            );
            let detail = Detail::File { path: path.into(), error: FileError::NotADirectory };
            return Err(StartError { message, detail, field: Some("volumeMounts".into()) });
        }
        Ok(())
    }

    /// Fails if the program is a file that can't be executed, or that a volume hides.
    fn check_executable(
        &self,
        command: &[Str],
        args: &[Str],
        files: &Files<'_>,
    ) -> Result<(), StartError> {
        // The entrypoint of an unknown image, or of one from a scenario, is only a placeholder.
        let image = &self.settings.image_context.image;
        let is_placeholder = self.settings.image_context.is_open || image.program.is_some();
        let executable = match command.first() {
            Some(executable) => executable.to_string(),
            None if is_placeholder => return Ok(()),
            None => image.command_line(command, args).into_iter().next().unwrap_or_default(),
        };
        if !executable.contains('/') || executable.contains(char::is_whitespace) {
            return Ok(());
        }

        let path = join(&self.settings.folder, &executable);
        let mount = files.mounted(&path).map(|(mount, _)| mount);

        let error = match files.node(&path) {
            Some(node) if node.is_dir() => FileError::IsDirectory,
            Some(node) if !files.user.may(&node, 1) => FileError::NotExecutable,
            None if mount.is_some_and(|mount| self.has_known_files(mount)) => FileError::NotFound,
            _ => return Ok(()),
        };
        let field = match mount {
            // A volume decides which files it has, and their modes.
            Some(_) => "volumeMounts",
            None if !command.is_empty() => "command",
            None => return Ok(()),
        };

        let message = match error {
            FileError::NotFound => not_found(&executable),
            _ => format!("{RUNC}: exec: \"{executable}\": permission denied: unknown"),
        };
        let detail = Detail::File { path: path.into(), error };
        Err(StartError { message, detail, field: Some(field.into()) })
    }

    /// Returns the failure if a volume hides the entrypoint script, or the program that it starts.
    #[cold]
    fn hidden_program(
        &self,
        command: &[Str],
        args: &[Str],
        files: &Files<'_>,
        assumed: &mut Vec<Assumption>,
    ) -> Option<Launched> {
        let context = &self.settings.image_context;
        let image = &context.image;
        let words = image.command_line(command, args);
        let main = words.first()?.as_str();
        let first = command.first().or(image.entrypoint.first()).map_or(main, Str::as_str);

        let (executable, path, mount) = [first, main].into_iter().find_map(|executable| {
            let (path, mount) = context.covered_program(executable, &self.settings.env, files)?;
            Some((executable, path, mount))
        })?;
        if !self.has_known_files(mount) {
            assumed.push(Assumption::from(format!(
                "The volume at {} hides {path} in container {}. The simulator assumes that the volume has that \
                 program too. If it doesn't, the container fails to start.",
                mount.path, self.spec.name
            )));
            return None;
        }

        let detail = Detail::File { path: path.into(), error: FileError::NotFound };
        if executable == first {
            let field = Some("volumeMounts".into());
            return Some(StartError { message: not_found(executable), detail, field }.into());
        }

        let prints = format!("{first}: exec: {executable}: not found\n").into();
        let program = Program::Task { takes: Duration::millis(60), prints, code: 127 };
        Some(Launched { program: Ok(program), assumed: Vec::new(), cause: Some(detail) })
    }

    /// Explains that the container's program doesn't exist.
    fn missing_program(&self, command: &[Str], args: &[Str], message: String) -> StartError {
        let words = self.settings.image_context.image.command_line(command, args);
        let flag = command.first().filter(|first| first.starts_with('-')).cloned();
        let program = flag.unwrap_or_else(|| words.first().map_or("", String::as_str).into());

        let fields = [("command", command), ("args", args)];
        let field = fields.iter().find(|(_, words)| words.contains(&program));
        let field = field.map(|(name, _)| name.to_string());
        StartError { message, detail: Detail::MissingProgram(program), field }
    }

    /// Returns the volume behind a mount.
    fn volume(&self, mount: &Mount) -> Option<&Volume> {
        let mut specs = self.spec.volume_mounts.iter();
        let spec = specs.find(|spec| spec.mount_path.trim_end_matches('/') == &*mount.path)?;
        self.pod.spec.volumes.iter().find(|volume| volume.name == spec.name)
    }

    /// Returns the node's path behind a `hostPath` mount, if a real node would have the same there.
    fn known_host_path(&self, mount: &Mount) -> Option<String> {
        self.volume(mount)?.host_path.as_ref()?;
        let path = clean(&format!("/{}", mount.sub_path));
        let is_known = !self.settings.unknown_mounts.contains(&mount.path)
            && !INCOMPLETE_DIRECTORIES.iter().any(|directory| path.starts_with(directory));
        is_known.then_some(path)
    }

    /// Returns whether a mount has the same files as on a real cluster.
    fn has_known_files(&self, mount: &Mount) -> bool {
        self.volume(mount).is_some_and(|volume| has_known_files(self.pod, self.spec, volume))
    }

    /// Lets a stand-in answer for a site that a program which isn't run should have written.
    /// Returns the assumption.
    fn assume_site(&self, server: &mut Server, files: &Files<'_>) -> Option<String> {
        let root = match &server.says {
            DefaultResponse::Files(root, ..) => root,
            // An application server, such as Tomcat, has no pages until something is deployed.
            _ if server.answers_not_found() => self.settings.unknown_mounts.first()?,
            _ => return None,
        };
        let (mount, _) = files.mounted(root)?;
        if !self.settings.unknown_mounts.contains(&mount.path)
            || self.settings.image_context.description.is_some()
            || files.node(&format!("{root}/index.html")).is_some()
        {
            return None;
        }

        let assumption = format!(
            "The simulator doesn't run the program that may write to {root}, and assumes that container {} \
             finds every page there.",
            self.spec.name
        );
        server.guessed_paths.push(GuessedPaths::Pattern(base::lit!("/*")));
        Some(assumption)
    }

    /// Reports the parts of the security context that a real server may fail on, unlike this one.
    fn note_restrictions(&self, server: &Server, assumed: &mut Vec<Assumption>) {
        let is_product = self.settings.image_context.is_product();
        if !is_product && !server.is_stand_in {
            return;
        }

        let restrictions = crate::guesses::unchecked_restrictions(self.settings, server);
        if restrictions.is_empty() {
            return;
        }

        if !server.is_stand_in {
            match assumed.iter_mut().find_map(|assumption| assumption.unread.as_mut()) {
                Some(list) => list.insert_str(0, &(restrictions.join(", ") + ", ")),
                None => assumed.extend(Assumption::of_unread(&self.spec.name, &restrictions)),
            }
        } else if let Some(guess) = assumed.last_mut() {
            // The assumption about an unknown program stays its only line.
            guess.statement +=
                &format!(" Nothing checks that it works with {}.", restrictions.join(", "));
        }
    }

    /// Reports CRLF line endings in a script for a shell. A real shell fails on them, but ours doesn't.
    fn unread_line_endings(
        &self,
        command: &[Str],
        args: &[Str],
        files: &Files<'_>,
    ) -> Option<Assumption> {
        let has_carriage_returns = |word: &&Str| {
            let script =
                word.ends_with(".sh").then(|| files.read(&join(&self.settings.folder, word)));
            script.flatten().as_ref().unwrap_or(word).contains("\r\n")
        };

        let mut words = command.iter().chain(args);
        if !shell::commands::is_shell(base::path::base_name(words.next()?)) {
            return None;
        }
        words.find(has_carriage_returns)?;
        Assumption::of_unread(&self.spec.name, &["the script's Windows line endings (CRLF)".into()])
    }

    /// Lets a server open its files. If it can't, a program that fails takes its place.
    fn prepare(
        &self,
        mut program: Program,
        mut assumed: Vec<Assumption>,
        files: &mut Files<'_>,
    ) -> Launched {
        let mut cause = files.take_failure();

        if let Program::Server(server) = &mut program {
            let server = Arc::make_mut(server);
            server.throttle_startup(self.cpu_share);
            self.note_restrictions(server, &mut assumed);
            assumed.extend(self.assume_site(server, files).map(Assumption::from));
            if let Err(why) = server.open_files(files, &self.settings.locked) {
                let prints = format!("{why}\n").into();
                program = Program::Task { takes: Duration::millis(300), prints, code: 1 };
                cause = files.take_failure();
            }
        }

        Launched { program: Ok(program), assumed, cause }
    }
}

/// Returns a container's `command`, with `$(NAME)` references expanded.
pub(crate) fn command_of(
    pod: &Pod,
    spec: &Container,
    context: &ImageContext,
    env: &Env,
) -> Vec<Str> {
    match is_assumed_shell(pod, spec, context) {
        true => vec![base::lit!("bash")],
        false => expand_all(&spec.command, env),
    }
}

/// Returns whether a container of an unknown image looks like the one of `kubectl run -it`.
fn is_assumed_shell(pod: &Pod, spec: &Container, context: &ImageContext) -> bool {
    let is_unknown =
        context.image.open && context.image.cmd.is_empty() && context.description.is_none();
    let has_program =
        !spec.command.is_empty() || !spec.args.is_empty() || !context.ports.is_empty();
    if !is_unknown || !spec.stdin || !spec.tty || has_program {
        return false;
    }

    // A TTY alone doesn't imply a shell. Labels other than kubectl's suggest a server behind a Service.
    let is_from_kubectl = |(name, value): (&Str, &Str)| *name == "run" || *value == "kubectl-debug";
    let is_ephemeral = pod.spec.containers.iter().all(|other| other.name != spec.name);
    spec.stdin_once || is_ephemeral || pod.metadata.labels.iter().all(is_from_kubectl)
}

/// Expands the `$(NAME)` references in a container's `command` or `args`.
pub(crate) fn expand_all(words: &[Str], env: &Env) -> Vec<Str> {
    words.iter().map(|word| expand(word, |name| env.get(name).map(Str::as_str)).into()).collect()
}
