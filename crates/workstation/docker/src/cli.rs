//! Finds the subcommand of `docker` or `podman`, and collects its output.

mod archive;
mod build;
mod containers;
pub mod flags;
pub mod format;
mod images;
mod inspect;
mod networks;
mod registry;
mod run;
mod volumes;

use base::{Duration, Str};
use shell::ProgramAction;
use shell::report::{ErrorKind, ErrorReport};

use crate::containers::Containers;
use crate::sessions::{Session, SessionKind};
use crate::store::Store;
use crate::{DockerCall, Engine, Error, Result};
pub use containers::{NodeContainer, PodContainer};
use flags::Args;

const VERSION: &str = "Docker version 28.5.1 (simulated by Orrery)\n";

struct Subcommand {
    /// The words that select it. Alternatives are separated by `|`.
    names: &'static str,
    /// Its operands, as in a usage line: optional ones in brackets, and `...` for any number.
    operands: &'static str,
    /// Its flags, in the format of [`flags`].
    flags: &'static str,
    run: Handler,
}

type Handler = fn(&mut Command<'_, '_>, &Args) -> Result<()>;

const fn subcommand(
    names: &'static str,
    operands: &'static str,
    flags: &'static str,
    run: Handler,
) -> Subcommand {
    Subcommand { names, operands, flags, run }
}

#[rustfmt::skip]
const SUBCOMMANDS: &[Subcommand] = &[
    subcommand("build|image build|buildx build|builder build", "PATH", build::FLAGS, build::build),
    subcommand("images|image ls|image list", "[REPOSITORY]", "a,all q,quiet digests no-trunc f,filter= format=", images::list),
    subcommand("tag|image tag", "SOURCE TARGET", "", images::tag),
    subcommand("history|image history", "IMAGE", "q,quiet no-trunc H,human format=", images::history),
    subcommand("rmi|image rm|image remove", "IMAGE...", "f,force", images::remove),
    subcommand("inspect|container inspect", "NAME...", "f,format= type=", inspect::any),
    subcommand("image inspect", "IMAGE...", "f,format=", inspect::images),
    subcommand("save|image save", "IMAGE...", "o,output= q,quiet format=", archive::save),
    subcommand("load|image load", "", "i,input= q,quiet", archive::load),
    subcommand("login", "[SERVER]", "u,username= p,password= password-stdin tls-verify", registry::login),
    subcommand("logout", "[SERVER]", "", registry::logout),
    subcommand("push|image push", "IMAGE [DESTINATION]", "a,all-tags q,quiet tls-verify", registry::push),
    subcommand("pull|image pull", "IMAGE", "q,quiet tls-verify ~platform=", registry::pull),
    subcommand("run|container run", "IMAGE [COMMAND...]", run::FLAGS, run::run),
    subcommand("create|container create", "IMAGE [COMMAND...]", run::FLAGS, run::create),
    subcommand("exec|container exec", "CONTAINER COMMAND...", run::EXEC_FLAGS, run::exec),
    subcommand("ps|container ls|container list|container ps", "", containers::LIST_FLAGS, containers::list),
    subcommand("logs|container logs", "CONTAINER", "f,follow n,tail= t,timestamps", containers::logs),
    subcommand("port|container port", "CONTAINER [PORT]", "", containers::ports),
    subcommand("start|container start", "CONTAINER...", "", containers::start),
    subcommand("stop|container stop", "CONTAINER...", "t,timeout= time=", containers::stop),
    subcommand("restart|container restart", "CONTAINER...", "t,timeout= time=", containers::restart),
    subcommand("kill|container kill", "CONTAINER...", "", containers::kill),
    subcommand("rm|container rm|container remove", "CONTAINER...", "f,force v,volumes", containers::remove),
    subcommand("container prune", "", "f,force", containers::prune),
    subcommand("image prune", "", "a,all f,force", images::prune),
    subcommand("builder prune|buildx prune", "", "a,all f,force", images::prune_cache),
    subcommand("system prune", "", "a,all f,force", images::prune_all),
    subcommand("network create", "NETWORK", "subnet= ~d,driver= ~gateway= ~ip-range=", networks::create),
    subcommand("network rm|network remove", "NETWORK...", "f,force", networks::remove),
    subcommand("volume create", "[VOLUME]", "~d,driver=", volumes::create),
    subcommand("volume ls|volume list", "", "q,quiet format=", volumes::list),
    subcommand("volume inspect", "VOLUME...", "f,format=", volumes::inspect),
    subcommand("volume rm|volume remove", "VOLUME...", "f,force", volumes::remove),
    subcommand("volume prune", "", "a,all f,force", volumes::prune),
    subcommand("version|info|--version|-v|buildx version", "", "", version),
    subcommand("buildx create|buildx use|buildx inspect|buildx ls|buildx rm", "[NAME]", "~use ~bootstrap ~name= ~driver= ~platform=", builders),
];

