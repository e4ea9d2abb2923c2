//! Shows the commands of a link in the terminal. They have already run in its replay, so they are only text here.

use std::rc::Rc;

use protocol::{FollowCommand, ReplayedCommand, ReplayedEntry};

use super::entry::Entry;
use super::screen::TerminalScreen;

impl TerminalScreen {
    /// Puts a transcript before the commands that were entered while its link opened on `branch`.
    pub(super) fn add_replayed(&mut self, transcript: Vec<ReplayedEntry>, branch: u32) {
        let open = self.open;
        let mut entries: Vec<Rc<Entry>> = Vec::new();

        for replayed in transcript {
            let entry = match replayed {
                ReplayedEntry::Command(command) => Entry::replayed(command, branch),
                ReplayedEntry::Note(text) => Entry::note(text),
            };

            // In one tab, Ctrl-C and the next line would reach only some of the running commands.
            if entry.is_detached && entries.iter().any(|earlier| earlier.is_detached) {
                self.add_tab();
                self.push(entry);
            } else {
                entries.push(Rc::new(entry));
            }
        }

        self.open = open;
        Rc::make_mut(&mut self.tabs[open]).entries.splice(0..0, entries);
    }
}

impl Entry {
    /// Returns a line that says something about the commands around it.
    pub(super) fn note(text: String) -> Entry {
        Entry { line: text, echo: true, is_note: true, code: Some(0), ..Entry::default() }
    }

    fn replayed(command: ReplayedCommand, branch: u32) -> Entry {
        let mut entry = Entry {
            line: command.line,
            echo: command.is_echo,
            code: command.code.or(Some(0)),
            is_detached: command.code.is_none() && !command.is_echo,
            follow: command.change.map(|number| FollowCommand::Change(Some(number))),
            when: Some((branch, command.at)),
            ..Entry::default()
        };
        entry.print(&command.text, &command.mentions);
        entry.drop_old_lines();

        // The sender's `clear` hides nothing from the reader.
        Entry { has_cleared: false, ..entry }
    }
}

#[cfg(test)]
mod tests {
    use protocol::{AttachedCommand, Reads};

    use super::*;
    use crate::page::terminal::entry::transcript;
    use crate::page::terminal::screen::{TerminalAction, TerminalActivity};

    fn command(line: &str, text: &str, code: Option<i32>) -> ReplayedEntry {
        let (line, text) = (line.into(), text.into());
        ReplayedEntry::Command(ReplayedCommand { line, text, code, ..ReplayedCommand::default() })
    }

    fn transcripts(screen: &TerminalScreen) -> Vec<String> {
        screen.tabs.iter().map(|tab| transcript(&tab.entries)).collect()
    }

    #[test]
    fn a_transcript_precedes_an_early_command_and_survives_a_reload() {
        let mut screen = TerminalScreen::default();
        screen.act(TerminalAction::Run { id: 1, line: "mine".into() }, (0, 0));
        let note = ReplayedEntry::Note("Theirs".into());
        screen.add_replayed(vec![note, command("no", "error\n", Some(1))], 0);

        let mut reloaded = TerminalScreen::default();
        reloaded.restore(&screen.save());
        for screen in [screen, reloaded] {
            assert_eq!(transcripts(&screen), ["# Theirs\n$ no\nerror\n$ mine\n"]);
            assert!(screen.tab().entries[0].is_note && screen.tab().entries[1].has_failed());
            assert_eq!(screen.unanswered_lines(false), ["mine"]);
        }
    }

    #[test]
    fn running_commands_continue_in_a_tab_each() {
        let mut screen = TerminalScreen::default();
        screen.add_replayed(vec![command("ssh", "# ", None), command("watch", "a\n", None)], 0);

        let attached = |id, line: &str, reads| AttachedCommand {
            id,
            line: line.into(),
            text: "again".into(),
            reads,
            is_background: false,
        };
        screen.attach_all(vec![
            attached(7, "ssh", Some(Reads::Commands)),
            attached(8, "watch", None),
        ]);
        assert_eq!(transcripts(&screen), ["$ ssh\n# \n", "$ watch\na\n"]);
        assert_eq!(screen.tab().activity(), TerminalActivity::Reading(7));
    }
}
