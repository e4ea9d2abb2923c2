//! Simulates npm, Yarn and pnpm: `init`, installing packages and running scripts.
//!
//! Known deviations:
//! - Nothing is downloaded. Any package installs, and a program finds out at its first use whether the simulator has it.
//!   In a container, a package that it lacks is an assumption.
//! - A new `package-lock.json` lists only the direct dependencies' ranges, and Yarn has no lock file.
//! - After a signal, npm exits with its script's code. It uses no memory of its own.
//! - npm has the version number and the messages of npm 10 in every image.
//! - Yarn's messages are mostly npm's, and pnpm behaves like Yarn.

mod install;

use api::json::Json;
use base::path::base_name;
use base::words::shell_quote;
use shell::files::{Files, Why, join};
use shell::{Ask, Env, ProgramAction};

use super::command::{Installation, fails, prints};
use super::message::Message;
use super::packages::{ancestors, field, major};

/// The options whose value may be the next word.
const VALUE_OPTIONS: &str =
    "--prefix --cwd -C --omit --only --include --registry --loglevel --cache --network-timeout";
/// The commands that change nothing that the simulator has.
const WITHOUT_EFFECT: [&str; 6] = ["cache", "config", "set", "prune", "dedupe", "rebuild"];
/// The first major version of Node.js that comes with npm 7 or later.
const FIRST_NODEJS_WITH_NPM_7: u32 = 15;

/// A command line of npm or Yarn.
#[derive(Default)]
struct NpmCall<'a> {
    is_yarn: bool,
    command: &'a str,
    operands: Vec<&'a str>,
    options: Vec<(&'a str, &'a str)>,
}

/// A directory and its `package.json`.
struct Project {
    directory: String,
    manifest: Json,
}

/// Runs a command, or fails with a description of what the simulator lacks.
pub fn run(
    ask: &Ask<'_>,
    installation: &Installation,
    env: &Env,
    files: &mut Files<'_>,
    gap_notes: &mut String,
) -> Result<ProgramAction, String> {
    let line = NpmCall::parse(ask.words);
    let directory = line.directory(&ask.process.cwd);
    let run_script = |name, args, files: &Files<'_>| {
        Project::find(&directory, files)?.run_script(name, args, &line, ask.last, files)
    };

    let result = match (line.command, &line.operands[..]) {
        _ if line.has(&["--workspace", "--workspaces", "-w", "--filter"]) => {
            return Err("npm workspaces".into());
        }
        ("", _) if line.has(&["-v", "--version"]) && base_name(&ask.words[0]) != "pnpm" => {
            Ok(prints(if line.is_yarn { "1.22.22\n" } else { "10.8.2\n" }.into()))
        }
        (command, _) if WITHOUT_EFFECT.contains(&command) => Ok(prints(String::new())),
        ("init", []) => init(directory.clone(), files),
        ("install" | "ci" | "uninstall", _) => {
            let is_manifest_optional = is_manifest_optional(&ask.words[0], installation);
            install::run(&line, &directory, is_manifest_optional, env, files, gap_notes)
        }
        ("global", ["add", packages @ ..]) => Ok(install::global(packages, files, gap_notes)),
        ("run", []) => Project::find(&directory, files).map(|project| project.list_scripts()),
        ("run", [name, args @ ..]) => run_script(name, args, files),
        ("start" | "stop" | "test", args) => run_script(line.command, args, files),
        (name, args)
            if line.is_yarn
                && Project::find(&directory, files).is_ok_and(|it| it.script(name).is_some()) =>
        {
            run_script(name, args, files)
        }
        _ => return Err(format!("the command `{}`", super::excerpt(&ask.words.join(" ")))),
    };
    Ok(result.unwrap_or_else(|failure| failure))
}

/// Returns whether a package manager installs without a `package.json`, as Yarn 1 and npm up to 6 do.
fn is_manifest_optional(program: &str, installation: &Installation) -> bool {
    match base_name(program) {
        "npm" => major(&installation.version).is_some_and(|major| major < FIRST_NODEJS_WITH_NPM_7),
        name => name == "yarn",
    }
}

/// Returns the path of the `package.json` that a command line needs.
pub fn manifest_path(words: &[String], cwd: &str) -> Option<String> {
    let line = NpmCall::parse(words);
    let needs_none = matches!(line.command, "" | "init" | "global")
        || WITHOUT_EFFECT.contains(&line.command)
        || line.command == "install" && !line.operands.is_empty();
    (!needs_none).then(|| join(&line.directory(cwd), "package.json"))
}

