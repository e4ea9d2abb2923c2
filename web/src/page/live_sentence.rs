//! Decides whether the diagram's summary is the right sentence for a live scene's command.
//!
//! A deck's slides share one cluster, so a Pod that one slide breaks on purpose would otherwise be
//! the sentence of every later command that gets the Cluster diagram.

use protocol::{Micros, View};

use super::Page;

/// How much too early a problem's start can be, because objects' timestamps have whole seconds.
const TIMESTAMP_PRECISION: Micros = 1_000_000;

/// What the heading says about a command that has no text of its own.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum LiveSentence {
    /// The diagram's summary.
    Summary,
    /// That the command has failed with this exit code, which the summary doesn't explain.
    ExitCode(i32),
    /// Nothing, because the summary is about an earlier stage.
    Nothing,
}

impl Page {
    /// Returns the sentence for the last command. Outside a live scene, that is always the summary.
    pub fn live_sentence(&self) -> LiveSentence {
        if !self.is_scene_live() {
            return LiveSentence::Summary;
        }

        let is_left_over = self.summarizes_leftover_problem();
        let names_new_problem = self.board(self.view).answer.problem.is_some() && !is_left_over;
        let failed = self.terminal.tab().entries.last().filter(|entry| entry.has_failed());

        match failed.and_then(|entry| entry.code) {
            Some(code) if !names_new_problem => LiveSentence::ExitCode(code),
            _ if is_left_over => LiveSentence::Nothing,
            _ => LiveSentence::Summary,
        }
    }

    /// Returns whether the Cluster diagram's summary states a problem that began before the open
    /// stage, and whose objects that stage's output doesn't name.
    fn summarizes_leftover_problem(&self) -> bool {
        if self.view != View::Cluster {
            return false;
        }
        let Some(command) = self.stage_command() else { return false };
        let Some(stage) = self.open_stage() else { return false };

        let board = self.board(self.view);
        let Some(key) = &board.answer.problem else { return false };
        let mut problems = self.run.details.problems.problems.iter();
        let Some(problem) = problems.find(|problem| problem.key == *key) else { return false };

        let mut links = command.pieces().filter_map(|piece| piece.link.as_ref());
        let is_named =
            links.any(|link| link.key == *key || problem.evidence.as_ref() == Some(&link.key));
        !is_named && problem.since + TIMESTAMP_PRECISION <= stage.start
    }
}

#[cfg(test)]
mod tests {
    use std::rc::Rc;

    use protocol::{
        ClusterProblem, FIRST_OWN_SCENE, Mention, ProblemList, SceneAddress, SceneMessage,
        SceneOutline, StageCard, StageOutline, StatusIcon, StepOutline, TerminalMessage,
    };

    use super::*;
    use crate::page::terminal::screen::TerminalAction;

    const POD: &str = "pod/default/web";
    const SERVICE: &str = "service/default/web";
    const STAGE_START: Micros = 10_000_000;

    /// Opens a live scene whose command names one object and exits with `code`. The Pod has had a
    /// problem since the given time, if any.
    fn page(since: Option<Micros>, named: &str, code: i32) -> Page {
        let card = Some(StageCard::Output);
        let stages = vec![StageOutline { start: STAGE_START, card, ..Default::default() }];
        let steps = vec![StepOutline { stages, ..StepOutline::default() }];
        let scene = SceneOutline { steps, is_live: true, ..Default::default() };

        let mut page = Page::default();
        page.scene_changed(SceneMessage::Outline(vec![scene; FIRST_OWN_SCENE + 1]));
        page.open_run(None, Some(SceneAddress::start_of(FIRST_OWN_SCENE)));
        page.run.scene.advance(STAGE_START, true);
        page.scene_changed(SceneMessage::Ran { id: 7, line: "kubectl get all".into() });
        page.terminal_changed(TerminalMessage::Printed {
            id: 7,
            text: "web\n".into(),
            mentions: vec![Mention { start: 0, end: 3, key: named.into(), field: String::new() }],
            fresh: false,
            reads: None,
            code: Some(code),
        });
        page.view = View::Cluster;

        let Some(since) = since else { return page };
        let problems = vec![ClusterProblem {
            id: String::new(),
            mark: StatusIcon::Failed,
            title: String::new(),
            key: POD.into(),
            object: String::new(),
            evidence: None,
            since,
            cause: String::new(),
            impacts: Vec::new(),
            more_impacts: 0,
            view: View::Pod,
        }];
        page.run.details.set_problems(ProblemList { total: 1, problems, ..ProblemList::default() });

        let board = Rc::make_mut(page.run.diagram_area.boards.entry(View::Cluster).or_default());
        Rc::make_mut(&mut board.answer).problem = Some(POD.into());
        page
    }

    #[track_caller]
    fn check(since: Option<Micros>, named: &str, code: i32, want: LiveSentence) {
        assert_eq!(page(since, named, code).live_sentence(), want);
    }

    #[test]
    fn an_earlier_stages_problem_is_left_out() {
        check(Some(0), SERVICE, 0, LiveSentence::Nothing);
    }

    #[test]
    fn a_new_problem_is_the_sentence() {
        check(Some(STAGE_START), SERVICE, 0, LiveSentence::Summary);
        check(Some(STAGE_START), SERVICE, 1, LiveSentence::Summary);
    }

    #[test]
    fn a_problem_that_the_output_names_is_the_sentence() {
        check(Some(0), POD, 0, LiveSentence::Summary);
        check(Some(0), POD, 1, LiveSentence::Summary);
    }

    #[test]
    fn a_failure_beside_an_earlier_stages_problem_has_its_exit_code() {
        check(Some(0), SERVICE, 2, LiveSentence::ExitCode(2));
    }

    #[test]
    fn a_failure_replaces_the_summary_until_the_next_command() {
        let mut page = page(None, SERVICE, 1);
        assert_eq!(page.live_sentence(), LiveSentence::ExitCode(1));

        page.apply_terminal(TerminalAction::Run { id: 1, line: "kubectl get pods".into() });
        assert_eq!(page.live_sentence(), LiveSentence::Summary);
    }

    #[test]
    fn a_scene_that_isnt_live_keeps_its_summary() {
        let mut page = page(None, SERVICE, 1);
        Rc::make_mut(&mut page.present.lecture.scenes)[FIRST_OWN_SCENE].is_live = false;
        assert_eq!(page.live_sentence(), LiveSentence::Summary);
    }
}
