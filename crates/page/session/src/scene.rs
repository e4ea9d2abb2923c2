//! Plays the scenes of the built-in lecture.
//!
//! Each step is a run of its own, which replays the commands of the earlier steps. So a step starts
//! in the same state however it's reached, and whatever the user did before.

mod player;
mod preload;
#[cfg(test)]
mod tests;

use std::cell::OnceCell;
use std::rc::Rc;

use history::BranchId;
use i18n::t;
use protocol::{
    Message, SCENES, SceneAddress, SceneCommand, SceneMessage, SceneStatus, Subscription, View,
};
use scenario::{Origin, Scene};

use crate::Host;
use crate::run::{Run, StartError, show};
pub(crate) use player::{COMMAND_ID_MIN, ScenePlayer};

/// What the host keeps of the lecture from one step to the next.
#[derive(Default)]
pub(crate) struct Lecture {
    /// The runs of the steps that may be opened next.
    preloaded: Vec<Run>,
    is_outline_sent: bool,
    /// What the page knows about the open step.
    sent_status: SceneStatus,
}

/// Returns the scenes, which are downloaded and parsed on first use.
fn scenes() -> Result<Rc<[Scene]>, StartError> {
    thread_local! {
        static LOADED: OnceCell<Rc<[Scene]>> = const { OnceCell::new() };
    }

    LOADED.with(|loaded| {
        if let Some(scenes) = loaded.get() {
            return Ok(scenes.clone());
        }
        let scenes = Scene::lecture().ok_or(t!("open-lecture-download"))?;
        Ok(loaded.get_or_init(|| scenes.into()).clone())
    })
}

/// Returns the text of the scenes, or `None` if they can't be downloaded.
pub(crate) fn outlines() -> Option<Vec<protocol::SceneOutline>> {
    Some(scenes().ok()?.iter().map(|scene| scene.outline.clone()).collect())
}

impl Run {
    /// Creates the run for a URL fragment that starts with [`protocol::SCENE`].
    pub(crate) fn of_scene_link(fragment: &str) -> Result<Run, StartError> {
        let address = SceneAddress::parse(fragment);
        Run::of_scene(address.ok_or_else(|| t!("open-unknown-scene", count = SCENES.len()))?)
    }

    /// Creates a run that opens at the start of a step.
    fn of_scene(address: SceneAddress) -> Result<Run, StartError> {
        let scenes = scenes()?;
        let scene = scenes.get(address.scene);
        let scene = scene.ok_or_else(|| t!("open-unknown-scene", count = scenes.len()))?;

        // A later release may have fewer steps than the one that an address came from.
        let address = SceneAddress { step: address.step.min(scene.steps.len() - 1), ..address };

        let mut run = Run::of(&scene.scenario, Origin::File(scene.scenario_text.clone()))?;
        run.replay = scene.log_before(address.step).into();
        run.fast_forward_to = scene.start_of(address.step);
        run.show = scene.view_of(address.step).map(show).transpose()?;
        run.scene = Some(ScenePlayer::new(scene, address));
        Ok(run)
    }

    /// Returns the step that this run plays.
    pub(crate) fn scene_address(&self) -> Option<SceneAddress> {
        self.scene.as_ref().map(|player| player.address)
    }
}

impl Lecture {
    /// Updates the lecture's state for a run that is about to replace the current one. `views` are
    /// the page's subscriptions.
    pub(crate) fn enter(
        &mut self,
        run: &Run,
        views: &mut Vec<Subscription>,
        out: &mut Vec<Message>,
    ) {
        self.sent_status = SceneStatus::default();
        if run.scene.is_none() {
            return self.preloaded.clear();
        }

        if !self.is_outline_sent {
            self.send_outline(out);
        }

        // The page is about to ask for the step's diagram. Don't make it wait for another frame.
        if !views.is_empty() {
            let diagram = run.show.clone().filter(|show| show.view != View::Cluster);
            *views = [Subscription::new(View::Cluster, None)].into_iter().chain(diagram).collect();
        }
    }

    fn send_outline(&mut self, out: &mut Vec<Message>) {
        let Some(outline) = outlines() else {
            return out.push(Message::Notice { text: t!("open-lecture-download").into() });
        };

        out.push(Message::Scene(SceneMessage::Outline(outline)));
        self.is_outline_sent = true;
    }

    /// Returns the state of the open step, if it has changed.
    pub(crate) fn update_status(&mut self, run: &Run) -> Option<Message> {
        let player = run.scene.as_ref()?;

        // Undo and a command in the past both start a branch.
        let has_branched = run.past.live() != BranchId(0);
        let is_improvised = player.status.is_improvised || has_branched;
        let status = SceneStatus { is_improvised, ..player.status };

        let has_changed = std::mem::replace(&mut self.sent_status, status) != status;
        has_changed.then_some(Message::Scene(SceneMessage::Status(status)))
    }
}

impl Host {
    /// Handles a command for the lecture.
    pub(crate) fn scene(&mut self, command: SceneCommand, wall: f64) {
        let address = match command {
            SceneCommand::Outline => return self.lecture.send_outline(&mut self.out),
            SceneCommand::Play(address) | SceneCommand::Restore(address) => address,
        };

        let preloaded = self.lecture.take_preloaded(address);
        let mut run = match preloaded.map_or_else(|| Run::of_scene(address), Ok) {
            Ok(run) => run,
            Err(reason) => return self.out.push(Message::Refused { reason }),
        };
        if let (SceneCommand::Restore(_), Some(player)) = (command, &run.scene) {
            run.fast_forward_to = player.end;
        }
        self.replace_run(run, wall);
    }
}
