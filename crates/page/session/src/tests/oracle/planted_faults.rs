//! Shows that the oracle can fail, by corrupting what a true page shows.

use std::rc::Rc;

use base::Duration;
use cluster::Command;
use protocol::{Answer, Op, StatusIcon, View, ViewFrame};

use super::START_UP;
use super::generator::Generator;
use super::judge::State;
use super::live_page::{LivePage, Shown};

const BAD_IMAGE: &str = "kubectl set image deployment/web app=ngnix:1.27";

/// A page with the diagram of the Deployment `web`, which has two replicas.
struct Sample(LivePage);

impl Sample {
    fn new() -> Sample {
        let mut page = LivePage::open(Generator::new(0).scenario(), &[View::Deployment]);
        page.focus("deployment/default/web", |_| true);
        page.skip(START_UP);
        Sample(page)
    }

    fn after(mut self, line: &str) -> Sample {
        self.0.run.cluster_mut().command(Command::Terminal(line.into()));
        self.0.skip(Duration::secs(20));
        self
    }

    fn errors(&self, shown: &Shown) -> Vec<String> {
        let state = State { api: &self.0.api, cluster: self.0.run.cluster(), shown };
        state.judge().into_iter().filter_map(|statement| statement.result.err()).collect()
    }

    /// Checks that the page is true, and that the oracle objects to a corrupted copy.
    #[track_caller]
    fn check(&self, corrupt: impl FnOnce(&mut Shown), expected: &str) {
        assert_eq!(self.errors(&self.0.shown), [""; 0]);

        let mut shown = self.0.shown.clone();
        corrupt(&mut shown);
        let errors = self.errors(&shown);
        assert!(errors.iter().any(|error| error.contains(expected)), "{errors:#?}");
    }
}

fn summary(shown: &mut Shown) -> &mut Answer {
    Rc::make_mut(&mut shown.boards.get_mut(&View::Deployment).unwrap().answer)
}

#[test]
fn finds_a_wrong_count() {
    let miscount =
        |shown: &mut Shown| summary(shown).text = summary(shown).text.replace(" 2 ", " 3 ");
    Sample::new().check(miscount, "is 3, but should be 2");
}

#[test]
fn finds_a_stale_summary() {
    let mut sample = Sample::new();
    let earlier = summary(&mut sample.0.shown).clone();

    let sample = sample.after("kubectl scale deployment web --replicas=1");
    sample.check(|shown| *summary(shown) = earlier, "is 2, but should be 1");
}

#[test]
fn finds_a_problem_with_the_wrong_subject() {
    let blame_client = |shown: &mut Shown| {
        let mut problems = shown.problems.problems.iter_mut();
        let problem = problems.find(|problem| problem.key == "deployment/default/web").unwrap();
        problem.key = "deployment/default/client".into();
        problem.object = "Deployment client".into();
    };
    Sample::new().after(BAD_IMAGE).check(blame_client, "neither it nor its Pods");
}

#[test]
fn finds_reassurance_over_a_problem() {
    let reassure = |shown: &mut Shown| summary(shown).mark = StatusIcon::Ready;
    Sample::new().after(BAD_IMAGE).check(reassure, "Problems lists deployment/default/web");
}

#[test]
fn finds_a_missing_problem() {
    let forget = |shown: &mut Shown| shown.problems = Default::default();
    Sample::new().after(BAD_IMAGE).check(forget, "and not ready");
}

#[test]
fn finds_a_problem_that_is_missing_beside_another() {
    let forget = |shown: &mut Shown| {
        shown.problems.problems.retain(|problem| problem.key != "service/default/web")
    };
    let sample = Sample::new().after("kubectl set selector service web app=other").after(BAD_IMAGE);
    sample.check(forget, "service/default/web selects no Pod");
}

#[test]
fn finds_a_summary_without_a_rule() {
    let replace =
        |shown: &mut Shown| summary(shown).text = i18n::t!("notice-no-next-decision").into();
    Sample::new().check(replace, "has no rule");
}

#[test]
fn finds_a_wrong_badge() {
    let turn_green = |shown: &mut Shown| {
        let board = shown.boards.get_mut(&View::Deployment).unwrap();
        let mut pods = board.items().filter(|item| item.key.starts_with("pod/"));
        let mut pod = (**pods.find(|pod| pod.state.mark == StatusIcon::CrashLoop).unwrap()).clone();
        drop(pods);
        pod.state.mark = StatusIcon::Ready;

        let (view, ops) = (View::Deployment, vec![Op::Upsert(Box::new(pod))]);
        board.apply(&ViewFrame { view, reset: None, answer: None, grid: None, choices: None, ops });
    };
    Sample::new().after(BAD_IMAGE).check(turn_green, "ready is false");
}
