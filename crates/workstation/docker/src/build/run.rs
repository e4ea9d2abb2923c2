//! `RUN`: a command in an ordinary container, on a machine whose clock runs ahead of the cluster's.

use std::sync::Arc;

use api::evidence::{Detail, FileError};
use base::{Duration, Instant, Str};
use network::trace::NoAddress;
use network::{Call, Outcome, Reply, SocketAddr, To, Trace};
use runtime::{Image, LogOptions, Machine};
use shell::Env;
use shell::files::Tree;

use super::source::{self, Source, empty_directory, relative, single_file};
use super::{Builder, IMAGE_BYTES_MAX, State, copy, metadata, users};
use crate::base_image::is_system_path;
use crate::dockerfile::Instruction;
use crate::dockerfile::words::Scope;
use crate::launch::{Launch, take_assumptions, with_files};
use crate::store::{built, built_mut};
use crate::{Error, Result, containers};

/// How long a command may run on its own clock.
const DURATION_MAX: Duration = Duration::mins(10);
/// How long the user waits for a command at most. A build prints nothing meanwhile.
const WAIT_MAX: Duration = Duration::secs(10);
/// How often the commands of one build may be resumed.
const WAKEUPS_MAX: usize = 400;
/// How much CPU time they may use together.
const CPU_MAX: Duration = Duration::secs(10);
/// The number of output lines that are shown.
const LINES_MAX: usize = 200;
/// Where a here-document with a `#!` line is mounted.
const SCRIPT_PATH: &str = "/dev/pipes/script";
/// Administration tools that base images have, and that the simulator's descriptions leave out.
const SYSTEM_TOOLS: &str = "apt-key apt-mark apt-cache dpkg dpkg-reconfigure debconf-set-selections locale-gen localedef \
    update-alternatives yum dnf microdnf rpm zypper passwd deluser delgroup userdel groupdel chgrp ldd gpg perl";

/// A command with its inputs.
pub struct Run {
    command: Vec<Str>,
    variables: Env,
    mounts: Vec<RunMount>,
    has_network: bool,
    /// The variables and the hashes of the mounts, without secrets, which don't affect the cache.
    inputs: String,
}

struct RunMount {
    target: String,
    contents: Tree,
    is_read_only: bool,
}

impl Run {
    /// Returns all that the result depends on, apart from the instruction's text.
    pub fn fingerprint(&self) -> String {
        self.inputs.clone()
    }
}

impl Builder<'_, '_> {
    pub(super) fn prepare_run(
        &mut self,
        instruction: &Instruction,
        scope: Scope,
        state: &State,
    ) -> Result<Run> {
        let mut mounts = Vec::new();
        let mut script = instruction.arguments.clone();
        match &instruction.heredocs[..] {
            [heredoc] if crate::dockerfile::words::split(&script, '\\').len() == 1 => {
                script.clone_from(&heredoc.body)
            }
            heredocs => {
                script.extend(heredocs.iter().map(|it| format!("\n{}{}", it.body, it.name)))
            }
        }
        let inputs = format!("{script} {:?}", state.arguments);
        if script.starts_with("#!") {
            let contents = single_file(&script, 0o755);
            mounts.push(RunMount { target: SCRIPT_PATH.into(), contents, is_read_only: true });
            script = SCRIPT_PATH.into();
        }

        let command =
            instruction.exec_form().unwrap_or_else(|| metadata::in_shell(&state.image, &script));
        if command.is_empty() {
            return Err("RUN requires at least one argument".into());
        }
        let has_network = match instruction.flags("network").pop() {
            None | Some("default") => self.options.has_network,
            Some("host") => true,
            Some("none") => false,
            Some(mode) => return Err(format!("invalid network mode \"{mode}\"").into()),
        };

        let variables = scope.variables.clone();
        let mut run = Run { command, variables, mounts, has_network, inputs };
        for mount in instruction.flags("mount") {
            if crate::cli::flags::field(mount, &["from"]).is_some_and(|from| from.contains('$')) {
                return Err(
                    "'from' doesn't support variable expansion, define alias stage instead".into(),
                );
            }
            self.add_mount(&scope.expand(mount)?, state, &mut run)?;
        }
        Ok(run)
    }

