//! `docker run`, `create` and `exec`.

use std::sync::Arc;

use base::Str;
use runtime::log::Mark;
use runtime::{ExecIo, Image};
use shell::Env;

use super::flags::field;
use super::{Args, Command, containers, registry, volumes};
use crate::build::source::{Source, empty_directory};
use crate::build::users;
use crate::containers::{LocalContainer, PublishedPort};
use crate::launch::{Launch, take_assumptions, with_files};
use crate::sessions::SessionKind;
use crate::store::{self, built, built_mut};
use crate::{Error, Result, dockerfile};

pub const FLAGS: &str = "d,detach i,interactive t,tty rm name= p,publish= P,publish-all e,env= env-file= entrypoint= \
    u,user= w,workdir= h,hostname= l,label= v,volume= mount= tmpfs= read-only m,memory= pull= \
    ~cpus= ~init ~restart= ~network= ~net= ~link= ~platform= ~privileged ~cap-add= ~cap-drop= ~security-opt= ~expose=";
pub const EXEC_FLAGS: &str =
    "d,detach i,interactive t,tty e,env= env-file= w,workdir= ~u,user= ~privileged";

/// The first port that is chosen for `-P`, or for `-p` without a host port.
const EPHEMERAL_PORT: u16 = 32_768;

fn daemon_error(why: Error) -> Error {
    why.with_prefix("docker: Error response from daemon")
}

pub fn run(command: &mut Command<'_, '_>, args: &Args) -> Result<()> {
    if args.is("interactive") && command.awaits_stdin() {
        return Ok(());
    }
    let id = create_container(command, args).map_err(daemon_error)?;
    if let Err(why) = command.containers.start(&id, command.call.now) {
        if why.lacks_executable {
            command.failure_code = 127;
        }
        return Err(daemon_error(why));
    }
    for assumption in take_assumptions(&mut command.containers.machine) {
        command.note(&assumption);
    }

    if args.is("detach") {
        // The ID follows the progress of a pull, and most servers start within a second.
        let script =
            shell::compile("printf %s \"$1\" >&2; sleep 1; echo $2").map_err(String::from)?;
        command.action =
            Some(shell::ProgramAction::Runs(script, vec![command.err.as_str().into(), id]));
    } else {
        command.attach(&id, SessionKind::Run(Mark::default()), args.is("interactive"));
    }
    Ok(())
}

pub fn create(command: &mut Command<'_, '_>, args: &Args) -> Result<()> {
    let id = create_container(command, args).map_err(daemon_error)?;
    command.print(&id);
    Ok(())
}

fn create_container(command: &mut Command<'_, '_>, args: &Args) -> Result<Str> {
    command.failure_code = 125;
    let image = Arc::new(configured_image(command, args)?);
    let id = Str::from(command.containers.rng.digest());
    let name = container_name(command, args)?;
    let ports = published_ports(command, args, &image)?;
    if command.call.daemon.is_some() && !ports.is_empty() {
        command.note("The ports are published on the node. In Orrery, Pods can't reach them.");
    }

    let mut launch = Launch::new(&image, &args.operands[0], &name);
    launch.hostname = args.text("hostname").unwrap_or(&id[..12]).into();
    add_mounts(command, args, &mut launch)?;

    let settings = &mut launch.settings;
    let is_server = args.operands.len() == 1 && !built(&image).exposed_ports.is_empty();
    settings.image_context.runs_to_completion =
        !args.is("detach") && ports.is_empty() && !is_server;
    settings.tty = args.is("tty");
    settings.stdin = args.is("interactive") || args.is("tty");
    settings.read_only = args.is("read-only");
    if let Some(text) = args.text("memory") {
        settings.memory = memory_bytes(text).ok_or(format!("invalid size: '{text}'"))?;
    }

    command.containers.create(LocalContainer {
        id: id.clone(),
        name,
        node: command.call.daemon.clone(),
        launch: Arc::new(launch),
        created: command.call.now,
        ports,
        network: args.text("network").or(args.text("net")).map(Str::from),
        is_temporary: args.is("rm"),
        deadline: None,
    })?;
    Ok(id)
}

