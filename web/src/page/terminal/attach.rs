//! Gives the commands that the worker finds running a place in the terminal, as after a reload.

use std::rc::Rc;

use i18n::t;
use protocol::AttachedCommand;

use super::entry::{Entry, INTERRUPTED};
use super::screen::TerminalScreen;

/// The index of a tab, and of an entry in it.
type EntryIndex = (usize, usize);

impl TerminalScreen {
    /// Continues each command in its earlier entry, or in a new one. A detached entry that is left
    /// over says that its command has ended.
    pub(super) fn attach_all(&mut self, commands: Vec<AttachedCommand>) {
        let mut attached = Vec::new();
        for command in commands {
            // The previous run's commands may have had the same IDs.
            self.unanswered.retain(|entry| entry.id != command.id);

            if let Some((tab, at)) = self.earlier_entry(&command, &attached) {
                let entry = Rc::make_mut(&mut Rc::make_mut(&mut self.tabs[tab]).entries[at]);
                entry.attach(&command);
            } else {
                // In one tab, Ctrl-C and the next line would reach only some of the commands.
                if !command.is_background
                    && self.tab().entries.iter().any(|entry| entry.code.is_none())
                {
                    self.add_tab();
                }
                let mut entry = Entry { line: command.line.clone(), ..Entry::default() };
                entry.attach(&command);
                self.push(entry);
            }
            attached.push(command.id);
        }

        for tab in &mut self.tabs {
            while let Some(at) = tab.entries.iter().position(|entry| entry.is_detached) {
                Rc::make_mut(&mut Rc::make_mut(tab).entries[at]).end_detached();
            }
        }
    }

    /// Finds the entry that showed a command before. Those with an ID in `taken` show another.
    fn earlier_entry(&self, command: &AttachedCommand, taken: &[u32]) -> Option<EntryIndex> {
        let mut candidates: Vec<(EntryIndex, &Entry)> = Vec::new();
        for (tab_index, tab) in self.tabs.iter().enumerate() {
            for (at, entry) in tab.entries.iter().enumerate() {
                let is_free = entry.code.is_some() && !entry.echo && !taken.contains(&entry.id);
                if is_free && entry.line == command.line {
                    candidates.push(((tab_index, at), entry));
                }
            }
        }
        let time = |(_, entry): &&(EntryIndex, &Entry)| entry.when.map(|(_, time)| time);

        // The commands arrive oldest first, so equal lines in two tabs each keep their own.
        let waiting =
            candidates.iter().filter(|(_, entry)| entry.is_detached || entry.was_unanswered);

        // A job's command line has exited, and leaving a branch interrupts its commands.
        let ended = candidates
            .iter()
            .filter(|(_, entry)| command.is_background || entry.code == Some(INTERRUPTED));
        waiting.min_by_key(time).or_else(|| ended.max_by_key(time)).map(|(position, _)| *position)
    }
}

impl Entry {
    fn attach(&mut self, command: &AttachedCommand) {
        // The entry may be from another branch, but the command runs on this one.
        if self.code == Some(INTERRUPTED) {
            self.when = None;
        }
        self.id = command.id;
        self.reads = command.reads;
        self.code = command.is_background.then_some(0);
        self.is_detached = false;
        self.was_unanswered = false;

        // Even without output, this marks the command as one that has responded.
        let text = if self.blocks.is_empty() { command.text.as_str() } else { "" };
        self.print(text, &[]);
    }

    /// Returns whether the output's last line is unfinished, as a prompt is.
    pub fn is_mid_line(&self) -> bool {
        self.pieces().last().is_some_and(|piece| !piece.text.ends_with('\n'))
    }

    fn end_detached(&mut self) {
        self.is_detached = false;
        let separator = if self.is_mid_line() { "\n" } else { "" };
        self.print(&format!("{separator}{}\n", t!("web-terminal-ended")), &[]);
    }
}

#[cfg(test)]
mod tests {
    use protocol::{Reads, TerminalMessage};

    use super::*;
    use crate::page::terminal::entry::transcript;
    use crate::page::terminal::screen::{TerminalAction, TerminalActivity};

    fn run(screen: &mut TerminalScreen, id: u32, line: &str, output: Option<&str>) {
        screen.act(TerminalAction::Run { id, line: line.into() }, (0, id.into()));
        if let Some(text) = output {
            print(screen, id, text);
        }
    }

