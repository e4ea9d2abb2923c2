//! The description of an image.

use api::Json;
use base::{Duration, Str};

use crate::catalog::catalog;
use crate::program::Program;
use crate::read::{self, Error, Fields, Result, Value};
use crate::reference::Reference;
use crate::tags::Tags;

/// The fields of a scenario's image that is only a plain server.
const PLAIN_FIELDS: [&str; 5] = ["name", "listens", "startsIn", "memory", "errorRate"];

/// What is stated about an image. An unset field keeps what the catalog says, or else the guess.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Description {
    /// The catalog entry to start from.
    pub like: Option<Str>,
    /// The tags that exist.
    pub tags: Option<Tags>,
    /// Whether a pull needs credentials.
    pub is_private: bool,
    /// The download size in bytes.
    pub size: Option<i64>,
    /// The Secrets, or `configmap/NAME`, that the image creates in its namespace, with their keys.
    pub creates_secrets: Vec<(Str, Vec<Str>)>,
    /// The memory usage in bytes.
    pub memory: Option<i64>,
    /// What the image contains.
    pub contents: Contents,
    /// The main program.
    pub main: Program,
    /// The differences of some tags, by tag pattern. The first match applies.
    pub per_tag: Vec<(Str, Description)>,
}

/// The configuration, files and programs of an image.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Contents {
    /// The `ENTRYPOINT`.
    pub entrypoint: Option<Vec<Str>>,
    /// The `CMD`.
    pub cmd: Option<Vec<Str>>,
    /// The default user ID.
    pub user: Option<u32>,
    /// The `WORKDIR`.
    pub working_dir: Option<Str>,
    /// The environment variables.
    pub env: Vec<(Str, Str)>,
    /// The environment variables that the entrypoint needs.
    pub required_env: Option<RequiredEnv>,
    /// The name of the base system.
    pub base: Option<Str>,
    /// The name in `/etc/os-release`.
    pub os: Option<Str>,
    /// The files, by absolute path.
    pub files: Vec<(Str, Str)>,
    /// The directories that every user can write to.
    pub directories: Vec<Str>,
    /// Whether there is a shell, with the standard Unix tools.
    pub shell: Option<bool>,
    /// The standard tools that the image has, although its base system lacks them.
    pub tools: Vec<Str>,
    /// The standard tools that the image lacks.
    pub missing_tools: Vec<Str>,
    /// The programs that exist but aren't described.
    pub commands: Option<Vec<Str>>,
    /// Where its programs are installed, as absolute paths.
    pub program_paths: Vec<Str>,
    /// The names of the client programs.
    pub clients: Option<Vec<Str>>,
    /// Whether the description lists every program and file.
    pub is_complete: Option<bool>,
    /// The flags, `$VARIABLES` and paths that aren't reported as unread. A trailing `*` matches any suffix.
    pub known_inputs: Vec<Str>,
    /// Whether this is a language runtime, in which any command is an application.
    pub is_language: Option<bool>,
    /// The CPU time that any program that isn't described takes to start, as on a JVM.
    pub runtime_startup_cpu: Option<Duration>,
    /// The programs other than the main one.
    pub programs: Vec<Program>,
}

/// Environment variables of which one must be set.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct RequiredEnv {
    /// The variables. If there are none, nothing is required.
    pub any_of: Vec<Str>,
    /// The error that the container exits with.
    pub error: Option<Str>,
}

/// An entry of a scenario's `images`.
#[derive(Clone, Debug, PartialEq)]
pub struct ScenarioImage {
    /// The repository, optionally with a registry and a tag.
    pub name: Str,
    /// Other repositories with the same description.
    pub aliases: Vec<Str>,
    /// Whether the entry states only ports, startup time, memory and error rate. It's then a complete
    /// image, whose server answers with the image's name.
    pub is_plain_server: bool,
    /// The description.
    pub description: Description,
}

impl ScenarioImage {
    /// Reads an entry. The path of an error starts with `path`.
    pub fn parse(json: &Json, path: &str) -> std::result::Result<ScenarioImage, Error> {
        entry(&Value::new(json, path))
    }
}

