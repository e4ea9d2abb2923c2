//! Terminal input and output.

use serde::{Deserialize, Serialize};

use crate::{Key, Micros};

/// Commands from the page to the terminal's shell sessions.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum TerminalCommand {
    /// Runs one or more command lines.
    Run {
        /// The command ID, returned with the output.
        id: u32,
        /// The text as typed or pasted.
        line: String,
    },
    /// Standard input for a running command: a line with its newline, or `\u{4}` for end of input.
    Input {
        /// The ID of the command.
        id: u32,
        /// The input.
        text: String,
    },
    /// Interrupts a command, like Ctrl-C.
    Interrupt {
        /// The ID of the command.
        id: u32,
    },
    /// Cancels the line that is being entered in a running command's shell, which stays open.
    CancelLine {
        /// The ID of the command.
        id: u32,
    },
    /// Ends the editor that a command waits for.
    CloseEditor {
        /// The ID of the command.
        id: u32,
    },
    /// Requests tab completions.
    Complete {
        /// The request ID, returned with the completions.
        id: u32,
        /// The line up to the cursor.
        line: String,
    },
    /// Requests tab completions from the shell of a running command, on a node or in a container.
    CompleteInput {
        /// The request ID, returned with the completions.
        id: u32,
        /// The ID of the command.
        command: u32,
        /// The line up to the cursor.
        line: String,
    },
    /// Requests the lines that `history` lists. They arrive as [`TerminalMessage::Completions`], whose
    /// `from` is the number of the first. There are none unless the shell waits for a new command.
    History {
        /// The request ID, returned with the lines.
        id: u32,
        /// The ID of the running command whose shell is meant, or `None` for the terminal's own.
        command: Option<u32>,
    },
}

/// A range of terminal output that names an object or shows one of its values.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Mention {
    /// The start offset in bytes.
    pub start: u32,
    /// The end offset in bytes.
    pub end: u32,
    /// The object.
    pub key: Key,
    /// The field that the value comes from. Empty if the range is the object's name.
    pub field: String,
}

/// An editor that a terminal command started.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct EditorProgram {
    /// Whether it uses Vim keys instead of nano's.
    pub vim: bool,
    /// The ID of the command that waits for [`TerminalCommand::CloseEditor`], if any.
    pub command: Option<u32>,
    /// The `~/.vimrc` or `~/.nanorc` of the machine on which it was started.
    #[serde(default)]
    pub rc: String,
    /// The arguments of `+` and `-c`, to run after the file has opened.
    #[serde(default)]
    pub commands: Vec<String>,
}

/// What a running command reads from the terminal.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Reads {
    /// Further commands, as a shell in a container does.
    Commands,
    /// The answer to a question, or other data.
    Answer,
    /// An answer that must never be displayed.
    HiddenAnswer,
}

/// A command that runs without having been entered in this worker, as after a reload.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct AttachedCommand {
    /// The ID that its output and input have from now on.
    pub id: u32,
    /// The command line.
    pub line: String,
    /// The end of what it printed during the replay, for a terminal that has none of its output.
    pub text: String,
    /// What it takes the user's next line as, if it reads input.
    pub reads: Option<Reads>,
    /// Whether the command line has exited, so that only its background jobs run.
    pub is_background: bool,
}

/// A part of the transcript that a link opens with.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum ReplayedEntry {
    /// A command of the link's log.
    Command(ReplayedCommand),
    /// A heading, a fault, or a sentence about what is left out.
    Note(String),
}

/// A command of a link, with what its replay printed. The terminal only displays it.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct ReplayedCommand {
    /// The command line.
    pub line: String,
    /// Whether the line wasn't typed, but stands for an apply from the editor.
    pub is_echo: bool,
    /// Standard output and standard error, interleaved.
    pub text: String,
    /// The objects mentioned in the text, in order.
    pub mentions: Vec<Mention>,
    /// The exit code, unless the command is still running.
    pub code: Option<i32>,
    /// When it was entered.
    pub at: Micros,
    /// Its position in the log, if it made a change that Follow can trace.
    pub change: Option<u32>,
}

/// A tab completion.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Completion {
    /// The completed word.
    pub text: String,
    /// A short description.
    pub hint: String,
}

/// Messages from the terminal's shell sessions.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum TerminalMessage {
    /// A command's output since its previous message.
    Printed {
        /// The ID of the command.
        id: u32,
        /// Standard output and standard error, interleaved.
        text: String,
        /// The objects mentioned in the text, in order.
        mentions: Vec<Mention>,
        /// Whether the text replaces the command's earlier output.
        fresh: bool,
        /// What the command takes the user's next line as, if it reads input.
        reads: Option<Reads>,
        /// The exit code, once the command has finished.
        code: Option<i32>,
    },
    /// The transcript of the link or shared file that has just been replayed, oldest first. It comes
    /// before [`TerminalMessage::Attached`].
    Replayed(Vec<ReplayedEntry>),
    /// The running commands that had no ID, oldest first. A run sends this once it has opened, even
    /// if there are none, and again whenever another branch has some.
    Attached(Vec<AttachedCommand>),
    /// The context and namespace for the prompt.
    Prompt {
        /// The current kubeconfig context.
        context: String,
        /// The context's namespace.
        namespace: String,
    },
    /// Tab completions for the end of a line.
    Completions {
        /// The ID of the request.
        id: u32,
        /// The byte offset from which a completion replaces the line.
        from: u32,
        /// The completions, in order.
        choices: Vec<Completion>,
    },
    /// Opens a file in the editor.
    Edit {
        /// The file name.
        name: String,
        /// The file contents.
        text: String,
        /// The editor that a command started, if one did.
        program: Option<EditorProgram>,
    },
    /// Text for a pager such as `less`. It is also sent as [`TerminalMessage::Printed`].
    Page {
        /// The pager's number. Text with the same number is appended.
        pager: u32,
        /// The text.
        text: String,
    },
    /// Shows the command that is equivalent to a click in the page.
    Echo {
        /// The command line.
        line: String,
    },
}
