//! Marks the cards and Services of the map with the problems that Problems lists, and with no
//! others.

use base::BTreeSet;
use diagnosis::problems::{Problem, Symptom};
use i18n::t;
use protocol::model::application::{CardProblem, ProblemSource, Role};
use protocol::{Item, Kind, StatusIcon};

use super::graph::Node;
use crate::diagrams::bounded::has_problem;
use crate::item::state;
use crate::problems::{Involvement, ProblemIndex, target_key};

/// Gives each card its problem. Call this while the Services are the only children of the cards.
pub fn apply(problems: &ProblemIndex, nodes: &mut [Node]) {
    let mut drawn: BTreeSet<protocol::Key> = BTreeSet::new();
    if !problems.all().is_empty() {
        let items = nodes.iter().flat_map(|node| node.children.iter().chain([&node.item]));
        drawn.extend(items.map(|item| item.key.clone()));
    }

    for node in nodes.iter_mut().filter(|node| node.card.role != Role::Missing) {
        let mut service_problem = None;
        for service in node.children.iter_mut().filter(|child| child.kind == Kind::Service) {
            service_problem = mark_service(problems, service).or(service_problem);
        }

        // A problem that has no card, such as a node's, shows on the cards that it affects.
        let involved = problems.of(&node.item.key).map(|(how, rank)| (how, &problems.all()[rank]));
        let (own, callee_problems): (Vec<_>, Vec<_>) = involved.partition(|(how, problem)| {
            *how == Involvement::Target || !drawn.contains(&target_key(&problem.target))
        });
        let own = own.into_iter().min_by_key(|(how, _)| *how).map(|(_, problem)| problem);
        if own.is_none() && callee_problems.is_empty() {
            calm(&mut node.item);
        }

        node.card.problem = own.map(|problem| card_problem(node, problem)).or(service_problem);
        if node.card.problem.is_none() && !callee_problems.is_empty() && node.failing_calls > 0 {
            let failing = node.failing_calls;
            let total = node.card.calls.len();
            let text = t!("map-calls-failing", failing, total);
            node.card.problem = Some(CardProblem { text, source: ProblemSource::Callee });
        }
    }
}

/// Marks a Service that is part of a card. Returns its problem, if it has one of its own.
fn mark_service(problems: &ProblemIndex, service: &mut Item) -> Option<CardProblem> {
    let Some((how, rank)) = problems.of(&service.key).min() else {
        calm(service);
        return None;
    };
    if how != Involvement::Target {
        return None;
    }

    if !has_problem(service.state.mark) {
        service.state = state(StatusIcon::Failed, problems.all()[rank].title.as_str());
    }
    Some(CardProblem { text: service.state.word.clone(), source: ProblemSource::Service })
}

/// Words a card's problem. An exam shows a workload's problem only if its source is `Object`, so
/// that is reserved for what kubectl reports too.
fn card_problem(node: &mut Node, problem: &Problem) -> CardProblem {
    let status = &mut node.item.state;
    if node.card.role != Role::Workload && !has_problem(status.mark) {
        *status = state(StatusIcon::Failed, problem.title.as_str());
    }

    // Pods that aren't ready are often the effect of a call that fails.
    let is_call = matches!(
        problem.symptom,
        Symptom::CallDenied | Symptom::CallToMissingService | Symptom::CallToWrongPort
    );
    let is_effect = is_call && status.mark == StatusIcon::NotReady;
    if status.mark == StatusIcon::Terminating || has_problem(status.mark) && !is_effect {
        return CardProblem { text: status.word.clone(), source: ProblemSource::Object };
    }

    let title = &problem.title;
    let text = match problem.symptom {
        // Between two crashes, kubectl prints Running.
        Symptom::Crash => t!("map-restarting").into(),
        Symptom::StuckDeleting => title.clone(),
        _ if problem.is_of_pod() => t!("map-pod-problem", title),
        _ => title.clone(),
    };
    CardProblem { text, source: ProblemSource::Call }
}

/// Takes the alarm out of a status that may only need time, or that a lesson withholds.
fn calm(item: &mut Item) {
    if has_problem(item.state.mark) {
        item.state.mark = StatusIcon::Creating;
    }
}
