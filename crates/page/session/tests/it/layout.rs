//! Checks that each diagram fills every pane with its example, without overlaps or cut text.

use protocol::ROWS;

use crate::page::Page;
use crate::panes::{PANES, invalid_sizes};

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
    }
    assert!(errors.is_empty(), "\n{}", errors.join("\n"));
}
