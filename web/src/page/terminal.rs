//! The terminal's state. Applies commands and their output to it, and decides when it opens.

mod attach;
pub mod entry;
mod persist;
mod replayed;
pub mod screen;

use std::rc::Rc;

use i18n::t;
use protocol::{FollowCommand, Micros, TerminalMessage};

use super::notice_action::NoticeAction;
use super::{Activity, Applied, Arrangement, Notice, Page, Screen, Tab};
use entry::{one_line, transcript};
use screen::TerminalAction;

impl Page {
    /// Returns whether the terminal begins with the welcome.
    pub fn shows_welcome(&self) -> bool {
        self.run.has_welcome && self.activity == Activity::Playground
    }

    /// Returns whether the playground's run, such as that of a link, is still on its way.
    pub fn is_playground_opening(&self) -> bool {
        !self.run.has_diagram && self.activity == Activity::Playground
    }

    pub(super) fn apply_terminal(&mut self, action: TerminalAction) {
        if self.terminal.open == 0
            && matches!(action, TerminalAction::Clear | TerminalAction::Close(0))
        {
            self.run.has_welcome = false;
        }
        if let TerminalAction::Run { id, .. } = action {
            self.run.submission = None;
            self.present.first_improvised.get_or_insert(id);
            // Opening the terminal would move or cover the diagram that the command changes.
            if self.shows(Tab::Diagram) && !self.shows(Tab::Terminal) {
                self.layout.background_command = Some(id);
            } else {
                self.reveal(Tab::Terminal);
            }
        }

        let shown = self.shown();
        Rc::make_mut(&mut self.terminal).act(action, shown);
        self.limit_output();
    }

    pub(super) fn terminal_changed(&mut self, message: TerminalMessage) {
        if let TerminalMessage::Edit { name, text, program } = message {
            self.edit(&name, &text);
            self.editor.draft.program = program;
            self.present.shows_editor = self.screen() == Screen::Present;
            return;
        }

        // A visit has the transcript of its grading, and an earlier release's run has its own output.
        let has_output = self.visit.is_some() || self.run.has_legacy_output;
        if has_output && matches!(message, TerminalMessage::Replayed(_)) {
            return;
        }

        let opens_pager = matches!(message, TerminalMessage::Page { .. });
        let attaches = matches!(&message, TerminalMessage::Attached(commands)
            if commands.iter().any(|command| !command.is_background));
        let shown = self.shown();
        Rc::make_mut(&mut self.terminal).receive(message, shown);
        self.limit_output();

        // Like Vim, the pager takes the whole column.
        if opens_pager && self.arrangement() == Arrangement::Columns {
            self.open_tab(Tab::Terminal);
        }

        // Only the terminal can stop a command that is still running.
        if attaches && self.screen() == Screen::Play && !self.editor_replaces_terminal() {
            self.reveal(Tab::Terminal);
        }

        let Some(id) = self.layout.background_command else { return };
        if opens_pager || self.needs_terminal(id) {
            self.layout.background_command = None;
            self.reveal(Tab::Terminal);
        }
    }

    /// Lists what the editor has applied in the terminal, which makes it the last command.
    pub(super) fn echo_apply(&mut self, applied: &Applied) {
        // Other results are about a lesson file, or about a manifest that was rejected whole.
        if applied.lines.iter().all(|line| line.key.is_none()) {
            return;
        }

        let file = self.editor.files.file.as_ref().filter(|file| file.folder.is_none());
        let path = protocol::shell_word(file.map_or("-", |file| &file.path));
        let (branch, now) = self.shown();
        let message = TerminalMessage::Echo { line: format!("kubectl apply -f {path}") };
        Rc::make_mut(&mut self.terminal).receive(message, (branch, now.max(self.run.edited_at)));
    }

    fn limit_output(&mut self) {
        self.offer_old_output();
        Rc::make_mut(&mut self.terminal).drop_old_lines();
    }

