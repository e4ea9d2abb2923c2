//! The page's copy of one diagram: items by key, each in a stable slot.

mod stage;

use std::rc::Rc;

use base::BTreeMap;
use protocol::{Answer, Choice, GoalMarker, Grid, Item, Key, Kind, Op, Pulse, View, ViewFrame};

use crate::shapes::is_system;

/// The items of one diagram.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Board {
    /// The object that the diagram focuses on.
    pub focus: Option<Key>,
    /// The objects that it can focus on.
    pub choices: Rc<Vec<Choice>>,
    /// The diagram's summary.
    pub answer: Rc<Answer>,
    /// The grid, for diagrams that have one.
    pub grid: Rc<Grid>,
    /// The most recent pulses.
    pub pulses: Rc<Vec<Pulse>>,
    /// A counter that increases whenever `pulses` is replaced.
    pub beat: u32,
    /// The unmet goals of the current lesson step.
    pub aims: Rc<Vec<GoalMarker>>,
    /// The objects that differ from the compared branch.
    pub differences: Rc<Vec<(Key, protocol::Difference)>>,
    /// Whether the diagram is one of two compared futures, and gets half of the diagram area.
    pub is_half: bool,
    /// Whether a layout may leave out details, and their handles, so that the rest is larger.
    pub is_brief: bool,
    /// Whether the user or a scene has asked for the system Pods and Services, which are otherwise
    /// counted.
    pub shows_system: bool,
    /// The namespace that is named above the diagram, if any.
    pub(crate) namespace: Option<String>,
    /// Whether layouts must not name the cause of a fault.
    pub(crate) hides_causes: bool,
    items: BTreeMap<Rc<str>, Slot>,
    rows: BTreeMap<(Option<Rc<str>>, Kind), Slots>,
}

/// An item and its slot among its siblings of the same kind.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Slot {
    /// The item.
    pub item: Rc<Item>,
    /// The slot index.
    pub slot: usize,
    /// The slot index under its previous parent, if it has moved.
    pub former_slot: Option<usize>,
}

/// The item in each slot. The list never shrinks by itself, so that a layout doesn't shift under
/// the pointer.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
struct Slots(Vec<Option<Rc<str>>>);

impl Slots {
    /// Assigns the preferred slot if it is free, otherwise the lowest free slot.
    fn take(&mut self, key: &Rc<str>, preferred: Option<usize>) -> usize {
        if let Some(preferred) = preferred.filter(|preferred| *preferred >= self.0.len()) {
            self.0.resize(preferred + 1, None);
        }
        let free = preferred.filter(|preferred| self.0[*preferred].is_none());
        let free = free.or_else(|| self.0.iter().position(Option::is_none));
        let slot = free.unwrap_or_else(|| {
            self.0.push(None);
            self.0.len() - 1
        });
        self.0[slot] = Some(key.clone());
        slot
    }
}

impl Board {
    /// Applies a frame from the worker.
    pub fn apply(&mut self, frame: &ViewFrame) {
        if let Some(reset) = &frame.reset {
            *self = Board {
                focus: reset.focus.clone(),
                choices: self.choices.clone(),
                beat: self.beat,
                aims: self.aims.clone(),
                differences: self.differences.clone(),
                ..Board::default()
            };
        }

        if let Some(answer) = &frame.answer {
            self.answer = Rc::new(answer.clone());
        }
        if let Some(grid) = &frame.grid {
            self.grid = Rc::new(grid.clone());
        }
        if let Some(choices) = &frame.choices {
            self.choices = Rc::new(choices.clone());
        }

        let mut pulses = Vec::new();
        for op in &frame.ops {
            match op {
                Op::Upsert(item) => self.upsert(item),
                Op::Remove(key) => self.remove(key),
                Op::Move { key, parent } => self.move_to(key, parent),
                Op::Pulse(pulse) => pulses.push(pulse.clone()),
            }
        }
        if frame.ops.iter().any(|op| matches!(op, Op::Remove(_))) {
            // Drop the empty slot lists of removed parents.
            self.rows.retain(|(parent, _), slots| {
                slots.0.iter().any(Option::is_some)
                    || parent.as_ref().is_none_or(|parent| self.items.contains_key(parent))
            });
        }

        // On the map, the gaps keep a busy picture still. In a control loop, a gap is what is
        // missing.
        if !matches!(frame.view, View::Application | View::Controllers) {
            self.close_up();
        }

        if !pulses.is_empty() {
            self.pulses = Rc::new(pulses);
            self.beat += 1;
        }
    }

