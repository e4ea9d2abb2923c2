//! The terminal's state: its tabs, and the commands in each.

use std::rc::Rc;

use protocol::{Completion, FollowCommand, Micros, Reads, TerminalMessage, View};

use super::entry::{CLEAR_SCREEN, Entry, INTERRUPTED};
use crate::platform::deferred;

/// The maximum number of commands per tab.
pub(super) const COMMANDS_MAX: usize = 200;
/// How many commands a full tab discards at once. Each removal makes the browser restyle all the others.
const COMMANDS_DROPPED: usize = 50;

/// A branch ID and a simulated time on it.
pub type When = (u32, Micros);

/// A terminal tab.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct TerminalTab {
    /// The number on the tab. Numbers aren't reused.
    pub number: u32,
    /// The commands and their output, oldest first.
    pub entries: Vec<Rc<Entry>>,
    /// The number of commands discarded from the start. It gives each entry a stable position.
    pub dropped: usize,
}

/// The worker's response to a tab completion request.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Choices {
    /// The request's ID.
    pub id: u32,
    /// The byte offset from which a completion replaces the input.
    pub from: usize,
    /// The candidates.
    pub all: Vec<Completion>,
}

/// The state of all terminal tabs.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct TerminalScreen {
    /// The tabs. There is always at least one.
    pub tabs: Vec<Rc<TerminalTab>>,
    /// The index of the open tab.
    pub open: usize,
    /// The kubectl context and namespace shown in the prompt.
    pub place: (String, String),
    /// The latest tab completions.
    pub choices: Rc<Choices>,
    /// Whether restored output still waits for [`TerminalScreen::interpret_restored`].
    pub(super) may_have_raw_output: bool,
    tabs_made: u32,
    /// The commands that had no response when the cluster was replaced. One that was entered while
    /// the new cluster started runs there, and is shown again with its first output.
    pub(super) unanswered: Vec<Rc<Entry>>,
    /// The commands that were interrupted when their tab closed. One that goes on is shown again.
    closed: Vec<Rc<Entry>>,
}

impl Default for TerminalScreen {
    fn default() -> TerminalScreen {
        let first = TerminalTab { number: 1, ..TerminalTab::default() };
        TerminalScreen {
            tabs: vec![Rc::new(first)],
            open: 0,
            place: Default::default(),
            choices: Rc::default(),
            may_have_raw_output: false,
            tabs_made: 1,
            unanswered: Vec::new(),
            closed: Vec::new(),
        }
    }
}

/// A user action that changes the terminal.
#[derive(Clone, Debug)]
pub enum TerminalAction {
    /// Adds a command that was sent to the worker.
    Run {
        /// The command's ID.
        id: u32,
        /// The command's text.
        line: String,
    },
    /// Adds the commands that a student ran, with their output.
    Transcript(Vec<protocol::TranscriptEntry>),
    /// Offers to run the commands that had no response when the page closed.
    Offer(Vec<String>),
    /// Clears the open tab.
    Clear,
    /// Opens a new tab. The second one splits the terminal.
    Add,
    /// Switches to the tab at this index.
    Open(usize),
    /// Closes the tab at this index, unless it's the only one.
    Close(usize),
}

/// What the latest command of a tab is doing.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum TerminalActivity {
    /// It has exited, or there is none.
    Idle,
    /// It's running.
    Running,
    /// The command with this ID takes further commands.
    Reading(u32),
    /// The command with this ID waits for the user's answer.
    Asking(u32),
    /// Ctrl-C has ended it.
    Interrupted,
}

impl TerminalTab {
    /// Returns what the latest command is doing. One that waits for input counts as the latest.
    pub fn activity(&self) -> TerminalActivity {
        let latest = self.entries.iter().rfind(|entry| !entry.echo);
        match (self.reader(), latest.map(|entry| entry.code)) {
            (Some((id, Reads::Commands)), _) => TerminalActivity::Reading(id),
            (Some((id, _)), _) => TerminalActivity::Asking(id),
            (None, Some(None)) => TerminalActivity::Running,
            (None, Some(Some(INTERRUPTED))) => TerminalActivity::Interrupted,
            (None, _) => TerminalActivity::Idle,
        }
    }

    /// Returns the ID of the command that is waiting for input.
    pub fn reading_command(&self) -> Option<u32> {
        self.reader().map(|(id, _)| id)
    }

    /// Returns whether the next line must not be displayed.
    pub fn hides_input(&self) -> bool {
        matches!(self.reader(), Some((_, Reads::HiddenAnswer)))
    }

