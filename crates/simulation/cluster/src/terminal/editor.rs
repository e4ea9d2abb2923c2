//! Editors and pagers. The host application shows them, and the command waits for an editor to close.
//!
//! Known deviations:
//! - `nano FILE` at the end of a command line doesn't wait, because the page's editor saves that
//!   file before each command.
//! - A pager doesn't wait either. Its text is also printed, as with `less -X`.

use super::*;

/// The input with which the host application reports that it shows a session's editor.
pub const EDITOR_OPENED: &str = "\u{1}opened";
/// The input with which the host application reports that the user closed a session's editor.
pub const EDITOR_CLOSED: &str = "\u{1}closed";

/// How long an editor waits for [`EDITOR_OPENED`]. Scripts and older logs never send it.
const OPEN_TIMEOUT: Duration = Duration::secs(2);

const VIM: [&str; 4] = ["vi", "vim", "nvim", "view"];
const OTHERS: [&str; 5] = ["nano", "pico", "emacs", "code", "notepad"];

/// The ANSI sequences that enter and leave the alternate screen, which enclose a pager's text.
const PAGER_START: &str = "\x1b[?1049h";
const PAGER_END: &str = "\x1b[?1049l";

/// A file that a command opened in an editor.
#[derive(Clone, Debug)]
pub struct EditRequest {
    /// The command's session.
    pub session: usize,
    /// The name to save the file under with [`crate::Command::File`].
    pub name: String,
    /// The file's contents.
    pub text: String,
    /// Whether the editor uses Vim keys.
    pub vim: bool,
    /// Whether the command waits for [`EDITOR_CLOSED`].
    pub waits: bool,
}

/// An editor that a shell waits for.
#[derive(Clone)]
pub(super) struct OpenEditor {
    pub asked: u64,
    pub line: usize,
    /// When the editor exits, unless the host application shows it by then.
    pub expires: Option<Instant>,
}

/// The sessions whose output goes to a pager.
#[derive(Clone, Default)]
pub(crate) struct Pagers {
    /// The pager's number, by session.
    open: BTreeMap<usize, u32>,
    started: u32,
}

impl Pagers {
    /// Starts or ends a pager if `text` is one of the two sequences, and returns whether it is.
    pub(super) fn switch(&mut self, session: usize, text: &str) -> bool {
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
    pub(super) fn of(&self, session: usize) -> Option<u32> {
        self.open.get(&session).copied()
    }

    pub(super) fn end(&mut self, session: usize) {
        self.open.remove(&session);
    }
}

/// Returns whether a program is an editor or a pager.
pub(super) fn knows(name: &str) -> bool {
    VIM.contains(&name) || OTHERS.contains(&name) || matches!(name, "less" | "more")
}

impl Shells<'_> {
    /// Starts the editor or pager `name`.
    pub(super) fn open_editor(
        &mut self,
        name: &str,
        ask: &Ask<'_>,
        files: &Files<'_>,
    ) -> ProgramAction {
        let operands = ask.words[1..].iter().filter(|word| !word.starts_with(['-', '+']));
        if matches!(name, "less" | "more") {
            return pager(name, operands.map(Str::from).collect(), ask);
        }
        let (Some(file), Some(line)) = (operands.clone().next(), ask.process.terminal) else {
            return failed(format!("{name}: specify a file to open in the editor\n"), 1);
        };
        if operands.count() > 1 {
            return failed(format!("{name}: the editor opens one file at a time\n"), 1);
        }
        let path = join(&ask.process.cwd, file);
        let text = match files.load(&path) {
            Ok(text) => text.to_string(),
            Err(shell::files::MISSING | shell::files::WITHHELD) => match files.refuses(&path) {
                None => String::new(),
                Some(why) => return failed(format!("{name}: can't create {file}: {why}\n"), 1),
            },
            Err(why) => return failed(format!("{name}: {file}: {why}\n"), 1),
        };
        let (session, vim) = (line as usize, VIM.contains(&name));
        let path = match &files.root {
            Some(root) => format!("{}:{path}", root.hostname),
            None => path,
        };
        let name = path.strip_prefix(HOME).and_then(|rest| rest.strip_prefix('/'));
        let waits = vim || name.is_none() || !ask.last || ask.process.parent != 0;
        let name = name.unwrap_or(&path).into();
        self.edits.push((ask.id, EditRequest { session, name, text, vim, waits }));
        if waits {
            self.cluster.print(session, &format!("{file} is open in the editor.\n"), None);
            return ProgramAction::Waits;
        }
        failed(
            format!("{file} is open in the editor. Your next command will see the changes.\n"),
            0,
        )
    }
}

/// Runs `cat`, on the alternate screen if the output goes to the terminal.
fn pager(name: &str, operands: Vec<Str>, ask: &Ask<'_>) -> ProgramAction {
    if operands.is_empty() && !ask.piped {
        return failed(format!("Missing filename (\"{name} --help\" for help)\n"), 1);
    }
    let script = match ask.tty {
        true => format!("printf '{PAGER_START}'; cat \"$@\"; s=$?; printf '{PAGER_END}'; exit $s"),
        false => "cat \"$@\"".into(),
    };
    ProgramAction::Runs(compile(&script).expect("a constant script"), operands)
}

impl Terminals {
    /// Queues the files that commands opened, and notes which commands wait.
    pub(super) fn add_edits(&mut self, edits: Vec<(u64, EditRequest)>, now: Instant) {
        for (asked, edit) in edits {
            if edit.waits {
                let expires = Some(now + OPEN_TIMEOUT);
                self.editors.push(OpenEditor { asked, line: edit.session, expires });
            }
            // Only the newest request of a session can still be shown.
            self.edits.retain(|earlier| earlier.session != edit.session);
            self.edits.push(edit);
        }
    }

    /// Handles input to a session whose editor is open. Returns `false` if the input is for a shell.
    pub(super) fn type_into_editor(&mut self, line: usize, text: &str, now: Instant) -> bool {
        let editor = self.editors.iter_mut().find(|editor| editor.line == line);
        match (editor, text) {
            (Some(editor), EDITOR_OPENED) => editor.expires = None,
            (Some(editor), EDITOR_CLOSED) => editor.expires = Some(now),
            (None, EDITOR_OPENED | EDITOR_CLOSED) => {}
            _ => return false,
        }
        true
    }

    /// Ends the editors that were closed or never shown. Returns whether there were any.
    pub(super) fn close_editors(&mut self, cluster: &mut Cluster) -> bool {
        let now = cluster.now;
        let due = |editor: &mut OpenEditor| editor.expires.is_some_and(|at| at <= now);
        let closed: Vec<OpenEditor> = self.editors.extract_if(.., due).collect();
        for editor in &closed {
            self.with(&mut Shells::new(cluster), |processes, world| {
                processes.answer(editor.asked, "", "", Some(0), world);
            });
        }
        !closed.is_empty()
    }
}
