//! Reads the command lines of the packages that only start a program: nodemon, PM2, forever, cross-env and npx.
//! TypeScript's programs count as launchers too.
//!
//! Known deviations:
//! - A launcher and its program are one process, which gets the launcher's signals unchanged.
//! - nodemon doesn't watch files or read `nodemon.json`. PM2 runs one instance, with an assumption.
//! - ts-node, ts-node-dev and tsx don't watch files either, and exit with their program.
//! - A launcher runs without being installed, unless it's a development dependency that was left out.
//!   That is an assumption.

use api::json::Json;
use base::path::base_name;
use shell::Env;
use shell::files::{Files, join};

use super::packages::ancestors;

/// The packages whose programs the simulator has.
pub const PACKAGES: [&str; 8] =
    ["nodemon", "pm2", "forever", "cross-env", "typescript", "ts-node", "ts-node-dev", "tsx"];
/// The directory of global packages.
pub const GLOBAL_DIRECTORY: &str = "/usr/local/lib";

/// The options whose value is the next word.
const NODEMON_VALUE_OPTIONS: &str =
    "-w --watch -e --ext -i --ignore -d --delay -s --signal --config -P --polling-interval";
const PM2_VALUE_OPTIONS: &str = "-n --name --env --only --max-memory-restart --delay \
    --kill-timeout --restart-delay --max-restarts --log-date-format -l --log -o --output -e --error";
const FOREVER_VALUE_OPTIONS: &str = "-m -l -o -e -p --minUptime --spinSleepTime --uid";
const TYPESCRIPT_VALUE_OPTIONS: &str = "-P --project --tsconfig -O --compiler-options --watch \
    --ignore --ignore-watch --include --exclude";
/// The options that make a launcher start another interpreter.
const INTERPRETER_OPTIONS: [&str; 4] = ["-x", "--exec", "--interpreter", "-c"];

/// A program that outlives the application that it starts.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Supervisor {
    /// Waits for a file to change, so a container keeps running after a crash.
    Nodemon,
    /// Restarts the application, until it has failed too often right after its start.
    Pm2,
    /// Always restarts the application.
    Forever,
}

/// A launcher's command line, as one of `node`.
pub struct Supervised {
    pub supervisor: Supervisor,
    pub words: Vec<String>,
    /// If the script is an ecosystem file of PM2, the value of `--env` or an empty string.
    pub ecosystem: Option<String>,
    /// The value of PM2's `--instances`.
    pub instances: Option<String>,
}

/// Returns a command line without a leading `npx` and its options.
pub fn without_npx(words: &[String]) -> &[String] {
    match words {
        [first, rest @ ..] if base_name(first) == "npx" => {
            &rest[rest.iter().take_while(|word| word.starts_with('-')).count()..]
        }
        _ => words,
    }
}

/// Returns the package of the launcher that a command line starts.
pub fn package(words: &[String]) -> Option<&'static str> {
    let words = without_npx(words);
    let has = |option: &str| words.iter().any(|word| word == option);
    match base_name(words.first()?) {
        "nodemon" => Some("nodemon"),
        "cross-env" => Some("cross-env"),
        "tsc" => Some("typescript"),
        "ts-node" | "ts-node-esm" => Some("ts-node"),
        "ts-node-dev" | "tsnd" => Some("ts-node-dev"),
        "tsx" => Some("tsx"),
        "pm2-runtime" | "pm2-docker" => Some("pm2"),
        // Their other commands manage a daemon, which isn't simulated.
        "pm2" if has("start") && has("--no-daemon") => Some("pm2"),
        "forever" if !has("start") && !has("stop") && !has("list") => Some("forever"),
        _ => None,
    }
}

/// Translates the command line of a TypeScript program into one of `node`. Returns `None` for any other.
pub fn typescript(words: &[String]) -> Option<Vec<String>> {
    let name = package(words)?;
    let mut rest = without_npx(words)[1..].iter().cloned();
    let start: &[&str] = match name {
        "typescript" => &["node", "-e", "", "--"],
        "ts-node" | "ts-node-dev" | "tsx" => &["node"],
        _ => return None,
    };

    let mut translated: Vec<String> = start.iter().map(|word| word.to_string()).collect();
    while name != "typescript"
        && let Some(word) = rest.next()
    {
        match word.as_str() {
            "watch" => {}
            "--watch" if name == "tsx" => {}
            "-r" | "--require" | "--import" | "--env-file" | "-e" | "-p" => {
                translated.extend([word].into_iter().chain(rest.next()));
            }
            _ if word.starts_with("--env-file") => translated.push(word),
            _ if TYPESCRIPT_VALUE_OPTIONS.split(' ').any(|known| known == word) => {
                rest.next();
            }
            _ if word.starts_with('-') => {}
            _ => {
                translated.push(word);
                break;
            }
        }
    }
    translated.extend(rest);
    Some(translated)
}