/// A running command.
pub struct Command<'a, 'f> {
    call: DockerCall<'a, 'f>,
    store: &'a mut Store,
    containers: &'a mut Containers,
    out: String,
    err: String,
    /// The causes of the errors in `err`.
    errors: Vec<ErrorReport>,
    duration: Duration,
    /// The exit code if the command fails.
    failure_code: i32,
    /// How the command continues, unless it ends with its output.
    action: Option<ProgramAction>,
}

impl Engine {
    /// Runs a command, and returns the resulting action and any errors. If the command keeps
    /// running, [`Containers::take_output`] returns its remaining output.
    pub fn run<'a>(&'a mut self, call: DockerCall<'a, '_>) -> (ProgramAction, Vec<ErrorReport>) {
        self.containers.advance(call.now);
        self.containers.daemon.clone_from(&call.daemon);
        let mut command = Command {
            call,
            store: &mut self.store,
            containers: &mut self.containers,
            out: String::new(),
            err: String::new(),
            errors: Vec::new(),
            duration: Duration::ZERO,
            failure_code: 1,
            action: None,
        };

        let result = command.dispatch();
        let Command { out, err, mut errors, duration, failure_code, action, .. } = command;

        // Every command takes some time, so that a loop lets the clock advance.
        let after = duration + Duration::millis(20);
        let action = match result {
            Ok(()) => action.unwrap_or(ProgramAction::Ends { after, out, err, status: 0 }),
            Err(why) => {
                errors.push(why.report());
                ProgramAction::Ends {
                    after,
                    out,
                    err: format!("{err}{why}\n"),
                    status: failure_code,
                }
            }
        };
        (action, errors)
    }
}

fn version(command: &mut Command<'_, '_>, _: &Args) -> Result<()> {
    command.out += VERSION;
    Ok(())
}

fn builders(command: &mut Command<'_, '_>, _: &Args) -> Result<()> {
    command.note("Orrery has one builder, default, and every build uses it.");
    Ok(())
}

impl Subcommand {
    /// Returns the arguments, if the words start with one of its names.
    fn arguments<'w>(&self, words: &'w [String]) -> Option<&'w [String]> {
        self.names.split('|').find_map(|name| {
            let (start, rest) = words.split_at_checked(name.split(' ').count())?;
            (start.join(" ") == name).then_some(rest)
        })
    }

    fn usage(&self) -> String {
        let name = self.names.split('|').next().unwrap_or_default();
        format!("docker {name} [OPTIONS] {}", self.operands).trim_end().into()
    }

    fn accepts(&self, count: usize) -> bool {
        let operands = self.operands.split_whitespace();
        let required = operands.clone().filter(|operand| !operand.starts_with('[')).count();
        count >= required && (count <= operands.count() || self.operands.contains("..."))
    }
}