    fn add_mount(&mut self, mount: &str, state: &State, run: &mut Run) -> Result<()> {
        let option = |names: &[&str]| crate::cli::flags::field(mount, names);
        let mut target = option(&["target", "dst", "destination"]).map(String::from);

        let kind = option(&["type"]).unwrap_or("bind");
        let mut contents = match kind {
            "cache" => empty_directory(0o755),
            "tmpfs" => empty_directory(0o1777),
            "ssh" => return Ok(()),
            "bind" => {
                let path = relative(option(&["source", "src"]).unwrap_or_default());
                let tree = self.read_bound(&path, option(&["from"]), state)?;
                run.inputs += &format!(" {}", source::fingerprint(&tree));
                tree
            }
            "secret" => {
                let id = option(&["id"])
                    .or(option(&["target"]).map(base::path::base_name))
                    .unwrap_or_default();
                let Some(secret) = self.options.secrets.get(id) else {
                    let is_required = option(&["required"]) == Some("true");
                    return if is_required {
                        Err(format!("secret {id}: not found").into())
                    } else {
                        Ok(())
                    };
                };
                run.variables
                    .extend(option(&["env"]).map(|name| (Str::from(name), secret.clone())));
                if target.is_none() && option(&["env"]).is_some() {
                    return Ok(());
                }
                target.get_or_insert(format!("/run/secrets/{id}"));
                single_file(secret, 0o400)
            }
            other => return Err(format!("unsupported mount type \"{other}\"").into()),
        };

        if let ("cache" | "secret", Some(root)) = (kind, contents.get_mut("")) {
            let number = |name: &str, radix, default| match option(&[name]) {
                Some(text) => u32::from_str_radix(text, radix)
                    .map_err(|_| format!("invalid value {text} for {name}")),
                None => Ok(default),
            };
            root.mode = (number("mode", 8, u32::from(root.mode))? & 0o7777) as u16;
            root.uid = number("uid", 10, 0)?;
            root.gid = number("gid", 10, 0)?;
        }

        let is_read_only = match (option(&["ro", "readonly"]), option(&["rw", "readwrite"])) {
            (Some(value), _) => value != "false",
            (None, Some(value)) => value == "false",
            (None, None) => matches!(kind, "bind" | "secret"),
        };
        let target = target.ok_or(format!("--mount={mount} needs a target"))?;
        run.mounts.push(RunMount { target, contents, is_read_only });
        Ok(())
    }

    fn read_bound(&mut self, path: &str, from: Option<&str>, state: &State) -> Result<Tree> {
        let tree = match from {
            None => self.context.read(path)?,
            Some(name) => {
                let mut image = Image::clone(&self.resolve(name, state.index)?.image);
                let tree = with_files(&mut image, |files| Source::whole(files).read(path))?;
                let is_assumed = tree.is_empty() && (image.open || image.has_assumed_files());
                if is_assumed { empty_directory(0o755) } else { tree }
            }
        };
        if tree.is_empty() { Err(copy::not_found(path)) } else { Ok(tree) }
    }

    /// Runs the command and keeps its files. Returns its output.
    pub(super) fn run(&mut self, run: &Run, image: &mut Image) -> Result<String> {
        let id = base::lit!("build");
        let mut machine = containers::machine(Arc::default(), self.store.executed);
        machine.free = IMAGE_BYTES_MAX * 2;
        let process = format!("process {:?}", run.command.join(" "));
        let failed =
            |why: Error| why.with_prefix(&format!("{process} did not complete successfully"));

        launch(run, image).start(&mut machine, &id, self.now).map_err(failed)?;
        let end = self.wait(&mut machine, &id, run.has_network);
        self.report.duration = self.report.duration + (end - self.now).min(WAIT_MAX);

        let assumptions = take_assumptions(&mut machine);
        self.report.notes.extend(assumptions.iter().map(|note| {
            let note = note.replace("the program of container build", &run.command[0]);
            let note = note.replace(" in container build", "").replace(" of container build", "");
            note.replace(" and changes nothing", "")
                .replace("In container build, the", "The")
                .replace("In container build", "In RUN")
                .replace("Container build", "RUN")
                .replace("Pods can't", "Builds can't")
        }));

        let container = machine.container(&id, 0).expect("the container has started");
        let mut output =
            container.log.text(&LogOptions { tail: Some(LINES_MAX), ..LogOptions::default() });
        if !output.is_empty() && !output.ends_with('\n') {
            output.push('\n');
        }
        let unknown_file = unknown_system_file(container);
        if let Some(path) = unknown_file {
            self.report.notes.push(format!("The simulator's image lacks {path}, which the real one may have. It skips the rest of that RUN, and assumes that it succeeds."));
        }

        let why = match container.exit.as_ref().map(|exit| exit.code) { Some(code) if code == 0 || unknown_file.is_some() => {
                built_mut(image).files = container.files.clone();
                built_mut(image).has_assumed_files |= container.has_skipped_program || container.has_read_invented_file || unknown_file.is_some();
                return Ok(output);
            }
            Some(code) => format!("exit code: {code}"),
            None => "it was still running at Orrery's time limit. RUN must end: start a server with CMD instead".into(),
        };
        self.report.failed_output = output;
        Err(failed(Error::from(why)))
    }