    /// Returns how many commands are out of view because a later one cleared the screen. They come
    /// back if that one is interrupted, as after `watch`.
    pub fn cleared_commands(&self) -> usize {
        let hides = |entry: &Rc<Entry>| entry.has_cleared && entry.code != Some(INTERRUPTED);
        self.entries.iter().rposition(hides).unwrap_or(0)
    }

    fn reader(&self) -> Option<(u32, Reads)> {
        self.entries.iter().rev().find_map(|entry| Some((entry.id, entry.reads?)))
    }
}

impl TerminalScreen {
    /// Returns the open tab.
    pub fn tab(&self) -> &Rc<TerminalTab> {
        &self.tabs[self.open]
    }

    /// Returns the indexes of the tabs on screen, in order. Tabs are shown in pairs.
    pub fn shown(&self) -> Vec<usize> {
        (0..self.tabs.len()).filter(|at| at / 2 == self.open / 2).collect()
    }

    /// Applies a message from the worker.
    pub fn receive(&mut self, message: TerminalMessage, now: When) {
        // These messages wait for the `scene` module, so the emulator can be in it too.
        deferred::SCENE.run(|| {
            self.interpret_restored();
            self.apply(message, now);
        });
    }

    fn apply(&mut self, message: TerminalMessage, now: When) {
        match message {
            TerminalMessage::Printed { id, text, mentions, fresh, reads, code } => {
                self.show_again(id, code.is_none());
                if let Some(entry) = self.entry_mut(id) {
                    if fresh {
                        entry.print(CLEAR_SCREEN, &[]);
                    }
                    entry.print(&text, &mentions);
                    entry.reads = reads;
                    // Background jobs can still print after the command has exited.
                    entry.code = code.or(entry.code);
                }
            }
            TerminalMessage::Replayed(transcript) => self.add_replayed(transcript, now.0),
            TerminalMessage::Attached(commands) => self.attach_all(commands),
            TerminalMessage::Prompt { context, namespace } => self.place = (context, namespace),
            TerminalMessage::Completions { id, from, choices } => {
                self.choices = Rc::new(Choices { id, from: from as usize, all: choices });
            }
            TerminalMessage::Echo { line } => {
                self.push(Entry {
                    line,
                    echo: true,
                    code: Some(0),
                    when: Some(now),
                    ..Entry::default()
                });
            }
            // Handled by the editor and the pager.
            TerminalMessage::Edit { .. } | TerminalMessage::Page { .. } => {}
        }
    }

    /// Brings back the entry of a command that has printed, if that was taken off the screen.
    fn show_again(&mut self, id: u32, is_running: bool) {
        if let Some(at) = self.unanswered.iter().position(|entry| entry.id == id) {
            let entry = Rc::unwrap_or_clone(self.unanswered.remove(at));
            self.push(Entry { when: None, ..entry });
        }
        if let Some(at) = self.closed.iter().position(|entry| entry.id == id) {
            let entry = Rc::unwrap_or_clone(self.closed.remove(at));
            if is_running {
                self.push(entry);
            }
        }
    }

    /// Sets the target of a command's Follow button. A refusal takes precedence over a change, and a
    /// change over a request.
    pub fn set_follow_target(&mut self, id: u32, target: FollowCommand) {
        let rank = |target: FollowCommand| match target {
            FollowCommand::Decision(decision) if decision.view == View::ApiServer => 3,
            FollowCommand::Change(_) => 2,
            FollowCommand::Request(_) => 1,
            _ => 0,
        };

        if let Some(entry) = self.entry_mut(id)
            && entry.follow.is_none_or(|old| rank(old) <= rank(target))
        {
            entry.follow = Some(target);
        }
    }

    /// Gives a command that has just started its branch and its exact time. In the past, it has started
    /// a new branch. And the page's clock lags behind, which would put it before the branch that undoes it.
    pub fn correct_time(&mut self, id: u32, exact: When) {
        if let Some(Entry { reads: None, when: Some(when), .. }) = self.entry_mut(id) {
            *when = exact;
        }
    }

    fn entry_mut(&mut self, id: u32) -> Option<&mut Entry> {
        self.tabs.iter_mut().find_map(|tab| {
            let at = tab.entries.iter().rposition(|entry| entry.id == id)?;
            Some(Rc::make_mut(&mut Rc::make_mut(tab).entries[at]))
        })
    }