impl<'a> NpmCall<'a> {
    fn parse(words: &'a [String]) -> NpmCall<'a> {
        let mut line = NpmCall { is_yarn: base_name(&words[0]) != "npm", ..NpmCall::default() };
        let mut words = words[1..].iter().map(String::as_str);
        while let Some(word) = words.next() {
            // Yarn passes everything after a script's name on to the script.
            let is_for_script = line.is_yarn
                && !matches!(line.command, "" | "install" | "i" | "add" | "remove" | "init");
            match word {
                "--" => line.operands.extend(&mut words),
                _ if is_for_script => line.operands.push(word),
                _ if VALUE_OPTIONS.split(' ').any(|name| name == word) => {
                    line.options.push((word, words.next().unwrap_or_default()));
                }
                _ if word.starts_with('-') => {
                    line.options.push(word.split_once('=').unwrap_or((word, "")))
                }
                _ if line.command.is_empty() => line.command = word,
                _ => line.operands.push(word),
            }
        }

        line.command = match line.command {
            "" if line.is_yarn && !line.has(&["-v", "--version"]) => "install",
            "i" | "add" | "update" => "install",
            "clean-install" => "ci",
            "remove" | "rm" | "un" => "uninstall",
            "run-script" => "run",
            "t" => "test",
            command => command,
        };
        line
    }

    fn value(&self, names: &[&str]) -> Option<&'a str> {
        self.options.iter().rfind(|(name, _)| names.contains(name)).map(|(_, value)| *value)
    }

    fn has(&self, names: &[&str]) -> bool {
        self.value(names).is_some_and(|value| value != "false")
    }

    fn directory(&self, cwd: &str) -> String {
        join(cwd, self.value(&["--prefix", "--cwd", "-C"]).unwrap_or("."))
    }
}

impl Project {
    /// Returns the nearest directory that has a `package.json`.
    fn root<'a>(directory: &'a str, files: &Files<'_>) -> Option<&'a str> {
        ancestors(directory)
            .find(|directory| files.node(&format!("{directory}/package.json")).is_some())
    }

    fn find(directory: &str, files: &Files<'_>) -> Result<Project, ProgramAction> {
        let directory = join("/", Project::root(directory, files).unwrap_or(directory));
        let path = join(&directory, "package.json");
        let text = files.load(&path).map_err(|why| file_error("open", &path, why))?;

        match Json::parse(text.trim_start_matches('\u{feff}').as_bytes()) {
            Ok(manifest) if manifest.is_object() => Ok(Project { directory, manifest }),
            _ => Err(error(
                &format!(
                    "code EJSONPARSE\nJSON.parse Invalid package.json: {path} must be actual JSON, not just JavaScript."
                ),
                1,
            )),
        }
    }

    fn write(
        &self,
        name: &str,
        contents: &Json,
        files: &mut Files<'_>,
    ) -> Result<(), ProgramAction> {
        let path = join(&self.directory, name);
        files.write(&path, &indented(contents), false).map_err(|why| file_error("open", &path, why))
    }

    fn script(&self, name: &str) -> Option<&str> {
        self.manifest.at(&["scripts", name])?.as_str()
    }

    fn list_scripts(&self) -> ProgramAction {
        let scripts = self.manifest.get("scripts").map_or(&[][..], Json::fields);
        let entry = |(name, text): &(base::Str, Json)| {
            format!("  {name}\n    {}\n", text.as_str().unwrap_or_default())
        };
        prints(scripts.iter().map(entry).collect())
    }

    fn run_script(
        &self,
        name: &str,
        args: &[&str],
        line: &NpmCall<'_>,
        is_last: bool,
        files: &Files<'_>,
    ) -> Result<ProgramAction, ProgramAction> {
        let has_default =
            name == "start" && files.node(&join(&self.directory, "server.js")).is_some();
        let mut command = match self.script(name) {
            Some(command) => command.to_string(),
            None if has_default => "node server.js".into(),
            None if line.has(&["--if-present"]) => return Ok(prints(String::new())),
            None => {
                return Err(error(
                    &format!(
                        "Missing script: \"{name}\"\n\nTo see a list of scripts, run:\n  npm run"
                    ),
                    1,
                ));
            }
        };
        for arg in args {
            command = format!("{command} {}", shell_quote(arg));
        }

        let before = self.hook(&format!("pre{name}"), line);
        let after = self.hook(&format!("post{name}"), line);
        let main = self.step(name, &command, line, is_last && after.is_empty());
        self.launch(&[before, main, after].concat())
    }