/// Returns the image, pulled if necessary, with the configuration that the flags override.
fn configured_image(command: &mut Command<'_, '_>, args: &Args) -> Result<Image> {
    let name = &args.operands[0];
    let is_missing = command.store.find(name).is_err();
    if is_missing && args.text("pull") != Some("never") || args.text("pull") == Some("always") {
        let reference = store::reference(name)?;
        if is_missing {
            command.err +=
                &format!("Unable to find image '{}' locally\n", store::familiar(&reference.full()));
        }
        let progress = registry::download(command, &reference)?;
        command.err += &progress;
    }
    let found = command.store.find(name);
    let found = found.map_err(|_| Error::missing_object(format!("No such image: {name}")))?;
    let mut image = Image::clone(&found);

    if let Some(entrypoint) = args.text("entrypoint") {
        image.entrypoint =
            [entrypoint].into_iter().filter(|word| !word.is_empty()).map(Str::from).collect();
        image.cmd.clear();
    }
    if args.operands.len() > 1 {
        let words: Vec<Str> = args.operands[1..].iter().map(Str::from).collect();
        if image.has_placeholder() && runtime::resolve::is_command(base::path::base_name(&words[0]))
        {
            image.entrypoint.clear();
        }
        // The entrypoint scripts of official images pass flags to the default program.
        let keeps_program = words[0].starts_with('-')
            && image.entrypoint.iter().any(|word| word.contains("docker-entrypoint"));
        image.cmd.truncate(keeps_program.into());
        image.cmd.extend(words);
    }
    if let Some(directory) = args.text("workdir") {
        image.working_dir = shell::files::join("/", directory).into();
        image.directories.push(image.working_dir.clone());
    }
    if let Some(user) = args.text("user") {
        let mut notes = Vec::new();
        users::switch(&mut image, user, &mut notes);
        notes.iter().for_each(|note| command.note(note));
    }

    let variables = environment(command, args)?;
    image.env.retain(|(name, _)| !variables.contains_key(name));
    image.env.extend(variables);
    built_mut(&mut image).labels.extend(command.assignments(&args.all("label")));
    Ok(image)
}

fn environment(command: &Command<'_, '_>, args: &Args) -> Result<Env> {
    let mut variables = Env::new();
    for path in args.all("env-file") {
        let text = dockerfile::decode(&command.read(path)?)?;
        let lines: Vec<&str> =
            text.lines().map(str::trim_start).filter(|line| !line.starts_with('#')).collect();
        variables.extend(command.assignments(&lines));
    }
    variables.extend(command.assignments(&args.all("env")));
    Ok(variables)
}

fn container_name(command: &mut Command<'_, '_>, args: &Args) -> Result<Str> {
    const ADJECTIVES: [&str; 8] =
        ["bold", "brave", "calm", "eager", "happy", "keen", "quiet", "wise"];
    const SURNAMES: [&str; 8] =
        ["brahe", "cannon", "galileo", "halley", "hubble", "kepler", "leavitt", "rubin"];

    if let Some(name) = args.text("name") {
        let is_valid = name.starts_with(|c: char| c.is_ascii_alphanumeric())
            && name.chars().all(|c| c.is_ascii_alphanumeric() || "_.-".contains(c));
        return is_valid.then(|| name.into()).ok_or(
            format!("Invalid container name ({name}), only [a-zA-Z0-9][a-zA-Z0-9_.-] are allowed")
                .into(),
        );
    }

    // There are more names than containers.
    loop {
        let [adjective, surname] =
            [ADJECTIVES, SURNAMES].map(|words| words[command.containers.rng.below(8) as usize]);
        let name = format!("{adjective}_{surname}");
        if command.containers.find(&name).is_err() {
            return Ok(name.into());
        }
    }
}

fn published_ports(
    command: &Command<'_, '_>,
    args: &Args,
    image: &Image,
) -> Result<Vec<PublishedPort>> {
    let mut ports = Vec::new();
    for text in args.all("publish") {
        let number = |part: &str| {
            part.parse::<u16>().map_err(|_| {
                Error::not_simulated(format!(
                    "the port mapping \"{text}\" is invalid or not simulated; use HOSTPORT:CONTAINERPORT"
                ))
            })
        };
        let mut parts = text.trim_end_matches("/tcp").rsplit(':');
        let container = number(parts.next().unwrap_or_default())?;
        let host = parts.next().filter(|part| !part.is_empty()).map_or(Ok(0), number)?;
        ports.push(PublishedPort { host, container });
    }
    if args.is("publish-all") {
        ports
            .extend(built(image).tcp_ports().map(|container| PublishedPort { host: 0, container }));
    }

    let free = (EPHEMERAL_PORT..=u16::MAX).filter(|port| !command.containers.is_allocated(*port));
    for (port, host) in ports.iter_mut().filter(|port| port.host == 0).zip(free) {
        port.host = host;
    }
    Ok(ports)
}