    /// Applies a user action.
    pub fn act(&mut self, action: TerminalAction, now: When) {
        match action {
            TerminalAction::Run { id, line } => {
                let is_offer = |entry: &Rc<Entry>| entry.was_unanswered && entry.line == line;
                if let Some(at) = self.tab().entries.iter().position(is_offer) {
                    Rc::make_mut(&mut self.tabs[self.open]).entries.remove(at);
                }
                self.push(Entry { id, line, when: Some(now), ..Entry::default() })
            }
            TerminalAction::Offer(lines) => self.offer(lines),
            // Only panels that need that module send these two.
            TerminalAction::Transcript(transcript) => {
                deferred::SCENE.run(|| self.add_transcript(transcript));
            }
            TerminalAction::Clear => {
                deferred::SCENE.run(|| self.clear());
            }
            TerminalAction::Add => self.add_tab(),
            TerminalAction::Open(at) => self.open = at.min(self.tabs.len() - 1),
            TerminalAction::Close(at) => self.close_tab(at),
        }
    }

    fn close_tab(&mut self, at: usize) {
        if self.tabs.len() == 1 || at >= self.tabs.len() {
            return;
        }

        let tab = self.tabs.remove(at);
        self.closed.extend(tab.entries.iter().filter(|entry| entry.code.is_none()).cloned());
        self.open = if self.open > at { self.open - 1 } else { self.open.min(self.tabs.len() - 1) };
    }

    fn add_transcript(&mut self, transcript: Vec<protocol::TranscriptEntry>) {
        for recorded in transcript {
            let mut entry = Entry {
                line: format!("{}{}", recorded.source.mark(), recorded.command),
                code: Some(recorded.status),
                ..Entry::default()
            };
            entry.print(&recorded.output, &[]);
            // A student's `clear` hides nothing from the teacher.
            self.push(Entry { has_cleared: false, ..entry });
        }
    }

    pub(super) fn add_tab(&mut self) {
        self.tabs_made += 1;
        self.tabs.push(Rc::new(TerminalTab { number: self.tabs_made, ..TerminalTab::default() }));
        self.open = self.tabs.len() - 1;
    }

    fn clear(&mut self) {
        // A running command stays, so that the user can see it, answer it and stop it.
        let entries = &mut Rc::make_mut(&mut self.tabs[self.open]).entries;
        entries.retain(|entry| entry.code.is_none() || entry.reads.is_some());
        for entry in entries.iter_mut().map(Rc::make_mut) {
            if matches!(entry.reads, None | Some(Reads::Commands))
                && let Some(emulator) = &mut entry.emulator
            {
                let had_cleared = entry.has_cleared;
                let update = Rc::make_mut(emulator).clear_above_prompt();
                entry.update(update);
                // One running command must not hide another.
                entry.has_cleared = had_cleared;
            }
        }
    }

    /// Interprets the escape sequences in output that an earlier release saved.
    pub(super) fn interpret_restored(&mut self) {
        if std::mem::take(&mut self.may_have_raw_output) {
            for entry in self.tabs.iter_mut().flat_map(|tab| &mut Rc::make_mut(tab).entries) {
                Rc::make_mut(entry).interpret_raw_output();
            }
        }
    }

    /// Discards the oldest lines of each command that has too many.
    pub fn drop_old_lines(&mut self) {
        for tab in &mut self.tabs {
            while let Some(at) = tab.entries.iter().position(|entry| entry.is_too_long()) {
                Rc::make_mut(&mut Rc::make_mut(tab).entries[at]).drop_old_lines();
            }
        }
    }

    /// Detaches all commands, after the worker has been replaced.
    pub fn detach_all(&mut self) {
        self.closed.clear();
        for entry in self.tabs.iter_mut().flat_map(|tab| &mut Rc::make_mut(tab).entries) {
            let entry = Rc::make_mut(entry);
            entry.is_detached |= entry.code.is_none();
            entry.code = entry.code.or(Some(0));
            entry.id = 0;
            entry.reads = None;
            entry.follow = None;
            entry.when = None;
        }
    }

    /// Clears every tab, because its output describes a cluster that has been replaced.
    pub fn clear_all(&mut self) {
        self.closed.clear();
        let entries = self.tabs.iter_mut().flat_map(|tab| Rc::make_mut(tab).entries.drain(..));
        self.unanswered =
            entries.filter(|entry| entry.code.is_none() && entry.blocks.is_empty()).collect();
    }

    /// Returns the commands that may not have run. While a run opens, that includes those that were
    /// entered just before it replaced the previous one.
    pub fn unanswered_lines(&self, is_opening: bool) -> Vec<&str> {
        let hidden = if is_opening { &self.unanswered[..] } else { &[] };
        let entries = hidden.iter().chain(self.tabs.iter().flat_map(|tab| &tab.entries));
        entries.filter(|entry| entry.is_unanswered()).map(|entry| entry.line.as_str()).collect()
    }

