//! Items with nothing but what a layout looks at, for the tests of whoever draws boards.

use protocol::{Answer, Item, Kind, Op, Reset, State, View, ViewFrame};

use crate::board::Board;

/// An item by its key.
pub fn item(key: &str, kind: Kind, parent: Option<&str>) -> Item {
    let name = key.rsplit('/').next().unwrap_or(key).to_owned();
    Item {
        key: key.into(),
        kind,
        parent: parent.map(Into::into),
        namespace: String::new(),
        label: name.clone(),
        spoken: name.clone(),
        name,
        state: State::default(),
        rank: 0,
        seat: None,
        gauges: vec![],
        tags: vec![],
        spans: vec![],
        facts: vec![],
        ties: vec![],
    }
}

/// A frame with nothing but operations.
pub fn frame(ops: Vec<Op>) -> ViewFrame {
    ViewFrame { view: View::Cluster, reset: None, answer: None, grid: None, choices: None, ops }
}

/// A new board after some operations.
pub fn board(ops: Vec<Op>) -> Board {
    let mut board = Board::default();
    board.apply(&frame(ops));
    board
}

/// The same board with other words wherever users write them: names, labels, values, notes.
pub fn reworded(board: &Board, words: &str) -> Board {
    let put = |text: &mut String| {
        if text.parse::<f64>().is_err() && !text.is_empty() {
            // The last characters of a pod are the cluster's own.
            *text = if text.contains('·') { format!("{words} ·x7k2p") } else { words.to_owned() };
        }
    };
    let ops = board.items().map(|item| {
        let mut item = (**item).clone();
        put(&mut item.label);
        put(&mut item.name);
        put(&mut item.state.note);
        item.gauges.iter_mut().for_each(|gauge| put(&mut gauge.text));
        item.ties.iter_mut().for_each(|tie| put(&mut tie.word));
        for tag in &mut item.tags {
            put(&mut tag.value);
            // The doors of a Service have names that are ours.
            if item.kind != Kind::Service {
                put(&mut tag.key);
            }
        }
        item.facts.iter_mut().filter(|fact| fact.name != "lacks").for_each(|f| put(&mut f.value));
        Op::Upsert(Box::new(item))
    });
    let mut grid = (*board.grid).clone();
    grid.blocks.iter_mut().for_each(|block| put(&mut block.name));
    let own = &board.answer;
    let answer = Answer { text: words.into(), why: words.into(), ..(**own).clone() };
    let mut other = Board::default();
    other.apply(&ViewFrame {
        reset: Some(Reset { focus: board.focus.clone() }),
        answer: Some(answer),
        grid: Some(grid),
        ..frame(ops.collect())
    });
    other
}
