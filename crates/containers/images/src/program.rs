//! The description of one program in an image.

use base::{Duration, Str};
use network::Protocol;

use crate::address::{host_and_port, is_loopback};
use crate::condition::{Condition, condition};
use crate::read::{self, Fields, Result, Value};
use crate::root_step::{RootStep, root_step};
use crate::route::{self, Route, Trigger};

/// The formats of configuration that the simulator reads.
const CONFIG_FORMATS: [&str; 9] =
    ["nginx", "haproxy", "traefik", "redis", "mysql", "mongod", "coredns", "agnhost", "porter"];
const DATABASE_PROTOCOLS: [&str; 6] =
    ["redis", "mysql", "postgres", "mongodb", "xtrabackup", "guestbook"];

/// What is stated about a program. An unset field changes nothing.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Program {
    /// The commands that start it. Empty for the main program.
    pub names: Vec<Str>,
    /// The first arguments that the description is limited to.
    pub subcommands: Vec<Str>,
    /// The tag patterns that the description is limited to.
    pub tags: Vec<Str>,
    /// The arguments and variables that the description is limited to.
    pub when: Condition,

    /// The listening ports.
    pub listens: Option<Vec<Listener>>,
    /// The flags and `$VARIABLES` that set the address to listen on.
    pub address_from: Option<Vec<Str>>,
    /// The error if a port is in use.
    pub port_in_use: Option<Str>,
    /// The HTTP routes, which go before any that the program already has.
    pub routes: Vec<Route>,
    /// The named texts that routes include.
    pub texts: Vec<(Str, Str)>,
    /// The directory to serve if no route matches.
    pub static_files: Option<StaticFiles>,
    /// The response if no route matches.
    pub unmatched: Option<Unmatched>,
    /// The requests that change the program's behavior.
    pub triggers: Option<Vec<Trigger>>,
    /// The number of requests per thousand that fail.
    pub errors_per_mille: Option<u32>,
    /// The minimum and maximum time per request.
    pub latency: Option<(Duration, Duration)>,

    /// The addresses that must accept connections at startup and for each request.
    pub requires: Option<Vec<Str>>,
    /// The addresses that must accept connections for each request.
    pub calls: Option<Vec<Str>>,
    /// The HTTP paths that succeed without those.
    pub health_paths: Option<Vec<Str>>,

    /// The time until it listens.
    pub starts_in: Option<Duration>,
    /// The CPU time that starting takes.
    pub startup_cpu: Option<Duration>,
    /// The constant CPU usage in millicores.
    pub cpu: Option<i64>,
    /// The CPU time per request.
    pub request_cpu: Option<Duration>,
    /// The flags that set its `memory`, `cpu` or `time`.
    pub usage_from: Vec<(Str, Vec<Str>)>,
    /// The reaction to SIGTERM.
    pub on_sigterm: Option<Sigterm>,
    /// Whether it reads its configuration again on SIGHUP.
    pub reloads: Option<bool>,
    /// The time after which it exits.
    pub runs_for: Option<Duration>,
    /// The code that it exits with.
    pub exit_code: Option<i32>,

    /// The lines that it logs once it has started.
    pub logs: Option<Vec<Str>>,
    /// The line that it logs for each request.
    pub access_log: Option<Str>,
    /// The log files that go to stdout unless a volume hides them, access log first.
    pub log_files: Option<Vec<Str>>,
    /// The output of `--version`.
    pub version: Option<Str>,

    /// The paths that it creates at startup, each with the error if it can't.
    pub writes: Option<Vec<(Str, Str)>>,
    /// What it needs capabilities for if root starts it, in order.
    pub as_root: Option<Vec<RootStep>>,
    /// The directory with its state.
    pub data_dir: Option<DataDir>,
    /// The database that it serves.
    pub database: Option<Database>,
    /// The format of the configuration that it reads.
    pub config_format: Option<Str>,

    /// The output of a program that exits instead of serving.
    pub output: Option<Str>,
    /// The shell script or Node.js program that stands for the program.
    pub script: Option<Str>,
    /// The name of a [built-in script](built_in_script) to use instead.
    pub script_file: Option<Str>,
    /// The signals that the program sends to the container's server, by argument.
    pub signals: Option<Vec<(Str, Str)>>,
    /// Whether the program is BusyBox `httpd`.
    pub is_busybox_httpd: bool,
    /// Whether its real work is skipped, which is recorded as an assumption.
    pub is_assumed: bool,
}

