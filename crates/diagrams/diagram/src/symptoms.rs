//! Hides the causes of faults, for exams and lesson steps in which the learner has to find them.
//!
//! A symptom is what `kubectl get` or a client would report, such as Pending or 503. A cause is
//! what Orrery concludes by comparing objects. Layouts that word a cause check
//! `Board::hides_causes`.

use std::rc::Rc;

use i18n::t;
use protocol::model::application::{CallStatus, MapItem, ProblemSource, Role};
use protocol::model::daemonset::Exclusion;
use protocol::model::ingress::Hop;
use protocol::model::inside::scheduler;
use protocol::model::labels::Label;
use protocol::{Fit, Item, Kind, Model, Op, State, StatusIcon, View, ViewFrame};

use crate::board::Board;

/// Returns whether a diagram's very shape points at causes: it draws a component's decision, the
/// hop at which a request failed, or the verdicts of selectors or policies. [`symptoms_only`] can
/// only remove the words from such a diagram.
pub fn explains_faults(view: View) -> bool {
    view.is_inside() || matches!(view, View::Labels | View::NetworkPolicies)
}

/// Returns a copy of `board` that shows what is failing, but neither why nor how to fix it.
pub fn symptoms_only(view: View, board: &Board) -> Board {
    // The Service diagram draws a Pod that its selector doesn't match only to explain the fault.
    let is_clue = |item: &Item| {
        view == View::Service
            && matches!(item.kind, Kind::Pod | Kind::More)
            && item.parent.is_none()
    };
    let changes = board.items().filter_map(|item| {
        let parent = item.parent.as_deref().and_then(|key| board.item(key));
        if is_clue(item) || parent.is_some_and(|parent| is_clue(parent)) {
            return Some(Op::Remove(item.key.clone()));
        }

        let concealed = without_cause(view, Item::clone(item));
        (concealed != **item).then(|| Op::Upsert(Box::new(concealed)))
    });
    let ops = changes.collect();

    let mut board = board.clone();
    board.apply(&ViewFrame { view, reset: None, answer: None, grid: None, choices: None, ops });
    board.hides_causes = true;
    let answer = Rc::make_mut(&mut board.answer);
    answer.mark = StatusIcon::Plain;
    answer.text.clear();
    answer.why.clear();
    answer.help.clear();
    board
}

fn without_cause(view: View, mut item: Item) -> Item {
    let state_before = item.state.clone();

    // These tooltips explain each stage of a decision.
    if view.is_inside() {
        item.facts.clear();
    }
    conceal_model(&mut item);
    conceal_status(item.kind, &mut item.state);
    for tag in item.tags.iter_mut().filter(|tag| tag.fit == Fit::Differs) {
        tag.fit = Fit::Plain;
    }

    if item.state != state_before {
        item.spoken = format!("{} {}", item.name, item.state.word);
    }
    item
}

/// Removes the cause from a status, in any diagram.
fn conceal_status(kind: Kind, state: &mut State) {
    use StatusIcon::{CrashLoop, Failed, NotReady, Off, Pending};
    if matches!(state.mark, CrashLoop | Failed | NotReady | Off | Pending) {
        state.note.clear();
    }

    match (kind, state.mark) {
        (Kind::Claim, Failed | Pending) if state.word != "Lost" => {
            state.mark = Pending;
            state.word = "Pending".into();
        }
        (Kind::Volume, Failed) => state.word.clear(),
        // Kubernetes reports no failure for these kinds, so the word is always a diagnosis.
        (Kind::Ingress | Kind::ConfigMap | Kind::Secret, Failed)
        | (Kind::Service, Failed | Off) => {
            state.word = t!("workload-label-cause-hidden").into();
        }
        _ => {}
    }
}

/// Removes the causes from an item's model, and from the facts that repeat them in tooltips.
fn conceal_model(item: &mut Item) {
    let mark = item.state.mark;
    let no_status = State { mark: StatusIcon::Plain, ..State::default() };

    match &mut item.model {
        Model::ConfigReference(_) if mark == StatusIcon::NotReady => item.state = no_status,
        Model::ConfigReference(_) if mark == StatusIcon::Failed => {
            item.state = no_status;
            item.edges.clear();
        }
        Model::Service(service) => {
            for port in &mut service.ports {
                port.is_wrong = false;
            }
        }
        // The status may name a port that the Pods don't listen on.
        Model::ClusterService(_) | Model::Tile(_)
            if item.kind == Kind::Service && mark == StatusIcon::NotReady =>
        {
            item.state.word = t!("workload-label-cause-hidden").into();
        }
        Model::Backend(backend) => {
            backend.mismatch.clear();
            backend.is_closed = false;
            backend.has_left = false;
            item.state.note.clear();
        }
        Model::StorageChain(chain) if chain.left_behind.is_some() => {
            // An unbroken bar would say that the data is still there.
            chain.data_span = None;
            chain.left_behind = None;
            item.facts.clear();
        }
        Model::Label(label @ Label::Mistaken) => *label = Label::Differs,
        Model::Route(route) => route.fails_at = route.fails_at.and(Some(Hop::Service)),
        Model::DaemonNode(node) => {
            node.exclusion = node.exclusion.as_ref().map(|_| Exclusion::Hidden);
            node.labels.clear();
            item.handles.clear();
            item.state.note.clear();
        }
        Model::Grant(grant) if grant.access.is_none() => {
            item.facts.retain(|fact| fact.value != grant.verbs);
            grant.verbs.clear();
            item.state = no_status;
        }
        Model::Connection(connection) => {
            // The note and the handle name the policy that decides the connection.
            item.state.note.clear();
            item.handles.clear();
            connection.rules = Default::default();
            for check in &mut connection.checks {
                item.facts.retain(|fact| fact.value != check.reason);
                check.reason.clear();
            }
        }
        Model::PodResources(pod) => {
            if let Some((_, shortfall)) = &mut pod.shortage {
                item.facts.retain(|fact| fact.value != *shortfall);
                shortfall.clear();
            }
        }
        Model::Scheduler(part) => match &mut **part {
            scheduler::Part::Cycle(cycle) => cycle.filters.iter_mut().for_each(String::clear),
            scheduler::Part::Lane(lane) if mark == StatusIcon::Failed => {
                lane.load = None;
                item.state.word = t!("workload-label-cause-hidden").into();
            }
            scheduler::Part::Lane(_) => {}
        },
        Model::Application(MapItem::Chip)
            if matches!(mark, StatusIcon::Failed | StatusIcon::Off) =>
        {
            item.state = no_status
        }
        Model::Application(MapItem::Card(card)) => {
            let is_workload = card.role == Role::Workload;
            if let Some(problem) = &mut card.problem
                && (!is_workload
                    || matches!(problem.source, ProblemSource::Service | ProblemSource::Call))
            {
                let cause =
                    std::mem::replace(&mut problem.text, t!("workload-label-cause-hidden").into());
                if item.state.word == cause {
                    item.state.word.clone_from(&problem.text);
                }
                item.state.note.clear();
            }
            if card.problem.is_some() || card.calls.iter().any(|call| call.status != CallStatus::Ok)
            {
                item.facts.clear();
            }
        }
        _ => {}
    }
}
