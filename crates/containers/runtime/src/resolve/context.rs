//! Resolves commands and files in a container, based on its image and its role in the Pod.

use std::sync::Arc;

use api::core::v1::PodSpec;
use api::evidence::Detail;
use api::operator::is_operator;
use base::path::base_name;
use base::{Duration, Str};
use images::fill::{Known, fill};
use images::tags::version;
use network::Protocol;
use software::database::client::Client;
use software::invocation::{Line, ProcessEnv, ProgramAction, ends};
use software::server::Server;

use super::description::Description;
use super::ports::{own_ports, sibling_ports};
use super::{ProgramError, configured_ports, is_userland, language, unknown, unread};
use crate::guesses::is_runtime_path;
use crate::node_tools::KUBECTL;
use crate::program::{Program, quoted};
use crate::registry::catalog::catalog;
use crate::registry::{Image, ImageRegistry, Reference, is_repackager};
use crate::rootfs;
use crate::spec::{container_of, handler_words};

/// A container's image and its role in the Pod. Replicas have equal values.
#[derive(Clone, Debug)]
pub struct ImageContext {
    /// The image.
    pub image: Arc<Image>,
    /// The last path segment of the image name.
    pub name: Str,
    /// The image tag.
    pub tag: Str,
    /// The working directory.
    pub folder: Str,
    /// The mount paths that may hold configuration files.
    pub config_mounts: Vec<Str>,
    /// The words of the commands of the exec probes and hooks.
    pub handler_words: Vec<Str>,
    /// The ports that the container declares or that its probes and hooks use.
    pub ports: Vec<(u16, Protocol)>,
    /// The ports of the Pod's other containers, if this one has none.
    pub sibling_ports: Vec<u16>,
    /// Whether the container runs to completion, like an init container or a Job's container.
    pub runs_to_completion: bool,
    /// Whether this is the Pod's only app container.
    pub alone: bool,
    /// Whether the Pod is in its node's PID namespace.
    pub has_host_pid: bool,
    /// Whether the container looks like an operator, which would reconcile custom resources on a
    /// real cluster.
    pub is_operator_image: bool,
    /// Whether the image may have any file or program, beyond those that are known.
    pub is_open: bool,
    /// The changes that applied when the container started.
    pub compat: compat::Compat,
    /// The container's name.
    pub container: Str,
    /// How many of `ports` the container declares. The others follow them.
    pub declared_ports: usize,
    /// What the scenario and the Pod's annotation state about the container's program.
    pub description: Option<Arc<Description>>,
}

impl PartialEq for ImageContext {
    fn eq(&self, other: &ImageContext) -> bool {
        Arc::ptr_eq(&self.image, &other.image)
            && (&self.name, &self.tag, &self.folder) == (&other.name, &other.tag, &other.folder)
            && self.config_mounts == other.config_mounts
            && self.handler_words == other.handler_words
            && self.compat == other.compat
            && self.has_host_pid == other.has_host_pid
            && self.sibling_ports == other.sibling_ports
            && (&self.ports, self.runs_to_completion, self.alone)
                == (&other.ports, other.runs_to_completion, other.alone)
            && (self.is_open, self.is_operator_image, self.declared_ports)
                == (other.is_open, other.is_operator_image, other.declared_ports)
            && (&self.container, &self.description) == (&other.container, &other.description)
    }
}

impl ImageContext {
    /// Returns the environment variables that the image sets.
    pub fn env(&self) -> impl Iterator<Item = (Str, Str)> {
        let known = move |name: &str| match name {
            "version" => Known::Value(version(&self.tag).into()),
            "major" => {
                Known::Value(version(&self.tag).split('.').next().unwrap_or_default().into())
            }
            "tag" => Known::Value(self.tag.to_string()),
            _ => Known::Later,
        };
        let filled = move |text: &Str| match text.contains("{{") {
            true => fill(text, &known).into(),
            false => text.clone(),
        };
        self.image.env.iter().map(move |(name, value)| (name.clone(), filled(value)))
    }

