//! Tracks the page's copy of one diagram, so that frames contain only changes.

use std::collections::VecDeque;

use base::BTreeMap;
use protocol::{Choice, Grid, Item, Key, Op, Pulse, Reset, View, ViewFrame};

/// The maximum number of pulses per frame. More could not be told apart.
const PULSES_MAX: usize = 48;
/// From this many items on, a frame carries at most `CHANGES_MAX` changes or one `CHANGES_SHARE`th
/// of the backlog, whichever is larger, to keep rendering fast.
const THROTTLE_FROM: usize = 150;
const CHANGES_MAX: usize = 40;
const CHANGES_SHARE: usize = 4;

/// The items of one diagram, with the changes that the page has not received yet.
#[derive(Clone, Debug)]
pub struct Canvas {
    view: View,
    focus: Option<Key>,
    /// The item that represents the page's subject, followed by its parents.
    marked: Vec<Key>,
    items: BTreeMap<Key, Item>,
    /// The page's version of each changed item. `changed` holds the order of the changes.
    before: BTreeMap<Key, Option<Item>>,
    changed: VecDeque<Key>,
    /// Whether the next frame carries all pending changes.
    sends_all: bool,
    pulses: Vec<Pulse>,
    reset: Option<Reset>,
    grid: Option<Grid>,
    grid_update: Option<Grid>,
    choices: Vec<Choice>,
    choices_changed: bool,
}

impl Canvas {
    /// Creates an empty canvas with the given focus.
    pub fn new(view: View, focus: Option<Key>) -> Canvas {
        Canvas {
            view,
            focus: focus.clone(),
            marked: Vec::new(),
            items: BTreeMap::new(),
            before: BTreeMap::new(),
            changed: VecDeque::new(),
            sends_all: true,
            pulses: Vec::new(),
            reset: Some(Reset { focus }),
            grid: None,
            grid_update: None,
            choices: Vec::new(),
            choices_changed: false,
        }
    }

    /// Starts over with another focus, for a cluster-wide diagram that chooses its own.
    pub fn refocus(&mut self, focus: Option<Key>) {
        *self = Canvas { choices_changed: true, ..Canvas::new(self.view, focus) };
    }

    /// Returns the object that the diagram is about.
    pub fn focus(&self) -> Option<&Key> {
        self.focus.as_ref()
    }

    /// Adds or updates an item.
    pub fn put(&mut self, mut item: Item) {
        // A component's diagram shows what that component knows.
        if !self.view.is_inside() {
            crate::terminating::set_status(&mut item);
        }

        let old = match self.items.get_mut(&item.key) {
            Some(old) if *old == item => return,
            Some(old) => Some(std::mem::replace(old, item.clone())),
            None => self.items.insert(item.key.clone(), item.clone()),
        };
        self.mark_changed(item.key, old);
    }

    /// Returns which diagram this is.
    pub fn view(&self) -> View {
        self.view
    }

    /// Returns the keys of all items.
    pub fn keys(&self) -> impl Iterator<Item = &Key> {
        self.items.keys()
    }

    /// Returns all items.
    pub fn items(&self) -> impl Iterator<Item = &Item> {
        self.items.values()
    }

    /// Returns the key of an object's first item, which may have a `#` suffix.
    pub fn item_of(&self, object: &str) -> Option<&Key> {
        let (key, _) = self.items.range(object.to_owned()..).next()?;
        (protocol::object_of(key) == object).then_some(key)
    }

    /// Returns the item that was marked as the subject, if it's still there.
    pub fn subject(&self) -> Option<&Key> {
        self.marked.first().filter(|key| self.items.contains_key(*key))
    }

    /// Marks an item and its parents as the subject, in place of those that were marked before.
    pub fn mark_subject(&mut self, key: Option<Key>) {
        // The limit guards against a cycle of parents.
        let parents = std::iter::successors(key, |key| self.items.get(key)?.parent.clone());
        let marked: Vec<Key> = parents.take(self.items.len()).collect();

        for key in std::mem::take(&mut self.marked).iter().chain(&marked) {
            if let Some(item) = self.items.get(key) {
                self.put(Item { is_subject: marked.contains(key), ..item.clone() });
            }
        }
        self.marked = marked;
    }

