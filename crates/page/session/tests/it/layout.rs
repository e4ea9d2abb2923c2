//! Checks that each diagram fills every pane with its example, without overlaps or cut text, and
//! that it names its namespace.

use std::collections::BTreeMap;

use diagram::still::{STORY_NARROW, STORY_WIDE, figure_layout};
use diagram::{Board, Scene, Size};
use protocol::{Op, ROWS, Reset, StageOutline, View, ViewFrame};

use crate::page::Page;
use crate::panes::{PANES, PLAY, Pane, invalid_sizes};

/// What a phone leaves of its diagram while the keyboard or another pane is open.
const SHORT_PHONE: Pane = Pane { name: "short phone", size: Size { w: 390.0, h: 240.0 } };

/// `EXAMPLES=WORD,…` checks only the diagrams whose names contain one of the words.
#[test]
fn every_diagram_fills_its_pane() {
    let only = std::env::var("EXAMPLES").unwrap_or_default();
    let rows = ROWS.iter().filter(|row| only.split(',').any(|word| row.name.contains(word)));

    let random_panes = if std::env::var_os("ORRERY_FULL").is_some() { 200 } else { 8 };

    let mut errors = Vec::new();
    for row in rows {
        let page = Page::example(row.name);
        let board = &page.boards[&row.view];

        let mut rng = base::Rng::new(row.view as u64);
        let invalid = (0..random_panes).flat_map(|_| invalid_sizes(row.view, board, &mut rng));
        errors.extend(invalid.take(3).map(|error| format!("{} {error}", row.name)));

        // A lesson may turn handles off.
        for (board, variant) in [(board, ""), (&board.without_handles(), " without handles")] {
            let found = PANES.iter().flat_map(|pane| pane.errors(row.view, board));
            errors.extend(found.map(|error| format!("{}{variant} {error}", row.name)));
        }

        let found = [overlaps(SHORT_PHONE, row.view, board), namespace_errors(row.view, board)];
        errors.extend(found.concat().iter().map(|error| format!("{} {error}", row.name)));
    }
    assert!(errors.is_empty(), "\n{}", errors.join("\n"));
}

/// A stage can omit anything, including the diagram's subject.
#[test]
fn every_diagram_survives_omitted_items() {
    for row in &ROWS {
        let page = Page::example(row.name);
        let board = &page.boards[&row.view];

        // One item stands for each sort of key, which is also omitted as a whole.
        let sort = |key: &str| format!("{}*", key.split('/').next().unwrap_or_default());
        let keys = BTreeMap::from_iter(board.items().map(|it| (sort(&it.key), it.key.clone())));
        for pattern in keys.keys().chain(keys.values()).chain(&board.focus) {
            let stage = StageOutline { omit: vec![pattern.clone()], ..StageOutline::default() };
            let rest = board.for_stage(&stage);
            for pane in [STORY_WIDE, STORY_NARROW] {
                let (scene, _) = figure_layout(row.view, &rest, pane);
                let svg = diagram::svg(&scene, &Default::default(), "");
                assert!(!svg.contains("NaN"), "{} without {pattern}", row.name);
            }
        }
    }
}

fn overlaps(pane: Pane, view: View, board: &Board) -> Vec<String> {
    let (scene, _) = pane.draw(view, board);
    let errors = [scene.faults(), scene.overlaps()].concat();
    errors.iter().map(|error| format!("in the {} pane: {error}", pane.name)).collect()
}

/// Checks a diagram with its objects in `default`, and again with them in another namespace.
fn namespace_errors(view: View, board: &Board) -> Vec<String> {
    let has_text = |scene: &Scene, wanted: &str| scene.texts().iter().any(|it| it.0 == wanted);
    let is_title = matches!(view, View::Application | View::Namespace | View::NetworkPolicies);
    let mut errors = Vec::new();
    if !is_title && has_text(&PLAY.draw(view, board).0, "Namespace") {
        errors.push("has a caption for the default namespace".into());
    }

    let moved = moved_to("team-b", view, board);
    let name = match view {
        View::Cluster | View::AllNodes | View::NodeResources => return errors,
        // The keys of etcd and the columns of RBAC have a namespace each.
        View::Etcd => "pods/team-b/",
        View::Rbac => "prod",
        View::Namespace => "shop-dev",
        _ => "team-b",
    };
    if !has_text(&PLAY.draw(view, &moved).0, name) {
        errors.push(format!("doesn't say {name}"));
    }
    errors.extend(PANES.iter().flat_map(|pane| overlaps(*pane, view, &moved)));
    errors
}

/// Returns a board whose objects are in this namespace instead of `default`.
fn moved_to(namespace: &str, view: View, board: &Board) -> Board {
    let frame = ViewFrame {
        view,
        reset: Some(Reset { focus: board.focus.clone() }),
        answer: Some((*board.answer).clone()),
        grid: Some((*board.grid).clone()),
        choices: Some((*board.choices).clone()),
        ops: board.items().map(|item| Op::Upsert(Box::new((**item).clone()))).collect(),
    };
    let mut json = serde_json::to_string(&frame).unwrap();
    for pattern in ["\"default\"", "/default/", "/default\""] {
        json = json.replace(pattern, &pattern.replace("default", namespace));
    }

    let mut moved = Board::default();
    moved.apply(&serde_json::from_str(&json).unwrap());
    moved
}
