//! Finds the entries of `omit` and `handles` that match nothing in any frame of their scene.

use std::collections::BTreeSet;

use diagram::Board;
use protocol::HandleSelector;
use scenario::{Scene, SceneField, SceneMistake, ScenePlace};

use super::listed;

/// The entries that haven't matched yet, each at the first stage that has it.
#[derive(Default)]
pub(super) struct UnmatchedEntries {
    omissions: Vec<(String, ScenePlace)>,
    handles: Vec<(HandleSelector, ScenePlace)>,
    /// What they were compared with, for the messages.
    seen_keys: BTreeSet<String>,
    seen_handles: BTreeSet<String>,
}

impl UnmatchedEntries {
    pub fn of(scene: &Scene) -> UnmatchedEntries {
        let mut entries = UnmatchedEntries::default();
        let mut known_omissions = BTreeSet::new();
        let mut known_handles = BTreeSet::new();

        for (index, (_, stage)) in scene.stages(0).enumerate() {
            for (number, pattern) in stage.omit.iter().enumerate() {
                if known_omissions.insert(pattern) {
                    let place = ScenePlace::Stage(index, SceneField::Omit(number));
                    entries.omissions.push((pattern.clone(), place));
                }
            }
            for (number, selector) in stage.handles.iter().flatten().enumerate() {
                if known_handles.insert(selector.to_string()) {
                    let place = ScenePlace::Stage(index, SceneField::Handle(number));
                    entries.handles.push((selector.clone(), place));
                }
            }
        }
        entries
    }

    /// Drops the entries that match something in a frame's whole board.
    pub fn look_at(&mut self, board: &Board) {
        if !self.omissions.is_empty() {
            for item in board.items().filter(|item| self.seen_keys.insert(item.key.clone())) {
                self.omissions.retain(|(pattern, _)| !base::glob::matches(pattern, &item.key));
            }
        }
        if !self.handles.is_empty() {
            for (item, handle) in board.handles() {
                if self.seen_handles.insert(format!("{} {}", handle.kind.name(), item.key)) {
                    self.handles.retain(|(selector, _)| !selector.matches(handle.kind, &item.key));
                }
            }
        }
    }

    pub fn mistakes(self) -> Vec<SceneMistake> {
        let mistake = |field: &str, entry: String, place, seen: &BTreeSet<String>| {
            let seen = if seen.is_empty() { "none".into() } else { listed(seen.iter().cloned()) };
            let message = format!("{entry:?} in {field:?} never matches; the diagrams have {seen}");
            SceneMistake { place, message }
        };

        let mut mistakes = Vec::new();
        for (pattern, place) in self.omissions {
            mistakes.push(mistake("omit", pattern, place, &self.seen_keys));
        }
        for (selector, place) in self.handles {
            mistakes.push(mistake("handles", selector.to_string(), place, &self.seen_handles));
        }
        mistakes
    }
}

#[cfg(test)]
mod tests {
    use crate::still::scene_check::check_scene;

    const FILE: &str = "\
apiVersion: orrery.dev/v1
kind: Scenario
metadata: {name: own}
cluster: {nodes: 1, addons: []}
view: {diagram: deployment, focus: deployment/web}
scene:
  steps:
  - text: Nothing runs yet.
    omit: [pod/default/web-*, pod/default/api-*]
    handles: [replicas deployment/*, power deployment/*]
    stages:
    - text: Nothing runs yet.
    - {text: Now it does., run: kubectl create deployment web --image=nginx}
";

    #[test]
    fn an_entry_is_reported_once_unless_it_matches_in_some_stage() {
        let findings = check_scene(FILE).unwrap().validation.findings;
        let [omit, handles] = &findings[..] else { panic!("{findings:?}") };

        assert!(omit.what.contains(r#""pod/default/api-*" in "omit" never"#), "{omit:?}");
        assert!(handles.what.contains(r#""power deployment/*" in "handles" never"#), "{handles:?}");
        assert!(handles.what.contains("replicas deployment/default/web"), "{handles:?}");
    }

    #[test]
    fn an_entry_that_is_no_key_or_no_handle_is_refused() {
        for (entry, wrong) in [("pod/default/api-*", "\"'api'\""), ("power ", "switch ")] {
            let error = check_scene(&FILE.replace(entry, wrong)).unwrap_err();
            assert!(error.contains("must be a list of"), "{error}");
        }
    }
}