    /// Removes an item.
    pub fn remove(&mut self, key: &str) {
        if let Some((key, old)) = self.items.remove_entry(key) {
            self.mark_changed(key, Some(old));
        }
    }

    fn mark_changed(&mut self, key: Key, old: Option<Item>) {
        if !self.before.contains_key(&key) {
            self.before.insert(key.clone(), old);
            self.changed.push_back(key);
        }
    }

    /// Replaces all items.
    pub fn replace(&mut self, items: Vec<Item>) {
        let gone: Vec<Key> = {
            let keys: base::BTreeSet<&Key> = items.iter().map(|item| &item.key).collect();
            self.items.keys().filter(|key| !keys.contains(key)).cloned().collect()
        };
        for key in gone {
            self.remove(&key);
        }
        for item in items {
            self.put(item);
        }
    }

    /// Makes the next frame carry all pending changes, after a jump in time.
    pub fn send_all_changes(&mut self) {
        self.sends_all = true;
    }

    /// Takes the operations for the next frame, up to the per-frame limit.
    fn take_ops(&mut self) -> Vec<Op> {
        let mut count = self.changed.len();
        let sends_all = std::mem::take(&mut self.sends_all) || self.items.len() < THROTTLE_FROM;
        if !sends_all {
            count = count.min(CHANGES_MAX.max(count / CHANGES_SHARE));
        }

        let keys: Vec<Key> = self.changed.drain(..count).collect();
        let ops = keys.into_iter().filter_map(|key| self.take_op(key));

        // Removals go first, so that the items which replace others take their slots, as the nodes of
        // a new cluster do. A key has at most one operation, so the order changes nothing else.
        let (mut removals, others): (Vec<Op>, Vec<Op>) =
            ops.partition(|op| matches!(op, Op::Remove(_)));
        removals.extend(others);
        removals
    }

    /// Returns the operation that brings the page's version of an item up to date, if it needs one.
    fn take_op(&mut self, key: Key) -> Option<Op> {
        let old = self.before.remove(&key).flatten();
        match (old, self.items.get(&key)) {
            (None, None) => None,
            (Some(_), None) => Some(Op::Remove(key)),
            (Some(old), Some(item)) if old == *item => None,
            (Some(old), Some(item)) => {
                let moved = Item { parent: item.parent.clone(), ..old };
                if moved == *item {
                    Some(Op::Move { key, parent: moved.parent })
                } else {
                    Some(Op::Upsert(Box::new(item.clone())))
                }
            }
            (None, Some(item)) => Some(Op::Upsert(Box::new(item.clone()))),
        }
    }

    /// Sets the grid.
    pub fn cells(&mut self, grid: Option<Grid>) {
        if self.grid != grid {
            self.grid_update = Some(grid.clone().unwrap_or_default());
            self.grid = grid;
        }
    }

    /// Sets the choices of a cluster-wide diagram that has a filter.
    pub fn set_choices(&mut self, choices: Vec<Choice>) {
        self.choices_changed |= self.choices != choices;
        self.choices = choices;
    }

    /// Queues a pulse. Pulses with the same path and tone are merged and counted.
    pub fn pulse(&mut self, pulse: Pulse) {
        let is_same = |other: &&mut Pulse| other.path == pulse.path && other.tone == pulse.tone;
        if let Some(same) = self.pulses.iter_mut().find(is_same) {
            same.count += pulse.count;
        } else if self.pulses.len() < PULSES_MAX {
            self.pulses.push(pulse);
        }
    }

    /// Discards the queued pulses.
    pub fn discard_pulses(&mut self) {
        self.pulses.clear();
    }

