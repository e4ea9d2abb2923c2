//! Creates and opens the address of a scene file, which contains the file.

use i18n::t;
use protocol::{FileMessage, Message, SCENE, SceneAddress, SceneMessage, Start};
use scenario::Scene;

use super::{Lecture, ScenePlayer, SceneRun, linked_file};
use crate::run::StartError;

impl Lecture {
    /// Creates the run for a stage of the scene file in a share link.
    pub(super) fn open_link(
        &mut self,
        link: &str,
        address: SceneAddress,
    ) -> Result<SceneRun, StartError> {
        scenario::parse_fragment(link).map_err(|error| t!("open-link-error", error))?;
        let text = linked_file(link).filter(|text| scenario::is_scene(text));
        self.open_file(&text.ok_or(t!("open-link-without-scene"))?, address)
    }
}

/// Returns the message that takes the page to a scene's address, unless `start` is such an address.
pub(crate) fn redirect(start: &Start, player: &ScenePlayer) -> Option<Message> {
    if matches!(start, Start::Share(fragment) if fragment.starts_with(SCENE)) {
        return None;
    }

    let address = player.address.to_fragment(player.link().unwrap_or_default());
    Some(Message::Scene(SceneMessage::Redirected(address)))
}

/// Returns the link of a scene file in the editor, or its errors.
pub(crate) fn link_or_problems(text: &str) -> Message {
    match Scene::parse(text) {
        Ok(scene) => Message::Files(FileMessage::SceneLink(scene.link().unwrap_or_default())),
        Err(_) => {
            let problems = editor::scenario_problems(text).unwrap_or_default();
            Message::Applied { lines: Vec::new(), problems }
        }
    }
}

#[cfg(test)]
mod tests {
    use protocol::FIRST_OWN_SCENE;

    use super::*;
    use crate::Host;

    const FILE: &str = "apiVersion: orrery.dev/v1
kind: Scenario
metadata: {name: a}
cluster: {nodes: 1, addons: []}
scene:
  steps:
  - text: First.
  - text: Second.
";

    /// Boots a new worker, and returns the address that it redirects to and the stage that it plays.
    fn boot(start: &Start) -> (Option<String>, Option<SceneAddress>) {
        let mut host = Host::default();
        host.handle(protocol::Command::Boot { start: start.clone() }, &|| 0.0, &|| 0.0);
        let address = host.take().into_iter().find_map(|message| match message {
            Message::Scene(SceneMessage::Redirected(address)) => Some(address),
            _ => None,
        });
        (address, host.state.scene.as_ref().map(ScenePlayer::address))
    }

    #[test]
    fn a_file_and_its_link_lead_to_an_address_that_opens_any_step() {
        let Message::Files(FileMessage::SceneLink(link)) = link_or_problems(FILE) else { panic!() };
        let address = boot(&Start::File(FILE.into())).0.unwrap();
        assert_eq!(boot(&Start::Share(link)).0.unwrap(), address);

        let second = SceneAddress { scene: FIRST_OWN_SCENE, step: 1, stage: 0 };
        assert_eq!(boot(&Start::Share(format!("{address}/2"))), (None, Some(second)));
        assert_eq!(boot(&Start::Share(address[..30].into())), (None, None));
    }

    #[test]
    fn an_invalid_file_gets_the_line_of_its_error_instead_of_a_link() {
        let answer = link_or_problems(&format!("{FILE}    color: red\n"));
        let Message::Applied { problems, .. } = answer else { panic!() };
        assert_eq!(problems[0].line, 9);
    }
}