    /// Like [`Board::apply`], but after a reset to the same object, the items that remain keep
    /// their slots.
    pub fn apply_in_place(&mut self, frame: &ViewFrame) {
        if frame.reset.as_ref().is_none_or(|reset| reset.focus != self.focus) {
            return self.apply(frame);
        }

        let remains = |key: &str| {
            frame.ops.iter().any(|op| matches!(op, Op::Upsert(item) if item.key == key))
        };
        let gone = self.items.keys().filter(|key| !remains(key));
        let removals = gone.map(|key| Op::Remove(key.to_string()));
        let ops = removals.chain(frame.ops.iter().cloned()).collect();

        self.answer = Rc::default();
        self.grid = Rc::default();
        self.apply(&ViewFrame { reset: None, ops, ..frame.clone() });
        self.fit();
    }

    /// Returns the item with this key.
    pub fn item(&self, key: &str) -> Option<&Rc<Item>> {
        self.items.get(key).map(|entry| &entry.item)
    }

    /// Returns all items, sorted by key.
    pub fn items(&self) -> impl Iterator<Item = &Rc<Item>> {
        self.items.values().map(|entry| &entry.item)
    }

    /// Returns a parent's children of one kind, in slot order.
    pub fn children(&self, parent: Option<&str>, kind: Kind) -> impl Iterator<Item = &Slot> {
        let row = self.rows.get(&(parent.map(Rc::from), kind));
        row.into_iter().flat_map(|slots| slots.0.iter().flatten()).map(|key| &self.items[key])
    }

    /// Returns the first top-level item of a kind.
    pub fn root(&self, kind: Kind) -> Option<&Slot> {
        self.children(None, kind).next()
    }

    /// Returns the number of slots that a layout must reserve.
    pub fn capacity(&self, parent: Option<&str>, kind: Kind) -> usize {
        self.rows.get(&(parent.map(Rc::from), kind)).map_or(0, |slots| slots.0.len())
    }

    /// Releases the trailing empty slots of every list. Lists of Pods also shrink in `close_up`.
    pub fn fit(&mut self) {
        for slots in self.rows.values_mut() {
            while slots.0.last() == Some(&None) {
                slots.0.pop();
            }
        }
    }

    /// Returns which item has which slot, for [`Board::arrange`]. That depends on the order in
    /// which they have come and gone, so two boards of the same cluster can differ.
    pub fn arrangement(&self) -> String {
        let mut rows = Vec::new();
        for slots in self.rows.values().filter(|slots| slots.0.len() > 1) {
            let keys: Vec<&str> = slots.0.iter().map(|key| key.as_deref().unwrap_or("")).collect();
            rows.push(keys.join("|"));
        }
        rows.join(";")
    }

    /// Takes over another board's [arrangement](Board::arrangement) of each list that has the same
    /// items.
    pub fn arrange(&mut self, arrangement: &str) {
        for row in arrangement.split(';') {
            let wanted: Vec<Option<Rc<str>>> =
                row.split('|').map(|key| (!key.is_empty()).then(|| Rc::from(key))).collect();
            let count = wanted.iter().flatten().count();

            for slots in self.rows.values_mut() {
                let has_same_items = slots.0.iter().flatten().count() == count
                    && slots.0.iter().all(|key| key.is_none() || wanted.contains(key));
                if count == 0 || !has_same_items {
                    continue;
                }

                slots.0.clone_from(&wanted);
                for (index, key) in wanted.iter().enumerate() {
                    if let Some(item) = key.as_ref().and_then(|key| self.items.get_mut(key)) {
                        item.slot = index;
                    }
                }
            }
        }
    }

    /// Returns the number of items.
    pub fn len(&self) -> usize {
        self.items.len()
    }

    /// Returns whether there are no items.
    pub fn is_empty(&self) -> bool {
        self.items.is_empty()
    }

    /// Returns a copy without handles or suggested commands, for an exam or a task that teaches a
    /// command.
    pub fn without_handles(&self) -> Board {
        let mut board = self.clone();
        Rc::make_mut(&mut board.answer).help.clear();
        for slot in board.items.values_mut() {
            let item = Rc::make_mut(&mut slot.item);
            item.handles.clear();
            item.is_deletable = false;
        }
        board
    }