    /// Creates the context for the container at `index`, counting init containers first.
    pub fn new(image_registry: &ImageRegistry, pod: &PodSpec, index: usize) -> ImageContext {
        let spec = container_of(pod, index);
        let (image, short, tag) = match Reference::parse_with_any_digest(&spec.image) {
            Ok(reference) => {
                let image = image_registry.find(&reference).clone();
                match image.built.clone().filter(|built| !built.base_name.is_empty()) {
                    Some(built) => (image, built.base_name.clone(), built.base_tag.clone()),
                    None => (image, Str::from(reference.short()), reference.tag),
                }
            }
            Err(_) => (image_registry.unknown(), spec.image.clone(), Str::new()),
        };

        let is_init = index < pod.init_containers.len() && !spec.is_sidecar();
        let ports = own_ports(pod, spec);
        let is_probed = spec.readiness_probe.is_some() || spec.liveness_probe.is_some();
        let may_end = matches!(pod.restart_policy.as_str(), "Never" | "OnFailure");
        let is_repackaged = short.split('/').any(is_repackager);

        ImageContext {
            is_open: image.open || is_repackaged,
            has_host_pid: pod.host_pid,
            compat: Default::default(),
            folder: image.folder_of(spec),
            image,
            name: short.rsplit('/').next().unwrap_or_default().into(),
            tag,
            config_mounts: configured_ports::config_mounts(pod, spec),
            handler_words: handler_words(spec),
            runs_to_completion: is_init || may_end && ports.is_empty() && !is_probed,
            sibling_ports: if ports.is_empty() {
                sibling_ports(image_registry, pod, spec)
            } else {
                Vec::new()
            },
            ports,
            alone: pod.containers.len() == 1,
            is_operator_image: is_operator(spec),
            container: spec.name.clone(),
            declared_ports: spec.ports.len(),
            description: None,
        }
    }

    /// Resolves the container's main program, or returns the runtime's start error.
    pub fn program(
        &self,
        command: &[Str],
        args: &[Str],
        process_env: &ProcessEnv<'_>,
    ) -> Result<Program, ProgramError> {
        let image = &*self.image;
        if let Some(program) = &image.program
            && command.is_empty()
        {
            let (Program::Server(server), Some(description)) = (program, &self.description) else {
                return Ok(program.clone());
            };
            let mut act = ProgramAction::Serves(Box::new(Server::clone(server)));
            description.apply(&mut act, &self.line(&[image.main().into()], process_env));
            return Ok(match act {
                ProgramAction::Serves(server) => Program::Server(Arc::new(*server)),
                ProgramAction::Ends { takes, note, prints, code } => {
                    Program::Task { takes, prints: format!("{note}{prints}").into(), code }
                }
                _ => program.clone(),
            });
        }
        if let Some(program) = self.built_program(command, args, process_env) {
            return program;
        }

        if let Some(failure) = self.unexecutable_in_volume(command, process_env) {
            return Ok(failure);
        }

        let words = image.command_line(command, args);
        let name = words.first().map_or("", |word| base_name(word));
        // No shell splits the command, so the spaces are part of the file name.
        if let Some(first) = words.first().filter(|first| first.contains(char::is_whitespace)) {
            return Err(ProgramError::NotFound(first.clone()));
        }
        // Only the entrypoint, which a `command` replaces, would put the program before its flags.
        if let Some(flag) = command.first().filter(|first| first.starts_with('-'))
            && self.compat.has(compat::Change::FlagCommands)
        {
            return Err(ProgramError::NotFound(flag.to_string()));
        }
        if let Some((names, message)) = &image.needs
            && command.is_empty()
            && name == image.main()
            && !self.may_have_password(process_env.env)
            && !names.iter().any(|name| process_env.env.get(name).is_some_and(|v| !v.is_empty()))
        {
            if let Some(name) = names.first() {
                process_env.fail(Detail::MissingVariable(name.clone()));
            }
            let takes = Duration::millis(300);
            return Ok(Program::Task { takes, prints: format!("{message}\n").into(), code: 1 });
        }
        if let Some(program) = script(name, &words) {
            self.assume_tool(&words, process_env);
            return if self.has_shell(name) {
                Ok(program)
            } else {
                Err(ProgramError::NotFound(words[0].clone()))
            };
        }
        if self.client(name).is_some()
            || name == KUBECTL && self.has(name)
            || self.entrypoint_command(&words, process_env.files).is_some()
        {
            return Ok(Program::Script(quoted(&words), Vec::new()));
        }

        let typed = if command.is_empty() {
            [&image.entrypoint[..], if args.is_empty() { &image.cmd } else { args }]
        } else {
            [command, args]
        };
        if let Some(program) = self.nodejs_program(&words, &typed, process_env.files) {
            return Ok(program);
        }

        // `words` no longer includes the entrypoint script.
        let uses_entrypoint =
            command.is_empty() || command.iter().chain(args).any(|word| is_entrypoint(word));
        let line = Line {
            words: &words,
            uses_entrypoint,
            tag: &self.tag,
            folder: &self.folder,
            process_env,
        };
        match self.resolve(&line, Some(""), true) {
            Some(ProgramAction::Serves(server))
                if self.is_unknown_program(name) && self.description.is_none() =>
            {
                Ok(unknown::with_calls(*server, &words, process_env.env))
            }
            Some(ProgramAction::Serves(server)) => Ok(Program::Server(Arc::new(*server))),
            Some(ProgramAction::Runs(script, args)) => Ok(Program::Script(script, args)),
            Some(ProgramAction::Ends { takes, note, prints, code }) => {
                Ok(Program::Task { takes, prints: format!("{note}{prints}").into(), code })
            }
            Some(ProgramAction::Fails(why)) => Ok(Program::Task {
                takes: Duration::millis(60),
                prints: (why + "\n").into(),
                code: 1,
            }),
            Some(
                ProgramAction::Asks(_)
                | ProgramAction::Signals(_)
                | ProgramAction::Checks(_)
                | ProgramAction::RunsJavaScript(_),
            ) => Ok(Program::Script(quoted(&words), Vec::new())),
            None if image.shell && self.has_tool(name) => {
                self.assume_tool(&words, process_env);
                Ok(Program::Script(quoted(&words), Vec::new()))
            }
            None if words.first().is_some_and(|first| self.may_have(first)) => {
                Ok(Program::Script(quoted(&words), Vec::new()))
            }
            None => Err(ProgramError::NotFound(words.first().cloned().unwrap_or_default())),
        }
    }