    /// Takes the changes since the last call, or returns `None` if there are none.
    pub fn take(&mut self) -> Option<ViewFrame> {
        let mut ops = self.take_ops();
        ops.extend(self.pulses.drain(..).map(Op::Pulse));
        if ops.is_empty()
            && !self.choices_changed
            && self.reset.is_none()
            && self.grid_update.is_none()
        {
            return None;
        }
        Some(ViewFrame {
            view: self.view,
            reset: self.reset.take(),
            answer: None,
            grid: self.grid_update.take(),
            choices: std::mem::take(&mut self.choices_changed).then(|| self.choices.clone()),
            ops,
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::item::plain;
    use protocol::{Kind, Tone};

    /// Runs two scripts and checks the operations of the frame after the second.
    fn check(before: &str, after: &str, want: &str) {
        let mut canvas = Canvas::new(View::Cluster, None);
        for (frame, script) in [before, after].into_iter().enumerate() {
            for word in script.split_whitespace() {
                let (sign, rest) = word.split_at(1);
                match sign {
                    "+" => {
                        let (key, parent) = rest.split_once('@').unwrap_or((rest, ""));
                        let (key, label) = key.split_once('=').unwrap_or((key, "x"));
                        let mut item = plain(key, Kind::Pod, label);
                        item.parent = Some(parent.to_owned()).filter(|parent| !parent.is_empty());
                        canvas.put(item);
                    }
                    "-" => canvas.remove(rest),
                    _ => canvas.pulse(Pulse {
                        path: vec!["a".into(), rest.into()],
                        tone: Tone::Write,
                        caption: String::new(),
                        word: String::new(),
                        took: 0,
                        count: 1,
                    }),
                }
            }
            if frame == 0 {
                canvas.take();
            }
        }

        let ops = canvas.take().map(|frame| frame.ops).unwrap_or_default();
        let words: Vec<String> = ops
            .iter()
            .map(|op| match op {
                Op::Upsert(item) => format!("+{}", item.key),
                Op::Remove(key) => format!("-{key}"),
                Op::Move { key, .. } => format!(">{key}"),
                Op::Pulse(pulse) => format!("*{}x{}", pulse.path[1], pulse.count),
            })
            .collect();
        assert_eq!(words.join(" "), want);
    }

    #[test]
    fn an_equal_item_is_not_sent_twice() {
        check("+a", "+a", "");
        check("+a", "+a=other", "+a");
    }
    #[test]
    fn a_new_parent_alone_is_a_move() {
        check("+a@n1", "+a@n2", ">a");
    }
    #[test]
    fn an_unsent_item_is_not_removed() {
        check("+a", "-a -b", "-a");
    }
    #[test]
    fn removals_come_first() {
        check("+a +b", "+c -a +d -b", "-a -b +c +d");
    }
    #[test]
    fn an_item_that_is_removed_and_added_again_is_only_changed() {
        check("+a", "-a +a=other", "+a");
    }
    #[test]
    fn a_reverted_change_is_not_sent() {
        check("+a@n1", "+a@n2 +a@n1", "");
        check("", "+a -a", "");
    }
    #[test]
    fn many_changes_are_spread_over_several_frames() {
        let mut canvas = Canvas::new(View::Cluster, None);
        let put = |canvas: &mut Canvas, label: &str| {
            for i in 0..1_000 {
                canvas.put(plain(&format!("pod/{i}"), Kind::Pod, label));
            }
        };
        let op_count = |canvas: &mut Canvas| canvas.take().map_or(0, |frame| frame.ops.len());
        put(&mut canvas, "a");
        assert_eq!(op_count(&mut canvas), 1_000, "the first frame is complete");
        put(&mut canvas, "b");
        let frames: Vec<_> =
            std::iter::from_fn(|| Some(op_count(&mut canvas)).filter(|n| *n > 0)).collect();
        assert_eq!(frames.iter().sum::<usize>(), 1_000);
        assert!(frames.len() < 20 && frames.iter().all(|n| *n <= 250), "{frames:?}");
        put(&mut canvas, "c");
        canvas.send_all_changes();
        assert_eq!(op_count(&mut canvas), 1_000, "a frame after a time jump is complete");
    }
    #[test]
    fn equal_pulses_are_counted() {
        check("", "*b *c *b", "*bx2 *cx1");
    }
}
