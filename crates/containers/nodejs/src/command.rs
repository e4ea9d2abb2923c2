//! Reads the command lines of `node` and the package managers.

use api::json::Json;
use base::path::base_name;
use base::{Duration, Str};
use shell::files::{Files, join};
use shell::{Ask, Env, ProgramAction};

use super::launchers::{self, Supervisor};
use super::message::Message;
use super::process::Context;
use super::{npm, packages};

/// The options whose value may be the next word.
const VALUE_OPTIONS: &str = "-e --eval -p --print -pe -r --require --import --input-type --env-file \
    --env-file-if-exists -C --conditions --title --loader --experimental-loader";
/// The beginnings of the options that only tune or debug Node.js.
const IGNORED_OPTIONS: &str = "--max- --max_ --no- --trace- --inspect --enable-source-maps --experimental- \
    --expose --harmony --use- --dns-result-order --disable- --openssl- --optimize --title --tls- --stack-";

/// The Node.js of an image or of the terminal, and how it's started.
#[derive(Clone, Debug)]
pub struct Installation {
    /// The version that `process.version` reports, without the `v`.
    pub version: Str,
    /// Whether the image may have files that the simulator doesn't know, such as packages.
    pub has_unknown_files: bool,
    /// Whether another process is PID 1, such as tini.
    pub has_init: bool,
    /// Whether the command comes from `kubectl exec`, a probe or a hook.
    pub is_exec: bool,
    /// Whether it's the main program of a container that is expected to keep running.
    pub is_server: bool,
    /// Whether a failure counts even if it follows a limit of the simulator.
    pub is_strict: bool,
    /// The ID of the image, if it was built in this run.
    pub image_id: Str,
}

impl Default for Installation {
    fn default() -> Installation {
        Installation {
            version: base::lit!("20.20.0"),
            has_unknown_files: false,
            has_init: false,
            is_exec: false,
            is_server: false,
            is_strict: false,
            image_id: Str::new(),
        }
    }
}

/// Everything that a process starts with.
#[derive(Debug)]
pub struct Launch {
    /// The ID of the shell's command.
    pub(super) id: u64,
    pub(super) installation: Installation,
    pub(super) cwd: Str,
    pub(super) has_piped_input: bool,
    /// The certificates of `NODE_EXTRA_CA_CERTS`.
    pub(super) extra_authorities: Option<Str>,
    /// The packages that the process's template has loaded.
    pub(super) preloads: Vec<Str>,
    /// A hash of the image, the command line and the main script.
    pub(super) fingerprint: u32,
    pub(super) supervisor: Option<Supervisor>,
    /// The fields of the start event that follow from the command line.
    event: Message,
}

/// Returns whether a program comes with Node.js.
pub fn knows(name: &str) -> bool {
    matches!(name, "node" | "nodejs" | "npm" | "yarn" | "pnpm")
}

/// Returns whether a command line starts a package that only launches a program, such as nodemon.
pub fn is_launcher(words: &[String]) -> bool {
    launchers::package(words).is_some()
}

