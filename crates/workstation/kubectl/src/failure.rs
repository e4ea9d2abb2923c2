//! Command errors, formatted as kubectl prints them.

use api::Json;

use crate::json_ext::JsonExt;

/// The error that ends a command.
#[derive(Clone, Debug)]
pub enum Failure {
    /// The `Status` with which the API server rejected a request.
    Status(Box<Json>),
    /// A message that is printed after `error: `.
    Plain(String),
    /// A message that is printed verbatim.
    Raw(String),
    /// Only an exit code. The message has already been printed.
    Code(i32),
}

/// The result type of commands.
pub type Result<T> = std::result::Result<T, Failure>;

/// Returns a [`Failure::Plain`] error.
pub fn fail<T>(text: impl Into<String>) -> Result<T> {
    Err(Failure::Plain(text.into()))
}

/// Returns a usage error that points to the command's help.
pub(crate) fn usage<T>(command: &str, text: &str) -> Result<T> {
    fail(format!("{text}\nSee 'kubectl {command} -h' for help and examples"))
}

impl Failure {
    /// Creates a `Status` error on the client side.
    pub fn status(code: i64, reason: &str, message: &str) -> Failure {
        let mut status = Json::object();
        status.set("reason", reason);
        status.set("message", message);
        status.set("code", code);
        Failure::Status(Box::new(status))
    }

    /// Returns whether this is a `NotFound` error.
    pub fn is_not_found(&self) -> bool {
        self.is("NotFound")
    }

    /// Returns whether the server's `Status` has this reason.
    pub fn is(&self, reason: &str) -> bool {
        matches!(self, Failure::Status(status) if status.text("reason") == reason)
    }

    /// Returns the message without a prefix, for quoting in other messages.
    pub fn message(&self) -> String {
        match self {
            Failure::Status(status) => status.text("message").to_string(),
            Failure::Plain(text) | Failure::Raw(text) => text.clone(),
            Failure::Code(_) => String::new(),
        }
    }

    /// Adds the action and file to the message: `error when creating "a.yaml": …`.
    pub fn when(mut self, verb: &str, source: &str) -> Failure {
        if let Failure::Status(status) = &mut self {
            let text = format!("error when {verb} \"{source}\": {}", status.text("message"));
            status.set("message", text);
        }
        self
    }

    /// Adds the request to the message: `… (get pods)`.
    pub fn about(mut self, asked: &str) -> Failure {
        if let Failure::Status(status) = &mut self {
            let text = format!("{} ({asked})", status.text("message"));
            status.set("message", text);
        }
        self
    }

    /// Converts the error to a single line: `error: failed to create token: …`.
    pub fn with_prefix(self, what: &str) -> Failure {
        match self {
            Failure::Code(_) => self,
            _ => Failure::Plain(format!("{what}: {}", self.message())),
        }
    }

    /// Returns the text to print. It ends with a newline unless it is empty.
    pub fn text(&self) -> String {
        let mut text = match self {
            Failure::Status(status) => of_status(status),
            Failure::Plain(text) if text.starts_with("error: ") => text.clone(),
            Failure::Plain(text) => format!("error: {text}"),
            Failure::Raw(text) => text.clone(),
            Failure::Code(_) => return String::new(),
        };
        if !text.ends_with('\n') {
            text.push('\n');
        }
        text
    }

    /// Returns the exit code.
    pub fn code(&self) -> i32 {
        match self {
            Failure::Code(code) => *code,
            _ => 1,
        }
    }
}

fn of_status(status: &Json) -> String {
    let reason = status.text("reason");
    if reason == "Invalid" {
        if let Some(details) = status.get("details").filter(|d| !d.text("kind").is_empty()) {
            let head =
                format!("The {} \"{}\" is invalid", details.text("kind"), details.text("name"));
            let causes: Vec<String> = details
                .list("causes")
                .iter()
                .map(|cause| format!("{}: {}", cause.text("field"), cause.text("message")))
                .collect();
            return match causes.as_slice() {
                [] => head,
                [only_cause] => format!("{head}: {only_cause}"),
                many => {
                    let lines: Vec<String> = many.iter().map(|c| format!("* {c}\n")).collect();
                    format!("{head}: \n{}", lines.concat())
                }
            };
        }
        return format!("The request is invalid: {}", status.text("message"));
    }
    match reason {
        "" => format!("Error from server: {}", status.text("message")),
        "Unauthorized" => {
            format!("error: You must be logged in to the server ({})", status.text("message"))
        }
        _ => format!("Error from server ({reason}): {}", status.text("message")),
    }
}
