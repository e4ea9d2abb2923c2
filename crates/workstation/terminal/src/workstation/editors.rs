//! Editors and pagers. The host application shows them, and the command waits for an editor to close.

use base::{BTreeMap, Instant};
use shell::terminal::{USER_PRESENT, USER_TIMEOUT};

use super::sessions::Sessions;
use crate::{ClusterAccess, Workstation};

/// The input with which the host application reports that it shows a session's editor.
pub const EDITOR_OPENED: &str = USER_PRESENT;
/// The input with which the host application reports that the user closed a session's editor.
pub const EDITOR_CLOSED: &str = "\u{1}closed";

/// The ANSI sequences that enter and leave the alternate screen, which enclose a pager's text.
pub(crate) const PAGER_START: &str = "\x1b[?1049h";
pub(crate) const PAGER_END: &str = "\x1b[?1049l";

/// A file that a command opened in an editor.
#[derive(Clone, Debug)]
pub struct EditRequest {
    /// The command's session.
    pub session: usize,
    /// The name to save the file under with [`super::put_file`].
    pub name: String,
    /// The file's contents.
    pub text: String,
    /// Whether the editor uses Vim keys.
    pub vim: bool,
    /// Whether the command waits for [`EDITOR_CLOSED`].
    pub waits: bool,
    /// The name of the `~/.vimrc` or `~/.nanorc` on the command's machine, in the form of `name`.
    pub rc_name: String,
    /// The arguments of `+` and `-c`, which the editor runs at the start.
    pub commands: Vec<String>,
}

/// An editor that a shell waits for.
#[derive(Clone)]
pub(super) struct OpenEditor {
    pub asked: u64,
    pub line: usize,
    /// See [`EditRequest::name`].
    pub name: String,
    /// When the editor exits, unless the host application shows it by then.
    pub expires: Option<Instant>,
}

/// The sessions whose output goes to a pager.
#[derive(Clone, Default)]
pub(super) struct Pagers {
    /// The pager's number, by session.
    open: BTreeMap<usize, u32>,
    started: u32,
}

impl Pagers {
    /// Starts or ends a pager if `text` is one of the two sequences, and returns whether it is.
    pub fn switch(&mut self, session: usize, text: &str) -> bool {
        match text {
            PAGER_START => {
                self.started += 1;
                self.open.insert(session, self.started);
            }
            PAGER_END => self.end(session),
            _ => return false,
        }
        true
    }

    /// Returns the number of a session's pager.
    pub fn of(&self, session: usize) -> Option<u32> {
        self.open.get(&session).copied()
    }

    pub fn end(&mut self, session: usize) {
        self.open.remove(&session);
    }
}

impl Workstation {
    /// Drains the files that commands opened in the editor.
    pub fn take_edits(&mut self) -> Vec<EditRequest> {
        std::mem::take(&mut self.sessions.edits)
    }
}

impl Sessions {
    /// Queues the files that commands opened, and notes which commands wait.
    pub fn add_edits(&mut self, edits: Vec<(u64, EditRequest)>, now: Instant) {
        for (asked, edit) in edits {
            if edit.waits {
                let expires = Some(now + USER_TIMEOUT);
                let name = edit.name.clone();
                self.editors.push(OpenEditor { asked, line: edit.session, name, expires });
            }
            // Only the newest request of a session can still be shown.
            self.edits.retain(|earlier| earlier.session != edit.session);
            self.edits.push(edit);
        }
    }

    /// Handles input to a session whose editor is open. Returns `false` if the input is for a shell.
    pub fn type_into_editor(&mut self, line: usize, text: &str, now: Instant) -> bool {
        let editor = self.editors.iter_mut().find(|editor| editor.line == line);
        match (editor, text) {
            (Some(editor), EDITOR_OPENED) => editor.expires = None,
            (Some(editor), EDITOR_CLOSED) => editor.expires = Some(now),
            (None, EDITOR_CLOSED) => {}
            _ => return false,
        }
        true
    }

    /// Ends the editors that were closed or never shown. Returns whether there were any.
    pub fn close_editors(&mut self, cluster: &mut dyn ClusterAccess) -> bool {
        let now = cluster.now();
        let due = |editor: &mut OpenEditor| editor.expires.is_some_and(|at| at <= now);
        let closed: Vec<OpenEditor> = self.editors.extract_if(.., due).collect();
        for editor in &closed {
            self.with_shells(cluster, &mut |processes, world| {
                processes.answer(editor.asked, "", "", Some(0), world);
            });
        }
        !closed.is_empty()
    }
}
