//! Tells whether a live scene's summary is about something that an earlier stage left behind.
//!
//! A deck's slides share one cluster, so a Pod that one slide breaks on purpose would otherwise be
//! the sentence of every later command that gets the Cluster diagram.

use protocol::{Micros, View};

use super::Page;

/// How much too early a problem's start can be, because objects' timestamps have whole seconds.
const TIMESTAMP_PRECISION: Micros = 1_000_000;

impl Page {
    /// Returns whether the Cluster diagram's summary states a problem that began before the open
    /// stage of a live scene, and whose objects that stage's output doesn't name.
    pub fn summarizes_leftover_problem(&self) -> bool {
        if !self.is_scene_live() || self.view != View::Cluster {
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

    const POD: &str = "pod/default/web";
    const STAGE_START: Micros = 10_000_000;

    /// Opens a live scene whose output names one object, while the Pod has a problem.
    fn page(since: Micros, named: &str) -> Page {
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
            code: Some(0),
        });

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

        page.view = View::Cluster;
        let board = Rc::make_mut(page.run.diagram_area.boards.entry(View::Cluster).or_default());
        Rc::make_mut(&mut board.answer).problem = Some(POD.into());
        page
    }

    #[test]
    fn an_earlier_stages_problem_is_left_over() {
        assert!(page(0, "service/default/web").summarizes_leftover_problem());
    }

    #[test]
    fn a_new_problem_isnt_left_over() {
        assert!(!page(STAGE_START, "service/default/web").summarizes_leftover_problem());
    }

    #[test]
    fn a_problem_that_the_output_names_isnt_left_over() {
        assert!(!page(0, POD).summarizes_leftover_problem());
    }
}
