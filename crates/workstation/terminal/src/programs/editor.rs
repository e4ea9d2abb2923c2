//! `vim`, `nano`, `less` and the like, which hand their text to the host application.
//!
//! Known deviations:
//! - `nano FILE` at the end of a command line doesn't wait, because the page's editor saves that
//!   file before each command.
//! - A pager doesn't wait either. Its text is also printed, as with `less -X`.

use base::Str;
use kubectl::kubeconfig::HOME;
use shell::files::{MISSING, WITHHELD, join};
use shell::{Ask, Files, ProgramAction, compile};

use super::{Launch, failed};
use crate::workstation::EditRequest;
use crate::workstation::editors::{PAGER_END, PAGER_START};

/// The key bindings of an editor.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Keys {
    Default,
    Vim,
}

/// Opens a file in the editor.
pub(super) fn run(launch: &mut Launch<'_, '_>) -> Option<ProgramAction> {
    Some(open(launch, Keys::Default))
}

/// Opens a file in the editor, with Vim keys.
pub(super) fn run_vim(launch: &mut Launch<'_, '_>) -> Option<ProgramAction> {
    Some(open(launch, Keys::Vim))
}

/// Runs `cat`, on the alternate screen if the output goes to the terminal.
pub(super) fn run_pager(launch: &mut Launch<'_, '_>) -> Option<ProgramAction> {
    let Launch { name, ask, .. } = launch;
    let operands = operands(ask);
    if operands.is_empty() && !ask.piped {
        return Some(failed(format!("Missing filename (\"{name} --help\" for help)\n"), 1));
    }

    let script = match ask.tty {
        true => format!("printf '{PAGER_START}'; cat \"$@\"; s=$?; printf '{PAGER_END}'; exit $s"),
        false => "cat \"$@\"".into(),
    };
    Some(ProgramAction::Runs(compile(&script).expect("a constant script"), operands))
}

fn open(launch: &mut Launch<'_, '_>, keys: Keys) -> ProgramAction {
    let Launch { name: program, ask, files, cluster, requests } = launch;
    let (operands, commands) = files_and_commands(ask, keys);
    let (Some(file), Some(terminal)) = (operands.first(), ask.process.terminal) else {
        return failed(format!("{program}: specify a file to open in the editor\n"), 1);
    };
    if operands.len() > 1 {
        return failed(format!("{program}: the editor opens one file at a time\n"), 1);
    }

    let path = join(&ask.process.cwd, file);
    let text = match load(files, &path, file) {
        Ok(text) => text,
        Err(error) => return failed(format!("{program}: {error}\n"), 1),
    };

    let path = match &files.root {
        Some(root) => format!("{}:{path}", root.hostname),
        None => path,
    };
    let name_in_home = path.strip_prefix(HOME).and_then(|rest| rest.strip_prefix('/'));
    let name = name_in_home.unwrap_or(&path).into();

    let session = terminal as usize;
    let vim = keys == Keys::Vim;
    let waits = vim || name_in_home.is_none() || !ask.last || ask.process.parent != 0;
    let rc_file = if vim { ".vimrc" } else { ".nanorc" };
    let rc_name = match &files.root {
        Some(root) => format!("{}:{HOME}/{rc_file}", root.hostname),
        None => rc_file.into(),
    };
    let request = EditRequest { session, name, text, vim, waits, rc_name, commands };
    requests.edits.push((ask.id, request));

    if waits {
        cluster.workstation_mut().print(session, &format!("{file} is open in the editor.\n"));
        return ProgramAction::Waits;
    }
    failed(format!("{file} is open in the editor. Your next command will see the changes.\n"), 0)
}

/// Splits an editor's arguments into files and the commands of `+` and Vim's `-c`.
fn files_and_commands(ask: &Ask<'_>, keys: Keys) -> (Vec<Str>, Vec<String>) {
    let mut files = Vec::new();
    let mut commands = Vec::new();
    let mut args = ask.words[1..].iter();
    while let Some(arg) = args.next() {
        match arg.strip_prefix('+') {
            Some("") => commands.push("$".into()),
            Some(command) => commands.push(command.into()),
            None if arg == "-c" && keys == Keys::Vim => commands.extend(args.next().cloned()),
            None if arg.starts_with('-') => {}
            None => files.push(arg.into()),
        }
    }
    (files, commands)
}

fn operands(ask: &Ask<'_>) -> Vec<Str> {
    ask.words[1..].iter().filter(|word| !word.starts_with(['-', '+'])).map(Str::from).collect()
}

/// Returns the text to edit, which is empty for a new file. Errors call the file `operand`.
fn load(files: &Files<'_>, path: &str, operand: &str) -> Result<String, String> {
    match files.load(path) {
        Ok(text) => Ok(text.to_string()),
        Err(MISSING | WITHHELD) => match files.refuses(path) {
            None => Ok(String::new()),
            Some(reason) => Err(format!("can't create {operand}: {reason}")),
        },
        Err(reason) => Err(format!("{operand}: {reason}")),
    }
}
