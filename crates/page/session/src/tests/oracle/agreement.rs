//! Checks that diagrams agree with each other and with Problems.

use diagram::Board;
use protocol::model::application::{CallStatus, MapItem, WireKind};
use protocol::{ClusterProblem, Kind, Model, StatusIcon, View, object_of};

use super::claim::{Check, ensure};
use super::judge::State;
use super::messages::Text;
use super::rules::shop;

type BoardCheck = fn(State<'_>, View, &Board) -> Check;

/// The checks of each diagram of objects, by name.
pub const CHECKS: &[(&str, BoardCheck)] = &[
    ("the summary is the problem", summary_is_problem),
    ("a card with a problem is marked", cards_are_marked),
    ("a failing call isn't all clear", failing_calls_are_listed),
    ("a namespace counts only listed problems", namespaces_count_listed_problems),
    ("Pods and nodes have the Cluster diagram's icons", icons_agree),
    ("a working arrow has an endpoint", arrows_have_endpoints),
    ("Pods by status", status_counts),
    ("the strip has the cluster's requests", shop::strip),
    ("the shop's nodes have the power of their machines", shop::power),
    ("the shop's lines are where requests go", shop::lines),
];

/// Returns whether the problem is that of an object, or shows in it.
fn involves(problem: &ClusterProblem, key: &str) -> bool {
    problem.key == key || problem.evidence.as_deref() == Some(key)
}

fn summary_is_problem(state: State<'_>, view: View, board: &Board) -> Check {
    let drawn = board.items().filter(|item| item.model != Model::DeletedPod);
    let keys: Vec<&str> =
        drawn.map(|item| object_of(&item.key)).chain(board.focus.as_deref()).collect();
    let mut problems = state.shown.problems.problems.iter();
    let problem = problems
        .find(|problem| view == View::Cluster || keys.iter().any(|key| involves(problem, key)));

    let Some(problem) = problem else { return Ok(()) };
    let is_calm =
        matches!(board.answer.mark, StatusIcon::Ready | StatusIcon::Succeeded | StatusIcon::Plain);
    let title = Text::parse(&problem.title).english;
    ensure(!is_calm, format_args!("Problems lists {}: {title}", problem.key))
}

fn cards_are_marked(state: State<'_>, _: View, board: &Board) -> Check {
    for item in board.items() {
        let Model::Application(MapItem::Card(card)) = &item.model else { continue };
        let mut problems = state.shown.problems.problems.iter();
        if let Some(problem) = problems.find(|problem| problem.key == item.key) {
            let title = Text::parse(&problem.title).english;
            ensure(card.problem.is_some(), format_args!("Problems lists {}: {title}", item.key))?;
        }
    }
    Ok(())
}

fn failing_calls_are_listed(state: State<'_>, _: View, board: &Board) -> Check {
    for item in board.items() {
        let Model::Application(MapItem::Card(card)) = &item.model else { continue };
        if let Some(call) = card.calls.iter().find(|call| call.status.is_failing()) {
            let is_listed = !state.shown.problems.is_all_clear();
            ensure(is_listed, format_args!("{} to {} is {:?}", item.key, call.to, call.status))?;
        }
    }
    Ok(())
}

fn namespaces_count_listed_problems(state: State<'_>, _: View, board: &Board) -> Check {
    let total = state.shown.problems.total;
    for item in board.items() {
        if let Model::Application(MapItem::Namespace { failing, .. }) = item.model {
            ensure(failing <= total, format_args!("{} has {failing} of {total}", item.key))?;
        }
    }
    Ok(())
}

fn icons_agree(state: State<'_>, _: View, board: &Board) -> Check {
    let Some(cluster) = state.shown.boards.get(&View::Cluster) else { return Ok(()) };
    for item in board.items().filter(|item| matches!(item.kind, Kind::Pod | Kind::Node)) {
        let Some(other) = cluster.item(&item.key) else { continue };
        let (here, there) = (item.state.mark, other.state.mark);
        let is_same = (here == StatusIcon::Ready) == (there == StatusIcon::Ready);
        ensure(
            is_same || here == StatusIcon::Plain || there == StatusIcon::Plain,
            format_args!("{} is {here:?} here, and {there:?} there", item.key),
        )?;
    }
    Ok(())
}

fn arrows_have_endpoints(state: State<'_>, _: View, board: &Board) -> Check {
    for item in board.items() {
        let wires = match &item.model {
            Model::Application(MapItem::Namespace { wires, .. }) => wires,
            Model::NamespaceContents(contents) => &contents.wires,
            Model::Route(route) if route.fails_at.is_none() => {
                // A rule that only redirects has a plain badge, and claims nothing about its Service.
                let rule = item.parent.as_ref().and_then(|key| board.item(key));
                let is_plain = rule.is_some_and(|rule| {
                    rule.state.mark == StatusIcon::Plain && !rule.edges.iter().any(|it| it.live)
                });
                let has_none = route.endpoints.is_some_and(|(ready, _)| ready == 0);
                ensure(
                    !has_none || is_plain,
                    format_args!("the route {} has no ready endpoint", item.key),
                )?;
                continue;
            }
            _ => continue,
        };

        let requests = wires.iter().flatten().filter(|wire| {
            matches!(wire.kind, WireKind::Request | WireKind::Backend)
                && wire.status == CallStatus::Ok
                && wire.to.starts_with("service/")
        });
        for wire in requests {
            let service = state.api.get(&wire.to);
            let works = service.is_some_and(|service| state.api.ready_endpoints(service) > 0);
            ensure(works, format_args!("{} has no ready endpoint for {}", wire.to, wire.from))?;
        }
    }
    Ok(())
}

/// The Cluster diagram counts the Pods as `kubectl get pods -A` lists them.
fn status_counts(state: State<'_>, view: View, board: &Board) -> Check {
    if view != View::Cluster {
        return Ok(());
    }
    let counts = &board.answer.counts;
    for count in counts.iter().filter(|count| Text::parse(&count.word).messages.is_empty()) {
        let is_counted = |pod: &&super::api_objects::ApiObject| {
            pod.status() == count.word && (count.mark == StatusIcon::Ready) == pod.is_ready()
        };

        // Pods with one status can have different icons, and the rarest counts are left out.
        let number = state.api.all("pod").filter(is_counted).count();
        let is_true = match count.mark {
            StatusIcon::Ready => count.number as usize == number,
            _ => count.number as usize <= number,
        };
        ensure(
            is_true,
            format_args!("{number} Pods are {}, and not {}", count.word, count.number),
        )?;
    }
    Ok(())
}