/// A port that a program listens on.
#[derive(Clone, Debug, PartialEq)]
pub struct Listener {
    /// The default port number.
    pub number: u16,
    /// The transport protocol.
    pub protocol: Protocol,
    /// Whether only the Pod itself can connect.
    pub is_loopback: bool,
    /// The flags and `$VARIABLES` that override the number.
    pub from: Vec<Str>,
}

/// A directory of static files.
#[derive(Clone, Debug, PartialEq)]
pub struct StaticFiles {
    /// The document root.
    pub root: Str,
    /// The `Server` header.
    pub server: Str,
    /// The image's own `index.html`.
    pub index: Str,
}

/// The response to a request that no route matches.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Unmatched {
    /// HTTP 200.
    Ok,
    /// Only gRPC health checks succeed.
    Grpc,
}

/// A reaction to SIGTERM.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Sigterm {
    /// Stops serving, and exits with this code after this delay.
    Exit(i32, Duration),
    /// Keeps serving for this long.
    Drain(Duration),
    /// Waits for SIGKILL.
    Ignore,
}

/// A data directory. The messages are templates with `{{dir}}`.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct DataDir {
    /// The path.
    pub path: Option<Str>,
    /// Whether only the path is stated, so that generic checks and messages apply.
    pub is_generic: bool,
    /// The error if it isn't writable. Without one, the directory isn't checked.
    pub not_writable: Option<Str>,
    /// The error if another server uses it.
    pub locked: Option<Str>,
    /// The error if it's new and contains `lost+found`.
    pub not_empty: Option<Str>,
    /// The log line for a new directory.
    pub created: Option<Str>,
    /// The log line for a directory with data.
    pub reused: Option<Str>,
    /// The paths at which the server refuses a volume while its data is on none, with the errors.
    pub refused_mounts: Option<Vec<(Str, Str)>>,
    /// The names of the empty files in a new directory. One that ends in `/` is a directory.
    pub entries: Option<Vec<Str>>,
    /// The files in a new directory that have contents, by name.
    pub files: Option<Vec<(Str, Str)>>,
}

/// A simulated database.
#[derive(Clone, Debug, PartialEq)]
pub struct Database {
    /// The protocol, such as `postgres`.
    pub protocol: Option<Str>,
    /// The settings, each as `name value`.
    pub settings: Option<Vec<Str>>,
}

impl Program {
    /// Returns whether nothing is stated.
    pub fn is_empty(&self) -> bool {
        *self == Program::default()
    }

    /// Reads an entry of `programs`.
    pub(crate) fn read_named(value: &Value<'_>) -> Result<Program> {
        let mut fields = value.fields()?;
        let program = Program {
            names: fields.or_default("names", read::texts)?,
            subcommands: fields.or_default("subcommands", read::texts)?,
            tags: fields.or_default("tags", |value| value.list(read::quoted))?,
            when: fields.or_default("when", condition)?,
            script_file: fields.get("scriptFile", script_file)?,
            ..Program::read(&mut fields)?
        };

        // Without names, the entry changes the main program while its condition holds.
        let is_limited = !program.subcommands.is_empty() || !program.tags.is_empty();
        let needs_names = program.when.is_empty() || is_limited;
        fields.finish(if needs_names { &["names"] } else { &[] })?;
        Ok(program)
    }

