//! Takes out of a board what a scene's stage omits, and the handles that it doesn't offer.

use std::rc::Rc;

use base::BTreeSet;
use protocol::{Handle, HandleKind, Item, StageOutline};

use super::Board;

impl Board {
    /// Returns the board that a stage lays out: without the items of its `omit`, and with only the
    /// handles that it offers.
    pub fn for_stage(&self, stage: &StageOutline) -> Board {
        let mut board = self.clone();
        if !stage.omit.is_empty() {
            board.omit(&stage.omit);
        }
        if stage.handles.is_some() {
            board.keep_offered_handles(stage);
        }

        // A story's own text chooses the subject, and explains what is wrong once the reader has looked.
        if stage.is_in_story {
            board.choices = Rc::default();
            let answer = Rc::make_mut(&mut board.answer);
            answer.why.clear();
            answer.example = None;
        }
        board
    }

    /// Returns every handle with its item, including those that delete one.
    pub fn handles(&self) -> impl Iterator<Item = (&Item, Handle)> {
        self.items().flat_map(|item| {
            let handles = item.handles.iter().cloned().chain(item.delete_handle());
            handles.map(move |handle| (item.as_ref(), handle))
        })
    }

    fn keep_offered_handles(&mut self, stage: &StageOutline) {
        Rc::make_mut(&mut self.answer).help.clear();
        for slot in self.items.values_mut() {
            let Item { key, handles, is_deletable, .. } = Rc::make_mut(&mut slot.item);
            handles.retain(|handle| stage.offers(handle.kind, key));
            *is_deletable &= stage.offers(HandleKind::Delete, key);
        }
    }

    fn omit(&mut self, patterns: &[String]) {
        let matches = |key: &str| patterns.iter().any(|pattern| base::glob::matches(pattern, key));
        let is_omitted = |key: &&Rc<str>| self.with_parents(key).any(matches);
        let omitted: BTreeSet<Rc<str>> = self.items.keys().filter(is_omitted).cloned().collect();

        for key in &omitted {
            self.remove_with_slot(key);
        }
        for slot in self.items.values_mut() {
            if slot.item.edges.iter().any(|edge| omitted.contains(edge.to.as_str())) {
                let edges = &mut Rc::make_mut(&mut slot.item).edges;
                edges.retain(|edge| !omitted.contains(edge.to.as_str()));
            }
        }
    }

    /// Returns a key, and then those of the items that contain it.
    fn with_parents<'a>(&'a self, key: &'a str) -> impl Iterator<Item = &'a str> {
        // Parents follow owner references, which a user can arrange in a circle.
        std::iter::successors(Some(key), |key| self.item(key)?.parent.as_deref()).take(self.len())
    }

    /// Removes an item, and gives its space to its siblings.
    fn remove_with_slot(&mut self, key: &str) {
        let Some(entry) = self.items.remove(key) else { return };
        let row = (entry.item.parent.as_deref().map(Rc::from), entry.item.kind);
        let Some(slots) = self.rows.get_mut(&row) else { return };

        // The slot of a numbered item has a meaning, so the later ones keep theirs.
        if entry.item.seat.is_some() {
            slots.0[entry.slot] = None;
            while slots.0.pop_if(|last| last.is_none()).is_some() {}
            return;
        }

        slots.0.remove(entry.slot);
        for key in slots.0[entry.slot..].iter().flatten() {
            self.items.get_mut(key).expect("a slot's item is on the board").slot -= 1;
        }
    }
}

#[cfg(test)]
mod tests {
    use protocol::{Edge, HandleSelector, Kind, Op};

    use super::*;
    use crate::sample::{board, item};

    /// Returns three nodes that can be powered and cordoned, each with a Pod that points at the first.
    fn nodes() -> Board {
        let handle = |kind| Handle::new(kind, String::new(), "", &[]);
        let handles = vec![handle(HandleKind::Power), handle(HandleKind::Cordon)];
        let edges = vec![Edge { to: "node/a".into(), word: String::new(), live: true }];

        let mut items = Vec::new();
        for name in ["a", "b", "c"] {
            let node = item(&format!("node/{name}"), Kind::Node, None);
            let pod = item(&format!("pod/{name}"), Kind::Pod, Some(&node.key));
            items.push(Item { handles: handles.clone(), ..node });
            items.push(Item { is_deletable: true, edges: edges.clone(), ..pod });
        }
        board(items.into_iter().map(|item| Op::Upsert(Box::new(item))).collect())
    }

    #[track_caller]
    fn check_handles(entries: &[&str], expected: &[&str]) {
        let offered = entries.iter().map(|entry| HandleSelector::parse(entry)).collect();
        let board = nodes().for_stage(&StageOutline { handles: offered, ..Default::default() });

        let handles = board.handles().map(|(item, it)| format!("{} {}", it.kind.name(), item.key));
        assert_eq!(Vec::from_iter(handles), expected);
    }

    #[test]
    fn an_omitted_item_takes_its_contents_its_slot_and_its_edges_along() {
        let stage = StageOutline { omit: vec!["n*/a".into()], ..Default::default() };
        let board = nodes().for_stage(&stage);

        let keys = Vec::from_iter(board.items().map(|item| item.key.as_str()));
        assert_eq!(keys, ["node/b", "node/c", "pod/b", "pod/c"]);
        assert_eq!(Vec::from_iter(board.children(None, Kind::Node).map(|it| it.slot)), [0, 1]);
        assert_eq!(board.capacity(None, Kind::Node), 2);
        assert!(board.items().all(|item| item.edges.is_empty()));
    }

    #[test]
    fn a_stage_offers_only_the_handles_that_it_lists() {
        check_handles(&[], &[]);
        check_handles(&["power node/b", "delete */c"], &["power node/b", "delete pod/c"]);
    }

    #[test]
    fn a_stage_without_either_field_changes_nothing() {
        assert_eq!(nodes().for_stage(&StageOutline::default()), nodes());
    }
}