    /// Offers the output as a file, the first time that a run has more than it can keep. The
    /// question holds a copy, so the user can go on working before answering.
    fn offer_old_output(&mut self) {
        if self.run.has_offered_output || !self.allowed().saving || !self.terminal.is_full() {
            return;
        }

        let text: String = self.terminal.tabs.iter().map(|tab| transcript(&tab.entries)).collect();
        let question = Notice::of(t!("web-notice-output-full"));
        self.toasts.warn(question.with(NoticeAction::SaveOutput(text.into())));
        self.run.has_offered_output = true;
    }

    /// Returns whether the user would miss a command's result while the terminal stays closed.
    fn needs_terminal(&self, command_id: u32) -> bool {
        let entry = self.terminal.tab().entries.iter().rfind(|entry| entry.id == command_id);
        entry.is_some_and(|entry| {
            let has_failed = entry.has_failed();
            // The diagram shows what an example's command created.
            if self.is_adding_example() {
                return has_failed;
            }
            has_failed || one_line(entry).is_none()
        })
    }

    /// Records a change to the cluster, for the Follow button of the command or the editor.
    pub(super) fn cluster_changed(&mut self, command_id: Option<u32>, number: u32, at: Micros) {
        self.run.submission = None;
        match command_id {
            Some(id) => {
                self.offer_follow(id, FollowCommand::Change(Some(number)));
                let (branch, _) = self.shown();
                Rc::make_mut(&mut self.terminal).correct_time(id, (branch, at));
            }
            None => {
                self.run.edited = Some(number);
                self.run.edited_at = at;
            }
        }
    }

    pub(super) fn offer_follow(&mut self, command_id: u32, target: FollowCommand) {
        Rc::make_mut(&mut self.terminal).set_follow_target(command_id, target);
    }
}

#[cfg(test)]
mod tests {
    use protocol::View;

    use super::*;
    use crate::page::{Column, DiagramAreaAction, LayoutAction, ToastAction};
    use crate::places::terminal::shown_command;

    /// Runs a command that prints `text` and exits with `code`, or else waits for input.
    fn run(page: &mut Page, text: &str, code: Option<i32>) {
        page.apply_terminal(TerminalAction::Run { id: 1, line: "kubectl".into() });
        print(page, text, code);
    }

    /// Continues the output of the latest command.
    fn print(page: &mut Page, text: &str, code: Option<i32>) {
        page.terminal_changed(TerminalMessage::Printed {
            id: 1,
            text: text.into(),
            mentions: Vec::new(),
            fresh: false,
            reads: code.is_none().then_some(protocol::Reads::Commands),
            code,
        });
    }

    fn with_expanded_diagram() -> Page {
        let mut page = Page::default();
        page.apply_layout(LayoutAction::Expand(Some(Column::Diagram)));
        page
    }

    fn opens_terminal(text: &str, code: Option<i32>) -> bool {
        let mut page = with_expanded_diagram();
        run(&mut page, text, code);
        page.shows(Tab::Terminal)
    }

    /// Checks that `fill` prompts once, and that the download includes the discarded output.
    #[track_caller]
    fn check_offer(fill: impl Fn(&mut Page)) {
        let mut page = Page::default();
        run(&mut page, "oldest\n", None);
        assert_eq!(page.toasts.warnings, []);

        // Neither an earlier nor a later warning takes the question's place.
        let others = ["Earlier.", "Later."].map(Notice::unsaved);
        page.toasts.show(others[0].clone());
        fill(&mut page);
        page.toasts.show(others[1].clone());
        for other in others {
            page.toasts.apply(ToastAction::DismissWarning(other));
        }

        assert!(!page.terminal.save().contains("oldest"));
        let button = page.toasts.warnings.remove(0).button;
        assert!(matches!(button, Some(NoticeAction::SaveOutput(text)) if text.contains("oldest")));

        fill(&mut page);
        assert_eq!(page.toasts.warnings, []);
    }

    #[test]
    fn output_that_is_too_large_to_save_is_offered_as_a_file() {
        check_offer(|page| run(page, &format!("{:99}\n", "row").repeat(2_100), Some(0)));
    }