/// Starts the command `ask.words`, adding a process to `launches` if it needs one.
///
/// Fails with a description of what the simulator lacks for it. The lines that a command will print
/// about smaller gaps are added to `gap_notes`.
pub fn begin(
    ask: &Ask<'_>,
    installation: Installation,
    files: &mut Files<'_>,
    launches: &mut Vec<Launch>,
    gap_notes: &mut String,
) -> Result<ProgramAction, String> {
    let mut env = ask.process.environment();
    env.extend(ask.env.iter().cloned());
    let name = base_name(&ask.words[0]);
    if matches!(name, "npm" | "yarn" | "pnpm") {
        return npm::run(ask, &installation, &env, files, gap_notes);
    }

    if let Some(package) = launchers::package(ask.words) {
        let may_exist = name == "npx" || installation.has_unknown_files;
        if !may_exist && launchers::is_left_out(package, &ask.process.cwd, &env, files) {
            return Ok(fails(format!("sh: {name}: not found\n"), 127));
        }
        if package == "cross-env" {
            let arguments = &launchers::without_npx(ask.words)[1..];
            return Ok(ProgramAction::Becomes([&["env".to_string()], arguments].concat()));
        }
    }
    let supervised = launchers::supervised(ask.words).transpose()?;
    let typescript = launchers::typescript(ask.words);
    let words = typescript.as_deref().unwrap_or(ask.words);
    let words = supervised.as_ref().map_or(words, |supervised| &supervised.words[..]);
    let supervisor = supervised.as_ref().map(|supervised| supervised.supervisor);

    let line = CommandLine::parse(&words[1..]);
    let mut event = Message::event("start");
    if let Some(environment) = supervised.as_ref().and_then(|it| it.ecosystem.as_deref()) {
        event = event.with("ecosystem", environment);
    }
    if let Some(instances) = supervised.as_ref().and_then(|it| it.instances.as_deref()) {
        event = event.with("instances", instances);
    }
    // nodemon starts ts-node by itself.
    let is_typescript = line.script().is_some_and(|script| script.ends_with(".ts"));
    if launchers::package(ask.words) == Some("typescript") {
        event = event.with("tool", "tsc");
    } else if typescript.is_some() || is_typescript && supervisor.is_some() {
        event = event.with("typescript", true);
    }

    let mut requires = Vec::new();
    for (name, value) in line.options.iter().copied() {
        match (name, value) {
            ("-v" | "--version", _) => return Ok(prints(format!("v{}\n", installation.version))),
            ("-c" | "--check", _) => event = event.with("check", true),
            ("-p" | "--print" | "-pe", _) => event = event.with("print", true),
            ("-e" | "--eval", Some(_)) => {}
            ("-r" | "--require" | "--import", Some(module)) => requires.push(module.to_string()),
            ("--input-type", Some(kind)) => event = event.with("inputType", kind),
            ("--env-file" | "--env-file-if-exists", Some(path)) => {
                match files.load(&join(&ask.process.cwd, path)) {
                    Ok(text) => add_env_file(&text, &mut env),
                    Err(_) if name == "--env-file" => {
                        return Ok(fails(format!("node: {path}: not found\n"), 9));
                    }
                    Err(_) => {}
                }
            }
            (_, None) if takes_value(name) => {
                return Ok(fails(format!("node: {name} requires an argument\n"), 9));
            }
            _ if IGNORED_OPTIONS.split(' ').any(|start| name.starts_with(start)) => {}
            _ => return Err(format!("the option {name} of node")),
        }
    }

    let cwd = &ask.process.cwd;
    let has_piped_input = ask.piped || ask.open && !ask.process.has_tty();
    let mut argv = [&["/usr/local/bin/node".to_string()], line.operands].concat();
    let main = line.script().map(|script| join(cwd, script));
    let source = match (&main, line.inline_code().or(ask.stdin)) {
        (Some(path), _) => {
            argv[1].clone_from(path);
            event = event.with("main", path.as_str());
            let mut candidates = ["", ".js", "/index.js"].into_iter();
            candidates.find_map(|ending| files.read(&format!("{path}{ending}"))).unwrap_or_default()
        }
        (None, Some(code)) => {
            event = event.with("eval", code);
            code.into()
        }
        (None, None) if has_piped_input => return Ok(ProgramAction::Reads),
        (None, None) if ask.open => return Err("the REPL of node".into()),
        (None, None) => return Ok(prints(String::new())),
    };

    let variables: Json =
        env.iter().map(|(name, value)| (name.clone(), Json::from(value.clone()))).collect();
    launches.push(Launch {
        id: ask.id,
        cwd: cwd.clone(),
        has_piped_input,
        extra_authorities: env
            .get("NODE_EXTRA_CA_CERTS")
            .and_then(|path| files.read(&join(cwd, path))),
        preloads: packages::preloads(
            main.as_deref().unwrap_or(cwd),
            &source,
            installation.has_unknown_files,
            files,
        ),
        fingerprint: base::fnv::fnv32a(
            (argv.join(" ") + &source + &installation.image_id).as_bytes(),
        ),
        supervisor,
        event: event
            .with_list("argv", &argv)
            .with_list("execArgv", &words[1..words.len() - line.operands.len()])
            .with_list("requires", &requires)
            .with("env", variables),
        installation,
    });
    Ok(ProgramAction::Spawns)
}

