//! Keeps what the lecturer does in a live scene, such as the commands of a deck.
//!
//! On leaving a stage, its inputs become part of the scene. The run then follows the scene's script
//! again, so the next stage continues it, and any other stage replays it.

use protocol::SceneAddress;

use super::{Lecture, ScenePlayer};
use crate::run::Run;

impl Lecture {
    /// Returns whether the run plays a live scene, and has done more than that scene says.
    pub(super) fn has_changes_to_keep(&mut self, run: &Run, player: &ScenePlayer) -> bool {
        // Another file may have taken the index of the one that this run plays.
        let live = self.library.live_scene(player.address.scene);
        live.is_some_and(|(scene, _)| scene.text == player.file) && !player.follows_script(run)
    }

    /// Makes those changes part of the open stage, which must have reached its end.
    pub(super) fn keep_changes(&mut self, run: &mut Run, player: &mut ScenePlayer) {
        let Some((scene, timer)) = self.library.live_scene(player.address.scene) else { return };
        timer.record(scene, player.index, run.live());
        run.set_plays_scene(true);
        player.adopt(run);
    }

    /// Discards what the lecturer has done in the step at this address.
    pub(super) fn discard_recordings(&mut self, address: SceneAddress) {
        if let Some((scene, timer)) = self.library.live_scene(address.scene) {
            timer.discard_recordings(scene, address);
        }
    }
}

#[cfg(test)]
mod tests {
    use protocol::{Command, FIRST_OWN_SCENE, SceneCommand, Start, TerminalCommand};

    use super::*;
    use crate::activity::scene::tests::finish;
    use crate::tests::page::Page;

    const FILE: &str = "apiVersion: orrery.dev/v1
kind: Scenario
metadata: {name: a}
cluster: {nodes: 1, addons: []}
scene:
  live: true
  steps:
  - run: kubectl create configmap first
  - run: kubectl create configmap second -n demo
  - run: kubectl create configmap third -n demo
";

    fn address(step: usize) -> SceneAddress {
        SceneAddress { scene: FIRST_OWN_SCENE, step, stage: 0 }
    }

    fn play(page: &mut Page, step: usize) {
        finish(page, SceneCommand::Play(address(step)));
        assert_eq!(page.host.state.scene.as_ref().unwrap().address, address(step));
    }

    /// Plays the second step, which fails, and creates the namespace that it lacks.
    fn repaired() -> Page {
        let mut page = Page::open(Start::File(FILE.into()));
        play(&mut page, 1);
        page.finish("kubectl create namespace demo");
        page
    }

    /// Checks the names of the ConfigMaps that commands have created, without entering a command.
    #[track_caller]
    fn check(page: &Page, expected: &str) {
        let kind = cluster::invocation::kind_named("configmap").unwrap();
        let server = page.host.run().unwrap().live().server();
        let exists = |name: &&str| {
            ["default", "demo"].iter().any(|namespace| server.get(kind, namespace, name).is_some())
        };

        let names = ["first", "second", "third", "typed"].into_iter().filter(exists);
        assert_eq!(Vec::from_iter(names).join(" "), expected);
    }

    #[test]
    fn the_next_step_continues_the_repaired_run_and_pauses_at_its_end() {
        let mut page = repaired();
        let boots = page.host.boots;
        play(&mut page, 2);

        check(&page, "first third");
        assert_eq!(page.host.boots, boots);
        assert!(!page.scene.is_improvised && !page.host.state.timeline.is_playing());
    }

    #[test]
    fn going_back_and_jumping_forward_lead_to_the_same_cluster() {
        let mut page = repaired();
        play(&mut page, 2);
        let trace = page.host.run().unwrap().live().trace_hash();

        finish(&mut page, SceneCommand::Restore(address(0)));
        check(&page, "first");
        play(&mut page, 2);
        assert_eq!(page.host.run().unwrap().live().trace_hash(), trace);
    }

    #[test]
    fn a_repair_on_an_earlier_step_lets_the_failed_command_succeed() {
        let mut page = Page::open(Start::File(FILE.into()));
        play(&mut page, 1);
        page.finish("kubectl create configmap typed");

        finish(&mut page, SceneCommand::Restore(address(0)));
        page.finish("kubectl create namespace demo");
        play(&mut page, 1);
        check(&page, "first second typed");
    }

    #[test]
    fn an_interrupt_still_reaches_its_command_after_an_earlier_change() {
        let mut page = Page::open(Start::File(FILE.into()));
        play(&mut page, 1);
        page.send(Command::Terminal(TerminalCommand::Run { id: 90, line: "sleep 900".into() }));
        page.pass(500.0);
        page.send(Command::Terminal(TerminalCommand::Interrupt { id: 90 }));

        finish(&mut page, SceneCommand::Restore(address(0)));
        page.finish("true");
        play(&mut page, 2);
        assert!(!page.host.run().unwrap().live().has_running_commands());
    }

    #[test]
    fn a_reset_discards_only_the_changes_of_its_step() {
        let mut page = repaired();
        play(&mut page, 2);
        page.finish("kubectl create configmap typed");

        finish(&mut page, SceneCommand::Reset(address(2)));
        check(&page, "first third");
        finish(&mut page, SceneCommand::Reset(address(1)));
        play(&mut page, 2);
        check(&page, "first");
    }

    #[test]
    fn an_early_press_loses_neither_the_typed_command_nor_the_steps_own() {
        let mut page = Page::open(Start::File(FILE.into()));
        play(&mut page, 0);
        page.send(Command::Scene(SceneCommand::Play(address(1))));
        let line = "kubectl create namespace demo".into();
        page.send(Command::Terminal(TerminalCommand::Run { id: 90, line }));

        page.send(Command::Scene(SceneCommand::Play(address(2))));
        page.pass(20_000.0);
        check(&page, "first second third");
    }

    #[test]
    fn changes_outlast_a_built_in_scene_in_between() {
        let mut page = repaired();
        finish(&mut page, SceneCommand::Play(SceneAddress::start_of(0)));
        play(&mut page, 2);
        check(&page, "first third");
    }

    #[test]
    fn any_other_scene_discards_changes() {
        let mut page = Page::open(Start::File(
            FILE.replace("  live: true\n", "").replace("- run", "- text: A\n    run"),
        ));
        page.finish("kubectl create namespace demo");
        play(&mut page, 1);
        check(&page, "first");
    }
}