/// Translates the command line of a supervisor. Returns `None` for any other, and fails with a
/// description of what the simulator lacks.
pub fn supervised(words: &[String]) -> Option<Result<Supervised, String>> {
    let name = package(words)?;
    let (supervisor, value_options) = match name {
        "nodemon" => (Supervisor::Nodemon, NODEMON_VALUE_OPTIONS),
        "pm2" => (Supervisor::Pm2, PM2_VALUE_OPTIONS),
        "forever" => (Supervisor::Forever, FOREVER_VALUE_OPTIONS),
        _ => return None,
    };

    let mut node_options = Vec::new();
    let mut operands = Vec::new();
    let mut environment = String::new();
    let mut instances = None;
    let mut rest = without_npx(words)[1..].iter().cloned();
    while let Some(word) = rest.next() {
        let option = word.split('=').next().unwrap_or_default();
        match word.as_str() {
            "--" => operands.extend(&mut rest),
            "start" if supervisor == Supervisor::Pm2 && operands.is_empty() => {}
            _ if supervisor == Supervisor::Forever && !operands.is_empty() => operands.push(word),
            _ if INTERPRETER_OPTIONS.contains(&option) => {
                let command = rest.next().unwrap_or_default();
                let command: Vec<String> = command.split(' ').map(String::from).collect();
                match typescript(&command).filter(|_| package(&command) != Some("typescript")) {
                    Some(node) => operands.extend_from_slice(&node[1..]),
                    None => return Some(Err(format!("the option {option} of {name}"))),
                }
            }
            "-i" | "--instances" if supervisor == Supervisor::Pm2 => instances = rest.next(),
            _ if let Some(count) = word.strip_prefix("--instances=") => {
                instances = Some(count.into())
            }
            "--env" => environment = rest.next().unwrap_or_default(),
            _ if option == "--env" => environment = word["--env=".len()..].into(),
            "-r" | "--require" => node_options.extend([word].into_iter().chain(rest.next())),
            _ if option == "--env-file" => node_options.push(word),
            _ if value_options.split(' ').any(|known| known == word) => drop(rest.next()),
            _ if word.starts_with('-') => {}
            _ => operands.push(word),
        }
    }

    // nodemon falls back to the package's main file.
    let script = operands.first().map_or(".", String::as_str);
    if supervisor == Supervisor::Pm2 && matches!(script, "npm" | "yarn") {
        return Some(Err(format!("starting {script} with PM2")));
    }
    let endings = [".config.js", ".config.cjs", ".json", ".yml", ".yaml"];
    let is_ecosystem =
        supervisor == Supervisor::Pm2 && endings.iter().any(|ending| script.ends_with(ending));
    if operands.is_empty() {
        operands.push(".".into());
    }

    let words = [vec!["node".into()], node_options, operands].concat();
    let ecosystem = is_ecosystem.then_some(environment);
    Some(Ok(Supervised { supervisor, words, ecosystem, instances }))
}

/// Returns whether the program of a package can be found from a directory.
fn is_installed(package: &str, cwd: &str, env: &Env, files: &Files<'_>) -> bool {
    let has_directory = ancestors(cwd)
        .chain([GLOBAL_DIRECTORY])
        .any(|directory| files.node(&format!("{directory}/node_modules/{package}")).is_some());
    // A user who isn't root installs global packages into a directory such as `~/.npm-global`.
    has_directory || env.get("PATH").is_some_and(|path| path.contains("npm"))
}

/// Returns the package of the launcher that a command line starts, if nothing has installed it.
pub fn uninstalled_launcher(
    words: &[String],
    cwd: &str,
    env: &Env,
    files: &Files<'_>,
) -> Option<&'static str> {
    // npx downloads a missing package.
    let package = package(words).filter(|_| base_name(&words[0]) != "npx")?;
    (!is_installed(package, cwd, env, files)).then_some(package)
}

/// Returns whether a project lists a package only for development, and it isn't installed.
pub fn is_left_out(package: &str, cwd: &str, env: &Env, files: &Files<'_>) -> bool {
    if is_installed(package, cwd, env, files) {
        return false;
    }

    let manifest = files.read(&join(cwd, "package.json"));
    let manifest = manifest.and_then(|text| Json::parse(text.as_bytes()).ok());
    manifest.is_some_and(|manifest| manifest.at(&["devDependencies", package]).is_some())
}
