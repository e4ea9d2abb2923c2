//! How a follower handles messages from the leader.

use crate::{Body, Entry, Id, Mark, Raft, Snapshot};

impl Raft {
    pub(crate) fn take_entries(
        &mut self,
        leader: Id,
        after: Mark,
        entries: &[Entry],
        committed: u64,
    ) {
        if after.index < self.log.committed {
            return self.send(leader, Body::Appended(self.log.committed));
        }
        match self.log.accept(after, entries) {
            Some((last, first)) => {
                if let Some(first) = first {
                    self.replaced(first);
                }
                self.log.commit(committed.min(last));
                self.send(leader, Body::Appended(last));
            }
            None => {
                let at = after.index;
                let hint = self.log.guess(at.min(self.log.last_index()), after.term);
                self.send(leader, Body::Refused { at, hint });
            }
        }
    }

    pub(crate) fn take_snapshot(&mut self, leader: Id, snapshot: Snapshot) {
        let Mark { index, .. } = snapshot.last;
        if index > self.log.committed {
            if self.log.mark(index) == Some(snapshot.last) {
                // The log already has these entries, so only advance the commit index.
                self.log.commit(index);
            } else {
                self.log.restore(snapshot);
                self.restored();
            }
        }
        self.send(leader, Body::Appended(self.log.committed));
    }
}
