//! Reads the lines of a command's output for which no report gives a cause.
//!
//! This is the only part of the check that interprets error messages. A course's command can run its
//! author's own scripts and programs, which return nothing but text and an exit code.
//!
//! Two kinds of gaps in the simulator have no report either: those stored in logs, Events and
//! conditions, and a Unicode class that Go patterns lack.

/// By convention, a message about a gap in the simulator has one of these phrases. Nothing else marks
/// one that is stored in a log, an Event or a condition.
const NOT_SIMULATED: [&str; 3] = ["the simulator", "not simulated", "isn't simulated"];
/// How error messages commonly start.
const ERROR_PREFIXES: [&str; 4] = ["error: ", "Error from server", "Error: ", "curl: ("];
/// What errors of any program tend to say, in lowercase.
const ERROR_PHRASES: &str = "error|fail|can't|cannot|couldn't|could not|unable to|denied|refused|\
    forbidden|not found|no such|invalid|timed out|bad address|nxdomain|read-only|not permitted|\
    100% packet loss";
/// How a stand-in marks its responses and its log, in lowercase.
const STAND_IN_MARKS: [&str; 2] = ["stand-in", "orrery: the program of"];

/// Returns whether a message is about a gap in the simulator.
///
/// CEL, the validation of custom resources, Helm and Kustomize pass on the error about a Unicode class that
/// Go's patterns lack here as a string.
pub(super) fn names_gap(message: &str) -> bool {
    NOT_SIMULATED.iter().any(|phrase| message.contains(phrase))
        || message.contains(base::go_regex::UNSUPPORTED_CLASS)
}

/// Returns whether a line starts an error message.
pub(super) fn starts_error(line: &str) -> bool {
    ERROR_PREFIXES.iter().any(|prefix| line.starts_with(prefix))
        || line.starts_with("The ") && line.contains("\" is invalid:")
}

/// Returns whether a line reads like an error of any program.
pub(super) fn is_error(line: &str) -> bool {
    let line = line.to_lowercase();
    ERROR_PHRASES.split('|').any(|phrase| line.contains(phrase))
}

/// Returns whether a line is kubectl's notice that a program in a container has failed.
pub(super) fn repeats_exit_code(line: &str) -> bool {
    line.starts_with("command terminated with exit code")
}

/// Returns whether an error says that the object to create is there already.
pub(super) fn already_exists(error: &str) -> bool {
    error.contains("already exists")
}

/// Returns whether output has a stand-in's response or log.
pub(super) fn shows_stand_in(output: &str) -> bool {
    let output = output.to_lowercase();
    STAND_IN_MARKS.iter().any(|mark| output.contains(mark))
}

/// Returns whether an assumption is that of a container whose program isn't run.
///
/// An assumption reaches the API server as an Event's message, so only its wording tells its kind.
pub(super) fn assumes_stand_in(assumption: &str) -> bool {
    assumption.contains("The simulator doesn't run ")
}
