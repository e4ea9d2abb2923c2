//! Compares what the page shows in one state with the cluster.

use std::cell::RefCell;

use cluster::Cluster;
use diagram::Board;
use protocol::{ClusterProblem, Inspection, Model, StatusIcon, View};

use super::api_objects::Api;
use super::claim::{Check, Claim, ensure};
use super::items::{self, Drawn};
use super::live_page::Shown;
use super::messages::{Message, Text};
use super::{agreement, inspector, omissions, problems, rules};

/// One state of a cluster, and what the page shows of it.
#[derive(Clone, Copy)]
pub struct State<'a> {
    pub api: &'a Api,
    pub cluster: &'a Cluster,
    pub shown: &'a Shown,
}

/// One statement of the page, and whether it's true.
pub struct Statement {
    /// The diagram or panel.
    pub place: &'static str,
    /// The key of the object that it's about.
    pub about: Option<String>,
    /// The message ID, or the name of a check.
    pub id: String,
    pub english: String,
    pub result: Check,
}

impl<'a> State<'a> {
    /// Returns the summaries, the entries of Problems and the inspector's answer, each with its result,
    /// and whatever else is false.
    pub fn judge(self) -> Vec<Statement> {
        let mut statements = Vec::new();
        for (view, board) in &self.shown.boards {
            self.judge_diagram(*view, board, &mut statements);
        }

        for problem in &self.shown.problems.problems {
            statements.push(self.judge_problem(problem));
        }
        if self.shown.problems.is_all_clear() {
            statements.push(Statement {
                place: "Problems",
                about: None,
                id: "no problems".into(),
                english: "No problems".into(),
                result: problems::check_all_clear(self.api, self.cluster),
            });
        }

        for (name, check) in omissions::CHECKS {
            if let result @ Err(_) = check(self) {
                let (id, english) = (name.to_string(), "nothing about it".into());
                statements.push(Statement { place: "Problems", about: None, id, english, result });
            }
        }

        if let Some(inspection) = &self.shown.inspected {
            statements.push(self.judge_inspector(inspection));
        }
        statements
    }

    fn judge_diagram(self, view: View, board: &'a Board, statements: &mut Vec<Statement>) {
        let summary = Text::parse(&board.answer.text);
        if !summary.english.is_empty() || !board.is_empty() {
            statements.push(self.judge_summary(view, board, &summary));
        }

        // Any other second sentence is a cause, which has tests of its own.
        let second = Text::parse(&board.answer.why);
        if second.id().is_some_and(|id| id.starts_with("summary-")) {
            statements.push(self.judge_summary(view, board, &second));
        }

        // These diagrams show the past, or what one component knows.
        if view.is_inside() || view == View::PodTimeline {
            return;
        }
        for (name, check) in agreement::CHECKS {
            if let result @ Err(_) = check(self, view, board) {
                let (about, english) = (board.focus.clone(), summary.english.clone());
                let (place, id) = (view.row().name, name.to_string());
                statements.push(Statement { place, about, id, english, result });
            }
        }
        self.judge_items(view, board, statements);
    }

    fn judge_summary(self, view: View, board: &Board, text: &Text) -> Statement {
        let about = board.focus.as_deref();
        let result = match text.message() {
            Some(message) => self.claim(view, board, about, message).check(rules::summaries()),
            None => Err("the summary isn't exactly one message".into()),
        };
        Statement::of(view.row().name, about, text, result)
    }

    fn judge_items(self, view: View, board: &Board, statements: &mut Vec<Statement>) {
        // A suffix marks a part of an object, or an earlier object of the same name.
        for item in board.items().filter(|item| !item.key.contains('#')) {
            let mut report = |id: &str, result: Check| {
                if result.is_err() {
                    let word = Text::parse(&item.state.word).english;
                    let english = format!("{word} ({:?})", item.state.mark);
                    let (place, about) = (view.row().name, Some(item.key.clone()));
                    statements.push(Statement { place, about, id: id.into(), english, result });
                }
            };

            let Some(object) = self.api.get(&item.key) else {
                let kind = item.key.split('/').next();
                let is_object = api::KINDS.iter().any(|info| Some(info.singular) == kind);
                let looks_alive =
                    item.state.mark == StatusIcon::Ready && item.model != Model::DeletedPod;
                report("an object exists", ensure(!(looks_alive && is_object), "it doesn't exist"));
                continue;
            };
            let drawn = Drawn { api: self.api, cluster: self.cluster, item, object };
            report("name of an object", items::identity(&drawn));
            for (name, kinds, check) in items::CHECKS {
                if kinds.contains(&object.kind) {
                    report(name, check(&drawn));
                }
            }
        }
    }

    fn judge_problem(self, problem: &ClusterProblem) -> Statement {
        let (title, about) = (Text::parse(&problem.title), Some(problem.key.as_str()));
        let result = match title.message() {
            Some(message) => {
                self.claim(problem.view, &Board::default(), about, message).check(problems::TITLES)
            }
            None => problems::check_status(self.api, problem),
        };
        let result = result.and_then(|()| problems::check_subject(self.api, problem));
        Statement::of("Problems", about, &title, result)
    }

    fn judge_inspector(self, inspection: &Inspection) -> Statement {
        let (key, text) = (inspection.key.as_str(), Text::parse(&inspection.answer.text));
        let view = View::fitting(key).unwrap_or(View::Namespace);
        let result = inspector::check_icons(self, inspection).and_then(|()| {
            let Some(message) = text.message() else { return Ok(()) };
            inspector::check_message(&self.claim(view, &Board::default(), Some(key), message))
        });
        Statement::of("inspector", Some(key), &text, result)
    }

    fn claim<'b>(
        self,
        view: View,
        board: &'b Board,
        about: Option<&'b str>,
        message: &'b Message,
    ) -> Claim<'b>
    where
        'a: 'b,
    {
        let State { api, cluster, shown } = self;
        let decision = shown.decisions.get(&view).map(|decision| &**decision);
        let (problems, read) = (&shown.problems, RefCell::default());
        Claim { api, cluster, view, board, about, decision, problems, message, read }
    }
}

impl Statement {
    fn of(place: &'static str, about: Option<&str>, text: &Text, result: Check) -> Statement {
        let ids: Vec<&str> = text.messages.iter().map(|message| message.id.as_str()).collect();
        let english = text.english.clone();
        let id = if ids.is_empty() { english.clone() } else { ids.join(" + ") };
        Statement { place, about: about.map(str::to_owned), id, english, result }
    }
}