    /// Resolves a command that is not a shell function or builtin. Returns `None` to fall back to
    /// the standard Unix tools.
    ///
    /// `input` is the command's stdin, or `None` if stdin is still open. `last` marks the final
    /// command of the container's script, where an unknown program becomes the server of a
    /// long-running container.
    pub fn command(
        &self,
        words: &[String],
        input: Option<&str>,
        last: bool,
        process_env: &ProcessEnv<'_>,
    ) -> Option<ProgramAction> {
        let (prefix, words) = words.split_at(wrappers(words));
        let uses_entrypoint = prefix.iter().any(|word| is_entrypoint(word));
        let line =
            Line { words, uses_entrypoint, tag: &self.tag, folder: &self.folder, process_env };
        self.resolve(&line, input, last)
    }

    /// Like [`ImageContext::command`], for a command line without entrypoint wrappers.
    fn resolve(&self, line: &Line<'_>, input: Option<&str>, last: bool) -> Option<ProgramAction> {
        let Line { words, process_env, .. } = *line;
        let first = words.first()?;
        let name = base_name(first);

        if let Some(client) = self.client(name) {
            let version = line.version(&client.version).filter(|_| !client.version.is_empty());
            return Some(
                version.unwrap_or_else(|| client.act(words, input, &self.folder, process_env)),
            );
        }
        if name == unknown::SERVER {
            return self.command(&words[1..], input, true, process_env);
        }
        let last = last || self.is_described_server(words);
        if let Some(behavior) = self.behavior(name, line) {
            let mut act = behavior.act(line);
            if let ProgramAction::Serves(server) = &mut act {
                configured_ports::add(server, behavior, self, line);
                unread::report(server, behavior, self, line);
            }
            // The owners of an unknown image's directories aren't known either.
            if let ProgramAction::Serves(server) = &mut act
                && self.is_open
            {
                server.writes.clear();
                server.root_steps = Arc::default();
            }
            if behavior.is_assumed {
                process_env.skip_program();
                process_env.assume(unknown::not_run(&self.container, words));
            }
            if let ProgramAction::Serves(server) = &mut act
                && self.image.open
                && server.greeting.is_empty()
            {
                server.greeting.push(unknown::greeting(self, words, &server.ports));
            }
            // A task that a condition selects is described more closely than the main program.
            if let Some(description) = &self.description
                && (last && behavior.when.is_empty() || matches!(act, ProgramAction::Serves(_)))
            {
                description.apply(&mut act, line);
            }
            return Some(self.allow_for_scripts(act, words, last, process_env));
        }
        let image_file = match self.built_file(first, process_env.env) {
            Some((path, _)) => process_env.files.read(&path),
            None if first.contains('/') => process_env.files.read(first),
            None => None,
        };
        if let Some(text) = image_file.as_ref().filter(|text| text.starts_with("#!")) {
            let head = text.lines().next().unwrap_or_default();
            if !head.contains("env ") && head.contains("/bash") && !self.has_shell("bash") {
                process_env.fail(Detail::MissingProgram(base::lit!("bash")));
                return Some(ends(0, format!("exec {first}: no such file or directory\n"), 255));
            }
            if head.ends_with("sh") || head.contains("sh ") {
                let args = words[1..].iter().map(Str::from).collect();
                return Some(match shell::commands::script_file(first, text) {
                    Ok(script) => ProgramAction::Runs(script, args),
                    Err(why) => ends(0, shell::with_shell_name(&why, first) + "\n", 2),
                });
            }
        }
        if let Some(act) = language::act(self, name, words, last, process_env) {
            return Some(act);
        }
        let program = image_file.is_some_and(|text| text.starts_with(BINARY));
        let is_unknown = self.is_unknown_program(name)
            || program && !is_userland(name)
            || self.shadows_tool(first, &self.folder)
                && !self.is_provided_by_user(first, process_env.files);
        is_unknown.then(|| unknown::act(self, words, last, process_env))
    }