    /// Adds or updates an item.
    pub(crate) fn upsert(&mut self, item: &Item) {
        if let Some(entry) = self.items.get_mut(item.key.as_str())
            && entry.item.parent == item.parent
            && entry.item.kind == item.kind
        {
            entry.item = Rc::new(item.clone());
            return;
        }

        let former_slot = self.items.get(item.key.as_str()).map(|entry| entry.slot);
        self.remove(&item.key);
        let key: Rc<str> = Rc::from(item.key.as_str());
        let row = (item.parent.as_deref().map(Rc::from), item.kind);
        let slot = self.rows.entry(row).or_default().take(&key, item.seat.map(usize::from));
        self.items.insert(key, Slot { item: Rc::new(item.clone()), slot, former_slot });
    }

    fn remove(&mut self, key: &str) {
        if let Some(entry) = self.items.remove(key) {
            let row = (entry.item.parent.as_deref().map(Rc::from), entry.item.kind);
            if let Some(slots) = self.rows.get_mut(&row) {
                slots.0[entry.slot] = None;

                // A system Service is only counted, so it had no place that would now be free.
                if entry.item.kind == Kind::Service && is_system(&entry.item) {
                    slots.0.pop_if(|last| last.is_none());
                }
            }
        }
    }

    /// Moves the last Pods of each list into the slots that others have freed, so that the list has
    /// no gaps and the remaining Pods keep their slots.
    fn close_up(&mut self) {
        for (_, slots) in self.rows.iter_mut().filter(|((_, kind), _)| *kind == Kind::Pod) {
            while let Some(free) = slots.0.iter().position(Option::is_none) {
                let last = slots.0.last().and_then(|key| self.items.get_mut(key.as_ref()?));
                match last {
                    // The slot of a numbered Pod has a meaning.
                    Some(last) if last.item.seat.is_some() => break,
                    Some(last) => {
                        last.slot = free;
                        slots.0.swap_remove(free);
                    }
                    None => drop(slots.0.pop()),
                }
            }
        }
    }

    fn move_to(&mut self, key: &str, parent: &Option<Key>) {
        if let Some(entry) = self.items.get(key) {
            let item = Item { parent: parent.clone(), ..(*entry.item).clone() };
            self.upsert(&item);
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::sample::{board, frame, item};

    /// Applies a script (`+a +b -a a>n2`) to the Pods of `n1`, and checks each parent's slots.
    fn check(script: &str, want: &str) {
        let mut board = Board::default();
        for word in script.split_whitespace() {
            let op = match word.split_at(1) {
                ("+", key) => Op::Upsert(Box::new(item(key, Kind::Pod, Some("n1")))),
                ("-", key) => Op::Remove(key.into()),
                ("=", arrangement) => {
                    board.arrange(arrangement);
                    continue;
                }
                ("!", _) => {
                    board.fit();
                    continue;
                }
                _ => {
                    let (key, parent) = word.split_once('>').unwrap();
                    Op::Move { key: key.into(), parent: Some(parent.into()) }
                }
            };
            board.apply(&frame(vec![op]));
        }
        let row = |parent: &str| {
            let mut cells = vec!["_"; board.capacity(Some(parent), Kind::Pod)];
            for seat in board.children(Some(parent), Kind::Pod) {
                cells[seat.slot] = &seat.item.key;
            }
            format!("{parent}:{}", cells.concat())
        };
        assert_eq!(format!("{} {}", row("n1"), row("n2")), want);
    }

    #[test]
    fn a_new_item_takes_the_lowest_free_slot() {
        check("+a +b +c -b +d", "n1:adc n2:");
    }
    #[test]
    fn a_change_keeps_the_slot() {
        check("+a +b +a", "n1:ab n2:");
    }
    #[test]
    fn removing_an_item_moves_no_other() {
        check("+a +b +c -a", "n1:_bc n2:");
    }
    #[test]
    fn a_move_frees_one_slot_and_takes_another() {
        check("+a +b a>n2", "n1:_b n2:a");
    }
    #[test]
    fn a_row_shrinks_only_when_asked() {
        check("+a +b -b", "n1:a_ n2:");
        check("+a +b -b !", "n1:a n2:");
    }
    #[test]
    fn an_arrangement_applies_only_to_the_same_items() {
        check("+a +b +c =x|y;c||a|b", "n1:c_ab n2:");
        check("+a +b +c =b|a;c|b|x;a|a|b;|", "n1:abc n2:");
    }
    #[test]
    fn a_reset_forgets_items_and_keeps_choices() {
        let mut board = board(vec![Op::Upsert(Box::new(item("a", Kind::Pod, None)))]);
        board.choices = Rc::new(vec![Choice { key: "k".into(), label: "l".into() }]);
        board.apply(&ViewFrame { reset: Some(Default::default()), ..frame(vec![]) });
        assert!(board.is_empty());
        assert_eq!(board.choices.len(), 1);
    }
}
