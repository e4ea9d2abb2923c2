//! Timeline markers for each branch: user actions, faults and lesson steps.

use apiserver::ledger::WriteRecord;
use cluster::Command as Input;
use history::BranchId;
use i18n::t;
use protocol::{Branch, Message, Milestone, Sort, TimeMessage};

use crate::actions::describe;
use crate::branch::BranchState;
use crate::feed::micros;
use crate::run::Run;

/// Maximum characters in a timeline label.
const SHORT_MAX: usize = 32;
/// Maximum number of markers per branch. The most recent are kept.
const MILESTONES_MAX: usize = 200;

impl Run {
    /// Returns the message that lists all branches with their timeline markers.
    pub(crate) fn branches(&self) -> Message {
        // The other of two futures has no fixed end yet.
        let running = self.beside.futures().map(|futures| futures.other.branch);
        let listed = self.past.branches().filter(|(id, _)| Some(*id) != running);
        let branches = listed.filter_map(|(id, branch)| {
            Some(Branch {
                id: id.0,
                name: match branch.name().as_str() {
                    "" => t!("branch-name-original").into(),
                    name => name.into(),
                },
                from: branch.from().map(|(of, at)| (of.0, micros(at))),
                end: micros(self.end_of(id)?),
                milestones: milestones(self, id)?,
            })
        });

        let undone = self.undone.last().and_then(|left| self.branch_state(*left));
        let undo = [last_action(&self.branch_state), undone.and_then(last_action)];
        let runs = self.past.live().0;
        Message::Time(TimeMessage::Branches { runs, all: branches.collect(), undo })
    }
}

/// Returns the label of a branch's last action.
fn last_action(branch_state: &BranchState) -> Option<String> {
    branch_state.actions.last().map(|action| short(&action.text()))
}

/// Returns a branch's timeline markers, oldest first.
fn milestones(run: &Run, of: BranchId) -> Option<Vec<Milestone>> {
    let branch_state = run.branch_state(of)?;
    let actions = branch_state.actions.iter().map(|action| action.milestone());
    let actions = actions.map(|long| Milestone { text: short(&long.text), ..long });
    let planned = run.newest(of).unwrap_or(run.live()).config().timeline.iter();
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
    let mut last = None;
    branch_state.lessons.iter().filter_map(move |(_, session)| {
        let new = last.replace(session.at()) != Some(session.at());
        let text = t!("milestone-lesson-step", number = session.at() + 1);
        new.then(|| Milestone { at: micros(session.opened()), text, sort: Sort::Step })
    })
}

/// Shortens `text` to a timeline label, cutting at a word boundary.
pub fn short(text: &str) -> String {
    let text = text.trim().trim_end_matches('.');
    let text = text.strip_prefix("kubectl ").map_or(text, without_leading_namespace);
    if text.chars().count() <= SHORT_MAX {
        return text.to_owned();
    }
    let cut: String = text.chars().take(SHORT_MAX).collect();
    cut.rsplit_once(' ').map_or(cut.as_str(), |(whole, _)| whole).to_owned()
}

/// Drops a namespace flag from the start of kubectl's arguments, so that the verb comes first.
fn without_leading_namespace(arguments: &str) -> &str {
    match arguments.split_once(' ') {
        Some(("-n" | "--namespace", rest)) => rest.split_once(' ').map_or(arguments, |it| it.1),
        Some((flag, rest)) if flag.starts_with("-n") || flag.starts_with("--namespace=") => rest,
        _ => arguments,
    }
}

/// Returns whether a write is background activity: a Lease, Node or Event update.
pub fn is_routine(write: &WriteRecord) -> bool {
    matches!(write.kind.kind, "Lease" | "Node" | "Event")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_long_text_is_cut_between_two_words() {
        assert_eq!(short("kubectl scale deployment web --replicas=4"), "scale deployment web");
        assert_eq!(short("node-2 lost power."), "node-2 lost power");
        assert_eq!(short("ä".repeat(80).as_str()).chars().count(), SHORT_MAX);
    }

    #[test]
    fn a_kubectl_label_starts_with_the_verb() {
        for flag in ["-n shop", "-nshop", "--namespace shop", "--namespace=shop"] {
            assert_eq!(short(&format!("kubectl {flag} delete svc db")), "delete svc db");
        }
    }
}
