//! How a program is started (its command line, environment and files), and what it then does.

use std::cell::{Cell, RefCell};
use std::sync::Arc;

use api::evidence::{Detail, FileError};
use base::path::base_name;
use base::{BTreeMap, Duration, Str};
use images::fill::{Known, fill};
use images::tags::{semver, version};
use images::{Condition, Listener};
use shell::{Env, Script};

use crate::assumption::Assumption;
use crate::database::client::Ask;
use crate::inputs::Inputs;
use crate::precheck::Precheck;
use crate::server::Server;

/// The most named texts that one template can include. A text could include itself.
const INCLUDES_MAX: u32 = 64;

/// The invocation of a program.
pub struct Line<'a> {
    /// The command line.
    pub words: &'a [String],
    /// Whether the image's entrypoint script starts the program.
    pub uses_entrypoint: bool,
    /// The image tag.
    pub tag: &'a str,
    /// The working directory.
    pub folder: &'a str,
    /// The environment variables, files and hostname.
    pub process_env: &'a ProcessEnv<'a>,
}

impl Line<'_> {
    /// Returns the value of a flag given as `--port=80` or `--port 80`.
    pub fn option(&self, name: &str) -> Option<&str> {
        self.process_env.inputs.note_read(name);
        self.words.iter().enumerate().skip(1).find_map(|(at, word)| {
            match word.strip_prefix(name)? {
                "" => self.words.get(at + 1).map(String::as_str),
                rest => rest.strip_prefix('='),
            }
        })
    }

    /// Returns whether the command line has a flag that takes no value.
    pub fn has_flag(&self, name: &str) -> bool {
        self.process_env.inputs.note_read(name);
        self.words.iter().any(|word| word == name)
    }

    /// Returns the value of a flag, or of an environment variable if `name` starts with `$`.
    pub fn value(&self, name: &str) -> Option<&str> {
        match name.strip_prefix('$') {
            Some(name) => self.process_env.variable(name).filter(|value| !value.is_empty()),
            None => self.option(name),
        }
    }

    /// Returns whether the arguments and the environment meet a condition.
    pub fn meets(&self, condition: &Condition) -> bool {
        condition.args.iter().for_each(|pattern| self.process_env.inputs.note_read(pattern));
        let args = self.words.get(1..).unwrap_or_default();
        condition.holds(args, &|name| self.process_env.variable(name))
    }

    /// Returns the program's output if the command line only asks for its version.
    pub fn version(&self, template: &str) -> Option<ProgramAction> {
        let [_, flag] = self.words else { return None };
        let template =
            if template.is_empty() { "{{name}} {{semver|(unknown version)}}" } else { template };
        let asks = matches!(flag.as_str(), "--version" | "-version" | "-V" | "-v" | "version");
        asks.then(|| ends(20, format!("{}\n", self.fill(template, 0)), 0))
    }

    /// Expands the template placeholders that are known at startup.
    pub fn fill(&self, text: &str, port: u16) -> Str {
        self.fill_with(text, port, &[])
    }

    /// Like [`Line::fill`], but also includes the named `texts`.
    pub(crate) fn fill_with(&self, text: &str, port: u16, texts: &[(Str, Str)]) -> Str {
        self.include(text, port, texts, &Cell::new(INCLUDES_MAX))
    }

    fn include(
        &self,
        text: &str,
        port: u16,
        texts: &[(Str, Str)],
        includes_left: &Cell<u32>,
    ) -> Str {
        if !text.contains("{{") {
            return text.into();
        }

        let known = |name: &str| {
            Known::Value(match name {
                "tag" => self.tag.into(),
                "version" => version(self.tag).into(),
                "major" => version(self.tag).split('.').next().unwrap_or_default().into(),
                "semver" => semver(self.tag),
                "name" => base_name(&self.words[0]).into(),
                "words" => self.words.join(" "),
                "args" => self.words[1..].join(" "),
                "env" => self.variables(""),
                "port" => port.to_string(),
                _ if name.starts_with('$') && name.ends_with('*') => {
                    self.variables(&name[1..name.len() - 1])
                }
                _ if name.starts_with(['$', '-']) => self.value(name).unwrap_or_default().into(),
                _ if name.starts_with('+') => {
                    if self.has_flag(&name[1..]) { "true" } else { "" }.into()
                }
                _ if name.starts_with('=') => {
                    let Some(left) = includes_left.get().checked_sub(1) else {
                        return Known::Value(String::new());
                    };
                    includes_left.set(left);

                    let name = self.include(&name[1..], port, &[], includes_left);
                    let found = texts.iter().find(|(known, _)| *known == name);
                    found.map_or(String::new(), |(_, text)| {
                        self.include(text, port, texts, includes_left).to_string()
                    })
                }
                _ => return Known::Later,
            })
        };
        fill(text, &known).into()
    }

    /// Expands a line of output. No later pass follows, so it also gets the hostname.
    pub(crate) fn fill_output(&self, text: &str, port: u16) -> Str {
        let text = self.fill(text, port);
        let known = |name: &str| match name {
            "host" => Known::Value(self.process_env.hostname().into()),
            _ => Known::Value(String::new()),
        };
        if text.contains("{{") { fill(&text, &known).into() } else { text }
    }

    /// Lists the environment variables whose names start with `prefix`, as `NAME=value` lines.
    fn variables(&self, prefix: &str) -> String {
        let variables = self.process_env.env.iter().filter(|(name, _)| name.starts_with(prefix));
        variables.map(|(name, value)| format!("{name}={value}")).collect::<Vec<_>>().join("\n")
    }

    /// Returns the number of a port after its overrides, and whether it's bound to loopback.
    pub(crate) fn port(&self, listener: &Listener) -> (u16, bool) {
        let given = listener.from.iter().find_map(|name| Some((name, self.value(name)?)));
        let Some((name, address)) = given else {
            return (listener.number, listener.is_loopback);
        };
        let number = address.rsplit(':').next().and_then(|number| number.parse().ok());
        let is_loopback = listener.is_loopback || self.binds_loopback(name, address);
        (number.unwrap_or(listener.number), is_loopback)
    }
}

