//! The panes in which the page shows a diagram, and what must hold of a drawing in each.

use diagram::{Board, Scene, Size, fill, layout};
use protocol::View;

/// The size of the canvas in one of the page's layouts.
#[derive(Clone, Copy)]
pub struct Pane {
    pub name: &'static str,
    pub size: Size,
}

/// Play in a 1366x650 window.
pub const PLAY: Pane = Pane { name: "play", size: Size { w: 1202.0, h: 474.0 } };

/// Play, a lesson without and with the editor, Play in a 1920x970 window, and a phone.
pub const PANES: [Pane; 5] = [
    PLAY,
    Pane { name: "lesson", size: Size { w: 986.0, h: 304.0 } },
    Pane { name: "editor", size: Size { w: 606.0, h: 304.0 } },
    Pane { name: "large", size: Size { w: 1736.0, h: 794.0 } },
    Pane { name: "phone", size: Size { w: 390.0, h: 560.0 } },
];

/// The share of a pane's width and height that a drawing must span.
const SPAN_MIN: (f64, f64) = (0.8, 0.7);

impl Pane {
    /// Lays out a diagram as the page does. Returns the scene and its scale.
    pub fn draw(self, view: View, board: &Board) -> (Scene, f64) {
        match view {
            View::Application => {
                (diagram::at_scale(self.size, 1.0, &|size| layout(view, board, size)), 1.0)
            }
            _ => fill(board, self.size, 1.0, &|size| layout(view, board, size)),
        }
    }

    /// Describes where a drawing overlaps itself, is too small, needs scrolling or has cut text.
    pub fn errors(self, view: View, board: &Board) -> Vec<String> {
        let (scene, scale) = self.draw(view, board);
        let mut errors = [scene.faults(), scene.overlaps()].concat();

        for (text, _) in scene.texts().iter().filter(|(text, _)| is_cut(text, board)) {
            errors.push(format!("{text:?} is cut"));
        }
        let smallest = scene.smallest_text() * scale;
        errors.extend((smallest < 12.0).then(|| format!("has text of {smallest} px")));

        // The map chooses a level of detail instead of stretching its cards, and it pans.
        if view != View::Application {
            let extent = scene.extent().unwrap_or_default();
            let span = (extent.w * scale / self.size.w, extent.h * scale / self.size.h);
            errors.extend(
                (span.0 < SPAN_MIN.0 || span.1 < SPAN_MIN.1)
                    .then(|| format!("spans only {span:.2?}")),
            );
            errors.extend((!scene.fits(self.size, scale)).then(|| "needs scrolling".into()));
        }
        errors.iter().map(|error| format!("in the {} pane: {error}", self.name)).collect()
    }
}

/// Returns whether a text ends in an ellipsis or has lost its middle. The generated part of a name
/// may be left out: `web-…kk9jr`, `…kk9jr`, `pvc-81d2…`.
fn is_cut(text: &str, board: &Board) -> bool {
    let is_short_name = |word: &str| {
        let word = word.trim_end_matches([',', '.', ':']);
        word.contains("-…")
            || word.starts_with("pvc-")
            || board.items().any(|item| item.label.ends_with(word))
    };
    text.split(' ').any(|word| word.contains('…') && !is_short_name(word))
}