    /// Runs a machine until its container exits or reaches a limit. Returns the time then.
    fn wait(&mut self, machine: &mut Machine, id: &str, has_network: bool) -> Instant {
        let earlier_cpu = self.report.cpu;
        let mut now = self.now;
        while machine.ended.is_empty()
            && self.report.wakeups < WAKEUPS_MAX
            && self.report.cpu < CPU_MAX
        {
            self.report.cpu = earlier_cpu
                + machine.container(id, 0).map_or(Duration::ZERO, |container| container.used(now));
            self.report.wakeups += 1;
            if let Some((id, call)) = machine.outgoing.pop() {
                let trace = if has_network { self.send(&call) } else { unreachable_trace(&call) };
                machine.called(id, &trace, now);
            } else if !machine.tool_calls.is_empty() {
                containers::refuse_tool_calls(machine, now);
            } else if let Some(next) =
                machine.next_wake().filter(|at| *at <= self.now + DURATION_MAX)
            {
                now = next.max(now);
                machine.advance(now);
            } else {
                break;
            }
        }
        now
    }

    /// Answers a call from the simulated internet. A build doesn't reach the cluster.
    fn send(&self, call: &Call) -> Trace {
        let ip = match &call.to {
            To::Name(name) => match self.internet.resolve(name) {
                Some(ip) => ip,
                None => return Trace::local(unresolved(name, NoAddress::NoSuchHost)),
            },
            To::Ip(ip) => *ip,
            To::Resolver => containers::GATEWAY,
        };
        let address = SocketAddr::new(ip, call.port);
        let outcome = match self.internet.serve(address, call.protocol, &call.payload) {
            Reply::Respond { response, .. } => Outcome::Answered(response),
            _ => Outcome::Refused(address),
        };
        let place =
            network::Place { node: Str::new(), pod: None, at: address, protocol: call.protocol };
        Trace { place: Some(place), ..Trace::local(outcome) }
    }
}

/// Answers a call of a command that has no network.
fn unreachable_trace(call: &Call) -> Trace {
    Trace::local(match &call.to {
        To::Name(name) => unresolved(name, NoAddress::Timeout),
        To::Ip(ip) => Outcome::Refused(SocketAddr::new(*ip, call.port)),
        To::Resolver => Outcome::Refused(SocketAddr::new(containers::GATEWAY, call.port)),
    })
}

fn unresolved(name: &Str, why: NoAddress) -> Outcome {
    Outcome::Unresolved { name: name.clone(), server: None, why }
}

/// Returns the missing file that a command failed on, if the base image or a package may have it.
fn unknown_system_file(container: &runtime::Container) -> Option<&Str> {
    container.exit.as_ref().filter(|exit| exit.code != 0)?;
    match container.cause.as_deref()? {
        Detail::File { path, error: FileError::NotFound } if is_system_path(path) => Some(path),
        _ => None,
    }
}

fn launch(run: &Run, image: &Image) -> Launch {
    // A description is about the image's main program, and would make every guess a failure.
    let mut image = Image { description: None, program: None, ..image.clone() };
    users::add_commands(&mut image);
    if !matches!(built(&image).base_name.as_str(), "busybox" | "") {
        image.commands.extend(SYSTEM_TOOLS.split(' ').map(Str::from));
    }

    let mut launch = Launch::new(&Arc::new(image), "the image", "build");
    launch.hostname = "buildkitsandbox".into();
    launch.settings.image_context.runs_to_completion = true;
    launch.settings.memory = 512 << 20;
    launch.command.clone_from(&run.command);
    if let [.., option, script] = &mut launch.command[..]
        && option == "-c"
        && shell::compile(script).is_ok()
    {
        // The runtime would take a script's last command for the container's main program.
        *script = format!("{script}\nexit").into();
    }

    for (name, value) in &run.variables {
        launch.set_variable(name, value);
    }
    for mount in &run.mounts {
        launch.mount(&mount.target, &mount.contents, "", mount.is_read_only);
    }
    launch
}