/// Read-only filesystem access for image programs.
pub trait Tree {
    /// Returns the content of a file.
    fn read(&self, path: &str) -> Option<Str>;
    /// Lists the entries of a directory.
    fn list(&self, folder: &str) -> Vec<String>;
    /// Returns whether a file comes unchanged from the image.
    fn is_from_image(&self, _path: &str) -> bool {
        false
    }
    /// Returns why a file can't be read.
    fn error(&self, _path: &str) -> FileError {
        FileError::NotFound
    }
}

/// The environment that a program starts in.
pub struct ProcessEnv<'a> {
    /// The environment variables.
    pub env: &'a Env,
    hostname: &'a str,
    has_read_hostname: Cell<bool>,
    /// The container's filesystem.
    pub files: &'a dyn Tree,
    /// What the program has read of these.
    pub inputs: Inputs,
    /// Whether input can arrive on the program's terminal, whatever its stdin is.
    pub has_keyboard: bool,
    /// The changes that apply to the run's latest command.
    pub compat: compat::Compat,
    /// Whether the real program is known to run as root.
    pub is_root: bool,
    loaded_files: RefCell<BTreeMap<Str, Str>>,
    assumed: RefCell<Vec<Assumption>>,
    cause: Cell<Option<Detail>>,
    has_skipped_program: Cell<bool>,
}

impl<'a> ProcessEnv<'a> {
    /// Creates the environment of a program.
    pub fn new(env: &'a Env, hostname: &'a str, files: &'a dyn Tree) -> ProcessEnv<'a> {
        ProcessEnv {
            env,
            hostname,
            files,
            has_read_hostname: Cell::new(false),
            inputs: Inputs::default(),
            has_keyboard: false,
            compat: compat::Compat::CURRENT,
            is_root: false,
            loaded_files: RefCell::default(),
            assumed: RefCell::default(),
            cause: Cell::new(None),
            has_skipped_program: Cell::new(false),
        }
    }

    /// Returns a variable that the program acts on.
    pub fn variable(&self, name: &str) -> Option<&'a str> {
        let value = self.env.get(name)?;
        self.inputs.note_read(&format!("${name}"));
        Some(value.as_str())
    }