impl Command<'_, '_> {
    fn dispatch(&mut self) -> Result<()> {
        let words = self.call.words;
        if words.first().is_none_or(|word| matches!(word.as_str(), "help" | "--help" | "-h")) {
            self.out += "Orrery simulates these commands of docker and podman:\n\n";
            self.out
                .extend(SUBCOMMANDS.iter().map(|subcommand| format!("  {}\n", subcommand.usage())));
            return Ok(());
        }
        let Some((subcommand, arguments)) =
            SUBCOMMANDS.iter().find_map(|it| Some((it, it.arguments(words)?)))
        else {
            let name = words[..words.len().min(2)].join(" ");
            return Err(Error::not_simulated(format!(
                "docker: \"{name}\" is unknown or not simulated; `docker --help` lists the commands"
            )));
        };

        let mut args =
            Args::parse(subcommand.flags, arguments, subcommand.operands.contains("COMMAND"))?;
        if args.is("help") {
            self.out =
                format!("Usage:  {}\n\n{}", subcommand.usage(), flags::help(subcommand.flags));
            return Ok(());
        }
        if subcommand.operands == "PATH"
            && args.operands.is_empty()
            && self.call.ask.words[0] != "docker"
        {
            // Only Docker insists on the build context.
            args.operands.push(".".into());
        }
        if !subcommand.accepts(args.operands.len()) {
            return Err(format!(
                "docker: wrong number of arguments\n\nUsage:  {}",
                subcommand.usage()
            )
            .into());
        }

        for flag in &args.ignored {
            self.note(&format!("--{flag} has no effect in Orrery."));
        }
        (subcommand.run)(self, &args)
    }

    fn print(&mut self, line: &str) {
        self.out.extend([line, "\n"]);
    }

    /// Tells the user where the simulator differs, once.
    fn note(&mut self, text: &str) {
        let line = format!("# {text}\n");
        if !self.err.contains(&line) {
            self.err += &line;
        }
    }

    fn path(&self, path: &str) -> String {
        shell::files::join(&self.call.ask.process.cwd, path)
    }

    fn read(&self, path: &str) -> Result<Str> {
        self.call.files.load(&self.path(path)).map_err(|why| match why {
            shell::files::MISSING => Error::new(
                ErrorKind::MissingFile(path.into()),
                format!("open {path}: no such file or directory"),
            ),
            _ => format!("open {path}: {why}").into(),
        })
    }

    /// Returns whether the command has to start again once the shell has read all of stdin.
    fn awaits_stdin(&mut self) -> bool {
        if self.call.ask.stdin.is_none() && self.call.ask.piped {
            self.action = Some(ProgramAction::Reads);
        }
        self.action.is_some()
    }

    fn variable(&self, name: &str) -> Option<Str> {
        let ask = self.call.ask;
        let assigned = ask.env.iter().rfind(|(key, _)| key == name).map(|(_, value)| value.clone());
        assigned.or_else(|| ask.process.environment().get(name).cloned())
    }

    /// Parses `NAME=VALUE` words. A name alone takes the shell's value.
    fn assignments(&self, words: &[&str]) -> shell::Env {
        let assignment = |word: &&str| match word.split_once('=') {
            Some((name, value)) => Some((name.into(), value.into())),
            None => Some((Str::from(*word), self.variable(word)?)),
        };
        words.iter().filter_map(assignment).collect()
    }

    /// Makes the command wait for a container.
    fn attach(&mut self, container: &Str, kind: SessionKind, is_interactive: bool) {
        let ask = self.call.ask;
        let session = Session {
            ask: ask.id,
            terminal: ask.process.terminal.filter(|_| is_interactive && ask.open),
            container: container.clone(),
            kind,
            notes: std::mem::take(&mut self.err),
        };
        let stdin = (is_interactive && !ask.open).then(|| ask.stdin.unwrap_or_default());
        self.containers.attach(session, stdin, self.call.now);
        self.action = Some(ProgramAction::Waits);
    }

    /// Handles every operand, also after one has failed.
    fn for_each(
        &mut self,
        args: &Args,
        handle: &dyn Fn(&mut Self, &str) -> Result<()>,
    ) -> Result<()> {
        let mut errors: Vec<Error> =
            args.operands.iter().filter_map(|name| handle(self, name).err()).collect();
        let Some(last) = errors.pop() else { return Ok(()) };

        for error in errors {
            self.err += &format!("{error}\n");
            self.errors.push(error.report());
        }
        Err(last)
    }
}
