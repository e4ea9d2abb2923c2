//! The password prompts of `mysql -p` and `psql`: a script that reads the password with `read -s`, and
//! then runs the client again.
//!
//! Known deviations:
//! - If no user watches the terminal, only an interactive `mysql` asks. Others continue without a password.

use shell::commands::OPEN_TERMINAL;
use shell::tools::shell_quoted;

use super::{Client, ParsedArgs};
use crate::invocation::ProcessEnv;

/// The environment variable with the answer. A client that has it doesn't ask.
const ANSWER: &str = "__PASSWORD";
/// The environment variable that makes a client log in without running its query.
const LOGIN_ONLY: &str = "__LOGIN_ONLY";

/// When a client asks for a password.
#[derive(Clone, Copy, Default, PartialEq, Eq)]
pub(super) enum Prompt {
    /// psql asks if the server requires one, and other clients don't ask.
    #[default]
    IfRequired,
    Always,
    Never,
}

/// Returns the script that takes the place of a client that may have to ask.
pub(super) fn script(
    program: &str,
    client: &Client,
    parsed: &ParsedArgs,
    is_interactive: bool,
    process_env: &ProcessEnv<'_>,
) -> Option<String> {
    let is_psql = client.names[0] == "psql";
    let is_local = matches!(parsed.host.as_str(), "" | "localhost" | "127.0.0.1");
    let run = format!("{} \"$@\"", shell_quoted(program));
    let log_in = format!("{LOGIN_ONLY}=1 {run} </dev/null");
    let logs_in_first = is_interactive && process_env.compat.has(compat::Change::DatabaseLogin);

    // This client reads its terminal anyway, so it needn't know whether a user is there.
    if logs_in_first && client.names[0] == "mysql" {
        let question = match parsed.prompt {
            Prompt::Always => format!("IFS= read -rs -p 'Enter password: ' {ANSWER}"),
            Prompt::IfRequired => String::new(),
            Prompt::Never => return None,
        };
        return Some(format!("export {ANSWER}=\n{question}\n{log_in} >/dev/null || exit\n{run}"));
    }

    let ask = |prompt: &str| {
        // A wrong password must fail before the client's banner.
        let check = if is_interactive { log_in.as_str() } else { ":" };
        let prompt = shell_quoted(prompt);
        format!("IFS= read -rs -p {prompt} {ANSWER} <&9 2>&9; {check} >/dev/null || exit")
    };

    let dialog = match parsed.prompt {
        Prompt::Always => ask(if is_psql { "Password: " } else { "Enter password: " }),
        Prompt::IfRequired if is_psql && !is_local && parsed.question.password.is_empty() => {
            let user = &parsed.question.user;
            let user = if user.is_empty() { "postgres" } else { user };
            format!(
                r#"error=$({log_in} 2>&1) || case $error in
                    *fe_sendauth*) {};;
                    *) echo "$error" >&2; exit 1;;
                esac"#,
                ask(&format!("Password for user {user}: "))
            )
        }
        Prompt::IfRequired if is_psql && logs_in_first => {
            return Some(format!("export {ANSWER}=\n{log_in} >/dev/null || exit\n{run}"));
        }
        _ => return None,
    };
    Some(format!("export {ANSWER}=\nif {OPEN_TERMINAL}; then {dialog}; fi\n{run}"))
}

/// Applies what [`script`] passes to the client.
pub(super) fn apply_answer(parsed: &mut ParsedArgs, process_env: &ProcessEnv<'_>) {
    let Some(answer) = process_env.env.get(ANSWER) else { return };
    parsed.prompt = Prompt::Never;
    if !answer.is_empty() {
        parsed.question.password = answer.to_string();
    }

    if process_env.env.contains_key(LOGIN_ONLY) {
        parsed.question.text = "select 1".into();
        parsed.has_query = true;
        parsed.script = None;
    }
}