    /// Returns a configuration file that the program interprets.
    pub fn config_file(&self, path: &str) -> Option<Str> {
        self.inputs.note_read(&shell::files::clean(path));
        self.load(path)
    }

    /// Reads a file that the program won't read again by itself, and remembers its text.
    pub(crate) fn load(&self, path: &str) -> Option<Str> {
        let text = self.files.read(path)?;
        if !self.files.is_from_image(path) {
            self.loaded_files.borrow_mut().insert(shell::files::clean(path).into(), text.clone());
        }
        Some(text)
    }

    /// Removes and returns what [`ProcessEnv::load`] has read.
    pub(crate) fn take_loaded_files(&self) -> BTreeMap<Str, Str> {
        self.loaded_files.take()
    }

    /// Returns the Pod's hostname.
    pub fn hostname(&self) -> &'a str {
        self.has_read_hostname.set(true);
        self.hostname
    }

    /// Returns whether the program has read the hostname.
    pub fn has_read_hostname(&self) -> bool {
        self.has_read_hostname.get()
    }

    /// Notes what was guessed about the program.
    pub fn assume(&self, assumption: impl Into<Assumption>) {
        self.assumed.borrow_mut().push(assumption.into());
    }

    /// Notes that a program's real work isn't done.
    pub fn skip_program(&self) {
        self.has_skipped_program.set(true);
    }

    /// Returns whether [`ProcessEnv::skip_program`] was called.
    pub fn has_skipped_program(&self) -> bool {
        self.has_skipped_program.get()
    }

    /// Notes that the program fails because it can't read a file.
    pub fn fail_on_file(&self, path: &str) {
        let error = self.files.error(path);
        self.cause.set(Some(Detail::File { path: shell::files::clean(path).into(), error }));
    }

    /// Notes what makes the program fail.
    pub fn fail(&self, cause: Detail) {
        self.cause.set(Some(cause));
    }

    /// Like [`ProcessEnv::take_cause`], but keeps the cause.
    pub fn cause(&self) -> Option<Detail> {
        let cause = self.cause.take();
        self.cause.set(cause.clone());
        cause
    }

    /// Returns what makes the program fail, if that is known.
    pub fn take_cause(&self) -> Option<Detail> {
        self.cause.take()
    }

    /// Returns what [`ProcessEnv::assume`] noted.
    pub fn into_assumptions(self) -> Vec<Assumption> {
        self.assumed.into_inner()
    }
}

/// The simulated behavior of a command.
#[derive(Debug)]
pub enum ProgramAction {
    /// Runs until terminated, possibly listening on ports.
    Serves(Box<Server>),
    /// Runs a script with positional parameters.
    Runs(Arc<Script>, Vec<Str>),
    /// Runs this Node.js program, whether or not the image has a `node` command.
    RunsJavaScript(Str),
    /// Runs for a fixed time, prints its output and exits.
    Ends {
        /// The run time.
        takes: Duration,
        /// The simulator's own line about the program, if any. It precedes the output.
        note: Str,
        /// The output, printed on exit.
        prints: Str,
        /// The exit code.
        code: i32,
    },
    /// Sends a request to a server and prints the response.
    Asks(Box<Ask>),
    /// Prints this error and exits with code 1.
    Fails(String),
    /// Sends a signal to the container's server.
    Signals(Str),
    /// Looks up names, and goes on only if they resolve.
    Checks(Box<Precheck>),
}

/// Creates a task with the given run time, output and exit code.
pub fn ends(millis: i64, prints: impl Into<Str>, code: i32) -> ProgramAction {
    ends_with_note(millis, Str::new(), prints, code)
}

/// Like [`ends`], with a line of the simulator's own before the output.
pub fn ends_with_note(millis: i64, note: Str, prints: impl Into<Str>, code: i32) -> ProgramAction {
    ProgramAction::Ends { takes: Duration::millis(millis), note, prints: prints.into(), code }
}