    /// Adds a Run command button for each line, unless the terminal has one or runs that line.
    fn offer(&mut self, mut lines: Vec<String>) {
        for entry in self.tabs.iter().flat_map(|tab| &tab.entries) {
            if (entry.was_unanswered || entry.is_detached || entry.code.is_none())
                && let Some(at) = lines.iter().position(|line| *line == entry.line)
            {
                lines.remove(at);
            }
        }

        for line in lines {
            self.push(Entry { line, code: Some(0), was_unanswered: true, ..Entry::default() });
        }
    }

    /// Appends a command to the open tab.
    pub(super) fn push(&mut self, entry: Entry) {
        let tab = Rc::make_mut(&mut self.tabs[self.open]);
        tab.entries.push(Rc::new(entry));

        // A running command stays, however old it is.
        if tab.entries.len() > COMMANDS_MAX {
            let ended = tab.entries.extract_if(..COMMANDS_DROPPED, |entry| entry.code.is_some());
            tab.dropped += ended.count();
        }
    }
}

#[cfg(test)]
mod tests {
    use protocol::Mention;
    use protocol::output::{Link, Piece};

    use super::*;
    use crate::page::terminal::entry::{BLOCK_ROWS, BLOCKS_MAX, transcript};

    const START: When = (0, 0);

    fn printed(id: u32, text: &str, mentions: Vec<Mention>) -> TerminalMessage {
        let text = text.into();
        TerminalMessage::Printed { id, text, mentions, fresh: false, reads: None, code: None }
    }

    fn run(screen: &mut TerminalScreen, id: u32, line: &str) {
        screen.act(TerminalAction::Run { id, line: line.into() }, START);
    }

    #[test]
    fn a_transcript_reads_like_the_screen() {
        let mut screen = TerminalScreen::default();
        run(&mut screen, 1, "kubectl delete pod web-1");
        let key = "pod/default/web-1".into();
        let mention = Mention { start: 5, end: 10, key, field: String::new() };
        screen.receive(printed(1, "pod \"web-1\" deleted\n", vec![mention]), START);
        screen.receive(TerminalMessage::Echo { line: "kubectl get pods".into() }, START);
        let want = "$ kubectl delete pod web-1\npod \"web-1\" deleted\n# kubectl get pods\n";
        let entries = &screen.tab().entries;
        assert_eq!(transcript(entries), want);
        let link = Link { key: "pod/default/web-1".into(), field: String::new() };
        let name = Piece { link: Some(link.into()), ..Piece::plain("web-1") };
        assert!(entries[0].blocks[0].pieces.contains(&name));
    }

    #[test]
    fn a_command_entered_while_a_cluster_starts_shows_its_output() {
        let mut screen = TerminalScreen::default();
        run(&mut screen, 1, "sleep 60");
        run(&mut screen, 2, "kubectl get nodes -o name");
        screen.clear_all();
        assert_eq!(transcript(&screen.tab().entries), "");
        screen.receive(printed(2, "node/node-1\n", Vec::new()), START);
        let want = "$ kubectl get nodes -o name\nnode/node-1\n";
        assert_eq!(transcript(&screen.tab().entries), want);
    }

    #[test]
    fn a_question_stays_open_when_the_tab_is_cleared() {
        let mut screen = TerminalScreen::default();
        screen.push(Entry { id: 1, reads: Some(Reads::HiddenAnswer), ..Entry::default() });
        screen.act(TerminalAction::Clear, START);
        assert_eq!(
            (screen.tab().activity(), screen.tab().hides_input()),
            (TerminalActivity::Asking(1), true)
        );
    }

    #[test]
    fn a_shell_keeps_only_its_prompt_when_the_tab_is_cleared() {
        let mut screen = TerminalScreen::default();
        let mut shell =
            Entry { id: 1, line: "ssh".into(), reads: Some(Reads::Commands), ..Entry::default() };
        shell.print("/ # ls\nbin\n/ # ", &[]);
        screen.push(shell);

        screen.act(TerminalAction::Clear, START);
        assert_eq!(screen.tab().activity(), TerminalActivity::Reading(1));
        screen.receive(printed(1, "pwd\n/\n", vec![]), START);
        assert_eq!(transcript(&screen.tab().entries), "$ ssh\n/ # pwd\n/\n");
    }