fn add_mounts(command: &mut Command<'_, '_>, args: &Args, launch: &mut Launch) -> Result<()> {
    for text in args.all("volume") {
        let (source, rest) = text.split_once(':').unwrap_or(("", text));
        let (target, options) = rest.split_once(':').unwrap_or((rest, ""));
        add_mount(command, launch, source, target, options)?;
    }
    for text in args.all("mount") {
        let target = field(text, &["target", "dst", "destination"]).unwrap_or_default();
        add_mount(
            command,
            launch,
            field(text, &["source", "src"]).unwrap_or_default(),
            target,
            text,
        )?;
    }
    for text in args.all("tmpfs") {
        launch.mount(
            text.split(':').next().unwrap_or_default(),
            &empty_directory(0o1777),
            "",
            false,
        );
    }
    Ok(())
}

/// Mounts a path of the user's machine, or a volume, which starts with the image's files.
fn add_mount(
    command: &mut Command<'_, '_>,
    launch: &mut Launch,
    source: &str,
    target: &str,
    options: &str,
) -> Result<()> {
    if !target.starts_with('/') || shell::files::clean(target) == "/" {
        return Err(format!(
            "invalid mount path: '{target}' mount path must be absolute, and not /"
        )
        .into());
    }

    let is_bind = source.starts_with(['/', '.']);
    let mut contents = if is_bind {
        command.note("In Orrery, a bind mount is a copy: later changes on either side don't reach the other.");
        Source::whole(command.call.files).read(&command.path(source))?
    } else {
        with_files(&mut Image::clone(launch.image()), |files| Source::whole(files).read(target))?
    };
    if contents.is_empty() {
        contents = empty_directory(0o777);
    }

    let is_read_only = field(options, &["ro", "readonly"]) == Some("true");
    let is_named = !is_bind && !source.is_empty();
    let disk = if is_named { volumes::find_or_create(command, source).disk } else { Str::new() };
    launch.mount(target, &contents, &disk, is_read_only);
    Ok(())
}

/// Parses a size such as `512m`.
fn memory_bytes(text: &str) -> Option<i64> {
    let text = text.to_ascii_lowercase();
    let number = text.trim_end_matches(['b', 'k', 'm', 'g']);
    let exponent =
        text[number.len()..].chars().next().and_then(|unit| "bkmg".find(unit)).unwrap_or(0);
    Some(i64::from(number.parse::<u32>().ok()?) << (10 * exponent))
}

pub fn exec(command: &mut Command<'_, '_>, args: &Args) -> Result<()> {
    if args.is("interactive") && command.awaits_stdin() {
        return Ok(());
    }
    let id = containers::find(command, &args.operands[0])?.id;

    let mut words: Vec<Str> = Vec::new();
    if let Some(directory) = args.text("workdir") {
        words.extend(
            ["sh", "-c", "cd \"$1\" && shift && exec \"$@\"", "sh", directory].map(Str::from),
        );
    }
    for (name, value) in &environment(command, args)? {
        words.extend(["env".into(), format!("{name}={value}").into()]);
    }
    words.extend(args.operands[1..].iter().map(Str::from));

    let io = ExecIo { stdin: args.is("interactive"), tty: args.is("tty"), ..ExecIo::default() };
    let stream = command.containers.machine.exec(&id, 0, &words, io, command.call.now);
    let stream =
        stream.ok_or(format!("Error response from daemon: container {id} is not running"))?;
    for assumption in take_assumptions(&mut command.containers.machine) {
        command.note(&assumption);
    }
    if !args.is("detach") {
        command.attach(&id, SessionKind::Exec(stream), io.stdin);
    }
    Ok(())
}