    #[test]
    fn a_running_command_offers_its_lines_before_they_scroll_away() {
        check_offer(|page| print(page, &"row\n".repeat(6_000), None));
    }

    #[test]
    fn commands_are_offered_as_a_file_before_they_leave_the_scrollback() {
        check_offer(|page| {
            // A running command would stay.
            print(page, "", Some(0));
            for _ in 0..250 {
                run(page, "", Some(0));
            }
        });
    }

    #[test]
    fn an_unanswered_offer_outlasts_its_run() {
        let mut page = Page::default();
        page.open_run(None, None);
        for line in ["first\n", "second\n"] {
            run(&mut page, &line.repeat(6_000), Some(0));
            page.open_run(None, None);
        }

        // Answering one leaves the other, although they have the same wording.
        page.toasts.apply(ToastAction::DismissWarning(page.toasts.warnings[1].clone()));
        let output = format!("$ kubectl\n{}", "first\n".repeat(6_000));
        let buttons: Vec<_> = page.toasts.warnings.into_iter().map(|offer| offer.button).collect();
        assert_eq!(buttons, [Some(NoticeAction::SaveEarlierOutput(output.into()))]);
    }

    #[test]
    fn an_undone_command_is_no_longer_the_last() {
        let mut page = Page::default();
        run(&mut page, "scaled\n", Some(0));
        page.cluster_changed(Some(1), 1, 500);
        assert!(shown_command(&page).is_some());

        let (name, milestones) = Default::default();
        let undone = protocol::Branch { id: 1, name, from: Some((0, 499)), end: 500, milestones };
        Rc::make_mut(&mut page.run.time.track).set(1, vec![undone]);
        assert_eq!(shown_command(&page), None);
    }

    #[test]
    fn the_editors_apply_is_the_last_command() {
        let mut page = Page::default();
        run(&mut page, "scaled\n", Some(0));

        let line =
            protocol::AppliedLine { text: "created".into(), key: Some("pod/default/a".into()) };
        page.receive(protocol::Message::Applied { lines: vec![line], problems: Vec::new() });
        let entry = shown_command(&page).unwrap();
        assert_eq!((entry.line.as_str(), entry.echo), ("kubectl apply -f -", true));
    }

    #[test]
    fn more_work_removes_the_submission_code() {
        let submitted = || {
            let mut page = Page::default();
            page.run.submission = Some("handin:".into());
            page
        };
        let (mut typed, mut applied) = (submitted(), submitted());
        run(&mut typed, "", Some(0));
        applied.cluster_changed(None, 1, 500);
        assert_eq!([typed.run.submission, applied.run.submission], [None, None]);
    }

    #[test]
    fn a_short_result_leaves_the_terminal_closed() {
        assert!(!opens_terminal("deployment.apps/web scaled\n", Some(0)));
        assert!(!opens_terminal("Warning: deprecated\npod/web deleted\n", Some(0)));
    }

    #[test]
    fn an_error_long_output_a_table_or_a_prompt_opens_the_terminal() {
        assert!(opens_terminal("error: no such Pod\n", Some(1)));
        assert!(opens_terminal("a\nb\nc\n", Some(0)));
        assert!(opens_terminal("NAME   READY\nweb    1/1\n", Some(0)));
        assert!(opens_terminal("/ # ", None));
    }

    #[test]
    fn adding_an_example_keeps_its_diagram_in_view() {
        let mut page = Page { view: View::Ingress, ..with_expanded_diagram() };
        page.apply_terminal(TerminalAction::Run { id: 1, line: "kubectl apply".into() });
        page.apply_diagram_area(DiagramAreaAction::FocusExample(
            View::Ingress,
            "ingress/shop/store".into(),
        ));
        run(&mut page, "a created\nb created\nc created\n", Some(0));
        page.show_new_workloads();

        assert_eq!(page.view, View::Ingress);
        assert!(!page.shows(Tab::Terminal));
    }
}