/// Words the error of [`begin`].
pub fn unsupported(feature: &str) -> String {
    format!("orrery: the simulator doesn't support {feature}.\n")
}

/// Returns the path of the script or the `package.json` without which a command line can't run.
pub fn script_path(words: &[String], cwd: &str) -> Option<String> {
    if let Some(Ok(supervised)) = launchers::supervised(words) {
        return script_path(&supervised.words, cwd);
    }

    if let Some(words) = launchers::typescript(words) {
        let script = script_path(&words, cwd).filter(|path| path.ends_with(".ts"));
        return script.or_else(|| Some(join(cwd, "package.json")));
    }

    match base_name(words.first()?) {
        "npm" | "yarn" | "pnpm" => npm::manifest_path(words, cwd),
        _ if is_launcher(words) => Some(join(cwd, "package.json")),
        _ => CommandLine::parse(&words[1..]).script().map(|script| join(cwd, script)),
    }
}

impl Launch {
    pub(super) fn start_event(&self, context: &Context<'_, '_, '_>) -> Message {
        let Context { shell, world, resources, .. } = context;
        let info = shell.program(self.id).unwrap_or_default();
        let seed =
            base::fnv::fnv32a(format!("{} {} {}", shell.seed, self.id, world.now.0).as_bytes());

        self.event
            .clone()
            .with("cwd", self.cwd.clone())
            .with("pid", i64::from(info.pid))
            .with("ppid", i64::from(info.parent))
            .with("uid", i64::from(world.files.user.uid))
            .with("gid", i64::from(world.files.user.gid))
            .with("hostname", world.hostname)
            .with("ip", resources.ip.to_string())
            .with("seed", i64::from(seed))
            .with("version", self.installation.version.clone())
            .with("tty", info.is_tty.map(Json::from).to_vec())
            .with("memoryLimit", resources.memory)
            .with("assumeInstalled", self.installation.has_unknown_files)
    }
}

/// The arguments of `node`.
struct CommandLine<'a> {
    options: Vec<(&'a str, Option<&'a str>)>,
    operands: &'a [String],
}

impl<'a> CommandLine<'a> {
    fn parse(mut words: &'a [String]) -> CommandLine<'a> {
        let mut options = Vec::new();
        while let [word, rest @ ..] = words
            && word.len() > 1
            && word.starts_with('-')
        {
            words = rest;
            options.push(match (word.split_once('='), rest) {
                _ if word == "--" => break,
                (Some((name, value)), _) => (name, Some(value)),
                (None, [value, rest @ ..]) if takes_value(word) && !takes_value(value) => {
                    words = rest;
                    (word.as_str(), Some(value.as_str()))
                }
                (None, _) => (word.as_str(), None),
            });
        }
        CommandLine { options, operands: words }
    }

    fn inline_code(&self) -> Option<&'a str> {
        let evaluates = |name| matches!(name, "-e" | "--eval" | "-p" | "--print" | "-pe");
        self.options.iter().rev().find_map(|(name, value)| value.filter(|_| evaluates(*name)))
    }

    fn script(&self) -> Option<&'a String> {
        self.operands.first().filter(|script| *script != "-" && self.inline_code().is_none())
    }
}

fn takes_value(option: &str) -> bool {
    VALUE_OPTIONS.split(' ').any(|known| known == option)
}

/// Adds the variables of a `.env` file that the environment doesn't have.
fn add_env_file(text: &str, env: &mut Env) {
    // The last assignment of a name wins.
    let lines = text.trim_start_matches('\u{feff}').lines().rev().map(str::trim);
    for (name, value) in
        lines.filter(|line| !line.starts_with('#')).filter_map(|line| line.split_once('='))
    {
        let value = value.trim();
        let value = match value.chars().next() {
            Some(quote @ ('"' | '\'' | '`')) => value[1..].split(quote).next(),
            _ => value.split('#').next().map(str::trim),
        };
        env.entry(name.trim_start_matches("export ").trim().into())
            .or_insert(value.unwrap_or_default().into());
    }
}

pub fn prints(text: String) -> ProgramAction {
    ProgramAction::success(Duration::millis(20), text)
}

pub fn fails(message: String, code: i32) -> ProgramAction {
    ProgramAction::failure(Duration::millis(20), message, code)
}