    /// Reads the fields that every program can have.
    pub(crate) fn read(fields: &mut Fields<'_>) -> Result<Program> {
        Ok(Program {
            names: Vec::new(),
            subcommands: Vec::new(),
            tags: Vec::new(),
            when: Condition::default(),

            listens: fields.get("listens", |value| value.list(listener))?,
            address_from: fields.get("addressFrom", read::texts)?,
            port_in_use: fields.get("portInUse", read::text)?,
            routes: fields.or_default("routes", route::routes)?,
            texts: fields.or_default("texts", |value| value.map(read::template))?,
            static_files: fields.get("staticFiles", static_files)?,
            unmatched: fields.get("defaultResponse", unmatched)?,
            triggers: fields.get("onRequest", |value| value.list(route::trigger))?,
            errors_per_mille: fields.get("errorRate", per_mille)?,
            latency: fields.get("latency", read::latency)?,

            requires: fields.get("requires", |value| value.list(address))?,
            calls: fields.get("calls", |value| value.list(address))?,
            health_paths: fields.get("healthPaths", read::texts)?,

            starts_in: fields.get("startsIn", read::duration)?,
            startup_cpu: fields.get("startupCpu", read::duration)?,
            cpu: fields.get("cpu", read::millicores)?,
            request_cpu: fields.get("requestCpu", read::duration)?,
            usage_from: fields.or_default("usageFrom", usage_from)?,
            on_sigterm: fields.get("onSigterm", sigterm)?,
            reloads: fields.get("reloads", read::flag)?,
            runs_for: fields.get("runsFor", read::duration)?,
            exit_code: fields.get("exitCode", read::exit_code)?,

            logs: fields.get("logs", |value| value.list(read::template))?,
            access_log: fields.get("accessLog", read::template)?,
            log_files: fields.get("logFiles", |value| value.list(read::absolute_path))?,
            version: fields.get("version", read::template)?,

            writes: fields.get("writes", read::files)?,
            as_root: fields.get("asRoot", |value| value.list(root_step))?,
            data_dir: fields.get("dataDir", data_dir)?,
            database: fields.get("database", database)?,
            config_format: fields
                .get("configFormat", |value| read::word(value, &CONFIG_FORMATS))?,

            output: fields.get("output", read::template)?,
            script: fields.get("script", read::script)?,
            script_file: None,
            signals: fields.get("signals", |value| value.map(read::text))?,
            is_busybox_httpd: fields.or_default("busyboxHttpd", read::flag)?,
            is_assumed: fields.or_default("assumed", read::flag)?,
        })
    }
}

/// Returns a file of `content/programs/`. The page downloads them when the first one is needed.
pub fn built_in_script(name: &str) -> Option<&'static str> {
    assets::folder("programs").find(|(path, _)| *path == name).map(|(_, text)| text)
}

fn script_file(value: &Value<'_>) -> Result<Str> {
    let name = read::text(value)?;
    match value.is_built_in || built_in_script(&name).is_some() {
        true => Ok(name),
        false => value.fail("must name a built-in script; put your own program under script"),
    }
}

fn listener(value: &Value<'_>) -> Result<Listener> {
    if !value.json.is_object() {
        return port(value);
    }

    let mut fields = value.fields()?;
    let listener = fields.get("port", port)?;
    let from = fields.or_default("from", read::texts)?;
    fields.finish(&[])?;
    Ok(Listener { from, ..listener.ok_or_else(|| value.error("must have a port"))? })
}

/// Reads `[ADDRESS:]PORT[/udp]`.
fn port(value: &Value<'_>) -> Result<Listener> {
    let text = read::text(value).unwrap_or_default();
    let (address, protocol) = text.split_once('/').unwrap_or((&text, ""));
    let number = address.rsplit(':').next().and_then(|number| number.parse().ok());

    match (number, Protocol::of(&protocol.to_uppercase())) {
        (Some(number @ 1..), Some(protocol)) => {
            Ok(Listener { number, protocol, is_loopback: is_loopback(address), from: Vec::new() })
        }
        _ => value.fail("must be a port, such as 8080, 53/udp or 127.0.0.1:9000"),
    }
}