    #[test]
    fn a_program_that_clears_the_screen_only_hides_other_commands() {
        let mut screen = TerminalScreen::default();
        run(&mut screen, 1, "ls");
        run(&mut screen, 2, "ssh");
        screen.receive(printed(2, &"old\n".repeat(300), vec![]), START);
        screen.receive(printed(2, "\x1b[H\x1b[Jnew\n", vec![]), START);
        assert_eq!(transcript(&screen.tab().entries), "$ ls\n$ ssh\nnew\n");
        assert_eq!(screen.tab().cleared_commands(), 1);
    }

    #[test]
    fn invalid_mention_keeps_the_text() {
        let mut screen = TerminalScreen::default();
        run(&mut screen, 1, "x");
        let mention = Mention { start: 1, end: 90, key: "pod/a/b".into(), field: String::new() };
        screen.receive(printed(1, "äöü\n", vec![mention]), START);
        assert_eq!(transcript(&screen.tab().entries), "$ x\näöü\n");
    }

    #[test]
    fn long_output_keeps_the_last_blocks() {
        let mut screen = TerminalScreen::default();
        run(&mut screen, 1, "seq");
        for _ in 0..60 {
            screen.receive(printed(1, &"row\n".repeat(BLOCK_ROWS + 1), vec![]), START);
            screen.drop_old_lines();
        }
        let entry = &screen.tab().entries[0];
        assert_eq!(entry.blocks.len(), BLOCKS_MAX);
        let rows: usize = entry.blocks.iter().map(|block| block.rows).sum();
        assert_eq!(entry.dropped + rows, 60 * (BLOCK_ROWS + 1));
        assert!(entry.blocks.iter().rev().skip(1).all(|block| block.rows == BLOCK_ROWS));
    }

    #[test]
    fn a_split_shows_two_different_tabs() {
        let mut screen = TerminalScreen::default();
        screen.act(TerminalAction::Add, START);
        assert_eq!(screen.shown(), [0, 1]);
        screen.act(TerminalAction::Open(0), START);
        assert_eq!((screen.open, screen.shown()), (0, vec![0, 1]));
        screen.act(TerminalAction::Close(0), START);
        assert_eq!((screen.tab().number, screen.shown()), (2, vec![0]));
    }

    #[test]
    fn a_command_keeps_its_position_when_older_ones_are_discarded() {
        let mut screen = TerminalScreen::default();
        for id in 0..COMMANDS_MAX as u32 + 7 {
            screen.push(Entry { id, code: Some(0), ..Entry::default() });
        }
        let tab = screen.tab();
        assert_eq!(tab.dropped, COMMANDS_DROPPED);
        assert!((tab.dropped..).zip(&tab.entries).all(|(at, entry)| at == entry.id as usize));
    }

    #[test]
    fn a_running_command_outlasts_the_scrollback_and_clear() {
        let mut screen = TerminalScreen::default();
        run(&mut screen, 1, "watch");
        screen.receive(printed(1, "old\n", vec![]), START);
        for _ in 0..COMMANDS_MAX {
            screen.push(Entry { code: Some(0), ..Entry::default() });
        }
        screen.act(TerminalAction::Clear, START);
        screen.receive(printed(1, "new\n", vec![]), START);
        assert_eq!(transcript(&screen.tab().entries), "$ watch\nnew\n");
    }

    #[test]
    fn a_command_that_survives_its_tab_is_shown_again() {
        let mut screen = TerminalScreen::default();
        run(&mut screen, 1, "ssh");
        run(&mut screen, 2, "sleep 9");
        screen.act(TerminalAction::Add, START);
        screen.act(TerminalAction::Close(0), START);

        let (text, mentions) = Default::default();
        let code = Some(INTERRUPTED);
        let ended =
            TerminalMessage::Printed { id: 2, text, mentions, fresh: false, reads: None, code };
        screen.receive(ended, START);
        screen.receive(printed(1, "^C\n", vec![]), START);
        assert_eq!(transcript(&screen.tab().entries), "$ ssh\n^C\n");
    }

    #[test]
    fn tabs_are_independent_and_the_last_stays_open() {
        let mut screen = TerminalScreen::default();
        run(&mut screen, 1, "a");
        screen.act(TerminalAction::Add, START);
        run(&mut screen, 2, "b");
        screen.receive(printed(1, "late\n", vec![]), START);
        assert_eq!(transcript(&screen.tabs[0].entries), "$ a\nlate\n");
        assert_eq!(transcript(&screen.tab().entries), "$ b\n");
        screen.act(TerminalAction::Close(0), START);
        screen.act(TerminalAction::Close(0), START);
        assert_eq!((screen.tabs.len(), screen.open, screen.tab().number), (1, 0, 2));
    }
}