    fn print(screen: &mut TerminalScreen, id: u32, text: &str) {
        let (text, mentions) = (text.into(), Vec::new());
        let message =
            TerminalMessage::Printed { id, text, mentions, fresh: false, reads: None, code: None };
        screen.receive(message, (0, 0));
    }

    /// Reloads twice, because a page saves its terminal again while the run replays.
    fn reloaded(screen: &TerminalScreen) -> TerminalScreen {
        let [mut first, mut second] = [TerminalScreen::default(), TerminalScreen::default()];
        first.restore(&screen.save());
        second.restore(&first.save());
        second
    }

    fn command(id: u32, line: &str) -> AttachedCommand {
        let text = "replayed\n".into();
        AttachedCommand { id, line: line.into(), text, reads: None, is_background: false }
    }

    fn transcripts(screen: &TerminalScreen) -> Vec<String> {
        screen.tabs.iter().map(|tab| transcript(&tab.entries)).collect()
    }

    #[test]
    fn equal_commands_continue_in_their_own_tabs() {
        let mut screen = TerminalScreen::default();
        screen.act(TerminalAction::Add, (0, 0));
        run(&mut screen, 1, "loop", Some("a1\n"));
        screen.act(TerminalAction::Open(0), (0, 0));
        run(&mut screen, 2, "loop", Some("b1\n"));

        let mut screen = reloaded(&screen);
        screen.attach_all(vec![command(7, "loop"), command(8, "loop")]);
        print(&mut screen, 7, "a2\n");
        print(&mut screen, 8, "b2\n");
        assert_eq!(transcripts(&screen), ["$ loop\nb1\nb2\n", "$ loop\na1\na2\n"]);
    }

    #[test]
    fn a_silent_command_that_runs_is_not_offered_again() {
        for is_offer_first in [true, false] {
            let mut screen = TerminalScreen::default();
            run(&mut screen, 1, "sleep 9", None);
            let mut screen = reloaded(&screen);

            let offer = || TerminalAction::Offer(vec!["sleep 9".into()]);
            if is_offer_first {
                screen.act(offer(), (0, 0));
            }
            screen.attach_all(vec![command(7, "sleep 9")]);
            screen.act(offer(), (0, 0));

            assert_eq!(
                (screen.tab().entries.len(), screen.tab().activity()),
                (1, TerminalActivity::Running)
            );
            assert_eq!(screen.unanswered_lines(false), [""; 0]);
        }
    }

    #[test]
    fn a_links_command_gets_an_entry_with_its_replayed_output() {
        let mut screen = TerminalScreen::default();
        let shell = AttachedCommand { reads: Some(Reads::Commands), ..command(7, "ssh") };
        screen.attach_all(vec![shell]);
        assert_eq!(transcripts(&screen), ["$ ssh\nreplayed\n"]);
        assert_eq!(screen.tab().activity(), TerminalActivity::Reading(7));
    }

    #[test]
    fn a_links_commands_each_get_a_tab() {
        let mut screen = TerminalScreen::default();
        let job = AttachedCommand { is_background: true, ..command(9, "job &") };
        screen.attach_all(vec![command(7, "loop"), command(8, "watch"), job]);
        assert_eq!(
            transcripts(&screen),
            ["$ loop\nreplayed\n", "$ watch\nreplayed\n$ job &\nreplayed\n"]
        );
    }

    #[test]
    fn a_job_prints_below_the_line_that_started_it() {
        let mut screen = TerminalScreen::default();
        screen.restore(&"$:job &|p:[1] 5\n|$:ls|".replace('|', "\u{1e}").replace(':', "\u{1f}"));
        screen.attach_all(vec![AttachedCommand { is_background: true, ..command(7, "job &") }]);
        print(&mut screen, 7, "late\n");
        assert_eq!(transcripts(&screen), ["$ job &\n[1] 5\nlate\n$ ls\n"]);
        assert_eq!(screen.tab().activity(), TerminalActivity::Idle);
    }

    #[test]
    fn a_command_that_no_longer_runs_says_so_once() {
        let mut screen = TerminalScreen::default();
        run(&mut screen, 1, "ssh", Some("# "));
        let mut crashed = screen.clone();
        crashed.detach_all();

        for mut screen in [reloaded(&screen), crashed] {
            for _ in 0..2 {
                screen.attach_all(Vec::new());
                assert_eq!(
                    transcripts(&screen),
                    [format!("$ ssh\n# \n{}\n", t!("web-terminal-ended"))]
                );
                screen = reloaded(&screen);
            }
        }
    }
}
