//! Reports the inputs of a known server that it didn't read while it started.
//!
//! Every image of the catalog reports flags, variables and files, apart from the `knownInputs` of its
//! description. Nothing is reported twice: an unknown program has its own assumption.

use base::path::base_name;
use software::assumption::Assumption;
use software::behavior::Behavior;
use software::database::{DbProtocol, INIT_SCRIPTS};
use software::invocation::Line;
use software::server::{DefaultResponse, Server};

use super::configured_ports::mounted_files;
use super::context::ImageContext;

/// The variables that the runtime or a shell sets, or that change no outcome.
const AMBIENT_VARIABLES: [&str; 10] =
    ["HOME", "HOSTNAME", "LANG", "LC_ALL", "OLDPWD", "PATH", "PWD", "SHLVL", "TERM", "TZ"];
/// Parts of the names of the variables that describe Services and the Pod itself.
const CLUSTER_VARIABLES: [&str; 6] =
    ["_SERVICE_HOST", "_SERVICE_PORT", "_TCP", "_UDP", "POD_", "NODE_NAME"];

/// The variables that the simulated clients read, such as in a probe, although no server does.
const CLIENT_VARIABLES: [&str; 6] =
    ["MYSQL_PWD", "PGDATABASE", "PGHOST", "PGPASSWORD", "PGUSER", "REDISCLI_AUTH"];

impl ImageContext {
    /// Returns whether the image is a real product that the simulator knows only in part, and that
    /// the user hasn't described.
    pub fn is_product(&self) -> bool {
        let known = self.image.known_inputs.as_ref();
        let is_partial = known.is_some_and(|known| known.iter().all(|input| input != "*"));
        self.description.is_none() && !self.image.open && is_partial
    }
}

/// Records the unread inputs of a server as an assumption, if it has any.
pub(super) fn report(
    server: &Server,
    behavior: &Behavior,
    context: &ImageContext,
    line: &Line<'_>,
) {
    if context.is_product() {
        for input in context.image.known_inputs.iter().flatten() {
            line.process_env.inputs.note_read(input);
        }
        if !context.handler_words.is_empty() {
            note_handler_inputs(context, line);
        }
        line.skip_unread_flags();
        skip_variables(server, context, line);
        // The simulated nginx opens the same files as the real one, and reports their directives.
        if behavior.settings != "nginx" {
            skip_files(server, context, line);
        }
    }

    let skipped = line.process_env.inputs.take_skipped();
    if let Some(assumption) = Assumption::of_unread(&context.container, &skipped) {
        line.process_env.assume(assumption);
    }
}

/// Marks the files and variables as read that probes and hooks name, also in their mounted scripts.
#[cold]
fn note_handler_inputs(context: &ImageContext, line: &Line<'_>) {
    let inputs = &line.process_env.inputs;
    let mut commands = context.handler_words.join(" ");
    for (path, text) in mounted_files(&context.config_mounts, line.process_env.files) {
        if commands.contains(path.as_str()) {
            inputs.note_read(&path);
            commands.push(' ');
            commands.push_str(&text);
        }
    }

    for reference in commands.split('$').skip(1) {
        let mut words = reference
            .trim_start_matches(['(', '{'])
            .split(|c: char| !c.is_ascii_alphanumeric() && c != '_');
        inputs.note_read(&format!("${}", words.next().unwrap_or_default()));
    }
}

fn skip_variables(server: &Server, context: &ImageContext, line: &Line<'_>) {
    let inputs = &line.process_env.inputs;
    let image = &context.image;
    // A web server often stands for an application, whose variables mean nothing to the real one either.
    let is_web_server = matches!(server.says, DefaultResponse::Files(..));
    let own_prefix = context.name.split('-').next().unwrap_or_default().to_uppercase();

    for (name, value) in line.process_env.env {
        let is_ambient = AMBIENT_VARIABLES.contains(&name.as_str())
            || CLIENT_VARIABLES.contains(&name.as_str())
            || CLUSTER_VARIABLES.iter().any(|part| name.contains(part))
            || name.ends_with("_PORT") && value.contains("://")
            || context.env().any(|preset| (&preset.0, &preset.1) == (name, value));
        // The check for a required variable doesn't open the file that one names.
        let is_checked = !name.ends_with("_FILE")
            && image.needs.as_ref().is_some_and(|(names, _)| names.contains(name));
        let is_argument =
            line.words.iter().any(|word| word.rsplit('=').next() == Some(value.as_str()));
        let is_foreign = is_web_server && !name.starts_with(&own_prefix);

        let variable = format!("${name}");
        if !(is_ambient || is_checked || is_argument || is_foreign || inputs.is_read(&variable)) {
            inputs.skip(variable);
        }
    }
}

fn skip_files(server: &Server, context: &ImageContext, line: &Line<'_>) {
    let inputs = &line.process_env.inputs;

    // The server reads its pages and its data later, on request.
    if let DefaultResponse::Files(root, ..) = &server.says {
        inputs.note_read(&format!("{root}/*"));
    }
    let data = server.data.iter().map(|data| &data.path);
    for folder in data.chain(server.store.iter().map(|store| &store.folder)) {
        if !folder.is_empty() {
            inputs.note_read(&format!("{folder}/*"));
        }
    }

    let runs_sql =
        server.store_of(DbProtocol::Postgres).or(server.store_of(DbProtocol::Mysql)).is_some();
    for (path, text) in mounted_files(&context.config_mounts, line.process_env.files) {
        // A web server that stands for an application ignores that one's files, as the real one does.
        let is_own = path.contains(context.name.as_str())
            || path.ends_with(".conf")
            || line.words.contains(&path);
        if matches!(server.says, DefaultResponse::Files(..)) && !is_own {
            continue;
        }

        // The shell runs the scripts of commands, probes and hooks, but not those for an entrypoint.
        let is_script =
            (text.starts_with("#!") || path.ends_with(".sh")) && !path.contains("entrypoint");
        let is_init_script = runs_sql && path.starts_with(INIT_SCRIPTS) && path.ends_with(".sql");
        // An init container often fills in a configuration file, and the server reads that copy.
        let is_copied = line.words.iter().any(|word| {
            *word != path && base_name(word) == base_name(&path) && inputs.is_read(word)
        });
        let is_used = is_script || is_init_script || is_copied;
        if !text.is_empty() && !is_used && !inputs.is_read(&path) {
            inputs.skip(path);
        }
    }
}
