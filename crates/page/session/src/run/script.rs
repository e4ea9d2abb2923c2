//! Notes what the user has done to a run that plays a scene.

use super::Run;

/// How far a scene's run has left its script.
#[derive(Default)]
pub(super) struct Script {
    /// Whether the user has run anything, even a command that changes nothing.
    has_user_input: bool,
    /// Whether the user has changed what the scene shows.
    is_improvised: bool,
    /// The log positions of what the user has entered in the terminal.
    user_commands: Vec<u32>,
}

impl Run {
    /// Marks the run as one that plays a scene, or no longer does.
    pub fn set_plays_scene(&mut self, plays_scene: bool) {
        self.script = plays_scene.then(Script::default);
    }

    pub fn plays_scene(&self) -> bool {
        self.script.is_some()
    }

    /// Returns whether all of the run's commands come from a scene.
    pub fn is_scripted(&self) -> bool {
        self.script.as_ref().is_some_and(|script| !script.has_user_input)
    }

    pub fn is_improvised(&self) -> bool {
        self.script.as_ref().is_some_and(|script| script.is_improvised)
    }

    pub fn note_user_input(&mut self) {
        if let Some(script) = &mut self.script {
            script.has_user_input = true;
        }
    }

    /// Notes that the user has entered the log entry with this number.
    pub fn note_user_command(&mut self, number: u32) {
        if let Some(script) = &mut self.script {
            script.user_commands.push(number);
        }
    }

    /// Notes that the user has changed what the scene shows.
    pub(crate) fn mark_improvised(&mut self) {
        if let Some(script) = &mut self.script {
            script.is_improvised = true;
        }
    }

    /// Notes a change that one of the user's commands made after waiting, as for `read` or `sleep`.
    pub(crate) fn mark_late_change(&mut self) {
        let Some(script) = &mut self.script else { return };
        let effects = self.cluster.effects();
        let has_changed = script.user_commands.iter().any(|number| effects.contains_key(number));
        script.is_improvised |= has_changed;
    }
}