fn address(value: &Value<'_>) -> Result<Str> {
    let address = read::text(value)?;
    match address.contains("$(") || address.contains("{{") || host_and_port(&address).is_some() {
        true => Ok(address),
        false => value.fail("must be an address, such as db:5432, http://api or $(DB_URL)"),
    }
}

fn static_files(value: &Value<'_>) -> Result<StaticFiles> {
    let mut fields = value.fields()?;
    let root = fields.or_default("root", read::absolute_path)?;
    let server = fields.or_default("server", read::template)?;
    let index = fields.or_default("index", read::text)?;
    fields.finish(&["root"])?;
    Ok(StaticFiles { root, server, index })
}

fn unmatched(value: &Value<'_>) -> Result<Unmatched> {
    Ok(if read::word(value, &["ok", "grpc"])? == "ok" { Unmatched::Ok } else { Unmatched::Grpc })
}

fn per_mille(value: &Value<'_>) -> Result<u32> {
    let rate = value.json.as_f64().filter(|rate| (0.0..=1.0).contains(rate));
    let rate = rate.ok_or_else(|| value.error("must be a number from 0 to 1"))?;
    Ok((rate * 1_000.0).round() as u32)
}

fn usage_from(value: &Value<'_>) -> Result<Vec<(Str, Vec<Str>)>> {
    let mut fields = value.fields()?;
    let mut sources = Vec::new();
    for resource in ["memory", "cpu", "time"] {
        sources.extend(fields.get(resource, read::texts)?.map(|flags| (resource.into(), flags)));
    }
    fields.finish(&[])?;
    Ok(sources)
}

fn sigterm(value: &Value<'_>) -> Result<Sigterm> {
    const EXIT_DELAY: Duration = Duration::millis(5);

    if value.json.is_object() {
        let mut fields = value.fields()?;
        let code = fields.or_default("exitCode", read::exit_code)?;
        let delay = fields.get("after", read::duration)?;
        fields.finish(&[])?;
        return Ok(Sigterm::Exit(code, delay.unwrap_or(EXIT_DELAY)));
    }

    match value.json.as_str() {
        Some("exit") => Ok(Sigterm::Exit(0, EXIT_DELAY)),
        Some("ignore") => Ok(Sigterm::Ignore),
        _ => read::duration(value)
            .map(Sigterm::Drain)
            .map_err(|_| value.error("must be exit, ignore or a duration, such as 10s")),
    }
}

fn data_dir(value: &Value<'_>) -> Result<DataDir> {
    if !value.json.is_object() {
        return Ok(DataDir {
            path: Some(data_path(value)?),
            is_generic: true,
            ..DataDir::default()
        });
    }

    let mut fields = value.fields()?;
    let data_dir = DataDir {
        path: fields.get("path", data_path)?,
        is_generic: false,
        not_writable: fields.get("notWritable", read::text)?,
        locked: fields.get("locked", read::text)?,
        not_empty: fields.get("notEmpty", read::text)?,
        created: fields.get("created", read::text)?,
        reused: fields.get("reused", read::text)?,
        refused_mounts: fields.get("refusedMounts", read::files)?,
        entries: fields.get("entries", |value| value.list(read::template))?,
        files: fields.get("files", |value| value.map(read::template))?,
    };
    fields.finish(&[])?;
    Ok(data_dir)
}

fn data_path(value: &Value<'_>) -> Result<Str> {
    match value.json.as_str().is_some_and(|path| path.starts_with("{{")) {
        true => read::template(value),
        false => read::absolute_path(value),
    }
}

fn database(value: &Value<'_>) -> Result<Database> {
    let mut fields = value.fields()?;
    let protocol = fields.get("protocol", |value| read::word(value, &DATABASE_PROTOCOLS))?;
    let settings = fields.get("settings", |value| value.list(read::template))?;
    fields.finish(&[])?;
    Ok(Database { protocol, settings })
}
