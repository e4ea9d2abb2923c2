//! Reads what a command's output says about its errors, where no report says it.
//!
//! This is the only part of the check that interprets error messages. A course's command can be any
//! pipeline or script, and several sources of errors return nothing but text and an exit code: the
//! shell's own tools, Docker, and everything that runs in a container, including kubectl.

use cluster::report::{ErrorKind, Rejection};

/// By convention, an error about a gap in the simulator has one of these phrases.
const NOT_SIMULATED: [&str; 3] = ["the simulator", "not simulated", "isn't simulated"];
/// How the errors of kubectl, Helm and curl start.
const ERROR_PREFIXES: [&str; 4] = ["error: ", SERVER_ERROR_PREFIX, "Error: ", "curl: ("];
const SERVER_ERROR_PREFIX: &str = "Error from server";
/// Parts of Docker's errors about an image or a container that doesn't exist.
const MISSING_DOCKER_OBJECT: [&str; 5] = [
    "No such image",
    "No such container",
    "No such object",
    "does not exist locally",
    "pull access denied for",
];

/// Returns the cause of the error in a line, or `Other` if it has none that the check tells apart.
pub(super) fn error_kind(line: &str) -> ErrorKind {
    if let Some((start, _)) = line.split_once(": command not found") {
        return ErrorKind::UnknownProgram(start.rsplit(' ').next().unwrap_or_default().into());
    }
    if let Some(kind) = of_kubectl_in_container(line) {
        return kind;
    }

    if NOT_SIMULATED.iter().any(|phrase| line.contains(phrase)) {
        ErrorKind::NotSimulated
    } else {
        ErrorKind::Other
    }
}

fn of_kubectl_in_container(line: &str) -> Option<ErrorKind> {
    let quoted_after = |prefix: &str| {
        let quoted = line.split_once(prefix).and_then(|(_, rest)| rest.split('"').next());
        quoted.unwrap_or_default().into()
    };

    if line.contains("for \"kubectl\"") {
        Some(ErrorKind::UnknownCommand(quoted_after("unknown command \"")))
    } else if line.contains("doesn't have a resource type") {
        Some(ErrorKind::UnknownResourceType(quoted_after("resource type \"")))
    } else if line.contains("no matches for kind") {
        let api_version = quoted_after("in version \"");
        Some(ErrorKind::UnknownKind { api_version, kind: quoted_after("no matches for kind \"") })
    } else {
        let (name, _) = line.split_once("pods \"")?.1.split_once("\" not found")?;
        let rejection =
            Rejection { reason: "NotFound".into(), kind: "pods".into(), name: name.into() };
        Some(ErrorKind::Rejected(rejection))
    }
}

/// Returns whether a line starts an error message.
pub(super) fn starts_error(line: &str) -> bool {
    ERROR_PREFIXES.iter().any(|prefix| line.starts_with(prefix))
}

/// Returns whether a line starts an error of the API server.
pub(super) fn starts_server_error(line: &str) -> bool {
    line.starts_with(SERVER_ERROR_PREFIX)
}

/// Returns whether a line is an error of the shell's `diff`.
pub(super) fn is_diff_error(line: &str) -> bool {
    line.starts_with("diff: ")
}

/// Returns whether a line only repeats the exit code of a program in a container.
pub(super) fn repeats_exit_code(line: &str) -> bool {
    line.starts_with("command terminated")
}

/// Returns whether an error is about a file that doesn't exist.
pub(super) fn lacks_file(error: &str) -> bool {
    error.to_lowercase().contains("no such file")
}

/// Returns whether an error says that a program read `operand` as a file.
pub(super) fn names_as_file(error: &str, operand: &str) -> bool {
    error.contains(&format!("reading {operand}:"))
}

/// Returns the Dockerfile, the context or the source that an image build lacks.
pub(super) fn missing_build_input(error: &str) -> Option<&str> {
    let reason = error.strip_prefix("ERROR: failed to build: ")?;
    match reason.strip_prefix("failed to read dockerfile: open ") {
        Some(rest) => rest.split(':').next(),
        None => Some(reason.strip_suffix(" not found")?.split('"').nth(1)?.trim_matches('/')),
    }
}

/// Returns whether an error of Docker is about an image or a container that doesn't exist.
pub(super) fn lacks_docker_object(error: &str) -> bool {
    MISSING_DOCKER_OBJECT.iter().any(|phrase| error.contains(phrase))
}
