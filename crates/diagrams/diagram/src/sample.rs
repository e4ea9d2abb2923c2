//! Minimal items and boards for layout and rendering tests.

use protocol::{Answer, Item, Kind, Op, Reset, State, View, ViewFrame};

use crate::board::Board;

/// Creates an item that is named after its key.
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
        model: protocol::Model::None,
        gauges: vec![],
        tags: vec![],
        spans: vec![],
        facts: vec![],
        edges: vec![],
        handles: vec![],
        is_deletable: false,
        is_subject: false,
        is_terminating: false,
    }
}

/// Creates a frame that contains only operations. The slots that it frees stay free.
pub fn frame(ops: Vec<Op>) -> ViewFrame {
    ViewFrame { view: View::Application, reset: None, answer: None, grid: None, choices: None, ops }
}

/// Creates a board by applying operations.
pub fn board(ops: Vec<Op>) -> Board {
    let mut board = Board::default();
    board.apply(&frame(ops));
    board
}

/// Returns a copy of the board with `words` in place of all user-controlled text: names, labels,
/// values and notes.
pub fn reworded(board: &Board, words: &str) -> Board {
    let reword = |text: &mut String| {
        if text.parse::<f64>().is_err() && !text.is_empty() {
            // Keep a Pod name suffix, which the cluster generates.
            *text =
                if text.contains('…') { format!("{words}-…x7k2p") } else { words.to_owned() };
        }
    };

    let ops = board.items().map(|item| {
        let mut item = (**item).clone();
        reword(&mut item.label);
        reword(&mut item.name);
        reword(&mut item.state.note);
        for gauge in &mut item.gauges {
            reword(&mut gauge.text);
        }
        for edge in &mut item.edges {
            reword(&mut edge.word);
        }
        for tag in &mut item.tags {
            reword(&mut tag.value);
            // A Service's tag keys are fixed, not user-controlled.
            if item.kind != Kind::Service {
                reword(&mut tag.key);
            }
        }
        item.facts
            .iter_mut()
            .filter(|fact| fact.name != "lacks")
            .for_each(|fact| reword(&mut fact.value));
        Op::Upsert(Box::new(item))
    });

    let mut grid = (*board.grid).clone();
    for block in &mut grid.blocks {
        reword(&mut block.name);
    }
    let original = &board.answer;
    let answer = Answer { text: words.into(), why: words.into(), ..(**original).clone() };

    let mut reworded = Board::default();
    reworded.apply(&ViewFrame {
        reset: Some(Reset { focus: board.focus.clone() }),
        answer: Some(answer),
        grid: Some(grid),
        ..frame(ops.collect())
    });
    reworded
}