    /// Returns whether the image provides `program` in addition to the standard Unix tools.
    pub fn has(&self, program: &str) -> bool {
        let name = base_name(program);
        self.is_unknown_program(name)
            || name == KUBECTL && self.image.clients.iter().any(|client| client == name)
            || self.client(name).is_some()
            || self
                .image
                .programs
                .iter()
                .any(|candidate| candidate.names.iter().any(|candidate| candidate == name))
    }

    /// Returns whether the image defines a program for this name and first argument.
    pub fn brings(&self, name: &str, first: Option<&str>) -> bool {
        let first = first.map(str::to_string);
        self.image.programs.iter().any(|candidate| candidate.fits(name, first.as_ref(), &self.tag))
    }

    /// Returns whether the image has the named shell.
    pub(super) fn has_shell(&self, name: &str) -> bool {
        self.is_open || self.image.shell && self.has_tool(name)
    }

    /// Returns whether the image has the named standard Unix tool.
    pub(super) fn has_tool(&self, name: &str) -> bool {
        let known = is_userland(name)
            || shell::commands::knows(name)
            || software::net::ip::NAMES.contains(&name);
        known && !rootfs::at(rootfs::system_of(self)).lacks(self, name)
    }

    /// Returns a file from the image. In an unknown image, any file that could be part of it is
    /// assumed to exist.
    pub fn file(&self, path: &str) -> Option<Str> {
        let known = self.files().iter().find(|(assumed, _)| assumed == path);
        let assumed = || {
            let name = base_name(path);
            let file = self.is_open && !name.is_empty() && !is_runtime_path(path);
            let program = path.contains("/bin/") || !name.contains('.');
            file.then(|| if program { BINARY.into() } else { Str::new() })
        };
        known.map(|(_, text)| text.clone()).or_else(assumed)
    }

    /// Returns the files that the image adds to its base OS, by absolute path.
    pub fn files(&self) -> &[(Str, Str)] {
        &self.image.files
    }

    /// Returns whether `name` is treated as an unknown application program.
    pub(crate) fn is_unknown_program(&self, name: &str) -> bool {
        let is_listed = self.image.commands.iter().any(|command| command == name);
        (self.is_open || self.image.language || is_listed) && !is_userland(name)
            || self.image.shell && super::tools::is_unsimulated(name)
    }

    /// Returns whether `name` is one of the image's database clients.
    pub(crate) fn has_client(&self, name: &str) -> bool {
        self.client(name).is_some()
    }

    fn client(&self, name: &str) -> Option<&'static Arc<Client>> {
        let client = Client::find(name)?;
        let has = client.is_everywhere
            || self.is_open
            || self.image.clients.iter().any(|candidate| candidate == name);
        has.then_some(client)
    }
}

/// The ELF magic number, which marks a file as a binary.
pub(super) const BINARY: &str = "\u{7f}ELF";

fn is_entrypoint(word: &str) -> bool {
    base_name(word) == "docker-entrypoint.sh"
}

/// Counts the leading words that are entrypoint wrappers, such as `tini` or `docker-entrypoint.sh`.
pub fn wrappers(words: &[String]) -> usize {
    let wraps = |word: &String| catalog().has_word("wrappers", base_name(word));
    words.iter().take(words.len().saturating_sub(1)).take_while(|word| wraps(word)).count()
}

/// Compiles the script of a `sh -c` command line. Returns `None` for other commands.
fn script(name: &str, words: &[String]) -> Option<Program> {
    if !matches!(name, "sh" | "bash" | "ash" | "dash" | "zsh") {
        return None;
    }
    Some(match shell::commands::inline_script(&words[1..])? {
        Ok((script, args)) => Program::Script(script, args),
        Err(message) => {
            let prints = (shell::with_shell_name(&message, &words[0]) + "\n").into();
            Program::Task { takes: Duration::millis(5), prints, code: 2 }
        }
    })
}
