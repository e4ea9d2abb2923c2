//! Timeline markers for each branch: user actions, faults and lesson steps.

use cluster::Command as Input;
use history::BranchId;
use i18n::t;
use protocol::{Branch, Message, Milestone, Sort, TimeMessage};

use super::{BranchState, Run};
use crate::observe::actions::{describe, short};
use crate::observe::feed::micros;

/// Maximum number of markers per branch. The most recent are kept.
const MILESTONES_MAX: usize = 200;

/// Returns the message that lists all branches with their timeline markers.
pub(super) fn branches(run: &Run) -> Message {
    // The other of two futures has no fixed end yet.
    let running = run.beside.futures().map(|futures| futures.other.branch);
    let listed = run.past.branches().filter(|(id, _)| Some(*id) != running);
    let branches = listed.filter_map(|(id, branch)| {
        Some(Branch {
            id: id.0,
            name: match branch.name().as_str() {
                "" => t!("branch-name-original").into(),
                name => name.into(),
            },
            from: branch.from().map(|(parent, at)| (parent.0, micros(at))),
            end: micros(run.end_of(id)?),
            milestones: milestones(run, id)?,
        })
    });

    let undone = run.undone.last().and_then(|id| run.branch_state(*id));
    let undo = [last_action(&run.branch_state), undone.and_then(last_action)];
    let runs = run.past.live().0;
    Message::Time(TimeMessage::Branches { runs, all: branches.collect(), undo })
}

/// Returns the label of a branch's last action.
fn last_action(branch_state: &BranchState) -> Option<String> {
    branch_state.actions.last().map(|action| short(&action.text()))
}

/// Returns a branch's timeline markers, oldest first.
fn milestones(run: &Run, id: BranchId) -> Option<Vec<Milestone>> {
    let branch_state = run.branch_state(id)?;
    let actions = branch_state.actions.iter().map(|action| action.milestone());
    let actions = actions.map(|milestone| Milestone { text: short(&milestone.text), ..milestone });

    // An unloaded branch has no cluster, but all branches have the same scenario.
    let planned = run.newest(id).unwrap_or(run.live()).config().timeline.iter();
    let faults =
        planned.filter(|entry| matches!(entry.command, Input::Fault(_))).map(|entry| Milestone {
            at: micros(entry.at),
            text: short(&describe(&entry.command)),
            sort: Sort::Fault,
        });

    let mut all: Vec<Milestone> = actions.chain(faults).chain(steps(branch_state)).collect();
    base::sort::by_key(&mut all, |milestone| milestone.at);
    all.drain(..all.len().saturating_sub(MILESTONES_MAX));
    Some(all)
}

/// Returns a marker for the start of each lesson step.
fn steps(branch_state: &BranchState) -> impl Iterator<Item = Milestone> {
    let mut last_step = None;
    branch_state.lessons.iter().filter_map(move |(_, session)| {
        if last_step.replace(session.at()) == Some(session.at()) {
            return None;
        }
        let text = t!("milestone-lesson-step", number = session.at() + 1);
        Some(Milestone { at: micros(session.opened()), text, sort: Sort::Step })
    })
}