    /// Returns the shell code for a lifecycle script, if the package has it.
    fn hook(&self, name: &str, line: &NpmCall<'_>) -> String {
        let command = self.script(name).filter(|_| !line.has(&["--ignore-scripts"]));
        command.map(|command| self.step(name, command, line, false)).unwrap_or_default()
    }

    /// Returns the shell code that announces and runs one script.
    fn step(&self, name: &str, command: &str, line: &NpmCall<'_>, is_last: bool) -> String {
        let banner = match (field(&self.manifest, "name"), field(&self.manifest, "version")) {
            _ if line.has(&["-s", "--silent"]) => String::new(),
            _ if line.is_yarn => format!("$ {command}\n"),
            ("", _) | (_, "") => format!("\n> {name}\n> {command}\n\n"),
            (package, version) => format!("\n> {package}@{version} {name}\n> {command}\n\n"),
        };
        let start = format!(
            "printf %s {}\nexport npm_lifecycle_event={}",
            shell_quote(&banner),
            shell_quote(name)
        );

        if is_last {
            return format!("{start}\nsh -c {}\n", shell_quote(command));
        }
        // An unknown program at the end of a script would be taken for the container's server.
        format!("{start}\nsh -c {}\n", shell_quote(&format!("{command}\nexit")))
    }

    /// Runs shell code in the package's directory and environment.
    fn launch(&self, steps: &str) -> Result<ProgramAction, ProgramAction> {
        let mut code = format!(
            "set -e\ncd {}\nexport PATH=\"$PWD/node_modules/.bin:$PATH\"\n",
            shell_quote(&self.directory)
        );
        for name in ["name", "version"].into_iter().filter(|name| self.manifest.get(name).is_some())
        {
            code += &format!(
                "export npm_package_{name}={}\n",
                shell_quote(field(&self.manifest, name))
            );
        }

        let script = shell::compile(&(code + steps)).map_err(|why| error(&why.to_string(), 1))?;
        Ok(ProgramAction::Runs(script, Vec::new()))
    }
}

/// Writes a `package.json` like `npm init -y`, keeping the fields of an existing one.
fn init(directory: String, files: &mut Files<'_>) -> Result<ProgramAction, ProgramAction> {
    let path = join(&directory, "package.json");
    let mut scripts = Message::empty().with("test", "echo \"Error: no test specified\" && exit 1");
    if files.node(&join(&directory, "server.js")).is_some() {
        scripts = scripts.with("start", "node server.js");
    }

    let mut manifest = Message::empty()
        .with("name", base_name(&directory))
        .with("version", "1.0.0")
        .with("main", "index.js")
        .with("scripts", scripts.0)
        .with("license", "ISC");
    if files.node(&path).is_some() {
        for (name, value) in Project::find(&directory, files)?.manifest.fields() {
            manifest = manifest.with(name, value.clone());
        }
    }

    let project = Project { directory, manifest: manifest.0 };
    project.write("package.json", &project.manifest, files)?;
    Ok(prints(format!("Wrote to {path}:\n\n{}\n", indented(&project.manifest))))
}

/// Formats JSON as npm does. [`Json`]'s own writers escape `&`, `<` and `>` like Go.
fn indented(json: &Json) -> String {
    serde_json::to_string_pretty(json).unwrap_or_default() + "\n"
}

fn error(text: &str, code: i32) -> ProgramAction {
    fails(
        text.lines()
            .map(|line| format!("npm error {line}").trim_end().to_string() + "\n")
            .collect(),
        code,
    )
}

fn file_error(syscall: &str, path: &str, why: Why) -> ProgramAction {
    let code = super::files::code(why);
    // npm exits with the negated errno.
    let status = match code {
        "ENOENT" => 254,
        "EACCES" => 243,
        "EROFS" => 226,
        _ => 1,
    };
    let why = why.to_lowercase();
    error(
        &format!(
            "code {code}\nsyscall {syscall}\npath {path}\nError: {code}: {why}, {syscall} '{path}'"
        ),
        status,
    )
}
