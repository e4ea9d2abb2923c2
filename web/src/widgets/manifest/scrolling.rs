//! Decides where the manifest scrolls when its diff changes.
//!
//! The last command's diff reappears after each preview or change of subject, and then causes no scrolling.

use protocol::{Key, Manifest};

use super::highlights::Origin;

/// Selects the lines of the field that the user points at.
pub const LINKED: &str = ".manifest-line.linked";
const CHANGED: &str = ".added, .removed";

/// The changed lines in the pane.
#[derive(Clone, Default, PartialEq)]
pub struct Diff {
    /// The object and the text of each line.
    lines: Vec<(Key, String)>,
    is_preview: bool,
}

impl Diff {
    /// Collects the changed lines.
    pub fn of(manifest: &Manifest) -> Diff {
        let mut lines = Vec::new();
        for document in &manifest.documents {
            let changed = document.lines.iter().filter(|line| line.change.is_some());
            lines.extend(changed.map(|line| (document.key.clone(), line.text())));
        }
        Diff { lines, is_preview: manifest.query.preview.is_some() }
    }

    /// Returns the selector of the lines to scroll to. `last` remembers the last command's diff.
    pub fn scroll_target(&self, last: &mut Diff, pointed: Option<Origin>) -> Option<&'static str> {
        if self.is_preview && !self.lines.is_empty() {
            return Some(CHANGED);
        }
        if !self.lines.is_empty() && self.lines != last.lines {
            last.clone_from(self);
            if pointed.is_none() {
                return Some(CHANGED);
            }
        }
        (pointed? != Origin::Pane).then_some(LINKED)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_old_diff_does_not_scroll_when_a_preview_ends() {
        let diff = |object: &str, is_preview| Diff {
            lines: vec![(object.into(), "app: web".into())],
            is_preview,
        };
        let mut last = Diff::default();
        let shape = Some(Origin::Diagram);

        assert_eq!(diff("pod-a", false).scroll_target(&mut last, None), Some(CHANGED));
        assert_eq!(diff("pod-b", true).scroll_target(&mut last, shape), Some(CHANGED));
        assert_eq!(diff("pod-a", false).scroll_target(&mut last, shape), Some(LINKED));
        assert_eq!(diff("pod-a", false).scroll_target(&mut last, Some(Origin::Pane)), None);
        assert_eq!(diff("pod-a", false).scroll_target(&mut last, None), None);
        assert_eq!(diff("pod-b", false).scroll_target(&mut last, None), Some(CHANGED));
    }
}