/// Reads a description with its names, as the catalog and scenarios list them.
pub(crate) fn entry(value: &Value<'_>) -> Result<ScenarioImage> {
    let is_plain_server = value.json.fields().iter().all(|(key, _)| PLAIN_FIELDS.contains(&&**key));

    let mut fields = value.fields()?;
    let name = fields.or_default("name", if is_plain_server { read::text } else { reference })?;
    let aliases = fields.or_default("aliases", |value| value.list(reference))?;

    let listed = fields.get("tags", |value| value.list(read::quoted))?.map(Tags::Only);
    let newest = fields.get("newestVersion", newest_version)?;
    let description = Description {
        tags: listed.or(newest),
        is_private: fields.or_default("private", read::flag)?,
        size: fields.get("size", read::bytes)?,
        creates_secrets: fields.or_default("createsSecrets", |value| value.map(read::texts))?,
        ..container_fields(&mut fields)?
    };
    fields.finish(&["name"])?;

    Ok(ScenarioImage { name, aliases, is_plain_server, description })
}

/// Reads the fields that don't concern the pull, which are those that an annotation can have.
pub(crate) fn container_fields(fields: &mut Fields<'_>) -> Result<Description> {
    Ok(Description {
        like: fields.get("like", catalog_name)?,
        per_tag: fields.or_default("perTag", |value| value.list(tag_difference))?,
        ..behavior_fields(fields)?
    })
}

fn tag_difference(value: &Value<'_>) -> Result<(Str, Description)> {
    let mut fields = value.fields()?;
    let pattern = fields.or_default("tag", read::quoted)?;
    let description = behavior_fields(&mut fields)?;
    fields.finish(&["tag"])?;
    Ok((pattern, description))
}

fn behavior_fields(fields: &mut Fields<'_>) -> Result<Description> {
    Ok(Description {
        main: Program::read(fields)?,
        memory: fields.get("memory", read::bytes)?,
        contents: contents(fields)?,
        ..Description::default()
    })
}

fn contents(fields: &mut Fields<'_>) -> Result<Contents> {
    Ok(Contents {
        entrypoint: fields.get("entrypoint", read::texts)?,
        cmd: fields.get("cmd", read::texts)?,
        user: fields.get("user", |value| Ok(read::integer(value, 0, i32::MAX.into())? as u32))?,
        working_dir: fields.get("workingDir", read::absolute_path)?,
        env: fields.or_default("env", |value| value.map(read::text))?,
        required_env: fields.get("requiredEnv", required_env)?,
        base: fields.get("base", |value| read::word(value, &crate::bases::NAMES))?,
        os: fields.get("os", read::text)?,
        files: fields.or_default("files", read::files)?,
        directories: fields.or_default("directories", |value| value.list(read::absolute_path))?,
        shell: fields.get("shell", read::flag)?,
        tools: fields.or_default("tools", read::texts)?,
        missing_tools: fields.or_default("missingTools", read::texts)?,
        commands: fields.get("commands", read::texts)?,
        program_paths: fields
            .or_default("programPaths", |value| value.list(read::absolute_path))?,
        clients: fields.get("clients", |value| value.list(client_name))?,
        is_complete: fields.get("complete", read::flag)?,
        known_inputs: fields.or_default("knownInputs", read::texts)?,
        is_language: fields.get("language", read::flag)?,
        runtime_startup_cpu: fields.get("runtimeStartupCpu", read::duration)?,
        programs: fields.or_default("programs", |value| value.list(Program::read_named))?,
    })
}

fn required_env(value: &Value<'_>) -> Result<RequiredEnv> {
    let mut fields = value.fields()?;
    let any_of = fields.or_default("anyOf", read::texts)?;
    let error = fields.get("error", read::text)?;
    fields.finish(&["anyOf"])?;
    Ok(RequiredEnv { any_of, error })
}

fn reference(value: &Value<'_>) -> Result<Str> {
    let name = read::text(value)?;
    match Reference::parse_with_any_digest(&name) {
        Ok(_) => Ok(name),
        Err(why) => {
            value.fail(&format!("must be an image name, such as shop/api or shop/api:v2 ({why})"))
        }
    }
}

fn catalog_name(value: &Value<'_>) -> Result<Str> {
    let name = read::text(value)?;
    match catalog().position(&name) {
        Some(_) => Ok(name),
        None => value.fail("must be a built-in image without a tag, such as nginx or postgres"),
    }
}

fn client_name(value: &Value<'_>) -> Result<Str> {
    let name = read::text(value)?;
    match catalog().has_client(&name) {
        true => Ok(name),
        false => value.fail("must be a built-in client, such as psql, mysql, redis-cli or kubectl"),
    }
}

fn newest_version(value: &Value<'_>) -> Result<Tags> {
    let version = read::quoted(value)?;
    let (major, minor) = version.split_once('.').unwrap_or_default();
    match (major.parse(), minor.parse()) {
        (Ok(major), Ok(minor)) => Ok(Tags::UpTo(major, minor)),
        _ => value.fail("must be a major and a minor version, such as \"1.31\""),
    }
}
