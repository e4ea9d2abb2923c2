//! The number of Pods with each status, updated one changed Pod at a time.

use base::BTreeMap;
use diagnosis::verdict::{PodCounts, PodState};
use i18n::t;
use protocol::{Count, StatusIcon};

use crate::status::is_failing;

/// The maximum number of statuses in a summary.
const STATUSES_MAX: usize = 5;

/// A Pod's state, and the text of kubectl's STATUS column.
#[derive(Clone, PartialEq)]
pub struct Status {
    pub state: PodState,
    pub word: String,
}

/// The number of Pods with each status.
#[derive(Clone, Default)]
pub struct StatusCounts {
    /// The counts by state alone.
    pub pods: PodCounts,
    by_status: BTreeMap<(StatusIcon, String), u32>,
}

impl StatusCounts {
    /// Moves a Pod from the count of its old status to that of its new one.
    pub fn change(&mut self, old: Option<&Status>, new: Option<&Status>) {
        if old == new {
            return;
        }

        if let Some(Status { state, word }) = old {
            self.pods.remove(*state);
            let status = (state.icon(), word.clone());
            match self.by_status.get_mut(&status) {
                Some(number) if *number > 1 => *number -= 1,
                _ => {
                    self.by_status.remove(&status);
                }
            }
        }
        if let Some(Status { state, word }) = new {
            self.pods.add(*state);
            *self.by_status.entry((state.icon(), word.clone())).or_default() += 1;
        }
    }

    /// Returns the sum of both counts.
    pub fn merged(&self, other: &StatusCounts) -> StatusCounts {
        let mut sum = self.clone();
        sum.pods += other.pods;
        for (status, number) in &other.by_status {
            *sum.by_status.entry(status.clone()).or_default() += number;
        }
        sum
    }

    /// Returns the counts for a summary: failures, then the most frequent statuses.
    pub fn summary(&self) -> Vec<Count> {
        let count = |((mark, word), number): (&(StatusIcon, String), &u32)| Count {
            mark: *mark,
            word: match (mark, word.as_str()) {
                (StatusIcon::NotReady, "Running") => t!("object-status-not-ready").into(),
                _ => word.clone(),
            },
            number: *number,
        };

        let mut counts: Vec<Count> = self.by_status.iter().map(count).collect();
        base::sort::by_key(&mut counts, |count| {
            (!is_failing(count.mark), std::cmp::Reverse(count.number))
        });
        counts.truncate(STATUSES_MAX);
        counts
    }
}
